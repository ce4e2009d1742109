//! `hatui plan` and `hatui run`: preview and run an action, as the monitor does.

use std::process::ExitCode;

use super::confirmation::{NOT_CONFIRMED, confirmation_error, is_stated, unconfirmed_consequences, wrong_name_error};
use super::edit_input::complete_preview;
use super::edit_words::quoted_line;
use super::from_files::print_unknown_json;
use super::output::prose_width;
use super::question::{Dialogue, Unconfirmed};
use super::send;
use super::{Context, help, print_json_error, reading_verbs, require_status};
use crate::action::Outcome;
use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::cli::ConfirmArgs;
use crate::cli::query::QueryArgs;
use crate::error::UserError;
use crate::model::Role;
use crate::pages::action::{result_lines, short_preview_lines};
use crate::report;
use crate::runtime::console::{Console, TerminalConsole};
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::runtime::interrupts::Interrupt;
use crate::runtime::stream::{Stream, print_notice};
use crate::secrets::Outgoing;
use crate::session::actions::Stage;
use crate::session::undo_list::asks_for_list;
use crate::session::{CheckScope, ClusterEvent, CopiesQuery, Session};
use crate::situation::StackTask;
use crate::situation::remark::Refusal;
use crate::steps::Cancel;
use crate::syntax::{SyntaxError, names_action, nearest, parse, parse_request};
use crate::text::{Line, Tone};

/// The top of a longer preview leaves a small terminal, so its warnings are repeated above the question.
const VISIBLE_LINES: usize = 20;

/// Prints the preview of an action.
pub(super) async fn plan(context: &Context, action: &[String], args: &QueryArgs) -> Result<ExitCode, UserError> {
    act(context, action, args, None).await
}

/// Runs an action, if it is confirmed as its plan requires: by options, or by answers on a terminal.
pub(super) async fn run(
    context: &Context,
    action: &[String],
    args: &QueryArgs,
    confirming: &ConfirmArgs,
) -> Result<ExitCode, UserError> {
    act(context, action, args, Some(confirming)).await
}

async fn act(
    context: &Context,
    action: &[String],
    args: &QueryArgs,
    confirming: Option<&ConfirmArgs>,
) -> Result<ExitCode, UserError> {
    if asks_for_list(&action.join(" ")) {
        return Box::pin(super::undo_list::undo_list(context, args)).await;
    }
    let mut session = context.session(args, true).await.inspect_err(|error| {
        print_unknown_json(context, args, error, |session, failed| report::plan_json(session, Some(failed)));
    })?;
    let outcome = ActionCall { session: &mut session, context, args }.act(action, confirming).await;
    session.stop().await;
    outcome
}

/// One call of `plan` or `run`.
struct ActionCall<'a> {
    session: &'a mut HeadlessSession,
    context: &'a Context,
    args: &'a QueryArgs,
}

impl ActionCall<'_> {
    async fn act(&mut self, action: &[String], confirming: Option<&ConfirmArgs>) -> Result<ExitCode, UserError> {
        self.begin(action, if confirming.is_some() { "hatui" } else { "hatui plan" }).await?;
        if let Some(confirming) = confirming.filter(|confirming| !confirming.yes && !self.args.json)
            && let Some(mut console) = TerminalConsole::open()
        {
            return self.ask_and_run(confirming, &mut console).await;
        }
        let Some(plan) = self.previewed_plan().await? else { return self.print_refusal() };
        if let Some(notice) = unconfirmed_consequences(confirming, &plan) {
            print_notice(&format!("{notice}\n"));
            return self.print_refusal();
        }
        let Some(confirming) = confirming else {
            self.print_stage()?;
            return Ok(ExitCode::SUCCESS);
        };
        if let Some(error) = confirmation_error(confirming, &plan.confirmation) {
            if self.args.json {
                self.print_stage()?;
                return Err(error);
            }
            return self.refuse_with_preview(&error);
        }
        // With --yes nobody has seen the preview.
        Stream::Error.show(&self.warnings());
        let name = confirming.confirm.as_deref().unwrap_or_default();
        self.execute(name, is_stated(confirming, &plan.confirmation)).await;
        // The new preview is not waited for, and only that would show the reason.
        if is_planned_again(self.session)
            && let Some(reason) = self.session.inner.actions().current().and_then(|own| own.refreshed.as_ref())
        {
            print_notice(&format!("hatui: {reason}"));
        }
        self.print_result()
    }

    /// Shows each new preview and asks, until the action has run, is declined or is refused.
    async fn ask_and_run(
        &mut self,
        confirming: &ConfirmArgs,
        console: &mut impl Console,
    ) -> Result<ExitCode, UserError> {
        let mut dialogue = Dialogue::new(console);
        while let Some(plan) = self.previewed_plan().await? {
            if let Some(error) = wrong_name_error(confirming, &plan.confirmation) {
                return Err(error);
            }
            let lines = short_preview_lines(&self.session.inner, prose_width());
            let warnings = if lines.len() > VISIBLE_LINES { self.warnings() } else { Outgoing::default() };
            let preview = self.context.render(lines) + Outgoing::of("\n") + warnings;
            match dialogue.confirm(self.session, &plan, &preview).await {
                Ok(()) => self.execute(&plan.confirmation.name, true).await,
                Err(Unconfirmed::Outdated) => continue,
                Err(Unconfirmed::Declined) => return Err(UserError::usage(NOT_CONFIRMED, "")),
                Err(Unconfirmed::WrongName) => return Err(UserError::usage("not started: wrong name", "")),
            }
            if !is_planned_again(self.session) {
                return self.print_result();
            }
        }
        self.print_refusal()
    }

    /// Plans the action and starts its preview. `command`: the words before the action in a fix.
    async fn begin(&mut self, action: &[String], command: &str) -> Result<(), UserError> {
        let line = quoted_line(action);
        let Some(request) = parse_request(&line, self.session.inner.situation()) else {
            return self.begin_intent(&action.join(" "), command).await;
        };
        let request = request.map_err(|error| invalid_action_error(error, command, &line))?;
        require_status(self.session).inspect_err(|error| self.print_json_error(error))?;
        if request.needs_host_facts() {
            self.session.check(CheckScope::Fencing).await;
        } else if self.has_volumes() {
            // Most edits can move a service away from its data.
            self.check_equipment().await;
        }
        self.session.catch_up().await;
        let effects = self.session.inner.plan_edit(request);
        self.session.perform(effects);
        Ok(())
    }

    async fn begin_intent(&mut self, action: &str, command: &str) -> Result<(), UserError> {
        let session = &self.session.inner;
        let intent = parse(action, session.situation());
        let is_for_drbd =
            session.live().is_without_pacemaker() && matches!(intent, Ok(Intent::Drbd { .. } | Intent::Resolve { .. }));
        let is_of_stack = intent.as_ref().is_ok_and(Intent::is_of_stack) && session.live().connected().next().is_some();
        if !is_for_drbd && !is_of_stack {
            require_status(self.session).inspect_err(|error| self.print_json_error(error))?;
        }
        let intent = intent.map_err(|error| invalid_action_error(error, command, action))?;
        // The end of a maintenance puts the edits in force that were made during it.
        if matches!(intent, Intent::Fence(..)) || intent.resumes() {
            self.session.check(CheckScope::Fencing).await;
        } else if matches!(intent, Intent::Start(_) | Intent::Stack(StackTask::Start(_))) {
            // The status shows neither where a restriction of a stopped resource is set, nor what an offline node has.
            self.session.check(CheckScope::Equipment).await;
            if matches!(intent, Intent::Stack(_)) {
                self.session.read_open_incident(CheckScope::Nothing).await;
            }
            self.session.check(CheckScope::Nothing).await;
        }
        self.session.catch_up().await;
        let effects = self.session.inner.preview_action(&intent);
        self.session.perform(effects);
        let may_move = match intent {
            Intent::Move { .. } | Intent::Standby(..) | Intent::Ban { .. } | Intent::Clear(_) => true,
            Intent::Cleanup(_)
            | Intent::Refresh(_)
            | Intent::Restart(_)
            | Intent::Start(_)
            | Intent::Demote(_)
            | Intent::PutBack { .. } => self.has_volumes(),
            Intent::Stack(StackTask::Start(_)) => false,
            Intent::Stack(_) => !intent.stops_cluster() && self.has_volumes(),
            _ => false,
        };
        if may_move {
            self.check_next_nodes(&intent).await;
        }
        Ok(())
    }

    /// Asks the nodes for the programs and files of the services, beside the preview. Only a fault needs a second preview.
    async fn check_next_nodes(&mut self, intent: &Intent) {
        self.check_equipment().await;
        let inspection = &self.session.inner.live().readiness().inspection;
        if !inspection.data.is_empty() || inspection.spares.iter().any(|spare| !spare.lacks.is_empty()) {
            let effects = self.session.inner.preview_action(intent);
            self.session.perform(effects);
        }
    }

    async fn check_equipment(&mut self) {
        self.session.check(CheckScope::Equipment).await;
        self.session.check(CheckScope::Nothing).await;
    }

    /// Whether DRBD is promoted somewhere, so that a service can have a volume mounted.
    fn has_volumes(&self) -> bool {
        let status = self.session.inner.live().state().status.iter();
        status.flat_map(|status| status.primitives()).any(|part| part.is_drbd() && part.role == Role::Promoted)
    }

    /// Waits for the preview; `None`: the action is refused.
    async fn previewed_plan(&mut self) -> Result<Option<Box<ActionPlan>>, UserError> {
        while is_reading(&self.session.inner) && self.session.step().await == StepResult::Handled {}
        complete_preview(self.session).await?;
        match stage(self.session) {
            Some(Stage::Ready { plan, .. }) if !plan.refused() => Ok(Some(plan.clone())),
            _ => Ok(None),
        }
    }

    /// Confirms the action, and waits for its end.
    async fn execute(&mut self, name: &str, is_stated: bool) {
        crate::runtime::output_queue::begin();
        let effects = self.session.inner.confirm_action(name, is_stated);
        self.session.perform(effects);
        let on_progress = |action: &str| {
            if !self.args.json {
                print_notice(&format!("{action} {}", self.context.ellipsis()));
            }
        };
        wait_for_stage(self.session, |stage| !stage.is_some_and(Stage::is_running), on_progress).await;
        if stage(self.session).is_some_and(Stage::is_running) {
            for action in self.session.inner.exit_messages() {
                print_notice(&format!("hatui: {action}"));
            }
        }
    }

    /// The missing confirmation comes first, and the preview without its commands after it.
    fn refuse_with_preview(&self, error: &UserError) -> Result<ExitCode, UserError> {
        print_notice(&format!("hatui: {error}"));
        send(&self.context.render(short_preview_lines(&self.session.inner, prose_width())))?;
        Ok(ExitCode::from(error.exit_code()))
    }

    fn print_refusal(&self) -> Result<ExitCode, UserError> {
        let refusal = if let Some(Stage::Refused { refusal, .. }) = stage(self.session) { Some(refusal) } else { None };
        if let Some(reason) = refusal.and_then(Refusal::no_such_name) {
            let error = UserError::usage(reason.text.as_str(), reason.fix.clone().unwrap_or_default().to_string());
            self.print_json_error(&error);
            return Err(error);
        }
        self.print_stage()?;
        Ok(ExitCode::from(if refusal.is_some_and(Refusal::is_needless) { 0 } else { 2 }))
    }

    fn print_result(&self) -> Result<ExitCode, UserError> {
        let hatui = self.context.call_on_same_cluster(self.args.demo.as_deref());
        if !self.args.json
            && let Some(mut lines) = result_lines(&self.session.inner, prose_width(), &hatui)
        {
            if self.session.inner.is_simulated() {
                lines.insert(
                    0,
                    Line::of(
                        Tone::Dim,
                        "Simulated: each call gets a new cluster, so an undo works only in `hatui demo`.",
                    ),
                );
            }
            // A person reads the last line first. A script finds the verdict in the first one too.
            let verdict = lines.last().filter(|_| !Stream::Output.is_terminal()).cloned();
            if lines.len() > 1 {
                lines.splice(..0, verdict.into_iter().chain([Line::default()]));
            }
            send(&self.context.render(lines))?;
        } else if self.args.json || !stage(self.session).is_some_and(Stage::is_running) {
            // Of an action that still runs, the last words have told all.
            self.print_stage()?;
        }
        Ok(ExitCode::from(match stage(self.session) {
            Some(Stage::Over { verdict, .. }) => verdict.outcome.exit_code(),
            Some(Stage::Running { execution, .. }) if !execution.has_begun() => Outcome::Cancelled.exit_code(),
            _ if is_planned_again(self.session) => 4,
            _ => 3,
        }))
    }

    fn print_stage(&self) -> Result<(), UserError> {
        send(&if self.args.json { report::plan_json(&self.session.inner, None).into() } else { self.stage_text() })
            .map(drop)
    }

    fn print_json_error(&self, error: &UserError) {
        print_json_error(self.args, error, |failed| report::plan_json(&self.session.inner, Some(failed)));
    }

    fn stage_text(&self) -> Outgoing {
        self.context.render(report::plan_lines(&self.session.inner, prose_width()))
    }

    fn warnings(&self) -> Outgoing {
        self.context.render_for(Stream::Error, report::warning_lines(&self.session.inner))
    }
}

/// Whether the plan waits for the nodes. The end of a split brain, for example, is planned after the copies are read.
fn is_reading(session: &Session) -> bool {
    session.copies().is_some_and(CopiesQuery::is_running) || session.is_reading_for_action()
}

/// Whether the cluster changed between the confirmation and the first command, so that nothing was run.
fn is_planned_again(session: &HeadlessSession) -> bool {
    matches!(stage(session), Some(Stage::Ready { .. } | Stage::Refused { .. } | Stage::Previewing { .. }))
}

/// Fails if the words name no action. This needs no cluster.
pub(super) fn require_action(action: &str) -> Result<(), UserError> {
    if names_action(action) { Ok(()) } else { Err(invalid_action_error(SyntaxError::NoAction, "hatui", action)) }
}

/// The error for arguments that are not an action, with the usage of the command or of the closest one.
fn invalid_action_error(error: SyntaxError, command: &str, action: &str) -> UserError {
    if let (SyntaxError::NoAction, Some(native)) = (&error, super::native::lacking_command(action)) {
        return native;
    }
    if let (SyntaxError::NoAction, Some(refusal)) = (&error, crate::syntax::refused_edit(action)) {
        return UserError::usage(refusal, "run this command with pcs or crm on a node");
    }
    // Operands can be secrets.
    let unknown = format!(
        "{} `{}`",
        SyntaxError::NoAction,
        crate::model::units::joined(action.split_whitespace().take_while(|word| !word.contains('=')).take(2), " ")
    );
    // The action that is closest to `cluster status` would be `cluster start`.
    if let (SyntaxError::NoAction, Some(verb)) = (&error, reading_verbs::similar(action)) {
        return UserError::usage(unknown, format!("hatui {verb}"));
    }
    let (what, usage) = match error {
        SyntaxError::Wrong { what, usage } => (what, Some(usage)),
        SyntaxError::NoAction => (unknown, nearest(action)),
    };
    UserError::usage(what, usage.map_or_else(|| help::command_for(action), |usage| format!("{command} {usage}")))
}

/// The stage of the action.
fn stage(session: &HeadlessSession) -> Option<&Stage> {
    session.inner.actions().current().map(|current| &current.stage)
}

/// Waits until `is_done` accepts the stage, and passes each new step to `on_progress`.
///
/// Ctrl-C and SIGTERM stop the action and wait until its temporary changes are undone, or the session gives up. A second Ctrl-C
/// does not wait. SIGHUP changes nothing, because a lost terminal is no wish to cancel.
async fn wait_for_stage(
    session: &mut HeadlessSession,
    is_done: impl Fn(Option<&Stage>) -> bool,
    on_progress: impl Fn(&str),
) {
    let mut last_message = String::new();
    let mut cancel = Cancel::default();
    while !is_done(stage(session)) {
        if let Some(Stage::Running { execution, .. }) = stage(session) {
            let by_hand = execution.by_hand(session.inner.situation());
            let message = by_hand.unwrap_or_else(|| execution.progress(session.inner.now()).description);
            if message != last_message {
                on_progress(&message);
                last_message = message;
            }
        }
        let running = stage(session).is_some_and(Stage::is_running);
        match session.step().await {
            StepResult::Handled | StepResult::Interrupted(Interrupt::Gone) => {}
            StepResult::Interrupted(interrupt) => {
                let change = cancel.interrupt(interrupt == Interrupt::Key);
                if change == Some(Cancel::Leaving) {
                    session.quit();
                    break;
                }
                if interrupt == Interrupt::Key {
                    session.inner.expect_second_interrupt();
                }
                session.send(ClusterEvent::Terminate);
                if !running {
                    break;
                }
                if let Some(part) = session.inner.actions().finishing().filter(|_| change.is_some()) {
                    on_progress(&format!(
                        "interrupted: the {part} has begun, so it is finished first (interrupt again to quit now)"
                    ));
                } else if change.is_some() {
                    on_progress("interrupted: cancelling, and undoing temporary changes (interrupt again to quit now)");
                }
            }
            StepResult::Ended => break,
        }
    }
}

#[cfg(test)]
mod tests {
    use core::time::Duration;

    use super::*;
    use crate::cli::Options;
    use crate::cli::query::WaitOption;
    use crate::runtime::state::StateDir;
    use crate::sim::FaultTarget;
    use crate::transport::SimulatedCluster;
    use crate::wire::Stamp;

    /// A node leaves during the first question. The operator's yes comes just after the second one; then the input ends.
    struct LateOperator {
        cluster: SimulatedCluster,
        shown: String,
        questions: usize,
    }

    impl Console for LateOperator {
        fn show(&mut self, text: &Outgoing) {
            self.shown.push_str(text.as_str());
        }

        fn ask(&mut self, question: &str) {
            self.show(&Outgoing::of(question));
            self.questions += 1;
            if self.questions == 1 {
                let stop =
                    self.cluster.faults().into_iter().find(|entry| matches!(entry.fault.what, FaultTarget::Stack(_)));
                self.cluster.inject(stop.unwrap().key).unwrap();
            }
        }

        async fn answer(&mut self) -> Option<String> {
            match self.questions {
                1 => core::future::pending().await,
                _ if self.shown.contains("answer again") => None,
                _ => Some("y".to_owned()),
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn changed_plan_is_shown_again_and_not_confirmed_by_a_late_answer() {
        let context = Context::new(Options::default());
        let selected = context.scenario("two-nodes", 1, Stamp::from_secs(1_800_000_000)).unwrap();
        let mut operator = LateOperator { cluster: selected.demo.unwrap(), shown: String::new(), questions: 0 };
        let mut session =
            HeadlessSession::start(selected.session, selected.selection.nodes, selected.clock, StateDir::nowhere());
        session.gather(Duration::from_secs(10)).await;
        let args = QueryArgs { json: false, demo: None, wait: WaitOption { seconds: 10, is_given: false } };
        let mut call = ActionCall { session: &mut session, context: &context, args: &args };
        call.begin_intent("resource stop web", "hatui").await.unwrap();
        let confirming = ConfirmArgs::default();
        let outcome = tokio::time::timeout(Duration::from_secs(50), call.ask_and_run(&confirming, &mut operator)).await;
        assert_eq!(outcome, Ok(Err(UserError::usage(NOT_CONFIRMED, ""))), "{}", operator.shown);
        let (_, again) = operator.shown.split_once("The cluster has changed").unwrap();
        assert!(again.contains("Preview: stop web") && again.contains("answer again"), "{again}");
    }
}
