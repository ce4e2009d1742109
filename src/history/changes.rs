//! The difference between two configurations, as a sentence.

use std::collections::BTreeMap;

use hatui_parsers::history::TransientAttribute;

use crate::model::LeftoverKind;
use crate::model::cib::{CibChange, CibElement, changes};
use crate::model::stored::STOP_MARK;
use crate::observe::public_value;

/// The most differences that a sentence names.
const MOST_DIFFERENCES: usize = 5;

/// Pairs and elements by their names in a sentence: `ip of web-ip`, `rsc_location cli-prefer-web`.
pub(super) type SettingValues = BTreeMap<String, SettingValue>;

pub(super) struct SettingValue {
    /// The value of a pair, or the attributes of an element; `None`: it is a secret.
    text: Option<String>,
    purpose: SettingPurpose,
}

enum SettingPurpose {
    Ordinary,
    ClusterStop,
    /// The constraint of a move, with what it asks for.
    Move(String),
    /// An element within the constraint of a move by hatui.
    PartOfMove,
}

pub(super) fn values<'a>(attributes: impl Iterator<Item = &'a TransientAttribute>) -> SettingValues {
    let values = attributes.map(|attribute| {
        let text = attribute.value.as_deref().and_then(|value| public_value(&attribute.name, value));
        (attribute.name.clone(), SettingValue { text, purpose: SettingPurpose::Ordinary })
    });
    values.collect()
}

/// `None`: nothing differs but secrets, or the places of elements.
pub(super) fn configuration_changes(old: CibElement<'_>, new: CibElement<'_>) -> Option<String> {
    let mut before = SettingValues::new();
    let mut after = SettingValues::new();
    for change in changes(old, new) {
        match change {
            CibChange::Added(element) => after.extend(element.tree().filter_map(described)),
            CibChange::Removed(element) => before.extend(element.tree().filter_map(described)),
            CibChange::Modified { old, new } => {
                before.extend(described(old));
                after.extend(described(new));
            }
            CibChange::Moved(_) => {}
        }
    }
    differences(&before, &after)
}

/// `None`: it only holds other elements.
fn described(element: CibElement<'_>) -> Option<(String, SettingValue)> {
    let text = element.attribute("value").map(str::to_owned);
    if element.name() == "nvpair" {
        let name = element.attribute("name")?;
        let purpose = if name == STOP_MARK { SettingPurpose::ClusterStop } else { SettingPurpose::Ordinary };
        return Some((format!("{name} of {}", owner(element)?), SettingValue { text, purpose }));
    }
    let name = format!("{} {}", element.name(), label(element)?);
    let attributes = element.attributes().filter(|(name, _)| *name != "id");
    let attributes: Vec<_> = attributes.map(|(name, value)| format!("{name}={value}")).collect();
    let text = if element.name() == "recipient" { text } else { Some(attributes.join(" ")) };
    Some((name, SettingValue { text, purpose: purpose(element) }))
}

/// What an operator calls an element. Sets have no such name.
fn label(element: CibElement<'_>) -> Option<&str> {
    let kind = element.name();
    let is_set = kind.ends_with("_attributes") || matches!(kind, "cluster_property_set" | "utilization");
    element.attribute("uname").or(element.attribute("id")).filter(|_| !is_set)
}

/// The name of the nearest element around this one that has one, or else of its section.
fn owner(element: CibElement<'_>) -> Option<&str> {
    let outer = element.parent()?;
    if outer.name() == "configuration" { Some(element.name()) } else { label(outer).or_else(|| owner(outer)) }
}

fn purpose(element: CibElement<'_>) -> SettingPurpose {
    match (element.name(), LeftoverKind::of(element.id())) {
        ("rsc_location", Some(LeftoverKind::Lease | LeftoverKind::Prefer)) => {
            requested_move(element).map_or(SettingPurpose::Ordinary, SettingPurpose::Move)
        }
        ("rule" | "expression" | "date_expression", Some(LeftoverKind::Lease)) => SettingPurpose::PartOfMove,
        _ => SettingPurpose::Ordinary,
    }
}

/// What the constraint of a move asks for: that of hatui, or of `crm_resource`, which pcs and crmsh call.
fn requested_move(constraint: CibElement<'_>) -> Option<String> {
    let id = constraint.id();
    let node = constraint.attribute("node").or_else(|| constraint.find(&format!("{id}-node"))?.attribute("value"))?;
    Some(format!("move of {} to {node} (constraint {id})", constraint.attribute("rsc")?))
}

/// `None`: nothing differs.
pub(super) fn differences(old: &SettingValues, new: &SettingValues) -> Option<String> {
    let set = new.iter().filter_map(|(name, value)| match old.get(name) {
        None => addition(name, value),
        Some(before) if before.text == value.text => None,
        Some(before) => Some(format!("changed {name} from {} to {}", shown(before), shown(value))),
    });
    let removed =
        old.iter().filter(|(name, _)| !new.contains_key(*name)).filter_map(|(name, value)| removal(name, value));
    let mut all: Vec<_> = set.chain(removed).collect();
    if all.len() > MOST_DIFFERENCES {
        let more = all.split_off(MOST_DIFFERENCES - 1).len();
        all.push(format!("{more} more"));
    }
    (!all.is_empty()).then(|| all.join("; "))
}

fn addition(name: &str, value: &SettingValue) -> Option<String> {
    Some(match (&value.purpose, shown(value)) {
        (SettingPurpose::PartOfMove, _) => return None,
        (SettingPurpose::Move(request), _) => request.clone(),
        (SettingPurpose::ClusterStop, _) => "`cluster stop`".to_owned(),
        (SettingPurpose::Ordinary, "") => format!("added {name}"),
        (SettingPurpose::Ordinary, text) if text.contains('=') => format!("added {name} ({text})"),
        (SettingPurpose::Ordinary, text) => format!("set {name} to {text}"),
    })
}

fn removal(name: &str, value: &SettingValue) -> Option<String> {
    match value.purpose {
        SettingPurpose::PartOfMove => None,
        SettingPurpose::ClusterStop => Some("end of `cluster stop`".to_owned()),
        SettingPurpose::Ordinary | SettingPurpose::Move(_) => Some(format!("removed {name}")),
    }
}

fn shown(value: &SettingValue) -> &str {
    value.text.as_deref().unwrap_or("hidden")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observe::read_cib;

    fn added_and_removed(section: &str) -> [String; 2] {
        let with = read_cib(format!("<configuration>{section}</configuration>").as_bytes()).unwrap();
        let empty = read_cib(b"<configuration/>").unwrap();
        [[&empty, &with], [&with, &empty]].map(|[old, new]| configuration_changes(old.root(), new.root()).unwrap())
    }

    fn added_location(id: &str) -> String {
        let xml =
            format!(r#"<constraints><rsc_location id="{id}" rsc="web" node="b" score="INFINITY"/></constraints>"#);
        let [added, _] = added_and_removed(&xml);
        added
    }

    #[test]
    fn moves_and_stops_are_named_as_such() {
        let by_hatui = r##"<constraints><rsc_location id="hatui-move-web" rsc="web">
            <rule id="hatui-move-web-rule" score="INFINITY" boolean-op="and">
            <expression id="hatui-move-web-node" attribute="#uname" operation="eq" value="b"/>
            <date_expression id="hatui-move-web-until" operation="lt" end="2026-12-27 09:18:20Z"/>
            </rule></rsc_location></constraints>"##;
        assert_eq!(
            added_and_removed(by_hatui),
            ["move of web to b (constraint hatui-move-web)", "removed rsc_location hatui-move-web"]
        );
        assert_eq!(added_location("cli-prefer-web"), "move of web to b (constraint cli-prefer-web)");
        assert_eq!(added_location("home"), "added rsc_location home (rsc=web node=b score=INFINITY)");
        let stop = r#"<crm_config><cluster_property_set id="options">
            <nvpair id="mark" name="hatui-stopped" value="true"/></cluster_property_set></crm_config>"#;
        assert_eq!(added_and_removed(stop), ["`cluster stop`", "end of `cluster stop`"]);
    }
}
