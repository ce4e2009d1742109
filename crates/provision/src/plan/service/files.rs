//! The files of a service on each node: the configuration of its kind, its password, and what keeps its units from starting
//! without the volume.

use crate::kinds::{self, Kind, PASSWORD_FILE, ServiceFile, assertion};
use crate::plan::{Level, Planner};
use crate::spec::Volume;
use crate::spec::is_private;
use crate::{Input, Job, MachineId};

/// The first line of each file. By it, a file is recognised when the service no longer needs it.
fn header(volume: &str) -> String {
    format!("# Written by hatui for the service of {volume}.\n")
}

/// The marker for files that the running service has not read yet.
fn reload_marker(volume: &Volume) -> String {
    format!("reload-{}", volume.name)
}

/// The marker for a change that the running service takes only with a restart.
fn restart_marker(volume: &Volume) -> String {
    format!("restart-{}", volume.name)
}

fn guard_path(unit: &str) -> String {
    kinds::drop_in(unit, "volume")
}

/// Whether the units of a service were tied to a directory on a node before this plan.
pub(super) fn has_guard(planner: &Planner<'_>, volume: &Volume, node_index: usize, path: &str) -> bool {
    let Some(node) = planner.inventory.node(node_index) else { return false };
    let mut guards = volume.service.all_units().filter_map(|unit| node.report.text(&guard_path(unit)));
    guards.any(|text| text.contains(&assertion(path)))
}

/// All files but the password. A service of plain units has none.
fn wanted(planner: &Planner<'_>, volume: &Volume) -> Vec<ServiceFile> {
    let service = &volume.service;
    let mut files = service.ready().map_or_default(Kind::installation_files);
    if let Some((kind, site)) = service.ready().zip(volume.site(planner.cluster_os())) {
        files.extend(kind.files(&site));
    }
    if service.kind.is_some() || !service.data.is_empty() {
        // The server of a kind starts before the directories of the units are mounted.
        let of_kind = format!("[Unit]\n{}", assertion(&volume.mount));
        let of_units = service.data.iter().fold(of_kind.clone(), |text, path| text + &assertion(path));
        let guard = |unit: &str, text: &String| ServiceFile { path: guard_path(unit), text: text.clone() };
        files.extend(service.ready().map(|kind| guard(kind.unit(), &of_kind)));
        files.extend(service.units.iter().map(|unit| guard(unit, &of_units)));
    }
    files
}

/// Returns whether a file changes.
fn ensure(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, files: &[ServiceFile]) -> bool {
    let steps = planner.plan().steps.len();
    for ServiceFile { path, text } in files {
        planner.ensure_file(node_index, path, &(header(&volume.name) + text));
    }
    planner.plan().steps.len() > steps
}

/// Writes the files that must be there before the packages. `is_new`: whether the node has nothing of the service. Then no
/// reboot can start it on a local directory either.
pub(super) fn before_installation(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, is_new: bool) {
    let files = match volume.service.ready() {
        _ if is_new && !super::data::is_in_use(planner, volume) => wanted(planner, volume),
        Some(kind) => kind.installation_files(),
        None => Vec::new(),
    };
    ensure(planner, volume, node_index, &files);
}

/// Writes the files on each node with a copy. `is_new`: whether the ready service has never run.
pub(super) fn write(planner: &mut Planner<'_>, volume: &Volume, is_new: bool) {
    let files = wanted(planner, volume);
    let has_changes = volume.nodes.iter().any(|index| files.iter().any(|file| differs(planner, volume, *index, file)));
    if !is_new {
        announce_restart(planner, volume, &files);
    }
    if volume.service.kind.is_some() && (is_new || has_changes || !with_old_password(planner, volume).is_empty()) {
        planner.mark_due(volume.nodes[0], &reload_marker(volume));
        planner.barrier();
        announce_clients(planner, volume);
    }
    for index in planner.spec.node_indexes() {
        let own = if volume.nodes.contains(&index) { files.as_slice() } else { &[] };
        let is_written = ensure(planner, volume, index, own);
        for link in displaced_links(planner, volume, index).to_vec() {
            let description = format!("remove the link {link}: only the service address answers");
            planner.step(MachineId::Node(index), description, kinds::job(None, &["remove-link", &link]), 1);
        }
        // An interrupted run may have written the files, and no more.
        let is_unfinished = !own.is_empty() && planner.is_due(volume.nodes[0], &reload_marker(volume));
        if remove_others(planner, &volume.name, index, own) || is_written || is_unfinished {
            let job = Job::run("systemctl", &["daemon-reload"]);
            planner.step(MachineId::Node(index), format!("let systemd read the units of {}", volume.name), job, 2);
        }
    }
    write_password(planner, volume);
}

fn differs(planner: &Planner<'_>, volume: &Volume, node_index: usize, file: &ServiceFile) -> bool {
    let text = planner.machines[node_index].text(&file.path);
    text.and_then(|text| text.strip_prefix(&header(&volume.name))) != Some(&file.text)
}

fn displaced_links<'p>(planner: &'p Planner<'_>, volume: &Volume, node_index: usize) -> &'p [String] {
    let kind = volume.service.ready().filter(|_| volume.nodes.contains(&node_index));
    kind.map_or_default(|kind| kind.displaced_links(&planner.machines[node_index]))
}

/// Marks and names the restart of a running server that a reload would leave as it is.
fn announce_restart(planner: &mut Planner<'_>, volume: &Volume, files: &[ServiceFile]) {
    let (Some(kind), Some(active)) = (volume.service.ready(), super::data::mounted_on(planner, volume)) else { return };
    let mut read_at_start = files.iter().filter(|file| kind.start_file() == Some(&file.path));
    if read_at_start.any(|file| differs(planner, volume, active, file))
        || !displaced_links(planner, volume, active).is_empty()
    {
        planner.mark_due(volume.nodes[0], &restart_marker(volume));
        planner.barrier();
    }
    if planner.spec.node_indexes().any(|index| planner.is_due(index, &restart_marker(volume))) {
        let what = format!("{} down for some seconds: the server of {} restarts", volume.name, kind.title());
        planner.check(Level::Downtime, None, what, "");
    }
}

/// Removes the files of a service that it does not need any more. Returns whether there are any.
pub(in crate::plan) fn remove_others(
    planner: &mut Planner<'_>,
    volume: &str,
    node_index: usize,
    needed: &[ServiceFile],
) -> bool {
    let (header, files) = (header(volume), &planner.machines[node_index].files);
    let own = files.iter().filter(|(_, file)| file.text.as_ref().is_some_and(|text| text.starts_with(&header)));
    let others: Vec<String> =
        own.map(|(path, _)| path.clone()).filter(|path| needed.iter().all(|file| file.path != *path)).collect();
    let steps = planner.plan().steps.len();
    planner.remove(node_index, &others.iter().map(String::as_str).collect::<Vec<_>>());
    planner.plan().steps.len() > steps
}

/// A service without a password admits a public network only if the file names it: strangers can have addresses in it.
pub(super) fn check_clients(planner: &mut Planner<'_>, volume: &Volume) {
    let service = &volume.service;
    let Some(kind) = service.ready().filter(|kind| !kind.has_password() && !service.has_named_clients) else { return };
    if service.clients.iter().all(|network| is_private(*network)) {
        return;
    }
    let level = super::units::level_of_flaw(planner, kind.unit());
    let what = format!("{} on {} is open to the public network {}", kind.title(), volume.name, service.client_list());
    planner.check(level, None, what, "name its clients with `clients` under [[service]]");
}

fn announce_clients(planner: &mut Planner<'_>, volume: &Volume) {
    let service = &volume.service;
    let Some(kind) = service.ready().filter(|kind| kind.restricts_clients()) else { return };
    let is_open = service.clients.iter().any(|network| network.prefix_len() == 0);
    let what = format!("{} on {} admits the clients in {}", kind.title(), volume.name, service.client_list());
    let level = if is_open { Level::Warning } else { Level::Note };
    planner.check(level, None, what, "for other networks, set `clients` under [[service]]");
}

/// The nodes that have no password, or another one than the cluster file names.
fn with_old_password(planner: &Planner<'_>, volume: &Volume) -> Vec<usize> {
    let named = volume.service.password.as_ref().and_then(|secret| planner.facts.secrets.get(secret));
    let is_old = |index: &usize| {
        let file = planner.machines[*index].files.get(PASSWORD_FILE);
        file.is_none_or(|file| named.is_some_and(|sum| *sum != file.sum))
    };
    planner
        .spec
        .node_indexes()
        .filter(|_| volume.service.ready().is_some_and(Kind::has_password))
        .filter(is_old)
        .collect()
}

fn write_password(planner: &mut Planner<'_>, volume: &Volume) {
    match &volume.service.password {
        _ if !volume.service.ready().is_some_and(Kind::has_password) => {}
        Some(secret) if planner.facts.secrets.contains_key(secret) => {
            for index in with_old_password(planner, volume) {
                let job =
                    Job::Write { path: PASSWORD_FILE.to_owned(), mode: 0o600, content: Input::Secret(secret.clone()) };
                planner.step(MachineId::Node(index), format!("write {PASSWORD_FILE}"), job, 1);
            }
        }
        secret => {
            let new = secret.clone().map_or_else(|| planner.facts.fresh.service_password(), Input::Secret);
            planner.share(PASSWORD_FILE, 0o600, &new);
        }
    }
}

/// Puts changed files into force on the node with the service. `None`: it does not run, so that has to wait.
pub(super) fn reload(planner: &mut Planner<'_>, volume: &Volume, node_index: Option<usize>) {
    let Some(node_index) = node_index else { return };
    for (marker, verb, description) in [
        (restart_marker(volume), "restart", "restart the server of"),
        (reload_marker(volume), "reload", "apply the settings of"),
    ] {
        let marked: Vec<usize> = planner.spec.node_indexes().filter(|index| planner.is_due(*index, &marker)).collect();
        if marked.is_empty() {
            continue;
        }
        planner.barrier();
        if let Some(kind) = volume.service.ready() {
            let job = kinds::job(Some(kind), &[verb, &volume.mount]);
            planner.step(MachineId::Node(node_index), format!("{description} {}", kind.title()), job, 3);
            planner.barrier();
        }
        for index in marked {
            planner.clear_marker(index, &marker);
        }
    }
}
