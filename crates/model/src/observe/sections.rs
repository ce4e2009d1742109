//! The sections of the CIB that the watcher sends → the location constraints, options and node attributes of a view.

use hatui_parsers::ParseError;

use super::read_cib_piece;
use crate::model::tools::cib::{CibDocument, CibElement, CibSetting, SetKind};
use crate::model::{ClusterOption, LeftoverKind, Location, NodeAttribute, NodeName, ResourceId, Role, Score, Text};

/// Reads the output of `cibadmin -Q -o SECTION`.
pub(super) fn read(output: &[u8]) -> Result<CibDocument, ParseError> {
    read_cib_piece(output, &["cib", "crm_config", "nodes", "constraints"])
}

/// The configured cluster options.
pub(super) fn cluster_options(cib: CibElement<'_>) -> Vec<ClusterOption> {
    let options = cib.usual_settings(SetKind::Options);
    options.into_iter().map(|option| (Text::new(option.name), shown(option))).collect()
}

/// The permanent attributes of nodes.
pub(super) fn node_attributes(cib: CibElement<'_>) -> Vec<NodeAttribute> {
    let mut all = Vec::new();
    for node in cib.in_section("nodes", "node").filter(|node| !node.get("uname").is_empty()) {
        for attribute in node.usual_settings(SetKind::Instance) {
            all.push((NodeName::new(node.get("uname")), Text::new(attribute.name), shown(attribute)));
        }
    }
    all
}

fn shown(setting: CibSetting<'_>) -> Text {
    Text::new(setting.text().unwrap_or("•••"))
}

/// The location constraints.
pub(crate) fn locations(cib: CibElement<'_>) -> Vec<Location> {
    cib.in_section("constraints", "rsc_location").filter(|one| !one.id().is_empty()).map(location).collect()
}

pub(crate) fn location(constraint: CibElement<'_>) -> Location {
    // An older notation has the rules in `lifetime`.
    let lifetimes = constraint.each("lifetime").flat_map(|lifetime| lifetime.each("rule"));
    let rules: Vec<_> =
        constraint.each("rule").chain(lifetimes).map(|rule| rule.referenced().unwrap_or(rule)).collect();
    let only = if let [rule] = rules.as_slice() { Some(*rule) } else { None };
    let ends: Option<Vec<_>> = rules.iter().copied().map(end_of).collect();
    let node = constraint.attribute("node");
    let score = constraint.attribute("score");
    // The scheduler reads the role of the constraint only if it has a node and a score, otherwise that of each rule.
    let with_role = if node.and(score).is_some() { Some(constraint) } else { only };
    Location {
        id: Text::new(constraint.id()),
        resource: constraint.attribute("rsc").map(ResourceId::new),
        node: node.or_else(|| node_of(only?)).filter(|name| !name.is_empty()).map(NodeName::new),
        score: score.or_else(|| only?.attribute("score")).and_then(Score::parse),
        role: with_role.and_then(|element| limiting_role(constraint, element.attribute("role")?)),
        ends: ends.and_then(|ends| ends.first().copied()).filter(|end| !end.is_empty()).map(Text::new),
    }
}

/// Started and Unpromoted are no limit: an instance must be both before it is promoted.
fn limiting_role(constraint: CibElement<'_>, role: &str) -> Option<Text> {
    if ["started", "unpromoted", "slave"].iter().any(|other| role.eq_ignore_ascii_case(other)) {
        return None;
    }
    // DRBD's handler accepts its constraint only with its own spelling of the role.
    let is_of_handler = LeftoverKind::of(constraint.id()) == Some(LeftoverKind::DrbdHandler);
    Some(if is_of_handler { Text::new(role) } else { Text::new(Role::from(role).word()) })
}

/// The conditions of a rule that must all be true; none if one of several is enough.
fn conditions(rule: CibElement<'_>) -> impl Iterator<Item = CibElement<'_>> {
    let needs_all = !rule.get("boolean-op").eq_ignore_ascii_case("or") || rule.children().count() == 1;
    rule.children().filter(move |_| needs_all)
}

/// When a rule expires: the end of its date range.
fn end_of(rule: CibElement<'_>) -> Option<&str> {
    conditions(rule).find_map(|condition| match (condition.name(), condition.attribute("operation")) {
        ("date_expression", None | Some("lt" | "in_range")) => condition.attribute("end"),
        ("rule", _) => end_of(condition),
        _ => None,
    })
}

/// The node of a rule, if it has a condition on `#uname`.
fn node_of(rule: CibElement<'_>) -> Option<&str> {
    conditions(rule).find(|test| test.get("attribute") == "#uname" && test.get("operation") == "eq")?.attribute("value")
}
