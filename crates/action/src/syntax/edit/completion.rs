//! Completions of a command that changes the configuration. The usage of a command says what belongs in each place.

use super::verbs::{EditVerb, OWN_VERBS, find};
use super::{LiteralSecrets, Operands, split_command};
use crate::edit::apply::known::{FENCING, KnownNames, META, OPERATION, PROPERTIES, ValueType};
use crate::edit::apply::{is_constraint, node_names, usual_agent_name};
use crate::model::Text;
use crate::model::tools::cib::{CibDocument, CibElement};
use crate::model::tools::pacemaker::agents::{AgentMetadata, AgentQuestion, Agents, ParameterKind};

/// A command whose verb is complete.
struct UnfinishedEdit<'a> {
    verb: EditVerb,
    /// The complete operands after the verb.
    operands: Vec<String>,
    /// The text before the operand that is being typed.
    head: &'a str,
    open: &'a str,
    document: Option<&'a CibDocument>,
}

/// Whole commands, each with its description. The palette selects those that match the typed text.
pub fn edit_completions(typed: &str, document: Option<&CibDocument>, agents: &Agents) -> Vec<(String, &'static str)> {
    let typed = typed.trim_start();
    let tool = ["pcs ", "crm "].into_iter().find(|tool| typed.starts_with(tool)).unwrap_or("");
    let verbs = OWN_VERBS.iter();
    let mut offers: Vec<_> = verbs.map(|verb| (format!("{tool}{}", verb.name), verb.grammar.description)).collect();
    if let Some(edit) = UnfinishedEdit::of(typed, document) {
        let values = edit.values(agents).into_iter();
        offers.extend(values.map(|value| (format!("{}{value}", edit.head), edit.verb.grammar.description)));
    }
    offers
}

/// What a node must be asked so that the command can be completed.
pub fn completion_question(typed: &str, document: Option<&CibDocument>) -> Option<AgentQuestion> {
    let edit = UnfinishedEdit::of(typed, document)?;
    match edit.placeholder()? {
        "AGENT" | "FENCE-AGENT" => Some(AgentQuestion::Installed),
        "PARAMETER" | "OPERATION" => edit.agent().map(AgentQuestion::Metadata),
        _ => None,
    }
}

impl<'a> UnfinishedEdit<'a> {
    fn of(typed: &'a str, document: Option<&'a CibDocument>) -> Option<Self> {
        let open = typed.rsplit(' ').next()?;
        let head = typed.strip_suffix(open)?;
        let tokens = split_command(head).ok()?;
        let all = Operands::new(&tokens, LiteralSecrets::Refused);
        let verb = find(all.rest())?;
        let operands = all.rest().iter().skip(verb.length()).map(|operand| (*operand).to_owned()).collect();
        Some(Self { verb, operands, head, open, document })
    }

    /// The word of the usage that stands for the open operand: `RESOURCE`, `prefers|avoids`.
    fn placeholder(&self) -> Option<&'static str> {
        let clause = self
            .operands
            .iter()
            .rfind(|operand| matches!(operand.as_str(), "op" | "meta" | "clone" | "promotable" | "rule"));
        match clause.map(String::as_str) {
            Some("op") => return Some(if self.operands.last() == clause { "OPERATION" } else { "OPTION" }),
            Some("rule") => return None,
            Some(_) => return Some("META"),
            None => {}
        }
        let position = self.verb.filled_places(&self.operands);
        let places =
            self.verb.grammar.arguments.split(' ').filter(|word| !matches!(*word, "[ROLE]" | "[ACTION]" | "[ID]"));
        let (_, word) = places.enumerate().find(|(at, word)| *at == position || word.contains("..."))?;
        word.trim_start_matches('[').split(['[', ']', '=', '.']).next()
    }

    fn agent(&self) -> Option<String> {
        match self.verb.grammar.arguments.split(' ').nth(1)? {
            "AGENT" => Some(usual_agent_name(self.operands.get(1)?)),
            "FENCE-AGENT" => Some(format!("stonith:{}", self.operands.get(1)?)),
            _ => Some(self.document?.root().lookup("primitive", self.operands.first()?)?.agent_name()),
        }
    }

    fn values(&self, agents: &Agents) -> Vec<String> {
        let metadata = self.agent().and_then(|agent| agents.metadata(&agent)?.ok());
        let installed = agents.installed().and_then(Result::ok).unwrap_or_default().iter().map(Text::as_str);
        match self.placeholder().unwrap_or_default() {
            "RESOURCE" => self.ids(CibElement::is_resource),
            "GROUP" => self.ids(|element| element.name() == "group"),
            "DEVICE" => self.ids(CibElement::is_fence_device),
            "CONSTRAINT" => self.ids(is_constraint),
            "OBJECT" => self.ids(|element| element.is_resource() || is_constraint(element)),
            "NODE" => owned(self.document.into_iter().flat_map(node_names)),
            "AGENT" => {
                owned(installed.filter(|name| self.verb.name.starts_with("configure") || !name.starts_with("stonith:")))
            }
            "FENCE-AGENT" => owned(installed.filter_map(|name| name.strip_prefix("stonith:"))),
            "OPERATION" => {
                owned(metadata.into_iter().flat_map(|agent| &agent.actions).map(|action| action.name.as_str()))
            }
            "PARAMETER" => metadata.map_or_default(|metadata| self.parameters(metadata)),
            "META" => self.known(META),
            "OPTION" => self.known(OPERATION),
            "PROPERTY" => self.known(PROPERTIES),
            "kind" => owned(["kind=Mandatory", "kind=Optional", "kind=Serialize"]),
            keywords if keywords.starts_with(char::is_lowercase) => owned(keywords.split('|')),
            _ => Vec::new(),
        }
    }

    fn ids(&self, is_wanted: impl Fn(CibElement<'a>) -> bool) -> Vec<String> {
        let all = self.document.into_iter().flat_map(|document| document.configuration().tree());
        owned(all.filter(|element| is_wanted(*element)).map(CibElement::id))
    }

    fn known(&self, known: KnownNames) -> Vec<String> {
        known
            .names()
            .flat_map(|name| self.assignments(name, known.kind(name).map_or_default(ValueType::choices)))
            .collect()
    }

    fn parameters(&self, metadata: &AgentMetadata) -> Vec<String> {
        let mut offers = Vec::new();
        for parameter in metadata.parameters.iter().filter(|parameter| !parameter.is_deprecated) {
            let choices = match parameter.kind {
                _ if parameter.is_secret => vec!["prompt:"],
                ParameterKind::Boolean => ValueType::Boolean.choices().to_vec(),
                _ => parameter.choices.iter().map(Text::as_str).collect(),
            };
            offers.extend(self.assignments(&parameter.name, &choices));
        }
        if self.agent().is_some_and(|agent| agent.starts_with("stonith:")) {
            offers.extend(self.known(FENCING));
        }
        offers
    }

    /// The name, or its values once the name is typed.
    fn assignments(&self, name: &str, choices: &[&str]) -> Vec<String> {
        match self.open.split_once('=') {
            Some((typed, _)) if typed == name => choices.iter().map(|choice| format!("{name}={choice}")).collect(),
            Some(_) => Vec::new(),
            None if self.verb.grammar.arguments.contains("=VALUE")
                || self.operands.iter().any(|operand| operand == "meta") =>
            {
                vec![format!("{name}=")]
            }
            None => vec![name.to_owned()],
        }
    }
}

/// Names from a node are offered as they are shown.
fn owned<'a>(values: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    let mut all: Vec<_> = values.into_iter().map(|value| Text::new(value).to_string()).collect();
    all.dedup();
    all
}
