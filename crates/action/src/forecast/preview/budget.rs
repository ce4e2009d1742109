//! The maximum duration of a simulated stage, by the timeouts of its operations.

use core::time::Duration;

use crate::model::{Change, ChangeKind, SimulatedStep, Simulation, Skeleton};

/// The sum of all operation timeouts of a stage, and of its fencing; `None`: the simulation has no plan.
pub(super) fn stage_timeout(simulation: &Simulation, skeleton: &Skeleton, fencing: Duration) -> Option<Duration> {
    let fencing = fencing * u32::try_from(simulation.nodes.len()).unwrap_or(u32::MAX);
    if let Some(steps) = &simulation.steps {
        let operations = steps.iter().filter_map(|step| match step {
            SimulatedStep::Operation { task, resource, interval_ms: 0, .. }
                if !matches!(task.as_str(), "monitor" | "notify" | "cancel" | "delete") =>
            {
                Some(skeleton.timeout(resource, task))
            }
            _ => None,
        });
        return Some(fencing + operations.sum::<Duration>());
    }
    Some(fencing + changes_timeout(simulation.changes.as_ref()?, skeleton, tasks))
}

/// The sum of the operation timeouts of the stage that undoes this one, if it could not be simulated: stopped resources start,
/// demoted ones are promoted.
pub(super) fn undo_timeout(simulation: &Simulation, skeleton: &Skeleton) -> Duration {
    changes_timeout(simulation.changes.as_deref().unwrap_or_default(), skeleton, |kind| match kind {
        ChangeKind::Stop => &["start", "promote"],
        ChangeKind::Demote => &["promote"],
        kind => tasks(kind),
    })
}

fn changes_timeout(
    changes: &[Change],
    skeleton: &Skeleton,
    tasks: impl Fn(&ChangeKind) -> &'static [&'static str],
) -> Duration {
    let time = |change: &Change| -> Duration {
        tasks(&change.kind).iter().map(|task| skeleton.timeout(&change.resource, task)).sum()
    };
    changes.iter().map(time).sum()
}

/// The operations of a change.
fn tasks(kind: &ChangeKind) -> &'static [&'static str] {
    match kind {
        ChangeKind::Start => &["start"],
        ChangeKind::Stop => &["stop"],
        ChangeKind::Promote => &["promote"],
        ChangeKind::Demote => &["demote"],
        ChangeKind::RePromote => &["demote", "promote"],
        ChangeKind::Reload => &["reload"],
        ChangeKind::Migrate => &["migrate_to", "migrate_from"],
        _ => &["stop", "start"],
    }
}
