//! The lines `saved` of `trouble.sh` → the CIBs that Pacemaker has saved on a node.

use crate::model::cluster::saved_cibs::{CIB_FOLDER, SavedCib, SavedContent};
use crate::model::{CibVersion, NodeName, Text};

/// A file in the report of a node.
#[derive(Debug)]
pub(super) struct SavedFile {
    path: Text,
    written: u64,
    content: SavedContent,
}

impl SavedFile {
    /// `None`: the line is unreadable, or names a file outside Pacemaker's folder. The path becomes part of a fix.
    pub(super) fn read(fields: &[&str]) -> Option<Self> {
        let [kind, written, path, ref version @ ..] = *fields else { return None };
        let content = match (kind, version) {
            ("damaged", []) => SavedContent::Damaged,
            ("resources", [admin_epoch, epoch]) => SavedContent::WithResources(CibVersion {
                admin_epoch: admin_epoch.parse().ok()?,
                epoch: epoch.parse().ok()?,
                num_updates: 0,
            }),
            _ => return None,
        };
        let is_inside = path.starts_with(CIB_FOLDER) && !path.contains("..") && path.len() < 100;
        is_inside.then_some(Self { path: Text::new(path), written: written.parse().ok()?, content })
    }

    pub(super) fn on(&self, node: &NodeName) -> SavedCib {
        SavedCib { node: node.clone(), path: self.path.clone(), written: self.written, content: self.content }
    }
}
