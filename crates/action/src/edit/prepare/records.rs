//! All known changes, of this session and of others: the edits, and the actions between them.

use core::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::record::EditRecord;
use crate::edit::action_record::{ActionRecord, RecordedUndo};
use crate::model::Cluster;
use crate::model::tools::cib::CibDocument;

/// The longest time from a confirmation to the first command, in microseconds.
const FIRST_COMMAND_WITHIN: u64 = 60_000_000;

/// The audit log rounds its times down by less than this, in microseconds.
const AUDIT_ROUNDING: u64 = 1000;

/// What the state directory has, oldest first.
#[derive(Debug, Clone, Default)]
pub struct StoredChanges {
    pub edits: Vec<EditRecord>,
    pub actions: Vec<ActionRecord>,
}

/// The changes of all clusters.
#[derive(Debug, Default)]
pub struct EditRecords {
    /// By their time.
    edits: BTreeMap<u64, EditRecord>,
    /// By their id in the audit log.
    actions: BTreeMap<String, ActionRecord>,
}

impl EditRecords {
    /// Of a change that is known, only the result is taken: one of this session still has its secrets.
    pub fn add(&mut self, record: EditRecord) {
        let result = record.result;
        self.edits.entry(record.at).or_insert(record).result = result;
    }

    /// What the audit log says of an action never replaces its own record.
    pub fn add_action(&mut self, record: ActionRecord) {
        if self.actions.get(&record.plan).is_none_or(|known| known.undo == RecordedUndo::Unrecorded) {
            self.actions.insert(record.plan.clone(), record);
        }
    }

    pub fn add_stored(&mut self, stored: StoredChanges) {
        for record in stored.edits {
            self.add(record);
        }
        for record in stored.actions {
            self.add_action(record);
        }
    }

    pub fn edit_at(&self, at: u64) -> Option<&EditRecord> {
        self.edits.get(&at)
    }

    /// The edits of all clusters, newest first.
    pub fn edits(&self) -> impl Iterator<Item = &EditRecord> {
        self.edits.values().rev()
    }

    /// The edits of this cluster that are not undone, newest first.
    pub fn in_effect<'a>(&'a self, cib: &'a CibDocument) -> impl Iterator<Item = &'a EditRecord> {
        let mut undone = BTreeSet::new();
        self.edits().filter(|record| record.is_of(cib) && record.took_effect(cib)).filter(move |record| {
            undone.extend(record.undoes);
            !record.is_undo() && !undone.contains(&record.at)
        })
    }

    /// The action that made an edit; `None`: its verdict is not stored.
    pub fn action_of(&self, edit: &EditRecord) -> Option<&ActionRecord> {
        self.actions.values().find(|action| action.at == edit.at && action.undo == RecordedUndo::Edit)
    }

    /// The actions on this cluster that are not among the edits, newest first.
    pub fn other_actions(&self, cluster: &Cluster, title: Option<&str>) -> Vec<&ActionRecord> {
        let own = self.actions.values().filter(|action| action.place.is(cluster, title));
        let mut actions: Vec<_> = own.filter(|action| !self.has_edit_of(action)).collect();
        actions.sort_by_key(|action| Reverse(action.at));
        actions
    }

    fn has_edit_of(&self, action: &ActionRecord) -> bool {
        if action.undo != RecordedUndo::Unrecorded {
            return self.edits.contains_key(&action.at);
        }
        let confirmed = action.at.saturating_sub(FIRST_COMMAND_WITHIN)..=action.at.saturating_add(AUDIT_ROUNDING);
        self.edits.range(confirmed).any(|(_, edit)| edit.title == action.title)
    }
}
