//! Who hatui is on a libvirt host: root, or a member of the group `libvirt`.
//!
//! A member cannot open the files of a pool, so libvirt copies and deletes them. hatui's own files are in the home directory.

use super::checks::label;
use crate::plan::files::marker_path;
use crate::plan::{Level, Planner};
use crate::wire::Argv;
use crate::{Host, Input, Job};

impl Host {
    /// The user as whom hatui works, and as whom the nodes log in for fencing.
    pub(in crate::plan) fn user(&self) -> &str {
        self.user.as_ref().map_or("root", |user| &user.name)
    }

    /// The path of a file that root would have in `/etc`.
    pub(super) fn own_file(&self, path: &str) -> String {
        match &self.user {
            Some(user) => path.replacen("/etc", &format!("{}/.config", user.home), 1),
            None => path.to_owned(),
        }
    }

    /// The file that records an unfinished change of a volume.
    pub(super) fn marker(&self, volume: &str) -> String {
        self.own_file(&marker_path(volume))
    }

    /// The program that answers `fence_virsh`.
    pub(super) fn fence_program(&self) -> String {
        match &self.user {
            Some(user) => format!("{}/.local/bin/hatui-fence", user.home),
            None => "/usr/local/sbin/hatui-fence".to_owned(),
        }
    }

    /// A change of the files of a pool: by a script of root, or by the verb of that name in `volumes.sh`.
    pub(super) fn pool_job(&self, script: &str, arguments: &[&str]) -> Job {
        if self.machine.is_root {
            Job::run("sh", &[&["-c", script], arguments].concat())
        } else {
            through_libvirt(arguments)
        }
    }
}

/// A verb of `volumes.sh`.
pub(super) fn through_libvirt(arguments: &[&str]) -> Job {
    let argv = Argv::new("bash").arg("-s").args(arguments.iter().copied());
    Job::Run(argv, Input::Text(include_str!("volumes.sh").to_owned()))
}

/// Refuses any other user. polkit may let one use libvirt at the desk, but not when a node logs in to fence.
pub(super) fn check(planner: &mut Planner<'_>, host_index: usize, host: &Host) {
    let user = host.user.as_ref();
    if host.machine.is_root || user.is_some_and(|user| user.is_in_group) {
        return;
    }
    let join = Argv::new("usermod").args(["-aG", "libvirt", user.map_or("USER", |user| &user.name)]);
    let what = "hatui is neither root nor in the group libvirt on the libvirt host";
    planner.check(Level::Refused, label(planner.spec, host_index), what, format!("{join}  # then log in again"));
}
