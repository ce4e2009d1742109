//! The operands of an intent: targets, switches and tasks.

use crate::model::{NodeName, ResourceId, states};

/// What is done to Pacemaker and Corosync.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StackTask {
    /// Stop the services, then the stack on all nodes.
    StopAll(ResyncAtStop),
    /// Stop the stack on one node. Its services move.
    Stop(NodeName),
    /// Start the stack on these nodes; none: on all.
    Start(Vec<NodeName>),
    /// Run the services on this node, and on each other one that is connected, because the rest is dead.
    Survive(NodeName),
}

/// What a stop of the whole cluster does about a running resync.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ResyncAtStop {
    /// The services run until it has ended.
    Await,
    /// Its target stays Inconsistent until the next start.
    Interrupt,
}

/// On or off.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Switch {
    /// On.
    On,
    /// Off.
    Off,
}

states! {
    /// How a node is fenced.
    FenceAction {
        /// Power off, then on.
        Reboot = "reboot",
        /// Power off.
        Off = "off",
        /// Power on.
        On = "on",
        /// No power command: the operator confirms to the cluster that the node is off.
        Confirm = "confirm",
    }
}

/// The target of an action.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ActionTarget {
    /// The whole cluster.
    Cluster,
    /// A node.
    Node(NodeName),
    /// A resource.
    Resource(ResourceId),
    /// A resource on one node.
    ResourceOn(ResourceId, NodeName),
}

impl core::fmt::Display for ActionTarget {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self {
            Self::Cluster => f.write_str("the cluster"),
            Self::Node(node) => write!(f, "{node}"),
            Self::Resource(resource) => write!(f, "{resource}"),
            Self::ResourceOn(resource, node) => write!(f, "{resource} on {node}"),
        }
    }
}

states! {
    /// A task of `drbdadm`, in menu order.
    DrbdTask {
        /// Connect to the peers.
        Connect = "connect",
        /// Disconnect from the peers.
        Disconnect = "disconnect",
        /// Make the resource Primary; never with `--force`.
        Primary = "primary",
        /// Make the resource Secondary.
        Secondary = "secondary",
        /// Pause the resync.
        PauseSync = "pause-sync",
        /// Resume the resync.
        ResumeSync = "resume-sync",
        /// Compare the copies.
        Verify = "verify",
        /// Discard the local copy and resync all of it from a peer.
        Invalidate = "invalidate",
        /// Attach a detached disk again.
        Attach = "attach",
        /// Use all of the disks, after they have grown.
        Resize = "resize",
        /// The initial sync of a new resource, from this node.
        FirstSync = "first-sync",
    }
}

/// Names, separated by commas.
pub(crate) fn list<T: ToString>(names: &[T]) -> String {
    names.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}
