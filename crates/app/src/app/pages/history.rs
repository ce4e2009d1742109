//! The history as a page of text.

use crate::app::App;
use crate::app::history::{HistoryState, listed};
use crate::pages::history::{cells, gap_rows, incident_rows, period_rows, put_rows, story_title};
use crate::text::{Line, Page, PageBuilder, Tone, list_lines};

/// The page while no history is read, and the list for the clipboard.
pub(super) fn list_page(app: &App, filter: &str, width: usize) -> Page {
    let mut page = PageBuilder::new(width);
    let mut content = Page { title: "History".to_owned(), ..Page::default() };
    match &app.past.state {
        None => {}
        Some(HistoryState::Reading(count)) => {
            page.note(&format!("reading the nodes; scheduler inputs so far: {count}"));
        }
        Some(HistoryState::Failed(why)) => {
            page.put(Line::of(Tone::Bad, why));
            content.keys = &[("r", "refresh"), ("+", "period")];
        }
        Some(HistoryState::Read(history)) => {
            content.title = format!("History, {}", history.period());
            let incidents = listed(history, filter).into_iter().filter_map(|entry| entry.incident(history));
            for line in list_lines(incidents.map(|incident| cells(history, incident)).collect(), width) {
                page.unwrapped(line);
            }
            put_rows(history, &period_rows(history), &mut page);
        }
    }
    Page { lines: page.into_lines(), ..content }
}

/// The story for the clipboard.
pub(super) fn incident_page(app: &App, width: usize) -> Option<Page> {
    let history = app.past.history()?;
    let Some(incident) = app.past.selected.incident(history) else { return Some(list_page(app, "", width)) };
    let mut page = PageBuilder::new(width);
    put_rows(history, &incident_rows(history, incident), &mut page);
    put_rows(history, &gap_rows(history), &mut page);
    Some(Page { title: story_title(history, Some(incident)), lines: page.into_lines(), ..Page::default() })
}
