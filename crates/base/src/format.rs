//! The versions of the formats that hatui stores.

use core::fmt;

use serde::Deserialize;

/// A stored format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Format {
    /// The newest version that this release reads, and the one that it writes.
    pub version: u64,
}

/// `clusters.toml`.
pub const CONFIGURATION: Format = Format { version: 1 };
/// `cluster.toml`.
pub const CLUSTER_FILE: Format = Format { version: 1 };
/// The answers for `hatui provision complete`.
pub const ANSWERS_FILE: Format = Format { version: 1 };
/// `/etc/hatui` on a node; the version is in `cluster.json`.
pub const NODE_RECORD: Format = Format { version: 1 };
/// hatui's metadata of a libvirt machine.
pub const MACHINE_METADATA: Format = Format { version: 1 };
/// A line of `journal.jsonl`.
pub const JOURNAL: Format = Format { version: 1 };
/// A line of `edits.jsonl`.
pub const EDITS: Format = Format { version: 1 };
/// A line of `times.jsonl`.
pub const TIMES: Format = Format { version: 2 };
/// A line of `audit.jsonl`.
pub const AUDIT: Format = Format { version: 2 };

/// Data in a format of a later release. It is neither read nor overwritten.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NewerFormat {
    found: u64,
    supported: u64,
}

impl NewerFormat {
    /// What helps.
    pub const FIX: &str = "upgrade hatui";
}

impl fmt::Display for NewerFormat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { found, supported } = self;
        write!(f, "format version {found} is from a later release; this hatui reads up to version {supported}")
    }
}

/// The only key that is read before the version is known. Data without it is from release 0.1.0 or earlier.
#[derive(Deserialize)]
struct Head {
    #[serde(default)]
    version: u64,
}

impl Format {
    /// Fails for a version of a later release.
    pub fn check(self, version: u64) -> Result<(), NewerFormat> {
        if version > self.version { Err(NewerFormat { found: version, supported: self.version }) } else { Ok(()) }
    }

    /// Fails for a JSON object of a later release. Damaged text has no version.
    pub fn check_json(self, json: &[u8]) -> Result<(), NewerFormat> {
        serde_json::from_slice(json).map_or(Ok(()), |Head { version }| self.check(version))
    }
}
