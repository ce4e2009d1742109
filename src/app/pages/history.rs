//! The incidents of a history, and the story of each.

use super::list::{list_lines, pointer};
use super::{Line, Page, PageBuilder, Tone};
use crate::app::App;
use crate::app::history::HistoryState;
use crate::history::{History, Incident, Sentence};

const LIST_KEYS: &[(&str, &str)] =
    &[("Enter", "story"), ("s t J", "save .md .txt .json"), ("+", "period"), ("r", "refresh")];

pub(super) fn list_page(app: &App, width: usize) -> Page {
    let mut page = PageBuilder::new(width);
    let (mut title, mut lines) = ("history".to_owned(), Vec::new());
    match &app.past.state {
        None => {}
        Some(HistoryState::Reading(count)) => {
            page.note(&format!("reading the nodes; scheduler inputs so far: {count}"));
        }
        Some(HistoryState::Failed(why)) => page.put(Line::of(Tone::Bad, why)),
        Some(HistoryState::Read(history)) => {
            title = format!("history, {}", history.period());
            let row = |(at, incident)| [vec![pointer(at == app.past.incident)], cells(history, incident)].concat();
            lines = list_lines(history.incidents.iter().enumerate().map(row).collect(), width);
            if lines.is_empty() {
                page.put(Line::plain("no incident in the records"));
            } else if !history.gaps.is_empty() {
                lines.push(Line::default());
            }
            if history.incidents.is_empty() && history.is_simulated {
                page.note("cause one with !, or run: hatui demo last-night");
            }
            gaps(history, &mut page);
        }
    }
    lines.extend(page.into_lines());
    Page { title, lines, fixed: 0, keys: if app.live().is_recorded() { &LIST_KEYS[..2] } else { LIST_KEYS } }
}

pub(super) fn incident_page(app: &App, width: usize) -> Option<Page> {
    let (history, incident) = app.past.selected()?;
    let mut page = PageBuilder::new(width);
    story(history, incident, Some(app.past.sentence), &mut page);
    gaps(history, &mut page);
    Some(Page {
        title: format!("incident of {}", history.moment(incident.began)),
        lines: page.into_lines(),
        fixed: 0,
        keys: &[("[ ]", "select"), ("Enter", "state then"), ("s t J", "save .md .txt .json")],
    })
}

/// The line of that page with the selected sentence.
pub(in crate::app) fn sentence_row(app: &App, width: usize) -> usize {
    let lines = incident_page(app, width).map(|page| page.lines).unwrap_or_default();
    lines.iter().position(|line| line.text().starts_with('>')).unwrap_or(0)
}

/// The row of an incident in a list.
pub(crate) fn cells(history: &History, incident: &Incident) -> Vec<(Tone, String)> {
    let downtime = incident.downtime_summary();
    vec![
        (Tone::Dim, history.format(incident.began, "%b %d %H:%M:%S")),
        downtime.map_or_else(|| (Tone::Plain, "no downtime found".to_owned()), |text| (Tone::Warn, text)),
        (Tone::Plain, incident.cause.text.to_string()),
    ]
}

pub(crate) fn story(history: &History, incident: &Incident, selected: Option<usize>, page: &mut PageBuilder) {
    for (label, text) in history.results(incident) {
        page.hanging(Line::of(Tone::Dim, format!("{:12}", format!("{label}:"))), Line::plain(text));
    }
    let mut list = |heading: &str, sentences: &[Sentence], selected: Option<usize>| {
        if !sentences.is_empty() {
            page.heading(heading);
        }
        for (at, sentence) in sentences.iter().enumerate() {
            let (tone, mark) = pointer(selected == Some(at));
            let start =
                Line::of(tone, mark).and(Tone::Dim, format!(" {}  ", history.time(sentence.at, incident.began)));
            page.hanging(start, Line::plain(sentence.text.as_str()).and(Tone::Dim, format!(" [{}]", sentence.source)));
        }
    };
    list("Changed just before:", &incident.changes_before, None);
    list("What happened:", &incident.story, selected);
}

pub(crate) fn gaps(history: &History, page: &mut PageBuilder) {
    if !history.gaps.is_empty() {
        page.heading("Gaps in the records:");
    }
    for gap in &history.gaps {
        page.item(2, Line::of(Tone::Warn, gap.as_str()));
    }
}
