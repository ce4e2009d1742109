//! The last log lines of a node or about a resource, newest last; warnings and errors are coloured.

use crate::app::App;
use crate::model::NodeName;
use crate::session::queries::LogReading;
use crate::text::clock::date;
use crate::text::labels::log_tone;
use crate::text::{Line, Page, PageBuilder, PageContext, Tone};

/// The page of log lines.
pub(super) fn page(app: &App, context: &PageContext<'_>, width: usize) -> Page {
    let Some(logs) = app.session.logs() else { return Page::placeholder("logs", "no logs yet", width) };
    let mut page = PageBuilder::new(width);
    let today = date(app.session.now(), context.utc_offset_s);
    let mut shown = 0;
    for (node, line) in &logs.lines {
        let tone = log_tone(line.level);
        let level = if tone == Tone::Plain { String::new() } else { format!("{}: ", line.level) };
        let message = format!("{}: {level}{}", line.program, line.text);
        if !context.matches(&format!("{node} {message}")) {
            continue;
        }
        shown += 1;
        let line_day = date(line.at, context.utc_offset_s);
        let day = if line_day == today { String::new() } else { format!("{line_day} ") };
        let start = Line::of(Tone::Dim, format!("{day}{} ", context.time(line.at)));
        page.hanging(start.and(Tone::Accent, format!("{node} ")), Line::of(tone, message));
    }
    // A line that comes and goes with each repetition would move all others.
    let waiting = logs.waiting().filter(|_| logs.reading == LogReading::Requested);
    let waiting: Vec<&str> = waiting.map(NodeName::as_str).collect();
    if shown == 0 && !logs.lines.is_empty() {
        page.put(Line::of(Tone::Dim, context.no_match()));
    } else if shown == 0 && waiting.is_empty() && logs.answered {
        page.put(Line::of(Tone::Dim, format!("no log lines about {}", logs.of.name)));
    }
    for (node, why) in &logs.missing {
        page.put(Line::of(Tone::Warn, format!("{node}: {why}")));
    }
    if !waiting.is_empty() {
        page.put(Line::of(Tone::Dim, format!("reading the logs of {}", waiting.join(", "))));
    }
    let state = if !app.follows_logs() {
        "not following"
    } else if app.session.context.defers_checks() {
        "waiting for the cluster"
    } else {
        "following"
    };
    let title = format!("logs: {}, at {}{}, {state}", logs.of.name, context.time(logs.since), context.filter_suffix());
    Page { title, lines: page.into_lines(), fixed: 0, keys: &[("/", "filter"), ("G", "follow"), ("r", "refresh")] }
}
