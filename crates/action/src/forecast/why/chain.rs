//! From a reason that names another resource to the reasons of that one, until the first cause.

use std::collections::BTreeSet;

use super::answer::{NodeAnswer, PlacementStatus};
use super::cause::{Cause, ChainLink, Reason, reason};
use super::context::WhyContext;
use crate::model::{Item, NodeName, ResourceId, Role, Score};

/// The nodes on which the reasons of a resource are searched.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ChainScope {
    SameNode,
    AllNodes,
}

/// How little the reasons of a node tell about a resource that runs nowhere.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Remoteness {
    /// It runs there, and only its promotion is missing.
    Unpromoted,
    Usable,
    Unexplained,
    /// The node runs no resources now.
    Out,
    /// A resource that it must run with is on another node.
    Elsewhere,
    /// The configuration is meant to keep it away.
    Excluded,
    Foreign,
}

/// The links behind a reason.
pub(super) struct ReasonChain<'c, 'a> {
    context: &'c WhyContext<'a>,
    scope: ChainScope,
    last: ChainLink,
    /// The steps from one resource to another that were taken. Constraints can form a circle.
    taken: BTreeSet<[ResourceId; 2]>,
}

impl Reason {
    /// The reason of the follower, if this one only passes it on.
    pub fn innermost(&self) -> &Self {
        if let Cause::Follower { because, .. } = &self.cause { because.innermost() } else { self }
    }

    fn step(&self) -> Option<[ResourceId; 2]> {
        let inner = self.innermost();
        Some([inner.resource.clone(), inner.cause.needed()?])
    }
}

impl Cause {
    /// The other resource that has the next reason.
    pub(super) fn needed(&self) -> Option<ResourceId> {
        match self {
            Self::Promotion(cause) => cause.needed(),
            Self::With { with: other, .. }
            | Self::After { first: other, .. }
            | Self::TooFewInstances { first: other, .. }
            | Self::Interleaved { first: other, .. }
            | Self::Container { container: other, .. }
            | Self::Unrunnable { resource: other, .. }
            | Self::LosesConnection(other)
            | Self::NoConnection(other) => Some(other.clone()),
            // Pacemaker's reason is `unrunnable db start`.
            Self::CannotChange { reason, .. } => {
                reason.as_ref()?.strip_prefix("unrunnable ")?.split([' ', ':']).next().map(ResourceId::new)
            }
            _ => None,
        }
    }

    /// Where the other resource is missing.
    fn scope(&self) -> ChainScope {
        match self {
            Self::Promotion(cause) => cause.scope(),
            Self::With { on, .. } if !on.is_empty() => ChainScope::SameNode,
            Self::Container { on: Some(_), .. } | Self::Interleaved { .. } | Self::Unrunnable { .. } => {
                ChainScope::SameNode
            }
            _ => ChainScope::AllNodes,
        }
    }
}

impl Iterator for ReasonChain<'_, '_> {
    type Item = ChainLink;

    fn next(&mut self) -> Option<ChainLink> {
        let step = self.last.reason.step()?;
        self.taken.insert(step.clone());
        let [_, needed] = step;
        self.last = self.next_link(&needed)?;
        Some(self.last.clone())
    }
}

impl ReasonChain<'_, '_> {
    /// All links. From a circle, it goes back to the last resource that has a further reason; a circle stays only if none has.
    fn without_circles(mut self) -> Vec<ChainLink> {
        let start = self.last.clone();
        let mut links: Vec<ChainLink> = Vec::new();
        let mut circle = Vec::new();
        while let Some(link) = self.next() {
            if link.reason.cause != Cause::Circle {
                links.push(link);
                continue;
            }
            if circle.is_empty() {
                circle.extend(links.iter().cloned().chain([link]));
            }
            if links.pop().is_none() {
                return circle;
            }
            self.last.clone_from(links.last().unwrap_or(&start));
        }
        links
    }

    fn next_link(&self, needed: &ResourceId) -> Option<ChainLink> {
        let context = self.context;
        let cause = &self.last.reason.innermost().cause;
        let mut here = &self.last.node;
        if let Cause::Unrunnable { node, .. } = cause {
            here = node;
            let settings = context.index.root(needed).map_or_default(|root| context.settings(root, needed));
            let state = context.node_state(node).map(|cause| reason(needed, cause));
            let held = settings.into_iter().find(|one| one.cause.is_block() || one.kind() == "unmanaged");
            if let Some(reason) = held.or(state).filter(|reason| self.is_new(reason)) {
                return Some(ChainLink { node: node.clone(), reason });
            }
        }
        let is_anywhere = self.scope == ChainScope::AllNodes && cause.scope() == ChainScope::AllNodes;
        let nodes = if is_anywhere { context.situation.nodes() } else { vec![here] };
        let answers = nodes.into_iter().filter_map(|node| context.shared_answer(needed, node));
        let hindered = answers.filter(|answer| answer.obstacles().next().is_some());
        let best = hindered.min_by_key(|answer| (context.remoteness(answer), answer.node != *here))?;
        let circle = is_anywhere.then(|| reason(needed, Cause::Circle));
        let reason = best.obstacles().find(|reason| self.is_new(reason)).cloned().or(circle)?;
        Some(ChainLink { node: best.node.clone(), reason })
    }

    fn is_new(&self, reason: &Reason) -> bool {
        reason.step().is_none_or(|step| !self.taken.contains(&step))
    }
}

impl<'a> WhyContext<'a> {
    pub(super) fn chain(&self, reason: &Reason, node: &NodeName, scope: ChainScope) -> ReasonChain<'_, 'a> {
        let last = ChainLink { node: node.clone(), reason: reason.clone() };
        ReasonChain { context: self, scope, last, taken: BTreeSet::new() }
    }

    pub(super) fn add_chains(&self, place: &mut NodeAnswer) {
        if matches!(place.standing, PlacementStatus::Follows(_)) {
            return;
        }
        for reason in place.reasons.iter_mut().chain(&mut place.unpromoted) {
            reason.behind = self.chain(reason, &place.node, ChainScope::AllNodes).without_circles();
        }
    }

    /// For a resource that gets no node, no promotion or too few replicas: the ends of the chains on the node that is nearest to running it.
    pub(super) fn first_causes(&self, id: &ResourceId, answers: &[NodeAnswer]) -> Vec<ChainLink> {
        let role = answers.iter().any(|place| !place.unpromoted.is_empty()).then_some(&Role::Promoted);
        let is_served = self.nodes_of(id, role).is_some_and(|nodes| !nodes.is_empty());
        let lacks_replica = self.index.get(id).is_some_and(|found| {
            matches!(found.root, Item::Bundle(_))
                && found.parts.len() > 1
                && found.root.primitives().any(|part| self.is_nowhere(&part.id))
        });
        if is_served && !lacks_replica {
            return Vec::new();
        }
        let hindered = answers.iter().filter(|place| place.obstacles().next().is_some());
        let hindered = hindered.filter(|place| !is_served || !place.reasons.is_empty());
        let Some(best) = hindered.min_by_key(|place| self.remoteness(place)) else { return Vec::new() };
        let mut ends: Vec<ChainLink> = Vec::new();
        for reason in best.obstacles() {
            let own = ChainLink { node: best.node.clone(), reason: reason.clone() };
            let end = reason.behind.last().cloned().unwrap_or(own);
            if ends.iter().all(|known| known.description() != end.description()) {
                ends.push(end);
            }
        }
        ends
    }

    fn remoteness(&self, place: &NodeAnswer) -> Remoteness {
        let each = place.obstacles().map(|reason| match &reason.cause {
            _ if place.is_foreign() => Remoteness::Foreign,
            _ if self.is_intended(reason) => Remoteness::Excluded,
            _ if place.reasons.is_empty() => Remoteness::Unpromoted,
            Cause::ReplicasPerHost(_) | Cause::Instances { .. } => Remoteness::Excluded,
            Cause::Unexplained(_) => Remoteness::Unexplained,
            Cause::With { on, .. } if !on.is_empty() => Remoteness::Elsewhere,
            _ if reason.kind() == "node" => Remoteness::Out,
            _ => Remoteness::Usable,
        });
        each.max().unwrap_or(Remoteness::Foreign)
    }

    /// Whether the configuration is meant to keep the resource away.
    pub(super) fn is_intended(&self, reason: &Reason) -> bool {
        match &reason.cause {
            Cause::NotEnabled | Cause::Rule { .. } | Cause::Exclusive { .. } | Cause::NotOnRemote => true,
            Cause::Ban { constraint, score: Score::MinusInfinity, origin: None, .. } => self
                .rules()
                .and_then(|rules| rules.locations.get(constraint))
                .is_some_and(|rule| rule.variable.is_none()),
            _ => false,
        }
    }
}
