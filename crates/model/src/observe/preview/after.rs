//! The state after a plan that `crm_simulate` has not carried out: its changes, applied to the state before.
//!
//! `crm_simulate --simulate` copies and validates the whole CIB for each operation, which takes minutes in a large cluster.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{Change, ChangeKind, Item, Primitive, ResourceId, Role, SimulatedStatus};

pub(super) fn apply(status: &mut SimulatedStatus, changes: &[Change]) {
    clear_lost_nodes(status, changes);
    let resources = &mut status.resources;
    let mut instances: BTreeMap<ResourceId, Vec<&mut Primitive>> = BTreeMap::new();
    for primitive in resources.iter_mut().flat_map(primitives) {
        instances.entry(super::base(&primitive.id)).or_default().push(primitive);
    }
    for change in changes.iter().filter(|change| !change.blocked) {
        let Some(all) = instances.get_mut(&change.resource) else { continue };
        let node = change.from.as_ref().or(change.to.as_ref()).filter(|_| change.kind != ChangeKind::Start);
        let running = all.iter().position(|instance| node.is_some_and(|node| instance.on.contains(node)));
        let position = running.or_else(|| all.iter().position(|instance| instance.on.is_empty()));
        // The state before does not show an injected failure, after which the only instance can count as stopped.
        let position = position.or((all.len() == 1).then_some(0));
        // A changed instance goes to the end: it may have moved to the node that the next one leaves.
        if let Some(position) = position {
            let instance = all.remove(position);
            apply_to(instance, change);
            all.push(instance);
        }
    }
    // The plan does not name the role of an instance that starts.
    for instance in resources.iter_mut().filter(|root| root.is_promotable()).flat_map(primitives) {
        if instance.role == Role::Started {
            instance.role = Role::Unpromoted;
        }
    }
}

/// Without fencing, the resources of a lost node count as stopped, and the plan has no change that says so.
fn clear_lost_nodes(status: &mut SimulatedStatus, changes: &[Change]) {
    let down = status.members.iter().filter(|member| member.online == Some(false));
    let lost: BTreeSet<_> = down.map(|member| &member.name).collect();
    let planned: BTreeSet<_> = changes.iter().map(|change| (&change.resource, change.from.as_ref())).collect();
    for instance in status.resources.iter_mut().flat_map(primitives) {
        let id = super::base(&instance.id);
        instance.on.retain(|node| !lost.contains(node) || planned.contains(&(&id, Some(node))));
        if instance.on.is_empty() {
            instance.role = Role::Stopped;
        }
    }
}

fn apply_to(instance: &mut Primitive, change: &Change) {
    instance.role = match (&change.kind, &change.roles) {
        (ChangeKind::Reload | ChangeKind::Other(_), _) => return,
        (ChangeKind::Stop, _) => Role::Stopped,
        (ChangeKind::Promote | ChangeKind::RePromote, _) => Role::Promoted,
        (_, Some((_, next))) => next.clone(),
        (ChangeKind::Demote, None) => Role::Unpromoted,
        _ if matches!(instance.role, Role::Promoted | Role::Unpromoted) => instance.role.clone(),
        _ => Role::Started,
    };
    let node = change.to.as_ref().or(change.from.as_ref()).filter(|_| instance.role != Role::Stopped);
    instance.on = node.cloned().into_iter().collect();
    instance.failed = Some(false);
    instance.pending = None;
}

fn primitives(item: &mut Item) -> Vec<&mut Primitive> {
    match item {
        Item::Primitive(primitive) => vec![primitive],
        Item::Group(group) => group.members.iter_mut().collect(),
        Item::Clone(set) => set.instances.iter_mut().flat_map(primitives).collect(),
        Item::Bundle(bundle) => bundle.replicas.iter_mut().flat_map(|replica| &mut replica.members).collect(),
    }
}
