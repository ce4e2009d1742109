//! What a libvirt host needs beside libvirt, so that new machines start and can fence each other.

use super::{Guest, checks};
use crate::provision::facts::ClosedFolder;
use crate::provision::plan::{Level, Planner, Section, fencing};
use crate::wire::Argv;

/// `guest`: the first machine that is still to be made there.
pub(super) fn check(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let (label, details) = (checks::label(guest.spec, guest.node.host), &guest.host.details);
    if let Some(architecture) = details.architecture.as_ref().filter(|name| *name != "x86_64") {
        let what = format!("the libvirt host has the architecture {architecture}: hatui makes only x86-64 machines");
        planner.check(
            Level::Refused,
            label,
            what,
            "make the machines yourself, and remove [machines] from the cluster file",
        );
    }
    check_programs(planner, guest, &["qemu-img"]);
    for ClosedFolder { path, user } in &details.closed_folders {
        let what = format!("QEMU runs as {user}, who may not enter {path} on the libvirt host");
        planner.check(
            Level::Refused,
            label,
            what,
            Argv::new("setfacl").args(["-m", &format!("u:{user}:x"), path]).to_string(),
        );
    }
    if guest.spec.fences_by_host() {
        planner.section(Section::Fencing, |planner| check_login(planner, guest));
    }
}

/// Refuses a host without one of these programs.
pub(super) fn check_programs(planner: &mut Planner<'_>, guest: &Guest<'_>, programs: &[&str]) {
    let machine = &guest.host.machine;
    let missing: Vec<_> = programs.iter().copied().filter(|name| machine.details.missing.contains(*name)).collect();
    if !missing.is_empty() {
        let what = format!("not installed on the libvirt host: {}", missing.join(", "));
        let fix = machine.os().install_commands(&missing, false);
        planner.check(Level::Refused, checks::label(guest.spec, guest.node.host), what, fix);
    }
}

/// The nodes fence each other over the sshd of the host.
fn check_login(planner: &mut Planner<'_>, guest: &Guest<'_>) {
    let Guest { spec, host, node, .. } = *guest;
    let (label, Some(net)) = (checks::label(spec, node.host), checks::network_of(guest)) else { return };
    let port = fencing::ssh_port(spec, node).and_then(|port| port.parse().ok()).unwrap_or(22);
    let listens = host.details.listeners.as_ref().is_none_or(|all| {
        all.iter().any(|at| at.port() == port && (at.ip().is_unspecified() || at.ip() == net.address))
    });
    if !listens {
        let what =
            format!("fencing needs an sshd on the libvirt host, but nothing listens on port {port} of {}", net.address);
        let install = host.machine.os().install_commands(&["openssh-server"], false);
        let unit = if host.machine.os().installs() { "ssh" } else { "sshd" };
        let fix =
            format!("{install} && systemctl enable --now {unit}  # if it runs, check ListenAddress in sshd_config");
        planner.check(Level::Refused, label, what, fix);
    }
    for option in &host.details.login_obstacles {
        let setting = match option.as_str() {
            "permitrootlogin" => "PermitRootLogin forced-commands-only".to_owned(),
            "pubkeyauthentication" => "PubkeyAuthentication yes".to_owned(),
            "allowusers" => format!("add root@{} to AllowUsers", net.network()),
            "authorizedkeysfile" => "add .ssh/authorized_keys to AuthorizedKeysFile".to_owned(),
            _ => "remove root from DenyUsers".to_owned(),
        };
        let what = format!("the sshd of the libvirt host would refuse the key for fencing: option {option}");
        planner.check(Level::Refused, label, what, format!("in /etc/ssh/sshd_config: {setting}; then reload sshd"));
    }
}
