//! Faults and repairs for the menu of the demo.

use super::drbd::replication::SimCopy;
use super::pacemaker::status::{Ix, SimRole};
use super::world::{SimEvent, SimNode, World};

/// The volume that is mounted by hand.
pub(super) const MOUNTED_VOLUME: usize = 0;

/// A part that can fail and be repaired. Nodes, links and DRBD resources are identified by their index in the scenario.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FaultTarget {
    /// The power of a node.
    Power(usize),
    /// A node hangs: its power stays on, but no process runs.
    Hang(usize),
    /// The cluster stack of a node: it is stopped cleanly, and started again.
    Stack(usize),
    /// The port of a node on a knet link.
    Link(usize, usize),
    /// The last node is cut off from the others; hatui still reaches all nodes. The repair ends the split.
    Split,
    /// A resource crashes; its next monitor detects it. The cluster repairs it.
    Resource(String),
    /// The fence device for a node; its failures are cleaned up when it works again.
    Fencing(usize),
    /// `drbdadm disconnect` on the end that is not primary, and `connect`, which discards data that diverged there.
    Replication(usize),
    /// A split brain: both ends of a DRBD resource were Primary while disconnected. The repair connects them.
    Data(usize),
    /// The resync runs at an eighth of its rate.
    Resync(usize),
    /// The power of all nodes.
    AllPower,
    /// A node is off, and not even its fence device can power it on.
    Death(usize),
    /// The first DRBD resource is mounted by hand on a node.
    Mount(usize),
}

/// A fault or a repair.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fault {
    /// The affected part.
    pub what: FaultTarget,
    /// Whether it is the repair.
    pub repairs: bool,
}

/// An entry in the menu of faults.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultMenuEntry {
    /// The key, unique in the menu.
    pub key: char,
    /// The label.
    pub description: String,
    /// The fault to inject.
    pub fault: Fault,
}

impl World {
    pub(super) fn inject(&mut self, fault: &Fault) {
        let repairs = fault.repairs;
        match fault.what {
            FaultTarget::Power(node) | FaultTarget::Death(node) if repairs => {
                self.revive(node);
                self.power_on(node);
            }
            FaultTarget::Power(node) => self.power_off(node),
            FaultTarget::AllPower => {
                for node in 0..self.machines.len() {
                    self.inject(&Fault { what: FaultTarget::Power(node), repairs });
                }
            }
            FaultTarget::Death(node) => {
                self.dead.insert(node);
                self.power_off(node);
            }
            FaultTarget::Mount(node) if repairs => self.unmount_by_hand(MOUNTED_VOLUME, node),
            FaultTarget::Mount(node) => {
                // Without its peers, DRBD would refuse the promotion.
                for peer in 0..self.machines.len() {
                    self.attach_by_hand(MOUNTED_VOLUME, peer);
                }
                self.mount_by_hand(MOUNTED_VOLUME, node);
            }
            FaultTarget::Hang(node) => self.set_frozen(node, !repairs),
            FaultTarget::Stack(node) if repairs => self.start_stack(node),
            FaultTarget::Stack(node) => self.stop_stack(node),
            FaultTarget::Link(node, link) => {
                if repairs {
                    self.cut.remove(&(node, link));
                } else {
                    self.cut.insert((node, link));
                }
                self.network_changed(!repairs);
            }
            FaultTarget::Split => {
                if repairs {
                    self.isolated.clear();
                    self.cut.clear();
                } else {
                    self.isolated.insert(self.machines.len() - 1);
                }
                self.network_changed(!repairs);
            }
            FaultTarget::Resource(ref resource) => self.break_resource(resource),
            FaultTarget::Fencing(node) if repairs => self.repair_device(node),
            FaultTarget::Fencing(node) => {
                self.fence_broken.insert(node);
                // Its monitor fails too.
                if let Some(device) = self.device_of(node) {
                    self.break_resource(&device);
                }
            }
            FaultTarget::Replication(disk) | FaultTarget::Data(disk) if repairs => self.reconnect(disk),
            FaultTarget::Replication(disk) => {
                let end = usize::from(self.disks[disk].copies[0].primary);
                let peers: Vec<usize> = self.disks[disk].others(end).collect();
                // A Primary that needs this copy refuses, and the fault is then an impossible one.
                let _ = self.disconnect(disk, end, &peers);
                self.drbd_changed(disk);
            }
            FaultTarget::Data(disk) => self.split_brain(disk, [48 * 1024; 2]),
            FaultTarget::Resync(index) => {
                let disk = self.disk(index);
                disk.slow = !repairs;
                let rate = disk.rate();
                if !disk.resyncs.is_empty() {
                    disk.resyncs.iter_mut().for_each(|resync| resync.rate = rate);
                    self.soon(100, SimEvent::Resync(index));
                }
            }
        }
    }

    fn set_frozen(&mut self, node: Ix, frozen: bool) {
        let machine = &mut self.machines[node];
        if machine.powered && machine.frozen != frozen {
            machine.frozen = frozen;
            let partition = machine.partition.filter(|_| !frozen);
            self.log_freeze(node, frozen);
            self.network_changed(frozen);
            if let Some(partition) = partition {
                self.soon(200, SimEvent::Schedule(partition));
            }
        }
    }

    /// The resource fails on its node; the next monitor detects it.
    fn break_resource(&mut self, rsc: &str) {
        let role = |node: &Ix| self.machines[*node].lrm.get(rsc).map_or(SimRole::Stopped, |instance| instance.role);
        let active_nodes = (0..self.machines.len()).filter(|node| role(node) != SimRole::Stopped);
        let Some(node) = active_nodes.max_by_key(|node| (role(node), core::cmp::Reverse(*node))) else { return };
        let interval = u64::from(self.monitor_interval(rsc, role(&node)));
        let wait = self.rng.between(200, interval.max(400));
        self.machines[node].broken.insert(rsc.to_owned());
        self.after(wait, SimEvent::Monitor(node, rsc.to_owned()));
    }

    /// The node whose loss is felt most.
    pub(super) fn busiest_node(&self) -> Option<Ix> {
        let load = |node: &Ix| {
            let roles = self.machines[*node].lrm.values().map(|instance| instance.role);
            roles.map(|role| if role == SimRole::Promoted { 11 } else { 1 }).sum::<u32>()
        };
        (0..self.machines.len()).filter(|node| self.machines[*node].runs_corosync()).max_by_key(load)
    }

    /// The faults and repairs that are possible now.
    pub(super) fn offers(&self) -> Vec<FaultMenuEntry> {
        let mut offers = Vec::new();
        let mut offer = |key: char, repairs: bool, label: String, what: FaultTarget| {
            offers.push(FaultMenuEntry { key, description: label, fault: Fault { what, repairs } });
        };
        let first = |wanted: fn(&SimNode) -> bool| {
            let index = self.machines.iter().position(wanted);
            index.map(|node| (node, self.name(node)))
        };
        if let Some((node, name)) = self.busiest_node().map(|node| (node, self.name(node))) {
            offer('k', false, format!("power off {name}"), FaultTarget::Power(node));
            offer('z', false, format!("freeze {name}"), FaultTarget::Hang(node));
            offer('x', false, format!("stop the cluster stack on {name}"), FaultTarget::Stack(node));
        }
        if let Some((node, name)) = first(|machine| !machine.powered) {
            offer('p', true, format!("power on {name}"), FaultTarget::Power(node));
        }
        if let Some((node, name)) = first(|machine| machine.frozen) {
            offer('t', true, format!("unfreeze {name}"), FaultTarget::Hang(node));
        }
        if let Some((node, name)) = first(|machine| machine.powered && machine.ssh && !machine.corosync) {
            offer('X', true, format!("start the cluster stack on {name}"), FaultTarget::Stack(node));
        }
        let last = self.machines.len() - 1;
        let name = self.name(last);
        for (link, key) in (0..self.link_count()).zip(['l', 'L']) {
            let cut = self.cut.contains(&(last, link));
            let verb = if cut { "repair" } else { "cut" };
            offer(key, cut, format!("{verb} link {link} of {name}"), FaultTarget::Link(last, link));
        }
        if self.isolated.is_empty() {
            offer('s', false, format!("split the cluster: isolate {name}"), FaultTarget::Split);
        } else {
            offer('h', true, "end the split".to_owned(), FaultTarget::Split);
        }
        let tops = self.scenario.configuration.resources().iter().filter(|top| top.name != "clone");
        let service =
            tops.filter_map(|top| top.members().last()).rfind(|member| member.get("class") != Some("stonith"));
        if let Some(id) = service.map(|member| member.id().to_owned()) {
            offer('a', false, format!("crash {id}"), FaultTarget::Resource(id));
        }
        for (node, key) in (0..self.machines.len()).zip('1'..='9') {
            let broken = self.fence_broken.contains(&node);
            let verb = if broken { "repair" } else { "break" };
            offer(key, broken, format!("{verb} the fence device of {}", self.name(node)), FaultTarget::Fencing(node));
        }
        if let Some(disk) = self.disks.first() {
            let name = &disk.spec.name;
            if disk.copies.iter().any(SimCopy::is_standalone) {
                offer('c', true, format!("reconnect DRBD resource {name}"), FaultTarget::Replication(0));
            } else {
                offer('d', false, format!("disconnect DRBD resource {name}"), FaultTarget::Replication(0));
                offer('b', false, format!("split brain on DRBD resource {name}"), FaultTarget::Data(0));
            }
            if disk.slow {
                offer('w', true, format!("resync {name} at full speed"), FaultTarget::Resync(0));
            } else {
                offer('w', false, format!("slow down the resync of {name}"), FaultTarget::Resync(0));
            }
        }
        if self.scenario.rehearses_outage {
            // The faults of the outage need the room in the menu, and the keys.
            offers.retain(|offer| matches!(offer.fault.what, FaultTarget::Fencing(_) | FaultTarget::Stack(_)));
        }
        offers
    }
}
