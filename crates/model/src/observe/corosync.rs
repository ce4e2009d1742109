//! The output of Corosync's tools → the model's types.

use std::collections::BTreeSet;

use hatui_parsers::{cfgtool, cmap, quorumtool};

use crate::model::reports::observation::Observed;
use crate::model::{
    Feed, Latencies, Latency, Link, LinkState, NodeId, NodeName, QuorumStatus, ReachableLink, ReachablePeers, RingId,
    Text, Voter,
};

/// The quorum status of `corosync-quorumtool -s`.
pub(super) fn quorum(status: &quorumtool::Status, without_qdevice: Vec<NodeId>) -> QuorumStatus {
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
        without_qdevice,
    }
}

/// Corosync 3.0.0 to 3.0.3 print the peers of a link by their positions among the configured node ids, which other tools report.
#[derive(Debug, Default)]
pub(super) struct LinkPositions {
    /// The node list, which only root can read; else all ids that were members.
    ids: BTreeSet<NodeId>,
    members: BTreeSet<NodeId>,
    /// The last links, if they have positions.
    links: Option<cfgtool::Status>,
}

impl LinkPositions {
    pub(super) fn take_links(&mut self, status: cfgtool::Status) -> Vec<Observed> {
        if count_positions(&status) == 0 {
            self.links = None;
            return vec![Observed::Links(links(&status, &[]))];
        }
        self.links = Some(status);
        self.placed()
    }

    pub(super) fn forget_links(&mut self) {
        self.links = None;
    }

    pub(super) fn take_members(&mut self, status: &quorumtool::Status) -> Vec<Observed> {
        self.members = status.members.iter().map(|member| NodeId(member.node)).collect();
        self.ids.extend(&self.members);
        self.placed()
    }

    pub(super) fn take_node_list(&mut self, nodes: &[cmap::NodeAddress<'_>]) -> Vec<Observed> {
        if nodes.is_empty() {
            return Vec::new();
        }
        self.ids = nodes.iter().map(|node| NodeId(node.id)).collect();
        self.placed()
    }

    /// With one id missing, each later position would be given to the wrong node.
    fn placed(&self) -> Vec<Observed> {
        let Some(status) = &self.links else { return Vec::new() };
        let printed = count_positions(status);
        // A node that was removed is still among the ids.
        let ids = if self.members.len() == printed { &self.members } else { &self.ids };
        let ids: Vec<NodeId> = ids.iter().copied().collect();
        if printed == ids.len() {
            return vec![Observed::Links(links(status, &ids))];
        }
        let message = format!("links to {printed} nodes, but {} known node ids", ids.len());
        let missing = (!self.members.is_empty()).then(|| Observed::Unreadable(Feed::Corosync, message.into()));
        [Observed::Links(links(status, &[]))].into_iter().chain(missing).collect()
    }
}

fn count_positions(status: &cfgtool::Status) -> usize {
    let of_link =
        |link: &cfgtool::Link| link.nodes.iter().filter(|(node, _)| matches!(node, cfgtool::NodeRef::Place(_))).count();
    status.links.iter().map(of_link).max().unwrap_or(0)
}

/// The links of `corosync-cfgtool -s`. `ids` has the node id for each position.
fn links(status: &cfgtool::Status, ids: &[NodeId]) -> Vec<Link> {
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
