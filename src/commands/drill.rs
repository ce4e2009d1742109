//! `hatui drill`: previews the faults, and causes them once the name of the cluster was given.
#![expect(clippy::disallowed_methods, reason = "this reads the identity of this host")]

use core::time::Duration;
use std::process::ExitCode;

use color_eyre::eyre;

use super::confirmation::NOT_CONFIRMED;
use super::output::{prose_width, terminal_size};
use super::watch::{self, FLEET_WAIT};
use super::{Context, print, print_json_error, require_status};
use crate::app::NextScreen;
use crate::cli::DrillArgs;
use crate::error::UserError;
use crate::model::tools::cib::CibReading;
use crate::model::tools::run_mark::RunKind;
use crate::model::units::format_seconds;
use crate::model::{ResourceId, Text};
use crate::pages::drill::{put_preview, result_summary};
use crate::report::drill::{DrillReport, abandon_json, drill_error_json};
use crate::report::run_record::{ClusterDescription, RecordContext};
use crate::runtime::console::{Console as _, TerminalConsole};
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::runtime::interrupts::refuse_suspension;
use crate::runtime::record_files::{RecordFiles, check_report_file, load_drill_terms};
use crate::runtime::stream::{Stream, print_notice};
use crate::sequence::drill::client::{ClientChoice, ClientTarget};
use crate::sequence::drill::script::{Drill, DrillTerms};
use crate::sequence::mark;
use crate::session::{ClusterEvent, Session, WantedClient};
use crate::text::{CommandLayout, Line, PageBuilder, Tone};

/// The longest wait for the configuration.
const START_TIMEOUT: Duration = Duration::from_mins(1);

const CANCELLED: &str = "interrupted: starting no further fault (interrupt again to leave now)";

pub(super) async fn drill(context: &Context, args: &DrillArgs) -> eyre::Result<ExitCode> {
    let is_on_stage = context.options.stage && !args.dry_run && !args.abandon;
    if is_on_stage {
        if args.query.json || args.report.is_some() {
            return Err(UserError::usage("--stage makes no report", "leave out --json and --report").into());
        }
        watch::require_terminal()?;
    }
    // Mistakes show before anything is connected or broken.
    context.client_choice(None, &args.command)?;
    args.report.as_deref().map(check_report_file).transpose()?;
    let mut session = context.session(&args.query, true).await?;
    let facts = context.record_context(args.query.demo.as_deref(), &session.inner);
    let mut call = DrillCall { session: &mut session, context, args, facts };
    let outcome = if args.abandon {
        call.abandon().await
    } else {
        match call.preview_and_confirm().await {
            Ok(Some(wanted)) if is_on_stage => {
                let terms = session.inner.drill().map_or_default(|drill| drill.terms.clone());
                session.stop().await;
                return Box::pin(open_stage(context, args, wanted, terms)).await;
            }
            Ok(Some(_)) => {
                let mut files =
                    RecordFiles::new(RunKind::Drill, args.report.as_deref(), call.facts.clone(), &call.session.inner);
                call.follow(&mut files).await;
                call.report(Some(&files))
            }
            Ok(None) => call.report(None),
            Err(error) => Err(error),
        }
    };
    if let Err(error) = &outcome {
        print_json_error(&args.query, error, drill_error_json);
    }
    session.stop().await;
    Ok(outcome?)
}

pub(super) fn own_identity() -> Vec<Text> {
    let files = ["/proc/sys/kernel/random/boot_id", "/etc/machine-id"].into_iter();
    files.filter_map(|path| Some(Text::new(std::fs::read_to_string(path).ok()?.trim()))).collect()
}

/// Opens the monitor for a drill. On another cluster it is an ordinary one.
async fn open_stage(
    context: &Context,
    args: &DrillArgs,
    wanted: WantedClient,
    terms: DrillTerms,
) -> eyre::Result<ExitCode> {
    let target = context.cluster_or_scenario(&args.query).await?;
    let fleet = target.demo.is_none().then(|| context.fleet(FLEET_WAIT)).transpose()?;
    let mut monitor = watch::session(context, target, fleet)?;
    monitor.app.drill_on_stage(own_identity(), wanted, &args.faults());
    monitor.app.session.set_drill_terms(terms);
    match watch::show(monitor).await? {
        Some(NextScreen::Cluster(name)) => Box::pin(watch::run_monitor(&context.with_cluster(&name))).await,
        Some(NextScreen::Completion) | None => Ok(ExitCode::SUCCESS),
    }
}

struct DrillCall<'a> {
    session: &'a mut HeadlessSession,
    context: &'a Context,
    args: &'a DrillArgs,
    facts: RecordContext,
}

impl DrillCall<'_> {
    /// Removes the mark of a drill. The name must be confirmed, because that drill may still be running.
    async fn abandon(&mut self) -> Result<ExitCode, UserError> {
        let name = self.checked_name()?;
        self.session.wait_while(START_TIMEOUT, |session| !session.live().has_options()).await;
        let situation = self.session.inner.situation();
        let (is_ended, text) = match situation.cluster.run_mark() {
            None if situation.cluster.has_options() => (true, "nothing to do: no drill has begun".to_owned()),
            None => (false, "refused: the cluster options cannot be read".to_owned()),
            Some(mark) if mark.kind != Some(RunKind::Drill) => {
                (false, format!("refused: {}", mark::refusal(&mark, situation)))
            }
            Some(mark) => {
                let warning =
                    format!("{}; the nodes stay as they are", situation.cluster.describe_run(&mark, situation.now));
                self.show(|_, page| page.put(Line::plain(warning)));
                self.confirm(&name).await?;
                self.session.inner.abandon_drill(&mark);
                self.session.send(ClusterEvent::Tick);
                self.session.wait_while(2 * START_TIMEOUT, Session::is_drilling).await;
                let is_ended = self.session.inner.drill().is_some_and(|drill| !drill.mark.is_held());
                let text = if is_ended {
                    "done: the drill has ended; hatui undo --list on its workstation names what is left"
                } else {
                    "failed: its lock stays"
                };
                (is_ended, text.to_owned())
            }
        };
        let code = if is_ended { 0 } else { 2 };
        self.show(|_, page| page.put(Line::of(if is_ended { Tone::Good } else { Tone::Bad }, &text)));
        if self.args.query.json {
            print(&abandon_json(&text, code))?;
        }
        Ok(ExitCode::from(code))
    }

    /// The name of the cluster, unless `--confirm` has another one.
    fn checked_name(&mut self) -> Result<String, UserError> {
        require_status(self.session)?;
        let name = self.session.inner.drill_name();
        if let Some(given) = self.args.confirm.as_ref().filter(|given| **given != name) {
            let what = format!("not started: the name to confirm is {name}, not {given}");
            return Err(UserError::usage(
                what,
                format!("check that this is the right cluster, then add --confirm {name}"),
            ));
        }
        Ok(name)
    }

    /// Returns the client if the drill is confirmed.
    async fn preview_and_confirm(&mut self) -> Result<Option<WantedClient>, UserError> {
        let name = self.checked_name()?;
        let wanted = self.start_client().await?;

        let session = &mut self.session.inner;
        load_drill_terms(session, self.args.max_pause.map(Duration::from_secs));
        session.preview_drill(&self.args.faults());
        let mut progress = self.context.progress_lines();
        progress.status("checking the cluster…");
        while self.session.inner.drill().is_some_and(|drill| !drill.is_previewed()) {
            if self.session.step().await != StepResult::Handled {
                return Err(UserError::usage("not started: interrupted", ""));
            }
        }
        progress.refresh(&[]);
        self.facts.cluster = ClusterDescription::of(&self.session.inner, RunKind::Drill);
        self.show(|session, page| {
            put_preview(session, page);
            if let Some(report) = DrillReport::of(session, &self.facts) {
                report.put_leftovers(page);
            }
        });
        if self.args.dry_run || !self.session.inner.drill().is_some_and(Drill::is_ready) {
            return Ok(None);
        }
        self.confirm(&name).await.map(|()| Some(wanted))
    }

    async fn start_client(&mut self) -> Result<WantedClient, UserError> {
        let session = &mut self.session.inner;
        let choice = installed_client(self.context, session, &self.args.command)?;
        let wanted = WantedClient {
            service: self.args.service.as_deref().map(ResourceId::new),
            choice,
            writes: self.args.write,
        };
        session.allow_drills(own_identity());
        if self.args.dry_run {
            session.send_no_requests();
        }
        session.want_client(wanted.clone());
        session
            .wanted_service()
            .map_err(|why| UserError::usage(why, "name one of its services; the faults after --only need commas"))?;
        self.session.send(ClusterEvent::Tick);
        self.session.wait_while(START_TIMEOUT, Session::is_client_starting).await;

        let unread = || UserError::unknown("the configuration cannot be read", "no node has answered", "hatui config");
        let client = self.session.inner.client().ok_or_else(unread)?;
        if let CibReading::Failed(why) | CibReading::Partial { why, .. } = self.session.inner.live().cib() {
            let fix = "a drill needs root on the nodes: log in as root, or use --sudo with a rule for all commands";
            return Err(UserError::unknown("the configuration cannot be read", why.cause.as_str(), fix));
        }
        if wanted.writes && client.writing.is_none() {
            return Err(UserError::usage(
                format!("--write: {} has no file system", client.service),
                "leave out --write",
            ));
        }
        Ok(WantedClient { service: Some(client.service.clone()), ..wanted })
    }

    async fn confirm(&mut self, name: &str) -> Result<(), UserError> {
        if self.args.confirm.is_some() {
            return Ok(());
        }
        let not_confirmed = || UserError::usage(NOT_CONFIRMED, format!("type the name, or add --confirm {name}"));
        let mut console = TerminalConsole::open().filter(|_| !self.args.query.json).ok_or_else(not_confirmed)?;
        let purpose = match self.context.options.stage {
            _ if self.args.abandon => "end it",
            true => "allow these faults on the stage",
            false => "start",
        };
        console.ask(&format!("\nType {name} to {purpose}: "));
        let answer = loop {
            tokio::select! {
                biased;
                step = self.session.step() => if step != StepResult::Handled { break None },
                answer = console.answer() => break answer,
            }
        };
        answer.filter(|answer| answer == name).map(drop).ok_or_else(not_confirmed)
    }

    /// Shows the progress until the drill ends. Without a terminal, or after an interrupt, the present fault is the last.
    async fn follow(&mut self, files: &mut RecordFiles) {
        crate::runtime::output_queue::begin();
        refuse_suspension();
        self.session.inner.confirm_drill();
        self.session.ask_for_logins(self.context.call_on_same_cluster(None));
        let mut progress = self.context.progress_lines();
        progress.print("");
        let (mut shown_results, mut shown_surprises, mut shown_fault, mut has_shown_power) = (0, 0, None, false);
        let mut shown_failures = self.session.inner.drill().map_or(0, |drill| drill.evidence.failures.len());
        while self.session.inner.is_drilling() {
            match self.session.step_in_run().await {
                StepResult::Handled => {}
                StepResult::Interrupted(_) => progress.print(CANCELLED),
                StepResult::Ended => break,
            }
            files.follow(&self.session.inner);
            let Some(drill) = self.session.inner.drill() else { break };
            for result in drill.results.iter().skip(core::mem::replace(&mut shown_results, drill.results.len())) {
                progress.print(&format!("  {}", result_summary(result)));
            }
            if let Some(running) =
                drill.course.current.as_ref().filter(|own| shown_fault.replace(own.began) != Some(own.began))
            {
                progress.print(&format!("{} …", running.description));
            }
            let running = drill.course.current.as_ref();
            let restored = running.filter(|own| own.fault.has_restored_power).map(|own| &own.fault.plan.target);
            if let Some(node) = restored.filter(|_| !core::mem::replace(&mut has_shown_power, true)) {
                progress.print(&format!("  hatui has powered {node} on: do not confirm its fencing"));
            }
            let surprises = running.map_or(&[][..], |own| &own.fault.guard.surprises);
            for seen in surprises.iter().skip(core::mem::replace(&mut shown_surprises, surprises.len())) {
                progress.print(&format!("  UNEXPECTED: {}", seen.surprise.cause));
            }
            let failures = &drill.evidence.failures;
            for failure in failures.iter().skip(core::mem::replace(&mut shown_failures, failures.len())) {
                progress.print(&format!("  {failure}"));
            }
            let waited = format_seconds(self.session.inner.now().since(drill.course.since).as_secs());
            progress.status(&if drill.course.missing.is_empty() {
                String::new()
            } else {
                format!("  waiting for {waited}: {}", drill.course.missing)
            });
        }
        progress.print("");
    }

    /// `files`: `None` if the drill was not confirmed.
    fn report(&self, files: Option<&RecordFiles>) -> Result<ExitCode, UserError> {
        let Some(report) = DrillReport::of(&self.session.inner, &self.facts) else { return Ok(ExitCode::from(3)) };
        // The files come first: the terminal can be gone.
        let mut page = PageBuilder::with_layout(prose_width(), CommandLayout::Whole);
        let is_kept = match files {
            Some(files) => files.finish(&self.session.inner, &mut page),
            None => Ok(false),
        };
        if let Some(path) = &self.args.report
            && matches!(is_kept, Ok(false))
        {
            print_notice(&format!("hatui: {} is not written, because no fault was run", path.display()));
        }
        if self.args.query.json {
            print(&report.json())?;
        } else if files.is_some() {
            // A long record scrolls its verdict off the terminal, where the prompt needs a row too.
            if terminal_size().is_some_and(|size| page.line_count() >= size.rows) {
                page.blank();
                report.record().put_verdict(&mut page);
            }
            self.write(page);
        }
        is_kept.map(|_| ExitCode::from(report.exit_code()))
    }

    fn show(&self, put: impl FnOnce(&Session, &mut PageBuilder)) {
        let mut page = PageBuilder::with_layout(prose_width(), CommandLayout::Whole);
        put(&self.session.inner, &mut page);
        self.write(page);
    }

    fn write(&self, page: PageBuilder) {
        Stream::for_people(self.args.query.json).show(&self.context.render(page.into_lines()));
    }
}

/// The client of the options, of `command` or of `clusters.toml`, if it can run on this host.
pub(super) fn installed_client(
    context: &Context,
    session: &Session,
    command: &[String],
) -> Result<ClientChoice, UserError> {
    let entry = session.given_title().filter(|_| !session.is_simulated()).map(Text::as_str);
    let choice = context.client_choice(entry, command)?;
    if let ClientChoice::Given(ClientTarget::Command(argv)) = &choice
        && !session.is_simulated()
        && !is_installed(argv.program())
    {
        let what = format!("the client {} is not installed on this host", argv.program());
        return Err(UserError::usage(what, "it runs here, and not on a node: install it, or name another one"));
    }
    Ok(choice)
}

#[expect(clippy::disallowed_methods, reason = "this looks for a program")]
fn is_installed(program: &str) -> bool {
    if program.contains('/') {
        return std::path::Path::new(program).is_file();
    }
    let folders = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&folders).any(|folder| folder.join(program).is_file())
}
