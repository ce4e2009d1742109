//! What a libvirt host needs beside libvirt, so that new machines start and can fence each other.

use super::{Guest, checks};
use crate::Host;
use crate::facts::{ClosedFolder, LoginObstacle};
use crate::plan::{Level, Planner, Section, fencing};
use crate::spec::Node;
use crate::wire::Argv;

/// `guest`: the first machine that is still to be made there.
pub(super) fn check(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let label = checks::label(guest.spec, guest.node.host);
    if let Some(architecture) = guest.host.architecture.as_ref().filter(|name| *name != "x86_64") {
        let what = format!("the libvirt host has the architecture {architecture}: hatui makes only x86-64 machines");
        planner.check(
            Level::Refused,
            label,
            what,
            "make the machines yourself, and remove [machines] from the cluster file",
        );
    }
    check_programs(planner, guest, &["qemu-img"]);
    for ClosedFolder { path, user } in &guest.host.closed_folders {
        let what = format!("QEMU runs as {user}, who may not enter {path} on the libvirt host");
        planner.check(
            Level::Refused,
            label,
            what,
            Argv::new("setfacl").args(["-m", &format!("u:{user}:x"), path]).to_string(),
        );
    }
    if let Some(path) = &guest.host.unreadable_source {
        let user = guest.host.user();
        let fix = Argv::new("setfacl").args(["-m", &format!("u:{user}:r"), path]).to_string();
        planner.check(Level::Refused, label, format!("{user} may not read {path} on the libvirt host"), fix);
    }
    if guest.spec.fences_by_host() {
        planner.section(Section::Fencing, |planner| check_login(planner, guest.node, guest.host));
    }
}

/// Refuses a host without one of these programs.
pub(super) fn check_programs(planner: &mut Planner<'_>, guest: &Guest<'_>, programs: &[&str]) {
    let machine = &guest.host.machine;
    let missing: Vec<_> = programs.iter().copied().filter(|name| machine.missing.contains(*name)).collect();
    if !missing.is_empty() {
        let what = format!("not installed on the libvirt host: {}", missing.join(", "));
        let fix = machine.os().install_commands(&missing);
        planner.check(Level::Refused, checks::label(guest.spec, guest.node.host), what, fix);
    }
}

/// The nodes fence each other over the sshd of the host.
pub(super) fn check_login(planner: &mut Planner<'_>, node: &Node, host: &Host) {
    let spec = planner.spec;
    let label = checks::label(spec, node.host);
    let Some(net) = host.network.iter().find(|net| net.contains(&node.address)) else { return };
    let port = fencing::ssh_port(spec, node).and_then(|port| port.parse().ok()).unwrap_or(22);
    let listens = host.listeners.as_ref().is_none_or(|all| {
        all.iter().any(|at| at.port() == port && (at.ip().is_unspecified() || at.ip() == net.addr()))
    });
    if !listens {
        let what =
            format!("fencing needs an sshd on the libvirt host, but nothing listens on port {port} of {}", net.addr());
        let install = host.machine.os().install_commands(&["openssh-server"]);
        let unit = if host.machine.os().installs() { "ssh" } else { "sshd" };
        let fix =
            format!("{install} && systemctl enable --now {unit}  # if it runs, check ListenAddress in sshd_config");
        planner.check(Level::Refused, label, what, fix);
    }
    // Unlike the zone of libvirt in firewalld, its default keeps the machines out.
    if host.machine.unit("ufw").active {
        let what = format!("ufw runs on the libvirt host: fencing needs its port {port}");
        let fix = format!("unless a rule allows that: ufw allow from {} to any port {port} proto tcp", net.trunc());
        planner.check(Level::Warning, label, what, fix);
    }
    let user = host.user();
    for obstacle in &host.login_obstacles {
        let configure = |setting: &str| format!("in /etc/ssh/sshd_config: {setting}; then reload sshd");
        let fix = match obstacle {
            LoginObstacle::PermitRootLogin => {
                let allow = configure("PermitRootLogin forced-commands-only");
                format!("run hatui as a member of the group libvirt, or {allow}")
            }
            LoginObstacle::PubkeyAuthentication => configure("PubkeyAuthentication yes"),
            LoginObstacle::AuthorizedKeysFile => configure("add .ssh/authorized_keys to AuthorizedKeysFile"),
            LoginObstacle::AllowUsers => configure(&format!("add {user}@{} to AllowUsers", net.trunc())),
            LoginObstacle::AllowGroups => configure(&format!("add a group of {user} to AllowGroups")),
            LoginObstacle::DenyUsers => configure(&format!("remove {user} from DenyUsers")),
            LoginObstacle::StrictModes => "chmod go-w ~ ~/.ssh".to_owned(),
        };
        let what = format!("the sshd of the libvirt host would refuse the key for fencing: option {obstacle:?}");
        planner.check(Level::Refused, label, what, fix);
    }
}
