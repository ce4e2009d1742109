//! The files with DRBD resources: reading those on a machine, and writing hatui's.

use core::fmt::Write as _;
use core::net::SocketAddr;

use hatui_parsers::drbd_config::{Block, parse};

use super::Planner;
use super::corosync_conf::assign_numbers;
use crate::provision::{Machine, Volume};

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

/// A resource as the files of one machine configure it.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::provision) struct ConfiguredResource {
    pub(in crate::provision) name: String,
    /// Whether hatui wrote its file.
    pub(in crate::provision) is_own: bool,
    block: Block,
    common: Vec<Block>,
}

fn blocks_of_kind<'a>(block: &'a Block, kind: &'static str) -> impl Iterator<Item = &'a Block> {
    block.blocks.iter().filter(move |inner| inner.head.first().is_some_and(|word| word == kind))
}

/// The last word of an option: `7` of `device /dev/drbd7 minor 7`.
fn value<'a>(block: &'a Block, key: &str) -> Option<&'a str> {
    block.options.iter().find(|option| option[0] == key)?.last().map(String::as_str)
}

impl ConfiguredResource {
    /// All resources on a machine.
    pub(in crate::provision) fn all(machine: &Machine) -> Vec<Self> {
        let files = machine.files.iter().filter(|(path, _)| path.starts_with("/etc/drbd."));
        let files =
            files.filter_map(|(_, file)| Some((parse(file.text.as_ref()?.as_bytes()).ok()?, file.written.is_some())));
        let files: Vec<_> = files.collect();
        let common: Vec<_> = files.iter().flat_map(|(file, _)| blocks_of_kind(file, "common")).cloned().collect();
        let blocks =
            files.iter().flat_map(|(file, is_own)| blocks_of_kind(file, "resource").map(move |block| (block, *is_own)));
        let to_resource = |(block, is_own): (&Block, _)| {
            Some(Self { name: block.head.get(1)?.clone(), is_own, block: block.clone(), common: common.clone() })
        };
        blocks.filter_map(to_resource).collect()
    }

    /// The resource with this name on a machine.
    pub(in crate::provision) fn on(machine: &Machine, name: &str) -> Option<Self> {
        Self::all(machine).into_iter().find(|resource| resource.name == name)
    }

    /// The names of its nodes.
    pub(in crate::provision) fn hosts(&self) -> impl Iterator<Item = &str> {
        blocks_of_kind(&self.block, "on").flat_map(|host| &host.head[1..]).map(String::as_str)
    }

    /// Whether it has more than one DRBD volume.
    pub(in crate::provision) fn has_several_volumes(&self) -> bool {
        blocks_of_kind(&self.block, "on").chain([&self.block]).any(|block| blocks_of_kind(block, "volume").count() > 1)
    }

    /// What is set for one of its nodes, or for all.
    fn setting(&self, node: &str, key: &str) -> Option<&str> {
        let host = blocks_of_kind(&self.block, "on").find(|host| host.head[1..].iter().any(|name| name == node))?;
        [host, &self.block]
            .into_iter()
            .flat_map(|block| blocks_of_kind(block, "volume").chain([block]))
            .find_map(|block| value(block, key))
    }

    /// The disk of a node; `None`: it has no copy.
    pub(in crate::provision) fn disk(&self, node: &str) -> Option<&str> {
        self.setting(node, "disk").filter(|disk| *disk != "none")
    }

    /// The number at the end of a setting of a node: its minor for `device`, its port for `address`, its `node-id`.
    pub(in crate::provision) fn number(&self, node: &str, key: &str) -> Option<u32> {
        self.setting(node, key)?.rsplit(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
    }

    /// An option in any section, or in `common`.
    pub(in crate::provision) fn option(&self, key: &str) -> Option<&str> {
        let tops = core::iter::once(&self.block).chain(&self.common);
        tops.flat_map(|top| top.blocks.iter().chain([top])).find_map(|block| value(block, key))
    }
}

/// The minor of a volume. It keeps the one that it has; a new one gets the lowest whose device and port are free.
fn minor(planner: &Planner<'_>, volume: &Volume) -> u32 {
    let volumes = &planner.spec.volumes;
    let (mut known, mut taken) = (vec![None; volumes.len()], Vec::new());
    for machine in &planner.machines {
        for resource in ConfiguredResource::all(machine) {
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
    let files: Vec<_> =
        planner.machines.iter().filter_map(|machine| ConfiguredResource::on(machine, &volume.name)).collect();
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
