//! Files with one JSON object on each line. Each line has the version of its format, since several releases may share a file.

use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Read as _, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::format::{self, Format, NewerFormat};
use crate::secrets::{Exception, Outgoing};
use crate::transport::private_file;

/// The longest line that is read, in bytes. A change can contain a whole configuration.
const LONGEST: u64 = 16 * 1024 * 1024;

/// The size from which a file is rotated, in bytes. One older file is kept.
pub(super) const FULL: u64 = 5 * 1024 * 1024;

/// A file of the state directory.
#[derive(Debug, Clone, Copy)]
pub(super) struct LineFile {
    pub(super) name: &'static str,
    pub(super) format: Format,
    /// Whether it is a log. A log is rotated; any other file is synced after each line.
    is_log: bool,
    /// Why its lines stay whole; `None`: they pass the gate.
    exception: Option<Exception>,
}

pub(super) const JOURNAL: LineFile =
    LineFile { name: "journal.jsonl", format: format::JOURNAL, is_log: false, exception: Some(Exception::Undo) };
pub(super) const TIMES: LineFile =
    LineFile { name: "times.jsonl", format: format::TIMES, is_log: true, exception: None };
pub(super) const EDITS: LineFile =
    LineFile { name: "edits.jsonl", format: format::EDITS, is_log: true, exception: Some(Exception::Undo) };
pub(super) const AUDIT: LineFile =
    LineFile { name: "audit.jsonl", format: format::AUDIT, is_log: true, exception: None };

#[derive(Serialize)]
struct Versioned<'a, T> {
    version: u64,
    #[serde(flatten)]
    line: &'a T,
}

impl LineFile {
    /// The rotated file, `audit.jsonl.1`, and the present one.
    fn paths(self, directory: &Path) -> [PathBuf; 2] {
        [directory.join(format!("{}.1", self.name)), directory.join(self.name)]
    }

    /// The value of a line; `None`: it is damaged, or from a later release.
    pub(super) fn parse<T: DeserializeOwned>(self, line: &[u8]) -> Option<T> {
        self.format.check_json(line).ok()?;
        serde_json::from_slice(line).ok()
    }

    /// The values of all lines that can be parsed, oldest first.
    pub(super) fn read<T: DeserializeOwned>(self, directory: &Path) -> Vec<T> {
        let paths = self.paths(directory).into_iter().skip(usize::from(!self.is_log));
        paths.flat_map(|path| lines(&path)).filter_map(|line| self.parse(&line)).collect()
    }

    /// The format of the first line that is from a later release.
    pub(super) fn newer_format(self, directory: &Path) -> Option<NewerFormat> {
        self.paths(directory).iter().find_map(|path| self.newer_format_in(path))
    }

    fn newer_format_in(self, path: &Path) -> Option<NewerFormat> {
        lines(path).find_map(|line| self.format.check_json(&line).err())
    }

    /// Adds a line. The caller holds the lock of the directory.
    pub(super) fn append(self, directory: &Path, line: &impl Serialize) -> io::Result<()> {
        let [older, path] = self.paths(directory);
        let is_full = self.is_log && path.metadata().is_ok_and(|file| file.len() >= FULL);
        // The rotation replaces the older file. Lines of a later release are left to that release.
        if is_full && self.newer_format_in(&older).is_none() {
            std::fs::rename(&path, older)?;
        }
        let mut file = private_file(&path)?;
        let mut text = serde_json::to_string(&Versioned { version: self.format.version, line })?;
        text.push('\n');
        if is_cut_off(&path)? {
            text.insert(0, '\n');
        }
        let text = match self.exception {
            Some(exception) => Outgoing::whole(text, exception),
            None => Outgoing::from(text),
        };
        file.write_all(text.as_bytes())?;
        if self.is_log { Ok(()) } else { file.sync_all() }
    }
}

/// Whether the last line is incomplete, after a crash or on a full disk.
fn is_cut_off(path: &Path) -> io::Result<bool> {
    let mut file = File::open(path)?;
    if file.seek(SeekFrom::End(0))? == 0 {
        return Ok(false);
    }
    file.seek(SeekFrom::End(-1))?;
    let mut last = [0];
    file.read_exact(&mut last)?;
    Ok(last != *b"\n")
}

/// The lines of a file, if it can be opened. A line that is too long comes in pieces.
fn lines(path: &Path) -> impl Iterator<Item = Vec<u8>> + use<> {
    let mut reader = File::open(path).ok().map(BufReader::new);
    core::iter::from_fn(move || {
        let mut line = Vec::new();
        let length = reader.as_mut()?.take(LONGEST).read_until(b'\n', &mut line).ok()?;
        (length > 0).then_some(line)
    })
}
