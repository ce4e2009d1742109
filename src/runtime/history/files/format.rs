//! What the first bytes of a file tell.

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
    /// UTF-16 or UTF-32.
    WideText,
    Text,
    Unusable(Unusable),
}

impl FileFormat {
    pub(super) fn of(head: &[u8]) -> Self {
        match head {
            [] => Self::Unusable(Unusable::Empty),
            _ if head.get(257..262) == Some(b"ustar") => Self::Tar,
            [b'P', b'K', 3, 4, ..] => Self::Zip,
            [b'B', b'Z', b'h', ..] => Self::Bzip2,
            [0x1f, 0x8b, ..] => Self::Gzip,
            [0xfd, b'7', b'z', b'X', b'Z', ..] => Self::Xz,
            [0x28, 0xb5, 0x2f, 0xfd, ..] | [0x50..=0x5f, 0x2a, 0x4d, 0x18, ..] => Self::Zstd,
            [b'7', b'z', 0xbc, 0xaf, ..] | [b'R', b'a', b'r', b'!', ..] | [4, 0x22, 0x4d, 0x18, ..] => {
                Self::Unusable(Unusable::OtherArchive)
            }
            _ if head.starts_with(b"LPKSHHRH") => Self::Unusable(Unusable::BinaryJournal),
            [0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [0, 0, 0xfe, 0xff, ..] => Self::WideText,
            [9..=255, 0, 9..=255, 0, 9..=255, 0, ..] | [0, 9..=255, 0, 9..=255, 0, 9..=255, ..] => Self::WideText,
            // NUL is no sign of a binary file: a power loss leaves it in a log.
            _ if head.iter().filter(|byte| matches!(byte, 1..=6)).count() > 4 => Self::Unusable(Unusable::Other),
            _ => Self::Text,
        }
    }
}
