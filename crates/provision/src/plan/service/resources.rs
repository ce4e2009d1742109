//! The XML of a service: the replicated volume, and a group with its file system, address and units.

use ipnet::IpNet;

use super::{card, mount_point};
use crate::kinds::{DataDirectory, Kind, Timeouts};
use crate::model::Version;
use crate::model::tools::cib::{CibXml, SetKind};
use crate::model::tools::known_agents::KnownAgent;
use crate::plan::Task;
use crate::plan::{Planner, cib, module, resource_file, storage};
use crate::spec::Volume;

/// The timeout of a unit with data, in seconds. It may have to recover from a crash; MariaDB's own unit allows as much.
pub(in crate::plan) const RECOVERY_TIMEOUT: u32 = 900;

pub(in crate::plan) fn unit_id(volume: &Volume, unit: &str) -> String {
    let name = unit.trim_end_matches(".service");
    format!("{}-{}", volume.name, name.replace(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c), "_"))
}

/// The group runs where the volume is promoted, and both stay off the nodes without a copy.
fn constraints(planner: &Planner<'_>, volume: &Volume, promoted: &str) -> Vec<CibXml> {
    let clone = format!("{}-clone", volume.name);
    let group = volume.group_id();
    let mut constraints = vec![
        CibXml::with_id("rsc_colocation", &format!("{}-with-promoted", volume.name))
            .attribute("rsc", &group)
            .attribute("with-rsc", &clone)
            .attribute("with-rsc-role", promoted)
            .attribute("score", "INFINITY"),
        CibXml::with_id("rsc_order", &format!("{}-after-promote", volume.name))
            .attribute("first", &clone)
            .attribute("first-action", "promote")
            .attribute("then", &group)
            .attribute("then-action", "start"),
    ];
    for (index, node) in planner.spec.nodes.iter().enumerate().filter(|(index, _)| !volume.nodes.contains(index)) {
        let node = &node.name;
        constraints.push(clone_ban(volume, index, node, promoted));
        constraints.push(cib::ban_without_probe(&format!("{group}-not-on-{node}"), &group, node));
    }
    constraints
}

/// The constraint for a node without a copy.
pub(in crate::plan) fn clone_ban(volume: &Volume, index: usize, node: &str, promoted: &str) -> CibXml {
    let clone = format!("{}-clone", volume.name);
    if volume.tiebreaker == Some(index) {
        cib::ban(&format!("{clone}-unpromoted-on-{node}"), &clone, node).attribute("role", promoted)
    } else {
        cib::ban_without_probe(&format!("{clone}-not-on-{node}"), &clone, node)
    }
}

/// The configuration of a service, to be merged by id.
pub(super) fn configuration(planner: &Planner<'_>, volume: &Volume) -> String {
    with_members(planner, volume, members(planner, volume))
}

/// The part of that configuration that only mounts the volume.
pub(super) fn mount_configuration(planner: &Planner<'_>, volume: &Volume) -> String {
    with_members(planner, volume, vec![file_system(planner, volume)])
}

/// The names of the roles Promoted and Unpromoted.
pub(in crate::plan) fn role_names(planner: &Planner<'_>) -> [&'static str; 2] {
    let pacemaker = planner.machines[0].packages.get("pacemaker");
    // Pacemaker 2.1 renamed the roles. A CIB keeps its schema in an upgrade.
    let has_old_schema = planner.machines[0].schema.is_some_and(|schema| schema < Version(3, 7, 0));
    let is_old = pacemaker.is_some_and(|version| version.starts_with("2.0.") || version.starts_with("1."));
    if is_old || (has_old_schema && planner.spec.completion().is_some()) {
        ["Master", "Slave"]
    } else {
        ["Promoted", "Unpromoted"]
    }
}

fn with_members(planner: &Planner<'_>, volume: &Volume, members: Vec<CibXml>) -> String {
    let [promoted, unpromoted] = role_names(planner);
    let card = card::configuration(planner, volume);
    let id = volume.group_id();
    let group = CibXml::with_id("group", &id).children(cib::failure_settings(planner, &id, true)).children(members);
    cib::part([
        CibXml::new("resources")
            .child(drbd_clone(planner, volume, promoted, unpromoted))
            .child(group)
            .children(card.clone),
        CibXml::new("constraints").children(constraints(planner, volume, promoted)).children(card.constraints),
    ])
}

pub(in crate::plan) fn drbd_clone(planner: &Planner<'_>, volume: &Volume, promoted: &str, unpromoted: &str) -> CibXml {
    // After a kernel update without the module, the start then fails with a clear reason.
    let required = storage::uses_drbd9(planner, volume).then_some(("require_drbd_module_version_ge", "9.0.0"));
    let is_refused = required.is_some() && planner.machines.iter().any(module::agent_refuses_new_modules);
    let allowed = is_refused.then_some(("require_drbd_module_version_lt", "10.0.0"));
    let parameters = [("drbd_resource", volume.name.as_str())].into_iter().chain(required).chain(allowed);
    let id = format!("{}-drbd", volume.name);
    let operations = [
        cib::operation(&id, "start", "0s", 240),
        cib::operation(&id, "stop", "0s", 100),
        // DRBD's fence-peer handler can take 90 s, and the promotion waits for it.
        cib::operation(&id, "promote", "0s", 120),
        cib::operation(&id, "demote", "0s", 90),
        cib::operation(&id, "notify", "0s", 90),
        // A timeout restarts the service: a busy node needs a reserve.
        cib::operation(&id, "monitor", "10s", 60).attribute("role", promoted),
        cib::operation(&id, "monitor", "20s", 60).attribute("role", unpromoted),
    ];
    let drbd = cib::ocf_primitive(&id, KnownAgent::Drbd)
        .child(cib::parameters(&id, parameters))
        .child(CibXml::new("operations").children(operations));
    let clone = format!("{}-clone", volume.name);
    let count = volume.members().len().to_string();
    let meta = [("promotable", "true"), ("notify", "true"), ("clone-max", count.as_str()), ("interleave", "true")];
    CibXml::with_id("clone", &clone)
        .child(CibXml::set(SetKind::Meta, &format!("{clone}-meta_attributes"), meta))
        .children(cib::failure_settings(planner, &clone, false))
        .child(drbd)
}

/// The members of the group, in the order of their start.
fn members(planner: &Planner<'_>, volume: &Volume) -> Vec<CibXml> {
    let service = &volume.service;
    let mut members = vec![file_system(planner, volume)];
    let mut server: Vec<_> = service.address.map(|net| address(volume, net)).into_iter().collect();
    server.extend(ready_service(volume));
    if service.ready().is_some_and(Kind::precedes_address) {
        server.reverse();
    }
    members.extend(server);
    members.extend(volume.data_directories(planner.cluster_os()).iter().filter(|data| data.is_bound).map(bind_mount));
    let timeout = service.timeout.unwrap_or(if service.data.is_empty() { 100 } else { RECOVERY_TIMEOUT });
    members.extend(service.units.iter().map(|unit| systemd_unit(&unit_id(volume, unit), unit, timeout, timeout)));
    members
}

/// How much longer than usual a service may take to start, in seconds.
pub(in crate::plan) fn further_seconds(volume: &Volume) -> u64 {
    let service = &volume.service;
    let of_kind = service.kind_timeouts().map(|timeouts| timeouts.start);
    match service.timeout {
        // It applies to the file system, the address and each server.
        Some(timeout) => u64::from(timeout) * (2 + service.units.len() + usize::from(of_kind.is_some())) as u64,
        None => u64::from(of_kind.unwrap_or_default() + if service.data.is_empty() { 0 } else { RECOVERY_TIMEOUT }),
    }
}

pub(in crate::plan) fn address(volume: &Volume, net: IpNet) -> CibXml {
    let id = format!("{}-ip", volume.name);
    let ip = net.addr().to_string();
    let prefix = net.prefix_len().to_string();
    let parameters = cib::parameters(&id, [("ip", ip.as_str()), ("cidr_netmask", prefix.as_str())]);
    let timeout = volume.service.timeout.unwrap_or(60);
    let operations = start_and_stop(&id, timeout, timeout).child(cib::operation(&id, "monitor", "10s", 60));
    cib::ocf_primitive(&id, KnownAgent::IpAddr2).child(parameters).child(operations)
}

pub(in crate::plan) fn systemd_unit(id: &str, unit: &str, start: u32, stop: u32) -> CibXml {
    let operations = start_and_stop(id, start, stop).child(cib::operation(id, "monitor", "30s", 100));
    let primitive = CibXml::with_id("primitive", id).attribute("class", "systemd");
    primitive.attribute("type", unit.trim_end_matches(".service")).child(operations)
}

fn ready_service(volume: &Volume) -> Option<CibXml> {
    let Timeouts { start, stop } = volume.service.kind_timeouts()?;
    Some(systemd_unit(&volume.kind_id()?, volume.service.ready()?.unit(), start, stop))
}

fn bind_mount(data: &DataDirectory) -> CibXml {
    let id = &data.id;
    let operations = start_and_stop(id, 60, 60).child(cib::operation(id, "monitor", "60s", 60));
    cib::ocf_primitive(id, KnownAgent::Filesystem).child(cib::parameters(id, data.bind_parameters())).child(operations)
}

fn file_system(planner: &Planner<'_>, volume: &Volume) -> CibXml {
    let id = format!("{}-fs", volume.name);
    let device = &*resource_file::device(planner, volume);
    let parameters = [("device", device), ("directory", volume.mount.as_str()), ("fstype", volume.filesystem.word())];
    // A failover test takes the monitor as an earlier release has left it.
    let checks_writes = if planner.request.task == Task::Test {
        planner.cib().find(&format!("{id}.write")).is_some()
    } else {
        planner.spec.failover.write_check && !mount_point::would_fail_write_check(planner, volume)
    };
    let timeout = volume.service.timeout.unwrap_or(60);
    // A mount can wait for the fence-peer handler.
    let operations = start_and_stop(&id, timeout.max(120), timeout)
        .child(cib::operation(&id, "monitor", "20s", 40))
        .children(checks_writes.then(|| write_check(&id)));
    cib::ocf_primitive(&id, KnownAgent::Filesystem).child(cib::parameters(&id, parameters)).child(operations)
}

/// A second monitor, which writes a file: the first one does not notice a file system that has become read-only. It is off by
/// default, because it fails on a full volume too, and then on each node in turn. Writes stand still while DRBD's fence-peer handler runs, for up to 90 s.
fn write_check(id: &str) -> CibXml {
    CibXml::with_id("op", &format!("{id}.write"))
        .attribute("name", "monitor")
        .attribute("interval", "60s")
        .attribute("timeout", "150s")
        .child(CibXml::set(SetKind::Instance, &format!("{id}.write-level"), [("OCF_CHECK_LEVEL", "20")]))
}

/// The first operations of a primitive, with their timeouts in seconds.
pub(in crate::plan) fn start_and_stop(id: &str, start: u32, stop: u32) -> CibXml {
    CibXml::new("operations")
        .children([cib::operation(id, "start", "0s", start), cib::operation(id, "stop", "0s", stop)])
}
