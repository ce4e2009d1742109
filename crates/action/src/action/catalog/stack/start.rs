//! A start that forces nothing: after a stop, after a power loss, or of nodes that return.

use std::collections::BTreeMap;

use super::forecast::Prospect;
use super::lineup::{Lineup, Outset, QdeviceStart};
use super::volume::{Decision, StartingVolume};
use super::votes::{self, OwnQuorum};
use super::{
    AFTERWARDS, Answered, ConnectedMember, Members, PlanDraft, RemarkLevel, StackState, boot, joined, list, primaries,
    reunion, winner,
};
use crate::model::{Fix, NodeName, Remedy, fix, own};
use crate::situation::Situation;
use crate::situation::remark::{RemarkKind, RemarkMessage};

pub(super) fn plan<'a>(draft: &mut PlanDraft<'a>, members: &Members<'a>, named: &[NodeName]) -> Answered<()> {
    let nodes = nodes_to_start(draft, members, named);
    let Some(lineup) = Lineup::new(draft, members, nodes) else { return Ok(()) };
    let is_partial = lineup.is_partial();
    lineup.check_primaries(draft);
    // A node that is left out is fenced.
    for (node, member) in members.connected.iter().filter(|(node, _)| is_partial && lineup.absent.contains(node)) {
        for name in primaries::outside_pacemaker(draft.situation, node, *member) {
            primaries::refuse(draft, name, node);
        }
    }
    check_corosync_files(draft, &lineup);
    for (node, _) in lineup.nodes.iter().filter(|(_, member)| !member.runs_pacemaker()) {
        draft.check_return(node);
    }
    check_outranking(draft, &lineup, named);
    votes::check_added_votes(draft, &lineup);
    votes::check_without_kept_out(draft, &lineup);
    let conditions = check_absent(draft, &lineup);
    let mut volumes = StartingVolume::all(draft.situation, members, &lineup);
    for volume in &mut volumes {
        volume.decision = decide(draft, &lineup, volume);
    }
    if draft.is_refused() {
        return Ok(());
    }
    let prospect = Prospect::ask(draft.situation, &lineup, &mut volumes)?;
    let has_split = volumes.iter().any(|volume| volume.decision == Decision::Hold);
    let lacks_copy = volumes.iter().any(|volume| !volume.may_be_promoted());
    let is_futile = prospect.runs_nothing(&lineup) && ((is_partial && lacks_copy) || has_split);
    prospect.report_down(draft, &lineup, &volumes, if is_futile { RemarkLevel::Refuse } else { RemarkLevel::Warn });

    for volume in &volumes {
        volume.protect_newest(draft, &lineup);
    }
    for database in &lineup.databases {
        database.report(draft, &lineup, prospect);
    }
    reunion::before_start(draft, &lineup, &volumes);
    let stopped = lineup.start_corosync(draft, QdeviceStart::WithCorosync);
    for database in &lineup.databases {
        database.unlock(draft, &lineup, prospect);
    }
    lineup.start_pacemaker(draft, &stopped);
    if is_partial {
        // Nodes that get no quorum must not outrank a cluster that has it.
        if !lineup.cib().ignores_quorum {
            lineup.wait_for(draft, StackState::Quorum);
        }
        boot::before_outranking(draft, &lineup);
        winner::outrank_absent(draft, lineup.leader, &lineup.absent);
    }
    votes::restore_qdevice(draft, &lineup);
    votes::spare_wait_for_qdevice(draft, &lineup);
    for database in &lineup.databases {
        database.hold_others_back(draft, &lineup, prospect);
    }
    lineup.dismiss_kept_out(draft);
    lineup.release_services(draft);
    prospect.await_services(draft, &lineup, &volumes, &conditions);
    boot::follow_return(draft, &lineup);
    for staying in reunion::after_start(draft, &lineup, &volumes) {
        let level =
            if draft.steps.is_empty() && lineup.absent.is_empty() { RemarkLevel::Refuse } else { RemarkLevel::Warn };
        draft.remark(level, staying.cause, staying.fix);
    }
    if draft.steps.is_empty() && (named.is_empty() || !lineup.absent.is_empty()) {
        prospect.report_down(draft, &lineup, &volumes, RemarkLevel::Refuse);
    }
    if draft.steps.is_empty() && !draft.is_refused() {
        refuse_without_steps(draft, &lineup, &volumes);
    }
    Ok(())
}

/// The objection can be half a minute old, so it is no refusal.
fn check_corosync_files(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    let Situation { cluster, now } = draft.situation;
    for machine in cluster.machines(now).filter(|machine| lineup.nodes.contains_key(machine.name)) {
        let Some(objection) = cluster.corosync_objection(machine) else { continue };
        let message = format!("Corosync on {} refuses its configuration: {objection}", machine.name);
        draft.remark(RemarkLevel::Raise, message, Fix::advice("first correct corosync.conf there"));
    }
}

/// A node whose stack has started at boot needs no step, but it is not back while its copy has a split brain.
fn refuse_without_steps(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, volumes: &[StartingVolume<'_>]) {
    for volume in volumes {
        if let Some(split) = volume.split_brain() {
            let fix = volume.defect(lineup).map_or_else(|| volume.resolve_command(), |defect| defect.fix);
            draft.refuse(split, fix);
        }
    }
    for remark in draft.remarks.iter_mut().filter(|remark| remark.kind == RemarkKind::KeptOut) {
        remark.level = RemarkLevel::Refuse;
    }
    if !draft.is_refused() {
        draft.refuse_needless(&format!("Corosync and Pacemaker run on {}", lineup.names()));
    }
}

/// The nodes that are to run in the end.
fn nodes_to_start<'a>(
    draft: &mut PlanDraft<'_>,
    members: &Members<'a>,
    named: &[NodeName],
) -> BTreeMap<&'a NodeName, ConnectedMember<'a>> {
    for node in named {
        members.named(draft, node);
    }
    let is_serving = members.is_active(draft.situation) && StackState::ServicesRun.check(draft.situation).is_ok();
    let connected = members.connected.keys().map(|node| node.as_str());
    let instead = Remedy::on_nodes(if is_serving { "start" } else { "survive" }, connected);
    for node in members.names.iter().filter(|node| named.is_empty() && !members.connected.contains_key(**node)) {
        let fix = fix!["power it on, or add it with --node; if it is dead: ", instead.clone()];
        draft.refuse(format!("waiting for {node}: not connected"), fix);
    }
    let mut nodes = members.connected.clone();
    nodes.retain(|node, member| named.is_empty() || named.contains(node) || member.runs_pacemaker());
    nodes
}

/// A CIB is set aside only on a node that the operator has named.
fn check_outranking(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, named: &[NodeName]) {
    draft.name = joined(&lineup.outranking, " ");
    let joiners =
        lineup.nodes.iter().filter(|(node, member)| !member.runs_pacemaker() || lineup.outranking.contains(node));
    let start = Remedy::on_nodes("start", joiners.map(|(node, _)| node.as_str()));
    let mut fix = fix!["to set that CIB aside: ", start];
    if lineup.outset == Outset::Cold {
        let other_way =
            format!("run `{}` on each other node while its Pacemaker is stopped", winner::set_aside_command());
        fix = fix![format!("if that CIB is the right one, {other_way}; "), fix];
    }
    for node in lineup.outranking.iter().filter(|node| !named.contains(node)) {
        let message = format!("the CIB of {node} would replace that of {}, which has run since", lineup.leader.node);
        draft.refuse(message, fix.clone());
    }
}

/// A cluster that starts without some nodes needs quorum, and fences them. Returns what the services then depend on.
fn check_absent(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) -> Vec<String> {
    let absent = list(&lineup.absent);
    let mut conditions = Vec::new();
    if lineup.outset != Outset::Cold || lineup.absent.is_empty() {
        let unclean = lineup.absent.iter().filter(|node| draft.situation.unclean().contains(node));
        return unclean.map(|node| format!("the fencing of {node} succeeds")).collect();
    }
    draft.name = joined(&lineup.absent, " ");
    match lineup.own_quorum() {
        OwnQuorum::No => {
            let fix =
                fix!["start all nodes: ", own!["cluster", "start"], "; if the others are dead: ", lineup.survive()];
            draft.refuse(format!("no quorum without {absent}"), fix);
        }
        OwnQuorum::Possibly => conditions.push("the qdevice or the tie breaker gives quorum".to_owned()),
        OwnQuorum::Yes => {}
    }
    let message = if lineup.cib().fencing.is_enabled {
        conditions.push(format!("the fencing of {absent} succeeds"));
        format!("the cluster would fence {absent}")
    } else {
        format!("fencing is disabled: if {absent} runs, the services run twice")
    };
    draft.remark(RemarkLevel::Raise, message, fix!["start all nodes: ", own!["cluster", "start"]]);
    conditions
}

fn decide(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, volume: &StartingVolume<'_>) -> Decision {
    let name = volume.name;
    if let Some(split) = volume.split_brain() {
        if volume.user.is_none() {
            return Decision::Hold;
        }
        let fix = volume.resolve_command();
        let message = RemarkMessage { kind: RemarkKind::SplitBrain { fix: fix.clone() }, text: split };
        draft.remark(RemarkLevel::Raise, message, fix![AFTERWARDS, fix]);
        let is_exposed = volume.parted.iter().any(|node| volume.managed.allows(node));
        let has_joiner = volume.hosts.values().any(|member| !member.runs_pacemaker());
        return if is_exposed && has_joiner { Decision::Shield } else { Decision::Leave };
    }
    if !volume.newest.is_empty()
        && volume.user.is_none()
        && !volume.newest.iter().any(|node| lineup.nodes.contains_key(node))
    {
        let message = format!("the newest copy of {name} is on {}", list(&volume.newest));
        let first = match volume.newest.iter().find(|node| lineup.kept_out.contains_key(*node)) {
            Some(old) => format!("rewind or rebuild the old primary of the database on {old}; then: "),
            None => "start all nodes: ".to_owned(),
        };
        draft.refuse(message, fix![first, own!["cluster", "start"]]);
    }
    for (node, member) in lineup.nodes.iter().filter(|(node, _)| volume.user.is_none() && volume.unseen.contains(node))
    {
        let why = member.stored.unread(name).map_or("it has no metadata", |why| why.as_str());
        draft.remark(RemarkLevel::Raise, format!("{name}: {node} may have a newer copy: {why}"), Fix::default());
    }
    if let Some(verdict) = volume.age(lineup).filter(|_| volume.may_be_promoted()) {
        volume.report_age(draft, &verdict);
    }
    if volume.managed.is_held() && volume.unseen.is_empty() { Decision::Release } else { Decision::Leave }
}
