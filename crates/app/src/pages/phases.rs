//! A failover as a bar: each part is a phase, and is as long as that.

use core::time::Duration;

use super::action::exact_span;
use crate::action::PhaseLength;
use crate::text::{Line, PageBuilder, Tone};

const MAX_BAR_WIDTH: usize = 60;
const MAX_LEGEND_WIDTH: usize = 80;

/// Neighbours differ in their sign, for screens without colours.
const SIGNS: [&str; 2] = ["█", "▓"];

/// The tone of the phase with this name, wherever it is shown. None is green, because the service is down in all of them.
pub(crate) fn tone(name: &str) -> Tone {
    match name {
        PhaseLength::DETECTION | PhaseLength::DETECTION_AND_FENCING => Tone::Bad,
        PhaseLength::FENCING => Tone::Warn,
        PhaseLength::STOPPING => Tone::Dim,
        PhaseLength::TAKING_OVER | PhaseLength::WAITING => Tone::Accent,
        _ => Tone::Plain,
    }
}

/// `detection 5.4 s`.
pub(crate) fn text(phase: &PhaseLength) -> String {
    format!("{} {}", phase.name, exact_span(phase.length))
}

/// The bar of an outage, and its legend.
pub fn lines(phases: &[PhaseLength], width: usize) -> Vec<Line> {
    let mut page = PageBuilder::new(width);
    put(&mut page, 0, phases);
    page.into_lines()
}

/// The length of an outage.
pub(crate) fn total(phases: &[PhaseLength]) -> Duration {
    phases.iter().map(|phase| phase.length).sum()
}

/// Puts the only bar of a page, and its legend.
pub(crate) fn put(page: &mut PageBuilder, indent: usize, phases: &[PhaseLength]) {
    put_to_scale(page, indent, phases, total(phases));
}

/// Puts one of several bars that share a scale, and its legend. `longest` fills the width.
pub(crate) fn put_to_scale(page: &mut PageBuilder, indent: usize, phases: &[PhaseLength], longest: Duration) {
    if total(phases).as_millis() == 0 {
        return;
    }
    let room = page.width().saturating_sub(indent).min(MAX_BAR_WIDTH);
    let margin = || Line::plain(" ".repeat(indent));
    page.verbatim(margin().joined(bar(phases, room, longest.max(total(phases)))));

    // Signs of the bar would make the legend look like a second bar.
    let mut legend = vec![margin()];
    for (at, phase) in phases.iter().enumerate() {
        let arrow = Line::of(Tone::Dim, if at == 0 { "" } else { "→ " });
        let item = arrow.and(tone(phase.name), phase.name).and(Tone::Dim, format!(" {}", exact_span(phase.length)));
        match legend.last_mut() {
            Some(line) if at == 0 => line.0.extend(item.0),
            Some(line) if line.columns() + item.columns() < page.width().min(indent + MAX_LEGEND_WIDTH) => {
                line.0.extend(Line::plain(" ").joined(item).0);
            }
            _ => legend.push(margin().joined(item)),
        }
    }
    for line in legend {
        page.verbatim(line);
    }
}

/// Each phase ends in the column of its time, so one that is shorter than a column can be in the legend alone.
fn bar(phases: &[PhaseLength], room: usize, longest: Duration) -> Line {
    let longest = longest.as_millis();
    let mut bar = Line::default();
    let (mut start, mut passed) = (0, 0);
    for (at, phase) in phases.iter().enumerate() {
        passed += phase.length.as_millis();
        let end = usize::try_from((room as u128 * passed + longest / 2) / longest).unwrap_or(room);
        // The shortest outage still has a bar.
        let end = end.max(usize::from(at + 1 == phases.len()));
        if end > start {
            let sign = SIGNS[bar.0.len() % SIGNS.len()];
            bar = bar.and(tone(phase.name), sign.repeat(end - start));
        }
        start = end;
    }
    bar
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_are_as_long_as_their_times_and_the_legend_has_all() {
        let phases = [("fencing", 5000), ("taking over", 100), ("starting", 5000)];
        let phases = phases.map(|(name, ms)| PhaseLength { name, length: Duration::from_millis(ms) });
        let lines: Vec<String> = lines(&phases, 23).iter().map(Line::text).collect();
        assert_eq!(lines, ["███████████▓███████████", "fencing 5.0 s", "→ taking over 0.1 s", "→ starting 5.0 s"]);
    }

    #[test]
    fn bars_of_one_page_share_their_scale() {
        let columns = |ms| {
            let phases = [PhaseLength { name: "starting", length: Duration::from_millis(ms) }];
            bar(&phases, 60, Duration::from_millis(13_300)).columns()
        };
        assert_eq!([13_300, 5500, 10].map(columns), [60, 25, 1]);
    }

    #[test]
    fn a_phase_has_its_colour_at_any_place() {
        let tone_of_last = |names: &[&'static str]| {
            let phases: Vec<_> =
                names.iter().map(|name| PhaseLength { name, length: Duration::from_secs(1) }).collect();
            lines(&phases, 60)[0].0.last().unwrap().0
        };
        assert_eq!(tone_of_last(&["detection", "fencing", "taking over"]), Tone::Accent);
        assert_eq!(tone_of_last(&["stopping", "taking over"]), Tone::Accent);
    }

    #[test]
    fn failover_without_times_has_no_bar() {
        assert!(lines(&[], 40).is_empty());
    }
}
