//! A drill or a rolling run in progress, and the advice that would get in its way.

use super::context::RuleContext;
use super::finding::Finding;
use super::rule::RunCause;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, info, raise};
use crate::model::tools::run_mark::{RUN_MARK, RunKind, RunMark};
use crate::model::values::fixes::{Fix, Remedy, fix};
use crate::model::values::text::Text;

pub(super) fn marked(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(mark) = context.cluster.run_mark() else { return Vec::new() };
    let finding = info(Rule::RunInProgress, Topic::Cluster, context.cluster.describe_run(&mark, context.now))
        .meaning("No second drill or rolling run begins until it has ended")
        .help(mark.way_on().without_keys());
    let stored = context.cluster.option(RUN_MARK).map_or("", Text::as_str);
    vec![raise(context.with_status_evidence(finding, format!("{RUN_MARK}={stored}")))]
}

/// Replaces each fix that would bring back a node which the run has taken away.
pub(super) fn correct_fixes(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    let Some(mark) = context.cluster.run_mark().filter(|mark| !mark.nodes.is_empty()) else { return };
    for result in results {
        let RuleOutcome::Found(problem, _) = result else { continue };
        let (before, way_on) = (problem.steps.len(), way_on(&mark));
        // A drill may power its node on, and a confirmed fencing would then be false.
        let confirms = |own: &Remedy| matches!(own, Remedy::ConfirmOff(node) if mark.nodes.contains(node));
        problem.steps.retain(|step| mark.kind != Some(RunKind::Drill) || !step.names(confirms));
        if problem.steps.len() < before {
            problem.steps.push(way_on);
        } else if context.has_quorum() != Some(false) && is_caused(context, problem, &mark) {
            problem.steps = vec![way_on];
        }
    }
}

fn way_on(mark: &RunMark) -> Fix {
    fix![format!("a {} has this node: ", mark.noun()), mark.way_on()].without_keys()
}

/// Whether a finding only says that a node of the run is away.
fn is_caused(context: &RuleContext<'_>, problem: &Finding, mark: &RunMark) -> bool {
    let is_of_node = mark.nodes.iter().any(|node| problem.subject.involves(node));
    let mut away = context
        .members()
        .iter()
        .filter(|member| member.state() != crate::model::tools::pacemaker::member::NodeState::Online);
    match problem.rule.row().run {
        Some(RunCause::Node) => is_of_node,
        Some(RunCause::Count) => away.clone().next().is_some() && away.all(|member| mark.nodes.contains(&member.name)),
        None => false,
    }
}
