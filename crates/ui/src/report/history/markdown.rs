//! A history as Markdown, for a ticket.

use super::{closing_rows, title, vendor};
use crate::history::{History, Incident};
use crate::pages::history::{IncidentEffect, ReportRow, cause_summary, gap_rows, incident_rows};
use crate::report::markdown::{MarkdownText, escaped};

impl MarkdownText {
    fn rows(&mut self, history: &History, level: usize, rows: &[ReportRow<'_>]) {
        for row in rows {
            match row {
                ReportRow::Heading(text) => self.heading(level, text),
                ReportRow::Field { label, text, .. } => self.item(&format!("**{label}:** {}", escaped(text))),
                ReportRow::Item { text, .. } => self.item(&escaped(text)),
                ReportRow::Phases(_) => {}
                ReportRow::Sentence { sentence, day } => self.table_row(
                    ["time", "event", "source"],
                    [&history.time(sentence.at, *day), &sentence.text, &sentence.source.to_string()],
                ),
                ReportRow::Warning { at, day, text } => {
                    self.table_row(["first at", "message"], [&history.time(*at, *day), text]);
                }
                ReportRow::Total { total, .. } => self.table_row(
                    ["service", "available", "downtime"],
                    [&total.service, &total.availability_text(), &total.downtime_text()],
                ),
            }
        }
    }
}

pub(super) fn lines(history: &History, incidents: &[Incident]) -> Vec<String> {
    let mut text = MarkdownText::default();
    text.heading(1, &title(history, incidents));
    for incident in incidents.iter().filter(|_| incidents.len() > 1) {
        text.table_row(
            ["began", "downtime", "cause"],
            [&history.moment(incident.began), &IncidentEffect::of(incident).text(), &cause_summary(incident)],
        );
    }
    text.rows(history, 2, &gap_rows(history));
    for incident in incidents {
        text.heading(2, &format!("Incident of {}", history.moment(incident.began)));
        text.rows(history, 3, &incident_rows(history, incident));
        text.heading(3, vendor::HEADING);
        text.item(&format!("`{}`", vendor::command(incident)));
    }
    if !incidents.is_empty() {
        text.item(&escaped(vendor::ABOUT_SECRETS));
    }
    text.rows(history, 2, &closing_rows(history, incidents));
    text.lines
}
