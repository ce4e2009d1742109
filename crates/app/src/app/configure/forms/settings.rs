//! The fields for names with values, and the forms that have nothing else: properties, defaults, nodes.

use super::explanations::{OF_OPERATIONS, OF_RESOURCES, known_question, with_default};
use super::sheet::{FormQuestion, FormSheet};
use crate::app::form::FieldInput;
use crate::edit::apply::known::PROPERTIES;
use crate::model::Text;
use crate::model::tools::listing::{ConfigKind, ConfigValue, EntryKey, ValueForce, ValueKind};
use crate::model::tools::pacemaker::agents::{AgentMetadata, AgentParameter, AgentQuestion, ParameterKind};
use crate::observe::public_value;
use crate::wire::Stepwise;

/// The properties that Pacemaker or hatui sets.
const MAINTAINED: [&str; 4] = ["dc-version", "cluster-infrastructure", "have-watchdog", "last-lrm-refresh"];

/// The questions about one kind of settings.
#[derive(Default)]
pub(super) struct SettingQuestions {
    /// Those that are required or set.
    pub(super) main: Vec<FormQuestion>,
    pub(super) optional: Vec<FormQuestion>,
}

impl SettingQuestions {
    /// Gives the offered questions their present values, and adds one for each other setting.
    pub(super) fn new(mut offered: Vec<FormQuestion>, values: &[&ConfigValue]) -> Self {
        for value in values.iter().filter(|value| value.inherited_from.is_none()) {
            if offered.iter().all(|question| value.name != question.field.label.as_str()) {
                offered.push(FormQuestion::new(&value.name, "An empty value removes the setting."));
            }
        }
        offered.sort_by_key(|question| !question.is_required);
        let mut questions = Self::default();
        for question in offered {
            let same_name = values.iter().filter(|value| value.name == question.field.label.as_str());
            let present =
                same_name.min_by_key(|value| [value.inherited_from.is_some(), value.force != ValueForce::InForce]);
            match present {
                Some(value) if value.inherited_from.is_none() => questions.main.push(with_value(question, value)),
                Some(value) => questions.optional.push(with_value(question, value)),
                None if question.is_required => questions.main.push(question),
                None => questions.optional.push(question),
            }
        }
        questions
    }

    pub(super) fn all(self) -> impl Iterator<Item = FormQuestion> {
        Stepwise(self.main.into_iter().chain(self.optional))
    }
}

fn with_value(mut question: FormQuestion, value: &ConfigValue) -> FormQuestion {
    if value.has_secret() {
        question = question.choices(FieldInput::Masked, Vec::new());
    }
    let placeholder = match &value.inherited_from {
        Some(source) => format!("{} (from {})", value.shown(), source.title()),
        None if value.condition.is_some() => "(set by a rule)".to_owned(),
        None if question.field.input == FieldInput::Masked => "(hidden: type to replace it)".to_owned(),
        None => return question.value(value.shown()),
    };
    FormQuestion { is_required: false, ..question.placeholder(&placeholder) }
}

/// The parameters of an agent. One that is deprecated is offered only if it is set, and then stands for its successor.
pub(super) fn of_metadata(metadata: &AgentMetadata, values: &[&ConfigValue]) -> Vec<FormQuestion> {
    let set: Vec<&AgentParameter> = values.iter().filter_map(|value| metadata.parameter(&value.name)).collect();
    let offered = metadata.parameters.iter().filter(|parameter| {
        set.contains(parameter)
            || !(parameter.is_deprecated || set.iter().any(|old| old.replaced_with.contains(&parameter.name)))
    });
    offered.map(of_parameter).collect()
}

fn of_parameter(parameter: &AgentParameter) -> FormQuestion {
    let text = if parameter.description.is_empty() { &parameter.summary } else { &parameter.description };
    let default = parameter.default.as_deref().unwrap_or("");
    let mut question = with_default(FormQuestion::new(&parameter.name, text), default);
    question.field.summary = parameter.summary.to_string();
    if parameter.is_required {
        question = question.required();
    }
    match parameter.kind {
        ParameterKind::Boolean => question.suggest(["true", "false"]),
        _ if parameter.is_secret => question.choices(FieldInput::Masked, Vec::new()),
        _ => question.suggest(parameter.choices.iter().map(Text::as_str)),
    }
}

pub(super) fn values_of<'s>(key: &EntryKey, kind: ValueKind, sheet: &FormSheet<'s>) -> Vec<&'s ConfigValue> {
    sheet.listing.entry(key).into_iter().flat_map(|entry| &entry.values).filter(|value| value.kind == kind).collect()
}

/// Asks for the name of a setting that has no field, and then for its value.
pub(super) fn ask_another(sheet: &mut FormSheet<'_>) -> Vec<String> {
    let question = FormQuestion::new("another", "The name of a setting that is not listed. Its value follows below.");
    let name = sheet.ask(question.placeholder("(name)"));
    if name.is_empty() || sheet.fields.iter().any(|field| field.section == sheet.section && field.label == name) {
        return Vec::new();
    }
    let input = if public_value(&name, "-").is_some() { FieldInput::Text } else { FieldInput::Masked };
    sheet.ask_settings([FormQuestion::new(&name, "Its value.").required().choices(input, Vec::new())])
}

/// The start of the command that sets such values of an entry; `None`: hatui has none.
pub(in crate::app::configure) fn setting_verb(key: &EntryKey, kind: ValueKind) -> Option<Vec<&str>> {
    let id = key.id.as_str();
    Some(match (key.kind, kind) {
        (ConfigKind::Properties, ValueKind::Property) => vec!["property", "set"],
        (ConfigKind::ResourceDefaults, ValueKind::Meta) => vec!["resource", "defaults", "update"],
        (ConfigKind::OperationDefaults, ValueKind::Meta) => vec!["resource", "op", "defaults", "update"],
        (ConfigKind::Node, ValueKind::Attribute) => vec!["node", "attribute", id],
        (ConfigKind::Node, ValueKind::Utilization) => vec!["node", "utilization", id],
        (ConfigKind::FenceDevice, ValueKind::Parameter) => vec!["stonith", "update", id],
        (ConfigKind::Primitive, ValueKind::Parameter) => vec!["resource", "update", id],
        (ConfigKind::Primitive, ValueKind::Utilization) => vec!["resource", "utilization", id],
        (entry, ValueKind::Meta) if entry.is_resource() => vec!["resource", "meta", id],
        _ => return None,
    })
}

/// Asks for all settings of one kind, and writes the command that changes them.
pub(super) fn ask_all(key: &EntryKey, kind: ValueKind, offered: Vec<FormQuestion>, sheet: &mut FormSheet<'_>) {
    let Some(verb) = setting_verb(key, kind) else { return };
    let questions = SettingQuestions::new(offered, &values_of(key, kind, sheet)).all();
    let mut assignments = sheet.ask_settings(questions.filter(|question| !is_maintained(&question.field.label)));
    assignments.extend(ask_another(sheet));
    sheet.write_changes(&verb, assignments);
}

fn is_maintained(name: &str) -> bool {
    MAINTAINED.contains(&name) || name.starts_with("hatui-")
}

pub(super) fn properties(key: &EntryKey, sheet: &mut FormSheet<'_>) {
    let offered = match sheet.metadata(AgentQuestion::ClusterOptions) {
        Some(metadata) => of_metadata(metadata, &values_of(key, ValueKind::Property, sheet)),
        None => PROPERTIES.names().map(|name| known_question(PROPERTIES, name, "")).collect(),
    };
    ask_all(key, ValueKind::Property, offered, sheet);
}

pub(super) fn defaults(key: &EntryKey, sheet: &mut FormSheet<'_>) {
    let mut offered = if key.kind == ConfigKind::ResourceDefaults { OF_RESOURCES } else { OF_OPERATIONS }.questions();
    offered.retain(|question| !matches!(question.field.label.as_str(), "interval" | "role"));
    ask_all(key, ValueKind::Meta, offered, sheet);
}

pub(super) fn node(key: &EntryKey, sheet: &mut FormSheet<'_>) {
    sheet.section = "Permanent attributes";
    ask_all(key, ValueKind::Attribute, Vec::new(), sheet);
    sheet.section = "Utilization";
    ask_all(key, ValueKind::Utilization, Vec::new(), sheet);
}
