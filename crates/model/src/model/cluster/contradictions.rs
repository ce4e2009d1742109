//! What one tool reports wakes the tools whose last answer it contradicts.
//!
//! A watcher that runs as root has triggers of its own, and is woken only if they have failed. Under sudo it has none.

use std::collections::BTreeMap;

use super::Cluster;
use crate::model::{Dc, DrbdRole, Feed, Freshness, Member, NodeId, PacemakerStatus, QuorumStatus, Role, View};
use crate::wire::{NodeKey, Stamp};

/// A feed whose last answer is older than a report that does not fit it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contradiction {
    pub node: NodeKey,
    pub feed: Feed,
    /// When that report has arrived.
    pub since: Stamp,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum MemberPresence {
    Online,
    Lost,
    /// Its Pacemaker does not run, and its Corosync may.
    Offline,
}

/// What a status says about the subjects of Corosync.
#[derive(Debug, Clone, PartialEq, Eq)]
struct ClaimedMembers {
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
    members: Option<ClaimedMembers>,
    members_at: Option<Stamp>,
    roles: Option<ClaimedRoles>,
    roles_at: Option<Stamp>,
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

    fn is_after_answer(&self, report: Stamp, feed: Feed) -> bool {
        self.answers.arrived.get(&feed).is_some_and(|answer| *answer < report)
    }

    fn has_mismatched_members(&self) -> bool {
        self.changes.members.as_ref().zip(self.quorum.as_ref()).is_some_and(|(own, votes)| own.refute(&votes.value))
    }

    /// Since when its votes are known to be old.
    fn votes_refuted_since(&self) -> Option<Stamp> {
        self.changes.members_at.filter(|at| self.is_after_answer(*at, Feed::Corosync) && self.has_mismatched_members())
    }

    fn status_contradicted_since(&self) -> Option<Stamp> {
        let changed = self.quorum.as_ref()?.since;
        (self.is_after_answer(changed, Feed::Pacemaker) && self.has_mismatched_members()).then_some(changed)
    }

    fn roles_contradicted_since(&self) -> Option<Stamp> {
        let (claimed, resources) = (self.changes.roles?, &self.drbd.as_ref()?.value.resources);
        let primaries = resources.values().filter(|resource| resource.role == Some(DrbdRole::Primary)).count();
        // A node can also have DRBD resources that the cluster does not manage.
        let differs =
            primaries < claimed.promoted || (primaries > claimed.promoted && resources.len() <= claimed.running);
        self.changes.roles_at.filter(|at| differs && self.is_after_answer(*at, Feed::Drbd))
    }
}

impl Cluster {
    pub fn contradictions(&self, now: Stamp) -> Vec<Contradiction> {
        let mut all = Vec::new();
        for (node, view) in &self.views {
            for (feed, since) in [
                (Feed::Corosync, view.votes_refuted_since().max(self.votes_doubted_since(view))),
                (Feed::Pacemaker, view.status_contradicted_since().max(self.overtaken_since(node, view, now))),
                (Feed::Drbd, view.roles_contradicted_since()),
            ] {
                all.extend(since.map(|since| Contradiction { node: node.clone(), feed, since }));
            }
        }
        all
    }

    /// Marks each status that is older than the one shown, and differs. A node that follows another DC has its own line of states.
    pub(super) fn note_overtaken_statuses(&mut self) {
        let Some((newest, looked)) = self.source().and_then(|source| source.status().cloned().zip(source.looked))
        else {
            return;
        };
        for view in self.views.values_mut().filter(|view| view.status_confirmed_at() < Some(looked)) {
            if view.status().is_some_and(|own| own.dc.name() == newest.dc.name() && *own != newest) {
                view.answers.overtaken.get_or_insert(looked);
            }
        }
    }

    /// Since when a status that counts has been overtaken: that of the source at once, and the DC's when it has had its time.
    fn overtaken_since(&self, node: &NodeKey, view: &View, now: Stamp) -> Option<Stamp> {
        let since = view.answers.overtaken?;
        let is_source = self.state.source.as_ref().is_some_and(|(source, _)| source == node);
        let is_dc = view.name().is_some() && view.status()?.dc.name() == view.name();
        (is_source || (is_dc && now.since(since) >= Freshness::LATE)).then_some(since)
    }

    /// The last sign of another membership, for a watcher that cannot notice one.
    fn votes_doubted_since(&self, view: &View) -> Option<Stamp> {
        let votes = &view.quorum.as_ref().filter(|_| view.answers.lacks_triggers)?.value;
        let lists =
            |one: &QuorumStatus, other: &QuorumStatus| one.members.iter().any(|voter| Some(voter.id) == other.local);
        let others = self.views.values().filter_map(|other| other.quorum.as_ref());
        let of_rings = others
            .filter(|other| {
                other.value.ring != votes.ring && (lists(votes, &other.value) || lists(&other.value, votes))
            })
            .map(|other| other.since);
        let header =
            view.cib.as_ref().filter(|cib| cib.value.have_quorum.is_some_and(|own| Some(own) != votes.quorate));
        let signs = of_rings.chain(view.changes.members_at).chain(header.map(|cib| cib.since));
        signs.max().filter(|at| view.is_after_answer(*at, Feed::Corosync))
    }

    /// Whether Pacemaker has reported other members than the votes that are shown, and Corosync has not answered since.
    pub fn has_refuted_votes(&self) -> bool {
        let Some(shown) = &self.state.quorum else { return false };
        let is_shown = |view: &&View| view.quorum.as_ref().is_some_and(|votes| votes.value.ring == shown.ring);
        let confirmed =
            self.views.values().filter(is_shown).filter_map(|view| view.answers.arrived.get(&Feed::Corosync)).max();
        let refuted = self.views.values().filter(is_shown).filter_map(View::votes_refuted_since).max();
        refuted > confirmed.copied()
    }
}
