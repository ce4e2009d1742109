//! A stop without a fencing and without an outdated copy.
//!
//! The services stop first: a Secondary that left before the Primary is demoted would be outdated. Corosync stops last, so that
//! quorum lasts as long as any Pacemaker runs.

use super::super::{ConfigChange, Danger, Votes, warn_of_copies};
use super::{
    ConnectedMember, Daemon, Expect, Members, PlanDraft, PreviewRequest, RemarkLevel, ResyncAtStop, StackState, joined,
    list, names, primaries, resync,
};
use crate::action::full_stop::{self, StopStep};
use crate::forecast::whatif::shutdown_steps;
use crate::model::tools::cib::is_true;
use crate::model::tools::outage::stored::{STOP_OPTION, StoredCib};
use crate::model::{Fix, NodeName, NodeState, QuorumPolicy, fix, own, quoted};
use crate::situation::remark::{RemarkKind, RemarkMessage};

pub(super) fn all(draft: &mut PlanDraft<'_>, members: &Members<'_>, at_stop: ResyncAtStop) {
    draft.danger = Danger::Name;
    draft.name = joined(members.connected.keys(), " ");
    stop_everything(draft, members, at_stop);
    if !members.running(Daemon::Pacemaker).is_empty() {
        draft.on_copy.push(ConfigChange::cluster_switch(STOP_OPTION, true).on_copy);
        draft.request = draft.preview_request();
        draft.note(RemarkMessage::outage("the services stay down until `cluster start`, also after a reboot"));
    }
    if draft.steps.is_empty() && !draft.is_refused() {
        let nodes = names(members.connected.keys().copied());
        draft.refuse_needless(&format!("the cluster is stopped; safe to power off: {nodes}"));
    }
}

/// Stops the services, and then the stack on all connected nodes.
fn stop_everything(draft: &mut PlanDraft<'_>, members: &Members<'_>, at_stop: ResyncAtStop) {
    let situation = draft.situation;
    let mut nodes: Vec<_> = members.connected.iter().map(|(node, member)| (*node, *member)).collect();
    // Each DC that leaves costs an election.
    nodes.sort_by_key(|(node, _)| situation.status().and_then(|status| status.dc.name()) == Some(*node));
    for node in members.names.iter().filter(|node| !members.connected.contains_key(**node)) {
        if situation.state(node).is_some_and(NodeState::is_up) && situation.is_fresh() {
            members.named(draft, node);
        } else {
            draft.warn(format!("{node} is not connected: nothing is checked or stopped there"));
        }
    }
    for (node, member) in &nodes {
        check_leftovers(draft, node, *member);
    }
    if !members.running(Daemon::Pacemaker).is_empty() {
        stop_services(draft, members, at_stop);
    }
    for daemon in Daemon::STOP_ORDER {
        for (node, member) in &nodes {
            let first = draft.steps.len();
            draft.switch_if_due(daemon, node, *member, false);
            if daemon == Daemon::Pacemaker {
                draft.guard_from(first, &Expect::Stack(StackState::NoPrimary((*node).clone())));
            }
        }
    }
    await_stop(draft, members.connected.keys().copied());
}

pub(super) fn one(draft: &mut PlanDraft<'_>, members: &Members<'_>, node: &NodeName) {
    let situation = draft.situation;
    let Some(member) = members.named(draft, node) else { return };
    (draft.danger, draft.name) = (Danger::Name, node.to_string());
    check_leftovers(draft, node, member);
    let others_run = situation
        .nodes()
        .into_iter()
        .any(|other| other != node && situation.state(other).is_some_and(NodeState::is_up));
    let is_member = member.runs(Daemon::Corosync) != Some(false);
    if is_member && others_run && situation.has_quorum() == Some(true) {
        check_votes(draft, node);
    }
    if member.runs(Daemon::Pacemaker) == Some(true) {
        require_order(draft);
        warn_of_copies(draft, node);
        draft.keys.extend(situation.disk_keys());
        if !others_run {
            draft.remark(
                RemarkLevel::Raise,
                RemarkMessage::outage("no other node is online: all services stop"),
                Fix::default(),
            );
            warn_of_tickets(draft, member.stored.cib.as_ref());
        } else if situation.cluster.option("shutdown-lock").is_some_and(|value| is_true(Some(value)))
            && situation.primitives().any(|part| part.on.contains(node))
        {
            let text = format!("shutdown-lock: the resources of {node} stay down until it is back");
            let message = RemarkMessage { kind: RemarkKind::ShutdownLock, text };
            draft.remark(RemarkLevel::Raise, message, fix!["to move them, first: ", own!["node", "standby", node]]);
        } else {
            draft.request = PreviewRequest::Copy(shutdown_steps(situation, node));
        }
    }
    let votes = Votes::without(situation, core::slice::from_ref(node));
    for daemon in Daemon::STOP_ORDER {
        draft.switch_if_due(daemon, node, member, false);
        // Pacemaker can exit before its services have started elsewhere, and without quorum they never would.
        if daemon == Daemon::Pacemaker && others_run && votes.stops_recovery() {
            draft.wait_for("until the services have moved", []);
        }
    }
    await_stop(draft, [node]);
    if draft.steps.is_empty() && !draft.is_refused() {
        draft.refuse_needless(&format!("the cluster stack is stopped; safe to power off: {node}"));
    }
}

/// What the other nodes do without the vote of a node depends on `no-quorum-policy`.
fn check_votes(draft: &mut PlanDraft<'_>, node: &NodeName) {
    let votes = Votes::without(draft.situation, core::slice::from_ref(node));
    if votes.kept != Some(false) {
        return;
    }
    let lost = format!("quorum is lost without {node}");
    let stop_all = fix!["to stop all nodes: ", own!["cluster", "stop"]];
    match votes.policy {
        QuorumPolicy::Ignore => draft.note(format!("{lost}, but no-quorum-policy is ignore")),
        QuorumPolicy::Freeze => {
            let message = format!("{lost}: services keep running, but are not recovered");
            draft.remark(RemarkLevel::Warn, message, draft.situation.cluster.bring_online_first("more nodes"));
        }
        QuorumPolicy::Stop => draft.refuse(lost, stop_all),
        QuorumPolicy::Fence => draft.refuse(format!("{lost}: the other nodes would be fenced"), stop_all),
    }
}

/// Refuses a cluster that cannot stop anything in order.
fn require_order(draft: &mut PlanDraft<'_>) {
    let situation = draft.situation;
    if !situation.is_fresh() {
        draft.refuse("no current Pacemaker status", Fix::advice("wait until a node reports"));
    }
    draft.require_dc();
    if situation.cluster.is_split() {
        draft.refuse("the cluster is split", Fix::advice("repair the network, or fence the nodes of one side"));
    }
    for node in situation.unclean().into_iter().filter(|_| situation.has_quorum() != Some(false)) {
        draft.refuse(format!("{node} is UNCLEAN: its resources may still run"), Fix::advice(format!("fence {node}")));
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
        draft.refuse(message, Fix::advice("end the maintenance, manage them, or clean up a failed stop"));
    }
    for name in primaries::outside_pacemaker(draft.situation, node, member) {
        primaries::refuse(draft, name, node);
    }
    let configured = member.stored.cib.as_ref().and_then(|cib| cib.members.get(node));
    let is_in_standby = runs_pacemaker && draft.situation.state(node) == Some(NodeState::Standby);
    if is_in_standby && configured.is_some_and(|configured| !configured.is_in_standby) {
        let message = format!("the standby of {node} ends with the stop: it is set until the next reboot only");
        draft.remark(
            RemarkLevel::Warn,
            message,
            Fix::advice(format!("to keep it, first: crm_standby -N {} -l forever -v on", quoted(node))),
        );
    }
}

/// A grant is part of the status, which is gone when the last node has stopped.
fn warn_of_tickets(draft: &mut PlanDraft<'_>, cib: Option<&StoredCib>) {
    for ticket in cib.iter().flat_map(|cib| &cib.granted_tickets) {
        let message = format!("the stop drops the ticket {ticket}: its services stay down until it is granted again");
        draft.remark(
            RemarkLevel::Warn,
            message,
            Fix::advice(format!("after the start, {}", super::forecast::grant_fix(ticket))),
        );
    }
}

fn stop_services(draft: &mut PlanDraft<'_>, members: &Members<'_>, at_stop: ResyncAtStop) {
    let situation = draft.situation;
    require_order(draft);
    let cib = members.running_cib();
    let marks = cib.map_or_default(|cib| cib.stop);
    warn_of_tickets(draft, cib);
    // A node that rejoins with the newer CIB passes it on.
    let is_minority = situation.has_quorum() == Some(false) && members.connected.len() < members.names.len();
    if is_minority && !marks.stops_all {
        let message = "no quorum, and the other nodes may run: they would stop their services when these rejoin";
        draft.refuse(message, fix!["stop each node by itself: ", own!["cluster", "stop", "NODE"]]);
    }
    let replicas = &situation.cluster.state().replicas;
    for step in full_stop::stopping(marks) {
        if step == StopStep::StopServices {
            for replica in replicas.iter().filter(|replica| cib.is_some_and(|cib| cib.drbd.contains_key(&replica.name)))
            {
                resync::before_stop(draft, replica, at_stop);
            }
        }
        draft.add_stop_step(step);
    }
    let demoted = members.connected.keys().map(|node| Expect::Stack(StackState::NoPrimary((*node).clone())));
    draft.wait_for("", demoted);
    draft.wait_long_for(StackState::ServicesStopped);
}

fn await_stop<'n>(draft: &mut PlanDraft<'_>, nodes: impl IntoIterator<Item = &'n NodeName>) {
    for node in nodes {
        let states = [
            StackState::Pacemaker(node.clone(), false),
            StackState::Corosync(node.clone(), false),
            StackState::NoPrimary(node.clone()),
        ];
        draft.expected.extend(states.map(Expect::Stack));
    }
    draft.wait_for("until the stack has stopped", draft.expected.clone());
}
