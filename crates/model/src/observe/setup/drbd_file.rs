//! Reads the files with DRBD resources.

use std::collections::BTreeMap;

use hatui_parsers::drbd_config::Block;

use crate::model::cluster::findings::setup::VolumeFile;
use crate::model::{DrbdPolicies, NodeName, Text};

/// A resource as the files of one machine configure it.
#[derive(Debug, PartialEq, Eq)]
pub struct ConfiguredResource {
    pub name: String,
    /// Whether hatui wrote its file.
    pub is_own: bool,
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

/// Each option with the blocks around it, sorted, because their order has no meaning.
fn flat_options(block: &Block) -> Vec<String> {
    let options = block.options.iter().map(|option| option.join(" ")).chain(block.blocks.iter().flat_map(flat_options));
    let mut all: Vec<_> = options.map(|option| format!("{} {option}", block.head.join(" "))).collect();
    all.sort();
    all
}

/// The last words of an option, in a block and in all blocks within it.
fn values_within<'a>(block: &'a Block, key: &str) -> Vec<&'a str> {
    value(block, key).into_iter().chain(block.blocks.iter().flat_map(|inner| values_within(inner, key))).collect()
}

fn last_number(setting: &str) -> Option<u32> {
    setting.rsplit(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

impl ConfiguredResource {
    /// All resources in the files of a node. Each file comes with whether hatui wrote it.
    pub fn in_files(files: &[(Block, bool)]) -> Vec<Self> {
        let common: Vec<_> = files.iter().flat_map(|(file, _)| blocks_of_kind(file, "common")).cloned().collect();
        let blocks =
            files.iter().flat_map(|(file, is_own)| blocks_of_kind(file, "resource").map(move |block| (block, *is_own)));
        let to_resource = |(block, is_own): (&Block, _)| {
            Some(Self { name: block.head.get(1)?.clone(), is_own, block: block.clone(), common: common.clone() })
        };
        blocks.filter_map(to_resource).collect()
    }

    pub fn has_settings_of(&self, other: &Self) -> bool {
        flat_options(&self.block) == flat_options(&other.block)
            && self.common.iter().flat_map(flat_options).eq(other.common.iter().flat_map(flat_options))
    }

    /// What the checks read, without the versions of the packages.
    pub fn checked_file(&self, source: &NodeName, module_version: &str) -> VolumeFile {
        VolumeFile {
            name: self.name.as_str().into(),
            source: source.clone(),
            hosts: self.hosts().count() + self.floating_hosts(),
            policies: DrbdPolicies {
                fencing: self.option("fencing").map(Text::new),
                fence_peer: self.option("fence-peer").map(Text::new),
                quorum: self.option("quorum").map(Text::new),
                after_split: ["after-sb-0pri", "after-sb-1pri", "after-sb-2pri"]
                    .map(|key| self.option(key).map(Text::new)),
                minimum_redundancy: self.option("quorum-minimum-redundancy").map(Text::new),
                protocol: self.option("protocol").map(Text::new),
                ..DrbdPolicies::default()
            },
            has_unfence_handler: self.option("unfence-peer").or(self.option("after-resync-target")).is_some(),
            module_version: Text::new(module_version),
            utils_version: None,
            pacemaker_version: None,
        }
    }

    /// The number of nodes that it knows only by their addresses.
    fn floating_hosts(&self) -> usize {
        let plain = self.block.options.iter().filter(|option| option[0] == "floating");
        plain.count() + blocks_of_kind(&self.block, "floating").count()
    }

    /// The names of its nodes.
    pub fn hosts(&self) -> impl Iterator<Item = &str> {
        blocks_of_kind(&self.block, "on").flat_map(|host| &host.head[1..]).map(String::as_str)
    }

    /// Whether it has more than one DRBD volume.
    pub fn has_several_volumes(&self) -> bool {
        blocks_of_kind(&self.block, "on").chain([&self.block]).any(|block| blocks_of_kind(block, "volume").count() > 1)
    }

    /// What is set for one of its nodes, or for all.
    pub(in crate::observe) fn setting(&self, node: &str, key: &str) -> Option<&str> {
        let host = blocks_of_kind(&self.block, "on").find(|host| host.head[1..].iter().any(|name| name == node))?;
        [host, &self.block]
            .into_iter()
            .flat_map(|block| blocks_of_kind(block, "volume").chain([block]))
            .find_map(|block| value(block, key))
    }

    /// The disk of a node; `None`: it has no copy.
    pub fn disk(&self, node: &str) -> Option<&str> {
        self.setting(node, "disk").filter(|disk| *disk != "none")
    }

    pub fn has_internal_metadata(&self, node: &str) -> bool {
        self.setting(node, "meta-disk")
            .or_else(|| self.setting(node, "flexible-meta-disk"))
            .is_none_or(|disk| disk == "internal")
    }

    /// The number at the end of a setting of a node: its minor for `device`, its port for `address`, its `node-id`.
    pub fn number(&self, node: &str, key: &str) -> Option<u32> {
        last_number(self.setting(node, key)?)
    }

    /// The minor numbers of all its volumes.
    pub fn minors(&self) -> impl Iterator<Item = u32> {
        values_within(&self.block, "device").into_iter().filter_map(last_number)
    }

    /// Whether a path names one of its replicated devices.
    pub fn has_device(&self, path: &str) -> bool {
        match path.strip_prefix("/dev/drbd/by-res/") {
            Some(rest) => rest.split('/').next() == Some(&self.name),
            None => self.minors().any(|minor| path == format!("/dev/drbd{minor}")),
        }
    }

    pub(crate) fn allows_two_primaries(&self) -> bool {
        let blocks = core::iter::once(&self.block).chain(&self.common);
        blocks.flat_map(|block| values_within(block, "allow-two-primaries")).any(|value| value != "no")
    }

    /// The IP address of a node.
    pub fn address(&self, node: &str) -> Option<core::net::IpAddr> {
        Some(self.setting(node, "address")?.parse::<core::net::SocketAddr>().ok()?.ip())
    }

    /// The command of each handler, by its name. One of the resource replaces that of `common`.
    pub fn handlers(&self) -> BTreeMap<&str, &str> {
        let sections = self.common.iter().chain([&self.block]).flat_map(|top| blocks_of_kind(top, "handlers"));
        let options = sections.flat_map(|section| &section.options);
        options.filter_map(|option| Some((option.first()?.as_str(), option.get(1)?.as_str()))).collect()
    }

    /// An option in any section, or in `common`.
    pub fn option(&self, key: &str) -> Option<&str> {
        let tops = core::iter::once(&self.block).chain(&self.common);
        tops.flat_map(|top| top.blocks.iter().chain([top])).find_map(|block| value(block, key))
    }
}
