//! The resources that each location constraint is about.

use regex_lite::Regex;

use crate::model::tools::cib::CibElement;
use crate::model::tools::pacemaker::locations::{LocationIndex, LocationUse};
use crate::model::{ResourceId, Role, Score, Text};

pub fn location_index(cib: CibElement<'_>) -> LocationIndex {
    let mut index = LocationIndex::default();
    for constraint in cib.in_section("constraints", "rsc_location") {
        for id in constraint.attribute("rsc").into_iter().flat_map(|id| cib.resources_named(id)) {
            add(&mut index, id, usage(constraint, constraint));
        }
        for set in constraint.each("resource_set").filter_map(CibElement::referenced) {
            for id in set.children().flat_map(|member| cib.resources_named(member.id())) {
                add(&mut index, id, usage(constraint, set));
            }
        }
        if let Some(pattern) = constraint.attribute("rsc-pattern") {
            add_matches(&mut index, constraint, pattern);
        }
    }
    index
}

/// A pattern is matched with the top-level resources. With `!` before it, it selects the others.
fn add_matches(index: &mut LocationIndex, constraint: CibElement<'_>, pattern: &str) {
    let Ok(regex) = Regex::new(pattern.strip_prefix('!').unwrap_or(pattern)) else { return };
    let resources = constraint.section("resources").into_iter().flat_map(CibElement::children);
    for resource in resources.filter(|element| element.is_resource()) {
        let captures = regex.captures(resource.id());
        if captures.is_some() != pattern.starts_with('!') {
            let groups = captures.iter().flat_map(regex_lite::Captures::iter).take(10);
            let submatches = groups.map(|group| Text::new(group.map_or("", |group| group.as_str()))).collect();
            add(index, resource.id(), LocationUse { submatches, ..usage(constraint, constraint) });
        }
    }
}

fn usage(constraint: CibElement<'_>, set: CibElement<'_>) -> LocationUse {
    LocationUse {
        constraint: Text::new(constraint.id()),
        role: set.attribute("role").or(constraint.attribute("role")).map(Role::from),
        score: set.attribute("score").or(constraint.attribute("score")).and_then(Score::parse),
        submatches: Vec::new(),
    }
}

fn add(index: &mut LocationIndex, id: &str, usage: LocationUse) {
    index.0.entry(ResourceId::new(id)).or_default().push(usage);
}
