//! The differences between two trees.
//!
//! As for Pacemaker, two elements are the same if they have the same parent, name and id. Comments, and the order of attributes,
//! are no differences.

use std::collections::{BTreeMap, VecDeque};

use super::CibElement;

/// One difference. An element that has another parent now is removed and added.
#[derive(Debug, Clone, Copy)]
pub enum CibChange<'c> {
    /// An element of the new tree, with all that is in it.
    Added(CibElement<'c>),
    /// An element of the old tree, with all that is in it.
    Removed(CibElement<'c>),
    /// Its attributes differ.
    Modified { old: CibElement<'c>, new: CibElement<'c> },
    /// An element of the new tree that follows one with the same name, which it preceded.
    Moved(CibElement<'c>),
}

impl<'c> CibChange<'c> {
    /// The element in the new tree, or in the old one if it was removed.
    pub fn element(self) -> CibElement<'c> {
        let (Self::Added(element)
        | Self::Removed(element)
        | Self::Modified { new: element, .. }
        | Self::Moved(element)) = self;
        element
    }
}

/// What makes `new` of `old`.
pub fn changes<'c>(old: CibElement<'c>, new: CibElement<'c>) -> Vec<CibChange<'c>> {
    let mut found = Vec::new();
    compare(old, new, &mut found);
    found
}

fn compare<'c>(old: CibElement<'c>, new: CibElement<'c>, found: &mut Vec<CibChange<'c>>) {
    if old.all_attributes().len() != new.all_attributes().len() || !old.has_attributes_of(new) {
        found.push(CibChange::Modified { old, new });
    }
    // Most elements keep their children, which then need no index.
    if old.children().map(identity).eq(new.children().map(identity)) {
        old.children().zip(new.children()).for_each(|(old, new)| compare(old, new, found));
    } else {
        compare_children(old, new, found);
    }
}

fn compare_children<'c>(old: CibElement<'c>, new: CibElement<'c>, found: &mut Vec<CibChange<'c>>) {
    let mut unmatched: BTreeMap<_, VecDeque<_>> = BTreeMap::new();
    for child in old.children() {
        unmatched.entry(identity(child)).or_default().push_back(child);
    }
    let mut last_positions = BTreeMap::new();
    for child in new.children() {
        let Some(before) = unmatched.get_mut(&identity(child)).and_then(VecDeque::pop_front) else {
            found.push(CibChange::Added(child));
            continue;
        };
        let last = last_positions.entry(child.name()).or_insert(before.position);
        if before.position < *last {
            found.push(CibChange::Moved(child));
        } else {
            *last = before.position;
        }
        compare(before, child, found);
    }
    let mut removed: Vec<_> = unmatched.into_values().flatten().collect();
    removed.sort_by_key(|element| element.position);
    found.extend(removed.into_iter().map(CibChange::Removed));
}

fn identity(element: CibElement<'_>) -> [&str; 3] {
    [element.name(), element.id(), element.get("id-ref")]
}
