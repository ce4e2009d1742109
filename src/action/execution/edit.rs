//! What only a change of the configuration has to verify: its patch, and restarts, after which all runs where it ran before.

use super::super::edit::prepare::{EditRecord, PatchResult};
use super::super::forecast::preview::Preview;
use super::super::situation::Situation;
use crate::model::{ChangeKind, CompletedOperation, NodeName, ResourceId, Task};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct RunningEdit {
    pub(super) record: EditRecord,
    /// The step that sends its patch.
    pub(super) step: usize,
    restarts: Vec<AwaitedRestart>,
    earlier_operations: Vec<CompletedOperation>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct AwaitedRestart {
    resource: ResourceId,
    node: NodeName,
}

impl RunningEdit {
    pub(super) fn new(record: EditRecord, step: usize, preview: &Preview, situation: Situation<'_>) -> Self {
        let changes = preview.changes().iter().chain(preview.later_changes());
        let restarts =
            changes.filter(|change| change.kind == ChangeKind::Restart && !change.blocked).filter_map(|change| {
                let node = change.from.as_ref().or(change.to.as_ref())?;
                Some(AwaitedRestart { resource: change.resource.clone(), node: node.clone() })
            });
        let earlier_operations = situation.status().map(|status| status.operations.clone()).unwrap_or_default();
        Self { record, step, restarts: restarts.collect(), earlier_operations }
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

    /// Drops the restarts that have begun. A quick one shows only in the history of operations.
    pub(super) fn track_restarts(&mut self, situation: Situation<'_>) {
        let Some(status) = situation.status() else { return };
        self.restarts.retain(|AwaitedRestart { resource, node }| {
            let mut operations = status.operations.iter().filter(|one| one.resource == *resource && one.node == *node);
            status.primitives().any(|part| part.id == *resource && part.on.contains(node))
                && operations.all(|one| one.task == Task::Demote || self.earlier_operations.contains(one))
        });
    }

    pub(super) fn open_restarts(&self) -> impl Iterator<Item = String> {
        self.restarts.iter().map(|restart| format!("{} has not restarted on {}", restart.resource, restart.node))
    }
}
