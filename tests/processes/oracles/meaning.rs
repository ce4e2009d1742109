//! A configuration as lines that are equal if Pacemaker reads the same in them. It uses nothing of hatui's model.

use std::collections::BTreeMap;

use roxmltree::{Document, Node};

/// The attributes that say what Pacemaker assumes without them.
const DEFAULTS: [&str; 8] = [
    "rsc-role=Started",
    "with-rsc-role=Started",
    "first-action=start",
    "then-action=start",
    "kind=Mandatory",
    "boolean-op=and",
    "sequential=true",
    "require-all=true",
];

/// One line for each element that says something, with the path to it.
pub(super) fn meaning(cib: &str) -> Vec<String> {
    let document = Document::parse(cib).unwrap();
    let configuration = document.descendants().find(|node| node.has_tag_name("configuration")).unwrap();
    let mut lines = Vec::new();
    for section in configuration.children().filter(Node::is_element) {
        collect(section, "", &mut lines);
    }
    lines.sort();
    lines
}

fn collect(element: Node<'_, '_>, outer: &str, lines: &mut Vec<String>) {
    let name = element.tag_name().name();
    let attributes = attributes(element);
    let is_ordered = matches!(name, "resource_set" | "resource_ref") || element.parent().unwrap().has_tag_name("group");
    let place = if is_ordered { element.prev_siblings().filter(|other| other.has_tag_name(name)).count() } else { 0 };
    let path = format!("{outer}/{}#{place}[{}]", name.replace("master", "clone"), attributes.join(" "));
    if name == "master" {
        lines.push(format!("{path}/meta_attributes#0[]/nvpair#0[name=promotable value=true]"));
    }
    for child in element.children().filter(Node::is_element) {
        collect(child, &path, lines);
    }
    if !attributes.is_empty() {
        lines.push(path);
    }
}

fn attributes(element: Node<'_, '_>) -> Vec<String> {
    let mut all: BTreeMap<_, _> = element.attributes().map(|attribute| (attribute.name(), attribute.value())).collect();
    let has_meaningful_id = match element.tag_name().name() {
        "primitive" | "group" | "clone" | "master" | "resource_ref" => true,
        // Scripts delete these by the id that pcs gives them.
        "rsc_location" | "rsc_colocation" | "rsc_order" => {
            !element.children().any(|child| child.has_tag_name("resource_set"))
        }
        _ => false,
    };
    if !has_meaningful_id {
        all.remove("id");
    }
    if let Some(action) = element.attribute("first-action") {
        all.entry("then-action").or_insert(action);
    }
    let written = all.into_iter().map(|(name, value)| match (name, value) {
        ("interval" | "timeout", _) => format!("{name}={}", value.trim_end_matches('s')),
        (_, "Master") => format!("{name}=Promoted"),
        (_, "Slave") => format!("{name}=Unpromoted"),
        _ => format!("{name}={value}"),
    });
    written.filter(|attribute| !DEFAULTS.contains(&attribute.as_str())).collect()
}
