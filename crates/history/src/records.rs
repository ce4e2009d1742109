//! What the nodes have recorded, from wherever it was read.

use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::ParseError;
use hatui_parsers::history as parsed;
use jiff::tz::TimeZone;

use super::blocks::KnownInput;
use super::calendar::{Anchors, DateEvidence};
use super::clocks::DatedLogs;
use super::documents::{Documents, PackedDocument};
use super::intake::{FileIntake, namesake};
use super::logs::{LogName, RecordedLog};
use super::occurrence::{Occurrence, OccurrenceKind, RecordName};
use super::{Period, TimeSpan};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// The most memory for records, in bytes.
const MOST_BYTES: usize = 256 << 20;

#[derive(Debug, Default)]
pub struct Records {
    pub(super) nodes: BTreeMap<NodeName, NodeRecords>,
    pub(super) cibs: Vec<SavedCib>,
    pub(super) documents: Documents,
    pub(super) fencings: Vec<Occurrence>,
    /// The nodes that any CIB names.
    pub(super) members: BTreeSet<NodeName>,
    pub(super) gaps: Vec<Text>,
    pub(super) log_bytes: usize,
    pub(super) dates: DateEvidence,
    pub(super) files: FileIntake,
}

#[derive(Debug, Default)]
pub(super) struct NodeRecords {
    pub(super) logs: BTreeMap<LogName, RecordedLog>,
    /// `None`: an archive does not tell it.
    pub(super) zone: Option<TimeZone>,
    /// What its messages tell about its zone.
    pub(super) offsets: Anchors,
    /// Its clock when it was read.
    pub(super) now: Option<Stamp>,
    /// How far that was ahead of this host's, in microseconds.
    pub(super) ahead: Option<i64>,
}

/// A scheduler input, or the CIB at the time of reading.
#[derive(Debug, Clone)]
pub struct SavedCib {
    pub source: RecordName,
    /// `None`: the file does not tell it.
    pub at: Option<Stamp>,
    /// The time of its file, or of the reading.
    pub(super) file_time: Option<Stamp>,
    pub has_status: bool,
    /// The XML of `crm_mon` has none.
    pub has_configuration: bool,
    pub(super) is_input: bool,
    pub(super) version: [u64; 3],
    pub(super) document: PackedDocument,
}

impl SavedCib {
    /// A copy whose lines are in `to`.
    pub(super) fn share(&self, from: &Documents, to: &mut Documents) -> Self {
        Self { source: self.source.clone(), document: to.share(from, &self.document), ..*self }
    }
}

/// Describes the error without its excerpt, which could be a secret.
pub(super) fn invalid_xml(name: &str, error: &ParseError) -> String {
    format!("{name} has invalid XML: expected {} in line {} of the XML", error.expected, error.line)
}

impl Records {
    pub fn is_empty(&self) -> bool {
        self.cibs.is_empty() && self.nodes.values().all(|node| node.logs.values().all(|log| log.lines.is_empty()))
    }

    /// Whether anything tells what has happened.
    pub fn has_past(&self) -> bool {
        self.cibs.iter().any(|cib| cib.has_status || cib.is_input)
            || self.nodes.values().any(|node| !node.logs.is_empty())
    }

    /// A question about one state needs no logs.
    pub fn drop_logs(&mut self) {
        self.nodes.values_mut().for_each(|node| node.logs.clear());
    }

    /// From the first input or line to the last.
    pub fn span(&self, zone: &TimeZone) -> Option<TimeSpan> {
        let dated = DatedLogs::of(self, zone);
        let lines = dated.logs.iter().flat_map(|log| &log.lines).map(|line| line.at);
        let times = self.cibs.iter().filter(|cib| cib.is_input).filter_map(|cib| cib.at).chain(lines);
        Some(TimeSpan { from: times.clone().min()?, to: times.max()? })
    }

    /// The XML of `crm_mon` counts only where no CIB has a status.
    pub(super) fn into_states(mut self) -> Vec<SavedCib> {
        if !self.cibs.iter().any(|cib| cib.has_status) {
            self.cibs.extend(self.files.status);
        }
        self.cibs
    }

    pub fn cib_count(&self) -> usize {
        self.cibs.len()
    }

    pub fn gaps(&self) -> &[Text] {
        &self.gaps
    }

    /// An error if no more may be added.
    pub fn check_room(&self) -> Result<(), String> {
        let entries = self.cibs.len() + self.gaps.len() + self.files.unread_states.len();
        let bytes = self.documents.bytes + self.log_bytes + entries * 256;
        if bytes < MOST_BYTES { Ok(()) } else { Err(format!("more than {} MiB of records", MOST_BYTES >> 20)) }
    }

    pub fn add_gap(&mut self, text: &str) {
        self.gaps.push(Text::foreign(text));
    }

    /// Adds a CIB of a node, or else of its DC. `read_at` is the time of one that is no scheduler input.
    /// Returns the nodes that it names; `None`: its XML is invalid.
    pub(crate) fn add_cib(
        &mut self,
        node: Option<&NodeName>,
        name: &str,
        text: &str,
        read_at: Option<Stamp>,
    ) -> Option<Vec<NodeName>> {
        match parsed::input(text.as_bytes()) {
            Ok(input) => {
                self.add_parsed_cib(node, name, text, &input, read_at);
                Some(input.members.iter().map(|name| NodeName::new(name)).collect())
            }
            Err(error) => {
                let name = node.map_or_else(|| name.to_owned(), |node| format!("{name} of {node}"));
                self.add_gap(&invalid_xml(&name, &error));
                None
            }
        }
    }

    /// Adds an input of an earlier reading, whose lines are in `documents`.
    pub(super) fn add_known_input(&mut self, input: &KnownInput, documents: &Documents) {
        self.dates.add(input.cib.at);
        self.members.extend(input.members.iter().cloned());
        self.nodes.entry(input.cib.source.node.clone()).or_default();
        self.cibs.push(input.cib.share(documents, &mut self.documents));
    }

    pub(super) fn add_parsed_cib(
        &mut self,
        node: Option<&NodeName>,
        name: &str,
        text: &str,
        input: &parsed::Input<'_>,
        read_at: Option<Stamp>,
    ) {
        let executed = input.executed.filter(|seconds| u32::try_from(*seconds).is_ok());
        self.dates.add(executed.map(Stamp::from_secs));
        let dc = input.dc.as_deref().map(NodeName::new);
        // Only the DC saves inputs, whatever the directory is called.
        let node = if executed.is_some() { dc.or(node.cloned()) } else { node.cloned().or(dc) };
        let node = node.unwrap_or_else(|| NodeName::new(input.members.first().map_or("unknown", AsRef::as_ref)));
        self.members.extend(input.members.iter().map(|name| NodeName::new(name)));
        self.nodes.entry(node.clone()).or_default();
        self.cibs.push(SavedCib {
            source: RecordName { node, file: Text::new(name) },
            at: executed.map(Stamp::from_secs).or(read_at),
            file_time: read_at,
            has_status: !input.nodes.is_empty(),
            has_configuration: true,
            is_input: executed.is_some(),
            version: input.version,
            document: self.documents.add(text),
        });
    }

    pub fn add_log_line(&mut self, node: &NodeName, log: &str, line: &str) {
        let logs = &mut self.nodes.entry(node.clone()).or_default().logs;
        let log = logs.entry(LogName { file: log.to_owned(), part: 0 }).or_default();
        self.log_bytes += parsed::log_line(line).map_or(0, |line| log.add(line));
    }

    pub(super) fn add_fence_history(&mut self, node: &NodeName, text: &str) {
        for fencing in parsed::fencings(text.as_bytes()).unwrap_or_default() {
            let completed = fencing.completed.replace(" +", "+").replace(" -", "-").parse().ok();
            let Some(at) = completed.and_then(super::period::stamp).filter(|_| fencing.action != "on") else {
                continue;
            };
            let what =
                OccurrenceKind::fenced(&fencing.target, fencing.delegate.as_deref(), &fencing.client, fencing.is_done);
            let source = RecordName { node: node.clone(), file: Text::new("fence history") };
            self.fencings.push(Occurrence::in_second(at, what, &source));
        }
    }

    /// Keeps the inputs of the period with the one before and the one after it, or else the newest other CIB.
    pub(super) fn put_in_order(&mut self, period: Period) {
        self.rename_hosts();
        let (mut inputs, others): (Vec<_>, Vec<_>) = self.cibs.drain(..).partition(|cib| cib.is_input);
        inputs.sort_by_key(|cib| (cib.at, cib.version));
        inputs.dedup_by(|one, other| one.document == other.document);
        let first = inputs.partition_point(|cib| cib.at < Some(period.first_record())).saturating_sub(1);
        let end = inputs.partition_point(|cib| cib.at <= Some(period.last_record()));
        let newest = others.into_iter().max_by_key(|cib| (cib.has_status, cib.version));
        let newest = newest.filter(|cib| end == inputs.len() && (cib.has_status || inputs.is_empty()));
        self.cibs = inputs.into_iter().take(end + 1).skip(first).chain(newest).collect();
    }

    /// A node whose Pacemaker is stopped tells its host name, with or without the domain.
    fn rename_hosts(&mut self) {
        let others: Vec<_> = self.nodes.keys().filter(|name| !self.members.contains(*name)).cloned().collect();
        for host in others.iter().filter(|_| !self.members.is_empty()) {
            let Some(records) = self.nodes.remove(host) else { continue };
            let member = namesake(host.as_str(), &self.members);
            if let Some(name) = member.or((records.now.is_some() || !records.logs.is_empty()).then_some(host)) {
                self.nodes.insert(name.clone(), records);
            }
            for cib in self.cibs.iter_mut().filter(|cib| cib.source.node == *host) {
                cib.source.node = member.or(self.members.first()).unwrap_or(host).clone();
            }
        }
    }
}
