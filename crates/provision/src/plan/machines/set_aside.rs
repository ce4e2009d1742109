//! The data disk of a replaced node keeps its data under another name, until the new disk has all of it.
//!
//! After `cluster survive` the new disk may never get all of it. That is recorded in the name, which outlasts the record in the CIB.

use super::{Guest, layers, login};
use crate::plan::{Level, Planner, survival};
use crate::wire::sha256_hex;
use crate::{Job, MachineId, pool};

/// Renames a file of a pool. libvirt has no command for that.
const RENAME: &str = r#"test ! -e "$2" && mv -- "$1" "$2" && virsh -c qemu:///system pool-refresh "$3""#;

impl Guest<'_> {
    /// Gives the disk of a volume another name. A marker file on the host records that it is hatui's.
    pub(super) fn set_aside(&self, planner: &mut Planner<'_>, volume: &str) {
        // Each machine of a node has another host key.
        let tag = sha256_hex(self.host_key);
        let is_kept = survival::keeps_old_disks(planner);
        let prefix = if is_kept { pool::kept_prefix } else { pool::set_aside_prefix };
        let file = format!("{}{tag:.8}.qcow2", prefix(self.name, volume));
        let marker = self.host.marker(&file);
        let text = if is_kept {
            self.report_kept(planner, &file, volume);
            "This disk may have writes that no other one has. hatui provision apply keeps it.\n"
        } else {
            "hatui provision apply deletes this disk after the resync.\n"
        };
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

    fn report_kept(&self, planner: &mut Planner<'_>, file: &str, volume: &str) {
        let what = format!("its old disk is kept as {file}: it may have writes to {volume} that the cluster lacks");
        let fix = format!("{}; when it is deleted: rm {}", self.deletion_hint(file), self.host.marker(file));
        planner.check(Level::Warning, Some(self.name), what, fix);
    }

    /// The disks of a volume that were set aside.
    pub(super) fn disks_aside(&self, volume: &str) -> Vec<String> {
        let prefixes = [pool::set_aside_prefix(self.name, volume), pool::kept_prefix(self.name, volume)];
        let files = self.host.machine.files.keys().filter_map(|path| path.strip_prefix(&self.host.marker("")));
        files
            .filter(|file| prefixes.iter().any(|prefix| file.starts_with(prefix)) && !file.contains('/'))
            .map(str::to_owned)
            .collect()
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

/// Deletes the old disks of a copy that is complete, or will be after the steps `synced`, and names those that are kept.
pub(in crate::plan) fn delete_set_aside(planner: &mut Planner<'_>, node_index: usize, volume: &str, synced: &[usize]) {
    let Some(guest) = Guest::of(planner.spec, planner.facts, &planner.spec.nodes[node_index]) else { return };
    for file in guest.disks_aside(volume) {
        if file.starts_with(&pool::kept_prefix(guest.name, volume)) || survival::keeps_old_disks(planner) {
            guest.report_kept(planner, &file, volume);
        } else {
            guest.delete_aside(planner, &file, synced);
        }
    }
}
