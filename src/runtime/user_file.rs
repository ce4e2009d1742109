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

/// The mode of a file that only its owner can read.
pub(super) const PRIVATE: u32 = 0o600;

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

/// Puts a file with this content and mode in place of `path`, and follows no link there. A crash leaves the old file or the new one.
pub(super) fn write_at_once(path: &Path, content: &[u8], mode: u32) -> std::io::Result<()> {
    let folder = path.parent().unwrap_or(path);
    let mut file = tempfile::Builder::new().prefix(".hatui-").suffix(".new").tempfile_in(folder)?;
    file.write_all(content)?;
    file.as_file().set_permissions(std::fs::Permissions::from_mode(mode))?;
    // Without the sync, the new name can reach the disk before the content, and a crash leaves an empty file.
    file.as_file().sync_all()?;
    file.persist(path)?;
    Ok(())
}

/// Opens a file for writing. A new one is only for its owner, because it can have the parameters of fence devices.
pub(crate) fn private() -> std::fs::OpenOptions {
    let mut options = std::fs::File::options();
    options.write(true).create(true).truncate(true).mode(PRIVATE);
    options
}

/// Replaces the text of a file, or creates a private one. Its permissions and a link to it stay.
pub(crate) fn replace(path: &Path, text: &Outgoing) -> std::io::Result<()> {
    let path = start_folder::resolve(path);
    let path = path.canonicalize().unwrap_or(path);
    let Ok(old) = path.metadata() else { return write_at_once(&path, text.as_bytes(), PRIVATE) };
    if !old.is_file() {
        return Err(std::io::Error::new(ErrorKind::InvalidInput, "it is a directory or a device"));
    }
    // A rename would replace a file that its owner has protected.
    rustix::fs::access(&path, rustix::fs::Access::WRITE_OK)?;
    write_at_once(&path, text.as_bytes(), old.permissions().mode())
}

/// Replaces a file that other users read at any moment. Others may write to its directory, so no link is followed.
pub(crate) fn publish(path: &Path, text: &Outgoing) -> std::io::Result<()> {
    write_at_once(&start_folder::resolve(path), text.as_bytes(), 0o644)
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
    fn protected_file_and_socket_are_not_replaced() {
        let folder = hatui_test_harness::TempFolder::new("protected");
        let (socket, file) = (folder.join("socket"), folder.join("cluster.toml"));
        drop(std::os::unix::net::UnixListener::bind(&socket).unwrap());
        assert!(replace(&socket, &Outgoing::of("new")).is_err());
        std::fs::write(&file, "old").unwrap();
        std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o444)).unwrap();
        assert_eq!(replace(&file, &Outgoing::of("new")).is_ok(), rustix::process::geteuid().is_root());
    }

    #[test]
    fn endless_file_is_refused() {
        assert_eq!(read_text(Path::new("/dev/zero")).unwrap_err().cause, "it is larger than 512 KiB");
    }
}
