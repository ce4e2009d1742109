//! The Corosync status from one node: quorum, membership, links and their latency.

use std::collections::BTreeMap;

use crate::model::values::ids::{NodeId, NodeName, RingId};
use crate::model::values::state_macros::named_states;
use crate::model::values::text::Text;

/// The quorum status of one node (`corosync-quorumtool -s`).
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct QuorumStatus {
    /// The id of the reporting node.
    pub local: Option<NodeId>,
    /// Its ring (membership).
    pub ring: Option<RingId>,
    /// Whether its partition has quorum.
    pub quorate: Option<bool>,
    /// The expected votes.
    pub expected_votes: Option<u32>,
    /// The highest expected votes of any member.
    pub highest_expected: Option<u32>,
    /// The votes that are present.
    pub total_votes: Option<u32>,
    /// The votes that are needed.
    pub quorum: Option<u32>,
    /// Whether activity is blocked (`Activity blocked`).
    pub blocked: bool,
    /// The flags (`2Node`, `Quorate`, `WaitForAll`, …).
    pub flags: Vec<Text>,
    /// The members of the partition.
    pub members: Vec<Voter>,
    /// The votes of the quorum device; `None`: no quorum device.
    pub qdevice_votes: Option<u32>,
    /// The members that have registered no quorum device. Only a node that has one reports them.
    pub without_qdevice: Vec<NodeId>,
}

impl QuorumStatus {
    /// Whether a flag is set.
    pub fn has_flag(&self, name: &str) -> bool {
        self.flags.iter().any(|flag| *flag == name)
    }
}

/// A member of a partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Voter {
    /// Its node id.
    pub id: NodeId,
    /// Its votes.
    pub votes: Option<u32>,
    /// Its name, or its address if the name is unknown.
    pub name: NodeName,
}

/// A link (ring in Corosync 2), as one node reports it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Link {
    /// Its number, from 0.
    pub number: u32,
    /// The address of the node on it.
    pub address: Option<Text>,
    /// The state of the link to each other node.
    pub peers: BTreeMap<NodeId, LinkState>,
    /// The state of the whole link, where Corosync reports no peers (Corosync 2, udpu).
    pub whole: Option<LinkState>,
}

named_states! {
    /// The state of a link to a node.
    LinkState {
        /// Connected.
        Connected = "connected",
        /// Disconnected.
        Disconnected = "disconnected",
    }
}

/// The latency of a link to another node, measured by knet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Latency {
    /// The running average, in microseconds; `None`: no sample yet.
    pub average_us: Option<u32>,
    /// The highest value of that average, in microseconds.
    pub max_us: Option<u32>,
    /// The number of samples in the average.
    pub samples: Option<u32>,
    /// How often the link went down since the start of Corosync.
    pub down_count: Option<u32>,
}

/// Latency by peer and link number.
pub type Latencies = BTreeMap<(NodeId, u32), Latency>;

/// The reachable peers with the addresses of their links (`corosync-cfgtool -n`).
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ReachablePeers {
    /// The links to each peer.
    pub links: BTreeMap<NodeId, Vec<ReachableLink>>,
}

/// A link to a reachable peer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReachableLink {
    /// Its number.
    pub number: u32,
    /// The address of this node.
    pub from: Option<Text>,
    /// The address of the peer.
    pub to: Option<Text>,
    /// The path MTU, in bytes.
    pub mtu: Option<u32>,
}
