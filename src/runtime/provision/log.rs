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
    /// `None`: the cluster is simulated.
    file: Option<File>,
    path: PathBuf,
    clock: Clock,
}

impl Log {
    /// Opens the log of a cluster in the state directory, and locks it.
    pub(crate) fn of(cluster: &str, folder: &Path, clock: Clock) -> Result<Self, UserError> {
        let log = Self::unlocked(cluster, folder, clock)?;
        log.lock()?;
        Ok(log)
    }

    pub(super) fn unlocked(cluster: &str, folder: &Path, clock: Clock) -> Result<Self, UserError> {
        let path = folder.join(format!("{cluster}.log"));
        Ok(Self { file: Some(private_file(&path)?), path, clock })
    }

    /// A log that is not saved.
    pub(super) fn nowhere(clock: Clock) -> Self {
        Self { file: None, path: PathBuf::from("none in the demo"), clock }
    }

    /// Fails if another hatui on this host changes or tests the same cluster.
    pub(crate) fn lock(&self) -> Result<(), UserError> {
        let Some(file) = &self.file else { return Ok(()) };
        file.try_lock().map_err(|_| {
            let (what, log) = ("another hatui is changing this cluster", self.path.display());
            UserError::outside(what, String::new(), format!("wait for its end; its log: {log}"))
        })
    }

    pub(super) fn unlock(&self) {
        if let Some(file) = &self.file {
            let _ = file.unlock();
        }
    }

    /// The path of the log.
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Writes each line of a text with the time.
    pub(crate) fn write(&self, text: &str) {
        let Some(mut file) = self.file.as_ref() else { return };
        let now = rfc3339(self.clock.now());
        let lines: Vec<String> = text.lines().map(|line| format!("{now} {}\n", Text::new(line))).collect();
        // The steps go on if the disk is full.
        let _ = file.write_all(Outgoing::of(&lines.concat()).as_bytes());
    }
}

impl Drop for Log {
    /// Closing the file is not enough: a child process of another thread shares it between fork and exec.
    fn drop(&mut self) {
        self.unlock();
    }
}

#[cfg(test)]
mod tests {
    use hatui_test_harness::TempFolder;

    use super::*;

    #[test]
    fn second_open_of_log_fails() {
        let folder = TempFolder::new("log");
        let first = Log::of("shop", &folder, Clock::start()).unwrap();
        assert!(Log::of("shop", &folder, Clock::start()).is_err());
        drop(first);
    }
}
