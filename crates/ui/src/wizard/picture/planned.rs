//! The picture of the answers so far.

use super::{ClusterPicture, PartState, PictureNode, PicturePart};
use crate::model::units::size;
use crate::provision::draft::NodeDraft;
use crate::provision::{Medium, Probe};
use crate::wizard::answers::has_copy;
use crate::wizard::fields::Field;
use crate::wizard::{Wizard, WizardPage};

impl Wizard {
    pub(super) fn planned_picture(&self) -> ClusterPicture {
        let draft = &self.draft;
        let has_second_link = draft.nodes.iter().all(|node| node.link.is_some());
        let version = match &draft.drbd {
            _ if self.state_of(WizardPage::Storage) == PartState::Pending => "",
            Some(drbd) => &drbd.version,
            None => self.machine(0).map_or_default(|machine| machine.drbd.module.as_str()),
        };
        ClusterPicture {
            nodes: draft.nodes.iter().enumerate().map(|(index, node)| self.planned_node(index, node)).collect(),
            links: vec![self.state_of(WizardPage::Network); 1 + usize::from(has_second_link)],
            service: self.service_parts(),
            volume: draft.volumes.first().map_or_default(|volume| volume.name.clone()),
            mount: format!("{} on {}", Field::Filesystem.get(draft), Field::Mount.get(draft)),
            replication: self.state_of(WizardPage::Storage).with(format!("DRBD {version}").trim_end()),
        }
    }

    /// The state of the parts that a page asks about.
    fn state_of(&self, page: WizardPage) -> PartState {
        if page == self.page {
            PartState::Asked
        } else if self.answered.contains(&page) {
            PartState::Answered
        } else {
            PartState::Pending
        }
    }

    fn service_parts(&self) -> Vec<String> {
        let service = self.draft.services.first().filter(|_| self.state_of(WizardPage::Service) != PartState::Pending);
        let Some(service) = service else { return vec!["service".to_owned()] };
        let address = service.address.iter().filter_map(|address| address.split('/').next());
        let units = service.units.iter().map(|unit| unit.trim_end_matches(".service"));
        let parts: Vec<String> = address.chain(service.kind.as_deref()).chain(units).map(str::to_owned).collect();
        if parts.is_empty() { vec![Field::Mount.get(&self.draft)] } else { parts }
    }

    fn planned_node(&self, index: usize, node: &NodeDraft) -> PictureNode {
        let is_new = self.draft.machines.is_some();
        let is_named = is_new || self.machine(index).is_some() || self.answered.contains(&WizardPage::Machines);
        let is_primary = (0..=index).find(|other| has_copy(&self.draft, *other)) == Some(index);
        let address = self.state_of(if is_new { WizardPage::Network } else { WizardPage::Machines });
        let fencing = match &self.draft.fencing {
            None => self.state_of(WizardPage::Machines).with("libvirt"),
            Some(_) => {
                self.state_of(WizardPage::Fencing).with(node.fence.get("ip").map_or(self.fence_way(), String::as_str))
            }
        };
        PictureNode {
            name: if is_named { node.name.clone() } else { format!("server {}", index + 1) },
            machine: self.planned_machine(index),
            address: address.with(if address == PartState::Pending || self.asks_for_kind { "" } else { &node.address }),
            fencing,
            service: is_primary.then(|| self.state_of(WizardPage::Service)),
            copy: has_copy(&self.draft, index).then(|| self.planned_copy(index)),
            is_primary,
        }
    }

    fn planned_machine(&self, index: usize) -> PicturePart {
        let state = self.state_of(WizardPage::Machines);
        if self.draft.machines.is_some() {
            let system = self.medium().title().filter(|_| !self.asks_for_kind);
            return state.with(system.as_deref().unwrap_or("new machine"));
        }
        match self.found.as_ref().and_then(|found| found.facts.nodes.get(index)) {
            Some(Probe::Read(machine)) => {
                state.with(Medium::of_machine(machine).title().unwrap_or_else(|| machine.system.clone()))
            }
            Some(_) => PartState::Failed.with("cannot be read"),
            None => state.with("your server"),
        }
    }

    fn planned_copy(&self, index: usize) -> PicturePart {
        let state = self.state_of(WizardPage::Storage);
        let is_erased = self.erase.iter().any(|erasure| erasure.node == self.draft.nodes[index].name);
        match self.disk(index) {
            _ if state == PartState::Pending => state.with("copy of the data"),
            _ if self.draft.machines.is_some() => state.with(format!("{} disk", Field::Size.get(&self.draft))),
            Some(disk) if is_erased => PartState::Failed.with(format!("ERASE {}", disk.path)),
            Some(disk) => state.with(format!("{}  {}", disk.path, size(disk.size / 1024))),
            None => state.with("no disk chosen"),
        }
    }
}
