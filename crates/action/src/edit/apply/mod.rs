//! Changes of the configuration: commands, a CIB and the metadata of its agents → a new CIB, or refusals.
//!
//! An edit changes only what it names, and what would otherwise refer to something that is gone.
//!
//! | file | job |
//! |---|---|
//! | `types` | the changes, as the grammars and the forms describe them |
//! | `editor` | the document so far, its ids, and the remarks |
//! | `scope` | the part of that document which one change needs |
//! | `known`, `values` | the names and values that Pacemaker and its schemas allow |
//! | `agents`, `parameters` | the checks against the metadata |
//! | `agent_lookup` | the agent that a name means, for `hatui agents` |
//! | `pairs` | where a value is written so that it is in force |
//! | `references` | what goes with a removed element |
//! | `dependencies` | cycles of orders, and services that lose what they need |
//! | `review` | the same objections against a configuration that is in use |
//! | the others | one kind of change each |

mod agent_lookup;
mod agents;
mod constraints;
mod dependencies;
mod editor;
pub mod known;
mod levels;
mod operations;
mod pairs;
mod parameters;
mod references;
mod resources;
mod review;
mod rules;
mod scope;
mod settings;
mod types;
mod values;

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::model::tools::cib::{CibDocument, CibElement};
use crate::model::tools::pacemaker::agents::{AgentFailure, AgentMetadata, AgentQuestion, Agents};
use crate::model::{ResourceId, Text};
use crate::situation::remark::Remark;
use editor::Editor;

pub use agent_lookup::described_agent;
pub(crate) use agents::usual_agent_name;
pub(crate) use editor::node_names;
pub use references::dangling_constraint;
pub(crate) use references::is_constraint;
pub(super) use references::{RESOURCE_ATTRIBUTES, dangling_entries, is_definition};
pub use review::mistakes;
pub use types::EditCommand;
pub use types::SecretSource;
pub(crate) use types::{
    AdvisedOperations, Assignment, ConfigEdit, ConstraintType, DeletionScope, EditSecret, EditValue, GroupPosition,
    LevelTarget, NewConstraint, NewResource, NewResourceSet, NewRule, OperationChange, OperationSpec, RuleCondition,
    SettingTarget, TargetLevels, UnreadSecret, assigned,
};
pub(crate) use values::is_unprintable;

/// The result of all commands.
#[derive(Debug)]
pub struct EditedCib {
    /// It has the version of the old document.
    pub document: CibDocument,
    pub notes: Vec<Remark>,
    /// The outermost resources of which nothing remains. They must be stopped first.
    pub deleted: Vec<ResourceId>,
    /// The primitives that are new, or have other parameters.
    pub configured: Vec<ResourceId>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EditError {
    Refused(Vec<Remark>),
    /// The commands can be applied again once a node has answered these.
    Needs(Vec<AgentQuestion>),
}

type Checked<T = ()> = Result<T, EditError>;

/// Applies the commands in their order.
pub fn apply(commands: &[EditCommand], old: &CibDocument, agents: &Agents) -> Checked<EditedCib> {
    agents::require_foreseeable(commands, old, agents)?;
    let mut editor = Editor::new(old, agents);
    for command in commands {
        editor.run(command)?;
    }
    Ok(completed(editor.finish(old)?, old, agents))
}

/// Adds what follows from the new document, however that was made.
pub(super) fn completed(mut edited: EditedCib, old: &CibDocument, agents: &Agents) -> EditedCib {
    edited.document.hide_private_parameters(agents);
    edited.deleted = old.root().section("resources").map_or_default(|all| vanished(all, &edited.document));
    edited.notes.extend(dependencies::lost_needs(&edited.deleted, old, &edited.document));
    edited
}

fn vanished(outer: CibElement<'_>, new: &CibDocument) -> Vec<ResourceId> {
    let mut found = Vec::new();
    for resource in outer.children().filter(|child| child.is_resource()) {
        if resource.resources().any(|inner| new.root().lookup(inner.name(), inner.id()).is_some()) {
            found.extend(vanished(resource, new));
        } else {
            found.push(ResourceId::new(resource.id()));
        }
    }
    found
}

/// Applies the commands without a cluster, as if only these agents were installed.
pub fn apply_with_agents(
    commands: &[EditCommand],
    old: &CibDocument,
    installed: &BTreeMap<String, Arc<AgentMetadata>>,
) -> Result<EditedCib, Vec<Remark>> {
    let mut agents = Agents::default();
    loop {
        let questions = match apply(commands, old, &agents) {
            Ok(edited) => return Ok(edited),
            Err(EditError::Refused(reasons)) => return Err(reasons),
            Err(EditError::Needs(questions)) => questions,
        };
        for question in questions {
            if question == AgentQuestion::Installed {
                agents.installed = Some(Ok(installed.keys().map(|name| Text::new(name)).collect()));
            } else {
                let answer = if let AgentQuestion::Metadata(name) = &question { installed.get(name) } else { None };
                agents.described.insert(question, answer.cloned().ok_or(AgentFailure::NotInstalled));
            }
        }
    }
}
