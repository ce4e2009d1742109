//! The conversion of metadata from DRBD 8.4 to 9. It loses the bitmap, so the copies must be equal, and that is checked twice.

use super::{Level, Planner, module};
use crate::facts::CopyMetadata;
use crate::model::tools::drbd::generations::{Generations, Relation, compare};
use crate::spec::Volume;
use crate::{Input, Job, MachineId};

/// The nodes whose copy of a volume is still to be converted.
fn unconverted(planner: &Planner<'_>, volume: &Volume) -> Vec<usize> {
    let is_wanted = planner.spec.module.as_ref().is_some_and(|module| module.version.starts_with('9'));
    volume
        .nodes
        .iter()
        .copied()
        .filter(|index| is_wanted && planner.machines[*index].replica(&volume.name).format == 8)
        .collect()
}

/// Refuses the conversion of copies that are not shown to be equal: by their connection, or else by their metadata.
pub(super) fn check(planner: &mut Planner<'_>) {
    for volume in &planner.spec.volumes {
        let (name, nodes) = (&volume.name, unconverted(planner, volume));
        let replicas = || nodes.iter().map(|index| planner.machines[*index].replica(name));
        if replicas().all(|copy| copy.is_new) || replicas().all(|copy| copy.is_connected() && copy.is_up_to_date()) {
            continue;
        }
        let metadata: Option<Vec<_>> = nodes.iter().map(|index| planner.machines[*index].metadata.get(name)).collect();
        if !metadata.is_some_and(|all| all.iter().all(|own| own.is_clean && is_same_generation(own, all[0]))) {
            let what = format!(
                "{name} cannot be converted for DRBD 9: its copies may differ, and the record of how would be lost"
            );
            planner.check(
                Level::Refused,
                None,
                what,
                "apply the file without [drbd], and wait until the copies are connected and UpToDate",
            );
        }
    }
}

fn is_same_generation(one: &CopyMetadata, other: &CopyMetadata) -> bool {
    let generations = |metadata: &CopyMetadata| Generations { current: metadata.generation, ..Generations::default() };
    compare(&generations(one), &generations(other)) == Relation::Equal
}

/// Checks the disks once more when the cluster has stopped, while the old module can still start it again.
pub(super) fn check_after_stop(planner: &mut Planner<'_>) {
    let steps = planner.plan().steps.len();
    for volume in &planner.spec.volumes {
        for index in unconverted(planner, volume) {
            // The check leaves no trace: without the change of the module, it would be planned again and again.
            if !module::needs_change(planner.spec, &planner.machines[index]) {
                continue;
            }
            let Some(node) = planner.inventory.node(index).filter(|node| !node.report.replica(&volume.name).is_new)
            else {
                continue;
            };
            let Some(disk) = node.disk_with_copy(&volume.name, node.report) else { continue };
            let job = Job::Run(module::command(planner, index, &["check", disk.lasting_name()]), Input::Empty);
            planner.step(
                MachineId::Node(index),
                format!("check that {} has no changes for its peer", volume.name),
                job,
                1,
            );
        }
    }
    if planner.plan().steps.len() > steps {
        planner.barrier();
    }
}
