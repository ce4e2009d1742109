//! The execution of a transition: its actions, their order, and the resulting status.

use super::super::pacemaker::xml::Element;
use super::cluster::{RscIx, RscKind, SimRole, WorkingSet};
use super::graph::{Action, ActionTask, Graph, OrderFlags};

/// Adds the actions that the summary omits: probes, recurring monitors, and marks of groups and clones.
pub(super) fn complete(graph: &mut Graph, cluster: &WorkingSet) {
    for rsc in 0..cluster.rscs.len() {
        if cluster.rscs[rsc].kind == RscKind::Primitive {
            probes(graph, cluster, rsc);
            monitors(graph, cluster, rsc);
        }
    }
    for at in 0..graph.actions.len() {
        let Some(rsc) = graph.actions[at].rsc.filter(|rsc| cluster.rscs[*rsc].kind != RscKind::Primitive) else {
            continue;
        };
        let task = graph.actions[at].task.member_task();
        let part =
            |child: &RscIx| graph.find_all(*child, task, None).iter().any(|part| will_run(&graph.actions[*part]));
        let needed = cluster.rscs[rsc].children.iter().any(part);
        graph.actions[at].optional = !needed;
        graph.actions[at].runnable = needed;
    }
}

fn probes(graph: &mut Graph, cluster: &WorkingSet, rsc: RscIx) {
    // One instance of a clone probes for all.
    let instances: Vec<RscIx> = match cluster.clone_of(rsc) {
        Some(clone) => {
            let mut copies = cluster.rscs[clone].children.clone();
            copies.sort_unstable();
            copies
        }
        None => vec![rsc],
    };
    if instances.first() != Some(&rsc) {
        return;
    }
    for (node, status) in cluster.nodes.iter().enumerate() {
        let clone = cluster.clone_of(rsc).is_some_and(|clone| cluster.rscs[clone].known.contains(&node));
        let known = clone || instances.iter().any(|copy| cluster.rscs[*copy].known.contains(&node));
        if known || !status.online || status.pending || status.unclean {
            continue;
        }
        let prober = instances.iter().find(|copy| cluster.rscs[**copy].assigned == Some(node)).copied().unwrap_or(rsc);
        let probe = graph.add(Action {
            rsc: Some(prober),
            node: Some(node),
            task: ActionTask::Probe,
            interval_ms: 0,
            optional: false,
            runnable: true,
            pseudo: false,
            reason: None,
        });
        for copy in &instances {
            for start in graph.find_all(*copy, ActionTask::Start, None) {
                graph.order(probe, start, OrderFlags::default());
            }
        }
    }
}

fn monitors(graph: &mut Graph, cluster: &WorkingSet, rsc: RscIx) {
    let resource = &cluster.rscs[rsc];
    let Some(node) = resource.assigned.filter(|_| resource.managed && resource.next > SimRole::Stopped) else { return };
    let before: Vec<usize> = [ActionTask::Start, ActionTask::Promote, ActionTask::Demote]
        .into_iter()
        .filter_map(|task| graph.find_first(rsc, task, Some(node)))
        .filter(|at| will_run(&graph.actions[*at]))
        .collect();
    let restarted = before.iter().any(|at| graph.actions[*at].task == ActionTask::Start);
    let started =
        graph.find_first(rsc, ActionTask::Start, Some(node)).is_none_or(|start| graph.actions[start].runnable);
    for monitor in &resource.monitors {
        let fits = match monitor.role {
            None => true,
            Some(SimRole::Started) => resource.next != SimRole::Promoted,
            Some(role) => role == resource.next,
        };
        let runs =
            resource.recurring.contains(&(node, monitor.interval_ms)) && resource.running.contains(&node) && !restarted;
        if fits == runs || !started {
            continue;
        }
        let task = if fits { ActionTask::Monitor } else { ActionTask::Cancel };
        let at = graph.add(Action {
            rsc: Some(rsc),
            node: Some(node),
            task,
            interval_ms: monitor.interval_ms,
            optional: false,
            runnable: true,
            pseudo: false,
            reason: None,
        });
        for other in &before {
            let (first, then) = if fits { (*other, at) } else { (at, *other) };
            graph.order(first, then, OrderFlags::default());
        }
    }
}

/// Whether an action is part of the transition.
pub(super) const fn will_run(action: &Action) -> bool {
    !action.optional && action.runnable
}

/// The executed actions, each after the ones that it depends on.
pub(super) fn order(graph: &Graph) -> Vec<usize> {
    let mut open: Vec<usize> = (0..graph.actions.len()).filter(|at| will_run(&graph.actions[*at])).collect();
    let mut done = Vec::new();
    while !open.is_empty() {
        let waits = |at: &usize| graph.edges.iter().any(|edge| edge.then == *at && open.contains(&edge.first));
        let (later, now): (Vec<usize>, Vec<usize>) = open.iter().partition(|at| waits(at));
        // A loop is broken at its first action.
        let now = if now.is_empty() { vec![later[0]] } else { now };
        open.retain(|at| !now.contains(at));
        done.extend(now);
    }
    done
}

/// Applies the results of a transition to the status of a CIB.
pub(super) fn apply(cib: &mut Element, graph: &Graph, cluster: &WorkingSet, order: &[usize], now: u64) {
    let status = cib.child_mut("status");
    for at in order {
        let action = &graph.actions[*at];
        let Some(node) = action.node else { continue };
        let name = &cluster.nodes[node].name;
        let Some(state) = status.children.iter_mut().find(|state| state.get("uname") == Some(name)) else { continue };
        if action.task == ActionTask::Fence {
            mark_down(state);
            continue;
        }
        let Some(rsc) = action.rsc else { continue };
        let resource = &cluster.rscs[rsc];
        let (rc, expected) = match action.task {
            ActionTask::Probe => (7, 7),
            ActionTask::Monitor if resource.next == SimRole::Promoted => (8, 8),
            _ => (0, 0),
        };
        let key = (action.task.name(), action.interval_ms);
        if action.task == ActionTask::Cancel {
            forget_monitor(state, &resource.name, action.interval_ms);
        } else {
            record(state, (&resource.name, &resource.agent), key, (rc, expected), now);
        }
    }
}

/// Sets the state of a node that is confirmed to be off.
pub(super) fn mark_down(state: &mut Element) {
    for (key, value) in [("in_ccm", "false"), ("crmd", "offline"), ("join", "down"), ("expected", "down")] {
        state.set(key, value);
    }
    state.children.retain(|child| child.name != "lrm" && child.name != "transient_attributes");
}

fn history<'a>(state: &'a mut Element, name: &str, agent: &str) -> &'a mut Element {
    let id = state.id().to_owned();
    let lrm = state.child_mut("lrm");
    lrm.set("id", &id);
    let list = lrm.child_mut("lrm_resources");
    let index = list.children.iter().position(|history| history.id() == name).unwrap_or_else(|| {
        let mut parts = agent.splitn(3, ':');
        let (class, kind, rest) = (parts.next().unwrap_or(""), parts.next().unwrap_or(""), parts.next());
        let mut element = Element::new("lrm_resource", &[("id", name), ("class", class)]);
        if rest.is_some() {
            element.set("provider", kind);
        }
        element.set("type", rest.unwrap_or(kind));
        list.children.push(element);
        list.children.len() - 1
    });
    &mut list.children[index]
}

fn forget_monitor(state: &mut Element, name: &str, interval_ms: u64) {
    let list = state.child_mut("lrm").child_mut("lrm_resources");
    let interval = interval_ms.to_string();
    if let Some(history) = list.children.iter_mut().find(|history| history.id() == name) {
        history.children.retain(|op| op.get("interval") != Some(&interval) || interval_ms == 0);
    }
}

/// The record of an operation on a node; `expected` is its expected exit code.
pub(super) fn record(
    state: &mut Element,
    (name, agent): (&str, &str),
    (task, interval_ms): (&str, u64),
    (rc, expected): (i32, i32),
    now: u64,
) {
    let node = state.get("uname").unwrap_or_default().to_owned();
    let history = history(state, name, agent);
    let calls = history.children.iter().filter_map(|op| op.get("call-id")?.parse::<u64>().ok());
    let call = (calls.max().unwrap_or(0) + 1).to_string();
    let failed = rc != expected && interval_ms > 0;
    let id = match (failed, interval_ms) {
        (true, _) => format!("{name}_last_failure_0"),
        (_, 0) => format!("{name}_last_0"),
        (_, interval) => format!("{name}_monitor_{interval}"),
    };
    if task == "stop" {
        history.attributes.retain(|(name, _)| name != "sim-digest");
        history.children.retain(|op| op.get("interval") == Some("0"));
    }
    history.children.retain(|op| op.id() != id);
    let key = format!("1:0:{expected}:00000000-0000-0000-0000-000000000000");
    let magic = format!("0:{rc};{key}");
    let (interval, rc, now) = (interval_ms.to_string(), rc.to_string(), now.to_string());
    history.children.push(Element::new(
        "lrm_rsc_op",
        &[
            ("id", &id),
            ("operation_key", &format!("{name}_{task}_{interval}")),
            ("operation", task),
            ("crm-debug-origin", "crm_simulate"),
            ("crm_feature_set", "3.16.1"),
            ("transition-key", &key),
            ("transition-magic", &magic),
            ("exit-reason", ""),
            ("on_node", &node),
            ("call-id", &call),
            ("rc-code", &rc),
            ("op-status", "0"),
            ("interval", &interval),
            ("last-rc-change", &now),
            ("exec-time", "0"),
            ("queue-time", "0"),
        ],
    ));
}
