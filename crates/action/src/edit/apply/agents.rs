//! Which agent a name means, and its metadata.

use std::collections::BTreeSet;

use super::editor::{Editor, refusal};
use super::{Checked, ConfigEdit, EditCommand, EditError, OperationChange, SettingTarget};
use crate::model::tools::cib::{CibBranch, CibDocument};
use crate::model::tools::pacemaker::agents::{AgentFailure, AgentMetadata, AgentQuestion, Agents};
use crate::model::{Fix, Text};
use crate::situation::remark::{RemarkMessage, no_such};
use crate::spelling::{NO_SUCH, closest};

/// The classes that all schemas allow.
const CLASSES: [&str; 5] = ["ocf", "systemd", "service", "lsb", "stonith"];

/// The full name that is tried first. As in crmsh, `IPaddr2` is an agent of the provider heartbeat.
pub(crate) fn usual_agent_name(typed: &str) -> String {
    let short = typed.strip_prefix("ocf:").unwrap_or(typed);
    if short.contains(':') { typed.replacen("ocf::", "ocf:", 1) } else { format!("ocf:heartbeat:{short}") }
}

/// Asks at once for the metadata that the commands name, so that a long file costs one round trip.
pub(super) fn require_foreseeable(commands: &[EditCommand], document: &CibDocument, agents: &Agents) -> Checked {
    let named = commands.iter().flat_map(|command| &command.edits).filter_map(|edit| match edit {
        ConfigEdit::Create(resource) => Some(usual_agent_name(&resource.agent)).filter(|name| is_agent_name(name)),
        ConfigEdit::Set { target: SettingTarget::Parameters(id), .. }
        | ConfigEdit::Operation { resource: id, change: OperationChange::Add | OperationChange::Update, .. } => {
            Some(document.root().lookup("primitive", id)?.agent_name())
        }
        _ => None,
    });
    let open: BTreeSet<_> = named.filter(|name| agents.metadata(name).is_none()).map(AgentQuestion::Metadata).collect();
    if open.is_empty() { Ok(()) } else { Err(EditError::Needs(open.into_iter().collect())) }
}

/// An agent is a file in a folder, so its name must not lead out of that folder. `stonith:external/sbd` is in one below.
fn is_agent_name(name: &str) -> bool {
    let name = if name.starts_with("stonith:") { name.replacen('/', ":", 1) } else { name.to_owned() };
    name.split(':').all(|part| !part.is_empty() && !part.starts_with(['.', '-']))
        && name.chars().all(|c| c.is_ascii_alphanumeric() || r":-_.@+\".contains(c))
        && (!name.starts_with("ocf:") || name.split(':').count() == 3)
}

fn short_name(full: &str) -> &str {
    full.rsplit(':').next().unwrap_or(full)
}

/// Sets the attributes of a primitive that name its agent.
pub(super) fn with_agent(primitive: CibBranch, full: &str) -> CibBranch {
    let names: &[&str] = if full.starts_with("ocf:") { &["class", "provider", "type"] } else { &["class", "type"] };
    names
        .iter()
        .zip(full.splitn(names.len(), ':'))
        .fold(primitive, |primitive, (name, part)| primitive.with(name, part))
}

impl<'a> Editor<'a> {
    /// The full name of the agent of a new resource.
    pub(super) fn agent_named(&mut self, typed: &str) -> Checked<String> {
        let usual = usual_agent_name(typed);
        let class = usual.split(':').next().unwrap_or_default();
        if !CLASSES.contains(&class) {
            return Err(refusal(
                no_such("class of agents", class, CLASSES),
                Fix::advice(format!("use {}", CLASSES.join(", "))),
            ));
        }
        if !is_agent_name(&usual) {
            return Err(refusal(
                format!("invalid name of an agent: {typed}"),
                Fix::advice("write ocf:PROVIDER:NAME or CLASS:NAME"),
            ));
        }
        if class == "systemd" {
            self.check_unit(&usual)?;
        }
        if typed.contains(':') || self.answer(&usual)? != Err(&AgentFailure::NotInstalled) {
            return Ok(usual);
        }
        let installed = self.installed()?;
        let same: Vec<_> = installed.into_iter().filter(|name| short_name(name).eq_ignore_ascii_case(typed)).collect();
        match same[..] {
            [only] => Ok(only.to_owned()),
            [] => {
                Err(refusal(self.no_such_agent(typed)?, Fix::advice("install it on all nodes, or give its full name")))
            }
            _ => Err(refusal(
                format!("several agents are named {typed}"),
                Fix::advice(format!("use {}", same.join(" or "))),
            )),
        }
    }

    /// Pacemaker makes up metadata for any unit, so only the list shows whether a service exists.
    fn check_unit(&mut self, agent: &str) -> Checked {
        let installed = self.installed()?;
        let service = agent.trim_end_matches(".service");
        let file = service.split_inclusive('@').next().unwrap_or(service);
        let is_service = !matches!(agent.rsplit('.').next(), Some("mount" | "path" | "socket" | "timer"));
        let has_units = installed.iter().any(|name| name.starts_with("systemd:"));
        if is_service && has_units && !installed.contains(&service) && !installed.contains(&file) {
            self.object_to_missing(agent)?;
        }
        Ok(())
    }

    pub(super) fn answer(&self, agent: &str) -> Checked<Result<&'a AgentMetadata, &'a AgentFailure>> {
        self.agents.metadata(agent).ok_or_else(|| EditError::Needs(vec![AgentQuestion::Metadata(agent.to_owned())]))
    }

    /// The metadata for a check; `None`: there is none, and only `--force` lets the command pass.
    pub(super) fn metadata(&mut self, agent: &str) -> Checked<Option<&'a AgentMetadata>> {
        match self.answer(agent)? {
            Ok(metadata) => return Ok(Some(metadata)),
            Err(AgentFailure::NotInstalled) => self.object_to_missing(agent)?,
            Err(AgentFailure::Unknown(cause)) => {
                let fix = format!("check `crm_resource --show-metadata {agent}`");
                self.object(format!("metadata of {agent} unknown: {cause}"), Fix::advice(&fix));
            }
        }
        Ok(None)
    }

    fn object_to_missing(&mut self, agent: &str) -> Checked {
        self.object(self.no_such_agent(agent)?, Fix::advice("install it on all nodes"));
        Ok(())
    }

    /// Empty if the node could not list them.
    fn installed(&self) -> Checked<Vec<&'a str>> {
        let answer = self.agents.installed().ok_or_else(|| EditError::Needs(vec![AgentQuestion::Installed]))?;
        Ok(answer.unwrap_or_default().iter().map(Text::as_str).collect())
    }

    /// The short names are compared first, because all agents of one provider have similar full names.
    fn no_such_agent(&self, typed: &str) -> Checked<RemarkMessage> {
        let installed = self.installed()?;
        let short = closest(short_name(typed), installed.iter().copied().map(short_name));
        let similar = installed.into_iter().filter(|name| Some(short_name(name)) == short && *name != typed);
        let meant = similar.min_by_key(|name| strsim::levenshtein(name, &usual_agent_name(typed)));
        let suggestion = meant.map_or_default(|name| format!("; did you mean {name}?"));
        Ok(RemarkMessage::unknown_name(format!("{NO_SUCH}agent: {typed}{suggestion}")))
    }
}
