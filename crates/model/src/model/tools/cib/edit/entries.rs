//! A configuration whose resources and constraints are kept apart, so that a change of one does not copy all others.

use std::collections::{BTreeMap, BTreeSet};

use super::CibRevision;
use super::branch::{BranchContent, CibBranch};
use crate::model::tools::cib::tree::{CibDocument, CibElement};

/// The sections that grow with a configuration.
const SECTIONS: [&str; 2] = ["resources", "constraints"];

/// The entries of a document, which are found by keys of the type `K`.
///
/// [`take`](Self::take) lends some of them as a document, and [`put_back`](Self::put_back) accepts a revision of that.
pub struct CibEntries<K> {
    /// The document with empty [`SECTIONS`].
    frame: CibDocument,
    /// Those of one section are in its order.
    places: Vec<EntryPlace<K>>,
    by_key: BTreeMap<K, BTreeSet<usize>>,
    lent: BTreeSet<usize>,
}

/// The place of one entry or comment. After a revision it has whatever has replaced that entry.
struct EntryPlace<K> {
    section: &'static str,
    content: Vec<BranchContent>,
    keys: Vec<K>,
}

/// In a lent document this follows the content of each place. No XML has an empty text.
fn end_of_place() -> BranchContent {
    BranchContent::Text(String::new())
}

impl<K: Ord + Clone> CibEntries<K> {
    pub fn of(document: &CibDocument, keys_of: impl Fn(CibElement<'_>) -> Vec<K>) -> Self {
        let mut entries =
            Self { frame: document.clone(), places: Vec::new(), by_key: BTreeMap::new(), lent: BTreeSet::new() };
        entries.put_back(document, keys_of);
        entries
    }

    /// The places with this key that are not lent.
    pub fn places_with(&self, key: &K) -> &BTreeSet<usize> {
        static NONE: BTreeSet<usize> = BTreeSet::new();
        self.by_key.get(key).unwrap_or(&NONE)
    }

    /// The keys of the places that are not lent, from this one on.
    pub fn keys_from(&self, first: K) -> impl Iterator<Item = &K> {
        self.by_key.range(first..).filter(|(_, places)| !places.is_empty()).map(|(key, _)| key)
    }

    pub fn keys_at(&self, place: usize) -> &[K] {
        &self.places[place].keys
    }

    /// The document with only these places.
    pub fn take(&mut self, places: BTreeSet<usize>) -> CibDocument {
        let mut contents: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for number in &places {
            let place = &mut self.places[*number];
            contents.entry(place.section).or_default().extend(place.content.drain(..).chain([end_of_place()]));
            for key in place.keys.drain(..) {
                self.by_key.entry(key).or_default().remove(number);
            }
        }
        self.lent = places;
        with_contents(&self.frame, contents)
    }

    /// The whole document.
    pub fn take_all(&mut self) -> CibDocument {
        let mut contents: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for place in self.places.drain(..) {
            contents.entry(place.section).or_default().extend(place.content);
        }
        self.by_key.clear();
        with_contents(&self.frame, contents)
    }

    /// Accepts the lent document with its changes. What was added at the end of a section comes after all other entries.
    pub fn put_back(&mut self, document: &CibDocument, keys_of: impl Fn(CibElement<'_>) -> Vec<K>) {
        let lent = core::mem::take(&mut self.lent);
        for name in SECTIONS {
            let Some(section) = document.root().section(name) else { continue };
            let mut open: Vec<_> = lent.iter().rev().copied().filter(|at| self.places[*at].section == name).collect();
            for (inner, content) in section.contents().zip(CibBranch::of(section).content) {
                if content == end_of_place() {
                    open.pop();
                    continue;
                }
                let number = open.last().copied().unwrap_or(self.places.len());
                if number == self.places.len() {
                    self.places.push(EntryPlace { section: name, content: Vec::new(), keys: Vec::new() });
                }
                for key in content.element().map_or_default(|_| keys_of(inner)) {
                    self.by_key.entry(key.clone()).or_default().insert(number);
                    self.places[number].keys.push(key);
                }
                self.places[number].content.push(content);
            }
        }
        self.frame = with_contents(document, BTreeMap::new());
    }
}

/// A copy of the document in which the [`SECTIONS`] have these contents.
fn with_contents(document: &CibDocument, mut contents: BTreeMap<&str, Vec<BranchContent>>) -> CibDocument {
    let mut revision = CibRevision::default();
    for section in SECTIONS.iter().filter_map(|name| document.root().section(name)) {
        let content = contents.remove(section.name()).unwrap_or_default();
        revision = revision.replace(section, [CibBranch { content, ..CibBranch::without_content(section) }]);
    }
    revision.apply(document)
}
