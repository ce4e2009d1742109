//! A stop of the whole cluster while copies are unequal.
//!
//! An interrupted resync needs no record. Its target stays Inconsistent on the disk, which start and survive read.

use super::{Expect, PlanDraft, RemarkLevel, ResyncAtStop, Situation, StackState, list};
use crate::action::stack_state::stored_copies;
use crate::model::{DiskState, DrbdName, Fix, NodeName, ReplicaSet, VolumeCopy, fix, own};

pub(super) fn before_stop(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, at_stop: ResyncAtStop) {
    if at_stop == ResyncAtStop::Interrupt && replica.resyncs().any(|resync| !resync.state.is_congested()) {
        interrupt(draft, replica);
    } else {
        wait_for_equal_copies(draft, replica);
    }
}

/// Lets a resync end while the services still run. Copies that are apart stay unequal.
fn wait_for_equal_copies(draft: &mut PlanDraft<'_>, replica: &ReplicaSet) {
    let name = &replica.name;
    let targets: Vec<_> = replica.resyncs().filter(|resync| !resync.is_paused()).map(|resync| &resync.target).collect();
    if targets.is_empty() && !replica.is_in_sync() {
        if let Some(primary) = replica.primaries().next() {
            let message = format!("the copies of {name} stay unequal: the next start needs {primary}");
            let is_congested = replica.resyncs().any(|resync| resync.state.is_congested());
            let first = if is_congested { "reduce the writes" } else { "connect them" };
            draft.remark(RemarkLevel::Raise, message, Fix::advice(format!("{first}, and wait for the resync")));
        }
        return;
    }

    if !targets.is_empty() {
        let message = format!("the services run until the resync of {name} has ended");
        draft.remark(RemarkLevel::Note, message, fix!["to stop at once: ", own!["cluster", "stop", "--no-wait"]]);
        let synced = targets.into_iter().map(|node| Expect::DrbdSynced(name.clone(), node.clone()));
        draft.wait_for("until the copies are equal", synced);
    }
    draft.expected.push(Expect::Stack(StackState::CopiesEqual(name.clone())));
}

fn interrupt(draft: &mut PlanDraft<'_>, replica: &ReplicaSet) {
    let name = &replica.name;
    let complete: Vec<_> = replica.holders().into_iter().filter(|node| is_complete(replica, node)).collect();
    let message = format!("the resync is interrupted: {}", complete_copies(name, &complete));
    draft.remark(RemarkLevel::Warn, message, fix!["to let it end first: ", own!["cluster", "stop"]]);
    draft.expected.push(Expect::Stack(StackState::CopiesRead(name.clone())));
}

/// A copy that is apart from the resync can be UpToDate, and yet old.
fn is_complete(replica: &ReplicaSet, node: &NodeName) -> bool {
    replica.copies_on(node).all(VolumeCopy::is_good)
        && replica.resyncs().all(|resync| resync.target != *node && replica.are_connected(node, &resync.target))
}

/// Which copies are complete after the stop. The disks decide, because the resync can have ended while the services stopped.
pub(super) fn after_stop(name: &DrbdName, situation: Situation<'_>) -> String {
    let Some(copies) = stored_copies(situation, name) else {
        return format!("unknown which copy of {name} is complete: the next start needs all nodes");
    };
    let usable = copies.iter().filter(|(_, own)| !own.has_disk(&DiskState::Inconsistent));
    let complete = usable.filter(|(_, own)| copies.values().all(|other| own.covers(other)));
    complete_copies(name, &complete.map(|(node, _)| *node).collect::<Vec<_>>())
}

fn complete_copies(name: &DrbdName, nodes: &[&NodeName]) -> String {
    match nodes {
        [] => format!("no node has a complete copy of {name}; the next start needs all nodes"),
        [only] => format!("the only complete copy of {name} is on {only}; the next start needs that node"),
        several => format!("the complete copies of {name} are on {}", list(several)),
    }
}
