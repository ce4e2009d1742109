//! XML for Pacemaker, with one element on each line.

use super::{CibContent, CibElement, SetKind};
use crate::model::values::text::Text;

/// An element that is being written. Every value in it is escaped. It can contain secrets, and so has no `Debug` or `Display`.
#[derive(Clone)]
pub struct CibXml {
    name: String,
    attributes: String,
    /// The lines in it; `None`: it is written as one tag.
    content: Option<String>,
}

/// Why an element cannot be written: hatui has only stars for a value in it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WithheldValue {
    /// The id of the element with that value.
    pub element: Text,
}

impl CibXml {
    pub fn new(name: &str) -> Self {
        Self { name: name.to_owned(), attributes: String::new(), content: None }
    }

    pub fn with_id(name: &str, id: &str) -> Self {
        Self::new(name).attribute("id", id)
    }

    /// A set with these names and values.
    pub fn set<'p>(kind: SetKind, id: &str, pairs: impl IntoIterator<Item = (&'p str, &'p str)>) -> Self {
        Self::with_id(kind.tag(), id).children(pairs.into_iter().map(|(name, value)| Self::pair(id, name, value)))
    }

    /// A pair in a set, with the id that Pacemaker's own tools would give it.
    pub fn pair(set: &str, name: &str, value: &str) -> Self {
        Self::with_id("nvpair", &format!("{set}-{name}")).attribute("name", name).attribute("value", value)
    }

    pub fn attribute(mut self, name: &str, value: &str) -> Self {
        self.attributes.extend([" ", name, "=\""]);
        push_escaped(&mut self.attributes, value);
        self.attributes.push('"');
        self
    }

    pub fn child(self, child: Self) -> Self {
        self.children([child])
    }

    pub fn children(mut self, children: impl IntoIterator<Item = Self>) -> Self {
        self.content.get_or_insert_default().extend(children.into_iter().map(Self::into_text));
        self
    }

    /// A copy of an element with all that is in it, including its secrets.
    pub fn copy_of(element: CibElement<'_>) -> Result<Self, WithheldValue> {
        let mut xml = Self::new(element.name());
        for attribute in element.all_attributes() {
            let value = attribute.value.exact().ok_or_else(|| WithheldValue { element: Text::new(element.id()) })?;
            xml = xml.attribute(&attribute.name, value);
        }
        for inner in element.contents() {
            let content = xml.content.get_or_insert_default();
            match inner.content() {
                CibContent::Element { .. } => content.push_str(&Self::copy_of(inner)?.into_text()),
                CibContent::Comment(text) => content.extend(["<!--", text, "-->\n"]),
                CibContent::Text(text) => {
                    push_escaped(content, text);
                    content.push('\n');
                }
            }
        }
        Ok(xml)
    }

    /// The XML in one line, for an argument of a command.
    pub fn into_line(self) -> String {
        self.into_text().replace('\n', "")
    }

    /// The XML, which ends with a line break.
    pub fn into_text(self) -> String {
        let Self { name, attributes, content } = self;
        match content {
            Some(content) => format!("<{name}{attributes}>\n{content}</{name}>\n"),
            None => format!("<{name}{attributes}/>\n"),
        }
    }
}

fn push_escaped(xml: &mut String, text: &str) {
    for c in text.chars() {
        match c {
            '&' => xml.push_str("&amp;"),
            '<' => xml.push_str("&lt;"),
            '>' if xml.ends_with("]]") => xml.push_str("&gt;"),
            '"' => xml.push_str("&quot;"),
            // A parser would turn these into spaces.
            '\t' => xml.push_str("&#9;"),
            '\n' => xml.push_str("&#10;"),
            '\r' => xml.push_str("&#13;"),
            _ => xml.push(c),
        }
    }
}
