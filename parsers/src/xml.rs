//! Access to the XML of Pacemaker, which roxmltree parses, with limits.
//!
//! Malformed XML and malformed booleans and numbers are errors with a position.

use std::borrow::Cow;
use std::str::FromStr;

use memchr::{memchr, memchr_iter, memmem};
use roxmltree::{Attribute, Document, Error, Node, ParsingOptions, StringStorage, TextPos};

use crate::ParseError;
use crate::error::Expected;

/// Text of a document: borrowed, unless an entity was resolved.
pub type Text<'a> = Cow<'a, str>;

/// The largest document, in bytes: enough for about 20 000 resources.
pub const MAX_DOCUMENT_BYTES: usize = 16 << 20;
/// The most elements, texts and comments; in a cluster of four nodes a resource has about 10.
const MAX_NODES: u32 = 1 << 20;
/// The deepest nesting; a bundle in a status has 5 levels, a rule in a CIB about 10.
const MAX_DEPTH: usize = 64;
/// The most attributes of one element; Pacemaker writes about 20. The parser compares each with all others.
const MAX_ATTRIBUTES: usize = 256;
/// The most namespaces; Pacemaker uses none. The parser may search all of them for each element.
const MAX_NAMESPACES: usize = 256;

/// An error: its position in bytes from the start of the document, and what was expected.
pub(crate) struct Fault(pub(crate) usize, pub(crate) Expected);

/// Parses a document of the tool `format`, whose root is one of `roots`.
pub(crate) fn read<'a, T>(
    format: &'static str,
    roots: &[&str],
    document: &'a [u8],
    read_root: impl for<'d> FnOnce(Element<'d, 'a>) -> Result<T, Fault>,
) -> Result<T, ParseError> {
    // An XML declaration must be at the start.
    let document = document.trim_ascii_start();
    let fail = |Fault(offset, expected)| ParseError::at(format, document, offset, expected);
    let text = std::str::from_utf8(document).map_err(|error| fail(Fault(error.valid_up_to(), "UTF-8")))?;
    let tree = parse_within_limits(text).map_err(fail)?;
    let root = Element(tree.root_element());
    if !roots.contains(&root.name()) {
        return Err(fail(Fault(0, "a root element of this tool")));
    }
    read_root(root).map_err(fail)
}

/// The tree of any document within the limits. Its positions count from the start of `text`.
pub fn tree(text: &str) -> Option<Document<'_>> {
    parse_within_limits(text).ok()
}

fn parse_within_limits(text: &str) -> Result<Document<'_>, Fault> {
    // Limits for input whose parsing time grows faster than its size.
    let suspect = text.split('<').any(|tag| memchr_iter(b'=', tag.as_bytes()).count() > MAX_ATTRIBUTES);
    let exceeds_limits = (suspect && has_too_many_attributes(text.as_bytes()))
        || memmem::find_iter(text.as_bytes(), b"xmlns").count() > MAX_NAMESPACES;
    if exceeds_limits || text.len() > MAX_DOCUMENT_BYTES {
        return Err(Fault(0, "at most 16 MiB, and 256 attributes per element"));
    }
    let options = ParsingOptions { nodes_limit: MAX_NODES, ..ParsingOptions::default() };
    let tree = Document::parse_with_options(text, options).map_err(|error| fault(text, &error))?;
    if tree.descendants().any(|node| node.ancestors().nth(MAX_DEPTH + 1).is_some()) {
        return Err(Fault(0, "at most 64 nested elements"));
    }
    Ok(tree)
}

/// Whether an element has too many attributes. Texts, comments and values may contain any number of `=`.
fn has_too_many_attributes(document: &[u8]) -> bool {
    const SECTIONS: [(&[u8], &[u8]); 3] = [(b"<!--", b"-->"), (b"<![CDATA[", b"]]>"), (b"<?", b"?>")];
    let mut rest = document;
    while let Some(start) = memchr(b'<', rest) {
        rest = &rest[start..];
        if let Some((opening, closing)) = SECTIONS.iter().find(|(opening, _)| rest.starts_with(opening)) {
            rest = &rest[opening.len()..];
            let Some(end) = memmem::find(rest, closing) else { return false };
            rest = &rest[end..];
            continue;
        }
        rest = &rest[1..];
        let (mut quote, mut attributes) = (None, 0);
        // The parser rejects a value with `<`.
        for byte in rest.iter().copied().take_while(|byte| *byte != b'<') {
            match quote {
                Some(open) if byte == open => quote = None,
                Some(_) => {}
                None if byte == b'>' => break,
                None if matches!(byte, b'"' | b'\'') => quote = Some(byte),
                None => attributes += usize::from(byte == b'='),
            }
        }
        if attributes > MAX_ATTRIBUTES {
            return true;
        }
    }
    false
}

fn fault(text: &str, error: &Error) -> Fault {
    if matches!(error, Error::NoRootNode | Error::UnclosedRootNode | Error::UnexpectedEndOfStream) {
        return Fault(text.len(), "a closing tag");
    }
    // Row and column start at 1; columns count characters.
    let TextPos { row, col } = error.pos();
    let line: usize = text.split_inclusive('\n').take(row as usize - 1).map(str::len).sum();
    let column = text.get(line..).unwrap_or_default().chars().take(col as usize - 1).map(char::len_utf8);
    Fault(line + column.sum::<usize>(), "well-formed XML")
}

/// An element.
///
/// In legacy documents the value `(null)` counts as missing: `fprintf` writes it for a missing value.
#[derive(Clone, Copy)]
pub(crate) struct Element<'d, 'a>(Node<'d, 'a>);

/// What an element can contain.
pub(crate) enum Content<'d, 'a> {
    Element(Element<'d, 'a>),
    Comment(&'d str),
    /// Without the white space around it.
    Text(&'d str),
}

impl<'d, 'a> Element<'d, 'a> {
    pub(crate) fn name(self) -> &'a str {
        self.0.tag_name().name()
    }

    /// Its child elements.
    pub(crate) fn children(self) -> impl Iterator<Item = Self> {
        self.0.children().filter(Node::is_element).map(Element)
    }

    /// Its child elements, comments and texts, without the indentation between them.
    pub(crate) fn contents(self) -> impl Iterator<Item = Content<'d, 'a>> {
        self.0.children().filter_map(|node| {
            if node.is_element() {
                Some(Content::Element(Element(node)))
            } else if node.is_comment() {
                node.text().map(Content::Comment)
            } else {
                node.text().map(str::trim_ascii).filter(|text| !text.is_empty()).map(Content::Text)
            }
        })
    }

    /// Its child elements with this name.
    pub(crate) fn each(self, name: &str) -> impl Iterator<Item = Self> {
        self.children().filter(move |child| child.name() == name)
    }

    /// The first child element with this name.
    pub(crate) fn child(self, name: &str) -> Option<Self> {
        self.each(name).next()
    }

    /// Parses each child element with this name.
    pub(crate) fn all<T>(self, name: &str, read: impl Fn(Self) -> Result<T, Fault>) -> Result<Vec<T>, Fault> {
        self.each(name).map(read).collect()
    }

    /// Parses the elements of a section; `None` if the section is missing.
    pub(crate) fn section<T>(
        self,
        section: &str,
        name: &str,
        read: impl Fn(Self) -> Result<T, Fault>,
    ) -> Result<Option<Vec<T>>, Fault> {
        self.child(section).map(|section| section.all(name, read)).transpose()
    }

    /// Its text content.
    pub(crate) fn content(self) -> Text<'a> {
        self.0.text_storage().map_or_default(text_of)
    }

    fn attribute(self, name: &str) -> Option<Attribute<'d, 'a>> {
        let legacy = || self.0.document().root_element().has_tag_name("crm_mon");
        self.0.attribute_node(name).filter(|attribute| attribute.value() != "(null)" || !legacy())
    }

    /// The names and values of all attributes.
    pub(crate) fn attributes(self) -> impl Iterator<Item = (&'a str, Text<'a>)> {
        self.0.attributes().map(|attribute| (attribute.name(), text_of(attribute.value_storage())))
    }

    /// The value of an attribute.
    pub(crate) fn text(self, name: &str) -> Option<Text<'a>> {
        self.attribute(name).map(|attribute| text_of(attribute.value_storage()))
    }

    /// The value of an attribute, parsed by `read`. Empty values count as missing: sanitised documents contain them.
    pub(crate) fn value<T>(
        self,
        name: &str,
        expected: Expected,
        read: impl FnOnce(&str) -> Option<T>,
    ) -> Result<Option<T>, Fault> {
        match self.attribute(name).filter(|attribute| !attribute.value().is_empty()) {
            Some(attribute) => {
                read(attribute.value()).map(Some).ok_or_else(|| Fault(attribute.range_value().start, expected))
            }
            None => Ok(None),
        }
    }

    /// A boolean: `true` or `false`, in a CIB also `1` or `0`.
    pub(crate) fn boolean(self, name: &str) -> Result<Option<bool>, Fault> {
        self.value(name, "true or false", |value| match value {
            "true" | "1" => Some(true),
            "false" | "0" => Some(false),
            _ => None,
        })
    }

    /// A decimal number.
    pub(crate) fn number<N: FromStr>(self, name: &str) -> Result<Option<N>, Fault> {
        self.value(name, "a number in range", |value| value.parse().ok())
    }

    /// Milliseconds: `26ms`, or a number without unit.
    pub(crate) fn milliseconds(self, name: &str) -> Result<Option<u64>, Fault> {
        self.value(name, "milliseconds such as 26ms", |value| value.strip_suffix("ms").unwrap_or(value).parse().ok())
    }
}

fn text_of<'a>(storage: &StringStorage<'a>) -> Text<'a> {
    match storage {
        StringStorage::Borrowed(text) => Text::from(*text),
        StringStorage::Owned(_) => Text::from(storage.as_str().to_owned()),
    }
}
