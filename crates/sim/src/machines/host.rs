//! A libvirt host: its volumes and machines, and the keys that may fence them.

use core::net::IpAddr;
use std::collections::BTreeMap;

use roxmltree::{Document, Node};

use super::machine::{Power, SimDisk, SimMachine};
use super::pool::{self, PoolVolume, missing};
use super::{CommandOutput, SimulatedMachines};

#[derive(Debug, Clone, Default)]
pub(super) struct SimHost {
    /// The addresses that machines get at their first boot.
    pub(super) addresses: BTreeMap<String, IpAddr>,
    /// The files in the pools, by path.
    pub(super) volumes: BTreeMap<String, PoolVolume>,
    pub(super) domains: BTreeMap<String, SimDomain>,
    /// The keys that may fence, by node.
    pub(super) keys: BTreeMap<String, String>,
}

/// The description of a machine.
#[derive(Debug, Clone, Default)]
pub(super) struct SimDomain {
    uuid: String,
    /// The cluster that the machine was created for; empty: hatui did not create it.
    pub(super) cluster: String,
    pub(super) key: String,
    /// The id of its cluster, and its address; empty: not recorded.
    pub(super) id: String,
    pub(super) address: String,
    /// The device, path and serial number of each disk.
    pub(super) disks: Vec<[String; 3]>,
    pub(super) snapshots: Vec<String>,
}

/// The text of the first element with this name.
fn text(document: &Document<'_>, name: &str) -> String {
    let found = document.descendants().find(|node| node.has_tag_name(name));
    found.and_then(|node| node.text()).unwrap_or_default().trim().to_owned()
}

impl SimDomain {
    fn from_xml(document: &Document<'_>) -> Self {
        let disk = |disk: Node<'_, '_>| {
            let element = |name: &str| disk.children().find(|child| child.has_tag_name(name));
            let attribute =
                |name: &str, key: &str| element(name).and_then(|child| child.attribute(key).map(str::to_owned));
            let serial = element("serial").and_then(|serial| serial.text()).unwrap_or_default().to_owned();
            Some([attribute("target", "dev")?, attribute("source", "file")?, serial])
        };
        let disks = document.descendants().filter(|node| node.has_tag_name("disk")).filter_map(disk).collect();
        Self { uuid: text(document, "uuid"), disks, ..Self::default() }.with_metadata(document)
    }

    fn with_metadata(self, document: &Document<'_>) -> Self {
        let own = document.descendants().find(|node| node.has_attribute("host-key"));
        let own = |name: &str| own.and_then(|node| node.attribute(name)).unwrap_or_default().to_owned();
        Self { cluster: own("cluster"), key: own("host-key"), id: own("id"), address: own("address"), ..self }
    }
}

impl SimHost {
    /// Attaches or enlarges a disk. Returns it as its machine sees it.
    fn change_disk(&mut self, verb: &str, args: &[&str]) -> Option<SimDisk> {
        let disks = &mut self.domains.get_mut(*args.first()?)?.disks;
        match (verb, args) {
            ("attach-disk", [_, path, device, "--subdriver", "qcow2", "--serial", serial, "--persistent"]) => {
                let volume = disks.iter().all(|[own, ..]| own != device).then_some(*path)?;
                let size = self.volumes.get(volume)?.size;
                disks.push([device, volume, serial].map(str::to_owned));
                Some(SimDisk { file: volume.to_owned(), ..SimDisk::new("", serial, size) })
            }
            ("blockresize", [_, device, size]) => {
                let ([_, volume, serial], size) =
                    (disks.iter().find(|[own, ..]| own == device)?, size.strip_suffix('B')?.parse().ok()?);
                self.volumes.get_mut(volume)?.size = size;
                Some(SimDisk::new("", serial, size))
            }
            _ => None,
        }
    }
}

/// The arguments that belong to no option.
fn positional<'a>(args: &[&'a str]) -> Vec<&'a str> {
    let mut after_option = false;
    let is_plain = |word: &&'a str| {
        let is_option = word.starts_with("--");
        let is_value = core::mem::replace(&mut after_option, is_option);
        !is_option && !is_value
    };
    args.iter().copied().filter(is_plain).collect()
}

impl SimulatedMachines {
    /// Whether the host with this address has the machine of a node, and accepts the key for it.
    pub(super) fn accepts(&self, address: &str, node: &str) -> bool {
        let has_address = |at: usize| self.is_up(at) && self.machines[at].address.to_string() == address;
        self.hosts
            .iter()
            .any(|(at, host)| has_address(*at) && host.keys.contains_key(node) && host.domains.contains_key(node))
    }

    /// `hatui-fence allow CLUSTER NODE…`, with the public key on standard input, and `hatui-fence forbid CLUSTER NODE…`.
    pub(super) fn fence_keys(&mut self, at: usize, args: &[&str], input: &[u8]) -> CommandOutput {
        let is_installed = self.machines[at].files.contains_key("/usr/local/sbin/hatui-fence");
        match (self.hosts.get_mut(&at), args) {
            (Some(host), ["allow", _, nodes @ ..]) if is_installed => {
                let key = String::from_utf8_lossy(input).trim().to_owned();
                host.keys = nodes.iter().map(|node| ((*node).to_owned(), key.clone())).collect();
                CommandOutput::ok("", 1)
            }
            (Some(host), ["forbid", _, ..]) if is_installed => {
                host.keys.clear();
                CommandOutput::ok("", 1)
            }
            _ => CommandOutput::failed(127, "hatui-fence: command not found\n"),
        }
    }

    /// `virsh -c qemu:///system VERB …`.
    pub(super) fn virsh(&mut self, at: usize, args: &[&str], input: &[u8]) -> CommandOutput {
        let args = if args.first() == Some(&"-c") { args.get(2..).unwrap_or_default() } else { args };
        let Some((&verb, rest)) = args.split_first() else { return CommandOutput::failed(1, "") };
        let Some(host) = self.hosts.get_mut(&at) else {
            return CommandOutput::failed(127, "virsh: command not found\n");
        };
        let plain = positional(rest);
        let failed = |why: String| CommandOutput::failed(1, format!("error: {why}\n"));
        let input = core::str::from_utf8(input).unwrap_or_default();
        let option = |name: &str| rest.iter().position(|word| *word == name).and_then(|at| rest.get(at + 1).copied());
        let in_pool = |name: &str| pool::path(option("--pool").unwrap_or_default(), name);
        match (verb, plain.as_slice()) {
            ("vol-create-as", [pool, name, size]) => {
                let backing = option("--backing-vol").map(|name| pool::path(pool, name));
                if let Some(backing) = backing.as_ref().filter(|backing| !host.volumes.contains_key(*backing)) {
                    return missing(backing);
                }
                let volume = PoolVolume { backing, ..PoolVolume::new(size.parse().unwrap_or_default()) };
                host.create(&pool::path(pool, name), volume)
            }
            ("vol-list", []) => {
                let line = |path: &String| Some(format!(" {}   {path}\n", path.strip_prefix(&in_pool(""))?));
                let lines: String = host.volumes.keys().filter_map(line).collect();
                CommandOutput::ok(format!(" Name   Path\n-----------\n{lines}"), 1)
            }
            ("vol-upload", [name, _]) => match host.volumes.get_mut(&in_pool(name)) {
                Some(volume) => {
                    volume.is_written = true;
                    CommandOutput::ok("", 2)
                }
                None => missing(name),
            },
            ("vol-delete", [name]) if host.volumes.contains_key(&in_pool(name)) => {
                self.delete_volume(at, &in_pool(name));
                CommandOutput::ok(format!("Vol {name} deleted\n"), 1)
            }
            ("vol-delete", [name]) => missing(name),
            ("define", [_]) => {
                let Ok(document) = Document::parse(input) else { return failed("(domain_definition)".to_owned()) };
                let (name, domain) = (text(&document, "name"), SimDomain::from_xml(&document));
                let old = host.domains.get(&name);
                if old.is_some_and(|old| old.uuid != domain.uuid) {
                    return failed(format!("operation failed: domain '{name}' already exists with another uuid"));
                }
                let output = format!("Domain '{name}' defined from /dev/stdin\n");
                host.domains.insert(name, domain);
                CommandOutput::ok(output, 1)
            }
            ("attach-disk" | "blockresize", [name, ..]) => match host.change_disk(verb, rest) {
                Some(new) => {
                    self.add_disk(name, &new.serial, new.size);
                    let machines = self.machines.iter_mut().filter(|machine| machine.name == *name);
                    let mut disks = machines.flat_map(|machine| &mut machine.disks);
                    if let Some(disk) = disks.find(|disk| disk.serial == new.serial && disk.file.is_empty()) {
                        disk.file = new.file;
                    }
                    CommandOutput::ok("", 1)
                }
                None => failed("no such disk, or the target exists already".to_owned()),
            },
            ("metadata", [name, ..]) => {
                let (Some(domain), Some(Ok(document))) =
                    (host.domains.get_mut(*name), option("--set").map(Document::parse))
                else {
                    return failed(format!("failed to get domain '{name}'"));
                };
                *domain = domain.clone().with_metadata(&document);
                CommandOutput::ok("Metadata modified\n", 1)
            }
            ("autostart" | "pool-refresh", [_]) => CommandOutput::ok("", 1),
            ("start" | "destroy" | "undefine", [name] | [name, "--force-boot" | "--managed-save"]) => {
                match host.domains.get(*name).cloned() {
                    Some(domain) => self.control(at, verb, name, &domain),
                    None => failed(format!("failed to get domain '{name}'")),
                }
            }
            _ => CommandOutput::unknown("virsh", args),
        }
    }

    /// Starts, destroys or undefines a virtual machine of a host.
    fn control(&mut self, host: usize, verb: &str, name: &str, domain: &SimDomain) -> CommandOutput {
        if domain.cluster.is_empty() {
            self.record_violation(4, format!("`virsh {verb} {name}`: a machine of someone else"));
        }
        let at = self.machines.iter().position(|machine| machine.name == name);
        let is_on = at.is_some_and(|at| self.has_power(at));
        match verb {
            "start" if is_on => CommandOutput::failed(1, "error: Domain is already active\n"),
            "start" => self.start_domain(host, name, domain, at),
            "destroy" if !is_on => {
                CommandOutput::failed(1, "error: Requested operation is not valid: domain is not running\n")
            }
            "destroy" => {
                if let Some(at) = at {
                    self.power_off(at);
                }
                CommandOutput::ok(format!("Domain '{name}' destroyed\n"), 1)
            }
            _ if !domain.snapshots.is_empty() => {
                CommandOutput::failed(1, "error: cannot delete inactive domain with snapshots\n")
            }
            _ => {
                if let Some(host) = self.hosts.get_mut(&host) {
                    host.domains.remove(name);
                }
                CommandOutput::ok(format!("Domain '{name}' has been undefined\n"), 1)
            }
        }
    }

    fn start_domain(&mut self, host: usize, name: &str, domain: &SimDomain, known: Option<usize>) -> CommandOutput {
        let Some(host) = self.hosts.get_mut(&host) else { return CommandOutput::failed(1, "") };
        let mut files = domain.disks.iter().flat_map(|[_, path, _]| host.chain(path)).collect::<Vec<_>>().into_iter();
        if let Some(missing) = files.find(|path| !host.volumes.contains_key(path)) {
            let why = format!("no storage vol with matching name '{missing}'");
            return CommandOutput::failed(
                1,
                format!("error: Failed to start domain '{name}'\nerror: Storage volume not found: {why}\n"),
            );
        }
        let volume = |device: &str| {
            let disk = domain.disks.iter().find(|[target, ..]| target == device)?;
            Some((host.volumes.get(&disk[1])?.clone(), disk))
        };
        let is_new = known.is_none() || volume("vda").is_some_and(|(volume, _)| volume.is_new);
        if is_new {
            let address = host.addresses.get(name).copied().unwrap_or(IpAddr::from([0, 0, 0, 0]));
            let mut machine = SimMachine::new(name, address, self.now);
            machine.power = Power::Off;
            if let Some(at) = known {
                self.shelf.extend(self.machines[at].disks.drain(..).filter(|disk| !disk.file.is_empty()));
            }
            for (data, [device, file, serial]) in
                domain.disks.iter().filter(|[.., serial]| !serial.is_empty()).filter_map(|[device, ..]| volume(device))
            {
                let blank =
                    SimDisk { file: file.clone(), ..SimDisk::new(&format!("/dev/{device}"), serial, data.size) };
                let used = self.shelf.extract_if(.., |disk| disk.file == *file).next();
                machine.disks.push(used.unwrap_or(blank));
            }
            // Without its cloud-init seed, the machine has no address and no key.
            if volume("vdz").is_some_and(|(seed, _)| seed.is_written) {
                machine.put("/etc/cloud/cloud-init.disabled", 0o644, b"");
            }
            for [_, volume, _] in &domain.disks {
                if let Some(volume) = host.volumes.get_mut(volume) {
                    volume.is_new = false;
                }
            }
            match known {
                Some(at) => self.machines[at] = machine,
                None => self.machines.push(machine),
            }
        }
        let at = known.unwrap_or(self.machines.len() - 1);
        self.power_on(at);
        if !self.machines[at].files.contains_key("/etc/cloud/cloud-init.disabled") {
            self.machines[at].power = Power::Hung;
        }
        CommandOutput::ok(format!("Domain '{name}' started\n"), 2)
    }
}
