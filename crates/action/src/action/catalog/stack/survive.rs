//! Running on the nodes that came back, without the others.
//!
//! Quorum comes last, so that an interrupted plan has started nothing. Before it, the return of the dead nodes is made safe: the
//! survivors' CIB outranks theirs, and allows a promotion only here. Else a node that ran longer would bring its own constraint.
//! Only for a crashed database that cannot be stopped, quorum comes before Pacemaker. The record and the rank then go into the CIB's file.

use core::time::Duration;

use super::super::{Danger, Statement};
use super::drbd_quorum::adjust;
use super::forecast::Prospect;
use super::lineup::{Lineup, Outset, QdeviceStart};
use super::volume::{Decision, StartingVolume, demote};
use super::votes::{self, OwnQuorum};
use super::{
    Answered, Expect, Hindrance, Members, PlanDraft, RemarkLevel, Situation, StackState, boot, joined, list, native,
    winner,
};
use crate::action::stack_state::sign_of_life;
use crate::model::tools::known_agents::{FenceSwitch, FenceTraits};
use crate::model::tools::outage::survival::{CopyAge, Survival};
use crate::model::{DrbdName, DrbdRole, Fix, NodeName, NodeState, Remedy, fix, own, quoted};
use crate::situation::operands::{DrbdTask, FenceAction};
use crate::situation::remark::RemarkMessage;

/// A monitor follows each start at once. If it met the forced copy as Primary, it would count that as a failure.
const FIRST_MONITOR: Duration = Duration::from_secs(5);

/// All members that answer are survivors, whichever of them is named: one that were left out would have to be powered off.
pub(super) fn plan<'a>(draft: &mut PlanDraft<'a>, members: &Members<'a>, named: &NodeName) -> Answered<()> {
    if members.names.contains(named) && !members.connected.contains_key(named) {
        let survive = Remedy::on_nodes("survive", members.connected.keys().map(|node| node.as_str()));
        let fix = fix!["name the nodes that are left: ", survive];
        draft.refuse(format!("{named} is not connected"), fix);
        return Ok(());
    }
    members.named(draft, named);
    let Some(lineup) = Lineup::new(draft, members, members.connected.clone()) else { return Ok(()) };
    check_dead(draft, &lineup, named);
    votes::check_countable(draft, &lineup);
    if lineup.has_copy_that_needs_quorum() {
        votes::check_without_kept_out(draft, &lineup);
    }
    lineup.check_primaries(draft);
    if draft.is_refused() {
        return Ok(());
    }
    let mut volumes = StartingVolume::all(draft.situation, members, &lineup);
    let prospect = decide(draft, &lineup, &mut volumes)?;
    if draft.is_refused() {
        return Ok(());
    }

    for volume in &volumes {
        volume.protect_newest(draft, &lineup);
    }
    for database in &lineup.databases {
        database.report(draft, &lineup, prospect);
    }
    let taken: Vec<_> = volumes.iter().filter(|volume| volume.decision == Decision::Take).collect();
    if lineup.needs_quorum_first() {
        prepare_return_of_the_dead(draft, &lineup, &taken);
    }
    let stopped = lineup.start_corosync(draft, QdeviceStart::Later);
    for database in &lineup.databases {
        database.unlock(draft, &lineup, prospect);
    }
    if lineup.needs_quorum_first() {
        let first = draft.steps.len();
        votes::gain_quorum(draft, &lineup);
        draft.guard_from(first, &lineup.membership());
    }
    lineup.start_pacemaker(draft, &stopped);
    lineup.wait_for(draft, StackState::Joined(lineup.leader.node.clone()));
    for database in &lineup.databases {
        database.hold_others_back(draft, &lineup, prospect);
    }
    lineup.dismiss_kept_out(draft);
    let joined_at = draft.steps.len();
    let unverified = fence_the_dead(draft, &lineup);
    if !lineup.needs_quorum_first() {
        prepare_return_of_the_dead(draft, &lineup, &taken);
    }
    for volume in &taken {
        take(draft, &lineup, volume);
    }
    if !lineup.needs_quorum_first() {
        votes::gain_quorum(draft, &lineup);
    }
    if lineup.nodes.len() > 1 {
        draft.guard_from(joined_at, &lineup.membership());
    }
    for dead in &lineup.absent {
        draft.guard_from(0, &Expect::Stack(StackState::Silent((*dead).clone())));
    }
    lineup.release_services(draft);
    let condition = fences_by_itself(&lineup).then(|| "no dead node is powered on meanwhile".to_owned());
    prospect.await_services(draft, &lineup, &volumes, condition.as_slice());

    draft.name = joined(&lineup.absent, " ");
    draft.danger = if unverified.is_empty() { Danger::Name } else { Danger::Statement };
    if !unverified.is_empty() {
        let names = NodeName::new(&list(&unverified));
        let may_lose_data = taken.iter().any(|volume| may_be_old(volume, &lineup));
        draft.statement =
            if may_lose_data { Statement::OffAndGivenUp(names) } else { Statement::SeenPoweredOff(names) };
    }
    Ok(())
}

/// What to do when the other nodes return.
pub(super) fn next_steps(situation: Situation<'_>) -> Vec<Fix> {
    let mut steps = vec![
        Fix::advice("after a reboot without the other nodes, run this action again"),
        fix!["when another node is repaired: power it on, then: ", own!["cluster", "start", "NODE"]],
    ];
    for replica in &situation.cluster.state().replicas {
        let name = &replica.name;
        // The DRBD feed can lag behind the status that has ended the plan.
        let node = replica.primaries().next().map_or("NODE", NodeName::as_str);
        let apart = format!(
            "a returning copy of {name} is resynced from {node}; if both have changed, by default they stay apart until: "
        );
        steps.push(fix![apart, own!["drbd", "resolve", name, "--keep", node]]);
    }
    steps
}

fn check_dead(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, named: &NodeName) {
    if lineup.cib().members.len() < 2 {
        return draft.refuse(format!("{named} has no CIB with another node"), own!["cluster", "start"]);
    }
    let mut connected = lineup.nodes.keys().chain(lineup.kept_out.keys());
    let other = connected.find(|node| **node != named).filter(|_| lineup.absent.is_empty());
    if let Some(sign) = lineup.absent.iter().chain(other).find_map(|node| sign_of_life(draft.situation, node)) {
        draft.refuse(
            format!("another node is alive: {sign}"),
            fix!["if it works: ", own!["cluster", "start"], "; else power it off"],
        );
    }
}

fn may_be_old(volume: &StartingVolume<'_>, lineup: &Lineup<'_>) -> bool {
    volume.age(lineup).is_some_and(|verdict| verdict.age != CopyAge::Current)
}

/// The decision for a volume that is not taken. DRBD without fencing would promote an old copy by itself.
fn keep_down(volume: &StartingVolume<'_>, lineup: &Lineup<'_>) -> Decision {
    let is_unread = volume.newest.is_empty() && volume.unseen.iter().any(|node| lineup.nodes.contains_key(node));
    let is_risky = !volume.parted.is_empty() || is_unread || (may_be_old(volume, lineup) && volume.may_be_promoted());
    if is_risky && volume.user.is_none() { Decision::Hold } else { Decision::Leave }
}

/// Decides about each volume, and refuses a plan that would start nothing.
fn decide<'a>(
    draft: &mut PlanDraft<'a>,
    lineup: &Lineup<'_>,
    volumes: &mut [StartingVolume<'_>],
) -> Answered<Prospect<'a>> {
    let situation = draft.situation;
    for volume in volumes.iter_mut() {
        if DrbdName::other_meaning(volume.name).is_some() {
            volume.postponed = Some(Hindrance::new(
                format!("drbdadm takes {} for other resources", volume.name),
                Fix::advice("rename it"),
            ));
        }
        let is_whole = volume.unseen.is_empty() && volume.is_promotable(&volume.running) && volume.may_be_promoted();
        let is_usable = volume.defect(lineup).is_none() && volume.postponed.is_none();
        let needs_help = is_usable && !is_whole && !volume.is_served(lineup);
        volume.decision = if needs_help { Decision::Take } else { keep_down(volume, lineup) };
    }
    let prospect = match without_old_copies(situation, lineup, volumes)? {
        Some(prospect) => prospect,
        None => Prospect::ask(situation, lineup, volumes)?,
    };
    let is_of_use = prospect.starts_a_service(situation, lineup) || takes_one_in_use(prospect, lineup, volumes);
    let is_settled = lineup.outset == Outset::Active && situation.unclean().is_empty() && !lineup.cib().stop.is_marked;
    let would_force = volumes.iter().any(|volume| volume.user.is_none() && !volume.unseen.is_empty());
    if !is_of_use && (is_settled || would_force) {
        prospect.report_down(draft, lineup, volumes, RemarkLevel::Refuse);
        if !draft.is_refused() && is_settled {
            draft.refuse_needless(&format!("{} has quorum, and runs all services", lineup.names()));
        }
    }
    prospect.report_down(draft, lineup, volumes, RemarkLevel::Warn);
    for volume in volumes.iter_mut().filter(|volume| volume.decision == Decision::Take) {
        if !prospect.uses(volume, lineup) {
            volume.decision = keep_down(volume, lineup);
            let message = format!("{} is not forced: no service would run on it", volume.name);
            draft.remark(RemarkLevel::Warn, message, fix!["when one would: ", lineup.survive()]);
        }
    }
    Ok(prospect)
}

fn takes_one_in_use(prospect: Prospect<'_>, lineup: &Lineup<'_>, volumes: &[StartingVolume<'_>]) -> bool {
    volumes.iter().any(|volume| volume.decision == Decision::Take && prospect.uses(volume, lineup))
}

/// A current copy must not cost the data of another volume. If a service can start on the current copies, the others wait for a
/// second run; else nothing is postponed, and the result is `None`.
fn without_old_copies<'a>(
    situation: Situation<'a>,
    lineup: &Lineup<'_>,
    volumes: &mut [StartingVolume<'_>],
) -> Answered<Option<Prospect<'a>>> {
    let mut careful = volumes.to_vec();
    let mut has_postponed = false;
    for volume in
        careful.iter_mut().filter(|volume| volume.decision == Decision::Take && volume.accepted_age(lineup).is_none())
    {
        if let Some(verdict) = volume.age(lineup).filter(|verdict| verdict.age != CopyAge::Current) {
            let fix = fix!["to use this copy anyway, afterwards: ", lineup.survive()];
            volume.postponed = Some(Hindrance::new(volume.age_text(&verdict), fix));
            volume.decision = keep_down(volume, lineup);
            has_postponed = true;
        }
    }
    if !has_postponed || careful.iter().all(|volume| volume.postponed.is_some() || volume.is_served(lineup)) {
        return Ok(None);
    }
    let prospect = Prospect::ask(situation, lineup, &mut careful)?;
    if !careful
        .iter()
        .any(|volume| volume.postponed.is_none() && !volume.is_served(lineup) && prospect.uses(volume, lineup))
    {
        return Ok(None);
    }
    volumes.clone_from_slice(&careful);
    Ok(Some(prospect))
}

/// Whether Pacemaker can get quorum, and reboot the dead nodes, before this plan has fenced them.
fn fences_by_itself(lineup: &Lineup<'_>) -> bool {
    let may_act = match lineup.own_quorum() {
        OwnQuorum::Yes => true,
        // This plan starts the qdevice only after the fencing.
        OwnQuorum::Possibly => {
            lineup.leader.member.stored.votes.qdevice.is_none() || lineup.leader.member.runs_pacemaker()
        }
        OwnQuorum::No => false,
    };
    // A node that stays out gives its vote for a moment.
    let may_act = may_act
        || lineup.needs_quorum_first()
        || lineup.quorum_of(lineup.nodes.len() + lineup.kept_out.len()) == OwnQuorum::Yes;
    lineup.cib().fencing.is_enabled && lineup.outset == Outset::Cold && may_act
}

/// Returns the nodes for which only the operator can state that they are off.
fn fence_the_dead<'a>(draft: &mut PlanDraft<'_>, lineup: &Lineup<'a>) -> Vec<&'a NodeName> {
    let situation = draft.situation;
    let has_fencing = lineup.cib().fencing.is_enabled;
    if fences_by_itself(lineup) {
        let message = format!(
            "the cluster would fence {} as soon as Pacemaker runs, which can power a node on",
            list(&lineup.absent)
        );
        draft.remark(RemarkLevel::Warn, message, Fix::advice("unplug a node that must stay off"));
    }
    let mut unverified = Vec::new();
    for &node in &lineup.absent {
        let is_fenced = situation.is_fresh()
            && situation.state(node) == Some(NodeState::Offline)
            && situation.cluster.standing_fencing(node).is_some();
        let (action, description) = if let Some(device) = device_that_reports_off(lineup, node) {
            draft.note(format!("{device} reports that {node} is off"));
            (FenceAction::Off, format!("let the fence device confirm that {node} is off"))
        } else if has_fencing && !is_fenced && sbd_can_fence(lineup, node) {
            let fix = format!(
                "if that fails, and you have seen it off, on {}: stonith_admin --confirm {}",
                lineup.leader.node,
                quoted(node)
            );
            draft.remark(RemarkLevel::Note, format!("the cluster would fence {node} by SBD"), Fix::advice(fix));
            (FenceAction::Off, format!("fence {node} by SBD"))
        } else {
            let message = RemarkMessage::lost_data(format!(
                "no fence device reports the power of {node}: if it runs, data is destroyed"
            ));
            draft.remark(RemarkLevel::Warn, message, Fix::advice("check it on site, and keep it off"));
            unverified.push(node);
            (FenceAction::Confirm, format!("tell the cluster that {node} is off"))
        };
        if has_fencing {
            let argv =
                native::fence(node, action, Situation::fencing_limit_of(lineup.cib().fencing_timeout.as_deref()));
            draft.ensure(Some(lineup.leader.node), description, argv, Expect::NotUnclean(node.clone()));
            draft.wait_for(&format!("until {node} is not UNCLEAN"), [Expect::NotUnclean(node.clone())]);
        }
    }
    unverified
}

/// All devices of the node must agree, as seen from one survivor: it can have two power supplies.
fn device_that_reports_off<'a>(lineup: &Lineup<'a>, node: &NodeName) -> Option<&'a str> {
    lineup.nodes.values().filter_map(|member| member.stored.peers.as_ref()).find_map(|signs| {
        let reports: Vec<_> = signs.power.iter().filter(|report| report.node == *node).collect();
        let first = reports.first().filter(|_| reports.iter().all(|report| report.is_on == Some(false)))?;
        Some(first.device.as_str())
    })
}

/// SBD without a disk resets only a node that has no quorum, so it proves nothing unless the survivors have their own.
fn sbd_can_fence(lineup: &Lineup<'_>, node: &NodeName) -> bool {
    let fencing = &lineup.cib().fencing;
    let has_disk = fencing.fence_methods(node).iter().any(|(_, devices)| {
        devices.iter().all(|device| {
            FenceTraits::of(&device.agent).switches == FenceSwitch::SbdDisk && device.serves(lineup.leader.node)
        })
    });
    has_disk
        || (fencing.relies_on_watchdog(node)
            && lineup.nodes.len() > lineup.absent.len()
            && !lineup.cib().ignores_quorum)
}

fn prepare_return_of_the_dead(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, taken: &[&StartingVolume<'_>]) {
    let use_file_before_pacemaker = |draft: &mut PlanDraft<'_>| {
        if let Some(step) = draft.steps.last_mut().filter(|_| lineup.needs_quorum_first()) {
            step.argv = lineup.leader.member.on_cib(step.argv.clone());
        }
    };
    write_record(draft, lineup, taken);
    use_file_before_pacemaker(draft);
    boot::disable(draft, lineup);
    winner::outrank_absent(draft, lineup.leader, &lineup.absent);
    use_file_before_pacemaker(draft);
}

/// The record comes before what it lists, so that an interrupted plan leaves nothing unrecorded.
fn write_record(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, taken: &[&StartingVolume<'_>]) {
    let mut record = Survival {
        at: draft.situation.cluster.forecasts().asked_at,
        nodes: lineup.nodes.keys().copied().cloned().collect(),
        dead: lineup.absent.iter().copied().cloned().collect(),
        ..lineup.cib().survival.clone().unwrap_or_default()
    };
    // "Current" was said against the nodes that were dead then.
    if lineup.cib().survival.as_ref().is_some_and(|earlier| !record.dead.is_subset(&earlier.dead)) {
        record.copies.retain(|_, age| *age != CopyAge::Current);
    }
    for volume in taken {
        let age = volume.age(lineup).map(|verdict| verdict.age).or(volume.accepted_age(lineup));
        record.copies.insert(volume.name.clone(), age.unwrap_or(CopyAge::Current));
        if !volume.blocked_by_quorum().is_empty() {
            record.without_quorum.insert(volume.name.clone());
        }
    }
    boot::add_to_record(&mut record.disabled_units, lineup);
    draft.run_on(lineup.leader.node, "record who has survived, and what is forced", boot::record_command(&record));
}

/// Makes a volume promotable, on the survivors only.
fn take(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, volume: &StartingVolume<'_>) {
    let name = volume.name;
    if let Some(verdict) = volume.age(lineup) {
        volume.report_age(draft, &verdict);
    }
    if let Some(discard) = volume.automatic_discard().filter(|_| may_be_old(volume, lineup)) {
        draft.remark(
            RemarkLevel::Warn,
            RemarkMessage::lost_data(format!("when {} returns, {}", list(&volume.unseen), discard.cause)),
            discard.fix,
        );
    }
    let forced = volume.keeper(&volume.running).filter(|keeper| volume.needs_force(keeper, &volume.running));
    // Where Pacemaker brings DRBD up by itself, a second `drbdadm` at the same time would fail.
    let has_quorum = lineup.own_quorum() == OwnQuorum::Yes || lineup.needs_quorum_first();
    let is_started = has_quorum && !lineup.cib().stop.stops_all;
    // It could also promote the forced copy just before this plan demotes it, and the mount would fail.
    let is_held = is_started && forced.is_some();
    if is_held {
        draft.run_on(
            lineup.leader.node,
            format!("keep Pacemaker from promoting {name} while it is forced"),
            volume.hold(),
        );
    } else if let Some(argv) = volume.constraint_change() {
        draft.run_on(lineup.leader.node, volume.constraint_description(), argv);
    }
    let blocked = volume.blocked_by_quorum();
    for node in &blocked {
        volume.suspend_quorum(draft, node);
    }
    if !blocked.is_empty() {
        draft.warn(format!("{name} runs without DRBD's quorum until `cluster start` has resynced all copies"));
    }
    for (&node, member) in volume.hosts.iter().filter(|(node, _)| volume.running.contains(*node)) {
        let has_new_file = blocked.contains(&node) || volume.is_suspended_on(node);
        if forced == Some(node) || (has_new_file && (is_started || member.drbd(name).is_some())) {
            if is_started {
                draft.wait_long_for(StackState::RunsOn(volume.managed.primitive.clone(), node.clone()));
            }
            draft.run_on_named(node, format!("bring {name} up on {node} as its file says"), adjust(name));
        }
    }
    if is_held {
        draft.pause("for the first monitor of the agent", FIRST_MONITOR);
    }
    if let Some(node) = forced {
        force(draft, volume, node);
    }
    if is_held {
        draft.run_on(lineup.leader.node, volume.constraint_description(), volume.end_hold());
    }
}

fn force(draft: &mut PlanDraft<'_>, volume: &StartingVolume<'_>, node: &NodeName) {
    let name = volume.name;
    // DRBD 9 does not resync an Outdated peer that is connected while the copy is forced.
    let has_peer = volume.running.iter().any(|other| *other != node && volume.copies.contains_key(other));
    if has_peer {
        draft.run_on_named(node, format!("disconnect {name} on {node}"), native::drbd(DrbdTask::Disconnect, name));
    }
    let primary = Expect::DrbdRole(name.clone(), node.clone(), DrbdRole::Primary);
    let description = format!("declare the copy of {name} on {node} the newest");
    draft.ensure(Some(node), description, native::drbd(DrbdTask::FirstSync, name), primary);
    draft.name_node(node);
    demote(draft, name, node);
    if has_peer {
        draft.run_on_named(node, format!("connect {name} on {node} again"), adjust(name));
    }
}
