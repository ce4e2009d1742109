//! Checks a cluster file: its nodes, volumes and services.

use core::net::IpAddr;
use core::ops::RangeInclusive;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::{
    Corosync, Filesystem, Machines, Module, Net, Node, Sbd, Service, Spec, SpecError, Volume, options, reserved, size,
};
use crate::provision::{Draft, NodeDraft, ServiceDraft};

/// Collects the errors of a draft, and the values that may be used only once.
pub(super) struct Checker(Vec<SpecError>, BTreeSet<String>);

impl Checker {
    pub(super) fn report(&mut self, key: impl Into<String>, why: impl Into<String>) {
        self.0.push(SpecError { key: key.into(), node: String::new(), why: why.into() });
    }

    /// A value that `read` accepts; otherwise `why` is reported.
    pub(super) fn read<T>(
        &mut self,
        key: &str,
        text: &str,
        why: &str,
        read: impl FnOnce(&str) -> Option<T>,
    ) -> Option<T> {
        let value = read(text);
        if value.is_none() {
            self.report(key, if text.is_empty() { format!("missing: {why}") } else { format!("`{text}`: {why}") });
        }
        value
    }

    fn size(&mut self, key: &str, text: &str) -> Option<u64> {
        let is_number = text.trim().parse::<f64>().is_ok();
        let why = if is_number { "unit missing, for example `4 GiB`" } else { "a size such as `4 GiB`" };
        self.read(key, text, why, size)
    }

    pub(super) fn size_or(&mut self, key: &str, text: Option<&str>, default: u64) -> u64 {
        text.and_then(|text| self.size(key, text)).unwrap_or(default)
    }

    pub(super) fn within(
        &mut self,
        key: &str,
        number: Option<u32>,
        unit: &str,
        range: RangeInclusive<u32>,
    ) -> Option<u32> {
        if number.is_some_and(|number| !range.contains(&number)) {
            self.report(key, format!("{unit}, {} to {}", range.start(), range.end()));
        }
        number
    }

    pub(super) fn device(&mut self, key: &str, text: &str) -> Option<String> {
        let device = |text: &str| path(text).filter(|path| path.starts_with("/dev/"));
        self.read(key, text, "a device such as `/dev/disk/by-id/...`", device)
    }

    pub(super) fn packages(&mut self, key: &str, names: &[String]) -> Vec<String> {
        // `apt-get install NAME-` removes a package.
        let package = |text: &str| {
            let plain = text.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "+-.".contains(c));
            (plain && text.len() > 1 && !text.starts_with(['+', '-', '.']) && !text.ends_with('-'))
                .then(|| text.to_owned())
        };
        names.iter().filter_map(|text| self.read(key, text, "a Debian package such as `nginx`", package)).collect()
    }

    /// Reports a name that a tool reads as something else. An adopted cluster is only read, whatever its names are.
    fn not_reserved(&mut self, file: &Draft, key: &str, name: &str, meaning: fn(&str) -> Option<&'static str>) {
        if let Some(meaning) = meaning(name).filter(|_| !file.adopted) {
            self.report(key, format!("`{name}`: {meaning}; choose another name"));
        }
    }

    /// Reports a value that was used before for the same kind of thing.
    pub(super) fn check_unique(&mut self, key: &str, kind: &str, value: impl core::fmt::Display) {
        if !self.1.insert(format!("{kind} {value}")) {
            self.report(key, format!("`{value}`: used twice in this file"));
        }
    }

    /// An address that only one node, link or service may have.
    pub(super) fn unique_ip(&mut self, key: &str, text: &str) -> Option<IpAddr> {
        self.ip(key, text).inspect(|address| self.check_unique(key, "address", address))
    }

    pub(super) fn ip(&mut self, key: &str, text: &str) -> Option<IpAddr> {
        let why = if text.is_empty() { "an IP address" } else { "not a valid IP address" };
        self.read(key, text, why, |text| text.parse().ok())
    }
}

/// A name for files, DRBD and Pacemaker: letters, digits, `-` and `_`, starting with a letter.
pub(super) fn identifier(text: &str) -> Option<String> {
    let is_valid = text.len() <= 32
        && text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_');
    is_valid.then(|| text.to_owned())
}

/// A host name.
fn host_name(text: &str) -> Option<String> {
    let is_label = |label: &str| {
        !label.is_empty()
            && label.trim_matches('-') == label
            && label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
    };
    let is_valid =
        text.len() <= 64 && text.starts_with(|c: char| c.is_ascii_alphabetic()) && text.split('.').all(is_label);
    is_valid.then(|| text.to_owned())
}

/// An absolute path of plain characters.
pub(super) fn path(text: &str) -> Option<String> {
    let is_valid = text.len() > 1
        && text.starts_with('/')
        && !text.ends_with('/')
        && text.split('/').skip(1).all(|part| !part.is_empty() && part != "." && part != "..")
        && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:+@=".contains(c));
    is_valid.then(|| text.to_owned())
}

/// Whether a volume on this directory would hide files of the system.
fn is_system_path(path: &str) -> bool {
    let trees = ["/bin", "/boot", "/dev", "/etc", "/lib", "/proc", "/run", "/sbin", "/sys", "/usr"];
    let folders = ["/", "/home", "/opt", "/root", "/srv", "/tmp", "/var"];
    let of_var = ["cache", "lib", "log", "spool", "tmp"];
    folders.contains(&path)
        || trees.iter().any(|tree| Path::new(path).starts_with(tree))
        || path.strip_prefix("/var/").is_some_and(|name| of_var.contains(&name))
}

pub(super) const IDENTIFIER: &str = "1 to 32 letters, digits, `-` or `_`, starting with a letter";
const HOST_NAME: &str = "the host name, as `uname -n` prints it";
const NET: &str = "an address with its prefix length, such as `192.168.122.230/24`";

impl Spec {
    /// Parses and checks the text of a cluster file.
    pub fn parse(text: &str) -> Result<Self, Vec<SpecError>> {
        Self::of(&Draft::parse(text).map_err(|error| vec![error])?)
    }

    /// Checks a draft, and reports everything that is wrong.
    pub fn of(draft: &Draft) -> Result<Self, Vec<SpecError>> {
        Self::checked(draft).map_err(|mut errors| {
            for (index, node) in draft.nodes.iter().enumerate() {
                let prefix = format!("node.{index}.");
                errors
                    .iter_mut()
                    .filter(|error| error.key.starts_with(&prefix))
                    .for_each(|error| error.node.clone_from(&node.name));
            }
            errors
        })
    }

    fn checked(draft: &Draft) -> Result<Self, Vec<SpecError>> {
        let checker = &mut Checker(Vec::new(), BTreeSet::new());
        let name = checker.read("name", &draft.name, IDENTIFIER, identifier).unwrap_or_default();
        let machines = draft.machines.as_ref().map(|machines| Machines::of(draft, machines, checker));
        let (mut nodes, mut leaving) = (Vec::new(), Vec::new());
        for (index, node) in draft.nodes.iter().enumerate() {
            if node.remove { &mut leaving } else { &mut nodes }.extend(Node::of(draft, index, checker));
        }
        let count = remaining_nodes(draft).count();
        if !(2..=16).contains(&count) {
            checker.report("node", format!("{count} nodes: a cluster has 2 to 16"));
        }
        let kept = (0..draft.volumes.len()).filter(|index| !draft.volumes[*index].remove);
        if kept.clone().count() == 0 && !draft.adopted {
            checker.report("volume", "0 volumes: a cluster needs one");
        }
        let mut volumes: Vec<_> = kept.filter_map(|index| Volume::of(draft, index, checker)).collect();
        let mut removed = Vec::new();
        for (index, volume) in draft.volumes.iter().enumerate() {
            let key = format!("volume.{index}.name");
            removed.extend(checker.read(&key, &volume.name, IDENTIFIER, identifier).filter(|_| volume.remove));
            checker.not_reserved(draft, &key, &volume.name, reserved::volume_name_conflict);
            // The serial number of a virtual disk is not longer.
            checker.check_unique(&key, "volume", format_args!("{:.20}", volume.name));
        }
        for (index, service) in draft.services.iter().enumerate() {
            let (key, checked) = (format!("service.{index}.volume"), Service::of(index, service, checker));
            let only =
                draft.volumes.first().filter(|_| draft.volumes.len() == 1 || index == 0).map(|volume| &volume.name);
            let name = service.volume.as_ref().or(only).map_or("", String::as_str);
            if !draft.volumes.is_empty() && volume_name(draft, &key, name, checker).is_some() {
                checker.check_unique(&key, "service of", name);
            }
            if let Some(volume) = volumes.iter_mut().find(|volume| volume.name == name) {
                volume.service = checked;
            }
        }
        let corosync = Corosync::of(draft, checker);
        let (fencing, fences) = options::fencing(draft, checker);
        let sbd = draft.sbd.as_ref().map(|sbd| Sbd::of(sbd, corosync.qdevice.is_some(), checker));
        let module = draft.drbd.as_ref().and_then(|drbd| Module::of(drbd, checker));
        if !draft.adopted && !draft.other.is_empty() {
            checker.report("other", "only for an adopted cluster");
        }
        if !checker.0.is_empty() {
            return Err(core::mem::take(&mut checker.0));
        }
        let is_adopted = draft.adopted;
        Ok(Self {
            name,
            is_adopted,
            machines,
            nodes,
            volumes,
            leaving,
            removed,
            corosync,
            fencing,
            fences,
            sbd,
            module,
            other: draft.other.clone(),
        })
    }
}

/// The nodes that are not removed.
pub(super) fn remaining_nodes(draft: &Draft) -> impl Iterator<Item = &NodeDraft> {
    draft.nodes.iter().filter(|node| !node.remove)
}

fn volume_name(draft: &Draft, key: &str, name: &str, checker: &mut Checker) -> Option<String> {
    let known = |name: &str| draft.volumes.iter().any(|volume| volume.name == name).then(|| name.to_owned());
    checker.read(key, name, "the name of a volume in this file", known)
}

impl Node {
    fn of(file: &Draft, index: usize, checker: &mut Checker) -> Option<Self> {
        let (draft, key) = (&file.nodes[index], |name: &str| format!("node.{index}.{name}"));
        let name = checker.read(&key("name"), &draft.name, HOST_NAME, host_name);
        if let Some(name) = &name {
            checker.check_unique(&key("name"), "node", name);
            checker.not_reserved(file, &key("name"), name, reserved::node_name_conflict);
        }
        let address = checker.unique_ip(&key("address"), &draft.address);
        let link = draft.link.as_ref().and_then(|link| checker.unique_ip(&key("link"), link));
        if !draft.remove
            && remaining_nodes(file).next().is_some_and(|first| first.link.is_some() != draft.link.is_some())
        {
            checker.report(key("link"), "the second link needs an address on all nodes");
        }
        let first = file.volumes.first().map(|volume| &volume.name).zip(draft.disk.as_ref());
        let mut disks = BTreeMap::new();
        for (volume, disk) in first.into_iter().chain(&draft.disks) {
            checker.check_unique(&key("disk"), &key("disk"), disk);
            disks.extend(volume_name(file, &key("disks"), volume, checker).zip(checker.device(&key("disk"), disk)));
        }
        if draft.libvirt.is_some() && file.machines.is_none() {
            checker.report(key("libvirt"), "only for machines that hatui makes: add [machines]");
        }
        let is_host = |text: &str| options::ssh_host(text).filter(|_| file.machines.is_none());
        let ssh = draft
            .ssh
            .as_ref()
            .and_then(|text| checker.read(&key("ssh"), text, "`[USER@]HOST[:PORT]` of a machine that exists", is_host));
        let connection = options::connection(file, draft);
        let host = options::connections(file).iter().position(|host| Some(*host) == connection).unwrap_or_default();
        let user = checker.read(&key("user"), draft.user.as_deref().unwrap_or("root"), IDENTIFIER, identifier);
        Some(Self { name: name?, address: address?, user: user?, ssh, link, disks, host })
    }
}

impl Volume {
    fn of(file: &Draft, index: usize, checker: &mut Checker) -> Option<Self> {
        let (draft, key) = (&file.volumes[index], |name: &str| format!("volume.{index}.{name}"));
        let hides_system = is_system_path(&draft.mount) && !file.adopted;
        let why = if hides_system {
            "the volume would hide files of the system; use a directory such as `/srv/store`"
        } else {
            "an absolute path such as `/srv/store`"
        };
        let mount = checker.read(&key("mount"), &draft.mount, why, |text| path(text).filter(|_| !hides_system));
        let is_nested =
            |other: &str| Path::new(other).starts_with(&draft.mount) || Path::new(&draft.mount).starts_with(other);
        if let Some(other) = file.volumes[..index].iter().find(|other| !file.adopted && is_nested(&other.mount)) {
            checker.report(key("mount"), format!("`{}`: overlaps with the mount point of {}", draft.mount, other.name));
        }
        let size = match &draft.size {
            Some(text) => checker.size(&key("size"), text),
            None if file.machines.is_some() => checker.size(&key("size"), ""),
            None => None,
        };
        let kind = |text: &str| [Filesystem::Ext4, Filesystem::Xfs].into_iter().find(|kind| kind.word() == text);
        let filesystem = draft.filesystem.as_deref().unwrap_or("ext4");
        let filesystem = checker.read(&key("filesystem"), filesystem, "`ext4` or `xfs`", kind);
        if !matches!(draft.nodes.len(), 0 | 2..=4) {
            checker.report(key("nodes"), "a volume has 2 to 4 copies");
        }
        let mut node = |part: &str, name: &str| {
            checker.check_unique(&key(part), &key("nodes"), name);
            let position = |name: &str| remaining_nodes(file).position(|node| node.name == name);
            checker.read(&key(part), name, "the name of a node that stays in the cluster", position)
        };
        let nodes: Vec<_> = draft.nodes.iter().filter_map(|name| node("nodes", name)).collect();
        let tiebreaker = draft.tiebreaker.as_ref().and_then(|name| node("tiebreaker", name));
        let nodes =
            if nodes.is_empty() { (0..3).filter(|index| Some(*index) != tiebreaker).take(2).collect() } else { nodes };
        if tiebreaker.is_some() && remaining_nodes(file).count() < 3 {
            checker.report(key("tiebreaker"), "needs a third node");
        }
        let (name, service) = (draft.name.clone(), Service::default());
        Some(Self { name, size, mount: mount?, filesystem: filesystem?, nodes, tiebreaker, service })
    }
}

impl Service {
    fn of(index: usize, draft: &ServiceDraft, checker: &mut Checker) -> Self {
        let key = |name: &str| format!("service.{index}.{name}");
        let address = draft.address.as_ref().and_then(|text| checker.read(&key("address"), text, NET, Net::parse));
        if let Some(net) = address {
            checker.check_unique(&key("address"), "address", net.address);
        }
        let unit = |text: &str| {
            let plain = text.chars().all(|c| c.is_ascii_alphanumeric() || "-_.@:\\".contains(c));
            (plain && text.ends_with(".service") && !text.starts_with(['-', '.'])).then(|| text.to_owned())
        };
        let mut units = Vec::new();
        for text in &draft.units {
            checker.check_unique(&key("units"), "unit", text);
            units.extend(checker.read(&key("units"), text, "a unit such as `nginx.service`", unit));
        }
        let packages = checker.packages(&key("packages"), &draft.packages);
        Self { address, units, packages, timeout: checker.within(&key("timeout"), draft.timeout, "seconds", 20..=3600) }
    }
}
