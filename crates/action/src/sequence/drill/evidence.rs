//! Stores in the cluster what a run has seen its fence devices do, so that each workstation knows it.

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use crate::model::NodeName;
use crate::model::cluster::fencing::reset::SurvivedFencing;
use crate::model::tools::fencing::evidence::{
    DeviceState, DeviceTarget, FailedCall, NodeDevice, Refutation, Sighting, SwitchOrder,
};
use crate::sequence::mark::{MarkOrder, WRITE_LIMIT};
use crate::situation::Situation;
use crate::wire::{Argv, Stamp};

/// The pause after a write that has failed.
const PAUSE: Duration = Duration::from_secs(2);

/// The nodes that have kept running through a fencing since `began`. A run cannot repair that, so it ends.
pub fn survivors(began: Stamp, situation: Situation<'_>) -> Vec<&NodeName> {
    let mut nodes = situation.nodes();
    nodes.retain(|node| situation.cluster.not_reset(node).is_some_and(|problem| problem.since >= began));
    nodes
}

pub fn survival_text(node: &NodeName) -> String {
    format!("{node} was reported as fenced but still runs, so turn it off by hand now")
}

/// One command, with what it stores.
#[derive(Debug, Clone)]
pub struct EvidenceWrite {
    pub description: String,
    pub argv: Argv,
}

#[derive(Debug, Default)]
pub struct EvidenceKeeper {
    /// The devices as they are once all is stored. The configuration that hatui has read can be older.
    known: Vec<DeviceTarget>,
    due: VecDeque<EvidenceWrite>,
    is_writing: bool,
    failing_since: Option<Stamp>,
    next_try: Stamp,
    /// Whether it writes nothing.
    pub is_dry_run: bool,
    /// The calls that have failed, each with what to check.
    pub failures: Vec<String>,
    pub unstored: Vec<EvidenceWrite>,
}

impl EvidenceKeeper {
    pub fn record(&mut self, target: &DeviceTarget, sighting: Sighting) {
        let place = self.known.iter().position(|known| known.is_same_switch(target)).unwrap_or_else(|| {
            self.known.push(target.clone());
            self.known.len() - 1
        });
        let description = target.describe(sighting);
        if let Sighting::Failed(call) = sighting {
            let failure = format!("{description}; {}", call.repair());
            if !self.failures.contains(&failure) {
                self.failures.push(failure);
            }
        }
        for argv in self.known[place].note(sighting) {
            let write = EvidenceWrite { description: description.clone(), argv };
            if self.is_dry_run { self.unstored.push(write) } else { self.due.push_back(write) }
        }
    }

    /// Records Pacemaker's fencings since `began`: the last attempt of each device, and the nodes that have survived one. Their next
    /// reboot would end that evidence.
    pub fn record_fencings(&mut self, began: Stamp, situation: Situation<'_>) {
        let cluster = situation.cluster;
        let mut last = BTreeMap::new();
        for attempt in cluster.fence_attempts(began) {
            last.insert((&attempt.device, &attempt.target), attempt.is_fault());
        }
        for ((id, node), has_failed) in &last {
            let Some(device) = cluster.device_state(id, node) else { continue };
            let sighting =
                if *has_failed { Sighting::Failed(FailedCall::Off) } else { Sighting::Worked(SwitchOrder::Off) };
            self.record(&device.target, sighting);
        }
        // What the monitor has seen before this run.
        for SurvivedFencing { device } in
            cluster.survived_fencings().iter().filter(|own| cluster.not_reset(&own.device.node).is_none())
        {
            self.record(device, Sighting::Refuted(Refutation::NotReset));
        }
        for node in survivors(began, situation) {
            // The fencer's log names the device. Without it, the first level is the suspect.
            let is_logged = last.keys().any(|(_, target)| *target == node);
            for NodeDevice { target, state } in cluster.device_states(node).unwrap_or_default() {
                let has_reported = last.get(&(&target.id, node)) == Some(&false);
                if has_reported || (!is_logged && state == DeviceState::Refuted(Refutation::NotReset)) {
                    self.record(&target, Sighting::Refuted(Refutation::NotReset));
                }
            }
        }
    }

    /// Whether this run has refuted a device of a node. The configuration shows that only later.
    pub fn has_refuted(&self, node: &NodeName) -> bool {
        self.known.iter().any(|known| known.node == *node && known.refutation().is_some())
    }

    pub fn is_pending(&self) -> bool {
        !self.due.is_empty()
    }

    /// The next write, for a caller that runs it as a step of its own.
    pub fn take_write(&mut self) -> Option<EvidenceWrite> {
        self.due.pop_front()
    }

    /// The next write. Its end goes to [`Self::ended`].
    pub fn next_order(&mut self, situation: Situation<'_>) -> Option<MarkOrder> {
        let argv = self.due.front().filter(|_| !self.is_writing && situation.now >= self.next_try)?.argv.clone();
        let Some((node, _)) = situation.command_node(&[]) else {
            self.ended(false, situation.now);
            return None;
        };
        self.is_writing = true;
        Some(MarkOrder { node, argv })
    }

    pub fn ended(&mut self, has_succeeded: bool, now: Stamp) {
        self.is_writing = false;
        if has_succeeded {
            self.failing_since = None;
            self.due.pop_front();
        } else if self.failing_since.take_if(|since| now.since(*since) >= WRITE_LIMIT).is_some() {
            self.unstored.extend(self.due.drain(..));
        } else {
            self.failing_since.get_or_insert(now);
            self.next_try = now + PAUSE;
        }
    }
}
