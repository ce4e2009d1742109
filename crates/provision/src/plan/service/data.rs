//! Puts the data of a service on its volume, once: a copy of what a node has, or new data.
//!
//! The volume is mounted a phase earlier, so that these steps are planned from what it really has. The original of a copy is
//! never deleted, and is renamed if a mount would hide it.

use core::time::Duration;
use std::path::Path;

use super::source::{self, copy_marker, is_from_package, new_packages_marker, packages_marker_prefix};
use super::{cib_part_name, files, users};
use crate::facts::{Directory, PathContent};
use crate::kinds::{self, DataDirectory, Kind};
use crate::model::tools::cib::CibXml;
use crate::plan::files::marker_path;
use crate::plan::{Level, Planner, cib};
use crate::spec::Volume;
use crate::wire::Argv;
use crate::{Job, MachineId};

/// How many KiB are copied and verified in a second, for the estimate.
const COPY_RATE: u64 = 20 * 1024;

/// The directories of a service that Pacemaker does not use yet.
pub(super) fn pending(planner: &Planner<'_>, volume: &Volume) -> Vec<DataDirectory> {
    let mut directories = volume.data_directories(planner.cluster_os());
    if directories.is_empty() {
        return directories;
    }
    // A member of the group is missing from the CIB for a moment when another one is inserted before it.
    let recorded = cib::recorded_ids(planner, &cib_part_name(&volume.name));
    directories.retain(|data| planner.cib().find(&data.id).is_none() && !recorded.contains(&data.id));
    directories
}

/// Whether the service has used a directory on the volume already.
pub(super) fn is_in_use(planner: &Planner<'_>, volume: &Volume) -> bool {
    pending(planner, volume).len() < volume.data_directories(planner.cluster_os()).len()
}

/// The node on which a volume is mounted.
pub(super) fn mounted_on(planner: &Planner<'_>, volume: &Volume) -> Option<usize> {
    planner.active_node(&volume.name).filter(|index| {
        let content = planner.machines[*index].paths.get(&volume.mount);
        matches!(content, Some(PathContent::Mounted | PathContent::Unwritable))
    })
}

pub(super) fn local<'p>(planner: &'p Planner<'_>, node_index: usize, data: &DataDirectory) -> Option<&'p Directory> {
    planner.machines[node_index].directories.get(data.local.as_ref()?)
}

/// `None`: the volume is not mounted yet.
pub(super) fn on_volume<'p>(planner: &'p Planner<'_>, volume: &Volume, data: &DataDirectory) -> Option<&'p Directory> {
    planner.machines[mounted_on(planner, volume)?].directories.get(&data.on_volume)
}

fn has_local_data(planner: &Planner<'_>, node_index: usize, data: &DataDirectory) -> bool {
    local(planner, node_index, data).is_some_and(|found| found.has_data() && !(data.is_bound && found.is_mounted))
}

/// Records which directories of a node are empty before its packages are installed. Returns whether it has nothing of the service.
pub(super) fn before_installation(planner: &mut Planner<'_>, volume: &Volume, node_index: usize) -> bool {
    let directories = volume.data_directories(planner.cluster_os());
    let is_installed = |unit: &str| planner.machines[node_index].units.contains_key(unit);
    let is_empty = |data: &&DataDirectory| !has_local_data(planner, node_index, data);
    let is_new = directories.iter().all(|data| is_empty(&data)) && !volume.service.all_units().any(is_installed);
    let has_units = volume.service.units.iter().any(|unit| is_installed(unit));
    let empty: Vec<_> = directories.iter().filter(|data| data.is_bound && !has_units).filter(is_empty).collect();
    for data in empty {
        planner.mark_due(node_index, &new_packages_marker(data));
    }
    is_new
}

/// How the directories that are not in use yet get their data.
pub(super) struct DataPlan {
    pending: Vec<DataDirectory>,
    /// The node whose own data is copied.
    source: Option<usize>,
    /// The node on which the volume is mounted meanwhile.
    pub(super) node: usize,
}

impl DataPlan {
    /// Makes the choices, and reports them.
    pub(super) fn of(planner: &mut Planner<'_>, volume: &Volume) -> Self {
        let pending = pending(planner, volume);
        check_on_volume(planner, volume, &pending);
        let source = source::choose(planner, volume, &pending);
        let mounted = mounted_on(planner, volume);
        let gives_first_data = |index: &usize| {
            pending.iter().any(|data| {
                let is_filled = on_volume(planner, volume, data).is_some_and(Directory::has_data);
                !is_filled && is_from_package(planner, *index, data) && has_local_data(planner, *index, data)
            })
        };
        let with_first_data = mounted.into_iter().chain(volume.nodes.iter().copied()).find(gives_first_data);
        let node = source.or(with_first_data).or(mounted).unwrap_or(volume.nodes[0]);
        Self { pending, source, node }
    }

    pub(super) fn is_due(&self) -> bool {
        !self.pending.is_empty()
    }

    /// Whether the directory of the kind is still to be filled.
    pub(super) fn is_kind_new(&self) -> bool {
        self.pending.iter().any(|data| !data.is_bound)
    }

    /// The steps between the stop of the old service and the start of the new one.
    pub(super) fn steps(&self, planner: &mut Planner<'_>, volume: &Volume) {
        users::align(planner, volume, self.source);
        if self.is_due() {
            planner.barrier();
            self.fill(planner, volume);
        }
        for &index in &volume.nodes {
            self.set_aside(planner, volume, index);
        }
    }

    fn fill(&self, planner: &mut Planner<'_>, volume: &Volume) {
        let (spec, place) = (planner.spec, MachineId::Node(self.node));
        let others: Vec<usize> = volume.nodes.iter().copied().filter(|index| *index != self.node).collect();
        let moves = mounted_on(planner, volume).map_or(self.source.is_some(), |index| index != self.node);
        if is_banned(planner, volume, self.node) {
            delete_ban(planner, volume, self.node);
        }
        if moves {
            let group = volume.group_id();
            let bans: Vec<_> = others
                .iter()
                .map(|index| cib::ban(&ban_id(planner, volume, *index), &group, &spec.nodes[*index].name))
                .collect();
            self.move_volume(planner, volume, bans);
        }
        if self.source.is_some() {
            planner.mark_due(self.node, &copy_marker(volume));
        }
        for data in &self.pending {
            let kind = volume.service.ready().filter(|_| !data.is_bound);
            let (target, path) = (&data.on_volume, data.local.as_deref().unwrap_or_default());
            let is_filled = on_volume(planner, volume, data).is_some_and(Directory::has_data);
            let is_first_data = !is_filled && is_from_package(planner, self.node, data);
            if has_local_data(planner, self.node, data) && (self.source.is_some() || is_first_data) {
                let size = local(planner, self.node, data).and_then(|found| found.size).unwrap_or_default();
                let seconds = planner.compute_time(self.node, 2 + size / COPY_RATE);
                let job = kinds::job(kind, &["copy", &volume.mount, target, path]);
                planner.step(place, format!("copy {path} to {target}, and verify it"), job, seconds);
            } else if !is_filled {
                let job = kinds::job(kind, &["create", &volume.mount, target, path]);
                planner.step(
                    place,
                    format!("create the first data in {target}"),
                    job,
                    planner.compute_time(self.node, 3),
                );
            }
        }
        planner.barrier();
        for index in others {
            if moves || is_banned(planner, volume, index) {
                delete_ban(planner, volume, index);
            }
        }
    }

    /// The nodes cannot reach each other's files, so the volume goes to the data.
    fn move_volume(&self, planner: &mut Planner<'_>, volume: &Volume, bans: Vec<CibXml>) {
        let (name, node) = (&volume.name, &planner.spec.nodes[self.node].name);
        let group = planner.cib().find(&volume.group_id());
        if planner.active_node(name).is_some() && group.is_some_and(|group| group.all("primitive").len() > 1) {
            planner.check(
                Level::Downtime,
                None,
                format!("{name} down for about 30 s: it moves to {node} for the copy"),
                "",
            );
        }
        super::restart::require_managed(planner);
        let job = cib::modify(CibXml::new("constraints").children(bans).into_text());
        planner.step(planner.leader_place(), format!("move {name} to {node}"), job, 1);
        cib::wait(planner, &format!("{name} has moved"), 20);
        planner.barrier();
        let is_mounted = Argv::new("mountpoint").args(["-q", &volume.mount]);
        let job = Job::Await(Duration::from_mins(5), is_mounted);
        planner.step(MachineId::Node(self.node), format!("wait until {} is mounted", volume.mount), job, 1);
    }

    /// Renames the local data that a mount would hide. On a node that has run the service, only a package upgrade writes there.
    fn set_aside(&self, planner: &mut Planner<'_>, volume: &Volume, node_index: usize) {
        for data in volume.data_directories(planner.cluster_os()).iter().filter(|data| data.is_bound) {
            let path = data.local.as_deref().unwrap_or_default();
            let is_pending = self.pending.iter().any(|pending| pending.id == data.id);
            let is_from_package = is_from_package(planner, node_index, data);
            let is_new = is_pending || is_from_package || !files::has_guard(planner, volume, node_index, path);
            if !is_new || !has_local_data(planner, node_index, data) {
                continue;
            }
            if Some(node_index) != self.source {
                let what = format!("{path} becomes {path}.before-hatui, so that the volume does not hide it");
                planner.check(Level::Note, Some(&planner.spec.nodes[node_index].name), what, "");
            }
            let job = kinds::job(None, &["set-aside", path]);
            planner.step(MachineId::Node(node_index), format!("keep {path} as {path}.before-hatui"), job, 1);
        }
    }
}

/// Checks what the mounted volume has in the directories of a service.
fn check_on_volume(planner: &mut Planner<'_>, volume: &Volume, pending: &[DataDirectory]) {
    let Some(node_index) = mounted_on(planner, volume) else { return };
    let node = Some(planner.spec.nodes[node_index].name.as_str());
    for data in volume.data_directories(planner.cluster_os()) {
        let (path, is_pending) = (&data.on_volume, pending.iter().any(|pending| pending.id == data.id));
        let Some(found) = on_volume(planner, volume, &data).cloned() else {
            planner.check(Level::Unread, node, format!("{path} cannot be read: it may have data"), "try again");
            continue;
        };
        // The mount point itself can be behind a link.
        let mount = planner.machines[node_index].directories.get(&volume.mount);
        if !Path::new(&found.real_path).starts_with(mount.map_or(&volume.mount, |mount| &mount.real_path)) {
            let what = format!("{path} is a link to {}: that data is not on the volume", found.real_path);
            let level = if is_pending { Level::Refused } else { Level::Critical };
            planner.check(level, node, what, format!("stop the service, and put its data in place of the link {path}"));
        } else if is_pending && found.content == PathContent::File {
            planner.refuse(node_index, format!("{path} is a file"), format!("mv {path} {path}.old"));
        } else if is_pending && found.has_data() {
            check_owner(planner, volume, node_index, &data, &found);
        }
    }
}

/// Data from another cluster has the ids of that one.
fn check_owner(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, data: &DataDirectory, found: &Directory) {
    let machine = &planner.machines[node_index];
    let user = if data.is_bound {
        data.local.as_ref().and_then(|path| users::owner(machine, path))
    } else {
        volume.service.ready().and_then(Kind::user).and_then(|user| users::account(machine, user.name))
    };
    if let Some(user) = user.filter(|user| found.owner != Some(user.uid)) {
        let (path, fix) = (&data.on_volume, format!("chown -R {}:{} {}", user.uid, user.gid, data.on_volume));
        planner.refuse(node_index, format!("the data in {path} does not belong to the user {}", user.name), fix);
    }
}

/// The id of the constraint that keeps a volume off a node during a copy.
fn ban_id(planner: &Planner<'_>, volume: &Volume, node_index: usize) -> String {
    format!("{}.copy-not-on-{}", volume.name, planner.spec.nodes[node_index].name)
}

fn is_banned(planner: &Planner<'_>, volume: &Volume, node_index: usize) -> bool {
    planner.cib().find(&ban_id(planner, volume, node_index)).is_some()
}

fn delete_ban(planner: &mut Planner<'_>, volume: &Volume, node_index: usize) {
    let id = ban_id(planner, volume, node_index);
    planner.step(planner.leader_place(), format!("delete {id} from the CIB"), cib::delete("rsc_location", &id), 1);
}

/// Removes the markers once Pacemaker uses the directories, and what is left of a copy that was given up.
pub(super) fn finish(planner: &mut Planner<'_>, volume: &Volume) {
    let of_packages = marker_path(&packages_marker_prefix(volume));
    for &index in &volume.nodes {
        if is_banned(planner, volume, index) && pending(planner, volume).is_empty() {
            delete_ban(planner, volume, index);
        }
        let is_marker = |path: &&String| path.starts_with(&of_packages) || **path == marker_path(&copy_marker(volume));
        let markers: Vec<String> = planner.machines[index].files.keys().filter(is_marker).cloned().collect();
        if !markers.is_empty() {
            planner.barrier();
            planner.remove(index, &markers.iter().map(String::as_str).collect::<Vec<_>>());
        }
    }
}
