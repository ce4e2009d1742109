//! The result for a top-level resource: its placements now and after the simulation.

use std::collections::BTreeSet;

use super::super::preview::apply_changes;
use super::ResourceOutcome;
use crate::model::{Change, Item, NodeName, Placement, ResourceId, Role, Simulation};

/// The primitives of a top-level resource, each id once.
fn parts(root: &Item) -> BTreeSet<&ResourceId> {
    let mut parts = BTreeSet::new();
    root.each_primitive(&mut |primitive| {
        parts.insert(&primitive.id);
    });
    parts
}

/// The nodes on which any part of a top-level resource runs.
pub(super) fn active(root: &Item, placements: &Placement) -> BTreeSet<NodeName> {
    let placed = parts(root).into_iter().filter_map(|id| placements.get(id)).flatten();
    placed.map(|(node, _)| node.clone()).collect()
}

/// The nodes on which a top-level resource runs; of a promotable clone, where it is promoted.
pub(super) fn serving(root: &Item, placements: &Placement) -> BTreeSet<NodeName> {
    if !root.is_promotable() {
        return active(root, placements);
    }
    let placed = parts(root).into_iter().filter_map(|id| placements.get(id)).flatten();
    placed.filter(|(_, role)| *role == Role::Promoted).map(|(node, _)| node.clone()).collect()
}

/// The placements of all primitives afterwards. Lost nodes are left out: without fencing, the simulation still shows resources
/// there.
pub(super) fn placements_after(simulation: &Simulation, now: &Placement, lost: &[NodeName]) -> Placement {
    let mut placements = match &simulation.after {
        Some(after) => after.placements(),
        None => apply_changes(now, simulation.changes.as_deref().unwrap_or_default()),
    };
    for on in placements.values_mut() {
        on.retain(|(node, _)| !lost.contains(node));
    }
    placements
}

/// The result for a top-level resource.
pub(super) fn outcome(root: &Item, now: &Placement, after: &Placement, changes: &[Change]) -> ResourceOutcome {
    let parts = parts(root);
    let (nodes_before, nodes_after) = (serving(root, now), serving(root, after));
    let elsewhere = if root.is_promotable() { ResourceOutcome::Promoted } else { ResourceOutcome::Recovered };
    if nodes_before.is_empty() {
        return if nodes_after.is_empty() { ResourceOutcome::Unchanged } else { elsewhere(nodes_after) };
    }
    let empty = |placements: &Placement, id: &ResourceId| placements.get(id).is_none_or(BTreeSet::is_empty);
    let part_down = parts.iter().any(|id| !empty(now, id) && empty(after, id));
    // A group that is incomplete now is not recovered by moving the rest.
    let stays_incomplete =
        nodes_after != nodes_before && root.primitives().any(|part| part.is_enabled() && empty(after, &part.id));
    if nodes_after.is_empty() || (matches!(root, Item::Group(_)) && (part_down || stays_incomplete)) {
        return ResourceOutcome::Down;
    }
    let touched: Vec<&Change> =
        changes.iter().filter(|change| parts.contains(&change.resource) && change.kind.interrupts()).collect();
    if !matches!(root, Item::Clone(_) | Item::Bundle(_)) {
        return if nodes_after == nodes_before && touched.is_empty() {
            ResourceOutcome::Unchanged
        } else {
            ResourceOutcome::Recovered(nodes_after)
        };
    }
    let (active_before, active_after) = (active(root, now), active(root, after));
    if nodes_after.difference(&nodes_before).next().is_some() {
        return elsewhere(nodes_after);
    }
    if active_after.difference(&active_before).next().is_none() && active_after != active_before {
        return ResourceOutcome::Fewer(active_after, active_before.len());
    }
    // An instance that is recovered in place, or started elsewhere.
    let here = |change: &&Change| change.to.clone().or_else(|| change.from.clone());
    let recovered: BTreeSet<NodeName> =
        touched.iter().filter_map(here).filter(|node| active_after.contains(node)).collect();
    if recovered.is_empty() { ResourceOutcome::Unchanged } else { ResourceOutcome::Recovered(recovered) }
}
