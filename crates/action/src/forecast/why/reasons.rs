//! The reasons why a primitive does not run on a node, from the configuration and the status, checked against the scores.

use std::collections::BTreeSet;

use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::tools::cib::is_true;
use crate::model::{Item, NodeKind, NodeName, NodeState, ResourceId, Score, Text};

impl WhyContext<'_> {
    /// Why a primitive is not placed on a node, most important first. Never empty if there are scores.
    pub(super) fn reasons(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Vec<Reason> {
        if let Some(cause) = self.wrong_kind_of_node(root, id, node) {
            return vec![reason(id, cause)];
        }
        let score = self.score(id, node);
        let mut found = self.settings(root, id);
        found.extend(self.unscored_reasons(root, id, node));
        // Constraints and failures are no reason if the score allows the node, or before an UNCLEAN node is fenced.
        let is_unclean = self.situation.state(node).is_some_and(NodeState::is_unclean);
        if !is_unclean && score.is_none_or(|score| score < Score::Of(0)) {
            found.extend(self.scored_reasons(root, id, node, &mut BTreeSet::from([root.id().clone()])));
            found.extend(self.replica_there(root, id, node));
        }
        if found.is_empty() {
            found.extend(self.unmet_interleave(root, node).or_else(|| self.unusable_leader(root, id, node)));
        }
        if found.is_empty() {
            found.extend(self.coming_lock(id).or_else(|| self.lacking_capacity(root, id, node)));
        }
        if found.is_empty() {
            found.extend(self.blocked_change(id, node));
        }
        if found.is_empty() && score.is_some() {
            let is_allowed = score >= Some(Score::Of(0));
            found = if is_allowed { self.preferences(root, id, node) } else { self.other_constraints(root) };
        }
        if found.is_empty() && self.has_scores() {
            found.push(reason(id, Cause::Unexplained(score)));
        }
        found.extend(self.mistake_behind(root, node, &found));
        found.sort_by_key(|reason| reason.cause.rank());
        found.dedup();
        found
    }

    /// The reasons that scores need not include: node state, quorum, tickets, orders, number of instances.
    fn unscored_reasons(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Vec<Reason> {
        let mut found = Vec::from_iter(self.node_state(node).map(|cause| reason(id, cause)));
        let is_device = self.index.parts(id).iter().any(|part| part.is_fence_device());
        if self.has_no_quorum() && self.meta(id, "requires") != Some("nothing") && (!is_device || self.is_nowhere(id)) {
            found.push(reason(id, Cause::NoQuorum));
        }
        let needs = &self.index.ties(root).for_start;
        found.extend(self.missing_tickets(root, needs));
        found.extend(needs.orders.iter().filter_map(|any| self.unmet_order(any, root)));
        found.extend(self.missing_container(root, id, node));
        let limit = self.clone_limit(root.id(), "clone-max").filter(|_| matches!(root, Item::Clone(_)));
        let limit = limit.filter(|limit| self.placements(id).count() >= *limit);
        found.extend(limit.map(|limit| reason(root.id(), Cause::Instances { limit })));
        found
    }

    /// The status shows a shutdown lock only once the resource has stopped.
    fn coming_lock(&self, id: &ResourceId) -> Option<Reason> {
        let has_locks = is_true(self.situation.cluster.option("shutdown-lock").map(Text::as_str));
        let mut nodes = self.index.parts(id).iter().flat_map(|part| &part.on);
        let leaving = nodes.find(|node| self.node_state(node) == Some(Cause::ShuttingDown))?;
        (has_locks && self.is_nowhere(id)).then(|| reason(id, Cause::Locked(leaving.clone())))
    }

    pub(super) fn node_state(&self, node: &NodeName) -> Option<Cause> {
        let member = self.situation.member(node)?;
        let state = member.state();
        let provider = match &member.kind {
            NodeKind::Remote => Some(ResourceId::new(node)),
            NodeKind::Guest(container) => Some(container.clone()),
            NodeKind::Member | NodeKind::Other(_) => None,
        };
        if let Some(provider) = provider {
            let connection = Some(ResourceId::new(node)).filter(|id| self.index.get(id).is_some());
            match core::iter::once(provider).chain(connection).find(|id| self.is_nowhere(id)) {
                Some(stopped) if state.is_gone() && !state.is_unclean() => return Some(Cause::NoConnection(stopped)),
                Some(stopping) => return Some(Cause::LosesConnection(stopping)),
                None => {}
            }
            if state == NodeState::Offline {
                return Some(Cause::NotConnectedYet);
            }
        }
        match state {
            NodeState::Online if member.shutdown == Some(true) => Some(Cause::ShuttingDown),
            NodeState::Online | NodeState::Unknown => None,
            state => Some(Cause::Node(state)),
        }
    }

    pub(super) fn has_no_quorum(&self) -> bool {
        let by_cib = || self.situation.cluster.source()?.cib.as_ref()?.value.have_quorum;
        !self.situation.cluster.ignores_quorum() && self.situation.has_quorum().or_else(by_cib) == Some(false)
    }

    /// The reasons that scores include: constraints and failures of all resources that must run on the same node.
    pub(super) fn scored_reasons(
        &self,
        root: &Item,
        id: &ResourceId,
        node: &NodeName,
        visited: &mut BTreeSet<ResourceId>,
    ) -> Vec<Reason> {
        // The constraints of a bundle place its containers, not the service in them.
        if self.bundle_of(node).is_some() {
            return self.failures(root, id, node);
        }
        let ties = self.index.ties(root);
        let bans = ties.bans.iter().filter(|ban| ban.node == *node && !ban.promoted_only);
        let mut found: Vec<_> = bans.map(|ban| reason(&ban.resource, self.ban(ban))).collect();
        found.extend(self.bad_health(root, node));
        found.extend(self.failures(root, id, node));
        found.extend(self.not_selected(root, id, node));
        found.extend(ties.for_start.colocations.iter().filter_map(|rule| self.leader(rule, node)));
        found.extend(ties.by_attribute.iter().filter_map(|found| self.other_attribute_value(found, node)));
        // The scheduler drops the wishes of followers that would leave a resource without a node.
        let is_asked = visited.len() == 1;
        if !(is_asked && self.is_nowhere(id)) || (found.is_empty() && !self.is_kept_down(root, id)) {
            found.extend(ties.followers.iter().filter_map(|rule| self.follower(rule, node, visited)));
        }
        found
    }
}
