//! The elements of a CIB as they are, to compare configurations.

use std::collections::BTreeMap;

use super::read;
use crate::ParseError;
use crate::xml::{Element, Text};

/// An element. It can contain secrets, and is therefore never printed.
#[derive(Clone, PartialEq, Eq)]
pub struct Entry<'a> {
    /// Its name: `primitive`.
    pub name: &'a str,
    /// Its attributes.
    pub attributes: BTreeMap<&'a str, Text<'a>>,
    /// The elements in it, in their order.
    pub children: Vec<Self>,
}

impl Entry<'_> {
    /// The value of an attribute; empty if it is missing.
    pub fn get(&self, name: &str) -> &str {
        self.attributes.get(name).map_or("", |value| value)
    }

    /// This element and all below it, in the order of the document.
    pub fn tree(&self) -> Vec<&Self> {
        core::iter::once(self).chain(self.children.iter().flat_map(Self::tree)).collect()
    }

    /// The elements of the tree with this name.
    pub fn all(&self, name: &str) -> Vec<&Self> {
        self.tree().into_iter().filter(|entry| entry.name == name).collect()
    }

    /// The element of the tree with this id.
    pub fn find(&self, id: &str) -> Option<&Self> {
        if self.get("id") == id { Some(self) } else { self.children.iter().find_map(|child| child.find(id)) }
    }

    /// The names and values in the sets of this element: its parameters, meta attributes or options.
    pub fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        let pairs = self.children.iter().flat_map(|set| &set.children).filter(|pair| pair.name == "nvpair");
        pairs.map(|pair| (pair.get("name"), pair.get("value")))
    }

    /// The first value with this name in the sets of this element.
    pub fn value(&self, name: &str) -> Option<&str> {
        self.pairs().find(|(key, _)| *key == name).map(|(_, value)| value)
    }

    /// An option of the cluster, if this is the element `configuration`.
    pub fn option(&self, name: &str) -> Option<&str> {
        self.children.iter().find(|section| section.name == "crm_config")?.value(name)
    }

    /// The elements below this one that contain an id, from the outside in, and that element itself.
    pub fn around(&self, id: &str) -> Vec<&Self> {
        let Some(child) = self.children.iter().find(|child| child.find(id).is_some()) else { return Vec::new() };
        core::iter::once(child).chain(child.around(id)).collect()
    }
}

/// Parses the output of `cibadmin -Q` or `cibadmin -Q -o configuration`: the element `configuration`.
pub fn configuration(document: &[u8]) -> Result<Entry<'_>, ParseError> {
    read(document, &["cib", "configuration"], |root| Ok(entry(root.child("configuration").unwrap_or(root))))
}

fn entry<'a>(e: Element<'_, 'a>) -> Entry<'a> {
    Entry { name: e.name(), attributes: e.attributes().collect(), children: e.children().map(entry).collect() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn attributes_and_the_order_of_elements_are_kept() {
        let document =
            br#"<cib epoch="3"><configuration><group id="web"><primitive id="b"/><primitive id="a" type="x &amp; y"/>
            </group></configuration><status/></cib>"#;
        let configuration = configuration(document).unwrap();
        let [group] = configuration.children.as_slice() else { panic!("not one element") };
        let ids: Vec<_> = group.children.iter().map(|child| &*child.attributes["id"]).collect();
        assert_eq!((group.name, ids), ("group", vec!["b", "a"]));
        assert_eq!(group.children[1].attributes["type"], "x & y");
    }

    #[test]
    fn parse_error_omits_document_content() {
        let error = configuration(br#"<configuration><nvpair name="passwd" value="hunter2"></x>"#).err().unwrap();
        assert!(!error.to_string().contains("hunter2"), "{error}");
    }
}
