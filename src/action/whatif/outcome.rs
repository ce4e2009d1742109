//! The result for a top-level resource: its placements now and after the simulation.

use std::collections::BTreeSet;

use super::super::preview::moved;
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
    let of = parts(root).into_iter().filter_map(|id| placements.get(id)).flatten();
    of.map(|(node, _)| node.clone()).collect()
}

/// The nodes on which a top-level resource runs; of a promotable clone, where it is promoted.
pub(super) fn serving(root: &Item, placements: &Placement) -> BTreeSet<NodeName> {
    if !matches!(root, Item::Clone(set) if set.promotable) {
        return active(root, placements);
    }
    let of = parts(root).into_iter().filter_map(|id| placements.get(id)).flatten();
    of.filter(|(_, role)| *role == Role::Promoted).map(|(node, _)| node.clone()).collect()
}

/// The placements of all primitives afterwards. Lost nodes are left out: without fencing, the simulation still shows resources
/// there.
pub(super) fn placements_after(simulation: &Simulation, now: &Placement, lost: &[NodeName]) -> Placement {
    let mut placements = match &simulation.after {
        Some(after) => after.placements(),
        None => moved(now, simulation.changes.as_deref().unwrap_or_default()),
    };
    for on in placements.values_mut() {
        on.retain(|(node, _)| !lost.contains(node));
    }
    placements
}

/// The result for a top-level resource.
pub(super) fn outcome(root: &Item, now: &Placement, after: &Placement, changes: &[Change]) -> ResourceOutcome {
    let parts = parts(root);
    let (was, is) = (serving(root, now), serving(root, after));
    let elsewhere = if matches!(root, Item::Clone(set) if set.promotable) {
        ResourceOutcome::Promoted
    } else {
        ResourceOutcome::Recovered
    };
    if was.is_empty() {
        return if is.is_empty() { ResourceOutcome::Unchanged } else { elsewhere(is) };
    }
    let empty = |placements: &Placement, id: &ResourceId| placements.get(id).is_none_or(BTreeSet::is_empty);
    let part_down = parts.iter().any(|id| !empty(now, id) && empty(after, id));
    if is.is_empty() || (matches!(root, Item::Group(_)) && part_down) {
        return ResourceOutcome::Down;
    }
    let touched: Vec<&Change> =
        changes.iter().filter(|change| parts.contains(&change.resource) && change.kind.interrupts()).collect();
    if !matches!(root, Item::Clone(_) | Item::Bundle(_)) {
        return if is == was && touched.is_empty() {
            ResourceOutcome::Unchanged
        } else {
            ResourceOutcome::Recovered(is)
        };
    }
    let (all_were, all_are) = (active(root, now), active(root, after));
    if is.difference(&was).next().is_some() {
        return elsewhere(is);
    }
    if all_are.difference(&all_were).next().is_none() && all_are != all_were {
        return ResourceOutcome::Fewer(all_are, all_were.len());
    }
    // An instance that is recovered in place, or started elsewhere.
    let here = |change: &&Change| change.to.clone().or_else(|| change.from.clone());
    let recovered: BTreeSet<NodeName> = touched.iter().filter_map(here).filter(|node| all_are.contains(node)).collect();
    if recovered.is_empty() { ResourceOutcome::Unchanged } else { ResourceOutcome::Recovered(recovered) }
}
