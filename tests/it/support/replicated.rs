//! A DRBD resource with copies on any number of nodes, and any number of volumes.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::reports::observation::{Identity, Observation, Observed};
use hatui_model::model::*;

use crate::support::situations::Situation;

fn node(number: u32) -> NodeName {
    NodeName::new(&format!("ha-node-{number}"))
}

/// The resource as a node reports it: healthy, with the first node as Primary.
fn healthy(own: u32, nodes: u32, volumes: u32) -> DrbdResource {
    let role = |number: u32| Some(if number == 1 { DrbdRole::Primary } else { DrbdRole::Secondary });
    let volume = |number: u32| {
        let disk = Some(DiskState::UpToDate);
        let size_kib = Some(4 << 20);
        (number, DrbdVolume { minor: Some(number), disk, client: Some(false), size_kib, ..DrbdVolume::default() })
    };
    let replicated = |number: u32| {
        let replication = Some(Replication::Established);
        let disk = Some(DiskState::UpToDate);
        (
            number,
            PeerVolume { replication, disk, client: Some(false), out_of_sync_kib: Some(0), ..PeerVolume::default() },
        )
    };
    let peer = |number: u32| {
        let volumes = (0..volumes).map(replicated).collect();
        let connection = Some(ConnectionState::Connected);
        (number, Peer { name: Some(node(number)), connection, role: role(number), volumes, ..Peer::default() })
    };
    DrbdResource {
        role: role(own),
        suspended: Some(Vec::new()),
        volumes: (0..volumes).map(volume).collect(),
        peers: (1..=nodes).filter(|other| *other != own).map(peer).collect(),
    }
}

/// The last simulated second; `CHANGE` is the first second with the change.
const END: u64 = 10;
const CHANGE: u64 = 4;

/// A cluster with the resource `store`. After some healthy seconds, `change` is applied to what each node reports; it gets the
/// number of the node, from 1.
pub(crate) fn replicated(nodes: u32, volumes: u32, change: impl Fn(u32, &mut DrbdStatus)) -> Situation {
    let start = Stamp::from_secs(1_800_000_000);
    let mut cluster = Cluster::new((1..=nodes).map(|own| NodeKey::new(&node(own))), start);
    for second in 0..=END {
        let at = start + Duration::from_secs(second);
        for own in 1..=nodes {
            let store = healthy(own, nodes, volumes);
            let mut status =
                DrbdStatus { resources: BTreeMap::from([(DrbdName::new("store"), store)]), values: Vec::new() };
            if second >= CHANGE {
                change(own, &mut status);
            }
            let identity = Identity { host: Text::new(&node(own)), name: Some(node(own)), uid: Some(0) };
            for observed in [Observed::Hello(Feed::Drbd, identity), Observed::Drbd(Arc::new(status))] {
                cluster.observe(&Observation { node: NodeKey::new(&node(own)), at, seen: observed });
            }
        }
        cluster.refresh(at);
    }
    let now = start + Duration::from_secs(END);
    Situation { name: format!("{volumes} volumes on {nodes} nodes"), cluster, now }
}

/// Changes the connection between two nodes, as the node `own` reports it, if it is one of them.
pub(crate) fn change_connection(own: u32, ends: [u32; 2], status: &mut DrbdStatus, change: impl Fn(&mut Peer)) {
    let Some(other) = ends.into_iter().find(|end| *end != own).filter(|_| ends.contains(&own)) else { return };
    status.resources.values_mut().filter_map(|resource| resource.peers.get_mut(&other)).for_each(change);
}
