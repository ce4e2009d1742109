//! The JSON of `hatui status --json` (`docs/reference/json/status.md`). Its format is independent of the model's types.
//!
//! Every key is always present; unknown values are `null`. States of the cluster are spelled as by the tools; hatui's own
//! (`verdict`, `severity`, `freshness`, …) are lower case.

use super::{current, failover};
use crate::model::cluster::headline::headline;
use crate::model::{Cluster, NodeName, Text};
use crate::text::clock::rfc3339;
use crate::wire::{NodeKey, Stamp};

pub(super) mod findings;
pub(super) mod machines;
mod membership;
mod nodes;
mod replication;
mod resources;

/// The version of the format; it rises when a key is removed or changes its meaning.
pub const VERSION: u32 = 2;

/// The status of `cluster`, called `title`, at `now`: one object and a newline.
pub fn json(cluster: &Cluster, title: Option<&str>, simulated: bool, now: Stamp) -> String {
    format!("{:#}\n", document(cluster, title, simulated, now))
}

/// The same for a cluster of which nothing was read. `why` is the headline.
pub fn unknown_json(cluster: &Cluster, why: &str, now: Stamp) -> String {
    let mut all = document(cluster, None, false, now);
    all["headline"] = serde_json::json!(Text::new(why));
    format!("{all:#}\n")
}

fn document(cluster: &Cluster, title: Option<&str>, simulated: bool, now: Stamp) -> serde_json::Value {
    let state = cluster.state();
    let status = state.status.as_deref();
    let source = state.source.as_ref();
    let quorum =
        state.quorum.as_ref().map(|quorum| membership::quorum(cluster, quorum, cluster.has_current_quorum(now)));
    serde_json::json!({
        "hatui-status": VERSION,
        "at": rfc3339(now),
        "title": title.map(Text::new),
        "simulated": simulated,
        "verdict": cluster.verdict(),
        "exit_code": cluster.verdict().exit_code(),
        "headline": headline(cluster, now),
        "claim": cluster.health(),
        "source": source.map(|(key, freshness)| serde_json::json!({ "node": node_name(cluster, key), "freshness": freshness })),
        "cluster": status.map(resources::cluster_state),
        "findings": findings::findings(cluster),
        "unknown": findings::unknown(cluster),
        "errors": machines::errors(&cluster.logged_errors(now)),
        "disagreements": findings::disagreements(cluster, now),
        "nodes": nodes::nodes(cluster, now),
        "resources": status.map(resources::resources),
        "failover": failover::json(cluster),
        "failures": status.map(resources::failures),
        "fail_counts": status.map(resources::fail_counts),
        "fencing": status.and_then(resources::fencing),
        "constraints": resources::constraints(cluster),
        "quorum": quorum,
        "partitions": membership::partitions(cluster),
        "links": current::links(cluster, now).then(|| membership::links(cluster)),
        "replication": current::replication(cluster, now).then(|| replication::replication(cluster)),
        "copies": replication::copies(cluster),
    })
}

/// The cluster's name of a node; until that is known, the address given by the user.
pub(super) fn node_name(cluster: &Cluster, key: &NodeKey) -> Text {
    let name = cluster.views().get(key).and_then(|view| view.name());
    Text::new(name.map_or(key.as_str(), NodeName::as_str))
}
