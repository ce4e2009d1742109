//! Why nothing may be written to the disks of a volume.

use super::{NodeCopy, capacity, peers_of_new_copy, start, uses_drbd9};
use crate::Erasure;
use crate::plan::{Planner, grow, replace};
use crate::spec::{Volume, reserved};

/// The prefixes of globally unique disk names. The serial numbers of virtual disks can be the same.
const WORLD_WIDE: [&str; 3] = ["/dev/disk/by-id/scsi-3", "/dev/disk/by-id/wwn-", "/dev/disk/by-id/nvme-eui."];

/// The node, what is wrong, and the fix.
type Obstacle = (Option<usize>, String, String);

pub(super) fn obstacle(planner: &Planner<'_>, volume: &Volume, copies: &[NodeCopy]) -> Option<Obstacle> {
    let of_machine = planner
        .spec
        .node_indexes()
        .find_map(|index| machine_obstacle(planner, volume, index).map(|(what, fix)| (Some(index), what, fix)));
    of_machine
        .or_else(|| copies_obstacle(planner, volume, copies))
        .or_else(|| content_obstacle(planner, volume, copies))
        .or_else(|| lost_copy_obstacle(planner, &volume.name, copies))
        .or_else(|| quorum_obstacle(planner, volume))
        .or_else(|| filesystem_obstacle(planner, volume, copies))
}

fn machine_obstacle(planner: &Planner<'_>, volume: &Volume, node_index: usize) -> Option<(String, String)> {
    let (name, machine, members) = (&volume.name, &planner.machines[node_index], volume.members());
    let file = planner.inventory.resource(node_index, name);
    if let Some(file) = file.filter(|file| {
        if file.disk(&machine.name).is_some() {
            !volume.nodes.contains(&node_index)
        } else {
            !members.contains(&node_index)
        }
    }) {
        let fix = format!(
            "under [[volume]]: nodes = {:?}",
            file.hosts().filter(|host| file.disk(host).is_some()).collect::<Vec<_>>()
        );
        return Some((format!("has {name}, but not in the cluster file: a copy is removed only with its node"), fix));
    }
    if !members.contains(&node_index) {
        return None;
    }
    let (module, replica) = (&machine.drbd.module, machine.replica(name));
    // Where the owner installs the packages, a missing module is a missing part.
    if module.is_empty() && machine.packages.contains_key("drbd-utils") && machine.os().installs() {
        let what = format!("the kernel {} has no DRBD module", machine.kernel);
        return Some((
            what,
            "boot a kernel of the distribution, or build the module: [drbd] in the cluster file".to_owned(),
        ));
    }
    if let Some(keyword) =
        [name, &planner.spec.nodes[node_index].name].iter().find(|own| reserved::is_keyword_of(module, own))
    {
        let what = format!("`{keyword}` is a keyword in the configuration of DRBD {module}");
        return Some((what, "choose another name in the cluster file".to_owned()));
    }
    let needs_drbd9 = members.len() > 2 || replica.format == 9 || uses_drbd9(planner, volume);
    if needs_drbd9 && module.starts_with('8') {
        return Some((
            format!("{name} needs DRBD 9, but the module is {module}"),
            "in the cluster file: [drbd] with a version 9".to_owned(),
        ));
    }
    if replica.format == 8 && module.starts_with('9') && planner.spec.module.is_none() {
        let what = format!("the module is {module}, but {name} has the metadata of DRBD 8.4");
        return Some((what, "to convert it, in the cluster file: [drbd] with this version".to_owned()));
    }
    (replica.peers > 0 && usize::from(replica.peers) + 1 < volume.nodes.len()).then(|| {
        let what = format!("the metadata of {name} has room for {} copies", u32::from(replica.peers) + 1);
        (what, "add the node as `tiebreaker`, or move the data to a new volume".to_owned())
    })
}

/// The disks must have the data of this volume: not none at all, and not that of two volumes.
fn content_obstacle(planner: &Planner<'_>, volume: &Volume, copies: &[NodeCopy]) -> Option<Obstacle> {
    let name = &volume.name;
    let was_set_up = planner.manages(name) && planner.inventory.resources(name).next().is_some();
    if was_set_up && !copies.iter().any(|copy| copy.has_data() || copy.disk.is_imported) {
        let what = format!("{name} is in service, but no disk has its data");
        return Some((
            None,
            what,
            "attach its disks again; to start empty, remove the volume and add it again".to_owned(),
        ));
    }
    let apart =
        copies.iter().filter(|copy| copy.has_data() && !copy.replica.is_connected() && !copy.replica.is_inconsistent());
    let mut uuids = apart.filter_map(|copy| copy.disk.uuids.get(volume.filesystem.word()));
    let first = uuids.next()?;
    let other = uuids.find(|uuid| *uuid != first)?;
    let what = format!("the copies of {name} have different file systems: {first} and {other}");
    Some((None, what, "check which disks the nodes have: lsblk --fs".to_owned()))
}

/// A blank disk in the place of a copy would be filled from another copy, which may be older than the lost one.
fn lost_copy_obstacle(planner: &Planner<'_>, name: &str, copies: &[NodeCopy]) -> Option<Obstacle> {
    copies.iter().filter(|copy| copy.has_data()).find_map(|source| {
        let machine = planner.inventory.node(source.node_index)?;
        let file = machine.resource(name)?;
        let blank = copies.iter().filter(|copy| !copy.disk.has_metadata());
        let mut lost =
            blank.map(|copy| &planner.spec.nodes[copy.node_index].name).filter(|node| file.disk(node).is_some());
        let (what, fix) = lost.find_map(|node| replace::dead_copy_obstacle(planner, machine, name, node))?;
        Some((Some(source.node_index), what, fix))
    })
}

/// With DRBD's quorum, a Primary without a majority gives I/O errors. New nodes connect only after it counts them.
fn quorum_obstacle(planner: &Planner<'_>, volume: &Volume) -> Option<Obstacle> {
    let (name, members) = (&volume.name, volume.members());
    let active = planner.active_node(name)?;
    let (primary, file) = (&planner.machines[active], planner.inventory.resource(active, name)?);
    let old = members.iter().filter(|index| file.hosts().any(|host| host == planner.spec.nodes[**index].name)).count();
    let is_resyncing = volume.nodes.iter().any(|index| planner.machines[*index].replica(name).is_inconsistent());
    let is_whole = primary.replica(name).is_connected() && !is_resyncing;
    let is_safe = members.len() == 2
        || old == members.len()
        || (2 * old > members.len() && old == file.hosts().count() && is_whole);
    (!is_safe).then(|| {
        let fix = "add one node to it at a time, while all its copies are connected and UpToDate";
        (None, format!("{name} would lose its DRBD quorum during the change"), fix.to_owned())
    })
}

fn copies_obstacle(planner: &Planner<'_>, volume: &Volume, copies: &[NodeCopy]) -> Option<Obstacle> {
    let name = volume.name.as_str();
    let is_shared = |copy: &&NodeCopy| {
        let link = &copy.disk.link;
        WORLD_WIDE.iter().any(|start| link.starts_with(start))
            && copies.iter().filter(|other| other.disk.link == *link).count() > 1
    };
    if let Some(copy) = copies.iter().find(is_shared) {
        let what = format!("{} is one disk for several nodes: DRBD needs a disk in each node", copy.disk.link);
        return Some((None, what, "name another disk in the cluster file: disk = \"/dev/disk/by-id/...\"".to_owned()));
    }
    let with_data = || copies.iter().filter(|copy| copy.has_data());
    let blank = || copies.iter().filter(|copy| !copy.disk.has_metadata());
    if let (Some(_), Some(copy)) = (blank().next(), with_data().find(|copy| !copy.replica.is_up_to_date())) {
        let state = copy.replica.disk_word();
        let what = format!("{name} is {state}: it may lack the latest writes, and the other disk is blank");
        return Some((Some(copy.node_index), what, format!("make this copy UpToDate first: drbdadm status {name}")));
    }
    let room = |copy: &NodeCopy| capacity(copy.disk.size, peers_of_new_copy(planner, volume));
    let imported = copies.iter().filter(|copy| copy.disk.is_imported).map(room);
    let needed = with_data().map(|copy| copy.replica.size).chain(imported).max().unwrap_or(0);
    if let Some(copy) = blank().find(|copy| room(copy) < needed) {
        let what = format!("{} is too small for {name}: room for {} of {needed} bytes", copy.disk.path, room(copy));
        return Some((Some(copy.node_index), what, "use a larger disk".to_owned()));
    }
    // An interrupted change of the secret or of the addresses separates the copies until it is completed.
    let is_separated =
        |copy: &&NodeCopy| copy.replica.is_standalone() && !planner.is_due(copy.node_index, &start::marker(name));
    if let Some(copy) = copies.iter().find(is_separated) {
        let what = format!("{name} is StandAlone: split brain, or disconnected by hand");
        return Some((Some(copy.node_index), what, "hatui status".to_owned()));
    }
    let is_incomplete = |copy: &NodeCopy| !copy.replica.is_up_to_date() && copy.replica.is_connected();
    (with_data().next().is_some() && copies.iter().all(is_incomplete)).then(|| {
        let states: Vec<_> = copies.iter().map(|copy| copy.replica.disk.as_str()).collect();
        let what = format!("{name} has no complete copy: {}", states.join(", "));
        (None, what, format!("find the copy with the latest data: drbdadm status {name}"))
    })
}

fn filesystem_obstacle(planner: &Planner<'_>, volume: &Volume, copies: &[NodeCopy]) -> Option<Obstacle> {
    let (name, wanted) = (&volume.name, volume.filesystem.word());
    let is_new = !copies.iter().any(NodeCopy::has_data);
    copies.iter().find_map(|copy| {
        let (found, disk, path) = (copy.filesystem()?, &copy.disk, &copy.disk.path);
        let other_has_data = copies
            .iter()
            .any(|other| other.node_index != copy.node_index && (other.has_data() || other.filesystem().is_some()));
        let room = disk.size.saturating_sub(grow::metadata_size(disk.size));
        let (what, fix) = if is_new && !disk.is_imported {
            let import = Erasure::of(&planner.spec.nodes[copy.node_index].name, disk);
            let fix = format!("to keep its data: --import {import}; else: drbdadm down {name}; wipefs --all {path}");
            (format!("{name} has {found}, but its copies were never synchronized"), fix)
        } else if found != wanted {
            (format!("{name} has {found}, not {wanted}"), format!("in the cluster file: filesystem = \"{found}\""))
        } else if disk.is_imported && !copy.has_data() && other_has_data {
            (
                format!("{path} cannot be imported: another copy of {name} has data"),
                "import it into a new volume".to_owned(),
            )
        } else if !disk.has_metadata() && !(1..=room).contains(&disk.filled) {
            let shrink = if found == "ext4" {
                format!(", or: e2fsck -f {path}; resize2fs {path} {}M", room >> 20)
            } else {
                String::new()
            };
            let fix = format!("enlarge the disk by {} MiB{shrink}", (grow::metadata_size(disk.size) >> 20) + 2);
            (format!("{found} on {path} leaves no room for DRBD's metadata"), fix)
        } else {
            return None;
        };
        Some((Some(copy.node_index), what, fix))
    })
}
