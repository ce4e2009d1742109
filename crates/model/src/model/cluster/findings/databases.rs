//! The copies of databases that replicate themselves.

use super::context::RuleContext;
use super::failures::with_quotes;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, raise, unknown, warning};
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::chain::agents::ignored_need;
use crate::model::tools::copies::profiles::{CommitRule, Election};
use crate::model::tools::copies::{CopyRole, CopySet, CopyState, DataCopy};
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::program_lines::ProgramLines;
use crate::model::tools::pacemaker::quotations::LogKey;
use crate::model::values::fixes::{Fix, Remedy, fix};
use crate::model::values::ids::NodeName;
use crate::model::values::units::joined;

pub(super) fn copies(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for set in &context.cluster.databases().sets {
        for copy in set.bad_copies() {
            let log = context.cluster.program_lines(&LogKey::of_resource(&set.name, &copy.node));
            let lines = log.map_or_default(ProgramLines::last_trouble);
            let finding = with_quotes(context, problem(context.cluster, set, copy), &copy.node, context.now, lines);
            let view = context.state.node(&copy.node).and_then(|row| row.key.as_ref()).filter(|_| copy.lag.is_some());
            let evidence = format!("{}: {}", copy.state, copy.trouble());
            results.push(raise(match view.zip(set.asked_at) {
                Some((key, at)) => finding.evidence(key, at, evidence),
                None => context.with_status_evidence(finding, evidence),
            }));
        }
        results.extend(hanging_commits(set).map(raise));
        results.extend(awaited_copies(context.cluster, set).map(raise));
        let why = set.unchecked().map(|copy| format!("copies of {}: {}", set.name, copy.trouble()));
        results.extend(why.map(|why| unknown(Rule::CopyBehind, &set.name, &why)));
    }
    results
}

fn hanging_commits(set: &CopySet) -> Option<Finding> {
    let finding =
        critical(Rule::CommitsHang, &set.name, format!("commits of {} hang: {}", set.name, set.stall.as_ref()?))
            .meaning("Its instance runs, but no write succeeds");
    Some(match set.profile.commits {
        CommitRule::Replicas { setting } => {
            finding.help(Fix::advice(format!("bring a replica back, or lower {setting} on all nodes for that time")))
        }
        CommitRule::ByAgent | CommitRule::Majority => finding.help(Fix::advice("bring the other instances back")),
    })
}

/// A database whose agent promotes none of the instances that run.
fn awaited_copies(cluster: &Cluster, set: &CopySet) -> Option<Finding> {
    let is_offered = |copy: &DataCopy| match set.profile.election {
        Election::All => cluster.promotion_score(&set.name, &copy.node).is_some(),
        _ => cluster.published(set, &copy.node).may_be_first(),
    };
    if set.is_disabled || set.primary().is_some() || set.running().next().is_none() || set.running().any(is_offered) {
        return None;
    }
    let is_away = |node: &&NodeName| cluster.state().node(node).is_some_and(|row| row.state != NodeState::Online);
    let absent: Vec<&NodeName> = set.awaited().filter(is_away).collect();
    let title = format!("{} has no primary: its agent waits for {}", set.name, joined(&absent, ", "));
    let finding = critical(Rule::CopyAwaited, &set.name, title).meaning("That copy can have the newest writes");
    Some(finding.help(cluster.way_to_copy(set, absent.first()?)))
}

/// The finding about a copy that does not follow. Previews take their fix from it.
pub fn problem(cluster: &Cluster, set: &CopySet, copy: &DataCopy) -> Finding {
    let (name, node) = (&set.name, &copy.node);
    let subject = Topic::from(name).on(node);
    if let Some(repair) = set.profile.repair.filter(|_| copy.state == CopyState::OldPrimary) {
        return warning(Rule::OldPrimary, subject, format!("{name} on {node}: old primary, must be {}", repair.need))
            .meaning(repair.harm)
            .steps(cluster.published(set, node).repair_steps());
    }
    let program = set.profile.program;
    let mut finding =
        warning(Rule::CopyBehind, subject, format!("{name} on {node} is not replicating: {}", copy.trouble())).meaning(
            match set.profile.election {
                Election::All => "Its clients can wait, or read old rows".to_owned(),
                _ => format!("If it takes over, the service {}", copy.loss()),
            },
        );
    if let Some(unmet) = cluster.configured_resource(name).and_then(ignored_need) {
        finding = finding.help(fix![format!("first, because {}: ", unmet.setting), unmet.fix]);
    }
    finding.help(Fix::advice(format!("find the cause in the log of {program} on {node}, and wait until it replicates")))
}

/// No fix starts an old primary before its repair, or another copy before the newest one.
pub(super) fn correct_fixes(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    for result in results {
        let RuleOutcome::Found(problem, _) = result else { continue };
        for step in &mut problem.steps {
            *step = context.cluster.safe_fix(core::mem::take(step));
        }
        problem.steps.dedup();
        let is_absence = matches!(
            problem.rule,
            Rule::NodeOffline | Rule::NoPacemaker | Rule::QuorumFragile | Rule::ServiceDown | Rule::NoFailover
        );
        for set in context.cluster.databases().sets.iter().filter(|_| is_absence) {
            let is_meant = |copy: &&DataCopy| {
                problem.subject.involves(&copy.node) || problem.steps.iter().any(|step| step.names(is_start))
            };
            let mut stopped = set.copies.iter().filter(|copy| copy.role == CopyRole::Stopped).filter(is_meant);
            if let Some(fix) = stopped.find_map(|copy| set.before_start(copy)) {
                problem.steps = vec![fix];
            }
        }
    }
}

fn is_start(remedy: &Remedy) -> bool {
    *remedy == Remedy::StartCluster
}
