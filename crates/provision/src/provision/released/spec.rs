//! The checked description of a cluster as release 0.3.0 has it.
//!
//! A conversion moves the values that have a released field out of the working type, and keeps the remainder in [`Origin`]. So a
//! field that the working `Spec`, `Volume` or `Service` gains needs no code here, and comes back with the released `Spec`.

use core::mem::take;
use std::collections::BTreeMap;

use crate::provision::spec::{Spec as WorkingSpec, Volume as WorkingVolume};
use crate::provision::{
    Agent, Corosync, Failover, Fence, Filesystem, MachineId, Machines, Module, Net, Node, Sbd, Secret, SpecError, Value,
};
use crate::wire::Stepwise;

/// What the cluster shall be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Spec {
    /// The name of the cluster.
    pub name: String,
    /// Whether the cluster is only compared with this description, and never changed.
    pub is_adopted: bool,
    /// How to make the machines; `None`: they exist.
    pub machines: Option<Machines>,
    /// The nodes: at least two.
    pub nodes: Vec<Node>,
    /// The replicated volumes, each with its service: at least one, unless the cluster is adopted.
    pub volumes: Vec<Volume>,
    /// The nodes that are removed.
    pub leaving: Vec<Node>,
    /// The names of the volumes that are removed.
    pub removed: Vec<String>,
    /// Options of Corosync.
    pub corosync: Corosync,
    /// The fence agent; `None`: `fence_virsh` for the machines that hatui makes, else none.
    pub fencing: Option<Agent>,
    /// More fence devices.
    pub fences: Vec<Fence>,
    /// Fencing by a watchdog.
    pub sbd: Option<Sbd>,
    /// The DRBD module; `None`: that of the kernel.
    pub module: Option<Module>,
    /// The other resources and constraints of an adopted cluster as text, by id.
    pub other: BTreeMap<String, String>,
    /// How the cluster reacts to failures.
    pub failover: Failover,
    /// What the file left open, and what only a cluster that exists may have.
    pub origin: Origin,
}

impl Spec {
    /// Parses and checks the text of a cluster file.
    pub fn parse(text: &str) -> Result<Self, Vec<SpecError>> {
        WorkingSpec::parse(text).map(Self::from_working)
    }

    /// The node with this name.
    pub fn node(&self, name: &str) -> Option<&Node> {
        self.nodes.iter().find(|node| node.name == name)
    }

    /// The names of the nodes.
    pub fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| node.name.clone()).collect()
    }

    /// The indexes of the nodes.
    pub fn node_indexes(&self) -> core::ops::Range<usize> {
        0..self.nodes.len()
    }

    /// The libvirt hosts, as in [`Machines::hosts`]; empty: the machines exist.
    pub fn hosts(&self) -> &[Option<String>] {
        self.machines.as_ref().map_or(&[], |machines| &machines.hosts)
    }

    /// All machines on which steps can run.
    pub fn machine_ids(&self) -> Vec<MachineId> {
        self.working().machine_ids()
    }

    /// The names of all volumes in the file, also of those that are removed.
    pub fn volume_names(&self) -> impl Iterator<Item = &str> {
        self.volumes.iter().map(|volume| &volume.name).chain(&self.removed).map(String::as_str)
    }

    /// The volumes of which a node has a copy.
    pub fn volumes_on(&self, node_index: usize) -> impl Iterator<Item = &Volume> {
        self.volumes.iter().filter(move |volume| volume.nodes.contains(&node_index))
    }

    /// Whether each of two nodes keeps the quorum alone. Then they can fence each other at the same time.
    pub fn is_pair(&self) -> bool {
        self.nodes.len() == 2 && self.corosync.qdevice.is_none()
    }

    /// Whether the nodes fence each other over their libvirt hosts.
    pub fn fences_by_host(&self) -> bool {
        self.machines.is_some() && self.fencing.is_none()
    }

    /// Whether there are fence devices besides SBD.
    pub fn has_fence_devices(&self) -> bool {
        self.fences_by_host() || self.agents().next().is_some()
    }

    /// The fence agents that the file names.
    pub fn agents(&self) -> impl Iterator<Item = &Agent> {
        Stepwise(self.fencing.iter().chain(self.fences.iter().map(|fence| &fence.agent)))
    }

    /// The parameters of these agents, for all nodes and for each one.
    pub fn fence_parameters(&self) -> impl Iterator<Item = (&String, &Value)> {
        self.agents().flat_map(|agent| agent.parameters.iter().chain(agent.nodes.values().flatten()))
    }

    /// The secrets among the fence parameters.
    pub fn secrets(&self) -> impl Iterator<Item = &Secret> {
        self.fence_parameters()
            .filter_map(|(_, value)| if let Value::Secret(secret) = value { Some(secret) } else { None })
    }
}

/// What a [`Spec`] keeps about its file.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Origin {
    /// The working type, with defaults in place of the released fields.
    remainder: Box<WorkingSpec>,
    /// The same for each volume that has a remainder, by its name.
    volumes: BTreeMap<String, WorkingVolume>,
}

/// A replicated volume.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Volume {
    /// The name of the DRBD resource.
    pub name: String,
    /// The least size in bytes.
    pub size: Option<u64>,
    /// The mount point.
    pub mount: String,
    /// The file system.
    pub filesystem: Filesystem,
    /// The indexes of the nodes with a copy: at least two.
    pub nodes: Vec<usize>,
    /// The index of a node that has a vote in DRBD's quorum, but no copy.
    pub tiebreaker: Option<usize>,
    /// What runs on it.
    pub service: Service,
}

impl Volume {
    /// The indexes of the nodes on which DRBD runs for it.
    pub fn members(&self) -> Vec<usize> {
        self.nodes.iter().copied().chain(self.tiebreaker).collect()
    }
}

/// What runs on the node with the mounted volume.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Service {
    /// The service address.
    pub address: Option<Net>,
    /// systemd units, in the order of their start.
    pub units: Vec<String>,
    /// The packages of these units.
    pub packages: Vec<String>,
    /// The timeout for each start and stop in seconds; `None`: the defaults.
    pub timeout: Option<u32>,
}

impl Spec {
    #[doc(hidden)]
    pub fn from_working(mut spec: WorkingSpec) -> Self {
        let mut volumes = Vec::new();
        let mut remainders = BTreeMap::new();
        for mut remainder in take(&mut spec.volumes) {
            let volume = Volume::take_from(&mut remainder);
            if remainder != WorkingVolume::default() {
                remainders.insert(volume.name.clone(), remainder);
            }
            volumes.push(volume);
        }

        Self {
            name: take(&mut spec.name),
            is_adopted: take(&mut spec.is_adopted),
            machines: take(&mut spec.machines),
            nodes: take(&mut spec.nodes),
            leaving: take(&mut spec.leaving),
            removed: take(&mut spec.removed),
            corosync: take(&mut spec.corosync),
            fencing: take(&mut spec.fencing),
            fences: take(&mut spec.fences),
            sbd: take(&mut spec.sbd),
            module: take(&mut spec.module),
            other: take(&mut spec.other),
            failover: take(&mut spec.failover),
            volumes,
            origin: Origin { remainder: Box::new(spec), volumes: remainders },
        }
    }

    #[doc(hidden)]
    pub fn working(&self) -> WorkingSpec {
        let mut spec = self.clone();
        let volumes = spec.volumes.into_iter().map(|volume| {
            let remainder = spec.origin.volumes.remove(&volume.name).unwrap_or_default();
            volume.put_into(remainder)
        });

        WorkingSpec {
            name: spec.name,
            is_adopted: spec.is_adopted,
            machines: spec.machines,
            nodes: spec.nodes,
            leaving: spec.leaving,
            removed: spec.removed,
            corosync: spec.corosync,
            fencing: spec.fencing,
            fences: spec.fences,
            sbd: spec.sbd,
            module: spec.module,
            other: spec.other,
            failover: spec.failover,
            volumes: volumes.collect(),
            ..*spec.origin.remainder
        }
    }
}

impl Volume {
    pub(super) fn take_from(volume: &mut WorkingVolume) -> Self {
        let service = &mut volume.service;
        Self {
            name: take(&mut volume.name),
            size: take(&mut volume.size),
            mount: take(&mut volume.mount),
            filesystem: take(&mut volume.filesystem),
            nodes: take(&mut volume.nodes),
            tiebreaker: take(&mut volume.tiebreaker),
            service: Service {
                address: take(&mut service.address),
                units: take(&mut service.units),
                packages: take(&mut service.packages),
                timeout: take(&mut service.timeout),
            },
        }
    }

    fn put_into(self, mut volume: WorkingVolume) -> WorkingVolume {
        volume.name = self.name;
        volume.size = self.size;
        volume.mount = self.mount;
        volume.filesystem = self.filesystem;
        volume.nodes = self.nodes;
        volume.tiebreaker = self.tiebreaker;
        volume.service.address = self.service.address;
        volume.service.units = self.service.units;
        volume.service.packages = self.service.packages;
        volume.service.timeout = self.service.timeout;
        volume
    }
}
