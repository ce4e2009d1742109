//! The facts beside the tabs: missing data, quorum, a fencing in trouble, and the last downtime.
//!
//! The row has slots, whose places follow from its width alone. Each fact has its slot, so none moves when another one appears.

use ratatui::layout::Rect;

use super::scene::Scene;
use super::symbols;
use super::widgets::line::columns;
use crate::model::cluster::findings::Severity;
use crate::model::{FenceStatus, Freshness, NodeConnection, Rule};
use crate::text::{Line, Tone};

/// The columns between two slots.
const GAP: u16 = 2;

/// The slots, from the right. Facts whose slot has no room share another one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FactSlot {
    Monitoring,
    Quorum,
    Downtime,
    Fencing,
    Keys,
}

impl FactSlot {
    const ALL: [Self; 5] = [Self::Monitoring, Self::Quorum, Self::Downtime, Self::Fencing, Self::Keys];

    /// The columns of its usual text.
    fn width(self, scene: &Scene<'_>) -> u16 {
        match self {
            Self::Monitoring | Self::Quorum if scene.state.nodes.len() >= 9 => 18,
            Self::Monitoring | Self::Quorum => 16,
            Self::Downtime => 21,
            Self::Fencing => 26,
            Self::Keys => 8,
        }
    }
}

/// Who gets a slot first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FactRank {
    MissingData,
    Split,
    QuorumTrouble,
    Fencing,
    Downtime,
    Keys,
    Quorum,
    CompleteData,
}

impl FactRank {
    /// Its slot, if `last` is the last one with room; `None`: it is left out. Missing data and trouble of the quorum never are:
    /// they take room from the tabs.
    fn slot(self, last: Option<FactSlot>) -> Option<FactSlot> {
        let shared = last.filter(|last| *last >= FactSlot::Downtime);
        let own_or_shared = |own: FactSlot| last.map(|_| shared.map_or(FactSlot::Monitoring, |last| own.min(last)));
        match self {
            Self::MissingData => Some(FactSlot::Monitoring),
            Self::Split => Some(if shared.is_some() { FactSlot::Downtime } else { FactSlot::Quorum }),
            Self::QuorumTrouble => Some(FactSlot::Quorum),
            Self::Fencing => own_or_shared(FactSlot::Fencing),
            Self::Downtime => own_or_shared(FactSlot::Downtime),
            Self::Keys => own_or_shared(FactSlot::Keys),
            Self::Quorum => last.filter(|last| *last >= FactSlot::Quorum).map(|_| FactSlot::Quorum),
            Self::CompleteData => last.map(|_| FactSlot::Monitoring),
        }
    }
}

struct HeaderFact {
    rank: FactRank,
    line: Line,
}

/// A fact with its place.
pub(super) struct PlacedFact {
    pub(super) area: Rect,
    pub(super) line: Line,
}

/// The facts and the `keys` at the right end of `row`, where the tabs leave `room` columns.
pub(super) fn placed(scene: &Scene<'_>, keys: Line, row: Rect, room: u16) -> Vec<PlacedFact> {
    let mut slots = Vec::new();
    let mut last = None;
    let mut used = 0;
    for slot in FactSlot::ALL {
        let width = slot.width(scene);
        slots.push((slot, Rect { x: row.right().saturating_sub(1 + used + width), width, ..row }));
        if used + width <= room {
            last = Some(slot);
        }
        used += width + GAP;
    }

    let quorum = quorum(scene);
    let has_own_slot = FactRank::Split.slot(last) != Some(FactSlot::Quorum);
    let split = split(scene, has_own_slot);
    let mut facts = vec![quorum, HeaderFact { rank: FactRank::Keys, line: keys }];
    facts.extend(split.into_iter().chain(monitoring(scene)));
    facts.extend(fencing(scene).into_iter().map(|line| HeaderFact { rank: FactRank::Fencing, line }));
    facts.extend(downtime_forms(scene).into_iter().map(|line| HeaderFact { rank: FactRank::Downtime, line }));
    facts.retain(|fact| !fact.line.0.is_empty());
    facts.sort_by_key(|fact| fact.rank);

    let mut placed = Vec::new();
    for (slot, area) in slots {
        let is_here = |fact: &&HeaderFact| {
            let fits = columns(&fact.line) <= area.width || fact.rank <= FactRank::QuorumTrouble;
            fits && fact.rank.slot(last) == Some(slot)
        };
        let Some(fact) = facts.iter().find(is_here) else { continue };
        let width = columns(&fact.line);
        // A sign stands before the count of the nodes, and must not move it.
        let ends_at_right = matches!(fact.rank, FactRank::MissingData | FactRank::CompleteData | FactRank::Keys);
        let x = if ends_at_right || width > area.width { area.right().saturating_sub(width) } else { area.x };
        placed.push(PlacedFact { area: Rect { x, width, ..area }.intersection(row), line: fact.line.clone() });
    }
    placed
}

/// A split of the cluster. If it takes the slot of the quorum, it also tells of trouble with that.
fn split(scene: &Scene<'_>, has_own_slot: bool) -> Option<HeaderFact> {
    let quorum = scene.state.quorum.as_ref().filter(|_| scene.cluster.has_current_quorum(scene.now))?;
    let text = if !has_own_slot && quorum.quorate == Some(false) {
        "SPLIT, quorum NO".to_owned()
    } else {
        format!("SPLIT in {}", scene.state.partitions.len())
    };
    scene.cluster.is_split().then(|| HeaderFact { rank: FactRank::Split, line: Line::of(Tone::Bad, text) })
}

fn quorum(scene: &Scene<'_>) -> HeaderFact {
    let quorum = scene.state.quorum.as_ref().filter(|_| scene.cluster.has_current_quorum(scene.now));
    let quorate = scene.cluster.has_quorum(scene.now);
    let (tone, word) = match quorate {
        Some(true) => (Tone::Dim, "yes"),
        Some(false) => (Tone::Bad, "NO"),
        None => (Tone::Warn, "unknown"),
    };
    let mut line = Line::of(Tone::Dim, "quorum ").and(tone, word);
    if let Some((votes, expected)) = quorum.and_then(|quorum| quorum.total_votes.zip(quorum.expected_votes)) {
        line = line.and(Tone::Dim, format!(" ({votes}/{expected})"));
    }
    HeaderFact { rank: if quorate == Some(true) { FactRank::Quorum } else { FactRank::QuorumTrouble }, line }
}

/// The last downtime, and the same for a narrow slot.
fn downtime_forms(scene: &Scene<'_>) -> Vec<Line> {
    let whole = last_downtime(scene);
    let short = whole.0.last().map(|(tone, figure)| Line::of(Tone::Dim, "downtime ").and(*tone, figure));
    [whole].into_iter().chain(short).collect()
}

/// The downtime of the last outage, once it is over.
fn last_downtime(scene: &Scene<'_>) -> Line {
    let downtime = scene.app.ledger().last_figure().map(|figure| figure.length);
    downtime.map_or_else(Line::default, |downtime| Line::of(Tone::Dim, "last downtime ").then(downtime.to_string()))
}

/// A fencing that is disabled, pending or failed, the longest form first.
fn fencing(scene: &Scene<'_>) -> Vec<Line> {
    let Some(status) = &scene.state.status else { return Vec::new() };
    let pending = status.fencing.iter().flatten().find(|event| event.status == FenceStatus::Pending);
    let mut findings = scene.cluster.findings().iter().filter(|finding| finding.severity == Severity::Critical);
    let forms = if status.options.fencing_enabled == Some(false) {
        vec!["DISABLED".to_owned()]
    } else if let Some(event) = pending {
        vec![format!("{} pending", event.target), "pending".to_owned()]
    } else if let Some(failed) = findings.find(|finding| finding.rule == Rule::FencingFailed) {
        vec![format!("FAILED: {}", failed.subject), "FAILED".to_owned()]
    } else {
        Vec::new()
    };
    forms.into_iter().map(|form| Line::of(Tone::Dim, "fencing ").and(Tone::Bad, form)).collect()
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
