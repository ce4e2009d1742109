//! Guest nodes in a what-if question: they are lost with their hosts.

use std::collections::BTreeMap;

use crate::model::{NodeKind, NodeName, Placement, ResourceId};
use crate::situation::Situation;

/// The interval at which Pacemaker monitors the connection to a guest node, without any configuration.
pub(super) const CONNECTION_MONITOR_MS: u128 = 30_000;

/// Whether a resource is the machine or container of a guest node.
pub(super) fn runs_guest(situation: Situation<'_>, resource: &ResourceId) -> bool {
    let Some(status) = situation.status() else { return false };
    status.members.iter().any(|member| status.resource_of_guest(&member.name) == Some(resource))
}

/// These nodes, and the guest nodes that run on them.
pub(super) fn with_guests(situation: Situation<'_>, lost: &[NodeName]) -> Vec<NodeName> {
    let mut all = lost.to_vec();
    if let Some(status) = situation.status() {
        let guests = status.members.iter().filter(|member| matches!(member.kind, NodeKind::Guest(_)));
        let hosted = guests.filter(|guest| status.host_of(&guest.name).is_some_and(|host| lost.contains(host)));
        all.extend(hosted.map(|guest| guest.name.clone()));
    }
    all
}

/// Puts the services of bundles on the hosts of their containers. Nothing runs on a guest node without a host, although
/// `crm_simulate` still shows its resources after it was fenced.
pub(super) fn on_hosts(situation: Situation<'_>, mut placements: Placement) -> Placement {
    let Some(status) = situation.status() else { return placements };
    let mut places = BTreeMap::new();
    for member in &status.members {
        let NodeKind::Guest(resource) = &member.kind else { continue };
        let host = placements.get(resource).and_then(|on| on.first()).map(|(host, _)| host.clone());
        if host.is_none() || status.bundle_of(&member.name).is_some() {
            places.insert(&member.name, host);
        }
    }
    for on in placements.values_mut() {
        let before = core::mem::take(on).into_iter();
        *on =
            before.filter_map(|(node, role)| Some((places.get(&node).cloned().unwrap_or(Some(node))?, role))).collect();
    }
    placements
}
