//! The nodes of the cluster in the Pacemaker status.

use crate::model::values::ids::{NodeId, NodeName, ResourceId};
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;

/// A node of the cluster. The flags are independent of each other.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Member {
    /// Its name.
    pub name: NodeName,
    /// Its Corosync node id; remote and guest nodes have none.
    pub id: Option<NodeId>,
    /// Its type.
    pub kind: NodeKind,
    /// Whether it is online.
    pub online: Option<bool>,
    /// In standby: it runs no resources.
    pub standby: Option<bool>,
    /// In standby because an operation with `on-fail=standby` failed.
    pub standby_on_fail: Option<bool>,
    /// In maintenance mode: its resources are unmanaged.
    pub maintenance: Option<bool>,
    /// In the Corosync membership, but its Pacemaker has not joined the cluster.
    pub pending: Option<bool>,
    /// UNCLEAN: it must be fenced before its resources recover on other nodes.
    pub unclean: Option<bool>,
    /// Its health, where node health is used.
    pub health: Option<Health>,
    /// Shutting down.
    pub shutdown: Option<bool>,
    /// Whether the cluster expects it to be up: not after it was stopped or fenced.
    pub expected_up: Option<bool>,
    /// The number of resource instances that run on it.
    pub resources_running: Option<u32>,
    /// Its feature set; `<3.15.1` if it reports none.
    pub feature_set: Option<Text>,
}

/// The type of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeKind {
    /// A full member, with Corosync.
    Member,
    /// A remote node: `pacemaker_remote`, no Corosync.
    Remote,
    /// A guest node (a bundle or a virtual machine), with its resource.
    Guest(ResourceId),
    /// Another type, unchanged.
    Other(Text),
}

states! {
    /// The health of a node, where node health is used.
    Health {
        /// Healthy.
        Green = "green",
        /// Impaired.
        Yellow = "yellow",
        /// Bad: resources may move away.
        Red = "red",
    }
}

states! {
    /// The state of a node in one word, with the precedence of `crm_mon`.
    NodeState {
        /// UNCLEAN, but still in the Corosync membership.
        UncleanOnline = "UNCLEAN (online)",
        /// UNCLEAN while joining the cluster.
        UncleanPending = "UNCLEAN (pending)",
        /// UNCLEAN and offline.
        UncleanOffline = "UNCLEAN (offline)",
        /// Joining the cluster, or Corosync without Pacemaker.
        Pending = "pending",
        /// In standby after a failure.
        StandbyOnFail = "standby (on-fail)",
        /// In standby.
        Standby = "standby",
        /// In standby and offline.
        OfflineStandby = "OFFLINE (standby)",
        /// In maintenance.
        Maintenance = "maintenance",
        /// In maintenance and offline.
        OfflineMaintenance = "OFFLINE (maintenance)",
        /// Online.
        Online = "online",
        /// Offline: shut down or fenced.
        Offline = "OFFLINE",
        /// Missing in the status.
        Unknown = "unknown",
    }
}

impl NodeState {
    /// Whether the node is part of the cluster now.
    pub fn is_up(self) -> bool {
        matches!(self, Self::Online | Self::Standby | Self::StandbyOnFail | Self::Maintenance)
    }

    /// The state after the word "is": `in standby`, `OFFLINE`.
    pub fn phrase(self) -> String {
        let is_mode = matches!(self, Self::Standby | Self::StandbyOnFail | Self::Maintenance);
        format!("{}{}", if is_mode { "in " } else { "" }, self.word())
    }

    /// Whether the node must be fenced.
    pub fn is_unclean(self) -> bool {
        matches!(self, Self::UncleanOnline | Self::UncleanPending | Self::UncleanOffline)
    }

    /// Whether the node has left the cluster: shut down, fenced or lost.
    pub fn is_gone(self) -> bool {
        self.is_unclean() || matches!(self, Self::Offline | Self::OfflineStandby | Self::OfflineMaintenance)
    }
}

impl Member {
    /// A node of which only the name is known.
    pub fn named(name: &str) -> Self {
        Self {
            name: NodeName::new(name),
            id: None,
            kind: NodeKind::Member,
            online: None,
            standby: None,
            standby_on_fail: None,
            maintenance: None,
            pending: None,
            unclean: None,
            health: None,
            shutdown: None,
            expected_up: None,
            resources_running: None,
            feature_set: None,
        }
    }

    /// Whether it runs Corosync itself, unlike a Remote or guest node.
    pub fn is_cluster_node(&self) -> bool {
        matches!(self.kind, NodeKind::Member | NodeKind::Other(_))
    }

    /// Its state in one word.
    pub fn state(&self) -> NodeState {
        let is_set = |flag: Option<bool>| flag == Some(true);
        let Some(online) = self.online else { return NodeState::Unknown };
        let either = |up: NodeState, gone: NodeState| if online { up } else { gone };
        let gone = if is_set(self.pending) { NodeState::UncleanPending } else { NodeState::UncleanOffline };
        let precedence = [
            (self.unclean, either(NodeState::UncleanOnline, gone)),
            (self.pending, NodeState::Pending),
            (self.standby_on_fail.filter(|_| online), NodeState::StandbyOnFail),
            (self.standby, either(NodeState::Standby, NodeState::OfflineStandby)),
            (self.maintenance, either(NodeState::Maintenance, NodeState::OfflineMaintenance)),
        ];
        let first = precedence.into_iter().find(|(flag, _)| is_set(*flag));
        first.map_or(either(NodeState::Online, NodeState::Offline), |(_, state)| state)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn states_have_the_precedence_of_crm_mon() {
        let (yes, no) = (Some(true), Some(false));
        let up = Member { online: yes, ..Member::named("a") };
        let gone = Member { online: no, ..up.clone() };
        for (member, state) in [
            (up.clone(), NodeState::Online),
            (Member { online: None, ..up.clone() }, NodeState::Unknown),
            (gone.clone(), NodeState::Offline),
            (Member { unclean: yes, standby: yes, ..up.clone() }, NodeState::UncleanOnline),
            (Member { unclean: yes, ..gone.clone() }, NodeState::UncleanOffline),
            (Member { pending: yes, standby: yes, ..up.clone() }, NodeState::Pending),
            (Member { standby_on_fail: yes, standby: yes, ..up.clone() }, NodeState::StandbyOnFail),
            (Member { standby: yes, ..gone }, NodeState::OfflineStandby),
            (Member { maintenance: yes, ..up }, NodeState::Maintenance),
        ] {
            assert_eq!(member.state(), state, "{member:?}");
        }
    }
}
