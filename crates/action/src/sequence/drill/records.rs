//! Numbered records on a file system of the service. The last one that was on the disk must be found after each failover.

use core::time::Duration;

use crate::model::NodeName;
use crate::observe::root_program;
use crate::wire::{Argv, Stamp};

/// The longest time between two records on a healthy cluster.
const MAX_WRITE_GAP: Duration = Duration::from_secs(5);

/// How long the writer may take to start.
const WRITER_START_TIMEOUT: Duration = Duration::from_secs(15);

/// The program that writes the records: it prints the last number that it finds, then each new one when it is on the disk.
pub fn writer(mount: &str, sudo: bool) -> Argv {
    root_program("hatui-proof", include_str!("write.sh"), sudo).arg(mount)
}

/// The file that [`writer`] writes.
pub fn record_file(mount: &str) -> String {
    format!("{}/.hatui-proof", mount.trim_end_matches('/'))
}

#[derive(Debug, Default)]
pub struct VolumeRecords {
    /// The node of the writer, and when it was started.
    writer: Option<(NodeName, Stamp)>,
    /// The last record that was on the disk, and when.
    last: Option<(u64, Stamp)>,
    /// The longest time between two of them since it was reset.
    pub pause: Duration,
    /// Why the writer ended.
    pub writer_error: String,
}

impl VolumeRecords {
    pub fn has_writer(&self) -> bool {
        self.writer.is_some()
    }

    /// `None`: no writer has reported yet.
    pub fn last_number(&self) -> Option<u64> {
        self.last.map(|(number, _)| number)
    }

    pub fn add(&mut self, number: u64, at: Stamp) {
        if let Some((_, before)) = self.last {
            self.pause = self.pause.max(at.since(before));
        }
        self.last = Some((number, at));
    }

    /// Takes the last record that a new writer has found. `Err`: records are lost.
    pub fn find(&mut self, found: u64, at: Stamp) -> Result<(), String> {
        if let Some(last) = self.last_number().filter(|last| found < *last) {
            return Err(format!("data lost: record {last} was on the disk, but the last one found is {found}"));
        }
        // The time since the end of the last writer is no pause: this one started late.
        self.last = Some((found, at));
        Ok(())
    }

    /// Whether the writer must be started on the node with the service; that then counts as done. `Err`: it is starting.
    pub fn needs_writer(&mut self, active: &NodeName, mount: &str, now: Stamp) -> Result<bool, String> {
        let started = self.writer.as_ref().filter(|(node, _)| node == active).map(|(_, started)| *started);
        match (started, self.last.map(|(_, last)| last)) {
            (Some(started), Some(last)) if last >= started && now.since(last) < MAX_WRITE_GAP => Ok(false),
            (Some(started), _) if now.since(started) < WRITER_START_TIMEOUT => Err(match self.writer_error.as_str() {
                "" => "the first test record".to_owned(),
                why => format!("no test records on {mount}: {why}"),
            }),
            _ => {
                self.writer = Some((active.clone(), now));
                self.writer_error.clear();
                Ok(true)
            }
        }
    }
}
