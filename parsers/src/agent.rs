//! The metadata of an agent, as `crm_resource --show-metadata` prints it: OCF 1.0 and 1.1, and the dialect of fence agents.
//!
//! Agents write it by hand, so a mark that is unreadable counts as unset.

use memchr::memmem;

use crate::ParseError;
use crate::xml::{self, Element, Text};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Agent<'a> {
    /// The version of OCF.
    pub standard: Option<Text<'a>>,
    pub summary: Text<'a>,
    pub description: Text<'a>,
    pub parameters: Vec<Parameter<'a>>,
    pub actions: Vec<Action<'a>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Parameter<'a> {
    pub name: Text<'a>,
    pub kind: Option<Text<'a>>,
    pub default: Option<Text<'a>>,
    pub choices: Vec<Text<'a>>,
    pub summary: Text<'a>,
    pub description: Text<'a>,
    pub marks: Vec<Mark>,
    pub unique_group: Option<Text<'a>>,
    pub obsoletes: Option<Text<'a>>,
    pub replaced_with: Vec<Text<'a>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    Required,
    Unique,
    Reloadable,
    Private,
    Deprecated,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Action<'a> {
    pub name: Text<'a>,
    pub timeout: Option<Text<'a>>,
    pub interval: Option<Text<'a>>,
    pub role: Option<Text<'a>>,
    pub depth: Option<Text<'a>>,
    pub start_delay: Option<Text<'a>>,
    pub is_automatic: bool,
}

const START: &[u8] = b"<resource-agent";
const END: &[u8] = b"</resource-agent>";

/// Parses each element `resource-agent` in the output, which has at least one. What stands around them is ignored: a document
/// type, the result document of a tool, or a stray line of the agent.
pub fn parse(output: &[u8]) -> Result<Vec<Agent<'_>>, ParseError> {
    let mut agents = Vec::new();
    let mut rest = output;
    while let Some(start) = memmem::find(rest, START) {
        rest = &rest[start..];
        let end = memmem::find(rest, END).map_or(rest.len(), |end| end + END.len());
        agents.push(xml::read("agent metadata", &["resource-agent"], &rest[..end], |root| Ok(agent(root)))?);
        rest = &rest[end..];
    }
    if agents.is_empty() {
        return Err(ParseError::at("agent metadata", output, 0, "an element resource-agent"));
    }
    Ok(agents)
}

fn agent<'a>(root: Element<'_, 'a>) -> Agent<'a> {
    Agent {
        standard: root.child("version").map(Element::content),
        summary: root.text("shortdesc").unwrap_or_else(|| in_english(root, "shortdesc")),
        description: in_english(root, "longdesc"),
        parameters: root.each("parameters").flat_map(|list| list.each("parameter")).filter_map(parameter).collect(),
        actions: root.each("actions").flat_map(|list| list.each("action")).filter_map(action).collect(),
    }
}

fn in_english<'a>(owner: Element<'_, 'a>, name: &str) -> Text<'a> {
    let english = owner.each(name).find(|text| text.text("lang").is_some_and(|language| language.starts_with("en")));
    english.or_else(|| owner.child(name)).map_or_default(Element::content)
}

fn parameter<'a>(element: Element<'_, 'a>) -> Option<Parameter<'a>> {
    let content = element.child("content").unwrap_or(element);
    let replacements = element.each("deprecated").flat_map(|mark| mark.each("replaced-with"));
    Some(Parameter {
        name: filled(element, "name")?,
        kind: filled(content, "type"),
        default: filled(content, "default"),
        choices: content.each("option").filter_map(|option| option.text("value")).collect(),
        summary: in_english(element, "shortdesc"),
        description: in_english(element, "longdesc"),
        marks: marks(element),
        unique_group: filled(element, "unique-group"),
        obsoletes: filled(element, "obsoletes"),
        replaced_with: replacements.filter_map(|other| filled(other, "name")).collect(),
    })
}

/// OCF 1.1 writes `deprecated` as an element.
fn marks(parameter: Element<'_, '_>) -> Vec<Mark> {
    let all = [
        ("required", Mark::Required),
        ("unique", Mark::Unique),
        ("reloadable", Mark::Reloadable),
        ("private", Mark::Private),
        ("deprecated", Mark::Deprecated),
    ];
    all.into_iter()
        .filter(|(name, _)| {
            matches!(parameter.text(name).as_deref(), Some("1" | "true" | "yes")) || parameter.child(name).is_some()
        })
        .map(|(_, mark)| mark)
        .collect()
}

fn action<'a>(element: Element<'_, 'a>) -> Option<Action<'a>> {
    Some(Action {
        name: filled(element, "name")?,
        timeout: filled(element, "timeout"),
        interval: filled(element, "interval"),
        role: filled(element, "role"),
        depth: filled(element, "depth"),
        start_delay: filled(element, "start-delay"),
        is_automatic: element.text("automatic").as_deref() == Some("1"),
    })
}

fn filled<'a>(element: Element<'_, 'a>, name: &str) -> Option<Text<'a>> {
    element.text(name).filter(|value| !value.is_empty())
}
