//! What the nodes have recorded, from wherever it was read.

use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history as parsed;
use jiff::tz::TimeZone;

use super::Period;
use super::documents::{Documents, PackedDocument};
use super::logs::RecordedLog;
use super::occurrence::{Occurrence, OccurrenceKind, RecordName};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// The most memory for records, in bytes.
const MOST_BYTES: usize = 512 << 20;

#[derive(Debug, Default)]
pub(crate) struct Records {
    pub(super) nodes: BTreeMap<NodeName, NodeRecords>,
    pub(super) cibs: Vec<SavedCib>,
    pub(super) documents: Documents,
    pub(super) fencings: Vec<Occurrence>,
    /// The nodes that any CIB names.
    pub(super) members: BTreeSet<NodeName>,
    pub(super) gaps: Vec<Text>,
    log_bytes: usize,
}

#[derive(Debug, Default)]
pub(super) struct NodeRecords {
    pub(super) logs: BTreeMap<String, RecordedLog>,
    /// `None`: an archive does not tell it.
    pub(super) zone: Option<TimeZone>,
    /// Its clock when it was read.
    pub(super) now: Option<Stamp>,
    /// How far that was ahead of this host's, in microseconds.
    pub(super) ahead: Option<i64>,
}

/// A scheduler input, or the CIB at the time of reading.
#[derive(Debug, Clone)]
pub(crate) struct SavedCib {
    pub(crate) source: RecordName,
    /// `None`: the file does not tell it.
    pub(crate) at: Option<Stamp>,
    pub(crate) has_status: bool,
    pub(super) is_input: bool,
    version: [u64; 3],
    pub(super) document: PackedDocument,
}

impl Records {
    pub(crate) fn is_empty(&self) -> bool {
        self.cibs.is_empty() && self.nodes.values().all(|node| node.logs.values().all(|log| log.lines.is_empty()))
    }

    pub(crate) fn cib_count(&self) -> usize {
        self.cibs.len()
    }

    pub(crate) fn gaps(&self) -> &[Text] {
        &self.gaps
    }

    /// An error if no more may be added.
    pub(crate) fn check_room(&self) -> Result<(), String> {
        let bytes = self.documents.bytes + self.log_bytes + (self.cibs.len() + self.gaps.len()) * 256;
        if bytes < MOST_BYTES { Ok(()) } else { Err(format!("more than {} MiB of records", MOST_BYTES >> 20)) }
    }

    pub(crate) fn add_gap(&mut self, text: &str) {
        self.gaps.push(crate::observe::cleaned_text(text));
    }

    /// Adds a CIB of a node, or else of its DC. `read_at` is the time of one that is no scheduler input.
    pub(crate) fn add_cib(&mut self, node: Option<&NodeName>, name: &str, text: &str, read_at: Option<Stamp>) {
        let input = match parsed::input(text.as_bytes()) {
            Ok(input) => input,
            Err(error) => {
                let place = node.map(|node| format!(" of {node}")).unwrap_or_default();
                return self.add_gap(&format!("{name}{place} is damaged: {error}"));
            }
        };
        let executed = input.executed.filter(|seconds| u32::try_from(*seconds).is_ok());
        let dc = input.dc.as_deref().map(NodeName::new);
        // Only the DC saves inputs, whatever the directory is called.
        let node = if executed.is_some() { dc.or(node.cloned()) } else { node.cloned().or(dc) };
        let node = node.unwrap_or_else(|| NodeName::new(input.members.first().map_or("unknown", AsRef::as_ref)));
        self.members.extend(input.members.iter().map(|name| NodeName::new(name)));
        self.nodes.entry(node.clone()).or_default();
        self.cibs.push(SavedCib {
            source: RecordName { node, file: Text::new(name) },
            at: executed.map(Stamp::from_secs).or(read_at),
            has_status: !input.nodes.is_empty(),
            is_input: executed.is_some(),
            version: input.version,
            document: self.documents.add(text),
        });
    }

    pub(crate) fn add_log_line(&mut self, node: &NodeName, log: &str, line: &str) {
        let logs = &mut self.nodes.entry(node.clone()).or_default().logs;
        if logs.entry(log.to_owned()).or_default().add(line) {
            self.log_bytes += line.len() + 256;
        }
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
            self.fencings.push(Occurrence::in_second(at, what, source));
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

    /// Archives know a node by its host name, with or without the domain, and have directories that are no node.
    fn rename_hosts(&mut self) {
        let short = |name: &NodeName| name.as_str().split('.').next().map(str::to_lowercase);
        let others: Vec<_> = self.nodes.keys().filter(|name| !self.members.contains(*name)).cloned().collect();
        for host in others.iter().filter(|_| !self.members.is_empty()) {
            let Some(records) = self.nodes.remove(host) else { continue };
            let member = self.members.iter().find(|member| short(member) == short(host));
            if let Some(name) = member.or(records.now.map(|_| host)) {
                self.nodes.insert(name.clone(), records);
            }
            for cib in self.cibs.iter_mut().filter(|cib| cib.source.node == *host) {
                cib.source.node = member.or(self.members.first()).unwrap_or(host).clone();
            }
        }
    }
}
