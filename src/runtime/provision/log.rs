//! The log of all steps, in the state directory. It contains no secrets.

use std::fs::File;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use crate::error::UserError;
use crate::model::Text;
use crate::runtime::Clock;
use crate::secrets::Outgoing;
use crate::text::clock::rfc3339;
use crate::transport::private_file;

/// The log of a cluster.
#[derive(Debug)]
pub(crate) struct Log {
    file: File,
    path: PathBuf,
    clock: Clock,
}

impl Log {
    /// Opens the log to add to it. Fails if another hatui on this host changes or tests the same cluster.
    fn open(path: &Path, clock: Clock) -> Result<Self, UserError> {
        let file = private_file(path)?;
        file.try_lock().map_err(|_| {
            let (what, log) = ("another hatui is changing this cluster", path.display());
            UserError::outside(what, String::new(), format!("wait for its end; its log: {log}"))
        })?;
        Ok(Self { file, path: path.to_owned(), clock })
    }

    /// Opens the log of a cluster in the state directory.
    pub(crate) fn of(cluster: &str, folder: &Path, clock: Clock) -> Result<Self, UserError> {
        Self::open(&folder.join(format!("{cluster}.log")), clock)
    }

    /// The path of the log.
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Writes each line of a text with the time.
    pub(crate) fn write(&self, text: &str) {
        let now = rfc3339(self.clock.now());
        let lines: Vec<String> = text.lines().map(|line| format!("{now} {}\n", Text::new(line))).collect();
        // The steps go on if the disk is full.
        let _ = (&self.file).write_all(Outgoing::of(&lines.concat()).as_bytes());
    }
}

impl Drop for Log {
    /// Closing the file is not enough: a child process of another thread shares it between fork and exec.
    fn drop(&mut self) {
        let _ = self.file.unlock();
    }
}

#[cfg(test)]
mod tests {
    use hatui_test_harness::TempFolder;

    use super::*;

    #[test]
    fn second_open_of_log_fails() {
        let folder = TempFolder::new("log");
        let path = folder.join("log");
        let first = Log::open(&path, Clock::start()).unwrap();
        assert!(Log::open(&path, Clock::start()).is_err());
        drop(first);
    }
}
