//! The output of Corosync's tools → the model's types.

use hatui_parsers::{cfgtool, cmap, quorumtool};

use crate::model::{
    Latencies, Latency, Link, LinkState, NodeId, NodeName, QuorumStatus, ReachableLink, ReachablePeers, RingId, Text,
    Voter,
};

/// The quorum status of `corosync-quorumtool -s`.
pub(super) fn quorum(status: &quorumtool::Status) -> QuorumStatus {
    let votes = status.votes.as_ref();
    QuorumStatus {
        local: Some(NodeId(status.node)),
        ring: Some(RingId::new(&status.ring)),
        quorate: Some(status.quorate),
        expected_votes: votes.map(|votes| votes.expected),
        highest_expected: votes.and_then(|votes| votes.highest_expected),
        total_votes: votes.map(|votes| votes.total),
        quorum: votes.map(|votes| votes.quorum),
        blocked: votes.is_some_and(|votes| votes.blocked),
        flags: votes.iter().flat_map(|votes| &votes.flags).map(|flag| Text::new(flag)).collect(),
        members: status
            .members
            .iter()
            .map(|member| Voter { id: NodeId(member.node), votes: member.votes, name: NodeName::new(&member.name) })
            .collect(),
        qdevice_votes: status.qdevice,
    }
}

/// The links of `corosync-cfgtool -s`. `ids` are the known node ids in order: old versions print positions, not ids.
pub(super) fn links(status: &cfgtool::Status, ids: &[NodeId]) -> Vec<Link> {
    let local = NodeId(status.local_node);
    let peer = |(node, state): &(cfgtool::NodeRef, String)| {
        let id = match *node {
            cfgtool::NodeRef::Id(id) => NodeId(id),
            cfgtool::NodeRef::Place(position) => *ids.get(usize::try_from(position).ok()?)?,
        };
        (id != local && state != "localhost").then(|| (id, LinkState::from(state.as_str())))
    };
    let link = |link: &cfgtool::Link| Link {
        number: link.id,
        address: link.addr.as_deref().map(Text::new),
        peers: link.nodes.iter().filter_map(peer).collect(),
        whole: link.whole.as_deref().map(Into::into),
    };
    status.links.iter().map(link).collect()
}

/// The reachable nodes of `corosync-cfgtool -n`.
pub(super) fn reach(neighbours: &[cfgtool::Neighbour]) -> ReachablePeers {
    let reached_link = |link: &cfgtool::NeighbourLink| ReachableLink {
        number: link.id,
        from: Some(Text::new(&link.from)),
        to: link.to.as_deref().map(Text::new),
        mtu: link.mtu,
    };
    let reachable = neighbours.iter().filter(|node| node.reachable);
    ReachablePeers {
        links: reachable.map(|node| (NodeId(node.node), node.links.iter().map(reached_link).collect())).collect(),
    }
}

/// The latencies in the statistics of knet, without the node's own entry.
pub(super) fn latencies(links: &[cmap::LinkStats], local: Option<NodeId>) -> Latencies {
    links
        .iter()
        .filter(|stats| Some(NodeId(stats.node)) != local)
        .map(|stats| {
            let latency = Latency {
                average_us: stats.latency_ave,
                max_us: stats.latency_max,
                samples: stats.latency_samples,
                down_count: stats.down_count,
            };
            ((NodeId(stats.node), stats.link), latency)
        })
        .collect()
}
