//! Output of the program that asks the agents of a node about themselves. `agents.toml` describes them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use serde::Deserialize;

use super::super::pacemaker::status::Ix;
use super::super::world::World;
use super::{ToolOutput, pacemaker, quoted};

static AGENTS: LazyLock<BTreeMap<String, SimAgent>> =
    LazyLock::new(|| toml::from_str(include_str!("agents.toml")).unwrap_or_default());

/// The services that each node has, beside those of its cluster.
const UNITS: [&str; 4] = ["haproxy", "nfs-server", "nginx", "postgresql"];

#[derive(Deserialize)]
struct SimAgent {
    summary: String,
    actions: Vec<String>,
    parameters: Vec<SimParameter>,
    /// Whether it is installed only where the cluster uses it.
    #[serde(default)]
    is_optional: bool,
}

#[derive(Deserialize, Default)]
#[serde(default, deny_unknown_fields)]
struct SimParameter {
    name: String,
    summary: String,
    #[serde(rename = "type")]
    kind: Option<String>,
    default: String,
    choices: Vec<String>,
    marks: Vec<String>,
    obsoletes: Option<String>,
}

pub(super) fn installed(world: &World, node: Ix) -> ToolOutput {
    ToolOutput::text(names(world, node).iter().flat_map(|name| [name, "\n"]).collect::<String>(), 150)
}

pub(super) fn metadata(world: &World, node: Ix, name: &str) -> ToolOutput {
    if names(world, node).contains(name.trim_end_matches(".service")) {
        return described(if name.starts_with("systemd:") { "systemd" } else { name });
    }
    let error = format!(
        "crm_resource: Metadata query for {name} failed: No such device or address\nError performing operation: No such object\n"
    );
    ToolOutput::error(error, 105, 20)
}

pub(super) fn options() -> ToolOutput {
    described("options")
}

fn names(world: &World, node: Ix) -> BTreeSet<String> {
    let primitives = || {
        let configured = pacemaker(world, node).into_iter().flat_map(|partition| partition.configuration.primitives());
        configured.map(|(_, primitive)| primitive)
    };
    let services = primitives().filter(|primitive| primitive.get("class") == Some("systemd"));
    let units = services.filter_map(|service| service.get("type")).chain(UNITS);
    let is_installed = |(name, agent): &(&String, &SimAgent)| {
        name.contains(':') && (!agent.is_optional || primitives().any(|primitive| primitive.agent() == **name))
    };
    let agents = AGENTS.iter().filter(is_installed).map(|(name, _)| name.clone());
    agents.chain(units.map(|unit| format!("systemd:{}", unit.trim_end_matches(".service")))).collect()
}

fn described(name: &str) -> ToolOutput {
    let Some(agent) = AGENTS.get(name) else { return ToolOutput::error("", 105, 20) };
    let standard = if name.starts_with("ocf:pacemaker:") { "1.1" } else { "1.0" };
    let summary = quoted(&agent.summary);
    let parameters: String = agent.parameters.iter().map(SimParameter::with_old_name).collect();
    let actions: String = agent.actions.iter().map(String::as_str).chain(["meta-data 5s"]).map(action).collect();
    let document = format!(
        "<?xml version='1.0'?>\n<!DOCTYPE resource-agent SYSTEM 'ra-api-1.dtd'>\n<resource-agent name='{name}'>\n\
         <version>{standard}</version>\n<shortdesc lang='en'>{summary}</shortdesc>\n\
         <parameters>\n{parameters}</parameters>\n<actions>\n{actions}</actions>\n</resource-agent>\n"
    );
    ToolOutput::text(document, 60)
}

fn action(line: &str) -> String {
    let values = ["name", "timeout", "interval", "role"].into_iter().zip(line.split(' '));
    format!("<action{}/>\n", values.flat_map(|(name, value)| [" ", name, "='", value, "'"]).collect::<String>())
}

impl SimParameter {
    /// A fence agent lists a renamed parameter twice, with the same marks.
    fn with_old_name(&self) -> String {
        match &self.obsoletes {
            Some(old) => {
                self.element(&self.name, &format!(" obsoletes='{old}'")) + &self.element(old, " deprecated='1'")
            }
            None => self.element(&self.name, ""),
        }
    }

    fn element(&self, name: &str, renaming: &str) -> String {
        let marks: String = self.marks.iter().flat_map(|mark| [" ", mark, "='1'"]).collect();
        let options: String = self.choices.iter().flat_map(|choice| ["<option value='", choice, "'/>"]).collect();
        let kind = self.kind.as_deref().unwrap_or(if options.is_empty() { "string" } else { "select" });
        format!(
            "<parameter name='{name}'{marks}{renaming}><shortdesc lang='en'>{}</shortdesc>\
             <content type='{kind}' default='{}'>{options}</content></parameter>\n",
            quoted(&self.summary),
            quoted(&self.default),
        )
    }
}
