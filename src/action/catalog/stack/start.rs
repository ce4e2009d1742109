//! A start in which no slow node is fenced.
//!
//! With quorum, Pacemaker fences each node that is no member of Corosync. So Corosync is complete before Pacemaker has quorum.

use core::cmp::Reverse;
use std::collections::BTreeSet;

use super::{Daemon, Expect, Members, PlanDraft, RemarkLevel, StackState, StackTask, Undo, copies, list, undo_by};
use crate::model::NodeName;

pub(super) fn plan(draft: &mut PlanDraft<'_>, members: &Members<'_>, named: &[NodeName]) -> Undo {
    let situation = draft.situation;
    let is_active =
        situation.is_fresh() && situation.has_quorum() == Some(true) && !members.running(Daemon::Pacemaker).is_empty();
    let nodes = nodes_to_start(draft, members, named, is_active);
    if !is_active && !named.is_empty() && !draft.is_refused() {
        check_absent(draft, members, &nodes);
    }
    copies::protect_newest(draft, members, &nodes, is_active);
    let mut starting: Vec<_> = nodes.iter().filter_map(|node| Some((*node, *members.connected.get(node)?))).collect();
    // The first node may act on its CIB before the others have joined.
    starting.sort_by_key(|(_, member)| Reverse(member.stored.cib.as_ref().map(|cib| cib.version)));
    let without_corosync = starting.iter().filter(|(_, member)| member.runs(Daemon::Corosync) != Some(true)).count();
    let is_idle = StackState::ServicesStopped.check(situation).is_ok() || !situation.is_fresh();
    let gets_quorum_early = !is_active && without_corosync > 1;
    let restarts = gets_quorum_early && is_idle;
    if gets_quorum_early && !is_idle {
        let message = "services run without quorum: with quorum, Pacemaker can fence the last node before it joins";
        draft.remark(RemarkLevel::Raise, message, "to avoid that, first: cluster stop");
    }
    for (node, member) in starting.iter().filter(|(_, member)| restarts && member.runs(Daemon::Pacemaker) == Some(true))
    {
        draft.note(format!("Pacemaker on {node} stops first: with quorum it would fence the last node"));
        draft.switch(Daemon::Pacemaker, node, *member, false);
    }
    for (node, member) in &starting {
        draft.switch_if_due(Daemon::Corosync, node, *member, true);
    }
    let membership = Expect::Stack(StackState::Membership(nodes.iter().copied().cloned().collect()));
    draft.wait_for(&format!("until {}", membership.description()), [membership.clone()]);
    let first = draft.steps.len();
    for (node, member) in starting.iter().filter(|(_, member)| restarts || member.runs(Daemon::Pacemaker) != Some(true))
    {
        draft.switch(Daemon::Pacemaker, node, *member, true);
    }
    draft.guard_from(first, &membership);
    draft.expected.extend(nodes.iter().map(|node| Expect::Stack(StackState::Joined((*node).clone()))));
    draft.wait_for("until the nodes have joined", draft.expected.clone());
    let cib = starting.first().and_then(|(_, member)| member.stored.cib.as_ref());
    if !is_active || named.is_empty() || cib.is_some_and(|cib| cib.has_stop_mark) {
        let first = draft.steps.len();
        draft.release_services(cib);
        draft.guard_from(first, &membership);
    }
    if draft.steps.is_empty() && !draft.is_refused() {
        draft.refuse_needless(&format!("Corosync and Pacemaker run on {}", list(&Vec::from_iter(&nodes))));
    }
    undo_by(if let [node] = named { StackTask::Stop(node.clone()) } else { StackTask::StopAll })
}

/// The nodes that are to run in the end.
fn nodes_to_start<'a>(
    draft: &mut PlanDraft<'_>,
    members: &Members<'a>,
    named: &[NodeName],
    is_active: bool,
) -> BTreeSet<&'a NodeName> {
    for node in named {
        members.named(draft, node);
    }
    let present: Vec<_> = members.connected.keys().map(|node| node.as_str()).collect();
    for node in members.names.iter().filter(|node| named.is_empty() && !members.connected.contains_key(**node)) {
        let verb = if present.len() == 1 && !is_active { "survive" } else { "start" };
        let fix = format!("power it on, or add it with --node; if it is dead: cluster {verb} {}", present.join(" "));
        draft.refuse(format!("waiting for {node}: not connected"), fix);
    }
    let running = members.running(Daemon::Pacemaker);
    members
        .connected
        .keys()
        .copied()
        .filter(|node| named.is_empty() || named.contains(node) || running.contains(node))
        .collect()
}

/// A cluster that starts without some nodes needs a majority, and fences them.
fn check_absent(draft: &mut PlanDraft<'_>, members: &Members<'_>, nodes: &BTreeSet<&NodeName>) {
    let absent: Vec<_> = members.names.iter().filter(|node| !nodes.contains(**node)).collect();
    let has_qdevice = members.connected.values().any(|member| member.stored.has_qdevice);
    if absent.is_empty() {
        return;
    }
    draft.name = absent.iter().map(|node| node.as_str()).collect::<Vec<_>>().join(" ");
    if nodes.len() + usize::from(has_qdevice) <= absent.len() {
        let message = format!("no quorum without {}", list(&absent));
        draft.refuse(message, "start all nodes: cluster start; if only one is left: cluster survive NODE");
    } else {
        draft.remark(
            RemarkLevel::Raise,
            format!("the cluster will fence {}", list(&absent)),
            "start all nodes: cluster start",
        );
    }
}
