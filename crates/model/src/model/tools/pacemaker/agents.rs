//! What resource agents and fence agents say about themselves, and which of them are installed.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::model::values::text::Text;

/// The metadata of an agent. Pacemaker describes the options of the cluster in the same form.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AgentMetadata {
    /// One line; it can be empty.
    pub summary: Text,
    pub description: Text,
    pub parameters: Vec<AgentParameter>,
    /// All actions that the agent names, including those that are never configured, such as `meta-data`.
    pub actions: Vec<AdvisedAction>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the metadata has these independent marks")]
pub struct AgentParameter {
    pub name: Text,
    pub kind: ParameterKind,
    /// A required parameter can also be given under its deprecated name.
    pub is_required: bool,
    pub default: Option<Text>,
    /// The values of a [`ParameterKind::Select`].
    pub choices: Vec<Text>,
    pub summary: Text,
    pub description: Text,
    /// No two resources of this agent should agree in all parameters of this group.
    pub unique_group: Option<Text>,
    /// Whether Pacemaker applies a change without a restart.
    pub is_reloadable: bool,
    pub is_secret: bool,
    pub is_deprecated: bool,
    /// The parameters to use instead, including those that say `obsoletes`.
    pub replaced_with: Vec<Text>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ParameterKind {
    /// Also each type that hatui does not know.
    String,
    Boolean,
    Integer,
    /// Seconds, or a time with a unit.
    Duration,
    Select,
}

/// An action with the settings that the agent advises, as it writes them: a time can lack its unit, a role can be `Master`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AdvisedAction {
    pub name: Text,
    pub timeout: Option<Text>,
    pub interval: Option<Text>,
    pub role: Option<Text>,
    pub depth: Option<Text>,
    pub start_delay: Option<Text>,
    /// A fence agent marks `on` like this if each node must be unfenced before it runs resources.
    pub is_automatic: bool,
}

/// What a node can be asked about its agents.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum AgentQuestion {
    /// By the full name: `ocf:heartbeat:IPaddr2`, `stonith:fence_ipmilan`, `systemd:nginx`.
    Metadata(String),
    Installed,
    ClusterOptions,
}

/// Why an [`AgentQuestion`] has no answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AgentFailure {
    NotInstalled,
    Unknown(Text),
}

/// The answers so far. Each accessor returns `None` until the node has answered.
#[derive(Debug, Clone, Default)]
pub struct Agents {
    pub described: BTreeMap<AgentQuestion, Result<Arc<AgentMetadata>, AgentFailure>>,
    pub installed: Option<Result<Arc<[Text]>, AgentFailure>>,
}

impl AgentMetadata {
    pub fn parameter(&self, name: &str) -> Option<&AgentParameter> {
        self.parameters.iter().find(|parameter| parameter.name.as_str() == name)
    }
}

impl Agents {
    pub fn has_answer(&self, question: &AgentQuestion) -> bool {
        if *question == AgentQuestion::Installed {
            self.installed.is_some()
        } else {
            self.described.contains_key(question)
        }
    }

    pub fn metadata(&self, agent: &str) -> Option<Result<&AgentMetadata, &AgentFailure>> {
        self.described.get(&AgentQuestion::Metadata(agent.to_owned())).map(Result::as_deref)
    }

    /// The full names of all agents and systemd services, in order.
    pub fn installed(&self) -> Option<Result<&[Text], &AgentFailure>> {
        self.installed.as_ref().map(Result::as_deref)
    }

    /// The options that the Pacemaker of the cluster knows.
    pub fn cluster_options(&self) -> Option<Result<&AgentMetadata, &AgentFailure>> {
        self.described.get(&AgentQuestion::ClusterOptions).map(Result::as_deref)
    }
}
