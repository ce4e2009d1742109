//! Virtual machines that libvirt runs. hatui touches only those that it made.
//!
//! The definition of a machine comes first: its metadata shows who owns the volumes with its name. The system disk comes
//! last, so that a machine with a system disk is complete, and one without is made again.

mod checks;
mod domain;
pub(super) mod fencing;
mod host;
mod installer;
mod iso;
mod layers;
mod login;
mod ownership;
mod removal;
mod seed;
mod set_aside;
mod storage;
mod unfinished;

use core::net::IpAddr;
use core::time::Duration;
use std::collections::BTreeMap;

pub(super) use checks::check_hosts_readable;
pub(super) use domain::serial;
pub(super) use ownership::{check_addresses, check_silent, cluster_id};
pub(super) use removal::{discard, facts_without, remove_all, remove_node};
pub(super) use set_aside::delete_set_aside;

use ipnet::IpAdd as _;

use super::{Level, Planner, Section, identity};
use crate::os::Os;
use crate::spec::with_prefix;
use crate::spec::{DATA_DISK_LETTERS, Node, Spec, Volume};
use crate::wire::Argv;
use crate::{Address, Disk, Domain, Drbd, Facts, Host, Input, Job, Machine, MachineId, Machines, Medium, Unit, pool};

/// The machine of a node on its host.
struct Guest<'a> {
    spec: &'a Spec,
    machines: &'a Machines,
    host: &'a Host,
    node: &'a Node,
    name: &'a str,
    /// The machine of this name, whoever made it.
    found: Option<&'a Domain>,
    /// The machine of this name, only if hatui made it for this cluster.
    domain: Option<&'a Domain>,
    /// Whether it is complete.
    is_made: bool,
    /// Whether its first boot is still to be completed.
    is_new: bool,
    /// The public host key that it has, or will have.
    host_key: &'a str,
}

/// The disk of a machine for a volume.
struct DataDisk<'a> {
    volume: &'a Volume,
    /// `vdb`.
    device: String,
    /// Whether it is in the definition of the machine, or will be with that.
    is_attached: bool,
}

impl<'a> Guest<'a> {
    /// `None`: there is no host, or it could not be read.
    fn of(spec: &'a Spec, facts: &'a Facts, node: &'a Node) -> Option<Self> {
        let (machines, host, name) = (spec.machines.as_ref()?, facts.host(node.host)?, node.name.as_str());
        let found = host.domains.get(name);
        let domain = found.filter(|domain| domain.cluster.as_ref() == Some(&spec.name));
        let is_made = domain.is_some() && host.volumes.contains_key(&pool::system(name));
        let is_new = !is_made || host.volumes.contains_key(&pool::seed(name));
        let host_key = key_of(facts, node, is_made);
        Some(Self { spec, machines, host, node, name, found, domain, is_made, is_new, host_key })
    }

    fn is_running(&self) -> bool {
        self.domain.is_some_and(|domain| domain.running)
    }

    /// The disks for the volumes of which it has a copy.
    fn disks(&self) -> Vec<DataDisk<'a>> {
        let is_used =
            |device: &String| self.is_made && self.domain.is_some_and(|domain| domain.disks.contains_key(device));
        let mut free = DATA_DISK_LETTERS.map(|letter| format!("vd{letter}")).filter(|device| !is_used(device));
        let index = self.spec.nodes.iter().position(|node| node.name == self.name);
        let disk =
            |volume: &'a Volume| match self.device_of(&pool::data(self.name, &volume.name)).filter(|_| self.is_made) {
                Some(device) => Some(DataDisk { volume, device: device.to_owned(), is_attached: true }),
                None => Some(DataDisk { volume, device: free.next()?, is_attached: !self.is_made }),
            };
        index.into_iter().flat_map(|index| self.spec.volumes_on(index)).filter_map(disk).collect()
    }

    /// Whether hatui made a data disk in the pool: this machine has it, or is about to get it.
    fn owns(&self, file: &str) -> bool {
        self.device_of(file).is_some() || self.is_attaching(file)
    }

    /// Whether the host has the marker file that shows who owns a new disk until it is attached.
    fn is_attaching(&self, file: &str) -> bool {
        self.host.machine.files.contains_key(&self.host.marker(file))
    }

    /// Removes the record that a disk is still to be attached.
    fn clear_marker(&self, planner: &mut Planner<'_>, file: &str) {
        let path = self.host.marker(file);
        planner.step(
            MachineId::Host(self.node.host),
            format!("{}: remove {path}", self.name),
            Job::Remove(vec![path]),
            1,
        );
    }

    /// Adds a step with `virsh` on its host.
    fn step(&self, planner: &mut Planner<'_>, description: &str, arguments: &[&str]) -> usize {
        self.step_with(planner, description, virsh(arguments), Input::Empty)
    }

    fn step_with(&self, planner: &mut Planner<'_>, description: &str, argv: Argv, input: Input) -> usize {
        self.job(planner, description, Job::Run(argv, input))
    }

    fn job(&self, planner: &mut Planner<'_>, description: &str, job: Job) -> usize {
        planner.step(MachineId::Host(self.node.host), format!("{}: {description}", self.name), job, 1)
    }
}

/// The machines of all nodes; empty: they exist, or a host could not be read.
fn guests<'a>(spec: &'a Spec, facts: &'a Facts) -> Vec<Guest<'a>> {
    spec.nodes.iter().map(|node| Guest::of(spec, facts, node)).collect::<Option<_>>().unwrap_or_default()
}

/// The public ssh host key that the machine of a node must show; `None`: hatui does not make it.
pub fn host_key<'a>(spec: &Spec, facts: &'a Facts, node: &Node) -> Option<&'a str> {
    Some(key_of(facts, node, Guest::of(spec, facts, node)?.is_made))
}

fn key_of<'a>(facts: &'a Facts, node: &Node, is_made: bool) -> &'a str {
    let made = facts.host(node.host).and_then(|host| host.domains.get(&node.name)).filter(|_| is_made);
    let new_key = facts.fresh.host_keys.get(&node.name).map_or("", |key| &key.public);
    made.map_or(new_key, |domain| &domain.host_key)
}

/// Whether hatui makes the machine of a node, and its first boot is not complete.
pub fn is_new_machine(spec: &Spec, facts: &Facts, node: &Node) -> bool {
    Guest::of(spec, facts, node).is_some_and(|guest| guest.is_new)
}

/// Whether hatui has made the machine of a node.
pub(super) fn is_made(spec: &Spec, facts: &Facts, node: &Node) -> bool {
    Guest::of(spec, facts, node).is_some_and(|guest| guest.is_made)
}

/// Whether a data disk of the machine of a node exists.
pub(super) fn has_data(spec: &Spec, facts: &Facts, node: &Node) -> bool {
    let exists = |host: &Host, volume: &str| host.volumes.contains_key(&pool::data(&node.name, volume));
    facts.host(node.host).is_some_and(|host| spec.volume_names().any(|volume| exists(host, volume)))
}

/// Whether a machine was set up before and cannot be read now, because it is off. The later phases need its report.
pub(super) fn are_off(spec: &Spec, facts: &Facts) -> bool {
    guests(spec, facts).iter().zip(&facts.nodes).any(|(guest, probe)| !guest.is_new && probe.read().is_none())
}

fn prefix(spec: &Spec) -> u8 {
    let usual = if spec.nodes.iter().all(|node| node.address.is_ipv4()) { 24 } else { 64 };
    spec.volumes.iter().find_map(|volume| volume.service.address).map_or(usual, |net| net.prefix_len())
}

/// A libvirt host as it usually is: with KVM, the default folder, the image, and the first address in the network of the nodes.
pub fn expected_host(spec: &Spec) -> Host {
    let prefix = prefix(spec);
    let first = |node: &Node| match with_prefix(node.address, prefix).network() {
        IpAddr::V4(network) => IpAddr::V4(network.saturating_add(1)),
        IpAddr::V6(network) => IpAddr::V6(network.saturating_add(1)),
    };
    let images = spec.machines.iter().filter(|machines| machines.installer.is_none());
    Host {
        machine: Machine { is_root: true, ..Machine::default() },
        kvm: true,
        volumes: images.map(|machines| (machines.image.clone(), 0)).collect(),
        pool: "/var/lib/libvirt/images".to_owned(),
        network: spec.nodes.iter().map(|node| with_prefix(first(node), prefix)).collect(),
        ..Host::default()
    }
}

/// The disk that hatui makes for a volume, as its machine will report it.
fn expected_disk(volume: &Volume, device: &str) -> Disk {
    let (serial, size) = (serial(&volume.name), volume.size.unwrap_or_default());
    let (path, link) = (format!("/dev/{device}"), format!("/dev/disk/by-id/virtio-{serial}"));
    Disk { path, link, serial, size, kind: "disk".to_owned(), ..Disk::default() }
}

/// What the machine of a node will report when hatui has just made it. Its kernel is unknown.
pub(super) fn expected(spec: &Spec, facts: &Facts, node_index: usize) -> Machine {
    if spec.machines.is_none() {
        return Machine::default();
    }
    let node = &spec.nodes[node_index];
    let medium = Medium::of(spec, facts);
    let os = medium.os().unwrap_or(Os::Other);
    let disks = spec
        .volumes_on(node_index)
        .zip(DATA_DISK_LETTERS)
        .map(|(volume, letter)| expected_disk(volume, &format!("vd{letter}")));
    Machine {
        system: medium.system,
        version: medium.version,
        name: node.name.clone(),
        // systemd takes it from the hypervisor.
        id: domain::uuid(spec, node).replace('-', ""),
        is_root: true,
        clock: Some((Duration::ZERO, Duration::ZERO)),
        addresses: vec![Address {
            device: "eth0".to_owned(),
            mac: domain::mac(spec, node),
            net: with_prefix(node.address, prefix(spec)),
        }],
        disks: disks.collect(),
        units: BTreeMap::from([("ssh.service".to_owned(), Unit { enabled: true, active: true })]),
        drbd: Drbd { module: os.module_of_image().to_owned(), ..Drbd::default() },
        ..Machine::default()
    }
}

pub(super) fn steps(planner: &mut Planner<'_>) {
    let (spec, facts) = (planner.spec, planner.facts);
    let guests = guests(spec, facts);
    if guests.is_empty() || !checks::check(planner, &guests) {
        return;
    }
    for guest in first_new(&guests) {
        installer::install(planner, guest);
    }
    let started: Vec<_> = guests.iter().enumerate().map(|(index, guest)| make(planner, index, guest)).collect();
    let mut booted = Vec::new();
    for (index, guest) in guests.iter().enumerate() {
        if facts.nodes[index].read().is_none() {
            let seconds = if guest.host.kvm { 20 } else { 120 };
            let connect = planner.step(MachineId::Node(index), "wait until ssh works", Job::Connect, seconds);
            planner.after(connect, started[index].as_slice());
        }
        if guest.is_new {
            booted.push(end_first_boot(planner, index, guest));
        }
    }
    if spec.fences_by_host() && !are_off(spec, facts) {
        fencing::allow(planner, &guests, &booted);
    }
}

/// For each host, the first machine that is still to be made.
fn first_new<'g, 'a>(guests: &'g [Guest<'a>]) -> impl Iterator<Item = &'g Guest<'a>> {
    let new = guests.iter().rev().filter(|guest| !guest.is_made).map(|guest| (guest.node.host, guest));
    new.collect::<BTreeMap<_, _>>().into_values()
}

/// `virsh` on the libvirt host.
pub(crate) fn virsh(args: &[&str]) -> Argv {
    Argv::new("virsh").args(["-c", "qemu:///system"]).args(args.iter().copied())
}

/// Makes what is missing of a machine and starts it. Returns the step that starts it.
fn make(planner: &mut Planner<'_>, node_index: usize, guest: &Guest<'_>) -> Option<usize> {
    let Guest { machines, host, name, .. } = *guest;
    if !guest.is_made {
        let (network, seed) = (checks::network_of(guest)?, pool::seed(name));
        guest.step_with(
            planner,
            "define the machine",
            virsh(&["define", "/dev/stdin"]),
            Input::Text(domain::xml(guest, &identity::id(planner), true)),
        );
        // Else the service stays down after a power cut of the host.
        guest.step(planner, "start it when its host boots", &["autostart", name]);
        if !host.volumes.contains_key(&seed) {
            let create = ["vol-create-as", &machines.pool, &seed, &seed::SIZE.to_string(), "--format", "raw"];
            guest.step(planner, "create its first-boot disk", &create);
        }
        let content = seed::seed(guest, network, &planner.facts.fresh);
        let argv = virsh(&["vol-upload", "--pool", &machines.pool, &seed, "/dev/stdin"]);
        guest.step_with(planner, "write its name, address and ssh keys to that disk", argv, Input::Hidden(content));
    }
    for disk in guest.disks() {
        planner.section(Section::Storage, |planner| storage::data_disk(planner, node_index, guest, &disk));
    }
    if !guest.is_made {
        storage::system_disk(planner, guest);
    } else if planner.facts.nodes[node_index].read().is_some() {
        guest.record_identity(planner);
    }
    if guest.is_running() {
        return None;
    }
    let mut description = "start the machine";
    if guest.host.saved.contains(name) {
        description = "discard its saved memory, and boot the machine";
        let what = "its saved memory is discarded, with any writes that had not reached its disks";
        let fix = format!("to keep it, and only if no other node has run since: virsh start {name}");
        planner.check(Level::Warning, Some(name), what, fix);
    }
    // A saved machine would go on as Primary, although its peer may have taken over.
    Some(guest.step(planner, description, &["start", name, "--force-boot"]))
}

/// Deletes the disk for the first boot, which contains the private host key. Returns the last step.
fn end_first_boot(planner: &mut Planner<'_>, node_index: usize, guest: &Guest<'_>) -> usize {
    let done = Job::Await(Duration::from_mins(10), Argv::new("test").args(["-e", seed::DONE]));
    let seconds = if guest.host.kvm { 10 } else { 60 };
    let booted = planner.step(MachineId::Node(node_index), "wait for its first boot to finish", done, seconds);
    let description = "define the machine without its first-boot disk";
    let xml = domain::xml(guest, &identity::id(planner), false);
    let defined = guest.step_with(planner, description, virsh(&["define", "/dev/stdin"]), Input::Text(xml));
    planner.after(defined, &[booted]);
    let delete = ["vol-delete", "--pool", &guest.machines.pool, &pool::seed(guest.name)];
    guest.step(planner, "delete that disk, which contains the ssh host key", &delete)
}
