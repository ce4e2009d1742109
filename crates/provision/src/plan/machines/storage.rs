//! The disks of a virtual machine in the pool.

use core::time::Duration;

use super::{DataDisk, Guest, expected_disk};
use crate::plan::disks::gib;
use crate::plan::{Level, Planner};
use crate::wire::Argv;
use crate::{Disk, Job, MachineId, pool};

/// Copies an image to a volume of a size. The volume gets its name only when it is complete.
const COPY: &str = r#"umask 077; new=$3.hatui-new; trap 'rm -f "$new"' EXIT
test ! -e "$3" && qemu-img convert -f "$2" -O qcow2 "$1" "$new" && qemu-img resize -q -f qcow2 "$new" "$4" && sync "$new" &&
mv "$new" "$3" && virsh -c qemu:///system pool-refresh "$5""#;

/// Creates, attaches or enlarges the disk of a volume.
pub(super) fn data_disk(planner: &mut Planner<'_>, node_index: usize, guest: &Guest<'_>, disk: &DataDisk<'_>) {
    let (volume, device, is_attached) = (disk.volume, disk.device.as_str(), disk.is_attached);
    let (name, file, wanted) = (&volume.name, pool::data(guest.name, &volume.name), expected_disk(volume, device));
    let size = guest.host.volumes.get(&file);
    let mut is_marked = guest.is_attaching(&file);
    let has_it = planner.facts.nodes[node_index]
        .read()
        .is_some_and(|machine| machine.disks.iter().any(|own| own.serial == wanted.serial));
    if has_it && !is_attached && !is_marked {
        // Its owner has moved the disk to another file.
        return;
    }
    if size.is_none() {
        if !is_attached && !core::mem::replace(&mut is_marked, true) {
            let (path, text) = (guest.host.marker(&file), "hatui provision apply attaches this disk.\n");
            planner.step(
                MachineId::Host(guest.node.host),
                format!("{}: write {path}", guest.name),
                Job::text(&path, text),
                1,
            );
        }
        let create = ["vol-create-as", &guest.machines.pool, &file, &wanted.size.to_string(), "--format", "qcow2"];
        guest.step(planner, &format!("create the disk for {name}"), &create);
    }
    let is_read = planner.facts.nodes[node_index].read().is_some();
    if !is_attached {
        let path = format!("{}/{file}", guest.host.pool);
        let attach = [
            "attach-disk",
            guest.name,
            &path,
            device,
            "--subdriver",
            "qcow2",
            "--serial",
            &wanted.serial,
            "--persistent",
        ];
        let attached = guest.step(planner, &format!("attach the disk for {name}"), &attach);
        if is_read {
            let job = Job::Await(Duration::from_mins(1), Argv::new("test").args(["-e", &wanted.link]));
            let found = planner.step(MachineId::Node(node_index), format!("wait for the disk for {name}"), job, 2);
            planner.after(found, &[attached]);
            planner.machines.attach_disk(node_index, wanted);
        }
    } else if size.is_some_and(|size| *size < wanted.size) && is_read {
        if guest.has_overlay(&file) {
            guest.check_snapshots(planner, "enlarge its disk");
            return;
        }
        // While DRBD is down, its metadata would not be found on the larger disk.
        let is_known = |disk: &&Disk| disk.serial == wanted.serial && (disk.is_free() || !disk.used.is_empty());
        if let Some(disk) = planner.machines[node_index].disks.iter().find(is_known) {
            let larger = Disk { size: wanted.size, ..disk.clone() };
            planner.machines.change_disk(node_index, larger);
            guest.step(
                planner,
                &format!("enlarge the disk for {name} to {}", gib(wanted.size)),
                &["blockresize", guest.name, device, &format!("{}B", wanted.size)],
            );
        }
    } else if let Some(size) = size.filter(|size| **size > wanted.size + (1 << 20)) {
        let what = format!("the disk for {name} keeps its {}: volumes do not shrink", gib(*size));
        planner.check(Level::Note, Some(guest.name), what, "");
    }
    if is_marked {
        guest.clear_marker(planner, &file);
    }
}

/// Makes the system disk: a whole copy of the image, which its owner may then replace or delete.
pub(super) fn system_disk(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let machines = guest.machines;
    let image = if machines.image.starts_with('/') { machines.image.clone() } else { guest.path(&machines.image) };
    let format = if image.rsplit('.').next() == Some("raw") { "raw" } else { "qcow2" };
    let (path, size) = (guest.path(&pool::system(guest.name)), machines.disk.to_string());
    let job = guest.host.pool_job(COPY, &["copy-image", &image, format, &path, &size, &machines.pool]);
    planner.step(
        MachineId::Host(guest.node.host),
        format!("{}: copy the image to the system disk", guest.name),
        job,
        10,
    );
}

/// Refuses disks that their pool has no room for. Data disks are thin, but a resync writes all of them. A system disk needs at
/// least the room of its image or installer.
pub(super) fn check_space(planner: &mut Planner<'_>, guests: &[Guest<'_>]) {
    for (index, host) in planner.facts.hosts.iter().enumerate().filter_map(|(index, host)| Some((index, host.read()?)))
    {
        let source = host.source_size.unwrap_or(0);
        let growth = |guest: &Guest<'_>| {
            let present = |disk: &DataDisk<'_>| {
                host.volumes.get(&pool::data(guest.name, &disk.volume.name)).copied().unwrap_or(0)
            };
            let disks = guest.disks();
            disks
                .iter()
                .map(|disk| disk.volume.size.unwrap_or(0).saturating_sub(present(disk)))
                .fold(if guest.is_made { 0 } else { source }, u64::saturating_add)
        };
        let own = || guests.iter().filter(|guest| guest.node.host == index);
        let installs = host.installer.is_some() && own().any(|guest| !guest.is_made);
        let needed = own().map(growth).fold(if installs { source } else { 0 }, u64::saturating_add);
        if let Some(free) = host.free.filter(|free| *free < needed) {
            let what = format!("the disks need {} more, but the libvirt pool has {} free", gib(needed), gib(free));
            planner.check(
                Level::Refused,
                super::checks::label(planner.spec, index),
                what,
                "check the unit of `size`, or make room",
            );
        }
    }
}
