//! Reads the files with DRBD resources.

use hatui_parsers::drbd_config::{Block, parse};

use crate::provision::Machine;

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

    /// The IP address of a node.
    pub(in crate::provision) fn address(&self, node: &str) -> Option<core::net::IpAddr> {
        Some(self.setting(node, "address")?.parse::<core::net::SocketAddr>().ok()?.ip())
    }

    /// An option in any section, or in `common`.
    pub(in crate::provision) fn option(&self, key: &str) -> Option<&str> {
        let tops = core::iter::once(&self.block).chain(&self.common);
        tops.flat_map(|top| top.blocks.iter().chain([top])).find_map(|block| value(block, key))
    }
}
