//! The resources of the service in Pacemaker: the replicated volume, and a group with its file system, address and units.

pub(in crate::provision) mod card;
pub(super) mod mount_point;
mod resources;

use std::collections::BTreeSet;

use resources::{configuration, unit_id};

use super::{Level, Planner, cib, fencing, machines, restart};
use crate::provision::spec::{Volume, is_system_unit};
use crate::provision::{Input, Job, Machine, MachineId, Probe};
use crate::wire::Argv;

/// The name of the part of the CIB for a volume.
pub(super) fn cib_part_name(volume: &str) -> String {
    format!("service-{volume}")
}

pub(super) fn steps(planner: &mut Planner<'_>, volumes: &[&Volume]) {
    for volume in volumes {
        let name = &volume.name;
        let change = cib::CibDiff::of(planner, &cib_part_name(name), configuration(planner, volume));
        for &index in &volume.nodes {
            prepare(planner, volume, index, &change);
        }
        check_ids(planner, volume, &change);
        check_fail_counts(planner, volume);
        let stops: Vec<_> = change.stops.iter().filter(|id| **id != card::id(name)).map(String::as_str).collect();
        let runs = planner.active_node(name).is_some();
        // After a restart of the cluster the service runs again, and is then stopped a second time.
        let ran = planner.facts.nodes.iter().filter_map(Probe::read).any(|machine| machine.replica(name).is_primary());
        if (ran || restart::was_interrupted(planner)) && !stops.is_empty() {
            restart::require_managed(planner);
            let what = format!("{name} down for about 30 s: the change stops {}", stops.join(", "));
            planner.check(Level::Downtime, None, what, "");
        }
        if change.is_due() {
            let (spec, facts) = (planner.spec, planner.facts);
            if spec.machines.is_some()
                && !spec
                    .nodes
                    .iter()
                    .any(|node| machines::is_made(spec, facts, node) || machines::has_data(spec, facts, node))
            {
                planner.mark_as_new();
            } else if spec.volumes.iter().all(|volume| !planner.manages(&volume.name))
                && volume.name == spec.volumes[0].name
            {
                let what = "no failover test follows, because it powers off machines that this run did not make";
                planner.check(Level::Note, None, what, "afterwards: hatui provision test");
            }
            planner.barrier();
            // An old unit can use the port of a new one.
            change.delete(planner, true);
            if runs && !change.is_recorded(planner) {
                let what =
                    format!("no record of what hatui configured for {name}: resources that the file has lost stay");
                planner.check(Level::Warning, None, what, "apply the unchanged file first");
            }
            change.add(planner, &format!("the service of {name}"));
            cib::wait(planner, &format!("the service of {name} runs"), 30);
        } else if !runs && planner.leader().is_some() {
            let what = format!("the service does not run: {name} is Primary on no node");
            planner.check(Level::Warning, None, what, "hatui status");
        }
        change.record(planner);
        mount_point::finish(planner, volume);
    }
}

/// Refuses a new service whose ids another resource has. Merging by id would change that one.
fn check_ids(planner: &mut Planner<'_>, volume: &Volume, change: &cib::CibDiff) {
    let (spec, name) = (planner.spec, &volume.name);
    let others = spec.volumes.iter().take_while(|other| other.name != *name);
    let mut taken: BTreeSet<String> = others.flat_map(|other| cib::ids(&configuration(planner, other))).collect();
    taken.extend(fencing::ids(planner));
    let is_foreign = |id: &str| !planner.manages(name) && planner.cib().find(id).is_some();
    if let Some(id) = cib::ids(change.wanted()).into_iter().find(|id| is_foreign(id) || !taken.insert(id.clone())) {
        let what = format!("the service of {name} needs the id {id} in the CIB, which something else has");
        planner.check(Level::Refused, None, what, "choose another name for the volume");
    }
}

/// Announces the move of a service that has failed more often than its new `migration-threshold` allows.
fn check_fail_counts(planner: &mut Planner<'_>, volume: &Volume) {
    let id = format!("{}-group", volume.name);
    let (Some(group), Some(active)) = (planner.cib().find(&id), planner.active_node(&volume.name)) else { return };
    let is_new = |threshold: &u32| *threshold > 0 && group.meta("migration-threshold") != Some(&threshold.to_string());
    let Some(threshold) = cib::migration_threshold(planner, &id).filter(is_new) else { return };
    let node = &planner.spec.nodes[active].name;
    let mut counts = planner.machines[active].details.fail_counts.iter().filter(|failures| failures.node == *node);
    if let Some(failures) =
        counts.find(|failures| failures.count >= threshold && group.find(&failures.resource).is_some())
    {
        let (resource, count) = (failures.resource.clone(), failures.count);
        let what = format!(
            "{} may move: {resource} has failed {count} times; to avoid that: crm_resource --cleanup -r {resource}",
            volume.name
        );
        planner.check(Level::Downtime, Some(node), what, "");
    }
}

/// Leaves the mount point and the units on a node to Pacemaker.
fn prepare(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, change: &cib::CibDiff) {
    let (place, mount) = (MachineId::Node(node_index), &volume.mount);
    if planner.machines[node_index].fstab_line(mount).is_some() {
        planner.refuse(
            node_index,
            format!("{mount} is in /etc/fstab, but Pacemaker mounts it"),
            "remove the line from /etc/fstab",
        );
    }
    mount_point::check(planner, volume, node_index);
    for name in &volume.service.units {
        if !planner.machines[node_index].units.contains_key(name) {
            check_missing(planner, volume, node_index, name);
        }
        let unit = planner.machines[node_index].unit(name);
        // The unit must not run before Pacemaker starts it.
        let is_new = planner.cib().find(&unit_id(volume, name)).is_none();
        if is_new && planner.cib().resource_of_unit(name).is_some() {
            planner.refuse(
                node_index,
                format!("{name} is in Pacemaker already, outside the service of {}", volume.name),
                "remove it there first",
            );
        }
        // Pacemaker would find it on two nodes, and restart the service.
        let is_outside = |machine: &Machine| machine.online.is_empty() && !machine.replica(&volume.name).is_primary();
        let is_new = is_new || planner.facts.nodes[node_index].read().is_some_and(is_outside);
        if unit.active && is_new {
            let what = format!("{name} runs, and is down until Pacemaker starts it on the volume");
            planner.check(Level::Downtime, Some(&planner.spec.nodes[node_index].name), what, "");
        }
        // Someone has enabled it again to keep the node reachable.
        if (unit.enabled || (unit.active && is_new)) && !is_system_unit(name) {
            let argv = Argv::new("systemctl").arg("disable").args(is_new.then_some("--now")).arg(name);
            planner.step(place, format!("disable {name}: Pacemaker starts it"), Job::Run(argv, Input::Empty), 2);
        }
    }
    if change.is_due() || !planner.machines[node_index].files.contains_key(change.path()) {
        planner.step(place, format!("create the mount point {mount}"), Job::run("mkdir", &["-p", mount]), 1);
    }
}

/// Reports a unit that does not exist, unless a package is still to be installed.
fn check_missing(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, unit: &str) {
    let spec = planner.spec;
    if !planner.due_packages(volume, node_index).is_empty() {
        return;
    }
    let (level, what) = if planner.facts.nodes[node_index].read().is_some() {
        (Level::Refused, format!("{unit} does not exist"))
    } else {
        (Level::Warning, format!("{unit} does not exist on a new machine, unless its image contains it"))
    };
    let package = unit.split(['.', '@']).next().unwrap_or_default();
    let os = planner.os(node_index);
    let fix = if os.installs() {
        format!("check its name; add its package to the packages of the service, for example: {package}")
    } else {
        let named: Vec<_> = volume.service.packages.iter().map(String::as_str).collect();
        os.install_commands(if named.is_empty() { core::slice::from_ref(&package) } else { &named })
    };
    planner.check(level, Some(&spec.nodes[node_index].name), what, fix);
}
