//! Names, packages and files of a node.

use core::fmt::Write as _;

use super::disks::choose;
use super::record::{NodeRecord, RECORD, RecordedDisk};
use super::{Level, Planner, cluster, module};
use crate::format::NODE_RECORD;
use crate::provision::{Agent, File, Filesystem, Job, Machine, MachineId, Spec};

const HOSTS: &str = "/etc/hosts";

/// Packages that restart Corosync and Pacemaker by themselves, and the file that keeps them from it.
const RESTARTS: [(&str, &str, &str); 2] = [
    (
        "needrestart",
        "/etc/needrestart/conf.d/hatui.conf",
        "# Written by hatui. A restart of Corosync or Pacemaker stops services.\n\
         $nrconf{override_rc}->{qr(^(corosync|pacemaker))} = 0;\n",
    ),
    (
        "unattended-upgrades",
        "/etc/apt/apt.conf.d/52hatui",
        "// Written by hatui. An upgrade of these packages stops services. Upgrade one node after the other.\n\
         Unattended-Upgrade::Package-Blacklist { \"corosync\"; \"pacemaker\"; \"drbd-utils\"; };\n",
    ),
];

pub(super) fn steps(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    for index in spec.node_indexes() {
        let machine = planner.machines[index].clone();
        let is_missing = |name: &String| !machine.packages.contains_key(name);
        let mut missing: Vec<String> = packages(spec, index, &machine).into_iter().filter(is_missing).collect();
        // The record comes first: it lists what hatui did here, and what `destroy` purges. It omits the service: some packages
        // delete their data when purged.
        write_record(planner, index, &machine, &missing);
        missing.retain(|name| !module::from_vendor(spec).contains(name));
        missing.extend(
            spec.volumes_on(index).flat_map(|volume| &volume.service.packages).filter(|name| is_missing(name)).cloned(),
        );
        let is_drbd_new = missing.iter().any(|name| name == "drbd-utils");
        if !missing.is_empty() || machine.packages_broken {
            let description =
                if missing.is_empty() { "complete an interrupted installation" } else { "install packages" };
            planner.step(MachineId::Node(index), description, Job::Install(missing), 90);
        }
        // drbd.service would start DRBD outside Pacemaker, and wait for the other node at boot.
        if is_drbd_new || machine.unit("drbd").enabled {
            let job = Job::run("systemctl", &["disable", "drbd.service"]);
            planner.step(MachineId::Node(index), "leave DRBD to Pacemaker", job, 1);
        }
        cluster::remove_default(planner, index);
        write_hosts(planner, index, &machine);
        for (package, path, text) in RESTARTS {
            if machine.packages.contains_key(package) && planner.ensure_file(index, path, text).is_some() {
                let what = format!("{package} will leave out Corosync, Pacemaker and DRBD");
                let fix = "upgrade them yourself, one node after the other";
                planner.check(Level::Note, Some(&spec.nodes[index].name), what, fix);
            }
        }
    }
}

/// The packages of a node.
fn packages(spec: &Spec, node_index: usize, machine: &Machine) -> Vec<String> {
    let is_ubuntu = machine.system == "ubuntu";
    let resource_agents = if is_ubuntu { "resource-agents-base" } else { "resource-agents" };
    // The agent for file systems needs psmisc, but Debian 12 does not install it.
    let mut packages = vec!["corosync", "pacemaker", "pacemaker-cli-utils", resource_agents, "psmisc", "drbd-utils"];
    // On Ubuntu, this package has the agent for file systems.
    packages.extend(is_ubuntu.then_some("resource-agents-extra"));
    packages
        .extend(spec.volumes_on(node_index).any(|volume| volume.filesystem == Filesystem::Xfs).then_some("xfsprogs"));
    packages.extend(spec.corosync.qdevice.map(|_| "corosync-qdevice"));
    packages.extend(spec.sbd.as_ref().map(|_| "sbd"));
    packages.extend(spec.agents().filter_map(tool_package));
    let mut packages: Vec<String> = packages.into_iter().map(str::to_owned).collect();
    // An agent that is there may be from a vendor.
    let named = spec.agents().filter(|agent| !machine.agents.contains_key(&agent.name));
    let named = named.map(|agent| if agent.is_ipmi() { "ipmilan" } else { agent.name.trim_start_matches("fence_") });
    let sbd = spec.sbd.iter().filter(|sbd| !sbd.is_diskless()).map(|_| "sbd");
    packages.extend(
        named
            .chain(sbd)
            .chain(spec.fences_by_host().then_some("virsh"))
            .flat_map(|agent| agent_packages(agent, machine)),
    );
    packages.extend(
        spec.module.iter().flat_map(|wanted| [module::packages(wanted), module::headers(wanted, machine)].concat()),
    );
    let mut unique = std::collections::BTreeSet::new();
    packages.retain(|name| unique.insert(name.clone()));
    packages
}

/// The package of the tool that a fence agent calls.
fn tool_package(agent: &Agent) -> Option<&'static str> {
    let tools = [
        (agent.is_ipmi(), "ipmitool"),
        (agent.name.contains("snmp"), "snmp"),
        (agent.name == "fence_scsi", "sg3-utils"),
    ];
    tools.into_iter().find(|(is_used, _)| *is_used).map(|(_, package)| package)
}

/// The packages with a fence agent, by its name after `fence_`.
fn agent_packages(agent: &str, machine: &Machine) -> Vec<String> {
    match (agent, machine.system.as_str(), major(&machine.version)) {
        ("xvm" | "virt", ..) => vec!["fence-virt".to_owned()],
        (_, "ubuntu", _) if machine.version == "24.04" => {
            vec!["fence-agents-base".to_owned(), "fence-agents-extra".to_owned()]
        }
        // All agents together need 1.5 GB there.
        (_, "ubuntu", 24..) | (_, "debian", 13..) => vec![format!("fence-agents-{}", agent.replace('_', "-"))],
        _ => vec!["fence-agents".to_owned()],
    }
}

/// The first number of a version: 22 of `22.04`.
pub(super) fn major(version: &str) -> u32 {
    version.split('.').next().and_then(|number| number.parse().ok()).unwrap_or_default()
}

/// Writes what hatui makes on a node: any host with hatui can then repair or remove it.
fn write_record(planner: &mut Planner<'_>, node_index: usize, machine: &Machine, missing: &[String]) {
    let spec = planner.spec;
    let current = NodeRecord::of(machine);
    let mut record = current.clone().unwrap_or_else(|| NodeRecord {
        version: NODE_RECORD.version,
        created: "hatui".to_owned(),
        proof: "due".to_owned(),
        ..NodeRecord::default()
    });
    (record.cluster, record.node) = (spec.name.clone(), spec.nodes[node_index].name.clone());
    let new: Vec<String> = missing.iter().filter(|name| !record.packages.contains(name)).cloned().collect();
    record.packages.extend(new);
    for volume in spec.volumes_on(node_index) {
        let Ok(disk) = choose(spec, volume, node_index, machine) else { continue };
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
