//! The first lines of the tab "What if": which nodes are safe to reboot, and whether each can be fenced.

use super::{SameAnswers, by_result, result_label};
use crate::model::claim::{ClaimKind, ClaimWord, REBOOT_TITLE};
use crate::model::units::list;
use crate::model::{Cluster, Fenceability, NodeName};
use crate::session::{QueryKind, Session};
use crate::text::{Line, PageBuilder, Tone, padded};

const LABEL_WIDTH: usize = 16;

pub(super) fn put(session: &Session, cluster: &Cluster, page: &mut PageBuilder) {
    page.verbatim(Line::of(Tone::Title, padded(REBOOT_TITLE, LABEL_WIDTH)).joined(reboots(session)));
    page.verbatim(Line::of(Tone::Title, padded("fencing", LABEL_WIDTH)).joined(fencing(session, cluster)));
    page.blank();
}

/// The worst answer comes first.
fn reboots(session: &Session) -> Line {
    let Some(query) = session.queries().of(QueryKind::Reboots) else { return Line::of(Tone::Dim, "not checked") };
    if query.matrix.is_cancelled() || !query.matrix.is_over() {
        return Line::of(Tone::Dim, "no result yet");
    }

    let mut line = Line::default();
    for SameAnswers { outlook, claim, questions } in by_result(session, &query.matrix, ClaimKind::Reboot) {
        let nodes: Vec<&NodeName> = questions.iter().flat_map(|question| question.lost()).collect();
        let limit = if claim.holds() && nodes.len() > 1 { ", one at a time" } else { "" };
        let label = result_label(outlook, &claim, ClaimWord::Yes, outlook.safe());
        line = line.joined(Line::of_claim(&claim, &format!("{label}{limit}: "))).then(list(&nodes) + "  ");
    }
    line
}

fn fencing(session: &Session, cluster: &Cluster) -> Line {
    let Some(status) = cluster.state().status.as_deref().filter(|_| cluster.state().has_fresh_status()) else {
        return Line::of(Tone::Dim, "? unknown: no current cluster status");
    };

    let mut unfenceable: Vec<&NodeName> = Vec::new();
    let mut doubt = None;
    for node in session.fencers() {
        match cluster.fenceability(node, &[]) {
            Fenceability::Disabled => return Line::of(Tone::Bad, "✗ disabled"),
            Fenceability::Impossible(_) => unfenceable.push(node),
            _ if status.failed_fencing(node).is_some() => doubt = Some(format!("▲ the last fencing of {node} failed")),
            Fenceability::Unknown => doubt = doubt.or_else(|| Some(format!("? unknown for {node}"))),
            Fenceability::Possible { .. } => {}
        }
    }

    match doubt {
        _ if !unfenceable.is_empty() => Line::of(Tone::Bad, format!("✗ cannot be fenced: {}", list(&unfenceable))),
        Some(doubt) => Line::of(Tone::Warn, doubt),
        None => Line::of(Tone::Good, "● configured for each cluster node").and(Tone::Dim, " (B: check the devices)"),
    }
}
