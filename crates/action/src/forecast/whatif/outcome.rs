//! The result for a top-level resource: its placements now and after the simulation.

use std::collections::BTreeSet;

use super::super::settle::apply_changes;
use super::ResourceOutcome;
use crate::model::{Change, ChangeKind, Item, NodeName, Placement, Primitive, ResourceId, Role, Simulation};

/// The primitives that provide the service of a top-level resource, each id once.
fn parts(root: &Item) -> BTreeSet<&ResourceId> {
    match root {
        Item::Bundle(bundle) => bundle.payloads().map(|part| &part.id).collect(),
        _ => root.primitives().map(|part| &part.id).collect(),
    }
}

fn is_wanted(part: &Primitive) -> bool {
    part.is_enabled() && part.orphaned != Some(true)
}

/// Whether the cluster is about to stop or demote a part of it on purpose.
pub(super) fn is_being_stopped(root: &Item) -> bool {
    root.primitives().any(|part| (!is_wanted(part) && !part.on.is_empty()) || is_being_demoted(part))
}

fn is_being_demoted(part: &Primitive) -> bool {
    part.role == Role::Promoted && part.target == Some(Role::Unpromoted)
}

/// The nodes on which any part of a top-level resource runs.
pub(super) fn active(root: &Item, placements: &Placement) -> BTreeSet<NodeName> {
    let placed = parts(root).into_iter().filter_map(|id| placements.get(id)).flatten();
    placed.map(|(node, _)| node.clone()).collect()
}

/// The nodes on which a top-level resource runs; of a promotable clone or bundle, where it is promoted.
pub(super) fn serving(root: &Item, placements: &Placement) -> BTreeSet<NodeName> {
    if !root.has_roles() {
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
    let elsewhere = if root.has_roles() { ResourceOutcome::Promoted } else { ResourceOutcome::Recovered };
    // It stops with or without the event.
    if parts.iter().all(|id| root.primitives().any(|part| part.id == **id && !part.is_enabled())) {
        return ResourceOutcome::Unchanged;
    }
    if nodes_before.is_empty() {
        return if nodes_after.is_empty() { ResourceOutcome::Unchanged } else { elsewhere(nodes_after) };
    }
    let empty = |placements: &Placement, id: &ResourceId| placements.get(id).is_none_or(BTreeSet::is_empty);
    let enabled: Vec<_> = root.primitives().filter(|part| is_wanted(part)).map(|part| &part.id).collect();
    let part_down = enabled.iter().any(|id| !id.contains(':') && !empty(now, id) && empty(after, id));
    // A group that is incomplete now is not recovered by moving the rest.
    let stays_incomplete =
        nodes_after != nodes_before && matches!(root, Item::Group(_)) && enabled.iter().any(|id| empty(after, id));
    if nodes_after.is_empty() || stays_incomplete || (part_down && !matches!(root, Item::Bundle(_))) {
        return ResourceOutcome::Down;
    }
    let configured: BTreeSet<&str> = parts.iter().map(|id| id.without_instance()).collect();
    let touched: Vec<&Change> = changes
        .iter()
        .filter(|change| configured.contains(change.resource.as_str()) && change.kind.interrupts() && !change.blocked)
        .collect();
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
        // An order can restart all instances that are left, and then the service does not keep running.
        let restarts = touched.iter().filter(|change| change.kind == ChangeKind::Restart);
        let restarted: BTreeSet<NodeName> = restarts.filter_map(|change| node_of(change, root, after)).collect();
        if nodes_after.is_subset(&restarted) {
            return ResourceOutcome::Recovered(nodes_after);
        }
        return ResourceOutcome::Fewer(active_after, active_before.len());
    }
    // An instance that is recovered in place, or started elsewhere.
    let recovered: BTreeSet<NodeName> = touched
        .iter()
        .filter_map(|change| node_of(change, root, after))
        .filter(|node| active_after.contains(node))
        .collect();
    if recovered.is_empty() { ResourceOutcome::Unchanged } else { ResourceOutcome::Recovered(recovered) }
}

/// Where a change ends. That of a service in a bundle names the guest node, and counts for its host.
fn node_of(change: &Change, root: &Item, after: &Placement) -> Option<NodeName> {
    let node = change.to.as_ref().or(change.from.as_ref())?;
    let replicas = if let Item::Bundle(bundle) = root { bundle.replicas.as_slice() } else { &[] };
    match replicas.iter().find(|replica| replica.connection().is_some_and(|guest| guest.id.as_str() == node.as_str())) {
        Some(replica) => after.get(&replica.container()?.id)?.first().map(|(host, _)| host.clone()),
        None => Some(node.clone()),
    }
}
