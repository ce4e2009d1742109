//! The difference between two configurations, as a sentence.

use std::collections::BTreeMap;

use super::story::IncidentKind;
use crate::model::cluster::open_incident::ChangedThings;
use crate::model::tools::cib::{CibChange, CibElement, changes};
use crate::model::tools::outage::stored::{FORCED_MARK, STOP_MARK};
use crate::model::tools::run_mark::RUN_MARK;
use crate::model::{LeftoverKind, Text};

/// The most differences that a sentence names.
const MOST_DIFFERENCES: usize = 5;

pub(super) const HIDDEN_CHANGE: &str = "changed a secret, or an order";

/// The options that Pacemaker and its tools set for themselves.
const BOOKKEEPING: [&str; 4] = ["dc-version", "cluster-infrastructure", "have-watchdog", "last-lrm-refresh"];

/// A change of what the scheduler decides by, other than the membership and the result of an operation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct InputChange {
    /// The kind of an incident that it causes.
    pub(super) kind: IncidentKind,
    pub(super) subject: Option<Text>,
    pub(super) text: Text,
    pub(super) origin: ChangeOrigin,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ChangeOrigin {
    Outside,
    /// The cluster makes such changes while it reacts to something else. It is a cause only if there is no other.
    Cluster,
}

/// Pairs and elements by their names in a sentence: `ip of web-ip`, `rsc_location cli-prefer-web`.
type SettingValues = BTreeMap<String, SettingValue>;

struct SettingValue {
    /// The value of a pair, or the attributes of an element; `None`: it is a secret.
    text: Option<String>,
    purpose: SettingPurpose,
}

enum SettingPurpose {
    Ordinary,
    ClusterStop,
    /// The attribute `standby` of this node.
    Standby(String),
    /// The constraint of a move, with what it asks for.
    Move(String),
    /// An element within the constraint of a move or a ban.
    PartOfMove,
}

impl InputChange {
    pub(super) fn new(kind: IncidentKind, subject: Option<&str>, text: String) -> Self {
        Self { kind, subject: subject.map(Text::new), text: Text::from(text), origin: ChangeOrigin::Outside }
    }

    pub(super) fn by_cluster(self) -> Self {
        Self { origin: ChangeOrigin::Cluster, ..self }
    }

    pub(super) fn of_configuration(text: String) -> Self {
        Self::new(IncidentKind::ConfigurationChanged, None, text)
    }
}

/// What differs between two configurations.
#[derive(Default)]
pub(super) struct ConfigurationNews {
    pub(super) is_identical: bool,
    /// The changes by operators, as one sentence.
    pub(super) edits: Option<String>,
    pub(super) things: ChangedThings,
    /// One sentence for each constraint of DRBD's fence-peer handler.
    pub(super) promotion_limits: Vec<String>,
}

impl ConfigurationNews {
    pub(super) fn between(old: CibElement<'_>, new: CibElement<'_>) -> Self {
        let mut news = Self::default();
        let mut edits = Vec::new();
        let found = changes(old, new);
        for change in &found {
            if let Some(constraint) = handler_constraint(change.element()) {
                news.promotion_limits.push(promotion_limit(constraint, new));
            } else if !is_bookkeeping(change.element()) {
                add_things(change.element(), &mut news.things);
                edits.push(*change);
            }
        }
        news.promotion_limits.dedup();
        news.is_identical = found.is_empty();
        news.edits = (!edits.is_empty()).then(|| sentence(&edits).unwrap_or_else(|| HIDDEN_CHANGE.to_owned()));
        news
    }
}

/// Adds the resources, constraints and nodes that a changed element is in, or has.
fn add_things(element: CibElement<'_>, things: &mut ChangedThings) {
    let around = core::iter::successors(element.parent(), |inner| inner.parent());
    for own in around.chain(element.tree()) {
        if own.is_resource() {
            // A member has not changed with another one of its group.
            let is_sibling = own.name() == "group" && own.id() != element.id() && is_in_primitive(element);
            things.changed.extend((!is_sibling).then(|| Text::new(own.id())));
        } else if own.name() == "node" {
            things.changed.insert(Text::new(own.get("uname")));
        } else if own.parent().is_some_and(|outer| outer.name() == "constraints") {
            things.changed.insert(Text::new(own.id()));
            let pair = ["rsc", "with-rsc", "first", "then"].into_iter().filter_map(|name| own.attribute(name));
            let of_sets = own.all("resource_ref").into_iter().map(CibElement::id);
            things.constrained.extend(pair.chain(of_sets).map(Text::new));
        }
    }
}

fn is_in_primitive(element: CibElement<'_>) -> bool {
    core::iter::successors(element.parent(), |inner| inner.parent()).any(|outer| outer.name() == "primitive")
}

fn is_bookkeeping(element: CibElement<'_>) -> bool {
    BOOKKEEPING.contains(&element.get("name")) || [element.id(), element.get("name")].contains(&RUN_MARK)
}

/// The constraint of DRBD's fence-peer handler that this element is, or is in.
fn handler_constraint(element: CibElement<'_>) -> Option<CibElement<'_>> {
    let mut around = core::iter::successors(Some(element), |inner| inner.parent());
    around
        .find(|outer| outer.name() == "rsc_location" && LeftoverKind::of(outer.id()) == Some(LeftoverKind::DrbdHandler))
}

fn promotion_limit(constraint: CibElement<'_>, new: CibElement<'_>) -> String {
    let resource = constraint.get("rsc");
    let Some(present) = new.lookup("rsc_location", constraint.id()) else {
        return format!("DRBD allowed the promotion of {resource} on all nodes again");
    };
    let nodes: Vec<_> = present.all("expression").into_iter().map(|expression| expression.get("value")).collect();
    let is_forced = present.each("rule").any(|rule| rule.id().ends_with(FORCED_MARK));
    let author = if is_forced { "`cluster survive`" } else { "DRBD" };
    format!("{author} allowed the promotion of {resource} only on {}", nodes.join(", "))
}

/// `None`: nothing differs but secrets, or the places of elements.
fn sentence(edits: &[CibChange<'_>]) -> Option<String> {
    let mut before = SettingValues::new();
    let mut after = SettingValues::new();
    for edit in edits {
        match *edit {
            CibChange::Added(element) => describe_tree(element, &mut after),
            CibChange::Removed(element) if element.name().starts_with("rsc_") && !element.id().is_empty() => {
                before.extend(described(element));
            }
            CibChange::Removed(element) => describe_tree(element, &mut before),
            CibChange::Modified { old, new } => {
                before.extend(described(old));
                after.extend(described(new));
            }
            CibChange::Moved(_) => {}
        }
    }
    differences(&before, &after)
}

/// The parameters and operations of a whole resource are left out, because they would hide its name.
fn describe_tree(top: CibElement<'_>, values: &mut SettingValues) {
    values.extend(top.tree().filter(|inner| inner.is_resource() || !top.is_resource()).filter_map(described));
}

/// `None`: it only holds other elements.
fn described(element: CibElement<'_>) -> Option<(String, SettingValue)> {
    let text = element.attribute("value").map(str::to_owned);
    if element.name() == "nvpair" {
        let name = element.attribute("name")?;
        let is_of_node = element.parent().and_then(CibElement::parent).is_some_and(|outer| outer.name() == "node");
        let purpose = match name {
            STOP_MARK => SettingPurpose::ClusterStop,
            "standby" if is_of_node => SettingPurpose::Standby(owner(element)?.to_owned()),
            _ => SettingPurpose::Ordinary,
        };
        let title = match owner(element)? {
            "crm_config" => format!("the cluster option {name}"),
            "rsc_defaults" => format!("the resource default {name}"),
            "op_defaults" => format!("the operation default {name}"),
            owner => format!("{name} of {owner}"),
        };
        return Some((title, SettingValue { text, purpose }));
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
        ("rsc_location", Some(LeftoverKind::Lease | LeftoverKind::Prefer | LeftoverKind::Ban)) => {
            requested_move(element).map_or(SettingPurpose::Ordinary, SettingPurpose::Move)
        }
        ("rule" | "expression" | "date_expression", Some(_)) => SettingPurpose::PartOfMove,
        _ => SettingPurpose::Ordinary,
    }
}

/// What the constraint of a move or a ban asks for: that of hatui, or of `crm_resource`, which pcs and crmsh call.
fn requested_move(constraint: CibElement<'_>) -> Option<String> {
    let id = constraint.id();
    let resource = constraint.attribute("rsc")?;
    let node = constraint.attribute("node").or_else(|| constraint.all("expression").first()?.attribute("value"));
    let Some(node) = node else {
        return id
            .starts_with(crate::model::BAN_PREFIX)
            .then(|| format!("stopped {resource} for a moment with constraint {id}"));
    };
    Some(match LeftoverKind::of(id) {
        Some(LeftoverKind::Ban) => format!("banned {resource} from {node} with constraint {id}"),
        _ => format!("moved {resource} to {node} with constraint {id}"),
    })
}

/// `None`: nothing differs.
fn differences(old: &SettingValues, new: &SettingValues) -> Option<String> {
    let set = new.iter().filter_map(|(name, value)| match old.get(name) {
        None => addition(name, value),
        Some(before) if before.text == value.text => None,
        Some(_) if matches!(value.purpose, SettingPurpose::Standby(_)) => addition(name, value),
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
        (SettingPurpose::Standby(node), "on" | "true" | "yes" | "1") => format!("put {node} in standby"),
        (SettingPurpose::Standby(node), "off" | "false" | "no" | "0") => format!("took {node} out of standby"),
        (SettingPurpose::Ordinary, "") => format!("added {name}"),
        (SettingPurpose::Ordinary, text) if text.contains('=') => format!("added {name} ({text})"),
        (_, text) => format!("set {name} to {text}"),
    })
}

fn removal(name: &str, value: &SettingValue) -> Option<String> {
    match value.purpose {
        SettingPurpose::PartOfMove => None,
        SettingPurpose::ClusterStop => Some("end of `cluster stop`".to_owned()),
        SettingPurpose::Ordinary | SettingPurpose::Move(_) | SettingPurpose::Standby(_) => {
            Some(format!("removed {name}"))
        }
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
        [[&empty, &with], [&with, &empty]]
            .map(|[old, new]| ConfigurationNews::between(old.root(), new.root()).edits.unwrap())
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
            ["moved web to b with constraint hatui-move-web", "removed rsc_location hatui-move-web"]
        );
        assert_eq!(added_location("cli-prefer-web"), "moved web to b with constraint cli-prefer-web");
        assert_eq!(added_location("home"), "added rsc_location home (rsc=web node=b score=INFINITY)");
        let stop = r#"<crm_config><cluster_property_set id="options">
            <nvpair id="mark" name="hatui-stopped" value="true"/></cluster_property_set></crm_config>"#;
        assert_eq!(added_and_removed(stop), ["`cluster stop`", "end of `cluster stop`"]);
    }
}
