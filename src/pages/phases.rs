//! A failover as a bar: each part ends with a phase, and is as long as the time that led to it.

use core::time::Duration;

use super::action::{exact_span, phase};
use crate::action::OutageTimeline;
use crate::session::DurationRecord;
use crate::text::{Line, PageBuilder, Tone};

const MAX_BAR_WIDTH: usize = 60;

/// No part is green, because the service is down in all of them. Neighbours differ in their sign too, for screens without colours.
const LOOKS: [(Tone, &str); 4] = [(Tone::Bad, "█"), (Tone::Warn, "▓"), (Tone::Accent, "█"), (Tone::Plain, "▓")];

/// The bar of an outage, and its legend.
pub(crate) fn lines(outage: &OutageTimeline, width: usize) -> Vec<Line> {
    let mut page = PageBuilder::new(width);
    put(&mut page, 0, &DurationRecord::of("", "", outage).phases);
    page.into_lines()
}

/// Puts the bar and its legend. `phases`: each with its time since the beginning, in milliseconds, as they are stored.
pub(crate) fn put(page: &mut PageBuilder, indent: usize, phases: &[(String, u64)]) {
    let mut phases: Vec<&(String, u64)> = phases.iter().filter(|(_, ms)| *ms > 0).collect();
    phases.sort_by_key(|(_, ms)| *ms);
    let Some((_, total)) = phases.last() else { return };
    let room = page.width().saturating_sub(indent);
    // Each phase gets one column, and the others are shared out by time.
    let shared = room.min(MAX_BAR_WIDTH).saturating_sub(phases.len()) as u128;

    let margin = || Line::plain(" ".repeat(indent));
    let (mut bar, mut legend) = (margin(), vec![margin()]);
    let (mut end, mut before) = (0, 0);
    for (index, (word, ms)) in phases.iter().enumerate() {
        let (tone, sign) = LOOKS[index % LOOKS.len()];
        let start =
            core::mem::replace(&mut end, usize::try_from(shared * u128::from(*ms) / u128::from(*total)).unwrap_or(0));
        bar = bar.and(tone, sign.repeat(1 + end - start));

        let length = Duration::from_millis(*ms - core::mem::replace(&mut before, *ms));
        let label = format!(" {} until {}  ", exact_span(length), phase(word));
        let item = Line::of(tone, sign).and(Tone::Dim, label);
        match legend.last_mut() {
            Some(line) if line.columns() + item.columns() <= page.width().min(indent + MAX_BAR_WIDTH + 8) + 2 => {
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
    use super::*;

    fn bar(width: usize, phases: &[(&str, u64)]) -> Vec<String> {
        let mut page = PageBuilder::new(width);
        put(&mut page, 0, &phases.iter().map(|(word, ms)| ((*word).to_owned(), *ms)).collect::<Vec<_>>());
        page.into_lines().iter().map(Line::text).collect()
    }

    #[test]
    fn parts_are_as_long_as_their_times_and_none_vanishes() {
        let lines = bar(23, &[("lost", 0), ("fenced", 5000), ("promoted", 5100), ("started", 10_100)]);
        assert_eq!(
            lines,
            ["██████████▓▓███████████", "█ 5.0 s until fenced", "▓ 0.1 s until promoted", "█ 5.0 s until started"]
        );
    }

    #[test]
    fn failover_without_times_has_no_bar() {
        assert!(bar(40, &[("command", 0)]).is_empty());
    }
}
