//! Removes what hatui made. Data stays, unless its volume is named.

use super::disks::{choose, has_metadata, lasting_name};
use super::record::{RECORD, Record};
use super::{Level, Phase, Plan, Planner, cluster, machines};
use crate::provision::adopt::is_foreign;
use crate::provision::{Blank, Facts, Input, Job, Place, Seen, Spec};
use crate::wire::Argv;

/// Tools that other programs need too, such as a database. Purging them would purge those programs.
const SHARED: [&str; 3] = ["psmisc", "xfsprogs", "ipmitool"];

/// The steps that remove a cluster. `delete`: the volumes whose data is deleted too. Nothing is left to do when they ended.
pub fn destroy(spec: &Spec, facts: &Facts, delete: &[String]) -> Plan {
    let mut planner = Planner::new(spec, facts);
    planner.phase = if spec.machines.is_some() { Phase::Machines } else { Phase::System };
    let volume = &spec.volume.name;
    if let Some(name) = delete.iter().find(|name| *name != volume) {
        planner.check(Level::Refused, None, format!("no volume {name}"), format!("the volume is {volume}"));
    }
    let records = [0, 1].map(|at| record(&mut planner, at));
    if planner.plan.is_refused() {
        return planner.done();
    }
    let stopped = stop(&mut planner, &records);
    if spec.machines.is_some() {
        append(&mut planner, machines::removal(spec, facts, delete), &stopped);
        return planner.done();
    }
    for (at, record) in records.iter().enumerate() {
        if let Some(record) = record {
            clean(&mut planner, at, record, !delete.is_empty());
        } else if !delete.is_empty() && planner.machines[at].disks.iter().any(has_metadata) {
            let what = format!("no data deleted: the record of which disk has {volume} is gone");
            let fix = "find the disk with `lsblk --fs`, then: wipefs --all DISK";
            planner.check(Level::Warning, Some(&spec.nodes[at].name), what, fix);
        }
    }
    planner.done()
}

/// What hatui made on a node; `None`: nothing. A cluster of someone else is refused.
fn record(planner: &mut Planner<'_>, at: usize) -> Option<Record> {
    let (spec, facts) = (planner.spec, planner.facts);
    let node = Some(spec.nodes[at].name.as_str());
    let machine = match &facts.nodes[at] {
        Seen::Read(machine) => machine,
        Seen::Absent if spec.machines.is_some() => return None,
        Seen::Absent => {
            planner.check(Level::Unread, node, "off", "turn it on");
            return None;
        }
        Seen::Unread(why) => {
            let off =
                spec.machines.as_ref().map(|_| format!("; or turn it off: virsh destroy {}", spec.nodes[at].name));
            let fix = format!("repair the connection, then try again{}", off.unwrap_or_default());
            planner.check(Level::Unread, node, why.as_str(), fix);
            return None;
        }
    };
    let record = Record::of(machine);
    match &record {
        Some(record) if record.cluster != spec.name => {
            let what = format!("belongs to the cluster {}, not to {}", record.cluster, spec.name);
            planner.check(Level::Refused, node, what, "use the file of that cluster");
        }
        None if is_foreign(machine) => {
            let what = "hatui did not make the cluster that is configured here";
            planner.check(Level::Refused, node, what, "remove it with the tools that made it");
        }
        _ => {}
    }
    record
}

/// Stops Pacemaker on all nodes, and with it all resources, then Corosync. Returns the last steps.
fn stop(planner: &mut Planner<'_>, records: &[Option<Record>; 2]) -> Vec<usize> {
    let mut before = Vec::new();
    for (unit, seconds) in [("pacemaker", 30), ("corosync", 2)] {
        let mut stopped = Vec::new();
        for at in [0, 1].into_iter().filter(|at| records[*at].is_some()) {
            let state = planner.machines[at].units.get(&format!("{unit}.service")).copied().unwrap_or_default();
            if state.enabled || state.active {
                let job = Job::Run(Argv::new("systemctl").args(["disable", "--now", unit]), Input::Empty);
                let step = planner.step(Place::Node(at), format!("stop and disable {unit}"), job, seconds);
                planner.after(step, &before);
                stopped.push(step);
            }
        }
        if !stopped.is_empty() {
            before = stopped;
        }
    }
    before
}

/// Adds the steps of another plan after these.
fn append(planner: &mut Planner<'_>, other: Plan, before: &[usize]) {
    let first = planner.plan.steps.len();
    planner.plan.checks.extend(other.checks);
    for mut step in other.steps {
        step.phase = planner.phase;
        step.after.iter_mut().for_each(|index| *index += first);
        if step.after.is_empty() {
            step.after.extend(before);
        }
        planner.plan.steps.push(step);
    }
}

/// Removes DRBD, files and packages from a node; the record is the last.
fn clean(planner: &mut Planner<'_>, at: usize, record: &Record, is_deleting: bool) {
    let (spec, place, machine) = (planner.spec, Place::Node(at), planner.machines[at].clone());
    let (node, volume) = (Some(spec.nodes[at].name.as_str()), &spec.volume.name);
    let run = |argv| Job::Run(argv, Input::Empty);
    if machine.drbd.replicas.get(volume).is_some_and(|replica| !replica.disk.is_empty()) {
        planner.step(place, format!("stop {volume}"), run(Argv::new("drbdadm").args(["down", volume])), 1);
    }
    let chosen = choose(spec, at, &machine);
    if let Err((what, _)) = &chosen
        && is_deleting
        && machine.disks.iter().any(has_metadata)
    {
        let what = format!("cannot tell which disk has the data: {what}");
        planner.check(Level::Refused, node, what, "leave out --delete-data, then erase the disk: wipefs --all DISK");
    }
    if let Ok(disk) = chosen
        && !disk.signatures.is_empty()
    {
        let found = disk.signatures.join(", ");
        if is_deleting {
            let (path, serial) = (lasting_name(disk).to_owned(), disk.serial.clone());
            let argv = Argv::new("wipefs").args(["--all", &path]);
            let blank = Blank { path, size: disk.size, serial, signatures: disk.signatures.clone() };
            planner.step(place, format!("delete the data on {} ({found})", disk.path), Job::Erase(blank, argv), 1);
        } else {
            let what = format!("the data of {volume} stays on {} ({found})", disk.path);
            planner.check(Level::Note, node, what, format!("to delete it: --delete-data {volume}"));
        }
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
    if machine.packages.contains_key("pacemaker") {
        // Purging the package leaves it, and the next cluster would start with it.
        planner.step(place, "remove the configuration of Pacemaker", cluster::delete_cib(), 1);
    }
    let packages = record.packages.iter().map(String::as_str);
    let (shared, packages): (Vec<&str>, Vec<&str>) = packages.partition(|name| SHARED.contains(name));
    if !shared.is_empty() {
        let what = format!("left installed, because other programs may need that: {}", shared.join(", "));
        planner.check(Level::Note, node, what, format!("to remove that: apt-get purge {}", shared.join(" ")));
    }
    if !packages.is_empty() {
        let options =
            ["DEBIAN_FRONTEND=noninteractive", "apt-get", "-q", "-y", "-o", "DPkg::Lock::Timeout=300", "purge"];
        let argv = Argv::new("env").args(options).args(packages.iter().copied());
        planner.step(place, format!("purge {}", packages.join(", ")), run(argv), 20);
    }
    planner.step(place, "remove the record of this cluster", Job::Remove(vec![RECORD.to_owned()]), 1);
}
