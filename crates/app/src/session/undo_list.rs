//! The list of what one has done to a cluster: actions, edits and left-over changes, each with its undo as it is now.

use core::cmp::Reverse;

use crate::action::intent::Intent;
use crate::action::journal::{FaultRemain, JournalEntry};
use crate::action::plan::{ActionPlan, Undo};
use crate::action::{Outcome, catalog};
use crate::edit::action_record::{ActionRecord, ChangeResult, RecordedUndo};
use crate::edit::prepare::{EditRecord, EditRecords, PatchResult};
use crate::model::Text;
use crate::situation::Situation;
use crate::situation::remark::{Refusal, RemarkKind};
use crate::syntax::{parse, to_command};
use crate::wire::Stamp;

/// The most actions and edits in the list, because the undo of each one is checked.
pub(crate) const MOST_CHANGES: usize = 100;

const NOT_MADE: &str = "the change was not made";

/// A row of the list.
#[derive(Debug, Clone)]
pub struct ListedChange {
    pub at: Stamp,
    pub title: Text,
    pub result: ChangeResult,
    /// What the preview of its undo starts from. A refused undo has one too, so that all reasons can be shown.
    pub(crate) start: Option<UndoStart>,
    pub undo: UndoWay,
}

#[derive(Debug, Clone)]
pub(crate) enum UndoStart {
    Action(Intent),
    /// The record of the edit at the time of the row.
    Edit,
}

/// How a change is undone now.
#[derive(Debug, Clone)]
pub enum UndoWay {
    /// The arguments of `hatui`.
    Command(Text),
    /// What to do by hand.
    Advice(Text),
    /// Why there is no undo now.
    No(Text),
}

/// Whether a typed command asks for the list.
pub fn asks_for_list(command: &str) -> bool {
    command.split_whitespace().eq(["undo", "--list"])
}

pub(crate) fn change_result(outcome: &Outcome) -> ChangeResult {
    match outcome {
        Outcome::Done => ChangeResult::Done,
        Outcome::DoneWithWarnings => ChangeResult::DoneWithWarnings,
        Outcome::NotDone | Outcome::Moved(_) => ChangeResult::Failed,
        Outcome::Cancelled => ChangeResult::Cancelled,
        Outcome::Unknown => ChangeResult::Unknown,
    }
}

pub(crate) fn recorded_undo(plan: &ActionPlan, situation: Situation<'_>) -> RecordedUndo {
    match &plan.undo {
        _ if plan.intent.is_edit() => RecordedUndo::Edit,
        Undo::By(intent) => {
            to_command(intent, situation).map_or_else(|| RecordedUndo::Advice(intent.title()), RecordedUndo::Command)
        }
        Undo::Words(advice) => RecordedUndo::Advice(advice.clone()),
        Undo::No(why) => RecordedUndo::Impossible(why.clone()),
    }
}

/// Why the action that undoes another one is refused now; `None`: it can be previewed.
pub(crate) fn undo_refusal(intent: &Intent, situation: Situation<'_>, has_leftovers: bool) -> Option<Refusal> {
    // Its plan needs a new reading of the nodes.
    if intent.is_of_stack() {
        return None;
    }
    let refusal = catalog::plan(intent, situation).err()?;
    // The status can still show the constraint that a move has removed.
    let is_outdated = !has_leftovers && refusal.reasons.iter().all(|reason| reason.kind == RemarkKind::PendingMove);
    (!is_outdated).then_some(refusal)
}

/// What the list is made from.
pub(crate) struct ChangeSources<'a> {
    pub(crate) records: &'a EditRecords,
    pub(crate) leftovers: Vec<&'a JournalEntry>,
    pub(crate) situation: Situation<'a>,
    /// The name of the cluster in `clusters.toml`.
    pub(crate) title: Option<&'a str>,
}

impl ChangeSources<'_> {
    /// The changes, newest first. A left-over change is listed at any age.
    pub(crate) fn list(&self) -> Vec<ListedChange> {
        let cluster = self.situation.cluster;
        // With the last configuration, an undo can start while the present one is being read. Its preview waits for that.
        let in_effect: Vec<_> = cluster.whole_cib().into_iter().flat_map(|cib| self.records.in_effect(cib)).collect();
        let edits = self.records.edits().filter(|edit| edit.place().is(cluster, None));
        let actions = self.records.other_actions(cluster, self.title);

        let mut rows: Vec<_> = edits.take(MOST_CHANGES).map(|edit| self.edit_row(edit, &in_effect)).collect();
        rows.extend(actions.into_iter().take(MOST_CHANGES).map(|action| self.action_row(action)));
        rows.sort_by_key(|row| Reverse(row.at));
        rows.truncate(MOST_CHANGES);

        rows.splice(..0, self.leftovers.iter().filter_map(|entry| self.leftover_row(entry)));
        rows.splice(..0, self.leftovers.iter().flat_map(|entry| self.fault_rows(entry)));
        rows.sort_by_key(|row| Reverse(row.at));
        rows
    }

    fn edit_row(&self, edit: &EditRecord, in_effect: &[&EditRecord]) -> ListedChange {
        let position = in_effect.iter().position(|other| other.at == edit.at);
        let of_patch = match edit.result {
            PatchResult::Applied => ChangeResult::Sent,
            PatchResult::Refused => ChangeResult::Failed,
            PatchResult::Unknown => ChangeResult::Unknown,
        };
        ListedChange {
            at: Stamp::from_micros(edit.at),
            title: Text::new(&edit.title),
            result: self.records.action_of(edit).map_or(of_patch, |action| action.result),
            start: position.map(|_| UndoStart::Edit),
            undo: self.undo_of_edit(edit, position),
        }
    }

    /// `position`: among the edits that `undo NUMBER` counts.
    fn undo_of_edit(&self, edit: &EditRecord, position: Option<usize>) -> UndoWay {
        let cib = match self.situation.cluster.current_cib() {
            Some(Ok(cib)) => cib,
            Some(Err(why)) => return UndoWay::No(format!("configuration not readable: {why}").into()),
            None => return UndoWay::No(Text::new("configuration not read yet")),
        };
        match position {
            Some(position) => match edit.undo_obstacle(cib, self.situation.cluster.hidden_pairs()) {
                Some(reason) => UndoWay::No(reason.text.into()),
                None => UndoWay::Command(format!("undo {}", position + 1).into()),
            },
            None if !edit.took_effect(cib) => UndoWay::No(Text::new(NOT_MADE)),
            None if edit.is_undo() => UndoWay::Advice(Text::new("run the original command again")),
            None => UndoWay::No(Text::new("already undone")),
        }
    }

    fn action_row(&self, action: &ActionRecord) -> ListedChange {
        let mut start = None;
        let undo = match &action.undo {
            RecordedUndo::Command(command) => match parse(command, self.situation) {
                Ok(intent) => {
                    let refusal = self.refusal_of(&intent);
                    start = Some(UndoStart::Action(intent));
                    refusal.unwrap_or_else(|| UndoWay::Command(Text::new(command)))
                }
                Err(error) => UndoWay::No(error.to_string().into()),
            },
            RecordedUndo::ShellCommand(command) => UndoWay::Command(Text::new(command)),
            RecordedUndo::Advice(advice) => UndoWay::Advice(Text::new(advice)),
            RecordedUndo::Impossible(why) => UndoWay::No(Text::new(why)),
            RecordedUndo::Edit => UndoWay::No(Text::new(NOT_MADE)),
            RecordedUndo::Unrecorded => UndoWay::No(Text::new("only its commands are stored, in audit.jsonl")),
        };
        let at = Stamp::from_micros(action.at);
        ListedChange { at, title: Text::new(&action.title), result: action.result, start, undo }
    }

    /// A row for each thing that a drill has left.
    fn fault_rows(&self, entry: &JournalEntry) -> Vec<ListedChange> {
        let row = |FaultRemain { description, way_back: intent }| {
            let command = intent.as_ref().map(|own| to_command(own, self.situation).unwrap_or_else(|| own.title()));
            ListedChange {
                at: Stamp::from_micros(entry.at),
                title: format!("{description}, from: {}", entry.title).into(),
                result: ChangeResult::LeftOver,
                undo: command.map_or_else(
                    || UndoWay::No("its fence device is refuted".into()),
                    |own| UndoWay::Command(own.into()),
                ),
                start: intent.map(UndoStart::Action),
            }
        };
        entry.remains(self.situation).into_iter().map(row).collect()
    }

    fn leftover_row(&self, entry: &JournalEntry) -> Option<ListedChange> {
        let leftover = entry.left().filter(|leftover| !leftover.is_gone(self.situation))?;
        let intent = leftover.undo_intent();
        let command = match &intent {
            // No command restores each target role.
            Intent::PutBack { resource, .. } => to_command(&Intent::Start(resource.clone()), self.situation),
            _ => to_command(&intent, self.situation),
        };
        let possible = match command {
            Some(command) => UndoWay::Command(command.into()),
            None => UndoWay::Advice(leftover.undo().to_string().into()),
        };
        Some(ListedChange {
            at: Stamp::from_micros(entry.at),
            title: format!("{}, from: {}", leftover.description(), entry.title).into(),
            result: ChangeResult::LeftOver,
            undo: self.refusal_of(&intent).unwrap_or(possible),
            start: Some(UndoStart::Action(intent)),
        })
    }

    fn refusal_of(&self, intent: &Intent) -> Option<UndoWay> {
        let refusal = undo_refusal(intent, self.situation, !self.leftovers.is_empty())?;
        if refusal.is_needless() {
            return Some(UndoWay::No(Text::new("already undone")));
        }
        Some(UndoWay::No(refusal.reasons.into_iter().next()?.text.into()))
    }
}
