//! What the stopwatch observes: the placements of all services, and the events between two observations.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::evidence;
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{NodeName, ResourceId, Role, ServiceShape, Text, states};
use crate::situation::Situation;
use crate::wire::Stamp;

states! {
    /// An event around a downtime.
    OutagePhase {
        /// The action was started.
        Command = "command",
        /// A node was lost.
        Lost = "lost",
        /// A resource failed.
        Failed = "failed",
        /// A resource was demoted or stopped.
        Stopped = "stopped",
        /// A node was fenced.
        Fenced = "fenced",
        /// A resource was promoted.
        Promoted = "promoted",
        /// A resource was started.
        Started = "started",
        /// The first successful monitor after the recovery.
        Healthy = "healthy",
    }
}

/// How far the times of one fencing can differ: each node notes its own, by its own clock.
const FENCING_TIME_ERROR: Duration = Duration::from_secs(3);

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct SeenFailure {
    resource: ResourceId,
    node: NodeName,
    task: Option<Text>,
    at: Option<Text>,
    /// The time between the last successful monitor and the failed one.
    window: Duration,
}

/// One observation.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct ServiceSnapshot {
    /// The nodes on which each part of a service serves.
    pub(super) serving: BTreeMap<ResourceId, BTreeSet<NodeName>>,
    /// The service of each part, if that has clients.
    pub(super) services: BTreeMap<ResourceId, ResourceId>,
    /// The services that should run.
    pub(super) wanted: BTreeSet<ResourceId>,
    pub(super) lost: BTreeSet<NodeName>,
    /// The lost nodes that were neither fenced nor shut down. They may be the other side of a split.
    pub(super) suspects: BTreeSet<NodeName>,
    /// The end of the last fencing of each node; `None`: the history has no time.
    fenced: BTreeMap<NodeName, Option<Stamp>>,
    failed: BTreeSet<SeenFailure>,
    /// The services with a successful monitor where they serve.
    pub(super) monitored: BTreeSet<ResourceId>,
    promotable: BTreeSet<ResourceId>,
    /// The services whose stop, or demotion if they have roles, has begun and is not reported as done.
    pub(super) stopping: BTreeSet<ResourceId>,
    /// The position of each service in the status, where a group has the order in which it starts.
    positions: BTreeMap<ResourceId, usize>,
}

/// The services that were stopped or started between two observations. A live migration is neither, nor is an instance of a clone
/// more or less.
#[derive(Default)]
pub(super) struct Moves<'a> {
    /// Without those that have ended with their node.
    stopped: Vec<&'a ResourceId>,
    pub(super) started: Vec<&'a ResourceId>,
}

impl Moves<'_> {
    pub(super) fn is_empty(&self) -> bool {
        self.stopped.is_empty() && self.started.is_empty()
    }
}

/// A service that went down since the last observation.
pub(super) struct DownService<'a> {
    pub(super) id: &'a ResourceId,
    /// The time of the stop.
    pub(super) from: TimeRange,
    /// The time of the next start, if it runs again already.
    pub(super) back: Option<TimeRange>,
    /// The lost nodes on which it ran.
    pub(super) lost: BTreeSet<NodeName>,
}

impl ServiceSnapshot {
    /// Drops the promotions since an earlier observation that may still fail.
    pub(super) fn drop_doubtful_promotions(&mut self, before: &Self, situation: Situation<'_>) {
        for instance in situation.primitives().filter(|part| part.role == Role::Promoted) {
            let id = ResourceId::new(instance.id.without_instance());
            let is_known = before.serving.get(&id).is_some_and(|on| instance.on.iter().all(|node| on.contains(node)));
            if !is_known
                && evidence::is_promotion_doubtful(situation, instance)
                && let Some(on) = self.serving.get_mut(&id)
            {
                on.retain(|node| !instance.on.contains(node));
            }
        }
    }

    /// Keeps the known failures and fencings. A node that has just joined, or a new DC, reports none of them for a moment.
    pub(super) fn keep_known_events(&mut self, before: &Self) {
        let places: BTreeSet<_> = self.failed.iter().map(|new| (&new.resource, &new.node)).collect();
        let is_replaced = |old: &SeenFailure| places.contains(&(&old.resource, &old.node));
        let vanished: Vec<_> =
            before.failed.iter().filter(|old| old.at.is_some() && !is_replaced(old)).cloned().collect();
        self.failed.extend(vanished);
        for (node, &known) in &before.fenced {
            let last = self.fenced.entry(node.clone()).or_default();
            if *last <= known.map(|at| at + FENCING_TIME_ERROR) {
                *last = known;
            }
        }
    }

    /// The services whose stop or demotion has failed since an earlier observation.
    pub(super) fn failed_stops_since<'a>(&'a self, before: &'a Self) -> impl Iterator<Item = &'a ResourceId> {
        let new = self.failed.difference(&before.failed);
        let stops = new.filter(|failure| matches!(failure.task.as_deref(), Some("stop" | "demote")));
        stops.map(|failure| &failure.resource)
    }

    /// Whether a recurring monitor has found a part failed since an earlier observation.
    pub(super) fn has_crashed_since(&self, id: &ResourceId, before: &Self) -> bool {
        self.failed.difference(&before.failed).any(|failure| failure.resource == *id && !failure.window.is_zero())
    }

    /// Whether a service should run, and does not.
    pub(super) fn is_down(&self, id: &ResourceId) -> bool {
        self.wanted.contains(id) && self.serving.get(id).is_some_and(BTreeSet::is_empty)
    }

    /// The events since an earlier observation. A fencing before `earliest` is only new in the history.
    pub(super) fn marks_since(&self, before: &Self, earliest: Stamp, moves: &Moves<'_>) -> Vec<(OutagePhase, Text)> {
        let mut marks: Vec<(OutagePhase, Text)> = Vec::new();
        let name = |node: &NodeName| Text::new(node.as_str());
        let id = |resource: &ResourceId| Text::new(resource.as_str());
        let failed: BTreeSet<&ResourceId> =
            self.failed.difference(&before.failed).map(|failure| &failure.resource).collect();
        marks.extend(failed.into_iter().map(|resource| (OutagePhase::Failed, id(resource))));
        marks.extend(self.lost.difference(&before.lost).map(|node| (OutagePhase::Lost, name(node))));
        let stopped = before.in_start_order(moves.stopped.iter().copied()).rev();
        marks.extend(stopped.map(|resource| (OutagePhase::Stopped, id(resource))));
        for (node, done) in &self.fenced {
            if before.fenced.get(node) != Some(done) && done.is_none_or(|at| at + FENCING_TIME_ERROR >= earliest) {
                marks.push((OutagePhase::Fenced, name(node)));
            }
        }
        marks.extend(self.in_start_order(moves.started.iter().copied()).map(|resource| {
            let phase = if self.promotable.contains(resource) { OutagePhase::Promoted } else { OutagePhase::Started };
            (phase, id(resource))
        }));
        marks
    }

    /// When a fencing or a takeover had happened at the latest, if the status requested at `at` was the first to show it.
    pub(super) fn time_of(&self, phase: OutagePhase, subject: &str, at: Stamp, situation: Situation<'_>) -> Stamp {
        let id = ResourceId::new(subject);
        match (phase, self.serving.get(&id)) {
            (OutagePhase::Fenced, _) => {
                evidence::recorded_by(self.fenced.get(&NodeName::new(subject)).copied().flatten(), at)
            }
            (OutagePhase::Promoted | OutagePhase::Started, Some(nodes)) => {
                evidence::takeover_time(situation, &id, nodes, at).latest
            }
            _ => at,
        }
    }

    /// The likely order of starts that were seen at once: promotions, then each group from its first member.
    fn in_start_order<'a>(&self, services: impl Iterator<Item = &'a ResourceId>) -> std::vec::IntoIter<&'a ResourceId> {
        let mut services: Vec<_> = services.collect();
        services.sort_by_key(|id| (!self.promotable.contains(*id), self.positions.get(*id)));
        services.into_iter()
    }

    pub(super) fn moves_since<'a>(&'a self, before: &'a Self, situation: Situation<'_>) -> Moves<'a> {
        let nowhere = BTreeSet::new();
        let mut moves = Moves::default();
        for id in before.serving.keys().chain(self.serving.keys().filter(|id| !before.serving.contains_key(*id))) {
            let [was, now] = [before, self].map(|snapshot| snapshot.serving.get(id).unwrap_or(&nowhere));
            if !was.is_disjoint(now) || !was.is_empty() && evidence::has_migrated(situation, id, now) {
                continue;
            }
            moves.stopped.extend((!was.is_subset(&self.lost)).then_some(id));
            moves.started.extend((!now.is_empty()).then_some(id));
        }
        moves
    }

    /// The nodes whose last fencing has ended in a period, each with that time.
    pub(super) fn fencings_in(&self, period: TimeRange) -> impl Iterator<Item = (&NodeName, Stamp)> {
        let dated = self.fenced.iter().filter_map(|(node, at)| Some((node, (*at)?)));
        dated.filter(move |(_, at)| (period.earliest..period.latest).contains(at))
    }

    /// Whether a node is a member with a service that it had at an earlier observation, or had none then. One that was fenced
    /// meanwhile has started it again.
    pub(super) fn has_kept_running(&self, node: &NodeName, earlier: &Self) -> bool {
        let mut own = earlier.serving.iter().filter(|(_, on)| on.contains(node)).peekable();
        !self.lost.contains(node)
            && self.fenced.get(node).copied().flatten()
                <= earlier.fenced.get(node).copied().flatten().map(|at| at + FENCING_TIME_ERROR)
            && (own.peek().is_none() || own.any(|(id, _)| self.serving.get(id).is_some_and(|on| on.contains(node))))
    }

    /// Whether a node is lost without a shutdown, or was fenced since an earlier observation.
    pub(super) fn has_lost_uncleanly(&self, node: &NodeName, before: &Self) -> bool {
        self.lost.contains(node)
            && (self.suspects.contains(node)
                || before.suspects.contains(node)
                || self.fenced.get(node) != before.fenced.get(node))
    }

    /// Whether a part starts after another one of its service.
    pub(super) fn needs(&self, part: &ResourceId, other: &ResourceId) -> bool {
        self.is_same_service(part, other) && self.positions.get(other) < self.positions.get(part)
    }

    fn is_same_service(&self, part: &ResourceId, other: &ResourceId) -> bool {
        self.services.get(other).is_some_and(|service| self.services.get(part) == Some(service))
    }

    /// Whether another part of the same service runs again, so that only its failure shows that it was down.
    fn has_restarted_unseen(&self, other: &ResourceId, part: &ResourceId) -> bool {
        self.is_same_service(part, other) && self.serving.get(other).is_some_and(|on| !on.is_empty())
    }

    /// The downtime of a service that ran on these nodes at an earlier observation; `None`: it did not go down.
    pub(super) fn downtime_since<'a>(
        &self,
        (id, on): (&'a ResourceId, &BTreeSet<NodeName>),
        before: &Self,
        (gap_start, at): (Option<Stamp>, Stamp),
        situation: Situation<'_>,
    ) -> Option<DownService<'a>> {
        let now = self.serving.get(id)?;
        let lost: BTreeSet<NodeName> = on.intersection(&self.lost).cloned().collect();
        if let (Some(gap_start), false) = (gap_start, now.is_empty()) {
            let (from, back) = evidence::outage_in_gap(situation, id, (on, now), (gap_start, at))?;
            return Some(DownService { id, from, back: Some(back), lost });
        }
        let all_lost = lost.len() == on.len();
        // A service that already runs elsewhere was moved between two observations, unless its node was lost.
        if !(now.is_empty() || all_lost && on.is_disjoint(now) && !evidence::has_migrated(situation, id, now)) {
            return None;
        }
        let window = self
            .failed
            .difference(&before.failed)
            .filter(|failure| failure.resource == *id || self.has_restarted_unseen(&failure.resource, id))
            .map(|failure| failure.window);
        let from = match (gap_start, window.max()) {
            (Some(gap_start), _) if all_lost && evidence::is_lost_before(situation, &lost, gap_start) => {
                evidence::loss_time(situation, &lost, gap_start)
            }
            (Some(gap_start), Some(window)) if !all_lost => TimeRange::between(gap_start.before(window), at),
            // A status in which the operations of a member have vanished is held back at first, which is a gap.
            (Some(gap_start), _) => {
                evidence::silence_time(situation, id, on, gap_start).unwrap_or(TimeRange::between(gap_start, at))
            }
            _ if all_lost => evidence::loss_time(situation, &lost, at),
            (_, Some(window)) => TimeRange::between(at.before(window), at),
            _ => evidence::silence_time(situation, id, on, at)
                .unwrap_or_else(|| evidence::stop_time(situation, id, on, at)),
        };
        Some(DownService { id, from, back: None, lost })
    }
}

impl Situation<'_> {
    /// The services that should run and do not, each by the id of its whole group or clone; `None`: no current status.
    pub fn services_down(&self) -> Option<Vec<ResourceId>> {
        self.status().filter(|_| self.is_fresh())?;
        Some(self.cluster.services_down(self.now).into_iter().cloned().collect())
    }
}

/// The current observation; `None`: no status. Without Corosync's word, a node that was lost `before` stays so while it is silent.
pub(super) fn observe(situation: Situation<'_>, before: Option<&ServiceSnapshot>) -> Option<ServiceSnapshot> {
    let (cluster, status) = (situation.cluster, situation.status()?);
    let mut snapshot = ServiceSnapshot { lost: cluster.absent_nodes(situation.now), ..ServiceSnapshot::default() };
    let earlier = before.into_iter().flat_map(|before| &before.lost).filter(|node| situation.member(node).is_some());
    let is_unknown =
        |node: &&NodeName| cluster.is_silent(node, situation.now) && !cluster.is_listed(node, situation.now);
    snapshot.lost.extend(earlier.filter(is_unknown).cloned());
    let is_suspect =
        |node: &&NodeName| situation.state(node).is_some_and(|state| state.is_unclean() || !state.is_gone());
    snapshot.suspects = snapshot.lost.iter().filter(is_suspect).cloned().collect();
    let parts = status.resources.iter().flat_map(|item| item.service_parts().into_iter().map(move |part| (item, part)));
    for (service, part) in parts.filter(|(_, part)| part.has_clients()) {
        if service.has_clients() {
            snapshot.services.insert(part.id.clone(), service.id().clone());
        }
        let ending = if part.shape == ServiceShape::Promotable { Role::Demoting } else { Role::Stopping };
        let leaving = part.instances.iter().filter(|instance| instance.role == ending);
        let leaving: BTreeSet<NodeName> = leaving.flat_map(|instance| instance.on.iter().cloned()).collect();
        let mut on = part.serving_nodes(&snapshot.lost);
        if !leaving.is_empty() && evidence::is_ending_migration(situation, &part.id, &leaving) {
            on.extend(leaving);
        } else if part.instances.iter().any(|instance| instance.role == ending) {
            snapshot.stopping.insert(part.id.clone());
        }
        let is_monitored =
            |id: &ResourceId| on.iter().any(|node| status.monitored.contains(&(id.clone(), node.clone())));
        if part.instances.iter().any(|instance| is_monitored(&instance.id)) {
            snapshot.monitored.insert(part.id.clone());
        }
        if part.shape == ServiceShape::Promotable {
            snapshot.promotable.insert(part.id.clone());
        }
        if part.is_wanted {
            snapshot.wanted.insert(part.id.clone());
        }
        snapshot.positions.insert(part.id.clone(), snapshot.positions.len());
        snapshot.serving.insert(part.id, on);
    }
    for event in status.fencing.iter().flatten().filter(|event| event.has_fenced()) {
        let last = snapshot.fenced.entry(event.target.clone()).or_default();
        *last = cluster.time_of_fencing(event).max(*last);
    }
    let failures = status.failures.iter().map(|failure| SeenFailure {
        resource: ResourceId::new(failure.resource.without_instance()),
        node: failure.node.clone(),
        task: failure.task.clone(),
        at: failure.last_change.clone(),
        window: evidence::detection_window(failure),
    });
    snapshot.failed = failures.collect();
    Some(snapshot)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_of_one_observation_have_the_order_of_the_group() {
        let ids = ["fs", "ip", "app", "store"].map(ResourceId::new);
        let all_on = |node| ServiceSnapshot {
            serving: ids.iter().map(|id| (id.clone(), BTreeSet::from([NodeName::new(node)]))).collect(),
            positions: ids.iter().cloned().zip(0..).collect(),
            promotable: BTreeSet::from([ResourceId::new("store")]),
            ..ServiceSnapshot::default()
        };
        let moves = Moves { stopped: ids.iter().collect(), started: ids.iter().collect() };
        let marks = all_on("b").marks_since(&all_on("a"), Stamp::default(), &moves);
        let subjects: Vec<_> = marks.iter().map(|(_, subject)| subject.as_str()).collect();
        assert_eq!(subjects, ["app", "ip", "fs", "store", "store", "fs", "ip", "app"]);
    }
}
