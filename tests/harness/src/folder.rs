//! A temporary folder that is used like a path.

use core::ops::Deref;
use std::ffi::OsStr;
use std::path::Path;

/// A new, empty folder that is removed with this value.
#[derive(Debug)]
pub struct TempFolder(tempfile::TempDir);

impl TempFolder {
    /// Creates the folder. Its name begins with `hatui-NAME-`.
    pub fn new(name: &str) -> Self {
        Self(tempfile::TempDir::with_prefix(format!("hatui-{name}-")).unwrap())
    }
}

impl Deref for TempFolder {
    type Target = Path;

    fn deref(&self) -> &Path {
        self.0.path()
    }
}

impl AsRef<Path> for TempFolder {
    fn as_ref(&self) -> &Path {
        self
    }
}

impl AsRef<OsStr> for TempFolder {
    fn as_ref(&self) -> &OsStr {
        self.as_os_str()
    }
}
