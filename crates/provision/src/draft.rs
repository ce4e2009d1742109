//! The cluster file as the user writes it: text only, checked by [`super::spec::Spec::of`].

mod edit;
pub(super) mod fields;

use std::collections::BTreeMap;

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};

use crate::format::{CLUSTER_FILE, NewerFormat};
use crate::input::{self, ReadError, needs_reference};
use crate::spec::SpecError;

/// The cluster file. Missing values have defaults.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Draft {
    /// The name of the cluster.
    #[serde(default)]
    pub name: String,
    /// Whether the cluster is only compared with this file, and never changed.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub adopted: bool,
    /// How to make the machines; `None`: they exist.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub machines: Option<MachinesDraft>,
    /// The nodes.
    #[serde(default, rename = "node", skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<NodeDraft>,
    /// The replicated volumes.
    #[serde(default, rename = "volume", skip_serializing_if = "Vec::is_empty")]
    pub volumes: Vec<VolumeDraft>,
    /// The services.
    #[serde(default, rename = "service", skip_serializing_if = "Vec::is_empty")]
    pub services: Vec<ServiceDraft>,
    /// How the cluster reacts to failures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failover: Option<FailoverDraft>,
    /// Options of Corosync.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub corosync: Option<CorosyncDraft>,
    /// The fence agent; `None`: `fence_virsh` for the machines that hatui makes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fencing: Option<FencingDraft>,
    /// More fence devices.
    #[serde(default, rename = "fence", skip_serializing_if = "Vec::is_empty")]
    pub fences: Vec<FenceDraft>,
    /// Fencing by a watchdog.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sbd: Option<SbdDraft>,
    /// The DRBD module; `None`: that of the kernel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drbd: Option<DrbdDraft>,
    /// Where the nodes get their packages; `None`: as their system is configured.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub packages: Option<PackagesDraft>,
    /// The other resources and constraints of an adopted cluster as text, by id. They are only compared.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub other: BTreeMap<String, String>,
    /// What a cluster that was made by hand shall get. No file has this.
    #[serde(skip)]
    pub completion: Option<super::completion::CompletionChoices>,
}

impl Draft {
    /// Parses the text of a cluster file.
    pub fn parse(text: &str) -> Result<Self, SpecError> {
        Self::read(text).map_err(|error| {
            let why = match error {
                ReadError::Newer(newer) => format!("{newer}: {}", NewerFormat::FIX),
                ReadError::Invalid(mistakes) => input::render(&mistakes, text, "cluster.toml"),
            };
            SpecError { key: "file".to_owned(), node: String::new(), why }
        })
    }

    /// [`Self::parse`], with the places of the mistakes.
    pub fn read(text: &str) -> Result<Self, ReadError> {
        input::read(text, CLUSTER_FILE, fields::FIELDS)
    }

    /// The text of the cluster file. A secret that was typed in place of a reference is left out.
    pub fn text(&self) -> String {
        let mut draft = self.clone();
        let of_nodes = draft.nodes.iter_mut().map(|node| &mut node.fence);
        let shared = draft.fencing.iter_mut().map(|fencing| &mut fencing.parameters);
        let more = draft.fences.iter_mut().flat_map(|fence| fence.nodes.values_mut().chain([&mut fence.parameters]));
        for parameters in of_nodes.chain(shared).chain(more) {
            parameters.retain(|name, value| is_reference(value) || !needs_reference(name));
            parameters.retain(|name, value| name != "ip" || !value.contains('@'));
        }
        for service in &mut draft.services {
            service.password.take_if(|value| !is_reference(value));
        }
        for url in draft.packages.iter_mut().flat_map(|packages| [&mut packages.mirror, &mut packages.proxy]) {
            url.take_if(|url| url.contains('@'));
        }
        toml::to_string(&draft).unwrap_or_default()
    }
}

pub(super) fn is_reference(value: &str) -> bool {
    value.starts_with("file:") || value.starts_with("env:")
}

/// Parameters of a fence agent. Manuals write them without quotes: `lanplus = 1`.
pub(super) fn parameters<'de, D: Deserializer<'de>>(table: D) -> Result<BTreeMap<String, String>, D::Error> {
    let text = |(name, value)| match value {
        toml::Value::String(text) => Ok((name, text)),
        toml::Value::Integer(number) => Ok((name, number.to_string())),
        toml::Value::Boolean(is_on) => Ok((name, u8::from(is_on).to_string())),
        _ => Err(D::Error::custom(format!("`{name}`: a text in quotes, a whole number, true or false"))),
    };
    BTreeMap::<String, toml::Value>::deserialize(table)?.into_iter().map(text).collect()
}

fn parameters_by_node<'de, D: Deserializer<'de>>(
    table: D,
) -> Result<BTreeMap<String, BTreeMap<String, String>>, D::Error> {
    let own = |(node, own): (String, toml::Value)| Ok((node, parameters(own).map_err(D::Error::custom)?));
    BTreeMap::deserialize(table)?.into_iter().map(own).collect()
}

/// Machines to make with libvirt.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct MachinesDraft {
    /// The connection: `qemu:///system`, or `qemu+ssh://USER@HOST/system`.
    pub libvirt: String,
    /// The cloud image: a volume of the pool, or an absolute path on the host.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub image: String,
    /// Instead of an image: the path of an ISO with the installer of Debian or Ubuntu, on the host.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub installer: Option<String>,
    /// The router and name server of the machines; default: their host.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gateway: Option<String>,
    /// Memory of a machine: `2 GiB`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub memory: Option<String>,
    /// Processors of a machine.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cpus: Option<u8>,
    /// Size of the system disk: `20 GiB`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disk: Option<String>,
    /// The libvirt network.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub network: Option<String>,
    /// The libvirt storage pool.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pool: Option<String>,
}

/// A node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct NodeDraft {
    /// The host name, as `uname -n` prints it.
    pub name: String,
    /// The IP address, for ssh and for the first Corosync link.
    pub address: String,
    /// The user for ssh; default root.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// Where ssh connects instead of the address: `[USER@]HOST[:PORT]`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ssh: Option<String>,
    /// The IP address for the second Corosync link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// The disk, partition or LVM volume for the first volume.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disk: Option<String>,
    /// The connection to its own libvirt host.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub libvirt: Option<String>,
    /// Whether it is removed from the cluster.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub remove: bool,
    /// The disks by the names of their volumes.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub disks: BTreeMap<String, String>,
    /// Parameters of the fence agent for this node: `{ ip = "10.0.0.11" }`.
    #[serde(default, deserialize_with = "parameters", skip_serializing_if = "BTreeMap::is_empty")]
    pub fence: BTreeMap<String, String>,
}

/// A replicated volume.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct VolumeDraft {
    /// The name of the DRBD resource.
    pub name: String,
    /// The size: `4 GiB`. Needed for machines that hatui makes; otherwise the least size of the disks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<String>,
    /// The mount point.
    pub mount: String,
    /// `ext4` (default) or `xfs`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub filesystem: Option<String>,
    /// The nodes with a copy; default: the first two.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<String>,
    /// A node without a copy that has a vote in the quorum of DRBD 9.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tiebreaker: Option<String>,
    /// Whether it is removed from the cluster, with its service. Its data stays.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub remove: bool,
}

/// A service that runs on the node with the mounted volume.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct ServiceDraft {
    /// Its name in the cluster; default: `VOLUME-group`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Its volume; needed if there are several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub volume: Option<String>,
    /// A ready service: `web`, `postgresql` or `nfs`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// The service address with its prefix length: `192.168.122.230/24`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// systemd units, in the order of their start.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub units: Vec<String>,
    /// The packages of these units.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub packages: Vec<String>,
    /// The directories of these units that must be on the volume.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub data: Vec<String>,
    /// The node whose data it begins with, or `volume`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub data_from: Option<String>,
    /// The networks that a database or a share admits; default: that of its address.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub clients: Vec<String>,
    /// The password of a database, as `file:PATH` or `env:NAME`; default: generated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub password: Option<String>,
    /// The timeout for starting and stopping its file system, address and units, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timeout: Option<u32>,
}

/// How the cluster reacts to failures.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
#[non_exhaustive]
pub struct FailoverDraft {
    /// After this many failures on a node, a service moves; 0: never.
    pub migration_threshold: Option<u32>,
    /// After this many seconds without a new one, failures are forgotten; 0: never.
    pub failure_timeout: Option<u32>,
    /// Whether a monitor writes to each file system.
    pub write_check: Option<bool>,
    /// The network of DRBD if there are two: `link` or `address`.
    pub replication: Option<String>,
    /// The path of a program on the nodes that is called for each fencing and each split brain.
    pub alert: Option<String>,
}

impl Draft {
    /// Leaves no empty table.
    pub fn set_qdevice(&mut self, address: Option<String>) {
        self.corosync.get_or_insert_default().qdevice = address;
        self.corosync.take_if(|corosync| *corosync == CorosyncDraft::default());
    }
}

/// Options of Corosync.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct CorosyncDraft {
    /// `knet` (default, encrypted) or `udpu` (not encrypted).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub transport: Option<String>,
    /// The token timeout in milliseconds, 1000 to 60000.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token: Option<u32>,
    /// The address of the machine for `corosync-qnetd`, outside the cluster.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub qdevice: Option<String>,
}

/// A fence agent with the parameters for all nodes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FencingDraft {
    /// The agent: `fence_ipmilan`.
    pub agent: String,
    /// Its parameters. A secret is a reference: `password = "file:/root/ipmi"` or `"env:IPMI_PASSWORD"`.
    #[serde(flatten, deserialize_with = "parameters")]
    pub parameters: BTreeMap<String, String>,
}

/// One more fence device for each node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FenceDraft {
    /// Its name: `pdu-a`.
    pub name: String,
    /// Its level, 1 to 8; default 2. All devices of a level must succeed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub level: Option<u8>,
    /// The agent.
    pub agent: String,
    /// Its parameters for all nodes.
    #[serde(flatten, deserialize_with = "parameters")]
    pub parameters: BTreeMap<String, String>,
    /// Its parameters for each node.
    #[serde(
        default,
        rename = "node",
        deserialize_with = "parameters_by_node",
        skip_serializing_if = "BTreeMap::is_empty"
    )]
    pub nodes: BTreeMap<String, BTreeMap<String, String>>,
}

/// SBD.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct SbdDraft {
    /// Up to three disks that all nodes share; none: diskless.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub devices: Vec<String>,
    /// The timeout of the watchdog in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timeout: Option<u32>,
    /// Whether the kernel's software watchdog is used.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub softdog: bool,
}

/// Where the DRBD module comes from.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct DrbdDraft {
    /// The version that must be loaded: `9.2.12`.
    pub version: String,
    /// A git repository: a URL, or a path on the nodes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub git: Option<String>,
    /// Its tag; default: `drbd-VERSION`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tag: Option<String>,
    /// A tarball: a URL, or a path on the nodes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tarball: Option<String>,
    /// Its SHA-256 sum.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sha256: Option<String>,
    /// Packages of a vendor, from a repository that the nodes have.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub packages: Vec<String>,
    /// Whether a build may ask the server of LINBIT for a patch; default: no.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub patch_server: Option<bool>,
}

/// The mirror and the proxy of a site.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PackagesDraft {
    /// The URL of a mirror of Debian or Ubuntu: `http://mirror.example.org/ubuntu`.
    pub mirror: Option<String>,
    /// The URL of a proxy for HTTP and HTTPS: `http://proxy.example.org:3128`.
    pub proxy: Option<String>,
}
