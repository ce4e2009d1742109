//! Details of an event: time, source, and the events around it.

use super::{Line, PageBuilder, PageContext, Tone};
use crate::text::clock::{self, date, span, zone};
use crate::text::labels::severity_tone;

/// The number of events shown before and after the selected one.
const AROUND: usize = 5;

/// Writes the details of an event.
pub(super) fn write(context: &PageContext<'_>, at: usize, page: &mut PageBuilder) {
    let log = context.cluster.log();
    let Some(event) = log.get(at) else {
        super::put_missing("the event", page);
        return;
    };
    let tone = severity_tone(event.severity);
    page.put(Line::of(tone, format!("{} {}", event.subject, event.description)));
    let moment =
        format!("{} {} {}", date(event.at, context.utc_offset_s), context.time(event.at), zone(context.utc_offset_s));
    let meaning = if event.from_history {
        "from the cluster's history, read at the start of hatui or after a gap in its data"
    } else {
        "this is when hatui saw the event, by this machine's clock"
    };
    page.field("time", Line::plain(moment).and(Tone::Dim, format!(", {} ago", span(context.now.since(event.at)))));
    page.field("source", Line::plain(context.node_name(&event.source).to_owned()));
    page.field("severity", Line::of(tone, event.severity.word()));
    page.note(meaning);
    page.heading("Events around it, newest first:");
    let from = at.saturating_sub(AROUND);
    for near in (from..=at.saturating_add(AROUND)).rev() {
        let Some(other) = log.get(near) else { continue };
        let text = format!("{} {}", other.subject, other.description);
        let tone = if near == at { Tone::Accent } else { severity_tone(other.severity) };
        let mark = if near == at { "  > " } else { "    " };
        let start =
            Line::of(Tone::Dim, format!("{mark}{} ", clock::moment(other.at, context.now, context.utc_offset_s)));
        page.hanging(start, Line::of(tone, text).and(Tone::Dim, format!(" ({})", context.node_name(&other.source))));
    }
}
