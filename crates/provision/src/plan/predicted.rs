//! The nodes as the planned steps will leave them, as far as later steps rely on it.

use core::ops::Deref;

use super::machines;
use crate::facts::Account;
use crate::inventory::COROSYNC_CONF;
use crate::spec::Spec;
use crate::{Disk, DrbdCopy, Facts, File, Machine, MachineId};

/// The machines of the nodes, by index: as read or as hatui will make them, and with the effects of the steps so far.
#[derive(Clone)]
pub(super) struct Predicted {
    nodes: Vec<Machine>,
    are_resources_stopped: bool,
}

impl Deref for Predicted {
    type Target = [Machine];

    fn deref(&self) -> &[Machine] {
        &self.nodes
    }
}

impl Predicted {
    pub(super) fn new(spec: &Spec, facts: &Facts) -> Self {
        let machine = |index| {
            facts.machine(MachineId::Node(index)).cloned().unwrap_or_else(|| machines::expected(spec, facts, index))
        };
        Self { nodes: spec.node_indexes().map(machine).collect(), are_resources_stopped: false }
    }

    /// A node gets a file. `text`: `None` if it is secret, or still unknown.
    pub(super) fn write_file(&mut self, node_index: usize, path: &str, text: Option<&str>) {
        let file = File { text: text.map(str::to_owned), written: Some(String::new()), ..File::default() };
        self.nodes[node_index].files.insert(path.to_owned(), file);
    }

    pub(super) fn set_enabled(&mut self, node_index: usize, unit: &str, is_enabled: bool) {
        let name = format!("{}.service", unit.trim_end_matches(".service"));
        self.nodes[node_index].units.entry(name).or_default().enabled = is_enabled;
    }

    /// The qdevice votes for a node.
    pub(super) fn give_vote(&mut self, node_index: usize) {
        self.nodes[node_index].has_vote = true;
    }

    /// A node loses the cluster that came with its packages.
    pub(super) fn remove_stock_cluster(&mut self, node_index: usize) {
        let node = &mut self.nodes[node_index];
        node.files.remove(COROSYNC_CONF);
        node.cib = None;
        leave_cluster(node);
    }

    pub(super) fn add_user(&mut self, node_index: usize, account: Account) {
        let machine = &mut self.nodes[node_index];
        machine.groups.entry(account.gid).or_insert_with(|| account.name.clone());
        machine.users.push(account);
    }

    pub(super) fn stop_resources(&mut self) {
        self.are_resources_stopped = true;
    }

    pub(super) fn are_resources_stopped(&self) -> bool {
        self.are_resources_stopped
    }

    /// Corosync and Pacemaker stop on all nodes, and with them these volumes.
    pub(super) fn stop_cluster(&mut self, volumes: &[&str]) {
        for node in &mut self.nodes {
            leave_cluster(node);
            for (_, copy) in node.drbd.replicas.iter_mut().filter(|(name, _)| volumes.contains(&name.as_str())) {
                let DrbdCopy { format, peers, is_new, filesystem, .. } = core::mem::take(copy);
                *copy = DrbdCopy { format, peers, is_new, filesystem, ..DrbdCopy::default() };
            }
        }
    }

    pub(super) fn load_module(&mut self, node_index: usize, version: &str) {
        version.clone_into(&mut self.nodes[node_index].drbd.module);
    }

    pub(super) fn attach_disk(&mut self, node_index: usize, disk: Disk) {
        self.nodes[node_index].disks.push(disk);
    }

    /// The disk with the same path changes.
    pub(super) fn change_disk(&mut self, node_index: usize, disk: Disk) {
        if let Some(old) = self.nodes[node_index].disks.iter_mut().find(|old| old.path == disk.path) {
            *old = disk;
        }
    }
}

fn leave_cluster(node: &mut Machine) {
    node.members.clear();
    node.online.clear();
    node.quorate = false;
    node.has_vote = false;
}
