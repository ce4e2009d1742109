//! The evidence of one operation: all that its agent wrote in it, less what a good run writes too, and the end of its program's log.
//!
//! No rule selects the lines. Their weights only decide which come first where there is little room.

use std::collections::BTreeSet;

use super::failure_details::UnitJournal;
use super::program_lines::ProgramLines;
use crate::model::fencing::reason::FenceDecision;
use crate::model::{Cluster, Failure, NodeName, ResourceId, Text};
use crate::wire::Stamp;

/// The most lines of a run, and of a program's log.
pub(super) const MOST_LINES: usize = 10;

/// What has run.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum AgentSubject {
    Resource(ResourceId),
    FenceDevice(ResourceId),
    /// The scheduler, which has had this node fenced.
    Victim(NodeName),
    /// With its target.
    Fencing(NodeName),
    /// Pacemaker itself, which has ended. Its one run has the lines of that end.
    Daemons,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogKey {
    pub subject: AgentSubject,
    pub node: NodeName,
}

/// What one node has logged about one subject.
#[derive(Debug, Clone, Default)]
pub struct AgentLog {
    /// The oldest first.
    pub runs: Vec<AgentRun>,
    pub of_program: Option<ProgramLines>,
    pub decisions: Vec<FenceDecision>,
    /// Whether the login may read neither the file nor the journal.
    pub is_denied: bool,
    /// Why the query has ended without an answer.
    pub failure: Option<Text>,
    pub read_at: Stamp,
}

#[derive(Debug, Clone)]
pub struct AgentRun {
    pub task: Text,
    pub end: RunEnd,
    pub(crate) lines: Vec<LoggedLine>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RunEnd {
    Good,
    Failed,
    Open,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoggedLine {
    /// The program, or the file.
    pub writer: Text,
    pub text: Text,
    /// What its repetitions share.
    pub shape: String,
    pub weight: LineWeight,
    /// Its time by the clock of its node; `None`: that of its operation.
    pub(crate) epoch: Option<u64>,
}

/// How much a line tells about a failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LineWeight {
    Routine,
    Warning,
    /// It follows any failure.
    Closing,
    /// How the process ended, or which assertion or dependency failed.
    OfSystemd,
    Complaint,
    Error,
    /// From the end of the program's own log.
    OfProgram,
}

impl LoggedLine {
    pub(crate) fn new(writer: &str, text: &str, weight: LineWeight) -> Self {
        Self { writer: Text::new(writer), text: Text::new(text), shape: text.to_owned(), weight, epoch: None }
    }

    /// `mysql(db): no such file`.
    pub fn quote(&self) -> String {
        format!("{}: {}", self.writer, self.text)
    }
}

/// At most `most` of some lines, in their order: the heaviest, and of equal ones the first, because later errors follow from it.
pub fn heaviest<T>(lines: Vec<T>, most: usize, weight: impl Fn(&T) -> LineWeight) -> Vec<T> {
    let mut numbered: Vec<_> = lines.into_iter().enumerate().collect();
    numbered.sort_by_cached_key(|(_, line)| core::cmp::Reverse(weight(line)));
    numbered.truncate(most);
    numbered.sort_by_key(|(position, _)| *position);
    numbered.into_iter().map(|(_, line)| line).collect()
}

impl AgentRun {
    /// Its lines, less what a good one among `all` runs of its subject writes too.
    pub fn unusual_lines<'a>(&self, all: impl Iterator<Item = &'a Self>) -> Vec<LoggedLine> {
        // A stop can succeed, and yet repeat the error of the start before it.
        let usual = all.filter(|other| other.end == RunEnd::Good).flat_map(|good| {
            good.lines.iter().filter(|line| good.task == self.task || line.weight == LineWeight::Routine)
        });
        let mut known: BTreeSet<&str> = usual.map(|line| line.shape.as_str()).collect();
        let lines = self.lines.iter().filter(|line| known.insert(&line.shape)).cloned();
        heaviest(lines.collect(), MOST_LINES, |line| line.weight)
    }
}

impl LogKey {
    pub fn of_daemons(node: &NodeName) -> Self {
        Self { subject: AgentSubject::Daemons, node: node.clone() }
    }

    pub fn of_resource(resource: &ResourceId, node: &NodeName) -> Self {
        Self { subject: AgentSubject::Resource(ResourceId::new(resource.without_instance())), node: node.clone() }
    }
}

impl Cluster {
    /// What a failed operation adds to its exit reason.
    pub fn quotation_of(&self, failure: &Failure) -> Vec<LoggedLine> {
        let task = match failure.task.as_deref() {
            Some("monitor") if failure.interval_ms == Some(0) => "probe",
            task => task.unwrap_or_default(),
        };
        let key = self.log_key(failure);
        // The agent can only tell that its program has failed, so the program comes first.
        let mut lines = self.program_lines(&key).map(|log| log.of_failure(failure)).unwrap_or_default();
        lines.extend(self.failure_details().journals.get(&key).into_iter().flat_map(UnitJournal::lines));
        // The start of a fence device is a monitor.
        let is_device = matches!(key.subject, AgentSubject::FenceDevice(_));
        lines.extend(self.quotation(&key, |run| run.end == RunEnd::Failed && (is_device || run.task == task)));
        let reason = self.with_exit_reason(failure).reason;
        lines.retain(|line| reason.as_ref().is_none_or(|reason| !reason.contains(line.text.as_str())));
        lines
    }

    pub fn log_key(&self, failure: &Failure) -> LogKey {
        let recorded = self.last_known_cib().and_then(|cib| cib.configuration().find(&failure.resource));
        let device = if let Some(element) = recorded {
            element.is_fence_device().then_some(&failure.resource)
        } else {
            let mut parts = self.state().status.iter().flat_map(|status| status.primitives());
            parts.find(|part| part.is_fence_device() && failure.is_of(&part.id)).map(|part| &part.id)
        };
        match device {
            Some(id) => LogKey { subject: AgentSubject::FenceDevice(id.clone()), node: failure.node.clone() },
            None => failure.key(),
        }
    }

    pub(crate) fn program_lines(&self, key: &LogKey) -> Option<&ProgramLines> {
        self.failure_details().logs.get(key)?.of_program.as_ref()
    }

    /// How Pacemaker has ended on a node, by its own log; `None`: unknown.
    pub(crate) fn end_of_daemons(&self, node: &NodeName) -> Option<&AgentRun> {
        self.failure_details().logs.get(&LogKey::of_daemons(node))?.runs.last()
    }

    /// What the last run of this kind has written.
    pub(crate) fn quotation(&self, key: &LogKey, is_wanted: impl Fn(&AgentRun) -> bool) -> Vec<LoggedLine> {
        let logs = &self.failure_details().logs;
        let Some(log) = logs.get(key) else { return Vec::new() };
        let all = logs.iter().filter(|(other, _)| other.subject == key.subject).flat_map(|(_, log)| &log.runs);
        let mut lines =
            log.runs.iter().rfind(|run| is_wanted(run)).map(|run| run.unusual_lines(all)).unwrap_or_default();
        let unread = if log.is_denied { Some("no permission") } else { log.failure.as_deref() };
        lines.extend(
            unread.map(|why| LoggedLine::new("log of Pacemaker", &format!("not read: {why}"), LineWeight::Routine)),
        );
        lines
    }
}
