//! The configuration of DRBD: `drbdadm dump` prints a node's files, `drbdsetup show` what is in force.

use core::fmt::Write as _;

use super::super::drbd::quorum::{QuorumOptions, QuorumSize};
use super::super::drbd::replication::SimDrbd;
use super::super::pacemaker::status::Ix;
use super::super::scenario::DrbdFencing;
use super::super::world::World;

fn names_handler(disk: &SimDrbd) -> bool {
    disk.spec.fencing != Some(DrbdFencing::DontCare)
}

fn handler_line(disk: &SimDrbd) -> String {
    format!("fence-peer       {};\n", disk.fence_handler())
}

fn quorum_lines(disk: &SimDrbd, options: QuorumOptions, indent: &str) -> String {
    let mut lines = String::new();
    for (name, size) in
        [("quorum", disk.spec.quorum), ("quorum-minimum-redundancy", disk.spec.quorum_minimum_redundancy)]
    {
        if size != QuorumSize::Off {
            let value = if options == QuorumOptions::Configured { size } else { QuorumSize::Off };
            let _ = writeln!(lines, "{indent}{name:16} {value};");
        }
    }
    if !lines.is_empty() {
        let _ = writeln!(lines, "{indent}on-no-quorum     io-error;");
    }
    lines
}

fn options_section(disk: &SimDrbd, options: QuorumOptions) -> String {
    let lines = quorum_lines(disk, options, "        ");
    if lines.is_empty() { lines } else { format!("    options {{\n{lines}    }}\n") }
}

fn address(world: &World, disk: &SimDrbd, end: usize) -> String {
    format!("ipv4 {}:{}", world.scenario.node[disk.copies[end].node].replication, disk.spec.port)
}

/// The parts of `drbdadm -d dump` that the watcher sends.
pub(in super::super) fn policies(world: &World, node: Ix) -> String {
    let mut text = String::new();
    for disk in &world.disks {
        let Some(end) = disk.end(node) else { continue };
        let _ =
            write!(text, "resource {} {{\n{}", disk.spec.name, quorum_lines(disk, disk.copies[end].quorum_in_file, ""));
        if names_handler(disk) {
            let _ = write!(text, "fencing          resource-and-stonith;\n{}", handler_line(disk));
        }
    }
    text
}

/// `drbdadm dump-xml`, without options and addresses.
pub(super) fn xml(disk: &SimDrbd) -> String {
    let mut text = format!("<resource name=\"{}\">\n", disk.spec.name);
    for (place, host) in disk.spec.nodes.iter().enumerate() {
        let _ =
            writeln!(text, r#"<host name="{host}"><volume vnr="0"><disk>{}</disk></volume></host>"#, disk.spec.backing);
        text.push_str(&"<connection/>\n".repeat(if disk.has_metadata_of_9() { place } else { 0 }));
    }
    text + "</resource>"
}

/// `drbdsetup show`, without the defaults that `--show-defaults` adds.
pub(crate) fn in_force(world: &World, node: Ix) -> String {
    let text: String = world.disks.iter().filter_map(|disk| Some(shown(world, disk, disk.end_up(node)?))).collect();
    if text.is_empty() { "# No currently configured DRBD found.\n".to_owned() } else { text }
}

fn shown(world: &World, disk: &SimDrbd, end: usize) -> String {
    let mut text = format!(
        r#"resource "{name}" {{
{options}    _this_host {{
        node-id			{end};
        volume 0 {{
            device			minor {minor};
            disk			"{backing}";
            meta-disk			internal;
        }}
    }}
"#,
        name = disk.spec.name,
        options = options_section(disk, disk.copies[end].quorum_in_force),
        minor = disk.spec.minor,
        backing = disk.spec.backing,
    );
    let fencing = if names_handler(disk) { "            fencing         \tresource-and-stonith;\n" } else { "" };
    for peer in disk.others(end) {
        let _ = writeln!(
            text,
            r#"    connection {{
        _peer_node_id {peer};
        path {{
            _this_host {own};
            _remote_host {remote};
        }}
        net {{
{fencing}            cram-hmac-alg   	"sha1";
            shared-secret   	"known to the nodes only";
            _name           	"{name}";
        }}
    }}"#,
            own = address(world, disk, end),
            remote = address(world, disk, peer),
            name = disk.spec.nodes[peer],
        );
    }
    text + "}\n\n"
}

/// `drbdadm dump`.
pub(super) fn file(world: &World, node: Ix) -> String {
    let text: String = world.disks.iter().filter_map(|disk| Some(dumped(world, disk, disk.end(node)?))).collect();
    format!("# /etc/drbd.conf\nglobal {{\n    usage-count no;\n}}\n\ncommon {{\n}}\n\n{text}")
}

fn dumped(world: &World, disk: &SimDrbd, end: usize) -> String {
    let mut text = format!(
        "# resource {name} on {own}: not ignored, not stacked
# defined at {file}:1
resource {name} {{
    device               /dev/drbd{minor} minor {minor};
    disk                 {backing};
    meta-disk            internal;
",
        name = disk.spec.name,
        own = disk.spec.nodes[end],
        file = disk.spec.file(),
        minor = disk.spec.minor,
        backing = disk.spec.backing,
    );
    for host in core::iter::once(end).chain(disk.others(end)) {
        let name = &disk.spec.nodes[host];
        let address = address(world, disk, host);
        let _ =
            writeln!(text, "    on {name} {{\n        node-id {host};\n        address          {address};\n    }}");
    }
    text.push_str(&options_section(disk, disk.copies[end].quorum_in_file));
    text.push_str("    net {\n");
    if names_handler(disk) {
        text.push_str("        fencing          resource-and-stonith;\n");
    }
    text.push_str("        cram-hmac-alg    sha1;\n        shared-secret    \"known to the nodes only\";\n    }\n");
    if names_handler(disk) {
        let unfence = if disk.is_84 {
            "after-resync-target /usr/lib/drbd/crm-unfence-peer.sh;"
        } else {
            "unfence-peer     /usr/lib/drbd/crm-unfence-peer.9.sh;"
        };
        let _ = writeln!(text, "    handlers {{\n        {}        {unfence}\n    }}", handler_line(disk));
    }
    text + "}\n\n"
}
