//! The actions that bring each resource from its current to its planned state, and their order.

use super::cluster::{NodeIx, RscIx, RscKind, SimRole, WorkingSet};
use super::graph::{ActionTask, Graph, OrderFlags};

const ORDERED: OrderFlags = OrderFlags {
    implies_then: false,
    implies_first: false,
    promoted_implies_first: false,
    runnable_left: false,
    restart: false,
};

/// All actions for a cluster with planned places, with their final flags.
pub(super) fn plan(cluster: &mut WorkingSet) -> Graph {
    let mut graph = Graph::default();
    for top in cluster.tops.clone() {
        create(&mut graph, cluster, top);
    }
    for top in cluster.tops.clone() {
        order_within(&mut graph, cluster, top);
    }
    fence(&mut graph, cluster);
    constraints(&mut graph, cluster);
    graph.propagate(cluster);
    graph
}

fn create(graph: &mut Graph, cluster: &mut WorkingSet, rsc: RscIx) {
    if cluster.rscs[rsc].kind == RscKind::Primitive {
        create_primitive(graph, cluster, rsc);
        return;
    }
    for child in cluster.rscs[rsc].children.clone() {
        create(graph, cluster, child);
    }
    let mut tasks = vec![ActionTask::Start, ActionTask::Started, ActionTask::Stop, ActionTask::Stopped];
    if cluster.promotable(rsc) {
        tasks.extend([ActionTask::Promote, ActionTask::Promoted, ActionTask::Demote, ActionTask::Demoted]);
    }
    for task in tasks {
        graph.mark(Some(rsc), task, None);
    }
}

/// The role one step nearer to `to`.
fn step(from: SimRole, to: SimRole) -> (SimRole, ActionTask) {
    match (from, to) {
        (SimRole::Promoted, _) => (SimRole::Unpromoted, ActionTask::Demote),
        (SimRole::Unpromoted, SimRole::Promoted) => (SimRole::Promoted, ActionTask::Promote),
        (SimRole::Started | SimRole::Unpromoted, _) => (SimRole::Stopped, ActionTask::Stop),
        (_, SimRole::Started) => (SimRole::Started, ActionTask::Start),
        (_, _) => (SimRole::Unpromoted, ActionTask::Start),
    }
}

fn create_primitive(graph: &mut Graph, cluster: &mut WorkingSet, rsc: RscIx) {
    let resource = &mut cluster.rscs[rsc];
    if resource.next == SimRole::Unknown {
        resource.next = if resource.assigned.is_some() { SimRole::Started } else { SimRole::Stopped };
    }
    let (role, next, place) = (resource.role, resource.next, resource.assigned);
    let current = resource.running.first().copied();
    let mut stops = resource.failed && !resource.blocked;
    stops |= resource.is_outdated && resource.managed;
    stops |= resource.running.len() > 1 || resource.blocked;
    stops |= current.is_some() && place.is_some() && current != place;
    let resource = &cluster.rscs[rsc];
    if !resource.failed && !resource.blocked && role > SimRole::Started && current.is_some() && place.is_some() {
        let start = graph.action(cluster, rsc, ActionTask::Start, place, true);
        stops |= !graph.actions[start].optional;
    }
    let blocked = cluster.rscs[rsc].blocked;
    let mut at = role;
    while at > SimRole::Stopped {
        let (lower, task) = step(at, SimRole::Stopped);
        add_action(graph, cluster, rsc, task, !stops);
        at = lower;
    }
    while role <= next && at != role && !blocked {
        let (higher, task) = step(at, role);
        add_action(graph, cluster, rsc, task, !stops);
        at = higher;
    }
    at = role;
    while at != next {
        let (nearer, task) = step(at, next);
        add_action(graph, cluster, rsc, task, false);
        if nearer == at {
            break;
        }
        at = nearer;
    }
}

fn add_action(graph: &mut Graph, cluster: &mut WorkingSet, rsc: RscIx, task: ActionTask, optional: bool) {
    let place = cluster.rscs[rsc].assigned;
    match task {
        ActionTask::Start => {
            graph.action(cluster, rsc, task, place, optional);
        }
        ActionTask::Promote => {
            let start = graph.find_first(rsc, ActionTask::Start, place);
            let runnable = start.is_none_or(|start| graph.actions[start].runnable);
            let at = graph.action(cluster, rsc, task, place, optional);
            graph.actions[at].runnable &= runnable;
        }
        _ => {
            for node in cluster.rscs[rsc].running.clone() {
                let at = graph.action(cluster, rsc, task, Some(node), optional);
                if task == ActionTask::Stop && place.is_none() && graph.actions[at].reason.is_none() {
                    graph.actions[at].reason = Some("node availability".to_owned());
                }
                if task == ActionTask::Stop && !cluster.rscs[rsc].managed {
                    graph.actions[at].runnable = false;
                }
            }
        }
    }
}

/// The orders within a resource.
fn order_within(graph: &mut Graph, cluster: &mut WorkingSet, rsc: RscIx) {
    let pairs =
        |graph: &mut Graph, (a, first): (RscIx, ActionTask), (b, then): (RscIx, ActionTask), flags: OrderFlags| {
            for from in graph.find_all(a, first, None) {
                for to in graph.find_all(b, then, None) {
                    graph.order(from, to, flags);
                }
            }
        };
    let runnable = OrderFlags { runnable_left: true, ..ORDERED };
    let promotable = cluster.promotable(cluster.top_of(rsc));
    match cluster.rscs[rsc].kind {
        RscKind::Primitive => {
            let restart = OrderFlags { implies_then: true, restart: true, ..ORDERED };
            pairs(graph, (rsc, ActionTask::Stop), (rsc, ActionTask::Start), restart);
            if promotable || cluster.rscs[rsc].role > SimRole::Unpromoted {
                let demoted = OrderFlags { promoted_implies_first: true, ..ORDERED };
                pairs(graph, (rsc, ActionTask::Demote), (rsc, ActionTask::Stop), demoted);
                pairs(graph, (rsc, ActionTask::Start), (rsc, ActionTask::Promote), runnable);
                pairs(graph, (rsc, ActionTask::Demote), (rsc, ActionTask::Promote), ORDERED);
            }
            return;
        }
        RscKind::Group => {
            let members = cluster.rscs[rsc].children.clone();
            for pair in members.windows(2) {
                // A member that is not started blocks the later ones.
                if graph.find_all(pair[0], ActionTask::Start, None).is_empty() {
                    graph.action(cluster, pair[0], ActionTask::Start, None, true);
                }
                let starts = OrderFlags { implies_then: true, runnable_left: true, ..ORDERED };
                pairs(graph, (pair[0], ActionTask::Start), (pair[1], ActionTask::Start), starts);
                let stops = OrderFlags { implies_first: true, runnable_left: true, ..ORDERED };
                pairs(graph, (pair[1], ActionTask::Stop), (pair[0], ActionTask::Stop), stops);
            }
        }
        RscKind::Clone => {
            pairs(graph, (rsc, ActionTask::Stopped), (rsc, ActionTask::Start), ORDERED);
            if promotable {
                let later = [
                    (ActionTask::Stopped, ActionTask::Promote),
                    (ActionTask::Demoted, ActionTask::Stop),
                    (ActionTask::Demoted, ActionTask::Start),
                    (ActionTask::Demoted, ActionTask::Promote),
                    (ActionTask::Started, ActionTask::Promote),
                ];
                for (first, then) in later {
                    let flags = if first == ActionTask::Started { runnable } else { ORDERED };
                    pairs(graph, (rsc, first), (rsc, then), flags);
                }
            }
        }
    }
    for child in cluster.rscs[rsc].children.clone() {
        order_within(graph, cluster, child);
        for task in [ActionTask::Start, ActionTask::Stop, ActionTask::Promote, ActionTask::Demote] {
            let clone = cluster.rscs[rsc].kind == RscKind::Clone;
            let flags = if task == ActionTask::Start && clone { runnable } else { ORDERED };
            pairs(graph, (rsc, task), (child, task), flags);
            pairs(graph, (child, task), (rsc, task.end_task()), ORDERED);
        }
    }
    for task in [ActionTask::Start, ActionTask::Stop, ActionTask::Promote, ActionTask::Demote] {
        let flags = if matches!(task, ActionTask::Start | ActionTask::Stop) { runnable } else { ORDERED };
        pairs(graph, (rsc, task), (rsc, task.end_task()), flags);
    }
    if cluster.rscs[rsc].kind == RscKind::Group {
        pairs(graph, (rsc, ActionTask::Stopped), (rsc, ActionTask::Start), ORDERED);
    }
}

/// Whether an UNCLEAN node can be fenced.
pub(super) fn can_fence(cluster: &WorkingSet, node: NodeIx) -> bool {
    let options = &cluster.options;
    let device = cluster.rscs.iter().any(super::cluster::Rsc::is_fence_device);
    let allowed = options.quorum || options.no_quorum == super::cluster::NoQuorum::Ignore || cluster.nodes[node].online;
    options.stonith && device && allowed
}

/// Fencing of UNCLEAN nodes, and shutdown of nodes.
fn fence(graph: &mut Graph, cluster: &mut WorkingSet) {
    let managed = cluster.rscs.iter().any(|rsc| rsc.kind == RscKind::Primitive && rsc.managed);
    for node in 0..cluster.nodes.len() {
        let status = &cluster.nodes[node];
        if status.unclean && managed && can_fence(cluster, node) {
            let at = graph.mark(None, ActionTask::Fence, Some(node));
            graph.actions[at].optional = false;
            let why = status.fence.clone().unwrap_or_else(|| "node is unclean".to_owned());
            graph.actions[at].reason = Some(why);
            order_by_fencing(graph, cluster, at, node);
        } else if status.online && status.shutdown {
            let at = graph.mark(None, ActionTask::Shutdown, Some(node));
            graph.actions[at].optional = false;
            for stop in 0..at {
                if graph.actions[stop].node == Some(node) && graph.actions[stop].task == ActionTask::Stop {
                    let flags = OrderFlags { runnable_left: false, ..ORDERED };
                    graph.order(stop, at, flags);
                }
            }
        }
    }
}

fn order_by_fencing(graph: &mut Graph, cluster: &WorkingSet, fencing: usize, node: NodeIx) {
    for at in 0..graph.actions.len() {
        let action = &graph.actions[at];
        let Some(rsc) = action.rsc.filter(|rsc| cluster.rscs[*rsc].kind == RscKind::Primitive) else { continue };
        let resource = &cluster.rscs[rsc];
        match action.task {
            ActionTask::Stop | ActionTask::Demote if action.node == Some(node) => {
                graph.actions[at].pseudo = true;
                graph.actions[at].runnable = resource.managed;
                if resource.assigned.is_some() {
                    graph.actions[at].reason = None;
                }
                if !resource.is_fence_device() {
                    graph.order(fencing, at, ORDERED);
                }
            }
            // Fence devices may start before the fencing, unless they were never probed on the node.
            ActionTask::Start if resource.is_fence_device() && !resource.known.contains(&node) => {
                graph.order(fencing, at, OrderFlags { runnable_left: true, ..ORDERED });
            }
            ActionTask::Start | ActionTask::Promote if resource.is_fence_device() => {}
            ActionTask::Start | ActionTask::Promote => graph.order(fencing, at, ORDERED),
            _ => {}
        }
    }
}

fn task(word: &str) -> ActionTask {
    match word {
        "promote" => ActionTask::Promote,
        "demote" => ActionTask::Demote,
        "stop" => ActionTask::Stop,
        _ => ActionTask::Start,
    }
}

/// The orders between resources.
fn constraints(graph: &mut Graph, cluster: &mut WorkingSet) {
    for order in cluster.orders.clone() {
        let (first_task, then_task) = (task(order.first_task), task(order.then_task));
        let flags =
            if order.mandatory { OrderFlags { implies_then: true, runnable_left: true, ..ORDERED } } else { ORDERED };
        order_between(graph, cluster, (order.first, first_task), (order.then, then_task), flags);
        if order.symmetrical {
            let flags = if order.mandatory { OrderFlags { implies_first: true, ..ORDERED } } else { ORDERED };
            let (first, then) = ((order.then, then_task.inverse()), (order.first, first_task.inverse()));
            order_between(graph, cluster, first, then, flags);
        }
    }
}

fn order_between(
    graph: &mut Graph,
    cluster: &mut WorkingSet,
    first: (RscIx, ActionTask),
    then: (RscIx, ActionTask),
    flags: OrderFlags,
) {
    let (rsc, wanted) = first;
    let collection = cluster.rscs[rsc].kind != RscKind::Primitive;
    let mut firsts = graph.find_all(rsc, if collection { wanted.end_task() } else { wanted }, None);
    if firsts.is_empty() {
        let stopped = cluster.rscs[rsc].role == SimRole::Stopped && wanted == ActionTask::Stop;
        let unpromoted = cluster.rscs[rsc].role <= SimRole::Unpromoted && wanted == ActionTask::Demote;
        if !stopped && !unpromoted {
            firsts.push(graph.action(cluster, rsc, wanted, None, true));
        }
    }
    let mut thens = graph.find_all(then.0, then.1, None);
    for child in cluster.rscs[then.0].children.clone() {
        thens.extend(graph.find_all(child, then.1, None));
    }
    for first in firsts {
        for then in thens.iter().copied() {
            graph.order(first, then, flags);
        }
    }
}
