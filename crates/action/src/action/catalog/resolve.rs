//! The resolution of a split brain: the data of one node is kept, the service runs on it, and DRBD resyncs the other node.
//!
//! The order matters. DRBD applies the policies `after-sb-*` before `--discard-my-data`: any other than `disconnect` could
//! overwrite the data to keep. And a copy in use cannot be replaced: Pacemaker moves the service first.
//!
//! The move uses the constraint of DRBD's fence-peer handler, which the handler accepts as its own. So a crash of hatui
//! leaves the cluster as DRBD itself would.

use core::time::Duration;
use std::collections::BTreeMap;

use super::super::danger::Danger;
use super::drbd::{find_replica, require_connection, step};
use super::{
    ActionPlan, ActionStep, ConfigChange, Expect, FoundResource, Guard, NodeName, PlanDraft, PreviewRequest,
    PreviewStep, Refusal, RemarkLevel, ResourceId, Situation, Text, Undo, require_usable, root_id,
};
use crate::forecast::settle::score_after_resync;
use crate::model::tools::drbd::generations::Relation;
use crate::model::{
    DiskState, DrbdName, DrbdRole, FactKey, Fix, LeftoverKind, Location, Loss, Remedy, ReplicaSet, argv, fix, own,
    proposal, quoted, shell, units,
};
use crate::situation::command::native;
use crate::situation::operands::{DrbdTask, list};
use crate::situation::remark::RemarkMessage;

/// How long a report about the copies is valid.
const REPORT_VALIDITY: Duration = Duration::from_mins(10);

/// The free space that a snapshot needs besides twice the changed data, in KiB.
const SPARE_KIB: u64 = 64 * 1024;

/// The default size of an extent of LVM, in KiB.
const EXTENT_KIB: u64 = 4096;

/// The split brain to end.
#[derive(Clone, Copy)]
struct SplitBrain<'a> {
    replica: &'a ReplicaSet,
    keep: &'a NodeName,
    discard: &'a NodeName,
}

/// Ends a split brain: keeps the data of `keep`.
pub(super) fn plan(
    mut draft: PlanDraft<'_>,
    name: &DrbdName,
    keep: &NodeName,
    snapshot: bool,
) -> Result<ActionPlan, Refusal> {
    let nothing = || Undo::No(String::new());
    let Some(replica) = find_replica(&mut draft, name) else { return draft.finish(nothing()) };
    let Some(discard) = node_to_discard(&mut draft, replica, keep) else { return draft.finish(nothing()) };
    let split = SplitBrain { replica, keep, discard };
    (draft.name, draft.danger) = (discard.to_string(), Danger::Name);
    draft.keys = draft.situation.disk_keys();
    draft.keys.extend([keep, discard].map(|node| FactKey::Node(node.clone())));
    check_policies(&mut draft, split);
    check_copies(&mut draft, split);
    let constraint = make_secondary(&mut draft, split);
    let kept = if snapshot { keep_snapshots(&mut draft, split) } else { Vec::new() };
    reconnect(&mut draft, split);
    if let Some(id) = &constraint {
        let removed = Expect::Constraint(id.clone(), false);
        let synced = Guard::Holds(vec![Expect::DrbdSynced(name.clone(), discard.clone())]);
        let description = format!("remove constraint {id}");
        draft.steps.push(ActionStep {
            bumps: 1,
            ..ActionStep::new(description, native::remove_constraint(id), synced, vec![removed.clone()])
        });
        draft.wait("until the constraint is removed", vec![removed.clone()], format!("constraint {id} stays"));
        draft.expected.push(removed);
    }
    if matches!(draft.request, PreviewRequest::Copy(ref items) if items.is_empty()) {
        draft.request = PreviewRequest::DryRun(native::dry_run(&native::drbd_discard(name)));
    }
    draft.finish(match kept.as_slice() {
        [] => Undo::No(format!("the changes on {discard} are discarded")),
        kept => Undo::Words(format!(
            "a snapshot on {discard} keeps the discarded data: mount {} read-only, and copy what you need soon, \
             because heavy writes to the volume can destroy the snapshot",
            units::joined(kept, ", ")
        )),
    })
}

/// The node whose data is discarded, or a refusal.
fn node_to_discard<'a>(draft: &mut PlanDraft<'_>, replica: &'a ReplicaSet, keep: &'a NodeName) -> Option<&'a NodeName> {
    let name = &replica.name;
    let holders: Vec<&NodeName> = replica.holders().into_iter().collect();
    if !holders.contains(&keep) {
        let known = holders.iter().map(|node| node.as_str()).chain(draft.situation.node_names());
        let meant = crate::spelling::suggestion(keep, known);
        draft.refuse(
            format!("{keep} has no copy of {name}{meant}"),
            Fix::advice(format!("choose one of: {}", list(&holders))),
        );
        return None;
    }
    let discard = match replica.apart_from(keep).as_slice() {
        [] => {
            draft.refuse_needless(&format!("all copies of {name} are connected"));
            return None;
        }
        [one] => *one,
        several => {
            let message = format!("the data of several nodes would be discarded: {}", list(several));
            let by_hand = format!(
                "; or, to lose their changes, on {}: \
                 drbdadm disconnect {name}:{keep} && drbdadm connect --discard-my-data {name}:{keep}; \
                 after the resync, on each node: drbdadm adjust {name}",
                list(several),
                name = quoted(name),
                keep = quoted(keep),
            );
            draft.refuse(message, fix!["keep one of them: ", own!["drbd", "resolve", name, "--keep", "NODE"], by_hand]);
            return None;
        }
    };
    require_connection(draft, keep);
    require_connection(draft, discard);
    let mut ends = replica.ends(keep).filter(|end| end.peer == discard);
    // DRBD reports a split brain only once, but the generation identifiers stay.
    let relations = draft.situation.cluster.relations(replica, keep, discard);
    let diverged = relations.iter().any(|(_, relation)| matches!(relation, Relation::Diverged { .. }));
    let Some(end) = ends.next().filter(|end| !(replica.is_split(end.tie) || diverged && end.tie.is_standalone()))
    else {
        return Some(discard);
    };
    if let Some((older, disk)) = replica.older_end(end.tie) {
        let message = format!("no split brain: the copy on {older} is {}, DRBD resyncs it by itself", disk.word());
        draft.refuse(message, argv!["drbd", "connect", name]);
    } else if end.report.is_some() && end.peer_report.is_some() {
        draft.refuse(
            format!("no split brain: {name} is connecting"),
            Fix::advice("check the network between the nodes"),
        );
    } else {
        let node = if end.report.is_none() { keep } else { discard };
        let mut reports =
            draft.situation.cluster.connected().filter(|(own, _)| *own == node).flat_map(|(_, view)| &view.drbd);
        if reports.any(|report| !report.value.resources.contains_key(name)) {
            draft.refuse(
                format!("{name} is down on {node}"),
                fix![format!("on {node}: "), argv!["drbdadm", "up", name]],
            );
        } else {
            draft.refuse(format!("state of the connection unknown on {node}"), fix!["see ", Remedy::Pane("nodes")]);
        }
    }
    None
}

/// Refuses unless all `after-sb-*` policies are `disconnect`: DRBD must not resolve a split brain by itself.
fn check_policies(draft: &mut PlanDraft<'_>, SplitBrain { replica, keep, discard }: SplitBrain<'_>) {
    let name = &replica.name;
    for node in [keep, discard] {
        let configured = replica.policies.get(node).map(|policies| &policies.after_split);
        let in_force = draft.situation.cluster.copy_report(node, name).and_then(|report| report.after_split.as_ref());
        let (Some(configured), Some(in_force)) = (configured, in_force) else {
            let fix = fix!["run hatui as root, or with the rules of `", shell!["sudoers", "--act"], "`"];
            draft.refuse(format!("policies after a split brain unknown on {node}"), fix);
            continue;
        };
        let all = [configured, in_force].into_iter().flat_map(|policies| policies.iter().enumerate());
        let mut set = all.filter_map(|(primaries, policy)| Some((primaries, policy.as_ref()?)));
        if let Some((primaries, policy)) = set.find(|(_, policy)| **policy != "disconnect") {
            let message =
                format!("after-sb-{primaries}pri is {policy} on {node}: DRBD could discard the data of {keep}");
            let fix = fix![
                "on both nodes: remove this policy from the DRBD configuration, then: ",
                argv!["drbdadm", "adjust", name]
            ];
            draft.refuse(message, fix);
        }
    }
}

/// Checks the reports about both copies, and notes which data would be lost.
fn check_copies(draft: &mut PlanDraft<'_>, SplitBrain { replica, keep, discard }: SplitBrain<'_>) {
    let (situation, name) = (draft.situation, &replica.name);
    for (node, peer) in [(keep, discard), (discard, keep)] {
        let Some(report) = situation.cluster.copy_report(node, name) else {
            draft.refuse(
                format!("the copy on {node} has not been read yet"),
                fix!["wait, or read it again: ", Remedy::Resolve(name.clone())],
            );
            continue;
        };
        if situation.now.since(report.at) >= REPORT_VALIDITY {
            let ago = units::format_seconds(situation.now.since(report.at).as_secs());
            draft.refuse(
                format!("the copy on {node} was read {ago} ago"),
                fix!["read it again: ", Remedy::Resolve(name.clone())],
            );
        }
        let changed = situation.cluster.changed_kib(replica, node, peer).map_or_else(
            || "unknown changes".to_owned(),
            |kib| {
                if kib == 0 { "no changes".to_owned() } else { format!("{} changed", units::size(kib)) }
            },
        );
        let role = replica.roles.get(node).map_or("unknown", DrbdRole::word);
        draft.note(format!("{node}: {role}, {changed} since the split"));
    }
    let choices = situation.cluster.choices(replica);
    let Some(choice) = choices.iter().find(|choice| choice.discard == *discard) else { return };
    let better = proposal(&choices).filter(|better| better.discard != *discard);
    match (choice.loss, better) {
        (Loss::Nothing, _) => draft.note(format!("keeping {keep} {}", choice.loses())),
        (Loss::NoCopy(volume), _) => draft.refuse(
            format!("volume {volume} on {keep} is not UpToDate: the best copies are on different nodes"),
            fix!["restore this volume first; state: ", argv!["drbdadm", "status", name]],
        ),
        (Loss::Unrelated, _) => draft.refuse(
            "the copies never had the same data: DRBD refuses to connect them",
            Fix::advice(format!(
                "to lose its data, on {discard}: drbdadm down {name} && drbdadm create-md {name} && drbdadm up {name}; \
                 then on each node: drbdadm adjust {name}",
                name = quoted(name)
            )),
        ),
        (_, Some(better)) => {
            let fix = fix!["keep the other copy: ", own!["drbd", "resolve", name, "--keep", better.keep]];
            draft.remark(
                RemarkLevel::Raise,
                RemarkMessage::lost_data(format!(
                    "keeping {keep} {}; keeping {} {}",
                    choice.loses(),
                    better.keep,
                    better.loses()
                )),
                fix,
            );
        }
        _ => draft.remark(
            RemarkLevel::Warn,
            RemarkMessage::lost_data(format!("keeping {keep} {}", choice.loses())),
            Fix::advice("compare the newest files first (f on the copies page)"),
        ),
    }
    if replica.is_primary(discard) {
        draft.warn(format!("{discard} is Primary: any further writes to it would be lost too"));
    }
    draft.warn(format!("{name}: redundancy reduced until the resync is finished"));
}

/// Whether a node has a complete copy that becomes UpToDate only when it is connected.
fn is_consistent(replica: &ReplicaSet, node: &NodeName) -> bool {
    replica.copies_on(node).any(|copy| copy.disk == Some(DiskState::Consistent))
}

/// Makes the node to discard Secondary: if the cluster promoted it, by moving the promoted role, and with it the services, to
/// the other node. Returns the constraint to remove after the resync.
fn make_secondary(draft: &mut PlanDraft<'_>, split: SplitBrain<'_>) -> Option<Text> {
    let (situation, SplitBrain { replica, discard, .. }) = (draft.situation, split);
    let name = &replica.name;
    let is_agent = |id: &&ResourceId| situation.find(id).is_some_and(|found| found.is_promotable());
    let mut own =
        situation.primitives().filter(|primitive| situation.replica_of(primitive).is_some_and(|its| its.name == *name));
    let manager = own.next().map(|primitive| &primitive.id).filter(is_agent);
    if manager.is_none() && situation.manager_of(name).is_some() {
        draft.refuse(
            format!("unknown which Pacemaker resource manages {name}"),
            Fix::advice("give it the name of the DRBD resource"),
        );
        return None;
    }
    let found = manager.and_then(|id| situation.find(id));
    let existing = found.as_ref().and_then(|found| handler_constraint(situation, &root_id(found)));
    if let Some(found) = found.filter(|found| found.serves_on().contains(discard)) {
        return Some(promote_kept_node(draft, split, &found, existing));
    }
    if replica.is_primary(discard) {
        let report = situation.cluster.copy_report(discard, name);
        let mut uses = report.into_iter().flat_map(|report| report.uses.values());
        if let Some(used) = uses.find_map(|used| used.mounts.first().or(used.holders.first())) {
            let message = format!("{name} is in use on {discard} ({used}), but not by Pacemaker");
            draft.refuse(message, Fix::advice(format!("on {discard}: stop what uses it, and unmount it")));
        }
        let secondary = Expect::DrbdRole(name.clone(), discard.clone(), DrbdRole::Secondary);
        let argv = native::drbd(DrbdTask::Secondary, name);
        let guard = Guard::Unchanged(draft.relied_on());
        draft.steps.push(step(discard, argv, guard, vec![secondary.clone()]));
        draft.wait(format!("until {}", secondary.description()), vec![secondary], "nothing else was changed");
    }
    existing.map(|location| location.id.clone())
}

/// The constraint of DRBD's fence-peer handler for a clone, if there is one.
fn handler_constraint<'a>(situation: Situation<'a>, clone: &ResourceId) -> Option<&'a Location> {
    let mut all = situation.locations().into_iter().flatten();
    all.find(|location| {
        location.left_by_move() == Some(LeftoverKind::DrbdHandler) && location.resource.as_ref() == Some(clone)
    })
}

/// Lets only the node to keep be promoted, with the constraint that DRBD's fence-peer handler would set itself.
fn promote_kept_node(
    draft: &mut PlanDraft<'_>,
    SplitBrain { replica, keep, discard }: SplitBrain<'_>,
    found: &FoundResource<'_>,
    existing: Option<&Location>,
) -> Text {
    let (situation, clone, name) = (draft.situation, root_id(found), &replica.name);
    draft.require_working_cluster();
    if require_usable(draft, keep) {
        draft.require_managed(found, &clone);
    }
    if is_consistent(replica, keep) {
        let message = format!("the copy on {keep} is Consistent: it cannot be promoted before it is connected");
        draft.refuse(
            message,
            fix!["stop the services first: ", own!["resource", "demote", clone], "; promote it again afterwards"],
        );
    }
    if situation.locations().is_none() {
        draft.refuse("constraints unknown", Fix::advice("wait until a node reports them"));
    }
    draft.about.push(clone.clone());
    draft.keys.extend(situation.keys(&[&clone]));
    let id = existing.map_or_else(
        || Text::from(crate::model::tools::outage::stored::handler_constraint_id(name, &clone)),
        |location| location.id.clone(),
    );
    // The handler compares the text: it always writes the old name of the role.
    let role = existing.and_then(|location| location.role.as_ref()).map_or("Master", Text::as_str);
    let argv = native::promote_only_on(keep, &clone, &id, role, existing.is_some());
    let promoted = Expect::Promoted(clone.clone(), keep.clone(), true);
    // An existing constraint does not prove that it was replaced.
    let effect = if existing.is_some() { promoted.clone() } else { Expect::Constraint(id.clone(), true) };
    draft.change(
        format!("allow the promotion of {clone} on {keep} only"),
        ConfigChange::constraint(argv.clone()),
        vec![effect],
    );
    draft.name_node(keep);
    let secondary = Expect::DrbdRole(name.clone(), discard.clone(), DrbdRole::Secondary);
    let until = vec![promoted.clone(), Expect::Promoted(clone.clone(), discard.clone(), false), secondary];
    let leaves = format!("constraint {id} stays: {clone} is promoted on {keep} only");
    draft.wait(format!("until {clone} is promoted on {keep}"), until, leaves);
    draft.expected.push(promoted);

    let mut steps = vec![PreviewStep::Try(argv), PreviewStep::Plan(Vec::new())];
    if let Some(agent) = found.primitives().first() {
        steps.extend([keep, discard].into_iter().filter_map(|node| score_after_resync(situation, &agent.id, node)));
    }
    steps.extend([PreviewStep::Try(native::remove_constraint(&id)), PreviewStep::Plan(Vec::new())]);
    draft.request = PreviewRequest::Copy(steps);
    id
}

/// Keeps snapshots of the data to discard where LVM allows it. Returns their names.
fn keep_snapshots(draft: &mut PlanDraft<'_>, SplitBrain { replica, keep, discard }: SplitBrain<'_>) -> Vec<String> {
    let (cluster, name) = (draft.situation.cluster, &replica.name);
    let Some(report) = cluster.copy_report(discard, name) else { return Vec::new() };
    let by_other = cluster.changed_kib(replica, keep, discard);
    let changed = cluster.changed_kib(replica, discard, keep).unwrap_or(0).saturating_add(by_other.unwrap_or(0));
    let needed = changed.saturating_mul(2).saturating_add(SPARE_KIB);
    let mut free: BTreeMap<&Text, u64> = BTreeMap::new();
    let mut kept = Vec::new();
    for (at, volume) in replica.volumes.iter().enumerate() {
        let Some(lvm) = report.uses.get(&volume.number).and_then(|used| used.lvm.as_ref()) else {
            draft.note(format!("no snapshot of volume {} on {discard}: no LVM below DRBD", volume.number));
            continue;
        };
        let available = free.entry(&lvm.group).or_insert(lvm.free_kib);
        if !lvm.thin && *available < needed {
            let space = format!("{} needed, {} free in {}", units::size(needed), units::size(*available), lvm.group);
            draft.note(format!("no snapshot of volume {} on {discard}: {space}", volume.number));
            continue;
        }
        // The other volumes need their share. LVM rounds up to whole extents.
        let share = (*available / (replica.volumes.len() - at) as u64).max(needed);
        let size = (!lvm.thin).then(|| lvm.size_kib.min(share - share % EXTENT_KIB));
        *available -= size.unwrap_or(0);
        let snapshot = format!("{}-before-{}", lvm.name, report.at.secs());
        let argv = native::snapshot(&snapshot, size, &format!("{}/{}", lvm.group, lvm.name));
        let secondary = Expect::DrbdRole(name.clone(), discard.clone(), DrbdRole::Secondary);
        let description = format!("keep the data of {discard} in snapshot {snapshot}");
        let guard = Guard::Holds(vec![secondary]);
        draft.steps.push(ActionStep { description, named_node: None, ..step(discard, argv, guard, Vec::new()) });
        kept.push(format!("{}/{snapshot}", lvm.group));
    }
    kept
}

/// Connects the copies again, the one to discard last, and waits for the resync.
fn reconnect(draft: &mut PlanDraft<'_>, SplitBrain { replica, keep, discard }: SplitBrain<'_>) {
    let name = &replica.name;
    let secondary = Expect::DrbdRole(name.clone(), discard.clone(), DrbdRole::Secondary);
    let disconnected = Expect::DrbdConnected(name.clone(), discard.clone(), false);
    // DRBD 8.4 refuses to disconnect what is StandAlone.
    if !replica.is_alone(discard) {
        let argv = native::drbd(DrbdTask::Disconnect, name);
        draft.steps.push(step(discard, argv, Guard::Holds(vec![secondary.clone()]), vec![disconnected.clone()]));
        draft.wait(
            format!("until {}", disconnected.description()),
            vec![disconnected.clone()],
            format!("{name} stays disconnected"),
        );
    }
    for peer in replica.standalone_peers(discard) {
        let connecting = Expect::DrbdConnects(name.clone(), peer.clone());
        // With several peers, the others are connected already.
        let resource =
            if replica.ends(peer).count() > 1 { DrbdName::new(&format!("{name}:{discard}")) } else { name.clone() };
        let argv = native::drbd(DrbdTask::Connect, &resource);
        draft.steps.push(step(peer, argv, Guard::Holds(vec![secondary.clone()]), vec![connecting.clone()]));
        draft.wait(
            format!("until {}", connecting.description()),
            vec![connecting],
            format!("{peer} waits for {discard}"),
        );
    }
    let source_ready = if is_consistent(replica, keep) { Expect::DrbdAttached } else { Expect::DrbdUpToDate };
    let source_ready = source_ready(name.clone(), keep.clone());
    let connecting = Expect::DrbdConnects(name.clone(), discard.clone());
    let guard = Guard::Holds(vec![secondary, disconnected, source_ready]);
    let description = format!("discard the changes on {discard}, and connect it");
    draft.steps.push(ActionStep {
        description,
        named_node: None,
        ..step(discard, native::drbd_discard(name), guard, vec![connecting])
    });
    let synced = vec![
        Expect::DrbdConnected(name.clone(), discard.clone(), true),
        Expect::DrbdSynced(name.clone(), discard.clone()),
    ];
    draft.wait(format!("for the resync to {discard}"), synced.clone(), "DRBD continues the resync");
    draft.expected.extend(synced);
}
