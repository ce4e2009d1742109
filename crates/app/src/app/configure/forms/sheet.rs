//! The questions of a form with their answers, and the commands that follow from them.

use std::collections::BTreeMap;

use crate::app::form::{FieldChoice, FieldInput, FormField};
use crate::edit::apply::{EditCommand, SecretSource};
use crate::model::tools::cib::CibElement;
use crate::model::tools::listing::ConfigEntry;
use crate::model::tools::pacemaker::agents::{AgentFailure, AgentMetadata, AgentQuestion};
use crate::model::{Cluster, Text};
use crate::pages::config_listing::ConfigListing;
use crate::syntax::{LiteralSecrets, SyntaxError, parse_edit};

/// Identifies a field while others come and go.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::app::configure) struct FieldKey {
    section: &'static str,
    label: String,
}

/// What the user has entered. All other fields follow the configuration.
pub(in crate::app::configure) type FormAnswers = BTreeMap<FieldKey, String>;

/// It is filled again for each key and each frame.
pub(in crate::app::configure) struct FormSheet<'s> {
    pub(super) listing: &'s ConfigListing,
    cluster: &'s Cluster,
    answers: &'s FormAnswers,
    /// The heading of the next fields.
    pub(super) section: &'static str,
    pub(in crate::app::configure) fields: Vec<FormField>,
    /// A line above the fields.
    pub(in crate::app::configure) note: String,
    /// The metadata that the fields come from.
    pub(in crate::app::configure) question: Option<AgentQuestion>,
    /// Whether that is still being read.
    pub(in crate::app::configure) is_waiting: bool,
    /// Each secret is written as `prompt:`.
    commands: Vec<Vec<String>>,
    /// The values of the hidden fields, by their names.
    secrets: BTreeMap<String, String>,
}

/// A field with the value that the configuration has.
pub(super) struct FormQuestion {
    pub(super) field: FormField,
    pub(super) is_required: bool,
}

impl FieldKey {
    pub(in crate::app::configure) fn of(field: &FormField) -> Self {
        Self { section: field.section, label: field.label.clone() }
    }
}

impl FormQuestion {
    pub(super) fn new(label: &str, explanation: &str) -> Self {
        let field = FormField { label: label.to_owned(), explanation: explanation.to_owned(), ..FormField::default() };
        Self { field, is_required: false }
    }

    pub(super) fn value(mut self, value: &str) -> Self {
        self.field.value = Text::new(value).to_string();
        self
    }

    /// Begins with this value, if it is one of the choices.
    pub(super) fn preselect(self, value: &str) -> Self {
        if self.field.choices.iter().any(|choice| choice.value == value) { self.value(value) } else { self }
    }

    pub(super) fn required(self) -> Self {
        Self { is_required: true, ..self }.placeholder("required")
    }

    pub(super) fn placeholder(mut self, text: &str) -> Self {
        text.clone_into(&mut self.field.placeholder);
        self
    }

    /// Any value can still be typed.
    pub(super) fn suggest(self, values: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.choices(FieldInput::Text, values.into_iter().map(|value| FieldChoice::new(value, "")).collect())
    }

    /// The first of the values applies where none is set.
    pub(super) fn switch(mut self, values: &[&str]) -> Self {
        if self.field.value.is_empty() {
            self.field.value.extend(values.first().copied());
        }
        self.choices(FieldInput::Switch, values.iter().map(|value| FieldChoice::new(*value, "")).collect())
    }

    pub(super) fn search(self, choices: Vec<FieldChoice>) -> Self {
        self.choices(FieldInput::Search, choices)
    }

    pub(super) fn choices(mut self, input: FieldInput, choices: Vec<FieldChoice>) -> Self {
        self.field.input = input;
        self.field.choices = choices;
        self
    }
}

impl<'s> FormSheet<'s> {
    pub(in crate::app::configure) fn new(
        listing: &'s ConfigListing,
        cluster: &'s Cluster,
        answers: &'s FormAnswers,
    ) -> Self {
        Self {
            listing,
            cluster,
            answers,
            section: "",
            fields: Vec::new(),
            note: String::new(),
            question: None,
            is_waiting: false,
            commands: Vec::new(),
            secrets: BTreeMap::new(),
        }
    }

    /// Adds a field, and returns its value.
    pub(super) fn ask(&mut self, question: FormQuestion) -> String {
        let mut field = FormField { section: self.section, ..question.field };
        if let Some(answer) = self.answers.get(&FieldKey::of(&field)).filter(|answer| **answer != field.value) {
            field.value.clone_from(answer);
            field.is_changed = true;
        }
        if question.is_required && field.value.is_empty() {
            field.problem = Some("a value is required".to_owned());
        }
        let value = field.value.clone();
        self.fields.push(field);
        value
    }

    /// Adds a field, and returns its value if that differs from the configuration.
    pub(super) fn ask_change(&mut self, question: FormQuestion) -> Option<String> {
        let before = question.field.value.clone();
        Some(self.ask(question)).filter(|value| *value != before)
    }

    /// Adds a field, and returns `name=value` unless it is empty.
    pub(super) fn ask_option(&mut self, name: &str, question: FormQuestion) -> Option<String> {
        Some(self.ask(question)).filter(|value| !value.is_empty()).map(|value| format!("{name}={value}"))
    }

    /// Adds fields that are labelled with the names of settings, and returns `name=value` for each that has changed.
    pub(super) fn ask_settings(&mut self, questions: impl IntoIterator<Item = FormQuestion>) -> Vec<String> {
        let mut assignments = Vec::new();
        for question in questions {
            let name = question.field.label.clone();
            let is_secret = question.field.input == FieldInput::Masked;
            match self.ask_change(question) {
                Some(secret) if is_secret => {
                    assignments.push(format!("{name}=prompt:"));
                    self.secrets.insert(name, secret);
                }
                value => assignments.extend(value.map(|value| format!("{name}={value}"))),
            }
        }
        assignments
    }

    pub(in crate::app::configure) fn has_changes(&self) -> bool {
        self.fields.iter().any(|field| field.is_changed)
    }

    /// Adds a command. Empty arguments of `start` are left out.
    pub(super) fn write(&mut self, start: &[&str], rest: Vec<String>) {
        let start = start.iter().filter(|argument| !argument.is_empty()).map(|argument| (*argument).to_owned());
        self.commands.push(start.chain(rest).collect());
    }

    /// Adds a command, unless there is nothing to assign.
    pub(super) fn write_changes(&mut self, start: &[&str], assignments: Vec<String>) {
        if !assignments.is_empty() {
            self.write(start, assignments);
        }
    }

    pub(in crate::app::configure) fn commands(&self) -> Result<Vec<EditCommand>, String> {
        self.commands.iter().map(|arguments| self.parse(arguments)).collect()
    }

    fn parse(&self, arguments: &[String]) -> Result<EditCommand, String> {
        let mut command = parse_edit(arguments, LiteralSecrets::Accepted).map_err(|error| match error {
            SyntaxError::Wrong { what, .. } => what,
            SyntaxError::NoAction => error.to_string(),
        })?;
        let names = arguments.iter().filter_map(|argument| argument.strip_suffix("=prompt:"));
        for secret in names.map_while(|name| self.secrets.get(name)) {
            if command.unread_secret().is_some_and(|unread| unread.source == SecretSource::Prompt) {
                command.provide_secret(secret.clone());
            }
        }
        Ok(command)
    }

    /// Asks a node for metadata. Without it a form has only the fields that are set, and says why.
    pub(super) fn metadata(&mut self, question: AgentQuestion) -> Option<&'s AgentMetadata> {
        let answer = self.cluster.agents().described.get(&question).map(Result::as_deref);
        self.question = Some(question);
        match answer {
            None => self.is_waiting = true,
            Some(Err(AgentFailure::NotInstalled)) => {
                "no metadata: not installed on the node".clone_into(&mut self.note);
            }
            Some(Err(AgentFailure::Unknown(why))) => self.note = format!("no metadata: {why}"),
            Some(Ok(_)) => {}
        }
        answer?.ok()
    }

    pub(super) fn element(&self, id: &str) -> Result<CibElement<'s>, String> {
        self.listing.document.configuration().find(id).ok_or_else(|| super::gone(id))
    }

    pub(super) fn entry_choices(&self, is_wanted: impl Fn(&ConfigEntry) -> bool) -> Vec<FieldChoice> {
        let wanted = self.listing.entries.iter().filter(|entry| is_wanted(entry));
        let choices = wanted.map(|entry| match &entry.agent {
            Some(agent) => FieldChoice::new(entry.key.id.as_str(), agent.as_str()),
            None => FieldChoice::new(entry.key.id.as_str(), format!("{} of {}", entry.key.kind, entry.summary)),
        });
        choices.collect()
    }

    pub(super) fn node_choices(&self) -> Vec<FieldChoice> {
        self.cluster.state().nodes.iter().map(|node| FieldChoice::new(node.name.as_str(), "")).collect()
    }
}
