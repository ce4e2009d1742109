//! A failover as a bar: each part is a phase, and is as long as that.

use super::action::exact_span;
use crate::action::PhaseLength;
use crate::text::{Line, PageBuilder, Tone};

const MAX_BAR_WIDTH: usize = 60;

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

/// Puts the bar and its legend.
pub(crate) fn put(page: &mut PageBuilder, indent: usize, phases: &[PhaseLength]) {
    let total: u128 = phases.iter().map(|phase| phase.length.as_millis()).sum();
    if total == 0 {
        return;
    }
    let room = page.width().saturating_sub(indent);
    // Each phase gets one column, and the others are shared out by time.
    let shared = room.min(MAX_BAR_WIDTH).saturating_sub(phases.len()) as u128;

    let margin = || Line::plain(" ".repeat(indent));
    let (mut bar, mut legend) = (margin(), vec![margin()]);
    let (mut end, mut passed) = (0, 0);
    for (phase, sign) in phases.iter().zip(SIGNS.into_iter().cycle()) {
        let tone = tone(phase.name);
        passed += phase.length.as_millis();
        let start = core::mem::replace(&mut end, usize::try_from(shared * passed / total).unwrap_or(0));
        bar = bar.and(tone, sign.repeat(1 + end - start));

        let item = Line::of(tone, sign).and(Tone::Dim, format!(" {}  ", text(phase)));
        match legend.last_mut() {
            Some(line) if line.columns() + item.columns() <= page.width().min(indent + MAX_BAR_WIDTH + 16) + 2 => {
                line.0.extend(item.0);
            }
            _ => legend.push(margin().joined(item)),
        }
    }
    for mut line in [bar].into_iter().chain(legend) {
        if let Some((_, text)) = line.0.last_mut() {
            text.truncate(text.trim_end().len());
        }
        page.verbatim(line);
    }
}

#[cfg(test)]
mod tests {
    use core::time::Duration;

    use super::*;

    #[test]
    fn parts_are_as_long_as_their_times_and_none_vanishes() {
        let phases = [("fencing", 5000), ("taking over", 100), ("starting", 5000)];
        let phases = phases.map(|(name, ms)| PhaseLength { name, length: Duration::from_millis(ms) });
        let lines: Vec<String> = lines(&phases, 23).iter().map(Line::text).collect();
        assert_eq!(lines, ["██████████▓▓███████████", "█ fencing 5.0 s", "▓ taking over 0.1 s", "█ starting 5.0 s"]);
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
