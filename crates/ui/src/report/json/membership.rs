//! Quorum, partitions and links.

use serde_json::{Value, json};

use super::node_name;
use crate::model::{Cluster, LinkRow, LinkState, Partition, QuorumStatus, Voter};

pub(super) fn quorum(quorum: &QuorumStatus, fresh: bool) -> Value {
    let member = |voter: &Voter| json!({ "node": voter.name, "id": voter.id, "votes": voter.votes });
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

pub(super) fn partitions(cluster: &Cluster) -> Value {
    let to_json = |partition: &Partition| {
        json!({
            "members": partition.members,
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
