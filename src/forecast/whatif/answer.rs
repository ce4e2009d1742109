//! The answer to a what-if question: changes, services that stay down, and hatui's own reasons.

use core::time::Duration;
use std::collections::BTreeSet;

use super::super::preview::Preview;
use super::super::preview::drbd_risks::promotions;
use super::super::settle::{Forecast, ForecastInputs};
use super::guests::{on_hosts, with_guests};
use super::outcome::{outcome, placements_after, serving};
use super::reasons::{
    already_down, blocked, devices_down, fencing, fewer_instances, unchecked_fencing, unhandled_failure,
    unmonitored_remote, without_scheduler,
};
use super::takeover::{self, SimulatedLoss};
use super::{Question, Votes};
use crate::model::drbd::openers::Openers;
use crate::model::{
    Change, CibVersion, Fix, Item, NodeName, Placement, PreviewOutput, ResourceId, Skeleton, Takeovers, Text, states,
};
use crate::situation::Situation;
use crate::situation::headline::{Detail, Headline, WorstFirst};
use crate::situation::operands::list;
use crate::situation::remark::{Remark, RemarkLevel};

states! {
    /// The result, from good to bad.
    Outlook {
        /// All services keep running or are recovered; a reboot is safe.
        Fine = "fine",
        /// All services keep running or are recovered, but redundancy is reduced.
        Degraded = "degraded",
        /// Unknown.
        Unknown = "unknown",
        /// A service that runs now would stay down or lose data; a reboot is not safe.
        Down = "down",
    }
}

impl Outlook {
    /// The answer to "is it safe to reboot?".
    pub fn safe(self) -> &'static str {
        match self {
            Self::Fine => "yes",
            Self::Degraded => "better wait",
            Self::Unknown => "unknown",
            Self::Down => "no",
        }
    }

    /// The exit code of `hatui what-if`: 0 fine, 1 degraded, 2 down, 3 unknown.
    pub fn exit_code(self) -> u8 {
        match self {
            Self::Fine => 0,
            Self::Degraded => 1,
            Self::Down => 2,
            Self::Unknown => 3,
        }
    }
}

/// A reason for the answer, with the result by this reason alone. With [`Outlook::Fine`] it is for information only.
pub type AnswerReason = Detail<Outlook>;

impl AnswerReason {
    /// A released reason has its fix as text, so this is where it is rendered.
    pub(super) fn with_fix(self, fix: Option<&Fix>, situation: Situation<'_>) -> Self {
        Self { helps: fix.map(|fix| situation.cluster.render(fix)), ..self }
    }
}

/// The result for a top-level resource: a primitive, group, clone or bundle.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ResourceOutcome {
    /// Unchanged, or not running now either.
    Unchanged,
    /// It runs on these nodes after a stop or start.
    Recovered(BTreeSet<NodeName>),
    /// A promotable clone is promoted on these nodes instead.
    Promoted(BTreeSet<NodeName>),
    /// A clone keeps running with fewer instances, on these nodes; the number of nodes before.
    Fewer(BTreeSet<NodeName>, usize),
    /// It stays down, or a member of the group does.
    Down,
    /// Unknown.
    Unknown,
}

/// A top-level resource, and the result for it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServiceOutcome {
    /// Its id.
    pub id: ResourceId,
    /// Whether it is a fence device, which is no service for users.
    pub fence_device: bool,
    /// The nodes on which it runs now; of a promotable clone, where it is promoted.
    pub now: BTreeSet<NodeName>,
    /// The result.
    pub fate: ResourceOutcome,
}

/// The answer to a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    /// The question.
    pub question: Question,
    /// The result: the worst of the reasons.
    pub outlook: Outlook,
    /// The nodes that would be fenced or shut down: name, action, reason.
    pub fences: Vec<(NodeName, Text, Option<Text>)>,
    /// The top-level resources, in the order of the configuration.
    pub services: Vec<ServiceOutcome>,
    /// The changes of primitives, by the simulation.
    pub changes: Vec<Change>,
    /// Whether the remaining nodes keep quorum; `None`: unknown, or not asked.
    pub quorum: Option<bool>,
    /// The reasons, most important first.
    pub reasons: Vec<AnswerReason>,
    /// The sum of the operation timeouts; `None`: unknown.
    pub budget: Option<Duration>,
    /// The version of the simulated CIB; `None`: no simulation.
    pub revision: Option<CibVersion>,
}

impl Answer {
    /// An answer without a simulation, from these reasons alone.
    pub(in crate::forecast) fn of_reasons(
        question: Question,
        situation: Situation<'_>,
        reasons: Vec<AnswerReason>,
    ) -> Self {
        let untouched = reasons.iter().all(|reason| reason.level < Outlook::Degraded);
        let outcome = if untouched { ResourceOutcome::Unchanged } else { ResourceOutcome::Unknown };
        let roots = situation.status().into_iter().flat_map(|status| &status.resources);
        let now = on_hosts(situation, situation.placements());
        let services = roots.map(|root| ServiceOutcome { fate: outcome.clone(), ..service(root, &now) }).collect();
        let answer = Self {
            question,
            outlook: Outlook::Fine,
            fences: Vec::new(),
            services,
            changes: Vec::new(),
            quorum: None,
            reasons: Vec::new(),
            budget: None,
            revision: None,
        };
        answer.with(reasons)
    }

    /// The answer for a failure that the cluster does not detect.
    pub(super) fn unnoticed(
        question: Question,
        id: &ResourceId,
        reason: AnswerReason,
        situation: Situation<'_>,
    ) -> Self {
        let root = situation.find(id).map(|found| found.root.id().clone());
        let unknown = reason.level == Outlook::Unknown;
        let mut answer = Self::of_reasons(question, situation, vec![reason]);
        for service in answer.services.iter_mut().filter(|_| !unknown) {
            service.fate =
                if Some(&service.id) == root.as_ref() { ResourceOutcome::Down } else { ResourceOutcome::Unchanged };
        }
        answer.with(Vec::new())
    }

    /// The answer if there is no simulation, with the reason.
    pub(crate) fn unknown(question: Question, situation: Situation<'_>, why: &str) -> Self {
        let message = format!("no simulation from the cluster: {why}");
        let votes = Votes::without(situation, question.lost());
        let mut reasons = vec![AnswerReason::new(Outlook::Unknown, message)];
        reasons.extend(without_scheduler(&question, &votes, situation));
        let mut answer = Self::of_reasons(question, situation, reasons);
        answer.quorum = votes.kept.filter(|_| !answer.question.lost().is_empty());
        answer
    }

    /// The answer with more reasons.
    #[must_use]
    pub(crate) fn with(mut self, reasons: Vec<AnswerReason>) -> Self {
        self.reasons.extend(reasons);
        // The services that stay down come before the causes.
        let down = self.services_down();
        if !down.is_empty() {
            let reason = AnswerReason::new(Outlook::Down, format!("stays down: {}", list(&down)));
            self.reasons.insert(0, reason);
        }
        let reasons = WorstFirst::new(self.reasons);
        self.outlook = reasons.headline().map_or(Outlook::Fine, Headline::level);
        self.reasons = reasons.into_lines();
        let mut known = BTreeSet::new();
        self.reasons.retain(|reason| known.insert(reason.words.clone()));
        self
    }

    /// The worst reason, or that nothing is wrong.
    pub(crate) fn headline(&self) -> &str {
        let worst = Headline::of(&self.reasons).filter(|worst| worst.level() > Outlook::Fine);
        worst.map_or("all services keep running or are recovered", Headline::text)
    }

    /// The services that would stay down: a fence device serves nobody.
    pub(crate) fn services_down(&self) -> Vec<&ResourceId> {
        let down =
            self.services.iter().filter(|service| service.fate == ResourceOutcome::Down && !service.fence_device);
        down.map(|service| &service.id).collect()
    }

    /// The top-level resources that would stay down.
    pub fn stays_down(&self) -> Vec<&ResourceId> {
        self.services
            .iter()
            .filter(|service| service.fate == ResourceOutcome::Down)
            .map(|service| &service.id)
            .collect()
    }
}

/// An answer, with what becomes of each service if the question is about lost nodes.
pub(super) struct Assessment {
    pub(super) answer: Answer,
    pub(super) takeovers: Takeovers,
}

impl Assessment {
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
            .map(|first| Forecast::of_first_round(first, lost, inputs, situation))
            .unwrap_or_default();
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
            let mut answer =
                Answer { revision: previewed.revision, ..Answer::unknown(question.clone(), situation, why) };
            let takeovers = loss.judge(&mut answer.services, Some(&format!("no simulation ({why})")));
            return Self { answer: answer.with(takeover::reasons(&takeovers, situation)), takeovers };
        };
        let placed = situation.placements();
        let after = on_hosts(situation, placements_after(simulation, &placed, lost));
        let now = on_hosts(situation, placed);
        let changes = preview.changes().to_vec();
        let roots = situation.status().into_iter().flat_map(|status| &status.resources);
        let mut services: Vec<ServiceOutcome> = roots
            .map(|root| ServiceOutcome { fate: outcome(root, &now, &after, &changes), ..service(root, &now) })
            .collect();
        let mut reasons = without_scheduler(&question, &votes, situation);
        let unmonitored = unmonitored_remote(&question, &preview.skeleton, situation);
        reasons.extend(
            unmonitored.map(|why| AnswerReason::new(Outlook::Unknown, why).help("configure a recurring monitor")),
        );
        let promotion_reasons: Vec<_> = promotions(&changes, situation)
            .into_iter()
            .map(|(_, remark)| promotion_reason(remark, situation))
            .collect();
        let unknown = reasons.iter().chain(&promotion_reasons).find(|reason| reason.level == Outlook::Unknown);
        let missing = unknown.map(|reason| reason.words.clone()).or_else(|| unchecked_fencing(&question, situation));
        let takeovers = loss.judge(&mut services, missing.as_deref());
        reasons.extend(fencing(&question, simulation, &votes, situation));
        reasons.extend(devices_down(&question, &services, situation));
        // A service that is down is worse than all other reasons of its level.
        reasons.splice(..0, already_down(&question, &services, situation));
        reasons.splice(..0, takeover::lost_data(&takeovers, situation));
        reasons.extend(takeover::reasons(&takeovers, situation));
        let undecided = services.iter().filter(|service| service.fate == ResourceOutcome::Unknown);
        reasons.extend(undecided.filter_map(|service| takeover::undecided(takeovers.get(&service.id)?)));
        reasons.extend(fewer_instances(&services, &now, &after, &question, situation));
        reasons.extend(blocked(&changes, &with_guests(situation, lost)));
        reasons.extend(promotion_reasons);
        reasons.extend(loss.foreseen_reasons());
        if let Question::ResourceFails(id, node) = &question {
            reasons.extend(unhandled_failure(id, node, simulation));
        }
        reasons.extend(simulation.troubles.iter().map(|error| AnswerReason::new(Outlook::Fine, error.to_string())));
        let answer = Answer {
            outlook: Outlook::Fine,
            fences: simulation.nodes.clone(),
            services,
            quorum: votes.kept.filter(|_| !question.lost().is_empty()),
            reasons: Vec::new(),
            budget: preview.budget(situation),
            revision: previewed.revision,
            changes,
            question,
        };
        Self { answer: answer.with(reasons), takeovers }
    }
}

/// A remark against a promotion as a reason. A mere warning means that the state of the copy is unknown.
fn promotion_reason(remark: Remark, situation: Situation<'_>) -> AnswerReason {
    let level = if remark.level > RemarkLevel::Warn { Outlook::Down } else { Outlook::Unknown };
    AnswerReason::new(level, remark.text).with_fix(remark.fix.as_ref(), situation)
}

/// A top-level resource in its current state.
fn service(root: &Item, now: &Placement) -> ServiceOutcome {
    let mut fence_device = false;
    root.each_primitive(&mut |primitive| fence_device |= primitive.is_fence_device());
    ServiceOutcome { id: root.id().clone(), fence_device, now: serving(root, now), fate: ResourceOutcome::Unknown }
}
