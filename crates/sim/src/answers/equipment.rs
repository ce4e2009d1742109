//! What a node has installed: the report of `hatui-equipment`, and the agents' `validate-all`.

use core::fmt::Write as _;

use super::super::pacemaker::status::{Ix, SimRole};
use super::super::pacemaker::xml::Element;
use super::super::world::World;
use super::{ToolOutput, drbd_config};

/// As on Debian.
const UMBRELLA: &str = "postgresql.service";

/// The program that a simulated unit runs.
fn program_of(unit: &str) -> String {
    format!("/usr/sbin/{}", unit.trim_end_matches(".service"))
}

impl World {
    pub(crate) fn lacks(&self, node: Ix, name: &str) -> bool {
        self.scenario.node[node].lacks.iter().any(|lacking| lacking == name)
    }

    /// Why a resource cannot start on a node.
    pub(crate) fn missing_program(&self, node: Ix, rsc: &str) -> Option<String> {
        let (_, primitive) = self.scenario.configuration.primitive(rsc)?;
        let program = program_of(primitive.agent().strip_prefix("systemd:")?);
        self.lacks(node, &program).then(|| format!("Failed to locate executable {program}"))
    }
}

pub(super) fn report(world: &World, node: Ix, needs: &[&str]) -> ToolOutput {
    let mut text = "node\tuid\t0\nsum\t5d41402abc4b2a76\t/etc/corosync/authkey\n".to_owned();
    for line in corosync_conf(world, node).lines() {
        let _ = writeln!(text, "text\tcorosync\t{line}");
    }
    if world.disks.iter().any(|disk| disk.end(node).is_some()) {
        let _ = writeln!(text, "node\tdrbd\t{}", if world.scenario.drbd_84 { "8.4.11" } else { "9.2.12" });
        for line in drbd_config::file(world, node).lines().filter(|line| !line.contains("shared-secret")) {
            let _ = writeln!(text, "text\tdrbd\t{line}");
            if let Some(handler) = line.split([' ', ';']).find(|word| word.starts_with("/usr/lib/drbd/")) {
                text.push_str(&state_line(world, node, "program", handler));
            }
        }
    }
    let device = world.device_of(node).and_then(|id| world.scenario.configuration.primitive(&id));
    if let Some((_, device)) = device.filter(|(_, device)| device.get("type") == Some("fence_ipmilan")) {
        text.extend(device.pair("ip").map(|address| format!("node\tbmc\t{address}\n")));
    }
    text.extend(world.scenario.node[node].uuid.iter().map(|uuid| format!("node\tuuid\t{uuid}\n")));
    if !world.starts_at_boot(node) {
        text.push_str("node\tpacemaker\tdisabled\n");
    }
    if !world.scenario.sbd {
        text.push_str("node\tsbd\tstopped\n");
    }
    for (kind, name) in needs.iter().filter_map(|need| need.split_once(':')) {
        match (kind, name) {
            ("data", question) => text.extend(data_line(question)),
            // The simulated nodes never lose their CIB, so no saved one is newer than the live one.
            ("trouble" | "content" | "signatures" | "saved_cibs", _) => {}
            _ => text.push_str(&state_line(world, node, kind, name)),
        }
        if name == UMBRELLA {
            let _ = writeln!(text, "umbrella\t{UMBRELLA}\tpostgresql@15-main.service");
        }
        if kind == "unit" && !world.lacks(node, name) {
            let program = program_of(name);
            let _ = writeln!(text, "uses\trequired\tprogram\t{program}\t{name}");
            text.push_str(&state_line(world, node, "program", &program));
        }
    }
    ToolOutput::text(text + &tables(world, node) + "end\n", 15)
}

/// The addresses, mounts and units of the resources that run on a node, whether or not its Pacemaker does.
fn tables(world: &World, node: Ix) -> String {
    let mut text = "table\taddress\tlo\t127.0.0.1\n".to_owned();
    let spec = &world.scenario.node[node];
    for (link, address) in spec.addresses.iter().chain([&spec.replication]).enumerate() {
        let _ = writeln!(text, "table\taddress\teth{link}\t{address}");
    }
    for member in world.scenario.configuration.resources().iter().flat_map(Element::members) {
        let runs = world.machines[node].lrm.get(member.id()).is_some_and(|instance| instance.role != SimRole::Stopped);
        let value = |name: &str| member.pair(name).unwrap_or_default();
        let _ = match member.get("type").unwrap_or_default() {
            unit if member.get("class") == Some("systemd") => {
                writeln!(text, "table\tunit\t{unit}\t{}", if runs { "active" } else { "inactive" })
            }
            "IPaddr2" | "IPaddr" if runs => writeln!(text, "table\taddress\teth0\t{}", value("ip")),
            "Filesystem" if runs => {
                let device =
                    value("device").strip_prefix("/dev/drbd").map_or("8:16".to_owned(), |minor| format!("147:{minor}"));
                writeln!(text, "mounted\t{device}\t{}", value("directory").trim_end_matches('/'))
            }
            _ => Ok(()),
        };
    }
    text
}

/// Each simulated program has filled its usual directory, and has no other file open.
fn data_line(question: &str) -> Option<String> {
    let [resource, _, _, _, directory] = question.splitn(5, '|').collect::<Vec<_>>()[..] else { return None };
    (!directory.is_empty()).then(|| format!("data\tfolder\t{resource}\t254:1\text4\t{directory}\n"))
}

fn state_line(world: &World, node: Ix, kind: &str, name: &str) -> String {
    format!("has\t{kind}\t{}\t{name}\n", if world.lacks(node, name) { "missing" } else { "present" })
}

pub(super) fn corosync_conf(world: &World, own: Ix) -> String {
    let scenario = &world.scenario;
    let device = if scenario.qdevice { "device {\nmodel: net\n}\n" } else { "" };
    let [two_node, waits] = [scenario.two_node, world.waits_for_all()].map(u8::from);
    let mut text = format!("quorum {{\ntwo_node: {two_node}\nwait_for_all: {waits}\n{device}}}\nnodelist {{\n");
    for node in &scenario.node {
        let _ = writeln!(text, "node {{\nname: {}\n}}", node.name);
    }
    let totem = scenario.node[own].config_version.map(|version| format!("totem {{\nconfig_version: {version}\n}}\n"));
    text + "}\n" + &totem.unwrap_or_default()
}

/// `crm_resource --validate`. The simulated agents check addresses, and the paths that the node lacks.
pub(super) fn validate(world: &World, node: Ix, args: &[&str]) -> ToolOutput {
    let mistake = args.iter().filter_map(|argument| argument.split_once('=')).find_map(|(name, value)| {
        if name == "ip" && value.parse::<core::net::IpAddr>().is_err() {
            return Some((6, format!("IP address [{value}] not valid")));
        }
        world.lacks(node, value).then(|| (5, format!("{value} not found")))
    });
    let (code, reason) = mistake.unwrap_or_default();
    let description = if code == 0 { "ok".to_owned() } else { format!("error: {reason}") };
    let summary = format!("Operation validate (ocf:heartbeat:simulated) returned {code} ({description})\n");
    ToolOutput { code, ..ToolOutput::text(summary, 60) }
}
