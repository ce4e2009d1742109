//! The folder in which hatui was started. On a node it can be on a service's volume, whose stop kills each program that uses it.
#![expect(clippy::disallowed_methods, reason = "this reads and changes the working directory")]

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

/// The most ancestors of this process that are read.
const MOST_ANCESTORS: usize = 32;

static LEFT: OnceLock<PathBuf> = OnceLock::new();

/// On a node, leaves a folder that is not on the root file system. Call it before any program is started.
pub(crate) fn leave_volume() {
    let Ok(folder) = std::env::current_dir() else { return };
    if !Path::new("/var/lib/pacemaker").exists() {
        return;
    }
    let mounts = std::fs::read("/proc/self/mounts").unwrap_or_default();
    let mounts = String::from_utf8_lossy(&mounts);
    let mut points = mounts.lines().filter_map(|line| line.split(' ').nth(1));
    if points.any(|point| point != "/" && folder.starts_with(point.replace(r"\040", " ")))
        && std::env::set_current_dir("/").is_ok()
    {
        let _ = LEFT.set(folder);
    }
}

/// A path that the user has given, in a form that this process can open.
pub(crate) fn resolve(path: impl AsRef<Path>) -> PathBuf {
    LEFT.get().map_or_else(|| path.as_ref().to_owned(), |folder| folder.join(&path))
}

/// What hatui cannot let go of: its program, its open files, and the folders of the shells that have started it.
pub(crate) fn held_paths() -> Vec<PathBuf> {
    let open_files = std::fs::read_dir("/proc/self/fd").into_iter().flatten().flatten();
    let mut links: Vec<PathBuf> = open_files.map(|entry| entry.path()).collect();
    links.push("/proc/self/exe".into());
    let parent = |process: &String| {
        let status = std::fs::read_to_string(format!("/proc/{process}/status")).ok()?;
        Some(status.lines().find_map(|line| line.strip_prefix("PPid:"))?.trim().to_owned())
    };
    for process in core::iter::successors(Some("self".to_owned()), parent).take(MOST_ANCESTORS) {
        links.push(format!("/proc/{process}/cwd").into());
    }
    links.iter().filter_map(|link| link.read_link().ok()).chain(super::state_folder()).collect()
}
