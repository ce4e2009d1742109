//! All events, newest first, with a heading for each day.

use crate::model::cluster::findings::Severity;
use crate::model::units::count;
use crate::pages::failures::source_note;
use crate::text::clock::{date, zone};
use crate::text::labels::severity_tone;
use crate::text::{Line, Page, PageBuilder, PageContext, Tone};

/// The page of all events.
pub(super) fn page(context: &PageContext<'_>, width: usize) -> Page {
    let log = context.cluster.log();
    let mut page = PageBuilder::new(width);
    let mut day = String::new();
    let mut shown = 0;
    for event in log.newest_first() {
        let source = source_note(context, event);
        if !context.matches(&format!("{} {}{source}", event.subject, event.description)) {
            continue;
        }
        shown += 1;
        let event_day = date(event.at, context.utc_offset_s);
        if event_day != day {
            page.heading(&format!("{event_day} {}", zone(context.utc_offset_s)));
            day = event_day;
        }
        let sign = match event.severity {
            Severity::Info => "      ",
            Severity::Warning => "warn  ",
            Severity::Critical => "CRIT  ",
        };
        let tone = severity_tone(event.severity);
        let start = Line::of(Tone::Dim, format!("{} ", context.time(event.at))).and(tone, sign);
        let body = Line::of(tone, format!("{} {}", event.subject, event.description)).and(Tone::Dim, source);
        page.hanging(start, body);
    }
    if log.is_empty() {
        page.put(Line::of(Tone::Dim, "no events since hatui started"));
    } else if shown == 0 {
        page.put(Line::of(Tone::Dim, context.no_match()));
    }
    let title = format!("{}, newest first{}", count(shown, "event"), context.filter_suffix());
    Page { title, lines: page.into_lines(), fixed: 0, keys: &[("/", "filter")] }
}
