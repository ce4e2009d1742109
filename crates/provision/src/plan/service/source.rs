//! Which data a service begins with: that of a node, or that of the volume. Where several have some, the operator chooses.

use super::data::{is_in_use, local, mounted_on, on_volume};
use crate::facts::{Directory, PathContent};
use crate::kinds::DataDirectory;
use crate::model::units::{joined, size};
use crate::plan::{Level, Planner};
use crate::spec::{DataSource, Volume};

/// The marker on a node on which a directory was empty before hatui installed the packages of its service.
pub(super) fn new_packages_marker(data: &DataDirectory) -> String {
    format!("packages-{}", data.id)
}

/// How the names of these markers begin.
pub(super) fn packages_marker_prefix(volume: &Volume) -> String {
    format!("packages-{}", volume.bind_id_prefix())
}

/// The marker on the node whose data is being copied. What the volume has in those directories is then that copy.
pub(super) fn copy_marker(volume: &Volume) -> String {
    format!("copy-{}", volume.name)
}

/// Whether a node has only what a new package has put into a directory, such as an empty database.
pub(super) fn is_from_package(planner: &Planner<'_>, node_index: usize, data: &DataDirectory) -> bool {
    data.is_bound && planner.is_due(node_index, &new_packages_marker(data))
}

/// What a node has of its own in a directory.
fn own_data<'p>(planner: &'p Planner<'_>, node_index: usize, data: &DataDirectory) -> Option<&'p Directory> {
    local(planner, node_index, data).filter(|found| found.has_data() && !is_from_package(planner, node_index, data))
}

/// `/var/lib/mysql (120 MiB, last written 2026-01-05T14:00Z)`.
fn describe(path: &str, found: &Directory) -> String {
    let written = found.changed.iter().map(|time| format!("last written {time}"));
    let facts: Vec<String> = found.size.map(size).into_iter().chain(written).collect();
    if facts.is_empty() { path.to_owned() } else { format!("{path} ({})", facts.join(", ")) }
}

/// The data that a node has of its own, as text; `None`: it has none.
fn holdings(planner: &Planner<'_>, node_index: usize, pending: &[DataDirectory]) -> Option<String> {
    let described = |data: &DataDirectory| Some(describe(data.local.as_ref()?, own_data(planner, node_index, data)?));
    Some(joined(pending.iter().filter_map(described), ", ")).filter(|text| !text.is_empty())
}

/// The node whose data is copied; `None`: there is none, or the plan is refused.
pub(super) fn choose(planner: &mut Planner<'_>, volume: &Volume, pending: &[DataDirectory]) -> Option<usize> {
    let spec = planner.spec;
    for &index in &volume.nodes {
        for data in pending {
            check_directory(planner, index, data);
        }
    }
    let holders: Vec<(usize, String)> =
        volume.nodes.iter().filter_map(|&index| Some((index, holdings(planner, index, pending)?))).collect();
    let filled: Vec<&DataDirectory> =
        pending.iter().filter(|data| on_volume(planner, volume, data).is_some_and(Directory::has_data)).collect();
    let begun = volume.nodes.iter().copied().find(|index| planner.is_due(*index, &copy_marker(volume)));

    let source = match (volume.service.data_from.or(begun.map(DataSource::Node)), holders.as_slice()) {
        (Some(DataSource::Node(index)), _) if begun == Some(index) => Some(index),
        (Some(DataSource::Volume), _) | (_, []) => None,
        (Some(DataSource::Node(index)), _) if holders.iter().any(|(holder, _)| *holder == index) => {
            if let Some(data) = filled.iter().find(|data| own_data(planner, index, data).is_some()) {
                let path = &data.on_volume;
                let what = format!(
                    "the volume has data in {path}, which the copy from {} would replace",
                    spec.nodes[index].name
                );
                let fix = format!("to use it: data-from = \"volume\"; else, where it is mounted: mv {path} {path}.old");
                planner.check(Level::Refused, None, what, fix);
            }
            Some(index)
        }
        (None, [(index, _)]) if filled.is_empty() => Some(*index),
        _ => {
            ask_for_choice(planner, volume, &holders, &filled);
            return None;
        }
    };
    if begun.is_none() || begun != source {
        check_passed_over(planner, volume, source, pending);
    }
    for (index, held) in holders.iter().filter(|(index, _)| Some(*index) != source) {
        let what = format!("its data stays on this node, and the service will not have it: {held}");
        planner.check(Level::Warning, Some(&spec.nodes[*index].name), what, "");
    }
    source.inspect(|index| check_copy(planner, volume, *index, pending))
}

/// Refuses a choice that is probably left from earlier: it would begin empty, or pass over the data of the running service.
fn check_passed_over(planner: &mut Planner<'_>, volume: &Volume, source: Option<usize>, pending: &[DataDirectory]) {
    let Some(mounted) = mounted_on(planner, volume) else { return };
    let running = Some(mounted).filter(|index| is_in_use(planner, volume) && source != Some(*index));
    for data in pending {
        let has_data = |index: &usize| own_data(planner, *index, data).is_some();
        let is_filled = on_volume(planner, volume, data).is_some_and(Directory::has_data);
        let passed_over = match source.filter(has_data) {
            _ if is_filled => None,
            Some(_) => running.filter(has_data),
            None => volume.nodes.iter().copied().find(has_data),
        };
        if let Some((index, path)) = passed_over.zip(data.local.as_ref()) {
            let fix = format!(
                "data-from = \"{}\"; or, if nobody needs it: mv {path} {path}.old",
                planner.spec.nodes[index].name
            );
            planner.refuse(index, format!("`data-from` would start the service without the data in {path}"), fix);
        }
    }
}

fn ask_for_choice(planner: &mut Planner<'_>, volume: &Volume, holders: &[(usize, String)], filled: &[&DataDirectory]) {
    let name = |index: &usize| planner.spec.nodes[*index].name.as_str();
    let places = holders.iter().map(|(index, held)| format!("{} has {held}", name(index)));
    let places = joined(places.chain(filled.iter().map(|data| format!("the volume has {}", data.on_volume))), "; ");
    let choices = holders.iter().map(|(index, _)| name(index)).chain((!filled.is_empty()).then_some("volume"));
    let choices = joined(choices.map(|choice| format!("data-from = \"{choice}\"")), " or ");
    let what = format!("the service on {} can begin with only one set of data: {places}", volume.name);
    planner.check(Level::Refused, None, what, format!("under [[service]]: {choices}; the other data is kept"));
}

/// Refuses a local directory that is unknown, or that no mount may cover.
fn check_directory(planner: &mut Planner<'_>, node_index: usize, data: &DataDirectory) {
    let Some(path) = data.local.as_ref().filter(|_| planner.inventory.node(node_index).is_some()) else { return };
    let Some(found) = local(planner, node_index, data) else {
        let (node, what) = (&planner.spec.nodes[node_index].name, format!("{path} cannot be read: it may have data"));
        return planner.check(Level::Unread, Some(node), what, "try again");
    };
    let what = match found {
        Directory { content: PathContent::File, .. } => "is a file".to_owned(),
        _ if !data.is_bound => return,
        Directory { is_mounted: true, .. } => "has a file system mounted".to_owned(),
        Directory { real_path, .. } if real_path != path => format!("is a link to {real_path}"),
        _ => return,
    };
    planner.refuse(node_index, format!("{path} {what}"), "make it a plain directory, or name another one in `data`");
}

/// Announces the copy, and refuses one that cannot be complete.
fn check_copy(planner: &mut Planner<'_>, volume: &Volume, source: usize, pending: &[DataDirectory]) {
    let node = Some(planner.spec.nodes[source].name.as_str());
    let mut needed = 0;
    for data in pending {
        let (Some(path), Some(found)) = (&data.local, own_data(planner, source, data).cloned()) else {
            continue;
        };
        if let Some(link) = &found.outside_link {
            let what =
                format!("{link} is a link to a directory outside the copy of {path}, which the other nodes would lack");
            planner.refuse(source, what, format!("have that directory in {path}, and make the link relative"));
        }
        if !on_volume(planner, volume, data).is_some_and(Directory::has_data) {
            needed += found.size.unwrap_or_default();
        }
        let kept = if data.is_bound { format!("as {path}.before-hatui") } else { "where it is".to_owned() };
        let what = format!("{} is copied to {}; the original is kept {kept}", describe(path, &found), data.on_volume);
        planner.check(Level::Warning, node, what, "");
    }
    // An unfinished copy takes room already.
    let free = match pending.first().and_then(|data| on_volume(planner, volume, data)) {
        _ if planner.is_due(source, &copy_marker(volume)) => None,
        Some(found) => found.free,
        None => volume.size.filter(|_| planner.spec.machines.is_some()).map(|bytes| bytes / 1024),
    };
    if let Some(free) = free.filter(|free| *free < needed) {
        let what = format!("its data needs {}, but {} has {} free", size(needed), volume.name, size(free));
        planner.refuse(source, what, "enlarge the volume first");
    }
    let machine = &planner.machines[source];
    let is_away = machine.standby.contains(&machine.name) || machine.replica(&volume.name).is_inconsistent();
    if is_away && mounted_on(planner, volume) != Some(source) {
        let what =
            format!("{} must be mounted here for the copy, but the node is in standby or not UpToDate", volume.name);
        planner.refuse(source, what, "end the standby, or wait for the resync: hatui status");
    }
}
