//! Reads what keeps DRBD's devices and the cluster's file systems open, on each node that is Primary or has such a mount.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::context::SessionContext;
use super::effect::NodeJob;
use super::runs::CommandResult;
use crate::model::tools::drbd::openers::Openers;
use crate::model::{NodeName, PacemakerStatus, ReplicaSet, Text};
use crate::observe::openers;
use crate::wire::{RunId, Stamp};

const TIMEOUT: Duration = Duration::from_secs(15);

#[derive(Debug, Clone, Default)]
pub(super) struct OpenerReading {
    pub(super) since: Stamp,
    running: BTreeMap<RunId, NodeName>,
    pub(super) found: Openers,
}

impl OpenerReading {
    pub(super) fn start(spared: &[NodeName], context: &mut SessionContext) -> Self {
        let mut reading = Self { since: context.now, ..Self::default() };
        let primaries = context.cluster.state().replicas.iter().flat_map(ReplicaSet::primaries);
        let status = context.cluster.state().status.as_deref().filter(|_| !context.cluster.is_recorded());
        let parts = status.into_iter().flat_map(PacemakerStatus::primitives);
        let mounting = parts.filter(|part| part.is_mount()).flat_map(|part| &part.on);

        for node in primaries.chain(mounting).filter(|node| !spared.contains(node)).cloned().collect::<BTreeSet<_>>() {
            if let Some(key) = context.situation().key_of(&node) {
                reading.running.insert(context.run_check(key, NodeJob::Ask(openers::argv()), TIMEOUT), node);
            } else {
                reading.found.insert(node, Err(Text::new("not connected")));
            }
        }
        reading
    }

    pub(super) fn is_running(&self) -> bool {
        !self.running.is_empty()
    }

    /// Takes the result of a command; `false`: it is none of its own.
    pub(super) fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &SessionContext) -> bool {
        let Some(node) = self.running.remove(&run) else { return false };
        let view = context.cluster.connected_view(&node).filter(|_| ended.exit.success());
        let parts = context.cluster.state().status.iter().flat_map(|status| status.primitives());
        let running: Vec<_> = parts.filter(|part| part.on.contains(&node)).collect();
        let found =
            view.map(|view| openers::read(&ended.stdout, view, &running)).ok_or_else(|| ended.error_message().into());
        self.found.insert(node, found);
        true
    }
}
