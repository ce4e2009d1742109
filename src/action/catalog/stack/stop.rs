//! A stop without a fencing and without an outdated copy.
//!
//! The services stop first: a Secondary that left before the Primary is demoted would be outdated. Corosync stops last, so that
//! quorum lasts as long as any Pacemaker runs.

use super::super::{ConfigChange, Danger, Votes, warn_of_copies};
use super::{
    ConnectedMember, Daemon, Expect, Members, PlanDraft, RemarkLevel, STOP_MARK, StackState, StackTask, Undo, list,
    native, undo_by,
};
use crate::action::stack_state::primaries;
use crate::model::{NodeName, ReplicaSet};

pub(super) fn all(draft: &mut PlanDraft<'_>, members: &Members<'_>) -> Undo {
    let situation = draft.situation;
    let mut nodes: Vec<_> = members.connected.iter().map(|(node, member)| (*node, *member)).collect();
    // Each DC that leaves costs an election.
    nodes.sort_by_key(|(node, _)| situation.status().and_then(|status| status.dc.name()) == Some(*node));
    let names: Vec<_> = members.connected.keys().map(|node| node.as_str()).collect();
    (draft.danger, draft.name) = (Danger::Name, names.join(" "));
    for node in members.names.iter().filter(|node| !members.connected.contains_key(**node)) {
        if situation.state(node).is_some_and(crate::model::NodeState::is_up) && situation.is_fresh() {
            members.named(draft, node);
        } else {
            draft.warn(format!("{node} is not connected: nothing is checked or stopped there"));
        }
    }
    for (node, member) in &nodes {
        check_leftovers(draft, node, *member);
    }
    if !members.running(Daemon::Pacemaker).is_empty() {
        stop_services(draft, members);
    }
    for (node, member) in &nodes {
        let first = draft.steps.len();
        draft.switch_if_due(Daemon::Pacemaker, node, *member, false);
        draft.guard_from(first, &Expect::Stack(StackState::NoPrimary((*node).clone())));
    }
    stop_corosync(draft, &nodes);
    if draft.steps.is_empty() && !draft.is_refused() {
        draft.refuse_needless(&format!("the cluster is stopped; safe to power off: {}", list(&names)));
    }
    undo_by(StackTask::Start(Vec::new()))
}

pub(super) fn one(draft: &mut PlanDraft<'_>, members: &Members<'_>, node: &NodeName) -> Undo {
    let (situation, undo) = (draft.situation, undo_by(StackTask::Start(vec![node.clone()])));
    let Some(member) = members.named(draft, node) else { return undo };
    (draft.danger, draft.name) = (Danger::Name, node.to_string());
    check_leftovers(draft, node, member);
    let others_run = situation
        .nodes()
        .into_iter()
        .any(|other| other != node && situation.state(other).is_some_and(crate::model::NodeState::is_up));
    let is_member = member.runs(Daemon::Corosync) != Some(false);
    let loses_quorum =
        is_member && situation.has_quorum() == Some(true) && Votes::loses_quorum_without(situation, node);
    if loses_quorum && others_run {
        draft.refuse(format!("quorum is lost without {node}"), "to stop all nodes: cluster stop");
    }
    if member.runs(Daemon::Pacemaker) == Some(true) {
        require_order(draft);
        warn_of_copies(draft, node);
        draft.keys.extend(situation.disk_keys());
        if !others_run {
            draft.remark(RemarkLevel::Raise, "no other node is online: all services stop", "");
        } else if situation.cluster.option("shutdown-lock").is_some_and(|value| value != "false") {
            let message = format!("shutdown-lock: the resources of {node} stay down until it is back");
            draft.remark(RemarkLevel::Raise, message, format!("to move them, first: node standby {node}"));
        } else {
            draft.on_copy.push(ConfigChange::standby(node, true).on_copy);
            draft.request = draft.preview_request();
        }
    }
    draft.switch_if_due(Daemon::Pacemaker, node, member, false);
    stop_corosync(draft, &[(node, member)]);
    if draft.steps.is_empty() && !draft.is_refused() {
        draft.refuse_needless(&format!("the cluster stack is stopped; safe to power off: {node}"));
    }
    undo
}

/// Refuses a cluster that cannot stop anything in order.
fn require_order(draft: &mut PlanDraft<'_>) {
    let situation = draft.situation;
    if !situation.is_fresh() {
        draft.refuse("no current Pacemaker status", "wait until a node reports");
    }
    draft.require_dc();
    if situation.cluster.is_split() {
        draft.refuse("the cluster is split", "repair the network, or fence the nodes of one side");
    }
    for node in situation.unclean().into_iter().filter(|_| situation.has_quorum() != Some(false)) {
        draft.refuse(format!("{node} is UNCLEAN: its resources may still run"), format!("fence {node}"));
    }
}

/// Refuses a node on which something would keep running.
fn check_leftovers(draft: &mut PlanDraft<'_>, node: &NodeName, member: ConnectedMember<'_>) {
    let runs_pacemaker = member.runs(Daemon::Pacemaker) == Some(true);
    let here =
        draft.situation.primitives().filter(|part| runs_pacemaker && part.on.contains(node) && !part.is_fence_device());
    let staying: Vec<_> = here.filter(|part| part.managed == Some(false)).map(|part| &part.id).collect();
    if !staying.is_empty() {
        let message = format!("would keep running on {node}: {}", list(&staying));
        draft.refuse(message, "end the maintenance (m), manage them (t), or clean up a failed stop (c)");
    }
    let is_managed = |name| runs_pacemaker && member.stored.cib.as_ref().is_some_and(|cib| cib.drbd.contains_key(name));
    for name in primaries(member.view).filter(|name| !is_managed(*name)) {
        let message = format!("{name} is Primary on {node} outside Pacemaker");
        draft.refuse(message, format!("unmount it, then: drbd secondary {name} {node}"));
    }
}

fn stop_services(draft: &mut PlanDraft<'_>, members: &Members<'_>) {
    let situation = draft.situation;
    require_order(draft);
    let cib = members.cib();
    // A node that rejoins with the newer CIB passes it on.
    let is_minority = situation.has_quorum() == Some(false) && members.connected.len() < members.names.len();
    if is_minority && cib.is_none_or(|cib| !cib.stops_all) {
        let message = "no quorum, and the other nodes may run: they would stop their services when these rejoin";
        draft.refuse(message, "stop each node by itself: cluster stop NODE");
    }
    if cib.is_none_or(|cib| !cib.stops_all || cib.has_stop_mark) {
        draft.ensure(
            None,
            "mark the stop, for the next start",
            native::cluster_switch(STOP_MARK, true),
            Expect::Stack(StackState::Marked(true)),
        );
    }
    let is_managed = |replica: &&ReplicaSet| cib.is_some_and(|cib| cib.drbd.contains_key(&replica.name));
    for replica in situation.cluster.state().replicas.iter().filter(is_managed) {
        wait_for_equal_copies(draft, replica);
    }
    let change = ConfigChange::cluster_switch("stop-all-resources", true);
    draft.ensure(None, "stop all services", change.argv, Expect::Stack(StackState::StopsAll(true)));
    let demoted = members.connected.keys().map(|node| Expect::Stack(StackState::NoPrimary((*node).clone())));
    draft.wait_for("", demoted);
    draft.wait_for_services(StackState::ServicesStopped);
    draft.on_copy.push(change.on_copy);
    draft.request = draft.preview_request();
    draft.note("the services stay down until `cluster start`, also after a reboot");
}

/// Lets a resync end while the services still run. Copies that are apart stay unequal.
fn wait_for_equal_copies(draft: &mut PlanDraft<'_>, replica: &ReplicaSet) {
    let name = &replica.name;
    let targets: Vec<_> = replica.resyncs().filter(|resync| !resync.is_paused()).map(|resync| &resync.target).collect();
    if targets.is_empty() && !replica.is_in_sync() {
        if let Some(primary) = replica.primaries().next() {
            let message = format!("the copies of {name} stay unequal: the next start needs {primary}");
            draft.remark(RemarkLevel::Raise, message, "connect them, and wait for the resync");
        }
        return;
    }
    if !targets.is_empty() {
        draft.note(format!("the services run until the resync of {name} has ended"));
        draft.wait_for(
            "until the copies are equal",
            targets.into_iter().map(|node| Expect::DrbdSynced(name.clone(), node.clone())),
        );
    }
    draft.expected.push(Expect::Stack(StackState::CopiesEqual(name.clone())));
}

fn stop_corosync(draft: &mut PlanDraft<'_>, nodes: &[(&NodeName, ConnectedMember<'_>)]) {
    for (node, member) in nodes {
        draft.switch_if_due(Daemon::Corosync, node, *member, false);
    }
    let mut names: Vec<_> = nodes.iter().map(|(node, _)| (*node).clone()).collect();
    names.sort();
    for node in names {
        let states = [
            StackState::Pacemaker(node.clone(), false),
            StackState::Corosync(node.clone(), false),
            StackState::NoPrimary(node),
        ];
        draft.expected.extend(states.map(Expect::Stack));
    }
    draft.wait_for("until the stack has stopped", draft.expected.clone());
}
