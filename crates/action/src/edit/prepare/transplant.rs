//! The same element in two configurations, and its copy from one into the other.

use crate::model::tools::cib::{CibBranch, CibDocument, CibElement, CibRevision, changes};

/// The element of a document that stands for one of another document. A resource is found in any group, and a node by its name.
pub(super) fn counterpart<'c>(document: &'c CibDocument, element: CibElement<'_>) -> Option<CibElement<'c>> {
    match element.name() {
        "configuration" => Some(document.configuration()),
        "node" => document.root().in_section("nodes", "node").find(|node| node.get("uname") == element.get("uname")),
        name if is_owner(element) => document.root().lookup(name, element.id()),
        _ => counterpart(document, element.parent()?)?.children().find(|child| is_namesake(*child, element)),
    }
}

/// Whether it has settings of its own, and is never created only for their sake.
pub(super) fn is_owner(element: CibElement<'_>) -> bool {
    element.is_resource() || matches!(element.name(), "template" | "node")
}

fn is_namesake(one: CibElement<'_>, other: CibElement<'_>) -> bool {
    one.name() == other.name() && one.id() == other.id()
}

pub(super) fn is_equal(one: CibElement<'_>, other: CibElement<'_>) -> bool {
    changes(one, other).is_empty()
}

/// The document with a copy of an element of another one, in the same place. A set or a section around it is created.
/// `None`: the document lacks its resource or its node.
pub(super) fn plant(document: &CibDocument, element: CibElement<'_>) -> Option<CibDocument> {
    plant_as(document, element, CibBranch::of(element))
}

fn plant_as(document: &CibDocument, element: CibElement<'_>, copy: CibBranch) -> Option<CibDocument> {
    let parent = element.parent()?;
    let Some(place) = counterpart(document, parent) else {
        let content = parent.each("rule").map(CibBranch::of).chain([copy]);
        let parent = Some(parent).filter(|parent| !is_owner(*parent))?;
        return plant_as(document, parent, CibBranch::without_content(parent).with_children(content));
    };

    let earlier: Vec<_> = parent.children().take_while(|sibling| !sibling.is_same(element)).collect();
    let before = earlier.iter().rev().find_map(|sibling| place.children().find(|own| is_namesake(*own, *sibling)));
    let revision = CibRevision::default();
    // The rule of a set must stay its first element.
    let revision = match (before, place.children().find(|own| own.name() != "rule")) {
        (Some(before), _) => revision.replace(before, [CibBranch::of(before), copy]),
        (None, Some(first)) => revision.replace(first, [copy, CibBranch::of(first)]),
        (None, None) => revision.append(place, [copy]),
    };
    Some(revision.apply(document))
}
