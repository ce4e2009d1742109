//! Which node a DRBD peer is.
//!
//! DRBD 9 knows a peer by its node id, which belongs to one resource and is not Corosync's. The name of a connection is the peer's
//! host name, or its address and port in a `floating` section. DRBD 8.4 reports neither.

use std::collections::{BTreeMap, BTreeSet};

use super::view::View;
use crate::model::tools::drbd::replication::Peer;
use crate::model::values::ids::{DrbdName, NodeName};
use crate::wire::NodeKey;

/// The cluster node names of the peers of all DRBD resources.
pub(in crate::model) struct PeerNames<'a> {
    views: &'a BTreeMap<NodeKey, View>,
}

impl<'a> PeerNames<'a> {
    pub(in crate::model) fn new(views: &'a BTreeMap<NodeKey, View>) -> Self {
        Self { views }
    }

    /// The node behind the connection of `me` to the node id `id`; `None`: DRBD 8.4, and several nodes are possible.
    pub(in crate::model) fn name(&self, resource: &DrbdName, me: &NodeName, id: u32, peer: &Peer) -> Option<NodeName> {
        let Some(name) = &peer.name else { return self.only_other(resource, me) };
        let others = || self.views.values().filter(|view| view.name().is_some_and(|own| own != me));
        let mut with_id = others().filter(|view| view.drbd_ids.get(resource) == Some(&id));
        let by_id = match (with_id.next(), with_id.next()) {
            (Some(view), None) => Some(view),
            _ => None,
        };
        let known = others().find(|view| view.host() == Some(name)).or(by_id);
        Some(known.and_then(View::name).unwrap_or(name).clone())
    }

    /// The one other node that reports or has reported a resource. In a cluster of two nodes, the other one.
    pub(in crate::model) fn only_other(&self, resource: &DrbdName, me: &NodeName) -> Option<NodeName> {
        let has_resource =
            |view: &&View| view.drbd.as_ref().is_some_and(|stamped| stamped.value.resources.contains_key(resource));
        let mut holders: BTreeSet<&NodeName> =
            self.views.values().filter(has_resource).filter_map(View::name).collect();
        if holders.len() < 2 {
            let members = self.views.values().filter_map(View::status).map(|status| {
                let full = status.members.iter().filter(|member| member.is_cluster_node());
                full.map(|member| &member.name).collect::<BTreeSet<_>>()
            });
            if let Some(pair) = members.max_by_key(BTreeSet::len).filter(|members| members.len() == 2) {
                holders.extend(pair);
            }
        }
        holders.remove(me);
        if holders.len() == 1 { holders.pop_first().cloned() } else { None }
    }
}

/// Finds the DRBD node id of each node, which no node reports: it is the one id of a resource that only the others have as a peer.
/// An id stays while its node is away. Returns whether one has changed.
pub(in crate::model) fn learn_drbd_ids(views: &mut BTreeMap<NodeKey, View>) -> bool {
    let mut all_ids: BTreeMap<DrbdName, BTreeSet<u32>> = BTreeMap::new();
    for drbd in views.values().filter_map(|view| view.drbd.as_ref()) {
        for (name, resource) in &drbd.value.resources {
            all_ids.entry(name.clone()).or_default().extend(resource.peers.keys());
        }
    }
    let mut has_changed = false;
    for view in views.values_mut() {
        let Some(drbd) = &view.drbd else { continue };
        // A resource that is coming up has no peer yet.
        for (name, resource) in drbd.value.resources.iter().filter(|(_, resource)| !resource.peers.is_empty()) {
            let mut free = all_ids.get(name).into_iter().flatten().filter(|id| !resource.peers.contains_key(id));
            if let (Some(&id), None) = (free.next(), free.next()) {
                has_changed |= view.drbd_ids.insert(name.clone(), id) != Some(id);
            }
        }
        if view.drbd_ids.len() > crate::model::values::bounds::RESOURCES {
            view.drbd_ids.retain(|name, _| all_ids.contains_key(name));
        }
    }
    has_changed
}
