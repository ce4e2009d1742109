//! The event log of `hatui events`.

use serde::Serialize;

use super::lines::plain;
use crate::app::clock::{date, rfc3339, time, zone};
use crate::app::{App, Line, PageContext, Tone, source_note};
use crate::model::{LogEvent, Severity, Text};

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

/// An event in JSON (`docs/events-json.md`).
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

/// The events from number `from` on, oldest first, one per line, as JSON or text.
pub fn events(app: &App, from: usize, json: bool, ascii: bool) -> String {
    let cluster = app.live();
    let (log, offset) = (cluster.log(), app.utc_offset_s());
    let context = PageContext { cluster, now: app.now(), utc_offset_s: offset, filter: "" };
    let entry = |event: &LogEvent| {
        let LogEvent { at, subject, words: description, severity, from_history, .. } = event;
        if json {
            let node = context.node_name(&event.source);
            let entry = JsonEvent {
                version: VERSION,
                at: rfc3339(*at),
                severity: *severity,
                subject,
                event: description,
                node,
                from_history: *from_history,
            };
            return serde_json::to_string(&entry).unwrap_or_default();
        }
        let when = format!("{} {} {}", date(*at, offset), time(*at, offset), zone(offset));
        format!("{when}  {:8}  {subject} {description}{}", severity.word(), source_note(&context, event))
    };
    let numbers = log.numbers();
    let new = (from.max(numbers.start)..numbers.end).filter_map(|number| log.get(number));
    plain(new.map(|event| Line::of(Tone::Plain, entry(event))), ascii && !json)
}
