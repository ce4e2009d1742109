//! The disk for a node's copy of the volume.

use super::{Planner, machines};
use crate::Disk;
use crate::spec::Volume;

/// The smallest disk for a volume whose size is not given. XFS needs 300 MiB. The partitions of boot loaders, which have no
/// signature, are smaller.
const SMALLEST: u64 = 320 << 20;

/// The disk for the copy of a node: the one with the copy, the one in the cluster file, or the only free one. Otherwise what
/// is wrong, and the fix.
pub(super) fn choose<'p>(
    planner: &'p Planner<'_>,
    volume: &Volume,
    node_index: usize,
) -> Result<&'p Disk, (String, String)> {
    let (spec, machine) = (planner.spec, &planner.machines[node_index]);
    let found = planner.inventory.node(node_index);
    let disk_with_copy = |volume: &str| found?.disk_with_copy(volume, machine);
    let (min_size, volume, node) = (volume.size.unwrap_or(SMALLEST), &volume.name, &spec.nodes[node_index]);
    let key = if spec.volumes.len() + spec.removed.len() == 1 { "disk".to_owned() } else { format!("disks.{volume}") };
    let named = node.disks.get(volume).map(String::as_str);
    if let Some(disk) = disk_with_copy(volume) {
        return match named.filter(|name| !disk.is_named(name)) {
            None => Ok(disk),
            Some(name) => {
                let fix = format!("in the cluster file: {key} = \"{}\"", disk.lasting_name());
                Err((format!("{volume} is on {}, not on {name}", disk.path), fix))
            }
        };
    }
    if let Some(disk) = found
        .iter()
        .flat_map(|node| node.disks_in_service())
        .find(|disk| !disk.has_metadata() && !disk.signatures.is_empty())
    {
        let what = format!("{} has no DRBD metadata at its end: it was enlarged or overwritten", disk.path);
        return Err((what, "if it was enlarged, `drbdadm up` moves the metadata".to_owned()));
    }
    // The disks that hatui makes have the names of their volumes.
    let made = machine.disks.iter().find(|disk| spec.machines.is_some() && disk.serial == machines::serial(volume));
    let named = named.or(made.map(Disk::lasting_name));
    let obstacles = |disk: &Disk| {
        let obstacle = obstacle(disk, min_size, named.is_some());
        format!("{} ({}): {}", disk.path, gib(disk.size), obstacle.as_deref().unwrap_or("free"))
    };
    let name_one = format!("name a disk in the cluster file: {key} = \"/dev/disk/by-id/...\"");
    if let Some(name) = named {
        return match machine.disk(name) {
            None => Err((format!("no disk {name}"), name_one)),
            Some(disk) if obstacle(disk, min_size, true).is_none() => Ok(disk),
            Some(disk) => Err((
                format!("cannot use disk {}", obstacles(disk)),
                "name another disk in the cluster file, or allow erasing this one with --erase".to_owned(),
            )),
        };
    }
    let reserved: Vec<_> = node.disks.values().chain(spec.sbd.iter().flat_map(|sbd| &sbd.devices)).collect();
    let is_free =
        |disk: &&Disk| obstacle(disk, min_size, false).is_none() && !reserved.iter().any(|name| disk.is_named(name));
    let free: Vec<&Disk> = machine.disks.iter().filter(is_free).collect();
    if let &[disk] = free.as_slice() {
        let needs = |other: &&Volume| !node.disks.contains_key(&other.name) && disk_with_copy(&other.name).is_none();
        let is_only = spec.volumes_on(node_index).filter(needs).count() == 1;
        return if is_only {
            Ok(disk)
        } else {
            Err((format!("one free disk for several volumes: {}", disk.path), name_one))
        };
    }
    let (what, listed): (_, Vec<&Disk>) =
        if free.is_empty() { ("no free disk", machine.disks.iter().collect()) } else { ("several free disks", free) };
    let listed: Vec<String> = listed.into_iter().map(obstacles).collect();
    Err((format!("{what} for {volume}: {}", listed.join("; ")), name_one))
}

/// Why a disk cannot be used; `None`: it can. Partitions and LVM volumes are used only if the file names them.
fn obstacle(disk: &Disk, min_size: u64, is_chosen: bool) -> Option<String> {
    let is_imported = disk.is_imported && is_chosen;
    if !disk.signatures.is_empty() && !is_imported {
        Some(format!("not blank: {}", disk.signatures.join(", ")))
    } else if !disk.used.is_empty() {
        Some(format!("in use: {}", disk.used.join(", ")))
    } else if disk.size < min_size {
        Some(format!("smaller than {}", gib(min_size)))
    } else if disk.kind != "disk" && !is_chosen {
        Some("not a whole disk".to_owned())
    } else {
        None
    }
}

/// A size in GiB, or in MiB if it is less: `4.0 GiB`.
pub(super) fn gib(bytes: u64) -> String {
    if bytes < 1 << 30 {
        return format!("{} MiB", bytes >> 20);
    }
    format!("{:.1} GiB", bytes as f64 / f64::from(1 << 30))
}
