//! The copies of any kind, and DRBD's replication with the states of both ends.

use serde_json::{Value, json};

use crate::model::Progress;
use crate::model::tools::copies::CopyRole;
use crate::model::tools::copies::{CommitWait, CopySet, DataCopy};
use crate::model::{
    Cluster, ConnectionState, DiskState, DrbdConnection, ReplicaSet, ReplicaVolume, Resync, VolumeCopy,
};
use crate::text::clock::rfc3339;

pub(super) fn replication(cluster: &Cluster) -> Value {
    cluster.state().replicas.iter().map(replica).collect()
}

pub(super) fn copies(cluster: &Cluster) -> Value {
    let of_set = |set: &CopySet| {
        json!({
            "name": set.name,
            "program": set.profile.program,
            "last_primary": set.last_primary,
            "commits_hang": set.stall,
            "asked_at": set.asked_at.map(rfc3339),
            "copies": set.copies.iter().map(data_copy).collect::<Value>(),
        })
    };
    cluster.copy_sets().iter().map(of_set).collect()
}

fn data_copy(copy: &DataCopy) -> Value {
    json!({
        "node": copy.node,
        // PostgreSQL's word, on which scripts rely.
    "role": if copy.role == CopyRole::Replica { "standby" } else { copy.role.word() },
        "state": copy.state.word().replace(' ', "-"),
        "cause": copy.cause,
        "lag_bytes": copy.lag,
        "mode": copy.commit_wait.map(CommitWait::word),
        "veto": copy.veto.map(|score| score.to_string()),
    })
}

fn replica(replica: &ReplicaSet) -> Value {
    let roles = replica.roles.iter().map(|(node, role)| json!({ "node": node, "role": role.word() }));
    let suspended = replica.suspended.iter().map(|(node, why)| json!({ "node": node, "why": why }));
    let to_json = |connection: &DrbdConnection| {
        let ends = [(&connection.a, &connection.a_report), (&connection.b, &connection.b_report)];
        json!({
            "ends": ends.map(|(node, reported)| json!({ "node": node, "state": reported.as_ref().map(ConnectionState::word) })),
            "looks_split": replica.is_split(connection),
        })
    };
    json!({
        "name": replica.name,
        "roles": roles.collect::<Value>(),
        "suspended": suspended.collect::<Value>(),
        "volumes": replica.volumes.iter().map(volume).collect::<Value>(),
        "connections": replica.ties.iter().map(to_json).collect::<Value>(),
    })
}

fn volume(volume: &ReplicaVolume) -> Value {
    let copy = |copy: &VolumeCopy| {
        json!({
            "node": copy.node,
            "disk": copy.disk.as_ref().map(DiskState::word),
            "own_word": copy.self_reported,
            "client": copy.client,
        })
    };
    json!({
        "number": volume.number,
        "size_kib": volume.size_kib,
        "up_to_date": volume.up_to_date(),
        "wanted": volume.wanted(),
        "copies": volume.copies.iter().map(copy).collect::<Value>(),
        "syncs": volume.syncs.iter().map(resync).collect::<Value>(),
    })
}

fn resync(resync: &Resync) -> Value {
    json!({
        "from": resync.source,
        "to": resync.target,
        "state": resync.state.word(),
        "reported_by": resync.reported_by,
        "verify": resync.verify,
        "done_percent": resync.done.map(Progress::percent),
        "left_kib": resync.left_kib,
        "rate_kib_s": resync.rate_kib_s,
        "eta_s": resync.eta_s,
        "held_back_by": resync.held_back,
        "still_since": resync.still_since.map(rfc3339),
    })
}
