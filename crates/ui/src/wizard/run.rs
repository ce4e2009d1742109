//! What the machines have printed and reported during a run.

use std::collections::{BTreeMap, VecDeque};

use crate::model::Text;
use crate::provision::spec::Spec;
use crate::provision::{ApplyOrder, Facts};
use crate::secrets::without_secrets;
use crate::steps::RunTag;
use crate::text::{Line, Tone};
use crate::wire::Exit;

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
    facts: Option<Facts>,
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
            let line = Line::of(Tone::Dim, format!("  {machine}: {text}"));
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
        let result = Text::new(result).to_string();
        self.lines.push_back(if exit.success() {
            Line::of(Tone::Good, "● ").and(Tone::Dim, result)
        } else {
            Line::of(Tone::Warn, format!("▲ {result}"))
        });
    }

    pub(super) fn latest(&self, rows: usize) -> impl Iterator<Item = Line> {
        self.lines.iter().skip(self.lines.len().saturating_sub(rows)).cloned()
    }

    pub(super) fn remember(&mut self, facts: &Facts) {
        self.facts = Some(facts.clone());
    }

    /// The latest reports; `None`: the machines were not read since the run began.
    pub(super) fn facts(&self) -> Option<&Facts> {
        self.facts.as_ref()
    }
}
