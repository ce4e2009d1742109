//! For tests: what is really so on the nodes, whatever their tools print, and faults that the demo does not offer.

use std::collections::{BTreeMap, BTreeSet};

use super::pacemaker::status::{AgentTask, Instance, Ix, Join, SimRole};
use super::pacemaker::xml::Element;
use super::world::{SimEvent, SimPartition, World};
use super::{Sim, answers};
use crate::wire::Stamp;

/// The real state of a node.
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
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FencingTruth {
    pub target: usize,
    pub was_powered: bool,
}

/// The role of a primitive on a node, as `crm_mon` would name it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct RoleTruth {
    pub node: usize,
    pub resource: String,
    pub role: &'static str,
}

/// What a ring has recorded. A crash or the loss of a node enters it only when the cluster notices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RingTruth {
    pub members: BTreeSet<usize>,
    pub dc: Option<usize>,
    pub has_quorum: bool,
    /// The nodes that must be fenced.
    pub unclean: BTreeSet<usize>,
    /// The ids of the location constraints.
    pub locations: BTreeSet<String>,
    /// By the id of each top-level resource that has clients.
    pub services: BTreeMap<String, RecordedService>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordedService {
    /// The names of the nodes on which any part of it is active.
    pub places: BTreeSet<String>,
    pub is_down: bool,
    /// When the stop of a part began that has not ended.
    pub stopping_since: Option<Stamp>,
}

fn services(configuration: &Element) -> impl Iterator<Item = &Element> {
    let has_clients = |part: &Element| part.get("class") != Some("stonith") && part.get("type") != Some("ping");
    configuration.resources().iter().filter(move |top| top.members().any(has_clients) && !top.is_disabled())
}

fn is_serving(top: &Element, instance: &Instance) -> bool {
    let role = if top.is_on("promotable") { SimRole::Promoted } else { SimRole::Started };
    instance.role == role && instance.pending.is_none() && !instance.failed
}

impl World {
    fn recorded_service(&self, top: &Element, ring: &SimPartition) -> RecordedService {
        let mut service = RecordedService { places: BTreeSet::new(), is_down: false, stopping_since: None };
        for part in top.members() {
            let mut serves = false;
            for (node, status) in &ring.status.nodes {
                let Some(instance) = status.instances.get(part.id()).filter(|own| own.is_active()) else { continue };
                service.places.insert(self.name(*node).to_owned());
                serves |= is_serving(top, instance) && status.join != Join::Down && !status.unclean;
                if instance.pending == Some(AgentTask::Stop) {
                    service.stopping_since = Some(instance.pending_since);
                }
            }
            service.is_down |= !serves;
        }
        service
    }

    fn really_serves(&self, top: &Element, part: &Element, node: Ix) -> bool {
        let machine = &self.machines[node];
        let is_up = machine.lrm.get(part.id()).is_some_and(|instance| is_serving(top, instance));
        is_up && machine.runs() && !machine.broken.contains(part.id())
    }
}

impl Sim {
    /// The rings that have a node which runs.
    pub fn ring_truths(&self) -> Vec<RingTruth> {
        let world = &self.world;
        let mut rings = Vec::new();
        for (id, ring) in &world.partitions {
            if !world.machines.iter().any(|machine| machine.runs_corosync() && machine.partition == Some(*id)) {
                continue;
            }
            let constraints = ring.configuration.child("constraints").into_iter();
            let locations = constraints.flat_map(|all| all.all("rsc_location"));
            let recorded = |top: &Element| (top.id().to_owned(), world.recorded_service(top, ring));
            rings.push(RingTruth {
                members: ring.members.clone(),
                dc: ring.dc,
                has_quorum: ring.quorate,
                unclean: ring.status.nodes.iter().filter(|(_, status)| status.unclean).map(|(node, _)| *node).collect(),
                locations: locations.map(|location| location.id().to_owned()).collect(),
                services: services(&ring.configuration).map(recorded).collect(),
            });
        }
        rings
    }

    /// For each service of the scenario, whether all its parts really serve now.
    pub fn service_truths(&self) -> BTreeMap<String, bool> {
        let world = &self.world;
        let serves = |top: &Element| {
            top.members().all(|part| (0..world.machines.len()).any(|node| world.really_serves(top, part, node)))
        };
        services(&world.scenario.configuration).map(|top| (top.id().to_owned(), serves(top))).collect()
    }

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

    /// The role of each primitive that is active on a node.
    pub fn role_truths(&self) -> BTreeSet<RoleTruth> {
        let mut roles = BTreeSet::new();
        for (node, machine) in self.world.machines.iter().enumerate() {
            for (resource, instance) in machine.lrm.iter().filter(|(_, instance)| instance.is_active()) {
                let role = instance.pending.and_then(AgentTask::pending_role).unwrap_or(instance.role.name());
                roles.insert(RoleTruth { node, resource: resource.clone(), role });
            }
        }
        roles
    }

    /// Whether the network keeps a node from the others.
    pub fn is_split(&self) -> bool {
        !self.world.isolated.is_empty()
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
    pub fn break_configuration(&mut self, node: usize, resource: &str) {
        self.world.misconfigured.insert((node, resource.to_owned()));
    }

    /// Each stop of a resource fails on a node from now on, so that the node is fenced.
    pub fn break_stop(&mut self, node: usize, resource: &str) {
        self.world.unstoppable.insert((node, resource.to_owned()));
    }

    /// A program is deleted on a node. What it has started keeps running.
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
