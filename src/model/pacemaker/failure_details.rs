//! What `crm_mon` omits about failures and fencings. `session/queries/failures.rs` reads it, only while there are any.

use std::collections::BTreeMap;

use crate::model::equipment::{StandbyComparison, UmbrellaUnit};
use crate::model::{Cluster, DrbdName, Failure, FenceEvent, NodeName, Primitive, ResourceId, Text};
use crate::wire::Stamp;

#[derive(Debug, Clone, Default)]
pub(crate) struct FailureDetails {
    pub(crate) journals: BTreeMap<FailureKey, UnitJournal>,
    pub(crate) operations: RecordedOperations,
}

/// Pacemaker keeps one failure for each resource on each node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FailureKey {
    pub(crate) resource: ResourceId,
    pub(crate) node: NodeName,
}

/// The journal of a unit at the time of its failure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum UnitJournal {
    Error(Text),
    /// It has no error, and ends with this line.
    LastLine(Text),
    Empty,
    Unread(Text),
}

/// From the status section of the CIB.
#[derive(Debug, Clone, Default)]
pub(crate) struct RecordedOperations {
    pub(crate) exit_reasons: BTreeMap<FailureKey, Text>,
    /// The last operation of each node, in seconds since 1970. A fencing erases the operations of a node, and a clean stop keeps them.
    pub(crate) last: BTreeMap<NodeName, u64>,
}

impl Failure {
    pub(crate) fn key(&self) -> FailureKey {
        FailureKey { resource: self.resource.clone(), node: self.node.clone() }
    }
}

impl Cluster {
    /// When an operation failed, by hatui's clock.
    pub(crate) fn time_of_failure(&self, failure: &Failure) -> Option<Stamp> {
        Some(self.by_clock_of(&failure.node, failure.epoch()?))
    }

    /// A failure with the agent's reason, which the status lacks for a probe.
    pub(crate) fn with_exit_reason(&self, failure: &Failure) -> Failure {
        let recorded = self.failure_details.operations.exit_reasons.get(&failure.key());
        let recorded = recorded.filter(|_| failure.task.as_deref() == Some("probe"));
        Failure { reason: failure.reason.as_ref().or(recorded).cloned(), ..failure.clone() }
    }

    /// What the journal of a failed unit adds to the agent's reason.
    pub(crate) fn journal_of(&self, failure: &Failure) -> Option<String> {
        Some(match self.failure_details.journals.get(&failure.key())? {
            UnitJournal::Error(line) if failure.reason.as_ref() == Some(line) => return None,
            UnitJournal::Error(line) => line.to_string(),
            UnitJournal::LastLine(line) => format!("no error; last line: {line}"),
            UnitJournal::Empty => "no entry of that time".to_owned(),
            UnitJournal::Unread(why) => format!("not read: {why}"),
        })
    }

    /// What differs between the node of a failure and one where the resource runs.
    pub(crate) fn differences_at(&self, failure: &Failure) -> Vec<String> {
        let Some(status) = self.state().status.as_deref() else { return Vec::new() };
        let works =
            |part: &&Primitive| failure.is_of(&part.id) && !part.has_failed() && !part.on.contains(&failure.node);
        let running = status.resources.iter().find_map(|item| Some((item, item.primitives().find(works)?.on.first()?)));
        let Some((service, other)) = running else { return Vec::new() };
        let node = &failure.node;
        let comparison = self.comparison(node, service.id());
        let mut lines: Vec<_> = comparison.into_iter().flat_map(StandbyComparison::descriptions).collect();
        for component in ["pacemaker", "drbd", "drbd-utils"] {
            let versions = self.version_on(node, component).zip(self.version_on(other, component));
            let differing = versions.filter(|(own, theirs)| own != theirs);
            lines.extend(differing.map(|(own, theirs)| format!("{component} is {own}, not {theirs}")));
        }
        lines.into_iter().map(|line| format!("unlike on {other}, where it runs: {line}")).collect()
    }

    /// The unit of a failed resource, if it is only an umbrella.
    pub(crate) fn umbrella_of(&self, failure: &Failure) -> Option<&UmbrellaUnit> {
        self.readiness().inspection.umbrellas.get(&failure.resource)
    }

    /// The failure after which the agent of a DRBD resource does not run on a node.
    pub(in crate::model) fn failed_drbd_start(&self, name: &DrbdName, node: &NodeName) -> Option<&Failure> {
        let status = self.state().status.as_deref()?;
        let agents = self.volume_agents();
        let mut all = status.failures.iter().chain(&status.failed_probes);
        all.find(|failure| {
            failure.node == *node
                && failure.interval_ms == Some(0)
                && agents.agent_of(name) == Some(&failure.resource)
                && !status.primitives().any(|part| failure.is_of(&part.id) && part.on.contains(node))
        })
    }

    /// The newest fencing of a node, if it succeeded and nothing shows that the node has been a member since.
    pub(crate) fn standing_fencing(&self, node: &NodeName) -> Option<&FenceEvent> {
        let status = self.state().status.as_ref()?;
        let newest =
            status.fencing.as_ref()?.iter().find(|event| event.target == *node && !status.is_overtaken(event))?;
        let was_back = self.time_of_fencing(newest).is_some_and(|at| self.was_member_after(node, at));
        (newest.has_fenced() && !was_back).then_some(newest)
    }

    pub(crate) fn time_of_fencing(&self, event: &FenceEvent) -> Option<Stamp> {
        Some(self.by_clock_of(event.delegate.as_ref().unwrap_or(&event.target), event.completed_epoch?))
    }

    fn was_member_after(&self, node: &NodeName, at: Stamp) -> bool {
        let last_operation = self.failure_details.operations.last.get(node);
        last_operation.is_some_and(|second| self.by_clock_of(node, *second) > at)
            || self.last_join(node).is_some_and(|joined| joined > at)
    }
}
