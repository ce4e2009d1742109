//! Why a node was fenced, by the log of the scheduler that decided it.

use core::time::Duration;

use crate::model::cluster::open_incident::LONGEST_ROUND;
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::pacemaker::quotations::AgentSubject;
use crate::model::tools::pacemaker::status::FenceEvent;
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// How long a fencing is explained after its node has returned.
const SHOWN_FOR: Duration = Duration::from_hours(1);

/// How long before the end of a fencing its decision is searched.
const LONGEST_FENCING: Duration = Duration::from_mins(10);

#[derive(Debug, Clone)]
pub struct FenceDecision {
    /// In seconds since 1970, by the clock of the node that has logged it.
    pub(crate) epoch: u64,
    /// In the scheduler's words.
    pub(crate) reason: Text,
    /// The resource whose failure is the reason.
    pub(crate) resource: Option<ResourceId>,
}

/// Fencings of one node by the cluster, each soon after the one before.
pub(in crate::model) struct FencingSeries {
    pub(in crate::model) count: usize,
    pub(in crate::model) first: Stamp,
    pub(in crate::model) last: Stamp,
    /// The resource whose failure has caused the last one.
    pub(in crate::model) resource: ResourceId,
    /// By then, the next round would have come.
    pub(in crate::model) over_at: Stamp,
}

impl Cluster {
    /// The series of a node, until twice the time of its last round has passed. Each fencing erases the failure from the status.
    pub(in crate::model) fn fencing_series(&self, node: &NodeName, now: Stamp) -> Option<FencingSeries> {
        let mut times: Vec<Stamp> = Vec::new();
        for event in self.fencings_of(node).take_while(|event| event.requester().is_none()) {
            let at = self.time_of_fencing(event)?;
            if times.last().is_some_and(|later| later.since(at) > LONGEST_ROUND) {
                break;
            }
            times.push(at);
        }
        let [last, before, ..] = times[..] else { return None };
        let over_at = last + (2 * last.since(before)).min(LONGEST_ROUND);
        let (_, decision) = self.fence_decision(self.fencings_of(node).next()?).filter(|_| now < over_at)?;
        let resource = decision.resource.clone()?;
        Some(FencingSeries { count: times.len(), first: *times.last()?, last, resource, over_at })
    }

    /// How often a node was fenced since a moment. The records can lack a fencing for which that node was the DC.
    pub(in crate::model) fn fencings_since(&self, node: &NodeName, since: Stamp) -> usize {
        self.fencings_of(node).filter(|event| self.time_of_fencing(event).is_some_and(|at| at >= since)).count()
    }

    /// The last fencing of a node, while it is recent or the node has not returned.
    pub fn fencing_to_explain(&self, node: &NodeName, now: Stamp) -> Option<&FenceEvent> {
        let last = self.fencings_of(node).next()?;
        let is_recent = now.since(self.time_of_fencing(last)?) < SHOWN_FOR;
        let is_away = self.state().node(node)?.state.is_gone();
        (is_recent || (is_away && self.standing_fencing(node).is_some())).then_some(last)
    }

    /// The newest first.
    fn fencings_of(&self, node: &NodeName) -> impl Iterator<Item = &FenceEvent> + use<'_> {
        let node = node.clone();
        let all = self.state().status.iter().flat_map(|status| status.fencing.iter().flatten());
        all.filter(move |event| event.target == node && event.has_fenced())
    }

    /// The first decision since the fencing before this one, with the node that has logged it. A later DC only sees the node gone.
    pub fn fence_decision(&self, event: &FenceEvent) -> Option<(&NodeName, &FenceDecision)> {
        let ended = self.time_of_fencing(event).filter(|_| event.requester().is_none())?;
        let mut from = ended.before(LONGEST_FENCING);
        for other in self.fencings_of(&event.target).filter_map(|other| self.time_of_fencing(other)) {
            if other < ended {
                from = from.max(other + Duration::from_secs(1));
            }
        }
        let subject = AgentSubject::Victim(event.target.clone());
        let mut found = Vec::new();
        for (key, log) in self.failure_details().logs.iter().filter(|(key, _)| key.subject == subject) {
            let is_own = |own: &&FenceDecision| {
                (from..=ended + Duration::from_secs(2)).contains(&self.by_clock_of(&key.node, own.epoch))
            };
            found.extend(log.decisions.iter().find(is_own).map(|decision| (&key.node, decision)));
        }
        found.into_iter().min_by_key(|(node, decision)| self.by_clock_of(node, decision.epoch))
    }

    /// `None`: no log that could be read has it.
    pub fn fence_reason(&self, event: &FenceEvent) -> Option<String> {
        if let Some(program) = event.requester() {
            let place = event.origin.as_ref().map_or_else(String::new, |node| format!(" on {node}"));
            return Some(format!("requested by {program}{place}"));
        }
        Some(self.fence_decision(event)?.1.reason.to_string())
    }
}

impl FenceEvent {
    /// The program that has asked for it, unless that was the cluster itself. A request that the victim has passed on to another node,
    /// as a DC does, only has the name of the fencer.
    pub fn requester(&self) -> Option<&str> {
        const DAEMONS: [&str; 4] = ["pacemaker-controld", "crmd", "pacemaker-fenced", "stonith-ng"];
        self.client.as_ref()?.split('.').next().filter(|program| !DAEMONS.contains(program))
    }
}
