//! The files of a libvirt host: volumes in two pools, their backing files, and the data in them.

use super::host::SimHost;
use super::{CommandOutput, SimulatedMachines};

/// The pools of each host, with their folders.
const POOLS: [(&str, &str); 2] = [("default", "/var/lib/libvirt/images"), ("other", "/srv/pool")];

/// The free space in each pool, in bytes. Files are thin, and use none.
pub(super) const FREE_SPACE: u64 = 200 << 30;

#[derive(Debug, Clone)]
pub(super) struct PoolVolume {
    pub(super) size: u64,
    /// Whether its content was uploaded.
    pub(super) is_written: bool,
    /// Whether no machine used it yet.
    pub(super) is_new: bool,
    /// The path of the file that has all blocks which this one lacks.
    pub(super) backing: Option<String>,
}

impl PoolVolume {
    pub(super) fn new(size: u64) -> Self {
        Self { size, is_written: false, is_new: true, backing: None }
    }
}

/// The folder of a pool.
pub(super) fn folder(pool: &str) -> Option<&'static str> {
    POOLS.iter().find(|(name, _)| *name == pool).map(|(_, folder)| *folder)
}

/// The paths that a volume with this name has in the pools.
pub(super) fn paths(name: &str) -> impl Iterator<Item = String> {
    POOLS.iter().map(move |(_, folder)| format!("{folder}/{name}"))
}

/// The path of a volume.
pub(super) fn path(pool: &str, name: &str) -> String {
    format!("{}/{name}", folder(pool).unwrap_or_default())
}

pub(super) fn missing(name: &str) -> CommandOutput {
    CommandOutput::failed(1, format!("error: no storage vol with matching name '{name}'\n"))
}

impl SimHost {
    /// A file and the files below it, as far as the chain can be followed.
    pub(super) fn chain(&self, path: &str) -> Vec<String> {
        core::iter::successors(Some(path.to_owned()), |path| self.volumes.get(path)?.backing.clone()).collect()
    }

    pub(super) fn create(&mut self, path: &str, volume: PoolVolume) -> CommandOutput {
        if self.volumes.contains_key(path) {
            return CommandOutput::failed(1, format!("error: storage volume '{path}' exists already\n"));
        }
        self.volumes.insert(path.to_owned(), volume);
        CommandOutput::ok(format!("Vol {path} created\n"), 1)
    }
}

impl SimulatedMachines {
    /// Deletes a file of a host. The data of each disk that needs it is lost. `false`: there is no such file.
    pub(super) fn delete_volume(&mut self, at: usize, path: &str) -> bool {
        let Some(host) = self.hosts.get_mut(&at) else { return false };
        let chain = host.chain(path);
        if host.volumes.remove(path).is_none() {
            return false;
        }
        let attached = self.machines.iter_mut().flat_map(|machine| &mut machine.disks);
        for disk in attached.chain(&mut self.shelf).filter(|disk| chain.contains(&disk.file)) {
            disk.file.clear();
            disk.data = None;
        }
        true
    }

    /// The script that renames a file, unless the new name exists.
    pub(super) fn rename_volume(&mut self, at: usize, from: &str, to: &str) -> CommandOutput {
        let Some(host) = self.hosts.get_mut(&at) else { return missing(from) };
        let Some(volume) = host.volumes.get(from).cloned() else { return missing(from) };
        let output = host.create(to, volume);
        if output.code == 0 {
            host.volumes.remove(from);
            let attached = self.machines.iter_mut().flat_map(|machine| &mut machine.disks);
            for disk in attached.chain(&mut self.shelf).filter(|disk| disk.file == from) {
                to.clone_into(&mut disk.file);
            }
        }
        output
    }

    /// The script that copies an image with `qemu-img`.
    pub(super) fn copy_image(&mut self, at: usize, image: &str, path: &str, size: &str) -> CommandOutput {
        match self.hosts.get_mut(&at).filter(|host| host.volumes.contains_key(image)) {
            Some(host) => host.create(path, PoolVolume::new(size.parse().unwrap_or_default())),
            None => {
                CommandOutput::failed(1, format!("qemu-img: Could not open '{image}': No such file or directory\n"))
            }
        }
    }
}
