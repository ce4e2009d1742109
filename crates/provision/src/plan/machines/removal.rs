//! Removes machines that hatui made.

use super::{Guest, checks, domain, fencing, installer, unfinished};
use crate::plan::{Level, Planner};
use crate::spec::{Node, Spec};
use crate::{Facts, Job, Probe, pool};

/// Removes the machines of a cluster, with their disks. The data disks stay, except those of the volumes in `data`.
pub(in crate::plan) fn remove_all(planner: &mut Planner<'_>, data: &[String]) {
    let (spec, facts) = (planner.spec, planner.facts);
    let Some(machines) = spec.machines.as_ref().filter(|_| checks::check_hosts_readable(planner)) else { return };
    for node in spec.nodes.iter().chain(&spec.leaving) {
        remove_node(planner, node, data);
    }
    for (host_index, host) in
        (0..facts.hosts.len()).filter_map(|host_index| Some((host_index, facts.host(host_index)?)))
    {
        installer::remove(planner, machines, host_index, host);
        fencing::forbid(planner, host_index, host);
    }
}

/// The facts after the machine of a node was removed with all its disks.
pub(in crate::plan) fn facts_without(spec: &Spec, facts: &Facts, node: &Node) -> Facts {
    let mut after = facts.clone();
    if let (Some(guest), Some(Probe::Read(host))) = (Guest::of(spec, facts, node), after.hosts.get_mut(node.host)) {
        host.domains.remove(guest.name);
        host.layers.retain(|layer| layer.domain != guest.name);
        let is_deleted = |file: &String| {
            guest.owns(file) || [pool::system, pool::seed].map(|file_name| file_name(guest.name)).contains(file)
        };
        host.volumes.retain(|file, _| !is_deleted(file));
    }
    after
}

/// Removes the machine of a node, and reports the data that stays.
pub(in crate::plan) fn remove_node<'a>(planner: &mut Planner<'a>, node: &'a Node, data: &[String]) {
    let Some(guest) = Guest::of(planner.spec, planner.facts, node) else { return };
    if guest.has_other_id(planner) {
        return planner.check(
            Level::Note,
            Some(guest.name),
            "the machine of this name belongs to another cluster, and stays",
            "",
        );
    }
    if !guest.check_pool(planner) {
        return;
    }
    for name in guest.spec.volume_names() {
        let (volume, is_deleted) = (pool::data(guest.name, name), data.iter().any(|deleted| deleted == name));
        for file in guest.disks_aside(name) {
            if is_deleted {
                guest.delete_aside(planner, &file, &[]);
            } else {
                planner.check(
                    Level::Note,
                    Some(guest.name),
                    format!("the data of a replaced disk stays in the volume {file}"),
                    "",
                );
                guest.clear_marker(planner, &file);
            }
        }
        let (level, what, fix) = match (is_deleted, guest.owns(&volume)) {
            _ if !guest.host.volumes.contains_key(&volume) => continue,
            (false, true) => (
                Level::Note,
                format!("the data stays in the volume {volume}"),
                format!("to delete it too: --delete-data {name}"),
            ),
            (true, false) => (
                Level::Refused,
                format!("volume {volume} belongs to no machine of hatui: not deleted"),
                guest.deletion_hint(&volume),
            ),
            _ => continue,
        };
        planner.check(level, Some(guest.name), what, fix);
    }
    if guest.domain.is_some() && turn_off(planner, &guest) {
        remove(planner, &guest, data);
    }
}

/// Turns a machine off before its removal. `false`: the removal is refused.
fn turn_off(planner: &mut Planner<'_>, guest: &Guest<'_>) -> bool {
    if !guest.check_snapshots(planner, "delete it") {
        return false;
    }
    if guest.is_running() {
        guest.step(planner, "turn the machine off", &["destroy", guest.name]);
    }
    true
}

fn remove(planner: &mut Planner<'_>, guest: &Guest<'_>, data: &[String]) {
    let name = guest.name;
    let data = data.iter().map(|volume| (pool::data(name, volume), format!("disk for {volume}")));
    let data = data.filter(|(file, _)| guest.owns(file));
    let own =
        [(pool::system(name), "system disk".to_owned()), (pool::seed(name), "disk for its first boot".to_owned())];
    for (volume, label) in own.into_iter().chain(data).filter(|(volume, _)| guest.host.volumes.contains_key(volume)) {
        if check_unshared(planner, guest, &volume) {
            guest.step(
                planner,
                &format!("delete the {label}"),
                &["vol-delete", "--pool", &guest.machines.pool, &volume],
            );
        }
    }
    for file in guest.spec.volume_names().map(|volume| pool::data(name, volume)) {
        if guest.is_attaching(&file) {
            guest.clear_marker(planner, &file);
        }
    }
    unfinished::remove(planner, guest.node.host, guest.host, &pool::system(name));
    if guest.host.machine.is_root {
        guest.job(planner, "delete the log of its console", Job::Remove(vec![domain::console(name)]));
    }
    // The machine is deleted last: until then, its metadata shows who owns the disks.
    guest.step(planner, "delete the machine", &["undefine", name, "--managed-save"]);
}

/// Refuses to take away a volume that another machine needs. Returns whether none does.
fn check_unshared(planner: &mut Planner<'_>, guest: &Guest<'_>, volume: &str) -> bool {
    let Some(user) = guest.other_user(volume) else { return true };
    let (what, fix) = match user.unreadable {
        Some(_) => (
            format!("volume {volume}: the machine {}", user.relation()),
            "if that file is in a pool: virsh pool-refresh POOL; else run hatui as root",
        ),
        None => (format!("the machine {} needs the volume {volume}", user.name), "give that machine a copy first"),
    };
    planner.check(Level::Refused, Some(guest.name), what, fix);
    false
}

/// Removes the old machine of a dead node, and sets its copies aside. The machine that this run made in its place has the new host key;
/// that of an interrupted run may be in its first boot.
pub(in crate::plan) fn discard(planner: &mut Planner<'_>, node_index: usize) {
    let (spec, facts) = (planner.spec, planner.facts);
    let Some(guest) = Guest::of(spec, facts, &spec.nodes[node_index]) else { return };
    let key = |text: &str| text.split_whitespace().nth(1).map(str::to_owned);
    let new = facts.fresh.host_keys.get(guest.name).and_then(|pair| key(&pair.public));
    if guest.is_new && guest.is_running()
        || !guest.domain.is_some_and(|domain| new.is_none() || key(&domain.host_key) != new)
    {
        return;
    }
    if guest.is_running() {
        let fix = format!(
            "if it is the new machine, leave out --replace; to lose what it has not saved: virsh destroy {}",
            guest.name
        );
        planner.refuse(node_index, "the machine still runs", fix);
    } else if guest.check_pool(planner) && turn_off(planner, &guest) {
        for volume in spec.volumes_on(node_index) {
            let file = pool::data(guest.name, &volume.name);
            if guest.owns(&file) && guest.host.volumes.contains_key(&file) && check_unshared(planner, &guest, &file) {
                guest.set_aside(planner, &volume.name);
            }
        }
        remove(planner, &guest, &[]);
    }
}
