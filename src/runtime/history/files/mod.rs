//! Reads whatever `--from` names: folders, archives and single files, each recognised by its content.
//!
//! Archives are untrusted. They are read as a stream: nothing is written, and no link is followed.
#![expect(clippy::disallowed_methods, reason = "the files of --from are read here")]

mod archives;
mod format;
mod journal;
mod meter;
#[cfg(test)]
mod tests;
mod text;
mod xml;
mod zstd;

use std::fs::File;
use std::io::{self, BufReader, Cursor, Read};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use self::format::{FileFormat, HEAD};
use self::meter::{ByteMeter, CountedReader, over_limit};
use crate::error::UserError;
use crate::history::{FileOrigin, Records, UnreadContent, Unusable};
use crate::wire::Stamp;

/// Each open layer of xz, zstd or zip can need 128 MiB.
const MOST_LARGE_LAYERS: usize = 2;

/// The most memory for xz, in KiB. `xz -9` needs half of it.
const XZ_MEMORY: u32 = 128 << 10;

/// The largest zip that is read into memory as a whole.
const MOST_BUFFERED: u64 = 64 << 20;

#[derive(Clone, Copy)]
struct ArchiveLimits {
    unpacked_bytes: u64,
    entries: usize,
    /// Each archive and each compression is one.
    layers: usize,
}

const LIMITS: ArchiveLimits = ArchiveLimits { unpacked_bytes: 8 << 30, entries: 1_000_000, layers: 8 };

struct FileWalker<'a, 'p> {
    records: Records,
    limits: ArchiveLimits,
    meter: &'a ByteMeter<'p>,
    entries: usize,
    layer: usize,
    large_layers: usize,
    /// Whether the error that is being returned has ended an archive or a folder.
    has_lost_files: bool,
}

pub(crate) fn is_stdin(path: &Path) -> bool {
    path == Path::new("-") || path == Path::new("/dev/stdin")
}

/// What the user calls a path of `--from`.
pub(crate) fn label(path: &Path) -> String {
    if is_stdin(path) { "standard input".to_owned() } else { path.display().to_string() }
}

/// `progress` gets the number of MiB that are read.
pub(crate) fn read(paths: &[PathBuf], now: Stamp, progress: &mut dyn FnMut(u64)) -> Result<Records, UserError> {
    read_within(paths, LIMITS, now, progress)
}

fn read_within(
    paths: &[PathBuf],
    limits: ArchiveLimits,
    now: Stamp,
    progress: &mut dyn FnMut(u64),
) -> Result<Records, UserError> {
    for path in paths.iter().filter(|path| !is_stdin(path)) {
        rustix::fs::access(path, rustix::fs::Access::READ_OK).map_err(|why| UserError {
            cause: why.to_string(),
            ..UserError::usage(format!("cannot read {}", path.display()), "check the path and its permissions")
        })?;
    }
    let meter = ByteMeter::new(limits.unpacked_bytes, progress);
    let records = Records::of_files(now);
    let mut walker =
        FileWalker { records, limits, meter: &meter, entries: 0, layer: 0, large_layers: 0, has_lost_files: false };
    for path in paths {
        let mut origin = FileOrigin { path: label(path), modified: None, is_named: true };
        let result = if is_stdin(path) {
            walker.read_counted(&mut io::stdin().lock(), &origin)
        } else {
            walker.read_path(path, &mut origin)
        };
        if let Err(why) = result {
            walker.add_failure(&origin, &why);
        }
    }
    walker.records.finish_files();
    Ok(walker.records)
}

fn file_time(seconds: impl TryInto<u32>) -> Option<Stamp> {
    seconds.try_into().ok().map(|seconds| Stamp::from_secs(seconds.into()))
}

fn buffered_zip(content: &mut dyn Read) -> io::Result<Cursor<Vec<u8>>> {
    let mut bytes = Vec::new();
    if content.take(MOST_BUFFERED + 1).read_to_end(&mut bytes)? as u64 > MOST_BUFFERED {
        let mebibytes = MOST_BUFFERED >> 20;
        return Err(io::Error::other(format!("more than {mebibytes} MiB: give this zip as a file of its own")));
    }
    Ok(Cursor::new(bytes))
}

fn read_head(content: &mut dyn Read) -> io::Result<Vec<u8>> {
    let mut head = Vec::new();
    content.take(HEAD).read_to_end(&mut head)?;
    Ok(head)
}

impl FileWalker<'_, '_> {
    fn count_entry(&mut self) -> io::Result<()> {
        self.entries += 1;
        if self.entries > self.limits.entries {
            return Err(over_limit(format!("more than {} entries", self.limits.entries)));
        }
        self.records.check_room().map_err(over_limit)
    }

    /// A file that cannot be read is named, and the others are read.
    fn continue_after(&mut self, origin: &FileOrigin, result: io::Result<()>) -> io::Result<()> {
        match result {
            Err(why) if why.kind() != io::ErrorKind::QuotaExceeded => {
                self.add_failure(origin, &why);
                Ok(())
            }
            other => other,
        }
    }

    fn add_failure(&mut self, origin: &FileOrigin, why: &io::Error) {
        let has_lost_files = core::mem::take(&mut self.has_lost_files);
        let content = if has_lost_files { UnreadContent::Files } else { UnreadContent::Unknown };
        self.records.add_unread_file(
            origin,
            content,
            &format!("{} is not read to its end: {why}", origin.short_path()),
        );
    }

    /// Passes on the result of an archive or a folder. After an error, the files in its rest are unknown.
    fn end_files(&mut self, result: io::Result<()>) -> io::Result<()> {
        self.has_lost_files = result.is_err();
        result
    }

    /// Adds the time of the file to its origin.
    fn read_path(&mut self, path: &Path, origin: &mut FileOrigin) -> io::Result<()> {
        self.count_entry()?;
        let about = if origin.is_named { std::fs::metadata(path) } else { std::fs::symlink_metadata(path) }?;
        // A folder keeps its time if a file in it is overwritten, so that time tells nothing.
        if about.is_dir() {
            let result = self.read_folder(path);
            return self.end_files(result);
        }
        origin.modified = file_time(about.mtime());
        let origin = &*origin;
        if !origin.is_named && !about.is_file() {
            self.records.pass_over(origin, Unusable::Link);
            return Ok(());
        }
        let mut file = File::open(path)?;
        let head = read_head(&mut file)?;
        match FileFormat::of(&head) {
            FileFormat::Zip if about.is_file() => {
                let result = self.read_zip(file, origin);
                return self.end_files(result);
            }
            FileFormat::Unusable(_) => {}
            // Nothing is used up yet, so the other files are still read.
            _ => self.meter.check(about.len()).map_err(io::Error::other)?,
        }
        self.read_counted(&mut head.as_slice().chain(BufReader::new(file)), origin)
    }

    fn read_folder(&mut self, folder: &Path) -> io::Result<()> {
        let entries = std::fs::read_dir(folder.canonicalize()?)?.take(self.limits.entries);
        let mut paths = entries.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
        paths.sort();
        for path in paths {
            let mut origin = FileOrigin { path: path.display().to_string(), modified: None, is_named: false };
            let result = self.read_path(&path, &mut origin);
            self.continue_after(&origin, result)?;
        }
        Ok(())
    }

    fn read_counted(&mut self, inner: &mut dyn Read, origin: &FileOrigin) -> io::Result<()> {
        let meter = self.meter;
        self.read_layer(&mut CountedReader { inner, count: |bytes| meter.count(bytes) }, origin)
    }

    fn read_layer(&mut self, content: &mut dyn Read, origin: &FileOrigin) -> io::Result<()> {
        if self.layer > self.limits.layers {
            return Err(io::Error::other(format!(
                "more than {} layers of archives and compression",
                self.limits.layers
            )));
        }
        let large_layers = self.large_layers;
        self.layer += 1;
        let result = self.read_content(content, origin);
        self.layer -= 1;
        self.large_layers = large_layers;
        result
    }

    fn read_content(&mut self, content: &mut dyn Read, origin: &FileOrigin) -> io::Result<()> {
        let head = read_head(content)?;
        let mut content = head.as_slice().chain(content);
        let format = FileFormat::of(&head);
        self.large_layers += usize::from(matches!(format, FileFormat::Xz | FileFormat::Zstd | FileFormat::Zip));
        if self.large_layers > MOST_LARGE_LAYERS {
            return Err(io::Error::other("too many layers of xz, zstd and zip: unpack the outer one"));
        }
        let mut unpacked: Box<dyn Read> = match format {
            FileFormat::Bzip2 => Box::new(bzip2::read::MultiBzDecoder::new(content)),
            FileFormat::Gzip => Box::new(flate2::read::MultiGzDecoder::new(content)),
            FileFormat::Xz => Box::new(lzma_rust2::XzReader::new_mem_limit(content, true, XZ_MEMORY)),
            FileFormat::Zstd => Box::new(zstd::ZstdReader::new(BufReader::new(content))),
            FileFormat::Tar => {
                let result = self.read_tar(&mut content, origin);
                return self.end_files(result);
            }
            // The list of its files is at its end.
            FileFormat::Zip => {
                let result = buffered_zip(&mut content).and_then(|zip| self.read_zip(zip, origin));
                return self.end_files(result);
            }
            FileFormat::Text => return text::read(&mut content, origin, &mut self.records),
            FileFormat::Unusable(kind) => {
                self.records.pass_over(origin, kind);
                return Ok(());
            }
        };
        self.read_counted(&mut unpacked, origin)
    }
}
