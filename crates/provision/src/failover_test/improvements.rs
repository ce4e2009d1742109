//! What to improve in a cluster, for the report of the failover test.

use core::time::Duration;

use crate::spec::Spec;
use crate::{Check, Level, Section};

/// What the cluster lacks, whatever the tests show.
pub(super) fn improvements(spec: &Spec) -> Vec<Check> {
    let mut notes = Vec::new();
    let mut note = |what: &str, fix: &str| {
        let (level, section) = (Level::Note, Section::Fencing);
        notes.push(Check { level, section, node: None, what: what.to_owned(), fix: fix.to_owned() });
    };
    if spec.hosts().len() == 1 {
        note("all machines run on one host: if it fails, the service is down", "use one host for each node");
    } else {
        let what = "each node has one fence device: if it fails too, the service stays down";
        if spec.fences.is_empty() && spec.sbd.is_none() {
            note(what, "add a second one as [[fence]], for example a PDU");
        }
        if spec.nodes.iter().any(|node| node.link.is_none()) {
            note(
                "the nodes have one link: if it fails, a node is fenced",
                "add `link` to each node in the cluster file",
            );
        }
    }
    if spec.corosync.token > Duration::from_secs(5) {
        note("the token timeout is long: each failover waits for it", "a shorter `token` under `[corosync]`");
    }
    notes
}
