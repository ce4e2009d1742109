//! What is at the mount point of a volume: files that the volume would hide, or a file system that takes no writes.

use crate::facts::PathContent;
use crate::plan::{Level, Planner};
use crate::spec::Volume;

/// The name of the marker for a mount point that was empty before hatui installed the packages of its service.
fn marker(volume: &Volume) -> String {
    format!("mount-{}", volume.name)
}

fn content(planner: &Planner<'_>, volume: &Volume, node_index: usize) -> Option<PathContent> {
    planner.machines[node_index].paths.get(&volume.mount).copied()
}

/// Whether Pacemaker can mount a volume on a node already.
pub(in crate::plan) fn is_in_use(planner: &Planner<'_>, volume: &Volume, node_index: usize) -> bool {
    let directory =
        planner.cib().find(&format!("{}-fs", volume.name)).and_then(|resource| resource.parameter("directory"));
    directory == Some(&volume.mount) && planner.inventory.resource(node_index, &volume.name).is_some()
}

/// Records which mount points are empty, before packages may put their first files there.
pub(super) fn before_installation(planner: &mut Planner<'_>, node_index: usize) {
    for volume in planner.spec.volumes_on(node_index) {
        let installs = !planner.due_packages(volume, node_index).is_empty();
        let is_empty = matches!(content(planner, volume, node_index), Some(PathContent::Missing | PathContent::Empty));
        if installs && is_empty && !is_in_use(planner, volume, node_index) {
            planner.mark_due(node_index, &marker(volume));
        }
    }
}

/// Refuses a new mount point whose files the volume would hide.
pub(super) fn check(planner: &mut Planner<'_>, volume: &Volume, node_index: usize) {
    let (name, mount) = (&volume.name, &volume.mount);
    let (what, fix) = match content(planner, volume, node_index).filter(|_| !is_in_use(planner, volume, node_index)) {
        None | Some(PathContent::Missing | PathContent::Empty) => return,
        Some(PathContent::Used) if planner.is_due(node_index, &marker(volume)) => {
            let what = format!("the volume {name} hides the files that the new packages have put into {mount}");
            return planner.check(Level::Warning, Some(&planner.spec.nodes[node_index].name), what, "");
        }
        Some(PathContent::Mounted | PathContent::Unwritable) => (
            "has a file system mounted",
            "unmount it; to replicate that file system, name its `disk` and use --import".to_owned(),
        ),
        Some(PathContent::File | PathContent::Program) => ("is a file", "choose another `mount`".to_owned()),
        Some(PathContent::Used) => {
            // A volume that has files gets none: these may be a package's empty database.
            let copy = format!("ls {mount} | grep -qvx lost+found || cp -a {mount}.old/. {mount}");
            let steps = format!("mv {mount} {mount}.old; apply without `units`; on the node with the volume: {copy}");
            ("is not empty", format!("stop what uses it; {steps}; then add `units`"))
        }
    };
    planner.refuse(node_index, format!("{mount} {what}: the volume {name} would hide that"), fix);
}

/// Removes the markers, and reports a monitor that is left out.
pub(super) fn finish(planner: &mut Planner<'_>, volume: &Volume) {
    for &index in &volume.nodes {
        planner.clear_marker(index, &marker(volume));
    }
    if !planner.spec.failover.write_check {
        return;
    }
    if lacks_direct_dd(planner, volume) {
        let what =
            format!("{} gets no monitor that writes: the dd of Rust coreutils before 0.12 fails in it", volume.name);
        planner.check(Level::Warning, None, what, "install a later rust-coreutils or GNU coreutils, then apply again");
    } else if is_unwritable(planner, volume) {
        let what = format!("{} is full or read-only: it gets no monitor that writes, which would stop it", volume.name);
        planner.check(Level::Warning, None, what, "make room or repair it, then apply again");
    }
}

/// Whether a volume would not survive a monitor that writes.
pub(super) fn would_fail_write_check(planner: &Planner<'_>, volume: &Volume) -> bool {
    lacks_direct_dd(planner, volume) || is_unwritable(planner, volume)
}

/// The agent `Filesystem` writes with `dd oflag=direct`.
fn lacks_direct_dd(planner: &Planner<'_>, volume: &Volume) -> bool {
    volume.nodes.iter().any(|index| planner.machines[*index].missing.contains("direct-dd"))
}

/// A monitor that exists has found that, and stays.
fn is_unwritable(planner: &Planner<'_>, volume: &Volume) -> bool {
    planner.cib().find(&format!("{}-fs.write", volume.name)).is_none()
        && volume.nodes.iter().any(|index| content(planner, volume, *index) == Some(PathContent::Unwritable))
}
