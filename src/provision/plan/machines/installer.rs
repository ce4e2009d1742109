//! An image from an installer. It runs once on each host; the machines are copies, each with an identity of its own.

use super::{Guest, Planner, checks, layers, virsh};
use crate::provision::{Host, Input, Job, MachineId, Machines};
use crate::wire::Argv;

const PATH: &str = "/etc/hatui/install-image";

/// Makes the image for a new machine, whose address is free until then.
pub(super) fn install(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let Guest { machines, host, node, .. } = guest;
    let (Some(iso), Some(net)) = (&machines.installer, checks::network_of(guest)) else { return };
    let place = MachineId::Host(node.host);
    let is_missing = !host.volumes.contains_key(&machines.image);
    if is_missing {
        let (gateway, address) = (machines.gateway.unwrap_or(net.address), node.address);
        let mask = core::net::Ipv4Addr::from_bits(!u32::MAX.checked_shr(u32::from(net.prefix)).unwrap_or(0));
        let answers = format!(
            "d-i netcfg/get_ipaddress string {address}\nd-i netcfg/get_netmask string {mask}\n\
             d-i netcfg/get_gateway string {gateway}\nd-i netcfg/get_nameservers string {gateway}\n{}",
            include_str!("preseed.cfg")
        );
        planner.step(place, "write the program for the installer", Job::text(PATH, include_str!("install.sh")), 1);
        let (kind, seconds) = if host.kvm { ("kvm", 600) } else { ("qemu", 1500) };
        let argv = Argv::new("bash").args([
            PATH,
            iso,
            &machines.pool,
            &machines.image,
            &machines.disk.to_string(),
            &machines.network,
            kind,
        ]);
        planner.step(place, "install Debian with virt-install", Job::Run(argv, Input::Text(answers)), seconds);
    }
    if is_missing || host.machine.files.contains_key(PATH) {
        planner.step(place, "remove the program for the installer", Job::Remove(vec![PATH.to_owned()]), 1);
    }
}

/// Deletes the image after its machines, unless another machine needs it.
pub(super) fn remove(planner: &mut Planner<'_>, machines: &Machines, host_index: usize, host: &Host) {
    if host.machine.files.contains_key(PATH) {
        planner.step(
            MachineId::Host(host_index),
            "remove the program for the installer",
            Job::Remove(vec![PATH.to_owned()]),
            1,
        );
    }
    let is_shared = layers::users(host, &machines.image)
        .any(|user| planner.spec.nodes.iter().chain(&planner.spec.leaving).all(|node| node.name != user));
    if machines.installer.is_some() && host.volumes.contains_key(&machines.image) && !is_shared {
        let argv = virsh(&["vol-delete", "--pool", &machines.pool, &machines.image]);
        planner.step(MachineId::Host(host_index), "delete the installed image", Job::Run(argv, Input::Empty), 1);
    }
}
