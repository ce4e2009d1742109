//! A figure that changes with time, with its scale, its time axis, and the failovers of that time.

use core::time::Duration;

use ratatui::buffer::Buffer;
use ratatui::layout::{Alignment, Rect};
use ratatui::symbols::Marker;
use ratatui::widgets::{Axis, Chart, Dataset, GraphType, Widget};

use super::line::{put_line, width};
use crate::model::units;
use crate::text::{Line, Tone};
use crate::ui::scene::Scene;
use crate::ui::theme::ScreenPart;
use crate::ui::{Symbols, symbols};
use crate::wire::Stamp;

/// The rows of the smallest chart: its title, two for the values, and two for the time axis.
pub(in crate::ui) const MIN_CHART_HEIGHT: u16 = 5;

/// The columns of a label of the scale. They are fixed, so that the values do not shift with it.
const LABEL_WIDTH: usize = 10;

/// The most failovers that are marked.
const MAX_MARKS: usize = 8;

/// A value, and how long ago it was measured.
#[derive(Debug, Clone, Copy)]
pub(in crate::ui) struct ChartPoint {
    pub(in crate::ui) age: Duration,
    pub(in crate::ui) value: u64,
}

pub(in crate::ui) struct ChartSeries {
    pub(in crate::ui) tone: Tone,
    /// The newest first.
    pub(in crate::ui) points: Vec<ChartPoint>,
}

pub(in crate::ui) struct TimeChart {
    pub(in crate::ui) title: Line,
    pub(in crate::ui) series: Vec<ChartSeries>,
    /// Whether the area below the values is filled.
    pub(in crate::ui) is_filled: bool,
    /// The scale begins here, and grows in a few large steps: small values look small, and the scale seldom changes.
    pub(in crate::ui) least_scale: u64,
    pub(in crate::ui) unit: fn(u64) -> String,
}

impl TimeChart {
    pub(in crate::ui) fn draw(&self, buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
        let points = || self.series.iter().flat_map(|series| &series.points);
        let peak = points().map(|point| point.value).max().unwrap_or(0);
        let doubled =
            self.least_scale.saturating_mul(peak.div_ceil(self.least_scale).checked_next_power_of_two().unwrap_or(1));
        let scale = if peak < doubled / 4 * 3 && doubled > self.least_scale { doubled / 4 * 3 } else { doubled };
        let oldest = points().map(|point| point.age.as_secs()).max().unwrap_or(0);
        let minutes = ((oldest + 30) / 60).max(2);
        let start = -60.0 * minutes as f64;

        let marks: Vec<[(f64, f64); 2]> =
            failover_ages(scene).filter(|age| *age <= -start).map(|age| [(-age, 0.0), (-age, scale as f64)]).collect();
        let mut title = self.title.clone();
        let legend = format!("  {} failover", symbols::FRAME.vertical_left);
        if !marks.is_empty() && title.columns() + width(&legend) <= area.width.into() {
            title = title.and(Tone::Bad, legend);
        }
        put_line(buffer, area, &title, scene);

        let marker = if scene.symbols == Symbols::Ascii { Marker::Dot } else { Marker::Braille };
        let dataset =
            |data, tone, kind| Dataset::default().data(data).marker(marker).graph_type(kind).style(scene.tone(tone));
        let kind = if self.is_filled { GraphType::Bar } else { GraphType::Line };
        let data: Vec<_> = self.series.iter().map(|series| self.coordinates(series, start, area.width)).collect();
        let values = self.series.iter().zip(&data).map(|(series, data)| dataset(data.as_slice(), series.tone, kind));
        let datasets = values.chain(marks.iter().map(|mark| dataset(mark.as_slice(), Tone::Bad, GraphType::Line)));

        let label = |text: String| ratatui::text::Line::styled(text, scene.tone(Tone::Dim));
        let height = |value: u64| {
            label(format!("{:>LABEL_WIDTH$} ", if value == 0 { "0".to_owned() } else { (self.unit)(value) }))
        };
        let times = [format!("-{minutes} min"), format!("-{}", units::format_seconds(minutes * 30)), "now".to_owned()];
        let axis = || Axis::default().style(scene.part(ScreenPart::Frame));
        Chart::new(datasets.collect())
            .x_axis(axis().bounds([start, 0.0]).labels(times.map(label)).labels_alignment(Alignment::Right))
            .y_axis(axis().bounds([0.0, scale as f64]).labels([0, scale].map(height)))
            .render(Rect { y: area.y + 1, height: area.height.saturating_sub(1), ..area }, buffer);
    }

    /// Seconds and values. A filled area needs a bar in each column of dots, so the values between two points are interpolated.
    fn coordinates(&self, series: &ChartSeries, start: f64, columns: u16) -> Vec<(f64, f64)> {
        let place = |point: &ChartPoint| (-point.age.as_secs_f64(), point.value as f64);
        let points: Vec<(f64, f64)> = series.points.iter().map(place).filter(|(time, _)| *time >= start).collect();
        if !self.is_filled {
            return points;
        }
        let step = -start / (2.0 * f64::from(columns.max(1)));
        let mut bars = Vec::new();
        for pair in points.windows(2) {
            let ((mut time, newer), (end, older)) = (pair[0], pair[1]);
            let length = time - end;
            while time > end {
                bars.push((time, older + (newer - older) * (time - end) / length));
                time -= step;
            }
        }
        bars
    }
}

/// How many seconds ago the last outages began.
fn failover_ages(scene: &Scene<'_>) -> impl Iterator<Item = f64> {
    let ended = scene.app.ledger().outages().take(MAX_MARKS).map(|entry| Stamp::from_micros(entry.record.at));
    let running = scene.app.session.actions().stopwatch().running().filter(|outage| !outage.down.is_empty());
    let now = scene.now;
    ended
        .chain(running.map(|outage| outage.began))
        .filter(move |at| *at <= now)
        .map(move |at| now.since(at).as_secs_f64())
}
