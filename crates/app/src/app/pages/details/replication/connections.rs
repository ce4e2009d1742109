//! The connections of a DRBD resource, drawn between their nodes: the state at each end, or the direction of a resync.

use core::time::Duration;
use std::collections::BTreeMap;

use crate::model::{
    ConnectionState, CopyPair, DrbdConnection, NodeName, PeerVolume, ReplicaSet, Replication, Resync, units,
};
use crate::text::builder::{columns, cut_middle, padded};
use crate::text::clock::span;
use crate::text::{Line, PageBuilder, PageContext, Tone, labels};

/// If more connections than this are healthy, they are counted, not drawn.
const MAX_HEALTHY_SHOWN: usize = 6;

/// The widest name of a node.
const MAX_NAME_WIDTH: usize = 24;

/// A line between two nodes.
struct ConnectionLine {
    left: String,
    right: String,
    tone: Tone,
    between: LineMiddle,
}

/// What is between two nodes.
enum LineMiddle {
    /// A line with a word; `true`: an arrow to the right.
    Whole(String, bool),
    /// A broken line, with the state at each end.
    Broken(String, String),
}

/// Draws the connections, the worst first, each with what the drawing does not show.
pub(super) fn write(context: &PageContext<'_>, replica: &ReplicaSet, page: &mut PageBuilder) {
    if replica.ties.is_empty() {
        return;
    }
    page.heading("Connections:");
    let mut connections: Vec<&DrbdConnection> = replica.ties.iter().collect();
    connections.sort_by_key(|connection| {
        (is_healthy(replica, connection), connection.is_connected(), !connection.is_standalone())
    });
    let healthy = connections.iter().filter(|connection| is_healthy(replica, connection)).count();
    if healthy > MAX_HEALTHY_SHOWN {
        connections.truncate(connections.len() - healthy);
    }
    let drawn: Vec<(&DrbdConnection, Vec<ConnectionLine>)> =
        connections.into_iter().map(|connection| (connection, draw(replica, connection))).collect();
    let lines = || drawn.iter().flat_map(|(_, lines)| lines);
    let name = lines().map(|line| columns(&line.left)).max().unwrap_or(0);
    let width = lines().map(|line| line.between.min_width()).max().unwrap_or(0);
    for (connection, lines) in &drawn {
        for line in lines {
            line.write(name, width, page);
        }
        notes(context, replica, connection, page);
    }
    if healthy > MAX_HEALTHY_SHOWN {
        let which = if drawn.is_empty() { "all" } else { "the other" };
        page.item(2, Line::plain(format!("{which} {healthy} connections: ")).and(Tone::Good, "Connected"));
    }
}

/// The replication of each volume over a connection, with the number of the volume.
fn pairs<'a>(replica: &'a ReplicaSet, connection: &DrbdConnection) -> impl Iterator<Item = (u32, &'a CopyPair)> {
    let all = replica.volumes.iter().flat_map(|volume| volume.pairs.iter().map(move |pair| (volume.number, pair)));
    all.filter(move |(_, pair)| pair.a == connection.a && pair.b == connection.b)
}

/// Whether a connection is Connected, with nothing else to show.
fn is_healthy(replica: &ReplicaSet, connection: &DrbdConnection) -> bool {
    let mut reports = pairs(replica, connection).flat_map(|(_, pair)| pair.reports());
    connection.is_connected()
        && syncs(replica, connection).is_empty()
        && reports.all(|(.., report)| differences(report).is_none())
}

/// The resyncs and verifies over a connection, with the numbers of their volumes.
fn syncs<'a>(replica: &'a ReplicaSet, connection: &DrbdConnection) -> Vec<(u32, &'a Resync)> {
    let all = replica.volumes.iter().flat_map(|volume| volume.syncs.iter().map(move |resync| (volume.number, resync)));
    all.filter(|(_, resync)| connection.is_connected() && resync.is_of(&connection.a) && resync.is_of(&connection.b))
        .collect()
}

/// The lines of a connection: one for each direction of its resyncs, or one with its state.
fn draw(replica: &ReplicaSet, connection: &DrbdConnection) -> Vec<ConnectionLine> {
    let line = |(left, right): (&NodeName, &NodeName), tone, between| ConnectionLine {
        left: cut_middle(left, MAX_NAME_WIDTH),
        right: cut_middle(right, MAX_NAME_WIDTH),
        tone,
        between,
    };
    let resyncs = syncs(replica, connection);
    let mut lines = Vec::new();
    for ends in [(&connection.a, &connection.b), (&connection.b, &connection.a)] {
        let from_left: Vec<&Resync> =
            resyncs.iter().map(|(_, resync)| *resync).filter(|resync| resync.source == *ends.0).collect();
        let Some(first) = from_left.first() else { continue };
        let verify = from_left.iter().all(|resync| resync.verify);
        let what = if verify { "verify" } else { "resync" };
        let word = match (from_left.len(), first.done) {
            (1, Some(done)) => format!("{what} {done}"),
            (1, None) => what.to_owned(),
            (many, _) => format!("{what} of {many} volumes"),
        };
        lines.push(line(ends, Tone::Accent, LineMiddle::Whole(word, !verify)));
    }
    if lines.is_empty() {
        let word = |report: Option<&ConnectionState>| report.map_or("unknown", ConnectionState::word).to_owned();
        let (tone, between) = if connection.is_connected() {
            (Tone::Good, LineMiddle::Whole("Connected".to_owned(), false))
        } else {
            let tone = if connection.is_standalone() { Tone::Bad } else { Tone::Warn };
            (tone, LineMiddle::Broken(word(connection.a_report.as_ref()), word(connection.b_report.as_ref())))
        };
        lines.push(line((&connection.a, &connection.b), tone, between));
    }
    lines
}

impl LineMiddle {
    /// The smallest width of the drawing, in columns.
    fn min_width(&self) -> usize {
        match self {
            Self::Whole(word, _) => columns(word) + 9,
            Self::Broken(a, b) => columns(a) + columns(b) + 11,
        }
    }

    /// The drawing, `width` columns wide if that is enough.
    fn render(&self, width: usize) -> String {
        let room = width.max(self.min_width());
        match self {
            Self::Whole(word, arrow) => {
                let dashes = room - columns(word) - 3;
                let (before, after) = ("─".repeat(dashes / 2), "─".repeat(dashes - dashes / 2));
                format!("{before} {word} {after}{}", if *arrow { "⇒" } else { "─" })
            }
            Self::Broken(a, b) => {
                let dashes = room - columns(a) - columns(b) - 7;
                let (before, after) = ("─".repeat(dashes / 2), "─".repeat(dashes - dashes / 2));
                format!("─ {a} {before}✗{after} {b} ─")
            }
        }
    }
}

impl ConnectionLine {
    /// Puts the line, with the names of the nodes in columns of `name` and the drawing in `width`, if there is room.
    fn write(&self, name: usize, width: usize, page: &mut PageBuilder) {
        let line = |left: String, width: usize| {
            let between = self.between.render(width);
            Line::of(Tone::Accent, left)
                .then(" ")
                .and(self.tone, between)
                .then(" ")
                .and(Tone::Accent, self.right.as_str())
        };
        let aligned = line(padded(&self.left, name), width);
        if aligned.columns() + 2 <= page.width() {
            page.verbatim(Line::plain("  ").joined(aligned));
        } else {
            page.item(2, line(self.left.clone(), 0));
        }
    }
}

/// What the drawing does not show: progress, the meaning of a state, data out of sync, ends that disagree.
fn notes(context: &PageContext<'_>, replica: &ReplicaSet, connection: &DrbdConnection, page: &mut PageBuilder) {
    for (volume, resync) in syncs(replica, connection) {
        page.item(4, progress(context, volume, resync));
    }
    if replica.is_split(connection) {
        let certainty = if connection.split_reported { "reported by DRBD" } else { "likely" };
        let text = format!("split brain {certainty}: each node may have data that the other lacks");
        page.item(4, Line::of(Tone::Bad, text));
    }
    let mut states: Vec<&ConnectionState> =
        [&connection.a_report, &connection.b_report].into_iter().flatten().collect();
    states.dedup();
    for state in states.into_iter().filter(|state| **state != ConnectionState::Connected) {
        page.item(4, Line::of(Tone::Dim, format!("{}: {}", state.word(), labels::explain_connection(state))));
    }
    let connected = connection.is_connected();
    let mut sums: BTreeMap<(Option<&NodeName>, &str), u64> = BTreeMap::new();
    for (volume, pair) in pairs(replica, connection) {
        let reported = pair.reports().filter_map(|(node, _, report)| Some((node, differences(report)?)));
        // Connected ends count the same data.
        for (node, (kib, why)) in reported.take(if connected { 1 } else { 2 }) {
            let sum = sums.entry(((!connected).then_some(node), why)).or_default();
            *sum = sum.saturating_add(kib);
        }
        let state = |report: &Option<PeerVolume>| report.as_ref()?.replication.clone();
        if let (true, Some(a), Some(b)) = (connected, state(&pair.a_report), state(&pair.b_report))
            && !agree(&a, &b)
        {
            let text = format!("volume {volume}: {} reports {}, {} {}", connection.a, a.word(), connection.b, b.word());
            page.item(4, Line::of(Tone::Differs, text));
        }
    }
    for ((node, why), kib) in sums {
        let node = node.map_or_else(String::new, |node| format!("{node}: "));
        page.item(4, Line::of(Tone::Accent, node).and(Tone::Warn, format!("{} {why}", units::size(kib))));
    }
}

/// The data that differs, as one end reports it, and why. What a resync has left is part of its progress.
fn differences(report: &PeerVolume) -> Option<(u64, &'static str)> {
    let kib = report.out_of_sync_kib.filter(|kib| *kib > 0)?;
    let why = match &report.replication {
        Some(state) if state.lacks_data() => return None,
        Some(state) if state.is_verify() => "found different by the verify so far",
        Some(Replication::Established) => "different, no automatic resync",
        Some(Replication::Off) | None => "changed since the connection was lost",
        Some(_) => "out of sync",
    };
    Some((kib, why))
}

/// Whether two ends report the same. The ends of a resync report different state names.
fn agree(a: &Replication, b: &Replication) -> bool {
    let pairs = [
        (Replication::SyncSource, Replication::SyncTarget),
        (Replication::PausedSyncS, Replication::PausedSyncT),
        (Replication::VerifyS, Replication::VerifyT),
        (Replication::WFBitMapS, Replication::WFBitMapT),
        (Replication::StartingSyncS, Replication::StartingSyncT),
        (Replication::Ahead, Replication::Behind),
    ];
    a == b || pairs.iter().any(|(source, target)| (a, b) == (source, target) || (b, a) == (source, target))
}

/// The progress of a resync or verify, in one line.
pub(super) fn progress(context: &PageContext<'_>, volume: u32, resync: &Resync) -> Line {
    let done = resync.done.map_or_else(|| "progress unknown".to_owned(), |done| format!("{done} done"));
    let mut parts = vec![(Tone::Plain, done)];
    parts.extend(resync.left_kib.map(|left| (Tone::Plain, format!("{} left", units::size(left)))));
    if resync.is_paused() {
        parts.push((Tone::Warn, resync.pause()));
    } else if let Some(stalled) = resync.stalled(context.now) {
        parts.push((Tone::Bad, format!("no progress for {}", span(stalled))));
    } else {
        parts.extend(resync.rate_kib_s.map(|rate| (Tone::Plain, units::rate(rate))));
        let end = if resync.verify { "done in" } else { "redundant again in" };
        parts.extend(resync.eta_s.map(|eta| (Tone::Accent, format!("{end} {}", span(Duration::from_secs(eta))))));
    }
    let mut line = Line::of(Tone::Dim, format!("volume {volume}:"));
    for (at, (tone, word)) in parts.into_iter().enumerate() {
        line = line.then(if at == 0 { " " } else { ", " }).and(tone, word);
    }
    line
}
