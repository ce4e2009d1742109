//! Runs a plan on the machines: performs the orders of [`Apply`], shows the progress, and handles Ctrl-C.

use core::time::Duration;
use std::sync::Arc;

use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio::time::{MissedTickBehavior, interval};

use super::connections::Connections;
use super::log::Log;
use super::progress::ProgressLines;
use super::step;
use crate::app::units::format_seconds;
use crate::model::Text;
use crate::provision::{Apply, ApplyOrder, Facts, Spec, Step, step_argv};
use crate::report::progress_lines;
use crate::runtime::Clock;
use crate::runtime::interrupts::{Interrupt, Interrupts};
use crate::steps::RunTag;
use crate::wire::{Argv, Exit};

/// A report from the machines: facts, output of a step, or its end.
pub(super) enum DriverEvent {
    Read(Box<Facts>),
    Output(RunTag, Vec<u8>),
    Ended { tag: RunTag, description: String, took: Duration, exit: Exit, output: Vec<u8> },
}

/// Runs `apply` to its end, starting with `facts`. Without an outcome afterwards, the user left while steps were running.
pub(crate) async fn run_apply(
    apply: &mut Apply,
    facts: &Facts,
    (spec, connections): (&Spec, &Arc<Connections>),
    clock: Clock,
    log: &Log,
    lines: &mut ProgressLines,
) -> std::io::Result<()> {
    let mut interrupts = Interrupts::listen()?;
    let (events, mut receiver) = unbounded_channel();
    let mut tick = interval(Duration::from_millis(500));
    tick.set_missed_tick_behavior(MissedTickBehavior::Skip);
    let mut is_cancelled = false;
    let mut orders = apply.read(facts, clock.now());
    while apply.outcome().is_none() {
        for order in orders {
            if let ApplyOrder::Run { step, .. } = &order {
                report_start(step, log, lines);
            }
            perform(order, connections, clock, events.clone());
        }
        orders = tokio::select! {
            Some(event) = receiver.recv() => match event {
                DriverEvent::Read(facts) => apply.read(&facts, clock.now()),
                DriverEvent::Output(tag, bytes) => {
                    apply.push_output(tag, &bytes);
                    Vec::new()
                }
                DriverEvent::Ended { tag, description, took, exit, output } => {
                    let result = result_line(&description, took, &exit);
                    let last = log_output(&output, &result, Some(log));
                    if lines.width().is_none() {
                        lines.print(&result);
                    }
                    apply.ended(tag, &exit, &last, clock.now())
                }
            },
            interrupt = interrupts.next() => {
                if is_cancelled && interrupt == Interrupt::Key {
                    break;
                }
                if !core::mem::replace(&mut is_cancelled, true) {
                    lines.print("interrupted: waiting for the running steps (interrupt again to leave now)");
                }
                apply.cancel(clock.now())
            }
            _ = tick.tick() => apply.tick(clock.now()),
        };
        if let Some(width) = lines.width() {
            lines.refresh(&progress_lines(spec, apply, clock.now(), width));
        }
    }
    Ok(())
}

/// The result of a step in one line.
pub(super) fn result_line(description: &str, took: Duration, exit: &Exit) -> String {
    let result = if exit.success() { "done".to_owned() } else { exit.to_string() };
    format!("{description}: {result} after {}", format_seconds(took.as_secs()))
}

/// Logs the output and the result of a step. Returns the last line of the output.
pub(super) fn log_output(output: &[u8], result: &str, log: Option<&Log>) -> Text {
    let output = String::from_utf8_lossy(output);
    if let Some(log) = log {
        log.write(&format!("{output}\n{result}"));
    }
    Text::new(output.lines().map(str::trim).rfind(|line| !line.is_empty()).unwrap_or_default())
}

fn report_start(step: &Step, log: &Log, lines: &mut ProgressLines) {
    log_start(step, log);
    if lines.width().is_none() {
        lines.print(&format!("{} …", step.words));
    }
}

/// Logs the command of a step.
pub(super) fn log_start(step: &Step, log: &Log) {
    let argv = step_argv(&step.words, &step.job);
    // The program itself and the description come first.
    let args = argv.iter().flat_map(Argv::as_slice).skip_while(|word| *word != "hatui-step").skip(2);
    let job: Vec<&str> = args.map(String::as_str).collect();
    log.write(&format!("{} [{}]", step.words, job.join(" ")));
}

/// Performs an order in a task of its own, which reports the result.
pub(super) fn perform<E: From<DriverEvent> + Send + 'static>(
    order: ApplyOrder,
    connections: &Arc<Connections>,
    clock: Clock,
    events: UnboundedSender<E>,
) {
    let connections = Arc::clone(connections);
    tokio::spawn(async move {
        let event = match order {
            ApplyOrder::Read => DriverEvent::Read(Box::new(connections.read().await)),
            ApplyOrder::Run { tag, step, deadline } => {
                let began = clock.now();
                let on_output = |bytes: &[u8]| drop(events.send(DriverEvent::Output(tag, bytes.to_vec()).into()));
                let (exit, output) = step::run(&connections, &step, deadline, &on_output).await;
                DriverEvent::Ended { tag, description: step.words, took: clock.now().since(began), exit, output }
            }
        };
        // The receiver is closed after the user left.
        let _ = events.send(event.into());
    });
}
