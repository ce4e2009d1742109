//! What a fix assumes of the cluster. `cluster/premises.rs` checks that.

use crate::model::values::ids::{DrbdName, NodeName, ResourceId};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Premise {
    /// A node with a copy of this resource is away, or not connected.
    CopyIsAway(DrbdName),
    /// Some member does not run Pacemaker.
    NodeIsStopped,
    /// The members that are missing have stopped for good.
    NodesAreDead,
    NodeIsOff(NodeName),
    /// The cluster does not get this node fenced by itself.
    FencingFails(NodeName),
    /// The cluster is going to fence the peer for which DRBD waits.
    PeerGetsFenced,
    /// No failed stop stands, for which its node would be fenced.
    NoStopHasFailed,
    /// A reload takes all that is on disk. So the running members have equal `corosync.conf`, equal keys where they use one, and
    /// each name in that file resolves.
    ReloadIsSafe,
    /// The plug or the address of the device selects a machine other than that of the node.
    PlugIsWrong {
        device: ResourceId,
        node: NodeName,
    },
}

impl Premise {
    /// The words before a fix, unless its premise is known to hold.
    pub(super) fn condition(&self) -> String {
        match self {
            Self::CopyIsAway(name) => format!("if a copy of {name} is missing: "),
            Self::NodeIsStopped => "if a node is stopped: ".to_owned(),
            Self::NodesAreDead => "only if they are dead: ".to_owned(),
            Self::NodeIsOff(node) => format!("only if {node} is powered off (otherwise you risk data corruption): "),
            Self::FencingFails(_) => "if fencing fails, ".to_owned(),
            Self::PeerGetsFenced => "if the cluster fences the peer: ".to_owned(),
            Self::NoStopHasFailed => "if no stop has failed: ".to_owned(),
            Self::ReloadIsSafe => {
                "only if all nodes have the same corosync.conf and authkey, and resolve its names: ".to_owned()
            }
            Self::PlugIsWrong { .. } => "if it selects another machine, ".to_owned(),
        }
    }
}
