//! Names, packages and files of a node.

use core::fmt::Write as _;

use super::disks::{choose, lasting_name};
use super::record::{RECORD, Record, RecordedDisk};
use super::{Level, Planner};
use crate::provision::{Agent, File, Filesystem, Input, Job, Machine, Place, Spec};
use crate::wire::Argv;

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
    for at in [0, 1] {
        let machine = planner.machines[at].clone();
        let is_missing = |name: &String| !machine.packages.contains_key(name);
        let mut missing: Vec<String> = packages(spec, &machine).into_iter().filter(is_missing).collect();
        // First of all: it tells what hatui did here, and what `destroy` purges. That must not be the service: some packages
        // delete their data then.
        record(planner, at, &machine, &missing);
        missing.extend(spec.service.packages.iter().filter(|name| is_missing(name)).cloned());
        let is_drbd_new = missing.iter().any(|name| name == "drbd-utils");
        if !missing.is_empty() || machine.packages_broken {
            let words = if missing.is_empty() { "complete an interrupted installation" } else { "install packages" };
            planner.step(Place::Node(at), words, Job::Install(missing), 90);
        }
        // It would start DRBD beside Pacemaker, and wait for the other node at boot.
        if is_drbd_new || machine.units.get("drbd.service").is_some_and(|unit| unit.enabled) {
            let job = Job::Run(Argv::new("systemctl").args(["disable", "drbd.service"]), Input::Empty);
            planner.step(Place::Node(at), "leave DRBD to Pacemaker", job, 1);
        }
        hosts(planner, at, &machine);
        for (package, path, text) in RESTARTS {
            if machine.packages.contains_key(package) && planner.file(at, path, text).is_some() {
                let what = format!("{package} will leave out Corosync, Pacemaker and DRBD");
                let fix = "upgrade them yourself, one node after the other";
                planner.check(Level::Note, Some(&spec.nodes[at].name), what, fix);
            }
        }
    }
}

/// The packages of a node.
fn packages(spec: &Spec, machine: &Machine) -> Vec<String> {
    let is_ubuntu = machine.system == "ubuntu";
    let resource_agents = if is_ubuntu { "resource-agents-base" } else { "resource-agents" };
    // The agent for file systems needs psmisc, but Debian 12 does not install it.
    let mut packages = vec!["corosync", "pacemaker", "pacemaker-cli-utils", resource_agents, "psmisc", "drbd-utils"];
    // It has the agent for file systems.
    packages.extend(is_ubuntu.then_some("resource-agents-extra"));
    if spec.volume.filesystem == Filesystem::Xfs {
        packages.push("xfsprogs");
    }
    let agent = spec.fencing.as_ref().map_or("fence_virsh", |agent| agent.name.as_str());
    let agent = agent.trim_start_matches("fence_");
    let is_ipmi = spec.fencing.as_ref().is_some_and(Agent::is_ipmi);
    if is_ipmi {
        packages.push("ipmitool");
    }
    let mut packages: Vec<String> = packages.into_iter().map(str::to_owned).collect();
    // The agent is there, perhaps from a vendor.
    if !machine.agent.is_empty() {
        return packages;
    }
    if is_ubuntu && machine.version == "24.04" && !matches!(agent, "xvm" | "virt") {
        packages.extend(["fence-agents-base", "fence-agents-extra"].map(str::to_owned));
        return packages;
    }
    // All agents together need 1.5 GB there.
    let has_package_for_each = major(&machine.version) >= if is_ubuntu { 24 } else { 13 };
    packages.push(match agent {
        "xvm" | "virt" => "fence-virt".to_owned(),
        _ if !has_package_for_each => "fence-agents".to_owned(),
        _ if is_ipmi => "fence-agents-ipmilan".to_owned(),
        _ => format!("fence-agents-{}", agent.replace('_', "-")),
    });
    packages
}

/// The first number of a version: 22 of `22.04`.
pub(super) fn major(version: &str) -> u32 {
    version.split('.').next().and_then(|number| number.parse().ok()).unwrap_or_default()
}

/// Writes what hatui makes on a node: any host with hatui can then repair or remove it.
fn record(planner: &mut Planner<'_>, at: usize, machine: &Machine, missing: &[String]) {
    let spec = planner.spec;
    let now = Record::of(machine);
    let mut record = now.clone().unwrap_or_else(|| Record {
        version: 1,
        created: "hatui".to_owned(),
        proof: "due".to_owned(),
        ..Record::default()
    });
    (record.cluster, record.node) = (spec.name.clone(), spec.nodes[at].name.clone());
    let new: Vec<String> = missing.iter().filter(|name| !record.packages.contains(name)).cloned().collect();
    record.packages.extend(new);
    if let Ok(disk) = choose(spec, at, machine) {
        let (volume, path) = (spec.volume.name.clone(), lasting_name(disk).to_owned());
        record.disks = vec![RecordedDisk { volume, path, serial: disk.serial.clone() }];
    }
    if now.as_ref() != Some(&record) {
        planner.file(at, RECORD, &record.text());
    }
}

/// Lets the names of the nodes resolve to their addresses.
fn hosts(planner: &mut Planner<'_>, at: usize, machine: &Machine) {
    let spec = planner.spec;
    let resolves = spec.nodes.iter().all(|node| {
        let found = machine.names.get(&node.name);
        found.is_some_and(|found| found.contains(&node.address) && !found.iter().any(std::net::IpAddr::is_loopback))
    });
    if resolves {
        return;
    }
    let now = match machine.files.get(HOSTS) {
        None => "127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n",
        Some(File { text: Some(text), .. }) => text.as_str(),
        // Its other names must not be lost.
        Some(_) => {
            let what =
                format!("{HOSTS} needs the addresses of the nodes, but not everybody may read it, or it is too long");
            let fix = format!("chmod 644 {HOSTS}, or add the nodes to it yourself");
            return planner.check(Level::Refused, Some(&spec.nodes[at].name), what, fix);
        }
    };
    let text = with_nodes(spec, now);
    let job = Job::Write { path: HOSTS.to_owned(), mode: 0o644, content: Input::Text(text) };
    planner.step(Place::Node(at), format!("write the addresses of the nodes to {HOSTS}"), job, 1);
}

/// The text of `/etc/hosts` with the nodes. Debian writes `127.0.1.1 NAME`, with which Pacemaker and DRBD do not work.
fn with_nodes(spec: &Spec, text: &str) -> String {
    let mut new = String::new();
    let is_node = |word: &str| spec.nodes.iter().any(|node| node.name.eq_ignore_ascii_case(word));
    for line in text.lines() {
        let words: Vec<&str> = line.split('#').next().unwrap_or_default().split_whitespace().collect();
        let others: Vec<&str> = words.iter().copied().filter(|word| !is_node(word)).collect();
        if others.len() == words.len() {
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
