//! An open form: its fields, the explanation of the selected one, and the commands that it stands for.

use super::forms::{FieldKey, FormAnswers, FormSheet, FormSubject};
use super::menu::search_field;
use super::{ConfigView, PageSize};
use crate::app::command::{Command, KeyLabel, KeyPage};
use crate::app::form::{FieldChoice, Form, FormAction, FormField, FormSpot};
use crate::edit::apply::{EditCommand, EditError, apply};
use crate::model::Cluster;
use crate::model::tools::pacemaker::agents::AgentQuestion;
use crate::model::units::joined;
use crate::pages::config_listing::ConfigListing;
use crate::text::{Key, Line, Tone};

/// The lines of the commands.
const COMMAND_LINES: usize = 2;

pub(super) enum FormOutcome {
    Leave,
    Notice(String),
    Submit(Vec<EditCommand>),
    Collect(Vec<EditCommand>),
}

pub(super) struct FormPage {
    pub(super) subject: FormSubject,
    answers: FormAnswers,
    form: Form,
    /// The selected field. Its index changes if somebody else changes the configuration.
    selected: Option<FieldKey>,
    /// The label of the field to select as soon as the metadata is there.
    first_label: Option<String>,
    /// The search for a field.
    finder: Option<Form>,
    /// Why the change was refused. It stays until a value changes.
    refusal: Option<String>,
    /// Whether Esc was the last key.
    is_leaving: bool,
}

impl FormPage {
    /// The error says why the subject has no form.
    pub(super) fn new(
        subject: FormSubject,
        first_label: Option<String>,
        listing: &ConfigListing,
        cluster: &Cluster,
    ) -> Result<Self, String> {
        let answers = FormAnswers::new();
        filled(&subject, &answers, listing, cluster)?;
        Ok(Self {
            subject,
            answers,
            form: Form::default(),
            selected: None,
            first_label,
            finder: None,
            refusal: None,
            is_leaving: false,
        })
    }

    /// Keeps the selection on its field. Returns the metadata that the form needs.
    pub(super) fn follow(&mut self, listing: &ConfigListing, cluster: &Cluster) -> Option<AgentQuestion> {
        let FormSheet { fields, question, is_waiting, .. } =
            filled(&self.subject, &self.answers, listing, cluster).ok()?;
        if is_waiting {
            return question;
        }
        let index = match (&self.selected, &self.first_label) {
            (Some(key), _) => fields.iter().position(|field| FieldKey::of(field) == *key),
            (None, Some(label)) => fields.iter().position(|field| field.label == *label),
            (None, None) => fields.iter().position(|field| field.problem.is_some()),
        };
        match index {
            Some(index) => self.form.follow(index),
            None => self.form.select(0),
        }
        self.selected = fields.get(self.form.selected()).map(FieldKey::of);
        question
    }

    pub(super) fn takes_text(&self, listing: &ConfigListing, cluster: &Cluster) -> bool {
        let sheet = filled(&self.subject, &self.answers, listing, cluster);
        self.finder.is_some() || sheet.is_ok_and(|sheet| self.form.takes_text(&sheet.fields))
    }

    pub(super) fn press(&mut self, key: Key, listing: &ConfigListing, cluster: &Cluster) -> Option<FormOutcome> {
        let was_leaving = core::mem::take(&mut self.is_leaving);
        let answers = self.answers.clone();
        let Some(sheet) = filled(&self.subject, &answers, listing, cluster).ok().filter(|sheet| !sheet.is_waiting)
        else {
            return (key == Key::Esc).then_some(FormOutcome::Leave);
        };
        let command = KeyPage::Form.command(key);
        let collects = command == Some(Command::Collect);
        let action = if self.finder.is_some() || command == Some(Command::FindField) {
            self.find_field(key, &sheet.fields);
            None
        } else {
            self.form.press(if collects { Key::Enter } else { key }, &sheet.fields)
        };
        self.selected = sheet.fields.get(self.form.selected()).map(FieldKey::of);
        match action? {
            FormAction::Change(value) => {
                self.refusal = None;
                self.answers.insert(self.selected.clone()?, value);
                None
            }
            FormAction::Refuse(why) => Some(FormOutcome::Notice(why)),
            FormAction::Leave if sheet.has_changes() && !was_leaving => {
                self.is_leaving = true;
                Some(FormOutcome::Notice("Esc again discards your input".to_owned()))
            }
            FormAction::Leave => Some(FormOutcome::Leave),
            FormAction::Submit => match checked(&sheet, listing, cluster) {
                Ok(commands) if commands.is_empty() => Some(FormOutcome::Notice("no value has changed".to_owned())),
                Ok(commands) if collects => Some(FormOutcome::Collect(commands)),
                Ok(commands) => Some(FormOutcome::Submit(commands)),
                Err(why) => {
                    self.refusal = Some(why);
                    None
                }
            },
        }
    }

    /// Moves the cursor to a clicked place. Returns the keys that finish the click.
    pub(super) fn point_at(&mut self, spot: FormSpot, listing: &ConfigListing, cluster: &Cluster) -> &'static [Key] {
        let keys = self.finder.as_mut().unwrap_or(&mut self.form).point_at(spot);
        if let Ok(sheet) = filled(&self.subject, &self.answers, listing, cluster) {
            self.selected = sheet.fields.get(self.form.selected()).map(FieldKey::of);
        }
        keys
    }

    fn find_field(&mut self, key: Key, fields: &[FormField]) {
        let finder = self.finder.get_or_insert_with(|| Form::searching(0));
        if let Some(FormAction::Change(index)) = finder.press(key, &[field_list(fields)])
            && let Some(index) = index.parse().ok().filter(|index| *index < fields.len())
        {
            self.form.select(index);
        }
        self.finder.take_if(|finder| !finder.is_picking());
    }

    /// `submit_keys` are the keys that end the form.
    pub(super) fn put(
        &self,
        view: &mut ConfigView,
        size: PageSize,
        listing: &ConfigListing,
        cluster: &Cluster,
        submit_keys: Vec<KeyLabel>,
    ) {
        view.keys = vec![Command::Back.label("back")];
        let sheet = match filled(&self.subject, &self.answers, listing, cluster) {
            Ok(sheet) if sheet.is_waiting => return view.put_text(Tone::Dim, "reading the metadata …", size.width, 1),
            Ok(sheet) => sheet,
            Err(why) => return view.put_text(Tone::Warn, &why, size.width, size.height),
        };
        if let Some(finder) = &self.finder {
            let fields = [field_list(&sheet.fields)];
            view.set_keys(finder, &fields);
            return view.put_form(finder.view(&fields, size.width, size.height));
        }
        let mut explanation = ConfigView::default();
        self.put_explanation(&mut explanation, &sheet, PageSize { height: (size.height / 6).max(2), ..size });
        let end = (view.lines.len() + size.height).saturating_sub(1 + explanation.lines.len());
        view.put_text(Tone::Dim, &sheet.note, size.width, 1);
        let fields = self.form.view(&sheet.fields, size.width, end.saturating_sub(view.lines.len()));
        let is_cut = fields.is_cut;
        view.put_form(fields);
        view.lines.push(Line::of(Tone::Dim, "─".repeat(size.width)));
        view.lines.extend(explanation.lines);
        view.set_keys(&self.form, &sheet.fields);
        if !self.form.is_picking() {
            view.keys.splice(..0, submit_keys);
            view.keys.retain(|key| !is_cut || key.label != "field");
            view.keys.extend(is_cut.then(|| KeyPage::Form.label(&[Command::FindField], "find field")));
            view.keys.extend([KeyPage::Form.label(&[Command::ClearField], "clear"), Command::Back.label("back")]);
        }
        if is_cut {
            view.place = format!("field {} of {}", self.form.selected() + 1, sheet.fields.len());
        }
    }

    fn put_explanation(&self, view: &mut ConfigView, sheet: &FormSheet<'_>, size: PageSize) {
        if let Some(refusal) = &self.refusal {
            return view.put_text(Tone::Bad, &format!("✗ refused: {refusal}"), size.width, size.height + COMMAND_LINES);
        }
        let is_complete = sheet.fields.iter().all(|field| field.problem.is_none());
        let commands = joined(sheet.commands().ok().filter(|_| is_complete).unwrap_or_default(), "; ");
        let room = if commands.is_empty() { size.height + COMMAND_LINES } else { size.height };
        view.put_text(Tone::Plain, self.form.explanation(&sheet.fields), size.width, room);
        if !commands.is_empty() {
            view.put_text(Tone::Dim, &format!("command: {commands}"), size.width, COMMAND_LINES);
        }
    }
}

fn filled<'s>(
    subject: &FormSubject,
    answers: &'s FormAnswers,
    listing: &'s ConfigListing,
    cluster: &'s Cluster,
) -> Result<FormSheet<'s>, String> {
    let mut sheet = FormSheet::new(listing, cluster, answers);
    subject.fill(&mut sheet).map(|()| sheet)
}

/// The commands of a form. What is refused without asking a node is shown in the form, where it can be corrected.
fn checked(sheet: &FormSheet<'_>, listing: &ConfigListing, cluster: &Cluster) -> Result<Vec<EditCommand>, String> {
    let commands = sheet.commands()?;
    match apply(&commands, &listing.document, cluster.agents()) {
        Err(EditError::Refused(remarks)) if commands.iter().all(|command| command.unread_secret().is_none()) => {
            Err(joined(remarks.iter().map(|remark| &remark.text), "; "))
        }
        _ => Ok(commands),
    }
}

/// The fields as choices, each with its index as its value.
fn field_list(fields: &[FormField]) -> FormField {
    let choices = fields.iter().enumerate().map(|(index, field)| FieldChoice {
        label: field.label.clone(),
        ..FieldChoice::new(index.to_string(), &field.explanation)
    });
    search_field(choices.collect())
}
