//! What happens during an action although its forecast does not have it: a fencing, a failure, a stop, or a loop of failures.
//!
//! Only records count. A resource that merely looks stopped is no surprise, because all do while a new DC collects their history.

use std::collections::{BTreeMap, BTreeSet};

use super::super::catalog::disturbed_by_probes;
use super::super::intent::Intent;
use super::super::plan::{ActionPlan, StepNode};
use super::verifier::describe_failure;
use crate::forecast::preview::Preview;
use crate::forecast::settle::PlacedPrimitive;
use crate::model::phrases::FIX;
use crate::model::{
    CompletedOperation, Failure, FenceStatus, Fix, Item, NodeName, NodeState, ResourceId, Task, Text, UNFENCE, shell,
};
use crate::situation::Situation;
use crate::situation::operands::list;

/// How often what had failed before must fail again to count as a loop. The action may be what ends that loop.
const LOOP_LENGTH: usize = 3;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Surprises {
    /// The nodes that must not be fenced, each with its last fencing.
    spared_nodes: BTreeMap<NodeName, Option<Text>>,
    /// The last fencing of each node but the one that the action itself fences.
    last_fencings: BTreeMap<NodeName, Option<Text>>,
    /// Whether the scheduler has said what becomes of the resources.
    watches_resources: bool,
    /// The primitives that the forecast changes.
    changed: BTreeSet<ResourceId>,
    /// The instances that must keep running.
    spared: BTreeSet<PlacedPrimitive>,
    /// The primitives that the plan has warned can restart.
    may_restart: BTreeSet<ResourceId>,
    earlier_operations: Vec<CompletedOperation>,
    earlier_failures: Vec<Failure>,
    /// The failures since the action began, oldest first.
    failures: Vec<Failure>,
    /// How many of them came before its last command had ended.
    early_failures: usize,
    are_commands_over: bool,
}

impl Surprises {
    pub(super) fn new(plan: &ActionPlan, preview: &Preview, situation: Situation<'_>) -> Self {
        let last_fencings = last_fencings(plan, situation);
        let Some((forecast, status)) = plan.forecast.as_ref().zip(situation.status()) else {
            return Self { spared_nodes: started_nodes(plan, situation), last_fencings, ..Self::default() };
        };
        let followers = disturbed_by_probes(&plan.intent, situation).into_iter().flat_map(Item::primitives);
        let mut may_restart: BTreeSet<_> = followers.map(|part| part.id.clone()).collect();
        let changes = preview.changes().iter().chain(preview.later_changes()).chain(forecast.deferred_changes());
        let mut changed: BTreeSet<_> = changes.map(|change| change.resource.clone()).collect();
        changed.extend(plan.stopped_by_drbd(situation));
        may_restart.retain(|id| !changed.contains(id));

        let up = status.members.iter().filter(|member| member.state().is_up()).map(|member| &member.name);
        let started = started_nodes(plan, situation);
        let spared_nodes = up.chain(started.keys()).filter(|node| {
            !forecast.fenced.contains(*node) && plan.intent.victim() != Some(node) && !is_being_fenced(node, situation)
        });
        // The recovery of a resource that keeps failing stops others too.
        let is_calm = !status.primitives().any(|part| part.has_failed() || part.role.is_moving());
        // A service that is down can follow a node that returns, with the parts of it that still run.
        let absent = situation.cluster.absent_nodes(situation.now);
        let may_recover = plan.intent.is_return() && status.resources.iter().any(|service| service.is_down(&absent));
        let is_certain = is_calm && !may_recover && forecast.unsettled.is_none() && forecast.failures.is_empty();
        let unchanged = status.primitives().filter(|part| {
            is_certain && !part.is_fence_device() && !changed.contains(&ResourceId::new(part.id.without_instance()))
        });

        Self {
            spared_nodes: spared_nodes.map(|node| (node.clone(), situation.last_fenced(node))).collect(),
            last_fencings,
            // A stop of the stack, and the end of a split brain, must not be left half done for a failed monitor.
            watches_resources: preview.missing.is_none()
                && (plan.intent.brings_nodes()
                    || !matches!(plan.intent, Intent::Stack(_) | Intent::Resolve { .. } | Intent::Drbd { .. })),
            spared: unchanged
                .flat_map(|part| part.on.iter().map(|node| PlacedPrimitive::new(&part.id, node)))
                .collect(),
            may_restart,
            changed,
            earlier_operations: status.operations.clone(),
            earlier_failures: status.failures.clone(),
            ..Self::default()
        }
    }

    /// Keeps the failures, because the status has only the last one of each instance.
    pub(super) fn track(&mut self, are_commands_over: bool, situation: Situation<'_>) {
        for failure in
            situation.status().filter(|_| self.watches_resources).into_iter().flat_map(|status| &status.failures)
        {
            if !self.earlier_failures.iter().chain(&self.failures).any(|known| is_same(known, failure)) {
                self.failures.push(failure.clone());
            }
        }
        self.are_commands_over = are_commands_over;
        if !are_commands_over {
            self.early_failures = self.failures.len();
        }
    }

    /// The first surprise, with its cause and the next step.
    pub(super) fn first(&self, plan: &ActionPlan, situation: Situation<'_>) -> Option<String> {
        if !situation.is_fresh() {
            return None;
        }
        if plan.intent.is_of_stack() && !self.are_commands_over {
            return self.fencing(situation);
        }
        self.fencing(situation).or_else(|| self.failure(plan, situation)).or_else(|| self.stop(situation))
    }

    /// Whether a surprise could pass unseen at the moment.
    pub(super) fn is_blind(&self, situation: Situation<'_>) -> bool {
        self.watches_resources && !situation.is_fresh()
    }

    /// The primitives that have failed as their forecast said.
    pub(super) fn foreseen_failure(&self, plan: &ActionPlan) -> Option<String> {
        let forecast = plan.forecast.as_ref()?;
        let failure = self.failures.iter().find(|failure| forecast.fails(&failure.resource))?;
        Some(format!("as previewed, {}", describe_failure(failure)))
    }

    /// The primitives that have restarted, as the plan said they could.
    pub(super) fn foreseen_restarts(&self, situation: Situation<'_>) -> Option<String> {
        let new = situation.status()?.operations.iter().filter(|done| !self.earlier_operations.contains(done));
        let restarted = new.filter(|done| done.task == Task::Start && self.may_restart.contains(&done.resource));
        let ids: BTreeSet<_> = restarted.map(|done| &done.resource).collect();
        (!ids.is_empty()).then(|| format!("restarted during the probes: {}", list(&Vec::from_iter(ids))))
    }

    /// A note for each node that was fenced during the action, whatever else has ended it. `failure`: what has, which may name one.
    pub(super) fn fencings(&self, failure: Option<&str>, situation: Situation<'_>) -> Vec<String> {
        let mut notes = Vec::new();
        for (node, before) in &self.last_fencings {
            let is_named = failure.is_some_and(|failure| failure == self.describe_fencing(node, true));
            if situation.is_fenced_since(node, before.as_ref()) && !is_named {
                notes.push(format!("{node} was fenced during this action"));
            }
        }
        notes
    }

    /// Whether a node of the action itself is fenced.
    pub(super) fn is_own_node_fenced(&self, plan: &ActionPlan, situation: Situation<'_>) -> bool {
        let mut own = self.spared_nodes.iter().filter(|(node, _)| plan.intent.concerns(node));
        own.any(|(node, before)| is_being_fenced(node, situation) || situation.is_fenced_since(node, before.as_ref()))
    }

    fn fencing(&self, situation: Situation<'_>) -> Option<String> {
        let was_fenced = |node: &NodeName, before: &Option<Text>| {
            situation.is_fenced_since(node, before.as_ref()) && !situation.state(node).is_some_and(NodeState::is_up)
        };
        let mut spared = self.spared_nodes.iter();
        let (node, before) =
            spared.find(|(node, before)| is_being_fenced(node, situation) || was_fenced(node, before))?;
        Some(self.describe_fencing(node, was_fenced(node, before)))
    }

    fn describe_fencing(&self, node: &NodeName, is_over: bool) -> String {
        let state = if is_over { "was fenced" } else { "is to be fenced" };
        let cause = self.failures.iter().rfind(|failure| failure.node == *node);
        let cause = cause.map_or_else(String::new, |failure| format!(": {}", describe_failure(failure)));
        format!("unexpected: {node} {state}{cause}; {FIX} {}", Fix::from(shell!["history"]))
    }

    fn failure(&self, plan: &ActionPlan, situation: Situation<'_>) -> Option<String> {
        let forecast = plan.forecast.as_ref()?;
        self.failures.iter().find_map(|failure| {
            let id = &failure.resource;
            let part = situation.primitives().find(|part| failure.is_of(&part.id))?;
            let is_own = plan.is_about(&part.id, situation);
            let is_harmless = part.failure_ignored == Some(true) || (part.is_fence_device() && !is_own);
            // The failure of another service must not leave a move half done.
            let is_concerned = is_own || self.changed.contains(&part.id);
            if !is_concerned && !self.are_commands_over {
                return None;
            }
            if is_harmless || forecast.fails(id) || forecast.fenced.contains(&failure.node) {
                return None;
            }

            let fix = why(&part.id, situation);
            if !self.earlier_failures.iter().any(|earlier| is_same_operation(earlier, failure)) {
                return Some(format!("unexpected: {}; {fix}", describe_failure(failure)));
            }
            let repeats = self.failures.iter().skip(self.early_failures).filter(|own| is_same_operation(own, failure));
            let is_loop = repeats.count() >= LOOP_LENGTH && is_concerned;
            is_loop.then(|| format!("{id} keeps failing: {}; {fix}", describe_failure(failure)))
        })
    }

    fn stop(&self, situation: Situation<'_>) -> Option<String> {
        // A stop after a failure is its recovery, and the failure has been judged.
        let status = situation.status().filter(|_| self.watches_resources && self.failures.is_empty())?;
        let CompletedOperation { resource, node, task, .. } = status.operations.iter().find(|done| {
            matches!(done.task, Task::Stop | Task::Demote)
                && self.spared.contains(&PlacedPrimitive::new(&done.resource, &done.node))
                && !self.may_restart.contains(&done.resource)
                && !self.earlier_operations.contains(done)
        })?;
        Some(format!("unexpected: {} of {resource} on {node}; {}", task.word(), why(resource, situation)))
    }
}

/// The nodes that join a running cluster, each with its last fencing. In a cold start, that history is still unknown.
fn started_nodes(plan: &ActionPlan, situation: Situation<'_>) -> BTreeMap<NodeName, Option<Text>> {
    let steps = plan.steps.iter().filter(|_| plan.intent.starts_stack() && situation.is_cluster_idle());
    let nodes = steps.filter_map(|step| if let StepNode::Node(node) = &step.at { Some(node) } else { None });
    nodes.map(|node| (node.clone(), situation.last_fenced(node))).collect()
}

/// Without the fencer's history, an old fencing could later look like a new one.
fn last_fencings(plan: &ActionPlan, situation: Situation<'_>) -> BTreeMap<NodeName, Option<Text>> {
    let Some(status) = situation.status().filter(|status| status.fencing.is_some()) else { return BTreeMap::new() };
    let others = status.members.iter().map(|member| &member.name).filter(|node| plan.intent.victim() != Some(node));
    others.map(|node| (node.clone(), situation.last_fenced(node))).collect()
}

fn is_being_fenced(node: &NodeName, situation: Situation<'_>) -> bool {
    let mut events = situation.status().into_iter().flat_map(|status| status.fencing.iter().flatten());
    situation.state(node) == Some(NodeState::UncleanOnline)
        || events.any(|event| event.target == *node && event.status == FenceStatus::Pending && event.action != UNFENCE)
}

fn why(resource: &ResourceId, situation: Situation<'_>) -> String {
    format!("{FIX} {}", situation.cluster.render(&Fix::ask_why(resource)))
}

fn is_same_operation(one: &Failure, other: &Failure) -> bool {
    one.resource == other.resource && one.node == other.node && one.task == other.task
}

fn is_same(one: &Failure, other: &Failure) -> bool {
    is_same_operation(one, other) && one.last_change == other.last_change
}
