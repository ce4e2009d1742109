//! The records on the nodes: their version, and the time of the failover test.

use super::{Level, Planner, Step};
use crate::format::{NODE_RECORD, NewerFormat};
use crate::inventory::{NodeRecord, RECORD};
use crate::spec::Spec;
use crate::{Facts, Job, MachineId};

/// Refuses the machines that a later release has written to. No other check could be trusted then. Returns whether there are none.
pub(super) fn check_versions(planner: &mut Planner<'_>) -> bool {
    let (spec, facts) = (planner.spec, planner.facts);
    for place in spec.machine_ids() {
        let text = facts.machine(place).and_then(|machine| machine.text(RECORD));
        if let Some(newer) = text.and_then(|text| NODE_RECORD.check_json(text.as_bytes()).err()) {
            planner.check(Level::Refused, Some(place.name(spec)), format!("{RECORD}: {newer}"), NewerFormat::FIX);
        }
    }
    !planner.is_refused()
}

/// The records of the nodes.
fn records(facts: &Facts) -> Vec<Option<NodeRecord>> {
    facts.nodes.iter().map(|node| node.read().and_then(NodeRecord::of)).collect()
}

/// Whether hatui made the cluster on all nodes.
pub(crate) fn is_recorded(facts: &Facts) -> bool {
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
