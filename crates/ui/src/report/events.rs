//! The event log of `hatui events`.

use serde::Serialize;

use super::lines::plain;
use crate::model::cluster::findings::Severity;
use crate::model::{LogEvent, Text};
use crate::pages::failures::source_note;
use crate::session::Session;
use crate::text::clock::{date, rfc3339, time, zone};
use crate::text::{Line, PageContext, Tone, labels};

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

/// An event in JSON (`docs/reference/json/events.md`).
#[derive(Serialize)]
struct JsonEvent<'a> {
    #[serde(rename = "hatui-events")]
    version: u32,
    at: String,
    severity: Severity,
    subject: &'a Text,
    event: &'a Text,
    node: &'a str,
    from_history: bool,
}

/// The events from number `from` on, oldest first, one JSON object per line.
pub fn events_json(session: &Session, from: usize) -> String {
    let context = context(session);
    plain(events_from(session, from).map(|event| Line::plain(json_line(&context, event))), false)
}

pub fn event_lines(session: &Session, from: usize) -> Vec<Line> {
    let context = context(session);
    events_from(session, from).map(|event| text_line(&context, event)).collect()
}

fn context(session: &Session) -> PageContext<'_> {
    PageContext { cluster: session.live(), now: session.now(), utc_offset_s: session.utc_offset_s(), filter: "" }
}

fn events_from(session: &Session, from: usize) -> impl Iterator<Item = &LogEvent> {
    let log = session.live().log();
    let numbers = log.numbers();
    (from.max(numbers.start)..numbers.end).filter_map(move |number| log.get(number))
}

fn json_line(context: &PageContext<'_>, event: &LogEvent) -> String {
    let entry = JsonEvent {
        version: VERSION,
        at: rfc3339(event.at),
        severity: event.severity,
        subject: &event.subject,
        event: &event.description,
        node: context.node_name(&event.source),
        from_history: event.from_history,
    };
    serde_json::to_string(&entry).unwrap_or_default()
}

fn text_line(context: &PageContext<'_>, event: &LogEvent) -> Line {
    let offset = context.utc_offset_s;
    Line::of(Tone::Dim, format!("{} {} {}  ", date(event.at, offset), time(event.at, offset), zone(offset)))
        .and(labels::severity_tone(event.severity), format!("{:8}", event.severity.word()))
        .then(format!("  {} {}", event.subject, event.description))
        .and(Tone::Dim, source_note(context, event))
}
