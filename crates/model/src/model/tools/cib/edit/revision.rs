//! A changed copy of a document. The changes are collected while the document is read, and made together.

use std::collections::BTreeMap;

use super::branch::{BranchAttribute, BranchContent, CibBranch};
use crate::model::tools::cib::tree::{CibContent, CibDocument, CibElement};
use crate::model::tools::cib::value::CibValue;

/// Changes of one document, by the positions of its elements. Those within a replaced element have no effect.
#[derive(Default)]
pub struct CibRevision {
    replaced: BTreeMap<usize, Vec<CibBranch>>,
    appended: BTreeMap<usize, Vec<CibBranch>>,
}

impl CibRevision {
    pub fn is_empty(&self) -> bool {
        self.replaced.is_empty() && self.appended.is_empty()
    }

    pub fn replace(mut self, old: CibElement<'_>, new: impl IntoIterator<Item = CibBranch>) -> Self {
        self.replaced.insert(old.position, new.into_iter().collect());
        self
    }

    pub fn remove<'c>(self, elements: impl IntoIterator<Item = CibElement<'c>>) -> Self {
        elements.into_iter().fold(self, |revision, element| revision.replace(element, []))
    }

    pub fn append(mut self, parent: CibElement<'_>, new: impl IntoIterator<Item = CibBranch>) -> Self {
        self.appended.entry(parent.position).or_default().extend(new);
        self
    }

    /// `document` is the one whose elements were given.
    pub fn apply(mut self, document: &CibDocument) -> CibDocument {
        let revised = self.revised(document.root()).into_document();
        match document.root().time_of_document() {
            Some(time) => revised.read_at(time),
            None => revised,
        }
    }

    fn revised(&mut self, element: CibElement<'_>) -> CibBranch {
        let mut branch = CibBranch::without_content(element);
        for inner in element.contents() {
            match (inner.content(), self.replaced.remove(&inner.position)) {
                (_, Some(new)) => branch = branch.with_children(new),
                (CibContent::Element { .. }, None) => branch.content.push(BranchContent::Element(self.revised(inner))),
                (CibContent::Comment(text), None) => branch.content.push(BranchContent::Comment(text.clone())),
                (CibContent::Text(text), None) => branch.content.push(BranchContent::Text(text.clone())),
            }
        }
        branch.with_children(self.appended.remove(&element.position).unwrap_or_default())
    }
}

impl CibBranch {
    pub fn named(name: &str) -> Self {
        Self { name: name.to_owned(), attributes: Vec::new(), content: Vec::new() }
    }

    /// Sets an attribute that is no secret.
    pub fn with(self, name: &str, text: &str) -> Self {
        self.with_value(name, Some(CibValue::Plain(text.to_owned())))
    }

    /// Sets an attribute in its place, or removes it.
    pub fn with_value(mut self, name: &str, value: Option<CibValue>) -> Self {
        let end = self.attributes.len();
        let place = self.attributes.iter().position(|own| own.name == name).map_or(end..end, |at| at..at + 1);
        self.attributes.splice(place, value.map(|value| BranchAttribute { name: name.to_owned(), value }));
        self
    }

    /// Replaces its withheld values by those that another element has.
    pub fn with_withheld_values_of(mut self, other: CibElement<'_>) -> Self {
        for attribute in self.attributes.iter_mut().filter(|attribute| attribute.value.exact().is_none()) {
            if let Some(value) = other.value(&attribute.name) {
                attribute.value = value.clone();
            }
        }
        self
    }

    pub fn with_children(mut self, children: impl IntoIterator<Item = Self>) -> Self {
        self.content.extend(children.into_iter().map(BranchContent::Element));
        self
    }
}
