//! What the machines report. Read by one program per machine that changes nothing (`facts.sh`).

mod read;

use core::net::IpAddr;
use core::time::Duration;
use std::collections::BTreeMap;

use super::{Input, Net};

pub use read::{facts_argv, host_argv, read_host, read_machine};

/// Everything known before a plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Facts {
    /// The libvirt host; `None`: the machines exist.
    pub host: Option<Seen<Host>>,
    /// The machines of the nodes, in their order.
    pub nodes: [Seen<Machine>; 2],
    /// Random material for what does not exist yet.
    pub fresh: Fresh,
}

/// Random material, new for each plan, and used only where nothing is there yet. The plan itself is a pure function.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Fresh {
    /// The user's own public ssh keys, in the format of `authorized_keys`.
    pub logins: Vec<String>,
    /// The ssh host keys for the machines of the nodes.
    pub host_keys: [KeyPair; 2],
    /// The ssh key with which nodes fence each other over the libvirt host.
    pub fence_key: KeyPair,
    /// The key of Corosync: 256 bytes.
    pub authkey: Input,
}

/// An ssh key pair.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct KeyPair {
    /// The private key, in OpenSSH's format.
    pub private: Input,
    /// The public key: `ssh-ed25519 AAAA…`.
    pub public: String,
}

/// A machine, as far as it can be seen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Seen<T> {
    /// It does not exist yet, or is off.
    Absent,
    /// It could not be read, with the reason.
    Unread(String),
    /// Its report.
    Read(Box<T>),
}

impl<T> Seen<T> {
    /// The report, if there is one.
    pub fn read(&self) -> Option<&T> {
        if let Self::Read(report) = self { Some(report) } else { None }
    }
}

/// The report of a machine. A missing value is unknown, and the reason is in `unread`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Machine {
    /// The distribution, as in os-release: `debian`.
    pub system: String,
    /// Its version: `12`.
    pub version: String,
    /// The running kernel, as `uname -r` prints it.
    pub kernel: String,
    /// The host name, as `uname -n` prints it.
    pub name: String,
    /// The machine id.
    pub id: String,
    /// The boot id: another one after each boot.
    pub boot: String,
    /// Whether hatui can do what root can.
    pub is_root: bool,
    /// How far its clock is from hatui's, and the largest error of this value.
    pub clock: Option<(Duration, Duration)>,
    /// Whether its clock is synchronised; `None`: unknown.
    pub is_synchronised: Option<bool>,
    /// The installed packages that matter, with their versions.
    pub packages: BTreeMap<String, String>,
    /// Whether an interrupted installation must be finished.
    pub packages_broken: bool,
    /// The addresses of its network cards.
    pub addresses: Vec<Address>,
    /// What the names of the nodes resolve to.
    pub names: BTreeMap<String, Vec<IpAddr>>,
    /// Its disks, partitions and LVM volumes.
    pub disks: Vec<Disk>,
    /// The systemd units that matter.
    pub units: BTreeMap<String, Unit>,
    /// The files that matter.
    pub files: BTreeMap<String, File>,
    /// The node numbers in the Corosync membership; empty: Corosync does not run.
    pub members: Vec<u32>,
    /// Whether the partition has quorum.
    pub quorate: bool,
    /// The names of the nodes that are online in Pacemaker.
    pub online: Vec<String>,
    /// The names of the nodes that are UNCLEAN in Pacemaker: they may still run resources.
    pub unclean: Vec<String>,
    /// The parameters of the fence agent of the specification, by its metadata; empty: it is not installed.
    pub agent: Vec<Parameter>,
    /// The configuration part of the CIB as XML; `None`: there is none. Can contain secrets.
    pub cib: Option<String>,
    /// DRBD.
    pub drbd: Drbd,
    /// The addresses of the specification that another machine answers for, seen from here.
    pub taken: Vec<IpAddr>,
    /// The step of an earlier run that still runs.
    pub busy: Option<String>,
    /// What could not be read, with the reason.
    pub unread: Vec<(String, String)>,
}

/// A parameter of a fence agent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Parameter {
    /// Its name: `ip`.
    pub name: String,
    /// An older name that works too: `ipaddr`; empty: none.
    pub old: String,
    /// Whether the agent needs it.
    pub is_required: bool,
}

/// An address of a network card.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Address {
    /// The card: `eth0`.
    pub device: String,
    /// Its hardware address.
    pub mac: String,
    /// The address.
    pub net: Net,
}

/// A block device.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Disk {
    /// Its name in `/dev`: `/dev/vdb`.
    pub path: String,
    /// Its lasting name in `/dev/disk/by-id`; empty if it has none.
    pub link: String,
    /// The serial number of the disk; empty if it has none.
    pub serial: String,
    /// Its size in bytes.
    pub size: u64,
    /// `disk`, `part` or `lvm`.
    pub kind: String,
    /// The signatures found on it: `ext4`, `drbd`, `gpt`, or `unreadable`; empty: blank.
    pub signatures: Vec<String>,
    /// Who uses it: mount points, the devices on it, `boot-loader`; `read-only` if nobody can.
    pub used: Vec<String>,
}

impl Disk {
    /// Whether nothing is on it and nobody uses it.
    pub fn is_free(&self) -> bool {
        self.signatures.is_empty() && self.used.is_empty()
    }
}

/// A systemd unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Unit {
    /// Whether it starts at boot.
    pub enabled: bool,
    /// Whether it runs.
    pub active: bool,
}

/// A file.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct File {
    /// Its SHA-256 sum.
    pub sum: String,
    /// The sum of the content that hatui wrote; `None`: hatui did not write this file.
    pub written: Option<String>,
    /// Its text, with all control characters; `None` for secrets.
    pub text: Option<String>,
}

/// DRBD on a machine.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Drbd {
    /// The version of the module that is loaded or would be loaded: `8.4.11`; empty: none.
    pub module: String,
    /// The resources that are configured, by name.
    pub replicas: BTreeMap<String, Replica>,
}

/// The copy of a DRBD resource on one machine, in DRBD's words. Empty: unknown, because it is down.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Replica {
    /// Whether the disk has metadata.
    pub has_metadata: bool,
    /// Whether it never had data: the generation identifier of just created metadata.
    pub is_new: bool,
    /// `Primary` or `Secondary`.
    pub role: String,
    /// The state of the disk: `UpToDate`.
    pub disk: String,
    /// The state of the connection: `Connected`.
    pub connection: String,
    /// The file system on the replicated device; empty: none or unknown.
    pub filesystem: String,
    /// The size of the replicated device in bytes; 0: unknown.
    pub size: u64,
}

/// The report of a libvirt host.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Host {
    /// The machine itself.
    pub machine: Machine,
    /// Whether it has hardware virtualisation that works.
    pub kvm: bool,
    /// The virtual machines with the names of the nodes.
    pub domains: BTreeMap<String, Domain>,
    /// The image and the volumes of the nodes, by name, as far as they exist, with their sizes in bytes.
    pub volumes: BTreeMap<String, u64>,
    /// The folder of the storage pool, as in XML; empty: the pool is missing or off.
    pub pool: String,
    /// The host's addresses in the libvirt network.
    pub network: Vec<Net>,
    /// The fence keys that the host accepts, by node, of all clusters.
    pub keys: BTreeMap<String, String>,
}

/// A virtual machine.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Domain {
    /// Whether it runs.
    pub running: bool,
    /// The cluster that hatui made it for; `None`: hatui did not make it.
    pub cluster: Option<String>,
    /// Its public ssh host key, recorded when it was made.
    pub host_key: String,
}
