//! What the first bytes of a file tell.

use infer::archive;

use crate::history::Unusable;

/// Enough bytes to recognise each format.
pub(super) const HEAD: u64 = 512;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FileFormat {
    Tar,
    Zip,
    Bzip2,
    Gzip,
    Xz,
    Zstd,
    Text,
    Unusable(Unusable),
}

impl FileFormat {
    pub(super) fn of(head: &[u8]) -> Self {
        match head {
            [] => Self::Unusable(Unusable::Empty),
            _ if archive::is_tar(head) => Self::Tar,
            _ if archive::is_zip(head) => Self::Zip,
            _ if archive::is_bz2(head) => Self::Bzip2,
            _ if archive::is_gz(head) => Self::Gzip,
            _ if archive::is_xz(head) => Self::Xz,
            _ if archive::is_zst(head) => Self::Zstd,
            _ if archive::is_7z(head) || archive::is_rar(head) || archive::is_lz4(head) => {
                Self::Unusable(Unusable::OtherArchive)
            }
            _ if head.starts_with(b"LPKSHHRH") => Self::Unusable(Unusable::BinaryJournal),
            _ if encoding_rs::Encoding::for_bom(head).is_some() => Self::Text,
            // NUL is no sign of a binary file: a power loss leaves it in a log.
            _ if head.iter().filter(|byte| matches!(byte, 1..=6)).count() > 4 => Self::Unusable(Unusable::Other),
            _ => Self::Text,
        }
    }
}
