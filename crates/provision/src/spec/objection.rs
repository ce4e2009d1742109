//! Values that cannot work, but that an earlier release accepted. They are refused for what is yet to be made; for what exists,
//! they are warnings.

use core::net::IpAddr;
use std::path::Path;

use ipnet::IpNet;

use super::fence_parameters::{Texts, flaw};
use super::with_prefix;
use super::{Spec, SpecError, reserved};
use crate::completion::Part;
use crate::draft::{Draft, MachinesDraft, ServiceDraft, VolumeDraft};
use crate::input::{quoted, value};
use crate::wire::without_domain;

/// The units that a node needs for itself. Those of systemd are not listed.
const SYSTEM_UNITS: &str = "ssh sshd corosync corosync-qdevice corosync-notifyd pacemaker pacemaker_remote pcsd sbd drbd \
    networking NetworkManager dbus udev chrony chronyd multipathd iscsid open-iscsi";

/// Of the devices `vdb` to `vdy`. The system and its seed take the other two letters.
pub(crate) const DATA_DISK_LETTERS: core::ops::Range<char> = 'b'..'z';

/// The directories in `/var/lib` that a node needs for itself.
const SYSTEM_STATE: &str = "pacemaker corosync heartbeat drbd dkms dpkg apt systemd";

/// A value, and the thing that it is about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Objection {
    pub(crate) error: SpecError,
    pub(crate) about: Objected,
}

/// The thing whose existence turns an objection into a warning.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Objected {
    /// All machines that hatui makes.
    Machines,
    Node(String),
    Volume(String),
    Address(IpAddr),
    Unit(String),
    /// The fence devices.
    Fencing,
}

impl Spec {
    /// The parameters of fence devices that cannot work.
    pub fn fencing_objections(&self) -> Vec<SpecError> {
        let objections = self.origin.objections.iter().filter(|objection| objection.about == Objected::Fencing);
        objections.map(|objection| objection.error.clone()).collect()
    }
}

/// The objections to a valid draft.
pub(super) fn find(draft: &Draft) -> Vec<Objection> {
    let mut found = Objections(Vec::new());
    if draft.completion.as_ref().map_or(!draft.adopted, |completion| completion.wants(Part::Fencing)) {
        found.check_fencing(draft);
    }
    if draft.adopted {
        return found.0;
    }
    draft.machines.iter().for_each(|machines| found.check_machines(machines));
    found.check_nodes(draft);
    if draft.machines.is_some() {
        found.check_disk_counts(draft);
    }
    for (index, volume) in draft.volumes.iter().enumerate().filter(|(_, volume)| !volume.remove) {
        found.check_volume(index, volume, draft.machines.is_some());
    }
    for (index, service) in draft.services.iter().enumerate() {
        found.check_service(index, service, draft);
    }
    found.0
}

struct Objections(Vec<Objection>);

impl Objections {
    fn add(&mut self, about: &Objected, key: String, text: &str, why: Option<impl AsRef<str>>) {
        let Some(why) = why else { return };
        let node = if let Objected::Node(name) = about { name.clone() } else { String::new() };
        let error = SpecError { key, node, why: format!("{}: {}", quoted(text), why.as_ref()) };
        self.0.push(Objection { error, about: about.clone() });
    }

    fn check_fencing(&mut self, draft: &Draft) {
        let mut check = |key: String, agent: &str, parameters: &Texts| {
            for (name, value) in parameters {
                let why = flaw(agent.trim_start_matches("stonith:"), name, value);
                self.add(&Objected::Fencing, format!("{key}.{name}"), value, why);
            }
        };
        if let Some(fencing) = &draft.fencing {
            check("fencing".to_owned(), &fencing.agent, &fencing.parameters);
            for (index, node) in draft.nodes.iter().enumerate().filter(|(_, node)| !node.remove) {
                check(format!("node.{index}.fence"), &fencing.agent, &node.fence);
            }
        }
        for (index, fence) in draft.fences.iter().enumerate() {
            check(format!("fence.{index}"), &fence.agent, &fence.parameters);
            for (node, own) in &fence.nodes {
                check(format!("fence.{index}.node.{node}"), &fence.agent, own);
            }
        }
    }

    fn check_machines(&mut self, machines: &MachinesDraft) {
        let about = &Objected::Machines;
        for (key, text, least) in [("memory", &machines.memory, 256), ("disk", &machines.disk, 1024)] {
            let text = text.as_deref().unwrap_or_default();
            self.add(about, format!("machines.{key}"), text, size_flaw(text, least));
        }
        self.add(about, "machines.cpus".to_owned(), "0", (machines.cpus == Some(0)).then_some("write 1 or more"));
        let gateway = machines.gateway.as_deref().unwrap_or_default();
        self.add(
            about,
            "machines.gateway".to_owned(),
            gateway,
            value::address(gateway).ok().filter(IpAddr::is_ipv4).and_then(address_flaw),
        );
    }

    fn check_nodes(&mut self, draft: &Draft) {
        let nodes: Vec<_> = draft.nodes.iter().enumerate().filter(|(_, node)| !node.remove).collect();
        let is_ipv4 = |text: Option<&String>| value::address(text?).ok().map(|address| address.is_ipv4());
        for (index, node) in &nodes {
            let (about, key) = (&Objected::Node(node.name.clone()), |name: &str| format!("node.{index}.{name}"));
            let reserved =
                reserved::node_name_conflict(&node.name).map(|meaning| format!("{meaning}; choose another name"));
            let twin = draft.nodes[..*index].iter().find(|other| other.name.eq_ignore_ascii_case(&node.name));
            let twin = twin.map(|twin| format!("the same host name as {}: case does not count", twin.name));
            let local = without_domain(&node.name).eq_ignore_ascii_case("localhost");
            let local = local.then(|| "the name of the loopback address; choose another name".to_owned());
            self.add(about, key("name"), &node.name, reserved.or(twin).or(local));
            let first = nodes[0].1;
            for (name, own, of_first) in [
                ("address", Some(&node.address), Some(&first.address)),
                ("link", node.link.as_ref(), first.link.as_ref()),
            ] {
                let Some(text) = own else { continue };
                let mixed =
                    (is_ipv4(own) != is_ipv4(of_first)).then_some("IPv4 and IPv6 in one link: use one for all nodes");
                // The report of a machine shows that a loopback address is on no card.
                let address = value::address(text).ok().filter(|address| !address.is_loopback());
                self.add(about, key(name), text, address.and_then(address_flaw).or(mixed));
            }
        }
    }

    /// Objects to the first volume that a machine has no disk for.
    fn check_disk_counts(&mut self, draft: &Draft) {
        let most = DATA_DISK_LETTERS.count();
        for (place, node) in draft.nodes.iter().filter(|node| !node.remove).enumerate() {
            let has_copy =
                |volume: &VolumeDraft| volume.nodes.contains(&node.name) || (volume.nodes.is_empty() && place < 2);
            let mut own = draft.volumes.iter().enumerate().filter(|(_, volume)| !volume.remove && has_copy(volume));
            if let Some((index, volume)) = own.nth(most) {
                let why =
                    format!("hatui gives a machine at most {most} data disks: put fewer volumes on {}", node.name);
                return self.add(
                    &Objected::Volume(volume.name.clone()),
                    format!("volume.{index}.name"),
                    &volume.name,
                    Some(why),
                );
            }
        }
    }

    fn check_volume(&mut self, index: usize, volume: &VolumeDraft, is_made: bool) {
        let about = &Objected::Volume(volume.name.clone());
        let reserved =
            reserved::volume_name_conflict(&volume.name).map(|meaning| format!("{meaning}; choose another name"));
        self.add(about, format!("volume.{index}.name"), &volume.name, reserved);
        let hides =
            is_system_state(&volume.mount).then_some("each node needs its own files there: use another directory");
        self.add(about, format!("volume.{index}.mount"), &volume.mount, hides);
        let is_xfs = volume.filesystem.as_ref().is_some_and(|name| name.eq_ignore_ascii_case("xfs"));
        let size = volume.size.as_deref().unwrap_or_default();
        self.add(
            about,
            format!("volume.{index}.size"),
            size,
            size_flaw(size, if is_xfs && is_made { 320 } else { 16 }),
        );
    }

    fn check_service(&mut self, index: usize, service: &ServiceDraft, draft: &Draft) {
        let text = service.address.as_deref().unwrap_or_default();
        if let Ok((address, Some(prefix))) = value::address_with_prefix(text) {
            let gateway = draft.machines.iter().find_map(|machines| value::address(machines.gateway.as_ref()?).ok());
            let flaw = address_flaw(address).or_else(|| network_flaw(with_prefix(address, prefix)));
            let flaw = flaw.or((gateway == Some(address)).then_some("the address of the gateway: use a free one"));
            self.add(&Objected::Address(address), format!("service.{index}.address"), text, flaw);
        }
        for text in &service.units {
            let Ok(unit) = value::unit(text) else { continue };
            let flaw = is_system_unit(&unit).then_some("each node needs this unit for itself: leave it out");
            self.add(&Objected::Unit(unit), format!("service.{index}.units"), text, flaw);
        }
    }
}

/// Whether a directory has the state of a program that each node runs for itself.
pub(super) fn is_system_state(path: &str) -> bool {
    SYSTEM_STATE.split(' ').any(|name| Path::new(path).starts_with(format!("/var/lib/{name}")))
}

/// Whether a node is unreachable or leaves the cluster without this unit.
pub(crate) fn is_system_unit(unit: &str) -> bool {
    let name = unit.trim_end_matches(".service").split('@').next().unwrap_or_default();
    (name.starts_with("systemd-") && name != "systemd-nspawn") || SYSTEM_UNITS.split(' ').any(|own| own == name)
}

fn size_flaw(text: &str, least_mib: u64) -> Option<String> {
    let bytes = value::size(text).ok()?;
    let decimals = text.split_once('.').map_or(0, |(_, rest)| rest.chars().take_while(char::is_ascii_digit).count());
    if decimals == 3 && !text.trim_start().starts_with('0') {
        return Some(
            "a decimal point, or one for thousands? Write a whole number, if need be in a smaller unit".to_owned(),
        );
    }
    (bytes < least_mib << 20).then(|| format!("too small: write at least {least_mib} MiB"))
}

fn address_flaw(address: IpAddr) -> Option<&'static str> {
    let is_special = match address {
        IpAddr::V4(own) => own.is_broadcast(),
        IpAddr::V6(own) => own.is_unicast_link_local(),
    };
    let is_unusable = is_special || address.is_loopback() || address.is_unspecified() || address.is_multicast();
    is_unusable.then_some("other machines cannot reach this address: use one of a network card")
}

/// Why no machine can have this address in its network.
pub(crate) fn network_flaw(net: IpNet) -> Option<&'static str> {
    if net.prefix_len() == 0 {
        return Some("write the prefix length of the network, such as /24");
    }
    let has_broadcast = net.addr().is_ipv4() && net.prefix_len() < 31;
    let is_reserved = has_broadcast && [net.network(), net.broadcast()].contains(&net.addr());
    is_reserved.then_some("the address of the network or its broadcast: use one between them")
}
