//! What keeps machines from being made: all that cannot work, and all that hatui did not make.

use core::net::IpAddr;

use ipnet::IpNet;

use super::{Guest, first_new, host, installer, login, storage, unfinished};
use crate::facts::PathContent;
use crate::medium::other_architecture;
use crate::plan::{Level, Planner, Section};
use crate::spec::with_prefix;
use crate::spec::{Spec, network_flaw};
use crate::{MachineId, Machines, Medium, Probe, pool};

/// The fix if a libvirt host cannot be read.
const LIBVIRT_FIX: &str =
    "`virsh -c qemu:///system list --all` must work on the libvirt host, as root or in the group libvirt";

/// The name of a host for a check; `None`: it is the only one.
pub(super) fn label(spec: &Spec, host_index: usize) -> Option<&str> {
    (spec.hosts().len() > 1).then(|| MachineId::Host(host_index).name(spec))
}

/// Reports the libvirt hosts that cannot be read. Without them nothing is known about their machines.
pub(in crate::plan) fn check_hosts_readable(planner: &mut Planner<'_>) -> bool {
    let (spec, facts) = (planner.spec, planner.facts);
    let unknown: Vec<_> = (0..spec.hosts().len()).filter(|host_index| facts.host(*host_index).is_none()).collect();
    for &host_index in &unknown {
        let why = if let Some(Probe::Unread(why)) = facts.hosts.get(host_index) { why.as_str() } else { "no data" };
        planner.check(
            Level::Unread,
            label(spec, host_index),
            format!("libvirt host cannot be read: {why}"),
            LIBVIRT_FIX,
        );
    }
    unknown.is_empty()
}

/// The host's address in the libvirt network that the address of a node belongs to.
pub(super) fn network_of(guest: &Guest<'_>) -> Option<IpNet> {
    guest.host.network.iter().find(|net| net.contains(&guest.node.address)).copied()
}

/// Adds all checks. Returns whether the machines may be made.
pub(super) fn check(planner: &mut Planner<'_>, guests: &[Guest<'_>]) -> bool {
    let (facts, before) = (planner.facts, planner.plan().checks.len());
    for (host_index, host) in facts.hosts.iter().enumerate().filter_map(|(index, host)| Some((index, host.read()?))) {
        login::check(planner, host_index, host);
    }
    for guest in first_new(guests) {
        check_host(planner, guest);
        host::check(planner, guest);
    }
    for guest in guests {
        if !guest.check_pool(planner) {
            continue;
        }
        check_owner(planner, guest);
        unfinished::check(planner, guest);
        guest.check_backing(planner);
        if guest.is_new {
            guest.check_snapshots(planner, "complete its first boot");
        }
        planner.section(Section::Network, |planner| check_machine(planner, guest));
    }
    planner.section(Section::Storage, |planner| storage::check_space(planner, guests));
    for guest in guests.iter().filter(|guest| !guest.is_new && !guest.is_running()) {
        planner.check(Level::Note, Some(guest.name), "the machine is off: the rest is planned when it runs", "");
    }
    !planner.plan().checks[before..].iter().any(|check| check.level <= Level::Refused)
}

/// What the host must have for new machines.
fn check_host(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let Guest { spec, machines, host, node, .. } = *guest;
    let label = label(spec, node.host);
    let Machines { image, pool, network, disk, .. } = machines;
    let image_size = if image.starts_with('/') { host.source_capacity.as_ref() } else { host.volumes.get(image) };
    match image_size {
        _ if host.pool.is_empty() => {
            let make = format!("virsh pool-define-as {pool} dir --target /var/lib/libvirt/images");
            let fix = match &host.usual_pool {
                Some(usual) if usual != pool => {
                    format!(
                        "use the pool {usual}, which has /var/lib/libvirt/images: `pool = \"{usual}\"` under [machines]"
                    )
                }
                _ => format!("`virsh pool-start {pool}`; if there is no such pool, first `{make}`"),
            };
            planner.check(Level::Refused, label, format!("the libvirt pool {pool} is missing or off"), fix);
        }
        _ if host.machine.paths.get(image) == Some(&PathContent::Missing) => {
            planner.check(
                Level::Refused,
                label,
                format!("no image {image} on the libvirt host"),
                "correct `image` under [machines]",
            );
        }
        Some(size) if size > disk => {
            let what = format!("the system disk is smaller than the image: {disk} of {size} bytes");
            planner.check(Level::Refused, label, what, "a larger `disk` under `[machines]`");
        }
        Some(_) => {}
        None if image.starts_with('/') => {}
        None if machines.installer.is_some() => installer::check(planner, guest),
        None => {
            let from = Medium::named(image).download_url(image).map_or_else(String::new, |url| format!(" from {url}"));
            let fix = format!("download it{from} into the folder of the pool, then run `virsh pool-refresh {pool}`");
            planner.check(Level::Refused, label, format!("image {image} is not in the libvirt pool {pool}"), fix);
        }
    }
    if host.network.is_empty() {
        let what = format!("the host has no address in the libvirt network {network}: it is missing or off");
        planner.check(Level::Refused, label, what, format!("`virsh net-start {network}`"));
    }
    if host.has_manual_network {
        let what = format!("the libvirt network {network} stays off after a boot of the host, and so do the machines");
        planner.check(Level::Warning, label, what, format!("`virsh net-autostart {network}`"));
    }
    if let Some(architecture) = other_architecture(machines.medium(), host.iso_label.as_deref()) {
        let what = format!("{} is for {architecture}: hatui makes only x86-64 machines", machines.medium());
        planner.check(Level::Refused, label, what, "use the one for amd64");
    }
    if planner.facts.fresh.logins.is_empty() {
        let what = "you have no ssh key, so that nobody could log in to the machines";
        planner.check(Level::Refused, label, what, "`ssh-keygen -t ed25519`");
    }
    if !host.kvm {
        let what = "no hardware virtualisation on the libvirt host: the machines are emulated, and slow";
        planner.check(Level::Warning, label, what, "enable virtualisation in the host's firmware");
    }
    if label.is_none() {
        planner.check(Level::Note, None, "all machines run on one host: if it fails, the service is down", "");
    }
}

/// Refuses what has the name of the machine, but was not made by hatui for this cluster.
fn check_owner(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let Guest { spec, host, .. } = *guest;
    let other_name = "use another node name";
    let mut names = match guest.domain {
        None => pool::volumes_of(spec, guest.name),
        Some(_) => guest.disks().iter().map(|disk| pool::data(guest.name, &disk.volume.name)).collect(),
    };
    names.retain(|volume| host.volumes.contains_key(volume) && !guest.owns(volume));
    match guest.found.filter(|_| guest.domain.is_none()) {
        Some(found) => {
            let what = match &found.cluster {
                Some(cluster) => format!("a machine of this name belongs to the cluster {cluster}"),
                None => "libvirt has a machine of this name that hatui did not make".to_owned(),
            };
            planner.check(Level::Refused, Some(guest.name), what, other_name);
        }
        None => {
            if let Some(volume) = names.first() {
                let what = format!("volume {volume} exists, but no machine of hatui uses it");
                let other_name = if guest.domain.is_some() { "use another volume name" } else { other_name };
                let fix = format!("{other_name}; {}", guest.deletion_hint(volume));
                planner.check(Level::Refused, Some(guest.name), what, fix);
            }
        }
    }
}

/// Refuses values of the file that cannot work, and changes of a running machine.
fn check_machine(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let Guest { machines, host, node, .. } = *guest;
    let address = node.address;
    let mut refuse = |what: String, fix: String| planner.check(Level::Refused, Some(guest.name), what, fix);
    if node.link.is_some() && guest.is_new {
        refuse(
            "machines that hatui makes have one network".to_owned(),
            "remove `link` until you have given them a second one".to_owned(),
        );
    }
    if node.user != "root" {
        refuse("machines that hatui makes have no user but root".to_owned(), "remove `user`".to_owned());
    }
    let free = || {
        let networks: Vec<_> = host.network.iter().map(|net| net.trunc().to_string()).collect();
        format!("use a free address in {}", networks.join(" or "))
    };
    if host.network.iter().any(|net| net.addr() == address) {
        refuse(format!("{address} is the address of the libvirt host"), free());
    } else if !host.network.is_empty() && network_of(guest).is_none() {
        refuse(format!("{address} is not in the libvirt network {}", machines.network), free());
    } else if let Some(flaw) = network_of(guest)
        .and_then(|net| network_flaw(with_prefix(address, net.prefix_len())))
        .filter(|_| !guest.is_made)
    {
        refuse(format!("{address} is {flaw}"), free());
    } else if !guest.is_running() && host.machine.taken.contains(&address) {
        // With another name in the file, that machine is not found any more.
        let renamed = "if an earlier run made it: write its name into the file, then plan again";
        refuse(format!("{address} is in use by another machine"), format!("{}; {renamed}", free()));
    }
    let is_outside = |gateway: &IpAddr| !guest.is_made && network_of(guest).is_some_and(|net| !net.contains(gateway));
    if let Some(gateway) = machines.gateway.filter(is_outside) {
        refuse(format!("the gateway {gateway} is not in the network of {address}"), "correct `gateway`".to_owned());
    }
    let data =
        guest.disks().into_iter().filter(|disk| disk.is_attached).map(|disk| pool::data(guest.name, &disk.volume.name));
    let missing = [pool::system(guest.name)].into_iter().chain(data).find(|volume| !host.volumes.contains_key(volume));
    if let Some(volume) = missing.filter(|_| guest.is_running()) {
        let pool = &machines.pool;
        let fix = format!("leave the machine on, check `pool` in the cluster file, then `virsh pool-refresh {pool}`");
        refuse(format!("volume {volume} is not in the libvirt pool {pool}, but the machine runs"), fix);
    }
}
