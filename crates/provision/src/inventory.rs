//! The facts of the machines, parsed once for a plan.

mod cib;
mod copy;
mod corosync_conf;
mod gap;
mod record;
mod resource;

use std::collections::BTreeMap;

pub(super) use cib::{Cib, unmanages};
pub(super) use corosync_conf::{COROSYNC_CONF, CorosyncConf, is_default_cluster};
pub(super) use gap::{Gap, UnknownFact};
pub(super) use record::{NodeRecord, RECORD, RecordedDisk};
pub(super) use resource::ConfiguredResource;

use super::facts::Mount;
use super::{Disk, Facts, Machine, MachineId};
use crate::model::tools::outage::survival::Survival;
use crate::observe::survival;

/// The machines that were read, without the libvirt hosts.
pub(super) struct Inventory<'a> {
    machines: BTreeMap<MachineId, MachineInventory<'a>>,
    /// The node whose CIB counts for the cluster.
    cib_source: Option<MachineId>,
}

/// One machine.
pub(super) struct MachineInventory<'a> {
    pub(super) report: &'a Machine,
    /// What hatui made there; `None`: nothing.
    pub(super) record: Option<NodeRecord>,
    pub(super) corosync: Option<CorosyncConf>,
    pub(super) resources: Vec<ConfiguredResource>,
    pub(super) cib: Cib,
    survival: Option<Survival>,
    /// What is unknown. The other values may lack something then.
    pub(super) gaps: Vec<Gap>,
}

/// The node whose Pacemaker status counts for the cluster; `None`: Pacemaker runs nowhere.
pub(super) fn leader<'m>(nodes: impl DoubleEndedIterator<Item = (usize, &'m Machine)>) -> Option<usize> {
    let online = nodes.rev().filter(|(_, machine)| !machine.online.is_empty());
    online.max_by_key(|(_, machine)| (machine.quorate, machine.online.len())).map(|(index, _)| index)
}

impl<'a> Inventory<'a> {
    pub(super) fn of(facts: &'a Facts) -> Self {
        let nodes = || facts.nodes.iter().enumerate().filter_map(|(index, probe)| Some((index, probe.read()?)));
        let others = facts.others.iter().filter_map(|(id, probe)| Some((*id, probe.read()?)));
        let all = nodes().map(|(index, report)| (MachineId::Node(index), report)).chain(others);
        let machines: BTreeMap<_, _> = all.map(|(id, report)| (id, MachineInventory::of(report))).collect();
        let leader = leader(nodes()).map(MachineId::Node).filter(|id| machines[id].cib.has_resources());
        // The CIB of a node that never joined is almost empty.
        let longest = nodes().max_by_key(|(_, report)| report.cib.as_ref().map(String::len));
        Self { machines, cib_source: leader.or(longest.map(|(index, _)| MachineId::Node(index))) }
    }

    /// A machine; `None`: it was not read.
    pub(super) fn machine(&self, id: MachineId) -> Option<&MachineInventory<'a>> {
        self.machines.get(&id)
    }

    /// The node with this index; `None`: it was not read.
    pub(super) fn node(&self, index: usize) -> Option<&MachineInventory<'a>> {
        self.machine(MachineId::Node(index))
    }

    /// The nodes that were read.
    pub(super) fn nodes(&self) -> impl Iterator<Item = &MachineInventory<'a>> {
        self.machines.iter().filter(|(id, _)| matches!(id, MachineId::Node(_))).map(|(_, machine)| machine)
    }

    /// The configuration of the cluster.
    pub(super) fn cib(&self) -> &Cib {
        self.cib_source.map_or(&Cib::Missing, |id| &self.machines[&id].cib)
    }

    /// The node that has reported that configuration.
    pub(super) fn cib_source(&self) -> Option<MachineId> {
        self.cib_source
    }

    /// Whether a node is online in the cluster with that configuration.
    pub(super) fn is_online(&self, node: &str) -> bool {
        self.cib_source.is_some_and(|id| self.machines[&id].report.online.iter().any(|name| name == node))
    }

    /// What `cluster survive` has left in the cluster, or else on a node outside it.
    pub(super) fn survival(&self) -> Option<&Survival> {
        let source = self.cib_source.and_then(|id| self.machine(id));
        source.into_iter().chain(self.nodes()).find_map(|node| node.survival.as_ref())
    }

    /// `corosync.conf` of each node, unless it is that of the package.
    pub(super) fn corosync_files(&self) -> impl Iterator<Item = &CorosyncConf> {
        self.nodes().filter_map(|node| node.corosync.as_ref()).filter(|file| !is_default_cluster(file))
    }

    /// A DRBD resource, as each node that has it configures it.
    pub(super) fn resources(&self, name: &str) -> impl Iterator<Item = &ConfiguredResource> {
        self.nodes().filter_map(move |node| node.resource(name))
    }

    /// Each DRBD resource, as the first node that has it configures it.
    pub(super) fn distinct_resources(&self) -> Vec<&ConfiguredResource> {
        let mut all: Vec<&ConfiguredResource> = Vec::new();
        for file in self.nodes().flat_map(|node| &node.resources) {
            if all.iter().all(|known| known.name != file.name) {
                all.push(file);
            }
        }
        all
    }

    /// Where a DRBD resource is mounted. A line of `/etc/fstab` does not count, because the device may have another use by now.
    pub(super) fn mounts_of(&self, file: &ConfiguredResource) -> Vec<Mount> {
        let mut mounts: Vec<Mount> = self.nodes().flat_map(|node| node.report.mounts.clone()).collect();
        mounts.retain(|mount| file.has_device(&mount.device));
        mounts
    }

    /// A DRBD resource, as one node configures it.
    pub(super) fn resource(&self, node_index: usize, name: &str) -> Option<&ConfiguredResource> {
        self.node(node_index)?.resource(name)
    }
}

impl<'a> MachineInventory<'a> {
    fn of(report: &'a Machine) -> Self {
        let (resources, cib) = (report.configured_resources(), Cib::parse(report.cib.as_deref()));
        let gaps = gap::find(report, &cib, &resources);
        let survival = cib.root().and_then(|root| survival::read(root, report.admin_epoch));
        Self {
            report,
            record: NodeRecord::of(report),
            corosync: report.corosync_conf(),
            resources,
            cib,
            survival,
            gaps,
        }
    }

    /// The DRBD resource with this name.
    pub(super) fn resource(&self, name: &str) -> Option<&ConfiguredResource> {
        self.resources.iter().find(|resource| resource.name == name)
    }

    /// Whether hatui wrote `corosync.conf`; `None`: there is no such file.
    pub(super) fn has_own_corosync_conf(&self) -> Option<bool> {
        self.report.files.get(COROSYNC_CONF).map(|file| file.written.is_some())
    }

    /// Whether hatui set it up for some cluster.
    pub(super) fn is_own(&self) -> bool {
        self.record.is_some() || self.has_own_corosync_conf() == Some(true)
    }

    /// Whether it belongs to a cluster that hatui did not make. The default cluster of the package does not count.
    pub(super) fn is_foreign(&self) -> bool {
        let is_real =
            |node: &BTreeMap<String, String>| node.get("ring0_addr").is_some_and(|address| address != "127.0.0.1");
        self.has_own_corosync_conf() == Some(false) && self.corosync.iter().flat_map(|file| &file.nodes).any(is_real)
    }

    /// The disk that has the copy of a volume already, by the resource file. If that is lost, hatui's record counts, but only for
    /// a finished volume: until then the disk can still have the metadata of someone else. `machine`: this one, perhaps after steps.
    pub(super) fn disk_with_copy<'m>(&self, volume: &str, machine: &'m Machine) -> Option<&'m Disk> {
        let configured = self.resource(volume).and_then(|file| file.disk(&machine.name));
        let recorded = self.record.iter().flat_map(|record| &record.disks).find(|disk| disk.volume == volume);
        let recorded = recorded.filter(|_| self.cib.manages(volume)).map(|disk| disk.path.as_str());
        configured.into_iter().chain(recorded).find_map(|name| machine.disk(name).filter(|disk| disk.has_metadata()))
    }

    /// The disks that the resource files name for volumes under Pacemaker.
    pub(super) fn disks_in_service(&self) -> impl Iterator<Item = &'a Disk> {
        let report = self.report;
        let files = self.resources.iter().filter(|file| file.is_own && self.cib.manages(&file.name));
        files.filter_map(move |file| report.disk(file.disk(&report.name)?))
    }
}

impl Facts {
    /// Whether Pacemaker manages a volume.
    pub fn manages(&self, volume: &str) -> bool {
        Inventory::of(self).cib().manages(volume)
    }
}

impl Machine {
    /// Its package of LINSTOR.
    pub(super) fn linstor_package(&self) -> Option<&String> {
        self.packages.keys().find(|name| name.starts_with("linstor-"))
    }

    /// The line of `/etc/fstab` for a mount point.
    pub(super) fn fstab_line(&self, mount: &str) -> Option<&str> {
        let mut lines = self.text("/etc/fstab")?.lines().filter(|line| !line.trim_start().starts_with('#'));
        lines.find(|line| line.split_whitespace().nth(1) == Some(mount))
    }
}
