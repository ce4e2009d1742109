//! The CIBs that Pacemaker has saved on the nodes, and whether they show that an empty configuration is a loss.
//!
//! Pacemaker starts with an empty CIB if it finds none usable, and counts the epoch from 0 again. It renames a file with a wrong
//! digest to `cib.auto.*`, and leaves an empty or unparsable `cib.xml` where it is. An owner who deletes the resources leaves
//! backups too, but their versions are not above the live one.

use crate::model::values::ids::{CibVersion, NodeName};
use crate::model::values::text::Text;

pub(crate) const CIB_FOLDER: &str = "/var/lib/pacemaker/cib/";

/// Pacemaker keeps this many backups, one for each epoch.
const BACKUPS: u64 = 100;

/// A file in that folder: a CIB that has resources, or a damaged `cib.xml`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SavedCib {
    pub(crate) node: NodeName,
    pub(crate) path: Text,
    /// When it was written, in seconds since 1970, by the clock of its node.
    pub(crate) written: u64,
    pub(crate) content: SavedContent,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SavedContent {
    /// It is empty, or lacks its end.
    Damaged,
    WithResources(CibVersion),
}

impl SavedCib {
    /// Whether Pacemaker has renamed it because of its digest.
    fn is_set_aside(&self) -> bool {
        self.path.strip_prefix(CIB_FOLDER).is_some_and(|name| name.starts_with("cib.auto."))
    }

    pub(crate) fn is_newer_than(&self, live: CibVersion) -> bool {
        matches!(self.content, SavedContent::WithResources(version) if version.epochs() > live.epochs())
    }

    /// For the last of all files, beside a live CIB without resources: whether Pacemaker has dropped them, and not the owner.
    pub(crate) fn shows_loss(&self, live: CibVersion) -> bool {
        // A file that was set aside stays for ever, also when the backups of a later configuration are overwritten.
        self.content == SavedContent::Damaged
            || self.is_newer_than(live)
            || (self.is_set_aside() && live.epoch < BACKUPS)
    }
}
