//! The routes that have run only on stand-ins. `docs/reference/tested.md` has the facts.

use super::os::Os;
use super::plan::is_new_machine;
use super::spec::{ServiceKind, Spec};
use super::{Facts, Medium, ModuleSource};
use crate::model::tools::known_agents::KnownFenceAgent;

/// What a description asks for that has never run on a real system. The plan has its own notes about the copies of DRBD 9.
pub fn untested_routes(spec: &Spec, facts: &Facts) -> Vec<String> {
    let medium = Medium::of(spec, facts);
    let mut routes = Vec::from_iter(medium.title().filter(|_| !medium.os().is_some_and(Os::is_tested)));
    let agents = spec.agents().filter(|agent| agent.name != KnownFenceAgent::Virsh.name());
    for route in agents.map(|agent| format!("fencing with {}", agent.name)) {
        if !routes.contains(&route) {
            routes.push(route);
        }
    }

    let has_iso = spec.machines.as_ref().is_some_and(|machines| machines.installer.is_some());
    let has_nfs = spec.volumes.iter().any(|volume| volume.service.kind == Some(ServiceKind::Nfs));
    let (sbd, module) = (spec.sbd.as_ref(), spec.module.as_ref());
    let source = module.map(|module| &module.source);
    let others = [
        ("installing from an ISO", has_iso && spec.nodes.iter().any(|node| is_new_machine(spec, facts, node))),
        ("several libvirt hosts", spec.hosts().len() > 1),
        ("a package proxy", spec.packages.proxy.is_some()),
        ("diskless SBD", sbd.is_some_and(|sbd| sbd.devices.is_empty())),
        ("SBD with several disks", sbd.is_some_and(|sbd| sbd.devices.len() > 1)),
        ("a hardware watchdog", sbd.is_some_and(|sbd| !sbd.softdog)),
        ("DRBD from a tarball", matches!(source, Some(ModuleSource::Tarball(..)))),
        ("DRBD from a vendor's packages", matches!(source, Some(ModuleSource::Packages(_)))),
        ("LINBIT's patch server", module.is_some_and(|module| module.patch_server)),
        ("NFS on Debian 12", has_nfs && medium.os() == Some(Os::Debian(12))),
        ("an alert program", spec.failover.alert.is_some()),
    ];
    routes.extend(others.into_iter().filter(|(_, is_used)| *is_used).map(|(route, _)| route.to_owned()));
    routes
}
