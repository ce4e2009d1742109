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
    all.flat_map(|rsc| resource_changes(graph, cluster, rsc)).collect()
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

    fn is_required(&self, at: Option<usize>) -> bool {
        at.is_some_and(|at| !self.graph.actions[at].optional)
    }

    /// The one of two actions that contains the reason.
    fn with_reason(&self, one: Option<usize>, other: Option<usize>) -> Option<usize> {
        one.filter(|at| self.graph.actions[*at].reason.is_some()).or(other)
    }
}

fn resource_changes(graph: &Graph, cluster: &WorkingSet, rsc: RscIx) -> Vec<SummaryLine> {
    let resource = &cluster.rscs[rsc];
    let (current, next) = (resource.running.first().copied(), resource.assigned);
    if !resource.managed || (current.is_none() && next.is_none()) {
        return Vec::new();
    }
    let found = RscActions { graph, rsc };
    let moving = current.is_some() && next.is_some() && current != next;
    let start = graph.find_first(rsc, ActionTask::Start, next);
    let can_start = start.is_some_and(|start| graph.actions[start].runnable);
    let stop = graph.find_first(rsc, ActionTask::Stop, if can_start { current } else { None });
    let (promote, demote) =
        (graph.find_first(rsc, ActionTask::Promote, next), graph.find_first(rsc, ActionTask::Demote, next));
    if resource.role == resource.next {
        let begin = start.filter(|start| !graph.actions[*start].optional);
        let cannot_restart = start.is_some_and(|start| !graph.actions[start].runnable) && found.is_required(stop);
        let change = if begin.is_none() && !cannot_restart {
            if !(found.is_required(demote) && found.is_required(promote)) {
                return Vec::new();
            }
            found.change("re-promote", (current, next), promote, demote)
        } else if !can_start {
            found.change("stop", (current, None), stop, found.with_reason(stop, start))
        } else if moving {
            found.change(if resource.failed { "recover" } else { "move" }, (current, next), stop, None)
        } else if resource.failed {
            found.change("recover", (current, None), stop, None)
        } else {
            found.change("restart", (current, next), start, None)
        };
        return vec![change];
    }
    if stop.is_some() && (resource.next == SimRole::Stopped || (start.is_some() && !can_start)) {
        let stops = resource.running.iter().map(|node| {
            let stop = graph.find_first(rsc, ActionTask::Stop, Some(*node));
            found.change("stop", (Some(*node), None), stop, found.with_reason(stop, start))
        });
        return stops.collect();
    }
    let change = if stop.is_some() && resource.failed {
        found.change("recover", (current, next), stop, start)
    } else if moving {
        found.change("move", (current, next), stop, None)
    } else if found.is_required(stop) {
        found.change("restart", (current, next), start, None)
    } else if resource.role == SimRole::Promoted {
        found.change("demote", (current, next), demote, None)
    } else if resource.next == SimRole::Promoted {
        found.change("promote", (current, next), promote, None)
    } else if resource.role == SimRole::Stopped && resource.next > SimRole::Stopped {
        found.change("start", (current, next), start, None)
    } else {
        return Vec::new();
    };
    vec![change]
}
