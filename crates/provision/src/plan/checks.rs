//! Checks before anything is changed: what cannot work is refused, with the evidence.

use core::net::IpAddr;
use core::time::Duration;
use std::collections::BTreeSet;

use super::{Level, Planner, Section, fencing, machines, prerequisites};
use crate::inventory::MachineInventory;
use crate::os::{self, Os};
use crate::spec::Node;
use crate::{Machine, Probe};

/// The greatest difference between the clocks of a node and of hatui that is not reported.
const MAX_CLOCK_OFFSET: Duration = Duration::from_millis(100);

/// Reports the machines that cannot be read. Returns whether all is known that matters.
pub(super) fn check_readable(planner: &mut Planner<'_>) -> bool {
    let (spec, facts) = (planner.spec, planner.facts);
    for (node, probe) in spec.nodes.iter().zip(&facts.nodes) {
        let why = match probe {
            Probe::Read(_) => continue,
            Probe::Absent if spec.machines.is_some() => None,
            Probe::Absent => Some("no data"),
            Probe::Unread(why) => Some(why.as_str()),
        };
        let mut files = planner.inventory.corosync_files();
        let old = files.find_map(|file| file.of_node(&node.name, "ring0_addr")?.parse::<IpAddr>().ok());
        if let Some(old) = old.filter(|old| *old != node.address) {
            let what = format!("no answer at {}; its address in the cluster is {old}", node.address);
            planner.check(
                Level::Unread,
                Some(&node.name),
                what,
                "add the new address to the machine first; remove the old one afterwards",
            );
        } else if let Some(why) = why {
            let fix = format!("make sure that this works: ssh {} true", node.login());
            planner.check(Level::Unread, Some(&node.name), format!("cannot be read: {why}"), fix);
        }
    }
    planner.is_known()
}

pub(super) fn check(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    check_readable(planner);
    let read: Vec<_> =
        spec.node_indexes().filter_map(|index| Some((&spec.nodes[index], planner.inventory.node(index)?))).collect();
    for (index, (node, machine)) in read.iter().enumerate() {
        check_machine(planner, node, machine);
        for (other, earlier) in &read[..index] {
            check_pair(planner, &format!("{} and {}", other.name, node.name), earlier.report, machine.report);
        }
    }
    for index in spec.node_indexes().filter(|_| !spec.is_adopted) {
        prerequisites::check(planner, index);
    }
    planner.section(Section::Service, |planner| check_addresses(planner, read.len() == spec.nodes.len()));
    planner.section(Section::Network, check_corosync);
    let is_new = planner.machines.iter().any(|machine| machine.members.len() < 2);
    planner.section(Section::Fencing, |planner| fencing::check(planner, is_new));
}

fn check_machine(planner: &mut Planner<'_>, node: &Node, found: &MachineInventory<'_>) {
    let (name, machine) = (Some(node.name.as_str()), found.report);
    if let Some(step) = &machine.busy {
        let what = format!("a step of an earlier run still runs: {step}");
        planner.check(Level::Refused, name, what, "wait for its end; `hatui provision apply` does");
    }
    match Os::of(machine) {
        Some(os) if os.is_tested() => {}
        Some(_) => {
            let what = format!("{} {} is not tested", machine.system, machine.version);
            planner.check(Level::Note, name, what, "");
        }
        None => {
            let what = format!("{} {} is not supported", machine.system, machine.version);
            planner.check(Level::Refused, name, what, Os::SUPPORTED);
        }
    }
    if !machine.is_root {
        let fix = format!("in the cluster file: user = \"root\", or allow sudo for all commands to {}", node.user);
        planner.check(Level::Refused, name, format!("{} is not root", node.user), fix);
    }
    if machine.name != node.name {
        let what = format!("its host name is {}", machine.name);
        planner.check(Level::Refused, name, what, format!("hostnamectl set-hostname {}", node.name));
    }
    planner.section(Section::Network, |planner| check_links(planner, node, machine));
    if let Some((offset, _)) = machine.clock.filter(|(offset, error)| offset.saturating_sub(*error) > MAX_CLOCK_OFFSET)
    {
        let what = format!("its clock differs by {:.1} s from that of this host", offset.as_secs_f64());
        planner.check(Level::Warning, name, what, machine.os().install_commands(&["chrony"]));
    }
    check_owner(planner, node, found);
    if machine.members.len() < 2 {
        check_environment(planner, node, machine);
    }
}

/// Checks the addresses for Corosync.
fn check_links(planner: &mut Planner<'_>, node: &Node, machine: &Machine) {
    let name = Some(node.name.as_str());
    for address in [Some(node.address), node.link].into_iter().flatten() {
        if !machine.has(address) {
            let own: Vec<_> = machine.addresses.iter().map(|own| own.net.addr().to_string()).collect();
            let what = format!("no network card has {address}, but {}", own.join(", "));
            planner.check(Level::Refused, name, what, "Corosync needs the address of a network card");
        }
    }
    let net = machine.addresses.iter().find(|own| own.net.addr() == node.address);
    if net.zip(node.link).is_some_and(|(own, link)| own.net.contains(&link)) {
        let what = format!("both links use the network of {}: one failure can cut both", node.address);
        planner.check(Level::Warning, name, what, "put the second link into another network");
    }
}

/// Refuses a machine of another cluster. One that hatui did not make is refused before these checks.
fn check_owner(planner: &mut Planner<'_>, node: &Node, machine: &MachineInventory<'_>) {
    let (spec, name) = (planner.spec, Some(node.name.as_str()));
    if let Some(tool) = machine.report.linstor_package() {
        let what = format!("{tool} is installed: LINSTOR manages DRBD here");
        planner.check(Level::Refused, name, what, format!("use another machine, or: {}", os::purge_hint(&[tool])));
    }
    if !machine.is_own() && machine.cib.has_resources() {
        let fix = "if nobody needs them: systemctl stop pacemaker; rm /var/lib/pacemaker/cib/*";
        planner.check(Level::Refused, name, "its CIB has resources that hatui did not configure", fix);
    }
    if let Some(record) = machine.record.as_ref().filter(|record| record.cluster != spec.name) {
        let what = format!("it belongs to the cluster {}", record.cluster);
        planner.check(Level::Refused, name, what, "use another machine, or: hatui provision destroy");
    }
}

/// Reports other software on the machine that can disturb a new cluster.
fn check_environment(planner: &mut Planner<'_>, node: &Node, machine: &Machine) {
    let spec = planner.spec;
    let name = Some(node.name.as_str());
    let is_multipath = |user: &String| user.starts_with("/dev/mapper/mpath");
    for disk in machine.disks.iter().filter(|disk| disk.used.iter().any(is_multipath)) {
        let what = format!("multipath uses {}", disk.path);
        let fix = "for DRBD: add it to `blacklist` in /etc/multipath.conf, then: multipath -F; multipathd reconfigure";
        planner.check(Level::Note, name, what, fix);
    }
    if machine.packages.contains_key("lvm2") {
        let what = "LVM also scans the replicated device, which can delay a failover";
        planner.check(Level::Note, name, what, "in /etc/lvm/lvm.conf: global_filter = [ \"r|^/dev/drbd|\" ]");
    }
    let with_units = spec.volumes.iter().filter(|volume| !volume.service.units.is_empty());
    for volume in with_units.filter(|_| machine.packages.contains_key("apparmor")) {
        let what = format!("AppArmor can deny {} access to {}", volume.service.units.join(", "), volume.mount);
        planner.check(Level::Note, name, what, "aa-status lists the programs with a profile");
    }
}

/// Checks what must be different on both machines, and what must be the same.
fn check_pair(planner: &mut Planner<'_>, both: &str, first: &Machine, second: &Machine) {
    let mut refuse = |what: String, fix: &str| planner.check(Level::Refused, None, what, fix);
    if first.id == second.id && !first.id.is_empty() {
        let fix = "on one node: rm /etc/machine-id /var/lib/dbus/machine-id; systemd-machine-id-setup; reboot";
        refuse(format!("{both} have the machine id {}: one is a copy", first.id), fix);
    }
    let macs: BTreeSet<_> = first.addresses.iter().map(|address| &address.mac).filter(|mac| !mac.is_empty()).collect();
    if let Some(same) = second.addresses.iter().find(|address| macs.contains(&address.mac)) {
        refuse(format!("{both} have the hardware address {}", same.mac), "give one machine another address");
    }
    let systems = [first, second].map(|machine| format!("{} {}", machine.system, machine.version));
    // Minor releases of Enterprise Linux differ while one node after the other is upgraded.
    let is_same_major = matches!(first.os(), Os::RedHat(_) | Os::Rebuild(..)) && first.os() == second.os();
    if systems[0] != systems[1] && !is_same_major {
        refuse(format!("{both} have different systems: {}", systems.join(", ")), "install the same system on both");
    }
    let version =
        |machine: &Machine, package: &str| Some(os::upstream_version(machine.packages.get(package)?).to_owned());
    for package in ["corosync", "pacemaker", "drbd-utils"] {
        if let (Some(one), Some(other)) = (version(first, package), version(second, package))
            && one != other
        {
            let fix = format!("on both nodes: {}", first.os().upgrade_hint(package));
            refuse(format!("{both} have different versions of {package}: {one}, {other}"), &fix);
        }
    }
}

/// Checks the service addresses. `is_complete`: whether all nodes were read.
fn check_addresses(planner: &mut Planner<'_>, is_complete: bool) {
    let (spec, facts) = (planner.spec, planner.facts);
    for volume in &spec.volumes {
        let Some(address) = volume.service.address.map(|net| net.addr()) else { continue };
        let resource = planner.cib().resource_of_address(address).map(|resource| resource.get("id"));
        let is_own = resource.is_some_and(|id| spec.volume_names().any(|name| id == format!("{name}-ip")));
        if let Some(user) = user_of(planner, address, is_complete).filter(|_| !is_own) {
            planner.check(Level::Refused, None, format!("{address} is in use by {user}"), "use a free address");
        }
        // The agent fails without a network card for it. A cluster that has it may reach it otherwise.
        let level = if is_own { Level::Warning } else { Level::Refused };
        for &index in &volume.nodes {
            let node = &spec.nodes[index];
            let of_host =
                facts.host(node.host).filter(|_| facts.nodes[index].read().is_none()).map(|host| host.network.clone());
            let networks =
                of_host.unwrap_or_else(|| planner.machines[index].addresses.iter().map(|own| own.net).collect());
            let is_known = facts.nodes[index].read().is_some() || machines::is_new_machine(spec, facts, node);
            if is_known && !networks.is_empty() && !networks.iter().any(|net| net.contains(&address)) {
                let what = format!("the service address {address} is in none of its networks");
                planner.check(level, Some(&node.name), what, "use a free address in the network of the nodes");
            }
        }
    }
}

/// Who has an address. `is_complete`: whether all nodes were read; each answers for its own addresses.
fn user_of(planner: &Planner<'_>, address: IpAddr, is_complete: bool) -> Option<String> {
    let facts = planner.facts;
    let hosts = || facts.hosts.iter().filter_map(Probe::read);
    let machines = || facts.nodes.iter().chain(facts.others.values()).filter_map(Probe::read);
    if let Some(resource) = planner.cib().resource_of_address(address) {
        return Some(format!("the resource {}", resource.get("id")));
    }
    if hosts().any(|host| host.machine.has(address) || host.network.iter().any(|net| net.addr() == address)) {
        return Some("the libvirt host".to_owned());
    }
    if let Some(machine) = machines().find(|machine| machine.has(address)) {
        return Some(format!("a network card of {}", machine.name));
    }
    // A machine that boots may have it for its service.
    let is_running = hosts().any(|host| host.domains.values().any(|domain| domain.running));
    let mut neighbours = machines().chain(hosts().map(|host| &host.machine));
    ((is_complete || (!is_running && hosts().next().is_some()))
        && neighbours.any(|machine| machine.taken.contains(&address)))
    .then(|| "another machine".to_owned())
}

/// Checks the options of Corosync.
fn check_corosync(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    if !spec.corosync.udpu {
        return;
    }
    let fix = "in the cluster file: transport = \"knet\"";
    planner.check(
        Level::Warning,
        None,
        "Corosync's transport udpu is not encrypted, and its default build after 3.1.10 refuses it",
        fix,
    );
    if spec.nodes.iter().any(|node| node.link.is_some()) {
        planner.check(Level::Refused, None, "Corosync's transport udpu has only one link", fix);
    }
}
