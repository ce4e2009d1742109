//! A run that the wizard shows: its progress and its output.

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use crate::app::units::format_seconds;
use crate::app::{Line, PageBuilder, Tone};
use crate::model::Text;
use crate::observe::without_secrets;
use crate::provision::{Apply, ApplyOrder, ApplyOutcome, Facts, Plan, PlanFn, Spec};
use crate::report::{applied_text, check_lines, progress_lines};
use crate::steps::RunTag;
use crate::wire::{Exit, Stamp};

/// The number of output lines that are kept.
const MAX_LINES: usize = 100;

/// The longest line of output, in bytes. The rest of a longer one counts as another line.
const MAX_LINE_BYTES: usize = 4096;

/// A run.
pub(super) struct WizardRun {
    pub(super) apply: Apply,
    spec: Spec,
    /// How long its steps normally take.
    estimate: Duration,
    /// The machine of each running step, and the unfinished line of its output.
    running: BTreeMap<RunTag, (String, Vec<u8>)>,
    /// The last lines of output, and the results of steps.
    output: VecDeque<Line>,
}

impl WizardRun {
    /// Starts with the plan that was made from `facts`. `replan` makes the next ones.
    pub(super) fn start(spec: Spec, plan: &Plan, replan: PlanFn, facts: &Facts, now: Stamp) -> (Self, Vec<ApplyOrder>) {
        let names = spec.names();
        let mut run = Self {
            apply: Apply::new(names, replan),
            spec,
            estimate: plan.estimate(),
            running: BTreeMap::new(),
            output: VecDeque::new(),
        };
        let orders = run.apply.read(facts, now);
        (run, orders)
    }

    /// Remembers the machines of new steps.
    pub(super) fn track_steps(&mut self, orders: &[ApplyOrder]) {
        for order in orders {
            if let ApplyOrder::Run { tag, step, .. } = order {
                self.running.insert(*tag, (step.place.name(&self.spec).to_owned(), Vec::new()));
            }
        }
    }

    /// Adds output of a step.
    pub(super) fn push_output(&mut self, tag: RunTag, bytes: &[u8]) {
        self.apply.push_output(tag, bytes);
        let Some((machine, partial)) = self.running.get_mut(&tag) else { return };
        partial.extend_from_slice(bytes);
        while let Some(end) = partial.iter().position(|byte| matches!(byte, b'\n' | b'\r')) {
            let line = without_secrets(partial.drain(..=end).collect());
            let line = Text::from_bytes(line.trim_ascii());
            if !line.is_empty() {
                self.output.push_back(Line::of(Tone::Dim, format!("{machine}  {line}")));
            }
        }
        if partial.len() > MAX_LINE_BYTES {
            partial.clear();
        }
        let more = self.output.len().saturating_sub(MAX_LINES);
        self.output.drain(..more);
    }

    /// Handles the end of a step. `result`: the description of the result; `last`: the last line of its output.
    pub(super) fn ended(&mut self, tag: RunTag, exit: &Exit, result: &str, last: &str, now: Stamp) -> Vec<ApplyOrder> {
        self.running.remove(&tag);
        let tone = if exit.success() { Tone::Good } else { Tone::Warn };
        self.output.push_back(Line::of(tone, Text::new(result).to_string()));
        self.apply.ended(tag, exit, last, now)
    }

    /// The progress of each machine, the result, and the latest output: at most `rows` lines.
    pub(super) fn lines(&self, now: Stamp, width: usize, rows: usize) -> Vec<Line> {
        let progress = progress_lines(&self.spec, &self.apply, now, width);
        let mut lines: Vec<Line> = progress.into_iter().map(Line::plain).collect();
        let mut page = PageBuilder::new(width);
        page.put(Line::default());
        if !self.apply.times(now).is_empty() {
            let usual = format_seconds(self.estimate.as_secs());
            let usual = if self.apply.outcome().is_none() { format!(", of about {usual}") } else { String::new() };
            page.put(Line::plain(format!("{}{usual}", self.took(now))));
        }
        let stopped = |message: &str| Line::of(Tone::Bad, message.to_owned());
        match self.apply.outcome() {
            None | Some(ApplyOutcome::Done) => {}
            Some(ApplyOutcome::Refused(checks)) => {
                page.put(stopped("stopped"));
                for line in check_lines(checks) {
                    page.put(line);
                }
            }
            Some(ApplyOutcome::Failed(why)) => page.put(stopped(&format!("failed: {why}"))),
            Some(ApplyOutcome::Unknown(why)) => page.put(stopped(&format!("stopped: {why}"))),
            Some(ApplyOutcome::Cancelled) => page.put(Line::of(Tone::Warn, "cancelled")),
        }
        if self.apply.outcome().is_some_and(|outcome| *outcome != ApplyOutcome::Done) {
            page.put(Line::plain("What is done stays. Enter shows what is left to do."));
        }
        page.put(Line::default());
        lines.extend(page.into_lines());
        let room = rows.saturating_sub(lines.len());
        lines.extend(self.output.iter().skip(self.output.len().saturating_sub(room)).cloned());
        lines
    }

    /// The duration of the run, in total and per phase.
    pub(super) fn took(&self, now: Stamp) -> String {
        applied_text(&self.apply, now)
    }
}
