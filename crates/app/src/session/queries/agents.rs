//! Asks a node about its agents, on demand, and stores the answers in the model.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::{ModelChange, NodeQuery};
use crate::forecast::whatif;
use crate::model::tools::pacemaker::agents::{AgentFailure, AgentQuestion};
use crate::model::{QueryAnswer, Text};
use crate::observe::agents::{self, read_agent_metadata};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::{Effect, NodeJob};
use crate::session::runs::CommandResult;
use crate::wire::{Exit, RunId, Stamp};

/// How many questions run at a time. The other channels stay free for the other queries.
const MOST_RUNNING: usize = 2;

/// How long an answer counts. It changes only with the packages of the node.
const ANSWER_LIFETIME: Duration = Duration::from_mins(10);

/// How long a failure counts: the user may be installing the agent.
const FAILURE_LIFETIME: Duration = Duration::from_secs(15);

#[derive(Debug, Default)]
pub(super) struct AgentQuery {
    running: BTreeMap<RunId, AgentQuestion>,
    valid_until: BTreeMap<AgentQuestion, Stamp>,
}

impl AgentQuery {
    fn is_due(&self, question: &AgentQuestion, now: Stamp) -> bool {
        self.valid_until.get(question).is_none_or(|end| now >= *end)
            && self.running.values().all(|other| other != question)
    }
}

impl NodeQuery for AgentQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        context.wanted.agents.retain(|question| self.is_due(question, context.now));
        while self.running.len() < MOST_RUNNING
            && !context.wanted.agents.is_empty()
            && let Some((node, _)) = whatif::command_node(context.situation())
            && let Some(question) = context.wanted.agents.pop_first()
        {
            let run = context.run_query(node, NodeJob::Agents(agents::argv(&question)), agents::LIMIT);
            self.running.insert(run, question);
        }
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        let Some(question) = self.running.remove(&run) else { return ModelChange::None };
        let lifetime = if ended.exit.success() { ANSWER_LIFETIME } else { FAILURE_LIFETIME };
        self.valid_until.insert(question.clone(), context.now + lifetime);
        context.cluster.observe_answer(read_answer(question, ended));
        ModelChange::Changed
    }
}

fn read_answer(question: AgentQuestion, ended: &CommandResult) -> QueryAnswer {
    let output = match ended.exit {
        Exit::Code(0) => Ok(ended.stdout.as_slice()),
        Exit::Code(agents::NOT_INSTALLED) => Err(AgentFailure::NotInstalled),
        _ => Err(AgentFailure::Unknown(Text::from(ended.error_message()))),
    };
    if question == AgentQuestion::Installed {
        QueryAnswer::InstalledAgents(output.map(agents::read_installed))
    } else {
        let metadata = output.and_then(|output| read_agent_metadata(output).map_err(AgentFailure::Unknown));
        QueryAnswer::Agent(question, metadata.map(Arc::new))
    }
}

impl Session {
    /// Asks a node. The answers arrive in the model.
    pub fn ask_agents(&mut self, questions: &[AgentQuestion]) -> Vec<Effect> {
        for question in questions {
            self.context.want_agent(question.clone());
        }
        self.take_effects()
    }
}
