//! Virtual machines that libvirt runs. hatui touches only those that it made.
//!
//! The description of a machine comes first: its metadata tells whose the volumes with its name are. The system disk comes
//! last, so that a machine with a system disk is complete, and one without is made again.

mod checks;
mod domain;
mod fencing;
mod iso;
mod seed;

use core::time::Duration;
use std::collections::BTreeMap;
use std::path::Path;

pub(super) use checks::host_is_unknown;
use domain::Volumes;

use super::{Level, Plan, Planner};
use crate::provision::{
    Address, Disk, Domain, Drbd, Facts, Host, Input, Job, Machine, Machines, Net, Place, Spec, Unit,
};
use crate::wire::Argv;

/// Cloud images: a part of their name, their distribution and its version, and where they are published.
static IMAGES: [(&str, &str, &str, &str); 4] = [
    ("debian-12", "debian", "12", "https://cloud.debian.org/images/cloud/bookworm/latest/"),
    ("debian-13", "debian", "13", "https://cloud.debian.org/images/cloud/trixie/latest/"),
    ("jammy", "ubuntu", "22.04", "https://cloud-images.ubuntu.com/jammy/current/"),
    ("noble", "ubuntu", "24.04", "https://cloud-images.ubuntu.com/noble/current/"),
];

/// Whether a volume of a libvirt pool is a cloud image that hatui knows, by its name.
pub fn is_image(volume: &str) -> bool {
    IMAGES.iter().any(|(part, ..)| volume.contains(part))
}

/// The machine of a node on its host.
struct Guest<'a> {
    at: usize,
    name: &'a str,
    volumes: Volumes,
    /// The machine of this name, whoever made it.
    found: Option<&'a Domain>,
    /// The same, if hatui made it for this cluster.
    domain: Option<&'a Domain>,
    /// Whether it is complete.
    is_made: bool,
    /// Whether its first boot is still to be completed.
    is_new: bool,
}

impl<'a> Guest<'a> {
    fn of(spec: &'a Spec, host: &'a Host, at: usize) -> Self {
        let name = spec.nodes[at].name.as_str();
        let volumes = Volumes::of(spec, at);
        let found = host.domains.get(name);
        let domain = found.filter(|domain| domain.cluster.as_ref() == Some(&spec.name));
        let is_made = domain.is_some() && host.volumes.contains_key(&volumes.system);
        let is_new = !is_made || host.volumes.contains_key(&volumes.seed);
        Self { at, name, volumes, found, domain, is_made, is_new }
    }

    fn is_running(&self) -> bool {
        self.domain.is_some_and(|domain| domain.running)
    }

    /// The public host key that it has, or will have.
    fn host_key(&self, facts: &'a Facts) -> &'a str {
        match self.domain {
            Some(domain) if self.is_made => &domain.host_key,
            _ => &facts.fresh.host_keys[self.at].public,
        }
    }
}

/// The host and its two machines; `None`: there is no host, or it could not be read.
fn guests<'a>(spec: &'a Spec, facts: &'a Facts) -> Option<(&'a Machines, &'a Host, [Guest<'a>; 2])> {
    let machines = spec.machines.as_ref()?;
    let host = facts.host.as_ref()?.read()?;
    Some((machines, host, [0, 1].map(|at| Guest::of(spec, host, at))))
}

/// The public ssh host key that the machine of a node must show; `None`: hatui does not make it.
pub fn host_key<'a>(spec: &'a Spec, facts: &'a Facts, at: usize) -> Option<&'a str> {
    let (_, _, guests) = guests(spec, facts)?;
    Some(guests[at].host_key(facts))
}

/// Whether a machine was set up before and cannot be read now, because it is off. The later phases need its report.
pub(super) fn are_off(spec: &Spec, facts: &Facts) -> bool {
    let is_off = |guest: &Guest<'_>| !guest.is_new && facts.nodes[guest.at].read().is_none();
    guests(spec, facts).is_some_and(|(_, _, guests)| guests.iter().any(is_off))
}

/// What the machine of a node will report when hatui has just made it. What depends on the image is taken from its name.
pub(super) fn expected(spec: &Spec, at: usize) -> Machine {
    let Some(machines) = &spec.machines else { return Machine::default() };
    let node = &spec.nodes[at];
    let known = IMAGES.iter().find(|(part, ..)| machines.image.contains(*part));
    let (_, system, version, _) = known.unwrap_or(&IMAGES[0]);
    let disk = |path: &str, size| Disk { path: path.to_owned(), size, kind: "disk".to_owned(), ..Disk::default() };
    let root =
        Disk { signatures: vec!["gpt".to_owned()], used: vec!["/".to_owned()], ..disk("/dev/vda", machines.disk) };
    let serial = domain::serial(spec);
    let link = format!("/dev/disk/by-id/virtio-{serial}");
    let data = Disk { link, serial, ..disk("/dev/vdb", spec.volume.size.unwrap_or_default()) };
    let prefix = spec.service.address.map_or(24, |service| service.prefix);
    Machine {
        system: (*system).to_owned(),
        version: (*version).to_owned(),
        name: node.name.clone(),
        // systemd takes it from the hypervisor.
        id: domain::uuid(spec, at).replace('-', ""),
        is_root: true,
        clock: Some((Duration::ZERO, Duration::ZERO)),
        addresses: vec![Address {
            device: "eth0".to_owned(),
            mac: domain::mac(spec, at),
            net: Net { address: node.address, prefix },
        }],
        disks: vec![root, data],
        units: BTreeMap::from([("ssh.service".to_owned(), Unit { enabled: true, active: true })]),
        // Ubuntu's cloud images have no module.
        drbd: Drbd { module: if *system == "debian" { "8.4.11" } else { "" }.to_owned(), ..Drbd::default() },
        ..Machine::default()
    }
}

pub(super) fn steps(planner: &mut Planner<'_>) {
    let (spec, facts) = (planner.spec, planner.facts);
    let Some((machines, host, guests)) = guests(spec, facts) else { return };
    if !checks::allow(planner, machines, host, &guests) {
        return;
    }
    let started = guests.each_ref().map(|guest| make(planner, machines, host, guest));
    let mut booted = Vec::new();
    for (guest, started) in guests.iter().zip(started) {
        if facts.nodes[guest.at].read().is_none() {
            let seconds = if host.kvm { 20 } else { 120 };
            let connect = planner.step(Place::Node(guest.at), "wait until ssh works", Job::Connect, seconds);
            planner.after(connect, started.as_slice());
        }
        if guest.is_new {
            booted.push(end_first_boot(planner, machines, host, guest));
        }
    }
    if spec.fencing.is_none() && !are_off(spec, facts) {
        fencing::allow(planner, host, &booted);
    }
}

/// `virsh` on the libvirt host.
pub(in crate::provision) fn virsh(words: &[&str]) -> Argv {
    Argv::new("virsh").args(["-c", "qemu:///system"]).args(words.iter().copied())
}

/// Adds a step on the host about the machine of a node.
fn on_host(planner: &mut Planner<'_>, guest: &Guest<'_>, words: &str, argv: Argv, input: Input) -> usize {
    planner.step(Place::Host, format!("{}: {words}", guest.name), Job::Run(argv, input), 1)
}

/// Makes what is missing of a machine and starts it. Returns the step that starts it.
fn make(planner: &mut Planner<'_>, machines: &Machines, host: &Host, guest: &Guest<'_>) -> Option<usize> {
    let (spec, facts) = (planner.spec, planner.facts);
    let Volumes { system, data, seed } = &guest.volumes;
    let create = |volume: &str, bytes: u64, format: &str| {
        virsh(&["vol-create-as", &machines.pool, volume, &bytes.to_string(), "--format", format])
    };
    if !guest.is_made {
        let network = checks::network_of(spec, host, guest.at)?;
        let xml = domain::xml(spec, machines, guest.at, host, guest.host_key(facts), true);
        on_host(planner, guest, "define the machine", virsh(&["define", "/dev/stdin"]), Input::Text(xml));
        // Else the service stays down after a power cut of the host.
        on_host(planner, guest, "start it when its host boots", virsh(&["autostart", guest.name]), Input::Empty);
        if !host.volumes.contains_key(seed) {
            let argv = create(seed, seed::SIZE as u64, "raw");
            on_host(planner, guest, "create the disk for its first boot", argv, Input::Empty);
        }
        let key = &facts.fresh.host_keys[guest.at];
        let content = seed::seed(spec, guest.at, network, &facts.fresh.logins, key);
        let argv = virsh(&["vol-upload", "--pool", &machines.pool, seed, "/dev/stdin"]);
        on_host(planner, guest, "write its name, address and ssh keys to that disk", argv, Input::Hidden(content));
    }
    if !host.volumes.contains_key(data) {
        let argv = create(data, spec.volume.size.unwrap_or_default(), "qcow2");
        on_host(planner, guest, "create the data disk", argv, Input::Empty);
    }
    if !guest.is_made {
        let (argv, input) = system_disk(machines, system);
        on_host(planner, guest, "create the system disk from the image", argv, input);
    }
    let start = virsh(&["start", guest.name]);
    (!guest.is_running()).then(|| on_host(planner, guest, "start the machine", start, Input::Empty))
}

/// The system disk stores what differs from the image.
fn system_disk(machines: &Machines, volume: &str) -> (Argv, Input) {
    let Machines { image, disk, pool, .. } = machines;
    let is_raw = Path::new(image).extension().is_some_and(|ending| ending == "raw");
    let format = if is_raw { "raw" } else { "qcow2" };
    if !image.starts_with('/') {
        let (size, backing) = (disk.to_string(), ["--backing-vol", image, "--backing-vol-format", format]);
        let argv = virsh(&["vol-create-as", pool, volume, &size, "--format", "qcow2"]).args(backing);
        return (argv, Input::Empty);
    }
    let xml = format!(
        r#"<volume>
  <name>{volume}</name>
  <capacity>{disk}</capacity>
  <target><format type="qcow2"/></target>
  <backingStore><path>{image}</path><format type="{format}"/></backingStore>
</volume>
"#
    );
    (virsh(&["vol-create", pool, "/dev/stdin"]), Input::Text(xml))
}

/// Deletes the disk for the first boot, which contains the private host key. Returns the last step.
fn end_first_boot(planner: &mut Planner<'_>, machines: &Machines, host: &Host, guest: &Guest<'_>) -> usize {
    let (spec, facts) = (planner.spec, planner.facts);
    let done = Job::Await(Duration::from_mins(10), Argv::new("test").args(["-e", seed::DONE]));
    let seconds = if host.kvm { 10 } else { 60 };
    let booted = planner.step(Place::Node(guest.at), "wait for the end of its first boot", done, seconds);
    let xml = domain::xml(spec, machines, guest.at, host, guest.host_key(facts), false);
    let words = "define the machine without the disk for its first boot";
    let defined = on_host(planner, guest, words, virsh(&["define", "/dev/stdin"]), Input::Text(xml));
    planner.after(defined, &[booted]);
    let argv = virsh(&["vol-delete", "--pool", &machines.pool, &guest.volumes.seed]);
    on_host(planner, guest, "delete that disk, which contains the ssh host key", argv, Input::Empty)
}

/// Removes the machines that hatui made for this cluster, with their disks. The data disks stay, except those of the replicated
/// volumes in `data`.
pub fn removal(spec: &Spec, facts: &Facts, data: &[String]) -> Plan {
    let mut planner = Planner::new(spec, facts);
    let Some((machines, host, guests)) = guests(spec, facts) else {
        checks::host_is_unknown(&mut planner);
        return planner.plan;
    };
    let with_data = data.contains(&spec.volume.name);
    for guest in &guests {
        if guest.domain.is_some() {
            remove(&mut planner, machines, host, guest, with_data);
        }
        let volume = &guest.volumes.data;
        let (level, what) = match (with_data, guest.domain) {
            _ if !host.volumes.contains_key(volume) => continue,
            (false, Some(_)) => (Level::Note, format!("the data stays in the volume {volume}")),
            (true, None) => (Level::Refused, format!("volume {volume} belongs to no machine of hatui: not deleted")),
            _ => continue,
        };
        let fix = format!("if its data is not needed: virsh vol-delete --pool {} {volume}", machines.pool);
        planner.check(level, Some(guest.name), what, fix);
    }
    fencing::forbid(&mut planner, host);
    planner.plan
}

/// Removes a machine with its disks.
fn remove(planner: &mut Planner<'_>, machines: &Machines, host: &Host, guest: &Guest<'_>, with_data: bool) {
    if guest.is_running() {
        on_host(planner, guest, "turn the machine off", virsh(&["destroy", guest.name]), Input::Empty);
    }
    let Volumes { system, data, seed } = &guest.volumes;
    let data = with_data.then_some((data, "delete the data disk"));
    let own = [(system, "delete the system disk"), (seed, "delete the disk for its first boot")];
    for (volume, words) in own.into_iter().chain(data).filter(|(volume, _)| host.volumes.contains_key(*volume)) {
        let argv = virsh(&["vol-delete", "--pool", &machines.pool, volume]);
        on_host(planner, guest, words, argv, Input::Empty);
    }
    let log = Job::Remove(vec![domain::console(guest.name)]);
    planner.step(Place::Host, format!("{}: delete the log of its console", guest.name), log, 1);
    // Last: until then, its metadata tells whose the disks are.
    on_host(planner, guest, "delete the machine", virsh(&["undefine", guest.name]), Input::Empty);
}

/// Removes the old machine of a dead node, with all its disks. The machine that this run made in its place has the new host key.
pub(super) fn discard(planner: &mut Planner<'_>, at: usize) {
    let (spec, facts) = (planner.spec, planner.facts);
    let Some((machines, host, guests)) = guests(spec, facts) else { return };
    let guest = &guests[at];
    let key = |text: &str| text.split_whitespace().nth(1).map(str::to_owned);
    let new = key(&facts.fresh.host_keys[at].public);
    if !guest.domain.is_some_and(|domain| new.is_none() || key(&domain.host_key) != new) {
        return;
    }
    if guest.is_running() {
        let fix = format!("`virsh destroy {}`; if it is the new machine, leave out --replace", guest.name);
        planner.check(Level::Refused, Some(guest.name), "the machine still runs", fix);
    } else {
        remove(planner, machines, host, guest, true);
    }
}
