//! Durations of failovers and actions, newest first.

use core::time::Duration;

use crate::app::App;
use crate::pages::action::{exact_span, timeline, took};
use crate::pages::phases;
use crate::session::ledger::{EntrySource, OutageEntry, OutageFigure};
use crate::text::clock::date;
use crate::text::{Line, Page, PageBuilder, PageContext, Tone};
use crate::wire::Stamp;

/// The page of durations.
pub(super) fn page(app: &App, context: &PageContext<'_>, width: usize) -> Page {
    let mut page = PageBuilder::new(width);
    if let Some(outage) = app.session.actions().stopwatch().running() {
        page.put(Line::of(Tone::Accent, format!("now: {}", outage.title)));
        timeline(&mut page, outage, app.session.now(), context.utc_offset_s);
        page.blank();
    }
    let longest = app.session.ledger().entries().map(total_of_phases).max().unwrap_or_default();
    for entry in app.session.ledger().entries() {
        let past = &entry.record;
        let at = Stamp::from_micros(past.at);
        let start = Line::of(Tone::Dim, format!("{} {}  ", date(at, context.utc_offset_s), context.time(at)));
        if let EntrySource::History { effect, phases } = &entry.source {
            page.hanging(start, Line::plain(format!("{}: ", past.title)).and(Tone::Accent, effect));
            page.note("from the nodes' records");
            phases::put_to_scale(&mut page, 2, phases, longest);
            page.blank();
            continue;
        }
        let figure = entry.figure();
        let length = exact_span(Duration::from_millis(past.took_ms));
        let tone = if past.is_measure() { Tone::Plain } else { Tone::Warn };
        // The length of an outage would be a second figure beside its downtime.
        let result = match &past.outcome {
            Some(outcome) => Some(format!("{outcome} {}", took(past.is_measure(), &length))),
            None if past.down.is_none() => Some(format!("took {length}")),
            None => figure.is_none().then(|| "the client was answered throughout".to_owned()),
        };
        let mut line = Line::plain(format!("{}: ", past.title));
        if let Some(result) = result {
            line = line.and(tone, result).then(if figure.is_some() { ", " } else { "" });
        }
        if let Some(OutageFigure { service, length, is_running, .. }) = figure {
            let length = if *is_running { format!("at least {length}") } else { length.with_bounds() };
            line = line.and(Tone::Accent, format!("{service} down {length}"));
        }
        page.hanging(start, line);
        phases::put_to_scale(&mut page, 2, figure.map_or(&[], |figure| &figure.phases), longest);
        page.blank();
    }
    if app.session.ledger().entries().next().is_none() && app.session.actions().stopwatch().running().is_none() {
        page.put(Line::of(Tone::Dim, "nothing measured yet"));
    }
    page.blank();
    page.put(Line::of(Tone::Dim, app.incident_coverage()));
    let title = "failover and action times".to_owned();
    Page { title, lines: page.into_lines(), fixed: 0, keys: &[] }
}

fn total_of_phases(entry: &OutageEntry) -> Duration {
    match &entry.source {
        EntrySource::History { phases, .. } => phases::total(phases),
        _ => entry.figure().map_or_default(|figure| phases::total(&figure.phases)),
    }
}
