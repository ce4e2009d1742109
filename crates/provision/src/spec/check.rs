//! Checks a cluster file: its nodes, volumes and services.

use core::net::IpAddr;
use core::ops::RangeInclusive;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::{
    Corosync, Failover, Filesystem, Machines, Module, Node, Origin, PackageAccess, Sbd, Service, Spec, SpecError,
    Volume, objection, options,
};
use crate::completion::Part;
use crate::draft::{Draft, NodeDraft};
use crate::input::{quoted, value};

/// Collects the errors of a draft.
#[derive(Default)]
pub(super) struct Checker {
    errors: Vec<SpecError>,
    /// The values that may be used only once, each after its kind.
    used: BTreeSet<String>,
}

impl Checker {
    pub(super) fn report(&mut self, key: impl Into<String>, why: impl Into<String>) {
        self.errors.push(SpecError { key: key.into(), node: String::new(), why: why.into() });
    }

    /// A value that `read` accepts; otherwise its error is reported. `expected`: what to write if the value is missing.
    pub(super) fn read<T>(
        &mut self,
        key: &str,
        text: &str,
        expected: &str,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Option<T> {
        let value = if text.is_empty() {
            Err(format!("missing: {expected}"))
        } else {
            read(text).map_err(|why| format!("{}: {why}", quoted(text)))
        };
        value.map_err(|why| self.report(key, why)).ok()
    }

    pub(super) fn name(&mut self, key: &str, text: &str) -> Option<String> {
        self.read(key, text, "a name of letters, digits, `-` and `_`", value::name)
    }

    fn size(&mut self, key: &str, text: &str) -> Option<u64> {
        self.read(key, text, "a size such as `4 GiB`", value::size)
    }

    pub(super) fn size_or(&mut self, key: &str, text: Option<&str>, default: u64) -> u64 {
        text.and_then(|text| self.size(key, text)).unwrap_or(default)
    }

    /// One of some words; the first is the default.
    pub(super) fn choice(&mut self, key: &str, text: Option<&str>, words: &[&'static str]) -> Option<&'static str> {
        self.read(key, text.unwrap_or(words[0]), &words.join(" or "), |text| value::choice(text, words))
    }

    pub(super) fn within(
        &mut self,
        key: &str,
        number: Option<u32>,
        unit: &str,
        range: RangeInclusive<u32>,
    ) -> Option<u32> {
        if number.is_some_and(|number| !range.contains(&number)) {
            self.report(key, format!("out of range: write {} to {}{unit}", range.start(), range.end()));
        }
        number
    }

    pub(super) fn device(&mut self, key: &str, text: &str) -> Option<String> {
        let expected = "a device such as `/dev/disk/by-id/...`";
        self.read(key, text, expected, |text| {
            if text.starts_with("/dev/") {
                value::plain_path(text)
            } else {
                Err(format!("not below /dev: write {expected}"))
            }
        })
    }

    pub(super) fn packages(&mut self, key: &str, names: &[String]) -> Vec<String> {
        // A final `-` would remove the package.
        let package = |text: &str| {
            let name = value::plain(text, "+-.")?.to_ascii_lowercase();
            let is_valid = name.len() > 1 && !name.starts_with(['+', '-', '.']) && !name.ends_with('-');
            if is_valid { Ok(name) } else { Err("not a package: write for example `nginx`".to_owned()) }
        };
        names.iter().filter_map(|text| self.read(key, text, "a package such as `nginx`", package)).collect()
    }

    /// Reports a value that was used before for the same kind of thing.
    pub(super) fn check_unique(&mut self, key: &str, kind: &str, value: impl core::fmt::Display) {
        if !self.used.insert(format!("{kind} {value}")) {
            self.report(key, format!("{}: used twice in this file", quoted(&value.to_string())));
        }
    }

    /// An address that only one node, link or service may have.
    pub(super) fn unique_ip(&mut self, key: &str, text: &str) -> Option<IpAddr> {
        self.ip(key, text).inspect(|address| self.check_unique(key, "address", address))
    }

    pub(super) fn ip(&mut self, key: &str, text: &str) -> Option<IpAddr> {
        self.read(key, text, "an IP address", value::address)
    }
}

/// The position of a name among those that the file has; the error names the nearest one.
pub(super) fn position_among<'n>(
    name: &str,
    known: impl Iterator<Item = &'n String>,
    kind: &str,
) -> Result<usize, String> {
    let known: Vec<&String> = known.collect();
    known.iter().position(|own| *own == name).ok_or_else(|| {
        let nearest = known.iter().filter(|_| name.len() <= 64).min_by_key(|own| strsim::levenshtein(own, name));
        format!(
            "no such {kind} in this file{}",
            nearest.map_or_default(|own| format!("; did you mean {}?", quoted(own)))
        )
    })
}

/// Whether a volume on this directory would hide files of the system.
pub(super) fn is_system_path(path: &str) -> bool {
    let trees = ["/bin", "/boot", "/dev", "/etc", "/lib", "/proc", "/run", "/sbin", "/sys", "/usr"];
    let folders = ["/", "/home", "/opt", "/root", "/srv", "/tmp", "/var"];
    let of_var = ["cache", "lib", "log", "spool", "tmp"];
    // Software keeps its data in directories such as /usr/local/pgsql.
    let of_local = ["bin", "etc", "include", "lib", "man", "sbin", "share", "src"];
    let is_local_data = path.strip_prefix("/usr/local/").is_some_and(|name| !of_local.contains(&name));
    folders.contains(&path)
        || (trees.iter().any(|tree| Path::new(path).starts_with(tree)) && !is_local_data)
        || path.strip_prefix("/var/").is_some_and(|name| of_var.contains(&name))
}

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
        let checker = &mut Checker::default();
        let name = checker.name("name", &draft.name).unwrap_or_default();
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
            removed.extend(checker.name(&key, &volume.name).filter(|_| volume.remove));
            // The serial number of a virtual disk is not longer.
            checker.check_unique(&key, "volume", format_args!("{:.20}", volume.name));
        }
        let mut origin = Origin::default();
        assign_services(draft, &mut volumes, &mut origin, checker);
        let corosync = Corosync::of(draft, checker);
        let (fencing, fences) = options::fencing(draft, checker);
        let sbd = draft.sbd.as_ref().map(|sbd| Sbd::of(sbd, corosync.qdevice.is_some(), checker));
        let module = draft.drbd.as_ref().and_then(|drbd| Module::of(drbd, checker));
        if !draft.adopted && !draft.other.is_empty() {
            checker.report("other", "only for an adopted cluster");
        }
        let failover = Failover::of(draft, checker);
        let packages = draft.packages.as_ref().map_or_default(|packages| PackageAccess::of(packages, checker));
        origin.is_patch_server_decided = draft.drbd.as_ref().is_some_and(|drbd| drbd.patch_server.is_some());
        origin.completion.clone_from(&draft.completion);
        if let Some(completion) = &draft.completion
            && let Some(libvirt) = &completion.libvirt
            && completion.wants(Part::Fencing)
        {
            origin.fencing_hosts.push(options::host("libvirt", libvirt, checker));
        }
        if !checker.errors.is_empty() {
            return Err(core::mem::take(&mut checker.errors));
        }
        origin.objections = objection::find(draft);
        let without_nodes = draft.volumes.iter().filter(|volume| volume.nodes.is_empty());
        origin.with_default_copies = without_nodes.map(|volume| volume.name.clone()).collect();
        let with_disk = |node: &NodeDraft| Some((node.name.clone(), volume_of_disk(draft, node)?.clone()));
        origin.unnamed_disks = draft.nodes.iter().filter_map(with_disk).collect();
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
            packages,
            other: draft.other.clone(),
            failover,
            origin,
        })
    }
}

/// The nodes that are not removed.
pub(super) fn remaining_nodes(draft: &Draft) -> impl Iterator<Item = &NodeDraft> {
    draft.nodes.iter().filter(|node| !node.remove)
}

fn volume_name(draft: &Draft, key: &str, name: &str, checker: &mut Checker) -> Option<String> {
    let known = |name: &str| position_among(name, draft.volumes.iter().map(|volume| &volume.name), "volume");
    checker.read(key, name, "the name of a volume in this file", known).map(|_| name.to_owned())
}

/// Gives each volume its service. One service may name no volume: it gets the first one that no other service names.
fn assign_services(draft: &Draft, volumes: &mut [Volume], origin: &mut Origin, checker: &mut Checker) {
    origin.with_named_service = draft.services.iter().filter_map(|service| service.volume.clone()).collect();
    let mut unnamed =
        draft.volumes.iter().map(|volume| &volume.name).find(|name| !origin.with_named_service.contains(name));
    for (index, service) in draft.services.iter().enumerate() {
        let (key, checked) = (format!("service.{index}.volume"), Service::of(draft, index, checker));
        if service.volume.is_none() {
            origin.with_unnamed_service = unnamed.cloned();
        }
        let name = service.volume.as_ref().or_else(|| unnamed.take()).map_or("", String::as_str);
        if !draft.volumes.is_empty() && volume_name(draft, &key, name, checker).is_some() {
            checker.check_unique(&key, "service of", name);
        }
        if let Some(volume) = volumes.iter_mut().find(|volume| volume.name == name) {
            volume.service = checked;
        }
    }
}

/// The volume that the `disk` of a node is for: the first one that its `disks` does not name.
fn volume_of_disk<'d>(file: &'d Draft, node: &NodeDraft) -> Option<&'d String> {
    file.volumes.iter().map(|volume| &volume.name).find(|name| node.disk.is_some() && !node.disks.contains_key(*name))
}

impl Node {
    fn of(file: &Draft, index: usize, checker: &mut Checker) -> Option<Self> {
        let (draft, key) = (&file.nodes[index], |name: &str| format!("node.{index}.{name}"));
        let name = checker.read(&key("name"), &draft.name, "the host name, as `uname -n` prints it", value::host_name);
        if let Some(name) = &name {
            checker.check_unique(&key("name"), "node", name);
        }
        let address = checker.unique_ip(&key("address"), &draft.address);
        let link = draft.link.as_ref().and_then(|link| checker.unique_ip(&key("link"), link));
        if !draft.remove
            && remaining_nodes(file).next().is_some_and(|first| first.link.is_some() != draft.link.is_some())
        {
            checker.report(key("link"), "the second link needs an address on all nodes");
        }
        let first = volume_of_disk(file, draft).zip(draft.disk.as_ref());
        let mut disks = BTreeMap::new();
        for (volume, disk) in first.into_iter().chain(&draft.disks) {
            checker.check_unique(&key("disk"), &key("disk"), disk);
            disks.extend(volume_name(file, &key("disks"), volume, checker).zip(checker.device(&key("disk"), disk)));
        }
        if draft.libvirt.is_some() && file.machines.is_none() {
            checker.report(key("libvirt"), "only for machines that hatui makes: add [machines]");
        }
        let is_host = |text: &str| match file.machines {
            None => options::ssh_host(text),
            Some(_) => Err("only for a machine that exists: leave it out".to_owned()),
        };
        let ssh = draft.ssh.as_ref().and_then(|text| checker.read(&key("ssh"), text, "[USER@]HOST[:PORT]", is_host));
        let connection = options::connection(file, draft);
        let host = options::connections(file).iter().position(|host| Some(*host) == connection).unwrap_or_default();
        let user =
            checker.read(&key("user"), draft.user.as_deref().unwrap_or("root"), "the name of a user", value::user);
        Some(Self { name: name?, address: address?, user: user?, ssh, link, disks, host })
    }
}

impl Volume {
    fn of(file: &Draft, index: usize, checker: &mut Checker) -> Option<Self> {
        let (draft, key) = (&file.volumes[index], |name: &str| format!("volume.{index}.{name}"));
        let mount = checker.read(&key("mount"), &draft.mount, "an absolute path such as `/srv/store`", |text| {
            let path = value::plain_path(text)?;
            if is_system_path(&path) && !file.adopted {
                return Err(
                    "the volume would hide files of the system: use a directory such as `/srv/store`".to_owned()
                );
            }
            Ok(path)
        });
        let is_nested =
            |other: &str| Path::new(other).starts_with(&draft.mount) || Path::new(&draft.mount).starts_with(other);
        if let Some(other) = file.volumes[..index].iter().find(|other| !file.adopted && is_nested(&other.mount)) {
            checker.report(
                key("mount"),
                format!("{}: overlaps with the mount point of {}", quoted(&draft.mount), quoted(&other.name)),
            );
        }
        let size = match &draft.size {
            Some(text) => checker.size(&key("size"), text),
            None if file.machines.is_some() => checker.size(&key("size"), ""),
            None => None,
        };
        let filesystem = checker.choice(&key("filesystem"), draft.filesystem.as_deref(), &["ext4", "xfs"]);
        let filesystem = filesystem.map(|word| if word == "xfs" { Filesystem::Xfs } else { Filesystem::Ext4 });
        if !matches!(draft.nodes.len(), 0 | 2..=4) {
            checker.report(key("nodes"), "a volume has 2 to 4 copies");
        }
        let mut node = |part: &str, name: &str| {
            checker.check_unique(&key(part), &key("nodes"), name);
            let position =
                |name: &str| position_among(name, remaining_nodes(file).map(|node| &node.name), "remaining node");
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
