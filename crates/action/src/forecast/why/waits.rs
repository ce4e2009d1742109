//! What a planned start waits for. The scores only select its node; the transition decides when it happens.

use std::collections::BTreeSet;

use super::answer::{NodeAnswer, PlacementStatus};
use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::cluster::findings::Unfencing;
use crate::model::{Item, NodeName, ResourceId, Role, SimulatedStep, UNFENCE};

impl WhyContext<'_> {
    /// The fencings first, then the operations that run already, then those that are planned.
    pub(super) fn waits(&self, root: &Item, place: &NodeAnswer) -> Vec<Reason> {
        let id = &place.about;
        if !self.is_placed(id, &place.node) {
            return Vec::new();
        }
        let awaited = self.graph.map_or_default(|graph| graph.before_start(id, &place.node));
        let steps = awaited.iter().filter(|action| action.is_runnable).filter_map(|action| action.step.as_ref());
        let mut causes: Vec<Cause> = steps.filter_map(|step| self.wait_for(step, root)).collect();
        if place.standing == PlacementStatus::Starts {
            causes.extend(self.running_operations(root));
        }
        causes.sort_by_key(Cause::rank);
        causes.into_iter().map(|cause| reason(id, cause)).collect()
    }

    /// Probes and the operations of the resource itself belong to each start, and are left out.
    fn wait_for(&self, step: &SimulatedStep, root: &Item) -> Option<Cause> {
        Some(match step.clone() {
            SimulatedStep::Fence(action, node) if action == UNFENCE => {
                Cause::AwaitsUnfencing(Unfencing::of(self.situation.cluster, &node))
            }
            SimulatedStep::Fence(_, node) => Cause::AwaitsFencing(node),
            SimulatedStep::Operation { task, resource, .. }
                if task == "monitor" || self.index.is_in(&resource, root) =>
            {
                return None;
            }
            SimulatedStep::Operation { task, resource, node, .. } => {
                Cause::AwaitsOperation { task, resource, node: node? }
            }
        })
    }

    /// An operation that has begun is in no later transition, so the orders lead to it.
    fn running_operations(&self, root: &Item) -> Vec<Cause> {
        let mut visited = BTreeSet::from([root.id()]);
        let mut open = vec![root];
        let mut found = Vec::new();
        while let Some(item) = open.pop() {
            for part in item.primitives().filter(|part| part.role.is_moving()) {
                found.extend(part.on.first().map(|node| Cause::AwaitsResult {
                    resource: part.id.clone(),
                    role: part.role.clone(),
                    node: node.clone(),
                }));
            }
            let orders = self.index.ties(item).for_start.orders.iter().copied().flatten();
            open.extend(
                orders.filter_map(|order| self.index.root(&order.first)).filter(|first| visited.insert(first.id())),
            );
        }
        found
    }

    /// The blocked change of a primitive, with the furthest action before it that cannot run.
    pub(super) fn blocked_change(&self, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let changes = self.blocked_changes(id);
        let change = changes.iter().find(|change| change.to.as_ref() == Some(node)).or(changes.first())?;
        let target = change.to.as_ref().unwrap_or(node);
        let awaited = self.graph.map_or_default(|graph| graph.before_start(id, target));
        let unrunnable =
            awaited.iter().rev().filter(|action| !action.is_runnable).find_map(|action| action.step.clone());
        let cause = match unrunnable {
            Some(SimulatedStep::Operation { task, resource, node: Some(node), .. })
                if resource != *id || task != "start" =>
            {
                Cause::Unrunnable { task, resource, node }
            }
            _ => match self.situation.unclean().first().filter(|_| change.reason.is_none()) {
                Some(&unclean) => Cause::AwaitsFencing(unclean.clone()),
                None => Cause::CannotChange { kind: change.kind.clone(), reason: change.reason.clone() },
            },
        };
        Some(reason(id, cause))
    }

    /// The UNCLEAN node from which the resource recovers only after fencing.
    pub(super) fn awaited_fencing(&self, id: &ResourceId, answers: &[NodeAnswer]) -> Option<NodeName> {
        let found = self.index.get(id)?;
        let status = self.situation.status().filter(|status| status.options.fencing_enabled != Some(false))?;
        let is_plain_clone = matches!(found.root, Item::Clone(set) if !set.promotable);
        if is_plain_clone || found.parts.iter().all(|part| part.is_fence_device()) {
            return None;
        }
        let serving = found.parts.iter().filter(|part| !found.root.is_promotable() || part.role == Role::Promoted);
        let on: BTreeSet<_> = serving.flat_map(|part| &part.on).collect();
        let is_enabled = !found.root.is_disabled() && found.parts.first().is_some_and(|part| part.is_enabled());
        let mut machines = self.situation.unclean().into_iter().filter(|node| status.resource_of_guest(node).is_none());
        let awaited = machines.find(|node| {
            let mut waits = answers.iter().flat_map(|place| place.waits.iter().chain(&place.reasons));
            // Without the transition, each start is taken to wait for each fencing.
            on.contains(node)
                || waits.any(|wait| matches!(&wait.cause, Cause::AwaitsFencing(target) if target == *node))
                || (self.graph.is_none() && on.is_empty() && is_enabled)
        });
        awaited.cloned()
    }
}
