//! The checked description of a cluster.

use core::fmt;
use core::net::IpAddr;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::Draft;

/// What the cluster shall be. Two nodes, one replicated volume, one service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Spec {
    /// The name of the cluster.
    pub name: String,
    /// How to make the machines; `None`: they exist.
    pub machines: Option<Machines>,
    /// The nodes.
    pub nodes: [Node; 2],
    /// The replicated volume.
    pub volume: Volume,
    /// The service.
    pub service: Service,
    /// Options of Corosync.
    pub corosync: Corosync,
    /// The fence agent; `None`: `fence_virsh` on the host of the machines that hatui makes. For machines that exist this is
    /// refused, unless their cluster exists too.
    pub fencing: Option<Agent>,
}

/// Machines to make with libvirt. Sizes in bytes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Machines {
    /// The host as `[USER@]HOST[:PORT]`; `None`: this one.
    pub host: Option<String>,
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
    /// The address for the second Corosync link.
    pub link: Option<IpAddr>,
    /// The disk for the replicated volume; `None`: the only free one.
    pub disk: Option<String>,
    /// Parameters of the fence agent for this node.
    pub fence: BTreeMap<String, Value>,
}

/// A replicated volume.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Volume {
    /// The name of the DRBD resource.
    pub name: String,
    /// The least size in bytes.
    pub size: Option<u64>,
    /// The mount point.
    pub mount: String,
    /// The file system.
    pub filesystem: Filesystem,
}

/// A file system.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Filesystem {
    /// ext4.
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
    /// The service address.
    pub address: Option<Net>,
    /// systemd units, in the order of their start.
    pub units: Vec<String>,
    /// The packages of these units. They are installed on both nodes.
    pub packages: Vec<String>,
}

/// Options of Corosync.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Corosync {
    /// Whether the old transport `udpu` is used, without encryption.
    pub udpu: bool,
    /// The token timeout.
    pub token: Duration,
}

/// A fence agent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Agent {
    /// Its name: `fence_ipmilan`.
    pub name: String,
    /// Its parameters for all nodes.
    pub parameters: BTreeMap<String, Value>,
}

impl Agent {
    /// Whether it uses IPMI: each node has a board of its own. Several manufacturers have such boards.
    pub fn is_ipmi(&self) -> bool {
        let boards = ["ipmilan", "ipmilanplus", "idrac", "imm", "ilo3", "ilo4", "ilo5"];
        boards.contains(&self.name.trim_start_matches("fence_"))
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
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Secret {
    /// The first line of this file.
    File(String),
    /// This environment variable.
    Env(String),
}

/// An address with its prefix length.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Net {
    /// The address.
    pub address: IpAddr,
    /// The prefix length: 24.
    pub prefix: u8,
}

impl Net {
    /// Parses `ADDRESS/PREFIX`.
    pub fn parse(text: &str) -> Option<Self> {
        let (address, prefix) = text.split_once('/')?;
        let (address, prefix) = (address.parse::<IpAddr>().ok()?, prefix.parse().ok()?);
        (prefix <= if address.is_ipv4() { 32 } else { 128 }).then_some(Self { address, prefix })
    }

    /// Whether an address is in this network.
    pub fn contains(self, other: IpAddr) -> bool {
        let (own, other, bits) = match (self.address, other) {
            (IpAddr::V4(own), IpAddr::V4(other)) => (u128::from(own.to_bits()), u128::from(other.to_bits()), 32),
            (IpAddr::V6(own), IpAddr::V6(other)) => (own.to_bits(), other.to_bits(), 128),
            _ => return false,
        };
        let hosts = bits - u32::from(self.prefix);
        own.checked_shr(hosts).unwrap_or(0) == other.checked_shr(hosts).unwrap_or(0)
    }
}

impl fmt::Display for Net {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.address, self.prefix)
    }
}

/// A wrong value in the cluster file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Wrong {
    /// Where: `node.1.address`. Lists count from 0.
    pub key: String,
    /// The name of the node that it is about; empty: none.
    pub node: String,
    /// Why, and what is allowed.
    pub why: String,
}

impl fmt::Display for Wrong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.key.splitn(3, '.').nth(2).filter(|_| !self.node.is_empty()) {
            Some(key) => write!(f, "{}: {key}: {}", self.node, self.why),
            None => write!(f, "{}: {}", self.key, self.why),
        }
    }
}

/// A size in bytes: `4 GiB`, `512M`, `1.5 TiB`. Powers of 1024; `None` for anything else and for zero.
pub fn size(text: &str) -> Option<u64> {
    let text = text.trim();
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let (number, unit) = text.split_at(end);
    let power = match unit.trim().to_ascii_lowercase().trim_end_matches("ib").trim_end_matches('b') {
        "m" => 2,
        "g" => 3,
        "t" => 4,
        _ => return None,
    };
    let bytes = number.parse::<f64>().ok()? * 1024_f64.powi(power);
    (1.0..1e18).contains(&bytes).then_some(bytes as u64)
}

/// Collects the wrong values of a draft.
struct Checker(Vec<Wrong>);

impl Checker {
    fn wrong(&mut self, key: impl Into<String>, why: impl Into<String>) {
        self.0.push(Wrong { key: key.into(), node: String::new(), why: why.into() });
    }

    /// A value that `read` accepts; otherwise `why` is reported.
    fn read<T>(&mut self, key: &str, text: &str, why: &str, read: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        let value = read(text);
        if value.is_none() {
            self.wrong(key, if text.is_empty() { format!("missing: {why}") } else { format!("`{text}`: {why}") });
        }
        value
    }

    fn size(&mut self, key: &str, text: &str) -> Option<u64> {
        let is_number = text.trim().parse::<f64>().is_ok();
        let why = if is_number { "unit missing, for example `4 GiB`" } else { "a size such as `4 GiB`" };
        self.read(key, text, why, size)
    }

    fn size_or(&mut self, key: &str, text: Option<&str>, default: u64) -> u64 {
        text.and_then(|text| self.size(key, text)).unwrap_or(default)
    }

    fn ip(&mut self, key: &str, text: &str) -> Option<IpAddr> {
        let why = if text.is_empty() { "an IP address" } else { "not a valid IP address" };
        self.read(key, text, why, |text| text.parse().ok())
    }
}

/// A name for files, DRBD and Pacemaker: letters, digits, `-` and `_`, starting with a letter.
fn word(text: &str) -> Option<String> {
    let fits = text.len() <= 32
        && text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_');
    fits.then(|| text.to_owned())
}

/// A host name.
fn host_name(text: &str) -> Option<String> {
    word(text).filter(|name| !name.contains('_') && !name.ends_with('-'))
}

/// An absolute path of plain characters.
fn path(text: &str) -> Option<String> {
    let fits = text.len() > 1
        && text.starts_with('/')
        && !text.ends_with('/')
        && text.split('/').skip(1).all(|part| !part.is_empty() && part != "." && part != "..")
        && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:+@=".contains(c));
    fits.then(|| text.to_owned())
}

/// Whether a volume on this directory would hide files of the system.
fn is_of_system(path: &str) -> bool {
    let trees = ["/bin", "/boot", "/dev", "/etc", "/lib", "/proc", "/run", "/sbin", "/sys", "/usr"];
    let folders = ["/", "/home", "/opt", "/root", "/srv", "/tmp", "/var"];
    let of_var = ["cache", "lib", "log", "spool", "tmp"];
    folders.contains(&path)
        || trees.iter().any(|tree| Path::new(path).starts_with(tree))
        || path.strip_prefix("/var/").is_some_and(|name| of_var.contains(&name))
}

const WORD: &str = "1 to 32 letters, digits, `-` or `_`, starting with a letter";
const HOST_NAME: &str = "the host name, as `uname -n` prints it";
const NET: &str = "an address with its prefix length, such as `192.168.122.230/24`";

impl Spec {
    /// Parses and checks the text of a cluster file.
    pub fn parse(text: &str) -> Result<Self, Vec<Wrong>> {
        Self::of(&Draft::parse(text).map_err(|wrong| vec![wrong])?)
    }

    /// Checks a draft, and reports everything that is wrong.
    pub fn of(draft: &Draft) -> Result<Self, Vec<Wrong>> {
        Self::checked(draft).map_err(|mut wrong| {
            for (at, node) in draft.nodes.iter().enumerate() {
                let own = format!("node.{at}.");
                wrong
                    .iter_mut()
                    .filter(|one| one.key.starts_with(&own))
                    .for_each(|one| one.node.clone_from(&node.name));
            }
            wrong
        })
    }

    fn checked(draft: &Draft) -> Result<Self, Vec<Wrong>> {
        let mut checker = Checker(Vec::new());
        let name = checker.read("name", &draft.name, WORD, word);
        let machines = draft.machines.as_ref().map(|machines| Machines::of(machines, &mut checker));
        let nodes: Vec<_> =
            draft.nodes.iter().enumerate().filter_map(|(at, node)| Node::of(at, node, &mut checker)).collect();
        if draft.nodes.len() != 2 {
            checker.wrong("node", format!("{} nodes: a cluster has two", draft.nodes.len()));
        }
        let [volume] = draft.volumes.as_slice() else {
            checker.wrong("volume", format!("{} volumes: a cluster has one", draft.volumes.len()));
            return Err(checker.0);
        };
        let volume = Volume::of(volume, machines.is_some(), &mut checker);
        let service = match draft.services.as_slice() {
            [] => Some(Service::default()),
            [service] => Service::of(service, &mut checker),
            more => {
                checker.wrong("service", format!("{} services: a cluster has one", more.len()));
                None
            }
        };
        let corosync = Corosync::of(draft.corosync.as_ref(), &mut checker);
        let fencing = draft.fencing.as_ref().and_then(|fencing| {
            let agent = |text: &str| word(text).filter(|name| name.starts_with("fence_"));
            let name =
                checker.read("fencing.agent", &fencing.agent, "the name of a fence agent: `fence_ipmilan`", agent)?;
            Some(Agent { name, parameters: values("fencing", &fencing.parameters, &mut checker) })
        });
        let spec = match (name, <[Node; 2]>::try_from(nodes), volume, service) {
            (Some(name), Ok(nodes), Some(volume), Some(service)) => {
                Self { name, machines, nodes, volume, service, corosync, fencing }
            }
            _ => return Err(checker.0),
        };
        spec.check_together(&mut checker);
        if checker.0.is_empty() { Ok(spec) } else { Err(checker.0) }
    }

    /// Checks values that depend on each other.
    fn check_together(&self, checker: &mut Checker) {
        let [first, second] = &self.nodes;
        if first.name == second.name {
            checker.wrong("node.1.name", format!("`{}`: both nodes have this name", second.name));
        }
        if first.link.is_some() != second.link.is_some() {
            checker.wrong("node.1.link", "the second link needs an address on both nodes");
        }
        if self.shares_fence_device() {
            checker.wrong("node.1.fence.ip", "both nodes have the same fence device: each node needs its own");
        }
        let mut known = BTreeSet::new();
        for (key, address) in [
            ("node.0.address", Some(first.address)),
            ("node.1.address", Some(second.address)),
            ("node.0.link", first.link),
            ("node.1.link", second.link),
            ("service.0.address", self.service.address.map(|net| net.address)),
        ] {
            if let Some(address) = address.filter(|address| !known.insert(*address)) {
                checker.wrong(key, format!("`{address}`: used twice in this file"));
            }
        }
    }

    /// The parameters of the fence agent, for all nodes and for each one.
    pub fn fence_parameters(&self) -> impl Iterator<Item = (&String, &Value)> {
        let shared = self.fencing.iter().flat_map(|agent| &agent.parameters);
        shared.chain(self.nodes.iter().flat_map(|node| &node.fence))
    }

    /// Whether one fence device would turn off both nodes.
    fn shares_fence_device(&self) -> bool {
        let [first, second] = self.nodes.each_ref().map(|node| &node.fence);
        let is_same = ["ip", "ipport", "plug", "port"].iter().all(|name| first.get(*name) == second.get(*name));
        // Without a plug, agents get the name of the node, but IPMI has no use for it.
        let is_one = ["plug", "port"].iter().any(|name| first.contains_key(*name))
            || (first.contains_key("ip") && self.fencing.as_ref().is_some_and(Agent::is_ipmi));
        is_same && is_one
    }

    /// The node with this name.
    pub fn node(&self, name: &str) -> Option<&Node> {
        self.nodes.iter().find(|node| node.name == name)
    }
}

impl Machines {
    fn of(draft: &super::MachinesDraft, checker: &mut Checker) -> Self {
        let why = "`qemu:///system`, or `qemu+ssh://USER@HOST/system`";
        let host = checker.read("machines.libvirt", &draft.libvirt, why, |text| {
            if text == "qemu:///system" {
                return Some(None);
            }
            let host = text.strip_prefix("qemu+ssh://")?.strip_suffix("/system")?;
            let fits =
                !host.starts_with('-') && host.chars().all(|c| c.is_ascii_alphanumeric() || "-_.@:[]".contains(c));
            (fits && !host.is_empty()).then(|| Some(host.to_owned()))
        });
        let image = |text: &str| {
            if text.contains('/') { path(text) } else { path(&format!("/{text}")).map(|_| text.to_owned()) }
        };
        let image = checker.read("machines.image", &draft.image, "a volume of the pool, or a path on the host", image);
        let mut named = |key: &str, text: Option<&String>| {
            text.map_or(Some("default".to_owned()), |text| checker.read(key, text, WORD, word)).unwrap_or_default()
        };
        let (network, pool) =
            (named("machines.network", draft.network.as_ref()), named("machines.pool", draft.pool.as_ref()));
        Self {
            host: host.flatten(),
            image: image.unwrap_or_default(),
            memory: checker.size_or("machines.memory", draft.memory.as_deref(), 2 << 30),
            cpus: draft.cpus.map(|cpus| cpus.max(1)),
            disk: checker.size_or("machines.disk", draft.disk.as_deref(), 20 << 30),
            network,
            pool,
        }
    }
}

impl Node {
    fn of(at: usize, draft: &super::NodeDraft, checker: &mut Checker) -> Option<Self> {
        let key = |name: &str| format!("node.{at}.{name}");
        let name = checker.read(&key("name"), &draft.name, HOST_NAME, host_name);
        let address = checker.ip(&key("address"), &draft.address);
        let link = draft.link.as_ref().map(|link| checker.ip(&key("link"), link));
        let disk = draft.disk.as_ref().map(|disk| {
            let device = |text: &str| path(text).filter(|path| path.starts_with("/dev/"));
            checker.read(&key("disk"), disk, "a device such as `/dev/disk/by-id/...`", device)
        });
        let user = draft.user.as_deref().unwrap_or("root");
        let user = checker.read(&key("user"), user, WORD, word);
        let fence = values(&key("fence"), &draft.fence, checker);
        Some(Self { name: name?, address: address?, user: user?, link: link.flatten(), disk: disk.flatten(), fence })
    }
}

impl Volume {
    fn of(draft: &super::VolumeDraft, is_made: bool, checker: &mut Checker) -> Option<Self> {
        let name = checker.read("volume.0.name", &draft.name, WORD, word);
        let is_of_system = is_of_system(&draft.mount);
        let why = if is_of_system {
            "the volume would hide files of the system; use a directory such as `/srv/store`"
        } else {
            "an absolute path such as `/srv/store`"
        };
        let mount = checker.read("volume.0.mount", &draft.mount, why, |text| path(text).filter(|_| !is_of_system));
        let bytes = match &draft.size {
            Some(text) => checker.size("volume.0.size", text),
            None if is_made => checker.size("volume.0.size", ""),
            None => None,
        };
        let filesystem = match draft.filesystem.as_deref() {
            None | Some("ext4") => Filesystem::Ext4,
            Some("xfs") => Filesystem::Xfs,
            Some(other) => {
                checker.wrong("volume.0.filesystem", format!("`{other}`: `ext4` or `xfs`"));
                Filesystem::Ext4
            }
        };
        Some(Self { name: name?, size: bytes, mount: mount?, filesystem })
    }
}

impl Service {
    fn of(draft: &super::ServiceDraft, checker: &mut Checker) -> Option<Self> {
        let address = draft.address.as_ref().map(|text| checker.read("service.0.address", text, NET, Net::parse));
        let unit = |text: &str| {
            let plain = text.chars().all(|c| c.is_ascii_alphanumeric() || "-_.@:\\".contains(c));
            (plain && text.ends_with(".service") && !text.starts_with(['-', '.'])).then(|| text.to_owned())
        };
        let units = draft
            .units
            .iter()
            .map(|text| checker.read("service.0.units", text, "a unit such as `nginx.service`", unit));
        let units = units.collect::<Option<Vec<_>>>();
        // `apt-get install NAME-` removes a package.
        let package = |text: &str| {
            let plain = text.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "+-.".contains(c));
            (plain && text.len() > 1 && !text.starts_with(['+', '-', '.']) && !text.ends_with('-'))
                .then(|| text.to_owned())
        };
        let packages = draft
            .packages
            .iter()
            .map(|text| checker.read("service.0.packages", text, "a Debian package such as `nginx`", package));
        let packages = packages.collect::<Option<Vec<_>>>();
        if let Some(None) = address {
            return None;
        }
        Some(Self { address: address.flatten(), units: units?, packages: packages? })
    }
}

impl Corosync {
    fn of(draft: Option<&super::CorosyncDraft>, checker: &mut Checker) -> Self {
        let transport = draft.and_then(|draft| draft.transport.as_deref());
        if !matches!(transport, None | Some("knet" | "udpu")) {
            checker.wrong("corosync.transport", "`knet` (encrypted) or `udpu` (not encrypted)");
        }
        let token = draft.and_then(|draft| draft.token).unwrap_or(5000);
        if !(1000..=60_000).contains(&token) {
            checker.wrong("corosync.token", "milliseconds, 1000 to 60000");
        }
        Self { udpu: transport == Some("udpu"), token: Duration::from_millis(u64::from(token)) }
    }
}

fn values(key: &str, parameters: &BTreeMap<String, String>, checker: &mut Checker) -> BTreeMap<String, Value> {
    let mut values = BTreeMap::new();
    for (name, text) in parameters {
        let value = if let Some(path) = text.strip_prefix("file:") {
            Value::Secret(Secret::File(path.to_owned()))
        } else if let Some(variable) = text.strip_prefix("env:") {
            Value::Secret(Secret::Env(variable.to_owned()))
        } else {
            if hatui_parsers::cib::is_secret(name) {
                checker.wrong(
                    format!("{key}.{name}"),
                    "a secret does not belong into this file: use `file:PATH` or `env:NAME`",
                );
            }
            Value::Plain(text.clone())
        };
        if word(name).is_none() || text.chars().any(char::is_control) {
            checker.wrong(format!("{key}.{name}"), "not a parameter of a fence agent");
        }
        values.insert(name.clone(), value);
    }
    values
}
