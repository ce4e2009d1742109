//! `hatui cluster rolling`: runs a command on one node after the other, as `R` does in the monitor.

use std::process::ExitCode;

use super::confirmation::NOT_CONFIRMED;
use super::output::prose_width;
use super::{Context, print, print_json_error, require_status};
use crate::cli::RollingArgs;
use crate::error::UserError;
use crate::model::tools::run_mark::RunKind;
use crate::pages::patching as patching_page;
use crate::report::rolling::rolling_json;
use crate::report::run_record::{ClusterDescription, RecordContext};
use crate::runtime::console::{Console as _, TerminalConsole};
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::runtime::interrupts::refuse_suspension;
use crate::runtime::record_files::{RecordFiles, check_report_file};
use crate::runtime::stream::Stream;
use crate::sequence::drill::client::ClientChoice;
use crate::sequence::rolling::client::{ClientOffer, ClientStanding, EarlyRequests};
use crate::sequence::rolling::order::{Continuation, PatchOrder};
use crate::sequence::rolling::run::{PatchPhase, Patching};
use crate::session::ClusterEvent;
use crate::text::{CommandLayout, Line, PageBuilder};

pub(super) async fn rolling(context: &Context, args: &RollingArgs) -> Result<ExitCode, UserError> {
    let order = args.order().map_err(|mistake| UserError::usage(mistake, "hatui cluster rolling -h"))?;
    args.report.as_deref().map(check_report_file).transpose()?;
    if context.client.is_some() {
        context.client_choice(None, &[])?;
    }
    let mut session = context.session(&args.query, true).await?;
    let facts = context.record_context(args.query.demo.as_deref(), &session.inner);
    let mut call = RollingCall { session: &mut session, context, args, printed: 0, facts };
    let outcome = call.run(order).await;
    if let Err(error) = &outcome {
        print_json_error(&args.query, error, |failed| rolling_json(&call.session.inner, &call.facts, Some(failed)));
    }
    session.stop().await;
    outcome
}

struct RollingCall<'a> {
    session: &'a mut HeadlessSession,
    context: &'a Context,
    args: &'a RollingArgs,
    /// The number of lines of the log that are shown.
    printed: usize,
    facts: RecordContext,
}

impl RollingCall<'_> {
    async fn run(&mut self, order: PatchOrder) -> Result<ExitCode, UserError> {
        require_status(self.session)?;
        self.session.catch_up().await;
        let is_new = order.continuation == Continuation::New;
        let offer = self.client_offer(is_new)?;
        self.session.inner.preview_patching(order, offer);
        self.session.send(ClusterEvent::Tick);
        while self.session.inner.patching().is_some_and(Patching::is_previewing) {
            if self.session.step().await != StepResult::Handled {
                return Err(UserError::usage("not started: interrupted", ""));
            }
        }
        self.show(|patching, page| patching_page::put_preview(patching, self.session.inner.live(), page));
        self.facts.cluster = ClusterDescription::of(&self.session.inner, RunKind::Rolling);
        let mut written = Ok(());
        if !self.args.dry_run && self.session.inner.patching().is_some_and(|own| own.phase == PatchPhase::Ready) {
            // A run that is resumed may have to bring the service back.
            if is_new {
                self.require_answer()?;
            }
            self.confirm().await?;
            crate::runtime::output_queue::begin();
            self.session.inner.confirm_patching();
            self.session.ask_for_logins(self.context.call_on_same_cluster(None));
            self.write(vec![Line::default()]);
            let mut files = RecordFiles::new(
                RunKind::Rolling,
                self.args.report.as_deref(),
                self.facts.clone(),
                &self.session.inner,
            );
            self.follow(&mut files).await;
            written = self.finish(&files);
        }
        if self.args.query.json && written.is_ok() {
            print(&rolling_json(&self.session.inner, &self.facts, None))?;
        }
        written.map(|()| ExitCode::from(self.session.inner.patching().map_or(3, Patching::exit_code)))
    }

    /// The client of a drill. A mistake in the saved one keeps no run from bringing its node back.
    fn client_offer(&self, is_new: bool) -> Result<ClientOffer, UserError> {
        let is_named = self.context.client.is_some();
        let choice = match super::drill::installed_client(self.context, &self.session.inner, &[]) {
            Err(mistake) if is_new || is_named => return Err(mistake),
            choice => choice.map_err(|mistake| mistake.in_one_line()),
        };
        let before_confirmation = if self.args.dry_run {
            EarlyRequests::Nothing
        } else if self.args.yes || is_named {
            EarlyRequests::All
        } else {
            EarlyRequests::Harmless
        };
        Ok(ClientOffer { choice, is_named, before_confirmation })
    }

    /// A mistyped `--client` would fail the soak time, after the first node has had its command.
    fn require_answer(&self) -> Result<(), UserError> {
        let Some(client) = self.session.inner.patching().map(|patching| &patching.client) else { return Ok(()) };
        let cause = match &client.state {
            _ if !client.offer.is_named || client.offer.choice == Ok(ClientChoice::Nothing) => return Ok(()),
            ClientStanding::Silent(why) => why,
            ClientStanding::Unused => "no service has a known address and port",
            _ => return Ok(()),
        };
        Err(UserError::unknown("not started: the client gets no answer", cause, "correct --client, or leave it out"))
    }

    /// Writes the record, and then shows the result: the terminal can be gone.
    fn finish(&self, files: &RecordFiles) -> Result<(), UserError> {
        let session = &self.session.inner;
        let Some(patching) = session.patching() else { return Ok(()) };
        let hatui = format!("{} ", self.facts.hatui);
        let mut page = PageBuilder::with_layout(prose_width(), CommandLayout::Whole);
        let mut written = Ok(());
        if patching.turns.is_empty() {
            patching_page::put_result(patching, session.live(), &hatui, &mut page);
        } else {
            written = files.finish(session, &mut page).map(drop);
            patching_page::put_ending(patching, session.live(), &hatui, &mut page);
        }
        self.write(vec![Line::default()]);
        self.write(page.into_lines());
        written
    }

    async fn confirm(&mut self) -> Result<(), UserError> {
        if self.args.yes {
            return Ok(());
        }
        let console = TerminalConsole::open().filter(|_| !self.args.query.json);
        let mut console = console.ok_or_else(|| UserError::usage(NOT_CONFIRMED, "add --yes"))?;
        console.ask("\nRun it? [y/N] ");
        let answer = loop {
            tokio::select! {
                biased;
                step = self.session.step() => if step != StepResult::Handled { break None },
                answer = console.answer() => break answer,
            }
        };
        let is_yes = answer.is_some_and(|answer| matches!(answer.to_lowercase().as_str(), "y" | "yes"));
        if is_yes { Ok(()) } else { Err(UserError::usage(NOT_CONFIRMED, "")) }
    }

    /// Shows the log until the run ends.
    async fn follow(&mut self, files: &mut RecordFiles) {
        refuse_suspension();
        while self.session.inner.is_patching() {
            match self.session.step_in_run().await {
                StepResult::Handled => {}
                StepResult::Interrupted(_) => {
                    let message = "interrupted: stopping; a running action ends first, and your command keeps running";
                    self.write(vec![Line::plain(message)]);
                }
                StepResult::Ended => break,
            }
            files.follow(&self.session.inner);
            let Some(log) = self.session.inner.patching().map(|patching| &patching.log) else { break };
            let new = log.lines.iter().skip(log.lines.len().saturating_sub(log.total - self.printed));
            let lines: Vec<_> = new.map(patching_page::log_line).collect();
            self.printed = log.total;
            if !lines.is_empty() {
                self.write(lines);
            }
        }
    }

    fn show(&self, put: impl FnOnce(&Patching, &mut PageBuilder)) {
        let mut page = PageBuilder::with_layout(prose_width(), CommandLayout::Whole);
        let Some(patching) = self.session.inner.patching() else { return };
        put(patching, &mut page);
        self.write(page.into_lines());
    }

    fn write(&self, lines: Vec<Line>) {
        Stream::for_people(self.args.query.json).show(&self.context.render(lines));
    }
}
