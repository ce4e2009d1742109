//! The first cause that keeps a service off a node, behind all the resources that it depends on.

use core::cell::OnceCell;

use super::cause::{Cause, Reason};
use super::chain::ChainScope;
use super::context::WhyContext;
use crate::model::{NodeName, PreviewOutput, ResourceId, Text};
use crate::situation::Situation;

/// The most resources that a cause is followed through. It is searched for each service on each node.
const MAX_DEPTH: usize = 16;

/// Finds the causes in the output of one simulation with scores.
pub(in crate::forecast) struct Exclusions<'a> {
    situation: Situation<'a>,
    previewed: &'a PreviewOutput,
    /// Most simulations leave no service down.
    context: OnceCell<WhyContext<'a>>,
}

impl<'a> Exclusions<'a> {
    pub(crate) fn new(situation: Situation<'a>, previewed: &'a PreviewOutput) -> Self {
        Self { situation, previewed, context: OnceCell::new() }
    }

    /// Why a resource does not run on a node, or is not promoted there; `None`: unknown.
    pub(crate) fn of(&self, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let first = self.first_obstacle(id, node)?;
        let links = self.context().chain(&first, node, ChainScope::SameNode).take(MAX_DEPTH).map(|link| link.reason);
        // The resource that provides a node runs on other nodes, so its reasons here tell nothing.
        let mut end = first;
        for next in links {
            if end.kind() == "node" {
                break;
            }
            end = next;
        }
        let end = end.innermost().clone();
        let Cause::Named { constraint } = &end.cause else { return Some(end) };
        self.of_others_in(constraint, node).or(Some(end))
    }

    /// Whether the configuration is meant to keep the resource away.
    pub(crate) fn is_intended(&self, reason: &Reason) -> bool {
        self.context().is_intended(reason)
    }

    fn context(&self) -> &WhyContext<'a> {
        self.context.get_or_init(|| WhyContext::new(self.situation, self.previewed, None))
    }

    fn first_obstacle(&self, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        self.context().shared_answer(id, node)?.obstacles().next().cloned()
    }

    /// The cause of another resource in a constraint that hatui cannot evaluate.
    fn of_others_in(&self, constraint: &Text, node: &NodeName) -> Option<Reason> {
        let (_, named) = self.situation.other_constraints().into_iter().find(|(own, _)| own == constraint)?;
        let mut reasons = named.iter().filter_map(|other| Some(self.first_obstacle(other, node)?.innermost().clone()));
        reasons.find(|reason| !matches!(reason.cause, Cause::Named { .. }))
    }
}
