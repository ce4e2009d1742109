//! The lines of a program's own log that belong to one trouble.

use std::collections::BTreeSet;

use super::quotations::{LineWeight, LoggedLine, MOST_LINES, heaviest};
use super::status::Failure;
use crate::model::values::text::Text;

/// Of a log without an error, these last lines count.
const LAST_LINES: usize = 2;

/// Complaints that are further apart belong to different troubles.
const PAUSE_S: u64 = 15;

const NOT_RUNNING: u32 = 7;

#[derive(Debug, Clone)]
pub struct ProgramLines {
    pub(crate) path: Text,
    /// `false`: each line has the time of the file.
    pub(crate) has_times: bool,
    /// The oldest first.
    pub(crate) lines: Vec<ProgramLine>,
}

#[derive(Debug, Clone)]
pub(crate) struct ProgramLine {
    /// In seconds since 1970, by the clock of its node.
    pub(crate) epoch: u64,
    /// Whether it tells that the server was told to end.
    pub(crate) is_ending: bool,
    pub(crate) line: LoggedLine,
}

impl ProgramLine {
    fn is_complaint(&self) -> bool {
        self.line.weight >= LineWeight::Complaint
    }
}

impl ProgramLines {
    /// The complaints from the time of a failure, or else the last lines before its end.
    pub(crate) fn of_failure(&self, failure: &Failure) -> Vec<LoggedLine> {
        let Some((period, began)) = failure.period().zip(failure.epoch()) else { return Vec::new() };
        let took = failure.exec_ms.unwrap_or(0) / 1000;
        // A log that has ended earlier counts only if its last moments have an error.
        if let Some(last) = self.lines.last().filter(|last| last.epoch < *period.start()) {
            let has_crashed = self.has_times
                && self
                    .lines
                    .iter()
                    .any(|own| own.line.weight == LineWeight::Error && last.epoch - own.epoch <= PAUSE_S);
            return if has_crashed { self.last_trouble() } else { Vec::new() };
        }
        let mut lines: Vec<&ProgramLine> = self.lines.iter().collect();
        if self.has_times {
            lines.retain(|own| (*period.start()..=began + took + 1).contains(&own.epoch));
        }
        // A server that still ran was ended by the cluster, after the failure.
        let has_ended = failure.code == Some(NOT_RUNNING);
        let is_telling = |own: &&ProgramLine| own.is_complaint() || (has_ended && own.is_ending);
        if lines.iter().any(is_telling) {
            lines.retain(is_telling);
            return quotation(&lines, LineWeight::OfProgram);
        }
        lines.retain(|own| !self.has_times || own.epoch < began + took);
        quotation(&lines[lines.len().saturating_sub(LAST_LINES)..], LineWeight::Complaint)
    }

    /// The last series of complaints, from its first line. If one keeps repeating, those before it are over.
    pub(crate) fn last_trouble(&self) -> Vec<LoggedLine> {
        let complaints: Vec<&ProgramLine> = self.lines.iter().filter(|own| own.is_complaint()).collect();
        let mut series = complaints.chunk_by(|one, next| next.epoch - one.epoch <= PAUSE_S);
        let series = series.next_back().unwrap_or_default();
        let Some((last, earlier)) = series.split_last() else { return Vec::new() };
        let first = earlier.iter().position(|own| own.line.shape == last.line.shape).unwrap_or(0);
        quotation(&series[first..], LineWeight::OfProgram)
    }
}

fn quotation(lines: &[&ProgramLine], weight: LineWeight) -> Vec<LoggedLine> {
    let mut known = BTreeSet::new();
    let new = lines.iter().filter(|own| known.insert(own.line.shape.as_str()));
    let dated = new.map(|own| LoggedLine { weight, epoch: Some(own.epoch), ..own.line.clone() });
    heaviest(dated.collect(), MOST_LINES, |line| line.weight)
}
