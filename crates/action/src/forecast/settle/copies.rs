//! What DRBD and its agent do with the copies that a transition starts and promotes.
//!
//! The agent sets a promotion score at the end of its start, and again at each monitor. The state of a copy that runs is in the
//! model; that of a stopped copy is only on its disk.

use std::collections::{BTreeMap, BTreeSet};

use super::{OldCopy, WaitingCopy};
use crate::model::cluster::drbd::stranded::is_fenced_by_drbd;
use crate::model::tools::drbd::generations::Relation;
use crate::model::tools::outage::stored::{DrbdFile, StoredCopy, StoredState};
use crate::model::{DrbdName, NodeName, ReplicaSet, ResourceId, Task, VolumeCopy};
use crate::situation::Situation;

/// The agent's default for `adjust_master_score`.
const DEFAULT_SCORES: &str = "0 10 1000 10000";

/// The state of a copy once it has met the other running ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CopyStanding {
    /// It has no access to UpToDate data, or no quorum.
    Unusable,
    /// The target of a resync.
    CatchingUp,
    /// UpToDate, while another copy is not connected.
    Alone,
    Complete,
}

impl CopyStanding {
    /// The promotion score, by the agent's parameter `adjust_master_score`. For 0 the agent removes the score.
    pub(super) fn score(self, parameter: Option<&str>) -> &str {
        let position = match self {
            Self::Unusable => return "-INFINITY",
            Self::CatchingUp => 1,
            Self::Alone => 2,
            Self::Complete => 3,
        };
        let mut scores = parameter.into_iter().chain([DEFAULT_SCORES]);
        let score =
            scores.find_map(|all| all.split_whitespace().nth(position).filter(|one| one.parse::<u32>().is_ok()));
        score.filter(|score| *score != "0").unwrap_or("-INFINITY")
    }
}

/// The copies of one DRBD resource after a transition.
pub(super) struct Copies<'a> {
    pub(super) name: &'a DrbdName,
    pub(super) primitive: &'a ResourceId,
    /// The nodes on which the agent runs after the transition.
    pub(super) running: BTreeSet<&'a NodeName>,
    pub(super) disks: Option<&'a BTreeMap<NodeName, StoredState>>,
    pub(super) situation: Situation<'a>,
}

impl<'a> Copies<'a> {
    /// Whether the agent does not run on a node now.
    pub(super) fn is_new(&self, node: &NodeName) -> bool {
        !self.situation.primitives().any(|part| part.id == *self.primitive && part.on.contains(node))
    }

    /// Whether a copy runs, and is UpToDate now.
    pub(super) fn is_good(&self, node: &NodeName) -> bool {
        let mut copies = self.replica().into_iter().flat_map(|replica| replica.copies_on(node)).peekable();
        copies.peek().is_some() && copies.all(VolumeCopy::is_good)
    }

    /// Whether each write reaches a copy now.
    pub(super) fn is_current(&self, node: &NodeName) -> bool {
        self.replica().is_some_and(|replica| replica.roles.contains_key(node) && !replica.may_be_old(node))
    }

    pub(super) fn is_resync_target(&self, node: &NodeName) -> bool {
        self.replica().is_some_and(|replica| replica.resyncs().any(|resync| resync.target == *node))
    }

    /// `None`: unknown.
    pub(super) fn standing(&self, node: &NodeName) -> Option<CopyStanding> {
        let peers: Vec<_> = self.running.iter().copied().filter(|peer| self.reaches(node, peer)).collect();
        // Only a peer that joins can change what a copy reports about its quorum.
        let lacks_quorum =
            !self.situation.cluster.volumes_without_quorum(self.name, node, self.situation.now).is_empty();
        if lacks_quorum && !peers.iter().any(|peer| self.is_new(peer)) {
            return Some(CopyStanding::Unusable);
        }
        let absent = self.absent_for(node);
        let source = peers.iter().copied().find(|peer| self.is_behind(node, peer));

        let newest = source.unwrap_or(node);
        if !self.is_good(node) && !peers.iter().any(|peer| self.is_good(peer)) && !self.is_usable(newest, &absent)? {
            return Some(CopyStanding::Unusable);
        }
        Some(match source {
            Some(_) => CopyStanding::CatchingUp,
            None if absent.is_empty() => CopyStanding::Complete,
            None => CopyStanding::Alone,
        })
    }

    pub(super) fn waiting(&self, node: &NodeName) -> Option<WaitingCopy> {
        let awaited: Vec<_> = self.absent_for(node).into_iter().cloned().collect();
        (!awaited.is_empty()).then(|| WaitingCopy { name: self.name.clone(), node: node.clone(), awaited })
    }

    /// The writes that are lost if the copy on a node is promoted.
    pub(super) fn old_copy(&self, node: &NodeName) -> Option<OldCopy> {
        let mut side = vec![node];
        side.extend(self.running.iter().copied().filter(|peer| self.reaches(node, peer)));
        if side.iter().any(|own| self.is_current(own)) {
            return None;
        }

        self.absent_for(node).into_iter().find_map(|other| {
            let certainties: Option<Vec<bool>> = side.iter().map(|own| self.misses_writes(own, other)).collect();
            let is_certain = certainties?.into_iter().all(|is_certain| is_certain);
            Some(OldCopy { name: self.name.clone(), node: node.clone(), newer: other.clone(), is_certain })
        })
    }

    /// The nodes with a copy to which that on a node is not connected after the transition.
    pub(super) fn absent_for(&self, node: &NodeName) -> Vec<&'a NodeName> {
        let others = self.holders().into_iter().filter(|other| *other != node);
        others.filter(|other| !(self.running.contains(other) && self.reaches(node, other))).collect()
    }

    /// Whether it is certain that a copy lacks writes of another one; `None`: it has them all.
    fn misses_writes(&self, node: &NodeName, other: &NodeName) -> Option<bool> {
        if self.replica().is_some_and(|replica| replica.sends_writes(other, node)) {
            return None;
        }
        if self.is_primary(other) {
            return Some(true);
        }

        // The generations can have been read before the copies parted.
        let is_left_behind = self.replica().is_some_and(|replica| replica.left_behind.get(node) == Some(other));
        match self.relation(node, other) {
            Relation::Behind | Relation::Diverged { .. } => Some(true),
            _ if is_left_behind => Some(false),
            Relation::Equal | Relation::AheadOf => None,
            Relation::Unrelated | Relation::Unknown => {
                let is_ahead =
                    self.disk(node).is_some_and(|own| own.has_outdated(other) || own.has_written_without(other));
                let is_guarded = self.file(node).is_some_and(|file| file.has_fencing() || file.quorum(1).is_some());
                let was_away = self.is_new(node) || self.has_started_after_loss(node, other);
                let is_marked = self.is_fenced(node) && !self.is_fenced(other);
                (is_marked || (was_away && !is_ahead && !is_guarded)).then_some(false)
            }
        }
    }

    /// Whether DRBD's fence constraint bans a copy now. That is the only sign that a copy which kept running has missed writes.
    fn is_fenced(&self, node: &NodeName) -> bool {
        let clone = self.situation.status().zip(self.situation.find(self.primitive));
        clone.is_some_and(|(status, found)| is_fenced_by_drbd(status, found.root.id(), node))
    }

    /// Whether a copy has not served since its start, and that start came after the fencing of another node.
    fn has_started_after_loss(&self, node: &NodeName, other: &NodeName) -> bool {
        let Some(status) = self.situation.status() else { return false };
        let fencings = status.fencing.iter().flatten().filter(|event| event.target == *other);
        let fenced = fencings.filter(|event| event.has_fenced()).filter_map(|event| event.completed_epoch).max();

        let own = status.operations.iter().filter(|done| done.resource == *self.primitive && done.node == *node);
        let last = own.max_by_key(|done| done.began_epoch).filter(|last| last.task == Task::Start);
        last.zip(fenced).is_some_and(|(start, fenced)| start.began_epoch > fenced)
    }

    /// Whether the newest of some copies becomes UpToDate without the others.
    fn is_usable(&self, node: &NodeName, absent: &[&NodeName]) -> Option<bool> {
        let disk = self.disk(node);
        let reported = self.replica().into_iter().flat_map(|replica| replica.copies_on(node));
        let is_known_as_bad = reported.filter(|copy| copy.self_reported).any(|copy| !copy.is_good());
        if !absent.is_empty() && (is_known_as_bad || disk.is_some_and(|disk| !disk.is_sound())) {
            return Some(false);
        }

        let Some(file) = self.file(node).filter(|_| !absent.is_empty()) else { return Some(true) };
        let all = self.holders().len();
        let has_quorum = file.quorum(all).is_none_or(|needed| all - absent.len() >= needed);
        if has_quorum && !file.has_fencing() {
            return Some(true);
        }
        disk.map(|disk| absent.iter().all(|other| disk.has_outdated(other)))
    }

    /// Whether two running copies are connected. A start connects all copies, unless they have diverged.
    fn reaches(&self, node: &NodeName, peer: &NodeName) -> bool {
        if node == peer {
            return false;
        }
        if !self.is_new(node) && !self.is_new(peer) {
            return self.replica().is_none_or(|replica| replica.are_connected(node, peer));
        }
        !matches!(self.relation(node, peer), Relation::Diverged { .. })
    }

    fn is_behind(&self, node: &NodeName, peer: &NodeName) -> bool {
        let needs_data = !self.is_good(node) && (self.is_primary(peer) || self.is_resync_target(node));
        needs_data || self.relation(node, peer) == Relation::Behind
    }

    fn is_primary(&self, node: &NodeName) -> bool {
        self.replica().is_some_and(|replica| replica.is_primary(node))
    }

    fn relation(&self, node: &NodeName, other: &NodeName) -> Relation {
        self.disk(node).zip(self.disk(other)).map_or(Relation::Unknown, |(own, other)| own.relation(other))
    }

    fn replica(&self) -> Option<&'a ReplicaSet> {
        self.situation.replica(self.name)
    }

    fn disk(&self, node: &NodeName) -> Option<&'a StoredCopy> {
        let state = self.disks?.get(node).filter(|state| state.unread(self.name).is_none())?;
        state.copies.get(self.name)
    }

    /// The configuration on a node. A user who may not read the disks still has its policies.
    fn file(&self, node: &NodeName) -> Option<DrbdFile> {
        let stored = self.disks.and_then(|disks| disks.get(node)?.files.get(self.name).cloned());
        stored.or_else(|| {
            let all = self.situation.cluster.connected_view(node)?.drbd_policies.as_ref()?;
            Some(DrbdFile { policies: all.value.get(self.name)?.clone(), ..DrbdFile::default() })
        })
    }

    /// The nodes with a copy. If neither the files nor DRBD name them all, each member that is not banned counts.
    fn holders(&self) -> BTreeSet<&'a NodeName> {
        let situation = self.situation;
        let files = self.disks.into_iter().flat_map(BTreeMap::values).filter_map(|state| state.files.get(self.name));
        let in_files = files.map(|file| file.holders.iter().collect::<BTreeSet<_>>());
        let mut known = in_files.chain(self.replica().map(ReplicaSet::holders));

        let named = known.find(|nodes| nodes.len() > 1 && nodes.iter().all(|node| situation.is_member(node)));
        named.unwrap_or_else(|| {
            let found = situation.find(self.primitive);
            let members = situation.nodes().into_iter().filter(|node| situation.is_member(node));
            members
                .filter(|node| found.iter().flat_map(|found| situation.bans(found, node)).all(|(_, of_role)| of_role))
                .collect()
        })
    }
}
