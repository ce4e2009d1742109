//! A temporary folder that is used like a path, and the scripts that tests put there.

use core::ops::Deref;
use std::ffi::OsStr;
use std::path::Path;
use std::process::Command;

/// A new, empty folder that is removed with this value.
#[derive(Debug)]
pub struct TempFolder(tempfile::TempDir);

impl TempFolder {
    /// Creates the folder. Its name begins with `hatui-NAME-`.
    pub fn new(name: &str) -> Self {
        Self::within(std::env::temp_dir(), name)
    }

    /// The same in another folder than the usual one.
    pub fn within(parent: impl AsRef<Path>, name: &str) -> Self {
        Self(tempfile::TempDir::with_prefix_in(format!("hatui-{name}-"), parent).unwrap())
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

/// Writes a script that can run at once. Another process writes it: a file that this one has open is inherited by what the other
/// tests start meanwhile, and Linux refuses to run a file that is open for writing.
pub fn write_executable(path: impl AsRef<Path>, script: impl AsRef<str>) {
    let mut shell = Command::new("sh");
    // A link to a real tool may be there, and the write would follow it.
    shell
        .args(["-c", "rm -f \"$1\" && printf %s \"$0\" >\"$1\" && chmod 755 \"$1\"", script.as_ref()])
        .arg(path.as_ref());
    assert!(shell.status().unwrap().success(), "cannot write {}", path.as_ref().display());
}
