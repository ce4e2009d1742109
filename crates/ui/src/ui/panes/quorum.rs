//! Quorum, partitions and links.

use super::folded;
use crate::app::Subject;
use crate::model::{Feed, LinkRow, LinkState, NodeName, NodeState, Partition, QuorumStatus, units};
use crate::text::{Line, Tone, cut_middle};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::width;

/// Below this width, the votes are a fraction.
const NARROW: usize = 47;

const LATENCY_WIDTH: usize = 9;

/// The width of a chart.
const CHART_WIDTH: usize = 16;

/// The smallest full scale of a chart, in microseconds: small latencies look small.
const MIN_SCALE_US: u32 = 400;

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
    let device = quorum.qdevice_votes.map(|votes| Line::plain(format!("qdevice {votes}")));
    match faulty_link(scene).into_iter().chain(device).reduce(|line, more| line.space(2).joined(more)) {
        Some(second) => {
            let fits = first.columns() + 2 + second.columns() <= room;
            folded(first, second, fits, 2)
        }
        None => vec![first],
    }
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
    let is_gone = |node: &NodeName| scene.is_silent(node) || scene.node_state(node) == NodeState::Offline;
    let (tone, sign) = match row.state() {
        None => (Tone::Warn, symbols::UNKNOWN),
        Some(LinkState::Connected) => (Tone::Good, symbols::GOOD),
        // The row of a lost node has the alarm, and its links only follow from that.
        Some(LinkState::Disconnected) if is_gone(&row.a) || is_gone(&row.b) => (Tone::Warn, symbols::WARN),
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
    let is_up = row.is_up();
    let room = room.saturating_sub(line.columns());
    let left = room.saturating_sub(width(&ends) + 2);
    // Whole names come first. The sign of a link that is up says as much as its word.
    if width(state) > left {
        let state = if is_up { String::new() } else { format!("  {state}") };
        let each = room.saturating_sub(width(&state) + 3) / 2;
        let [a, b] = [&row.a, &row.b].map(|name| cut_middle(&scene.shortener().with_short_names(name), each));
        return line.then(format!("{a} {} {b}", symbols::PAIR)).and(tone, state);
    }
    let line = line.then(ends).space(2).and(tone, state);
    // The latency from before a disconnect is not shown.
    let average = row.latency.and_then(|latency| latency.average_us).filter(|_| is_up);
    let Some((average, chart)) = average.zip(left.checked_sub(width(state) + LATENCY_WIDTH + 2)) else { return line };
    line.space(1)
        .right(LATENCY_WIDTH, Tone::Plain, &units::latency(average))
        .space(1)
        .and(Tone::Dim, units::sparkline(&row.trail, chart.min(CHART_WIDTH), MIN_SCALE_US))
}
