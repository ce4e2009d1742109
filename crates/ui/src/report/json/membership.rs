//! Quorum, partitions and links.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::node_name;
use crate::model::{Cluster, LinkRow, LinkState, NodeName, Partition, QuorumStatus, Voter};

pub(super) fn quorum(cluster: &Cluster, quorum: &QuorumStatus, fresh: bool) -> Value {
    let reporter = cluster.views().values().find(|view| view.quorum.as_ref().is_some_and(|own| own.value == *quorum));
    let member = |voter: &Voter| {
        let name = reporter.map_or(&voter.name, |view| view.corosync_name(voter));
        json!({ "node": name, "id": voter.id, "votes": voter.votes })
    };
    json!({
        "fresh": fresh,
        "quorate": quorum.quorate,
        "blocked": quorum.blocked,
        "votes": quorum.total_votes,
        "needed": quorum.quorum,
        "expected": quorum.expected_votes,
        "qdevice_votes": quorum.qdevice_votes,
        "ring": quorum.ring,
        "flags": quorum.flags,
        "members": quorum.members.iter().map(member).collect::<Value>(),
    })
}

/// The members of a partition, as Corosync prints them on its first reporter.
fn corosync_names<'a>(cluster: &'a Cluster, partition: &Partition) -> Option<BTreeSet<&'a NodeName>> {
    let view = cluster.views().get(partition.sources.first()?)?;
    let quorum = view.quorum.as_ref().filter(|quorum| quorum.value.ring == partition.ring)?;
    Some(quorum.value.members.iter().map(|voter| view.corosync_name(voter)).collect())
}

pub(super) fn partitions(cluster: &Cluster) -> Value {
    let to_json = |partition: &Partition| {
        json!({
            "members": corosync_names(cluster, partition).unwrap_or_else(|| partition.members.iter().collect()),
            "reported_by": partition.sources.iter().map(|key| node_name(cluster, key)).collect::<Vec<_>>(),
            "ring": partition.ring,
            "quorate": partition.quorate,
            "dc": partition.dc,
            "cib": partition.cib.map(|cib| cib.to_string()),
        })
    };
    cluster.state().partitions.iter().map(to_json).collect()
}

pub(super) fn links(cluster: &Cluster) -> Value {
    let to_json = |row: &LinkRow| {
        let ends = [(&row.a, &row.a_report, &row.addresses.0), (&row.b, &row.b_report, &row.addresses.1)];
        let latency = row.latency.unwrap_or_default();
        json!({
            "number": row.number,
            "state": row.state().map(LinkState::word),
            "ends": ends.map(|(node, reported, address)| {
                json!({ "node": node, "state": reported.as_ref().map(LinkState::word), "address": address })
            }),
            "latency_us": latency.average_us,
            "latency_max_us": latency.max_us,
            "down_count": latency.down_count,
        })
    };
    cluster.state().links.iter().map(to_json).collect()
}
