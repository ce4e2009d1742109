//! What only a change of the configuration has to verify: its patch.

use crate::edit::prepare::{EditRecord, PatchResult};
use crate::situation::Situation;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct RunningEdit {
    pub(super) record: EditRecord,
    /// The step that sends its patch.
    pub(super) step: usize,
}

impl RunningEdit {
    pub(super) fn is_applied(&self) -> bool {
        self.record.result == PatchResult::Applied
    }

    /// Whether the configuration has the change, also if the exit code was lost; `None`: it is being read.
    pub(super) fn check_configuration(&mut self, situation: Situation<'_>) -> Option<bool> {
        let cib = situation.cluster.current_cib().filter(|_| situation.is_fresh())?.ok()?;
        // A withheld secret equals any, so the old state must be gone too.
        if self.record.edit.is_in_effect(cib) && self.record.edit.apply(cib).is_err() {
            self.record.result = PatchResult::Applied;
        }
        Some(self.is_applied())
    }
}
