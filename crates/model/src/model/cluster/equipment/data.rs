//! Whether an application keeps its data on its volume, by what the node with that volume reports.
//!
//! Files that it has open for writing are proof. Its data directory counts unless it is seen at work on a volume, because
//! packages fill the usual directory also where another one is in use.

use std::collections::BTreeMap;
use std::path::Path;

use super::Equipments;
use super::needs::RUNTIME_FOLDERS;
use crate::model::tools::chain::{DataLayout, VolumeUser};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;

/// Further folders for what a service can lose.
const SCRATCH_FOLDERS: [&str; 3] = ["/var/lib/nginx", "/var/lib/php", "/var/lib/sss"];

/// The words in the name of a folder or file that mark it as a log, a cache or a temporary file.
const SCRATCH_WORDS: [&str; 13] =
    ["log", "logs", "cache", "caches", "tmp", "temp", "run", "pid", "lock", "lck", "sock", "out", "err"];

/// The types of file systems that all nodes can share.
const SHARED_TYPES: [&str; 9] = ["nfs", "nfs4", "cifs", "smb3", "ceph", "fuse.glusterfs", "gfs2", "ocfs2", "virtiofs"];

/// Begins the number of each DRBD device.
const DRBD_MAJOR: &str = "147:";

/// What one node reports about the data of applications.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct DataReport {
    /// The device on each of the cluster's mount points that is in use.
    pub(crate) devices: BTreeMap<Text, Text>,
    pub(crate) traces: BTreeMap<ResourceId, Vec<DataTrace>>,
    /// What the user may not read.
    pub(crate) hidden: BTreeMap<ResourceId, Text>,
}

/// A path that an application uses, with the mount that has it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct DataTrace {
    pub(crate) kind: TraceKind,
    pub(crate) path: Text,
    pub(crate) device: Text,
    pub(crate) fstype: Text,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TraceKind {
    /// Its data directory, which is not empty.
    Directory,
    WrittenFile,
    WorkingDirectory,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DataCheck {
    pub local: Vec<LocalData>,
    /// The applications that were not checked in full, each with a sentence.
    pub unchecked: BTreeMap<ResourceId, Text>,
}

/// Data of an application that stays on its node when the volume moves.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LocalData {
    pub user: VolumeUser,
    pub node: NodeName,
    /// A directory that is the application's alone, or else one file.
    pub path: Text,
    pub(crate) is_directory: bool,
    /// The other nodes on which that directory is not empty.
    pub(crate) also_on: Vec<NodeName>,
}

impl DataCheck {
    pub fn of(layout: &DataLayout, all: &Equipments<'_>) -> Self {
        let mut check = Self::default();
        for user in &layout.users {
            let resource = &user.resource;
            let mut reports = all.iter().filter_map(|(node, equipment)| Some((*node, &equipment.ok()?.data)));
            let why = if let Some((node, report)) = reports.find(|(_, one)| one.devices.contains_key(&user.volume)) {
                check.local.extend(local_data(user, node, report, layout, all));
                report.hidden.get(resource).map(|what| format!("no permission to read {what} on {node}"))
            } else {
                all.iter().find_map(|(node, equipment)| Some(format!("{node}: {}", equipment.err()?)))
            };
            let sentence = why.map(|why| format!("where {resource} keeps its data is not checked ({why})"));
            check.unchecked.extend(sentence.map(|sentence| (resource.clone(), sentence.into())));
        }
        check.unchecked.retain(|resource, _| check.local.iter().all(|data| data.user.resource != *resource));
        check
    }

    pub fn is_empty(&self) -> bool {
        self.local.is_empty() && self.unchecked.is_empty()
    }
}

impl LocalData {
    pub const FIX: &str = "first copy the data to the volume: the finding has the steps";

    /// What a move means for it.
    pub fn loss(&self) -> String {
        let Self { user, node, path, .. } = self;
        format!("{} would run without its data: {path} stays on {node}, outside {}", user.resource, user.volume)
    }
}

fn local_data(
    user: &VolumeUser,
    node: &NodeName,
    report: &DataReport,
    layout: &DataLayout,
    all: &Equipments<'_>,
) -> Option<LocalData> {
    let (moving, local): (Vec<_>, Vec<_>) = report.traces_of(user).partition(|trace| report.moves(trace, layout));
    let works_on_volume = moving.iter().any(|trace| trace.kind != TraceKind::Directory && !trace.is_scratch());
    let file = local.iter().find(|trace| trace.kind == TraceKind::WrittenFile && !trace.is_scratch());
    let directory = local.iter().find(|trace| {
        let is_in_use = local.iter().any(|other| other.kind != TraceKind::Directory && other.is_within(&trace.path));
        let has_volume = Path::new(user.volume.as_str()).starts_with(trace.path.as_str());
        let is_left_over = works_on_volume || file.is_some();
        trace.kind == TraceKind::Directory && !has_volume && (is_in_use || !is_left_over)
    });

    let own_folder = match directory {
        Some(directory) => Some(directory.path.clone()),
        None => file?.own_folder(),
    };
    let path = own_folder.clone().or(file.map(|file| file.path.clone()))?;
    let others = all.iter().filter(|(other, equipment)| {
        **other != node && equipment.is_ok_and(|own| own.data.traces_of(user).any(|trace| trace.path == path))
    });
    let also_on = others.map(|(other, _)| (*other).clone()).collect();
    Some(LocalData { user: user.clone(), node: node.clone(), path, is_directory: own_folder.is_some(), also_on })
}

impl DataReport {
    fn traces_of(&self, user: &VolumeUser) -> impl Iterator<Item = &DataTrace> {
        self.traces.get(&user.resource).into_iter().flatten()
    }

    /// Whether the next node of the service has the same files there.
    fn moves(&self, trace: &DataTrace, layout: &DataLayout) -> bool {
        layout.follows_service(&trace.path)
            || trace.device.starts_with(DRBD_MAJOR)
            || SHARED_TYPES.contains(&trace.fstype.as_str())
            || layout.mounts.iter().any(|mount| self.devices.get(mount) == Some(&trace.device))
    }
}

impl DataTrace {
    fn is_within(&self, folder: &str) -> bool {
        Path::new(self.path.as_str()).starts_with(folder)
    }

    fn is_scratch(&self) -> bool {
        let path = self.path.to_ascii_lowercase();
        let (folders, name) = path.rsplit_once('/').unwrap_or_default();
        let mut words = folders.split(['/', '.']).chain(name.split(['.', '_', '-']));
        RUNTIME_FOLDERS.into_iter().chain(SCRATCH_FOLDERS).any(|folder| self.is_within(folder))
            || words.any(|word| SCRATCH_WORDS.contains(&word))
    }

    /// The folder of a file, if it is so deep that other programs will not share it.
    fn own_folder(&self) -> Option<Text> {
        let (folder, _) = self.path.rsplit_once('/')?;
        let is_shared = folder.matches('/').count() < 3 || folder.starts_with("/usr/");
        (!is_shared).then(|| Text::new(folder))
    }
}
