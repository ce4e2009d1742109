//! The files that the disks of a machine consist of. Snapshots put others on top of hatui's, and other machines can share them.

use super::Guest;
use crate::facts::DiskLayer;
use crate::plan::{Level, Planner};
use crate::{Host, pool};

/// A machine that needs a volume, or may.
#[derive(Clone, Copy)]
pub(super) struct DependentMachine<'h> {
    pub(super) name: &'h str,
    /// Its file whose backing files are unknown; `None`: it is known to need the volume.
    pub(super) unreadable: Option<&'h str>,
}

impl DependentMachine<'_> {
    pub(super) fn relation(self) -> String {
        match self.unreadable {
            Some(path) => format!("{} may use it: only root can read {path}", self.name),
            None => format!("{} uses it", self.name),
        }
    }
}

/// The machines that need a volume of the pool, as a disk or as a backing file.
pub(super) fn users<'h>(host: &'h Host, volume: &str) -> impl Iterator<Item = DependentMachine<'h>> {
    let path = format!("{}/{volume}", host.pool);
    let known = host.layers.iter().filter(move |layer| layer.path == path);
    let possible = host.unreadable_layers.iter();
    known
        .map(|layer| DependentMachine { name: &layer.domain, unreadable: None })
        .chain(possible.map(|layer| DependentMachine { name: &layer.domain, unreadable: Some(&layer.path) }))
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

impl<'a> Guest<'a> {
    /// The path of a volume of the pool.
    pub(super) fn path(&self, volume: &str) -> String {
        format!("{}/{volume}", self.host.pool)
    }

    fn layers(&self) -> impl Iterator<Item = &'a DiskLayer> {
        let (name, is_own) = (self.name, self.domain.is_some());
        self.host.layers.iter().filter(move |layer| is_own && layer.domain == name)
    }

    /// The files of one disk, from the top.
    fn chain(&self, device: &str) -> Vec<&'a DiskLayer> {
        self.layers().filter(|layer| layer.device == device).collect()
    }

    /// The device that has a file of this name, in whichever folder.
    pub(super) fn device_of(&self, volume: &str) -> Option<&'a str> {
        let below = self.layers().find(|layer| file_name(&layer.path) == volume).map(|layer| &layer.device);
        let on_top = self.domain?.disks.iter().find(|(_, own)| *own == volume).map(|(device, _)| device);
        on_top.or(below).map(String::as_str)
    }

    /// The volumes of its system disk and of its data disks.
    fn own_volumes(&self) -> Vec<String> {
        let data = self.spec.volume_names().map(|volume| pool::data(self.name, volume));
        [pool::system(self.name)].into_iter().chain(data).collect()
    }

    /// Whether a snapshot has put another file on top of a volume.
    pub(super) fn has_overlay(&self, volume: &str) -> bool {
        self.device_of(volume)
            .is_some_and(|device| self.chain(device).first().is_some_and(|top| file_name(&top.path) != volume))
    }

    /// Another machine that needs a volume.
    pub(super) fn other_user(&self, volume: &str) -> Option<DependentMachine<'a>> {
        users(self.host, volume).find(|user| self.domain.is_none() || user.name != self.name)
    }

    /// Refuses a machine whose disks are not where the cluster file says. Returns whether they are.
    pub(super) fn check_pool(&self, planner: &mut Planner<'_>) -> bool {
        let system = pool::system(self.name);
        let misplaced = self.own_volumes().into_iter().find_map(|volume| {
            let device = if volume == system { "vda" } else { self.device_of(&volume)? };
            let chain = self.chain(device);
            chain
                .first()
                .filter(|_| chain.iter().all(|layer| layer.path != self.path(&volume)))
                .map(|top| (volume, &top.path))
        });
        let Some((volume, path)) = misplaced else { return true };
        let what = format!("its disk is {path}, not {volume} in the pool {}", self.machines.pool);
        planner.check(Level::Refused, Some(self.name), what, "under [machines], set `pool` to the pool with its disks");
        false
    }

    /// Refuses a change that would break or lose its snapshots. Returns whether it has none.
    pub(super) fn check_snapshots(&self, planner: &mut Planner<'_>, change: &str) -> bool {
        let mut fixes = Vec::new();
        for volume in self.own_volumes().iter().filter(|volume| self.has_overlay(volume)) {
            // Without `--base`, it would write into the image that other machines use.
            let device = self.device_of(volume).unwrap_or_default();
            let merge =
                format!("virsh blockcommit {} {device} --base {} --active --pivot", self.name, self.path(volume));
            fixes.push(
                self.other_user(volume).map_or(merge, |user| format!("give {} its own copy of {volume}", user.name)),
            );
        }
        let only_name = if fixes.is_empty() { "" } else { " --metadata" };
        let snapshots = self.domain.into_iter().flat_map(|domain| &domain.snapshots);
        fixes.extend(snapshots.map(|snapshot| format!("virsh snapshot-delete {} {snapshot}{only_name}", self.name)));
        if !fixes.is_empty() {
            let what = format!("it has snapshots, so hatui does not {change}");
            planner.check(
                Level::Refused,
                Some(self.name),
                what,
                format!("to keep its data and to lose its snapshots: {}", fixes.join("; ")),
            );
        }
        fixes.is_empty()
    }

    /// Reports a system disk that needs the image, as release 0.1.0 made them.
    pub(super) fn check_backing(&self, planner: &mut Planner<'_>) {
        let (chain, system) = (self.chain("vda"), pool::system(self.name));
        let Some(image) = chain.iter().skip_while(|layer| layer.path != self.path(&system)).nth(1) else { return };
        let (level, what) = match (image.exists, &self.machines.installer) {
            (true, Some(_)) => return,
            (true, None) => {
                (Level::Warning, format!("its system disk needs {}: a new download would corrupt it", image.path))
            }
            (false, _) => {
                (Level::Critical, format!("its system disk needs {}, which is gone: it cannot boot again", image.path))
            }
        };
        let first = if self.has_overlay(&system) { "merge its snapshots, then " } else { "" };
        let fix = format!("{first}while it runs: virsh blockpull {} vda --wait", self.name);
        planner.check(level, Some(self.name), what, fix);
    }

    /// How to delete a volume that stays or is in the way; only if no machine needs it.
    pub(super) fn deletion_hint(&self, volume: &str) -> String {
        match self.other_user(volume) {
            Some(user) => format!("the machine {}", user.relation()),
            None => format!("if its data is not needed: virsh vol-delete --pool {} {volume}", self.machines.pool),
        }
    }
}
