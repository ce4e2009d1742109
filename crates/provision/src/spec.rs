//! The checked description of a cluster.

mod check;
mod fence_parameters;
mod objection;
mod options;
mod origin;
pub(super) mod reserved;
mod service;

use core::fmt;
use core::net::IpAddr;
use core::time::Duration;
use std::collections::BTreeMap;

pub use fence_parameters::is_switched_off;
use ipnet::IpNet;
use objection::Objection;
pub(super) use objection::{DATA_DISK_LETTERS, Objected, is_system_unit, network_flaw};
use origin::Origin;

pub use super::kinds::ServiceKind;

use super::MachineId;
use crate::input::{self, Mistake};
use crate::model::tools::known_agents::{FenceSwitch, FenceTool, FenceTraits};
use crate::wire::Stepwise;

/// What the cluster shall be.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Spec {
    /// The name of the cluster.
    pub name: String,
    /// Whether the cluster is only compared with this description, and never changed.
    pub is_adopted: bool,
    /// How to make the machines; `None`: they exist.
    pub machines: Option<Machines>,
    /// The nodes: at least two.
    pub nodes: Vec<Node>,
    /// The replicated volumes, each with its service: at least one, unless the cluster is adopted.
    pub volumes: Vec<Volume>,
    /// The nodes that are removed.
    pub leaving: Vec<Node>,
    /// The names of the volumes that are removed.
    pub removed: Vec<String>,
    /// Options of Corosync.
    pub corosync: Corosync,
    /// The fence agent; `None`: `fence_virsh` for the machines that hatui makes, else none.
    pub fencing: Option<Agent>,
    /// More fence devices.
    pub fences: Vec<Fence>,
    /// Fencing by a watchdog.
    pub sbd: Option<Sbd>,
    /// The DRBD module; `None`: that of the kernel.
    pub module: Option<Module>,
    /// Where the nodes get their packages.
    pub packages: PackageAccess,
    /// The other resources and constraints of an adopted cluster as text, by id.
    pub other: BTreeMap<String, String>,
    /// How the cluster reacts to failures.
    pub failover: Failover,
    /// What the file left open, and what only a cluster that exists may have.
    pub origin: Origin,
}

impl Spec {
    /// The node with this name.
    pub fn node(&self, name: &str) -> Option<&Node> {
        self.nodes.iter().find(|node| node.name == name)
    }

    /// The names of the nodes.
    pub fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| node.name.clone()).collect()
    }

    /// The indexes of the nodes.
    pub fn node_indexes(&self) -> core::ops::Range<usize> {
        0..self.nodes.len()
    }

    /// The libvirt hosts, as in [`Machines::hosts`]; empty: hatui needs none.
    pub fn hosts(&self) -> &[Option<String>] {
        self.machines.as_ref().map_or(&self.origin.fencing_hosts, |machines| &machines.hosts)
    }

    /// All machines on which steps can run.
    pub fn machine_ids(&self) -> Vec<MachineId> {
        let (hosts, leaving) =
            ((0..self.hosts().len()).map(MachineId::Host), (0..self.leaving.len()).map(MachineId::Leaving));
        hosts
            .chain(self.node_indexes().map(MachineId::Node))
            .chain(leaving)
            .chain(self.corosync.qdevice.map(|_| MachineId::Qnetd))
            .collect()
    }

    /// The names of all volumes in the file, also of those that are removed.
    pub fn volume_names(&self) -> impl Iterator<Item = &str> {
        self.volumes.iter().map(|volume| &volume.name).chain(&self.removed).map(String::as_str)
    }

    /// The volumes of which a node has a copy.
    pub(crate) fn volumes_on(&self, node_index: usize) -> impl Iterator<Item = &Volume> {
        self.volumes.iter().filter(move |volume| volume.nodes.contains(&node_index))
    }

    /// Whether each of two nodes keeps the quorum alone. Then they can fence each other at the same time.
    pub fn is_pair(&self) -> bool {
        self.nodes.len() == 2 && self.corosync.qdevice.is_none()
    }

    /// The token timeout with the 650 ms that Corosync adds for each node beyond two.
    pub fn token_in_force(&self) -> Duration {
        let further = u32::try_from(self.nodes.len().saturating_sub(2)).unwrap_or_default();
        self.corosync.token + Duration::from_millis(650) * further
    }

    /// Whether the nodes have a second link.
    pub fn has_two_links(&self) -> bool {
        self.nodes.iter().all(|node| node.link.is_some())
    }

    /// Whether the nodes fence each other over their libvirt hosts.
    pub fn fences_by_host(&self) -> bool {
        (self.machines.is_some() || !self.origin.fencing_hosts.is_empty()) && self.fencing.is_none()
    }

    /// Whether there are fence devices besides SBD.
    pub(crate) fn has_fence_devices(&self) -> bool {
        self.fences_by_host() || self.agents().next().is_some()
    }

    /// The fence agents that the file names.
    pub fn agents(&self) -> impl Iterator<Item = &Agent> {
        Stepwise(self.fencing.iter().chain(self.fences.iter().map(|fence| &fence.agent)))
    }

    /// The parameters of these agents, for all nodes and for each one.
    pub(crate) fn fence_parameters(&self) -> impl Iterator<Item = (&String, &Value)> {
        self.agents().flat_map(|agent| agent.parameters.iter().chain(agent.nodes.values().flatten()))
    }

    /// The secrets among the fence parameters, and the passwords of the services.
    pub fn secrets(&self) -> impl Iterator<Item = &Secret> {
        self.fence_parameters()
            .filter_map(|(_, value)| if let Value::Secret(secret) = value { Some(secret) } else { None })
            .chain(self.volumes.iter().filter_map(|volume| volume.service.password.as_ref()))
    }
}

/// Machines to make with libvirt. Sizes in bytes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Machines {
    /// The hosts as `[USER@]HOST[:PORT]`, at least one; `None`: this one.
    pub hosts: Vec<Option<String>>,
    /// The path of the installer that makes the image; `None`: the image exists.
    pub installer: Option<String>,
    /// The router and name server of the machines; `None`: their host.
    pub gateway: Option<IpAddr>,
    /// The cloud image: a volume of the pool, or an absolute path on the host.
    pub image: String,
    /// Memory of a machine.
    pub memory: u64,
    /// Processors of a machine; `None`: two, or one if it is emulated.
    pub cpus: Option<u8>,
    /// The system disk of a machine.
    pub disk: u64,
    /// The libvirt network.
    pub network: String,
    /// The libvirt storage pool.
    pub pool: String,
}

/// A node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Node {
    /// The host name.
    pub name: String,
    /// The address for ssh and for the first Corosync link.
    pub address: IpAddr,
    /// The user for ssh.
    pub user: String,
    /// Where ssh connects instead, as `[USER@]HOST[:PORT]`.
    pub ssh: Option<String>,
    /// The address for the second Corosync link.
    pub link: Option<IpAddr>,
    /// The disks by the names of their volumes. For others the only free disk is used.
    pub disks: BTreeMap<String, String>,
    /// The index of its libvirt host; 0 if the machine exists.
    pub host: usize,
}

impl Node {
    /// Its destination for ssh.
    pub fn login(&self) -> String {
        self.ssh.clone().unwrap_or_else(|| format!("{}@{}", self.user, self.address))
    }
}

/// A replicated volume.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Volume {
    /// The name of the DRBD resource.
    pub name: String,
    /// The least size in bytes.
    pub size: Option<u64>,
    /// The mount point.
    pub mount: String,
    /// The file system.
    pub filesystem: Filesystem,
    /// The indexes of the nodes with a copy: at least two.
    pub nodes: Vec<usize>,
    /// The index of a node that has a vote in DRBD's quorum, but no copy.
    pub tiebreaker: Option<usize>,
    /// What runs on it.
    pub service: Service,
}

impl Volume {
    /// The indexes of the nodes on which DRBD runs for it.
    pub fn members(&self) -> Vec<usize> {
        self.nodes.iter().copied().chain(self.tiebreaker).collect()
    }
}

/// A file system.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Filesystem {
    /// ext4.
    #[default]
    Ext4,
    /// XFS.
    Xfs,
}

impl Filesystem {
    /// The name, as `blkid` prints it.
    pub fn word(self) -> &'static str {
        match self {
            Self::Ext4 => "ext4",
            Self::Xfs => "xfs",
        }
    }
}

/// What runs on the node with the mounted volume.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Service {
    /// Its name in the cluster; `None`: `VOLUME-group`.
    pub name: Option<String>,
    /// The ready service; `None`: only the units.
    pub kind: Option<ServiceKind>,
    /// The service address.
    pub address: Option<IpNet>,
    /// systemd units, in the order of their start.
    pub units: Vec<String>,
    /// The packages of these units.
    pub packages: Vec<String>,
    /// The timeout for each start and stop in seconds; `None`: the defaults.
    pub timeout: Option<u32>,
    /// The networks that a database or a share admits.
    pub clients: Vec<IpNet>,
    /// Whether the file names them. Otherwise they are the network of the address.
    pub has_named_clients: bool,
    /// The password of a database; `None`: it is generated.
    pub password: Option<Secret>,
    /// The directories of the units that are mounted from the volume.
    pub data: Vec<String>,
    /// Whose data the service begins with; `None`: that of the only one who has some.
    pub data_from: Option<DataSource>,
}

/// Where the data of a new service is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DataSource {
    /// On the node with this index.
    Node(usize),
    /// On the volume.
    Volume,
}

/// How the cluster reacts to failures.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Failover {
    /// After this many failures on a node, a service moves; `None`: the default.
    pub migration_threshold: Option<u32>,
    /// After this many seconds without a new one, failures are forgotten; `None`: the default.
    pub failure_timeout: Option<u32>,
    /// Whether a monitor writes to each file system.
    pub write_check: bool,
    /// Whether DRBD uses the second link, if there is one.
    pub replicates_over_link: bool,
    /// The path of a program on the nodes that is called for each fencing and each split brain.
    pub alert: Option<String>,
}

impl Default for Failover {
    fn default() -> Self {
        Self {
            migration_threshold: None,
            failure_timeout: None,
            write_check: false,
            replicates_over_link: true,
            alert: None,
        }
    }
}

/// Options of Corosync.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Corosync {
    /// Whether the old transport `udpu` is used, without encryption.
    pub udpu: bool,
    /// The token timeout.
    pub token: Duration,
    /// The machine for `corosync-qnetd`.
    pub qdevice: Option<IpAddr>,
}

impl Default for Corosync {
    fn default() -> Self {
        Self { udpu: false, token: Duration::from_secs(5), qdevice: None }
    }
}

/// One more fence device for each node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fence {
    /// Its name.
    pub name: String,
    /// Its level, 1 to 8.
    pub level: u8,
    /// Its agent.
    pub agent: Agent,
}

/// Fencing by a watchdog.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sbd {
    /// The shared disks; empty: diskless.
    pub devices: Vec<String>,
    /// The timeout of the watchdog in seconds.
    pub timeout: u32,
    /// Whether the kernel's software watchdog is used.
    pub softdog: bool,
}

/// A DRBD module instead of the kernel's own.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Module {
    /// The version that must be loaded.
    pub version: String,
    /// Where it comes from.
    pub source: ModuleSource,
    /// Whether a build may ask the server of LINBIT for a patch.
    pub patch_server: bool,
}

/// Where a module comes from. Paths are on the nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ModuleSource {
    /// A repository as URL or path, and a tag.
    Git(String, String),
    /// A tarball as URL or path, and its SHA-256 sum.
    Tarball(String, String),
    /// Packages of a vendor.
    Packages(Vec<String>),
}

/// The mirror and the proxy of a site, as URLs without a final slash.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PackageAccess {
    pub(super) mirror: Option<String>,
    pub(super) proxy: Option<String>,
}

/// A fence agent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Agent {
    /// Its name: `fence_ipmilan`.
    pub name: String,
    /// Its parameters for all nodes.
    pub parameters: BTreeMap<String, Value>,
    /// Its parameters for each node, by the name of the node.
    pub nodes: BTreeMap<String, BTreeMap<String, Value>>,
}

impl Agent {
    /// The names of the parameter that selects the action of an agent.
    pub const ACTION: [&str; 2] = ["action", "option"];

    /// Its parameters for the device that targets a node.
    pub fn parameters_of(&self, node: &str) -> BTreeMap<&str, &Value> {
        let all = self.parameters.iter().chain(self.nodes.get(node).into_iter().flatten());
        all.map(|(name, value)| (name.as_str(), value)).collect()
    }

    /// The parameters that select the outlet or board of a node; `None`: the agent gets the name of the node instead.
    pub fn outlet(&self, node: &str) -> Option<[Option<&Value>; 6]> {
        let all = self.parameters_of(node);
        let outlet = ["plug", "port", "ip", "ipaddr", "ipport", "target"].map(|name| all.get(name).copied());
        // IPMI does not use the name of the node.
        outlet.iter().take(if self.is_ipmi() { 4 } else { 2 }).any(Option::is_some).then_some(outlet)
    }

    /// The node with a lower name that has the same outlet or board.
    pub fn shared_with(&self, node: &str) -> Option<&String> {
        let own = self.outlet(node)?;
        self.nodes.keys().find(|other| other.as_str() < node && self.outlet(other) == Some(own))
    }

    /// Whether it only cuts a node off shared disks. The node runs on, and writes to its own.
    pub(crate) fn is_fabric(&self) -> bool {
        FenceTraits::of(&self.name).switches == FenceSwitch::Disks
    }

    /// Whether it uses IPMI: each node has a board of its own. Several manufacturers have such boards.
    pub(crate) fn is_ipmi(&self) -> bool {
        FenceTraits::of(&self.name).tool == Some(FenceTool::Ipmitool)
    }
}

/// The value of a parameter.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Value {
    /// Not a secret.
    Plain(String),
    /// Read when it is needed.
    Secret(Secret),
}

/// Where a secret is, on the host of hatui.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Secret {
    /// The first line of this file.
    File(String),
    /// All of this file: a key.
    Key(String),
    /// This environment variable.
    Env(String),
}

/// Whether no address of this network is routed on the internet.
pub(crate) fn is_private(network: IpNet) -> bool {
    const RANGES: [&str; 7] =
        ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "169.254.0.0/16", "fc00::/7", "fe80::/10"];
    RANGES.iter().any(|range| range.parse::<IpNet>().is_ok_and(|range| range.contains(&network)))
}

/// An address with the prefix length of its network. With a prefix that is too long for its family, it is one machine.
pub(crate) fn with_prefix(address: IpAddr, prefix: u8) -> IpNet {
    IpNet::new(address, prefix).unwrap_or_else(|_| address.into())
}

/// An invalid value in the cluster file.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct SpecError {
    /// Where: `node.1.address`. Lists count from 0.
    pub key: String,
    /// The name of the node that it is about; empty: none.
    pub node: String,
    /// Why, and what is allowed.
    pub why: String,
}

impl SpecError {
    /// This error as a mistake in the text of its file.
    pub fn located(&self, text: &str) -> Mistake {
        let key = self.key.rsplit('.').next().unwrap_or_default();
        let span = input::locate(text, &self.key, |item| self.why.starts_with(&input::quoted(item.trim())));
        Mistake { message: format!("{}: {}", input::quoted(key).trim_matches('`'), self.why), span }
    }
}

impl fmt::Display for SpecError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.key.splitn(3, '.').nth(2).filter(|_| !self.node.is_empty()) {
            Some(key) => write!(f, "{}: {key}: {}", self.node, self.why),
            None => write!(f, "{}: {}", self.key, self.why),
        }
    }
}
