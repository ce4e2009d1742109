//! The events of DRBD → the status of its node.

use std::collections::BTreeMap;

use hatui_parsers::events2::{Connection, Event, Object, PeerDevice, Resource};
use hatui_parsers::proc_drbd;

use crate::model::Progress;
use crate::model::{DrbdName, DrbdResource, DrbdStatus, DrbdVolume, NodeName, Peer, PeerVolume, Text};

/// Why something is suspended: `no`, or reasons separated by commas.
pub(super) fn reasons(text: &str) -> Vec<Text> {
    text.split(',').filter(|word| *word != "no").map(Text::new).collect()
}

/// The node id of the peer. DRBD 8.4 has only one peer, which gets 0.
fn peer_id(id: Option<u32>) -> u32 {
    id.unwrap_or_default()
}

/// The name of the peer. For DRBD 8.4, drbd-utils prints the placeholder `peer`.
pub(super) fn peer_name(name: Option<&str>) -> Option<NodeName> {
    name.filter(|name| *name != "peer").map(NodeName::new)
}

/// Applies an event. Returns `false` if a limit is reached.
pub(super) fn apply(status: &mut DrbdStatus, event: &Event<'_>) -> bool {
    if event.kind == "destroy" {
        remove(status, &event.object);
        return true;
    }
    let mut update = DrbdResource::default();
    let name = match &event.object {
        Object::Resource(Resource { name, new_name: Some(new), .. }) => {
            if let Some(resource) = status.resources.remove(&DrbdName::new(name)) {
                status.resources.insert(DrbdName::new(new), resource);
            }
            return true;
        }
        Object::Resource(resource) => {
            update.role = resource.role.map(Into::into);
            update.suspended = resource.suspended.map(reasons);
            resource.name
        }
        Object::Device(device) => {
            let volume = DrbdVolume {
                minor: device.minor,
                disk: device.disk.map(Into::into),
                client: device.client,
                quorum: device.quorum,
                size_kib: device.size,
                read_kib: device.read,
                written_kib: device.written,
            };
            update.volumes.insert(device.volume, volume);
            device.name
        }
        Object::Connection(connection) => {
            let peer = Peer {
                name: peer_name(connection.conn_name),
                connection: connection.connection.map(Into::into),
                role: connection.role.map(Into::into),
                in_flight_kib: connection.in_flight.map(|sectors| sectors / 2),
                ..Peer::default()
            };
            update.peers.insert(peer_id(connection.peer_node_id), peer);
            connection.name
        }
        Object::PeerDevice(device) => {
            let volumes = BTreeMap::from([(device.volume, peer_volume(device))]);
            update.peers.insert(peer_id(device.peer_node_id), Peer { volumes, ..Peer::default() });
            device.name
        }
        Object::Helper(call) if call.helper == Some("split-brain") => {
            update.peers.insert(peer_id(call.peer_node_id), Peer { split: true, ..Peer::default() });
            call.name
        }
        Object::Helper(_) | Object::Other(_) => return true,
    };
    status.update(DrbdStatus { resources: BTreeMap::from([(DrbdName::new(name), update)]), values: Vec::new() })
}

/// Removes what was destroyed, with its parts.
fn remove(status: &mut DrbdStatus, object: &Object<'_>) {
    match object {
        // DRBD 8.4 destroys a connection that becomes StandAlone. `events2 --now` still lists it.
        Object::Connection(Connection { conn_name: Some("peer"), .. })
        | Object::PeerDevice(PeerDevice { conn_name: Some("peer"), .. })
        | Object::Helper(_)
        | Object::Other(_) => {}
        Object::Resource(resource) => {
            status.resources.remove(&DrbdName::new(resource.name));
        }
        Object::Device(device) => {
            if let Some(resource) = status.resources.get_mut(&DrbdName::new(device.name)) {
                resource.volumes.remove(&device.volume);
            }
        }
        Object::Connection(connection) => {
            if let Some(resource) = status.resources.get_mut(&DrbdName::new(connection.name)) {
                resource.peers.remove(&peer_id(connection.peer_node_id));
            }
        }
        Object::PeerDevice(device) => {
            let resource = status.resources.get_mut(&DrbdName::new(device.name));
            if let Some(peer) = resource.and_then(|resource| resource.peers.get_mut(&peer_id(device.peer_node_id))) {
                peer.volumes.remove(&device.volume);
            }
        }
    }
}

fn peer_volume(device: &PeerDevice<'_>) -> PeerVolume {
    PeerVolume {
        replication: device.replication.map(Into::into),
        disk: device.peer_disk.map(Into::into),
        client: device.peer_client,
        resync_suspended: device.resync_suspended.map(reasons),
        done: device.done.map(Progress::from_hundredths),
        out_of_sync_kib: device.out_of_sync,
        rate_kib_s: device.dbdt1.map(|hundredths_of_mib| hundredths_of_mib.saturating_mul(1024) / 100),
        eta_s: device.eta,
        sent_kib: device.sent,
        received_kib: device.received,
        pending: device.pending,
        unacked: device.unacked,
    }
}

/// What `/proc/drbd` of DRBD 8.4 adds to its events: progress, speed and time left, and the current counters, which the
/// events contain only when a state changes.
pub(super) fn progress(devices: &[proc_drbd::Device], status: &DrbdStatus) -> DrbdStatus {
    let volume = |device: &proc_drbd::Device| DrbdVolume {
        read_kib: device.read,
        written_kib: device.written,
        ..DrbdVolume::default()
    };
    let peer_volume = |device: &proc_drbd::Device| PeerVolume {
        done: device.progress.map(|progress| Progress::from_hundredths(progress.done)),
        rate_kib_s: device.progress.and_then(|progress| progress.speed),
        eta_s: device.progress.and_then(|progress| progress.finish_seconds),
        out_of_sync_kib: device.out_of_sync,
        sent_kib: device.sent,
        received_kib: device.received,
        pending: device.pending,
        unacked: device.unacked,
        ..PeerVolume::default()
    };
    let resource = |(name, known): (&DrbdName, &DrbdResource)| {
        let matched = |(&number, known_volume): (&u32, &DrbdVolume)| {
            Some((number, devices.iter().find(|device| Some(device.minor) == known_volume.minor)?))
        };
        let matched: Vec<(u32, &proc_drbd::Device)> = known.volumes.iter().filter_map(matched).collect();
        let volumes = matched.iter().map(|(number, device)| (*number, volume(device))).collect();
        let peer_volumes = matched.iter().map(|(number, device)| (*number, peer_volume(device))).collect();
        let peer = Peer { volumes: peer_volumes, ..Peer::default() };
        let peers = known.peers.keys().map(|&id| (id, peer.clone())).collect();
        (name.clone(), DrbdResource { volumes, peers, ..DrbdResource::default() })
    };
    DrbdStatus { resources: status.resources.iter().map(resource).collect(), values: Vec::new() }
}

#[cfg(test)]
mod tests {
    use hatui_parsers::events2::{Line, parse_line};

    use super::*;

    #[test]
    fn destroy_removes_parts_and_rename_keeps_them() {
        let mut status = DrbdStatus::default();
        let mut apply_line = |line: &str| {
            let Ok(Line::Event(event)) = parse_line(line.as_bytes()) else { panic!("{line}") };
            assert!(apply(&mut status, &event), "{line}");
            let parts = status
                .resources
                .iter()
                .map(|(name, resource)| (name.to_string(), resource.volumes.len(), resource.peers.len()));
            parts.collect::<Vec<_>>()
        };
        apply_line("exists device name:a volume:0 minor:1 disk:UpToDate");
        apply_line("exists peer-device name:a peer-node-id:1 conn-name:b volume:0 peer-disk:UpToDate");
        assert_eq!(apply_line("rename resource name:a new_name:c"), [("c".to_owned(), 1, 1)]);
        assert_eq!(apply_line("destroy connection name:c peer-node-id:1 conn-name:b"), [("c".to_owned(), 1, 0)]);
        assert_eq!(apply_line("destroy device name:c volume:0 minor:1"), [("c".to_owned(), 0, 0)]);
        assert!(apply_line("destroy resource name:c").is_empty());
    }
}
