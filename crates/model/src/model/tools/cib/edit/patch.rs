//! An edit as the input of `cibadmin --patch`.

use super::CibEdit;
use super::branch::{CibBranch, ElementKey};
use crate::model::tools::cib::writer::{CibXml, WithheldValue};
use crate::model::values::ids::CibVersion;

impl CibEdit {
    /// The patch for the CIB from which this edit was made. It contains secrets.
    ///
    /// The patch names the epoch after `version` as its target, so Pacemaker refuses it after any change that has raised the
    /// epoch. It would accept it for a replaced CIB with a lower epoch: an execution checks for that just before it sends the patch.
    ///
    /// It names no source. From Pacemaker 3.0.2 on that needs `num_updates`, which rises with each change of the status. And each
    /// node applies the patch, so one form must suit all versions.
    pub fn patch(&self, version: CibVersion) -> Result<String, WithheldValue> {
        let target = CibXml::new("target")
            .attribute("admin_epoch", &version.admin_epoch.to_string())
            .attribute("epoch", &version.epoch.saturating_add(1).to_string())
            .attribute("num_updates", "0");
        let mut patch = CibXml::new("diff").attribute("format", "2").child(CibXml::new("version").child(target));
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

    /// A text of [`Self::patch`] for a version that is this many epochs later; `None`: it is another text.
    pub fn postponed(patch: &str, epochs: u64) -> Option<String> {
        // The target stands before all changes.
        let (head, rest) = patch.split_once(" epoch=\"")?;
        let (epoch, tail) = rest.split_once('"')?;
        Some(format!("{head} epoch=\"{}\"{tail}", epoch.parse::<u64>().ok()?.checked_add(epochs)?))
    }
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
