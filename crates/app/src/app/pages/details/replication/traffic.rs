//! The traffic of a DRBD resource, and the lag of its connections.

use core::cmp::Reverse;

use super::grid;
use crate::model::{CopyPair, DrbdConnection, PeerVolume, ReplicaSet, Traffic, units};
use crate::text::builder::{columns, cut_middle};
use crate::text::{PageBuilder, PageContext, Tone};

/// The number of rows, the busiest first.
const MAX_ROWS: usize = 6;

/// The widest name of a node.
const MAX_NAME_WIDTH: usize = 16;

/// The full scale of a chart is at least this, in KiB/s: little traffic looks little.
const MIN_SCALE_KIB_S: u64 = 1024;

/// The width of a rate as text.
const RATE_WIDTH: usize = 10;

/// One of the rates, in KiB/s.
type Rate = fn(&Traffic) -> u64;

/// The rates that are shown, with their titles.
const RATES: [(&str, Rate); 3] = [
    ("written", |traffic| traffic.written),
    ("read", |traffic| traffic.read),
    ("network", |traffic| traffic.sent.saturating_add(traffic.received)),
];

/// Writes the rates of the busiest copies with their history, and the lag of the connections; nothing without traffic.
pub(super) fn write(context: &PageContext<'_>, replica: &ReplicaSet, page: &mut PageBuilder) {
    let mut rows: Vec<(String, &[Traffic])> = Vec::new();
    for volume in &replica.volumes {
        let number = if replica.volumes.len() > 1 { format!("/{}", volume.number) } else { String::new() };
        for copy in &volume.copies {
            let history = context.cluster.traffic(&copy.node, &replica.name, volume.number);
            rows.push((cut_middle(&copy.node, MAX_NAME_WIDTH) + &number, history));
        }
    }
    let total = |history: &[Traffic]| {
        let rates = history.iter().flat_map(|traffic| RATES.map(|(_, rate)| rate(traffic)));
        rates.fold(0, u64::saturating_add)
    };
    rows.retain(|(_, history)| total(history) > 0);
    rows.sort_by_cached_key(|(_, history)| Reverse(total(history)));
    rows.truncate(MAX_ROWS);
    let lags: Vec<String> = replica.ties.iter().filter_map(|connection| lag(replica, connection)).collect();
    if rows.is_empty() && lags.is_empty() {
        return;
    }
    page.heading("Traffic, last 2 min:");
    let name = rows.iter().map(|(name, _)| columns(name)).max().unwrap_or(0);
    let room = page.width().saturating_sub(2 + name) / RATES.len();
    let chart = room.saturating_sub(2 + RATE_WIDTH + 1).clamp(1, 30);
    if !rows.is_empty() {
        let titles = RATES.map(|(title, _)| (Tone::Dim, format!("{title:>RATE_WIDTH$}")));
        let mut table = vec![[(Tone::Dim, String::new())].into_iter().chain(titles).collect::<Vec<_>>()];
        for (name, history) in rows {
            let rates =
                RATES.map(|(_, rate)| (Tone::Plain, rate_chart(&history.iter().map(rate).collect::<Vec<_>>(), chart)));
            table.push([(Tone::Accent, name)].into_iter().chain(rates).collect());
        }
        grid(&table, page);
    }
    for lag in lags {
        page.note(&lag);
    }
}

/// The last rate, and a chart of all, `chart` columns wide.
fn rate_chart(rates: &[u64], chart: usize) -> String {
    let last = units::rate(rates.last().copied().unwrap_or(0));
    let average = |part: &[u64]| part.iter().copied().fold(0, u64::saturating_add) / part.len().max(1) as u64;
    let points: Vec<u64> = rates.chunks(rates.len().div_ceil(chart).max(1)).map(average).collect();
    format!("{last:>RATE_WIDTH$} {}", units::sparkline(&points, chart, MIN_SCALE_KIB_S))
}

/// The lag of a connection: data in flight and open requests; `None`: none, or unknown.
fn lag(replica: &ReplicaSet, connection: &DrbdConnection) -> Option<String> {
    let sum = |field: fn(&PeerVolume) -> Option<u64>| {
        let pairs = replica.volumes.iter().flat_map(|volume| &volume.pairs);
        let reports = pairs.filter(|pair| pair.a == connection.a && pair.b == connection.b).flat_map(CopyPair::reports);
        reports.filter_map(|(.., report)| field(report)).fold(0, u64::saturating_add)
    };
    let requests = |number: u64, state: &str| (number > 0).then(|| format!("{number} {state}"));
    let parts: Vec<String> = [
        connection.in_flight_kib.filter(|kib| *kib > 0).map(|kib| format!("{} in flight", units::size(kib))),
        requests(sum(|report| report.pending), "requests pending"),
        requests(sum(|report| report.unacked), "requests unacknowledged"),
    ]
    .into_iter()
    .flatten()
    .collect();
    (!parts.is_empty()).then(|| format!("lag between {} and {}: {}", connection.a, connection.b, parts.join(", ")))
}
