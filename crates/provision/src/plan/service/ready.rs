//! What keeps a ready service, or directories on the volume, from being set up.

use std::path::Path;

use super::data;
use crate::kinds::{self, Obstacle};
use crate::plan::{Level, Planner, cib};
use crate::spec::{DataSource, Volume};

/// Refuses a system for which the steps are not written. Returns whether they are.
pub(super) fn check_system(planner: &mut Planner<'_>, volume: &Volume) -> bool {
    let service = &volume.service;
    let mut is_supported = true;
    for &index in &volume.nodes {
        let (machine, os) = (&planner.machines[index], planner.os(index));
        let (key, systems) = match service.kind {
            Some(kind) if !kinds::SYSTEMS.contains(&os) => {
                (format!("kind = \"{kind}\""), "Debian 12 and 13, and Ubuntu 22.04 to 26.04")
            }
            _ if !service.data.is_empty() && !os.installs() => ("`data`".to_owned(), "Debian and Ubuntu"),
            _ => continue,
        };
        let node = Some(planner.spec.nodes[index].name.as_str());
        if machine.system.is_empty() {
            planner.check(Level::Warning, node, format!("{key} is only for {systems}, and this system is unknown"), "");
        } else {
            let what = format!("{key} is not written for {} {}, only for {systems}", machine.system, machine.version);
            planner.refuse(
                index,
                what,
                "name the `units` of the service, and configure them to keep their data on the volume",
            );
            is_supported = false;
        }
    }
    is_supported
}

/// Says what can happen to a service that lacks a precaution. Returns whether it lacks one.
pub(super) fn check_risk(planner: &mut Planner<'_>, volume: &Volume) -> bool {
    let is_set_up = volume.kind_id().is_some_and(|id| planner.cib().find(&id).is_some());
    let Some(kind) = volume.service.ready().filter(|_| is_set_up) else { return false };
    // A node that joins has nothing yet.
    let machines = volume.nodes.iter().filter_map(|index| planner.facts.nodes[*index].read());
    let mut members = machines.filter(|machine| !machine.online.is_empty());
    let Some(risk) = members.find_map(|machine| kind.risk(machine)) else { return false };
    let what = format!("{} on {} is at risk until this is applied: {risk}", kind.title(), volume.name);
    planner.check(Level::Warning, None, what, "hatui provision apply");
    // A server that starts with other settings meets the obstacles of a new one.
    if kind.start_file().is_some() && planner.adds_precautions() {
        refuse_obstacles(planner, volume, true);
    }
    true
}

/// Refuses what would take data away from a service, or start a second server.
pub(super) fn check(planner: &mut Planner<'_>, volume: &Volume, change: &cib::CibDiff) {
    check_dropped(planner, volume, change);
    let Some((kind, site)) = volume.service.ready().zip(volume.site(planner.cluster_os())) else { return };
    let mounted = data::mounted_on(planner, volume);
    let stored = mounted.and_then(|index| planner.machines[index].directories.get(&site.directory)).cloned();
    let filled = stored.as_ref().filter(|found| found.has_data());
    if let Some(Obstacle { what, fix }) = filled.and_then(|found| kind.obstacle_in_data(&site, found)) {
        planner.check(Level::Refused, None, what, fix);
    }
    if data::pending(planner, volume).iter().all(|data| data.is_bound) {
        return;
    }
    let mut resources = planner.cib().all("primitive").into_iter();
    if let Some(other) =
        resources.find(|resource| resource.class() == "ocf" && kind.agents().contains(&resource.agent()))
    {
        let what = format!("{} runs {} already, outside the service on {}", other.id(), kind.title(), volume.name);
        planner.check(Level::Refused, None, what, "remove it from Pacemaker first");
    }
    let uses_volume = volume.service.data_from == Some(DataSource::Volume) && (mounted.is_none() || filled.is_some());
    refuse_obstacles(planner, volume, uses_volume);
}

fn refuse_obstacles(planner: &mut Planner<'_>, volume: &Volume, uses_volume: bool) {
    let Some((kind, site)) = volume.service.ready().zip(volume.site(planner.cluster_os())) else { return };
    for &index in &volume.nodes {
        if let Some(Obstacle { what, fix }) = kind.obstacle(&site, &planner.machines[index], uses_volume) {
            planner.refuse(index, what, fix);
        }
    }
}

/// Refuses the loss of a bind mount whose data a unit or the ready service still needs.
fn check_dropped(planner: &mut Planner<'_>, volume: &Volume, change: &cib::CibDiff) {
    let keeps_unit = volume.service.units.iter().any(|unit| planner.cib().resource_of_unit(unit).is_some());
    let of_kind = data::pending(planner, volume).into_iter().find(|data| !data.is_bound);
    let wanted = cib::ids(change.wanted());
    for id in change.stops.iter().filter(|id| id.starts_with(&volume.bind_id_prefix()) && !wanted.contains(id)) {
        let path = planner.cib().find(id).and_then(|mount| mount.parameter("directory")).unwrap_or(id);
        let needed = of_kind.as_ref().and_then(|data| Some((data.local.as_ref()?, &data.on_volume)));
        let fix = match needed.filter(|(local, _)| Path::new(local).starts_with(path)) {
            Some((local, target)) => format!(
                "apply without `kind`, `units` and `data`; where {mount} is mounted: mv -T {mount}{local} {target}; then add `kind`",
                mount = volume.mount
            ),
            None if keeps_unit => "add it again; to give it up, remove the units from the service first".to_owned(),
            None => continue,
        };
        let what =
            format!("{path} is not in `data` any more: the service on {} would run without its data", volume.name);
        planner.check(Level::Refused, None, what, fix);
    }
}
