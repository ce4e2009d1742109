//! The lines of the logs that belong to a failed operation, or to a daemon that has ended.

use super::fencing::reason::FenceDecision;
use crate::model::cluster::failure_details::UnitJournal;
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::pacemaker::program_lines::ProgramLines;
use crate::model::tools::pacemaker::quotations::{AgentRun, AgentSubject, LineWeight, LogKey, LoggedLine, RunEnd};
use crate::model::tools::pacemaker::status::Failure;
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

/// What one node has logged about one subject.
#[derive(Debug, Clone, Default)]
pub struct AgentLog {
    /// The oldest first.
    pub runs: Vec<AgentRun>,
    pub of_program: Option<ProgramLines>,
    pub decisions: Vec<FenceDecision>,
    /// Whether Pacemaker has stopped itself after a fatal failure of a daemon.
    pub has_given_up: bool,
    /// Whether the login may read neither the file nor the journal.
    pub is_denied: bool,
    /// Why the query has ended without an answer.
    pub failure: Option<Text>,
    pub read_at: Stamp,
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
        let mut lines = self.program_lines(&key).map_or_default(|log| log.of_failure(failure));
        lines.extend(self.failure_details().journals.get(&key).into_iter().flat_map(UnitJournal::lines));
        // The start of a fence device is a monitor.
        let is_device = matches!(key.subject, AgentSubject::FenceDevice(_));
        lines.extend(self.quotation(&key, |run| run.end == RunEnd::Failed && (is_device || run.task == task)));
        let reason = self.with_exit_reason(failure).reason;
        lines.retain(|line| reason.as_ref().is_none_or(|reason| !reason.contains(line.text.as_str())));
        lines
    }

    /// A quotation from the records can be of a node that hatui does not reach.
    pub(crate) fn key_for_quotes(&self, node: &NodeName) -> NodeKey {
        self.state().node(node).and_then(|row| row.key.clone()).unwrap_or_else(|| NodeKey::new(node.as_str()))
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

    pub(crate) fn has_given_up(&self, node: &NodeName) -> bool {
        self.failure_details().logs.get(&LogKey::of_daemons(node)).is_some_and(|log| log.has_given_up)
    }

    /// What the last run of this kind has written.
    pub(crate) fn quotation(&self, key: &LogKey, is_wanted: impl Fn(&AgentRun) -> bool) -> Vec<LoggedLine> {
        let logs = &self.failure_details().logs;
        let Some(log) = logs.get(key) else { return Vec::new() };
        let all = logs.iter().filter(|(other, _)| other.subject == key.subject).flat_map(|(_, log)| &log.runs);
        let mut lines = log.runs.iter().rfind(|run| is_wanted(run)).map_or_default(|run| run.unusual_lines(all));
        let unread = if log.is_denied { Some("no permission") } else { log.failure.as_deref() };
        lines.extend(
            unread.map(|why| LoggedLine::new("log of Pacemaker", &format!("not read: {why}"), LineWeight::Routine)),
        );
        lines
    }
}
