//! A history as rows: one wording for the screen, the clipboard, text and Markdown.

use core::cmp::Reverse;

use crate::action::{PhaseLength, stored_phase_lengths};
use crate::history::{
    CauseCertainty, FoldedWarning, History, Incident, PastQuote, Sentence, ServiceDowntime, ServiceTotal,
};
use crate::model::Text;
use crate::model::units::count;
use crate::text::{Line, PageBuilder, Tone, columns, padded};
use crate::wire::Stamp;

/// The most warnings that are listed in one place. JSON has all.
const MOST_WARNINGS: usize = 20;

/// The columns of a source that stands beside its sentence.
const SOURCE_WIDTH: usize = 30;

pub enum ReportRow<'a> {
    Heading(&'static str),
    Field {
        label: &'static str,
        tone: Tone,
        text: String,
    },
    /// The time gets a date if it is not on the day of `day`.
    Sentence {
        sentence: &'a Sentence,
        day: Stamp,
    },
    Warning {
        at: Stamp,
        day: Stamp,
        text: String,
    },
    Total {
        total: &'a ServiceTotal,
        name_width: usize,
    },
    Item {
        tone: Tone,
        text: Text,
    },
    /// The bar of a recovery. Only the screen has it.
    Phases(Vec<PhaseLength>),
}

/// Where the source of a sentence stands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SourcePlace {
    Nowhere,
    Column,
    Brackets,
}

impl ReportRow<'_> {
    pub(crate) fn is_heading(&self) -> bool {
        matches!(self, Self::Heading(_))
    }

    pub(crate) fn at(&self) -> Option<Stamp> {
        match self {
            Self::Sentence { sentence, .. } => Some(sentence.at),
            Self::Warning { at, .. } => Some(*at),
            _ => None,
        }
    }

    /// The text that a search finds.
    pub(crate) fn text(&self) -> &str {
        match self {
            Self::Heading(_) | Self::Phases(_) => "",
            Self::Field { text, .. } | Self::Warning { text, .. } => text,
            Self::Sentence { sentence, .. } => &sentence.text,
            Self::Total { total, .. } => &total.service,
            Self::Item { text, .. } => text,
        }
    }

    /// The row by itself, for a panel.
    pub(crate) fn lines(&self, history: &History, width: usize, sources: SourcePlace) -> Vec<Line> {
        let beside = match self {
            Self::Sentence { sentence, .. } if sources == SourcePlace::Column => Some(sentence.source.to_string()),
            _ => None,
        };
        let reserved = beside.as_ref().map_or(0, |source| columns(source).max(SOURCE_WIDTH).min(width / 2) + 2);
        let mut page = PageBuilder::new(width.saturating_sub(reserved));
        self.put(history, sources, &mut page);
        let mut lines = page.into_lines();
        if let Some((first, source)) = lines.first_mut().zip(beside) {
            let gap = width.saturating_sub(first.columns() + columns(&source)).max(2);
            first.0.push((Tone::Dim, " ".repeat(gap) + &source));
        }
        lines
    }

    fn put(&self, history: &History, sources: SourcePlace, page: &mut PageBuilder) {
        let indent = if sources == SourcePlace::Brackets { "  " } else { "" };
        match self {
            Self::Heading(text) => page.heading(&format!("{text}:")),
            Self::Field { label, tone, text } => {
                page.hanging(Line::of(Tone::Dim, format!("{:11} ", format!("{label}:"))), Line::of(*tone, text));
            }
            Self::Sentence { sentence, day } => {
                let mut body = Line::plain(sentence.text.as_str());
                if sources == SourcePlace::Brackets {
                    body = body.and(Tone::Dim, format!(" [{}]", sentence.source));
                }
                page.hanging(Line::of(Tone::Dim, format!("{indent}{}  ", history.time(sentence.at, *day))), body);
            }
            Self::Warning { at, day, text } => {
                let time = Line::of(Tone::Dim, format!("{indent}{}  ", history.time(*at, *day)));
                page.hanging(time, Line::plain(text));
            }
            Self::Total { total, name_width } => {
                let width = (*name_width).min(page.width() / 3).max(columns(&total.service));
                let name = Line::plain(format!("{indent}{} ", padded(&total.service, width)));
                let share = format!("{:>9}  ", total.availability_text());
                page.hanging(name.and(Tone::Title, share), Line::plain(total.downtime_text()));
            }
            Self::Phases(phases) => super::phases::put(page, 0, phases),
            Self::Item { tone, text } => page.item(indent.len(), Line::of(*tone, text.as_str())),
        }
    }
}

/// Puts rows as the text of a report.
pub fn put_rows(history: &History, rows: &[ReportRow<'_>], page: &mut PageBuilder) {
    for row in rows {
        row.put(history, SourcePlace::Brackets, page);
    }
}

/// The rows under their heading; nothing without rows.
fn section<'a>(heading: &'static str, rows: impl Iterator<Item = ReportRow<'a>>) -> Vec<ReportRow<'a>> {
    let mut rows = rows.peekable();
    rows.peek().map(|_| ReportRow::Heading(heading)).into_iter().chain(rows).collect()
}

fn items<'a>(heading: &'static str, tone: Tone, texts: &[Text]) -> Vec<ReportRow<'a>> {
    section(heading, texts.iter().map(|text| ReportRow::Item { tone, text: text.clone() }))
}

/// The gravest warnings, in the order of their times.
fn warning_rows<'a>(heading: &'static str, warnings: &[FoldedWarning], day: Stamp) -> Vec<ReportRow<'a>> {
    let mut shown: Vec<&FoldedWarning> = warnings.iter().take(MOST_WARNINGS).collect();
    shown.sort_by_key(|warning| warning.first);
    let more = warnings.len() - shown.len();
    let text = Text::from(format!("{more} more in the JSON report"));
    let rows = shown.into_iter().map(|warning| ReportRow::Warning { at: warning.first, day, text: warning.line() });
    section(heading, rows.chain((more > 0).then_some(ReportRow::Item { tone: Tone::Dim, text })))
}

pub fn incident_rows<'a>(history: &History, incident: &'a Incident) -> Vec<ReportRow<'a>> {
    let day = incident.began;
    let mut rows = vec![ReportRow::Field { label: "Cause", tone: Tone::Title, text: cause_summary(incident) }];
    let quotes = &incident.cause.quotes;
    rows.extend(quotes.iter().map(|quote| ReportRow::Field {
        label: "Logged",
        tone: Tone::Plain,
        text: quote_text(quote),
    }));
    let tone = if incident.cause.certainty == CauseCertainty::Certain { Tone::Plain } else { Tone::Warn };
    let evidence = incident.cause.evidence.as_ref();
    rows.extend(evidence.map(|text| ReportRow::Field { label: "Evidence", tone, text: text.to_string() }));
    let results = history.results(incident).into_iter();
    rows.extend(results.map(|(label, text)| ReportRow::Field { label, tone: Tone::Plain, text }));
    for (heading, sentences) in [("Changed just before", &incident.changes_before), ("What happened", &incident.story)]
    {
        rows.extend(section(heading, sentences.iter().map(|sentence| ReportRow::Sentence { sentence, day })));
    }
    let mut warnings: Vec<FoldedWarning> = incident.warnings.clone();
    warnings.retain(|warning| !quotes.iter().any(|quote| warning.text.contains(quote.line.text.as_str())));
    rows.extend(warning_rows("Other warnings in the logs", &warnings, day));
    rows
}

/// The phases of the longest downtime of an incident.
pub(crate) fn phases_of(incident: &Incident) -> Vec<PhaseLength> {
    if let Some(worst) = incident.worst_downtime().filter(|worst| !worst.measured_phases.is_empty()) {
        return worst.measured_phases.clone();
    }
    let total = incident.worst_downtime().and_then(ServiceDowntime::shown_length);
    total.map_or_default(|total| stored_phase_lengths(&incident.phase_times(), total))
}

fn quote_text(quote: &PastQuote) -> String {
    format!("{} on {}: {}", quote.line.writer, quote.source.node, quote.line.text)
}

pub fn gap_rows(history: &History) -> Vec<ReportRow<'_>> {
    items("Gaps in the records", Tone::Warn, &history.gaps)
}

pub fn file_rows(history: &History) -> Vec<ReportRow<'_>> {
    let mut rows = items("Read", Tone::Plain, &history.intake.found);
    rows.extend(items("Skipped", Tone::Plain, &history.intake.passed_over));
    rows
}

pub fn stray_warning_rows(history: &History) -> Vec<ReportRow<'_>> {
    // In a period of several days, each time needs its date.
    let is_one_day = history.format(history.since, "%F") == history.format(history.until, "%F");
    let day = if is_one_day { history.until } else { Stamp::default() };
    warning_rows("Warnings outside of incidents", &history.warnings, day)
}

/// The services, the longest downtime first.
pub(crate) fn worst_first(history: &History) -> Vec<&ServiceTotal> {
    let mut services: Vec<&ServiceTotal> = history.services.iter().collect();
    services.sort_by_key(|total| Reverse(total.down + total.frozen));
    services
}

pub fn total_rows(history: &History) -> Vec<ReportRow<'_>> {
    let name_width = history.services.iter().map(|total| columns(&total.service)).max().unwrap_or(0);
    let totals = worst_first(history).into_iter().map(|total| ReportRow::Total { total, name_width });
    let tone = if history.coverage.is_complete() { Tone::Dim } else { Tone::Warn };
    section("Availability", totals.chain([ReportRow::Item { tone, text: Text::from(history.coverage.sentence()) }]))
}

/// All that belongs to no incident.
pub(crate) fn period_rows(history: &History) -> Vec<ReportRow<'_>> {
    [gap_rows, stray_warning_rows, total_rows, file_rows].iter().flat_map(|rows| rows(history)).collect()
}

/// What those rows have that calls for attention.
pub(crate) fn period_summary(history: &History) -> Line {
    let counts = [(history.gaps.len(), "missing record"), (history.warning_count(), "warning")];
    let mut parts: Vec<String> =
        counts.into_iter().filter(|(number, _)| *number > 0).map(|(number, thing)| count(number, thing)).collect();
    let tone = if parts.is_empty() && history.coverage.missing.is_empty() { Tone::Dim } else { Tone::Warn };
    if parts.is_empty() || !history.coverage.missing.is_empty() {
        parts.push(format!("{} % recorded", history.coverage.percent().floor()));
    }
    Line::of(tone, parts.join(", "))
}

/// The cause. A doubt stands first, so that it is never cut off.
pub fn cause_summary(incident: &Incident) -> String {
    let doubt = if incident.cause.certainty == CauseCertainty::Inferred { "probably: " } else { "" };
    format!("{doubt}{}", incident.cause.text())
}

/// What an incident did to the services.
pub struct IncidentEffect {
    pub(crate) tone: Tone,
    pub(crate) sign: char,
    /// Its texts, the longest first.
    pub(crate) forms: Vec<String>,
}

impl IncidentEffect {
    pub fn of(incident: &Incident) -> Self {
        let Some(summary) = incident.downtime_summary() else {
            let effect = if incident.has_unknown_downtime() { "downtime unknown" } else { "no downtime found" };
            let forms = [effect, ""].map(str::to_owned).to_vec();
            return Self { tone: Tone::Dim, sign: '▲', forms };
        };
        let mut forms = vec![summary];
        if let Some(worst) = incident.worst_downtime() {
            let short = worst.short();
            forms.push(short.clone());
            forms.extend(short.strip_prefix(worst.service.as_str()).map(|rest| rest.trim_start().to_owned()));
            forms.push(if worst.is_frozen() { "frozen" } else { "down" }.to_owned());
        }
        if incident.downtimes.iter().all(ServiceDowntime::is_frozen) {
            Self { tone: Tone::Warn, sign: '▲', forms }
        } else {
            Self { tone: Tone::Bad, sign: '✗', forms }
        }
    }

    pub fn text(self) -> String {
        self.forms.into_iter().next().unwrap_or_default()
    }
}

/// The row of an incident in a table.
pub fn cells(history: &History, incident: &Incident) -> Vec<(Tone, String)> {
    let effect = IncidentEffect::of(incident);
    vec![
        (Tone::Dim, history.format(incident.began, "%b %d %H:%M:%S")),
        (effect.tone, effect.text()),
        (Tone::Plain, cause_summary(incident)),
    ]
}

pub(crate) fn story_title(history: &History, incident: Option<&Incident>) -> String {
    incident
        .map_or_else(|| "Whole period".to_owned(), |incident| format!("Incident of {}", history.moment(incident.began)))
}
