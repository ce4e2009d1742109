//! Details of quorum: votes, members, partitions.

use super::{Line, PageBuilder, PageContext, Tone, findings_about, reported_by_nodes};
use crate::model::units::{count, joined};
use crate::model::{FactKey, Partition, QuorumStatus, Topic};
use crate::text::labels::{self, or_unknown, yes_no};

/// Writes the page of the votes.
pub(super) fn write(context: &PageContext<'_>, page: &mut PageBuilder) {
    let state = context.cluster.state();
    match &state.quorum {
        Some(quorum) => {
            let old = !context.cluster.has_current_quorum(context.now);
            if old {
                page.put(Line::of(Tone::Bad, "last known state: no current quorum data"));
            }
            votes(quorum, old, page);
        }
        None => page.put(Line::of(Tone::Dim, "no quorum data")),
    }
    findings(context, page);
    partitions(context, page);
    reported_by_nodes(context, &[FactKey::Ring, FactKey::Members, FactKey::Quorate, FactKey::Dc], page);
    page.conditions(&format!("Why the cluster is {}:", context.cluster.verdict()), &context.cluster.health());
}

/// Writes the page of a partition.
pub(super) fn partition(context: &PageContext<'_>, at: usize, page: &mut PageBuilder) {
    let Some(partition) = context.cluster.state().partitions.get(at) else {
        super::put_missing("the partition", page);
        return;
    };
    put_partition(context, partition, at == 0, page);
    let view = partition.sources.first().and_then(|key| context.cluster.views().get(key));
    if let Some(quorum) = view.and_then(|view| view.quorum.as_ref()) {
        page.heading("Votes in this partition:");
        votes(&quorum.value, false, page);
    }
    findings(context, page);
    reported_by_nodes(context, &[FactKey::Ring, FactKey::Members, FactKey::Quorate, FactKey::Dc], page);
}

fn findings(context: &PageContext<'_>, page: &mut PageBuilder) {
    findings_about(context, |subject| *subject == Topic::Cluster, page);
}

fn votes(quorum: &QuorumStatus, old: bool, page: &mut PageBuilder) {
    let (tone, word) = match quorum.quorate {
        Some(true) if old => (Tone::Dim, "had quorum"),
        Some(false) if old => (Tone::Dim, "had no quorum"),
        Some(true) => (Tone::Good, "has quorum: can run resources"),
        Some(false) => (Tone::Bad, "no quorum: resources depend on no-quorum-policy"),
        None => (Tone::Dim, "quorum unknown"),
    };
    page.put(Line::of(tone, word));
    if quorum.blocked {
        page.item(2, Line::of(Tone::Bad, "activity blocked: not enough votes"));
    }
    page.field("votes present", Line::plain(or_unknown(quorum.total_votes)));
    page.field("votes needed", Line::plain(or_unknown(quorum.quorum)));
    page.field("expected", Line::plain(or_unknown(quorum.expected_votes)));
    if quorum.highest_expected != quorum.expected_votes {
        page.field("highest expected", Line::plain(or_unknown(quorum.highest_expected)));
    }
    if let Some(votes) = quorum.qdevice_votes {
        page.field("device", Line::plain(format!("{} of a quorum device", count(votes as usize, "vote"))));
    }
    page.field("ring id", Line::plain(or_unknown(quorum.ring.as_ref())));
    if quorum.flags.is_empty() {
        page.field("flags", Line::of(Tone::Dim, "none"));
    }
    for flag in &quorum.flags {
        page.field("flag", Line::plain(flag.to_string()).and(Tone::Dim, meaning(flag)));
    }
    page.heading("Members:");
    let rows = quorum.members.iter().map(|voter| {
        let votes = voter.votes.map_or_else(|| "votes unknown".to_owned(), |votes| count(votes as usize, "vote"));
        let marker = if quorum.local == Some(voter.id) { " (source)" } else { "" };
        vec![
            (Tone::Plain, voter.name.to_string()),
            (Tone::Dim, format!("id {}", voter.id)),
            (Tone::Plain, format!("{votes}{marker}")),
        ]
    });
    page.table(2, rows.collect());
}

fn meaning(flag: &str) -> String {
    labels::explain_quorum_flag(flag).map_or_else(|| ": unknown to hatui".to_owned(), |meaning| format!(": {meaning}"))
}

fn partitions(context: &PageContext<'_>, page: &mut PageBuilder) {
    let state = context.cluster.state();
    if state.is_partitioned() {
        page.heading("Partitions:");
        for (at, partition) in state.partitions.iter().enumerate() {
            put_partition(context, partition, at == 0, page);
        }
    }
}

fn put_partition(context: &PageContext<'_>, partition: &Partition, shown: bool, page: &mut PageBuilder) {
    let tone = if partition.quorate == Some(true) { Tone::Good } else { Tone::Bad };
    let members = Line::of(Tone::Accent, joined(&partition.members, ", "));
    let mut line = members.then(": quorum ").and(tone, yes_no(partition.quorate));
    if shown {
        line = line.and(Tone::Dim, " (shown as the cluster)");
    }
    page.put(line);
    page.field("ring id", Line::plain(or_unknown(partition.ring.as_ref())));
    page.field("DC", Line::plain(or_unknown(partition.dc.as_ref())));
    page.field("CIB", Line::plain(or_unknown(partition.cib)));
    let sources = partition.sources.iter().map(|key| context.node_name(key));
    page.field("source", Line::plain(joined(sources, ", ")));
}
