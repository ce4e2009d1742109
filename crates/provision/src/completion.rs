//! What `hatui provision complete` is asked to do on a cluster that was made by hand. `plan/complete.rs` plans it.
//!
//! The cluster describes itself, as for `adopt`. The answers go to the places that a cluster file has for them: `fencing` and
//! `services` then name only what is to be added.

mod answers;

use std::collections::BTreeMap;

pub use answers::Answers;

use super::adopt::describe::is_same_node;
use super::draft::Draft;
use super::facts::Mount;
use super::inventory::{ConfiguredResource, Inventory};
use super::plan::complete::{is_stopped_midway, owned_units};
use super::spec::Spec;
use super::{Facts, describe_cluster};
use crate::draft::{NodeDraft, VolumeDraft};
use crate::model::states;
use crate::observe::setup::mount_of;

/// libvirt on the host of hatui.
pub const LOCAL_LIBVIRT: &str = "qemu:///system";

states! {
    /// A part of the completion that can be declined.
    Part {
        /// Nodes that only the CIB has.
        StrayNodes = "stray-nodes",
        /// Devices, their delay, and `stonith-enabled`.
        Fencing = "fencing",
        /// `two_node` with its wait for the peer, and no `no-quorum-policy=ignore`.
        Quorum = "quorum",
        /// knet with a key.
        Corosync = "corosync",
        /// DRBD and its mount under Pacemaker, with the fence handlers.
        Drbd = "drbd",
        /// A monitor for each server, and its order after the mount.
        Servers = "servers",
        /// No unit or line of `/etc/fstab` starts what the cluster owns.
        Boot = "boot",
        /// Corosync and Pacemaker start at boot.
        StartAtBoot = "start-at-boot",
        /// A qdevice for a pair, and no fencing delays. The cluster does not lack it: an answer names its machine.
        ThirdVote = "third-vote",
    }
}

/// The answers that a cluster file has no place for.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CompletionChoices {
    /// Each part that is missing here is wanted.
    pub choices: BTreeMap<Part, bool>,
    /// The libvirt host over which the nodes shall fence each other: `qemu:///system`.
    pub libvirt: Option<String>,
    /// The units that Pacemaker starts. The nodes report only the units that they are asked for.
    pub(super) units: Vec<String>,
}

impl CompletionChoices {
    pub fn wants(&self, part: Part) -> bool {
        self.choices.get(&part) != Some(&false)
    }
}

impl Spec {
    /// `None`: it describes a whole cluster, and not what one lacks.
    pub fn completion(&self) -> Option<&CompletionChoices> {
        self.origin.completion.as_ref()
    }

    /// Whether a device may not be verified yet. A test leaves out the fencing through such a device.
    pub fn may_need_verification(&self) -> bool {
        match self.completion() {
            Some(completion) => completion.wants(Part::Fencing) && !self.fences_by_host(),
            None => self.agents().next().is_some(),
        }
    }

    /// Where the user has written it.
    pub(crate) fn source(&self) -> &'static str {
        if self.completion().is_some() { "the answers" } else { "the cluster file" }
    }
}

/// A running cluster with the default answers.
pub fn describe_for_completion(facts: &Facts) -> Draft {
    let inventory = Inventory::of(facts);
    let described = describe_cluster(facts);
    let may_stop = !inventory.cib().has_services() || is_stopped_midway(&inventory);
    let completion = CompletionChoices {
        choices: [(Part::Corosync, may_stop)].into(),
        libvirt: None,
        units: inventory.cib().root().map_or_default(owned_units),
    };
    let mut draft = Draft { name: described.name, adopted: true, completion: Some(completion), ..Draft::default() };
    for (node, machine) in described.nodes.into_iter().zip(inventory.nodes()) {
        let mut name = node.name;
        // Pacemaker names a node without a name after its first address, if that is a host name.
        for entry in machine.corosync.iter().flat_map(|file| &file.nodes) {
            if let Some(host) = entry.get("ring0_addr")
                && !entry.contains_key("name")
                && is_same_node(entry, machine.report)
                && inventory.cib().all("node").iter().any(|known| known.get("uname") == host)
            {
                name.clone_from(host);
            }
        }
        draft.nodes.push(NodeDraft { name, address: node.address, link: node.link, ..NodeDraft::default() });
    }
    for file in inventory.distinct_resources() {
        let mut larger = draft.clone();
        larger.volumes.extend(volume(&inventory, &draft.nodes, file));
        if Spec::of(&larger).is_ok() {
            draft = larger;
        }
    }
    draft
}

/// `None`: nothing tells where it is mounted.
fn volume(inventory: &Inventory<'_>, nodes: &[NodeDraft], file: &ConfiguredResource) -> Option<VolumeDraft> {
    let mount = match inventory.cib().root().and_then(|cib| mount_of(cib, file)) {
        Some(resource) => Mount {
            directory: resource.parameter("directory")?.trim_end_matches('/').to_owned(),
            filesystem: resource.parameter("fstype").unwrap_or_default().to_owned(),
            ..Mount::default()
        },
        None => inventory.mounts_of(file).into_iter().next()?,
    };
    let mut volume = VolumeDraft { name: file.name.clone(), mount: mount.directory, ..VolumeDraft::default() };
    if mount.filesystem == "xfs" {
        volume.filesystem = Some(mount.filesystem);
    }
    for (node, machine) in nodes.iter().zip(inventory.nodes()) {
        if file.disk(&machine.report.name).is_some() {
            volume.nodes.push(node.name.clone());
        } else if file.hosts().any(|host| host == machine.report.name) {
            volume.tiebreaker = Some(node.name.clone());
        }
    }
    Some(volume)
}

/// Whether the libvirt host that was read runs the machines of all nodes.
pub fn is_on_host(facts: &Facts) -> bool {
    let Some(host) = facts.host(0) else { return false };
    let mut uuids = facts.nodes.iter().map(|node| node.read()?.uuid.as_ref());
    uuids.all(|uuid| uuid.is_some_and(|uuid| host.guests.contains_key(uuid)))
}
