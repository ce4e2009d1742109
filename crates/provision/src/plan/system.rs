//! Names, packages and files of a node.

use core::fmt::Write as _;

use super::disks::choose;
use super::{Level, Planner, Section, cluster, identity, mirror, module, networkd, service};
use crate::format::NODE_RECORD;
use crate::inventory::{NodeRecord, RECORD, RecordedDisk};
use crate::model::tools::known_agents::KnownFenceAgent;
use crate::os::{KERNEL_MODULE, LIBC, Need, PATCH_TOOLS, RESTART_GUARDS, RestartGuard, Servers};
use crate::spec::Service;
use crate::spec::Spec;
use crate::{File, Filesystem, Job, Machine, MachineId};

const HOSTS: &str = "/etc/hosts";

pub(super) fn steps(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    for index in spec.node_indexes() {
        let machine = planner.machines[index].clone();
        let mut missing = if machine.os().installs() { packages(planner, index) } else { Vec::new() };
        missing.retain(|name| !machine.packages.contains_key(name));
        // The record comes first: it lists what hatui did here, and what `destroy` purges. It omits the service: some packages
        // delete their data when purged.
        write_record(planner, index, &missing);
        service::before_installation(planner, index);
        module::set_patch_server(planner, index);
        missing.retain(|name| !module::from_vendor(spec).contains(name));
        missing.extend(spec.volumes_on(index).flat_map(|volume| planner.due_packages(volume, index)));
        let is_drbd_new = missing.iter().any(|name| name == "drbd-utils");
        if machine.drbd.module.is_empty()
            && missing.iter().any(|name| machine.os().extra_modules(&machine).contains(name))
        {
            planner.machines.load_module(index, KERNEL_MODULE);
        }
        planner.section(Section::Network, |planner| mirror::steps(planner, index, &missing));
        if !missing.is_empty() || (machine.packages_broken && machine.os().installs()) {
            let description =
                if missing.is_empty() { "complete an interrupted installation" } else { "install packages" };
            let seconds = planner.compute_time(index, 90);
            planner.step(MachineId::Node(index), description, Job::Install(missing), seconds);
        }
        if is_drbd_new || machine.unit("drbd").enabled {
            disable_drbd_service(planner, index);
        }
        cluster::remove_default(planner, index);
        write_hosts(planner, index, &machine);
        networkd::keep_service_addresses(planner, index);
        if planner.adds_precautions() {
            guard_restarts(planner, index, &machine);
        }
    }
}

/// Keeps the programs that upgrade or restart by themselves away from the cluster and its services.
fn guard_restarts(planner: &mut Planner<'_>, node_index: usize, machine: &Machine) {
    let spec = planner.spec;
    let services = || spec.volumes_on(node_index).map(|volume| &volume.service);
    let of_kinds = services().filter_map(Service::ready).flat_map(|kind| kind.displaced_units(machine.os()));
    let servers = Servers {
        units: services().flat_map(Service::all_units).map(str::to_owned).chain(of_kinds).collect(),
        packages: services().flat_map(|service| service.server_packages(machine.os())).collect(),
    };
    for guard @ RestartGuard { package, path, .. } in &RESTART_GUARDS {
        if machine.packages.contains_key(*package)
            && planner.ensure_file(node_index, path, &guard.text(&servers)).is_some()
        {
            let parts =
                if servers.units.is_empty() { "Pacemaker and DRBD" } else { "Pacemaker, DRBD and the services" };
            let what = format!("{package} will leave out Corosync, {parts}");
            let fix = "upgrade them yourself, one node after the other: hatui cluster rolling --help";
            planner.check(Level::Note, Some(&spec.nodes[node_index].name), what, fix);
        }
    }
}

/// drbd.service would start DRBD outside Pacemaker, and wait for the other node at boot. It stays for a resource that needs it.
fn disable_drbd_service(planner: &mut Planner<'_>, node_index: usize) {
    let resources = planner.inventory.node(node_index).into_iter().flat_map(|node| &node.resources);
    let mut others = resources.filter(|resource| !resource.is_own && !planner.manages(&resource.name));
    if let Some(name) = others.next().map(|resource| &resource.name) {
        let what = format!("drbd.service stays enabled for {name}: at boot it also starts the volumes of this cluster");
        let fix = format!("enable drbd@{name}.target for each such resource, then disable drbd.service");
        return planner.check(Level::Warning, Some(&planner.spec.nodes[node_index].name), what, fix);
    }
    let job = Job::run("systemctl", &["disable", "drbd.service"]);
    planner.step(MachineId::Node(node_index), "leave DRBD to Pacemaker", job, 1);
}

/// What a node needs programs for.
pub(super) fn needs<'a>(planner: &Planner<'a>, node_index: usize) -> Vec<Need<'a>> {
    let (spec, machine) = (planner.spec, &planner.machines[node_index]);
    let mut needs = vec![Need::Cluster];
    needs.extend(spec.volumes_on(node_index).any(|volume| volume.filesystem == Filesystem::Xfs).then_some(Need::Xfs));
    needs.extend(spec.corosync.qdevice.map(|_| Need::Qdevice));
    needs.extend(spec.sbd.as_ref().map(|_| Need::Sbd));
    let monitors_card = spec.volumes_on(node_index).any(|volume| service::card::monitored(planner, volume).is_some());
    needs.extend(monitors_card.then(|| Need::CardMonitor { has_arping: machine.packages.contains_key("arping") }));
    needs.extend(spec.agents().map(Need::ToolOf));
    // An agent that is there may be from a vendor.
    let missing = spec.agents().filter(|agent| !machine.agents.contains_key(&agent.name));
    needs
        .extend(missing.map(|agent| {
            Need::FenceAgent(if agent.is_ipmi() { KnownFenceAgent::Ipmilan.name() } else { &agent.name })
        }));
    needs.extend(
        spec.sbd.iter().filter(|sbd| !sbd.is_diskless()).map(|_| Need::FenceAgent(KnownFenceAgent::Sbd.name())),
    );
    needs.extend(spec.fences_by_host().then_some(Need::FenceAgent(KnownFenceAgent::Virsh.name())));
    needs.extend(spec.module.iter().map(Need::Module));
    needs
}

/// Whether a node has a copy of a volume, or is its tiebreaker.
pub(super) fn needs_drbd(spec: &Spec, node_index: usize) -> bool {
    spec.volumes.iter().any(|volume| volume.members().contains(&node_index))
}

/// The packages of a node.
fn packages(planner: &Planner<'_>, node_index: usize) -> Vec<String> {
    let (spec, machine) = (planner.spec, &planner.machines[node_index]);
    let mut packages = Vec::new();
    for need in needs(planner, node_index) {
        let is_built = matches!(need, Need::Module(wanted) if module::is_installed(wanted, machine));
        let names = machine.os().packages(need).into_iter();
        packages.extend(names.filter(|name| !(is_built && PATCH_TOOLS.contains(&name.as_str()))));
    }
    if spec.module.is_none() && needs_drbd(spec, node_index) && planner.upgrades() {
        packages.extend(machine.os().extra_modules(machine));
    }
    packages.extend(spec.module.iter().flat_map(|wanted| module::headers(wanted, machine)));
    packages.retain(|name| name != LIBC || planner.upgrades());
    packages.retain(|name| !PATCH_TOOLS.contains(&name.as_str()) || planner.adds_precautions());
    let mut unique = std::collections::BTreeSet::new();
    packages.retain(|name| unique.insert(name.clone()));
    packages
}

/// Writes what hatui makes on a node: any host with hatui can then repair or remove it.
fn write_record(planner: &mut Planner<'_>, node_index: usize, missing: &[String]) {
    let spec = planner.spec;
    let current = planner.inventory.node(node_index).and_then(|node| node.record.clone());
    let mut record = current.clone().unwrap_or_else(|| NodeRecord {
        version: NODE_RECORD.version,
        created: "hatui".to_owned(),
        proof: "due".to_owned(),
        ..NodeRecord::default()
    });
    (record.cluster, record.node) = (spec.name.clone(), spec.nodes[node_index].name.clone());
    if planner.upgrades() {
        record.id = Some(identity::id(planner));
    }
    let new: Vec<String> = missing.iter().filter(|name| !record.packages.contains(name)).cloned().collect();
    record.packages.extend(new);
    for volume in spec.volumes_on(node_index) {
        let Ok(disk) = choose(planner, volume, node_index) else { continue };
        let (volume, path) = (volume.name.clone(), disk.lasting_name().to_owned());
        record.disks.retain(|old| old.volume != volume && old.path != path);
        record.disks.push(RecordedDisk { volume, path, serial: disk.serial.clone() });
    }
    record.disks.sort_by(|one, other| one.volume.cmp(&other.volume));
    if current.as_ref() != Some(&record) {
        planner.ensure_file(node_index, RECORD, &record.text());
    }
}

/// Lets the names of the nodes resolve to their addresses.
fn write_hosts(planner: &mut Planner<'_>, node_index: usize, machine: &Machine) {
    let spec = planner.spec;
    let resolves = spec.nodes.iter().all(|node| {
        let found = machine.names.get(&node.name);
        found.is_some_and(|found| found.contains(&node.address) && !found.iter().any(std::net::IpAddr::is_loopback))
    });
    if resolves {
        return;
    }
    let current = match machine.files.get(HOSTS) {
        None => "127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n",
        Some(File { text: Some(text), .. }) => text.as_str(),
        // The other names in the file must not be lost.
        Some(_) => {
            let what =
                format!("{HOSTS} needs the addresses of the nodes, but not everybody may read it, or it is too long");
            let fix = format!("chmod 644 {HOSTS}, or add the nodes to it yourself");
            return planner.check(Level::Refused, Some(&spec.nodes[node_index].name), what, fix);
        }
    };
    let job = Job::text(HOSTS, with_nodes(spec, current));
    planner.step(MachineId::Node(node_index), format!("write the addresses of the nodes to {HOSTS}"), job, 1);
}

/// The text of `/etc/hosts` with the nodes. Debian writes `127.0.1.1 NAME`, with which Pacemaker and DRBD do not work.
fn with_nodes(spec: &Spec, text: &str) -> String {
    let mut new = String::new();
    let is_node = |word: &str| spec.nodes.iter().any(|node| node.name.eq_ignore_ascii_case(word));
    for line in text.lines() {
        let tokens: Vec<&str> = line.split('#').next().unwrap_or_default().split_whitespace().collect();
        let others: Vec<&str> = tokens.iter().copied().filter(|word| !is_node(word)).collect();
        if others.len() == tokens.len() {
            let _ = writeln!(new, "{line}");
        } else if others.len() > 1 {
            let _ = writeln!(new, "{}", others.join(" "));
        }
    }
    for node in &spec.nodes {
        let _ = writeln!(new, "{} {}", node.address, node.name);
    }
    new
}
