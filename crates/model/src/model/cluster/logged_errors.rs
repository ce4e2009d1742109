//! The errors in the logs of the nodes that are recent, and that no other finding quotes.

use core::cmp::Reverse;
use core::time::Duration;

use super::findings::Finding;
use crate::model::cluster::reducer::Cluster;
use crate::model::reports::errors::NodeError;
use crate::model::tools::pacemaker::quotations::{AgentSubject, LogKey};
use crate::model::tools::pacemaker::status::Task;
use crate::wire::Stamp;

/// How long an error is shown that concerns no finding.
const RECENT: Duration = Duration::from_mins(15);

/// How long after a start, a stop or a fencing an error still belongs to it.
const AFTERMATH: Duration = Duration::from_secs(30);

/// Lines that are closer than this come from one occurrence.
const ONE_OCCURRENCE: Duration = Duration::from_secs(5);

/// A slow node reads its logs once a minute.
const LONGEST_SILENCE: Duration = Duration::from_secs(90);

/// A node sends a limited number of lines, so an error that floods the log shows only its last moments.
const FLOOD: usize = 50;

impl Cluster {
    /// The errors of all nodes before their warnings, each with the newest first.
    pub fn logged_errors(&self, now: Stamp) -> Vec<NodeError<'_>> {
        let mut all = Vec::new();
        for machine in self.machines(now) {
            for logged in machine.report.errors.iter().flatten().flatten() {
                let (Some(first), Some(last)) = (logged.epochs.first(), logged.epochs.last()) else { continue };
                let [first, last] = [first, last].map(|epoch| self.by_clock_of(machine.name, *epoch).min(now));
                all.push(NodeError { key: machine.key, node: machine.name, logged, first, last });
            }
        }
        all.sort_by_key(|error| Reverse((error.logged.is_error, error.last)));
        all
    }

    /// The first time of an error after its last pause of this length.
    pub(in crate::model) fn start_of_series(&self, error: &NodeError<'_>, pause: Duration) -> Stamp {
        let last = error.logged.epochs.chunk_by(|one, next| next - one <= pause.as_secs()).next_back();
        last.map_or(error.last, |epochs| self.by_clock_of(error.node, epochs[0]).min(error.last))
    }

    /// The recent errors that no finding quotes.
    pub fn other_errors(&self, now: Stamp) -> Vec<NodeError<'_>> {
        let mut errors = self.logged_errors(now);
        errors.retain(|error| {
            let quote = error.logged.quote();
            let mut evidence = self.findings().iter().flat_map(Finding::all_evidence);
            error.logged.is_error
                && now.since(error.last) < RECENT
                && !self.is_told_by_operation(error)
                && !self.is_repaired(error)
                && !evidence.any(|one| one.node == *error.key && one.description == quote.as_str())
        });
        errors
    }

    /// Whether the runs of its agent were read. They tell which lines belong to a failure, and which are older.
    pub fn is_told_by_operation(&self, error: &NodeError<'_>) -> bool {
        let mut logs = self
            .failure_details()
            .logs
            .iter()
            .filter(|(_, log)| !log.runs.is_empty() && error.last <= log.read_at + ONE_OCCURRENCE);
        let resource = error.logged.resource().map(|id| LogKey::of_resource(&id, error.node));
        logs.any(|(key, _)| match &key.subject {
            AgentSubject::Resource(_) => Some(key) == resource.as_ref(),
            AgentSubject::Daemons | AgentSubject::Victim(_) => false,
            AgentSubject::FenceDevice(_) => key.node == *error.node && error.logged.text.contains("] stderr: ["),
            // Each node tries in turn, with the same result.
            AgentSubject::Fencing(target) => {
                error.logged.program.as_str() == "pacemaker-fenced"
                    && (error.logged.mentions(target) || error.logged.text.contains("] stderr: ["))
            }
        })
    }

    /// Whether the resource of its agent has started since.
    pub(in crate::model) fn is_repaired(&self, error: &NodeError<'_>) -> bool {
        let (Some(id), Some(status)) = (error.logged.resource(), &self.state().status) else { return false };
        let mut starts = status.operations.iter().filter(|done| done.task == Task::Start);
        starts.any(|done| {
            done.resource.without_instance() == id.without_instance()
                && self.by_clock_of(&done.node, done.began_epoch) > error.last
        })
    }

    /// Whether an error has come three times while the cluster stood still, and is due to come again.
    pub(in crate::model) fn goes_on(&self, error: &NodeError<'_>, now: Stamp) -> bool {
        let still_since = self.last_transition().map(|at| at + AFTERMATH);
        let times = error.logged.epochs.iter().map(|epoch| self.by_clock_of(error.node, *epoch));
        let times: Vec<_> = times.filter(|at| Some(*at) > still_since).collect();
        let mut occurrences = times.clone();
        occurrences.dedup_by(|later, first| later.since(*first) < ONE_OCCURRENCE);
        let pause = occurrences.last_chunk().map(|[_, before, last]| last.since(*before));
        let pause = pause.or((times.len() >= FLOOD).then_some(Duration::ZERO));
        error.logged.is_error
            && pause.is_some_and(|pause| {
                error.logged.silence <= pause + ONE_OCCURRENCE.max(pause / 2)
                    && now.since(error.last) <= LONGEST_SILENCE.max(2 * pause)
            })
    }

    /// When a resource last started or stopped, or a node was fenced.
    fn last_transition(&self) -> Option<Stamp> {
        let status = self.state().status.as_ref()?;
        let changes = status
            .operations
            .iter()
            .filter(|done| matches!(done.task, Task::Start | Task::Stop | Task::Promote | Task::Demote));
        let fencings = status.fencing.iter().flatten().filter_map(|event| self.time_of_fencing(event));
        changes.map(|done| self.by_clock_of(&done.node, done.began_epoch) + done.took).chain(fencings).max()
    }
}
