//! The next failover: nodes that cannot be fenced, and services without a node to go to.

use std::collections::BTreeMap;

use super::context::{RuleContext, list};
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, Severity, raise, raise_after, unknown, warning};
use crate::model::cluster::fencing::fenceability::FenceObstacle;
use crate::model::cluster::readiness::{FailoverObstacle, ObstacleKind};
use crate::model::tools::pacemaker::member::NodeKind;
use crate::model::values::fixes::{Fix, Remedy, fix};
use crate::model::values::ids::{NodeName, ResourceId};

/// Nodes that run, and that no other node could fence.
pub(super) fn unfenceable(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    // A guest node is recovered by its own resource.
    let machines = context.members().iter().filter(|member| !matches!(member.kind, NodeKind::Guest(_)));
    for node in machines.filter(|member| member.state().is_up()).map(|member| &member.name) {
        let Some(obstacle) = context.cluster.fenceability(node, &[]).device_obstacle() else { continue };
        // These are findings themselves.
        if matches!(obstacle, FenceObstacle::LastFailed | FenceObstacle::Refuted(_)) {
            continue;
        }
        let has_services = context.status().is_some_and(|status| !status.services_only_on(node).is_empty());
        let state = if has_services { format!("no failover from {node}") } else { format!("{node} cannot be fenced") };
        let mut finding = cannot_be_fenced(node, &state, &obstacle);
        if obstacle == FenceObstacle::NotListed(None)
            && let Some((device, name)) = unknown_target(context)
        {
            finding.extend_title(&format!("{device} lists {name}, which is not a node"));
            finding =
                finding.help(Fix::advice(format!("or, if the host name of {name} was changed by mistake, restore it")));
        }
        results.push(raise(finding));
    }
    results
}

/// A name that a fence device lists, and that no node has.
fn unknown_target<'a>(context: &RuleContext<'a>) -> Option<(&'a ResourceId, &'a NodeName)> {
    let status = context.status()?;
    context.cluster.readiness().fence_setup()?.devices.iter().find_map(|device| {
        Some((&device.id, device.targets.iter().flatten().find(|name| status.member(name).is_none())?))
    })
}

pub(super) fn cannot_be_fenced(node: &NodeName, state: &str, obstacle: &FenceObstacle) -> Finding {
    warning(Rule::Unfenceable, node, format!("{state}: {}", obstacle.description(node)))
        .meaning("If this node is lost, the cluster waits for its fencing, and its resources stay down")
        .help(obstacle.fix(node))
}

/// Services that would stay down after the loss of a node: one finding for each node.
pub(super) fn no_failover(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let failovers = &context.cluster.readiness().failovers;
    let mut blocked: BTreeMap<&NodeName, Vec<(&ResourceId, &FailoverObstacle)>> = BTreeMap::new();
    for (node, service, takeover) in failovers.answers() {
        if let Some(obstacle) = takeover.obstacle().filter(|obstacle| !has_own_finding(context, obstacle)) {
            blocked.entry(node).or_default().push((service, obstacle));
        }
    }
    let mut results: Vec<_> = blocked.iter().filter_map(|(node, services)| node_finding(node, services)).collect();
    results.extend(failovers.missing().map(|why| unknown(Rule::NoFailover, Topic::Cluster, why)));
    results
}

/// Whether the cause is reported already, by the findings of the previous refresh. An ignored one reports nothing.
fn has_own_finding(context: &RuleContext<'_>, obstacle: &FailoverObstacle) -> bool {
    let mut problems = context.cluster.counted_findings().filter(|problem| problem.severity > Severity::Info);
    problems.any(|problem| match obstacle.kind {
        ObstacleKind::Fencing | ObstacleKind::FalseFencing => {
            matches!(
                problem.rule,
                Rule::Unfenceable
                    | Rule::FenceRefuted
                    | Rule::NotReset
                    | Rule::FencingFailed
                    | Rule::NoFenceDevice
                    | Rule::TwoWithoutFencing
            )
        }
        ObstacleKind::Quorum => matches!(problem.rule, Rule::QuorumFragile | Rule::NoQuorum),
        ObstacleKind::Handler => matches!(problem.rule, Rule::FailoverHangs | Rule::FenceHandlerMissing),
        ObstacleKind::Copies | ObstacleKind::OldCopy => {
            problem.subject.drbd().is_some() || problem.rule == Rule::CopyBehind
        }
        ObstacleKind::LocalData => problem.rule == Rule::DataOutsideVolume,
        ObstacleKind::Nodes => problem.rule.is_node_unavailable(),
        ObstacleKind::Equipment => problem.rule == Rule::UnitMissing && lacks_only_units(context, obstacle),
        ObstacleKind::Placement => false,
    })
}

fn lacks_only_units(context: &RuleContext<'_>, obstacle: &FailoverObstacle) -> bool {
    let comparisons = context.cluster.readiness().inspection.spares.iter();
    let mut of_units = comparisons.filter(|one| one.lacks.iter().all(|lack| lack.unit().is_some()));
    of_units.any(|one| one.obstacle().as_ref() == Some(obstacle))
}

fn node_finding(node: &NodeName, blocked: &[(&ResourceId, &FailoverObstacle)]) -> Option<RuleOutcome> {
    let services: Vec<_> = blocked.iter().map(|(service, _)| *service).collect();
    let mut obstacles: Vec<&FailoverObstacle> = Vec::new();
    for (_, obstacle) in blocked {
        if !obstacles.contains(obstacle) {
            obstacles.push(obstacle);
        }
    }
    let (first, others) = obstacles.split_first()?;
    let title = format!("no failover for {}: {}", list(&services), first.description);
    let others: Vec<_> = others.iter().map(|obstacle| obstacle.description.as_str()).collect();
    let more = if others.is_empty() { String::new() } else { format!(". Further causes: {}", list(&others)) };
    let fixes = obstacles.iter().filter_map(|obstacle| obstacle.fix.clone()).take(3);
    let finding = warning(Rule::NoFailover, node, title)
        .meaning(format!("The cluster could not recover if {node} were lost{more}"))
        .steps(fixes)
        .help(fix!["all causes: ", Remedy::WhatIfLost(node.clone())]);
    // A copy of DRBD 9 is Consistent for a moment whenever it loses its Primary.
    let may_pass = obstacles.iter().all(|obstacle| obstacle.kind == ObstacleKind::Copies);
    Some(raise_after(finding, u64::from(may_pass)))
}
