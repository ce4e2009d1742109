//! The answers of `hatui agents`, as text and as JSON (`docs/reference/json/agents.md`).

use serde_json::{Value, json};

use super::JsonError;
use crate::model::Text;
use crate::model::tools::pacemaker::agents::{AdvisedAction, AgentMetadata, AgentParameter, ParameterKind};
use crate::model::units::joined;
use crate::session::Session;
use crate::text::{Line, PageBuilder, Tone};

/// The version of the format; it rises when a key is removed or changes its meaning.
const AGENTS_VERSION: u32 = 1;

/// The actions that Pacemaker never runs as an operation.
const NO_OPERATIONS: [&str; 6] = ["meta-data", "metadata", "status", "validate-all", "methods", "manpage"];

fn kind_word(kind: ParameterKind) -> &'static str {
    match kind {
        ParameterKind::String => "string",
        ParameterKind::Boolean => "boolean",
        ParameterKind::Integer => "integer",
        ParameterKind::Duration => "duration",
        ParameterKind::Select => "select",
    }
}

fn default_of(parameter: &AgentParameter) -> Option<&Text> {
    parameter.default.as_ref().filter(|default| !default.is_empty())
}

fn operations(metadata: &AgentMetadata) -> impl Iterator<Item = &AdvisedAction> {
    metadata.actions.iter().filter(|action| !NO_OPERATIONS.contains(&action.name.as_str()))
}

/// The description of an agent, with its required parameters first.
pub fn description_lines(name: &str, metadata: &AgentMetadata, width: usize) -> Vec<Line> {
    let mut page = PageBuilder::new(width);
    let summary = if metadata.summary.is_empty() { String::new() } else { format!(" - {}", metadata.summary) };
    page.put(Line::of(Tone::Title, name).then(summary));
    if !metadata.description.is_empty() && metadata.description != metadata.summary {
        page.blank();
        page.put(Line::plain(metadata.description.as_str()));
    }

    page.heading("Parameters:");
    let mut current: Vec<_> = metadata.parameters.iter().filter(|parameter| !parameter.is_deprecated).collect();
    current.sort_by_key(|parameter| !parameter.is_required);
    if current.is_empty() {
        page.note("none");
    }
    for parameter in current {
        page.item(
            2,
            Line::of(Tone::Accent, parameter.name.as_str()).and(Tone::Dim, format!(" ({})", marks(parameter))),
        );
        let text = if parameter.description.is_empty() { &parameter.summary } else { &parameter.description };
        if !text.is_empty() {
            page.hanging(Line::plain("    "), Line::plain(text.as_str()));
        }
    }
    if name.starts_with("stonith:") {
        page.blank();
        page.put(Line::plain(
            "A fence device also takes Pacemaker's pcmk_host_list, pcmk_host_map and pcmk_delay_base.",
        ));
    }

    let deprecated: Vec<_> = metadata.parameters.iter().filter(|parameter| parameter.is_deprecated).collect();
    if !deprecated.is_empty() {
        page.heading("Deprecated parameters:");
        page.hanging(Line::plain("  "), Line::plain(joined(deprecated.into_iter().map(with_replacement), ", ")));
    }

    let rows: Vec<_> = operations(metadata).map(operation_row).collect();
    if !rows.is_empty() && !name.starts_with("stonith:") {
        page.heading("Advised operations:");
        page.table(2, rows);
    }
    page.into_lines()
}

fn marks(parameter: &AgentParameter) -> String {
    let kind = match parameter.kind {
        ParameterKind::Select => joined(&parameter.choices, " | "),
        kind => kind_word(kind).to_owned(),
    };
    let marks = [
        parameter.is_required.then(|| "required".to_owned()),
        Some(kind),
        parameter.unique_group.as_ref().map(|_| "unique".to_owned()),
        parameter.is_secret.then(|| "secret".to_owned()),
        default_of(parameter).map(|default| format!("default: {default}")),
    ];
    joined(marks.into_iter().flatten(), ", ")
}

fn with_replacement(parameter: &AgentParameter) -> String {
    match parameter.replaced_with.as_slice() {
        [] => parameter.name.to_string(),
        newer => format!("{} (use {})", parameter.name, joined(newer, " or ")),
    }
}

fn operation_row(action: &AdvisedAction) -> Vec<(Tone, String)> {
    let settings = [("interval", &action.interval), ("timeout", &action.timeout), ("role", &action.role)];
    let given = settings.into_iter().filter_map(|(name, value)| Some(format!("{name}={}", value.as_ref()?)));
    vec![(Tone::Accent, action.name.to_string()), (Tone::Plain, joined(given, " "))]
}

fn document(session: &Session, agents: &Value, agent: &Value, error: Option<JsonError<'_>>) -> String {
    let json = json!({
        "hatui_agents": AGENTS_VERSION,
        "title": session.title(),
        "simulated": session.is_simulated(),
        "agents": agents,
        "agent": agent,
        "error": error,
    });
    format!("{json:#}\n")
}

pub fn agents_json(session: &Session, names: &[&str]) -> String {
    document(session, &json!(names), &Value::Null, None)
}

pub fn error_json(session: &Session, error: JsonError<'_>) -> String {
    document(session, &Value::Null, &Value::Null, Some(error))
}

pub fn description_json(session: &Session, name: &str, metadata: &AgentMetadata) -> String {
    let operations = operations(metadata).map(|action| {
        json!({ "name": action.name, "interval": action.interval, "timeout": action.timeout, "role": action.role })
    });
    let agent = json!({
        "name": name,
        "summary": metadata.summary,
        "description": metadata.description,
        "parameters": metadata.parameters.iter().map(parameter_json).collect::<Value>(),
        "operations": operations.collect::<Value>(),
    });
    document(session, &Value::Null, &agent, None)
}

fn parameter_json(parameter: &AgentParameter) -> Value {
    json!({
        "name": parameter.name,
        "summary": parameter.summary,
        "description": parameter.description,
        "type": kind_word(parameter.kind),
        "choices": parameter.choices,
        "default": default_of(parameter),
        "required": parameter.is_required,
        "unique": parameter.unique_group.is_some(),
        "secret": parameter.is_secret,
        "deprecated": parameter.is_deprecated,
        "replaced_with": parameter.replaced_with,
    })
}
