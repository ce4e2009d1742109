//! Incidents as text, as Markdown for a ticket, and as JSON (`docs/reference/json/history.md`).

mod json;
mod markdown;
mod vendor;

use super::lines::plain;
use crate::history::{History, Incident};
use crate::model::units::count;
use crate::pages::history::{self as history_page, ReportRow, put_rows};
use crate::session::effect::ReportFormat;
use crate::text::{Line, PageBuilder, list_lines};

const WIDTH: usize = 100;

const ABOUT_SECRETS: &str = "No rule finds every secret in free text: read this report before you pass it on.";

/// The report about some or all incidents of a history.
pub fn report(history: &History, incidents: &[Incident], format: ReportFormat, ascii: bool) -> String {
    let body = match format {
        ReportFormat::Text => lines(history, incidents, WIDTH, None),
        ReportFormat::Markdown => markdown::lines(history, incidents).into_iter().map(Line::plain).collect(),
        ReportFormat::Json => return format!("{:#}\n", json::document(history, incidents)),
    };
    plain(body.into_iter().chain(["", ABOUT_SECRETS].map(Line::plain)), ascii)
}

fn title(history: &History, incidents: &[Incident]) -> String {
    let name = history.cluster.as_deref().unwrap_or("cluster");
    let simulated = if history.is_simulated { " (SIMULATED)" } else { "" };
    let part =
        if incidents.len() < history.incidents.len() { format!("{} of ", incidents.len()) } else { String::new() };
    let warnings = match history.warning_count() {
        number @ 1.. if history.incidents.is_empty() => format!(", {}", count(number, "warning")),
        _ => String::new(),
    };
    format!("{name}{simulated}: {part}{}{warnings}, {}", count(history.incidents.len(), "incident"), history.period())
}

/// `screen_width` cuts the rows of the summary. A pipe or a file has none, and gets whole rows.
pub fn lines(history: &History, incidents: &[Incident], width: usize, screen_width: Option<usize>) -> Vec<Line> {
    let mut page = PageBuilder::new(width);
    page.put(Line::plain(title(history, incidents)));
    for row in list_lines(
        incidents.iter().map(|incident| history_page::cells(history, incident)).collect(),
        screen_width.map_or(usize::MAX, |columns| columns.saturating_sub(2)),
    ) {
        page.unwrapped(Line::plain("  ").joined(row));
    }
    put_rows(history, &history_page::gap_rows(history), &mut page);
    for incident in incidents {
        page.heading(&format!("INCIDENT of {}", history.moment(incident.began)));
        put_rows(history, &history_page::incident_rows(history, incident), &mut page);
        page.blank();
        page.unwrapped(Line::plain(format!("{}: {}", vendor::HEADING, vendor::command(incident))));
    }
    if !incidents.is_empty() {
        page.put(Line::plain(vendor::ABOUT_SECRETS));
    }
    put_rows(history, &closing_rows(history, incidents), &mut page);
    page.into_lines()
}

/// What follows the incidents. The report of one incident among several has no totals of the period.
fn closing_rows<'a>(history: &'a History, incidents: &[Incident]) -> Vec<ReportRow<'a>> {
    if incidents.len() < history.incidents.len() {
        return history_page::file_rows(history);
    }
    let parts = [history_page::stray_warning_rows, history_page::file_rows, history_page::total_rows];
    parts.iter().flat_map(|rows| rows(history)).collect()
}
