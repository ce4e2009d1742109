//! The first lines of the tab "What if": which nodes are safe to reboot, and whether each can be fenced.

use super::sign;
use crate::forecast::whatif::Question;
use crate::model::units::list;
use crate::model::{Cluster, Fenceability, NodeName};
use crate::session::{QueryKind, Session};
use crate::text::{Line, PageBuilder, Tone, padded};

const LABEL_WIDTH: usize = 16;

pub(super) fn put(app: &Session, cluster: &Cluster, page: &mut PageBuilder) {
    page.verbatim(Line::of(Tone::Title, padded("safe to reboot", LABEL_WIDTH)).joined(reboots(app)));
    page.verbatim(Line::of(Tone::Title, padded("fencing", LABEL_WIDTH)).joined(fencing(app, cluster)));
    page.blank();
}

/// The worst answer comes first.
fn reboots(app: &Session) -> Line {
    let Some(query) = app.queries().of(QueryKind::Reboots) else { return Line::of(Tone::Dim, "not checked") };
    if query.matrix.is_cancelled() || !query.matrix.is_over() {
        return Line::of(Tone::Dim, "no result yet");
    }

    let mut answers: Vec<_> = query.matrix.rows().iter().filter_map(|row| row.answer.as_ref()).collect();
    answers.sort_by_key(|answer| core::cmp::Reverse(answer.outlook));
    let mut line = Line::default();
    for same in answers.chunk_by(|one, other| one.outlook == other.outlook) {
        let nodes = same
            .iter()
            .filter_map(|answer| if let Question::Reboot(node) = &answer.question { Some(node) } else { None });
        let outlook = same[0].outlook;
        let (tone, sign) = sign(outlook);
        let limit = if tone == Tone::Good && same.len() > 1 { ", one at a time" } else { "" };
        line =
            line.and(tone, format!("{sign} {}{limit}: ", outlook.safe())).then(list(&nodes.collect::<Vec<_>>()) + "  ");
    }
    line
}

fn fencing(app: &Session, cluster: &Cluster) -> Line {
    let Some(status) = cluster.state().status.as_deref().filter(|_| cluster.state().has_fresh_status()) else {
        return Line::of(Tone::Dim, "? unknown: no current cluster status");
    };

    let mut unfenceable: Vec<&NodeName> = Vec::new();
    let mut doubt = None;
    for node in app.fencers() {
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
