//! Tasks of `drbdadm`, checked by hatui's own rules: the cluster cannot simulate them.

use super::super::danger::Danger;
use super::super::expect::ExpectResult;
use super::{
    ActionPlan, ActionStep, Departure, Expect, Guard, NodeName, PlanDraft, PreviewRequest, QUICK, Refusal, RemarkLevel,
    StepNode, Undo, check_drbd_quorum,
};
use crate::forecast::preview::losses::lost_writes;
use crate::forecast::settle::OldCopy;
use crate::model::{
    ConnectionState, DiskState, DrbdName, DrbdRole, FactKey, Fix, NodeState, Remedy, ReplicaSet, ReplicaVolume, Rule,
    VolumeCopy, argv, fix, own,
};
use crate::situation::command::native;
use crate::situation::operands::{DrbdTask, list};
use crate::situation::remark::{Remark, RemarkMessage};
use crate::steps::NEWS;
use crate::wire::Argv;

/// The DRBD resource with this name, or a refusal.
pub(super) fn find_replica<'a>(draft: &mut PlanDraft<'a>, name: &DrbdName) -> Option<&'a ReplicaSet> {
    if DrbdName::other_meaning(name.as_str()).is_some() {
        draft.refuse(format!("invalid DRBD resource name: {name}"), Fix::advice("rename it in the DRBD configuration"));
        return None;
    }
    let replica = draft.situation.replica(name);
    if replica.is_none() {
        let message = crate::situation::remark::no_such(
            "DRBD resource on the connected nodes",
            name,
            draft.situation.drbd_names(),
        );
        draft.refuse(message, Fix::advice("connect to its nodes"));
    }
    replica
}

/// Refuses an action that needs `drbdadm` on a node without a connection to it.
pub(super) fn require_connection(draft: &mut PlanDraft<'_>, node: &NodeName) {
    if draft.situation.key_of(node).is_none() {
        // Without Pacemaker, a peer that is not monitored is known only to DRBD.
        let mut known = draft.situation.node_names();
        known.extend(
            draft.situation.cluster.state().replicas.iter().flat_map(ReplicaSet::holders).map(NodeName::as_str),
        );
        let meant = crate::spelling::suggestion(node, known);
        draft.refuse(format!("not connected to {node}: drbdadm must run there{meant}"), Remedy::Watch(node.clone()));
    }
}

/// A command on a node that does not change the configuration.
pub(super) fn step(node: &NodeName, argv: Argv, guard: Guard, effect: Vec<Expect>) -> ActionStep {
    let description = format!("run {argv} on {node}");
    ActionStep {
        named_node: Some(node.clone()),
        at: StepNode::Node(node.clone()),
        deadline: QUICK * 2,
        ..ActionStep::new(description, argv, guard, effect)
    }
}

/// Runs a task of `drbdadm` on a node.
pub(super) fn plan(
    mut draft: PlanDraft<'_>,
    name: &DrbdName,
    node: &NodeName,
    task: DrbdTask,
) -> Result<ActionPlan, Refusal> {
    draft.name = node.to_string();
    let Some(replica) = find_replica(&mut draft, name) else { return draft.finish(Undo::No(String::new())) };
    require_connection(&mut draft, node);
    draft.keys = draft.situation.disk_keys();
    draft.keys.push(FactKey::Node(node.clone()));
    let undo = match task {
        DrbdTask::Connect => connect(&mut draft, replica, node),
        DrbdTask::Disconnect => disconnect(&mut draft, replica, node),
        DrbdTask::Primary => primary(&mut draft, replica, node),
        DrbdTask::Secondary => secondary(&mut draft, replica, node),
        DrbdTask::PauseSync | DrbdTask::ResumeSync => pause(&mut draft, replica, node, task == DrbdTask::PauseSync),
        DrbdTask::Verify => verify(&mut draft, replica, node),
        DrbdTask::Invalidate => invalidate(&mut draft, replica, node),
        DrbdTask::Attach => attach(&mut draft, replica, node),
        DrbdTask::Resize => resize(&mut draft, replica, node),
        DrbdTask::FirstSync => first_sync(&mut draft, replica, node),
    };
    let (name, own) = (name.clone(), node.clone());
    let expect = match task {
        DrbdTask::Connect => Expect::DrbdConnected(name, own, true),
        DrbdTask::Disconnect => Expect::DrbdConnected(name, own, false),
        DrbdTask::Primary => Expect::DrbdRole(name, own, DrbdRole::Primary),
        DrbdTask::Secondary => Expect::DrbdRole(name, own, DrbdRole::Secondary),
        DrbdTask::PauseSync => Expect::DrbdPaused(name, own, true),
        DrbdTask::ResumeSync => Expect::DrbdPaused(name, own, false),
        DrbdTask::Verify => Expect::DrbdVerified(name, own),
        DrbdTask::Invalidate => Expect::DrbdFetches(name, own),
        DrbdTask::Attach => Expect::DrbdAttached(name, own),
        DrbdTask::Resize => Expect::DrbdGrown(name, own, replica.size_kib()),
        DrbdTask::FirstSync => Expect::DrbdUpToDate(name, own),
    };
    let argv = native::drbd(task, &replica.name);
    draft.request = PreviewRequest::DryRun(native::dry_run(&argv));
    let effect = if task == DrbdTask::Verify {
        Expect::DrbdVerifies(replica.name.clone(), node.clone())
    } else {
        expect.clone()
    };
    let guard = Guard::Unchanged(draft.relied_on());
    draft.steps.push(step(node, argv, guard, vec![effect]));
    if task == DrbdTask::Connect {
        connect_peers(&mut draft, replica, node);
    }
    draft.wait(format!("until {}", expect.description()), vec![expect.clone()], "DRBD continues");
    if task == DrbdTask::Verify
        && let Some(wait) = draft.steps.last_mut().and_then(|step| step.wait.as_mut())
    {
        // Before a verify starts, the state is the same as after its end.
        wait.at_least = NEWS;
    }
    if task == DrbdTask::FirstSync {
        // Pacemaker decides where the resource is promoted.
        let secondary = Expect::DrbdRole(replica.name.clone(), node.clone(), DrbdRole::Secondary);
        let (argv, guard) = (native::drbd(DrbdTask::Secondary, &replica.name), Guard::Holds(vec![expect.clone()]));
        draft.steps.push(step(node, argv, guard, vec![secondary.clone()]));
        draft.wait(format!("until {}", secondary.description()), vec![secondary], "DRBD continues the resync");
    }
    draft.expected.push(expect);
    draft.finish(undo)
}

/// Connects the other ends that are StandAlone too: two ends that wait for each other are one action.
fn connect_peers(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) {
    for peer in replica.standalone_peers(node) {
        let connecting = Expect::DrbdConnects(replica.name.clone(), node.clone());
        if draft.situation.key_of(peer).is_none() {
            let message = format!("{peer} is also StandAlone and must be connected too");
            draft.remark(RemarkLevel::Warn, message, fix!["then run: ", own!["drbd", "connect", replica.name, peer]]);
            continue;
        }
        if let Some(first) = draft.steps.first_mut() {
            first.effect = vec![connecting.clone()];
        }
        draft.wait(
            format!("until {}", connecting.description()),
            vec![connecting.clone()],
            "DRBD continues to connect",
        );
        let effect = Expect::DrbdConnects(replica.name.clone(), peer.clone());
        let argv = native::drbd(DrbdTask::Connect, &replica.name);
        draft.steps.push(step(peer, argv, Guard::Holds(vec![connecting]), vec![effect]));
    }
}

fn undo_by(replica: &ReplicaSet, node: &NodeName, task: DrbdTask) -> Undo {
    Undo::By(super::Intent::Drbd { resource: replica.name.clone(), node: node.clone(), task })
}

/// Refuses a task that needs the peer, if it is not connected.
fn require_peer(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName, why: &str) {
    if replica.connection(node) != Some(&ConnectionState::Connected) {
        let fix = replica
            .split()
            .map_or_else(|| Fix::advice("connect it first"), |connection| replica.way_out_of_split_brain(connection));
        draft.refuse(format!("{} is not connected on {node}{why}", replica.name), fix);
    }
}

/// Whether a node is source or target of a resync.
fn is_resyncing(replica: &ReplicaSet, node: &NodeName) -> bool {
    replica.resyncs().any(|resync| resync.is_of(node))
}

fn connect(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) -> Undo {
    match replica.connection(node) {
        None | Some(ConnectionState::StandAlone) => {}
        Some(ConnectionState::Connected) => {
            draft.refuse_needless(&format!("{} is already connected on {node}", replica.name));
        }
        Some(_) => draft.refuse(
            format!("{} is already connecting on {node}", replica.name),
            Fix::advice("check the network between the nodes"),
        ),
    }
    warn_of_split_brain(draft, replica, node);
    undo_by(replica, node, DrbdTask::Disconnect)
}

/// Warns about a connect in a possible split brain: DRBD goes StandAlone again, or discards the data of a node.
fn warn_of_split_brain(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) {
    let split = replica.split();
    let fix = split.map_or_else(Fix::default, |connection| replica.way_out_of_split_brain(connection));
    let unsure = replica.ends(node).filter(|end| end.tie.is_standalone() && replica.older_end(end.tie).is_none());
    let mut at_risk: Vec<&NodeName> = unsure.flat_map(|end| replica.may_discard(end.tie)).collect();
    at_risk.sort();
    at_risk.dedup();
    if !at_risk.is_empty() {
        let policies_known = replica.ends(node).all(|end| replica.policies.contains_key(end.peer));
        let policies_known = policies_known && replica.policies.contains_key(node);
        let why = if policies_known { "after-sb-* policies" } else { "after-sb-* policies unknown" };
        draft.danger = Danger::Name;
        draft.name = at_risk.iter().map(|node| node.as_str()).collect::<Vec<_>>().join(" ");
        draft.remark(
            RemarkLevel::Warn,
            RemarkMessage::lost_data(format!("DRBD may discard the data of {} ({why})", list(&at_risk))),
            fix,
        );
    } else if split.is_some() {
        let message = "possible split brain: DRBD would go StandAlone again";
        draft.remark(RemarkLevel::Warn, message, fix);
    }
}

fn disconnect(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) -> Undo {
    if replica.is_alone(node) {
        draft.refuse_needless(&format!("{} is already disconnected on {node}", replica.name));
    }
    if replica.is_primary(node) && !replica.copies_on(node).all(VolumeCopy::is_good) {
        draft.refuse(
            format!("{} is Primary on {node} without an UpToDate disk: it needs its peer", replica.name),
            Fix::advice("move it to another node first, or wait for the resync"),
        );
    }
    draft.remark(
        RemarkLevel::Raise,
        format!("{}: redundancy reduced until reconnected and resynced", replica.name),
        Fix::default(),
    );
    if is_resyncing(replica, node) {
        draft.remark(
            RemarkLevel::Raise,
            "resync running: its target stays Inconsistent",
            Fix::advice("wait for the resync"),
        );
    }
    check_drbd_quorum(draft, replica, core::slice::from_ref(node), Departure::Disconnect);
    undo_by(replica, node, DrbdTask::Connect)
}

/// While Pacemaker does not manage a resource, its roles are the operator's.
fn refuse_if_managed(draft: &mut PlanDraft<'_>, name: &DrbdName, node: &NodeName) {
    let situation = draft.situation;
    let Some(manager) = situation.manager_of(name) else { return };
    let mut instances = situation.primitives().filter(|part| part.id == *manager);
    let is_unmanaged = instances.all(|part| part.managed == Some(false) && part.blocked != Some(true));
    if is_unmanaged || situation.state(node) == Some(NodeState::Maintenance) {
        let clone = situation.find(manager).map_or(manager, |found| found.root.id());
        let fix =
            fix!["before Pacemaker manages it again, restore the roles, or: ", own!["resource", "refresh", clone]];
        draft.remark(RemarkLevel::Warn, format!("Pacemaker takes a changed role of {name} for a failure"), fix);
    } else {
        draft.refuse(
            format!("Pacemaker manages DRBD here ({manager}), including the role of {name}"),
            fix!["move the promoted role instead: ", own!["resource", "promote", "RESOURCE", "NODE"]],
        );
    }
}

fn primary(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) -> Undo {
    refuse_if_managed(draft, &replica.name, node);
    if draft.situation.cluster.has_finding(Rule::ClusterDown) {
        let message = format!("Pacemaker is stopped, and may manage {}", replica.name);
        draft.remark(RemarkLevel::Raise, message, Fix::advice("make it Secondary again before the cluster starts"));
    }
    if replica.is_primary(node) {
        draft.refuse_needless(&format!("{} is already Primary on {node}", replica.name));
    }
    if let Some(other) = replica.primaries().find(|other| *other != node) {
        draft.refuse(
            format!("{} is Primary on {other}", replica.name),
            Fix::advice(format!("drbd secondary {} {other}", replica.name)),
        );
    }
    draft.remarks.extend(crate::forecast::preview::drbd_risks::chosen_copy_remark(draft.situation, replica, node));
    let stranded = draft.situation.cluster.stranded_volumes(draft.situation.now);
    let absent = stranded.iter().find(|volume| volume.name == replica.name).and_then(|volume| volume.absent.first());
    if let Some(lost) = replica.lost_primaries.iter().find(|lost| *lost != node) {
        // It has been asked, and answers within a moment if it still runs.
        if draft.situation.cluster.state().node(lost).is_some_and(|row| row.sight.is_fresh()) {
            draft.refuse(
                format!("{} was Primary on {lost} a moment ago", replica.name),
                Fix::advice("wait some seconds"),
            );
        }
        let cause = format!("{lost} was Primary, and may still write: it does not answer, and is not fenced");
        let fix = Fix::advice(format!("first make sure that {lost} is powered off"));
        draft.remarks.push(Remark::lost_writes(&replica.name, false, &cause).help(fix));
    }
    if let Some(newer) = absent.or(replica.left_behind.get(node)) {
        let old = OldCopy { name: replica.name.clone(), node: node.clone(), newer: newer.clone(), is_certain: false };
        draft.remarks.push(lost_writes(&old, draft.situation));
    }
    if replica.connection(node).is_some_and(|state| *state != ConnectionState::Connected) {
        draft.remark(
            RemarkLevel::Raise,
            "peer not connected: if it is Primary too, a split brain follows",
            Fix::advice("connect it first"),
        );
    }
    undo_by(replica, node, DrbdTask::Secondary)
}

fn secondary(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) -> Undo {
    refuse_if_managed(draft, &replica.name, node);
    if !replica.is_primary(node) {
        draft.refuse_needless(&format!("{} is not Primary on {node}", replica.name));
    }
    draft.warn("fails while the device is in use: unmount it first");
    undo_by(replica, node, DrbdTask::Primary)
}

fn pause(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName, pause: bool) -> Undo {
    let paused = replica.resyncs().any(|resync| resync.is_of(node) && resync.is_suspended());
    if !is_resyncing(replica, node) {
        draft.refuse_needless(&format!("no resync of {} on {node}", replica.name));
    } else if pause == paused {
        let state = if paused { "already paused" } else { "not paused" };
        draft.refuse_needless(&format!("resync of {} is {state}", replica.name));
    } else if !pause && !replica.is_paused_on(node) {
        let name = &replica.name;
        let other = replica.holders().into_iter().find(|other| replica.is_paused_on(other));
        let fix = other.map_or_else(
            || "wait: another resync runs first (resync-after)".to_owned(),
            |other| format!("drbd resume-sync {name} {other}"),
        );
        draft.refuse(format!("resync of {name} was not paused on {node}"), Fix::advice(fix));
    }
    if pause {
        draft.warn(format!("{}: redundancy reduced while the resync is paused", replica.name));
    }
    undo_by(replica, node, if pause { DrbdTask::ResumeSync } else { DrbdTask::PauseSync })
}

fn verify(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) -> Undo {
    require_peer(draft, replica, node, "");
    if is_resyncing(replica, node) {
        draft.refuse("resync running", Fix::advice("wait for the resync"));
    }
    if replica.volumes.iter().flat_map(|volume| &volume.syncs).any(|resync| resync.verify) {
        draft.refuse("verify already running", Fix::advice("wait until it is finished"));
    }
    draft.warn("reads both disks completely: services may be slower");
    draft.note("needs verify-alg in the DRBD configuration; differences are reported, not repaired");
    draft.note("to stop the verify early: disconnect, then connect");
    Undo::No("a verify changes no data".to_owned())
}

fn invalidate(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) -> Undo {
    draft.danger = Danger::Name;
    if replica.is_primary(node) {
        draft.refuse(
            format!("{} is Primary on {node}: its data is in use", replica.name),
            Fix::advice("move it to another node first"),
        );
    }
    require_peer(draft, replica, node, ": no peer to resync from");
    let absent = |copy: &VolumeCopy| matches!(copy.disk, None | Some(DiskState::Diskless));
    if replica.copies_on(node).next().is_none() || replica.copies_on(node).any(absent) {
        draft
            .refuse(format!("{node} has no known copy of {}", replica.name), Fix::advice("choose a node that has one"));
    }
    for volume in &replica.volumes {
        if replica.without(volume, core::slice::from_ref(node)).current.is_empty() {
            draft.refuse(
                format!(
                    "no other copy of {}/{} is UpToDate: this would destroy the last one",
                    replica.name, volume.number
                ),
                Fix::advice("wait until another copy is UpToDate"),
            );
        }
    }
    if is_resyncing(replica, node) {
        draft.refuse("resync running", Fix::advice("wait for the resync"));
    }
    if replica.copies_on(node).all(VolumeCopy::is_good) {
        draft.warn(format!("the copy on {node} is UpToDate: it is discarded and fully resynced"));
    }
    draft.warn(format!("{}: redundancy reduced until the full resync is finished", replica.name));
    check_drbd_quorum(draft, replica, core::slice::from_ref(node), Departure::Invalidate);
    Undo::No("the local copy is discarded".to_owned())
}

fn attach(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) -> Undo {
    let name = &replica.name;
    if replica.copies_on(node).all(|copy| copy.client) {
        draft.refuse(format!("{node} has no disk for {name}"), Fix::advice("choose a node that has one"));
    } else if Expect::DrbdAttached(name.clone(), node.clone()).holds(draft.situation) == ExpectResult::Yes {
        draft.refuse_needless(&format!("the disk of {name} is already attached on {node}"));
    }
    draft.note(format!("{name}: changes since the disk was detached are resynced"));
    Undo::Words(format!("on {node}: {}", argv!["drbdadm", "detach", name]))
}

fn resize(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) -> Undo {
    require_peer(draft, replica, node, "");
    if !replica.is_in_sync() || replica.resyncs().next().is_some() {
        draft.refuse(format!("not all copies of {} are UpToDate", replica.name), Fix::advice("wait for the resync"));
    }
    draft.remark(
        RemarkLevel::Warn,
        "the disks below DRBD must have grown on all nodes",
        Fix::advice("on each node: lvextend, or as needed"),
    );
    draft.note("the new space is resynced; then grow the file system: resize2fs, or xfs_growfs");
    Undo::No("DRBD does not shrink a volume in use".to_owned())
}

fn first_sync(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) -> Undo {
    let name = &replica.name;
    if !replica.volumes.iter().all(ReplicaVolume::is_new) {
        draft.refuse(
            format!("{name} is not new: its copies have data"),
            fix!["see its state: ", Remedy::Pane("replication")],
        );
    }
    if let Some(manager) = draft.situation.manager_of(name) {
        let message = format!("{name} is Primary for a moment: Pacemaker may count that as a failure of {manager}");
        draft.remark(RemarkLevel::Warn, message, fix!["then: ", own!["resource", "cleanup", manager]]);
    }
    // The other copies are overwritten.
    let others: Vec<&NodeName> = replica.holders().into_iter().filter(|holder| *holder != node).collect();
    for other in &others {
        require_connection(draft, other);
    }
    require_peer(draft, replica, node, "");
    draft.danger = Danger::Name;
    draft.name = others.iter().map(|node| node.as_str()).collect::<Vec<_>>().join(" ");
    draft.warn(RemarkMessage::lost_data(format!(
        "all data on the disks of {} is overwritten with that of {node}",
        list(&others)
    )));
    Undo::No("the other copies are overwritten".to_owned())
}
