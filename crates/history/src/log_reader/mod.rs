//! The lines of one log as occurrences and warnings.
//!
//! Many lines mean something only together with their neighbours: Pacemaker logs the same "Shutting down" after a
//! request and after a fatal failure, and the same "lost" for a crash and for a clean stop.

mod daemons;
mod delegated;
mod fencing;
mod membership;
mod operations;
mod scheduling;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history::meaning::{LogWarning, Meaning, TroubleTopic, WarningKind};

use super::logs::DatedLine;
use super::occurrence::{NodeNews, Occurrence, OccurrenceKind, RecordName, end_of_second};
use super::replication::DrbdRecord;
use super::warnings::LoggedWarning;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// The most lines that are searched on each side of a line. An archive could have a million in one second.
const MOST_NEIGHBOURS: usize = 300;

/// Drivers report their links as down while a node boots.
const LINKS_COME_UP: Duration = Duration::from_secs(30);

#[derive(Default)]
pub(super) struct LogContent {
    pub(super) occurrences: Vec<Occurrence>,
    pub(super) warnings: Vec<LoggedWarning>,
    pub(super) fence_devices: BTreeSet<Text>,
    pub(super) fence_failures: Vec<FenceFailure>,
}

/// Why a fencing has failed. Its occurrence lacks that, because each record words it differently.
pub(super) struct FenceFailure {
    pub(super) at: Stamp,
    pub(super) target: NodeName,
    pub(super) reason: Text,
}

/// Whether a line names a member of the cluster. Corosync has only ids.
pub(super) fn names_member(line: Meaning<'_>) -> bool {
    use Meaning::{Fenced, FencingPlanned, FencingReported, Lost, Member, WillBeFenced};
    matches!(
        line,
        Lost(_) | Member(_) | WillBeFenced { .. } | Fenced { .. } | FencingPlanned { .. } | FencingReported { .. }
    )
}

struct LogReader<'a> {
    lines: &'a [DatedLine<'a, Stamp>],
    source: &'a RecordName,
    /// Whether any record has the membership with names.
    has_named_members: bool,
    has_fractions: bool,
    /// The position and the time of the current line.
    position: usize,
    at: Stamp,
    /// When each running operation began, by task, resource and node.
    requests: BTreeMap<[&'a str; 3], Stamp>,
    daemons: daemons::DaemonTimes,
    peers: membership::LoggedPeers<'a>,
    delegated: delegated::DelegatedCalls<'a>,
    findings: scheduling::SchedulerFindings<'a>,
    content: LogContent,
}

pub(super) fn read(lines: &[DatedLine<'_, Stamp>], source: &RecordName, has_named_members: bool) -> LogContent {
    let mut reader = LogReader {
        lines,
        source,
        has_named_members,
        has_fractions: lines.iter().any(|line| line.at.micros() % 1_000_000 != 0),
        position: 0,
        at: Stamp::from_secs(0),
        requests: BTreeMap::new(),
        daemons: daemons::DaemonTimes::default(),
        peers: membership::LoggedPeers::default(),
        delegated: delegated::DelegatedCalls::default(),
        findings: scheduling::SchedulerFindings::default(),
        content: LogContent::default(),
    };
    for (position, line) in lines.iter().enumerate() {
        let Some(meaning) = line.message else { continue };
        reader.position = position;
        reader.at = line.at;
        reader.read_line(meaning);
    }
    reader.content
}

impl<'a> LogReader<'a> {
    fn read_line(&mut self, meaning: Meaning<'a>) {
        match meaning {
            Meaning::Drbd(line) => self.add(OccurrenceKind::Drbd(Box::new(DrbdRecord::of(line)))),
            Meaning::Warning(LogWarning {
                program: "kernel",
                kind: WarningKind::Trouble(TroubleTopic::Network),
                ..
            }) if self.is_within(LINKS_COME_UP, self.daemons.booted) => {}
            // systemd leaves the watchdog running in each orderly reboot.
            Meaning::Warning(LogWarning {
                program: "kernel",
                kind: WarningKind::Trouble(TroubleTopic::Watchdog),
                text,
                ..
            }) if text.contains("not stop") && self.daemons.reboot_asked.is_some() => {}
            Meaning::Warning(warning) => {
                self.add_warning(warning);
                self.read_victim(warning);
            }
            _ => {
                self.read_operation(meaning);
                self.read_delegated(meaning);
                self.read_fencing(meaning);
                self.read_membership(meaning);
                self.read_daemon(meaning);
                self.read_scheduling(meaning);
            }
        }
    }

    fn own_node(&self) -> &'a str {
        self.source.node.as_str()
    }

    /// When the current line was written at the latest.
    fn latest(&self) -> Stamp {
        if self.has_fractions { self.at } else { end_of_second(self.at) }
    }

    fn is_within(&self, span: Duration, earlier: Option<Stamp>) -> bool {
        earlier.is_some_and(|earlier| self.at.since(earlier) <= span)
    }

    /// The lines of `span` before the current one, the nearest first.
    fn before(&self, span: Duration) -> impl Iterator<Item = Meaning<'a>> {
        let lines = self.lines[..self.position].iter().rev().take(MOST_NEIGHBOURS);
        lines.take_while(move |line| self.at.since(line.at) <= span).filter_map(|line| line.message)
    }

    fn after(&self, span: Duration) -> impl Iterator<Item = Meaning<'a>> {
        let lines = self.lines[self.position..].iter().skip(1).take(MOST_NEIGHBOURS);
        lines.take_while(move |line| line.at.since(self.at) <= span).filter_map(|line| line.message)
    }

    fn around(&self, span: Duration) -> impl Iterator<Item = Meaning<'a>> {
        self.before(span).chain(self.after(span))
    }

    fn add(&mut self, what: OccurrenceKind) {
        self.add_since(Some(self.at), what);
    }

    fn add_since(&mut self, earliest: Option<Stamp>, what: OccurrenceKind) {
        self.content.occurrences.push(Occurrence::new(earliest, self.latest(), what, self.source));
    }

    fn add_news(&mut self, node: &str, news: NodeNews) {
        self.add(OccurrenceKind::Node(NodeName::new(node), news));
    }

    fn add_warning(&mut self, warning: LogWarning<'_>) {
        self.content.warnings.push(LoggedWarning::new(self.latest(), warning, self.source.clone()));
    }

    /// Keeps the part of an understood line for which a story has no place.
    fn add_remark(&mut self, program: &str, kind: WarningKind, text: &str) {
        self.add_warning(LogWarning { program, is_error: false, kind, text, count: 1 });
    }
}
