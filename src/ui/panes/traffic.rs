//! The charts in the spare rows of the replication pane: the writes, and a running resync.

use ratatui::buffer::Buffer;
use ratatui::layout::{Constraint, Layout, Rect};
use ratatui::style::Style;
use ratatui::widgets::{RenderDirection, Sparkline, Widget};

use crate::app::{Line, Tone, units};
use crate::model::{NodeName, ReplicaSet, Traffic};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::put_line;

/// The rows of the smallest chart, with its title.
pub(in crate::ui) const MIN_CHART_HEIGHT: u16 = 3;

/// The full scale is at least this, in KiB/s: little traffic looks little.
const MIN_SCALE_KIB_S: u64 = 1024;

struct Chart {
    title: String,
    tone: Tone,
    /// In KiB/s, the newest first.
    rates: Vec<u64>,
}

pub(super) fn draw(buffer: &mut Buffer, area: Rect, replica: &ReplicaSet, scene: &Scene<'_>) {
    let resync = replica.resyncs().find(|resync| !resync.verify).map(|resync| Chart {
        title: format!("resync: {} receives", resync.target),
        tone: Tone::Warn,
        rates: rates(replica, &resync.target, |traffic| traffic.received, scene),
    });
    let writes = replica.primaries().into_iter().find(|node| !scene.is_silent(node)).map(|node| Chart {
        title: format!("writes to {}", replica.name),
        tone: Tone::Accent,
        rates: rates(replica, node, |traffic| traffic.written, scene),
    });

    let charts: Vec<Chart> = resync.into_iter().chain(writes).take((area.height / MIN_CHART_HEIGHT).into()).collect();
    let places = Layout::vertical(charts.iter().map(|_| Constraint::Fill(1))).split(area);
    for (chart, place) in charts.iter().zip(places.iter()) {
        chart.draw(buffer, *place, scene);
    }
}

/// The sums over all volumes on a node, the newest first.
fn rates(replica: &ReplicaSet, node: &NodeName, rate: fn(&Traffic) -> u64, scene: &Scene<'_>) -> Vec<u64> {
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

impl Chart {
    fn draw(&self, buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
        let shown = self.rates.iter().take(area.width.into());
        let peak = shown.clone().copied().max().unwrap_or(0);
        let title = Line::of(Tone::Dim, format!("{}  ", self.title));
        let title = match self.rates.first() {
            Some(now) => {
                title.and(self.tone, units::rate(*now)).and(Tone::Dim, format!("  peak {}", units::rate(peak)))
            }
            None => title.and(Tone::Dim, "no data yet"),
        };
        put_line(buffer, area, &title, scene);

        let axis = Line::of(Tone::Dim, symbols::INFO.repeat(area.width.into()));
        put_line(buffer, Rect { y: area.bottom() - 1, ..area }, &axis, scene);

        // A bar has eight steps in each row. The lowest one marks a moment without traffic.
        let bars = Rect { y: area.y + 1, height: area.height - 1, ..area };
        let steps = u64::from(bars.height) * 8;
        let scale = peak.saturating_add(peak / 2).max(MIN_SCALE_KIB_S);
        let heights = shown.map(|rate| (rate.saturating_mul(steps) / scale).max(1));
        let chart = Sparkline::default().data(heights).max(steps).direction(RenderDirection::RightToLeft);
        chart.style(Style::reset().patch(scene.tone(self.tone))).render(bars, buffer);
    }
}
