//! `hatui cluster rolling`: runs a command on one node after the other, as `R` does in the monitor.

use std::io::Write as _;
use std::process::ExitCode;

use super::output::prose_width;
use super::{Context, print, print_json_error, require_status};
use crate::action::syntax::help::{HelpTerm, VerbHelp, VerbKind, term};
use crate::app::event::Event;
use crate::app::patching::{PatchPhase, Patching};
use crate::app::{CommandLayout, PageBuilder, patching_page};
use crate::cli::RollingArgs;
use crate::error::UserError;
use crate::model::NodeName;
use crate::report::rolling::rolling_json;
use crate::runtime::console::{Console as _, TerminalConsole};
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::runtime::interrupts::Interrupt;
use crate::sequence::rolling::order::{Continuation, PatchOrder, RebootPolicy};

const NOT_CONFIRMED: &str = "not started: not confirmed";

pub(super) async fn rolling(context: &Context, args: &RollingArgs) -> Result<ExitCode, UserError> {
    let order = order_of(args);
    order.check().map_err(|mistake| UserError::usage(mistake, "hatui cluster rolling -h"))?;
    let mut session = context.session(&args.query, true).await?;
    let outcome = RollingCall { session: &mut session, context, args, printed: 0 }.run(order).await;
    if let Err(error) = &outcome {
        print_json_error(&args.query, error, |failed| rolling_json(&session.app, Some(failed)));
    }
    session.stop().await;
    outcome
}

fn order_of(args: &RollingArgs) -> PatchOrder {
    let given = [
        (args.abandon, Continuation::Abandon),
        (args.retry, Continuation::Retry),
        (args.skip_command, Continuation::SkipCommand),
        (args.resume, Continuation::Resume),
    ];
    PatchOrder {
        nodes: args.names.iter().map(|name| NodeName::new(name)).collect(),
        reboot: args.reboot.as_deref().and_then(RebootPolicy::named),
        command: args.command.clone(),
        continuation: given.into_iter().find_map(|(is_given, way)| is_given.then_some(way)).unwrap_or_default(),
    }
}

struct RollingCall<'a> {
    session: &'a mut HeadlessSession,
    context: &'a Context,
    args: &'a RollingArgs,
    /// The number of lines of the log that are shown.
    printed: usize,
}

impl RollingCall<'_> {
    async fn run(mut self, order: PatchOrder) -> Result<ExitCode, UserError> {
        require_status(self.session)?;
        self.session.catch_up().await;
        self.session.app.preview_patching(order);
        self.session.send(Event::Tick);
        while self.session.app.patching().is_some_and(Patching::is_previewing) {
            if self.session.step().await != StepResult::Handled {
                return Err(UserError::usage("not started: interrupted", ""));
            }
        }
        self.show(patching_page::put_preview);
        if !self.args.dry_run && self.session.app.patching().is_some_and(|own| own.phase == PatchPhase::Ready) {
            self.confirm().await?;
            self.session.app.confirm_patching();
            self.write("\n");
            self.follow().await;
            let hatui = format!("{} ", self.context.call_on_same_cluster(self.args.query.demo.as_deref()));
            self.write("\n");
            self.show(|patching, page| patching_page::put_result(patching, &hatui, page));
        }
        if self.args.query.json {
            print(&rolling_json(&self.session.app, None))?;
        }
        Ok(ExitCode::from(self.session.app.patching().map_or(3, Patching::exit_code)))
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

    /// Shows the log until the run ends. The first interrupt lets a running action end; the second one cancels that.
    async fn follow(&mut self) {
        let mut is_cancelled = false;
        while self.session.app.patching().is_some_and(Patching::is_running) {
            match self.session.step().await {
                StepResult::Handled => {}
                StepResult::Interrupted(Interrupt::Gone) => self.session.app.stop_patching_after_node(),
                StepResult::Interrupted(_) if is_cancelled => self.session.send(Event::Terminate),
                StepResult::Interrupted(_) => {
                    is_cancelled = true;
                    self.write("interrupted: stopping; a running action ends first, and your command keeps running\n");
                    self.session.app.cancel_patching();
                }
                StepResult::Ended => break,
            }
            let Some(log) = self.session.app.patching().map(|patching| &patching.log) else { break };
            let new = log.lines.iter().skip(log.lines.len().saturating_sub(log.total - self.printed));
            let lines: Vec<_> = new.map(patching_page::log_line).collect();
            self.printed = log.total;
            if !lines.is_empty() {
                self.write(&self.context.render(lines));
            }
        }
    }

    fn show(&self, put: impl FnOnce(&Patching, &mut PageBuilder)) {
        let mut page = PageBuilder::with_layout(prose_width(), CommandLayout::Whole);
        let Some(patching) = self.session.app.patching() else { return };
        put(patching, &mut page);
        self.write(&self.context.render(page.into_lines()));
    }

    /// A terminal that is gone does not end the run, so errors are ignored.
    fn write(&self, text: &str) {
        let _ = if self.args.query.json {
            std::io::stderr().write_all(text.as_bytes())
        } else {
            std::io::stdout().write_all(text.as_bytes())
        };
    }
}

/// The rows in the table of the verbs.
pub(super) fn help() -> impl Iterator<Item = VerbHelp> {
    const ROLLING: &[HelpTerm] = &[
        term("NODE", "By default all"),
        term("COMMAND", "Runs as root on each node, without a shell and without input"),
        term("--reboot WHEN", "never (default), if-needed or always"),
        term("--resume", "Continue the run that has stopped"),
        term("--retry", "The same, and repeat the failed command"),
        term("--skip-command", "The same, behind the failed command"),
        term("--abandon", "Forget that run"),
        term("--dry-run", "Only show the preview"),
        term("--yes", "Begin without a prompt"),
    ];
    const GATE: &[HelpTerm] = &[term("--timeout SECONDS", "Longest time to wait (default: 600)")];

    let verb = |name, arguments: &str, description, examples, terms| VerbHelp {
        kind: VerbKind::Sequence,
        names: vec![name],
        arguments: arguments.to_owned(),
        description,
        examples,
        terms,
    };
    let rolling: &[&str] = &["--reboot if-needed -- /root/upgrade.sh", "--resume"];
    [
        verb(
            PatchOrder::VERB,
            "[NODE...] -- COMMAND...",
            "run a command on one node after the other",
            rolling,
            ROLLING,
        ),
        verb("cluster wait", "", "wait until the cluster is whole", &["--timeout 10min"], GATE),
        verb("node may-go", "NODE", "wait until a node may leave the cluster", &["ha-node-1"], GATE),
    ]
    .into_iter()
}
