//! Records from files. A node that is read tells its name, its zone and its time; for a file, the content must tell them.

mod copies;
mod hosts;
mod log_file;
mod pasted;
mod states;
mod summary;
mod unread;

use std::collections::{BTreeMap, BTreeSet, HashSet};

use hatui_parsers::history::{LogLine, WrittenTime};

pub(super) use hosts::namesake;
pub use log_file::LogFile;
pub use pasted::{LineDamage, PastedLine, WrapMargin, begins_log_line, read_pasted};
pub use summary::{IntakeSummary, Unusable};
pub use unread::{UnreadContent, UnreadState};

use self::hosts::HostNames;
use self::log_file::HostLog;
use self::summary::{FileNames, MOST_NAMED};
use super::calendar::{DAY, add_anchor, approximate, exact};
use super::logs::{KeptLine, LogName};
use super::{Records, SavedCib};
use crate::model::units::count;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// A file, in an archive or not.
#[derive(Debug, Clone)]
pub struct FileOrigin {
    /// An archive counts as a folder.
    pub path: String,
    pub modified: Option<Stamp>,
    /// Whether the user has named this file itself.
    pub is_named: bool,
}

impl FileOrigin {
    pub fn name(&self) -> &str {
        self.path.rsplit('/').next().unwrap_or_default().trim_end_matches(".extract.txt")
    }

    /// The name with its folder.
    pub fn short_path(&self) -> &str {
        let start = self.path.rmatch_indices('/').nth(1).filter(|_| !self.is_named);
        &self.path[start.map_or(0, |slash| slash.0 + 1)..]
    }

    /// Whether it is a draft of a CIB, or what a simulation has left.
    fn is_shadow(&self) -> bool {
        (!self.is_named && self.name().starts_with("shadow.")) || self.name().contains(":shadow.")
    }

    /// From `messages-20220210` or `sosreport-a-2022-02-10-x`, or else its time.
    fn likely_date(&self) -> Option<Stamp> {
        let in_name = self.path.rmatch_indices("-20").find_map(|found| {
            let digits =
                self.path[found.0 + 1..].split(|c: char| !c.is_ascii_digit() && c != '-').next()?.replace('-', "");
            Stamp::from_utc(&format!("{}-{}-{}T00:00:00Z", digits.get(..4)?, digits.get(4..6)?, digits.get(6..8)?))
        });
        in_name.map(|at| at + DAY * 30).or(self.modified.filter(|at| at.secs() > 1_000_000_000))
    }
}

/// What is known of the files while they are read.
#[derive(Debug, Default)]
pub(super) struct FileIntake {
    logs: Vec<LogFile>,
    wrapped: FileNames,
    /// A line for each of the first logs that have such rows.
    unread_rows: Vec<Text>,
    passed_over: BTreeMap<Unusable, FileNames>,
    /// The newest CIB without status. Pacemaker keeps a hundred older ones.
    configuration: Option<states::ConfigurationFile>,
    clusters: Vec<states::ClusterFiles>,
    /// The newest XML of `crm_mon`.
    pub(super) status: Option<SavedCib>,
    pub(super) unread_states: Vec<UnreadState>,
    pub(super) summary: IntakeSummary,
}

/// The lines of one host in one file.
struct HostLines {
    name: String,
    /// Files in different folders can have one name.
    file_number: usize,
    is_hostless: bool,
    host: HostLog,
}

impl Records {
    pub fn of_files(now: Stamp) -> Self {
        let mut records = Self::default();
        records.dates.now = Some(now);
        records
    }

    pub fn summary(&self) -> &IntakeSummary {
        &self.files.summary
    }

    pub fn pass_over(&mut self, origin: &FileOrigin, kind: Unusable) {
        self.files.passed_over.entry(kind).or_default().add(origin.name());
        if origin.hides_state(kind) {
            let cause = format!("{} is skipped: {}", origin.short_path(), kind.description());
            self.add_unread_state(origin, UnreadContent::Unknown, &cause);
        }
    }

    /// The time at which a report was collected.
    pub fn add_report_date(&mut self, time: WrittenTime) {
        self.dates.collected = self.dates.collected.max(approximate(time));
        exact(time).and_then(|at| add_anchor(&mut self.dates.offsets, time, at));
    }

    /// A time that the user has written with its year. It counts for logs that have no other evidence.
    pub fn add_asked_date(&mut self, at: Stamp) {
        self.dates.asked = Some(at);
    }

    pub fn add_file_line(&mut self, file: &mut LogFile, line: LogLine<'_>, damage: LineDamage) {
        self.log_bytes += file.add(line, damage);
    }

    /// Returns whether it has lines that matter.
    pub fn add_log_file(&mut self, mut file: LogFile) -> bool {
        file.hosts.retain(|_, host| host.has_cluster_lines || host.log.lines.iter().any(KeptLine::has_meaning));
        if file.hosts.is_empty() {
            return false;
        }
        for host in file.hosts.values_mut() {
            host.log.finish();
            self.dates.add(host.dated);
            self.dates.add(host.log.lines.iter().rev().find_map(KeptLine::own_date));
            self.dates.add(host.log.lines.iter().rev().find_map(|line| approximate(line.time)));
        }
        self.dates.guessed = self.dates.guessed.max(file.origin.likely_date());
        if file.is_wrapped {
            self.files.wrapped.add(file.origin.name());
        }
        if let Some(unread) = file.unread.as_ref().filter(|_| self.files.unread_rows.len() < MOST_NAMED) {
            let (rows, name, first) = (count(unread.count, "row"), file.origin.name(), unread.first.as_str());
            self.files.unread_rows.push(format!("{rows} without a readable time in {name}, from: {first:.40}").into());
        }
        self.files.logs.push(file);
        true
    }

    /// After the last file: gives each log to its node.
    pub fn finish_files(&mut self) {
        self.finish_states();
        let files = core::mem::take(&mut self.files.logs);
        let names = HostNames::of(&files, &self.members);
        let mut by_node: BTreeMap<NodeName, Vec<HostLines>> = BTreeMap::new();
        for (file_number, file) in files.into_iter().enumerate() {
            for (name, host) in file.hosts {
                match names.node(&file.origin, &name, &host) {
                    Some(node) => by_node.entry(node).or_default().push(HostLines {
                        name: file.origin.name().to_owned(),
                        file_number,
                        is_hostless: name.is_empty(),
                        host,
                    }),
                    None => self
                        .files
                        .passed_over
                        .entry(Unusable::OtherHost)
                        .or_default()
                        .add(format!("{name} in {}", file.origin.name()).trim_start()),
                }
            }
        }
        for (node, logs) in by_node {
            if node.as_str().split(' ').next() == Some("localhost") && !self.members.contains(&node) {
                self.add_gap(&format!("a log does not name its node: it is called {node} here"));
            }
            self.add_logs_of(node, logs);
        }
        let passed_over = self.files.passed_over.iter().filter_map(|(kind, names)| names.line(kind.description()));
        self.files.summary = IntakeSummary {
            found: self.found(),
            passed_over: passed_over.chain(self.files.unread_rows.clone()).collect(),
        };
    }

    fn add_logs_of(&mut self, node: NodeName, mut logs: Vec<HostLines>) {
        let node = self.nodes.entry(node).or_default();
        node.offsets.extend(logs.iter().flat_map(|log| &log.host.offsets));
        for copy in copies::remove(&mut logs) {
            self.files.passed_over.entry(Unusable::Repeated).or_default().add(&copy.name);
        }
        let mut first_with_name = BTreeMap::new();
        for log in logs {
            let part = node.logs.len();
            let is_first = *first_with_name.entry(log.name.clone()).or_insert(log.file_number) == log.file_number;
            let file = if is_first { log.name } else { format!("{} ({})", log.name, part + 1) };
            node.logs.insert(LogName { file, part }, log.host.log);
        }
    }

    fn found(&self) -> Vec<Text> {
        let inputs: HashSet<_> = self.cibs.iter().filter(|cib| cib.is_input).map(|cib| &cib.document).collect();
        let mut found =
            Vec::from_iter((!inputs.is_empty()).then(|| Text::from(count(inputs.len(), "scheduler input"))));
        for has_status in [true, false] {
            let cibs = self.cibs.iter().filter(|cib| !cib.is_input && cib.has_status == has_status);
            let label = if has_status { "CIB" } else { "CIB without status" };
            found.extend(FileNames::of(cibs.map(|cib| cib.source.file.as_str())).line(label));
        }
        found.extend(self.files.status.iter().map(|status| format!("XML of crm_mon: {}", status.source.file).into()));
        for (name, node) in &self.nodes {
            let files: BTreeSet<_> = node.logs.keys().map(|log| log.file.as_str()).collect();
            found.extend(FileNames::of(files.into_iter()).line(&format!("logs of {name}")));
        }
        found.extend(self.files.wrapped.line("wrapped lines, joined again"));
        found
    }
}
