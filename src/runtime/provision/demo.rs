//! The simulated machines of `hatui demo provision`, their faults, and the cluster that they become.

use core::net::IpAddr;
use std::sync::Arc;

use super::{Connections, Endpoint};
use crate::app::event::FaultOffer;
use crate::error::UserError;
use crate::model::Text;
use crate::model::tools::known_agents::KnownFenceAgent;
use crate::provision::fencing::{FIXED_DELAY, PRIORITY_DELAY, RANDOM_DELAY};
use crate::provision::spec::{Node, Spec, Value};
use crate::runtime::Clock;
use crate::runtime::select::HostPaths;
use crate::sim::machines::{HOST, HandMade, InitialMachine, PriorCluster, SimulatedMachines, StepFault};
use crate::sim::{BuiltCluster, BuiltDelays, BuiltNode, BuiltResource, Scenario};
use crate::transport::{SharedMachines, Transport};

/// The cloud image on the simulated libvirt host.
const IMAGE: &str = "debian-12-genericcloud-amd64.qcow2";

/// The size of the blank disk of an existing machine.
const DISK_SIZE: u64 = 4 << 30;

/// Machines as a description needs them: with these names and addresses, and blank disks.
pub(super) struct Demo {
    pub(super) machines: SharedMachines,
    nodes: [String; 2],
    /// Whether the machines were changed: then later descriptions are about the same machines.
    pub(super) is_used: bool,
    /// Whether the first node was powered off.
    is_off: bool,
}

impl Demo {
    pub(super) fn new(spec: &Spec, clock: Clock) -> Self {
        let machines = if let Some(wanted) = &spec.machines {
            let addresses = spec.nodes.iter().map(|node| (node.name.clone(), node.address)).collect();
            let mut machines = SimulatedMachines::with_hosts(&[HOST], IMAGE, addresses, clock.now());
            machines.furnish_hosts(&wanted.network);
            machines
        } else {
            existing_machines(spec, clock)
        };
        let nodes = [0, 1].map(|at| spec.nodes[at].name.clone());
        Self { machines: SharedMachines::new(machines, move || clock.now()), nodes, is_used: false, is_off: false }
    }

    /// The cluster of the classic tutorial, and the way to its nodes.
    pub(super) fn made_by_hand(clock: Clock) -> (Self, Connections) {
        let machines = SharedMachines::new(HandMade::default().build(clock.now()), move || clock.now());
        let nodes = HandMade::NODES.map(str::to_owned);
        let endpoints =
            nodes.clone().map(|name| Endpoint { transport: Transport::Machine(machines.clone(), name), sudo: false });
        let connections = Connections::running(endpoints.into(), nodes.to_vec(), &HostPaths::default(), clock);
        (Self { machines, nodes, is_used: false, is_off: false }, connections)
    }

    /// The faults that are possible now; none before the run.
    pub(super) fn faults(&self) -> Vec<FaultOffer> {
        let [first, second] = &self.nodes;
        let is_there = |name: &str| self.is_used && self.machines.at_now(|machines| machines.is_reachable(name));
        let offers = [
            (is_there(first), 'k', format!("power off {first}"), false),
            (self.is_off, 'r', format!("turn {first} on again"), true),
            (is_there(second), 'c', format!("lose the connection to {second} during its next step"), false),
            (is_there(second), 'f', format!("let the next step on {second} fail"), false),
        ];
        let possible = offers.into_iter().filter(|(is_possible, ..)| *is_possible);
        possible
            .map(|(_, key, description, repairs)| FaultOffer { key, description: Text::from(description), repairs })
            .collect()
    }

    /// Injects a fault.
    pub(super) fn inject(&mut self, key: char) {
        let [first, second] = &self.nodes;
        self.machines.at_now(|machines| match key {
            'k' => machines.cut_power(first),
            'r' => machines.repair(first),
            'c' => machines.inject_fault(second, StepFault::ConnectionLost),
            'f' => machines.inject_fault(second, StepFault::Fails),
            _ => {}
        });
        match key {
            'k' => self.is_off = true,
            'r' => self.is_off = false,
            _ => {}
        }
    }
}

/// The connections to the cluster of the classic tutorial, and the names of its nodes.
pub(crate) fn made_by_hand(
    clock: Clock,
    prepare: impl FnOnce(&mut SimulatedMachines),
) -> (Arc<Connections>, Vec<String>) {
    let (demo, connections) = Demo::made_by_hand(clock);
    demo.machines.at_now(prepare);
    (Arc::new(connections), demo.nodes.into())
}

/// Servers with a second network, and with old data on a second spare disk.
fn existing_machines(spec: &Spec, clock: Clock) -> SimulatedMachines {
    let mut servers: Vec<_> = spec.nodes.iter().map(|node| existing_machine(spec, node)).collect();
    // The machine of qnetd has the name that the simulated connections give it.
    if let Some((address, node)) = spec.corosync.qdevice.zip(spec.nodes.first()) {
        servers.push(InitialMachine {
            name: HOST.to_owned(),
            address,
            bmc: String::new(),
            ..existing_machine(spec, node)
        });
    }
    let mut machines = SimulatedMachines::new(&servers, clock.now());
    for (node, number) in spec.nodes.iter().zip(11..=u8::MAX) {
        machines.add_address(&node.name, IpAddr::from([198, 51, 100, number]));
        machines.add_disk(&node.name, "archive", 4 * DISK_SIZE);
        machines.add_signature(&node.name, "/dev/vdc", "xfs");
    }
    machines
}

/// An existing machine.
fn existing_machine(spec: &Spec, node: &Node) -> InitialMachine {
    let bmc = if let Some(Value::Plain(address)) =
        spec.fencing.as_ref().and_then(|agent| agent.nodes.get(&node.name)?.get("ip"))
    {
        address.clone()
    } else {
        String::new()
    };
    InitialMachine {
        name: node.name.clone(),
        address: node.address,
        bmc,
        disk: DISK_SIZE,
        signatures: Vec::new(),
        packages: Vec::new(),
        past: PriorCluster::None,
    }
}

/// The cluster that the wizard built.
pub fn scenario_from_spec(spec: &Spec) -> Result<Scenario, UserError> {
    built_cluster(spec).and_then(|cluster| cluster.scenario()).ok_or_else(|| {
        UserError::outside("cannot simulate this cluster", "it has no volume or no node", "hatui demo two-nodes")
    })
}

fn built_cluster(spec: &Spec) -> Option<BuiltCluster<'_>> {
    let volume = spec.volumes.first()?;
    let nodes = spec.nodes.iter().enumerate().map(|(index, node)| BuiltNode {
        name: node.name.clone(),
        addresses: [node.address].into_iter().chain(node.link).map(|address| address.to_string()).collect(),
        has_copy: volume.nodes.contains(&index),
    });
    let resources = volume.bind_mounts().into_iter();
    let resources = resources.map(|mount| BuiltResource { id: mount.id, parameters: mount.parameters });
    let delays = match (spec.is_pair(), spec.is_adopted) {
        (false, _) => BuiltDelays::default(),
        (true, false) => BuiltDelays { priority: PRIORITY_DELAY, random: RANDOM_DELAY, fixed: 0 },
        (true, true) => BuiltDelays { fixed: FIXED_DELAY, ..BuiltDelays::default() },
    };
    Some(BuiltCluster {
        token_ms: spec.token_in_force().as_millis().try_into().ok()?,
        has_qdevice: spec.corosync.qdevice.is_some(),
        delays,
        name: &spec.name,
        nodes: nodes.collect(),
        fence_agent: spec.fencing.as_ref().map_or(KnownFenceAgent::Virsh.name(), |agent| &agent.name),
        volume: &volume.name,
        group: volume.group_id(),
        size: volume.size.unwrap_or(DISK_SIZE),
        mount: &volume.mount,
        filesystem: volume.filesystem.word(),
        has_drbd_84: spec.module.as_ref().is_none_or(|module| module.version.starts_with("8.")),
        address: volume.service.address.map(|net| net.addr().to_string()),
        resources: resources.collect(),
        units: volume.service.all_units().collect(),
    })
}
