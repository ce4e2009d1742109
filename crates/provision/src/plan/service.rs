//! The resources of the service in Pacemaker: the replicated volume, and a group with its file system, address and units.

pub(crate) mod card;
mod data;
pub(super) mod files;
pub(super) mod mount_point;
mod ready;
pub(super) mod resources;
mod source;
mod units;
mod users;

use std::collections::{BTreeMap, BTreeSet};

use data::DataPlan;
pub(super) use resources::further_seconds;
use resources::{configuration, mount_configuration};

use super::downtime::DowntimeCause;
use super::{Level, Planner, cib, fencing, machines, resource_file, restart};
use crate::facts::PathContent;
use crate::model::tools::cib::CibElement;
use crate::spec::Volume;
use crate::{Job, MachineId, Probe};

/// The name of the part of the CIB for a volume.
pub(super) fn cib_part_name(volume: &str) -> String {
    format!("service-{volume}")
}

/// What a node needs before the packages of its services are installed.
pub(super) fn before_installation(planner: &mut Planner<'_>, node_index: usize) {
    mount_point::before_installation(planner, node_index);
    for volume in planner.spec.volumes_on(node_index) {
        users::create(planner, volume, node_index);
        if !planner.due_packages(volume, node_index).is_empty() {
            let is_new = data::before_installation(planner, volume, node_index);
            files::before_installation(planner, volume, node_index, is_new);
        }
    }
}

/// Whether a service has directories that are still to be put on its volume.
pub(super) fn needs_data(planner: &Planner<'_>, volume: &Volume) -> bool {
    !data::pending(planner, volume).is_empty()
}

/// Lets Pacemaker mount the volumes whose services need data, so that the next reading shows what they have.
pub(super) fn mount_for_data(planner: &mut Planner<'_>) {
    for volume in &planner.spec.volumes {
        let name = &volume.name;
        if !needs_data(planner, volume) || data::mounted_on(planner, volume).is_some() {
            continue;
        }
        planner.barrier();
        if !planner.manages(name) {
            let change = cib::CibDiff::of(planner, &cib_part_name(name), mount_configuration(planner, volume));
            for &index in &volume.nodes {
                create_mount_point(planner, volume, index);
            }
            planner.barrier();
            change.add(planner, &format!("the mount of {name}"));
        }
        cib::wait(planner, &format!("{name} is mounted"), 30);
    }
}

pub(super) fn steps(planner: &mut Planner<'_>, volumes: &[&Volume]) {
    for volume in volumes {
        // A failover test takes a service of an earlier release as it is.
        if ready::check_system(planner, volume)
            && check_name(planner, volume)
            && (!ready::check_risk(planner, volume) || planner.adds_precautions())
        {
            volume_steps(planner, volume);
        }
    }
}

fn volume_steps(planner: &mut Planner<'_>, volume: &Volume) {
    let name = &volume.name;
    let change = cib::CibDiff::of(planner, &cib_part_name(name), configuration(planner, volume));
    for &index in &volume.nodes {
        prepare(planner, volume, index, &change);
    }
    check_ids(planner, volume, &change);
    check_fail_counts(planner, volume);
    resource_file::check_device(planner, volume);
    units::check(planner, volume);
    files::check_clients(planner, volume);
    ready::check(planner, volume, &change);
    announce_stops(planner, volume, &change);
    let data = DataPlan::of(planner, volume);
    let runs = planner.active_node(name).is_some();

    // A service that has its data is stopped only when all that it needs afterwards is there.
    let steps = planner.plan().steps.len();
    if !data.is_due() {
        files::write(planner, volume, false);
    }
    if change.is_due() {
        decide_on_test(planner, volume);
        planner.barrier();
        // An old unit can use the port of a new one.
        change.delete(planner, true);
    }
    if volume.service.kind.is_some() || !volume.service.data.is_empty() {
        planner.barrier();
        units::displace(planner, volume, &change, data.is_kind_new());
        data.steps(planner, volume);
    }
    if data.is_due() {
        files::write(planner, volume, data.is_kind_new());
    }
    if data.is_due() || planner.plan().steps.len() > steps {
        planner.barrier();
    }

    if change.is_due() {
        // Before its data, hatui has configured only the mount of a new service.
        if runs && !change.is_recorded(planner) && !data.is_due() && !data::is_in_use(planner, volume) {
            let what = format!("no record of what hatui configured for {name}: resources that the file has lost stay");
            planner.check(Level::Warning, None, what, "apply the unchanged file first");
        }
        change.add(planner, &format!("the service on {name}"));
        // The wait also ends after a failed start. The check at the end of `apply` reports that.
        cib::wait(planner, &format!("Pacemaker has processed the service on {name}"), 30);
    } else if !runs && planner.leader().is_some() {
        let what = format!("the service does not run: {name} is Primary on no node");
        planner.check(Level::Warning, None, what, "hatui status");
    }
    change.record(planner);
    files::reload(planner, volume, if data.is_due() { Some(data.node) } else { data::mounted_on(planner, volume) });
    data::finish(planner, volume);
    mount_point::finish(planner, volume);
}

/// Refuses another name for a service that exists. Returns whether the name fits.
fn check_name(planner: &mut Planner<'_>, volume: &Volume) -> bool {
    let group = planner.cib().group_of(&volume.name).map(CibElement::id);
    let Some(present) = group.filter(|id| *id != volume.group_id()) else { return true };
    let what = format!("the service on {} is {present} in the cluster, and hatui renames no service", volume.name);
    planner.check(Level::Refused, None, what, format!("under [[service]]: name = \"{present}\""));
    false
}

/// Names the resources that a change stops.
fn announce_stops(planner: &mut Planner<'_>, volume: &Volume, change: &cib::CibDiff) {
    let name = &volume.name;
    let stops: Vec<_> = change.stops.iter().filter(|id| **id != card::id(name)).map(String::as_str).collect();
    // After a restart of the cluster the service runs again, and is then stopped a second time.
    let ran = planner.facts.nodes.iter().filter_map(Probe::read).any(|machine| machine.replica(name).is_primary());
    if (ran || restart::was_interrupted(planner)) && !stops.is_empty() {
        restart::require_managed(planner);
        let copies_data = needs_data(planner, volume);
        let time = if copies_data { "until its data is on the volume" } else { "for about 30 s" };
        let what = format!("{name} down {time}: the change stops {}", stops.join(", "));
        planner.announce(
            DowntimeCause::ServiceChange { copies_data },
            &[stops.as_slice(), &[name.as_str()]].concat(),
            what,
        );
    }
}

/// A failover test follows only on machines that this run makes.
fn decide_on_test(planner: &mut Planner<'_>, volume: &Volume) {
    let (spec, facts) = (planner.spec, planner.facts);
    let exists = |node| machines::is_made(spec, facts, node) || machines::has_data(spec, facts, node);
    if spec.machines.is_some() && !spec.nodes.iter().any(exists) {
        planner.mark_as_new();
    } else if spec.volumes.iter().all(|volume| !planner.manages(&volume.name)) && volume.name == spec.volumes[0].name {
        let what = "failover test skipped, because it would power off machines that this run did not create";
        planner.check(Level::Note, None, what, "afterwards: hatui provision test");
    }
}

/// Refuses a new service whose ids another resource has. Merging by id would change that one.
fn check_ids(planner: &mut Planner<'_>, volume: &Volume, change: &cib::CibDiff) {
    let name = &volume.name;
    let owners = planner.id_owners.get_or_init(|| id_owners(planner));
    let mut taken: BTreeSet<String> = fencing::ids(planner).into_iter().collect();
    let is_new = !planner.manages(name);
    let is_foreign =
        |id: &str| owners.get(id).is_some_and(|owner| owner != name) || (is_new && planner.cib().find(id).is_some());
    if let Some(id) = cib::ids(change.wanted()).into_iter().find(|id| is_foreign(id) || !taken.insert(id.clone())) {
        let what = format!("the service on {name} needs the id {id} in the CIB, which something else has");
        planner.check(Level::Refused, None, what, "choose another name for the volume, or for its service");
    }
}

fn id_owners(planner: &Planner<'_>) -> BTreeMap<String, String> {
    let mut owners = BTreeMap::new();
    for volume in &planner.spec.volumes {
        for id in cib::ids(&configuration(planner, volume)) {
            owners.entry(id).or_insert_with(|| volume.name.clone());
        }
    }
    owners
}

/// Announces the move of a service that has failed more often than its new `migration-threshold` allows.
fn check_fail_counts(planner: &mut Planner<'_>, volume: &Volume) {
    let id = volume.group_id();
    let (Some(group), Some(active)) = (planner.cib().find(&id), planner.active_node(&volume.name)) else { return };
    let is_new = |threshold: &u32| *threshold > 0 && group.meta("migration-threshold") != Some(&threshold.to_string());
    let Some(threshold) = cib::migration_threshold(planner, &id).filter(is_new) else { return };
    let node = &planner.spec.nodes[active].name;
    let mut counts = planner.machines[active].fail_counts.iter().filter(|failures| failures.node == *node);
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
    let mount = &volume.mount;
    if planner.machines[node_index].fstab_line(mount).is_some() {
        planner.refuse(
            node_index,
            format!("{mount} is in /etc/fstab, but Pacemaker mounts it"),
            "remove the line from /etc/fstab",
        );
    }
    mount_point::check(planner, volume, node_index);
    units::prepare(planner, volume, node_index, change);
    let is_created = needs_data(planner, volume) && !planner.manages(&volume.name);
    if !is_created && (change.is_due() || !planner.machines[node_index].files.contains_key(change.path())) {
        create_mount_point(planner, volume, node_index);
    }
}

fn create_mount_point(planner: &mut Planner<'_>, volume: &Volume, node_index: usize) {
    let (mount, place) = (&volume.mount, MachineId::Node(node_index));
    let exists =
        matches!(planner.machines[node_index].paths.get(mount), Some(content) if *content != PathContent::Missing);
    // With data, the step can have run a phase earlier.
    if !exists || !needs_data(planner, volume) {
        planner.step(place, format!("create the mount point {mount}"), Job::run("mkdir", &["-p", mount]), 1);
    }
}
