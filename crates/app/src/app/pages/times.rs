//! Durations of failovers and actions, newest first.

use core::time::Duration;

use crate::app::App;
use crate::pages::action::{exact_span, timeline, took};
use crate::pages::phases;
use crate::session::outage_figure::OutageFigure;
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
    let incidents: Vec<_> = app.session.recorded_times().collect();
    let figures = app.times().filter_map(|past| app.session.figure_of_record(past));
    let totals = figures.map(|figure| phases::total(&figure.phases));
    let longest =
        totals.chain(incidents.iter().map(|incident| phases::total(&incident.phases))).max().unwrap_or_default();
    for past in app.times() {
        let at = Stamp::from_micros(past.at);
        let start = Line::of(Tone::Dim, format!("{} {}  ", date(at, context.utc_offset_s), context.time(at)));
        if let Some(incident) = incidents.iter().find(|incident| incident.time == *past) {
            page.hanging(start, Line::plain(format!("{}: ", past.title)).and(Tone::Accent, &incident.effect));
            page.note("from the nodes' records");
            phases::put_to_scale(&mut page, 2, &incident.phases, longest);
            page.blank();
            continue;
        }
        let figure = app.session.figure_of_record(past);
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
        if let Some(OutageFigure { service, length, is_running, .. }) = &figure {
            let length = if *is_running { format!("at least {length}") } else { length.with_bounds() };
            line = line.and(Tone::Accent, format!("{service} down {length}"));
        }
        page.hanging(start, line);
        phases::put_to_scale(&mut page, 2, &figure.map_or_default(|figure| figure.phases), longest);
        page.blank();
    }
    if app.times().next().is_none() && app.session.actions().stopwatch().running().is_none() {
        page.put(Line::of(Tone::Dim, "nothing measured yet"));
    }
    page.blank();
    page.put(Line::of(Tone::Dim, app.incident_coverage()));
    let title = "failover and action times".to_owned();
    Page { title, lines: page.into_lines(), fixed: 0, keys: &[] }
}
