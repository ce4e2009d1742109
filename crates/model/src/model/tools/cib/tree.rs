//! The elements of a CIB as they are written.

use core::fmt;
use core::hash::{BuildHasher as _, BuildHasherDefault, Hash as _, Hasher as _};
use core::iter::successors;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::DefaultHasher;
use std::sync::OnceLock;

use super::CibValue;
use crate::model::values::ids::CibVersion;
use crate::wire::{Stamp, Stepwise};

pub const SECTIONS: [&str; 10] = [
    "crm_config",
    "nodes",
    "resources",
    "constraints",
    "rsc_defaults",
    "op_defaults",
    "fencing-topology",
    "tags",
    "alerts",
    "acls",
];

/// A CIB, or a piece of one.
#[derive(Clone)]
pub struct CibDocument {
    /// In the order of the document, so that all parts within an element follow it directly. The first is the root.
    parts: Vec<CibPart>,
    /// The positions of the sections of the configuration.
    sections: Vec<usize>,
    /// The elements that have an id, ordered by its hash. Many documents are never asked for one.
    by_id: OnceLock<Vec<IdEntry>>,
    /// The positions of the constraints, by each resource that they name.
    constraints_by_resource: OnceLock<BTreeMap<String, Vec<usize>>>,
    read_at: Option<Stamp>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct IdEntry {
    hash: u64,
    position: usize,
}

#[derive(Clone)]
pub struct CibPart {
    pub parent: Option<usize>,
    /// The position after the last part in it.
    pub end: usize,
    pub content: CibContent,
}

#[derive(Clone)]
pub enum CibContent {
    Element { name: String, attributes: Vec<CibAttribute> },
    Comment(String),
    Text(String),
}

#[derive(Clone, PartialEq, Eq, Hash)]
pub struct CibAttribute {
    pub(crate) name: String,
    pub(crate) value: CibValue,
}

/// An element, which knows its document. No text that it returns contains a secret.
#[derive(Clone, Copy)]
pub struct CibElement<'c> {
    document: &'c CibDocument,
    part: &'c CibPart,
    pub(super) position: usize,
}

impl CibDocument {
    /// `parts` begins with the root.
    pub fn new(parts: Vec<CibPart>) -> Self {
        let mut document = Self {
            parts,
            sections: Vec::new(),
            by_id: OnceLock::new(),
            constraints_by_resource: OnceLock::new(),
            read_at: None,
        };
        let top = document.configuration();
        let found = SECTIONS.iter().filter_map(|name| if top.name() == *name { Some(top) } else { top.child(name) });
        document.sections = found.map(|section| section.position).collect();
        document
    }

    /// Sets the time for its rules with dates.
    pub fn read_at(self, now: Stamp) -> Self {
        Self { read_at: Some(now), ..self }
    }

    pub fn root(&self) -> CibElement<'_> {
        self.at(0)
    }

    /// The element `configuration`, or the root if the document is a piece of that.
    pub fn configuration(&self) -> CibElement<'_> {
        self.root().child("configuration").unwrap_or(self.root())
    }

    /// `None`: the document is a piece of a CIB, or its header is incomplete.
    pub fn version(&self) -> Option<CibVersion> {
        Some(CibVersion {
            admin_epoch: self.root().get("admin_epoch").parse().ok()?,
            epoch: self.root().get("epoch").parse().ok()?,
            num_updates: self.root().get("num_updates").parse().ok()?,
        })
    }

    /// The sections that it lacks.
    pub fn missing_sections(&self) -> Vec<&'static str> {
        SECTIONS.into_iter().filter(|name| self.root().section(name).is_none()).collect()
    }

    /// The document in which no resource has anything from a template or an `id-ref`, or parameters from a parent.
    pub fn without_inheritance(mut self) -> Self {
        let parents = self.root().resources().filter(|resource| resource.name() != "primitive");
        let pairs = parents.flat_map(|parent| parent.each("instance_attributes")).flat_map(CibElement::children);
        let inherited: BTreeSet<_> = pairs.map(|pair| pair.position).collect();
        for (position, part) in self.parts.iter_mut().enumerate() {
            if let CibContent::Element { attributes, .. } = &mut part.content {
                attributes.retain(|attribute| match attribute.name.as_str() {
                    "template" | "id-ref" => false,
                    "value" => !inherited.contains(&position),
                    _ => true,
                });
            }
        }
        Self { constraints_by_resource: OnceLock::new(), ..self }
    }

    /// Makes a secret of the whole value of a pair.
    pub(super) fn hide_value(&mut self, pair: usize) {
        if let CibContent::Element { attributes, .. } = &mut self.parts[pair].content
            && let Some(CibAttribute { value, .. }) = attributes.iter_mut().find(|attribute| attribute.name == "value")
        {
            *value = value
                .exact()
                .map_or(CibValue::Withheld { public: None }, |text| CibValue::secret(text.to_owned(), None));
        }
    }

    /// Puts a text in the place of the values of the pairs with these ids.
    pub fn replace_values(&mut self, ids: &BTreeSet<String>, text: &str) {
        let pairs = self.configuration().all("nvpair").into_iter().filter(|pair| ids.contains(pair.id()));
        for position in pairs.map(|pair| pair.position).collect::<Vec<_>>() {
            if let CibContent::Element { attributes, .. } = &mut self.parts[position].content
                && let Some(attribute) = attributes.iter_mut().find(|attribute| attribute.name == "value")
            {
                attribute.value = CibValue::Plain(text.to_owned());
            }
        }
    }

    fn at(&self, position: usize) -> CibElement<'_> {
        CibElement { document: self, part: &self.parts[position], position }
    }

    /// The elements with an id. There can be several, because a `resource_ref` has the id of its resource.
    fn with_id<'c>(&'c self, id: &str) -> impl Iterator<Item = CibElement<'c>> {
        let hash_of = |id: &str| BuildHasherDefault::<DefaultHasher>::new().hash_one(id);
        let by_id = self.by_id.get_or_init(|| {
            let mut all = Vec::new();
            for element in self.root().tree() {
                all.extend(element.attribute("id").map(|id| IdEntry { hash: hash_of(id), position: element.position }));
            }
            all.sort_unstable();
            all
        });
        let hash = hash_of(id);
        let first = by_id.partition_point(|entry| entry.hash < hash);
        let alike = by_id[first..].iter().take_while(move |entry| entry.hash == hash);
        alike.map(|entry| self.at(entry.position)).filter(move |element| element.id() == id)
    }
}

impl<'c> CibElement<'c> {
    /// The name of its tag: `primitive`.
    pub fn name(self) -> &'c str {
        if let CibContent::Element { name, .. } = &self.part.content { name } else { "" }
    }

    /// Its id; empty if it has none.
    pub fn id(self) -> &'c str {
        self.get("id")
    }

    /// The value of an attribute; empty if it is missing or secret.
    pub fn get(self, name: &str) -> &'c str {
        self.attribute(name).unwrap_or("")
    }

    /// The value of an attribute; `None` if it is missing or secret.
    pub fn attribute(self, name: &str) -> Option<&'c str> {
        self.value(name)?.public()
    }

    /// The names and values of the attributes that are not secret, in their order.
    pub fn attributes(self) -> impl Iterator<Item = (&'c str, &'c str)> {
        self.all_attributes().iter().filter_map(|attribute| Some((attribute.name.as_str(), attribute.value.public()?)))
    }

    /// The names of all attributes, including the secret ones.
    pub(crate) fn attribute_names(self) -> impl Iterator<Item = &'c str> {
        self.all_attributes().iter().map(|attribute| attribute.name.as_str())
    }

    /// The number of comments in its tree. Their text is not returned, because a secret in it has no name to be known by.
    pub fn comment_count(self) -> usize {
        self.tree().flat_map(Self::contents).filter(|inner| matches!(inner.content(), CibContent::Comment(_))).count()
    }

    /// Whether both are the same place in the same document.
    pub fn is_same(self, other: CibElement<'_>) -> bool {
        core::ptr::eq(self.part, other.part)
    }

    /// Whether it has each attribute of another element, with the same value. Secrets are compared too.
    pub fn has_attributes_of(self, other: CibElement<'_>) -> bool {
        other.all_attributes().iter().all(|attribute| self.value(&attribute.name) == Some(&attribute.value))
    }

    /// Whether one of its attributes is a secret, or contains one.
    pub fn has_secret_value(self) -> bool {
        self.all_attributes().iter().any(|attribute| matches!(attribute.value, CibValue::Secret { .. }))
    }

    /// Whether one of its attributes has stars in place of a secret.
    pub fn has_withheld_value(self) -> bool {
        self.all_attributes().iter().any(|attribute| attribute.value.exact().is_none())
    }

    /// A hash of its name and attributes, in whichever order they are written.
    pub fn fingerprint(self) -> u64 {
        let mut attributes: Vec<_> = self.all_attributes().iter().collect();
        attributes.sort_by_key(|attribute| attribute.name.as_str());
        let mut hasher = DefaultHasher::new();
        (self.name(), attributes).hash(&mut hasher);
        hasher.finish()
    }

    pub(super) fn value(self, name: &str) -> Option<&'c CibValue> {
        self.all_attributes().iter().find(|attribute| attribute.name == name).map(|attribute| &attribute.value)
    }

    pub(super) fn all_attributes(self) -> &'c [CibAttribute] {
        if let CibContent::Element { attributes, .. } = &self.part.content { attributes } else { &[] }
    }

    pub(super) fn content(self) -> &'c CibContent {
        &self.part.content
    }

    fn is_element(self) -> bool {
        matches!(self.part.content, CibContent::Element { .. })
    }

    pub fn parent(self) -> Option<Self> {
        self.part.parent.map(|position| self.document.at(position))
    }

    /// What is directly in it, including comments and texts.
    pub(super) fn contents(self) -> impl Iterator<Item = Self> {
        successors(self.within(self.position + 1), move |before| self.within(before.part.end))
    }

    fn within(self, position: usize) -> Option<Self> {
        (position < self.part.end).then(|| self.document.at(position))
    }

    /// The elements directly in it.
    pub fn children(self) -> impl Iterator<Item = Self> {
        Stepwise(self.contents().filter(|inner| inner.is_element()))
    }

    /// The elements directly in it that have this id. It does not visit the others.
    pub(super) fn children_with_id(self, id: &str) -> impl Iterator<Item = Self> {
        self.document.with_id(id).filter(move |element| element.part.parent == Some(self.position))
    }

    /// The elements directly in it that have this name.
    pub fn each(self, name: &'static str) -> impl Iterator<Item = Self> {
        Stepwise(self.contents().filter(move |child| child.name() == name))
    }

    pub fn child(self, name: &'static str) -> Option<Self> {
        self.each(name).next()
    }

    /// This element and all below it, in the order of the document.
    pub fn tree(self) -> impl Iterator<Item = Self> {
        Stepwise(
            (self.position..self.part.end)
                .map(move |position| self.document.at(position))
                .filter(|part| part.is_element()),
        )
    }

    /// The elements of its tree that have this name.
    pub fn all(self, name: &str) -> Vec<Self> {
        self.tree().filter(|element| element.name() == name).collect()
    }

    /// The first element of its tree that has this id.
    pub fn find(self, id: &str) -> Option<Self> {
        self.document.with_id(id).find(|element| (self.position..self.part.end).contains(&element.position))
    }

    /// A section of the configuration; `None`: the CIB has none, or it was not read.
    pub fn section(self, name: &str) -> Option<Self> {
        let mut sections = self.document.sections.iter().map(|position| self.document.at(*position));
        sections.find(|section| section.name() == name)
    }

    /// The elements with this name that are directly in a section.
    pub fn in_section(self, section: &'static str, name: &'static str) -> impl Iterator<Item = Self> {
        Stepwise(self.section(section).into_iter().flat_map(move |section| section.each(name)))
    }

    /// The element of the document that has this name and id.
    pub fn lookup(self, name: &str, id: &str) -> Option<Self> {
        self.document.with_id(id).find(|element| element.name() == name)
    }

    /// The constraints of the document that name a resource or a part of it, in their order.
    pub fn constraints_naming(self, resource: CibElement<'_>) -> Vec<Self> {
        let index = self.document.constraints_by_resource.get_or_init(|| {
            let mut index: BTreeMap<String, Vec<usize>> = BTreeMap::new();
            for constraint in self.section("constraints").into_iter().flat_map(Self::children) {
                for id in constraint.constrained_ids() {
                    index.entry(id.to_owned()).or_default().push(constraint.position);
                }
            }
            index
        });
        let lists = resource.tree().filter_map(|part| index.get(part.attribute("id")?));
        let positions: BTreeSet<usize> = lists.flatten().copied().collect();
        positions.into_iter().map(|position| self.document.at(position)).collect()
    }

    /// The time of a recorded CIB.
    pub(super) fn execution_date(self) -> Option<Stamp> {
        self.document.root().get("execution-date").parse().ok().map(Stamp::from_secs)
    }

    pub(super) fn time_of_document(self) -> Option<Stamp> {
        self.execution_date().or(self.document.read_at)
    }

    /// The element that its `id-ref` names, or itself without one; `None`: the document lacks that element.
    pub fn referenced(self) -> Option<Self> {
        self.attribute("id-ref").map_or(Some(self), |id| self.lookup(self.name(), id))
    }
}

impl fmt::Debug for CibDocument {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "CIB {:?}", self.version())
    }
}

impl fmt::Debug for CibElement<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.name(), self.id())
    }
}
