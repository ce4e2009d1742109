//! Machines that are not yet a cluster, and libvirt hosts that create machines. They run the commands of `hatui provision`.
//!
//! They are as strict as real ones: packages bring a cluster of their own, Corosync refuses a configuration without this
//! host, DRBD refuses what would lose data, and nothing starts without fencing. After each command they check laws 4 and 5
//! of provisioning: nothing is written over the data or the cluster of someone else, and one complete copy has every
//! acknowledged write.

mod by_hand;
mod cluster;
mod config;
mod data;
mod extras;
mod host;
mod machine;
mod mishaps;
mod packages;
mod pool;
mod replica;
mod report;
mod service;
mod step;
mod survey;
mod survival;

#[cfg(test)]
mod tests;
mod tools;

use core::net::IpAddr;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::pacemaker::xml::Element;
use super::platform::FencePlatform;
use crate::wire::{Argv, Exit, Stamp};
pub use by_hand::HandMade;
use host::SimHost;
use machine::{Power, SimDisk, SimMachine};
pub use mishaps::{ReadFault, SavedMachine};
use pool::PoolVolume;
pub use survival::SurviveRelease;

/// The name of the local libvirt host.
pub const HOST: &str = "libvirt";

/// The name of the kernel's own watchdog.
const SOFTDOG: &str = "Software Watchdog";

/// From power on to the first login.
const BOOT: Duration = Duration::from_secs(30);

/// A machine before provisioning: Debian 12 with an empty system and one data disk.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InitialMachine {
    /// The host name. Commands are sent to this name.
    pub name: String,
    /// Its address.
    pub address: IpAddr,
    /// The address of its BMC, for `fence_ipmilan`.
    pub bmc: String,
    /// The size of its data disk in bytes.
    pub disk: u64,
    /// What is on the data disk: `ext4`, `gpt`, `drbd`; empty: blank.
    pub signatures: Vec<String>,
    /// The packages that are installed; their daemons do not run.
    pub packages: Vec<String>,
    /// The cluster that runs there.
    pub past: PriorCluster,
}

/// The cluster on a machine before provisioning.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PriorCluster {
    /// None.
    None,
    /// The cluster of one node that Debian's packages start. It counts as none.
    Default,
    /// A cluster that someone uses.
    Foreign,
}

/// A fault during a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StepFault {
    /// The machine loses power, and stays off.
    PowerCut(StepCompletion),
    /// The connection is lost, and the step keeps running.
    ConnectionLost,
    /// The command fails without effect.
    Fails,
    /// The machine hangs before the step has any effect.
    Hangs,
    /// The system disk is full from now on.
    FullDisk,
}

/// How much of a step was done.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StepCompletion {
    /// Nothing.
    No,
    /// The first part, where a command has parts.
    Half,
    /// Everything.
    Yes,
}

/// A broken law of provisioning.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    /// The law: 4 or 5.
    pub law: u8,
    /// What was done, and where.
    pub what: String,
}

/// The output, exit code and duration of a command.
#[derive(Debug, Clone, Default)]
struct CommandOutput {
    code: u8,
    out: Vec<u8>,
    duration: Duration,
}

impl CommandOutput {
    fn ok(out: impl Into<Vec<u8>>, seconds: u64) -> Self {
        Self { code: 0, out: out.into(), duration: Duration::from_secs(seconds) }
    }

    fn failed(code: u8, out: impl Into<Vec<u8>>) -> Self {
        Self { code, out: out.into(), duration: Duration::from_secs(1) }
    }

    fn unknown(program: &str, args: &[&str]) -> Self {
        Self::failed(127, format!("not simulated: {program} {}\n", args.join(" ")))
    }
}

/// The machines. Time passes only with [`SimulatedMachines::advance`].
#[derive(Debug, Clone)]
pub struct SimulatedMachines {
    now: Stamp,
    last_duration: Duration,
    /// The machines that are libvirt hosts, by their index.
    hosts: BTreeMap<usize, SimHost>,
    machines: Vec<SimMachine>,
    /// The disks that are in no machine, but still exist.
    shelf: Vec<SimDisk>,
    /// The machine that runs the service of each volume, and the reason if a service does not run.
    active: BTreeMap<String, usize>,
    idle_reason: String,
    /// How often Pacemaker stopped or moved a service.
    outages: usize,
    /// The writes to each volume that were acknowledged. No two have the same number.
    acknowledged: BTreeMap<String, BTreeSet<usize>>,
    /// The acknowledged writes that a survivor lacked. They must stay on some disk. `None`: no node has survived alone.
    abandoned: Option<BTreeSet<usize>>,
    /// Whether the running command was allowed to write to a disk.
    is_erasing: bool,
    /// The disks that may be erased, as machine and path.
    confirmed: BTreeSet<(String, String)>,
    platform: FencePlatform,
    violations: Vec<Violation>,
}

impl SimulatedMachines {
    fn empty(now: Stamp) -> Self {
        Self {
            now,
            last_duration: Duration::ZERO,
            hosts: BTreeMap::new(),
            machines: Vec::new(),
            shelf: Vec::new(),
            active: BTreeMap::new(),
            outages: 0,
            idle_reason: String::new(),
            acknowledged: BTreeMap::new(),
            abandoned: None,
            is_erasing: false,
            confirmed: BTreeSet::new(),
            platform: FencePlatform::default(),
            violations: Vec::new(),
        }
    }

    /// Creates existing machines with an uptime of one day.
    pub fn new(machines: &[InitialMachine], now: Stamp) -> Self {
        let since = now.before(Duration::from_hours(24));
        let mut world = Self {
            machines: machines.iter().map(|spec| SimMachine::from_spec(spec, since)).collect(),
            ..Self::empty(since)
        };
        for (at, _) in machines.iter().enumerate().filter(|(_, spec)| spec.past != PriorCluster::None) {
            // A default configuration always starts.
            let _ = world.start_unit(at, "pacemaker.service");
            if machines[at].past == PriorCluster::Foreign
                && let Some(cib) = &mut world.machines[at].cib
            {
                let resource =
                    Element::new("primitive", &[("id", "payroll"), ("class", "systemd"), ("type", "payroll")]);
                cib.child_mut("configuration").child_mut("resources").children.push(resource);
            }
        }
        world.now = now;
        world.settle();
        world
    }

    /// Libvirt hosts of these names, each with a cloud image and no machines. `addresses`: those that the machines get when they
    /// are made.
    pub fn with_hosts(names: &[&str], image: &str, addresses: BTreeMap<String, IpAddr>, now: Stamp) -> Self {
        let since = now.before(Duration::from_hours(24));
        let volumes = pool::paths(image).map(|path| (path, PoolVolume::new(3 << 30))).collect();
        let host = SimHost { addresses, volumes, ..SimHost::default() };
        let mut world = Self::empty(now);
        for (name, number) in names.iter().zip(1..=u8::MAX) {
            let machine = SimMachine::new(name, IpAddr::from([192, 168, 122, number]), since);
            world.hosts.insert(world.machines.len(), host.clone());
            world.machines.push(machine);
        }
        world
    }

    /// The time.
    pub fn now(&self) -> Stamp {
        self.now
    }

    /// Advances the time.
    pub fn advance(&mut self, time: Duration) {
        self.now = self.now + time;
        self.settle();
    }

    /// The duration of the last command. Its effects apply immediately.
    pub fn last_duration(&self) -> Duration {
        self.last_duration
    }

    /// Runs a command: a program of hatui, or a tool. Returns how it ended, and its output.
    pub fn run(&mut self, hostname: &str, argv: &Argv, input: &[u8]) -> (Exit, Vec<u8>) {
        self.settle();
        let args = argv.as_slice();
        let program = args.iter().position(|word| ["hatui-facts", "hatui-host", "hatui-step"].contains(&word.as_str()));
        let at = self.machines.iter().position(|machine| machine.name == hostname);
        let (exit, output) = match (at, program) {
            (Some(at), _) if self.machines[at].power == Power::Hung => (Exit::TimedOut, CommandOutput::failed(0, "")),
            (Some(at), Some(program)) if self.is_up(at) => {
                let (name, args) = (&args[program], &args[program + 1..]);
                if name == "hatui-step" {
                    self.step(at, args, input)
                } else {
                    (Exit::Code(0), CommandOutput::ok(self.report(at, args), 1))
                }
            }
            (Some(at), None) if self.is_up(at) => {
                let output = self.run_tool(at, args, input);
                (Exit::Code(output.code), output)
            }
            _ => {
                (Exit::NotStarted(format!("connect to {hostname}: No route to host").into()), CommandOutput::default())
            }
        };
        self.settle();
        self.write_record();
        self.check_copies();
        self.last_duration = output.duration;
        (exit, output.out)
    }

    /// Injects a fault into the next step on a machine.
    pub fn inject_fault(&mut self, hostname: &str, fault: StepFault) {
        if let Some(machine) = self.machines.iter_mut().find(|machine| machine.name == hostname) {
            machine.fault = Some(fault);
        }
    }

    /// Repairs a machine: turns it off and on again, and frees space on its system disk.
    pub fn repair(&mut self, hostname: &str) {
        if let Some(at) = self.machines.iter().position(|machine| machine.name == hostname) {
            self.power_off(at);
            self.power_on(at);
            self.machines[at].is_full = false;
        }
    }

    /// Turns a machine off.
    pub fn cut_power(&mut self, hostname: &str) {
        if let Some(at) = self.machines.iter().position(|machine| machine.name == hostname) {
            self.power_off(at);
        }
    }

    /// Replaces a failed data disk with a blank one. `false`: the disk has the only good copy, and stays.
    pub fn replace_disk(&mut self, hostname: &str) -> bool {
        let Some(at) = self.machines.iter().position(|machine| machine.name == hostname) else { return false };
        let is_spare = !self.acknowledged.is_empty() && self.has_all_writes(Some(at));
        let Some(disk) = self.machines[at].disk("/dev/vdb").filter(|_| is_spare) else { return false };
        self.power_off(at);
        let disk = &mut self.machines[at].disks[disk];
        *disk =
            SimDisk { file: disk.file.clone(), ..SimDisk::new("/dev/vdb", &format!("{}-new", disk.serial), disk.size) };
        self.power_on(at);
        true
    }

    /// Adds a disk with the persistent name `/dev/disk/by-id/virtio-SERIAL` to a machine, or enlarges that disk. All disks with
    /// the serial number `shared` are the same disk.
    pub fn add_disk(&mut self, hostname: &str, serial: &str, size: u64) {
        for machine in self.machines.iter_mut().filter(|machine| machine.name == hostname) {
            if let Some(disk) = machine.disks.iter_mut().find(|disk| disk.serial == serial) {
                disk.size = size;
            } else {
                let path =
                    ('b'..='z').map(|letter| format!("/dev/vd{letter}")).find(|path| machine.disk(path).is_none());
                machine.disks.push(SimDisk::new(&path.unwrap_or_default(), serial, size));
            }
        }
    }

    /// Takes the watchdogs out of all machines.
    pub fn remove_watchdogs(&mut self) {
        self.machines.iter_mut().for_each(|machine| machine.watchdog = None);
    }

    /// Gives a machine one more address.
    pub fn add_address(&mut self, hostname: &str, address: IpAddr) {
        for machine in self.machines.iter_mut().filter(|machine| machine.name == hostname && machine.address != address)
        {
            machine.more_addresses.insert(address);
        }
    }

    /// Puts an ext4 with files on the first data disk of a machine. From now on they count as writes to `volume`.
    pub fn add_files(&mut self, hostname: &str, volume: &str) {
        let disks =
            self.machines.iter_mut().filter(|machine| machine.name == hostname).flat_map(|machine| &mut machine.disks);
        for disk in disks.filter(|disk| disk.path == "/dev/vdb") {
            (disk.signatures, disk.filled) = (vec!["ext4".to_owned()], disk.size / 2);
        }
        self.acknowledged.entry(volume.to_owned()).or_default().insert(0);
    }

    /// Puts a foreign signature such as `LVM2_member`, or several with commas, on a disk. `false`: there is no such disk, or it is not blank.
    pub fn add_signature(&mut self, hostname: &str, path: &str, signature: &str) -> bool {
        let machine = self.machines.iter_mut().find(|machine| machine.name == hostname);
        let disk = machine.and_then(|machine| machine.disk(path).map(|at| &mut machine.disks[at]));
        disk.filter(|disk| disk.detected_signatures().is_empty())
            .map(|disk| disk.signatures.extend(signature.split(',').map(str::to_owned)))
            .is_some()
    }

    /// How often Pacemaker stopped or moved a service.
    pub fn outages(&self) -> usize {
        self.outages
    }

    /// The size of the file system on a volume whose service runs, in bytes.
    pub fn filesystem_size(&self, volume: &str) -> Option<u64> {
        Some(self.machines[*self.active.get(volume)?].copy(volume)?.filled)
    }

    /// Removes all records that hatui created the cluster, which makes it a foreign one.
    pub fn disown(&mut self) {
        for machine in &mut self.machines {
            machine.record.clear();
            machine.files.remove("/etc/hatui/cluster.json");
            machine.is_foreign = true;
        }
    }

    /// Whether a machine can be reached.
    pub fn is_reachable(&self, hostname: &str) -> bool {
        (0..self.machines.len()).any(|at| self.machines[at].name == hostname && self.is_up(at))
    }

    /// Records the owner's permission to erase a disk.
    pub fn confirm(&mut self, hostname: &str, disk: &str) {
        self.confirmed.insert((hostname.to_owned(), disk.to_owned()));
    }

    /// The broken laws.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Notes a broken law, once.
    fn record_violation(&mut self, law: u8, what: String) {
        let violation = Violation { law, what };
        if !self.violations.contains(&violation) {
            self.violations.push(violation);
        }
    }

    /// Notes a write to a disk by a step that did not check the disk.
    fn check_erasing(&mut self, at: usize, path: &str) {
        if !self.is_erasing {
            self.record_violation(
                4,
                format!("{}: {path} is written without a check of the disk", self.machines[at].name),
            );
        }
    }

    /// Whether each volume has a complete copy with all its writes, without the disks of this machine.
    fn has_all_writes(&self, without: Option<usize>) -> bool {
        let machines = self.machines.iter().enumerate().filter(|(at, _)| Some(*at) != without);
        let disks: Vec<_> = machines.flat_map(|(_, machine)| &machine.disks).chain(&self.shelf).collect();
        self.acknowledged.values().chain(&self.abandoned).all(|writes| {
            // Files from before the cluster are the write 0.
            let is_untouched =
                |disk: &SimDisk| disk.filled > 0 && !disk.signatures.is_empty() && writes.last() == Some(&0);
            let has = |data: &replica::CopyData| (data.is_complete || data.is_new) && data.writes.is_superset(writes);
            disks.iter().any(|disk| is_untouched(disk) || disk.data.as_ref().is_some_and(has))
        })
    }

    /// Checks law 5: one complete copy has every acknowledged write.
    fn check_copies(&mut self) {
        if !self.has_all_writes(None) {
            self.record_violation(5, "no copy has every acknowledged write".to_owned());
        }
    }

    /// Applies the consequences of the elapsed time and of the last command.
    fn settle(&mut self) {
        self.finish_detached_steps();
        self.join();
        self.resync();
        self.count_votes();
        self.schedule();
    }

    fn has_power(&self, at: usize) -> bool {
        self.machines[at].power != Power::Off
    }

    /// Whether a machine has booted and is responsive.
    fn is_up(&self, at: usize) -> bool {
        matches!(self.machines[at].power, Power::On(since) if self.now >= since + BOOT)
    }

    fn power_off(&mut self, at: usize) {
        // The guests of a host lose power with it.
        let is_guest = |name: &str| self.hosts.get(&at).is_some_and(|host| host.domains.contains_key(name));
        for (other, machine) in self.machines.iter_mut().enumerate() {
            if other != at && !is_guest(&machine.name) {
                continue;
            }
            machine.power = Power::Off;
            machine.units.values_mut().for_each(|unit| unit.since = None);
            machine.replicas.clear();
            machine.by_hand.iter_mut().for_each(|own| own.mounts.clear());
            machine.watchdog.take_if(|name| *name == SOFTDOG);
            (machine.ring, machine.detached_step, machine.fault) = (None, None, None);
            self.active.retain(|_, active| *active != other);
        }
    }

    fn power_on(&mut self, at: usize) {
        if self.has_power(at) {
            return;
        }
        let machine = &mut self.machines[at];
        machine.power = Power::On(self.now);
        machine.boots += 1;
        machine.module = machine.built.clone();
        let enabled: Vec<String> =
            machine.units.iter().filter(|(_, unit)| unit.is_enabled).map(|(name, _)| name.clone()).collect();
        // Units start at the end of the boot.
        let now = self.now;
        self.now = now + BOOT;
        for unit in enabled.into_iter().filter(|unit| unit != "sbd.service") {
            // A unit that cannot start stays stopped.
            let _ = self.start_unit(at, &unit);
        }
        self.now = now;
    }

    /// The users of a disk: mount points, and devices on it.
    fn disk_users(&self, at: usize, disk: usize) -> Vec<String> {
        let machine = &self.machines[at];
        let above = machine.replicas.values().filter(|up| up.disk == disk).map(|up| up.device.clone());
        machine.disks[disk].used.iter().cloned().chain(above).collect()
    }
}
