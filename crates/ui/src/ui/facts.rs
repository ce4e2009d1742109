//! The facts beside the tabs: missing data, quorum, a fencing in trouble, and the last downtime.

use super::scene::Scene;
use super::symbols;
use crate::model::cluster::findings::Severity;
use crate::model::{Dc, FenceStatus, Freshness, NodeConnection, Rule};
use crate::text::{Line, Tone};

/// The columns between two facts.
const GAP: usize = 2;

/// Who gets room first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FactRank {
    MissingData,
    QuorumTrouble,
    Fencing,
    Downtime,
    Keys,
    Quorum,
    CompleteData,
}

struct HeaderFact {
    rank: FactRank,
    line: Line,
}

/// As many facts as fit into `room` columns, and after them the `keys`. Missing data and trouble of the quorum are
/// never left out: they take room from the tabs.
pub(super) fn line(scene: &Scene<'_>, keys: Line, room: usize) -> Line {
    let mut facts = vec![
        quorum(scene),
        HeaderFact { rank: FactRank::Fencing, line: fencing(scene) },
        HeaderFact { rank: FactRank::Downtime, line: last_downtime(scene) },
        HeaderFact { rank: FactRank::Keys, line: keys },
    ];
    facts.extend(monitoring(scene));
    facts.sort_by_key(|fact| fact.rank);
    let mut used = 0;
    facts.retain(|fact| {
        let width = fact.line.columns();
        let is_shown = width > 0 && (used + width <= room || fact.rank <= FactRank::QuorumTrouble);
        used += if is_shown { width + GAP } else { 0 };
        is_shown
    });
    facts.sort_by_key(|fact| fact.rank == FactRank::Keys);
    facts.into_iter().map(|fact| fact.line).reduce(|line, next| line.space(GAP).joined(next)).unwrap_or_default()
}

fn quorum(scene: &Scene<'_>) -> HeaderFact {
    let quorum = scene.state.quorum.as_ref().filter(|_| scene.cluster.has_current_quorum(scene.now));
    let dc = scene.state.status.as_ref().filter(|_| scene.status_is_fresh()).map(|status| &status.dc);
    let quorate = match (quorum, dc) {
        (Some(quorum), _) => quorum.quorate,
        (None, Some(Dc::Node { with_quorum, .. })) => *with_quorum,
        (None, _) => None,
    };
    let (tone, word) = match quorate {
        Some(true) => (Tone::Dim, "yes"),
        Some(false) => (Tone::Bad, "NO"),
        None => (Tone::Warn, "unknown"),
    };
    let mut line = Line::of(Tone::Dim, "quorum ").and(tone, word);
    if let Some((votes, expected)) = quorum.and_then(|quorum| quorum.total_votes.zip(quorum.expected_votes)) {
        line = line.and(Tone::Dim, format!(" ({votes}/{expected})"));
    }
    let is_split = quorum.is_some() && scene.cluster.is_split();
    if is_split {
        line = line.and(Tone::Bad, format!(", SPLIT in {}", scene.state.partitions.len()));
    }
    HeaderFact {
        rank: if quorate == Some(true) && !is_split { FactRank::Quorum } else { FactRank::QuorumTrouble },
        line,
    }
}

/// The downtime of the last outage, once it is over.
fn last_downtime(scene: &Scene<'_>) -> Line {
    let downtime = scene.app.ledger().last_figure().map(|figure| figure.length);
    downtime.map_or_else(Line::default, |downtime| Line::of(Tone::Dim, "last downtime ").then(downtime.to_string()))
}

/// A fencing that is disabled, pending or failed.
fn fencing(scene: &Scene<'_>) -> Line {
    let Some(status) = &scene.state.status else { return Line::default() };
    let line = Line::of(Tone::Dim, "fencing ");
    if status.options.fencing_enabled == Some(false) {
        return line.and(Tone::Bad, "DISABLED");
    }
    let pending = status.fencing.iter().flatten().find(|event| event.status == FenceStatus::Pending);
    if let Some(event) = pending {
        return line.and(Tone::Bad, format!("{} pending", event.target));
    }
    let mut findings = scene.cluster.findings().iter().filter(|finding| finding.severity == Severity::Critical);
    let failed = findings.find(|finding| finding.rule == Rule::FencingFailed);
    failed.map_or_else(Line::default, |failed| line.and(Tone::Bad, format!("FAILED: {}", failed.subject)))
}

/// The number of monitored nodes with current data, after the sign of the worst connection. Records have no connections.
fn monitoring(scene: &Scene<'_>) -> Option<HeaderFact> {
    if scene.cluster.is_recorded() {
        return None;
    }
    let mut monitored = 0;
    let mut troubles = Vec::new();
    for row in &scene.state.nodes {
        troubles.extend(match &row.sight {
            NodeConnection::NotMonitored | NodeConnection::ModelOnly => continue,
            NodeConnection::Connected(Freshness::Live, _) => None,
            NodeConnection::Connected(Freshness::Late, _) => Some((Tone::Warn, symbols::LATE)),
            NodeConnection::Connected(..) | NodeConnection::Lost { .. } => Some((Tone::Bad, symbols::SILENT)),
            NodeConnection::Connecting(_) => Some((Tone::Warn, symbols::MOVING)),
            NodeConnection::Refused(_) => Some((Tone::Bad, symbols::BAD)),
        });
        monitored += 1;
    }
    let count = format!("monitoring {}/{monitored}", monitored - troubles.len());
    Some(match troubles.into_iter().max_by_key(|(tone, _)| *tone == Tone::Bad) {
        Some((tone, sign)) => {
            HeaderFact { rank: FactRank::MissingData, line: Line::of(tone, format!("{sign} {count}")) }
        }
        None if monitored == 0 => {
            HeaderFact { rank: FactRank::MissingData, line: Line::of(Tone::Warn, "monitoring none") }
        }
        None => HeaderFact { rank: FactRank::CompleteData, line: Line::of(Tone::Dim, count) },
    })
}
