//! The placements of all resources after a simulation, for versions of Pacemaker that print only the changes.

use std::collections::BTreeSet;

use crate::model::{Change, ChangeKind, NodeName, Placement, Role};

/// The placements of all primitives after these changes.
pub(crate) fn apply_changes(now: &Placement, changes: &[Change]) -> Placement {
    let mut placements = now.clone();
    for change in changes.iter().filter(|change| !change.blocked) {
        let on = placements.entry(change.resource.clone()).or_default();
        let role_on = |on: &BTreeSet<(NodeName, Role)>, node: &NodeName| {
            on.iter().find(|(place, _)| place == node).map(|(_, role)| role.clone())
        };
        let before = change.from.as_ref().and_then(|from| role_on(on, from));
        let role = change.roles.as_ref().map(|(_, after)| after.clone()).or(before).unwrap_or(Role::Started);
        let (from, to) = (change.from.as_ref(), change.to.as_ref());
        match change.kind {
            ChangeKind::Stop => on.retain(|(node, _)| Some(node) != from),
            ChangeKind::Start => on.extend(to.or(from).map(|node| (node.clone(), role))),
            ChangeKind::Move | ChangeKind::Migrate | ChangeKind::Recover => {
                on.retain(|(node, _)| Some(node) != from);
                on.extend(to.or(from).map(|node| (node.clone(), role)));
            }
            ChangeKind::Promote | ChangeKind::Demote | ChangeKind::RePromote => {
                let node = to.or(from);
                on.retain(|(place, _)| Some(place) != node);
                let role = if change.kind == ChangeKind::Demote { Role::Unpromoted } else { Role::Promoted };
                on.extend(node.map(|node| (node.clone(), role)));
            }
            ChangeKind::Restart | ChangeKind::Reload | ChangeKind::Other(_) => {}
        }
    }
    placements
}
