//! Whether a copy that cannot be read may be newer than the newest one at hand.
//!
//! Even the last Primary cannot know whether another node took over. So a copy is current only by proof.

use super::lineup::Lineup;
use super::volume::StartingVolume;
use super::votes::OwnQuorum;
use super::{PlanDraft, RemarkLevel, list};
use crate::model::tools::outage::stored::StoredCopy;
use crate::model::tools::outage::survival::CopyAge;
use crate::model::{DiskState, DrbdRole, NodeName, fix, own};
use crate::situation::remark::RemarkMessage;

/// What is known about the newest copy at hand.
pub(super) struct AgeVerdict<'a> {
    pub(super) age: CopyAge,
    evidence: &'static str,
    node: &'a NodeName,
    copy: &'a StoredCopy,
}

impl<'a> StartingVolume<'a> {
    /// `None`: there is nothing to judge, because all copies were read, none is usable, or one is in use.
    pub(super) fn age(&self, lineup: &Lineup<'_>) -> Option<AgeVerdict<'a>> {
        let node = self.keeper(&self.holders()).filter(|_| !self.unseen.is_empty() && self.user.is_none())?;
        let copy = *self.copies.get(node)?;
        let is_excluded = !self.managed.is_held() && !self.newest.iter().any(|node| self.managed.allows(node));
        let (age, evidence) = if lineup.taken_elsewhere.contains(self.name) {
            (CopyAge::Old, "`cluster survive` has taken another copy since")
        } else if let Some(age) = self.accepted_age(lineup).filter(|age| *age != CopyAge::Current) {
            (age, "only an earlier `cluster survive` has declared it the newest")
        } else if self.has_each_write_by_quorum(lineup, node) {
            (CopyAge::Current, "by DRBD's quorum, each write has reached a node that is here")
        } else if copy.has_disk(&DiskState::Outdated) {
            (CopyAge::Old, "it is marked as Outdated")
        } else if is_excluded {
            (CopyAge::Old, "DRBD's fence handler has excluded it")
        } else if self.may_have_been_overtaken(copy) {
            (CopyAge::PossiblyOld, "another copy is Inconsistent, and may have been in use since")
        } else if self.has_outdated_the_unseen() {
            (CopyAge::Current, "it has marked each other copy as Outdated")
        } else if self.was_ahead_at_stop(lineup, node, copy) {
            (CopyAge::Current, "it was in use without the other copies until `cluster stop`")
        } else {
            (CopyAge::PossiblyOld, doubt(lineup, copy))
        };
        Some(AgeVerdict { age, evidence, node, copy })
    }

    /// The age with which an earlier `cluster survive` has taken this copy. Forcing a copy erases the evidence on its disk.
    pub(super) fn accepted_age(&self, lineup: &Lineup<'_>) -> Option<CopyAge> {
        let is_taken = self.managed.is_forced() && self.newest.iter().any(|node| self.managed.allows(node));
        let recorded = lineup.cib().survival.as_ref().and_then(|survival| survival.copies.get(self.name));
        if is_taken {
            recorded.copied().or(Some(CopyAge::PossiblyOld))
        } else {
            recorded.copied().filter(|_| self.managed.is_held())
        }
    }

    /// Whether the copies that are not at hand were too few to take a write by themselves.
    fn has_each_write_by_quorum(&self, lineup: &Lineup<'_>, node: &NodeName) -> bool {
        let is_recorded =
            lineup.cib().survival.as_ref().is_some_and(|survival| survival.without_quorum.contains(self.name));
        let is_overridden = is_recorded || self.hosts.keys().any(|host| self.is_suspended_on(host));
        // Only with protocol C has an acknowledged write reached the disks of the quorum.
        let mut policies =
            self.hosts.values().filter_map(|host| host.view.drbd_policies.as_ref()?.value.get(self.name));
        let is_asynchronous = policies.any(|own| own.weak_protocol().is_some());
        let Some(file) = self.file(node).filter(|_| !is_overridden && !is_asynchronous) else { return false };
        let all = file.holders.len().max(self.holders().len());
        let complete = self.copies.values().filter(|copy| !copy.has_disk(&DiskState::Inconsistent)).count();
        // Absent copies leave the voters if all of them count as Outdated. A fence handler marks a copy without its knowledge,
        // but only while Pacemaker has quorum without that node.
        let sound = self.copies.values().filter(|copy| copy.is_sound()).count();
        let is_majority = 2 * sound > lineup.size() && !lineup.cib().ignores_quorum;
        let has_lasting_voter = if file.has_fencing() { is_majority } else { sound > 0 };
        // Two halves would each count as current, and could survive one after the other without a warning.
        let voters = if has_lasting_voter && 2 * complete > all { complete } else { 0 };
        // A diskless node keeps the quorum of copies that are one too few, whatever the minimum redundancy is.
        let tiebreaker = usize::from(!file.diskless.is_empty());
        let is_redundant = tiebreaker == 0 && all - complete < file.redundancy(1);
        is_redundant || file.quorum(all).is_some_and(|needed| all - voters + tiebreaker < needed)
    }

    /// Whether a copy that is Inconsistent now may have outlived this one. It could then have resynced the absent copies, so that
    /// what this copy has noted about them proves nothing.
    fn may_have_been_overtaken(&self, copy: &StoredCopy) -> bool {
        self.copies.iter().any(|(peer, other)| other.has_disk(&DiskState::Inconsistent) && !copy.has_outdated(peer))
    }

    fn has_outdated_the_unseen(&self) -> bool {
        let mut newest = self.newest.iter().filter_map(|node| self.copies.get(node)).filter(|copy| copy.is_sound());
        newest.all(|copy| self.unseen.iter().all(|peer| copy.has_outdated(peer)))
    }

    /// Whether hatui has stopped the cluster with this copy ahead, and the other nodes cannot have started without it.
    fn was_ahead_at_stop(&self, lineup: &Lineup<'_>, node: &NodeName, copy: &StoredCopy) -> bool {
        let is_ahead = self.unseen.iter().all(|peer| copy.has_written_without(peer));
        // The mark in the CIB of another node proves nothing about a node that had left before the stop.
        let own_cib = lineup.nodes.get(node).and_then(|member| member.stored.cib.as_ref());
        let took_part = own_cib.is_some_and(|cib| cib.stop.is_marked);
        is_ahead && took_part && was_stopped(lineup, copy) && lineup.quorum_of(lineup.absent.len()) == OwnQuorum::No
    }

    /// Says what is known about the copy, and what can be lost.
    pub(super) fn report_age(&self, draft: &mut PlanDraft<'_>, verdict: &AgeVerdict<'_>) {
        let others = list(&self.unseen);
        let state = self.age_text(verdict);
        let loss = match verdict.age {
            CopyAge::Current => {
                return draft.note(format!("{state}. If someone has forced another copy since, its writes are lost"));
            }
            CopyAge::PossiblyOld => format!("anything that {others} may have written"),
            CopyAge::Old => format!("all that {others} has written"),
        };
        // With several peers, the last connection need not be that to the Primary.
        let has_one_peer =
            self.holders().len() == 2 && self.file(verdict.node).is_none_or(|file| file.diskless.is_empty());
        let since = match verdict.copy.replicated_until {
            Some(at) if has_one_peer => format!("about {}", at.utc()),
            _ => "their last connection (time unknown)".to_owned(),
        };
        let fix = fix![format!("to lose nothing, repair {others}, then: "), own!["cluster", "start"]];
        draft.remark(RemarkLevel::Raise, RemarkMessage::lost_data(format!("{state}. Lost: {loss} since {since}")), fix);
    }

    pub(super) fn age_text(&self, verdict: &AgeVerdict<'_>) -> String {
        format!("the copy of {} on {} is {}: {}", self.name, verdict.node, verdict.age.description(), verdict.evidence)
    }
}

fn had_role(copy: &StoredCopy, role: &DrbdRole) -> bool {
    copy.all().all(|set| set.last_role.as_ref() == Some(role))
}

fn was_stopped(lineup: &Lineup<'_>, copy: &StoredCopy) -> bool {
    let marks = lineup.cib().stop;
    marks.stops_all && marks.is_marked && had_role(copy, &DrbdRole::Secondary)
}

fn doubt(lineup: &Lineup<'_>, copy: &StoredCopy) -> &'static str {
    if was_stopped(lineup, copy) {
        "the cluster was stopped, but another node may have run since"
    } else if had_role(copy, &DrbdRole::Primary) {
        "it was Primary, but another node may have taken over"
    } else if had_role(copy, &DrbdRole::Secondary) {
        "it was Secondary, and another node may have run longer"
    } else {
        "another node may have run longer"
    }
}
