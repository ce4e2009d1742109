//! The fail counts in the status section of the CIB. `crm_mon` omits those of a resource that a node has only probed.

use std::collections::BTreeMap;

use super::read_cib_piece;
use crate::model::tools::cib::CibElement;
use crate::model::{Count, FailCount, NodeName, ResourceId, Score};

/// Reads the output of `cibadmin -Q`; empty if it is unreadable.
pub fn read_fail_counts(output: &[u8]) -> Vec<FailCount> {
    // The status is most of a large CIB, and usually has none.
    if !String::from_utf8_lossy(output).contains("fail-count-") {
        return Vec::new();
    }
    let Ok(document) = read_cib_piece(output, &["cib"]) else { return Vec::new() };
    document.root().all("node_state").into_iter().flat_map(of_node).collect()
}

/// Each operation has an attribute of its own: `fail-count-web#monitor_10000`.
fn of_node(state: CibElement<'_>) -> Vec<FailCount> {
    let mut sums: BTreeMap<&str, u64> = BTreeMap::new();
    for pair in state.all("nvpair") {
        if let Some(id) = pair.get("name").strip_prefix("fail-count-").and_then(|rest| rest.split(['#', ':']).next()) {
            let sum = sums.entry(id).or_default();
            *sum = sum.saturating_add(number(pair.get("value")));
        }
    }
    let counts = sums.into_iter().map(|(id, sum)| {
        let resource = state.section("resources").and_then(|all| all.find(id));
        FailCount {
            resource: ResourceId::new(id),
            node: NodeName::new(state.get("uname")),
            count: Count::new(sum),
            threshold: resource.and_then(|resource| resource.meta("migration-threshold")).map(number).map(Count::new),
            last_failure: None,
        }
    });
    counts.collect()
}

fn number(score: &str) -> u64 {
    match Score::parse(score) {
        Some(Score::Infinity) => u64::MAX,
        Some(Score::Of(number)) => u64::try_from(number).unwrap_or(0),
        Some(Score::MinusInfinity) | None => 0,
    }
}
