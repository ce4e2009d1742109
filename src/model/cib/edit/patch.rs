//! An edit as the input of `cibadmin --patch`.

use super::CibEdit;
use super::branch::{CibBranch, ElementKey};
use crate::model::CibVersion;
use crate::model::cib::{CibXml, WithheldValue};

impl CibEdit {
    /// The patch for the CIB from which this edit was made. It contains secrets.
    ///
    /// Pacemaker applies it only at the epoch of `version`, so it never overwrites a later change. It has no `num_updates`, which
    /// rises with each change of the status.
    pub fn patch(&self, version: CibVersion) -> Result<String, WithheldValue> {
        let source = revision("source", version.admin_epoch, version.epoch);
        let target = revision("target", version.admin_epoch, version.epoch.saturating_add(1));
        let mut patch =
            CibXml::new("diff").attribute("format", "2").child(CibXml::new("version").children([source, target]));
        for deleted in &self.deleted {
            patch = patch.child(change("delete", deleted.parent.iter().chain([&deleted.element.key()])));
        }
        for modified in &self.modified {
            let result = CibXml::new("change-result").child(xml_of(&modified.new)?);
            patch = patch.child(change("modify", &modified.path).child(result));
        }
        for created in &self.created {
            let placed = change("create", &created.parent).attribute("position", &created.position.to_string());
            patch = patch.child(placed.child(xml_of(&created.element)?));
        }
        Ok(patch.into_text())
    }
}

fn revision(name: &str, admin_epoch: u64, epoch: u64) -> CibXml {
    CibXml::new(name).attribute("admin_epoch", &admin_epoch.to_string()).attribute("epoch", &epoch.to_string())
}

fn change<'k>(operation: &str, keys: impl IntoIterator<Item = &'k ElementKey>) -> CibXml {
    let mut path = String::from("/cib");
    for ElementKey { name, id } in keys {
        path.extend(["/", name]);
        if !id.is_empty() {
            path.extend(["[@id='", id, "']"]);
        }
    }
    CibXml::new("change").attribute("operation", operation).attribute("path", &path)
}

fn xml_of(branch: &CibBranch) -> Result<CibXml, WithheldValue> {
    CibXml::copy_of(branch.clone().into_document().root())
}
