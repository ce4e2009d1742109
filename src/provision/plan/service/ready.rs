//! What keeps a ready service, or directories on the volume, from being set up.

use super::data;
use crate::provision::kinds::{self, Obstacle};
use crate::provision::plan::{Level, Planner, cib};
use crate::provision::spec::Volume;

/// Refuses a system for which the steps are not written. Returns whether they are.
pub(super) fn check_system(planner: &mut Planner<'_>, volume: &Volume) -> bool {
    let service = &volume.service;
    let mut is_supported = true;
    for &index in &volume.nodes {
        let (machine, os) = (&planner.machines[index], planner.os(index));
        let (key, systems) = match service.kind {
            Some(kind) if !kinds::SYSTEMS.contains(&os) => (format!("kind = \"{kind}\""), "Debian 12 and 13"),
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

/// Refuses what would take data away from a service, or start a second server.
pub(super) fn check(planner: &mut Planner<'_>, volume: &Volume, change: &cib::CibDiff) {
    let keeps_unit = volume.service.units.iter().any(|unit| planner.cib().resource_of_unit(unit).is_some());
    let wanted = cib::ids(change.wanted());
    let is_dropped = |id: &&String| id.starts_with(&volume.bind_id_prefix()) && !wanted.contains(id);
    for id in change.stops.iter().filter(|_| keeps_unit).filter(is_dropped) {
        let path = planner.cib().find(id).and_then(|mount| mount.parameter("directory")).unwrap_or(id);
        let what =
            format!("{path} is not in `data` any more: the units of {} would run without their data", volume.name);
        planner.check(
            Level::Refused,
            None,
            what,
            "add it again; to give it up, remove the units from the service first",
        );
    }

    let Some((kind, site)) = volume.service.ready().zip(volume.site(planner.cluster_os())) else { return };
    if data::pending(planner, volume).iter().all(|data| data.is_bound) {
        return;
    }
    let mut resources = planner.cib().all("primitive").into_iter();
    if let Some(other) =
        resources.find(|resource| resource.class() == "ocf" && kind.agents().contains(&resource.agent()))
    {
        let what = format!("{} runs {} already, outside the service of {}", other.id(), kind.title(), volume.name);
        planner.check(Level::Refused, None, what, "remove it from Pacemaker first");
    }
    for &index in &volume.nodes {
        if let Some(Obstacle { what, fix }) = kind.obstacle(&site, &planner.machines[index]) {
            planner.refuse(index, what, fix);
        }
    }
}
