//! What a `Spec` keeps about its file, and what the file leaves open. For a new cluster the order of the file decides that; for
//! one that exists, the cluster does.
//!
//! Node numbers, minors and ports are read from the machines, so that they survive any edit of the file.

use super::{Objection, Spec};
use crate::Facts;
use crate::completion::CompletionChoices;
use crate::inventory::Inventory;

/// What a [`Spec`] keeps about its file.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Origin {
    /// The values that only a cluster that exists may have.
    pub(crate) objections: Vec<Objection>,
    /// Whether the file has `patch-server`, with either value.
    pub(crate) is_patch_server_decided: bool,
    pub(crate) completion: Option<CompletionChoices>,
    /// The files, the units and the mount points about which a rebuild asks the machines.
    pub(crate) carried: Vec<String>,
    pub(crate) units: Vec<String>,
    pub(crate) mount_points: Vec<String>,
    /// The libvirt host of a completion, as in [`super::Machines::hosts`].
    pub(super) fencing_hosts: Vec<Option<String>>,
    /// The volumes that a service names.
    pub(super) with_named_service: Vec<String>,
    /// The volume that got the service which names none.
    pub(super) with_unnamed_service: Option<String>,
    /// The volumes without `nodes`.
    pub(super) with_default_copies: Vec<String>,
    /// The nodes with `disk`, each with the volume that got it.
    pub(super) unnamed_disks: Vec<(String, String)>,
}

impl Spec {
    /// `Self::anchored`, for what shows or tests a cluster.
    pub fn anchored_by(&self, facts: &Facts) -> Self {
        self.anchored(&Inventory::of(facts))
    }

    /// This description, with all that only the order of the file has decided taken from the cluster instead.
    pub(crate) fn anchored(&self, inventory: &Inventory<'_>) -> Self {
        let mut spec = self.clone();
        spec.anchor_copies(inventory);
        spec.anchor_service(inventory);
        spec.anchor_disks(inventory);
        spec
    }

    /// The nodes with a copy keep it.
    fn anchor_copies(&mut self, inventory: &Inventory<'_>) {
        let nodes = &self.nodes;
        for volume in self.volumes.iter_mut().filter(|volume| self.origin.with_default_copies.contains(&volume.name)) {
            let has_copy =
                |index: &usize| inventory.resources(&volume.name).any(|file| file.disk(&nodes[*index].name).is_some());
            let mut candidates: Vec<_> = (0..nodes.len()).filter(|index| Some(*index) != volume.tiebreaker).collect();
            candidates.sort_by_key(|index| !has_copy(index));
            candidates.truncate(2);
            candidates.sort_unstable();
            volume.nodes = candidates;
        }
    }

    /// The service without a `volume` stays on the volume that has its address or a unit, or else on the only one with a service.
    fn anchor_service(&mut self, inventory: &Inventory<'_>) {
        let position = |name: &String| self.volumes.iter().position(|volume| volume.name == *name);
        let Some(first) = self.origin.with_unnamed_service.as_ref().and_then(position) else { return };
        let (cib, service) = (inventory.cib(), &self.volumes[first].service);
        let group = |index: &usize| cib.group_of(&self.volumes[*index].name);
        let is_open = |index: &usize| !self.origin.with_named_service.contains(&self.volumes[*index].name);
        // The first member of a group is its file system.
        let has_service = |index: &usize| group(index).is_some_and(|group| group.all("primitive").len() > 1);
        let candidates: Vec<_> = (0..self.volumes.len()).filter(is_open).filter(has_service).collect();
        let address = service.address.and_then(|net| cib.resource_of_address(net.addr()));
        let own: Vec<_> =
            address.into_iter().chain(service.all_units().filter_map(|unit| cib.resource_of_unit(unit))).collect();
        let has_own = |index: &&usize| {
            group(index).is_some_and(|group| own.iter().any(|part| group.find(part.get("id")).is_some()))
        };
        if let Some(&owner) = candidates.iter().find(has_own).or(candidates.first().filter(|_| candidates.len() == 1)) {
            self.volumes[owner].service = core::mem::take(&mut self.volumes[first].service);
        }
    }

    /// The `disk` of a node stays with the volume that is on it.
    fn anchor_disks(&mut self, inventory: &Inventory<'_>) {
        for (name, first) in &self.origin.unnamed_disks {
            let Some(index) = self.nodes.iter().position(|node| node.name == *name) else { continue };
            let (disks, Some(found)) = (&mut self.nodes[index].disks, inventory.node(index)) else { continue };
            let Some(disk) = disks.get(first).cloned() else { continue };
            let is_on_it =
                |volume: &&String| found.disk_with_copy(volume, found.report).is_some_and(|own| own.is_named(&disk));
            let mut volumes =
                self.volumes.iter().map(|volume| &volume.name).filter(|volume| !disks.contains_key(*volume));
            if let Some(owner) = volumes.find(is_on_it) {
                disks.remove(first);
                disks.insert(owner.clone(), disk);
            }
        }
    }
}
