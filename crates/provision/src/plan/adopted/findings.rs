//! Puts the findings about a running cluster into its plan.

use std::collections::BTreeSet;

use super::setup;
use crate::model::cluster::findings::Severity;
use crate::model::cluster::findings::setup::{failed_start, stray_node};
use crate::model::tools::cib::CibElement;
use crate::model::units::joined;
use crate::model::{FenceSetup, Finding, FixReader, NodeName, ResourceId};
use crate::plan::{Level, Planner};

/// Reports all findings of an adopted cluster.
pub(super) fn report_all(planner: &mut Planner<'_>, cib: CibElement<'_>, fencing: &FenceSetup) {
    let cluster = setup::cluster(planner, cib, fencing);
    let problems = cluster.problems();
    for problem in &problems {
        report(planner, problem);
    }
    report_state(planner, cib, &|_| true, &problems);
    // The severity of a finding describes the present, but the exit code of a plan is about the next failover.
    let latent = problems.iter().filter(|problem| cluster.is_latent_failure(problem));
    let rules: BTreeSet<_> = latent.map(|problem| problem.rule.id()).collect();
    if !rules.is_empty() {
        let what = format!("the next failover can fail or lose data, because of: {}", joined(rules, ", "));
        planner.check(Level::Critical, None, what, "see the findings with these ids");
    }
}

/// Reports what no step of a plan repairs, except for the problems that are `known` already.
pub(super) fn report_state(
    planner: &mut Planner<'_>,
    cib: CibElement<'_>,
    is_relevant: &dyn Fn(&str) -> bool,
    known: &[Finding],
) {
    for node in setup::stray_nodes(planner, cib) {
        report(planner, &stray_node(&node));
    }
    let failed = planner.machines.iter().flat_map(|machine| &machine.failed).filter(|id| is_relevant(id));
    let failed: BTreeSet<_> = failed.map(|id| ResourceId::new(id)).collect();
    for id in &failed {
        report(planner, &failed_start(id));
    }
    for change in setup::manual_changes(planner, cib) {
        let problem = change.problem();
        if !known.contains(&problem) {
            add_check(planner, &problem, None, &format!("set by hand, and left so: {}", problem.title));
        }
    }
}

fn report(planner: &mut Planner<'_>, problem: &Finding) {
    let node = problem.subject.host().map(NodeName::as_str);
    // A check is printed behind the name of its node.
    let short = node.and_then(|node| problem.title.strip_prefix(node)?.strip_prefix(": "));
    add_check(planner, problem, node, short.unwrap_or(&problem.title));
}

fn add_check(planner: &mut Planner<'_>, problem: &Finding, node: Option<&str>, title: &str) {
    let level = match problem.severity {
        Severity::Critical => Level::Critical,
        Severity::Warning => Level::Warning,
        Severity::Info => Level::Note,
    };
    let steps: Vec<_> = problem.steps.iter().map(|step| step.render(FixReader::Shell)).collect();
    planner.check(level, node, format!("{title} [{}]", problem.rule), steps.join("; "));
}
