//! What only a change of the configuration has to verify: its patch.

use crate::edit::prepare::{EditRecord, PatchResult};
use crate::model::tools::cib::CibEdit;
use crate::situation::Situation;
use crate::wire::Argv;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct RunningEdit {
    pub(super) record: EditRecord,
    /// The step that sends its patch.
    pub(super) step: usize,
    /// How often a stop before it was renewed. Each renewal raises the epoch.
    renewals: u64,
}

impl RunningEdit {
    pub(super) fn new(record: EditRecord, step: usize) -> Self {
        Self { record, step, renewals: 0 }
    }

    pub(super) fn count_renewal(&mut self) {
        self.renewals += 1;
        self.record.postpone();
    }

    /// The command of a patch, bound to the epoch after the renewals; `None`: it stays as planned.
    pub(super) fn rebound(&self, argv: &Argv) -> Option<Argv> {
        let patch = CibEdit::postponed(argv.payload(), self.renewals).filter(|_| self.renewals > 0)?;
        let rebound = argv.clone().with_payload(&patch);
        Some(match argv.undo_record() {
            Some(_) => rebound.with_undo_record(serde_json::to_string(&self.record).unwrap_or_default()),
            None => rebound,
        })
    }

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
