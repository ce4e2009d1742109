//! The machine below a node. Its figures follow what runs on it.

use core::fmt::Write as _;

use crate::pacemaker::status::{Ix, SimRole};
use crate::world::World;

const MEMORY_KIB: usize = 4_000_000;

/// The keys of the frame `machine`. The uptime counts whole minutes, so that a quiet node sends little.
pub(crate) fn usage(world: &World, node: Ix) -> String {
    let machine = &world.machines[node];
    let running = machine.lrm.values().filter(|instance| instance.role != SimRole::Stopped).count().min(20);
    let load = format!("{:.2}", 0.04 + running as f64 * 0.07);
    let (available, up) =
        (MEMORY_KIB - 400_000 - running * 150_000, world.now.since(machine.booted_at).as_secs() / 60 * 60);
    format!("load={load} load5={load} cpus=2 memory={MEMORY_KIB} available={available} up={up}")
}

/// The output of `df` for the system disk, and for each volume that is mounted.
pub(crate) fn disks(world: &World, node: Ix) -> String {
    let mut text = "20466256 3868112 15533184 1310720 1222314 /dev/vda1 /var/lib/pacemaker /".to_owned();
    for (index, disk) in world.disks.iter().enumerate() {
        if disk.end(node).is_some_and(|end| world.is_mounted(index, end)) {
            let (size, name) = (disk.spec.size_kib, &disk.spec.name);
            let (used, minor) = (size * 3 / 8, disk.spec.minor);
            let _ = write!(text, "\n{size} {used} {} 0 0 /dev/drbd{minor} /srv/{name} /srv/{name}", size - used);
        }
    }
    text
}
