//! For tests: what is really so on the nodes, whatever their tools print, and faults that the demo does not offer.

use super::pacemaker::status::SimRole;
use super::world::SimEvent;
use super::{Sim, answers};

/// The real state of a node.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is so or not by itself")]
pub struct NodeTruth {
    pub is_powered: bool,
    pub is_dead: bool,
    pub answers_ssh: bool,
    pub runs_corosync: bool,
    pub runs_pacemaker: bool,
    pub has_quorum: bool,
    /// Its votes are those of `corosync.conf`, and its qdevice runs if it has one.
    pub votes_as_configured: bool,
    /// The primitives that are started or promoted.
    pub serves: Vec<String>,
}

/// A fencing that was carried out.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FencingTruth {
    pub target: usize,
    pub was_powered: bool,
}

#[doc(hidden)]
impl Sim {
    pub fn node_truth(&self, node: usize) -> NodeTruth {
        let machine = &self.world.machines[node];
        let serving =
            machine.lrm.iter().filter(|(_, instance)| matches!(instance.role, SimRole::Started | SimRole::Promoted));
        NodeTruth {
            is_powered: machine.powered,
            is_dead: self.world.dead.contains(&node),
            answers_ssh: machine.runs() && machine.ssh,
            runs_corosync: machine.corosync,
            runs_pacemaker: machine.pacemaker,
            has_quorum: self.world.partition_of(node).is_some_and(|ring| ring.quorate),
            votes_as_configured: self.world.votes_of(node) == 1
                && machine.device_votes != Some(0)
                && machine.qdevice == self.world.scenario.qdevice,
            serves: serving.map(|(id, _)| id.clone()).collect(),
        }
    }

    /// All fencings so far, oldest first.
    pub fn fencings(&self) -> &[FencingTruth] {
        &self.world.fencings
    }

    /// Whether the configuration of a node, live or on its disk, has an element with this id.
    pub fn is_configured(&self, node: usize, id: &str) -> bool {
        let live = answers::pacemaker(&self.world, node).map(|partition| &partition.configuration);
        let stored = self.world.cib_files[node].as_ref().map(|file| &file.configuration);
        live.or(stored).is_some_and(|configuration| configuration.find_id(id).is_some())
    }

    /// Starts or stops the server of the qdevice.
    pub fn set_qnetd(&mut self, is_up: bool) {
        self.world.is_qnetd_up = is_up;
        self.world.soon(1000, SimEvent::DeviceVote);
    }

    /// Each start of a resource fails on a node from now on, as after a bad upgrade.
    #[doc(hidden)]
    pub fn break_configuration(&mut self, node: usize, resource: &str) {
        self.world.misconfigured.insert((node, resource.to_owned()));
    }

    /// A program is deleted on a node. What it has started keeps running.
    #[doc(hidden)]
    pub fn remove_program(&mut self, node: usize, path: &str) {
        self.world.scenario.node[node].lacks.push(path.to_owned());
    }

    /// A node loses its power, and nothing powers it on until [`Self::repair_node`].
    pub fn kill_node(&mut self, node: usize) {
        self.world.dead.insert(node);
        self.world.power_off(node);
    }

    /// A dead node can be powered on again.
    pub fn repair_node(&mut self, node: usize) {
        self.world.revive(node);
    }

    /// A machine with blank disks takes the place of a node. It is off.
    pub fn replace_node(&mut self, node: usize) {
        self.world.power_off(node);
        self.world.revive(node);
        self.world.cib_files[node] = None;
        self.world.blank_copies(node);
    }
}
