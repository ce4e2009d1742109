//! The claims behind an answer. Its outlook follows from them.

use std::collections::BTreeMap;

use super::{Answer, AnswerReason, Question, ResourceOutcome};
use crate::model::claim::ClaimCondition::{Copies, Equipment, Failover, Nodes, Services};
use crate::model::claim::Verdict;
use crate::model::claim::{Claim, ClaimCondition, ClaimEvidence, ClaimKind, ClaimStanding, ClaimWord, WritePause};
use crate::model::{ResourceId, Takeover, Takeovers};
use crate::situation::Situation;
use crate::situation::gaps::{ClusterGaps, GapKind};

/// The reasons of an answer while they are collected. Each is evidence for a condition.
#[derive(Debug, Default)]
pub(super) struct Grounds {
    pub(super) reasons: Vec<AnswerReason>,
    pub(super) evidence: Vec<ClaimEvidence>,
}

impl Grounds {
    pub(super) fn of(condition: ClaimCondition, reasons: Vec<AnswerReason>) -> Self {
        let mut grounds = Self::default();
        grounds.add(condition, reasons);
        grounds
    }

    pub(super) fn add(&mut self, condition: ClaimCondition, reasons: impl IntoIterator<Item = AnswerReason>) {
        for reason in reasons {
            self.evidence.push(condition.is(reason.level.standing(), reason.description.clone()));
            self.reasons.push(reason);
        }
    }

    pub(super) fn append(&mut self, other: Self) {
        self.reasons.extend(other.reasons);
        self.evidence.extend(other.evidence);
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnswerClaims {
    question: Question,
    pub(super) evidence: Vec<ClaimEvidence>,
    /// What becomes of each service, if the question is about lost nodes.
    pub(super) takeovers: Takeovers,
    /// What the databases show, for each service that is one or depends on one.
    pub(super) data: BTreeMap<ResourceId, Vec<ClaimEvidence>>,
    /// The pause of writes, for each service that needs one of its volumes.
    pub(super) pauses: BTreeMap<ResourceId, WritePause>,
}

impl AnswerClaims {
    /// Without evidence.
    pub fn none(question: &Question) -> Self {
        Self {
            question: question.clone(),
            evidence: Vec::new(),
            takeovers: Takeovers::new(),
            data: BTreeMap::new(),
            pauses: BTreeMap::new(),
        }
    }

    /// The claim of the whole answer. A person who reboots a node tolerates the present gaps, so they are only named.
    pub fn whole(&self, situation: Situation<'_>) -> Claim {
        let Question::Reboot(node) = &self.question else {
            return Claim::of(ClaimKind::Recovery, self.evidence.clone());
        };
        let mut gaps = ClusterGaps::of(situation);
        gaps.gaps
            .retain(|gap| !(gap.is_due_to_standby(node, situation) || (gap.is_minor && gap.kind == GapKind::Failure)));
        let of_gaps = gaps.evidence().into_iter();
        let of_gaps =
            of_gaps.filter(|own| own.standing != ClaimStanding::Shown || [Nodes, Failover].contains(&own.condition));
        Claim::of(ClaimKind::Reboot, self.evidence.iter().cloned().chain(of_gaps).collect())
    }

    /// The claim for a service that the scheduler starts again.
    pub fn recovery_of(&self, service: &ResourceId) -> Claim {
        if let Some(takeover) = self.takeovers.get(service) {
            return takeover.claim();
        }
        let shared = self.evidence.iter().filter(|own| ![Services, Copies, Nodes].contains(&own.condition));
        let mut evidence: Vec<ClaimEvidence> =
            shared.filter(|own| own.standing != ClaimStanding::Doubted).cloned().collect();
        evidence.push(Services.shown("the scheduler starts it"));
        evidence.extend(self.data_of(service));
        Claim::of(ClaimKind::Takeover, evidence)
    }

    /// That claim as a clause.
    pub fn recovery_statement(&self, service: &ResourceId, word: ClaimWord<'_>) -> String {
        match self.takeovers.get(service) {
            Some(Takeover::On(next)) => next.statement(word),
            _ => self.recovery_of(service).statement(word),
        }
    }

    /// The claim for a service that the scheduler leaves where it serves.
    pub fn stay_of(&self, service: &ResourceId) -> Claim {
        let mut evidence = vec![Services.shown("the scheduler does not stop it")];
        evidence.extend(self.data_of(service));
        evidence.extend(self.pauses.get(service).cloned().map(WritePause::evidence));
        Claim::of(ClaimKind::NoInterruption, evidence)
    }

    /// The services that stay where they are, and are certain to wait for the fencing.
    pub fn paused_services<'a>(&self, answer: &'a Answer) -> Vec<&'a ResourceId> {
        let mut paused = Vec::new();
        for service in &answer.services {
            let stays = service.fate == ResourceOutcome::Unchanged && !service.now.is_empty();
            if stays && self.pauses.get(&service.id).is_some_and(|pause| pause.is_certain) {
                paused.push(&service.id);
            }
        }
        paused
    }

    pub(super) fn data_of(&self, service: &ResourceId) -> Vec<ClaimEvidence> {
        self.data
            .get(service)
            .cloned()
            .unwrap_or_else(|| vec![Copies.shown("it needs no database that replicates itself")])
    }

    /// The evidence for a fault after which all nodes are still members.
    pub(super) fn without_lost_node() -> [ClaimEvidence; 3] {
        [ClaimCondition::Fencing, ClaimCondition::Quorum, Copies].map(|condition| condition.shown("no node is lost"))
    }

    pub(super) fn without_new_node() -> ClaimEvidence {
        Equipment.shown("no service starts on another node")
    }

    pub(super) fn outlook(&self) -> Verdict {
        let worst = self.evidence.iter().map(|evidence| evidence.standing).max();
        worst.map_or(Verdict::Unknown, ClaimStanding::verdict)
    }
}
