//! The lines of a log that tell something.

use std::collections::BTreeMap;

use hatui_parsers::agent_runs::is_of_agent;
use hatui_parsers::history::meaning::{Meaning, date_of_failure, meaning};
use hatui_parsers::history::{LogLine, WrittenTime};
use hatui_parsers::log::{Entry, When, without_details};

use super::calendar::{approximate, rough_seconds};
use crate::observe::messages::shape;
use crate::wire::Stamp;

/// About the memory that a line needs beside its text.
const LINE_OVERHEAD: usize = 352;

/// A failure that the scheduler lists is news up to this age.
pub(super) const RECENT_FAILURE: core::time::Duration = core::time::Duration::from_mins(1);

/// A longer message is cut.
const LONGEST_TEXT: usize = 4096;

/// The seconds without a line from which the times before and after are kept.
const SILENCE: u64 = 3600;

const INFO_LEVEL: u8 = 6;

/// The warnings of one minute from which a repetition is only counted.
const FLOOD: usize = 10;

/// How often in an hour the same routine line of an agent is kept. A monitor can write it every few seconds.
const MOST_REPETITIONS: usize = 8;

/// A file has several parts if the host in its lines changes, as from `localhost`.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LogName {
    pub(super) file: String,
    pub(super) part: usize,
}

/// The lines with a meaning or of an agent, and the times that tell what the log covers: its ends, and those of each silence, boot and step back.
#[derive(Debug, Default)]
pub(super) struct RecordedLog {
    pub(super) lines: Vec<KeptLine>,
    /// The time of the last line, if that is not kept.
    end: Option<WrittenTime>,
    /// Whether the time has last moved forward.
    is_rising: bool,
    /// Whether it was joined from files that overlap.
    pub(super) has_copies: bool,
    warnings: MinuteOfWarnings,
    agents: HourOfAgents,
}

#[derive(Debug, Default)]
struct HourOfAgents {
    hour: u64,
    /// By the shape of a line.
    counts: BTreeMap<String, usize>,
}

#[derive(Debug, Default)]
struct MinuteOfWarnings {
    minute: u64,
    count: usize,
    /// The position of the line that counts the warnings of each shape.
    positions: BTreeMap<String, usize>,
}

#[derive(Debug, PartialEq, Eq, Hash)]
pub(super) struct KeptLine {
    pub(super) time: WrittenTime,
    /// Empty if only the time is kept.
    pub(super) program: Box<str>,
    level: Option<u8>,
    text: Box<str>,
    /// How many later warnings of a flood this line stands for.
    repeats: u32,
    /// Whether it only notes that a line of its program was cut off.
    pub(super) is_cut: bool,
}

/// A line with its time.
#[derive(Debug, Clone, Copy)]
pub(super) struct DatedLine<'a, Time> {
    pub(super) at: Time,
    pub(super) message: Option<Meaning<'a>>,
    pub(super) kept: Option<&'a KeptLine>,
}

impl<'a> DatedLine<'a, Stamp> {
    pub(super) fn entry(&self) -> Option<Entry<'a>> {
        let kept = self.kept.filter(|kept| kept.has_meaning())?;
        Some(Entry { when: When::Epoch(self.at.micros()), program: &kept.program, level: kept.level, text: &kept.text })
    }
}

impl KeptLine {
    fn only_time(time: WrittenTime) -> Self {
        Self { time, program: Box::default(), level: None, text: Box::default(), repeats: 0, is_cut: false }
    }

    pub(super) fn has_meaning(&self) -> bool {
        !self.program.is_empty()
    }

    /// What two copies of a line share, also in different formats.
    pub(super) fn content(&self) -> impl Eq + core::hash::Hash {
        (rough_seconds(self.time), &self.program, without_details(&self.text).trim_end())
    }

    /// The date of a failure in the message, if it is that of the line. Unlike most heads, it has a year.
    pub(super) fn own_date(&self) -> Option<Stamp> {
        let date = self.text.starts_with("Unexpected result").then(|| date_of_failure(&self.text))??;
        approximate(date).filter(|_| rough_seconds(date).abs_diff(rough_seconds(self.time)) <= SILENCE)
    }

    fn dated(&self) -> DatedLine<'_, WrittenTime> {
        let line = LogLine { time: self.time, host: None, program: &self.program, level: self.level, text: &self.text };
        let mut message = meaning(&line.entry());
        if let Some(Meaning::Warning(warning)) = &mut message {
            warning.count = warning.count.saturating_add(self.repeats);
        }
        if let Some(Meaning::FailureRecorded { is_recent, .. }) = &mut message {
            let age = date_of_failure(&self.text).map(|date| rough_seconds(date).abs_diff(rough_seconds(self.time)));
            *is_recent = age.is_some_and(|age| age <= RECENT_FAILURE.as_secs());
        }
        DatedLine { at: self.time, message, kept: Some(self) }
    }
}

impl RecordedLog {
    /// Returns the bytes that the line costs.
    pub(super) fn add(&mut self, line: LogLine<'_>) -> usize {
        let line = LogLine { text: &line.text[..line.text.floor_char_boundary(LONGEST_TEXT)], ..line };
        let count_before = self.lines.len();
        let previous = self.end.or_else(|| Some(self.lines.last()?.time));
        let pause = previous.map(|time| rough_seconds(line.time).cast_signed() - rough_seconds(time).cast_signed());
        let is_beginning = pause.is_none_or(|pause| pause.unsigned_abs() > SILENCE || (self.is_rising && pause < -10))
            || (line.program == "kernel" && line.text.starts_with("Linux version"));
        self.is_rising = pause.is_none_or(|pause| pause > 0 || (pause == 0 && self.is_rising));
        self.lines.extend(self.end.take().filter(|_| is_beginning).map(KeptLine::only_time));
        // These are most lines in the file of Pacemaker, and none has a meaning.
        let is_routine = line.program == "pacemaker-based" && line.level == Some(INFO_LEVEL);
        if !is_routine && self.is_news(line) {
            self.lines.push(KeptLine {
                time: line.time,
                program: line.program.into(),
                level: line.level,
                text: line.text.into(),
                repeats: 0,
                is_cut: false,
            });
        } else if is_beginning {
            self.lines.push(KeptLine::only_time(line.time));
        } else {
            self.end = Some(line.time);
        }
        self.lines[count_before..].iter().map(|kept| LINE_OVERHEAD + (kept.program.len() + kept.text.len()) * 2).sum()
    }

    fn is_news(&mut self, line: LogLine<'_>) -> bool {
        if let Some(meaning) = meaning(&line.entry()) {
            return !self.count_repetition(line.time, meaning);
        }
        if !is_of_agent(&line.entry()) {
            return false;
        }
        let hour = rough_seconds(line.time) / 3600;
        if hour != self.agents.hour {
            self.agents = HourOfAgents { hour, ..HourOfAgents::default() };
        }
        let count = self.agents.counts.entry(shape(line.program, line.text)).or_default();
        *count += 1;
        *count <= MOST_REPETITIONS
    }

    /// Notes that the line which was just added is cut off. Returns the bytes that this costs.
    pub(super) fn note_cut(&mut self, line: LogLine<'_>) -> usize {
        self.lines.push(KeptLine { program: line.program.into(), is_cut: true, ..KeptLine::only_time(line.time) });
        LINE_OVERHEAD + line.program.len()
    }

    /// Returns whether an earlier line now stands for this one. A failing disk or link can log millions of lines.
    fn count_repetition(&mut self, time: WrittenTime, meaning: Meaning<'_>) -> bool {
        let Meaning::Warning(warning) = meaning else { return false };
        let minute = rough_seconds(time) / 60;
        if minute != self.warnings.minute {
            self.warnings = MinuteOfWarnings { minute, ..MinuteOfWarnings::default() };
        }
        self.warnings.count += 1;
        if self.warnings.count <= FLOOD {
            return false;
        }
        let position = self.warnings.positions.entry(shape(warning.program, warning.text)).or_insert(self.lines.len());
        let Some(earlier) = self.lines.get_mut(*position) else { return false };
        earlier.repeats = earlier.repeats.saturating_add(warning.count);
        true
    }

    /// After the last line of a file. `journalctl -r` prints the newest line first.
    pub(super) fn finish(&mut self) {
        (self.warnings, self.agents) = Default::default();
        self.lines.extend(self.end.take().map(KeptLine::only_time));
        let steps =
            self.lines.windows(2).map(|pair| rough_seconds(pair[1].time).cmp(&rough_seconds(pair[0].time)) as i64);
        if steps.sum::<i64>() < 0 {
            self.lines.reverse();
        }
    }

    /// The number of its entries.
    pub(super) fn len(&self) -> usize {
        self.lines.len() + usize::from(self.end.is_some())
    }

    pub(super) fn entries(&self) -> impl DoubleEndedIterator<Item = DatedLine<'_, WrittenTime>> {
        self.lines.iter().map(KeptLine::dated).chain(self.end.map(|at| DatedLine { at, message: None, kept: None }))
    }

    /// The entries of the lines that contain one of some texts. The others are not parsed.
    pub(super) fn entries_with(&self, texts: &[&str]) -> impl Iterator<Item = DatedLine<'_, WrittenTime>> {
        self.lines.iter().filter(|line| texts.iter().any(|text| line.text.contains(text))).map(KeptLine::dated)
    }
}
