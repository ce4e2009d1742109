//! A refuted premise withdraws its fix, and an unknown one is said with "if". A finding that has no fix left names the open decision.

use std::collections::BTreeSet;

use super::RuleOutcome;
use super::context::RuleContext;
use crate::model::state::VolumeCopy;
use crate::model::state::replicas::{ReplicaSet, ReplicaVolume};
use crate::model::tools::drbd::replication::DiskState;
use crate::model::values::fixes::{Fix, Premise, argv, fix};
use crate::model::values::ids::NodeName;
use crate::model::values::units::joined;

enum PremiseState {
    Holds,
    Unknown,
    /// With the decision that is then open, and how to make it.
    Refuted(Fix),
}

pub(super) fn apply(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    for result in results {
        let RuleOutcome::Found(problem, _) = result else { continue };
        let mut decision = None;
        problem.steps.retain_mut(|step| {
            let Some(premise) = step.premise() else { return true };
            match state_of(context, premise) {
                PremiseState::Holds => {}
                PremiseState::Unknown => *step = fix![premise.condition(), step.clone()],
                PremiseState::Refuted(open) => {
                    decision = Some(open);
                    return false;
                }
            }
            true
        });
        if problem.steps.is_empty() {
            problem.steps.extend(decision);
        }
    }
}

fn state_of(context: &RuleContext<'_>, premise: &Premise) -> PremiseState {
    match premise {
        Premise::CopyIsAway(name) => {
            let replica = context.state.replicas.iter().find(|replica| replica.name == *name);
            replica.map_or(PremiseState::Unknown, |replica| copy_is_away(context, replica))
        }
    }
}

fn copy_is_away(context: &RuleContext<'_>, replica: &ReplicaSet) -> PremiseState {
    let copies: Vec<&VolumeCopy> =
        replica.volumes.iter().flat_map(|volume| &volume.copies).filter(|copy| !copy.client).collect();
    if copies.iter().any(|copy| context.is_gone(&copy.node)) {
        return PremiseState::Holds;
    }
    let nodes: BTreeSet<&NodeName> = copies.iter().map(|copy| &copy.node).collect();
    let is_settled = |copy: &&VolumeCopy| worth(copy).is_some() && replica.replicates(&copy.node);
    if nodes.len() < 2 || !copies.iter().all(is_settled) {
        return PremiseState::Unknown;
    }
    if copies.iter().any(|copy| worth(copy) == Some(CopyWorth::Detached)) {
        let check = "all nodes are connected, so first find out whether the detached disk has the newest data";
        return PremiseState::Refuted(Fix::advice(check));
    }

    // A forced promotion takes all volumes from one node.
    let best: Vec<&NodeName> =
        nodes.into_iter().filter(|node| replica.volumes.iter().all(|volume| has_best_copy(volume, node))).collect();
    let name = &replica.name;
    PremiseState::Refuted(if best.is_empty() {
        Fix::advice("all copies are connected, and none is complete: decide between a backup and the damaged data")
    } else {
        fix![
            format!("all copies are connected, so choose the one to keep. Only on {}: ", joined(&best, " or ")),
            argv!["drbdadm", "primary", "--force", name],
            "; ",
            argv!["drbdadm", "secondary", name]
        ]
    })
}

/// From the least usable to the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum CopyWorth {
    /// Its disk can have the newest data.
    Detached,
    Incomplete,
    Outdated,
    Consistent,
    UpToDate,
}

/// `None`: its state is unknown, or passing.
fn worth(copy: &VolumeCopy) -> Option<CopyWorth> {
    match copy.disk.as_ref()? {
        DiskState::Diskless | DiskState::Failed => Some(CopyWorth::Detached),
        DiskState::Inconsistent => Some(CopyWorth::Incomplete),
        DiskState::Outdated => Some(CopyWorth::Outdated),
        DiskState::Consistent => Some(CopyWorth::Consistent),
        DiskState::UpToDate => Some(CopyWorth::UpToDate),
        _ => None,
    }
}

/// Whether a node has a complete copy, and no other node a better one.
fn has_best_copy(volume: &ReplicaVolume, node: &NodeName) -> bool {
    let own = volume.copies.iter().find(|copy| copy.node == *node).and_then(worth);
    own > Some(CopyWorth::Incomplete) && volume.copies.iter().all(|copy| worth(copy) <= own)
}
