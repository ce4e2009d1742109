//! The charts in the spare rows of the panes: the writes, a running resync, and the latency of the links.

use ratatui::buffer::Buffer;
use ratatui::layout::{Constraint, Layout, Rect};

use crate::model::{LinkRow, NodeName, ReplicaSet, TRAFFIC_STEP, Traffic, units};
use crate::text::{Line, Tone, first_fitting};
use crate::ui::scene::Scene;
use crate::ui::widgets::time_chart::{ChartPoint, ChartSeries, MIN_CHART_HEIGHT, TimeChart};

const MIN_SCALE_KIB_S: u64 = 1024;
const MIN_SCALE_US: u64 = 400;

/// The tones of the links between two nodes, in the order of their numbers.
const LINK_TONES: [Tone; 3] = [Tone::Dim, Tone::Plain, Tone::Accent];

/// Draws as many charts below each other as fit.
fn stack(buffer: &mut Buffer, area: Rect, charts: impl Iterator<Item = TimeChart>, scene: &Scene<'_>) {
    let charts: Vec<TimeChart> = charts.take((area.height / MIN_CHART_HEIGHT).into()).collect();
    let places = Layout::vertical(charts.iter().map(|_| Constraint::Fill(1))).split(area);
    for (chart, place) in charts.iter().zip(places.iter()) {
        chart.draw(buffer, *place, scene);
    }
}

pub(super) fn draw_rates(buffer: &mut Buffer, area: Rect, replica: &ReplicaSet, scene: &Scene<'_>) {
    let resync = replica.resyncs().find(|resync| !resync.verify).map(|resync| {
        let rates: Vec<u64> = scene.cluster.resync_rates(&replica.name, &resync.target).iter().rev().copied().collect();
        rate_chart(&format!("resync of {} to {}", replica.name, resync.target), Tone::Accent, &rates, area.width)
    });
    // During a failover no node is Primary, and the survivor shows how the writes have stopped.
    let mut live = replica.roles.keys().filter(|node| !scene.is_silent(node));
    let writer = live.clone().find(|node| replica.is_primary(node)).or_else(|| live.next());
    let writes = writer.map(|node| {
        let rates = rates(replica, node, |traffic| traffic.written, scene);
        rate_chart(&format!("writes to {}", replica.name), Tone::Dim, &rates, area.width)
    });
    stack(buffer, area, resync.into_iter().chain(writes), scene);
}

/// The sums over all volumes on a node, in KiB/s, the newest first.
pub(in crate::ui) fn rates(
    replica: &ReplicaSet,
    node: &NodeName,
    rate: fn(&Traffic) -> u64,
    scene: &Scene<'_>,
) -> Vec<u64> {
    let mut sums: Vec<u64> = Vec::new();
    for volume in &replica.volumes {
        let history = scene.cluster.traffic(node, &replica.name, volume.number);
        sums.resize(sums.len().max(history.len()), 0);
        for (sum, traffic) in sums.iter_mut().zip(history.iter().rev()) {
            *sum = sum.saturating_add(rate(traffic));
        }
    }
    sums
}

fn rate_chart(name: &str, tone: Tone, rates: &[u64], columns: u16) -> TimeChart {
    let title = Line::of(Tone::Dim, format!("{name}  "));
    let mut title = match rates.first() {
        Some(now) => title.then(units::rate(*now)),
        None => title.and(Tone::Dim, "no data yet"),
    };
    let peak = rates.iter().max().map(|peak| format!("  peak {}", units::rate(*peak)));
    if let Some(peak) = first_fitting(peak, usize::from(columns).saturating_sub(title.columns())) {
        title = title.and(Tone::Dim, peak);
    }
    let points = (0..).zip(rates).map(|(steps, rate)| ChartPoint { age: TRAFFIC_STEP * steps, value: *rate });
    let series = vec![ChartSeries { tone, points: points.collect() }];
    TimeChart { title, series, is_filled: true, least_scale: MIN_SCALE_KIB_S, unit: units::rate }
}

/// The links that have latencies to show.
pub(super) fn is_measured(link: &LinkRow) -> bool {
    link.is_up() && !link.trail.is_empty()
}

/// Draws the latency of all links between the two nodes of `link`.
pub(super) fn draw_latency(buffer: &mut Buffer, area: Rect, link: &LinkRow, scene: &Scene<'_>) {
    let mut chart = TimeChart {
        title: Line::of(Tone::Dim, format!("latency from {} to {}", link.a, link.b)),
        series: Vec::new(),
        is_filled: false,
        least_scale: MIN_SCALE_US,
        unit: |micros| units::latency(u32::try_from(micros).unwrap_or(u32::MAX)),
    };
    let between = scene.state.links.iter().filter(|other| other.a == link.a && other.b == link.b && is_measured(other));
    for (link, tone) in between.zip(LINK_TONES) {
        let times = &link.trail_times;
        // The chart moves with each new value, not with each second: a slow terminal gets less to draw.
        let newest = times.last().copied().unwrap_or(scene.now);
        let samples = times.iter().rev().zip(link.trail.iter().rev());
        let points = samples.map(|(at, micros)| ChartPoint { age: newest.since(*at), value: (*micros).into() });
        chart.series.push(ChartSeries { tone, points: points.collect() });
        chart.title = chart.title.and(tone, format!("  link {}", link.number));
    }
    stack(buffer, area, [chart].into_iter(), scene);
}
