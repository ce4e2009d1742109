//! `edits.jsonl`: the changes of the configuration, for their undo. Each has a line from before its patch, and one with the result.
//!
//! Each ended action adds a line with the one key `action`. Release 0.3.0 skips such a line.

use std::collections::BTreeSet;
use std::io;
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::audited::audited_actions;
use super::lines::EDITS;
use super::{PendingWrite, StateDir};
use crate::edit::action_record::ActionRecord;
use crate::edit::prepare::{EditRecord, PatchResult, StoredChanges};
use crate::model::tools::cib::HiddenPairs;
use crate::session::ClusterEvent;
use crate::wire::Argv;

#[derive(Serialize, Deserialize)]
struct ActionLine {
    action: ActionRecord,
}

impl StateDir {
    /// Starts to store the change that a command makes; `None`: it is another command.
    pub(in crate::runtime) fn record_edit(&self, command: &Argv, result: PatchResult) -> Option<PendingWrite> {
        let json = command.undo_record()?.to_owned();
        Some(self.write("the list of changes", move |state| state.append_edit(&json, result)))
    }

    fn append_edit(&self, json: &str, result: PatchResult) -> io::Result<()> {
        let mut record: EditRecord = serde_json::from_str(json)?;
        record.result = result;
        record.hide_as_in(self.directory.as_deref().map_or_default(|directory| EDITS.read(directory)));
        self.append(EDITS, &record)
    }

    /// The ids of the pairs that an edit of any cluster has filled from `env:` or `prompt:`.
    pub(crate) fn hidden_pairs(&self) -> BTreeSet<String> {
        self.directory.as_deref().map_or_default(Self::hidden_pairs_in).all_ids()
    }

    /// The same by their clusters, for a command that creates no state directory.
    pub(crate) fn hidden_pairs_in(directory: &Path) -> HiddenPairs {
        let mut pairs = HiddenPairs::default();
        for record in EDITS.read::<EditRecord>(directory) {
            pairs.extend(&record.hidden());
        }
        pairs
    }

    pub(in crate::runtime) fn record_action(&self, action: ActionRecord) -> PendingWrite {
        self.write("the list of changes", move |state| state.append(EDITS, &ActionLine { action }))
    }

    /// The stored changes. If a line of a later release were skipped, an undo would take the wrong change: so that is the error.
    pub(in crate::runtime) fn changes(&self) -> Result<StoredChanges, String> {
        let Some(directory) = &self.directory else { return Ok(StoredChanges::default()) };
        if let Some(newer) = EDITS.newer_format(directory) {
            return Err(format!("cannot read the list of changes in {}: {newer}", self.place()));
        }
        let mut actions = audited_actions(directory);
        actions.extend(EDITS.read::<ActionLine>(directory).into_iter().map(|line| line.action));
        Ok(StoredChanges { edits: EDITS.read(directory), actions })
    }

    /// [`Self::changes`] outside the event loop, after all pending writes.
    pub(in crate::runtime) async fn load_changes(self) -> Option<ClusterEvent> {
        self.in_background(Self::changes).await.ok().map(ClusterEvent::Changes)
    }
}
