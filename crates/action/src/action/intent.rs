//! What the operator wants to do.

mod wording;

use crate::edit::prepare::{EditIntent, PreparedEdit};
use crate::model::{DrbdName, NodeName, ResourceId, Text};
use crate::situation::operands::{ActionTarget, DrbdTask, FenceAction, StackTask, Switch};

pub use wording::Tense;

/// What the operator wants to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Intent {
    /// Move a resource or group to a node; of a promotable clone, the promoted role.
    Move {
        /// The primitive, group or clone.
        resource: ResourceId,
        to: NodeName,
        /// Whether the constraint is kept, because the resource would move back without it.
        keep: bool,
    },
    /// Put nodes in standby, or end that.
    Standby(Vec<NodeName>, Switch),
    /// Fence a node.
    Fence(NodeName, FenceAction),
    /// Start or end maintenance.
    Maintenance(Vec<ActionTarget>, Switch),
    /// Clean up failures: the cluster then tries again.
    Cleanup(Vec<ActionTarget>),
    /// Delete all history: the cluster then probes the current state.
    Refresh(ActionTarget),
    /// Start a resource.
    Start(ResourceId),
    /// Stop a resource.
    Stop(ResourceId),
    /// Stop a resource, and let it start again.
    Restart(ResourceId),
    /// Demote all instances of a promotable clone. They keep running.
    Demote(ResourceId),
    /// Restore the target role of a resource, after a demotion or an interrupted restart.
    PutBack {
        resource: ResourceId,
        /// Its own target role before, as the cluster spells it; `None`: it had none.
        role: Option<Text>,
    },
    /// Manage or unmanage a resource.
    Manage(ResourceId, Switch),
    /// Ban a resource from a node.
    Ban {
        resource: ResourceId,
        node: NodeName,
        /// Whether only the promoted role is banned; else every instance.
        promoted_only: bool,
    },
    /// Move services off a node that stays online. Only a rolling run does that.
    Vacate { node: NodeName, services: Vec<ResourceId> },
    /// Remove constraints, each by its exact id.
    Clear(Vec<Text>),
    /// Run a task of `drbdadm`.
    Drbd {
        resource: DrbdName,
        /// The node to run it on.
        node: NodeName,
        task: DrbdTask,
    },
    /// End the split brain of a DRBD resource: keep the data of one node, and resync the other one from it.
    Resolve {
        resource: DrbdName,
        /// The node whose data is kept.
        keep: NodeName,
        /// Whether a snapshot of the discarded data is kept, if LVM allows it.
        snapshot: bool,
    },
    /// Stop or start Pacemaker and Corosync.
    Stack(StackTask),
    /// Change the configuration.
    Edit(Box<EditIntent>),
}

impl Intent {
    /// Whether nodes join, and are probed.
    pub(crate) fn brings_nodes(&self) -> bool {
        matches!(self, Self::Stack(StackTask::Start(_)))
    }

    /// Whether it lets nodes run services again.
    pub(crate) fn is_return(&self) -> bool {
        self.brings_nodes() || matches!(self, Self::Standby(_, Switch::Off))
    }

    /// Whether it changes this node, or puts a resource there.
    pub(super) fn concerns(&self, node: &NodeName) -> bool {
        let is_node = |target: &ActionTarget| matches!(target, ActionTarget::Node(own) | ActionTarget::ResourceOn(_, own) if own == node);
        match self {
            Self::Move { to: own, .. }
            | Self::Fence(own, _)
            | Self::Ban { node: own, .. }
            | Self::Vacate { node: own, .. }
            | Self::Drbd { node: own, .. }
            | Self::Stack(StackTask::Stop(own)) => own == node,
            Self::Standby(nodes, _) => nodes.contains(node),
            Self::Stack(StackTask::Start(nodes)) => nodes.is_empty() || nodes.contains(node),
            Self::Stack(StackTask::StopAll(_) | StackTask::Survive(_)) | Self::Resolve { .. } => true,
            Self::Maintenance(targets, _) | Self::Cleanup(targets) => targets.iter().any(is_node),
            Self::Refresh(target) => is_node(target),
            _ => false,
        }
    }

    pub fn is_edit(&self) -> bool {
        matches!(self, Self::Edit(_))
    }

    /// The patches of an edit; `None`: it is another action, or they are not prepared yet.
    pub fn prepared_edit(&self) -> Option<&PreparedEdit> {
        if let Self::Edit(edit) = self { edit.prepared.as_deref().ok() } else { None }
    }

    /// Whether it is `cluster start` or `cluster survive`.
    pub fn starts_stack(&self) -> bool {
        matches!(self, Self::Stack(StackTask::Start(_) | StackTask::Survive(_)))
    }

    /// Whether the target is the whole cluster.
    pub fn is_about_the_whole_cluster(&self) -> bool {
        matches!(self, Self::Maintenance(targets, _) | Self::Cleanup(targets) if targets.contains(&ActionTarget::Cluster))
            || self.is_of_stack()
    }

    /// Whether it lets the cluster manage something again.
    pub fn resumes(&self) -> bool {
        matches!(self, Self::Maintenance(_, Switch::Off) | Self::Manage(_, Switch::On))
    }

    pub fn is_of_stack(&self) -> bool {
        matches!(self, Self::Stack(_))
    }

    pub fn stops_cluster(&self) -> bool {
        matches!(self, Self::Stack(StackTask::StopAll(_)))
    }

    /// The nodes that lose all their resources.
    pub fn emptied(&self) -> &[NodeName] {
        match self {
            Self::Fence(node, FenceAction::Reboot | FenceAction::Off | FenceAction::Confirm) => {
                core::slice::from_ref(node)
            }
            Self::Standby(nodes, Switch::On) => nodes,
            Self::Stack(StackTask::Stop(node)) => core::slice::from_ref(node),
            _ => &[],
        }
    }

    /// The node that is no member afterwards.
    pub fn leaving(&self) -> &[NodeName] {
        let node = if let Self::Stack(StackTask::Stop(node)) = self { Some(node) } else { self.victim() };
        node.map_or(&[], core::slice::from_ref)
    }

    /// The node to be fenced, or whose data are to be discarded. Scripts must name it a second time.
    pub fn victim(&self) -> Option<&NodeName> {
        match self {
            Self::Fence(node, FenceAction::Reboot | FenceAction::Off | FenceAction::Confirm) => Some(node),
            Self::Drbd { node, task: DrbdTask::Invalidate, .. } => Some(node),
            _ => None,
        }
    }
}
