//! One machine: its disks and files, which survive a power cut, and what runs on it.

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use super::cluster::Ring;
use super::config::ConfigSection;
use super::data::SimData;
use super::packages;
use super::replica::{ActiveResource, CopyData};
use super::step::DetachedStep;
use super::{InitialMachine, PriorCluster, ReadFault, StepFault};
use crate::pacemaker::xml::Element;
use crate::wire::{Stamp, sha256_hex};

/// The default configuration of Debian's package: a one-node cluster.
const DEFAULT_COROSYNC: &str = "totem {\n\tversion: 2\n\tcluster_name: debian\n\tcrypto_cipher: none\n}\n\
     quorum {\n\tprovider: corosync_votequorum\n}\n\
     nodelist {\n\tnode {\n\t\tname: node1\n\t\tnodeid: 1\n\t\tring0_addr: 127.0.0.1\n\t}\n}\n";

/// The index of the disk of a tiebreaker.
pub(super) const NO_DISK: usize = usize::MAX;

/// The secret for DRBD, and what stands for it in the text of a resource file.
pub(super) const SECRET_FILE: &str = "/etc/hatui/drbd-secret";
pub(super) const SECRET_MARK: &str = "(in /etc/hatui/drbd-secret)";

pub(super) const COROSYNC: &str = "/etc/corosync/corosync.conf";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Power {
    Off,
    /// On since this time; it can be reached a while later.
    On(Stamp),
    /// On, but unresponsive.
    Hung,
}

#[derive(Debug, Clone)]
pub(super) struct SimMachine {
    pub(super) name: String,
    pub(super) address: IpAddr,
    pub(super) more_addresses: BTreeSet<IpAddr>,
    /// The versions of the DRBD module in memory and on the disk.
    pub(super) module: String,
    pub(super) built: String,
    /// The name of its watchdog.
    pub(super) watchdog: Option<&'static str>,
    /// The address of its BMC.
    pub(super) bmc: String,
    pub(super) power: Power,
    pub(super) boots: u32,
    pub(super) packages: BTreeSet<String>,
    /// Whether an installation was interrupted.
    pub(super) is_broken: bool,
    /// Whether its system disk is full.
    pub(super) is_full: bool,
    pub(super) units: BTreeMap<String, SimUnit>,
    pub(super) files: BTreeMap<String, SimFile>,
    /// `/etc/hatui/files`: the sums of the files that hatui wrote.
    pub(super) record: BTreeMap<String, String>,
    pub(super) folders: BTreeSet<String>,
    /// The folders with files of someone else.
    pub(super) used_folders: BTreeSet<String>,
    /// The directories of servers on its system disk, and the ids of its users and their groups.
    pub(super) directories: BTreeMap<String, SimData>,
    pub(super) users: BTreeMap<String, u32>,
    pub(super) disks: Vec<SimDisk>,
    pub(super) ring: Option<Ring>,
    /// Pacemaker's configuration on its system disk.
    pub(super) cib: Option<Element>,
    pub(super) replicas: BTreeMap<String, ActiveResource>,
    /// A step that keeps running after its connection was lost.
    pub(super) detached_step: Option<DetachedStep>,
    /// The fault to inject during the next step.
    pub(super) fault: Option<StepFault>,
    /// The read that fails in each report.
    pub(super) read_fault: Option<ReadFault>,
    /// Whether the machine had a cluster that hatui did not create.
    pub(super) is_foreign: bool,
    pub(super) by_hand: Option<super::by_hand::OwnersMachine>,
}

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct SimUnit {
    pub(super) is_enabled: bool,
    /// When it was started.
    pub(super) since: Option<Stamp>,
}

#[derive(Debug, Clone, Default)]
pub(super) struct SimFile {
    pub(super) content: Vec<u8>,
    pub(super) mode: u32,
}

#[derive(Debug, Clone, Default)]
pub(super) struct SimDisk {
    pub(super) path: String,
    pub(super) link: String,
    pub(super) serial: String,
    pub(super) size: u64,
    pub(super) kind: &'static str,
    /// The signatures of foreign data on the disk.
    pub(super) signatures: Vec<String>,
    /// Whether its first blocks have data without a signature, as after `wipefs`.
    pub(super) has_old_bytes: bool,
    /// The size of the foreign file system, if it is smaller than the disk.
    pub(super) filled: u64,
    /// The mount points of the disk, or the devices on it.
    pub(super) used: Vec<String>,
    /// The path of its file on the libvirt host; empty: it has none.
    pub(super) file: String,
    /// The copy of a replicated volume, with DRBD's metadata.
    pub(super) data: Option<CopyData>,
}

impl SimDisk {
    /// A disk as virtio shows it.
    pub(super) fn new(path: &str, serial: &str, size: u64) -> Self {
        let link = format!("/dev/disk/by-id/virtio-{serial}");
        Self { path: path.to_owned(), link, serial: serial.to_owned(), size, kind: "disk", ..Self::default() }
    }

    /// The disk of the system, with one partition.
    fn system(size: u64) -> [Self; 2] {
        let whole = Self {
            signatures: vec!["gpt".to_owned()],
            used: vec!["/dev/vda1".to_owned()],
            ..Self::new("/dev/vda", "", size)
        };
        let part = Self {
            kind: "part",
            signatures: vec!["ext4".to_owned()],
            used: vec!["/".to_owned()],
            ..Self::new("/dev/vda1", "", size - (1 << 20))
        };
        [whole, part].map(|disk| Self { link: String::new(), ..disk })
    }

    /// The signatures, with a UUID for each file system.
    pub(super) fn content(&self) -> Vec<String> {
        let uuid = self.data.as_ref().map_or(0, |data| data.uuid);
        let with_uuid = |kind: String| match kind.as_str() {
            "ext4" | "xfs" => format!("{kind}=00000000-0000-4000-8000-{:012x}", uuid % (1 << 48)),
            _ => kind,
        };
        self.detected_signatures().into_iter().map(with_uuid).collect()
    }

    /// What `wipefs` finds. DRBD's metadata is at the end of a disk, unless that has grown.
    pub(super) fn detected_signatures(&self) -> Vec<String> {
        let own = self
            .data
            .iter()
            .flat_map(|data| data.filesystem.iter().cloned().chain((data.end == self.size).then(|| "drbd".to_owned())));
        self.signatures.iter().cloned().chain(own).collect()
    }
}

impl SimMachine {
    /// A machine with a fresh system, switched on long ago.
    pub(super) fn new(name: &str, address: IpAddr, on: Stamp) -> Self {
        let hosts = format!("127.0.0.1 localhost\n127.0.1.1 {name}\n");
        let mut machine = Self {
            name: name.to_owned(),
            address,
            more_addresses: BTreeSet::new(),
            module: "8.4.11".to_owned(),
            built: "8.4.11".to_owned(),
            watchdog: Some("i6300ESB timer"),
            bmc: String::new(),
            power: Power::On(on),
            boots: 1,
            packages: BTreeSet::new(),
            is_broken: false,
            is_full: false,
            units: BTreeMap::new(),
            files: BTreeMap::new(),
            record: BTreeMap::new(),
            folders: BTreeSet::new(),
            disks: SimDisk::system(20 << 30).into(),
            ring: None,
            cib: None,
            replicas: BTreeMap::new(),
            detached_step: None,
            fault: None,
            read_fault: None,
            used_folders: BTreeSet::new(),
            directories: BTreeMap::new(),
            users: BTreeMap::new(),
            is_foreign: false,
            by_hand: None,
        };
        machine.put("/etc/hosts", 0o644, hosts.as_bytes());
        machine.units.insert("ssh.service".to_owned(), SimUnit { is_enabled: true, since: Some(on) });
        machine
    }

    /// Creates a machine from its initial description.
    pub(super) fn from_spec(spec: &InitialMachine, on: Stamp) -> Self {
        let mut machine = Self::new(&spec.name, spec.address, on);
        machine.bmc.clone_from(&spec.bmc);
        let mut disk = SimDisk::new("/dev/vdb", &format!("data-{}", spec.name), spec.disk);
        disk.signatures.clone_from(&spec.signatures);
        machine.disks.push(disk);
        for package in &spec.packages {
            machine.install(package);
        }
        if spec.past != PriorCluster::None {
            machine.install("pacemaker");
        }
        if spec.past == PriorCluster::Foreign {
            machine.is_foreign = true;
            let own = DEFAULT_COROSYNC.replace("127.0.0.1", &spec.address.to_string());
            machine.put(COROSYNC, 0o644, own.replace("debian", "payroll").replace("node1", &spec.name).as_bytes());
        }
        machine
    }

    /// Writes a file.
    pub(super) fn put(&mut self, path: &str, mode: u32, content: &[u8]) {
        self.files.insert(path.to_owned(), SimFile { content: content.to_vec(), mode });
    }

    /// The text of a file; empty if it is missing.
    pub(super) fn text(&self, path: &str) -> &str {
        self.files.get(path).and_then(|file| core::str::from_utf8(&file.content).ok()).unwrap_or_default()
    }

    /// Installs a package with what it needs, without starting anything. `false`: there is no such package.
    pub(super) fn install(&mut self, package: &str) -> bool {
        let Some(known) = packages::find(package) else { return false };
        for needed in known.needs {
            self.install(needed);
        }
        if self.packages.insert(package.to_owned()) {
            for unit in known.units {
                self.units.insert(
                    format!("{unit}.service"),
                    SimUnit { is_enabled: *unit != "corosync-qdevice", since: None },
                );
            }
            self.set_up_server(package);
            if package == "drbd-dkms" {
                "9.2.12".clone_into(&mut self.built);
            }
            if package == "corosync-qnetd" {
                self.put("/etc/corosync/qnetd/nssdb/qnetd-cacert.crt", 0o644, b"authority");
            }
            if package == "corosync" && !self.files.contains_key(COROSYNC) {
                self.put(COROSYNC, 0o644, DEFAULT_COROSYNC.as_bytes());
            }
        }
        true
    }

    pub(super) fn has_drbd_9(&self) -> bool {
        self.module.starts_with('9')
    }

    /// Whether a unit runs.
    pub(super) fn runs(&self, unit: &str) -> bool {
        self.units.get(unit).is_some_and(|unit| unit.since.is_some())
    }

    /// The configuration of a DRBD resource, and its section for this machine.
    pub(super) fn resource(&self, name: &str) -> Option<(ConfigSection, ConfigSection)> {
        let files = self.files.keys().filter(|path| is_resource(path));
        let mut parsed = files.filter_map(|path| ConfigSection::parse(self.text(path), ';'));
        let resource = parsed.find_map(|file| file.all(&format!("resource {name}")).next().cloned())?;
        let host = resource.all(&format!("on {}", self.name)).next().cloned()?;
        Some((resource, host))
    }

    /// The names of the DRBD resources.
    pub(super) fn resources(&self) -> Vec<String> {
        let name = |path: &String| Some(path.strip_prefix("/etc/drbd.d/")?.strip_suffix(".res")?.to_owned());
        self.files.keys().filter_map(name).filter(|name| self.resource(name).is_some()).collect()
    }

    /// The index of the disk with this path or persistent name.
    pub(super) fn disk(&self, path: &str) -> Option<usize> {
        self.disks.iter().position(|disk| disk.path == path || (disk.link == path && !path.is_empty()))
    }

    /// The disk under a DRBD resource, and the name of the replicated device.
    pub(super) fn backing(&self, name: &str) -> Option<(usize, String)> {
        let (resource, host) = self.resource(name)?;
        let find = |key: &str| host.find(key).or_else(|| resource.find(key)).map(str::to_owned);
        let minor: String = find("device")?.chars().rev().take_while(char::is_ascii_digit).collect();
        let minor: String = minor.chars().rev().collect();
        let disk = find("disk")?;
        Some((if disk == "none" { NO_DISK } else { self.disk(&disk)? }, format!("/dev/drbd{minor}")))
    }

    /// The copy of a DRBD resource on this machine.
    pub(super) fn data(&self, name: &str) -> Option<&CopyData> {
        self.disks.get(self.backing(name)?.0)?.data.as_ref()
    }

    /// The addresses that a name resolves to.
    pub(super) fn resolve(&self, name: &str) -> Vec<&str> {
        let lines = self.text("/etc/hosts").lines().map(|line| line.split('#').next().unwrap_or_default());
        let found = lines.filter(|line| line.split_whitespace().skip(1).any(|word| word == name));
        found.filter_map(|line| line.split_whitespace().next()).collect()
    }
}

/// What `sha256sum` prints.
pub(super) fn sum(content: &[u8]) -> String {
    sha256_hex(content)
}

/// Whether DRBD reads a file as the configuration of resources.
pub(super) fn is_resource(path: &str) -> bool {
    path.strip_prefix("/etc/drbd.d/").is_some_and(|name| name.rsplit_once('.').is_some_and(|(_, kind)| kind == "res"))
}
