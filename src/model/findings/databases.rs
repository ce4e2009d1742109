//! The copies of databases that replicate themselves.

use super::context::RuleContext;
use super::{RuleOutcome, critical, raise, unknown, warning};
use crate::model::copies::{CopyRole, CopySet, CopyState, DataCopy};
use crate::model::{Cluster, Fix, Problem, Remedy, Rule, Topic, fix};

pub(super) fn copies(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for set in &context.cluster.databases.sets {
        for copy in set.bad_copies() {
            let finding = problem(context.cluster, set, copy);
            let view = context.state.node(&copy.node).and_then(|row| row.key.as_ref()).filter(|_| copy.lag.is_some());
            let evidence = format!("{}: {}", copy.state, copy.trouble());
            results.push(raise(match view.zip(set.asked_at) {
                Some((key, at)) => finding.evidence(key, at, evidence),
                None => context.with_status_evidence(finding, evidence),
            }));
        }
        results.extend(set.is_stalled.then(|| raise(hanging_commits(set))));
        let why = set.unchecked().map(|copy| format!("copies of {}: {}", set.name, copy.trouble()));
        results.extend(why.map(|why| unknown(Rule::CopyBehind, &set.name, &why)));
    }
    results
}

fn hanging_commits(set: &CopySet) -> Problem {
    critical(Rule::CommitsHang, &set.name, format!("commits of {} hang: no synchronous standby", set.name))
        .meaning("Clients can read, but each write waits until such a standby is connected")
        .help("bring a standby back, or empty synchronous_standby_names on all nodes for that time")
}

/// The finding about a copy that does not follow. Previews take their fix from it.
pub(crate) fn problem(cluster: &Cluster, set: &CopySet, copy: &DataCopy) -> Problem {
    let (name, node) = (&set.name, &copy.node);
    let subject = Topic::from(name).on(node);
    if let Some(repair) = set.profile.repair.filter(|_| copy.state == CopyState::OldPrimary) {
        return warning(Rule::OldPrimary, subject, format!("{name} on {node}: old primary, must be {}", repair.need))
            .meaning(repair.harm)
            .steps(cluster.published(set, node).repair_steps());
    }
    let program = set.profile.program;
    warning(Rule::CopyBehind, subject, format!("{name} on {node} does not follow: {}", copy.trouble()))
        .meaning(format!("If it takes over, the service {}", copy.loss()))
        .help(format!("find the cause in the log of {program} on {node}, and wait until it follows"))
}

/// A node with an old primary must not be started before its repair.
pub(super) fn correct_fixes(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    for result in results {
        let RuleOutcome::Found(problem, _) = result else { continue };
        let is_absence = matches!(
            problem.rule,
            Rule::NodeOffline | Rule::NoPacemaker | Rule::QuorumFragile | Rule::ServiceDown | Rule::NoFailover
        );
        for set in context.cluster.databases.sets.iter().filter(|_| is_absence) {
            let is_meant = |copy: &&DataCopy| {
                problem.subject.involves(&copy.node) || problem.steps.iter().any(|step| step.names(is_start))
            };
            let mut stopped = set.copies.iter().filter(|copy| copy.role == CopyRole::Stopped).filter(is_meant);
            if let Some(fix) = stopped.find_map(|copy| before_start(set, copy)) {
                problem.steps = vec![fix];
            }
        }
    }
}

fn is_start(remedy: &Remedy) -> bool {
    *remedy == Remedy::StartCluster
}

fn before_start(set: &CopySet, copy: &DataCopy) -> Option<Fix> {
    let (name, node, need) = (&set.name, &copy.node, set.profile.repair?.need);
    match copy.state {
        CopyState::OldPrimary => Some(format!("do not start {node} yet: first {name} must be {need} there").into()),
        CopyState::NotChecked => Some(fix![
            format!("if {name} has crashed as the primary on {node}, it must be {need} before that node starts; "),
            format!("as root, hatui checks this once {node} is connected")
        ]),
        _ => None,
    }
}
