//! An image from an installer. It runs once on each host; the machines are copies, each with an identity of its own.

use core::net::IpAddr;

use ipnet::IpNet;
use serde_json::{Map, Value, json};

use super::{Guest, Planner, checks, host, iso, layers, seed, unfinished, virsh};
use crate::facts::{Installer, PathContent};
use crate::plan::{Level, mirror};
use crate::spec::PackageAccess;
use crate::spec::with_prefix;
use crate::wire::Argv;
use crate::{Host, Input, Job, MachineId, Machines, Medium};

const PATH: &str = "/etc/hatui/install-image";

/// Refuses an installer that cannot run.
pub(super) fn check(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let Guest { spec, machines, host, node, .. } = *guest;
    let (label, Some(iso)) = (checks::label(spec, node.host), &machines.installer) else { return };
    let mut refuse = |what: String, fix: &str| planner.check(Level::Refused, label, what, fix);
    if host.machine.paths.get(iso) == Some(&PathContent::Missing) {
        refuse(format!("no installer {iso} on the libvirt host"), "correct `installer` under [machines]");
    } else if host.installer == Some(Installer::Other) {
        let fix = "use the netinst ISO of Debian or the live-server ISO of Ubuntu, for amd64; or a cloud image";
        refuse(format!("{iso} is not an installer of Debian or Ubuntu"), fix);
    } else if host.iso_label.as_ref().is_some_and(|label| label.contains("buntu") && !label.contains("Server")) {
        refuse(format!("{iso} installs a desktop"), "use the live-server ISO of Ubuntu");
    }
    if node.address.is_ipv6() {
        refuse("`installer` works only with IPv4".to_owned(), "use a cloud image");
    }
    // The kernel of Ubuntu is taken out of its ISO; the answers for Debian go into its initrd.
    let tool = if host.installer == Some(Installer::Ubuntu) { "xorriso" } else { "cpio" };
    host::check_programs(planner, guest, &["virt-install", tool]);
}

/// Makes the image for a new machine, whose address is free until then.
pub(super) fn install(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let Guest { machines, host, node, .. } = guest;
    let (Some(iso), Some(net)) = (&machines.installer, checks::network_of(guest)) else { return };
    let (place, program) = (MachineId::Host(node.host), host.own_file(PATH));
    let is_missing = !host.volumes.contains_key(&machines.image);
    if is_missing {
        let (gateway, address) = (machines.gateway.unwrap_or(net.addr()), with_prefix(node.address, net.prefix_len()));
        planner.step(place, "write the program for the installer", Job::text(&program, include_str!("install.sh")), 1);
        let (kind, seconds) = if host.kvm { ("kvm", 600) } else { ("qemu", 1500) };
        let argv = Argv::new("bash").args([
            program.as_str(),
            iso,
            &machines.pool,
            &machines.image,
            &machines.disk.to_string(),
            &machines.network,
            kind,
        ]);
        let access = PackageAccess {
            mirror: mirror::replacement(guest.spec, &host.machine).map(str::to_owned),
            proxy: guest.spec.packages.proxy.clone(),
        };
        let (system, job) = if host.installer == Some(Installer::Ubuntu) {
            ("Ubuntu", Job::Run(argv.arg("ubuntu"), autoinstall(address, gateway, &access)))
        } else {
            ("Debian", Job::Run(argv, preseed(address, gateway, &access)))
        };
        let system = Medium::on_host(machines, Some(host)).title().unwrap_or_else(|| system.to_owned());
        planner.step(place, format!("install {system} with virt-install"), job, seconds);
    }
    if is_missing || host.machine.files.contains_key(&program) {
        planner.step(place, "remove the program for the installer", Job::Remove(vec![program]), 1);
    }
}

/// The answers for the installer of Debian.
fn preseed(net: IpNet, gateway: IpAddr, access: &PackageAccess) -> Input {
    let (address, mask) = (net.addr(), net.netmask());
    let mirror = access.mirror.as_deref().and_then(|url| url.split_once("://"));
    let (scheme, location) = mirror.unwrap_or(("http", "deb.debian.org/debian"));
    let (server, folder) = location.split_once('/').unwrap_or((location, ""));
    let proxy = access.proxy.as_deref().unwrap_or_default();
    Input::Text(format!(
        "d-i netcfg/get_ipaddress string {address}\nd-i netcfg/get_netmask string {mask}\n\
         d-i netcfg/get_gateway string {gateway}\nd-i netcfg/get_nameservers string {gateway}\n\
         d-i mirror/protocol string {scheme}\nd-i mirror/{scheme}/hostname string {server}\n\
         d-i mirror/{scheme}/directory string /{folder}\nd-i mirror/{scheme}/proxy string {proxy}\n{}",
        include_str!("preseed.cfg")
    ))
}

/// The answers for the installer of Ubuntu, on a disk for cloud-init.
fn autoinstall(address: IpNet, gateway: IpAddr, access: &PackageAccess) -> Input {
    let mut answers: Map<String, Value> = serde_json::from_str(include_str!("autoinstall.json")).unwrap_or_default();
    let card = json!({
        "match": { "name": "e*" },
        "addresses": [address.to_string()],
        "routes": [{ "to": "0.0.0.0/0", "via": gateway }],
        "nameservers": { "addresses": [gateway] },
    });
    answers.insert("network".to_owned(), json!({ "version": 2, "ethernets": { "card": card } }));
    if let Some(mirror) = &access.mirror {
        // Each installer reads `primary`; only later ones read `mirror-selection`. They do not test the mirror for
        // security updates, and fail later if that one lacks the release.
        let only = json!([{ "arches": ["default"], "uri": mirror }]);
        let apt = json!({ "primary": only, "security": only, "geoip": false, "fallback": "offline-install" });
        answers.insert("apt".to_owned(), apt);
    }
    answers.extend(access.proxy.iter().map(|proxy| ("proxy".to_owned(), json!(proxy))));
    let files = [
        ("META-DATA", b"instance-id: hatui-installer\n".to_vec()),
        ("USER-DATA", format!("#cloud-config\n{:#}\n", json!({ "autoinstall": answers })).into_bytes()),
    ];
    Input::Hidden(iso::image("CIDATA", &files, seed::SIZE))
}

/// Deletes the image after its machines, unless another machine needs it.
pub(super) fn remove(planner: &mut Planner<'_>, machines: &Machines, host_index: usize, host: &Host) {
    let program = host.own_file(PATH);
    if host.machine.files.contains_key(&program) {
        planner.step(
            MachineId::Host(host_index),
            "remove the program for the installer",
            Job::Remove(vec![program]),
            1,
        );
    }
    let is_shared = layers::users(host, &machines.image)
        .any(|user| planner.spec.nodes.iter().chain(&planner.spec.leaving).all(|node| node.name != user.name));
    if machines.installer.is_some() && host.volumes.contains_key(&machines.image) && !is_shared {
        let argv = virsh(&["vol-delete", "--pool", &machines.pool, &machines.image]);
        planner.step(MachineId::Host(host_index), "delete the installed image", Job::Run(argv, Input::Empty), 1);
    }
    unfinished::remove(planner, host_index, host, &machines.image);
}
