//! `/etc/hatui/cluster.json` on a node: what hatui made there.

use serde::{Deserialize, Serialize};

use super::{Level, Plan, Planner, Step};
use crate::format::{NODE_RECORD, NewerFormat};
use crate::provision::{Facts, Job, Machine, MachineId, Spec};

/// The path of the record.
pub(super) const RECORD: &str = "/etc/hatui/cluster.json";

/// The record.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct NodeRecord {
    /// The version of the format.
    pub(super) version: u64,
    /// The name of the cluster.
    pub(super) cluster: String,
    /// The name of the node.
    pub(super) node: String,
    /// Who created the cluster: `hatui`.
    pub(super) created: String,
    /// The packages that hatui installed.
    pub(super) packages: Vec<String>,
    /// The disks of replicated volumes.
    pub(super) disks: Vec<RecordedDisk>,
    /// The failover test: `due`, or the time when it passed.
    pub(super) proof: String,
}

/// The disk of a volume.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct RecordedDisk {
    /// The name of the volume.
    pub(super) volume: String,
    /// The path of the disk.
    pub(super) path: String,
    /// Its serial number; empty if it has none.
    pub(super) serial: String,
}

impl NodeRecord {
    /// The record on a machine; `None`: there is none that this release can read.
    pub(super) fn of(machine: &Machine) -> Option<Self> {
        serde_json::from_str(machine.text(RECORD)?)
            .ok()
            .filter(|record: &Self| NODE_RECORD.check(record.version).is_ok())
    }

    /// The text of the file.
    pub(super) fn text(&self) -> String {
        serde_json::to_string_pretty(self).unwrap_or_default() + "\n"
    }
}

/// The refusal of any plan if a later release has written to a node; `None`: none has. No other check could be trusted then.
pub(super) fn refuse_newer(spec: &Spec, facts: &Facts) -> Option<Plan> {
    let mut refusals = Vec::new();
    for place in spec.machine_ids() {
        let text = facts.machine(place).and_then(|machine| machine.text(RECORD));
        refusals
            .extend(text.and_then(|text| NODE_RECORD.check_json(text.as_bytes()).err()).map(|newer| (place, newer)));
    }
    if refusals.is_empty() {
        return None;
    }
    let mut planner = Planner::new(spec, facts);
    for (place, newer) in refusals {
        planner.check(Level::Refused, Some(place.name(spec)), format!("{RECORD}: {newer}"), NewerFormat::FIX);
    }
    Some(planner.finish())
}

/// The records of the nodes.
fn records(facts: &Facts) -> Vec<Option<NodeRecord>> {
    facts.nodes.iter().map(|node| node.read().and_then(NodeRecord::of)).collect()
}

/// Whether hatui made the cluster on all nodes.
pub fn is_recorded(facts: &Facts) -> bool {
    records(facts).iter().all(Option::is_some)
}

/// Whether a failover test has ever passed. A replaced node has no record of that.
pub fn is_tested(facts: &Facts) -> bool {
    records(facts).iter().flatten().any(|record| record.proof.starts_with(|c: char| c.is_ascii_digit()))
}

/// The steps that write the time of a failover test into the records.
pub fn record_failover_test(spec: &Spec, facts: &Facts, tested_at: &str) -> Vec<Step> {
    let mut steps = Vec::new();
    for (index, record) in records(facts).into_iter().enumerate() {
        let Some(record) = record else { continue };
        let text = NodeRecord { proof: tested_at.to_owned(), ..record }.text();
        let job = Job::text(RECORD, text);
        steps.push(Step::standalone(
            MachineId::Node(index),
            format!("{}: record the proof", spec.nodes[index].name),
            job,
        ));
    }
    steps
}
