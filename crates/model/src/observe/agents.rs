//! The program that asks the agents of a node about themselves, and its output → the model's types.

use core::time::Duration;
use std::collections::BTreeSet;
use std::sync::Arc;

use hatui_parsers::agent::{self, Action, Agent, Mark, Parameter};

use super::node_program;
use super::secrecy::Secrecy;
use crate::model::Text;
use crate::model::tools::pacemaker::agents::{
    AdvisedAction, AgentMetadata, AgentParameter, AgentQuestion, ParameterKind,
};
use crate::wire::Argv;

pub(crate) const PROGRAM: &str = include_str!("agents.sh");

pub const LIMIT: Duration = Duration::from_secs(20);

/// The exit code for an agent that the node does not have.
pub const NOT_INSTALLED: u8 = 105;

/// The most parameters of one agent. Each is compared with all others, and real agents have fewer than 100.
const MOST_PARAMETERS: usize = 1000;

pub fn argv(question: &AgentQuestion) -> Argv {
    let program = node_program("hatui-agents", PROGRAM);
    match question {
        AgentQuestion::Metadata(agent) => program.arg("metadata").arg(agent),
        AgentQuestion::Installed => program.arg("installed"),
        AgentQuestion::ClusterOptions => program.arg("options"),
    }
}

/// Reads the full names of the agents, one on each line.
pub fn read_installed(output: &[u8]) -> Arc<[Text]> {
    let text = String::from_utf8_lossy(output);
    let names: BTreeSet<_> = text.lines().filter(|line| line.contains(':') && !line.contains(' ')).collect();
    names.into_iter().map(Text::new).collect()
}

/// Reads the metadata of an agent. Several documents are joined, because each daemon of Pacemaker describes some of the options.
pub fn read_agent_metadata(output: &[u8]) -> Result<AgentMetadata, Text> {
    // A description in another encoding does not make the rest unreadable.
    let output = String::from_utf8_lossy(output);
    let agents = agent::parse(output.as_bytes()).map_err(|error| Text::from(error.to_string()))?;
    let mut names = BTreeSet::new();
    let all = agents.iter().flat_map(|agent| agent.parameters.iter().map(move |written| (agent, written)));
    let distinct = all.filter(|(_, written)| names.insert(written.name.clone())).take(MOST_PARAMETERS);
    Ok(AgentMetadata {
        summary: one_line(agents.first().map_or("", |agent| &agent.summary)),
        description: one_line(agents.first().map_or("", |agent| &agent.description)),
        parameters: distinct.map(|(agent, written)| parameter(agent, written)).collect(),
        actions: agents.iter().flat_map(|agent| &agent.actions).map(action).collect(),
    })
}

fn parameter(agent: &Agent<'_>, written: &Parameter<'_>) -> AgentParameter {
    let newer = agent.parameters.iter().filter(|other| other.obsoletes.as_ref() == Some(&written.name));
    let replacements = written.replaced_with.iter().chain(newer.map(|other| &other.name));
    let replaced_with: Vec<_> = replacements.map(|name| Text::new(name)).collect();
    let own_group = written.marks.contains(&Mark::Unique).then_some(&*written.name);
    AgentParameter {
        name: Text::new(&written.name),
        kind: kind(written),
        is_required: written.marks.contains(&Mark::Required),
        default: written.default.as_deref().map(Text::new),
        choices: written.choices.iter().map(|choice| Text::new(choice)).collect(),
        summary: one_line(&written.summary),
        description: one_line(&written.description),
        unique_group: written.unique_group.as_deref().or(own_group).map(Text::new),
        is_reloadable: is_reloadable(agent, written),
        is_secret: Secrecy::of_parameter(&written.name, Some(written)) == Secrecy::Secret,
        is_deprecated: written.marks.contains(&Mark::Deprecated) || !replaced_with.is_empty(),
        replaced_with,
    }
}

fn kind(parameter: &Parameter<'_>) -> ParameterKind {
    match parameter.kind.as_deref() {
        Some("boolean") => ParameterKind::Boolean,
        Some("integer" | "nonnegative_integer" | "port") => ParameterKind::Integer,
        Some("second" | "time" | "duration" | "timeout") => ParameterKind::Duration,
        Some("select") if !parameter.choices.is_empty() => ParameterKind::Select,
        _ => ParameterKind::String,
    }
}

/// Before OCF 1.1, the action `reload` applies each parameter that is not unique.
fn is_reloadable(agent: &Agent<'_>, parameter: &Parameter<'_>) -> bool {
    if agent.standard.as_deref().is_some_and(|version| version.trim() >= "1.1") {
        has_action(agent, "reload-agent") && parameter.marks.contains(&Mark::Reloadable)
    } else {
        has_action(agent, "reload") && !parameter.marks.contains(&Mark::Unique)
    }
}

fn has_action(agent: &Agent<'_>, name: &str) -> bool {
    agent.actions.iter().any(|action| action.name == name)
}

fn action(written: &Action<'_>) -> AdvisedAction {
    AdvisedAction {
        name: Text::new(&written.name),
        timeout: written.timeout.as_deref().map(Text::new),
        interval: written.interval.as_deref().map(Text::new),
        role: written.role.as_deref().map(Text::new),
        depth: written.depth.as_deref().map(Text::new),
        start_delay: written.start_delay.as_deref().map(Text::new),
        is_automatic: written.is_automatic,
    }
}

fn one_line(text: &str) -> Text {
    Text::from(text.split_whitespace().collect::<Vec<_>>().join(" "))
}
