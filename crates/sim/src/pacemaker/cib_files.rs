//! The CIB on the disk of each node, and which one wins when nodes meet.
//!
//! While Pacemaker runs, a node has the CIB of its partition. Its file is brought up to date when Pacemaker ends.

use super::edit::edit;
use super::status::{CibStatus, Ix, Join};
use super::xml::Element;
use crate::answers::{self, ToolOutput, cib};
use crate::scenario::Scenario;
use crate::wire::Stamp;
use crate::world::{ChangeAuthor, SimPartition, World};

pub(crate) const CIB_FOLDER: &str = "/var/lib/pacemaker/cib";

/// A CIB without its status.
#[derive(Debug, Clone)]
pub(crate) struct CibFile {
    admin_epoch: u64,
    epoch: u64,
    pub(crate) configuration: Element,
    pub(crate) change: ChangeAuthor,
}

impl CibFile {
    /// The CIB that a scenario begins with.
    pub(crate) fn initial(scenario: &Scenario, now: Stamp) -> Self {
        let at = Stamp::from_secs(now.secs().saturating_sub(86_477));
        let change = ChangeAuthor { at, client: "cibadmin".to_owned(), origin: 0 };
        Self { admin_epoch: 0, epoch: 24, configuration: scenario.configuration.clone(), change }
    }

    /// The CIB of a Pacemaker that finds no file.
    fn empty(change: ChangeAuthor) -> Self {
        let sections = ["crm_config", "nodes", "resources", "constraints"].map(|name| Element::new(name, &[]));
        let configuration = sections.into_iter().fold(Element::new("configuration", &[]), Element::with);
        Self { admin_epoch: 0, epoch: 0, configuration, change }
    }

    pub(crate) fn from_document(mut document: Element, change: ChangeAuthor) -> Self {
        Self {
            admin_epoch: document.get("admin_epoch").and_then(|number| number.parse().ok()).unwrap_or(0),
            epoch: document.get("epoch").and_then(|number| number.parse().ok()).unwrap_or(0),
            configuration: core::mem::take(document.child_mut("configuration")),
            change,
        }
    }
}

impl SimPartition {
    fn cib_file(&self) -> CibFile {
        CibFile {
            admin_epoch: self.admin_epoch,
            epoch: self.epoch,
            configuration: self.configuration.clone(),
            change: self.change.clone(),
        }
    }

    pub(crate) fn load(&mut self, file: CibFile) {
        self.admin_epoch = file.admin_epoch;
        self.epoch = file.epoch;
        self.configuration = file.configuration;
        self.change = file.change;
        self.updates = 0;
        self.loads += 1;
    }

    /// The highest version wins, whoever brings it. Neither quorum nor the time of a change counts.
    pub(crate) fn load_if_higher(&mut self, file: CibFile) {
        if (file.admin_epoch, file.epoch) > (self.admin_epoch, self.epoch) {
            self.load(file);
            self.plan = None;
        }
    }

    /// The first Pacemaker of a ring knows only its file. By `startup-fencing`, each node outside the ring may run resources.
    pub(crate) fn begin_with(&mut self, file: CibFile, nodes: usize) {
        self.load(file);
        self.status = CibStatus::default();
        self.dc = None;
        self.plan = None;
        self.fences.clear();
        self.fence_after.clear();
        for node in 0..nodes {
            if self.members.contains(&node) {
                self.status.node(node).join = Join::Pending;
            } else {
                self.status.node(node).unclean = self.configuration.has_fencing();
            }
        }
    }
}

impl World {
    /// The live document if Pacemaker runs on the node, else that of its disk with an empty status; `None`: it has no file.
    pub(crate) fn stored_cib(&self, node: Ix) -> Option<Element> {
        if let Some(partition) = answers::pacemaker(self, node) {
            return Some(cib::document(self, partition));
        }
        self.cib_file_document(node)
    }

    fn cib_file_document(&self, node: Ix) -> Option<Element> {
        let mut stopped = SimPartition::default();
        stopped.load(self.cib_files[node].clone()?);
        Some(cib::document(self, &stopped))
    }

    /// The CIB that a node brings to a join.
    pub(crate) fn held_cib(&self, node: Ix) -> CibFile {
        let held = answers::pacemaker(self, node).map(SimPartition::cib_file).or_else(|| self.cib_files[node].clone());
        held.unwrap_or_else(|| CibFile::empty(self.author(node, "crmd")))
    }

    pub(crate) fn author(&self, node: Ix, client: &str) -> ChangeAuthor {
        ChangeAuthor { at: self.now, client: client.to_owned(), origin: node }
    }

    /// Must be called before the Pacemaker of a node ends.
    pub(crate) fn save_cib(&mut self, node: Ix) {
        if let Some(partition) = answers::pacemaker(self, node) {
            self.cib_files[node] = Some(partition.cib_file());
        }
    }

    /// Must be called before the Pacemaker of a node starts. A start renews `cib-last-written`.
    pub(crate) fn bring_cib(&mut self, node: Ix) {
        let mut file = self.held_cib(node);
        file.change.at = self.now;
        let Some(id) = self.machines[node].partition else { return };
        let Some(partition) = self.partitions.get_mut(&id) else { return };
        if self.machines.iter().any(|other| other.pacemaker && other.partition == Some(id)) {
            partition.load_if_higher(file);
        } else {
            partition.begin_with(file, self.machines.len());
        }
    }

    /// Runs a tool with `CIB_file`. A Pacemaker that runs does not see the change, and overwrites it.
    pub(crate) fn edit_cib_file(&mut self, node: Ix, program: &str, args: &[&str]) -> ToolOutput {
        let Some(mut document) = self.cib_file_document(node) else {
            return ToolOutput::error("Could not connect to the CIB: No such device or address\n", 105, 14);
        };
        let Some(edited) = edit(&mut document, program, args) else {
            return ToolOutput::error(format!("{program}: the simulator cannot do this on a file\n"), 64, 14);
        };
        if edited.changed {
            self.cib_files[node] = Some(CibFile::from_document(document, self.author(node, program)));
        }
        edited.into_output(35)
    }

    /// `mv` of the folder with the CIB.
    pub(crate) fn set_cib_aside(&mut self, node: Ix) -> ToolOutput {
        match self.cib_files[node].take() {
            Some(_) => ToolOutput::text("", 3),
            None => ToolOutput::error(format!("mv: cannot stat '{CIB_FOLDER}': No such file or directory\n"), 1, 3),
        }
    }
}
