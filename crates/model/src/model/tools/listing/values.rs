//! The values of an entry: those that are written in it, and those that it inherits.

use super::conditions::{HIDDEN, as_written, assignment, assignments, condition, remaining, spaced};
use super::entries::{is_member, key_of};
use super::{ConfigKind, EntryKey, RuleScope, ValueForce};
use crate::model::tools::cib::{CibElement, CibSetting, Resolution, SetKind, SettingOrigin, parse_bool};
use crate::model::tools::pacemaker::options::option_name_in_force;
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;

states! {
    /// What a value is, in the order in which an entry lists them.
    ValueKind {
        /// An XML attribute of the entry, such as its description.
        Option = "option",
        /// An XML element in the entry, such as the network of a bundle.
        Part = "part",
        Parameter = "parameter",
        Property = "property",
        Attribute = "attribute",
        Meta = "meta",
        Utilization = "utilization",
        Operation = "operation",
        OperationDefault = "op default",
        Permission = "permission",
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConfigValue {
    pub kind: ValueKind,
    pub name: Text,
    /// `None`: it is secret.
    pub text: Option<Text>,
    /// The id of its XML element; empty if it has none of its own.
    pub id: Text,
    /// The template, the outer resource or the defaults that set it.
    pub inherited_from: Option<EntryKey>,
    /// The entry in which it is written, if it is reached through an `id-ref`.
    pub shared_with: Option<EntryKey>,
    /// The rule of its set.
    pub condition: Option<Text>,
    /// The score of its set.
    pub score: Option<Text>,
    pub force: ValueForce,
}

impl ConfigValue {
    fn new(kind: ValueKind, id: &str, name: &str, text: Option<&str>) -> Self {
        Self {
            kind,
            name: Text::new(name),
            text: text.map(Text::new),
            id: Text::new(id),
            inherited_from: None,
            shared_with: None,
            condition: None,
            score: None,
            force: ValueForce::InForce,
        }
    }

    pub fn shown(&self) -> &str {
        self.text.as_deref().unwrap_or(HIDDEN)
    }

    /// Whether all of it is hidden, or a part such as the password in a URL.
    pub fn has_secret(&self) -> bool {
        self.text.as_ref().is_none_or(|text| crate::secrets::has_hidden_part(text))
    }

    /// What stands between its name and its text.
    pub fn separator(&self) -> &'static str {
        if matches!(self.kind, ValueKind::Operation | ValueKind::Part | ValueKind::Permission) { " " } else { " = " }
    }

    /// `parameter ip = 10.0.0.9 if site eq west`.
    pub(crate) fn description(&self) -> String {
        let condition = self.condition.as_ref().map_or_default(|condition| format!(" if {condition}"));
        format!("{} {}{}{}{condition}", self.kind, self.name, self.separator(), self.shown())
    }

    pub(super) fn has_name_of(&self, other: &Self) -> bool {
        self.kind == other.kind && self.name == other.name && self.condition == other.condition
    }

    pub(super) fn reads_like(&self, other: &Self) -> bool {
        self.has_name_of(other) && self.text == other.text
    }
}

/// The values of an element, without the attributes and inner elements that are `worded` in its summary.
pub(super) fn values(
    element: CibElement<'_>,
    kind: ConfigKind,
    worded: &[&str],
    scope: &RuleScope,
) -> Vec<ConfigValue> {
    let reader = ValueReader { element, kind, scope };
    let options = remaining(element, worded);
    let mut all: Vec<_> =
        options.map(|name| ConfigValue::new(ValueKind::Option, "", name, element.attribute(name))).collect();
    for child in element.children().filter(|child| !is_member(*child) && !worded.contains(&child.name())) {
        match child.referenced() {
            Some(inner) if set_kind(inner).is_some() || inner.name() == "operations" => {}
            _ => all.extend(parts(child)),
        }
    }
    for sets in [SetKind::Instance, SetKind::Meta, SetKind::Utilization] {
        all.extend(reader.settings(sets));
    }
    if kind == ConfigKind::Properties {
        all.extend(reader.settings(SetKind::Options));
    }
    all.extend(element.operations().into_iter().map(|written| reader.operation(written)));
    if let Some(defaults) = element.section("op_defaults").filter(|_| element.name() == "primitive") {
        for resolution in defaults.resolve_all(SetKind::Meta).values() {
            all.extend(all_of(resolution).map(|one| reader.inherited(ValueKind::OperationDefault, one, resolution)));
        }
    }
    all.sort_by_key(|value| value.kind);
    all
}

struct ValueReader<'c> {
    element: CibElement<'c>,
    kind: ConfigKind,
    scope: &'c RuleScope,
}

impl ValueReader<'_> {
    /// The pairs as they are written, and then the inherited ones.
    fn settings(&self, sets: SetKind) -> Vec<ConfigValue> {
        let kind = match sets {
            SetKind::Instance if self.kind == ConfigKind::Node => ValueKind::Attribute,
            SetKind::Instance => ValueKind::Parameter,
            SetKind::Meta => ValueKind::Meta,
            SetKind::Utilization => ValueKind::Utilization,
            SetKind::Options => ValueKind::Property,
        };
        let resolutions = self.element.resolve_all(sets);
        let mut all = Vec::new();
        let own_sets = self.element.children().filter(|set| set_kind(*set) == Some(sets));
        for set in own_sets.filter_map(CibElement::referenced) {
            for written in set.children().filter(|inner| inner.name() != "rule") {
                let Some(pair) = written.referenced().filter(|pair| pair.name() == "nvpair") else {
                    all.extend(parts(written));
                    continue;
                };
                let name = written.attribute("name").unwrap_or(pair.get("name"));
                let mut value = self.own(kind, name, pair, set);
                let newer =
                    option_name_in_force(name, |name| sets == SetKind::Options && resolutions.contains_key(name));
                value.force = match resolutions.get(name) {
                    _ if newer != name => not_in_force(&format!("{newer} replaces it")),
                    Some(resolution) => self.force(pair, set.child("rule"), resolution),
                    None => not_in_force("it has no value"),
                };
                all.push(value);
            }
        }
        for resolution in resolutions.values() {
            let inherited = all_of(resolution).filter(|setting| setting.origin != SettingOrigin::Own);
            all.extend(inherited.map(|setting| self.inherited(kind, setting, resolution)));
        }
        all
    }

    fn own(&self, kind: ValueKind, name: &str, pair: CibElement<'_>, set: CibElement<'_>) -> ConfigValue {
        ConfigValue {
            shared_with: self.other_holder(pair),
            condition: set.child("rule").map(|rule| condition(rule).into()),
            score: set.attribute("score").map(Text::new),
            ..ConfigValue::new(kind, pair.id(), name, value_of(pair))
        }
    }

    fn inherited(&self, kind: ValueKind, setting: CibSetting<'_>, resolution: &Resolution<'_>) -> ConfigValue {
        ConfigValue {
            inherited_from: Some(key_of(setting.owner)),
            condition: setting.rule.map(|rule| condition(rule).into()),
            force: self.force(setting.pair, setting.rule, resolution),
            ..ConfigValue::new(kind, setting.pair.id(), setting.name, setting.text())
        }
    }

    /// The entry that has a pair or an operation in one of its lists, unless it is this one.
    fn other_holder(&self, written: CibElement<'_>) -> Option<EntryKey> {
        written.parent()?.parent().filter(|holder| !holder.is_same(self.element)).map(key_of)
    }

    fn force(&self, pair: CibElement<'_>, rule: Option<CibElement<'_>>, resolution: &Resolution<'_>) -> ValueForce {
        let Some(rank) = all_of(resolution).position(|setting| setting.pair.is_same(pair)) else {
            return not_in_force("the default applies");
        };
        if let Some(stronger) = resolution.unconditional.filter(|_| rank > resolution.conditional.len()) {
            let set = stronger.pair.parent().filter(|_| self.other_holder(pair).is_none());
            let place = set.map_or_else(|| key_of(stronger.owner).title(), |set| format!("set {}", set.id()));
            return not_in_force(&format!("overridden by {place}"));
        }
        if rule.is_some_and(|rule| self.scope.force(self.element, |inputs| rule.evaluate(inputs)).is_none()) {
            return not_in_force("its rule does not hold");
        }
        let force = self.scope.force(self.element, |inputs| {
            Ok(resolution.in_force(inputs)?.is_some_and(|setting| setting.pair.is_same(pair)))
        });
        force.unwrap_or_else(|| not_in_force("overridden by a value with a rule"))
    }

    fn operation(&self, operation: CibElement<'_>) -> ConfigValue {
        const FIRST: [&str; 3] = ["name", "interval", "timeout"];
        let times = FIRST.into_iter().skip(1).filter_map(|name| Some(format!("{name}={}", operation.attribute(name)?)));
        let text = spaced(times.chain([assignments(operation, &FIRST)]).chain(operation.children().map(inner_set)));
        let mut value = ConfigValue::new(ValueKind::Operation, operation.id(), operation.get("name"), Some(&text));
        match self.other_holder(operation) {
            Some(holder) if holder.id == self.element.get("template") => value.inherited_from = Some(holder),
            holder => value.shared_with = holder,
        }
        if operation.operation_property("enabled").and_then(parse_bool) == Some(false) {
            value.force = not_in_force("disabled");
        }
        value
    }
}

fn not_in_force(reason: &str) -> ValueForce {
    ValueForce::NotInForce(Text::new(reason))
}

/// The strongest first.
fn all_of<'c>(resolution: &Resolution<'c>) -> impl Iterator<Item = CibSetting<'c>> {
    resolution.conditional.iter().chain(&resolution.unconditional).chain(&resolution.overridden).copied()
}

fn set_kind(set: CibElement<'_>) -> Option<SetKind> {
    let kinds = [SetKind::Instance, SetKind::Meta, SetKind::Utilization, SetKind::Options];
    kinds.into_iter().find(|kind| kind.tag() == set.name())
}

/// `None`: it is secret.
fn value_of(pair: CibElement<'_>) -> Option<&str> {
    if pair.attribute_names().any(|name| name == "value") { pair.attribute("value") } else { Some("") }
}

/// A set within an operation: `OCF_CHECK_LEVEL=10`.
fn inner_set(written: CibElement<'_>) -> String {
    let Some(set) = written.referenced().filter(|set| set_kind(*set).is_some()) else { return as_written(written) };
    let pairs = set.each("nvpair").map(|written| match written.referenced() {
        Some(pair) => assignment(written.attribute("name").unwrap_or(pair.get("name")), value_of(pair)),
        None => as_written(written),
    });
    match set.child("rule") {
        Some(rule) => format!("({} if {})", spaced(pairs), condition(rule)),
        None => spaced(pairs),
    }
}

/// One value for an element that is no set and no operation, and one for each element in it.
fn parts(element: CibElement<'_>) -> Vec<ConfigValue> {
    match element.name() {
        "acl_permission" => {
            let text = assignments(element, &["kind"]);
            vec![ConfigValue::new(ValueKind::Permission, element.id(), element.get("kind"), Some(&text))]
        }
        "rule" => vec![ConfigValue::new(ValueKind::Part, element.id(), "rule", Some(&condition(element)))],
        "storage" | "select" if element.attribute_names().next().is_none() => {
            element.children().flat_map(parts).collect()
        }
        name => {
            let own = ConfigValue::new(ValueKind::Part, element.id(), name, Some(&assignments(element, &[])));
            [own].into_iter().chain(element.children().flat_map(parts)).collect()
        }
    }
}
