//! `hatui plan` and `hatui run`: preview and run an action, as the monitor does.

use std::io::Write as _;
use std::process::ExitCode;

use clap::error::{ContextKind, ContextValue};

use super::confirmation::{confirmation_error, is_stated};
use super::{Context, print, print_json_error, require_status};
use crate::action::{Intent, Outcome, Refusal, SyntaxError, intended_usage, nearest, parse};
use crate::app::{App, CheckScope, CopiesQuery, Event, Key, Stage};
use crate::cli::{Cli, ConfirmArgs, QueryArgs};
use crate::error::UserError;
use crate::report;
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::runtime::interrupts::Interrupt;
use crate::steps::Cancel;

/// Prints the preview of an action.
pub async fn plan(context: &Context, action: &[String], args: &QueryArgs) -> Result<ExitCode, UserError> {
    act(context, action, args, None).await
}

/// Runs an action, if it is confirmed as its plan requires.
pub async fn run(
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
    let mut session = context.session(args, true).await?;
    let outcome = act_in_session(&mut session, context, &action.join(" "), args, confirming).await;
    session.stop().await;
    outcome
}

async fn act_in_session(
    session: &mut HeadlessSession,
    context: &Context,
    action: &str,
    args: &QueryArgs,
    confirming: Option<&ConfirmArgs>,
) -> Result<ExitCode, UserError> {
    let is_for_drbd = session.app.live().is_without_pacemaker()
        && matches!(parse(action, session.app.situation()), Ok(Intent::Drbd { .. } | Intent::Resolve { .. }));
    let is_of_stack = parse(action, session.app.situation()).is_ok_and(|intent| intent.is_of_stack())
        && session.app.live().connected().next().is_some();
    if let (Err(error), false) = (require_status(session), is_for_drbd || is_of_stack) {
        print_json_error(args, &error, |failed| report::plan_json(&session.app, Some(failed)));
        return Err(error);
    }
    let subcommand = if confirming.is_some() { "run" } else { "plan" };
    let intent =
        parse(action, session.app.situation()).map_err(|error| invalid_action_error(error, subcommand, action))?;
    if matches!(intent, Intent::Fence(..)) {
        session.check(CheckScope::Fencing).await;
    }
    let effects = session.app.plan_action(&intent);
    session.perform(effects);
    // The end of a split brain is planned after the copies are read.
    let is_reading = |app: &App| app.copies().is_some_and(CopiesQuery::is_running) || app.is_reading_for_action();
    while is_reading(&session.app) && session.step().await == StepResult::Handled {}
    wait_for_stage(session, |stage| !matches!(stage, Some(Stage::Previewing { .. })), |_| ()).await;
    if matches!(stage(session), Some(Stage::Previewing { .. })) {
        let cause = "interrupted or timed out; nothing was changed";
        return Err(UserError::outside("no preview", cause, "run the command again"));
    }
    let show = |session: &HeadlessSession| {
        print(&if args.json {
            report::plan_json(&session.app, None)
        } else {
            report::plan_text(&session.app, 100, context.is_ascii())
        })
    };
    let plan = match stage(session) {
        Some(Stage::Ready { plan, .. }) if !plan.refused() => plan,
        other => {
            let refusal = if let Some(Stage::Refused { refusal, .. }) = other { Some(refusal) } else { None };
            if let Some(reason) = refusal.and_then(Refusal::no_such_name) {
                let error = UserError::usage(reason.words.as_str(), reason.helps.as_deref().unwrap_or_default());
                print_json_error(args, &error, |failed| report::plan_json(&session.app, Some(failed)));
                return Err(error);
            }
            let is_needless = refusal.is_some_and(Refusal::is_needless);
            show(session)?;
            return Ok(ExitCode::from(if is_needless { 0 } else { 2 }));
        }
    };
    let Some(confirming) = confirming else {
        show(session)?;
        return Ok(ExitCode::SUCCESS);
    };
    let unconfirmed = || UserError::usage("not started: not confirmed", "add --yes");
    let refused = if confirming.yes { confirmation_error(confirming, &plan.confirmation) } else { Some(unconfirmed()) };
    if let Some(error) = refused {
        show(session)?;
        return Err(error);
    }
    // With --yes nobody has seen the preview.
    let _ = write!(std::io::stderr(), "{}", report::warnings_text(&session.app, context.is_ascii()));
    let stated = is_stated(confirming, &plan.confirmation);
    let effects = session.app.confirm_with(confirming.confirm.as_deref().unwrap_or_default(), stated);
    session.perform(effects);
    let on_progress = |action: &str| {
        if !args.json {
            let _ = writeln!(std::io::stderr(), "{action} {}", context.ellipsis());
        }
    };
    wait_for_stage(session, |stage| !stage.is_some_and(Stage::is_running), on_progress).await;
    if stage(session).is_some_and(Stage::is_running) {
        for action in session.app.exit_messages() {
            let _ = writeln!(std::io::stderr(), "hatui: {action}");
        }
    }
    show(session)?;
    Ok(ExitCode::from(match stage(session) {
        Some(Stage::Over { verdict, .. }) => verdict.outcome.exit_code(),
        // The cluster changed: the preview was refreshed, and nothing was run.
        Some(Stage::Ready { .. } | Stage::Refused { .. } | Stage::Previewing { .. }) => 4,
        Some(Stage::Running { execution, .. }) if !execution.has_begun() => Outcome::Cancelled.exit_code(),
        _ => 3,
    }))
}

/// The error for arguments that are not an action, with the usage of the command or of the closest one.
fn invalid_action_error(error: SyntaxError, subcommand: &str, action: &str) -> UserError {
    if let (SyntaxError::NoAction, Some(refusal)) = (&error, crate::action::refused_edit(action)) {
        return UserError::usage(refusal, "run this command with pcs or crm on a node");
    }
    let (what, usage) = match error {
        SyntaxError::Wrong { what, usage } => (what, Some(usage)),
        SyntaxError::NoAction => (SyntaxError::NoAction.to_string(), nearest(action)),
    };
    let hint = usage.map_or_else(
        || format!("hatui {subcommand} resource move RESOURCE NODE; press : and Tab in the monitor for all actions"),
        |usage| format!("hatui {subcommand} {usage}"),
    );
    UserError::usage(what, hint)
}

/// Gives the error for an action without `run`, such as `hatui resource move web`, a tip in place of similar subcommands.
pub(super) fn with_action_tip(mut error: clap::Error) -> clap::Error {
    let Some(unknown) = error.get(ContextKind::InvalidSubcommand).map(ToString::to_string) else { return error };
    let typed: Vec<String> = std::env::args_os().skip(1).map(|word| word.to_string_lossy().into_owned()).collect();
    let (before, action) = typed.split_at(typed.iter().position(|word| *word == unknown).unwrap_or(typed.len()));
    // A word after `provision` is not meant as an action.
    if Cli::has_command(before) {
        return error;
    }
    if let Some(usage) = intended_usage(&action.join(" ")) {
        let tip = format!("an action follows 'plan' or 'run': hatui plan {usage}");
        error.remove(ContextKind::SuggestedSubcommand);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
    error
}

/// The stage of the action.
fn stage(session: &HeadlessSession) -> Option<&Stage> {
    session.app.actions().current().map(|current| &current.stage)
}

/// Waits until `is_done` accepts the stage, and passes each new step to `on_progress`.
///
/// The first signal stops the action and waits until its temporary changes are undone, or the app gives up. A second Ctrl-C
/// does not wait. Other signals change nothing more: a terminal that is closed sends several.
async fn wait_for_stage(
    session: &mut HeadlessSession,
    is_done: impl Fn(Option<&Stage>) -> bool,
    on_progress: impl Fn(&str),
) {
    let mut last_message = String::new();
    let mut cancel = Cancel::default();
    while !is_done(stage(session)) {
        if let Some(Stage::Running { execution, .. }) = stage(session) {
            let message = execution.progress(session.app.now()).words;
            if message != last_message {
                on_progress(&message);
                last_message = message;
            }
        }
        let running = stage(session).is_some_and(Stage::is_running);
        match session.step().await {
            StepResult::Handled => {}
            StepResult::Interrupted(interrupt) => {
                let change = cancel.interrupt(interrupt == Interrupt::Key);
                if change == Some(Cancel::Leaving) {
                    // As in the monitor: the running command is written to the audit log without an exit.
                    session.send(Event::Key(Key::Ctrl('c')));
                    break;
                }
                session.send(Event::Terminate);
                if !running {
                    break;
                }
                if change.is_some() {
                    on_progress("interrupted: cancelling, and undoing temporary changes (interrupt again to quit now)");
                }
            }
            StepResult::Ended => break,
        }
    }
}
