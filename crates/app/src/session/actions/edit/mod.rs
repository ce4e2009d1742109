//! Changes of the configuration. They pass the stages of any action; while one waits for an input, its stage is `Refused`.

mod checks;
mod collection;
mod current;

use super::{Actions, Stage};
use crate::action::intent::Intent;
use crate::action::{Execution, Outcome};
use crate::edit::apply::EditCommand;
use crate::edit::prepare::{EditNeed, EditRecord, EditRecords, EditRequest, LocalAnswer, PatchResult};
use crate::forecast::preview::Preview;
use crate::model::Text;
use crate::model::tools::listing::ConfigDifference;
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::Effect;
use crate::session::runs::CommandResult;
use crate::syntax::{parse_edit_file, parse_request};
use crate::text::{Key, LineEdit};
use crate::wire::RunId;
use collection::EditCollection;
use current::CurrentEdit;

#[derive(Debug, Default)]
pub(crate) struct Edits {
    /// `None`: the current action is no change of the configuration.
    current: Option<CurrentEdit>,
    collection: EditCollection,
    pub(super) records: EditRecords,
}

impl Edits {
    /// The intent as it is now: an edit is prepared again for each epoch.
    pub(super) fn refreshed(&self, intent: &Intent) -> Intent {
        self.current.as_ref().filter(|_| intent.is_edit()).map_or_else(|| intent.clone(), CurrentEdit::intent)
    }

    pub(crate) fn drop_current(&mut self) {
        self.current = None;
    }

    /// Whether the preview has run on another configuration than the one that the patch was made for.
    pub(super) fn is_outdated_by(&mut self, preview: &Preview) -> bool {
        self.current.as_mut().zip(preview.revision).is_some_and(|(edit, version)| edit.outdate_by(version))
    }

    /// Keeps what an ended action has changed, with its secrets.
    pub(super) fn finish(&mut self, execution: &Execution) {
        let Some((edit, record)) = self.current.as_mut().zip(execution.edit_record()) else { return };
        let is_unknown = execution.verdict().is_some_and(|verdict| verdict.outcome == Outcome::Unknown);
        if record.result == PatchResult::Applied {
            self.collection.remove_sent(&edit.collected);
        } else if !is_unknown {
            return;
        }
        edit.sent = Some(record.clone());
        self.records.add(record.clone());
    }

    /// The ended change, if it can be undone.
    fn undoable(&self) -> Option<&EditRecord> {
        self.current.as_ref()?.sent.as_ref().filter(|record| !record.is_undo())
    }
}

impl Actions {
    fn start_edit(&mut self, request: EditRequest, collected: Vec<EditCommand>, context: &mut SessionContext) {
        if self.may_start(context) {
            let edit = self.edits.current.insert(CurrentEdit::new(request, collected));
            edit.advance(&self.edits.records, context);
            let intent = edit.intent();
            self.replan(&intent, None, LineEdit::default(), context);
        }
    }

    /// Begins the undo of the change whose verdict is shown; `false`: it has none.
    pub(crate) fn undo_ended_edit(&mut self, context: &mut SessionContext) -> bool {
        let Some(record) = self.edits.undoable() else { return false };
        self.start_edit(EditRequest::undo_of(record), Vec::new(), context);
        true
    }

    pub(super) fn poll_edit(&mut self, context: &mut SessionContext) {
        if !self.is_running() {
            self.edits.collection.poll(context);
        }
        let Some((edit, action)) = self.edits.current.as_mut().zip(self.current.as_ref()) else { return };
        match &action.stage {
            Stage::Running { execution, .. } if execution.needs_configuration() => return context.want_cib(),
            Stage::Running { .. } | Stage::Over { .. } => return,
            Stage::Ready { .. } => edit.was_shown = true,
            Stage::Previewing { .. } | Stage::Refused { .. } => edit.was_shown |= action.refreshed.is_some(),
        }
        if edit.advance(&self.edits.records, context) {
            let reason = edit.was_shown.then(|| Text::new("preview refreshed: configuration changed"));
            let intent = edit.intent();
            self.replan(&intent, reason, LineEdit::default(), context);
        }
    }

    /// Handles the end of a command; `false`: it was no check of the current change.
    pub(super) fn on_edit_check_ended(
        &mut self,
        run: RunId,
        ended: &CommandResult,
        context: &mut SessionContext,
    ) -> bool {
        let Some(CurrentEdit { prepared: Ok(prepared), checks, .. }) = &mut self.edits.current else { return false };
        checks.on_run_ended(run, ended, prepared, context)
    }

    /// Handles a key while a secret is asked for; `false`: none is, or the key cancels.
    pub(crate) fn type_secret(&mut self, key: Key, context: &mut SessionContext) -> bool {
        let asking = self.edits.current.as_mut().filter(|edit| matches!(edit.need(), Some(EditNeed::Prompt(_))));
        let Some(edit) = asking.filter(|_| key != Key::Esc) else { return false };
        if key == Key::Enter && !edit.typed_secret.text().is_empty() {
            let typed = core::mem::take(&mut edit.typed_secret);
            self.provide(LocalAnswer::secret(typed.text().to_owned()), context);
        } else {
            edit.typed_secret.press(key);
        }
        true
    }

    fn provide(&mut self, answer: LocalAnswer, context: &mut SessionContext) {
        if let Some(edit) = &mut self.edits.current {
            edit.provide(answer, &mut self.edits.records);
            self.poll(context);
        }
    }
}

impl Session {
    /// Plans a change of the configuration, and starts its preview.
    pub fn plan_edit(&mut self, request: EditRequest) -> Vec<Effect> {
        self.begin_edit(request);
        self.take_effects()
    }

    pub(super) fn begin_edit(&mut self, request: EditRequest) {
        let request = match request {
            // Changes of a simulated cluster are not stored.
            EditRequest::Undo(undo) if self.is_simulated() => EditRequest::UndoAmongRecords(undo),
            other => other,
        };
        self.actions.start_edit(request, Vec::new(), &mut self.context);
    }

    pub(crate) fn submit_edit(&mut self, commands: Vec<EditCommand>) {
        self.begin_edit(EditRequest::Commands(commands));
    }

    /// Runs a line of the palette; `false`: it is no change of the configuration.
    pub(crate) fn run_edit_input(&mut self, input: &str) -> bool {
        let to_collect = input.strip_prefix("collect ");
        match parse_request(to_collect.unwrap_or(input), self.situation()) {
            None if to_collect.is_some() => self.context.notify("only changes of the configuration can be collected"),
            None => return false,
            Some(Err(error)) => self.context.notify(error.to_string()),
            Some(Ok(EditRequest::Commands(commands))) if to_collect.is_some() || !self.collected_edits().is_empty() => {
                self.collect_edit(commands);
            }
            Some(Ok(EditRequest::File(path))) if path == "-" => self.context.notify("name a file: edit FILE"),
            Some(Ok(EditRequest::Restore(restore))) if restore.path == "-" => self.context.notify("name a file"),
            Some(Ok(request)) => self.begin_edit(request),
        }
        true
    }

    /// Previews pasted lines as one change, or adds them to the collected ones.
    pub(crate) fn edit_pasted_lines(&mut self, text: &str) {
        match parse_edit_file(text) {
            Ok(commands) if self.collected_edits().is_empty() => self.submit_edit(commands),
            Ok(commands) => self.collect_edit(commands),
            Err(cause) => self.begin_edit(EditRequest::RefusedPaste(cause)),
        }
    }

    fn current_edit(&self) -> Option<&CurrentEdit> {
        self.actions.edits.current.as_ref()
    }

    /// What the plan of the current change waits for.
    pub fn edit_need(&self) -> Option<&EditNeed> {
        self.current_edit()?.need()
    }

    /// Whether the preview of the current change can still get a warning from a node.
    pub fn is_checking_edit(&self) -> bool {
        self.current_edit().is_some_and(|edit| edit.prepared.is_ok() && edit.checks.is_running())
    }

    pub fn edit_differences(&self) -> &[ConfigDifference] {
        self.current_edit().and_then(|edit| edit.prepared.as_ref().ok()).map_or(&[], |edit| &edit.differences)
    }

    pub(crate) fn can_undo_ended_edit(&self) -> bool {
        self.actions.edits.undoable().is_some()
    }

    /// Whether the ended action has changed the configuration, or may have.
    pub(crate) fn was_edit_sent(&self) -> bool {
        self.current_edit().is_some_and(|edit| edit.sent.is_some())
    }

    /// The secret that is being typed, as stars.
    pub(crate) fn masked_secret(&self) -> LineEdit {
        self.current_edit().map_or_default(|edit| edit.typed_secret.masked())
    }

    /// Takes what was read for a change. The answer for a change that was cancelled meanwhile is dropped.
    pub fn answer_edit(&mut self, need: &EditNeed, answer: LocalAnswer) {
        if self.edit_need() == Some(need) {
            self.actions.provide(answer, &mut self.context);
        }
    }
}
