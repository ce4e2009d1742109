//! The changes of a transition for each resource, in the terms of `crm_simulate`.

use super::cluster::{NodeIx, RscIx, SimRole, WorkingSet};
use super::graph::{ActionTask, Graph};

/// One line of the summary: a `move` of a resource from a node to a node.
#[derive(Debug, Clone)]
pub(super) struct SummaryLine {
    pub(super) action: &'static str,
    pub(super) rsc: RscIx,
    pub(super) from: Option<NodeIx>,
    pub(super) to: Option<NodeIx>,
    pub(super) reason: Option<String>,
    pub(super) blocked: bool,
}

/// The changes of each primitive, in the order of placement.
pub(super) fn changes(graph: &Graph, cluster: &WorkingSet) -> Vec<SummaryLine> {
    let all = cluster.tops.iter().flat_map(|top| cluster.primitives(*top));
    all.flat_map(|rsc| of(graph, cluster, rsc)).collect()
}

/// The parts of a change that are found in the graph.
struct RscActions<'a> {
    graph: &'a Graph,
    rsc: RscIx,
}

impl RscActions<'_> {
    fn change(
        &self,
        action: &'static str,
        (from, to): (Option<NodeIx>, Option<NodeIx>),
        cause: Option<usize>,
        source: Option<usize>,
    ) -> SummaryLine {
        let reason = source.or(cause).and_then(|at| self.graph.actions[at].reason.clone());
        let blocked = cause.is_some_and(|at| !self.graph.actions[at].runnable);
        SummaryLine { action, rsc: self.rsc, from, to, reason, blocked }
    }

    fn must(&self, at: Option<usize>) -> bool {
        at.is_some_and(|at| !self.graph.actions[at].optional)
    }

    /// The one of two actions that contains the reason.
    fn with_reason(&self, one: Option<usize>, other: Option<usize>) -> Option<usize> {
        one.filter(|at| self.graph.actions[*at].reason.is_some()).or(other)
    }
}

fn of(graph: &Graph, cluster: &WorkingSet, rsc: RscIx) -> Vec<SummaryLine> {
    let one = &cluster.rscs[rsc];
    let (current, next) = (one.running.first().copied(), one.place);
    if !one.managed || (current.is_none() && next.is_none()) {
        return Vec::new();
    }
    let found = RscActions { graph, rsc };
    let moving = current.is_some() && next.is_some() && current != next;
    let start = graph.first_of(rsc, ActionTask::Start, next);
    let can_start = start.is_some_and(|start| graph.actions[start].runnable);
    let stop = graph.first_of(rsc, ActionTask::Stop, if can_start { current } else { None });
    let (promote, demote) =
        (graph.first_of(rsc, ActionTask::Promote, next), graph.first_of(rsc, ActionTask::Demote, next));
    if one.role == one.next {
        let begin = start.filter(|start| !graph.actions[*start].optional);
        let dead = start.is_some_and(|start| !graph.actions[start].runnable) && found.must(stop);
        let change = if begin.is_none() && !dead {
            if !(found.must(demote) && found.must(promote)) {
                return Vec::new();
            }
            found.change("re-promote", (current, next), promote, demote)
        } else if !can_start {
            found.change("stop", (current, None), stop, found.with_reason(stop, start))
        } else if moving {
            found.change(if one.failed { "recover" } else { "move" }, (current, next), stop, None)
        } else if one.failed {
            found.change("recover", (current, None), stop, None)
        } else {
            found.change("restart", (current, next), start, None)
        };
        return vec![change];
    }
    if stop.is_some() && (one.next == SimRole::Stopped || (start.is_some() && !can_start)) {
        let stops = one.running.iter().map(|node| {
            let stop = graph.first_of(rsc, ActionTask::Stop, Some(*node));
            found.change("stop", (Some(*node), None), stop, found.with_reason(stop, start))
        });
        return stops.collect();
    }
    let change = if stop.is_some() && one.failed {
        found.change("recover", (current, next), stop, start)
    } else if moving {
        found.change("move", (current, next), stop, None)
    } else if found.must(stop) {
        found.change("restart", (current, next), start, None)
    } else if one.role == SimRole::Promoted {
        found.change("demote", (current, next), demote, None)
    } else if one.next == SimRole::Promoted {
        found.change("promote", (current, next), promote, None)
    } else if one.role == SimRole::Stopped && one.next > SimRole::Stopped {
        found.change("start", (current, next), start, None)
    } else {
        return Vec::new();
    };
    vec![change]
}
