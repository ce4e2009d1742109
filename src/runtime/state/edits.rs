//! `edits.jsonl`: the changes of the configuration, for their undo. Each has a line from before its patch, and one with the result.

use std::io;

use super::lines::EDITS;
use super::{PendingWrite, StateDir};
use crate::action::edit::prepare::{EditRecord, PatchResult};
use crate::format::NewerFormat;
use crate::wire::Argv;

impl StateDir {
    /// Starts to store the change that a command makes; `None`: it is another command.
    pub(in crate::runtime) fn record_edit(&self, command: &Argv, result: PatchResult) -> Option<PendingWrite> {
        let json = command.undo_record()?.to_owned();
        Some(self.write("the list of changes", move |state| state.append_edit(&json, result)))
    }

    fn append_edit(&self, json: &str, result: PatchResult) -> io::Result<()> {
        let mut record: EditRecord = serde_json::from_str(json)?;
        record.result = result;
        self.append(EDITS, &record)
    }

    /// The stored changes, oldest first. If a line of a later release were skipped, an undo would take the wrong change.
    pub(in crate::runtime) fn edits(&self) -> Result<Vec<EditRecord>, NewerFormat> {
        let Some(directory) = &self.directory else { return Ok(Vec::new()) };
        EDITS.newer_format(directory).map_or_else(|| Ok(EDITS.read(directory)), Err)
    }
}
