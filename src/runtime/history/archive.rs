//! Reads a CIB, a scheduler input, or a report as an archive or a directory.
//!
//! Archives are untrusted. They are read as a stream: nothing is written, and no link is followed.
#![expect(clippy::disallowed_methods, reason = "the file of --from is read here")]

use core::cell::Cell;
use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Read};
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use hatui_parsers::xml::MAX_DOCUMENT_BYTES;

use crate::error::UserError;
use crate::history::Records;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// Enough to recognise each format.
const HEAD: u64 = 512;

/// The longest line of a log, and the most bytes in the headers of one entry.
const LONGEST_LINE: u64 = 64 << 10;

/// The most memory for xz, in KiB. `xz -9` needs a quarter of it.
const XZ_MEMORY: u32 = 256 << 10;

#[derive(Clone, Copy)]
struct ArchiveLimits {
    unpacked_bytes: u64,
    entries: usize,
    /// Each archive and each compression is one.
    layers: usize,
}

const LIMITS: ArchiveLimits = ArchiveLimits { unpacked_bytes: 8 << 30, entries: 200_000, layers: 8 };

struct ArchiveReader<'a> {
    records: Records,
    limits: ArchiveLimits,
    bytes_left: &'a Cell<u64>,
    entries: usize,
    progress: &'a mut dyn FnMut(usize),
}

/// A file, in an archive or not.
#[derive(Clone, Copy)]
struct ReportFile<'a> {
    path: &'a Path,
    modified: Option<Stamp>,
    layer: usize,
    /// Whether the user has named it: then its directory is no node.
    is_named: bool,
}

/// Fails when a shared number of bytes is used up.
struct Limited<'a, R> {
    inner: R,
    left: &'a Cell<u64>,
    error: &'static str,
}

impl<R: Read> Read for Limited<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(buffer)?;
        self.left.set(self.left.get().saturating_sub(count as u64));
        if self.left.get() == 0 { Err(over_limit(self.error)) } else { Ok(count) }
    }
}

/// An error after which nothing more is read.
fn over_limit(text: impl Into<String>) -> io::Error {
    io::Error::new(io::ErrorKind::QuotaExceeded, text.into())
}

/// `progress` gets the number of CIBs that are read.
pub(crate) fn read(path: &Path, progress: &mut dyn FnMut(usize)) -> Result<Records, UserError> {
    read_within(path, LIMITS, progress)
}

fn read_within(path: &Path, limits: ArchiveLimits, progress: &mut dyn FnMut(usize)) -> Result<Records, UserError> {
    let name = path.display();
    let error = |what, cause, fix| UserError { cause, ..UserError::usage(what, fix) };
    std::fs::metadata(path)
        .map_err(|why| error(format!("cannot read {name}"), why.to_string(), "check the path and its permissions"))?;
    let bytes_left = Cell::new(limits.unpacked_bytes);
    let mut reader =
        ArchiveReader { records: Records::default(), limits, bytes_left: &bytes_left, entries: 0, progress };
    if let Err(why) = reader.read_path(path, true) {
        reader.records.add_gap(&format!("{name} is not read to its end: {why}"));
    }
    if reader.records.cib_count() == 0 {
        let cause = reader.records.gaps().last().map(Text::to_string).unwrap_or_default();
        let fix = "give a CIB, a scheduler input, or the archive of crm_report, pcs cluster report or crm report";
        return Err(error(format!("no CIB in {name}"), cause, fix));
    }
    Ok(reader.records)
}

impl ReportFile<'_> {
    fn name(&self) -> &str {
        self.path.file_name().and_then(|name| name.to_str()).unwrap_or("file")
    }

    fn node(&self) -> Option<NodeName> {
        let folder = self.path.parent()?.iter().rev().find(|name| *name != "pengine")?;
        folder.to_str().filter(|_| !self.is_named).map(NodeName::new)
    }

    fn is_cib(&self) -> bool {
        let is_input = self.name().starts_with("pe-") && self.path.extension().is_none_or(|end| end == "bz2");
        self.is_named || is_input || matches!(self.name(), "cib.xml" | "cib.xml.live")
    }

    fn is_log(&self) -> bool {
        ["log", "messages"].iter().any(|part| self.name().contains(part))
    }

    fn is_wanted(&self) -> bool {
        self.is_cib() || self.is_log() || [".tar", ".tgz", ".tbz", ".txz"].iter().any(|part| self.name().contains(part))
    }
}

impl ArchiveReader<'_> {
    fn count_entry(&mut self) -> io::Result<()> {
        self.entries += 1;
        (self.progress)(self.records.cib_count());
        if self.entries > self.limits.entries {
            return Err(over_limit(format!("more than {} entries", self.limits.entries)));
        }
        self.records.check_room().map_err(over_limit)
    }

    /// A damaged file is named, and the others are read.
    fn continue_after(&mut self, path: &Path, result: io::Result<()>) -> io::Result<()> {
        match result {
            Err(why) if why.kind() != io::ErrorKind::QuotaExceeded => {
                self.records.add_gap(&format!("{:.200} is not read to its end: {why}", path.to_string_lossy()));
                Ok(())
            }
            other => other,
        }
    }

    fn read_path(&mut self, path: &Path, is_named: bool) -> io::Result<()> {
        self.count_entry()?;
        let about = if is_named { std::fs::metadata(path) } else { std::fs::symlink_metadata(path) }?;
        let modified = u32::try_from(about.mtime()).ok().map(|seconds| Stamp::from_secs(seconds.into()));
        let file = ReportFile { path, modified, layer: 0, is_named };
        if about.is_dir() {
            for entry in std::fs::read_dir(path.canonicalize()?)? {
                let path = entry?.path();
                let result = self.read_path(&path, false);
                self.continue_after(&path, result)?;
            }
        } else if is_named || (about.is_file() && file.is_wanted()) {
            self.read_file(&mut BufReader::new(File::open(path)?), file)?;
        }
        Ok(())
    }

    fn read_file(&mut self, content: &mut dyn Read, file: ReportFile<'_>) -> io::Result<()> {
        if file.layer > self.limits.layers {
            return Err(io::Error::other(format!(
                "more than {} layers of archives and compression",
                self.limits.layers
            )));
        }
        let mut head = Vec::new();
        content.take(HEAD).read_to_end(&mut head)?;
        let mut content = head.as_slice().chain(content);
        let inner: Box<dyn Read> = match head.as_slice() {
            _ if head.get(257..262) == Some(b"ustar") => return self.read_tar(&mut content, file.layer + 1),
            [b'B', b'Z', b'h', ..] => Box::new(bzip2::read::MultiBzDecoder::new(content)),
            [0x1f, 0x8b, ..] => Box::new(flate2::read::MultiGzDecoder::new(content)),
            [0xfd, b'7', b'z', b'X', b'Z', ..] => {
                Box::new(lzma_rust2::XzReader::new_mem_limit(content, true, XZ_MEMORY))
            }
            [b'P', b'K', 3, 4, ..] | [0x28, 0xb5, 0x2f, 0xfd, ..] => {
                return Err(io::Error::other("zip or zstd: unpack it first"));
            }
            _ if file.is_cib() => return self.read_cib(&mut content, file),
            _ => return self.read_log(&mut content, file),
        };
        let mut unpacked = Limited { inner, left: self.bytes_left, error: "too large when unpacked" };
        self.read_file(&mut unpacked, ReportFile { layer: file.layer + 1, ..file })?;
        // The checksum is at the end.
        io::copy(&mut unpacked.take(1 << 20), &mut io::sink()).map(drop)
    }

    fn read_tar(&mut self, content: &mut dyn Read, layer: usize) -> io::Result<()> {
        // A long name is read into memory, whatever its size.
        let left = Cell::new(LONGEST_LINE);
        let mut archive =
            tar::Archive::new(Limited { inner: content, left: &left, error: "the header of an entry is too large" });
        for entry in archive.entries()? {
            self.count_entry()?;
            let mut entry = entry?;
            left.set(entry.size().min(entry.header().entry_size()?).saturating_add(LONGEST_LINE));
            let path = entry.path()?.into_owned();
            let modified =
                entry.header().mtime().ok().filter(|seconds| u32::try_from(*seconds).is_ok()).map(Stamp::from_secs);
            let file = ReportFile { path: &path, modified, layer, is_named: false };
            if entry.header().entry_type().is_file() && file.is_wanted() && path.as_os_str().len() < 1024 {
                let result = self.read_file(&mut entry, file);
                self.continue_after(&path, result)?;
            }
        }
        Ok(())
    }

    fn read_cib(&mut self, content: &mut dyn Read, file: ReportFile<'_>) -> io::Result<()> {
        let mut bytes = Vec::new();
        content.take(MAX_DOCUMENT_BYTES as u64 + 1).read_to_end(&mut bytes)?;
        let text = crate::input::decode(&bytes).unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned());
        self.records.add_cib(file.node().as_ref(), file.name(), &text, file.modified);
        Ok(())
    }

    fn read_log(&mut self, content: &mut dyn Read, file: ReportFile<'_>) -> io::Result<()> {
        let Some(node) = file.node() else { return Ok(()) };
        let name = file.name().trim_end_matches(".extract.txt");
        let (mut lines, mut line) = (BufReader::new(content), Vec::new());
        while lines.by_ref().take(LONGEST_LINE).read_until(b'\n', &mut line)? > 0 {
            self.records.check_room().map_err(over_limit)?;
            // A power loss leaves NUL bytes before the next line.
            self.records.add_log_line(&node, name, String::from_utf8_lossy(&line).trim_start_matches('\0'));
            line.clear();
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;

    const CIB: &[u8] = b"<cib epoch='1'><configuration/></cib>";

    fn packed(files: &[(&str, &[u8])]) -> Vec<u8> {
        let mut archive = tar::Builder::new(flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast()));
        for (name, content) in files {
            let mut header = tar::Header::new_gnu();
            header.set_size(content.len() as u64);
            archive.append_data(&mut header, name, *content).unwrap();
        }
        archive.into_inner().unwrap().finish().unwrap()
    }

    #[test]
    fn what_comes_before_a_limit_or_damage_is_read_and_the_rest_is_named() {
        let limits = ArchiveLimits { unpacked_bytes: 200_000, entries: 10, layers: 4 };
        let with = |more: &[(&str, &[u8])]| packed(&[&[("r/a/cib.xml", CIB)], more].concat());
        let nested = (0..3).fold(with(&[]), |inner, _| packed(&[("in.tar.gz", &inner)]));
        let mut cut = with(&[]);
        cut.truncate(cut.len() - 4);
        let path = std::env::temp_dir().join(format!("hatui-archive-{}", std::process::id()));
        for (archive, gap) in [
            (with(&[("r/zeros", &vec![0; 300_000])]), "too large when unpacked"),
            (with(&[("r/empty", &[][..]); 11]), "more than 10 entries"),
            (with(&[("r/in.tar.gz", &nested)]), "more than 4 layers"),
            (with(&[(&"n".repeat(100_000), &[])]), "header of an entry is too large"),
            (with(&[("r/a/pengine/pe-input-1.bz2", b"BZh9 no")]), "pe-input-1.bz2 is not read"),
            (with(&[("r/b/cib.xml", b"<cib><nvpair name='passwd' value='hunter2'")]), "cib.xml of b is damaged"),
            (cut, "is not read to its end"),
        ] {
            File::create(&path).unwrap().write_all(&archive).unwrap();
            let records = read_within(&path, limits, &mut drop).unwrap();
            let gaps = format!("{:?}", records.gaps());
            assert!(records.cib_count() == 1 && gaps.contains(gap) && !gaps.contains("hunter2"), "{gap}: {gaps}");
        }
        std::fs::remove_file(path).unwrap();
    }
}
