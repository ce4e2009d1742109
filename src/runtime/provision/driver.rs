//! Runs a plan on the machines: performs the orders of a [`ProvisionSession`], shows the progress, and handles Ctrl-C.

use core::time::Duration;
use std::sync::Arc;

use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio::time::{MissedTickBehavior, interval};

use super::connections::Connections;
use super::log::Log;
use super::progress::ProgressLines;
use super::{RepairRun, step};
use crate::model::Text;
use crate::model::units::format_seconds;
use crate::provision::{
    ApplyOrder, Facts, ProvisionSession, SessionEvent, SessionOrder, SessionStage, Step, step_argv,
};
use crate::report::applying::{progress_bar, progress_lines};
use crate::runtime::Clock;
use crate::runtime::interrupts::{Interrupt, Interrupts};
use crate::steps::RunTag;
use crate::text::cut;
use crate::transport::spawn_task;
use crate::wire::{Argv, Exit};

/// A report from the machines: facts, output of a step, or its end.
pub(super) enum DriverEvent {
    Read(Box<Facts>),
    Output(RunTag, Vec<u8>),
    Ended { tag: RunTag, description: String, took: Duration, exit: Exit, output: Vec<u8> },
}

/// The exit code of a step that the lock of another run keeps from starting. No step has it by itself.
const NOT_ALLOWED: u8 = 69;

/// The number of lines of its output that are shown when a step fails.
const FAILURE_LINES: usize = 12;

/// Performs the first orders of a confirmed session, and the later ones until its steps have ended or the user has left.
pub(crate) async fn run_steps(
    session: &mut ProvisionSession,
    mut orders: Vec<SessionOrder>,
    connections: &Arc<Connections>,
    clock: Clock,
    log: &Log,
    repair: Option<&Arc<RepairRun>>,
    lines: &mut ProgressLines,
) -> std::io::Result<()> {
    crate::runtime::output_queue::begin();
    let mut interrupts = Interrupts::listen()?;
    let (events, mut receiver) = unbounded_channel();
    let mut tick = interval(Duration::from_millis(500));
    tick.set_missed_tick_behavior(MissedTickBehavior::Skip);
    while session.stage() == SessionStage::Applying {
        for order in orders {
            match order {
                SessionOrder::Apply(order) => {
                    if let ApplyOrder::Run { step, .. } = &order {
                        report_start(step, log, lines);
                    }
                    perform(order, connections, repair.cloned(), clock, events.clone());
                }
                SessionOrder::AnnounceWait => {
                    lines.print("interrupted: waiting for the running steps (interrupt again to leave now)");
                }
                _ => {}
            }
        }
        let event = tokio::select! {
            Some(event) = receiver.recv() => session_event(event, log, lines),
            interrupt = interrupts.next() => SessionEvent::Interrupt { is_key: interrupt == Interrupt::Key },
            _ = tick.tick() => SessionEvent::Tick,
        };
        orders = session.handle(event, clock.now());
        if let Some(width) = lines.width() {
            let mut shown = progress_lines(session.spec(), session.apply(), clock.now(), width);
            shown.extend(progress_bar(session.apply(), clock.now()).map(|bar| cut(&bar, width).into_owned()));
            lines.refresh(&shown);
        }
    }
    Ok(())
}

/// The event for the session. The end of a step is logged and shown.
fn session_event(event: DriverEvent, log: &Log, lines: &mut ProgressLines) -> SessionEvent {
    match event {
        DriverEvent::Read(facts) => SessionEvent::Read(facts),
        DriverEvent::Output(tag, bytes) => SessionEvent::Output(tag, bytes),
        DriverEvent::Ended { tag, description, took, exit, output } => {
            let result = result_line(&description, took, &exit);
            let has_failed = matches!(exit, Exit::Code(1..));
            if lines.width().is_none() || has_failed {
                lines.print(&result);
            }
            for line in last_lines(&output).iter().filter(|_| has_failed) {
                lines.print(&format!("  {line}"));
            }
            SessionEvent::Ended { tag, exit, last: log_output(&output, &result, Some(log)).to_string() }
        }
    }
}

/// The end of the output of a step.
fn last_lines(output: &[u8]) -> Vec<Text> {
    let output = String::from_utf8_lossy(output);
    let lines: Vec<_> = output.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    lines[lines.len().saturating_sub(FAILURE_LINES)..].iter().map(|line| Text::new(line)).collect()
}

/// The result of a step in one line.
pub(super) fn result_line(description: &str, took: Duration, exit: &Exit) -> String {
    let result = if exit.success() { "done".to_owned() } else { exit.to_string() };
    format!("{description}: {result} after {}", format_seconds(took.as_secs()))
}

/// Logs the output and the result of a step. Returns the last line of the output.
pub(super) fn log_output(output: &[u8], result: &str, log: Option<&Log>) -> Text {
    if let Some(log) = log {
        log.write(&format!("{}\n{result}", String::from_utf8_lossy(output)));
    }
    last_line(output)
}

pub(super) fn last_line(output: &[u8]) -> Text {
    last_lines(output).pop().unwrap_or_else(|| Text::new(""))
}

fn report_start(step: &Step, log: &Log, lines: &mut ProgressLines) {
    log_start(step, log);
    if lines.width().is_none() {
        lines.print(&format!("{} …", step.description));
    }
}

/// Logs the command of a step.
pub(super) fn log_start(step: &Step, log: &Log) {
    let command = step_command(step).map_or_default(|command| command.as_slice().join(" "));
    log.write(&format!("{} [{command}]", step.description));
}

/// The verb of a step with its arguments; `None`: it has no command.
pub(super) fn step_command(step: &Step) -> Option<Argv> {
    let argv = step_argv(&step.description, &step.job)?;
    // The program itself and the description come first.
    let mut words = argv.as_slice().iter().skip_while(|word| *word != "hatui-step").skip(2);
    Some(Argv::new(words.next()?).args(words.cloned()))
}

/// Runs a step of a repair under its lock, and writes it to the audit log.
async fn within(
    repair: &RepairRun,
    step: &Step,
    clock: Clock,
    run: impl Future<Output = (Exit, Vec<u8>)>,
) -> (Exit, Vec<u8>) {
    if let Err(why) = repair.before(step).await {
        return (Exit::Code(NOT_ALLOWED), why.into_bytes());
    }
    let began = clock.now();
    let (exit, output) = run.await;
    repair.after(step, began, &exit, &output);
    (exit, output)
}

/// Performs an order in a task of its own, which reports the result.
pub(super) fn perform<E: From<DriverEvent> + Send + 'static>(
    order: ApplyOrder,
    connections: &Arc<Connections>,
    repair: Option<Arc<RepairRun>>,
    clock: Clock,
    events: UnboundedSender<E>,
) {
    let connections = Arc::clone(connections);
    spawn_task(async move {
        let event = match order {
            ApplyOrder::Read => {
                let facts = connections.read().await;
                if let Some(repair) = &repair {
                    repair.see(&facts).await;
                }
                DriverEvent::Read(Box::new(facts))
            }
            ApplyOrder::Run { tag, step, deadline } => {
                let began = clock.now();
                let on_output = |bytes: &[u8]| drop(events.send(DriverEvent::Output(tag, bytes.to_vec()).into()));
                let run = step::run(&connections, &step, deadline, &on_output);
                let (exit, output) = match &repair {
                    Some(repair) => within(repair, &step, clock, run).await,
                    None => run.await,
                };
                DriverEvent::Ended { tag, description: step.description, took: clock.now().since(began), exit, output }
            }
        };
        // The receiver is closed after the user left.
        let _ = events.send(event.into());
    });
}
