//! What the machines report. Read by one program per machine that changes nothing (`facts.sh`).

mod data;
mod details;
mod firewalld;
mod read;

use core::net::{IpAddr, SocketAddr};
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use ipnet::IpNet;

use super::spec::Spec;
use super::{Input, MachineId};
use crate::forecast::impact::Impact;
use crate::spec::Secret;
use crate::wire::sha256_hex;

pub(super) use data::{Account, Directory, Ownership};
pub(super) use details::{
    AptSource, ClosedFolder, CopyMetadata, DiskLayer, Installer, LoginObstacle, MirrorAnswer, Mount, PathContent,
    Selinux,
};
use details::{HostUser, ResourceFailures};
use firewalld::Zones;
pub use read::{facts_argv, host_argv};
pub use read::{read_host, read_machine};

/// Everything known before a plan.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Facts {
    /// The libvirt hosts, in their order; empty: the machines exist.
    pub hosts: Vec<Probe<Host>>,
    /// The machines of the nodes, in their order.
    pub nodes: Vec<Probe<Machine>>,
    /// The machines outside the cluster: removed nodes, and that of `corosync-qnetd`.
    pub others: BTreeMap<MachineId, Probe<Machine>>,
    /// Random material for what does not exist yet.
    pub fresh: NewKeys,
    /// The SHA-256 sums of the secrets that the cluster file names, as far as this host has them.
    pub secrets: BTreeMap<Secret, String>,
}

impl Facts {
    /// The index of the libvirt host that has this address in the network of its machines.
    pub fn host_at(&self, address: core::net::IpAddr) -> Option<usize> {
        let has_it =
            |index: &usize| self.host(*index).is_some_and(|host| host.network.iter().any(|net| net.addr() == address));
        (0..self.hosts.len()).find(has_it)
    }

    /// The report of a libvirt host.
    pub fn host(&self, index: usize) -> Option<&Host> {
        self.hosts.get(index)?.read()
    }

    /// The report of any machine.
    pub fn machine(&self, place: MachineId) -> Option<&Machine> {
        match place {
            MachineId::Host(index) => self.host(index).map(|host| &host.machine),
            MachineId::Node(index) => self.nodes.get(index)?.read(),
            MachineId::Leaving(_) | MachineId::Qnetd => self.others.get(&place)?.read(),
        }
    }

    /// Whether the processor of a node is emulated, or will be.
    pub(super) fn is_emulated(&self, spec: &Spec, node_index: usize) -> bool {
        self.machine(MachineId::Node(node_index)).is_some_and(|machine| machine.is_emulated)
            || self.host(spec.nodes[node_index].host).is_some_and(|host| !host.kvm)
    }

    /// Adds the report of a machine that is not a libvirt host. Nodes are added in their order.
    pub fn add(&mut self, place: MachineId, probe: Probe<Machine>) {
        if let MachineId::Node(_) = place { self.nodes.push(probe) } else { drop(self.others.insert(place, probe)) }
    }
}

/// Random material, new for each plan, and used only where nothing is there yet. The plan itself is a pure function.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NewKeys {
    /// The user's own public ssh keys, in the format of `authorized_keys`.
    pub logins: Vec<String>,
    /// The ssh host keys for the machines, by the names of their nodes.
    pub host_keys: BTreeMap<String, KeyPair>,
    /// The ssh key with which nodes fence each other over the libvirt host.
    pub fence_key: KeyPair,
    /// The key of Corosync: 256 bytes.
    pub authkey: Input,
}

impl NewKeys {
    /// The id for a cluster that has none.
    pub(super) fn cluster_id(&self) -> String {
        self.derive("cluster id", 32)
    }

    /// The secret with which the copies of DRBD know each other. It may have 63 characters.
    pub(super) fn drbd_secret(&self) -> Input {
        Input::Hidden(self.derive("drbd secret", 48).into_bytes())
    }

    /// The password of a database for which the cluster file names none.
    pub(super) fn service_password(&self) -> Input {
        Input::Hidden(self.derive("service password", 32).into_bytes())
    }

    /// Hexadecimal digits that are as random as the key of Corosync, and tell nothing about it.
    fn derive(&self, purpose: &str, digits: usize) -> String {
        let key = if let Input::Hidden(key) = &self.authkey { key.as_slice() } else { &[] };
        sha256_hex([purpose.as_bytes(), key].concat())[..digits].to_owned()
    }
}

/// An ssh key pair.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct KeyPair {
    /// The private key, in OpenSSH's format.
    pub private: Input,
    /// The public key: `ssh-ed25519 AAAA…`.
    pub public: String,
}

/// The result of reading a machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Probe<T> {
    /// The machine does not exist yet, or is off.
    Absent,
    /// The machine could not be read, with the reason.
    Unread(String),
    /// Its report.
    Read(Box<T>),
}

impl<T> Probe<T> {
    /// The report, if there is one.
    pub fn read(&self) -> Option<&T> {
        if let Self::Read(report) = self { Some(report) } else { None }
    }
}

/// The report of a machine. A missing value is unknown, and the reason is in `unread`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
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
    /// What the names of the nodes, and those of Corosync's links, resolve to.
    pub names: BTreeMap<String, Vec<IpAddr>>,
    /// Its disks, partitions and LVM volumes.
    pub disks: Vec<Disk>,
    /// The systemd units that matter.
    pub units: BTreeMap<String, Unit>,
    /// The files that matter.
    pub files: BTreeMap<String, File>,
    /// The files that a rebuild asks about, as far as they exist.
    pub carried: BTreeMap<String, CarriedFile>,
    /// The node numbers in the Corosync membership; empty: Corosync does not run.
    pub members: Vec<u32>,
    /// The values with which Corosync runs, by their keys; empty: unknown.
    pub corosync_values: BTreeMap<String, String>,
    /// The SHA-256 sum of the key that Corosync would read now; `None`: unknown.
    pub corosync_key: Option<String>,
    /// Whether the partition has quorum.
    pub quorate: bool,
    /// Whether a qdevice gives its vote to this node.
    pub has_vote: bool,
    /// The names of the nodes that are online in Pacemaker.
    pub online: Vec<String>,
    /// The names of the nodes that are UNCLEAN in Pacemaker: they may still run resources.
    pub unclean: Vec<String>,
    /// The names of the nodes in standby.
    pub standby: Vec<String>,
    /// The names of the nodes with a failed fencing in the history.
    pub unfenced: Vec<String>,
    /// The fencings that have succeeded.
    pub fencings: BTreeSet<PastFencing>,
    /// The ids of the resources whose start has failed, and that run on no node.
    pub failed: Vec<String>,
    /// The parameters of the installed fence agents of the specification, by their metadata.
    pub agents: BTreeMap<String, Vec<Parameter>>,
    /// The name of its watchdog: `Software Watchdog`; `None`: it has none.
    pub watchdog: Option<String>,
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
    /// What is at the paths that the cluster file names.
    pub paths: BTreeMap<String, PathContent>,
    /// The directories of the services, by their paths. A missing one is unknown.
    pub directories: BTreeMap<String, Directory>,
    /// The local users, and the names of the local groups by their ids. They are read only for a service with directories.
    pub users: Vec<Account>,
    pub groups: BTreeMap<u32, String>,
    /// Where the servers of PostgreSQL that are configured in `/etc` have data.
    pub postgresql_directories: Vec<String>,
    /// The directories that its NFS server exports, except hatui's.
    pub exports: Vec<String>,
    /// The files that configure a site of nginx, except hatui's and the default of the package.
    pub nginx_sites: Vec<String>,
    /// The links that enable that default.
    pub nginx_default_sites: Vec<String>,
    /// The files that have the line which their program needs in a cluster.
    pub needed_settings: Vec<String>,
    /// The units that only start others, each with those.
    pub umbrellas: BTreeMap<String, Vec<String>>,
    /// The units that a generator of systemd enables at each boot.
    pub generated_units: BTreeSet<String>,
    /// The metadata on the disks, by the names of the DRBD resources. A missing one is unknown.
    pub metadata: BTreeMap<String, CopyMetadata>,
    pub fail_counts: Vec<ResourceFailures>,
    /// Whether it has more than one vote in Corosync.
    pub has_added_votes: bool,
    /// Those of the CIB on its disk; `None`: unknown.
    pub admin_epoch: Option<u64>,
    pub schema: Option<crate::model::Version>,
    /// Whether its processor is emulated.
    pub is_emulated: bool,
    /// The programs, agents and kernel headers that were looked for in vain.
    pub missing: BTreeSet<String>,
    pub selinux: Selinux,
    /// The rules of a running firewalld; `None`: not read.
    pub firewalld: Option<Zones>,
    /// The entries in the source lists of the distribution, in their order.
    pub apt_sources: Vec<AptSource>,
    /// On a libvirt host, this is about the release on the medium. `None`: no mirror was asked.
    pub mirror: Option<MirrorAnswer>,
    /// By network card, the name of the file of systemd-networkd that configures it without `KeepConfiguration`.
    pub networkd_files: BTreeMap<String, String>,
    /// The kernel module of its watchdog; `None`: built in, or unknown.
    pub watchdog_driver: Option<String>,
    /// The UUID in its SMBIOS tables, which under libvirt is that of its machine; `None`: unknown.
    pub uuid: Option<String>,
    /// The vendors of its system and of its firmware.
    pub vendors: String,
    /// The address of its management board, as the board reports it through the node; `None`: unknown.
    pub bmc: Option<IpAddr>,
    /// The files in `/etc/drbd.d` that have a resource, and that drbdadm does not read.
    pub unused_drbd_files: BTreeSet<String>,
    /// The mounted block devices.
    pub mounts: Vec<Mount>,
    /// By mount point, the units and programs that have files open there. They are read only for a completion.
    pub holders: BTreeMap<String, Vec<String>>,
    /// What its cluster forecasts for the plan of these facts; `None`: not asked.
    pub impact: Option<Impact>,
}

impl Machine {
    /// The text of a file.
    pub fn text(&self, path: &str) -> Option<&str> {
        self.files.get(path)?.text.as_deref()
    }

    /// The state of a systemd service, by its name with or without `.service`. One that does not exist is off.
    pub fn unit(&self, name: &str) -> Unit {
        self.units.get(&format!("{}.service", name.trim_end_matches(".service"))).copied().unwrap_or_default()
    }

    /// Its copy of a volume; the default if the resource is not configured here.
    pub fn replica(&self, volume: &str) -> DrbdCopy {
        self.drbd.replicas.get(volume).cloned().unwrap_or_default()
    }

    /// The disk with this name.
    pub fn disk(&self, name: &str) -> Option<&Disk> {
        self.disks.iter().find(|disk| disk.is_named(name))
    }

    /// Whether one of its network cards has this address.
    pub fn has(&self, address: IpAddr) -> bool {
        self.addresses.iter().any(|own| own.net.addr() == address)
    }
}

/// An entry of the fencer's history.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct PastFencing {
    pub target: String,
    /// As the node has printed it. It only tells two fencings apart.
    pub completed: String,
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
    pub net: IpNet,
}

/// A block device.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Disk {
    /// Its name in `/dev`: `/dev/vdb`.
    pub path: String,
    /// Its persistent name in `/dev/disk/by-id`; empty if it has none.
    pub link: String,
    /// Its other names: `/dev/vg/store`.
    pub aliases: Vec<String>,
    /// The size of the file system on an unused disk in bytes; 0: none or unknown.
    pub filled: u64,
    /// Whether the user allowed importing its file system into a volume. No machine reports this.
    pub is_imported: bool,
    /// The serial number of the disk; empty if it has none.
    pub serial: String,
    /// Its size in bytes.
    pub size: u64,
    /// `disk`, `part` or `lvm`.
    pub kind: String,
    /// The signatures found on it: `ext4`, `drbd`, `gpt`, or `unreadable`; empty: blank.
    pub signatures: Vec<String>,
    /// The UUIDs of those signatures that have one, by signature.
    pub uuids: BTreeMap<String, String>,
    /// What uses it: mount points, the devices on it, `boot-loader`; `read-only` if it cannot be written.
    pub used: Vec<String>,
}

impl Disk {
    /// Whether this is one of its names.
    pub fn is_named(&self, name: &str) -> bool {
        [&self.path, &self.link].into_iter().chain(&self.aliases).any(|own| own == name)
    }

    /// The name that it keeps after a reboot, if it has one.
    pub fn lasting_name(&self) -> &str {
        let alias = |folder: &str| self.aliases.iter().find(|name| name.starts_with(folder));
        let link = Some(&self.link).filter(|link| !link.is_empty());
        link.or_else(|| alias("/dev/disk/by-partuuid/")).or_else(|| alias("/dev/disk/by-path/")).unwrap_or(&self.path)
    }

    /// Whether this is the name that the kernel gave it, which a reboot can give to another disk.
    pub(super) fn is_kernel_name(&self, name: &str) -> bool {
        name == self.path && self.kind != "lvm" && !name.starts_with("/dev/mapper/")
    }

    /// Whether it has DRBD metadata. On a disk that has grown, only DRBD still finds it.
    pub fn has_metadata(&self) -> bool {
        self.signatures.iter().any(|signature| signature == "drbd")
            || self.used.iter().any(|user| user.starts_with("/dev/drbd"))
    }

    /// Whether its content could not be read.
    pub(super) fn is_unreadable(&self) -> bool {
        self.signatures.iter().any(|signature| signature == "unreadable")
    }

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
    /// Whether every user may read it.
    pub is_public: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileRights {
    pub mode: u32,
    /// `USER:GROUP`.
    pub owner: String,
}

/// A file that a rebuild compares.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CarriedFile {
    /// Its SHA-256 sum.
    pub sum: String,
    pub rights: FileRights,
    pub folder_rights: FileRights,
    /// The package that has installed it.
    pub package: Option<String>,
}

/// DRBD on a machine.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Drbd {
    /// The version of the module that is loaded or would be loaded: `8.4.11`; empty: none.
    pub module: String,
    /// The versions that the running kernel and the newest one would load, by kernel; empty: their own.
    pub kernels: BTreeMap<String, String>,
    /// The resources that are configured, by name.
    pub replicas: BTreeMap<String, DrbdCopy>,
}

/// The copy of a DRBD resource on one machine, with DRBD's state names. Empty: unknown, because it is down.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DrbdCopy {
    /// The format of its metadata: 8 or 9; 0: none or unknown.
    pub format: u8,
    /// For how many other copies its metadata has room; 0: unknown.
    pub peers: u8,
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

impl DrbdCopy {
    /// Whether it is started.
    pub fn is_up(&self) -> bool {
        !self.disk.is_empty()
    }

    /// Whether it is Primary.
    pub fn is_primary(&self) -> bool {
        self.role == "Primary"
    }

    /// Whether it is connected to all other copies.
    pub fn is_connected(&self) -> bool {
        self.connection == "Connected"
    }

    /// Whether it has the latest data for certain.
    pub fn is_current(&self) -> bool {
        self.disk == "UpToDate" && (self.is_connected() || self.is_primary())
    }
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
    pub network: Vec<IpNet>,
    /// The fence keys that the host accepts, by node, of all clusters.
    pub keys: BTreeMap<String, String>,
    /// The free space of the pool in bytes; `None`: unknown.
    pub free: Option<u64>,
    /// The machines of this cluster whose memory libvirt has saved.
    pub saved: BTreeSet<String>,
    /// The names of the machines that run, by their UUIDs. They are read only for a completion.
    pub guests: BTreeMap<String, String>,
    /// The files of the disks of machines, each disk from its top file to its last backing file.
    pub layers: Vec<DiskLayer>,
    /// Its processor, as `uname -m` prints it; `None`: unknown.
    pub architecture: Option<String>,
    /// Where programs accept TCP connections; `None`: unknown.
    pub listeners: Option<Vec<SocketAddr>>,
    pub login_obstacles: Vec<LoginObstacle>,
    /// `None`: root.
    pub user: Option<HostUser>,
    /// The files of machines that this user cannot read. Any volume can be their backing file.
    pub unreadable_layers: Vec<DiskLayer>,
    /// The temporary volumes of a copy or an installation.
    pub unfinished: BTreeSet<String>,
    /// The room that the image or the installer takes, in bytes; `None`: unknown.
    pub source_size: Option<u64>,
    /// The size of the disk in that image, in bytes; `None`: unknown.
    pub source_capacity: Option<u64>,
    /// The pool at libvirt's usual folder. It is read only if the pool of the machines is missing or off.
    pub usual_pool: Option<String>,
    /// Whether the network of the machines stays off after a boot of the host.
    pub has_manual_network: bool,
    /// Its path, if this user has to read it and may not.
    pub unreadable_source: Option<String>,
    /// The folders that QEMU needs and may not enter.
    pub closed_folders: Vec<ClosedFolder>,
    /// What the installer of the cluster file is; `None`: not read.
    pub installer: Option<Installer>,
    /// The label of that ISO: `Ubuntu-Server 24.10 amd64`.
    pub iso_label: Option<String>,
}

impl Host {
    /// Adds the address at which each machine was known, by its public host key.
    pub fn recall_addresses(&mut self, address_of: impl Fn(&str) -> Option<IpAddr>) {
        for domain in self.domains.values_mut() {
            domain.known_address = address_of(&domain.host_key);
        }
    }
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
    /// The volumes of its disks, by device: `vdb`.
    pub disks: BTreeMap<String, String>,
    /// The id of its cluster and its address; `None`: not recorded, as by release 0.1.0.
    pub id: Option<String>,
    pub address: Option<IpAddr>,
    /// The address that this host has known it by, if none is recorded.
    pub known_address: Option<IpAddr>,
    pub snapshots: Vec<String>,
}
