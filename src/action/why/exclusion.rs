//! The first cause that keeps a service off a node, behind all the resources that it depends on.

use super::reasons::WhyContext;
use super::{Cause, Reason, in_order, node_answer};
use crate::action::situation::Situation;
use crate::model::{NodeName, PreviewOutput, ResourceId, Score};

/// The most resources that a cause is followed through. Constraints can form a circle.
const MAX_DEPTH: u8 = 8;

/// Finds the causes in the output of one simulation with scores.
pub(in crate::action) struct Exclusions<'a> {
    situation: Situation<'a>,
    context: WhyContext<'a>,
}

impl<'a> Exclusions<'a> {
    pub(in crate::action) fn new(situation: Situation<'a>, previewed: &'a PreviewOutput) -> Self {
        Self { situation, context: WhyContext::new(situation, previewed) }
    }

    /// Why a resource does not run on a node, or is not promoted there; `None`: unknown.
    pub(in crate::action) fn of(&self, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        self.follow(id, node, MAX_DEPTH)
    }

    /// Whether the configuration is meant to keep the resource away.
    pub(in crate::action) fn is_intended(&self, reason: &Reason) -> bool {
        let locations = self.situation.cluster.readiness().rules().map(|rules| &rules.locations);
        match &reason.cause {
            Cause::NotEnabled | Cause::Rule { .. } | Cause::Exclusive { .. } | Cause::NotOnRemote => true,
            Cause::Ban { constraint, score: Score::MinusInfinity, origin: None, .. } => {
                locations.and_then(|all| all.get(constraint)).is_some_and(|rule| rule.variable.is_none())
            }
            _ => false,
        }
    }

    fn follow(&self, id: &ResourceId, node: &NodeName, depth: u8) -> Option<Reason> {
        let found = self.situation.find(id)?;
        let answer = node_answer(&self.context, &found, &in_order(&found), node)?;
        let mut reason =
            answer.reasons.into_iter().chain(answer.unpromoted).find(|reason| !reason.cause.is_preference())?;
        while let Cause::Follower { because, .. } = reason.cause {
            reason = *because;
        }
        let cause = if let Cause::Promotion(cause) = &reason.cause { cause } else { &reason.cause };
        let deeper = match cause {
            _ if depth == 0 => None,
            Cause::With { with: other, .. } | Cause::After { first: other, .. } => self.follow(other, node, depth - 1),
            Cause::Named { constraint } => {
                let mut others = self.situation.other_constraints().into_iter();
                let named = others.find(|(own, _)| own == constraint).into_iter().flat_map(|(_, ids)| ids);
                let mut reasons = named.filter(|other| *other != id).filter_map(|other| self.follow(other, node, 0));
                reasons.find(|reason| !matches!(reason.cause, Cause::Named { .. }))
            }
            _ => None,
        };
        Some(deeper.unwrap_or(reason))
    }
}
