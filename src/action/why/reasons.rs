//! The reasons why a primitive does not run on a node, from the configuration and the status, checked against the scores.

use std::collections::BTreeSet;

use super::cause::{Cause, Reason, reason};
use crate::action::dependencies::contained_ids;
use crate::action::situation::Situation;
use crate::model::{
    Ban, Colocation, Item, LeftoverKind, Location, Member, NodeKind, NodeName, NodeScore, NodeState, Placement,
    PreviewOutput, ResourceId, Role, Score, SimulatedStatus, Simulation, Stamped, StartOrder,
};

/// The data in which the reasons are searched.
pub(super) struct WhyContext<'a> {
    pub(super) situation: Situation<'a>,
    pub(super) previewed: &'a PreviewOutput,
    simulation: Option<&'a Simulation>,
    pub(super) locations: Option<&'a Stamped<Vec<Location>>>,
    /// The placements of all resources after the simulation; if unknown, the current ones.
    after: Placement,
}

impl<'a> WhyContext<'a> {
    pub(super) fn new(situation: Situation<'a>, previewed: &'a PreviewOutput) -> Self {
        let (cluster, simulation) = (situation.cluster, previewed.simulations.first());
        let after = simulation.and_then(|simulation| simulation.after.as_ref());
        let views = || cluster.source().into_iter().chain(cluster.views().values());
        Self {
            situation,
            previewed,
            simulation,
            locations: views().find_map(|view| view.locations.as_ref()),
            after: after.map_or_else(|| situation.placements(), SimulatedStatus::placements),
        }
    }

    fn scores(&self) -> Option<&'a [NodeScore]> {
        self.simulation?.scores.as_deref()
    }

    pub(super) fn has_scores(&self) -> bool {
        self.scores().is_some()
    }

    /// The score of a node for a primitive, or for the promotion of its instance there.
    pub(super) fn score(&self, id: &ResourceId, node: &NodeName, promotion: bool) -> Option<Score> {
        let mut all = self.scores().into_iter().flatten();
        let found = all.find(|entry| entry.promotion == promotion && entry.resource == *id && entry.node == *node);
        found.map(|entry| entry.score)
    }

    /// The nodes and roles of a primitive after the simulation.
    pub(super) fn placements(&self, id: &ResourceId) -> impl Iterator<Item = &(NodeName, Role)> {
        self.after.get(id).into_iter().flatten()
    }

    /// Whether a primitive runs on a node after the simulation.
    pub(super) fn is_placed(&self, id: &ResourceId, node: &NodeName) -> bool {
        self.placements(id).any(|(on, _)| on == node)
    }

    /// Why a primitive is not placed on a node, most important first. Never empty if there is a score.
    pub(super) fn reasons(
        &self,
        root: &'a Item,
        id: &ResourceId,
        node: &NodeName,
        score: Option<Score>,
    ) -> Vec<Reason> {
        let mut found = self.settings(root, id);
        found.extend(self.unscored_reasons(root, id, node));
        // Constraints and failures are no reason if the score allows the node, or before an UNCLEAN node is fenced.
        let is_unclean = self.situation.state(node).is_some_and(NodeState::is_unclean);
        if !is_unclean && score.is_none_or(|score| score < Score::Of(0)) {
            found.extend(self.scored_reasons(root, node, &mut BTreeSet::from([root.id()])));
            found.extend(self.opt_in(root, node));
            found.extend(self.exclusive_elsewhere(root, node));
            found.extend(self.not_on_remote(root, id, node));
            if found.is_empty() && score.is_some() {
                let ticket = self.missing_ticket(root, false).filter(|_| self.placements(id).next().is_none());
                let inferred = ticket.or_else(|| self.other_attribute_value(root));
                found.extend(inferred.map_or_else(|| self.other_constraints(root), |reason| vec![reason]));
            }
        }
        if found.is_empty() {
            found.extend(self.lacking_capacity(root, node));
        }
        if found.is_empty() {
            found.extend(self.blocked_change(id));
        }
        if found.is_empty() && score.is_some() {
            let allowed = score.is_some_and(|score| score >= Score::Of(0));
            match self.placements(id).next() {
                Some(_) if allowed => found = self.preferences(root, id, node),
                _ => found.push(reason(id, Cause::Unexplained(score))),
            }
        }
        found.sort_by_key(|reason| reason.cause.rank());
        found
    }

    /// The reasons that scores do not include: node state, quorum, order constraints, number of instances.
    fn unscored_reasons(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Vec<Reason> {
        let mut found = Vec::new();
        let member = self.situation.member(node);
        match member.map(Member::state) {
            Some(NodeState::Online) if member.is_some_and(|member| member.shutdown == Some(true)) => {
                found.push(reason(id, Cause::ShuttingDown));
            }
            None | Some(NodeState::Online | NodeState::Unknown) => {}
            Some(state) => {
                let connection =
                    match member.filter(|_| state.is_gone() && !state.is_unclean()).map(|member| &member.kind) {
                        Some(NodeKind::Remote) => Some(ResourceId::new(node)),
                        Some(NodeKind::Guest(container)) => Some(container.clone()),
                        _ => None,
                    };
                found.push(reason(id, connection.map_or(Cause::Node(state), Cause::NoConnection)));
            }
        }
        if self.has_no_quorum() {
            found.push(reason(id, Cause::NoQuorum));
        }
        let contained = contained_ids(root);
        found.extend(self.situation.orders().filter_map(|any| self.unmet_order(any, &contained)));
        let limit = self.clone_limit(root.id(), "clone-max").filter(|limit| self.placements(id).count() >= *limit);
        found.extend(limit.map(|limit| reason(root.id(), Cause::Instances { limit })));
        found
    }

    /// The reason if one of these resources waits for orders of which none is met.
    pub(super) fn unmet_order(&self, any: &[StartOrder], contained: &BTreeSet<&ResourceId>) -> Option<Reason> {
        let unmet = |order: &StartOrder| {
            let is_outside = contained.contains(&order.then) && !contained.contains(&order.first);
            let role = order.promoted.then_some(Role::Promoted);
            let running = is_outside.then(|| self.nodes_of(&order.first, role.as_ref(), true))??.len();
            let (constraint, first) = (order.id.clone(), order.first.clone());
            let cause = if running == 0 {
                Cause::After { constraint, first, promoted: order.promoted }
            } else {
                let needed =
                    self.clone_limit(&first, "clone-min").filter(|needed| running < *needed && !order.promoted)?;
                Cause::TooFewInstances { constraint, first, running, needed }
            };
            Some(reason(&order.then, cause))
        };
        any.iter().map(unmet).collect::<Option<Vec<_>>>()?.into_iter().next()
    }

    pub(super) fn has_no_quorum(&self) -> bool {
        let by_cib = || self.situation.cluster.source()?.cib.as_ref()?.value.have_quorum;
        !self.situation.cluster.ignores_quorum() && self.situation.has_quorum().or_else(by_cib) == Some(false)
    }

    /// The nodes of a resource after the simulation, in a role if one is given: `whole` requires all parts on the node. `None`: no
    /// such resource.
    fn nodes_of(&self, id: &ResourceId, role: Option<&Role>, whole: bool) -> Option<BTreeSet<NodeName>> {
        let found = self.situation.find(id)?;
        // The parts of a bundle run on different nodes.
        let whole = whole && !matches!(found.root, Item::Bundle(_));
        let counts = |actual: &Role| role.is_none_or(|role| actual == role || *role == Role::Started);
        let ids: BTreeSet<&ResourceId> = found.parts().iter().map(|part| &part.id).collect();
        let mut parts = ids.into_iter().map(|id| -> BTreeSet<NodeName> {
            self.placements(id).filter(|(_, actual)| counts(actual)).map(|(node, _)| node.clone()).collect()
        });
        let first = parts.next().unwrap_or_default();
        Some(parts.fold(first, |all, one| if whole { &all & &one } else { &all | &one }))
    }

    /// The reasons that scores include: constraints and failures of all resources that must run on the same node.
    fn scored_reasons(&self, root: &'a Item, node: &NodeName, visited: &mut BTreeSet<&'a ResourceId>) -> Vec<Reason> {
        let contained = contained_ids(root);
        let mut found = Vec::new();
        let status = self.situation.status();
        for ban in status.into_iter().flat_map(|status| &status.bans) {
            if ban.node == *node && !ban.promoted_only && contained.contains(&ban.resource) {
                found.push(reason(&ban.resource, self.ban(ban)));
            }
        }
        let hard_failure = self.hard_failure(root, node);
        let is_explained = hard_failure.is_some();
        found.extend(hard_failure);
        found.extend(self.bad_health(root, node));
        for failed in status.into_iter().flat_map(|status| &status.fail_counts) {
            if failed.is_reached() && failed.node == *node && contained.contains(&failed.resource) {
                let cause = Cause::Failures { count: failed.count, threshold: failed.threshold };
                found.push(reason(&failed.resource, cause));
                let mut failures = status.into_iter().flat_map(|status| &status.failures).filter(|_| !is_explained);
                let last = failures.find(|failure| failure.is_of(&failed.resource) && failure.node == *node);
                found.extend(last.map(|last| reason(&failed.resource, Cause::Failed(Box::new(last.clone())))));
            }
        }
        for rule in self.situation.colocations() {
            match (contained.contains(&rule.resource), contained.contains(&rule.with)) {
                (true, false) => found.extend(self.leader(rule, node)),
                (false, true) => found.extend(self.follower(rule, node, visited)),
                _ => {}
            }
        }
        found
    }

    pub(super) fn ban(&self, ban: &Ban) -> Cause {
        // The status can name a rule instead of its constraint.
        let rule = self.situation.cluster.readiness().rules().and_then(|rules| rules.locations.get(&ban.id));
        if let Some(cause) = rule.and_then(|rule| self.ban_by_rule(ban, rule)) {
            return cause;
        }
        let constraint = rule.map_or(&ban.id, |rule| &rule.constraint);
        let began = self.locations.and_then(|report| {
            let own = report.value.iter().find(|location| location.id == *constraint)?;
            // The creation time of a constraint is unknown, but the list has been unchanged since then.
            Some(own.lease_began().unwrap_or(report.since))
        });
        Cause::Ban {
            constraint: constraint.clone(),
            score: Score::new(ban.weight),
            promoted: ban.promoted_only,
            origin: LeftoverKind::of(&ban.id),
            age: began.map(|began| self.situation.now.since(began)),
        }
    }

    /// The reason from a colocation of the resource with another one.
    pub(super) fn leader(&self, rule: &Colocation, node: &NodeName) -> Option<Reason> {
        let together = rule.score == Score::Infinity;
        let nodes = self.nodes_of(&rule.with, rule.with_role.as_ref(), together)?;
        let (constraint, with) = (rule.id.clone(), rule.with.clone());
        if together && !nodes.contains(node) {
            let cause = Cause::With { constraint, with, role: rule.with_role.clone(), on: nodes.into_iter().collect() };
            return Some(reason(&rule.resource, cause));
        }
        let apart = rule.score < Score::Of(0) && nodes.contains(node);
        apart.then(|| reason(&rule.resource, Cause::Apart { constraint, with }))
    }

    /// The reason from a colocation of another resource with this one.
    fn follower(&self, rule: &Colocation, node: &NodeName, visited: &mut BTreeSet<&'a ResourceId>) -> Option<Reason> {
        let constraint = rule.id.clone();
        if rule.score < Score::Of(0) {
            let there = self.nodes_of(&rule.resource, None, false)?.contains(node);
            let with = rule.resource.clone();
            return there.then(|| reason(&rule.with, Cause::Apart { constraint, with }));
        }
        // Only the scores show whether the scheduler considers it.
        let root = self.situation.find(&rule.resource)?.root;
        if rule.score != Score::Infinity || !self.has_scores() || !visited.insert(root.id()) {
            return None;
        }
        // That it must run with this resource explains nothing.
        let is_circular =
            |reason: &Reason| matches!(&reason.cause, Cause::With { constraint, .. } if *constraint == rule.id);
        let because =
            Box::new(self.scored_reasons(root, node, visited).into_iter().find(|reason| !is_circular(reason))?);
        Some(reason(&rule.with, Cause::Follower { constraint, because }))
    }

    /// Constraints that may be the reason, if no other was found.
    fn other_constraints(&self, root: &Item) -> Vec<Reason> {
        let contained = contained_ids(root);
        let naming = self.situation.other_constraints().into_iter().filter_map(|(constraint, ids)| {
            let id = ids.iter().find(|id| contained.contains(*id))?;
            Some(reason(id, Cause::Named { constraint: constraint.clone() }))
        });
        naming.collect()
    }

    /// The blocked change of a primitive.
    fn blocked_change(&self, id: &ResourceId) -> Option<Reason> {
        let mut changes = self.simulation?.changes.iter().flatten();
        let change = changes.find(|change| change.blocked && change.resource == *id)?;
        Some(reason(id, Cause::CannotChange { kind: change.kind.clone(), reason: change.reason.clone() }))
    }

    /// Why another allowed node is preferred.
    fn preferences(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Vec<Reason> {
        let best = self.placements(id).max_by_key(|(on, _)| self.score(id, on, false));
        let Some((best, _)) = best else { return Vec::new() };
        let contained = contained_ids(root);
        let mut found = Vec::new();
        for location in self.locations.into_iter().flat_map(|report| &report.value) {
            let Some(resource) = location.resource.as_ref().filter(|id| contained.contains(*id)) else { continue };
            let score = location.score.filter(|score| *score > Score::Of(0) && location.role.is_none());
            if let Some(score) = score
                && location.node.as_ref() == Some(best)
                && !location.is_over(self.situation.now)
            {
                let (constraint, origin) = (location.id.clone(), location.left_by_move());
                found.push(reason(resource, Cause::Prefers { constraint, node: best.clone(), score, origin }));
            }
        }
        let mut runs = false;
        root.each_primitive(&mut |primitive| runs |= primitive.id == *id && primitive.on.contains(best));
        let skeleton = &self.previewed.skeleton;
        let set = [id, root.id()].into_iter().find_map(|id| skeleton.own_meta(id, "resource-stickiness"));
        if let Some(stickiness) = set.filter(|value| runs && *value != "0") {
            found.push(reason(id, Cause::Sticks { node: best.clone(), stickiness: stickiness.clone() }));
        }
        let score = self.score(id, best, false);
        if found.is_empty() || score != self.score(id, node, false) {
            found.push(reason(id, Cause::Better { node: best.clone(), score }));
        }
        found
    }
}
