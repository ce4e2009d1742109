//! Findings, checks without data, and disagreements between nodes.

use serde_json::{Value, json};

use super::node_name;
use crate::model::units::joined;
use crate::model::{Cluster, Evidence, FactKey, Finding, Freshness};
use crate::text::clock::rfc3339;
use crate::wire::Stamp;

pub(in crate::report) fn findings(cluster: &Cluster) -> Value {
    let evidence = |item: &Evidence| {
        json!({
            "node": node_name(cluster, &item.node),
            "since": rfc3339(item.at),
            "words": item.description,
        })
    };
    let to_json = |(position, finding): (usize, &Finding)| {
        let link = cluster.outline().link(position);
        json!({
            "severity": finding.severity,
            "rule": finding.rule.id(),
            "subject": finding.key.subject,
            "ignored": finding.is_ignored,
            "planned": finding.is_planned,
            "words": finding.description(),
            "cause": link.and_then(|link| id(cluster, link.direct)),
            "first_cause": link.and_then(|link| id(cluster, link.first)),
            "meaning": finding.meaning,
            "since": rfc3339(finding.since),
            "help": (!finding.steps.is_empty()).then(|| joined(finding.fix(), "\n")),
            "evidence": finding.all_evidence().map(evidence).collect::<Value>(),
        })
    };
    cluster.findings().iter().enumerate().map(to_json).collect()
}

/// `RULE:SUBJECT`, as `--ignore` takes it.
fn id(cluster: &Cluster, position: usize) -> Option<String> {
    cluster.findings().get(position).map(|finding| format!("{}:{}", finding.rule.id(), finding.key.subject))
}

pub(super) fn unknown(cluster: &Cluster) -> Value {
    let unknown = cluster.unknown().iter();
    unknown.map(|(key, missing)| json!({ "rule": key.rule.id(), "subject": key.subject, "missing": missing })).collect()
}

pub(super) fn disagreements(cluster: &Cluster, now: Stamp) -> Value {
    let to_json = |(key, since): (&FactKey, Stamp)| {
        let per_node = cluster.per_node_of(core::slice::from_ref(key), now);
        let cells = per_node.rows.first().map_or_default(|row| row.cells.as_slice());
        let reports = per_node.nodes.iter().zip(cells).map(|((node, _), cell)| {
            let view = cluster.views().get(node);
            json!({
                "node": node_name(cluster, node),
                "freshness": view.map_or(Freshness::Never, |view| view.feed_freshness(key.feed(), now)),
                "value": cell.as_ref().map(ToString::to_string),
            })
        });
        json!({ "fact": key.to_string(), "since": rfc3339(since), "reports": reports.collect::<Value>() })
    };
    cluster.disagreements(now).map(to_json).collect()
}
