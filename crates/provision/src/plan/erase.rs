//! Disks that are not blank, and the permissions for them.

use super::{Level, Planner, Section};
use crate::inventory::MachineInventory;
use crate::wire::Argv;
use crate::{Disk, Erasure, ExpectedDisk, Job, MachineId};

/// Plans with the permitted disks as blank or imported ones. If the plan is refused, it names the other permissions.
pub(super) fn with_permissions(planner: &mut Planner<'_>, steps: impl FnOnce(&mut Planner<'_>)) {
    let mut offers = Vec::new();
    planner.section(Section::Storage, |planner| {
        for index in planner.spec.node_indexes() {
            let Some(node) = planner.inventory.node(index) else { continue };
            for disk in node.report.disks.iter().filter(|disk| !disk.signatures.is_empty()) {
                offers.extend(permit(planner, index, node, disk).map(|erasure| (erasure, disk)));
            }
        }
    });
    steps(planner);
    if planner.is_refused() {
        for (erasure, disk) in offers {
            planner.section(Section::Storage, |planner| offer(planner, &erasure, disk));
        }
    }
}

/// Applies the permission for a disk. Returns the one that is missing, if the cluster file names the disk.
fn permit(planner: &mut Planner<'_>, node_index: usize, node: &MachineInventory<'_>, disk: &Disk) -> Option<Erasure> {
    let (own, permissions) = (&planner.spec.nodes[node_index], &planner.request.permissions);
    let erasure = Erasure::of(&own.name, disk);
    let is_imported = permissions.iter().any(|permission| permission.imports(&erasure));
    let is_asked_for = permissions.iter().any(|permission| permission.asks_for(&erasure));
    if is_imported {
        planner.machines.change_disk(node_index, Disk { is_imported, ..disk.clone() });
    }
    if node.disks_in_service().any(|copy| copy.path == disk.path) {
        if is_asked_for {
            refuse_copy(planner, node_index, disk);
        }
    } else if is_imported || !disk.used.is_empty() || disk.is_unreadable() {
        // The choice of the disk reports the obstacle.
    } else if permissions.contains(&erasure) {
        planner.machines.change_disk(node_index, Disk { signatures: Vec::new(), ..disk.clone() });
    } else if is_asked_for {
        // Without the UUID, the permission would cover any later content of the same kind too.
        let what = format!("--erase needs the UUID of the content of {}: {}", disk.path, disk.signatures.join(", "));
        planner.refuse(node_index, what, format!("if nobody needs its present data: --erase {erasure}"));
    } else if own.disks.values().any(|name| disk.is_named(name)) {
        return Some(erasure);
    }
    None
}

/// Refuses to erase the disk of a volume under Pacemaker, also while its service is stopped.
fn refuse_copy(planner: &mut Planner<'_>, node_index: usize, disk: &Disk) {
    let path = &disk.path;
    let what = format!("--erase: {path} is the disk of a volume of this cluster");
    // An enlarged copy shows no metadata either, so only the owner knows which it is.
    let may_be_replaced = !disk.has_metadata() && disk.used.is_empty();
    let other = format!("; if this is another disk, and nobody needs its data: wipefs --all {path}");
    let fix = format!("leave out --erase{}", if may_be_replaced { other.as_str() } else { "" });
    planner.refuse(node_index, what, fix);
}

/// Adds the note with the option that allows erasing a disk of the cluster file.
fn offer(planner: &mut Planner<'_>, erasure: &Erasure, disk: &Disk) {
    let what = format!("{} can be erased if nobody needs its data: {}", disk.path, disk.signatures.join(", "));
    let has_files = disk.signatures.iter().any(|found| matches!(found.as_str(), "ext4" | "xfs"));
    let keep = if has_files {
        format!("; to keep and replicate its files instead: --import {erasure}")
    } else {
        String::new()
    };
    planner.check(Level::Note, Some(&erasure.node), what, format!("add --erase {erasure}{keep}"));
}

/// Removes the signatures of a disk that is blank only by a permission. Call it before any other step for that disk.
pub(super) fn wipe_if_permitted(planner: &mut Planner<'_>, node_index: usize, name: &str) {
    let place = MachineId::Node(node_index);
    let is_planned_blank = planner.machines[node_index].disk(name).is_some_and(|disk| disk.signatures.is_empty());
    let found = planner.facts.machine(place).and_then(|machine| machine.disk(name));
    let Some(disk) = found.filter(|disk| is_planned_blank && !disk.signatures.is_empty()) else { return };
    let description = format!("erase {} ({})", disk.path, disk.signatures.join(", "));
    let expected = ExpectedDisk { path: disk.path.clone(), ..ExpectedDisk::of(disk) };
    planner.step(place, description, Job::Erase(expected, Argv::new("wipefs").args(["--all", &disk.path])), 1);
}
