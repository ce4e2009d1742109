//! What operators and accidents do to the machines between two runs of hatui, and reads that fail.

use core::net::IpAddr;
use core::time::Duration;

use super::machine::{NO_DISK, Power, SimDisk, SimMachine};
use super::pool::{self, PoolVolume};
use super::{InitialMachine, PriorCluster, SimulatedMachines};
use crate::FencePlatform;

/// A read that fails on a machine that runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReadFault {
    /// `corosync-quorumtool` cannot reach Corosync. It says the same if Corosync does not run.
    Corosync,
    /// `cibadmin` does not answer.
    Cib,
    /// `crm_mon` does not answer.
    Pacemaker,
    /// `drbdsetup` does not answer.
    Drbd,
    /// `lsblk` does not answer.
    Disks,
    /// Reading the data disks gives I/O errors.
    DiskContent,
    /// The files of hatui cannot be read.
    Files,
    /// `systemctl` does not answer.
    Units,
    /// The report ends early.
    Truncated,
}

/// A snapshot of all disks of a machine.
#[derive(Debug, Clone)]
pub struct SavedMachine(SimMachine);

impl SimulatedMachines {
    pub(super) fn index_of(&self, hostname: &str) -> Option<usize> {
        self.machines.iter().position(|machine| machine.name == hostname)
    }

    /// The name of the machine with an address.
    pub fn name_at(&self, address: IpAddr) -> Option<&str> {
        let has_it = |machine: &&SimMachine| machine.address == address || machine.more_addresses.contains(&address);
        self.machines.iter().find(has_it).map(|machine| machine.name.as_str())
    }

    pub const fn platform(&mut self) -> &mut FencePlatform {
        &mut self.platform
    }

    /// Lets a read fail in each report of a machine; `None`: all work again.
    pub fn fail_reads(&mut self, hostname: &str, fault: Option<ReadFault>) {
        if let Some(at) = self.index_of(hostname) {
            self.machines[at].read_fault = fault;
        }
    }

    /// Turns a machine on, unless it runs or was deleted.
    pub fn turn_on(&mut self, hostname: &str) {
        let exists = self.hosts.is_empty() || self.hosts.values().any(|host| host.domains.contains_key(hostname));
        if let Some(at) = self.index_of(hostname).filter(|_| exists && !self.lacks_files(hostname)) {
            self.power_on(at);
        }
    }

    /// Takes the data disks out of a machine that is off, and puts blank ones in. The old ones keep their data.
    pub fn swap_disks(&mut self, hostname: &str) {
        let Some(at) = self.index_of(hostname).filter(|at| !self.has_power(*at)) else { return };
        for disk in self.machines[at].disks.iter_mut().filter(|disk| disk.data.is_some()) {
            let blank =
                SimDisk { file: core::mem::take(&mut disk.file), ..SimDisk::new(&disk.path, &disk.serial, disk.size) };
            self.shelf.push(core::mem::replace(disk, blank));
        }
    }

    /// The data disk of a machine that runs fails, and a blank one of this size takes its place. DRBD goes on without a disk.
    pub fn hot_swap_disk(&mut self, hostname: &str, size: u64) {
        let Some(at) = self.index_of(hostname) else { return };
        let machine = &mut self.machines[at];
        let Some(index) = machine.disk("/dev/vdb") else { return };
        machine.disks[index] = SimDisk::new("/dev/vdb", &format!("{}-new", machine.disks[index].serial), size);
        for up in machine.replicas.values_mut().filter(|up| up.disk == index) {
            up.disk = NO_DISK;
        }
    }

    /// Installs a machine again, with these packages and a blank data disk. As on Debian, their daemons start.
    pub fn reinstall(&mut self, hostname: &str, packages: &[&str]) {
        let Some(at) = self.index_of(hostname) else { return };
        self.power_off(at);
        let old = &self.machines[at];
        let initial = InitialMachine {
            name: old.name.clone(),
            address: old.address,
            bmc: old.bmc.clone(),
            disk: old.disk("/dev/vdb").map_or(0, |disk| old.disks[disk].size),
            signatures: Vec::new(),
            packages: packages.iter().map(|name| (*name).to_owned()).collect(),
            past: PriorCluster::None,
        };
        let fresh = SimMachine::from_spec(&initial, self.now.before(Duration::from_hours(1)));
        self.machines[at] = SimMachine { boots: old.boots + 1, by_hand: old.by_hand.clone(), ..fresh };
        self.systemctl(at, &["start", "pacemaker"]);
        self.settle();
    }

    /// Gives a machine another UUID, as a new definition under libvirt does.
    pub fn change_uuid(&mut self, hostname: &str) {
        if let Some(own) = self.index_of(hostname).and_then(|at| self.machines[at].by_hand.as_mut()) {
            own.uuid.replace_range(..1, "7");
        }
    }

    /// Starts a saved machine again, beside the one that has its name now. Only its peer can reach it.
    pub fn bring_back(&mut self, SavedMachine(saved): &SavedMachine) {
        self.machines.push(saved.clone());
        self.settle();
    }

    /// Reboots a machine with a new blank disk that gets the kernel name of its first data disk.
    pub fn renumber_disks(&mut self, hostname: &str) {
        let Some(at) = self.index_of(hostname).filter(|at| self.has_power(*at)) else { return };
        let Some(first) = self.machines[at].disk("/dev/vdb").filter(|_| self.machines[at].disk("/dev/vdy").is_none())
        else {
            return;
        };
        self.power_off(at);
        let disks = &mut self.machines[at].disks;
        "/dev/vdy".clone_into(&mut disks[first].path);
        disks.push(SimDisk::new("/dev/vdb", "spare", disks[first].size));
        self.power_on(at);
    }

    /// Takes a snapshot of a machine.
    pub fn save(&self, hostname: &str) -> Option<SavedMachine> {
        Some(SavedMachine(self.machines[self.index_of(hostname)?].clone()))
    }

    /// Restores the disks of a machine from a snapshot, and boots it. Nothing happens if that alone would lose a write.
    pub fn restore(&mut self, SavedMachine(saved): &SavedMachine) {
        let is_covered = |at: &usize| self.shelf.is_empty() && self.has_all_writes(Some(*at));
        let Some(at) = self.index_of(&saved.name).filter(is_covered) else { return };
        let files = |machine: &SimMachine| machine.disks.iter().map(|disk| disk.file.clone()).collect::<Vec<_>>();
        if files(saved) == files(&self.machines[at]) {
            self.machines[at] = SimMachine { boots: self.machines[at].boots, power: Power::Hung, ..saved.clone() };
            self.power_off(at);
            self.turn_on(&saved.name);
        }
    }

    /// `virsh snapshot-create-as --disk-only`: each disk of a machine gets a new file on top.
    pub fn add_overlays(&mut self, hostname: &str) {
        for host in self.hosts.values_mut() {
            let Some(domain) = host.domains.get_mut(hostname) else { continue };
            let name = format!("snap{}", domain.snapshots.len() + 1);
            for [_, path, _] in domain.disks.iter_mut().filter(|[device, ..]| device != "vdz") {
                let Some(below) = host.volumes.get(path).cloned() else { continue };
                let overlay = format!("{}.{name}", path.rsplit_once('.').map_or("", |(stem, _)| stem));
                let backing = Some(core::mem::replace(path, overlay.clone()));
                host.volumes.insert(overlay, PoolVolume { backing, ..below });
            }
            domain.snapshots.push(name);
        }
    }

    /// Deletes an image in all pools.
    pub fn delete_image(&mut self, name: &str) {
        for host in self.hosts.values_mut() {
            host.volumes.retain(|path, _| pool::paths(name).all(|image| image != *path));
        }
    }

    /// Whether a virtual machine needs a file that is gone.
    pub fn lacks_files(&self, hostname: &str) -> bool {
        self.hosts.values().any(|host| {
            let disks = host.domains.get(hostname).into_iter().flat_map(|domain| &domain.disks);
            disks.flat_map(|[_, path, _]| host.chain(path)).any(|path| !host.volumes.contains_key(&path))
        })
    }

    /// Lets all files count as the owner's.
    pub fn forget_written_files(&mut self) {
        self.machines.iter_mut().for_each(|machine| machine.record.clear());
    }

    /// Puts files of someone else into a folder of a machine.
    pub fn fill_folder(&mut self, hostname: &str, path: &str) {
        if let Some(at) = self.index_of(hostname) {
            self.machines[at].used_folders.insert(path.to_owned());
        }
    }
}
