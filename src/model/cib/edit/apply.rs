//! Applies an edit to a configuration that may have changed since the edit was made.

use core::fmt;

use super::branch::{BranchContent, CibBranch, ElementKey};
use super::{CibEdit, ModifiedElement, PlacedElement};
use crate::model::Text;
use crate::model::cib::CibDocument;

/// An element that is not as an edit expects it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EditConflict {
    /// It is not at its place.
    Missing(Text),
    /// Its attributes or its content differ.
    Changed(Text),
    /// The edit would create it, but it is there.
    Exists(Text),
}

impl fmt::Display for EditConflict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Missing(element) => write!(f, "{element} was deleted or moved"),
            Self::Changed(element) => write!(f, "{element} was changed"),
            Self::Exists(element) => write!(f, "{element} exists again"),
        }
    }
}

impl CibEdit {
    /// The document with this edit, or the elements that are not as it expects them. Other changes are kept.
    pub fn apply(&self, document: &CibDocument) -> Result<CibDocument, Vec<EditConflict>> {
        let mut root = CibBranch::of(document.root());
        let conflicts = self.with_kept_secrets(document).force(&mut root);
        if conflicts.is_empty() { Ok(root.into_document()) } else { Err(conflicts) }
    }

    /// Whether a document has the result of this edit.
    pub(crate) fn is_in_effect(&self, document: &CibDocument) -> bool {
        self.inverted().force(&mut CibBranch::of(document.root())).is_empty()
    }

    /// The document as this edit expects it, as far as the parents of its elements still exist.
    pub(crate) fn expectation(&self, document: &CibDocument) -> CibDocument {
        let mut root = CibBranch::of(document.root());
        self.inverted().with_secrets_of(document, |_| true).force(&mut root);
        root.into_document()
    }

    /// Makes each change that has a place, and returns the conflicts.
    fn force(&self, root: &mut CibBranch) -> Vec<EditConflict> {
        let mut conflicts: Vec<_> = self.deleted.iter().filter_map(|placed| placed.delete(root).err()).collect();
        conflicts.extend(self.modified.iter().filter_map(|modified| modified.modify(root).err()));
        conflicts.extend(self.created.iter().filter_map(|placed| placed.create(root).err()));
        conflicts.dedup();
        conflicts
    }
}

impl ModifiedElement {
    fn modify(&self, root: &mut CibBranch) -> Result<(), EditConflict> {
        let present = root.follow(&self.path).map_err(missing)?;
        let is_expected = present.has_same_attributes(&self.old);
        present.attributes.clone_from(&self.new.attributes);
        if is_expected { Ok(()) } else { Err(EditConflict::Changed(label(&self.old.key()))) }
    }
}

impl PlacedElement {
    fn delete(&self, root: &mut CibBranch) -> Result<(), EditConflict> {
        let key = self.element.key();
        let parent = root.follow(&self.parent).map_err(missing)?;
        let position = parent.position_of(&key).ok_or_else(|| missing(&key))?;
        let is_expected = parent.content.remove(position).element().is_some_and(|one| one.is_same(&self.element));
        if is_expected { Ok(()) } else { Err(EditConflict::Changed(label(&key))) }
    }

    fn create(&self, root: &mut CibBranch) -> Result<(), EditConflict> {
        let parent = root.follow(&self.parent).map_err(missing)?;
        let created = BranchContent::Element(self.element.clone());
        if let Some(rival) = parent.content.iter_mut().find(|one| one.element().is_some_and(|one| self.replaces(one))) {
            *rival = created;
            return Err(EditConflict::Exists(label(&self.element.key())));
        }
        parent.content.insert(self.position_in(parent), created);
        Ok(())
    }

    /// Whether a sibling is this element. Another tool can give the same setting another id.
    fn replaces(&self, sibling: &CibBranch) -> bool {
        let setting = self.element.get("name");
        sibling.key() == self.element.key()
            || (sibling.name == "nvpair" && !setting.is_empty() && sibling.get("name") == setting)
    }

    fn position_in(&self, parent: &CibBranch) -> usize {
        let position = self.position.min(parent.content.len());
        let before = parent.content[..position].iter().rev().find_map(BranchContent::element);
        match &self.after {
            after if before.map(CibBranch::key) == *after => position,
            Some(after) => parent.position_of(after).map_or(position, |found| found + 1),
            None => 0,
        }
    }
}

fn label(key: &ElementKey) -> Text {
    Text::new(if key.id.is_empty() { &key.name } else { &key.id })
}

fn missing(key: &ElementKey) -> EditConflict {
    EditConflict::Missing(label(key))
}
