//! Replication, with DRBD 8.4 and 9.

use super::{Exposition, families};
use crate::model::{DiskState, DrbdName, DrbdResource, DrbdRole, ReplicaSet, Text, View};

pub(super) fn add_node(metrics: &mut Exposition<'_>, reporter: &Text, view: &View) {
    for (name, resource) in view.drbd.iter().flat_map(|status| &status.value.resources) {
        for (number, volume) in &resource.volumes {
            let (role, disk) = (role(resource.role.as_ref()), disk(volume.disk.as_ref()));
            metrics.add(&families::DRBD_RESOURCES, [reporter, name, &role, number, &disk], 1);
            metrics.add_known(&families::WRITTEN, [reporter, name, number], volume.written_kib.map(|kib| kib as f64));
            metrics.add_known(&families::READ, [reporter, name, number], volume.read_kib.map(|kib| kib as f64));
            metrics.add_known(&families::DRBD_QUORUM, [reporter, name, number], volume.quorum);
        }
        add_peers(metrics, reporter, name, resource);
    }
}

fn add_peers(metrics: &mut Exposition<'_>, reporter: &Text, name: &DrbdName, resource: &DrbdResource) {
    for (id, peer) in &resource.peers {
        for (number, volume) in &peer.volumes {
            let (role, disk) = (role(peer.role.as_ref()), disk(volume.disk.as_ref()));
            metrics.add(&families::CONNECTIONS, [reporter, name, id, &role, number, &disk], 1);
            let size = resource.volumes.get(number).and_then(|own| own.size_kib).filter(|size| *size > 0);
            let percent = volume
                .out_of_sync_kib
                .zip(size)
                .map(|(left, size)| 100.0 * size.saturating_sub(left) as f64 / size as f64);
            metrics.add_known(&families::SYNC, [reporter, name, id, number], percent);
            for (family, count) in [
                (&families::RECEIVED, volume.received_kib),
                (&families::SENT, volume.sent_kib),
                (&families::PENDING, volume.pending),
                (&families::UNACKED, volume.unacked),
            ] {
                metrics.add_known(family, [reporter, name, id, number], count.map(|count| count as f64));
            }
        }
    }
}

pub(super) fn add_replicas(metrics: &mut Exposition<'_>, replicas: &[ReplicaSet]) {
    for replica @ ReplicaSet { name, .. } in replicas {
        metrics.add(&families::IN_SYNC, [name], replica.is_in_sync());
        for volume in &replica.volumes {
            let number = &volume.number;
            metrics.add(&families::UP_TO_DATE, [name, number], volume.up_to_date() as f64);
            metrics.add_known(
                &families::OUT_OF_SYNC,
                [name, number],
                volume.out_of_sync_kib.map(|kib| kib as f64 * 1024.0),
            );
            metrics.add_known(&families::SPLIT_BRAIN, [name, number], replica.split().map(|_| 1));
        }
    }
}

fn role(role: Option<&DrbdRole>) -> &str {
    role.map_or("Unknown", DrbdRole::word)
}

fn disk(state: Option<&DiskState>) -> String {
    state.map_or("DUnknown", DiskState::word).to_lowercase()
}
