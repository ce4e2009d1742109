//! A piece of a configuration outside of its document, in the form in which it is stored.

use serde::{Deserialize, Serialize, Serializer};

use crate::model::tools::cib::tree::{CibAttribute, CibContent, CibDocument, CibElement, CibPart};
use crate::model::tools::cib::value::CibValue;
use crate::wire::Stepwise;

/// An element with all that is in it.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CibBranch {
    pub(super) name: String,
    pub(super) attributes: Vec<BranchAttribute>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) content: Vec<BranchContent>,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum BranchContent {
    Element(CibBranch),
    Comment(#[serde(serialize_with = "store_comment")] String),
    Text(String),
}

/// A comment can have a secret, such as an earlier password. One with a setting, a label or a URL keeps only its place.
fn store_comment<S: Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    let can_have_secret = text.contains(['=', ':']) || text.to_ascii_lowercase().contains("pass");
    serializer.serialize_str(if can_have_secret { " comment not restored by hatui undo " } else { text })
}

/// A secret is stored without its value, and is withheld when it is read again.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "StoredAttribute", into = "StoredAttribute")]
pub(super) struct BranchAttribute {
    pub(super) name: String,
    pub(super) value: CibValue,
}

#[derive(Serialize, Deserialize)]
struct StoredAttribute {
    name: String,
    value: Option<String>,
}

impl From<BranchAttribute> for StoredAttribute {
    fn from(BranchAttribute { name, value }: BranchAttribute) -> Self {
        Self { name, value: if let CibValue::Plain(text) = value { Some(text) } else { None } }
    }
}

impl From<StoredAttribute> for BranchAttribute {
    fn from(StoredAttribute { name, value }: StoredAttribute) -> Self {
        Self { name, value: value.map_or(CibValue::Withheld { public: None }, CibValue::Plain) }
    }
}

/// One step of a path. As in Pacemaker, a key without an id means the first element of that name.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct ElementKey {
    pub(super) name: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(super) id: String,
}

impl ElementKey {
    pub(super) fn of(element: CibElement<'_>) -> Self {
        Self { name: element.name().to_owned(), id: element.id().to_owned() }
    }

    pub(super) fn names(&self, name: &str, id: &str) -> bool {
        self.name == name && (self.id.is_empty() || self.id == id)
    }
}

impl BranchContent {
    pub(super) fn element(&self) -> Option<&CibBranch> {
        if let Self::Element(element) = self { Some(element) } else { None }
    }

    pub(super) fn element_mut(&mut self) -> Option<&mut CibBranch> {
        if let Self::Element(element) = self { Some(element) } else { None }
    }
}

impl CibBranch {
    pub fn of(element: CibElement<'_>) -> Self {
        let content = element.contents().map(|inner| match inner.content() {
            CibContent::Element { .. } => BranchContent::Element(Self::of(inner)),
            CibContent::Comment(text) => BranchContent::Comment(text.clone()),
            CibContent::Text(text) => BranchContent::Text(text.clone()),
        });
        Self { content: content.collect(), ..Self::without_content(element) }
    }

    pub fn without_content(element: CibElement<'_>) -> Self {
        let attributes = element.all_attributes().iter();
        let attributes = attributes.map(|one| BranchAttribute { name: one.name.clone(), value: one.value.clone() });
        Self { name: element.name().to_owned(), attributes: attributes.collect(), content: Vec::new() }
    }

    pub(super) fn value(&self, name: &str) -> Option<&CibValue> {
        self.attributes.iter().find(|attribute| attribute.name == name).map(|attribute| &attribute.value)
    }

    /// The value of an attribute; empty if it is missing or secret.
    pub(super) fn get(&self, name: &str) -> &str {
        self.value(name).and_then(CibValue::public).unwrap_or_default()
    }

    pub(super) fn key(&self) -> ElementKey {
        ElementKey { name: self.name.clone(), id: self.get("id").to_owned() }
    }

    pub(super) fn children(&self) -> impl Iterator<Item = &Self> {
        Stepwise(self.content.iter().filter_map(BranchContent::element))
    }

    pub(super) fn children_mut(&mut self) -> impl Iterator<Item = &mut Self> {
        self.content.iter_mut().filter_map(BranchContent::element_mut)
    }

    pub(super) fn position_of(&self, key: &ElementKey) -> Option<usize> {
        self.content.iter().position(|inner| inner.element().is_some_and(|one| key.names(&one.name, one.get("id"))))
    }

    /// The element at the end of a path, or else the first key of it that names none.
    pub(super) fn follow<'p>(&mut self, path: &'p [ElementKey]) -> Result<&mut Self, &'p ElementKey> {
        path.iter().try_fold(self, |outer, key| {
            outer.children_mut().find(|child| key.names(&child.name, child.get("id"))).ok_or(key)
        })
    }

    /// Whether its attributes are those of `other`. A withheld value counts as equal to any.
    pub(super) fn has_same_attributes(&self, other: &Self) -> bool {
        self.attributes.len() == other.attributes.len()
            && self.attributes.iter().all(|own| {
                let theirs = other.value(&own.name).map(CibValue::exact);
                theirs.is_some_and(|theirs| theirs.zip(own.value.exact()).is_none_or(|(theirs, own)| theirs == own))
            })
    }

    /// Whether its tree is that of `other`, without regard to comments and empty sets.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.name == other.name
            && self.has_same_attributes(other)
            && self.effective_children().count() == other.effective_children().count()
            && self.effective_children().zip(other.effective_children()).all(|(own, theirs)| own.is_same(theirs))
    }

    /// Pacemaker's tools leave an empty set when they remove a meta attribute, for example after a restart.
    fn effective_children(&self) -> impl Iterator<Item = &Self> {
        self.children().filter(|child| {
            !(child.name == "meta_attributes" && child.content.is_empty() && child.value("id").is_some())
        })
    }

    pub(super) fn into_document(self) -> CibDocument {
        let mut parts = Vec::new();
        flatten(BranchContent::Element(self), None, &mut parts);
        CibDocument::new(parts)
    }
}

fn flatten(inner: BranchContent, parent: Option<usize>, parts: &mut Vec<CibPart>) {
    let position = parts.len();
    let mut below = Vec::new();
    let content = match inner {
        BranchContent::Element(CibBranch { name, attributes, content }) => {
            below = content;
            let attributes = attributes.into_iter().map(|BranchAttribute { name, value }| CibAttribute { name, value });
            CibContent::Element { name, attributes: attributes.collect() }
        }
        BranchContent::Comment(text) => CibContent::Comment(text),
        BranchContent::Text(text) => CibContent::Text(text),
    };
    parts.push(CibPart { parent, end: position, content });
    for child in below {
        flatten(child, Some(position), parts);
    }
    parts[position].end = parts.len();
}
