//! Makes an answer and its claims from a simulation, the votes and the copies.

use std::collections::BTreeSet;

use super::super::preview::Preview;
use super::super::preview::drbd_risks::promotions;
use super::super::settle::{FIND_LOOP, Forecast, ForecastInputs};
use super::claims::{AnswerClaims, Grounds};
use super::guests::{on_hosts, with_guests};
use super::outcome::{outcome, placements_after, serving};
use super::reasons::{
    already_down, blocked, devices_down, fencing, fewer_instances, unhandled_failure, unmonitored_remote,
    without_scheduler,
};
use super::takeover::{self, SimulatedLoss};
use super::{Answer, AnswerReason, Question, ResourceOutcome, ServiceOutcome, Votes, data};
use crate::model::claim::ClaimCondition::{Copies, Fencing, Services};
use crate::model::claim::Verdict;
use crate::model::claim::{ClaimCondition, ClaimEvidence, ClaimStanding};
use crate::model::tools::drbd::openers::Openers;
use crate::model::{Item, NodeName, Placement, PreviewOutput, ResourceId, Simulation, Skeleton, Takeover};
use crate::observe::OpenEnd;
use crate::situation::Situation;
use crate::situation::headline::WorstFirst;
use crate::situation::remark::{Remark, RemarkLevel};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::forecast) struct Assessment {
    pub(super) answer: Answer,
    pub(super) claims: AnswerClaims,
}

impl Assessment {
    /// Without a simulation, and without a reason yet. All services have this result.
    fn blank(question: Question, fate: &ResourceOutcome, situation: Situation<'_>) -> Self {
        let roots = situation.status().into_iter().flat_map(|status| &status.resources);
        let now = on_hosts(situation, situation.placements());
        let claims = AnswerClaims::none(&question);
        let answer = Answer {
            question,
            outlook: Verdict::Unknown,
            fences: Vec::new(),
            services: roots.map(|root| ServiceOutcome { fate: fate.clone(), ..service(root, &now) }).collect(),
            changes: Vec::new(),
            quorum: None,
            reasons: Vec::new(),
            budget: None,
            revision: None,
        };
        Self { answer, claims }
    }

    /// The answer for a link, from the votes alone.
    pub(super) fn of_link(question: Question, situation: Situation<'_>, reasons: Vec<AnswerReason>) -> Self {
        let is_untouched = reasons.iter().all(|reason| reason.level == Verdict::Healthy);
        let mut grounds = Grounds::of(ClaimCondition::Quorum, reasons);
        if !is_untouched {
            return Self::blank(question, &ResourceOutcome::Unknown, situation).with(grounds);
        }
        grounds.evidence.extend(AnswerClaims::without_lost_node());
        grounds.evidence.extend([Services.shown("the membership stays the same"), AnswerClaims::without_new_node()]);
        Self::blank(question, &ResourceOutcome::Unchanged, situation).with(grounds)
    }

    /// The answer for a failure that the cluster does not detect.
    pub(super) fn unnoticed(
        question: Question,
        id: &ResourceId,
        reason: AnswerReason,
        situation: Situation<'_>,
    ) -> Self {
        let root = situation.find(id).map(|found| found.root.id());
        let mut own = Self::blank(question, &ResourceOutcome::Unknown, situation);
        if reason.level != Verdict::Unknown {
            for service in &mut own.answer.services {
                service.fate =
                    if Some(&service.id) == root { ResourceOutcome::Down } else { ResourceOutcome::Unchanged };
            }
        }
        own.with(Grounds::of(Services, vec![reason]))
    }

    /// The answer if there is no simulation, with the reason.
    pub(super) fn unknown(question: Question, situation: Situation<'_>, why: &str) -> Self {
        let votes = Votes::without(situation, question.lost());
        let message = format!("no simulation from the cluster: {why}");
        let mut grounds = Grounds::of(Services, vec![AnswerReason::new(Verdict::Unknown, message)]);
        grounds.append(without_scheduler(&question, &votes, situation));
        let mut own = Self::blank(question, &ResourceOutcome::Unknown, situation);
        own.answer.quorum = votes.kept.filter(|_| !own.answer.question.lost().is_empty());
        own.with(grounds)
    }

    /// The same with more reasons.
    pub(super) fn with(mut self, more: Grounds) -> Self {
        let Self { answer, claims } = &mut self;
        // The services that stay down come before the causes.
        let mut all = Grounds::default();
        all.add(Services, answer.reason_of_services());
        all.reasons.append(&mut answer.reasons);
        all.evidence.append(&mut claims.evidence);
        all.append(more);

        claims.evidence = all.evidence;
        answer.outlook = claims.outlook();
        answer.reasons = WorstFirst::new(all.reasons).into_lines();
        let mut known = BTreeSet::new();
        answer.reasons.retain(|reason| known.insert(reason.description.clone()));
        self
    }

    /// Evaluates the output of the preview program. `skeleton` stands in if it contains none.
    pub(super) fn of(
        question: Question,
        previewed: &PreviewOutput,
        skeleton: &Skeleton,
        openers: &Openers,
        situation: Situation<'_>,
    ) -> Self {
        let mut preview = Preview::of(previewed.clone());
        if preview.skeleton.resources.is_empty() {
            preview.skeleton = skeleton.clone();
        }
        let votes = Votes::without(situation, question.lost());
        let lost: &[NodeName] = if let Question::NodesDown(nodes) = &question { nodes } else { &[] };
        let inputs = ForecastInputs {
            cib: situation.cluster.whole_cib().cloned(),
            openers: openers.clone(),
            ..ForecastInputs::default()
        };
        let forecast = preview
            .simulation
            .as_ref()
            .map_or_default(|first| Forecast::of_first_round(first, lost, inputs, situation));
        let loss = SimulatedLoss {
            question: &question,
            situation,
            previewed,
            changes: preview.changes(),
            votes: &votes,
            forecast: &forecast,
        };
        let (None, Some(simulation)) = (&preview.missing, &preview.simulation) else {
            let why = preview.missing.as_deref().unwrap_or("no output from crm_simulate");
            let mut own = Self::unknown(question.clone(), situation, why);
            own.answer.revision = previewed.revision;
            let missing = [Services.is(ClaimStanding::Unknown, format!("no simulation ({why})"))];
            own.claims.takeovers = loss.judge(&mut own.answer.services, &missing, &own.claims);
            let grounds = takeover::reasons(&own.claims.takeovers, situation);
            return own.with(grounds);
        };
        let placed = situation.placements();
        let after = on_hosts(situation, placements_after(simulation, &placed, lost));
        let now = on_hosts(situation, placed);
        let changes = preview.changes().to_vec();
        let roots = situation.status().into_iter().flat_map(|status| &status.resources);
        let mut services: Vec<ServiceOutcome> = roots
            .map(|root| ServiceOutcome { fate: outcome(root, &now, &after, &changes), ..service(root, &now) })
            .collect();
        let mut claims = AnswerClaims::none(&question);
        claims.data = data::evidence_by_service(&question, &forecast, situation);
        claims.pauses = data::pauses_by_service(&forecast.lost_with(lost), situation);
        let mut basis = without_scheduler(&question, &votes, situation);
        basis.add(Services, withdraw_recoveries(simulation, &mut services));
        let unmonitored = unmonitored_remote(&question, &preview.skeleton, situation);
        basis.add(
            Services,
            unmonitored.map(|why| AnswerReason::new(Verdict::Unknown, why).help("configure a recurring monitor")),
        );
        basis.evidence.extend(situation.scheduler_doubt(question.lost()).map(|doubt| Services.not_checked(doubt)));
        let of_promotions =
            promotions(&changes, situation).into_iter().map(|(_, own)| promotion_reason(own, situation));
        let of_promotions = Grounds::of(Copies, of_promotions.collect());
        let takeovers =
            loss.judge(&mut services, &[basis.evidence.as_slice(), &of_promotions.evidence].concat(), &claims);

        // Lost data, and then a service that is down, is worse than all other reasons of its level.
        let mut grounds = Grounds::of(Copies, takeover::lost_data(&takeovers, situation).collect());
        grounds.add(Services, already_down(&question, &services, situation));
        grounds.append(basis);
        grounds.add(Fencing, fencing(&question, simulation, &votes, situation));
        grounds.add(Fencing, devices_down(&question, &services, situation));
        grounds.append(takeover::reasons(&takeovers, situation));
        let undecided = services.iter().filter(|service| service.fate == ResourceOutcome::Unknown);
        grounds.add(Services, undecided.filter_map(|service| takeover::undecided(takeovers.get(&service.id)?)));
        grounds.add(Services, fewer_instances(&services, &now, &after, &question, situation));
        grounds.add(Services, blocked(&changes, &with_guests(situation, lost)));
        grounds.append(of_promotions);
        grounds.append(loss.foreseen_reasons());
        if let Question::ResourceFails(id, node) = &question {
            grounds.add(Services, unhandled_failure(id, node, simulation));
        }
        grounds
            .reasons
            .extend(simulation.troubles.iter().map(|error| AnswerReason::new(Verdict::Healthy, error.to_string())));
        claims.takeovers = takeovers;
        grounds.evidence.extend(service_evidence(&services, &claims, situation));
        let answer = Answer {
            outlook: Verdict::Unknown,
            fences: simulation.nodes.clone(),
            services,
            quorum: votes.kept.filter(|_| !question.lost().is_empty()),
            reasons: Vec::new(),
            budget: preview.budget(situation),
            revision: previewed.revision,
            changes,
            question,
        };
        Self { answer, claims }.with(grounds)
    }
}

/// The changes of a plan that cannot run to its end do not show what starts.
fn withdraw_recoveries(simulation: &Simulation, services: &mut [ServiceOutcome]) -> Option<AnswerReason> {
    if !OpenEnd::Cyclic.ends(simulation) {
        return None;
    }
    for service in services {
        if matches!(service.fate, ResourceOutcome::Recovered(_) | ResourceOutcome::Promoted(_)) {
            service.fate = ResourceOutcome::Unknown;
        }
    }
    Some(AnswerReason::new(Verdict::Unknown, OpenEnd::Cyclic.description()).help(FIND_LOOP))
}

/// The whole answer says no more than that of any service.
fn service_evidence(
    services: &[ServiceOutcome],
    claims: &AnswerClaims,
    situation: Situation<'_>,
) -> Vec<ClaimEvidence> {
    let mut evidence = vec![Services.shown("the scheduler has a node for each service")];
    let mut equipment = Vec::new();
    for service in services.iter().filter(|service| !service.fence_device) {
        match claims.takeovers.get(&service.id) {
            Some(Takeover::On(next)) => evidence.extend(next.claim.limits().chain(next.claim.objection()).cloned()),
            _ => evidence.extend(claims.data.get(&service.id).into_iter().flatten().cloned()),
        }
        if let ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes) = &service.fate {
            for node in nodes.difference(&service.now) {
                let own = situation.cluster.equipment_evidence(node, &service.id);
                // After a failed start there, the scheduler tries another node.
                let is_refuted = own.standing == ClaimStanding::Refuted;
                equipment.push(if is_refuted {
                    ClaimEvidence { standing: ClaimStanding::Withheld, ..own }
                } else {
                    own
                });
            }
        }
    }
    if equipment.is_empty() {
        equipment.push(AnswerClaims::without_new_node());
    }
    evidence.extend(equipment);
    evidence.dedup();
    evidence
}

/// A remark against a promotion as a reason. A mere warning means that the state of the copy is unknown.
fn promotion_reason(remark: Remark, situation: Situation<'_>) -> AnswerReason {
    let level = if remark.level > RemarkLevel::Warn { Verdict::Critical } else { Verdict::Unknown };
    AnswerReason::new(level, remark.text).with_fix(remark.fix.as_ref(), situation)
}

/// A top-level resource in its current state.
fn service(root: &Item, now: &Placement) -> ServiceOutcome {
    let mut fence_device = false;
    root.each_primitive(&mut |primitive| fence_device |= primitive.is_fence_device());
    ServiceOutcome { id: root.id().clone(), fence_device, now: serving(root, now), fate: ResourceOutcome::Unknown }
}
