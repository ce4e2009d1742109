//! The units of a service: only Pacemaker starts them, each does real work, and its data is on the volume.

use std::collections::BTreeSet;
use std::path::Path;

use super::data;
use crate::kinds::settings::NeededSetting;
use crate::kinds::{self, Kind};
use crate::model::tools::chain::known_data_directory;
use crate::model::units::joined;
use crate::plan::{Level, Planner, cib};
use crate::spec::{Volume, is_system_unit};
use crate::wire::Argv;
use crate::{Input, Job, Machine, MachineId};

/// The fix for a unit of PostgreSQL.
const USE_KIND: &str = "in place of the unit: kind = \"postgresql\"";

/// Leaves the units of a service on a node to Pacemaker.
pub(super) fn prepare(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, change: &cib::CibDiff) {
    for name in volume.service.all_units() {
        if !planner.machines[node_index].units.contains_key(name) {
            check_missing(planner, volume, node_index, name);
        }
        let is_new = !is_managed(planner, volume, node_index, name, change);
        disable(planner, volume, node_index, name, is_new);
    }
}

/// Stops the units that a ready service replaces. Pacemaker has given them up before.
pub(super) fn displace(planner: &mut Planner<'_>, volume: &Volume, change: &cib::CibDiff, is_new: bool) {
    let units = volume.service.ready().map_or_default(|kind| kind.displaced_units(planner.cluster_os()));
    for &index in &volume.nodes {
        for name in &units {
            is_managed(planner, volume, index, name, change);
            disable(planner, volume, index, name, is_new);
        }
    }
}

/// Whether a unit is in this service in Pacemaker. One that is elsewhere there is refused.
fn is_managed(
    planner: &mut Planner<'_>,
    volume: &Volume,
    node_index: usize,
    unit: &str,
    change: &cib::CibDiff,
) -> bool {
    let Some(resource) = planner.cib().resource_of_unit(unit) else { return false };
    let is_own = change.is_about(resource.id());
    if !is_own {
        let what = format!("{unit} is in Pacemaker already, outside the service on {}", volume.name);
        planner.refuse(node_index, what, "remove it there first");
    }
    is_own
}

/// Keeps a unit from starting at boot. `is_new`: it must not run before Pacemaker starts it either.
fn disable(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, name: &str, is_new: bool) {
    let (unit, node) = (planner.machines[node_index].unit(name), Some(planner.spec.nodes[node_index].name.as_str()));
    // Pacemaker would find it on two nodes, and restart the service.
    let is_outside = |machine: &Machine| machine.online.is_empty() && !machine.replica(&volume.name).is_primary();
    let is_new = is_new || planner.facts.nodes[node_index].read().is_some_and(is_outside);
    if unit.active && is_new {
        planner.check(
            Level::Downtime,
            node,
            format!("{name} runs, and is down until Pacemaker starts it on the volume"),
            "",
        );
    }
    let instance = name.strip_prefix("postgresql@").map(|instance| instance.trim_end_matches(".service"));
    let is_generated = planner.machines[node_index].generated_units.contains(name) && instance.is_none();
    if is_generated {
        let what = format!("{name} starts at boot, outside Pacemaker: a generator enables it");
        planner.check(Level::Warning, node, what, format!("turn that off in the configuration of {name}"));
    }
    let is_due = (unit.enabled && !is_generated) || (unit.active && is_new);
    // Someone has enabled a unit of the system again to keep the node reachable.
    if is_due && !is_system_unit(name) {
        let now = is_new.then_some("--now");
        let job = match instance {
            Some(instance) => {
                kinds::job(None, &["release-postgresql", instance].into_iter().chain(now).collect::<Vec<_>>())
            }
            None => Job::Run(Argv::new("systemctl").arg("disable").args(now).arg(name), Input::Empty),
        };
        planner.step(MachineId::Node(node_index), format!("disable {name}: Pacemaker starts it"), job, 2);
    }
}

/// Reports a unit that does not exist, unless a package is still to be installed.
fn check_missing(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, unit: &str) {
    let spec = planner.spec;
    if !planner.due_packages(volume, node_index).is_empty() || volume.service.ready().map(Kind::unit) == Some(unit) {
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

/// Reports the units that would give a false safety.
pub(super) fn check(planner: &mut Planner<'_>, volume: &Volume) {
    for unit in &volume.service.units {
        if !check_umbrella(planner, volume, unit) {
            check_data(planner, volume, unit);
            check_setting(planner, volume, unit);
        }
    }
    for path in &volume.service.data {
        let found = volume.nodes.iter().filter_map(|index| planner.machines[*index].directories.get(path));
        if found.filter_map(|found| found.settings.as_ref()).collect::<BTreeSet<_>>().len() > 1 {
            let what = format!("/etc/{} differs between the nodes", path.rsplit('/').next().unwrap_or_default());
            planner.check(Level::Warning, None, what, "copy it from the node with the right settings to the others");
        }
    }
}

/// No unit is added with a flaw. A refusal does not help one that runs already.
pub(super) fn level_of_flaw(planner: &Planner<'_>, unit: &str) -> Level {
    if planner.cib().resource_of_unit(unit).is_some() { Level::Warning } else { Level::Refused }
}

/// Reports a unit that only starts other units. Returns whether it is one.
fn check_umbrella(planner: &mut Planner<'_>, volume: &Volume, unit: &str) -> bool {
    let parts = volume.nodes.iter().find_map(|index| planner.machines[*index].umbrellas.get(unit));
    let fix = match parts {
        _ if unit == "postgresql.service" && planner.cluster_os().installs() => USE_KIND.to_owned(),
        Some(parts) => format!("in its place, name the unit that does the work: {}", joined(parts, ", ")),
        None => return false,
    };
    planner.check(
        level_of_flaw(planner, unit),
        None,
        format!("{unit} is an umbrella: it only starts other units, and Pacemaker cannot watch it"),
        fix,
    );
    true
}

/// Reports a known program that needs more than its directory.
fn check_setting(planner: &mut Planner<'_>, volume: &Volume, unit: &str) {
    let Some(NeededSetting { file, loss, fix, .. }) = NeededSetting::of(unit) else { return };
    let has_it = |index: &usize| planner.machines[*index].needed_settings.iter().any(|found| found == file);
    if !volume.nodes.iter().all(has_it) {
        let is_installed =
            |index: &usize| planner.facts.nodes[*index].read().is_some_and(|own| own.units.contains_key(unit));
        let first = if volume.nodes.iter().all(is_installed) {
            ""
        } else {
            "first apply with its package, but without the unit; "
        };
        planner.check(level_of_flaw(planner, unit), None, format!("{unit} {loss}"), format!("{first}{fix}, in {file}"));
    }
}

/// Reports a known program whose usual directory is not on the volume.
fn check_data(planner: &mut Planner<'_>, volume: &Volume, unit: &str) {
    let Some(path) = known_data_directory(unit) else { return };
    let active = data::mounted_on(planner, volume).filter(|_| planner.cib().resource_of_unit(unit).is_some());
    let found = planner.machines[active.unwrap_or(volume.nodes[0])].directories.get(&path);
    let real = Path::new(found.map_or(&path, |found| &found.real_path));
    let mounts = planner.spec.volumes.iter().map(|volume| &volume.mount);
    let is_replicated = mounts.chain(&volume.service.data).any(|directory| real.starts_with(directory));
    // A running server that has no file open there is configured to use another directory.
    if is_replicated || (active.is_some() && !found.is_some_and(|found| found.is_open)) {
        return;
    }
    let keeps = if active.is_some() { "keeps" } else { "by default keeps" };
    let what =
        format!("{unit} {keeps} its data in {path}, not on {}: after a failover that data is missing", volume.name);
    let fix = if unit.starts_with("postgresql@") {
        USE_KIND.to_owned()
    } else {
        format!("under [[service]]: data = [\"{path}\"]")
    };
    planner.check(level_of_flaw(planner, unit), None, what, fix);
}
