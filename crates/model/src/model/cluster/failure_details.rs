//! What `crm_mon` omits about failures and fencings. `session/queries/failures.rs` reads it, only while there are any.

use core::ops::RangeInclusive;
use core::time::Duration;
use std::collections::BTreeMap;

use super::findings::UNFENCE;
use super::reducer::Cluster;
use crate::model::cluster::equipment::UmbrellaUnit;
use crate::model::cluster::fencing::pings::PingResult;
use crate::model::cluster::quotations::AgentLog;
use crate::model::tools::pacemaker::quotations::{LineWeight, LogKey, LoggedLine};
use crate::model::tools::pacemaker::status::{Failure, FenceEvent};
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// The seconds before and after an operation that count as its time.
const MARGIN_S: u64 = 5;

/// For so long after a fencing, the status of another node can still show its target as online.
const LATE_STATUS: Duration = Duration::from_secs(6);

#[derive(Debug, Clone, Default)]
pub struct FailureDetails {
    pub journals: BTreeMap<LogKey, UnitJournal>,
    pub logs: BTreeMap<LogKey, AgentLog>,
    pub operations: RecordedOperations,
    pub(crate) pings: Vec<PingResult>,
}

/// The journal of a unit at the time of its failure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UnitJournal {
    /// The first error, and the last one if that is another.
    Errors(Vec<Text>),
    /// The same, as they were read before. The journal could not be read again.
    EarlierErrors(Vec<Text>),
    /// It has no error, and ends with this line.
    LastLine(Text),
    Empty,
    Unread(Text),
}

/// From the status section of the CIB.
#[derive(Debug, Clone, Default)]
pub struct RecordedOperations {
    pub(crate) exit_reasons: BTreeMap<LogKey, Text>,
    /// The last operation of each node, in seconds since 1970. A fencing erases the operations of a node, and a clean stop keeps them.
    pub(crate) last: BTreeMap<NodeName, u64>,
}

impl UnitJournal {
    /// The state after a further reading.
    pub(in crate::model) fn followed_by(self, next: Self) -> Self {
        match (self, next) {
            (Self::Errors(lines) | Self::EarlierErrors(lines), Self::Unread(_)) => Self::EarlierErrors(lines),
            (_, next) => next,
        }
    }

    pub(crate) fn lines(&self) -> Vec<LoggedLine> {
        let text = match self {
            Self::Errors(lines) | Self::EarlierErrors(lines) => {
                let writer = if matches!(self, Self::Errors(_)) { "journal" } else { "journal, as read earlier" };
                return lines.iter().map(|line| LoggedLine::new(writer, line, LineWeight::Error)).collect();
            }
            Self::LastLine(line) => format!("no error; last line: {line}"),
            Self::Empty => "no entry of that time".to_owned(),
            Self::Unread(why) => format!("not read: {why}"),
        };
        vec![LoggedLine::new("journal", &text, LineWeight::Routine)]
    }
}

impl Failure {
    /// The time in which its cause lies, in seconds since 1970 by the clock of its node.
    pub fn period(&self) -> Option<RangeInclusive<u64>> {
        let at = self.epoch()?;
        let margin = self.exec_ms.unwrap_or(0) / 1000 + MARGIN_S;
        // A monitor finds what has happened since the one before it.
        Some(at.saturating_sub(margin + self.interval_ms.unwrap_or(0) / 1000)..=at.saturating_add(margin))
    }

    pub fn key(&self) -> LogKey {
        LogKey::of_resource(&self.resource, &self.node)
    }
}

impl Cluster {
    /// When an operation failed, by hatui's clock.
    pub fn time_of_failure(&self, failure: &Failure) -> Option<Stamp> {
        Some(self.by_clock_of(&failure.node, failure.epoch()?))
    }

    /// A failure with the agent's reason, which the status lacks for a probe.
    pub fn with_exit_reason(&self, failure: &Failure) -> Failure {
        let recorded = self.failure_details().operations.exit_reasons.get(&failure.key());
        let recorded = recorded.filter(|_| failure.task.as_deref() == Some("probe"));
        Failure { reason: failure.reason.as_ref().or(recorded).cloned(), ..failure.clone() }
    }

    /// The unit of a failed resource, if it is only an umbrella.
    pub fn umbrella_of(&self, failure: &Failure) -> Option<&UmbrellaUnit> {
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
    pub fn standing_fencing(&self, node: &NodeName) -> Option<&FenceEvent> {
        let status = self.state().status.as_ref()?;
        let mut events =
            status.fencing.as_ref()?.iter().filter(|event| event.target == *node && event.action != UNFENCE);
        let newest = events.find(|event| !status.is_overtaken(event))?;
        let was_back = self.time_of_fencing(newest).is_some_and(|at| self.was_member_after(node, at));
        (newest.has_fenced() && !was_back).then_some(newest)
    }

    /// The fencing that a device has failed at, while none of that node has succeeded since. Without a delegate no device was tried, and
    /// the present lists of the devices are the better evidence.
    pub fn standing_fence_failure(&self, node: &NodeName) -> Option<&FenceEvent> {
        let failed = self.state().status.as_ref()?.failed_fencing(node)?;
        (failed.delegate.is_some() && failed.action != UNFENCE).then_some(failed)
    }

    /// The operation of another service that the recovery of a resource waits for: Pacemaker plans again only when all have ended.
    pub fn awaited_operation(&self, id: &ResourceId) -> Option<String> {
        let items = &self.state().status.as_ref()?.resources;
        let (own, others): (Vec<_>, Vec<_>) =
            items.iter().partition(|item| item.primitives().any(|part| part.id == *id));
        if own.iter().flat_map(|item| item.primitives()).any(|part| part.role.is_moving() || part.pending.is_some()) {
            return None;
        }
        let part = others.iter().flat_map(|item| item.primitives()).find(|part| part.role.is_moving())?;
        Some(format!("its recovery waits for {}, which is {} on {}", part.id, part.role, part.on.first()?))
    }

    pub fn time_of_fencing(&self, event: &FenceEvent) -> Option<Stamp> {
        Some(self.by_clock_of(event.delegate.as_ref().unwrap_or(&event.target), event.completed_epoch?))
    }

    fn was_member_after(&self, node: &NodeName, at: Stamp) -> bool {
        let last_operation = self.failure_details().operations.last.get(node);
        last_operation.is_some_and(|second| self.by_clock_of(node, *second) > at)
            || self.last_join(node).is_some_and(|joined| joined > at + LATE_STATUS)
    }
}
