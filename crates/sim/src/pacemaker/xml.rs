//! The documents that Pacemaker's tools exchange: elements and attributes, without text.

use core::fmt::{self, Write as _};
use std::borrow::Cow;

use roxmltree::{Attribute, Document, Node};

/// An element with its attributes in order and its children.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Element {
    pub(crate) name: String,
    pub(crate) attributes: Vec<(String, String)>,
    pub(crate) children: Vec<Self>,
}

impl Element {
    pub(crate) fn new(name: &str, attributes: &[(&str, &str)]) -> Self {
        let own = |(key, value): &(&str, &str)| ((*key).to_owned(), (*value).to_owned());
        Self { name: name.to_owned(), attributes: attributes.iter().map(own).collect(), children: Vec::new() }
    }

    pub(crate) fn with(mut self, child: Self) -> Self {
        self.children.push(child);
        self
    }

    /// The value of an attribute.
    pub(crate) fn get(&self, key: &str) -> Option<&str> {
        self.attributes.iter().find(|(name, _)| name == key).map(|(_, value)| value.as_str())
    }

    pub(crate) fn id(&self) -> &str {
        self.get("id").unwrap_or("")
    }

    pub(crate) fn set(&mut self, key: &str, value: &str) {
        match self.attributes.iter_mut().find(|(name, _)| name == key) {
            Some((_, old)) => value.clone_into(old),
            None => self.attributes.push((key.to_owned(), value.to_owned())),
        }
    }

    /// The first child of this name.
    pub(crate) fn child(&self, name: &str) -> Option<&Self> {
        self.children.iter().find(|child| child.name == name)
    }

    /// The first child of this name, made if it is not there.
    pub(crate) fn child_mut(&mut self, name: &str) -> &mut Self {
        let index = self.children.iter().position(|child| child.name == name).unwrap_or_else(|| {
            self.children.push(Self::new(name, &[]));
            self.children.len() - 1
        });
        &mut self.children[index]
    }

    pub(crate) fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Self> + 'a {
        self.children.iter().filter(move |child| child.name == name)
    }

    /// The element with this id in the tree, this one included.
    pub(crate) fn find_id(&self, id: &str) -> Option<&Self> {
        if self.get("id") == Some(id) {
            return Some(self);
        }
        self.children.iter().find_map(|child| child.find_id(id))
    }

    /// Reads a document.
    pub(crate) fn parse(text: &str) -> Result<Self, roxmltree::Error> {
        Document::parse(text).map(|document| Self::from_node(document.root_element()))
    }

    fn from_node(node: Node<'_, '_>) -> Self {
        let own = |attribute: Attribute<'_, '_>| (attribute.name().to_owned(), attribute.value().to_owned());
        Self {
            name: node.tag_name().name().to_owned(),
            attributes: node.attributes().map(own).collect(),
            children: node.children().filter(Node::is_element).map(Self::from_node).collect(),
        }
    }

    fn write(&self, f: &mut fmt::Formatter<'_>, level: usize) -> fmt::Result {
        let name = &self.name;
        let indent = "  ".repeat(level);
        write!(f, "{indent}<{name}")?;
        for (key, value) in &self.attributes {
            write!(f, " {key}=\"{}\"", escaped(value))?;
        }
        if self.children.is_empty() {
            return f.write_str("/>\n");
        }
        f.write_str(">\n")?;
        self.children.iter().try_for_each(|child| child.write(f, level + 1))?;
        writeln!(f, "{indent}</{name}>")
    }
}

/// As libxml2 writes it for Pacemaker: two spaces a level, one element a line, no declaration.
impl fmt::Display for Element {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write(f, 0)
    }
}

/// Escaped once, as between double quotes.
pub(crate) fn escaped(text: &str) -> Cow<'_, str> {
    // Most values need no escape. In a debug build this loop finds that out much faster than one over `chars`.
    let mut rest = text.as_bytes();
    while let [b'?'..=b'~' | b'\''..=b';' | b' ', after @ ..] = rest {
        rest = after;
    }
    if rest.is_empty() {
        return Cow::Borrowed(text);
    }

    let mut out = String::new();
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            c if c.is_ascii() => out.push(c),
            c => {
                let _ = write!(out, "&#x{:X};", u32::from(c));
            }
        }
    }
    Cow::Owned(out)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn xml_round_trips() {
        let text = "<a x=\"1 &lt; 2 &amp; &quot;&#xFC;&quot;\">\n  <b/>\n  <c id=\"7\">\n    <d/>\n  </c>\n</a>\n";
        let root = Element::parse(text).unwrap();
        assert_eq!(root.get("x"), Some("1 < 2 & \"ü\""));
        assert_eq!(root.find_id("7").unwrap().children.len(), 1);
        assert_eq!(root.to_string(), text);
    }
}
