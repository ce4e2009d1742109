//! One edit of the configuration, which gives the patch for the cluster and the undo.
//!
//! It has the old and the new form of each element that it touches. So it can be inverted, and it can tell whether another
//! configuration still has what it expects.

mod apply;
mod branch;
mod entries;
mod patch;
mod revision;
mod secrets;

use core::fmt;
use core::iter::successors;
use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::{CibChange, CibDocument, CibElement, changes};
use branch::ElementKey;

pub use apply::EditConflict;
pub use branch::CibBranch;
pub use entries::CibEntries;
pub use revision::CibRevision;
pub use secrets::MissingSecret;

/// The difference between two configurations. Its serialized form has no secrets.
#[derive(Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct CibEdit {
    deleted: Vec<PlacedElement>,
    modified: Vec<ModifiedElement>,
    created: Vec<PlacedElement>,
    /// The ids of the elements that it touches without changing their secrets. An undo finds those in the cluster.
    kept_secrets: BTreeSet<String>,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
struct PlacedElement {
    /// The path from below the root of the document.
    parent: Vec<ElementKey>,
    /// Comments count too, as they do for Pacemaker.
    position: usize,
    /// The element before it, for a parent whose content has changed since.
    after: Option<ElementKey>,
    element: CibBranch,
}

/// An element whose attributes differ.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
struct ModifiedElement {
    path: Vec<ElementKey>,
    old: CibBranch,
    new: CibBranch,
}

impl CibEdit {
    /// The edit that makes `new` of `old`. An element that has moved is deleted and created again.
    pub fn between(old: &CibDocument, new: &CibDocument) -> Self {
        let differences = changes(old.configuration(), new.configuration());
        let replaced: BTreeSet<_> = differences.iter().flat_map(|change| replaced_paths(*change)).collect();
        let mut edit = Self::default();
        let mut old_places = Places::default();
        let mut new_places = Places::default();
        for path in &replaced {
            if !(0..path.len()).any(|length| replaced.contains(&path[..length])) {
                edit.deleted.extend(element_at(old, path).map(|element| old_places.of(element)));
                edit.created.extend(element_at(new, path).map(|element| new_places.of(element)));
            }
        }
        for change in differences {
            let path = path_of(change.element());
            match change {
                _ if (0..=path.len()).any(|length| replaced.contains(&path[..length])) => {}
                CibChange::Added(element) => edit.created.push(new_places.of(element)),
                CibChange::Removed(element) => edit.deleted.push(old_places.of(element)),
                CibChange::Modified { old, new } => edit.modified.push(ModifiedElement {
                    path,
                    old: CibBranch::without_content(old),
                    new: CibBranch::without_content(new),
                }),
                CibChange::Moved(_) => {}
            }
        }
        // Each position is right once the elements before it are there.
        edit.deleted.sort_by_key(|placed| placed.position);
        edit.created.sort_by_key(|placed| placed.position);
        edit.note_kept_secrets(old);
        edit
    }

    /// Whether it changes nothing.
    pub fn is_empty(&self) -> bool {
        self.deleted.is_empty() && self.modified.is_empty() && self.created.is_empty()
    }

    /// The edit that undoes this one.
    #[must_use]
    pub fn inverted(&self) -> Self {
        let mut inverse = self.clone();
        core::mem::swap(&mut inverse.deleted, &mut inverse.created);
        for modified in &mut inverse.modified {
            core::mem::swap(&mut modified.old, &mut modified.new);
        }
        inverse
    }
}

impl fmt::Debug for CibEdit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} deleted, {} modified, {} created", self.deleted.len(), self.modified.len(), self.created.len())
    }
}

/// The contents of the parents in one document, by their positions. Each is listed once, however many elements it gets.
#[derive(Default)]
struct Places<'c>(BTreeMap<usize, Vec<CibElement<'c>>>);

impl<'c> Places<'c> {
    fn of(&mut self, element: CibElement<'c>) -> PlacedElement {
        let siblings = match element.parent() {
            Some(parent) => self.0.entry(parent.position).or_insert_with(|| parent.contents().collect()).as_slice(),
            None => &[],
        };
        let before = &siblings[..siblings.partition_point(|sibling| sibling.position < element.position)];
        PlacedElement {
            parent: element.parent().map_or_default(path_of),
            position: before.len(),
            after: before.iter().copied().rfind(|sibling| !sibling.name().is_empty()).map(ElementKey::of),
            element: CibBranch::of(element),
        }
    }
}

/// The paths of the elements that must be replaced as a whole for a change.
fn replaced_paths(change: CibChange<'_>) -> Vec<Vec<ElementKey>> {
    let mut replaced = Vec::from_iter(around_ambiguity(change.element()));
    match change {
        CibChange::Modified { old, .. } => replaced.extend(around_ambiguity(old)),
        CibChange::Moved(element) => replaced.push(element),
        CibChange::Added(_) | CibChange::Removed(_) => {}
    }
    replaced.into_iter().map(path_of).collect()
}

/// A path cannot tell apart two elements without an id, such as two sets with `id-ref`. This is the parent of the outermost such
/// element on the way to `element`.
fn around_ambiguity(element: CibElement<'_>) -> Option<CibElement<'_>> {
    successors(Some(element), |inner| inner.parent()).filter(|step| is_ambiguous(*step)).last()?.parent()
}

fn is_ambiguous(element: CibElement<'_>) -> bool {
    let Some(parent) = element.parent() else { return false };
    let same = match element.id() {
        "" => parent.children().filter(|sibling| sibling.name() == element.name()).count(),
        id => parent.children_with_id(id).filter(|sibling| sibling.name() == element.name()).count(),
    };
    // Pacemaker's paths have no escapes.
    element.id().contains(['\'', '/']) || same > 1
}

fn path_of(element: CibElement<'_>) -> Vec<ElementKey> {
    let mut path: Vec<_> = successors(Some(element), |inner| inner.parent()).map(ElementKey::of).collect();
    path.pop();
    path.reverse();
    path
}

fn element_at<'c>(document: &'c CibDocument, path: &[ElementKey]) -> Option<CibElement<'c>> {
    path.iter().try_fold(document.root(), |outer, key| outer.children().find(|one| key.names(one.name(), one.id())))
}
