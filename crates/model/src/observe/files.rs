//! The newest files of a copy of a DRBD resource: the program that reads them from a snapshot, and its output.
//!
//! The snapshot is mounted in a mount namespace. It is the only change on a node that has no preview: the program
//! removes it itself, and `--read-only` refuses it.

use core::cmp::Reverse;
use core::time::Duration;

use hatui_parsers::frame::{Bounds, Item, Nonce, WatchFrames};

use super::sources::{program, tool_path};
use crate::model::{NewFile, Text};
use crate::wire::Argv;

/// The timeout for reading the files on a node.
pub const FILES_LIMIT: Duration = Duration::from_mins(3);

/// The program on the node. It contains only constants.
const PROGRAM: &str = include_str!("files.sh");

/// The most files of a copy.
const MAX_FILES: usize = 10;

/// The command that prints the newest files of logical volumes, each named `GROUP/VOLUME`.
pub fn files_argv(nonce: &str, volumes: &[String]) -> Argv {
    program(tool_path("sh"), "hatui-files", PROGRAM.len(), PROGRAM).arg(nonce).args(volumes.iter().cloned())
}

/// Reads the output of the program: the files, newest first; `None`: it is unreadable.
pub fn read_files(nonce: &str, output: &[u8]) -> Option<Vec<NewFile>> {
    let mut frames = WatchFrames::new(&Nonce::new(nonce).ok()?, Bounds::default());
    frames.push(output);
    let mut files: Option<Vec<NewFile>> = None;
    while let Some(item) = frames.next() {
        let Item::Frame(frame) = item else { continue };
        let files = files.get_or_insert_default();
        for line in String::from_utf8_lossy(frame.payload.as_deref()?).lines().take(MAX_FILES) {
            let (changed, rest) = line.split_once(' ')?;
            let (bytes, path) = rest.split_once(' ')?;
            let changed = changed.parse::<i64>().ok()?.clamp(0, u32::MAX.into()).unsigned_abs();
            files.push(NewFile { changed, bytes: bytes.parse().ok()?, path: Text::new(path) });
        }
        files.sort_by_key(|file| Reverse(file.changed));
        files.truncate(MAX_FILES);
    }
    files
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_sorted_newest_first_and_bad_output_is_rejected() {
        const NONCE: &str = "0123456789abcdef";
        let frame = |lines: &str| format!("@hatui {NONCE} files bytes={}\n{lines}\n", lines.len());
        let paths = |output: &str| {
            let files = read_files(NONCE, output.as_bytes())?;
            Some(files.iter().map(|file| file.path.as_str()).collect::<Vec<_>>().join(","))
        };
        assert_eq!(paths(&(frame("7 1 a b\n-3 0 old") + &frame("9 2 c"))).as_deref(), Some("c,a b,old"));
        assert_eq!(paths(&frame("")).as_deref(), Some(""));
        assert_eq!((paths(""), paths(&frame("x 1 a"))), (None, None));
    }
}
