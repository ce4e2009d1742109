//! The page of a run: its progress and its output.

use std::collections::{BTreeMap, VecDeque};

use crate::app::{Line, PageBuilder, Tone};
use crate::model::Text;
use crate::observe::without_secrets;
use crate::provision::{ApplyOrder, ApplyOutcome, Session, Spec};
use crate::report::{applied_text, check_lines, progress_bar, progress_lines};
use crate::steps::RunTag;
use crate::wire::{Exit, Stamp};

/// The number of output lines that are kept.
const MAX_LINES: usize = 100;

/// The longest line of output, in bytes. The rest of a longer one is left out.
const MAX_LINE_BYTES: usize = 4096;

/// The output of the steps of a run.
#[derive(Default)]
pub(super) struct RunOutput {
    /// The machine of each running step, and the unfinished line of its output.
    running: BTreeMap<RunTag, (String, Vec<u8>)>,
    /// The last lines of output, and the results of steps.
    lines: VecDeque<Line>,
}

impl RunOutput {
    /// Remembers the machine of a new step.
    pub(super) fn track(&mut self, order: &ApplyOrder, spec: &Spec) {
        if let ApplyOrder::Run { tag, step, .. } = order {
            self.running.insert(*tag, (step.place.name(spec).to_owned(), Vec::new()));
        }
    }

    /// Adds output of a step. A line that repeats the one before is left out.
    pub(super) fn push(&mut self, tag: RunTag, bytes: &[u8]) {
        let Some((machine, partial)) = self.running.get_mut(&tag) else { return };
        partial.extend_from_slice(bytes);
        while let Some(end) = partial.iter().position(|byte| matches!(byte, b'\n' | b'\r')) {
            let text = without_secrets(partial.drain(..=end).collect());
            let text = Text::from_bytes(text.trim_ascii());
            let line = Line::of(Tone::Dim, format!("{machine}  {text}"));
            if !text.is_empty() && !self.lines.iter().rev().take(2).any(|before| *before == line) {
                self.lines.push_back(line);
            }
        }
        partial.truncate(MAX_LINE_BYTES);
        let more = self.lines.len().saturating_sub(MAX_LINES);
        self.lines.drain(..more);
    }

    /// Adds the end of a step. `result`: its description.
    pub(super) fn end(&mut self, tag: RunTag, exit: &Exit, result: &str) {
        self.running.remove(&tag);
        let tone = if exit.success() { Tone::Good } else { Tone::Warn };
        self.lines.push_back(Line::of(tone, Text::new(result).to_string()));
    }

    /// The progress of each machine, the result, and the latest output: at most `rows` lines.
    pub(super) fn page(&self, session: &Session, now: Stamp, width: usize, rows: usize) -> Vec<Line> {
        let apply = session.apply();
        let mut lines: Vec<Line> =
            progress_lines(session.spec(), apply, now, width).into_iter().map(Line::plain).collect();
        let mut page = PageBuilder::new(width);
        page.put(Line::default());
        if let Some(bar) = progress_bar(apply, now) {
            page.put(Line::of(Tone::Accent, bar));
        }
        if !apply.times(now).is_empty() {
            page.put(Line::plain(applied_text(apply, now)));
        }
        let stopped = |message: &str| Line::of(Tone::Bad, message.to_owned());
        match apply.outcome() {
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
        if apply.outcome().is_some_and(|outcome| *outcome != ApplyOutcome::Done) {
            page.put(Line::plain("What is done stays. Enter shows what is left to do."));
        }
        page.put(Line::default());
        lines.extend(page.into_lines());
        let room = rows.saturating_sub(lines.len());
        lines.extend(self.lines.iter().skip(self.lines.len().saturating_sub(room)).cloned());
        lines
    }
}
