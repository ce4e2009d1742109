//! The simulated machines of `hatui demo provision`, and their faults.

use crate::app::FaultOffer;
use crate::model::Text;
use crate::provision::{Node, Spec, Value};
use crate::runtime::Clock;
use crate::sim::machines::{HOST, InitialMachine, PriorCluster, SimulatedMachines, StepFault};
use crate::transport::SharedMachines;

/// The cloud image on the simulated libvirt host.
const IMAGE: &str = "debian-12-genericcloud-amd64.qcow2";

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
        let machines = if spec.machines.is_some() {
            let addresses = spec.nodes.iter().map(|node| (node.name.clone(), node.address)).collect();
            SimulatedMachines::with_hosts(&[HOST], IMAGE, addresses, clock.now())
        } else {
            SimulatedMachines::new(
                &spec.nodes.iter().map(|node| existing_machine(spec, node)).collect::<Vec<_>>(),
                clock.now(),
            )
        };
        let nodes = [0, 1].map(|at| spec.nodes[at].name.clone());
        Self { machines: SharedMachines::new(machines, move || clock.now()), nodes, is_used: false, is_off: false }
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
            .map(|(_, key, description, repairs)| FaultOffer { key, words: Text::from(description), repairs })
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
        disk: 4 << 30,
        signatures: Vec::new(),
        packages: Vec::new(),
        past: PriorCluster::None,
    }
}
