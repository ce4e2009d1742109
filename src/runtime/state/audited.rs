//! Reads actions from the audit log. It is the only record of those of earlier releases, and of those that hatui did not outlive.

use std::collections::BTreeMap;
use std::path::Path;

use serde::Deserialize;

use super::lines::AUDIT;
use crate::edit::action_record::{ActionRecord, ChangeResult, RecordedCluster, RecordedUndo};
use crate::wire::Exit;

#[derive(Deserialize)]
struct AuditedCommand {
    time: String,
    cluster: String,
    node: String,
    exit: String,
    plan: String,
    title: String,
}

impl AuditedCommand {
    fn micros(&self) -> Option<u64> {
        self.time.parse::<jiff::Timestamp>().ok()?.as_microsecond().try_into().ok()
    }
}

pub(super) fn audited_actions(directory: &Path) -> Vec<ActionRecord> {
    let success = Exit::Code(0).to_string();
    let mut actions = BTreeMap::new();
    for command in AUDIT.read::<AuditedCommand>(directory) {
        let Some(at) = command.micros() else { continue };
        let action = actions.entry(command.plan.clone()).or_insert_with(|| ActionRecord {
            plan: command.plan,
            at,
            place: RecordedCluster { cluster: command.cluster, nodes: Vec::new(), entry: None },
            title: command.title,
            result: ChangeResult::Sent,
            undo: RecordedUndo::Unrecorded,
        });
        action.place.nodes.push(command.node);
        // A command can fail and still take effect, or be repeated on another node.
        if command.exit != success {
            action.result = ChangeResult::Unknown;
        }
    }
    actions.into_values().collect()
}
