//! What the operator wants to change, and what must be read before that can be planned.

use std::sync::Arc;

use std::collections::BTreeSet;

use super::prepared::{PreparedEdit, differences_hiding};
use super::record::EditRecord;
use super::records::{EditRecords, StoredChanges};
use super::restore::{RestoreRequest, RestoreScope, listing_of_other_cluster, restored};
use super::undo::{SelectedUndo, UndoRequest};
use crate::edit::apply;
use crate::edit::apply::{
    ConfigEdit, EditCommand, EditError, EditSecret, EditValue, EditedCib, SecretSource, UnreadSecret,
};
use crate::edit::validation::Validation;
use crate::model::tools::chain::HostFacts;
use crate::model::tools::cib::CibDocument;
use crate::model::tools::pacemaker::agents::AgentQuestion;
use crate::model::{Cluster, Fix, Text, fix, shell};
use crate::situation::remark::{Remark, RemarkLevel};

/// A change of the configuration as an intent: its request, as far as that is prepared for the present configuration.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EditIntent {
    pub title: String,
    pub prepared: Result<Arc<PreparedEdit>, Unprepared>,
    /// What the checks on the nodes have found so far.
    pub checks: Vec<Remark>,
}

/// A change of the configuration as it was asked for.
#[derive(Debug, Clone)]
pub enum EditRequest {
    Commands(Vec<EditCommand>),
    /// The path of a file of commands; `-` is standard input.
    File(String),
    Restore(RestoreRequest),
    /// The commands in the file of `configure load update`. They keep the state, as a restore does.
    Load(Vec<EditCommand>),
    /// Pasted lines that give no change, with the cause.
    RefusedPaste(String),
    /// An undo, before the stored changes are read.
    Undo(UndoRequest),
    /// An undo, before its change is selected.
    UndoAmongRecords(UndoRequest),
    UndoSelected(Box<SelectedUndo>),
}

/// Why a request gives no patch now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unprepared {
    Needs(EditNeed),
    Refused(Vec<Remark>),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EditNeed {
    Configuration,
    Agents(Vec<AgentQuestion>),
    Local(LocalQuestion),
    /// A secret from the keyboard, with its label.
    Prompt(String),
}

/// Something to read on the machine on which hatui runs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LocalQuestion {
    Commands(String),
    Backup { path: String, may_be_commands: bool },
    SecretFile(String),
    SecretVariable(String),
    Records,
}

#[derive(Debug, Clone)]
pub enum LocalAnswer {
    Commands(Vec<EditCommand>),
    Backup(Arc<CibDocument>),
    Secret(EditSecret),
    Records(StoredChanges),
    Failed { cause: String, fix: &'static str },
}

impl LocalAnswer {
    pub fn secret(text: String) -> Self {
        Self::Secret(EditSecret(text))
    }
}

impl Unprepared {
    pub(super) fn because(message: impl Into<String>, fix: impl Into<Fix>) -> Self {
        Self::Refused(vec![Remark::new(RemarkLevel::Refuse, message).help(fix)])
    }
}

impl From<EditError> for Unprepared {
    fn from(error: EditError) -> Self {
        match error {
            EditError::Refused(reasons) => Self::Refused(reasons),
            EditError::Needs(needs) => Self::Needs(EditNeed::Agents(needs)),
        }
    }
}

impl EditNeed {
    pub(super) fn of_secret(secret: UnreadSecret) -> Self {
        match secret.source {
            SecretSource::Prompt => Self::Prompt(secret.label),
            SecretSource::File(path) => Self::Local(LocalQuestion::SecretFile(path)),
            SecretSource::Environment(name) => Self::Local(LocalQuestion::SecretVariable(name)),
        }
    }

    /// What the plan waits for.
    pub fn description(&self) -> String {
        match self {
            Self::Configuration => "reading the configuration".to_owned(),
            Self::Agents(_) => "reading the metadata of the agents".to_owned(),
            Self::Local(LocalQuestion::Records) => "reading the earlier changes".to_owned(),
            Self::Local(
                LocalQuestion::Commands(name)
                | LocalQuestion::Backup { path: name, .. }
                | LocalQuestion::SecretFile(name)
                | LocalQuestion::SecretVariable(name),
            ) => format!("reading {}", Text::new(name)),
            Self::Prompt(label) => format!("{label} needed"),
        }
    }
}

impl EditRequest {
    pub fn undo_of(record: &EditRecord) -> Self {
        Self::UndoSelected(Box::new(SelectedUndo::of(record)))
    }

    pub fn title(&self) -> String {
        match self {
            Self::Commands(commands) | Self::Load(commands) => title_of(commands),
            Self::File(path) => format!("edit {}", Text::new(path)),
            Self::Restore(restore) => Text::new(&restore.title).to_string(),
            Self::RefusedPaste(_) => "use the pasted lines".to_owned(),
            Self::Undo(_) | Self::UndoAmongRecords(_) => "undo".to_owned(),
            Self::UndoSelected(undo) => undo.title.clone(),
        }
    }

    /// Whether its checks may need [`HostFacts`]. The monitor always has them; a single command reads them only then.
    pub fn needs_host_facts(&self) -> bool {
        let Self::Commands(commands) = self else {
            return matches!(self, Self::File(_) | Self::Restore(_) | Self::Load(_));
        };
        let mut settings = commands.iter().flat_map(|command| &command.edits).flat_map(ConfigEdit::settings);
        settings.any(|setting| HostFacts::SETTINGS.contains(&setting.name.as_str()))
    }

    /// The patches for the present configuration, or what is missing for them.
    pub fn prepare(&mut self, cluster: &Cluster, records: &EditRecords) -> Result<PreparedEdit, Unprepared> {
        match self {
            Self::Commands(commands) => prepare_commands(commands, cluster),
            Self::Load(commands) => prepare_load(commands, cluster),
            Self::File(path) => Err(Unprepared::Needs(EditNeed::Local(LocalQuestion::Commands(path.clone())))),
            Self::Restore(restore) => prepare_restore(restore, cluster),
            Self::RefusedPaste(cause) => {
                Err(Unprepared::because(cause.as_str(), Fix::advice("correct them, and paste them again")))
            }
            Self::Undo(_) => Err(Unprepared::Needs(EditNeed::Local(LocalQuestion::Records))),
            Self::UndoAmongRecords(request) => {
                *self = Self::UndoSelected(Box::new(request.select(records, present_cib(cluster)?, cluster)?));
                self.prepare(cluster, records)
            }
            Self::UndoSelected(undo) => undo.prepare(present_cib(cluster)?, cluster),
        }
    }

    /// Takes what [`Self::prepare`] has asked for.
    pub fn provide(&mut self, answer: LocalAnswer, records: &mut EditRecords) -> Result<(), Unprepared> {
        match (answer, &mut *self) {
            (LocalAnswer::Failed { cause, fix }, _) => {
                return Err(Unprepared::because(Text::from(cause).as_str(), Fix::advice(fix)));
            }
            (LocalAnswer::Commands(commands), Self::Restore(_)) => *self = Self::Load(commands),
            (LocalAnswer::Commands(commands), _) => *self = Self::Commands(commands),
            (LocalAnswer::Backup(backup), Self::Restore(restore)) => restore.backup = Some(backup),
            (LocalAnswer::Records(stored), Self::Undo(request)) => {
                records.add_stored(stored);
                *self = Self::UndoAmongRecords(request.clone());
            }
            (LocalAnswer::Secret(secret), Self::Commands(commands) | Self::Load(commands)) => {
                if let Some(command) = commands.iter_mut().find(|command| command.unread_secret().is_some()) {
                    command.provide_secret(secret.0);
                }
            }
            (LocalAnswer::Secret(secret), Self::UndoSelected(undo)) => undo.inverse.provide_secret(secret.0),
            (LocalAnswer::Backup(_) | LocalAnswer::Records(_) | LocalAnswer::Secret(_), _) => {}
        }
        Ok(())
    }
}

fn title_of(commands: &[EditCommand]) -> String {
    match commands {
        [] => "change nothing".to_owned(),
        [only] => Text::new(&only.text).to_string(),
        [first, rest @ ..] => format!("{}, and {} more", Text::new(&first.text), rest.len()),
    }
}

fn present_cib(cluster: &Cluster) -> Result<&CibDocument, Unprepared> {
    match cluster.current_cib() {
        None => Err(Unprepared::Needs(EditNeed::Configuration)),
        Some(Ok(cib)) => Ok(cib),
        Some(Err(why)) => {
            let fix =
                fix!["use root, a user of the group haclient, or the rules of `", shell!["sudoers", "--edit"], "`"];
            Err(Unprepared::because(format!("configuration not readable: {why}"), fix))
        }
    }
}

/// Without a preview, the refusal must list them: "nothing to do" is true only of the other lines.
fn with_passed_lines(mut unprepared: Unprepared, commands: &[EditCommand]) -> Unprepared {
    if let Unprepared::Refused(reasons) = &mut unprepared
        && let Some(reason) = reasons.first_mut()
    {
        for edit in commands.iter().flat_map(|command| &command.edits) {
            if let ConfigEdit::PassOver { text, .. } | ConfigEdit::SkipMaintenance { text } = edit {
                reason.text.extend(["; ", text]);
            }
        }
    }
    unprepared
}

fn applied(commands: &[EditCommand], cib: &CibDocument, cluster: &Cluster) -> Result<EditedCib, Unprepared> {
    if let Some(secret) = commands.iter().find_map(EditCommand::unread_secret) {
        return Err(Unprepared::Needs(EditNeed::of_secret(secret)));
    }
    Ok(apply::apply(commands, cib, cluster.agents())?)
}

fn prepare_load(commands: &[EditCommand], cluster: &Cluster) -> Result<PreparedEdit, Unprepared> {
    let cib = present_cib(cluster)?;
    let written = applied(commands, cib, cluster)?;
    let mut edited = restored(&RestoreScope::Commands, &written.document, cib, cluster.agents())?;

    edited.notes.retain(|note| !written.notes.contains(note));
    edited.notes.extend(listing_of_other_cluster(commands, cib).into_iter().chain(written.notes));
    prepare_edited(title_of(commands), commands, edited, cib, cluster).map_err(|why| with_passed_lines(why, commands))
}

fn prepare_commands(commands: &[EditCommand], cluster: &Cluster) -> Result<PreparedEdit, Unprepared> {
    let cib = present_cib(cluster)?;
    let edited = applied(commands, cib, cluster)?;
    prepare_edited(title_of(commands), commands, edited, cib, cluster).map_err(|why| with_passed_lines(why, commands))
}

fn prepare_restore(restore: &RestoreRequest, cluster: &Cluster) -> Result<PreparedEdit, Unprepared> {
    let Some(backup) = &restore.backup else {
        let may_be_commands = restore.scope == RestoreScope::Update;
        let question = LocalQuestion::Backup { path: restore.path.clone(), may_be_commands };
        return Err(Unprepared::Needs(EditNeed::Local(question)));
    };
    let cib = present_cib(cluster)?;
    let edited = restored(&restore.scope, backup, cib, cluster.agents())?;
    prepare_edited(Text::new(&restore.title).to_string(), &[], edited, cib, cluster)
}

/// The ids of the pairs that have a value from `env:` or `prompt:` as plain text, because nothing else shows it to be a secret.
fn unrecognised_secrets(commands: &[EditCommand], document: &CibDocument) -> BTreeSet<String> {
    let mut ids = BTreeSet::new();
    for setting in commands.iter().flat_map(|command| &command.edits).flat_map(ConfigEdit::settings) {
        let EditValue::Secret(EditSecret(text)) = &setting.value else { continue };
        for pair in document.configuration().all("nvpair") {
            if pair.get("name") == setting.name && pair.attribute("value") == Some(text) {
                ids.insert(pair.id().to_owned());
            }
        }
    }
    ids
}

fn prepare_edited(
    title: String,
    commands: &[EditCommand],
    mut edited: EditedCib,
    cib: &CibDocument,
    cluster: &Cluster,
) -> Result<PreparedEdit, Unprepared> {
    let record = EditRecord::new(title, None, cib, &edited.document);
    let mut prepared = PreparedEdit::new(record, cib, &edited.document, cluster)?;
    // The checks above need such values. What is shown, stored or passed as an argument must lack them.
    let hidden = unrecognised_secrets(commands, &edited.document);
    if !hidden.is_empty() {
        let mut all = cluster.hidden_pairs().ids_in(cib);
        all.extend(hidden.iter().cloned());
        prepared.differences = differences_hiding(cib, &edited.document, &all);
        edited.document.hide_pairs(&all);
        prepared.record.hide_pairs(hidden);
    }
    prepared.notes.extend(edited.notes);
    for id in edited.configured {
        let primitive = edited.document.root().lookup("primitive", id.as_str());
        match primitive.filter(|primitive| primitive.class() == "ocf").map(Validation::of) {
            Some(Ok(validation)) => prepared.validations.extend([(id, validation)]),
            Some(Err(why)) => {
                prepared.notes.push(Remark::new(RemarkLevel::Note, format!("validate-all of {id} left out: {why}")));
            }
            None => {}
        }
    }
    Ok(prepared)
}
