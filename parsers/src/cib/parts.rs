//! A CIB, or a piece of one, as a flat list that loses nothing.

use super::read;
use crate::ParseError;
use crate::xml::{Content, Element};

/// An element, a comment or a text. It can contain secrets, and is therefore never printed.
pub struct Part {
    /// The position of the element around it.
    pub parent: Option<usize>,
    /// The position after the last part in it.
    pub end: usize,
    pub content: PartContent,
}

pub enum PartContent {
    Element { name: String, attributes: Vec<PartAttribute> },
    Comment(String),
    Text(String),
}

pub struct PartAttribute {
    pub name: String,
    pub value: String,
}

/// How much of a document is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    Whole,
    /// The status is most of a CIB, and few questions need it.
    WithoutStatus,
}

/// Parses the output of `cibadmin -Q`, whose root must be one of `roots`. The parts are in the order of the document.
pub fn parts(document: &[u8], roots: &[&str], extent: Extent) -> Result<Vec<Part>, ParseError> {
    read(document, roots, |root| {
        let mut parts = Vec::new();
        add(root, None, extent, &mut parts);
        Ok(parts)
    })
}

fn add(element: Element<'_, '_>, parent: Option<usize>, extent: Extent, parts: &mut Vec<Part>) {
    let position = parts.len();
    let attributes =
        element.attributes().map(|(name, value)| PartAttribute { name: name.to_owned(), value: value.into_owned() });
    let content = PartContent::Element { name: element.name().to_owned(), attributes: attributes.collect() };
    parts.push(Part { parent, end: position, content });
    for inner in element.contents() {
        let content = match inner {
            Content::Element(child) => {
                if extent == Extent::Whole || parent.is_some() || child.name() != "status" {
                    add(child, Some(position), extent, parts);
                }
                continue;
            }
            Content::Comment(text) => PartContent::Comment(text.to_owned()),
            Content::Text(text) => PartContent::Text(text.to_owned()),
        };
        parts.push(Part { parent: Some(position), end: parts.len() + 1, content });
    }
    parts[position].end = parts.len();
}
