//! A volume that gets larger while its service runs: first the disks, then DRBD, then the file system.

use core::time::Duration;

use super::Planner;
use super::disks::{choose, gib};
use super::resource_file::device;
use crate::spec::Volume;
use crate::wire::Argv;
use crate::{Filesystem, Job, MachineId};

/// Succeeds if a device has at least this size. `drbdadm resize` ends before the other nodes have answered.
const HAS_GROWN: &str = r#"test "$(blockdev --getsize64 "$1")" -ge "$2""#;

/// An upper bound for DRBD's metadata on a disk of this size, in bytes: a bit for each 4 KiB and each of three peers.
pub(super) fn metadata_size(size: u64) -> u64 {
    size / 8192 + (1 << 20)
}

/// The least size of the replicated device, in bytes.
fn min_size(volume: &Volume) -> u64 {
    volume.size.map_or(0, |size| size.saturating_sub(metadata_size(size)))
}

/// Whether a volume in use is smaller than the file says.
pub(super) fn is_due(planner: &Planner<'_>, volume: &Volume) -> bool {
    planner
        .active_node(&volume.name)
        .is_some_and(|index| (1..min_size(volume)).contains(&planner.machines[index].replica(&volume.name).size))
}

pub(super) fn steps(planner: &mut Planner<'_>, volume: &Volume) {
    let (spec, name) = (planner.spec, &volume.name);
    let Some(active) = planner.active_node(name) else { return };
    let (wanted, marker) = (volume.size.unwrap_or_default(), format!("grow-{name}"));
    let (min_bytes, is_small) = (min_size(volume), is_due(planner, volume));
    if is_small {
        for &index in &volume.nodes {
            if let Some(disk) = choose(planner, volume, index).ok().filter(|disk| disk.size < wanted) {
                let what = format!("{name} cannot grow to {}: {} has {}", gib(wanted), disk.path, gib(disk.size));
                let fix = if disk.kind == "lvm" {
                    format!("lvextend --size {}m {}", wanted.div_ceil(1 << 20), disk.path)
                } else {
                    "enlarge that disk first".to_owned()
                };
                planner.refuse(index, what, fix);
            }
        }
        planner.barrier();
        if !planner.machines[active].replica(name).is_connected() {
            let job = Job::Await(Duration::from_mins(2), Argv::new("drbdadm").args(["wait-connect", name]));
            planner.step(MachineId::Node(active), format!("wait until {name} is connected"), job, 5);
        }
        planner.mark_due(active, &marker);
    }
    // The service may have moved since an interrupted run.
    let marked: Vec<_> = spec.node_indexes().filter(|index| planner.is_due(*index, &marker)).collect();
    if marked.is_empty() {
        return;
    }
    let (place, device) = (MachineId::Node(active), device(planner, volume));
    if is_small {
        planner.step(place, format!("grow {name} to {}", gib(wanted)), Job::run("drbdadm", &["resize", name]), 2);
        let argv = Argv::new("sh").args(["-c", HAS_GROWN, "grown", &device, &min_bytes.to_string()]);
        planner.step(place, format!("wait until {name} has grown"), Job::Await(Duration::from_mins(1), argv), 1);
    }
    let job = match volume.filesystem {
        Filesystem::Ext4 => Job::run("resize2fs", &[&device]),
        Filesystem::Xfs => Job::run("xfs_growfs", &[&volume.mount]),
    };
    planner.step(place, format!("grow the file system of {name}"), job, 5);
    planner.barrier();
    for index in marked {
        planner.clear_marker(index, &marker);
    }
}
