//! Quorum, partitions and links.

use super::folded;
use crate::app::Subject;
use crate::model::{Feed, LinkRow, LinkState, NodeName, Partition, QuorumStatus, units};
use crate::text::{Line, Tone};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::width;

/// Below this width, the votes are a fraction, and the links have no latency.
const NARROW: usize = 47;

/// The width of a chart.
const CHART_WIDTH: usize = 16;

/// The smallest full scale of a chart, in microseconds: small latencies look small.
const MIN_SCALE_US: u32 = 400;

/// Whether the votes take one line in a pane of this width.
pub(super) fn fits_one_line(quorum: &QuorumStatus, width: usize) -> bool {
    width >= if quorum.blocked || quorum.qdevice_votes.is_some() { 90 } else { 80 }
}

/// The lines of a row.
pub(super) fn lines(subject: &Subject, room: usize, scene: &Scene<'_>) -> Vec<Line> {
    match subject {
        Subject::Quorum => scene.state.quorum.as_ref().map(|quorum| votes(quorum, room, scene)),
        Subject::Partition(at) => {
            scene.state.partitions.get(*at).map(|part| partition(*at, part, scene.cluster.is_split()))
        }
        Subject::Link(number, a, b) => {
            let found = scene.state.links.iter().find(|row| row.number == *number && row.a == *a && row.b == *b);
            found.map(|row| vec![link(row, room, scene)])
        }
        _ => None,
    }
    .unwrap_or_default()
}

/// The state of quorum: tone, sign and text.
fn quorum_label(quorate: Option<bool>) -> (Tone, &'static str, &'static str) {
    match quorate {
        Some(true) => (Tone::Good, symbols::GOOD, "has quorum"),
        Some(false) => (Tone::Bad, symbols::BAD, "NO QUORUM"),
        None => (Tone::Warn, symbols::UNKNOWN, "quorum unknown"),
    }
}

fn votes(quorum: &QuorumStatus, room: usize, scene: &Scene<'_>) -> Vec<Line> {
    let old = !scene.cluster.has_current_quorum(scene.now);
    let (tone, sign, word) = quorum_label(if old { None } else { quorum.quorate });
    let number = |value: Option<u32>| value.map_or_else(|| "?".to_owned(), |value| value.to_string());
    let expected = if room < NARROW { "/" } else { "  expected " };
    let mut first = Line::of(tone, format!("{sign} {word}"))
        .and(Tone::Plain, format!("  votes {}", number(quorum.total_votes)))
        .and(Tone::Plain, format!("{expected}{}", number(quorum.expected_votes)))
        .and(Tone::Plain, format!("  needed {}", number(quorum.quorum)));
    if quorum.blocked {
        first = first.and(Tone::Bad, "  activity blocked");
    }
    let ring = quorum.ring.as_ref().map_or("?", |ring| ring.as_str());
    let faulty = faulty_link(scene);
    let mut second = faulty.unwrap_or_else(|| Line::of(Tone::Dim, format!("ring id {ring}")));
    if let Some(device) = quorum.qdevice_votes {
        second = second.and(Tone::Plain, format!("  qdevice {device}"));
    }
    let flags = units::joined(quorum.flags.iter().filter(|flag| **flag != "Quorate"), " ");
    if !flags.is_empty() {
        second = second.and(Tone::Dim, format!("  {flags}"));
    }
    folded(first, second, fits_one_line(quorum, room + 1), 2)
}

/// Corosync 2 reports no state for each peer, so its links have no rows.
fn faulty_link(scene: &Scene<'_>) -> Option<Line> {
    let views = scene.cluster.views().values().filter(|view| view.is_fresh(Feed::Corosync, scene.now));
    for link in views.filter_map(|view| view.links.as_ref()).flat_map(|links| &links.value) {
        if let Some(state) = link.whole.as_ref().filter(|state| **state != LinkState::Connected) {
            let word = if state.word().contains("FAULTY") { "FAULTY" } else { state.word() };
            return Some(Line::of(Tone::Warn, format!("{} link {} {word}", symbols::WARN, link.number)));
        }
    }
    None
}

/// Without a split, another partition than the first is the ring that a lost node reported last.
fn partition(at: usize, partition: &Partition, is_split: bool) -> Vec<Line> {
    let is_old = !is_split && at > 0;
    let (tone, sign, word) =
        if is_old { (Tone::Dim, symbols::UNKNOWN, "last known") } else { quorum_label(partition.quorate) };
    let members_tone = match (is_split, is_old) {
        (true, _) => Tone::Differs,
        (false, true) => Tone::Dim,
        (false, false) => Tone::Plain,
    };
    let first = Line::of(tone, format!("{sign} "))
        .and(Tone::Title, format!("partition {}", at + 1))
        .and(tone, format!("  {word}"))
        .and(Tone::Plain, "  ")
        .and(members_tone, units::joined(&partition.members, " "));
    let ring = partition.ring.as_ref().map_or("?", |ring| ring.as_str());
    let dc = partition.dc.as_ref().map_or("unknown", NodeName::as_str);
    let mut second = Line::of(Tone::Dim, format!("  ring id {ring}  DC {dc}"));
    if let Some(cib) = partition.cib {
        second = second.and(Tone::Dim, format!("  CIB {cib}"));
    }
    vec![first, second]
}

fn link(row: &LinkRow, room: usize, scene: &Scene<'_>) -> Line {
    let (tone, sign) = match row.state() {
        None => (Tone::Warn, symbols::UNKNOWN),
        Some(LinkState::Connected) => (Tone::Good, symbols::GOOD),
        Some(LinkState::Disconnected) => (Tone::Bad, symbols::BAD),
        Some(LinkState::Other(_)) => (Tone::Warn, symbols::WARN),
    };
    let ends = format!("{} {} {}", row.a, symbols::PAIR, row.b);
    let line = Line::of(tone, format!("{sign} ")).and(Tone::Plain, format!("link {}  ", row.number));
    // The last report of a lost node disputes nothing.
    if row.disputed() && !scene.is_silent(&row.a) && !scene.is_silent(&row.b) {
        let describe = |name: &NodeName, state: Option<&LinkState>| {
            format!("{name}: {}", state.map_or("unknown", LinkState::word))
        };
        let reports =
            format!("{}, {}", describe(&row.a, row.a_report.as_ref()), describe(&row.b, row.b_report.as_ref()));
        let reports = scene.shortener().fit(&reports, room.saturating_sub(line.columns()));
        return line.and(Tone::Differs, reports);
    }
    let state = row.state().map_or("unknown", LinkState::word);
    // The latency from before a disconnect is not shown.
    let up = row.state() == Some(&LinkState::Connected);
    let average = row.latency.and_then(|latency| latency.average_us).filter(|_| up && room >= NARROW);
    let latency = average.map_or_else(String::new, units::latency);
    let history: &[u32] = if up { &row.trail } else { &[] };
    let state_room = width(state).max(9);
    let fixed = 2 + 8 + 2 + state_room + if latency.is_empty() { 0 } else { 1 + 9 + 1 };
    let ends_room = width(&ends).min(room.saturating_sub(fixed).max(12));
    let chart = room.saturating_sub(fixed + ends_room).min(CHART_WIDTH);
    let line = line.cell(ends_room, Tone::Plain, &scene.shortener().fit(&ends, ends_room)).space(2);
    if latency.is_empty() {
        return line.and(tone, state);
    }
    line.cell(state_room, tone, state)
        .space(1)
        .right(9, Tone::Plain, &latency)
        .space(1)
        .and(Tone::Accent, units::sparkline(history, chart, MIN_SCALE_US))
}
