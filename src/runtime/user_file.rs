//! The files that users write: they are read up to a size, and replaced at once.
#![expect(clippy::disallowed_methods, reason = "this reads and writes files")]

use std::io::{ErrorKind, Read as _, Write as _};
use std::os::unix::fs::{OpenOptionsExt as _, PermissionsExt as _};
use std::path::Path;

use super::start_folder;
use crate::input;
use crate::secrets::Outgoing;

/// The largest cluster file or `clusters.toml`, in bytes.
const MAX_TEXT: u64 = 512 << 10;

/// Why a file cannot be used.
#[derive(Debug)]
pub(crate) struct FileError {
    pub(crate) cause: String,
    pub(crate) fix: &'static str,
    pub(crate) is_missing: bool,
}

/// The content of a file of at most `limit` bytes.
pub(crate) fn read_bytes(path: &Path, limit: u64) -> Result<Vec<u8>, FileError> {
    let mut bytes = Vec::new();
    std::fs::File::open(start_folder::resolve(path))
        .and_then(|file| file.take(limit + 1).read_to_end(&mut bytes))
        .map_err(|error| FileError {
            cause: error.to_string(),
            fix: "check the path and its permissions",
            is_missing: error.kind() == ErrorKind::NotFound,
        })?;
    if bytes.len() as u64 > limit {
        let cause = format!("it is larger than {} KiB", limit >> 10);
        return Err(FileError { cause, fix: "check that this is the right file", is_missing: false });
    }
    Ok(bytes)
}

/// The text of a cluster file or of `clusters.toml`.
pub(crate) fn read_text(path: &Path) -> Result<String, FileError> {
    input::decode(&read_bytes(path, MAX_TEXT)?).map_err(|cause| FileError {
        cause,
        fix: "save it as UTF-8",
        is_missing: false,
    })
}

/// The name under which a file is written before it replaces the old one.
pub(super) fn temporary_name(path: &Path) -> std::path::PathBuf {
    path.with_added_extension(format!("{}.new", std::process::id()))
}

/// Opens a file for writing. A new one is only for its owner, because it can have the parameters of fence devices.
pub(crate) fn private() -> std::fs::OpenOptions {
    let mut options = std::fs::File::options();
    options.write(true).create(true).truncate(true).mode(0o600);
    options
}

/// Replaces the text of a file, or creates a private one. Its permissions and a link to it stay. A crash leaves the old file or the
/// new one.
pub(crate) fn replace(path: &Path, text: &Outgoing) -> std::io::Result<()> {
    let path = start_folder::resolve(path);
    let path = path.canonicalize().unwrap_or(path);
    let new = temporary_name(&path);
    if path.exists() {
        std::fs::copy(&path, &new)?;
    }
    let mut file = private().open(&new)?;
    // Without the sync, the new name can reach the disk before the text, and a crash leaves an empty file.
    file.write_all(text.as_bytes())
        .and_then(|()| file.sync_all())
        .and_then(|()| std::fs::rename(&new, &path))
        .inspect_err(|_| drop(std::fs::remove_file(&new)))
}

/// Replaces a file that other users read at any moment. Others may write to its directory, so no link is followed.
pub(crate) fn publish(path: &Path, text: &Outgoing) -> std::io::Result<()> {
    let path = &start_folder::resolve(path);
    let new = temporary_name(path);
    let _ = std::fs::remove_file(&new);
    let mut file = std::fs::File::create_new(&new)?;
    file.write_all(text.as_bytes())
        .and_then(|()| file.set_permissions(std::fs::Permissions::from_mode(0o644)))
        .and_then(|()| std::fs::rename(&new, path))
        .inspect_err(|_| drop(std::fs::remove_file(&new)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn new_file_is_private_and_an_old_one_keeps_its_permissions() {
        let folder = hatui_test_harness::TempFolder::new("private");
        let path = folder.join("cluster.toml");
        let written_mode = || {
            replace(&path, &Outgoing::of("name = 'shop'")).unwrap();
            std::fs::metadata(&path).unwrap().permissions().mode() & 0o777
        };
        assert_eq!(written_mode(), 0o600);
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o640)).unwrap();
        assert_eq!(written_mode(), 0o640);
    }

    #[test]
    fn endless_file_is_refused() {
        assert_eq!(read_text(Path::new("/dev/zero")).unwrap_err().cause, "it is larger than 512 KiB");
    }
}
