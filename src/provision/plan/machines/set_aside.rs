//! The data disk of a replaced node keeps its data under another name, until the new disk has all of it.

use sha2::{Digest as _, Sha256};

use super::{Guest, layers, login};
use crate::provision::plan::{Level, Planner};
use crate::provision::{Job, MachineId, pool};

/// Renames a file of a pool. libvirt has no command for that.
const RENAME: &str = r#"test ! -e "$2" && mv -- "$1" "$2" && virsh -c qemu:///system pool-refresh "$3""#;

impl Guest<'_> {
    /// Gives the disk of a volume another name. A marker file on the host records that it is hatui's.
    pub(super) fn set_aside(&self, planner: &mut Planner<'_>, volume: &str) {
        // Each machine of a node has another host key.
        let tag = format!("{:x}", Sha256::digest(self.host_key));
        let file = format!("{}{tag:.8}.qcow2", pool::set_aside_prefix(self.name, volume));
        let (marker, text) = (self.host.marker(&file), "hatui provision apply deletes this disk after the resync.\n");
        planner.step(
            MachineId::Host(self.node.host),
            format!("{}: write {marker}", self.name),
            Job::text(&marker, text),
            1,
        );
        let (from, to) = (self.path(&pool::data(self.name, volume)), self.path(&file));
        let job = self.host.pool_job(RENAME, &["set-aside", &from, &to, &self.machines.pool]);
        self.job(planner, &format!("set the disk for {volume} aside as {file}"), job);
    }

    /// The disks of a volume that were set aside.
    pub(super) fn disks_aside(&self, volume: &str) -> Vec<String> {
        let prefix = pool::set_aside_prefix(self.name, volume);
        let files = self.host.machine.files.keys().filter_map(|path| path.strip_prefix(&self.host.marker("")));
        files.filter(|file| file.starts_with(&prefix) && !file.contains('/')).map(str::to_owned).collect()
    }

    /// Deletes such a disk after some steps, unless a machine uses it.
    pub(super) fn delete_aside(&self, planner: &mut Planner<'_>, file: &str, after: &[usize]) {
        if let Some(user) = layers::users(self.host, file).next() {
            return planner.check(
                Level::Note,
                Some(self.name),
                format!("its old disk {file} stays: {}", user.relation()),
                "",
            );
        }
        let job = if self.host.machine.is_root {
            Job::run("rm", &["-f", "--", &self.path(file)])
        } else {
            login::through_libvirt(&["delete", &self.path(file), &self.machines.pool])
        };
        let first = self.job(planner, &format!("delete its old disk {file}"), job);
        planner.after(first, after);
        self.step(planner, &format!("let libvirt forget {file}"), &["pool-refresh", &self.machines.pool]);
        self.clear_marker(planner, file);
    }
}

/// Deletes the old disks of a copy that is complete, or will be after the steps `synced`.
pub(in crate::provision::plan) fn delete_set_aside(
    planner: &mut Planner<'_>,
    node_index: usize,
    volume: &str,
    synced: &[usize],
) {
    let Some(guest) = Guest::of(planner.spec, planner.facts, &planner.spec.nodes[node_index]) else { return };
    for file in guest.disks_aside(volume) {
        guest.delete_aside(planner, &file, synced);
    }
}
