//! The answer to a what-if question: changes, services that stay down, and hatui's own reasons.

use core::time::Duration;
use std::collections::BTreeSet;

use super::Question;
use crate::model::claim::Verdict;
use crate::model::claim::{Claim, ClaimWord};
use crate::model::{Change, CibVersion, Fix, NodeName, ResourceId, Text};
use crate::situation::Situation;
use crate::situation::headline::{Detail, Headline};
use crate::situation::operands::list;

/// A reason for the answer, with the result by this reason alone. With [`Verdict::Healthy`] it is for information only.
pub type AnswerReason = Detail<Verdict>;

impl AnswerReason {
    pub(super) fn of_confined(service: &ResourceId) -> Self {
        Self::new(Verdict::Critical, format!("{service} is allowed on no other node"))
    }

    /// A reason has its fix as text, so this is where it is rendered.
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
    pub outlook: Verdict,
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
    /// The worst reason, if one speaks against the answer.
    pub fn objection(&self) -> Option<&str> {
        Headline::of(&self.reasons).filter(|worst| worst.level() > Verdict::Healthy).map(Headline::text)
    }

    /// The first line: that reason, or the claim.
    pub fn headline(&self, claim: &Claim) -> String {
        self.objection().map_or_else(|| claim.statement(ClaimWord::AllRecover), str::to_owned)
    }

    /// The services that would stay down: a fence device serves nobody.
    pub(crate) fn services_down(&self) -> Vec<&ResourceId> {
        let down =
            self.services.iter().filter(|service| service.fate == ResourceOutcome::Down && !service.fence_device);
        down.map(|service| &service.id).collect()
    }

    /// The answer for an operator who accepts that a service stays down if only the lost node may run it.
    pub(crate) fn without_confined_services(&self) -> Self {
        let accepted: Vec<AnswerReason> =
            self.services_down().into_iter().map(AnswerReason::of_confined).chain(self.reason_of_services()).collect();
        let mut rest = self.clone();
        rest.reasons.retain(|reason| !accepted.contains(reason));
        rest.outlook = rest.reasons.iter().map(|reason| reason.level).max().unwrap_or(Verdict::Healthy);
        rest
    }

    pub(super) fn reason_of_services(&self) -> Option<AnswerReason> {
        let down = self.services_down();
        (!down.is_empty()).then(|| AnswerReason::new(Verdict::Critical, format!("{} would stay down", list(&down))))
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
