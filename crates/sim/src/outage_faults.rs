//! The entries of the menu with which the demo rehearses an outage.

use super::Sim;
use super::faults::{Fault, FaultMenuEntry, FaultTarget, MOUNTED_VOLUME};
use super::world::World;

impl Sim {
    /// The whole menu: [`Self::faults`], and the entries of an outage.
    pub fn fault_menu(&self) -> Vec<FaultMenuEntry> {
        let mut menu = self.faults();
        for entry in self.world.outage_entries() {
            // `K` stands behind `k`.
            let twin = menu.iter().position(|other| other.key == entry.key.to_ascii_lowercase());
            menu.insert(twin.map_or(menu.len(), |twin| twin + 1), entry);
        }
        menu
    }
}

fn fault(key: char, description: String, what: FaultTarget) -> FaultMenuEntry {
    FaultMenuEntry { key, description, fault: Fault { what, repairs: false } }
}

fn repair(key: char, description: String, what: FaultTarget) -> FaultMenuEntry {
    FaultMenuEntry { key, description, fault: Fault { what, repairs: true } }
}

impl World {
    fn outage_entries(&self) -> Vec<FaultMenuEntry> {
        let mut menu = Vec::new();
        if !self.scenario.rehearses_outage {
            if let Some(node) = self.busiest_node() {
                menu.push(fault(
                    'K',
                    format!("power off {}, and keep it off", self.name(node)),
                    FaultTarget::Death(node),
                ));
            }
            return menu;
        }
        if self.machines.iter().any(|machine| machine.powered) {
            menu.push(fault('K', "cut the power of all nodes".to_owned(), FaultTarget::AllPower));
        }
        for (node, key) in (0..self.machines.len()).zip('a'..='e') {
            let name = self.name(node);
            let is_dead = self.dead.contains(&node);
            if !is_dead {
                menu.push(fault(
                    key.to_ascii_uppercase(),
                    format!("break {name}: it stays off"),
                    FaultTarget::Death(node),
                ));
            }
            if !self.machines[node].powered {
                let label = if is_dead { format!("repair and power on {name}") } else { format!("power on {name}") };
                menu.push(repair(key, label, FaultTarget::Power(node)));
            }
        }
        menu.extend(self.mount_entry());
        menu
    }

    fn mount_entry(&self) -> Option<FaultMenuEntry> {
        let disk = self.disks.get(MOUNTED_VOLUME)?;
        let volume = &disk.spec.name;
        if let Some(copy) = disk.copies.iter().find(|copy| copy.is_mounted_by_hand) {
            return Some(repair(
                'u',
                format!("unmount {volume} on {}", self.name(copy.node)),
                FaultTarget::Mount(copy.node),
            ));
        }
        let is_possible =
            disk.copies.iter().all(|copy| !copy.primary && self.accessible_end(MOUNTED_VOLUME, copy.node).is_some());
        let node = disk.copies.first().filter(|_| is_possible)?.node;
        Some(fault('m', format!("mount {volume} by hand on {}", self.name(node)), FaultTarget::Mount(node)))
    }
}
