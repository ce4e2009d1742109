//! The lines of `tables.sh`, with the files of the node → what it has right now.

use core::net::IpAddr;

use hatui_parsers::firewall::{Firewall, Protocol};

use super::EquipmentReport;
use super::messages::public_message;
use crate::model::cluster::equipment::AssetState;
use crate::model::cluster::tables::{NodeTables, PathEnd, PathUse, PortListener};
use crate::model::tools::assets::AssetKind;
use crate::model::tools::chain::agents::HeldThing;
use crate::model::{NodeName, Text};

/// Corosync's port for link 0. Each further link has the next one.
const FIRST_PORT: u16 = 5405;
const MOST_LINKS: u16 = 8;

/// Further listeners count as reachable.
const MOST_PORTS: usize = 100;

/// `None`: the line tells nothing.
pub(super) fn add(tables: &mut NodeTables, fields: &[&str]) -> Option<()> {
    match *fields {
        ["address", card, address] => {
            let address: IpAddr = address.parse().ok()?;
            // Behind a balancer, each server has the address on a card that answers no ARP.
            let is_hidden = card == "lo" || ["dummy", "tunl", "kube-ipvs"].iter().any(|kind| card.starts_with(kind));
            *tables.addresses.entry(address).or_default() |= !is_hidden;
        }
        ["unit", name, state @ ("active" | "inactive" | "failed")] => {
            tables.held.insert(HeldThing::Unit(name.trim_end_matches(".service").into()), state == "active");
        }
        ["listener", socket, program] => {
            let (address, port) = socket.rsplit_once(':')?;
            let address = match address.split('%').next()?.trim_matches(['[', ']']) {
                "*" => None,
                text => Some(text.parse::<IpAddr>().ok()?.to_canonical()).filter(|address| !address.is_unspecified()),
            };
            tables.listeners.push(PortListener {
                address,
                port: port.parse().ok()?,
                program: Text::foreign(program),
                blocked_by: None,
            });
        }
        ["name", name, address] => {
            let address = if address.is_empty() { None } else { Some(address.parse().ok()?) };
            tables.names.insert(Text::new(name), address);
        }
        ["ping", address, code @ ("0" | "1")] => {
            tables.pings.insert(address.parse().ok()?, code == "0");
        }
        _ => {}
    }
    Some(())
}

/// Whether a path is spelled as the table of mounts would spell it.
fn is_normal(path: &str) -> bool {
    path.split('/').skip(1).all(|part| !matches!(part, "" | "." | ".."))
}

/// Adds what follows from the other parts of the report.
pub(super) fn complete(report: &mut EquipmentReport, rules: &str) {
    let firewall = Firewall::read(rules);
    let equipment = &mut report.equipment;
    let tables = &mut equipment.tables;
    for (asset, state) in equipment.states.iter().filter(|(asset, _)| asset.kind == AssetKind::MountPoint) {
        let is_mounted = equipment.data.devices.contains_key(&asset.name);
        if is_mounted || (*state == AssetState::Present && is_normal(&asset.name)) {
            tables.held.insert(HeldThing::MountPoint(asset.name.clone()), is_mounted);
        }
    }
    for listener in tables.listeners.iter_mut().filter(|listener| listener.may_serve()).take(MOST_PORTS) {
        listener.blocked_by = firewall.blocking_rule(Protocol::Tcp, listener.port).map(public_message);
    }
    let end = |address: IpAddr, protocol, port: Option<u16>| {
        let rule = if address.is_ipv4() { port.and_then(|port| firewall.blocking_rule(protocol, port)) } else { None };
        PathEnd { address, port, blocked_by: rule.map(public_message) }
    };
    for file in report.drbd_files.iter().flatten() {
        for host in file.hosts() {
            if let Some(address) = file.address(host).filter(|address| tables.addresses.contains_key(address)) {
                let port = file.number(host, "address").and_then(|port| port.try_into().ok());
                tables.ends.insert(PathUse::Drbd(file.name.as_str().into()), end(address, Protocol::Tcp, port));
            }
        }
    }
    let Some(conf) = &report.corosync else { return };
    for node in &conf.nodes {
        for link in 0..MOST_LINKS {
            let Some(value) = node.get(&format!("ring{link}_addr")) else { continue };
            let address = value.parse().ok().or_else(|| *tables.names.get(value.as_str())?);
            let Some(address) = address.filter(|address| tables.addresses.contains_key(address)) else { continue };
            let port = match conf.option("mcastport") {
                "" => Some(FIRST_PORT + link),
                _ if node.contains_key("ring1_addr") => None,
                port => port.parse().ok(),
            };
            tables.ends.insert(PathUse::Link(link.into()), end(address, Protocol::Udp, port));
            tables.listed_as = node.get("name").map(|name| NodeName::new(name));
        }
    }
}
