//! A drill or a rolling run in progress, the findings that are only its work, and the advice that would get in its way.

use super::context::RuleContext;
use super::finding::Finding;
use super::rule::RunCause;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, info, raise};
use crate::model::cluster::reducer::Cluster;
use crate::model::state::VolumeCopy;
use crate::model::tools::pacemaker::config::{BAN_PREFIX, Location};
use crate::model::tools::pacemaker::resource::Role;
use crate::model::tools::run_mark::{RUN_MARK, RunKind, RunMark};
use crate::model::values::fixes::{Fix, Remedy, fix};
use crate::model::values::ids::ResourceId;
use crate::model::values::text::Text;
use crate::wire::Stamp;

pub(super) fn marked(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(mark) = context.cluster.run_mark() else { return Vec::new() };
    let finding = info(Rule::RunInProgress, Topic::Cluster, context.cluster.describe_run(&mark, context.now))
        .meaning("No other drill, rolling run or repair begins until it has ended")
        .help(mark.way_on().without_keys());
    let stored = context.cluster.option(RUN_MARK).map_or("", Text::as_str);
    vec![raise(context.with_status_evidence(finding, format!("{RUN_MARK}={stored}")))]
}

/// Replaces each fix that would bring back a node which the run has taken away.
pub(super) fn correct_fixes(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    let Some(mark) = context.cluster.run_mark().filter(|mark| !mark.nodes.is_empty() && !mark.is_repair()) else {
        return;
    };
    for result in results {
        let RuleOutcome::Found(problem, _) = result else { continue };
        let (before, way_on) = (problem.steps.len(), way_on(&mark));
        // A drill may power its node on, and a confirmed fencing would then be false.
        let confirms = |own: &Remedy| matches!(own, Remedy::ConfirmOff(node) if mark.nodes.contains(node));
        let removes_own_ban =
            |own: &Remedy| matches!(own, Remedy::RemoveConstraint(id) if is_ban_of_turn(context, id, &mark));
        problem.steps.retain(|step| mark.kind != Some(RunKind::Drill) || !step.names(confirms));
        if problem.steps.len() < before {
            problem.steps.push(way_on);
        } else if is_own_ban(context, problem, &mark) {
            problem.meaning =
                Some(Text::from(format!("Set by the {} to move the services, and removed by it", mark.noun())));
            problem.steps = vec![way_on];
        } else if (problem.rule == Rule::NoFailover && problem.steps.iter().any(|step| step.names(removes_own_ban)))
            || (context.has_quorum() != Some(false)
                && !matches!(problem.rule.row().run, Some(RunCause::Passing))
                && is_caused(context, problem, &mark))
        {
            problem.steps = vec![way_on];
        }
    }
}

/// The positions of the findings that are only the work of a turn which goes as planned.
pub(in crate::model::cluster) fn planned_findings(cluster: &Cluster, now: Stamp) -> Vec<usize> {
    let Some((mark, turn)) = cluster.planned_turn().and_then(|mark| Some((mark, mark.turn.as_ref()?))) else {
        return Vec::new();
    };
    let context = RuleContext::new(cluster, now);
    let is_planned = |finding: &Finding| {
        if finding.rule.is_node_lost() && !turn.has_fencing {
            return false;
        }
        // A service that stays down ends the silence, and so does a failure that the turn does not expect.
        let is_expected = finding.is_expected_failure(turn);
        let is_cut = turn.has_cut && matches!(finding.rule, Rule::LinkDown | Rule::LinkDisputed | Rule::LinksDown);
        let is_new = finding.since >= turn.began;
        // A node whose stack is stopping still reports its old view.
        (is_new && (finding.rule.is_stop() || finding.rule == Rule::ViewsDiffer || is_expected || is_cut))
            || is_caused(&context, finding, mark)
            || is_own_ban(&context, finding, mark)
    };
    let findings = cluster.findings();
    let has_bans = findings.iter().any(|finding| is_own_ban(&context, finding, mark));
    let follows = |position: usize| {
        let first = cluster.outline().link(position).map(|link| &findings[link.first]);
        findings[position].rule == Rule::NoFailover && (has_bans || first.is_some_and(is_planned))
    };
    (0..findings.len()).filter(|position| is_planned(&findings[*position]) || follows(*position)).collect()
}

/// Whether a finding is a ban with which a rolling run empties its node.
fn is_own_ban(context: &RuleContext<'_>, problem: &Finding, mark: &RunMark) -> bool {
    problem.left_over().is_some_and(|id| is_ban_of_turn(context, id, mark))
}

fn is_ban_of_turn(context: &RuleContext<'_>, id: &Text, mark: &RunMark) -> bool {
    let is_of_turn = |ban: &Location| ban.id == *id && ban.node.as_ref().is_some_and(|node| mark.nodes.contains(node));
    id.starts_with(BAN_PREFIX)
        && !mark.has_stopped
        && context.cluster.locations().is_some_and(|all| all.value.iter().any(is_of_turn))
}

fn way_on(mark: &RunMark) -> Fix {
    fix![format!("a {} has this node: ", mark.noun()), mark.way_on()].without_keys()
}

/// Whether a finding only says that a node of the run is away.
fn is_caused(context: &RuleContext<'_>, problem: &Finding, mark: &RunMark) -> bool {
    let is_of_node =
        mark.nodes.iter().any(|node| problem.subject.involves(node)) || lacks_only_own_copies(context, problem, mark);
    let mut away = context
        .members()
        .iter()
        .filter(|member| member.state() != crate::model::tools::pacemaker::member::NodeState::Online);
    let has_all_away = away.clone().next().is_some() && away.all(|member| mark.nodes.contains(&member.name));
    let is_enabled =
        |id: &ResourceId| !context.primitives().any(|part| part.id == *id && part.target == Some(Role::Stopped));
    match problem.rule.row().run {
        Some(RunCause::Node) => is_of_node,
        Some(RunCause::Count) => has_all_away,
        Some(RunCause::Passing) => is_of_node || (has_all_away && problem.subject.resource().is_some_and(is_enabled)),
        None => false,
    }
}

/// Whether a finding is about a DRBD resource whose copies on all other nodes are UpToDate.
fn lacks_only_own_copies(context: &RuleContext<'_>, problem: &Finding, mark: &RunMark) -> bool {
    let Topic::Drbd { name, node: None, .. } = &problem.subject else { return false };
    let Some(replica) = context.state.replicas.iter().find(|replica| replica.name == *name) else { return false };
    replica.volumes.iter().all(|volume| {
        let mut others =
            volume.copies.iter().filter(|copy| !copy.client && !mark.nodes.contains(&copy.node)).peekable();
        others.peek().is_some() && others.all(VolumeCopy::is_good)
    })
}
