//! The machine below a node: its load, memory and file systems, the stalls of Corosync, and the errors in its logs.

use core::net::IpAddr;
use core::ops::Range;
use core::time::Duration;
use std::collections::BTreeMap;

use crate::model::tools::fencing::sbd::SbdReport;
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::model::values::units::{count, format_seconds, size};
use crate::wire::{NodeKey, Stamp};

/// One part of what a node reports about its machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MachineUpdate(pub(crate) MachineFact);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum MachineFact {
    Usage(MachineUsage),
    FileSystems(Result<Vec<FillLevel>, Text>),
    Stalls(Vec<Stall>),
    Errors(Result<Vec<super::errors::LoggedError>, Text>),
    DrbdObjection(Option<Text>),
    CorosyncObjection(Option<Text>),
    DownCards(BTreeMap<IpAddr, Text>),
    Sbd(SbdReport),
}

/// `None`: not reported yet. `Err`: unknown, with the reason.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct MachineReport {
    pub usage: Option<MachineUsage>,
    usage_at: Stamp,
    pub file_systems: Option<Result<Vec<FillLevel>, Text>>,
    /// The newest first.
    pub stalls: Vec<Stall>,
    pub(crate) errors: Option<Result<Vec<super::errors::LoggedError>, Text>>,
    /// Why `drbdadm` refuses its configuration.
    pub(crate) drbd_objection: Option<Text>,
    /// Why Corosync refuses its configuration. It is asked only while it does not run.
    pub(crate) corosync_objection: Option<Text>,
    /// The card of each address that is on a card without a link.
    pub(crate) down_cards: BTreeMap<IpAddr, Text>,
    pub sbd: SbdReport,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MachineUsage {
    /// The load averages of one and of five minutes, in hundredths.
    pub load: u32,
    pub(crate) lasting_load: u32,
    pub cpus: u32,
    pub memory_kib: u64,
    pub available_kib: u64,
    pub uptime: Duration,
    /// The uptime at which its first process has started. In a container, that can be long after the boot.
    pub(crate) init_start: Duration,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FillLevel {
    pub mount_point: Text,
    pub device: Text,
    pub size_kib: u64,
    pub(crate) used_kib: u64,
    pub free_kib: u64,
    /// `None`: it makes its inodes on demand.
    pub(crate) inode_percent: Option<u64>,
    /// The folders on it that Pacemaker and Corosync write to.
    pub(crate) stack_folders: Vec<Text>,
}

/// A time in which Corosync got no CPU.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Stall {
    /// In seconds since 1970, by the clock of the node.
    pub epoch: u64,
    /// As Corosync reports it, which can be longer than the real pause.
    pub delay: Duration,
}

/// The current report of a node.
#[derive(Clone, Copy)]
pub struct NodeMachine<'a> {
    pub(crate) key: &'a NodeKey,
    pub name: &'a NodeName,
    pub report: &'a MachineReport,
}

/// A share in percent, rounded up as by `df`.
pub(crate) fn percent_of(part: u64, whole: u64) -> u64 {
    part.saturating_mul(100).div_ceil(whole.max(1)).min(100)
}

impl MachineReport {
    pub(super) fn add(&mut self, MachineUpdate(fact): &MachineUpdate, at: Stamp) {
        match fact.clone() {
            MachineFact::Usage(usage) => (self.usage, self.usage_at) = (Some(usage), at),
            MachineFact::FileSystems(levels) => self.file_systems = Some(levels),
            MachineFact::Stalls(stalls) => self.stalls = stalls,
            MachineFact::Errors(errors) => self.errors = Some(errors),
            MachineFact::DrbdObjection(objection) => self.drbd_objection = objection,
            MachineFact::CorosyncObjection(objection) => self.corosync_objection = objection,
            MachineFact::DownCards(cards) => self.down_cards = cards,
            MachineFact::Sbd(report) => self.sbd = report,
        }
    }

    /// A period in which the machine has run without a restart.
    pub(crate) fn running_period(&self) -> Option<Range<Stamp>> {
        let usage = self.usage?;
        Some(self.usage_at.before(usage.uptime.saturating_sub(usage.init_start))..self.usage_at)
    }
}

impl MachineUsage {
    pub fn memory_percent(&self) -> u64 {
        percent_of(self.memory_kib.saturating_sub(self.available_kib), self.memory_kib)
    }

    /// `load 0.42 on 2 CPUs`, `memory 31 % of 3.8 GiB` and `up 12 d`.
    pub fn phrases(&self) -> [String; 3] {
        [
            format!("load {:.2} on {}", f64::from(self.load) / 100.0, count(self.cpus as usize, "CPU")),
            format!("memory {} % of {}", self.memory_percent(), size(self.memory_kib)),
            format!("up {}", format_seconds(self.uptime.as_secs())),
        ]
    }
}

impl FillLevel {
    /// The blocks that are reserved for root count neither as used nor as free.
    pub fn percent(&self) -> u64 {
        percent_of(self.used_kib, self.used_kib.saturating_add(self.free_kib))
    }

    /// `41 % full, 2.3 GiB free`.
    pub fn description(&self) -> String {
        format!("{} % full, {} free", self.percent(), size(self.free_kib))
    }
}
