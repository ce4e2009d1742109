//! Converts the DRBD part of the situations to observations.

use std::collections::BTreeMap;

use hatui_base::wire::Stamp;
use hatui_model::model::Progress;
use hatui_model::model::*;

use super::situation::{Drbd, Report};

fn text(value: &str) -> Text {
    Text::new(value)
}

/// The configuration of a resource.
pub(crate) fn policies(options: &BTreeMap<String, String>) -> DrbdPolicies {
    let option = |key: &str| options.get(key).map(|word| text(word));
    let node_ids = |key: &str| options.get(key).map(|id| id.parse().unwrap()).into_iter().collect();
    DrbdPolicies {
        fencing: option("fencing"),
        fence_peer: option("fence-peer"),
        quorum: option("quorum"),
        after_split: ["after-sb-0pri", "after-sb-1pri", "after-sb-2pri"].map(option),
        minimum_redundancy: option("quorum-minimum-redundancy"),
        protocol: option("protocol"),
        unreadable_peers: node_ids("unreadable-peer"),
        no_tiebreakers: node_ids("no-tiebreaker"),
    }
}

/// The copies of a resource with this status, read at `at`. All volumes are alike.
pub(crate) fn report(spec: &Report, mut status: DrbdResource, at: Stamp) -> CopyReport {
    if status.peers.is_empty() {
        status.peers.insert(0, Peer { volumes: BTreeMap::from([(0, PeerVolume::default())]), ..Peer::default() });
    }
    for volume in status.peers.values_mut().flat_map(|peer| peer.volumes.values_mut()) {
        volume.out_of_sync_kib = spec.changed;
    }
    let lvm = |number: u32| {
        spec.free.map(|free_kib| LogicalVolume {
            group: text("vg0"),
            name: text(if number == 0 { "store" } else { "logs" }),
            size_kib: 4 * 1024 * 1024,
            free_kib,
            thin: false,
        })
    };
    let used = |number| VolumeUse {
        mounts: spec.mounted.iter().map(|at| text(at)).collect(),
        lvm: lvm(number),
        ..VolumeUse::default()
    };
    CopyReport {
        at,
        uses: status.volumes.keys().map(|number| (*number, used(*number))).collect(),
        status,
        after_split: Some([None, spec.policy.as_deref().map(text), None]),
        ..CopyReport::default()
    }
}

/// Changes a resource on node `id` of two. DRBD node ids start at 0.
pub(crate) fn change(status: &mut DrbdStatus, name: &str, change: &Drbd, id: u32, old: bool) {
    let name = DrbdName::new(name);
    if change.gone {
        status.resources.remove(&name);
        return;
    }
    let texts = |values: &Vec<String>| values.iter().map(|word| text(word)).collect::<Vec<_>>();
    let peer = change.peer.unwrap_or(if id == 1 { 2 } else { 1 });
    let peer_id = if old { 0 } else { peer - 1 };
    let peer_name = (!old).then(|| NodeName::new(&format!("ha-node-{peer}")));
    let volume = DrbdVolume {
        minor: Some(change.volume),
        disk: change.disk.as_deref().map(Into::into),
        client: change.client.filter(|_| !old),
        quorum: change.quorum.filter(|_| !old),
        ..DrbdVolume::default()
    };
    let mut resource = DrbdResource {
        role: change.role.as_deref().map(Into::into),
        suspended: change.suspended.as_ref().map(texts),
        volumes: BTreeMap::from([(change.volume, volume)]),
        peers: BTreeMap::new(),
    };
    if change.no_peer {
        if let Some(known) = status.resources.get_mut(&name) {
            known.peers.remove(&peer_id);
        }
    } else {
        let volume = PeerVolume {
            replication: change.replication.as_deref().map(Into::into),
            disk: change.peer_disk.as_deref().map(Into::into),
            client: change.peer_client,
            resync_suspended: change.held_by.as_ref().map(texts),
            done: change.done.map(Progress::from_hundredths),
            out_of_sync_kib: change.out_of_sync,
            rate_kib_s: change.rate,
            eta_s: change.eta,
            pending: change.pending,
            ..PeerVolume::default()
        };
        let peer = Peer {
            name: peer_name,
            connection: change.connection.as_deref().map(Into::into),
            role: change.peer_role.as_deref().map(Into::into),
            volumes: BTreeMap::from([(change.volume, volume)]),
            split: change.split,
            ..Peer::default()
        };
        resource.peers.insert(peer_id, peer);
    }
    status.update(DrbdStatus { resources: BTreeMap::from([(name, resource)]), values: Vec::new() });
}
