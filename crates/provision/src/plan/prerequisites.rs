//! What the owner of a node must provide: programs where hatui installs none, a policy of `SELinux`, open ports.
//!
//! hatui installs packages only on Debian and Ubuntu. Elsewhere the facts name the missing programs (`os/parts.rs`),
//! and the plan is refused with the commands that bring them. So is it for `SELinux` and firewalld: their policy
//! belongs to the owner.

use core::net::IpAddr;

use super::{Level, Planner, machines, module, qdevice, resource_file, system};
use crate::facts::Selinux;
use crate::inventory::MachineInventory;
use crate::os::{self, MODULE, Os};
use crate::{Machine, Medium, ModuleSource};

/// The UDP port of the first link of Corosync. The second link has the next one.
const COROSYNC_PORT: u32 = 5405;

pub(super) fn check(planner: &mut Planner<'_>, node_index: usize) {
    let Some(machine) = planner.facts.nodes[node_index].read() else {
        return check_medium(planner, node_index);
    };
    if Os::of(machine).is_some_and(|os| !os.installs()) {
        check_parts(planner, node_index, machine);
    }
    let is_old = machine.packages.get("corosync").is_some_and(|version| version.starts_with("2."));
    if is_old && !planner.spec.corosync.udpu {
        planner.refuse(node_index, "Corosync 2 has no knet", "under [corosync]: transport = \"udpu\"");
    }
    check_selinux(planner, node_index, machine);
    check_firewall(planner, node_index, machine);
}

/// Reports what the system on the image or ISO means for a machine that has not booted yet.
fn check_medium(planner: &mut Planner<'_>, node_index: usize) {
    let spec = planner.spec;
    let node = &spec.nodes[node_index];
    let Some(wanted) = spec.machines.as_ref().filter(|_| machines::is_new_machine(spec, planner.facts, node)) else {
        return;
    };
    let medium = Medium::of(spec, planner.facts);
    match (medium.title(), medium.os()) {
        (None, _) => {
            let what = format!("system of {} unknown: its packages are planned after the first boot", wanted.medium());
            let fix = "put system and release into the name of the file, as in ubuntu-24.04";
            planner.check(Level::Warning, Some(&node.name), what, fix);
        }
        (Some(title), None) => planner.refuse(node_index, format!("{title} is not supported"), Os::SUPPORTED),
        (Some(title), Some(os)) if !os.installs() => {
            let what = format!("hatui installs no packages on {title}: apply stops after the first boot");
            let fix = "run the commands that it prints then, and apply again";
            planner.check(Level::Warning, Some(&node.name), what, fix);
        }
        _ => {}
    }
}

/// Refuses a node without a program, an agent or the module.
fn check_parts(planner: &mut Planner<'_>, node_index: usize, machine: &Machine) {
    let spec = planner.spec;
    let source = spec.module.as_ref().map(|module| &module.source);
    let is_built = matches!(source, Some(ModuleSource::Git(..) | ModuleSource::Tarball(..)));
    let kernels = module::kernels(machine).into_keys().filter(|_| is_built);
    let headers: Vec<_> = kernels.map(os::header_folder).collect();
    let mut missing: Vec<_> = system::needs(planner, node_index).into_iter().flat_map(os::parts).collect();
    missing.extend(headers.iter().map(String::as_str));
    missing.retain(|part| machine.missing.contains(*part));
    missing.dedup();
    let mut wanted = missing.clone();
    if machine.drbd.module.is_empty() && !is_built && system::needs_drbd(spec, node_index) {
        missing.push(MODULE);
        let named = module::from_vendor(spec).iter().map(String::as_str);
        wanted.extend(named.chain(source.is_none().then_some(MODULE)));
    }
    if missing.is_empty() {
        return;
    }
    // All nodes need the same major version.
    let mut versions =
        spec.module.iter().map(|module| &module.version).chain(planner.machines.iter().map(|one| &one.drbd.module));
    let version = versions.find(|version| !version.is_empty()).map(String::as_str);
    let mut fix = machine.os().install_commands_with_drbd(&wanted, version);
    if missing == [MODULE] {
        fix += "  # if it is installed, it is for a newer kernel: reboot";
    }
    planner.refuse(node_index, format!("not installed: {}", missing.join(", ")), fix);
}

fn check_selinux(planner: &mut Planner<'_>, node_index: usize, machine: &Machine) {
    let spec = planner.spec;
    let name = Some(spec.nodes[node_index].name.as_str());
    if machine.selinux == Selinux::DeniesDrbd && system::needs_drbd(spec, node_index) {
        let install = machine.os().install_commands(&["policycoreutils-python-utils"]);
        let fix = format!("{install} && semanage permissive -a drbd_t");
        let is_configured =
            planner.inventory.node(node_index).and_then(MachineInventory::has_own_corosync_conf) == Some(true);
        // Its owner has found another way.
        let level =
            if planner.running_volumes().is_empty() || !is_configured { Level::Refused } else { Level::Warning };
        planner.check(level, name, "SELinux enforces a policy under which DRBD fails", fix);
    }
    if machine.selinux == Selinux::Nothing {
        return;
    }
    for volume in spec.volumes_on(node_index).filter(|volume| !volume.service.units.is_empty()) {
        if !planner.manages(&volume.name) {
            let what = format!("SELinux can deny {} access to {}", volume.service.units.join(", "), volume.mount);
            planner.check(Level::Note, name, what, format!("where it is mounted: restorecon -R {}", volume.mount));
        }
    }
}

/// What the firewall of a machine must let in.
struct FirewallOpening<'o> {
    /// The name of the machine in a check.
    name: &'o str,
    peers: Vec<IpAddr>,
    ports: Vec<(u32, &'static str)>,
    /// The programs behind the ports.
    users: &'static str,
    /// The ports, for a firewall whose rules are unknown; `None`: the peers get in already.
    needs: Option<String>,
}

fn check_firewall(planner: &mut Planner<'_>, node_index: usize, machine: &Machine) {
    let spec = planner.spec;
    let node = &spec.nodes[node_index];
    let peers = spec.nodes.iter().filter(|other| other.name != node.name);
    // What is in use is open in some way.
    let has_peer = machine.members.len() >= 2;
    let links = if has_peer { 0 } else { 1 + u32::from(node.link.is_some()) };
    let volumes = spec.volumes.iter().filter(|volume| volume.members().contains(&node_index));
    let volumes = volumes.filter(|volume| !has_peer || !planner.manages(&volume.name));
    let of_drbd = volumes.map(|volume| (resource_file::port(planner, volume), "tcp"));
    let opening = FirewallOpening {
        name: &node.name,
        peers: peers.flat_map(|peer| [Some(peer.address), peer.link]).flatten().collect(),
        ports: (COROSYNC_PORT..COROSYNC_PORT + links).map(|port| (port, "udp")).chain(of_drbd).collect(),
        users: "Corosync or DRBD",
        needs: (!has_peer).then(|| "Corosync needs UDP 5405 and 5406, DRBD needs TCP from 7788 on".to_owned()),
    };
    check_opening(planner, machine, &opening);
}

pub(super) fn check_qnetd_firewall(planner: &mut Planner<'_>, server: &Machine) {
    // A node that shares a network with qnetd comes from there, whatever address Corosync uses.
    let source = |index: usize| {
        let mut own = planner.machines[index].addresses.iter().map(|card| card.net);
        let near = own.find(|net| planner.spec.corosync.qdevice.is_some_and(|address| net.contains(&address)));
        near.map_or(planner.spec.nodes[index].address, |net| net.addr())
    };
    let opening = FirewallOpening {
        name: "qnetd",
        peers: planner.spec.node_indexes().map(source).collect(),
        ports: vec![(qdevice::PORT, "tcp")],
        users: "the third vote",
        needs: Some(format!("the third vote needs TCP {}", qdevice::PORT)),
    };
    check_opening(planner, server, &opening);
}

/// Refuses a firewalld that is known to keep the peers out, and names any other firewall that may.
fn check_opening(planner: &mut Planner<'_>, machine: &Machine, opening: &FirewallOpening<'_>) {
    let FirewallOpening { name, peers, users, .. } = opening;
    let each = |rule: fn(&IpAddr) -> String| peers.iter().map(rule).collect::<Vec<_>>().join("; ");
    let nft = |peer: &IpAddr| format!("{} saddr {peer} accept", if peer.is_ipv4() { "ip" } else { "ip6" });
    let iptables =
        |peer: &IpAddr| format!("ip{}tables -I INPUT -s {peer} -j ACCEPT", if peer.is_ipv4() { "" } else { "6" });
    let closed = closed_ports(machine, opening);
    if let Some(closed) = closed.as_ref().filter(|closed| !closed.is_empty()) {
        let mut ports: Vec<_> = closed.iter().map(|one| one.port.as_str()).collect();
        ports.sort_unstable();
        ports.dedup();
        let open = |one: &ClosedPort| format!("firewall-cmd --permanent --zone={} --add-port={}", one.zone, one.port);
        let fix = closed.iter().map(open).chain(["firewall-cmd --reload".to_owned()]).collect::<Vec<_>>().join(" && ");
        planner.check(Level::Refused, Some(name), format!("firewalld blocks {users}: {}", ports.join(", ")), fix);
    }
    let Some(needs) = &opening.needs else { return };
    let trust = each(|peer| format!("firewall-cmd --permanent --zone=trusted --add-source={peer}"));
    let firewalld = closed.is_none().then(|| ("firewalld.service", trust + "; firewall-cmd --reload"));
    let others = [
        ("ufw.service", each(|peer| format!("ufw allow from {peer}"))),
        ("nftables.service", format!("in /etc/nftables.conf, chain input: {}", each(nft))),
        ("netfilter-persistent.service", each(iptables) + "; netfilter-persistent save"),
    ];
    for (unit, allow) in firewalld.into_iter().chain(others).filter(|(unit, _)| machine.unit(unit).active) {
        planner.check(Level::Warning, Some(name), format!("{unit} runs: {needs}"), allow);
    }
}

/// A port that a zone of firewalld keeps closed.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ClosedPort {
    zone: String,
    /// `5405/udp`.
    port: String,
}

/// The ports that firewalld closes to the peers; `None`: unknown.
fn closed_ports(
    machine: &Machine,
    FirewallOpening { peers, ports, .. }: &FirewallOpening<'_>,
) -> Option<Vec<ClosedPort>> {
    let zones = machine.firewalld.as_ref()?;
    let mut closed = Vec::new();
    for peer in peers {
        let card = machine.addresses.iter().find(|own| own.net.contains(peer))?;
        let zone = zones.of(*peer, &card.device)?;
        for (port, protocol) in ports {
            if !zone.accepts(*port, protocol)? {
                closed.push(ClosedPort { zone: zone.name.clone(), port: format!("{port}/{protocol}") });
            }
        }
    }
    closed.sort();
    closed.dedup();
    Some(closed)
}
