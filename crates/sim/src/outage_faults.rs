//! The faults with which the demo rehearses an outage. They are no [`super::FaultTarget`], since that type is released.

use super::Sim;
use super::pacemaker::status::Ix;
use super::world::World;

/// The volume that is mounted by hand.
const VOLUME: usize = 0;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum OutageFault {
    PowerCut,
    /// Not even its fence device can power it on.
    Death(Ix),
    PowerOn(Ix),
    Mount(Ix),
    Unmount(Ix),
}

/// An entry in the menu of faults.
#[derive(Debug, Clone)]
pub struct OutageMenuEntry {
    pub key: char,
    pub label: String,
    fault: OutageFault,
}

impl OutageMenuEntry {
    pub const fn repairs(&self) -> bool {
        matches!(self.fault, OutageFault::PowerOn(_) | OutageFault::Unmount(_))
    }
}

impl Sim {
    /// The entries that follow those of [`Self::faults`].
    pub fn outage_faults(&self) -> Vec<OutageMenuEntry> {
        let world = &self.world;
        let mut menu = Vec::new();
        if !world.scenario.rehearses_outage {
            if let Some(node) = world.busiest_node() {
                let label = format!("power off {}, and keep it off", world.name(node));
                menu.push(OutageMenuEntry { key: 'K', label, fault: OutageFault::Death(node) });
            }
            return menu;
        }
        if world.machines.iter().any(|machine| machine.powered) {
            let label = "cut the power of all nodes".to_owned();
            menu.push(OutageMenuEntry { key: 'K', label, fault: OutageFault::PowerCut });
        }
        for (node, key) in (0..world.machines.len()).zip('a'..='e') {
            let name = world.name(node);
            let is_dead = world.dead.contains(&node);
            if !is_dead {
                let label = format!("break {name}: it stays off");
                menu.push(OutageMenuEntry { key: key.to_ascii_uppercase(), label, fault: OutageFault::Death(node) });
            }
            if !world.machines[node].powered {
                let label = if is_dead { format!("repair and power on {name}") } else { format!("power on {name}") };
                menu.push(OutageMenuEntry { key, label, fault: OutageFault::PowerOn(node) });
            }
        }
        menu.extend(world.mount_entry());
        menu
    }

    /// Returns whether [`Self::outage_faults`] has this key.
    pub fn inject_outage(&mut self, key: char) -> bool {
        let Some(entry) = self.outage_faults().into_iter().find(|entry| entry.key == key) else { return false };
        let world = &mut self.world;
        let nodes = 0..world.machines.len();
        match entry.fault {
            OutageFault::PowerCut => nodes.for_each(|node| world.power_off(node)),
            OutageFault::Death(node) => {
                world.dead.insert(node);
                world.power_off(node);
            }
            OutageFault::PowerOn(node) => {
                world.revive(node);
                world.power_on(node);
            }
            OutageFault::Mount(node) => {
                // Without its peers, DRBD would refuse the promotion.
                nodes.for_each(|peer| world.attach_by_hand(VOLUME, peer));
                world.mount_by_hand(VOLUME, node);
            }
            OutageFault::Unmount(node) => world.unmount_by_hand(VOLUME, node),
        }
        true
    }
}

impl World {
    fn mount_entry(&self) -> Option<OutageMenuEntry> {
        let disk = self.disks.get(VOLUME)?;
        let volume = &disk.spec.name;
        if let Some(copy) = disk.copies.iter().find(|copy| copy.is_mounted_by_hand) {
            let label = format!("unmount {volume} on {}", self.name(copy.node));
            return Some(OutageMenuEntry { key: 'u', label, fault: OutageFault::Unmount(copy.node) });
        }
        let is_possible =
            disk.copies.iter().all(|copy| !copy.primary && self.accessible_end(VOLUME, copy.node).is_some());
        let node = disk.copies.first().filter(|_| is_possible)?.node;
        let label = format!("mount {volume} by hand on {}", self.name(node));
        Some(OutageMenuEntry { key: 'm', label, fault: OutageFault::Mount(node) })
    }
}
