//! The services that an action interrupts.

use crate::action::situation::{Situation, is_drbd};
use crate::model::{Change, Item, NodeState, Primitive, ResourceId, Role};

/// The services that these changes interrupt, each with its primitives. Of a clone only a promoted instance counts. The clone of
/// DRBD counts only if nothing else does: the services on it are listed instead.
pub fn interrupted(changes: &[Change], situation: Situation<'_>) -> Vec<(ResourceId, Vec<ResourceId>)> {
    let (mut services, mut disks) = (Vec::new(), Vec::new());
    for root in situation.status().into_iter().flat_map(|status| &status.resources) {
        let serves = |part: &Primitive| match root {
            Item::Clone(_) => part.role == Role::Promoted,
            _ => !part.is_fence_device(),
        };
        // A resource on a lost node is down already.
        let stops = |part: &Primitive, change: &Change| {
            let node = change.from.as_ref().or(change.to.as_ref());
            let runs =
                node.is_some_and(|node| part.on.contains(node) && situation.state(node).is_some_and(NodeState::is_up));
            runs && change.resource == part.id && change.kind.interrupts() && !change.blocked
        };
        if root.primitives().any(|part| serves(part) && changes.iter().any(|change| stops(part, change))) {
            let parts = root.primitives().map(|part| part.id.clone()).collect();
            let list = if root.primitives().all(is_drbd) { &mut disks } else { &mut services };
            list.push((root.id().clone(), parts));
        }
    }
    if services.is_empty() { disks } else { services }
}
