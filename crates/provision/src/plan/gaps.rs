//! Facts that could not be read. Each plan begins here, so that no task can take one for absent.

use super::service::mount_point;
use super::{Level, Planner, Section, Task};
use crate::MachineId;
use crate::inventory::{Gap, UnknownFact};

/// Reports the gaps of all machines that answered. One that could change a step allows none.
pub(super) fn report(planner: &mut Planner<'_>) {
    let (spec, inventory) = (planner.spec, planner.inventory);
    for place in spec.machine_ids() {
        for gap in inventory.machine(place).iter().flat_map(|machine| &machine.gaps) {
            let Some(level) = level(planner, place, gap) else { continue };
            let (Gap { what, why, .. }, name) = (gap, Some(place.name(spec)));
            let fix = if level == Level::Unread { "repair it, then try again" } else { "" };
            if matches!(gap.about, UnknownFact::Storage | UnknownFact::Copy(_)) && level == Level::Unread {
                let what = format!("{what} cannot be read ({why}): it may have the newest copy");
                planner.section(Section::Storage, |planner| planner.check(level, name, what, fix));
            } else {
                planner.check(level, name, format!("{what} cannot be read: {why}"), fix);
            }
        }
    }
}

/// How serious a gap is; `None`: it does not matter.
fn level(planner: &Planner<'_>, place: MachineId, gap: &Gap) -> Option<Level> {
    let spec = planner.spec;
    let deleted = if let Task::Destroy(volumes) = &planner.request.task { Some(volumes) } else { None };
    let is_mounted = |index| spec.volumes_on(index).all(|volume| mount_point::is_in_use(planner, volume, index));
    match &gap.about {
        about if place == MachineId::Qnetd => (*about == UnknownFact::System).then_some(Level::Unread),
        // A machine of hatui is deleted as a whole, and no step writes to the disks of a node that leaves.
        _ if deleted.is_some() && spec.machines.is_some() => Some(Level::Warning),
        UnknownFact::Cluster => Some(Level::Unread),
        _ if deleted.is_none() && matches!(place, MachineId::Leaving(_)) => Some(Level::Warning),
        UnknownFact::Name | UnknownFact::Path if deleted.is_some() => None,
        UnknownFact::Copy(name) if deleted.is_some_and(|volumes| !volumes.contains(name)) => Some(Level::Warning),
        UnknownFact::Path if matches!(place, MachineId::Node(index) if is_mounted(index)) => Some(Level::Warning),
        UnknownFact::Storage | UnknownFact::DrbdConfiguration | UnknownFact::Path if spec.completion().is_some() => {
            Some(Level::Unread)
        }
        // A completion needs the state of each copy, but nothing of its disk.
        UnknownFact::Copy(_) | UnknownFact::Name if spec.completion().is_some() => None,
        UnknownFact::Surroundings if spec.is_adopted => None,
        _ if spec.is_adopted => Some(Level::Warning),
        UnknownFact::Surroundings | UnknownFact::DrbdConfiguration => Some(Level::Warning),
        UnknownFact::Copy(name) => spec.volume_names().any(|own| own == name).then_some(Level::Unread),
        UnknownFact::Storage | UnknownFact::Name | UnknownFact::Path | UnknownFact::System => Some(Level::Unread),
    }
}
