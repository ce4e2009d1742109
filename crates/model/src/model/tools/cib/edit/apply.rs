//! Applies an edit to a configuration that may have changed since the edit was made.
//!
//! Only a change of the same values is a conflict. Other settings in the same set, other attributes of the same element, and the
//! content of an element that the edit only moves can differ.

use core::fmt;
use std::collections::BTreeMap;

use super::branch::{BranchAttribute, BranchContent, CibBranch, ElementKey};
use super::{CibEdit, ModifiedElement, PlacedElement};
use crate::model::tools::cib::tree::CibDocument;
use crate::model::tools::cib::value::CibValue;
use crate::model::values::text::Text;

/// The elements that only hold others. The first setting creates such a one, and later ones share it.
const CONTAINERS: [&str; 11] = [
    "acls",
    "alerts",
    "cluster_property_set",
    "fencing-topology",
    "instance_attributes",
    "meta_attributes",
    "op_defaults",
    "operations",
    "rsc_defaults",
    "tags",
    "utilization",
];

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
        let conflicts = self.with_moved_elements_of(document).with_kept_secrets(document).force(&mut root);
        if conflicts.is_empty() { Ok(root.into_document()) } else { Err(conflicts) }
    }

    /// Whether a document has the result of this edit.
    pub fn is_in_effect(&self, document: &CibDocument) -> bool {
        self.inverted().with_moved_elements_of(document).force(&mut CibBranch::of(document.root())).is_empty()
    }

    /// The document as this edit expects it, as far as the parents of its elements still exist.
    pub fn expectation(&self, document: &CibDocument) -> CibDocument {
        let mut root = CibBranch::of(document.root());
        self.inverted().with_moved_elements_of(document).with_secrets_of(document, |_| true).force(&mut root);
        root.into_document()
    }

    /// This edit with the present form of each element that it deletes and creates again unchanged.
    fn with_moved_elements_of(&self, document: &CibDocument) -> Self {
        let deleted = by_key(&self.deleted);
        let mut moved = BTreeMap::new();
        for (key, created) in by_key(&self.created) {
            if deleted.get(&key).is_some_and(|deleted| deleted.is_same(created))
                && self.keeps_secrets_of(created)
                && let Some(present) = document.configuration().lookup(&key.name, &key.id)
            {
                moved.insert(key, CibBranch::of(present));
            }
        }

        let mut edit = self.clone();
        for placed in edit.deleted.iter_mut().chain(&mut edit.created) {
            substitute(&mut placed.element, &moved);
        }
        edit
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

/// These elements and all within them, if their id names them.
fn by_key(elements: &[PlacedElement]) -> BTreeMap<ElementKey, &CibBranch> {
    let mut found = BTreeMap::new();
    let mut open: Vec<_> = elements.iter().map(|placed| &placed.element).collect();
    while let Some(element) = open.pop() {
        open.extend(element.children());
        // The id of a reference is that of another element.
        if !element.get("id").is_empty() && !element.name.ends_with("_ref") {
            found.insert(element.key(), element);
        }
    }
    found
}

fn substitute(element: &mut CibBranch, substitutes: &BTreeMap<ElementKey, CibBranch>) {
    match substitutes.get(&element.key()) {
        Some(other) => element.clone_from(other),
        None => element.children_mut().for_each(|child| substitute(child, substitutes)),
    }
}

impl ModifiedElement {
    fn modify(&self, root: &mut CibBranch) -> Result<(), EditConflict> {
        let present = root.follow(&self.path).map_err(missing)?;
        if present.has_same_attributes(&self.old) {
            present.attributes.clone_from(&self.new.attributes);
            return Ok(());
        }

        let is_expected = self.changed_part(present).has_same_attributes(&self.changed_part(&self.old));
        present.attributes.retain(|attribute| !self.changes(attribute));
        present.attributes.extend(self.changed_part(&self.new).attributes);
        if is_expected { Ok(()) } else { Err(EditConflict::Changed(label(&self.old.key()))) }
    }

    /// Whether the edit may change the attribute of this name. Stored secrets cannot be compared.
    fn changes(&self, attribute: &BranchAttribute) -> bool {
        match (self.old.value(&attribute.name), self.new.value(&attribute.name)) {
            (Some(CibValue::Plain(old)), Some(CibValue::Plain(new))) => old != new,
            (None, None) => false,
            _ => true,
        }
    }

    /// An element with only the attributes that the edit changes.
    fn changed_part(&self, element: &CibBranch) -> CibBranch {
        let attributes = element.attributes.iter().filter(|attribute| self.changes(attribute)).cloned().collect();
        CibBranch { attributes, ..CibBranch::named(&element.name) }
    }
}

/// Whether two elements are one container, whose entries are independent of each other. A rule is a condition for all of them.
fn is_same_container(present: &CibBranch, own: &CibBranch) -> bool {
    CONTAINERS.contains(&own.name.as_str())
        && present.has_same_attributes(own)
        && own.children().next().is_some()
        && present.children().chain(own.children()).all(|child| child.name != "rule")
}

/// Deletes an element. A container that has got other entries stays, with these.
fn delete_from(parent: &mut CibBranch, element: &CibBranch) -> Result<(), EditConflict> {
    let key = element.key();
    let position = parent.position_of(&key).ok_or_else(|| missing(&key))?;
    let present = parent.content.get_mut(position).and_then(BranchContent::element_mut).ok_or_else(|| missing(&key))?;
    let is_expected = present.is_same(element);
    if !is_expected && is_same_container(present, element) {
        return first_conflict(element.children().map(|child| delete_from(present, child)));
    }
    parent.content.remove(position);
    if is_expected { Ok(()) } else { Err(EditConflict::Changed(label(&key))) }
}

/// Creates an element. A container that exists again gets its entries.
fn create_in(parent: &mut CibBranch, element: &CibBranch, position: usize) -> Result<(), EditConflict> {
    let Some(rival) = parent.children_mut().find(|sibling| is_rival(sibling, element)) else {
        parent.content.insert(position.min(parent.content.len()), BranchContent::Element(element.clone()));
        return Ok(());
    };
    if is_same_container(rival, element) {
        return first_conflict(element.children().enumerate().map(|(at, child)| create_in(rival, child, at)));
    }
    rival.clone_from(element);
    Err(EditConflict::Exists(label(&element.key())))
}

/// Whether a sibling is this element. Another tool can give the same setting another id.
fn is_rival(sibling: &CibBranch, element: &CibBranch) -> bool {
    let identity: &[&str] = match element.name.as_str() {
        "nvpair" => &["name"],
        "op" => &["name", "interval", "role"],
        "fencing-level" => &["index", "target", "target-pattern", "target-attribute", "target-value"],
        _ => &[],
    };
    let is_named = identity.first().is_some_and(|name| !element.get(name).is_empty());
    sibling.key() == element.key()
        || (is_named
            && sibling.name == element.name
            && identity.iter().all(|name| sibling.get(name) == element.get(name)))
}

/// Makes all these changes, also after a conflict.
fn first_conflict(changes: impl Iterator<Item = Result<(), EditConflict>>) -> Result<(), EditConflict> {
    let results: Vec<_> = changes.collect();
    results.into_iter().collect()
}

impl PlacedElement {
    fn delete(&self, root: &mut CibBranch) -> Result<(), EditConflict> {
        delete_from(root.follow(&self.parent).map_err(missing)?, &self.element)
    }

    fn create(&self, root: &mut CibBranch) -> Result<(), EditConflict> {
        self.restore_container(root);
        let parent = root.follow(&self.parent).map_err(missing)?;
        let position = self.position_in(parent);
        create_in(parent, &self.element, position)
    }

    /// Creates the parent again if it has gone with its last entry. A set with an id of its own may have had a rule, and
    /// another set may have the setting now.
    fn restore_container(&self, root: &mut CibBranch) {
        let Some((key, outer)) = self.parent.split_last() else { return };
        if CONTAINERS.contains(&key.name.as_str())
            && (key.id.is_empty() || key.id.ends_with(&key.name))
            && let Ok(owner) = root.follow(outer)
            && owner.children().all(|other| other.name != key.name)
        {
            let mut container = CibBranch::named(&key.name);
            if !key.id.is_empty() {
                container
                    .attributes
                    .push(BranchAttribute { name: "id".to_owned(), value: CibValue::Plain(key.id.clone()) });
            }
            owner.content.push(BranchContent::Element(container));
        }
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
