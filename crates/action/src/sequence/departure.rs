//! What speaks against taking one node away: the cluster needs it, or it could not return.

use crate::forecast::whatif::{Answer, Matrix};
use crate::model::claim::Verdict;
use crate::model::tools::run_mark::RUN_MARK;
use crate::model::units::joined;
use crate::model::{Finding, NodeName};
use crate::situation::Situation;
use crate::situation::gaps::{ClusterGap, ClusterGaps, GapKind, GapTolerance, NotWhole, SlowAnswer, WholeCluster};

/// The gaps in the answer to "is this node safe to reboot?". What only repeats a gap of the cluster is left out.
pub(crate) fn gaps(node: &NodeName, answer: &Answer, situation: Situation<'_>) -> Vec<ClusterGap> {
    let of_problem = |problem: &Finding| {
        ClusterGap::new(GapKind::Return, &[problem.rule.id(), node], problem.title.as_str()).on(node)
    };
    let mut gaps: Vec<ClusterGap> = situation.cluster.boot_findings(node).map(of_problem).collect();
    let is_of_other =
        |gap: &ClusterGap| gap.kind == GapKind::Copy || (gap.kind == GapKind::Node && !gap.nodes.contains(node));
    let is_explained = !gaps.is_empty() || ClusterGaps::of(situation).gaps.iter().any(is_of_other);
    let is_reduced = answer.outlook == Verdict::Degraded && (!is_explained || answer.quorum == Some(false));
    if answer.outlook > Verdict::Degraded || is_reduced {
        let worst = answer.reasons.iter().filter(|reason| reason.level == answer.outlook);
        let cause = joined(worst.map(|reason| &reason.description), "; ");
        gaps.push(match answer.quorum {
            Some(false) => ClusterGap::of_needed_vote(node, cause),
            _ => ClusterGap::of_needed_node(node, cause),
        });
    }
    gaps
}

/// A run may take another node at any moment.
fn of_run(situation: Situation<'_>) -> Option<ClusterGap> {
    let cause = situation.cluster.describe_run(&situation.cluster.run_mark()?, situation.now);
    Some(ClusterGap::new(GapKind::Departure, &[RUN_MARK], cause))
}

/// Whether a node may go, or without one whether the cluster is whole. `checks`: the what-if of its reboot, once that was asked.
pub fn gate(
    node: Option<&NodeName>,
    checks: Option<&Matrix>,
    allowed: &GapTolerance,
    situation: Situation<'_>,
) -> Result<WholeCluster, NotWhole> {
    let mut found = ClusterGaps::of(situation);
    if let Some((node, checks)) = node.zip(checks) {
        found.gaps.extend(of_run(situation));
        match checks.answers().find(|answer| answer.question.lost().contains(node)) {
            Some(answer) => found.gaps.extend(gaps(node, answer, situation)),
            None => found.slow = Some(SlowAnswer::Failover),
        }
    }
    found.judge(|gap| {
        gap.is_minor || allowed.covers(gap) || node.is_some_and(|node| gap.is_due_to_standby(node, situation))
    })
}

/// What keeps the gate of a node closed, for the tests that compare it with the other answers.
pub fn gate_obstacles(node: &NodeName, checks: &Matrix, situation: Situation<'_>) -> Vec<String> {
    gate(Some(node), Some(checks), &GapTolerance::default(), situation).err().map_or_default(|own| own.texts())
}
