//! The files in tar and zip archives.

use core::cell::Cell;
use std::io::{self, BufReader, Read, Seek};

use rawzip::{CompressionMethod, RECOMMENDED_BUFFER_SIZE, ZipArchive};

use super::meter::{CountedReader, over_limit};
use super::zstd::ZstdReader;
use super::{FileWalker, file_time};
use crate::history::{FileOrigin, Unusable};
use crate::wire::Stamp;

/// The most bytes in the headers of one entry. `tar` reads a long name into memory, whatever its size.
const LONGEST_HEADER: u64 = 64 << 10;

fn member(archive: &FileOrigin, path: &[u8], modified: Option<Stamp>) -> FileOrigin {
    let path = format!("{}/{:.1024}", archive.path, String::from_utf8_lossy(path).replace('\\', "/"));
    FileOrigin { path, modified, is_named: false }
}

/// Old programs store no zone: then it is off by some hours.
fn zip_time(time: &rawzip::time::ZipDateTimeKind) -> Option<Stamp> {
    let [month, day, hour, minute, second] =
        [time.month(), time.day(), time.hour(), time.minute(), time.second()].map(u8::cast_signed);
    let civil = jiff::civil::DateTime::new(time.year().cast_signed(), month, day, hour, minute, second, 0).ok()?;
    file_time(jiff::tz::Offset::UTC.to_timestamp(civil).ok()?.as_second())
}

impl FileWalker<'_, '_> {
    pub(super) fn read_tar(&mut self, content: &mut dyn Read, origin: &FileOrigin) -> io::Result<()> {
        let left = Cell::new(LONGEST_HEADER);
        let mut archive = tar::Archive::new(CountedReader {
            inner: &mut *content,
            count: |bytes| {
                let rest = left.get().checked_sub(bytes);
                rest.map(|rest| left.set(rest)).ok_or_else(|| over_limit("the header of an entry is too large"))
            },
        });
        for entry in archive.entries()? {
            self.count_entry()?;
            let mut entry = entry?;
            let stored = entry.size().min(entry.header().entry_size()?);
            let kind = entry.header().entry_type();
            self.meter.check(if kind.is_file() { entry.size() } else { stored })?;
            left.set(stored.saturating_add(LONGEST_HEADER));
            let origin = member(origin, &entry.path_bytes(), entry.header().mtime().ok().and_then(file_time));
            if kind.is_file() {
                let result = self.read_layer(&mut entry, &origin);
                self.continue_after(&origin, result)?;
            } else if !kind.is_dir() {
                self.records.pass_over(&origin, Unusable::Link);
            }
        }
        // The checksum of the compression is at the end.
        io::copy(&mut content.take(1 << 20), &mut io::sink()).map(drop)
    }

    pub(super) fn read_zip(&mut self, content: impl Read + Seek, origin: &FileOrigin) -> io::Result<()> {
        let mut buffer = vec![0; RECOMMENDED_BUFFER_SIZE];
        let archive = ZipArchive::from_seekable(content, &mut buffer)
            .map_err(|_| io::Error::other("it is a zip without its end: copy it again, or repair it with `zip -FF`"))?;
        let mut entries = archive.entries(&mut buffer);
        while let Some(header) = entries.next_entry().map_err(io::Error::other)? {
            self.count_entry()?;
            let origin = member(origin, header.file_path().as_bytes(), zip_time(&header.last_modified()));
            if header.is_dir() {
                continue;
            }
            if header.flags().is_encrypted() {
                self.records.pass_over(&origin, Unusable::Encrypted);
                continue;
            }
            let entry = archive.get_entry(header.wayfinder()).map_err(io::Error::other)?;
            let meter = self.meter;
            let packed = CountedReader { inner: entry.reader(), count: |bytes| meter.count(bytes) };
            let unpacked: Box<dyn Read> = match header.compression_method() {
                CompressionMethod::STORE => Box::new(entry.reader()),
                CompressionMethod::DEFLATE => Box::new(flate2::read::DeflateDecoder::new(packed)),
                CompressionMethod::BZIP2 => Box::new(bzip2::read::BzDecoder::new(packed)),
                CompressionMethod::ZSTD => Box::new(ZstdReader::new(BufReader::new(packed))),
                _ => {
                    self.records.pass_over(&origin, Unusable::OtherArchive);
                    continue;
                }
            };
            let room = meter.check(header.uncompressed_size_hint()).map_err(io::Error::other);
            let result = room.and_then(|()| self.read_counted(&mut entry.verifying_reader(unpacked), &origin));
            self.continue_after(&origin, result)?;
        }
        Ok(())
    }
}
