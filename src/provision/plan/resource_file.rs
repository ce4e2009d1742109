//! Writes the file of a DRBD resource.

use core::fmt::Write as _;
use core::net::SocketAddr;

use super::Planner;
use super::corosync_conf::assign_numbers;
use crate::provision::Volume;

/// The TCP port of the volume with the minor 0.
const PORT: u32 = 7788;

/// Fencing with DRBD 8.4 and 9, and the quorum that replaces it from three votes on.
const HANDLERS_8: &str = r#"    net {
        protocol   C;
        verify-alg sha256;
    }
    disk {
        fencing resource-and-stonith;
    }
    handlers {
        fence-peer          "bash /etc/hatui/crm-fence-peer.sh";
        after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
    }
"#;
const HANDLERS_9: &str = r#"    options {
        auto-promote no;
    }
    net {
        protocol   C;
        verify-alg sha256;
        fencing    resource-and-stonith;
    }
    handlers {
        fence-peer   "bash /etc/hatui/crm-fence-peer.9.sh";
        unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";
    }
"#;
const QUORUM: &str = "    options {
        auto-promote no;
        quorum       majority;
        on-no-quorum io-error;
    }
    net {
        protocol   C;
        verify-alg sha256;
    }
";

/// The path of the file that hatui writes for a volume.
pub(super) fn path(volume: &str) -> String {
    format!("/etc/drbd.d/{volume}.res")
}

/// The minor of a volume. It keeps the one that it has; a new one gets the lowest whose device and port are free.
fn minor(planner: &Planner<'_>, volume: &Volume) -> u32 {
    let volumes = &planner.spec.volumes;
    let (mut known, mut taken) = (vec![None; volumes.len()], Vec::new());
    for node in planner.inventory.nodes() {
        let machine = node.report;
        for resource in &node.resources {
            let minor = resource.number(&machine.name, "device").filter(|minor| *minor < 50_000);
            let port = resource.number(&machine.name, "address").and_then(|port| port.checked_sub(PORT));
            match volumes.iter().position(|volume| volume.name == resource.name) {
                Some(index) => known[index] = known[index].or(minor),
                None => taken.extend(minor.into_iter().chain(port)),
            }
        }
    }
    let mut all = volumes.iter().zip(assign_numbers(&known, 0, &taken));
    all.find(|(own, _)| own.name == volume.name).map_or(0, |(_, minor)| minor)
}

/// The replicated device of a volume.
pub(super) fn device(planner: &Planner<'_>, volume: &Volume) -> String {
    format!("/dev/drbd{}", minor(planner, volume))
}

/// The resource file, which is the same on all nodes. `disks`: those of the copies, in their order.
pub(super) fn text(planner: &Planner<'_>, volume: &Volume, disks: &[&str], is_drbd9: bool) -> String {
    let nodes: Vec<_> = volume.members().into_iter().map(|index| &planner.spec.nodes[index]).collect();
    let options = match (is_drbd9, nodes.len()) {
        (false, _) => HANDLERS_8,
        (true, 2) => HANDLERS_9,
        (true, _) => QUORUM,
    };
    let minor = minor(planner, volume);
    let mut text = format!(
        "# Written by hatui.\nresource {} {{\n    device    /dev/drbd{minor};\n    meta-disk internal;\n    startup {{\n        \
         wfc-timeout          10;\n        degr-wfc-timeout     10;\n        outdated-wfc-timeout 10;\n    }}\n{options}",
        volume.name,
    );
    let files: Vec<_> = planner.inventory.resources(&volume.name).collect();
    let ids: Vec<_> =
        nodes.iter().map(|node| files.iter().find_map(|file| file.number(&node.name, "node-id"))).collect();
    for ((node, id), disk) in nodes.iter().zip(assign_numbers(&ids, 0, &[])).zip(disks.iter().chain(&["none"])) {
        // Without it DRBD 9 derives the number from the addresses.
        let id = if is_drbd9 { format!("        node-id {id};\n") } else { String::new() };
        let family = if node.address.is_ipv6() { "ipv6 " } else { "" };
        let address = SocketAddr::new(node.address, u16::try_from(PORT + minor).unwrap_or_default());
        let _ = write!(
            text,
            "    on {} {{\n{id}        disk    {disk};\n        address {family}{address};\n    }}\n",
            node.name
        );
    }
    if nodes.len() > 2 {
        let names: Vec<_> = nodes.iter().map(|node| node.name.as_str()).collect();
        let _ = write!(text, "    connection-mesh {{\n        hosts {};\n    }}\n", names.join(" "));
    }
    text + "}\n"
}
