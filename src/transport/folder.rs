//! The folder for temporary files of running sessions, and the removal of folders from killed ones.

use std::fs::{DirBuilder, File};
use std::hash::{BuildHasher, Hasher, RandomState};
use std::io::{ErrorKind, Result};
use std::os::unix::fs::{DirBuilderExt, MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

/// The lock file of a session. The kernel releases the lock when the process ends.
const LOCK: &str = "lock";

/// The folder for temporary files: `$XDG_RUNTIME_DIR/hatui`, else `/tmp/hatui-UID`. Only the user may access it: it contains
/// the configuration for ssh.
pub(crate) fn runtime_directory(xdg_runtime: Option<&Path>) -> Result<PathBuf> {
    private_directory(xdg_runtime, Path::new("/tmp"), rustix::process::geteuid().as_raw())
}

fn private_directory(xdg_runtime: Option<&Path>, shared: &Path, uid: u32) -> Result<PathBuf> {
    // After `su`, the variable still names the folder of the previous user. On macOS, the path of a socket has at most
    // 103 bytes, of which hatui and ssh add 45.
    let runtime = xdg_runtime.filter(|path| path.as_os_str().len() <= 58 && is_own(path, uid, 0o022));
    let directory = runtime.map_or_else(|| shared.join(format!("hatui-{uid}")), |runtime| runtime.join("hatui"));
    let _ = DirBuilder::new().mode(0o700).create(&directory);
    if is_own(&directory, uid, 0o077) {
        return Ok(directory);
    }
    // Another user has taken this name. A random one is free.
    let directory = shared.join(format!("hatui-{:016x}", RandomState::new().build_hasher().finish()));
    DirBuilder::new().mode(0o700).create(&directory)?;
    Ok(directory)
}

/// Whether it is a folder of this user without the permissions in `refused`.
fn is_own(path: &Path, uid: u32, refused: u32) -> bool {
    let found = std::fs::symlink_metadata(path);
    found.is_ok_and(|found| found.is_dir() && found.uid() == uid && found.mode() & refused == 0)
}

/// Opens a file that only the user may read, to append to it. It is created if missing.
pub(crate) fn private_file(path: &Path) -> Result<File> {
    File::options().create(true).append(true).mode(0o600).open(path)
}

/// An exclusive lock on a file, until this is dropped.
#[derive(Debug)]
struct Lock(File);

impl Lock {
    /// Waits for the lock of `folder`.
    fn acquire(folder: &Path) -> Result<Self> {
        let file = private_file(&folder.join(LOCK))?;
        file.lock()?;
        Ok(Self(file))
    }
}

impl Drop for Lock {
    /// Closing the file is not enough: a child process of another thread shares it between fork and exec.
    fn drop(&mut self) {
        let _ = self.0.unlock();
    }
}

/// The folder of this session, named by its process id. Its lock is held until this is dropped.
#[derive(Debug)]
pub(crate) struct OwnFolder {
    pub(crate) path: PathBuf,
    _lock: Lock,
}

impl OwnFolder {
    /// Creates a folder in `directory`, and removes those of ended sessions there.
    pub(crate) fn create(directory: &Path) -> Result<Self> {
        DirBuilder::new().recursive(true).mode(0o700).create(directory)?;
        // One session at a time: no other may see the new folder before it is locked.
        let _directory_lock = Lock::acquire(directory)?;
        sweep(directory)?;
        let mut number = 1;
        loop {
            let path = directory.join(format!("{}-{number}", std::process::id()));
            match DirBuilder::new().mode(0o700).create(&path) {
                Ok(()) => {
                    let lock = Lock::acquire(&path)?;
                    return Ok(Self { path, _lock: lock });
                }
                Err(error) if error.kind() == ErrorKind::AlreadyExists => number += 1,
                Err(error) => return Err(error),
            }
        }
    }

    /// Whether the session of this folder is running. It counts as ended only if the lock is free or missing: after any other
    /// error, another session would undo what this one is doing.
    pub(crate) fn is_held(path: &Path) -> bool {
        // On NFS, an exclusive lock needs write access.
        match File::options().read(true).write(true).open(path.join(LOCK)) {
            Ok(file) => file.try_lock().map(|()| Lock(file)).is_err(),
            Err(error) => error.kind() != ErrorKind::NotFound,
        }
    }
}

/// Removes the folders of ended sessions.
fn sweep(directory: &Path) -> Result<()> {
    for entry in std::fs::read_dir(directory)?.flatten() {
        let is_folder = entry.file_type().is_ok_and(|kind| kind.is_dir());
        let is_ours = entry.file_name().as_encoded_bytes().first().is_some_and(u8::is_ascii_digit);
        if is_folder && is_ours && !OwnFolder::is_held(&entry.path()) {
            let _ = std::fs::remove_dir_all(entry.path());
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use hatui_test_harness::TempFolder;

    use super::*;

    #[test]
    fn directory_writable_by_others_is_not_used() {
        use std::os::unix::fs::{PermissionsExt as _, symlink};
        let base = TempFolder::new("parents");
        let (runtime, shared) = (base.join("runtime"), base.join("shared"));
        DirBuilder::new().recursive(true).mode(0o700).create(&runtime).unwrap();
        DirBuilder::new().mode(0o700).create(&shared).unwrap();
        let uid = std::fs::metadata(&base).unwrap().uid();
        let own = shared.join(format!("hatui-{uid}"));
        let choose = |uid: u32| private_directory(Some(&runtime), &shared, uid).unwrap();
        assert_eq!(choose(uid), runtime.join("hatui"));
        std::fs::set_permissions(&runtime, std::fs::Permissions::from_mode(0o770)).unwrap();
        assert_eq!(choose(uid), own, "others may write above it");
        assert_eq!(choose(uid), own, "the same the next time");
        // For another user, all these folders have a foreign owner, as after `su`.
        DirBuilder::new().mode(0o700).create(shared.join(format!("hatui-{}", uid + 1))).unwrap();
        let (first, second) = (choose(uid + 1), choose(uid + 1));
        assert!(first != second && first.parent() == Some(&*shared) && is_own(&first, uid, 0o077), "{first:?}");
        assert!(!first.ends_with(format!("hatui-{}", uid + 1)));
        std::fs::remove_dir(&own).unwrap();
        symlink(&runtime, &own).unwrap();
        assert_ne!(choose(uid), own, "a link leads anywhere");
    }

    #[test]
    fn only_folders_of_ended_sessions_are_removed() {
        let directory = TempFolder::new("sweep");
        let alive = OwnFolder::create(&directory).unwrap();
        let second = OwnFolder::create(&directory).unwrap();
        assert_ne!(alive.path, second.path);
        let make = |name: &str, lock: bool| {
            DirBuilder::new().recursive(true).create(directory.join(name).join("1")).unwrap();
            if lock {
                private_file(&directory.join(name).join(LOCK)).unwrap();
            }
        };
        make("4194999-1", false);
        make("4194998-1", true);
        // A process id that another process has now: 1 always exists.
        make("1-1", true);
        make("notes", true);
        std::os::unix::fs::symlink("/proc", directory.join("4194996")).unwrap();
        let third = OwnFolder::create(&directory).unwrap();
        let mut left: Vec<_> = std::fs::read_dir(&directory)
            .unwrap()
            .map(|entry| entry.unwrap().file_name().into_string().unwrap())
            .collect();
        let name = |own: &OwnFolder| own.path.file_name().unwrap().to_str().unwrap().to_owned();
        let mut wanted = vec![name(&alive), name(&second), name(&third)];
        wanted.extend([LOCK, "notes", "4194996"].map(str::to_owned));
        left.sort();
        wanted.sort();
        assert_eq!(left, wanted);
        // Once its lock is released, the next session removes the folder.
        let path = alive.path.clone();
        drop(alive);
        let fourth = OwnFolder::create(&directory).unwrap();
        assert!(fourth.path == path || !path.exists());
    }

    #[test]
    fn lock_is_released_although_a_child_shares_the_file() {
        let directory = TempFolder::new("shared");
        let folder = OwnFolder::create(&directory).unwrap();
        let path = folder.path.clone();
        let OwnFolder { _lock: Lock(file), .. } = &folder;
        let _inherited = file.try_clone().unwrap();
        drop(folder);
        assert!(!OwnFolder::is_held(&path));
    }

    #[test]
    fn session_is_ended_only_if_lock_is_free_or_missing() {
        let directory = TempFolder::new("held");
        let held = OwnFolder::create(&directory).unwrap();
        std::fs::create_dir_all(directory.join("cannot-be-opened").join(LOCK)).unwrap();
        std::fs::create_dir_all(directory.join("free")).unwrap();
        private_file(&directory.join("free").join(LOCK)).unwrap();
        assert!(OwnFolder::is_held(&held.path));
        for (name, alive) in [("cannot-be-opened", true), ("free", false), ("gone", false)] {
            assert_eq!(OwnFolder::is_held(&directory.join(name)), alive, "{name}");
        }
    }
}
