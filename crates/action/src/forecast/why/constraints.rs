//! The orders and colocations that keep a resource off a node.

use std::collections::BTreeSet;

use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::tools::cib::{NodeAttributes, is_true};
use crate::model::{AttributeColocation, Colocation, Item, NodeName, ResourceId, Role, Score, StartOrder};

/// The most followers that are searched for one reason. It limits the time and the depth of the recursion.
const MOST_FOLLOWERS: usize = 64;

impl WhyContext<'_> {
    /// The reason if a resource waits for orders of which none is met.
    pub(super) fn unmet_order(&self, any: &[StartOrder], root: &Item) -> Option<Reason> {
        let all: Option<Vec<_>> = any.iter().map(|order| self.unmet(order, root)).collect();
        all?.into_iter().next()
    }

    fn unmet(&self, order: &StartOrder, root: &Item) -> Option<Reason> {
        if self.index.is_in(&order.first, root) {
            return None;
        }
        let running = self.nodes_of(&order.first, order.promoted.then_some(&Role::Promoted))?.len();
        let constraint = order.id.clone();
        let first = order.first.clone();
        let cause = if running == 0 {
            Cause::After { constraint, first, promoted: order.promoted }
        } else {
            let needed = self.clone_limit(&first, "clone-min").filter(|needed| running < *needed && !order.promoted)?;
            Cause::TooFewInstances { constraint, first, running, needed }
        };
        Some(reason(&order.then, cause))
    }

    /// Between interleaved clones, an order holds on each node.
    pub(super) fn unmet_interleave(&self, root: &Item, node: &NodeName) -> Option<Reason> {
        if !is_replicated(root) || !is_true(self.meta(root.id(), "interleave")) {
            return None;
        }
        let order = self.index.ties(root).for_start.orders.iter().copied().flatten().find(|order| {
            self.index.root(&order.first).is_some_and(is_replicated)
                && self.nodes_of(&order.first, None).is_some_and(|nodes| !nodes.contains(node))
        })?;
        Some(reason(&order.then, Cause::Interleaved { constraint: order.id.clone(), first: order.first.clone() }))
    }

    /// The reason from a colocation of the resource with another one.
    pub(super) fn leader(&self, rule: &Colocation, node: &NodeName) -> Option<Reason> {
        let constraint = rule.id.clone();
        let with = rule.with.clone();
        let role = rule.with_role.clone();
        if rule.score == Score::Infinity {
            let nodes = self.nodes_of(&with, role.as_ref()).filter(|nodes| !nodes.contains(node))?;
            return Some(reason(&rule.resource, Cause::With { constraint, with, role, on: Vec::from_iter(nodes) }));
        }
        let is_apart = rule.score < Score::Of(0) && self.has_part_on(&with, role.as_ref(), node);
        is_apart.then(|| reason(&rule.resource, Cause::Apart { constraint, with }))
    }

    /// A resource that it must run with is assigned to the node, but cannot start or is blocked there.
    pub(super) fn unusable_leader(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let is_excluded = self.is_nowhere(id) || self.score(id, node) == Some(Score::MinusInfinity);
        let colocations = self.index.ties(root).for_start.colocations.iter();
        colocations.filter(|rule| is_excluded && rule.score == Score::Infinity).find_map(|rule| {
            let leader = self.index.get(&rule.with)?;
            match leader.parts.iter().find(|part| part.blocked == Some(true) && part.on.contains(node)) {
                Some(blocked) => self.settings(leader.root, &blocked.id).into_iter().next(),
                None => self.leader(rule, node),
            }
        })
    }

    fn has_part_on(&self, id: &ResourceId, role: Option<&Role>, node: &NodeName) -> bool {
        self.nodes_of_parts(id, role).iter().flatten().any(|nodes| nodes.contains(node))
    }

    /// The reason from a colocation of another resource with this one.
    pub(super) fn follower(
        &self,
        rule: &Colocation,
        node: &NodeName,
        visited: &mut BTreeSet<ResourceId>,
    ) -> Option<Reason> {
        let constraint = rule.id.clone();
        if rule.score < Score::Of(0) {
            let with = rule.resource.clone();
            return self.has_part_on(&with, None, node).then(|| reason(&rule.with, Cause::Apart { constraint, with }));
        }
        // Only the scores show whether the scheduler considers it.
        let root = self.index.root(&rule.resource).filter(|_| rule.score == Score::Infinity && self.has_scores())?;
        if visited.len() > MOST_FOLLOWERS || !visited.insert(root.id().clone()) {
            return None;
        }
        // That it must run with this resource explains nothing.
        let mut reasons = self.scored_reasons(root, &rule.resource, node, visited).into_iter();
        let because =
            reasons.find(|reason| !matches!(&reason.cause, Cause::With { with, .. } if *with == rule.with))?;
        Some(reason(&rule.with, Cause::Follower { constraint, because: Box::new(because) }))
    }

    /// A colocation by a node attribute, unless the node is known to fulfil it.
    pub(super) fn other_attribute_value(&self, found: &AttributeColocation, node: &NodeName) -> Option<Reason> {
        let AttributeColocation { rule, attribute } = found;
        let nodes = self.nodes_of(&rule.with, rule.with_role.as_ref())?;
        if nodes.is_empty() {
            return self.leader(rule, node);
        }
        let own = self.attribute_of(node, attribute);
        if nodes.iter().any(|other| other == node || (own.is_some() && self.attribute_of(other, attribute) == own)) {
            return None;
        }
        let cause =
            Cause::SameAttribute { constraint: rule.id.clone(), with: rule.with.clone(), name: attribute.clone() };
        Some(reason(&rule.resource, cause))
    }

    fn attribute_of(&self, node: &NodeName, name: &str) -> Option<String> {
        let cib = self.situation.cluster.whole_cib()?.configuration();
        NodeAttributes::of(cib, node, self.situation.status()).get(name).ok()?.map(str::to_ascii_lowercase)
    }

    /// Constraints that may be the reason, if no other was found. A ticket that is granted is none.
    pub(super) fn other_constraints(&self, root: &Item) -> Vec<Reason> {
        let tickets = self.rules().map_or_default(|rules| rules.tickets.as_slice());
        let naming = self.situation.other_constraints().into_iter().filter_map(|(constraint, ids)| {
            let id = ids.iter().find(|id| self.index.is_in(id, root))?;
            let is_ticket = tickets.iter().any(|rule| rule.constraint == *constraint);
            (!is_ticket).then(|| reason(id, Cause::Named { constraint: constraint.clone() }))
        });
        naming.collect()
    }
}

fn is_replicated(root: &Item) -> bool {
    matches!(root, Item::Clone(_) | Item::Bundle(_))
}
