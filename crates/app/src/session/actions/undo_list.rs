//! The list of one's own changes: its records, its selection, and the start of an undo from it.

use core::time::Duration;

use super::Actions;
use crate::action::Outcome;
use crate::action::plan::ActionPlan;
use crate::edit::action_record::{ActionRecord, RecordedCluster};
use crate::edit::prepare::{EditRequest, StoredChanges};
use crate::model::WatchCondition;
use crate::model::tools::cib::HiddenPairs;
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::Effect;
use crate::session::queries::ShownAnswer;
use crate::session::undo_list::{ChangeSources, ListedChange, UndoStart, UndoWay, change_result, recorded_undo};
use crate::wire::Stamp;

/// How long the rows are shown before each undo is checked again. That is too slow for each frame.
const ROWS_VALID: Duration = Duration::from_secs(2);

#[derive(Debug, Default)]
pub struct UndoList {
    /// Newest first.
    pub rows: Vec<ListedChange>,
    pub(crate) selected: usize,
    pub reading: StoreReading,
    /// When the rows were made; `None`: they are outdated.
    listed_at: Option<Stamp>,
    /// Whether the configuration had arrived by then.
    had_cib: bool,
}

/// How far the changes of other sessions are read.
#[derive(Debug, Default, PartialEq, Eq)]
pub enum StoreReading {
    #[default]
    Pending,
    Complete,
    Failed(String),
}

impl Actions {
    /// Stores an action that has ended.
    pub(super) fn record(&mut self, plan: &ActionPlan, began: Stamp, outcome: &Outcome, context: &mut SessionContext) {
        let record = ActionRecord {
            plan: context.plan_id(self.plan_number),
            at: began.micros(),
            place: RecordedCluster::of(&context.cluster, context.title.as_deref()),
            title: plan.title.clone(),
            result: change_result(outcome),
            undo: recorded_undo(plan, context.situation()),
        };
        self.edits.records.add_action(record.clone());
        self.undo_list.listed_at = None;
        context.effects.push(Effect::KeepAction(record));
    }
}

impl Session {
    pub fn undo_list(&self) -> &UndoList {
        &self.actions.undo_list
    }

    pub(crate) fn renew_changes(&mut self) {
        self.actions.undo_list = UndoList::default();
        self.context.effects.push(Effect::ReadChanges);
    }

    /// Starts to read the list, for a command without a screen.
    pub fn read_changes(&mut self) -> Vec<Effect> {
        self.renew_changes();
        self.context.wanted.shown = ShownAnswer::Changes;
        self.read_cib()
    }

    pub(crate) fn take_stored_changes(&mut self, stored: Result<StoredChanges, String>) {
        let actions = &mut self.actions;
        actions.undo_list.listed_at = None;
        actions.undo_list.reading = match stored {
            Ok(mut stored) => {
                // The audit log already has the first commands of a running action.
                let current = self.context.plan_id(actions.plan_number);
                stored.actions.retain(|action| action.plan != current);
                for record in &stored.edits {
                    self.context.cluster.observe_condition(WatchCondition::HiddenPairs(record.hidden()));
                }
                actions.edits.records.add_stored(stored);
                StoreReading::Complete
            }
            Err(why) => StoreReading::Failed(why),
        };
    }

    /// Hides the values that earlier sessions have taken from `env:` or `prompt:`.
    pub fn hide_pairs(&mut self, pairs: HiddenPairs) {
        self.context.cluster.observe_condition(WatchCondition::HiddenPairs(pairs));
    }

    /// Keeps the rows up to date while they are shown.
    pub(crate) fn poll_changes(&mut self) {
        if self.context.wanted.shown != ShownAnswer::Changes {
            return;
        }
        self.context.want_cib();
        let has_cib = self.live().current_cib().is_some();
        let old = self.undo_list();
        if old.had_cib == has_cib && old.listed_at.is_some_and(|at| self.now().since(at) < ROWS_VALID) {
            return;
        }

        let rows = self.change_sources().list();
        let list = &mut self.actions.undo_list;
        // The selection stays on its change, unless it is on the newest one.
        let before = list.rows.get(list.selected).filter(|_| list.selected > 0);
        let position = before.and_then(|old| rows.iter().position(|row| row.at == old.at && row.title == old.title));
        list.rows = rows;
        list.listed_at = Some(self.context.now);
        list.had_cib = has_cib;
        list.selected = position.unwrap_or(0);
        self.changed = true;
    }

    fn change_sources(&self) -> ChangeSources<'_> {
        let mut leftovers = self.journal_entries();
        // A running action still undoes its own temporary changes.
        leftovers.retain(|entry| !self.actions.is_running() || self.actions.past_leftovers.contains(entry));
        let title = self.context.title.as_deref();
        ChangeSources { records: &self.actions.edits.records, leftovers, situation: self.situation(), title }
    }

    /// The undo is planned for the present state, like any other action.
    pub(crate) fn preview_selected_undo(&mut self) {
        let list = self.undo_list();
        let Some(row) = list.rows.get(list.selected).cloned() else { return };
        match (row.start, row.undo) {
            (Some(UndoStart::Action(intent)), _) => self.begin_action(&intent),
            (Some(UndoStart::Edit), _) => {
                if let Some(record) = self.actions.edits.records.edit_at(row.at.micros()) {
                    self.begin_edit(EditRequest::undo_of(record));
                }
            }
            (None, UndoWay::No(why)) => self.context.notify(format!("no undo: {why}")),
            (None, UndoWay::Advice(way)) => self.context.notify(format!("undo by hand: {way}")),
            (None, UndoWay::Command(command)) => self.context.notify(format!("undo in a shell: hatui {command}")),
        }
    }
}
