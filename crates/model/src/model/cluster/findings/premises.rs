//! A refuted premise withdraws its fix, and an unknown one is said with "if". A finding that has no fix left names the open decision.

use super::RuleOutcome;
use super::context::RuleContext;
use crate::model::state::VolumeCopy;
use crate::model::state::replicas::ReplicaSet;
use crate::model::tools::drbd::replication::DiskState;
use crate::model::values::fixes::{Fix, Premise, argv, fix};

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
    if copies.len() < 2 || copies.iter().any(|copy| copy.disk.is_none() || !replica.replicates(&copy.node)) {
        return PremiseState::Unknown;
    }

    let has =
        |states: &[DiskState]| copies.iter().any(|copy| copy.disk.as_ref().is_some_and(|disk| states.contains(disk)));
    let name = &replica.name;
    // A detached disk can have the newest data, and only a complete copy may be forced.
    PremiseState::Refuted(if has(&[DiskState::Diskless, DiskState::Failed]) {
        Fix::advice("all nodes are connected, so first find out whether the detached disk has the newest data")
    } else if has(&[DiskState::Outdated, DiskState::Consistent]) {
        fix![
            "all copies are connected, so choose a complete one; it overwrites the others. Only on its node: ",
            argv!["drbdadm", "primary", "--force", name],
            "; ",
            argv!["drbdadm", "secondary", name]
        ]
    } else {
        Fix::advice("all copies are connected, and none is complete: decide between a backup and the damaged data")
    })
}
