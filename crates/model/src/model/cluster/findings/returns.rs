//! No fix brings a node back before what stands against its return. But a service that is down comes first.

use std::collections::{BTreeMap, BTreeSet};

use super::RuleOutcome;
use super::context::RuleContext;
use super::rules::Rule;
use super::topic::Topic;
use crate::model::cluster::returns::ReturnHarm;
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::Item;
use crate::model::values::fixes::{Fix, Remedy, fix, own};
use crate::model::values::ids::{NodeName, ResourceId};

pub(super) fn correct_fixes(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    let connected = context.cluster.connected().map(|(node, view)| (node, Some(view)));
    // A node that is off can have been fenced for a failure that its start would repeat.
    let is_fenced_for_failure = |node: &NodeName| {
        let Some(incident) = context.cluster.open_incident(context.now) else { return false };
        context.cluster.failures_that_keep_out(incident).any(|failure| failure.node == *node)
    };
    let away = context.state.nodes.iter().filter(|row| row.state.is_gone() && !row.state.is_unclean());
    let off =
        away.filter(|row| context.cluster.connected_view(&row.name).is_none() && is_fenced_for_failure(&row.name));
    let off = off.map(|row| (&row.name, None));
    for (node, view) in connected.chain(off) {
        let remedy = match context.node_state(node) {
            NodeState::Standby => Remedy::Online(node.clone()),
            _ if view.is_some_and(|view| view.runs_pacemaker() == Some(true)) => continue,
            _ => Remedy::StartCluster,
        };
        let Some(obstacle) = context.cluster.return_obstacles(node, context.now).into_iter().next() else { continue };
        if view.is_none() && obstacle.harm != ReturnHarm::SameFailure && context.has_quorum() != Some(true) {
            continue;
        }
        let is_return = |step: &Fix| step.names(|named| *named == remedy || *named == own!["cluster", "start", node]);
        for result in &mut *results {
            let RuleOutcome::Found(problem, _) = result else { continue };
            let is_about_it = (problem.rule.is_stack_down() || problem.rule == Rule::NodeStandby)
                && (problem.subject == Topic::Cluster || problem.subject.involves(node));
            let position = problem.steps.iter().position(is_return).filter(|_| view.is_some() || is_about_it);
            let Some(position) = position.or((is_about_it && !problem.steps.is_empty()).then_some(0)) else { continue };
            // One firewall can stand against several nodes.
            if problem.steps.contains(&obstacle.fix) && problem.subject == Topic::Cluster {
                continue;
            }
            if is_about_it && obstacle.harm < ReturnHarm::SameFailure {
                problem.extend_title(&obstacle.cause);
            }
            // After another step, the return is worded as a later one already.
            if position > 0 {
                problem.steps.insert(position, obstacle.fix.clone());
                continue;
            }
            let then = fix!["then: ", problem.steps[position].clone()];
            problem.steps.splice(position..=position, [obstacle.fix.clone(), then]);
        }
    }
}

/// Puts the steps first that end an outage, even if a run has that node.
pub(super) fn offer_ways_back(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    let absent = context.cluster.absent_nodes(context.now);
    let services = context.status().into_iter().flat_map(|status| &status.resources);
    let down: Vec<&Item> = services.filter(|service| service.is_down(&absent)).collect();
    if down.is_empty() {
        return;
    }

    let index = context.index();
    let mut of_service: BTreeMap<&ResourceId, BTreeSet<usize>> = BTreeMap::new();
    let mut of_standby: BTreeMap<NodeName, usize> = BTreeMap::new();
    for (position, result) in results.iter().enumerate() {
        let RuleOutcome::Found(problem, _) = result else { continue };
        for root in problem.down.iter().flat_map(|title| &title.services).filter_map(|id| index.root(id)) {
            of_service.entry(root.id()).or_default().insert(position);
        }
        if let (Rule::NodeStandby, Topic::Node(node)) = (problem.rule, &problem.subject) {
            of_standby.insert(node.clone(), position);
        }
    }
    for service in down {
        let Some(way) = context.cluster.way_back(index, service, context.now) else { continue };
        for position in of_service.get(service.id()).into_iter().flatten().chain(of_standby.get(&way.node)) {
            if let RuleOutcome::Found(problem, _) = &mut results[*position]
                && !problem.steps.iter().any(|step| way.is_in(step))
            {
                problem.steps.insert(0, way.fix.clone());
            }
        }
    }
}
