//! What the stopwatch observes: the placements of all services, and the events between two observations.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::evidence;
use super::situation::{Situation, fenced_at};
use crate::model::outage::downtime::TimeRange;
use crate::model::{Failure, FenceStatus, Item, NodeName, ResourceId, Role, Text, states};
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

/// One observation.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct ServiceSnapshot {
    /// The nodes on which each service runs; of a promotable clone, where it is promoted.
    pub(super) serving: BTreeMap<ResourceId, BTreeSet<NodeName>>,
    /// The services that should run.
    pub(super) wanted: BTreeSet<ResourceId>,
    lost: BTreeSet<NodeName>,
    fenced: BTreeMap<NodeName, Text>,
    /// The failures, each with the time between the last successful monitor and the failed one.
    failed: BTreeSet<(ResourceId, NodeName, Option<Text>, Duration)>,
    pub(super) monitored: BTreeSet<(ResourceId, NodeName)>,
    promotable: BTreeSet<ResourceId>,
    /// The position of each service in the status, where a group has the order in which it starts.
    positions: BTreeMap<ResourceId, usize>,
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
            let is_known =
                before.serving.get(&instance.id).is_some_and(|on| instance.on.iter().all(|node| on.contains(node)));
            if !is_known
                && evidence::is_promotion_doubtful(situation, instance)
                && let Some(on) = self.serving.get_mut(&instance.id)
            {
                on.retain(|node| !instance.on.contains(node));
            }
        }
    }

    /// The events since an earlier observation.
    pub(super) fn marks_since(&self, before: &Self) -> Vec<(OutagePhase, Text)> {
        let mut marks: Vec<(OutagePhase, Text)> = Vec::new();
        let name = |node: &NodeName| Text::new(node.as_str());
        let id = |resource: &ResourceId| Text::new(resource.as_str());
        let failed: BTreeSet<&ResourceId> = self.failed.difference(&before.failed).map(|(id, ..)| id).collect();
        marks.extend(failed.into_iter().map(|resource| (OutagePhase::Failed, id(resource))));
        marks.extend(self.lost.difference(&before.lost).map(|node| (OutagePhase::Lost, name(node))));
        for resource in before.in_start_order(before.serving.keys()).rev() {
            let now = self.serving.get(resource);
            let mut on = before.serving.get(resource).into_iter().flatten();
            if on.any(|node| now.is_none_or(|now| !now.contains(node)) && !self.lost.contains(node)) {
                marks.push((OutagePhase::Stopped, id(resource)));
            }
        }
        for (node, done) in &self.fenced {
            if before.fenced.get(node) != Some(done) {
                marks.push((OutagePhase::Fenced, name(node)));
            }
        }
        marks.extend(self.in_start_order(self.started_since(before)).map(|resource| {
            let phase = if self.promotable.contains(resource) { OutagePhase::Promoted } else { OutagePhase::Started };
            (phase, id(resource))
        }));
        marks
    }

    /// The likely order of starts that were seen at once: promotions, then each group from its first member.
    fn in_start_order<'a>(&self, services: impl Iterator<Item = &'a ResourceId>) -> std::vec::IntoIter<&'a ResourceId> {
        let mut services: Vec<_> = services.collect();
        services.sort_by_cached_key(|id| (!self.promotable.contains(*id), self.positions.get(*id)));
        services.into_iter()
    }

    /// The services that now run on a new node.
    pub(super) fn started_since<'a>(&'a self, before: &'a Self) -> impl Iterator<Item = &'a ResourceId> {
        let has_new_node = move |(resource, on): &(&ResourceId, &BTreeSet<NodeName>)| {
            let was = before.serving.get(*resource);
            on.iter().any(|node| was.is_none_or(|was| !was.contains(node)))
        };
        self.serving.iter().filter(has_new_node).map(|(resource, _)| resource)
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
        if !(now.is_empty() || all_lost && on.is_disjoint(now)) {
            return None;
        }
        let window =
            self.failed.difference(&before.failed).filter(|(failed, ..)| failed == id).map(|failure| failure.3);
        let from = match (gap_start, window.max()) {
            (Some(gap_start), _) if all_lost && evidence::is_lost_before(situation, &lost, gap_start) => {
                evidence::loss_time(situation, &lost, gap_start)
            }
            // A status in which the operations of a member have vanished is held back at first, which is a gap.
            (Some(gap_start), _) => {
                evidence::silence_time(situation, id, on, gap_start).unwrap_or(TimeRange::between(gap_start, at))
            }
            _ if all_lost => evidence::loss_time(situation, &lost, at),
            (_, Some(window)) => TimeRange::between(at.before(window), at),
            _ => evidence::silence_time(situation, id, on, at).unwrap_or(TimeRange::at(at)),
        };
        Some(DownService { id, from, back: None, lost })
    }
}

impl Situation<'_> {
    /// The services that should run and do not, each by the id of its whole group or clone; `None`: no current status.
    pub fn services_down(&self) -> Option<Vec<ResourceId>> {
        let snapshot = observe(*self).filter(|_| self.is_fresh())?;
        let is_down =
            |id: &ResourceId| snapshot.wanted.contains(id) && snapshot.serving.get(id).is_some_and(BTreeSet::is_empty);
        let has_down = |item: &&Item| {
            let mut down = false;
            item.each_primitive(&mut |primitive| down |= is_down(&primitive.id));
            down
        };
        Some(self.status()?.resources.iter().filter(has_down).map(|item| item.id().clone()).collect())
    }
}

/// The time between the last successful monitor and the failed one: its interval, and its own duration.
fn detection_window(failure: &Failure) -> Duration {
    match failure.interval_ms {
        None | Some(0) => Duration::ZERO,
        Some(interval) => Duration::from_millis(interval.saturating_add(failure.exec_ms.unwrap_or_default())),
    }
}

/// The current observation; `None`: no status.
pub(super) fn observe(situation: Situation<'_>) -> Option<ServiceSnapshot> {
    let status = situation.status()?;
    let mut snapshot = ServiceSnapshot::default();
    for member in &status.members {
        if member.state().is_gone() {
            snapshot.lost.insert(member.name.clone());
        }
    }
    for item in &status.resources {
        let promotable = item.is_promotable();
        let stopped = item.is_disabled();
        // A clone without roles runs on all nodes: one instance less is no interruption.
        if matches!(item, Item::Clone(set) if !set.promotable) {
            continue;
        }
        item.each_primitive(&mut |primitive| {
            if primitive.is_fence_device() {
                return;
            }
            // A failed resource is down, although the status shows its old role until the recovery.
            let role = if promotable { Role::Promoted } else { Role::Started };
            let serves = primitive.role == role && !primitive.has_failed();
            let on = primitive.on.iter().filter(|node| serves && !snapshot.lost.contains(*node)).cloned();
            snapshot.serving.entry(primitive.id.clone()).or_default().extend(on);
            let next = snapshot.positions.len();
            snapshot.positions.entry(primitive.id.clone()).or_insert(next);
            if promotable {
                snapshot.promotable.insert(primitive.id.clone());
            }
            if !stopped && primitive.is_enabled() {
                snapshot.wanted.insert(primitive.id.clone());
            }
        });
    }
    for event in status.fencing.iter().flatten() {
        // Newest first.
        if event.status == FenceStatus::Success {
            snapshot.fenced.entry(event.target.clone()).or_insert_with(|| fenced_at(event));
        }
    }
    let failure = |failure: &Failure| {
        let (id, node) = (failure.resource.clone(), failure.node.clone());
        (id, node, failure.last_change.clone(), detection_window(failure))
    };
    snapshot.failed = status.failures.iter().map(failure).collect();
    snapshot.monitored.clone_from(&status.monitored);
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
        let marks = all_on("b").marks_since(&all_on("a"));
        let subjects: Vec<_> = marks.iter().map(|(_, subject)| subject.as_str()).collect();
        assert_eq!(subjects, ["app", "ip", "fs", "store", "store", "fs", "ip", "app"]);
    }
}
