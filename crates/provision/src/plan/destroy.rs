//! Removes what hatui made. Data stays, unless its volume is named.

use super::files::marker_path;
use super::{Level, Phase, Planner, cluster, identity, machines, qdevice, restart, sbd};
use crate::inventory::{MachineInventory, NodeRecord, RECORD, RecordedDisk};
use crate::wire::Argv;
use crate::{Disk, ExpectedDisk, Input, Job, MachineId, Module, ModuleSource, Probe, os};

/// The steps that remove a cluster. `delete`: the volumes whose data is deleted too.
pub(super) fn steps(planner: &mut Planner<'_>, delete: &[String]) {
    let spec = planner.spec;
    planner.begin(if spec.machines.is_some() { Phase::Machines } else { Phase::System });
    if spec.is_adopted {
        planner.check(
            Level::Refused,
            None,
            "an adopted cluster is never destroyed",
            "remove it with the tools that made it",
        );
        return;
    }
    let volumes: Vec<_> = spec.volume_names().collect();
    if let Some(name) = delete.iter().find(|name| !volumes.contains(&name.as_str())) {
        planner.check(Level::Refused, None, format!("no volume {name}"), format!("use {}", volumes.join(" or ")));
    }
    if !machines::check_hosts_readable(planner) || !identity::check(planner) {
        return;
    }
    let mut own: Vec<_> = spec
        .node_indexes()
        .filter_map(|index| Some((MachineId::Node(index), checked_record(planner, index)?)))
        .collect();
    own.extend(
        (0..spec.leaving.len())
            .filter_map(|index| Some((MachineId::Leaving(index), super::remove::own_machine(planner, index)?.1))),
    );
    if planner.is_refused() {
        return;
    }
    keep_in_sync(planner, delete);
    stop(planner, &own.iter().map(|(place, _)| *place).collect::<Vec<_>>());
    if spec.corosync.qdevice.is_some() && !own.is_empty() {
        let what = "corosync-qnetd stays, because other clusters may use it";
        planner.check(
            Level::Note,
            Some("qnetd"),
            what,
            format!("to remove it: {}", os::purge_hint(&[os::QNETD_PACKAGE])),
        );
    }
    for disk in spec.sbd.iter().flat_map(|sbd| &sbd.devices).filter(|_| !own.is_empty()) {
        planner.check(Level::Note, None, format!("the SBD header stays on {disk}"), sbd::clear_header_hint(disk));
    }
    if spec.machines.is_some() {
        machines::remove_all(planner, delete);
        return;
    }
    for place in spec.machine_ids() {
        let Some(machine) = planner.inventory.machine(place) else { continue };
        if let Some((_, record)) = own.iter().find(|(own, _)| *own == place) {
            clean(planner, place, machine, record, delete);
        } else if !delete.is_empty() && machine.report.disks.iter().any(Disk::has_metadata) {
            let what = format!("no data deleted: the record of which disk has {} is gone", delete.join(", "));
            let fix = "find the disk with `lsblk --fs`, then: wipefs --all DISK";
            planner.check(Level::Warning, Some(place.name(spec)), what, fix);
        }
    }
}

/// What hatui made on a node; `None`: nothing. A cluster of someone else is refused.
fn checked_record<'a>(planner: &mut Planner<'a>, node_index: usize) -> Option<&'a NodeRecord> {
    let (spec, facts) = (planner.spec, planner.facts);
    let node = Some(spec.nodes[node_index].name.as_str());
    let machine = match &facts.nodes[node_index] {
        Probe::Read(_) => planner.inventory.node(node_index)?,
        Probe::Absent | Probe::Unread(_) if spec.machines.is_some() => {
            machines::check_silent(planner, node_index);
            return None;
        }
        Probe::Absent => {
            planner.check(Level::Unread, node, "off", "turn it on");
            return None;
        }
        Probe::Unread(why) => {
            planner.check(Level::Unread, node, why.as_str(), "repair the connection, then try again");
            return None;
        }
    };
    let record = machine.record.as_ref();
    match record {
        Some(record) if record.cluster != spec.name => {
            let what = format!("belongs to the cluster {}, not to {}", record.cluster, spec.name);
            planner.check(Level::Refused, node, what, "use the file of that cluster");
        }
        None if machine.is_foreign() => {
            let what = "hatui did not make the cluster that is configured here";
            planner.check(Level::Refused, node, what, "remove it with the tools that made it");
        }
        _ => {}
    }
    record
}

/// Keeps the remaining data identical on all disks, or reports the newest copy.
fn keep_in_sync(planner: &mut Planner<'_>, delete: &[String]) {
    let spec = planner.spec;
    // With a node offline, the stop may never finish. The cluster must be removed all the same.
    let are_all_online = planner.machines.iter().all(|machine| machine.online.len() >= spec.nodes.len());
    let can_stop = are_all_online && !planner.cib().has_unmanaged();
    for volume in spec.volumes.iter().filter(|volume| !delete.contains(&volume.name)) {
        let (name, is_old) =
            (&volume.name, |index: &usize| !planner.machines[*index].replica(&volume.name).is_current());
        if let Some(active) = planner.active_node(name).filter(|_| !can_stop || volume.nodes.iter().any(is_old)) {
            let what = format!("newest data of {name} here: the other copies may be older");
            planner.check(Level::Warning, Some(&spec.nodes[active].name), what, "");
        }
    }
    if can_stop && !planner.running_volumes().is_empty() && !planner.cib().stop_marks().stops_all {
        restart::stop_resources(planner);
    }
}

/// Stops Pacemaker on these machines, and with it their resources, then Corosync. Neither starts at boot any more.
pub(super) fn stop(planner: &mut Planner<'_>, machine_ids: &[MachineId]) {
    // The qdevice would start Corosync at boot. SBD stops only with Corosync.
    for (unit, seconds) in [("pacemaker", 30), ("corosync-qdevice", 1), ("corosync", 2), ("sbd", 1)] {
        planner.barrier();
        for place in machine_ids {
            let state = planner.facts.machine(*place).map_or_default(|machine| machine.unit(unit));
            if state.enabled || state.active {
                let argv = Argv::new("systemctl").arg("disable").args((unit != "sbd").then_some("--now")).arg(unit);
                planner.step(*place, format!("stop and disable {unit}"), Job::Run(argv, Input::Empty), seconds);
            }
        }
    }
    planner.barrier();
}

/// Stops a volume on a node, and deletes its data if that is wanted.
fn clean_volume(
    planner: &mut Planner<'_>,
    place: MachineId,
    found: &MachineInventory<'_>,
    recorded: &RecordedDisk,
    is_deleting: bool,
) {
    let machine = found.report;
    let (node, volume) = (Some(place.name(planner.spec)), &recorded.volume);
    if machine.replica(volume).is_up() {
        planner.step(place, format!("stop {volume}"), Job::run("drbdadm", &["down", volume]), 1);
    }
    let Some(disk) = found.disk_with_copy(volume, machine) else {
        if is_deleting && machine.disk(&recorded.path).is_none_or(Disk::has_metadata) {
            let what = format!("cannot tell which disk has the data of {volume}: its resource file is gone");
            planner.check(
                Level::Refused,
                node,
                what,
                "leave out --delete-data, then erase the disk: wipefs --all DISK",
            );
        }
        return;
    };
    let found = disk.signatures.join(", ");
    if is_deleting {
        let job = Job::Erase(ExpectedDisk::of(disk), Argv::new("wipefs").args(["--all", disk.lasting_name()]));
        planner.step(place, format!("delete the data on {} ({found})", disk.path), job, 1);
    } else {
        let fix = if let MachineId::Node(_) = place {
            format!("to delete it: --delete-data {volume}")
        } else {
            String::new()
        };
        planner.check(Level::Note, node, format!("the data of {volume} stays on {} ({found})", disk.path), fix);
    }
}

/// Removes DRBD, files and packages from a node; the record is the last. `delete`: the volumes whose data is deleted too.
pub(super) fn clean(
    planner: &mut Planner<'_>,
    place: MachineId,
    found: &MachineInventory<'_>,
    record: &NodeRecord,
    delete: &[String],
) {
    let (spec, machine) = (planner.spec, found.report);
    let node = Some(place.name(spec));
    for disk in &record.disks {
        clean_volume(planner, place, found, disk, delete.contains(&disk.volume));
    }
    if record.packages.iter().any(|name| name == "corosync-qdevice") {
        planner.step(place, "delete the certificates for the qdevice", qdevice::delete_certificates(), 1);
    }
    if let Some(Module { version, source: ModuleSource::Git(..) | ModuleSource::Tarball(..), .. }) = &spec.module {
        let fix = format!("to remove it: dkms remove drbd/{version} --all; rm -r /usr/src/drbd-{version}");
        planner.check(Level::Note, node, format!("DRBD {version} stays installed"), fix);
    }
    let written = machine.files.iter().filter(|(path, file)| file.written.is_some() && *path != RECORD);
    // Other names are in this file, too.
    let (hosts, written): (Vec<_>, Vec<_>) = written.partition(|(path, _)| *path == "/etc/hosts");
    if !hosts.is_empty() {
        planner.check(Level::Note, node, "/etc/hosts keeps the names of the nodes", "");
    }
    for (path, _) in written.iter().filter(|(_, file)| file.written.as_ref() != Some(&file.sum)) {
        let what = format!("{path} was changed after hatui wrote it, and will be removed");
        planner.check(Level::Warning, node, what, "copy it first if you need it");
    }
    if !written.is_empty() {
        let paths = written.into_iter().map(|(path, _)| path.clone()).collect();
        planner.step(place, "remove the files that hatui wrote", Job::Remove(paths), 1);
    }
    // This plan may have written the marker after the node was read.
    if let MachineId::Node(index) = place
        && !machine.files.contains_key(&marker_path(restart::MARKER))
    {
        planner.clear_marker(index, restart::MARKER);
    }
    if machine.packages.contains_key("pacemaker") {
        // Purging the package leaves the CIB, and the next cluster would start with it.
        planner.step(place, "remove the configuration of Pacemaker", cluster::delete_cib(), 1);
    }
    let packages = record.packages.iter().map(String::as_str);
    let (shared, packages): (Vec<&str>, Vec<&str>) = packages.partition(|name| !os::is_cluster_package(name));
    if !shared.is_empty() {
        let what = format!("left installed, because other programs may need that: {}", shared.join(", "));
        planner.check(Level::Note, node, what, format!("to remove that: {}", os::purge_hint(&shared)));
    }
    if !packages.is_empty() {
        planner.step(place, format!("purge {}", packages.join(", ")), Job::Run(os::purge(&packages), Input::Empty), 20);
    }
    planner.step(place, "remove the record of this cluster", Job::Remove(vec![RECORD.to_owned()]), 1);
}
