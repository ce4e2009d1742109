//! Where resources run before and after an action, as the rows of a table.

use std::collections::{BTreeMap, BTreeSet};

use crate::action::plan::ActionPlan;
use crate::forecast::preview::Preview;
use crate::model::{Change, ChangeKind, Item, NodeName, Placement, ResourceId, Role};
use crate::situation::Situation;

/// What a row stands for, in the order of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum PlacedPart {
    /// A primitive, or a group whose members all do the same.
    Whole,
    PromotedRole,
    /// The instances of a clone that start or stop.
    Instances,
}

/// A resource that starts, stops or moves. With the same nodes on both sides, it is restarted.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlaceChange {
    pub part: PlacedPart,
    pub resource: ResourceId,
    pub before: BTreeSet<NodeName>,
    pub after: BTreeSet<NodeName>,
}

/// The placements at both ends of an action.
pub struct PlaceComparison<'a> {
    pub before: &'a Placement,
    pub after: &'a Placement,
    /// The primitives that stop on the way.
    pub interrupted: BTreeSet<&'a ResourceId>,
    /// The plan, which names the instances of a clone that restart; empty: there is none.
    pub changes: &'a [Change],
}

impl PlaceComparison<'_> {
    /// The rows, services first. A fence device has one only if the action is about it.
    pub fn changes(&self, plan: &ActionPlan, situation: Situation<'_>) -> Vec<PlaceChange> {
        let ids: BTreeSet<_> = self.before.keys().chain(self.after.keys()).collect();
        let mut rows: BTreeMap<_, _> = ids.into_iter().map(|id| (id, self.of_primitive(id))).collect();
        for device in situation.primitives().filter(|part| part.is_fence_device() && !plan.about.contains(&part.id)) {
            rows.remove(&device.id);
        }

        let roots = situation.status().into_iter().flat_map(|status| &status.resources);
        for group in roots.filter(|root| matches!(root, Item::Group(_))) {
            let mut members = group.primitives().map(|member| {
                Some(PlaceChange { resource: group.id().clone(), ..rows.get(&member.id)?.first()?.clone() })
            });
            let Some(first) = members.next().flatten() else { continue };
            let is_uniform = members.all(|member| member.as_ref() == Some(&first));
            drop(members);
            if is_uniform {
                rows.extend(group.primitives().map(|member| (&member.id, vec![first.clone()])));
            }
        }
        rows.into_values().flatten().collect::<BTreeSet<_>>().into_iter().collect()
    }

    fn of_primitive(&self, id: &ResourceId) -> Vec<PlaceChange> {
        let all = self.row(id, PlacedPart::Whole);
        let promoted = self.row(id, PlacedPart::PromotedRole);
        let has_moved = all.before != all.after;
        let is_clone = all.before.len().max(all.after.len()) > 1;

        let mut rows = Vec::new();
        if promoted.before != promoted.after {
            rows.push(promoted);
        }
        if has_moved && is_clone {
            let before = &all.before - &all.after;
            let after = &all.after - &all.before;
            rows.push(PlaceChange { part: PlacedPart::Instances, before, after, ..all });
        } else if has_moved || rows.is_empty() && !is_clone && !all.after.is_empty() && self.interrupted.contains(id) {
            rows.push(all);
        }
        rows.extend(self.restarted_instances(id).filter(|_| is_clone));
        rows
    }

    fn restarted_instances(&self, id: &ResourceId) -> Option<PlaceChange> {
        let own = self.changes.iter().filter(|change| change.resource == *id && !change.blocked);
        let restarts = own.filter(|change| matches!(change.kind, ChangeKind::Restart | ChangeKind::RePromote));
        let nodes: BTreeSet<_> = restarts.filter_map(|change| change.from.clone().or(change.to.clone())).collect();
        let row = PlaceChange { part: PlacedPart::Whole, resource: id.clone(), before: nodes.clone(), after: nodes };
        (!row.before.is_empty()).then_some(row)
    }

    fn row(&self, id: &ResourceId, part: PlacedPart) -> PlaceChange {
        let [before, after] = [self.before, self.after].map(|placement| {
            let places = placement.get(id).into_iter().flatten();
            let places = places.filter(|(_, role)| part != PlacedPart::PromotedRole || *role == Role::Promoted);
            places.map(|(node, _)| node.clone()).collect()
        });
        PlaceChange { part, resource: id.clone(), before, after }
    }
}

impl Preview {
    /// From now to the end of the forecast; `None`: that end is unknown.
    pub fn place_changes(&self, plan: &ActionPlan, situation: Situation<'_>) -> Option<Vec<PlaceChange>> {
        let mut after = self.final_placements(situation).filter(|_| !plan.has_no_end())?;
        let mut down = plan.stopped_by_drbd(situation);
        if let Some(forecast) = &plan.forecast {
            after.clone_from(&forecast.placements);
            down.extend(forecast.down.iter().cloned());
        }
        for id in &down {
            after.remove(id);
        }

        let stops = self.changes().iter().filter(|change| change.kind.interrupts() && !change.blocked);
        let interrupted = stops.map(|change| &change.resource).collect();
        let before = situation.placements();
        Some(
            PlaceComparison { before: &before, after: &after, interrupted, changes: self.changes() }
                .changes(plan, situation),
        )
    }
}
