//! The end of what `cluster survive` has set, when the other nodes return.
//!
//! The order matters. The votes are restored as soon as the nodes have joined (`votes`). DRBD's quorum and the constraint follow
//! only after the resync: before it, the quorum would stop the service, and without the constraint an old copy could be promoted.
//! The record goes last, so that it stands as long as anything else does.

use super::drbd_quorum::adjust;
use super::lineup::Lineup;
use super::volume::{Decision, StartingVolume};
use super::{Expect, Hindrance, PlanDraft, StackState, list, names, native};
use crate::model::tools::outage::survival::SURVIVAL_OPTION;
use crate::model::{NodeName, fix, own};

/// The steps before any other node starts.
pub(super) fn before_start(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, volumes: &[StartingVolume<'_>]) {
    // A former survivor whose copy is not the newest any more must never write alone.
    for volume in volumes.iter().filter(|volume| !volume.newest.is_empty()) {
        for node in volume.hosts.keys().filter(|node| is_former_survivor(volume, node)) {
            restore_quorum(draft, lineup, volume, node);
        }
    }
}

fn is_former_survivor(volume: &StartingVolume<'_>, node: &NodeName) -> bool {
    let is_down = volume.hosts.get(node).is_some_and(|member| member.drbd(volume.name).is_none());
    is_down && volume.copies.contains_key(node) && !volume.newest.contains(&node)
}

fn restore_quorum(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, volume: &StartingVolume<'_>, node: &NodeName) {
    if let Some(argv) = volume.quorum_restoration(node, lineup.cib().version.raised_at().is_some()) {
        draft.run_on_named(node, format!("turn DRBD's quorum of {} on again on {node}", volume.name), argv);
    }
}

/// The steps after the services run. Returns what must stay, and why.
pub(super) fn after_start(
    draft: &mut PlanDraft<'_>,
    lineup: &Lineup<'_>,
    volumes: &[StartingVolume<'_>],
) -> Vec<Hindrance> {
    let mut staying: Vec<_> = volumes.iter().filter_map(|volume| end_on_volume(draft, lineup, volume).err()).collect();
    let Some(survival) = &lineup.cib().survival else { return staying };
    draft.note(survival.summary());
    let away: Vec<_> = lineup.absent.iter().chain(lineup.kept_out.keys()).collect();
    if staying.is_empty() && away.is_empty() {
        let first = draft.steps.len();
        draft.run_on(
            lineup.leader.node,
            "remove the record of `cluster survive`",
            native::cluster_switch(SURVIVAL_OPTION, false),
        );
        draft.guard_from(first, &lineup.membership());
    } else if staying.is_empty() {
        let cause = format!("the record of `cluster survive` stays until {} is back", list(&away));
        staying.push(Hindrance::new(cause, fix!["then: ", own!["cluster", "start"]]));
    }
    staying
}

fn end_on_volume(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, volume: &StartingVolume<'_>) -> Result<(), Hindrance> {
    let name = volume.name;
    let cib = lineup.cib();
    let is_recorded = cib.survival.as_ref().is_some_and(|survival| survival.without_quorum.contains(name));
    let mut suspended: Vec<_> = volume.hosts.keys().copied().filter(|node| !is_former_survivor(volume, node)).collect();
    // The record also covers a file that is restored, but not yet in force.
    suspended
        .retain(|node| is_recorded || volume.quorum_restoration(node, cib.version.raised_at().is_some()).is_some());
    if suspended.is_empty() && !volume.managed.is_forced() {
        return Ok(());
    }
    let stays = format!("what `cluster survive` has set for {name} stays");
    let has_source = volume.user.is_some()
        || volume.keeper(&volume.running).is_some_and(|node| !volume.needs_force(node, &volume.running));
    if !volume.parted.is_empty() {
        let fix = fix![volume.resolve_command(), "; then: ", own!["cluster", "start"]];
        return Err(Hindrance::new(format!("{stays}: its copies have a split brain"), fix));
    }
    let (synced, missing): (Vec<_>, Vec<_>) =
        volume.holders().into_iter().partition(|node| has_source && volume.running.contains(node));
    let in_sync = StackState::InSync(name.clone(), synced.iter().copied().cloned().collect());
    let widens = volume.managed.is_forced()
        && volume.decision == Decision::Leave
        && synced.iter().any(|node| !volume.managed.allows(node));
    if missing.is_empty() || widens {
        reconnect(draft, volume, &synced);
        lineup.wait_for(draft, in_sync.clone());
    }
    let first = draft.steps.len();
    if missing.is_empty() {
        for node in suspended {
            restore_quorum(draft, lineup, volume, node);
            if volume.running.contains(node) {
                draft.run_on_named(node, format!("put the file of {name} in force on {node}"), adjust(name));
            }
        }
        draft.run_on(lineup.leader.node, volume.constraint_description(), volume.remove_constraint());
    } else if widens {
        let allowed: Vec<_> = volume
            .hosts
            .keys()
            .copied()
            .filter(|node| !missing.contains(node) || volume.managed.allows(node))
            .collect();
        let description = format!("allow the promotion of {} on {}", volume.managed.clone, list(&allowed));
        draft.run_on(lineup.leader.node, description, volume.allow_only(&allowed));
        if let [only] = &allowed[..] {
            draft.name_node(only);
        }
    }
    draft.guard_from(first, &Expect::Stack(in_sync));
    if missing.is_empty() {
        return Ok(());
    }
    let mut present = missing.iter().filter(|node| lineup.nodes.contains_key(**node));
    let fix = match present.find(|node| cib.members.get(**node).is_some_and(|own| own.is_in_standby)) {
        Some(node) => fix![own!["node", "online", node], "; then: ", own!["cluster", "start"]],
        None => fix!["when DRBD runs there: ", own!["cluster", "start"]],
    };
    Err(Hindrance::new(format!("{stays} until the copy on {} is UpToDate", names(missing)), fix))
}

/// After a split brain of several copies, some connections stay StandAlone, and the resync would be awaited in vain.
fn reconnect(draft: &mut PlanDraft<'_>, volume: &StartingVolume<'_>, nodes: &[&NodeName]) {
    let name = volume.name;
    let Some(replica) = draft.situation.replica(name) else { return };
    for node in nodes.iter().filter(|node| volume.hosts.get(**node).is_some_and(|member| member.drbd(name).is_some())) {
        if replica.ends(node).any(|end| end.tie.is_standalone() && nodes.contains(&end.peer)) {
            draft.run_on_named(node, format!("connect {name} on {node} again"), adjust(name));
        }
    }
}
