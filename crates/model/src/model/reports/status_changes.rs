//! What the status of a node says about the subjects of its other feeds, and when that has changed.

use std::collections::BTreeMap;

use crate::model::reports::connection::Feed;
use crate::model::reports::view::View;
use crate::model::tools::corosync::QuorumStatus;
use crate::model::tools::drbd::replication::DrbdRole;
use crate::model::tools::pacemaker::member::Member;
use crate::model::tools::pacemaker::resource::Role;
use crate::model::tools::pacemaker::status::{Dc, PacemakerStatus};
use crate::model::values::ids::NodeId;
use crate::wire::Stamp;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MemberPresence {
    Online,
    Lost,
    /// Its Pacemaker does not run, and its Corosync may.
    Offline,
}

/// What a status says about the subjects of Corosync.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ClaimedMembers {
    presence: BTreeMap<NodeId, MemberPresence>,
    has_quorum: Option<bool>,
}

/// What a status says about the DRBD resources of one node, while none changes its role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct ClaimedRoles {
    running: usize,
    promoted: usize,
}

/// What the status of a node says about the subjects of the other feeds, and when that has changed. The first status is no change.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(in crate::model) struct StatusChanges {
    pub(crate) members: Option<ClaimedMembers>,
    pub(crate) members_at: Option<Stamp>,
    roles: Option<ClaimedRoles>,
    roles_at: Option<Stamp>,
}

impl ClaimedMembers {
    fn of(status: &PacemakerStatus) -> Self {
        let members = status.members.iter().filter(|member| member.is_cluster_node());
        Self {
            presence: members.filter_map(|member| Some((member.id?, MemberPresence::of(member)))).collect(),
            has_quorum: if let Dc::Node { with_quorum, .. } = status.dc { with_quorum } else { None },
        }
    }

    fn refute(&self, votes: &QuorumStatus) -> bool {
        let is_refuted = |(id, presence): (&NodeId, &MemberPresence)| {
            let is_listed = votes.members.iter().any(|voter| voter.id == *id);
            *presence == if is_listed { MemberPresence::Lost } else { MemberPresence::Online }
        };
        self.has_quorum.zip(votes.quorate).is_some_and(|(own, other)| own != other)
            || (!votes.members.is_empty() && self.presence.iter().any(is_refuted))
    }
}

impl MemberPresence {
    fn of(member: &Member) -> Self {
        match (member.online, member.unclean) {
            (Some(true), _) => Self::Online,
            (_, Some(true)) if member.pending != Some(true) => Self::Lost,
            _ => Self::Offline,
        }
    }
}

impl View {
    pub(in crate::model) fn note_status_changes(&mut self, at: Stamp) {
        let (members, roles) = (self.status().map(|status| ClaimedMembers::of(status)), self.claimed_roles());
        let changes = &mut self.changes;
        if members != changes.members && core::mem::replace(&mut changes.members, members).is_some() {
            changes.members_at = Some(at);
        }
        if roles.is_some() && roles != changes.roles && core::mem::replace(&mut changes.roles, roles).is_some() {
            changes.roles_at = Some(at);
        }
    }

    fn claimed_roles(&self) -> Option<ClaimedRoles> {
        let (status, name) = (self.status()?, self.name()?);
        let mut roles = ClaimedRoles { running: 0, promoted: 0 };
        for part in status.primitives().filter(|part| part.on.contains(name) && part.is_drbd()) {
            if part.role.is_moving() {
                return None;
            }
            roles.running += 1;
            roles.promoted += usize::from(part.role == Role::Promoted);
        }
        Some(roles)
    }

    pub(crate) fn is_after_answer(&self, report: Stamp, feed: Feed) -> bool {
        self.answers.arrived.get(&feed).is_some_and(|answer| *answer < report)
    }

    fn has_mismatched_members(&self) -> bool {
        self.changes.members.as_ref().zip(self.quorum.as_ref()).is_some_and(|(own, votes)| own.refute(&votes.value))
    }

    /// Since when its votes are known to be old.
    pub(crate) fn votes_refuted_since(&self) -> Option<Stamp> {
        self.changes.members_at.filter(|at| self.is_after_answer(*at, Feed::Corosync) && self.has_mismatched_members())
    }

    pub(crate) fn status_contradicted_since(&self) -> Option<Stamp> {
        let changed = self.quorum.as_ref()?.since;
        (self.is_after_answer(changed, Feed::Pacemaker) && self.has_mismatched_members()).then_some(changed)
    }

    pub(crate) fn roles_contradicted_since(&self) -> Option<Stamp> {
        let (claimed, resources) = (self.changes.roles?, &self.drbd.as_ref()?.value.resources);
        let primaries = resources.values().filter(|resource| resource.role == Some(DrbdRole::Primary)).count();
        // A node can also have DRBD resources that the cluster does not manage.
        let differs =
            primaries < claimed.promoted || (primaries > claimed.promoted && resources.len() <= claimed.running);
        self.changes.roles_at.filter(|at| differs && self.is_after_answer(*at, Feed::Drbd))
    }
}
