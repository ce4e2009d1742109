//! The events, newest first.

use super::widest;
use crate::app::{Line, Subject, Tone, first_fitting};
use crate::model::LogEvent;
use crate::ui::layout::PaneArea;
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::width;

/// The widths of the columns.
pub(super) struct EventColumns {
    when: usize,
    subject: usize,
}

impl EventColumns {
    pub(super) fn of(pane: &PaneArea, scene: &Scene<'_>, room: usize) -> Self {
        let log = scene.cluster.log();
        // From the visible rows only: an old long name must not narrow the other column.
        let (from, to) = pane.shown;
        let rows = pane.rows.iter().take(to).skip(from);
        let events = rows.filter_map(|row| match row.subject {
            Subject::Happening(at) => log.get(at),
            _ => None,
        });
        let visible: Vec<&LogEvent> = events.collect();
        Self {
            when: visible.iter().map(|event| scene.event_time(event.at).len()).max().unwrap_or(0),
            subject: widest(visible.iter().map(|event| event.subject.as_str()), room / 3),
        }
    }
}

/// The line of an event.
pub(super) fn line(at: usize, columns: &EventColumns, room: usize, scene: &Scene<'_>) -> Line {
    let Some(event) = scene.cluster.log().get(at) else { return Line::default() };
    let (tone, sign) = symbols::severity(event.severity);
    let text_tone = if tone == Tone::Dim { Tone::Plain } else { tone };
    let start =
        Line::of(Tone::Dim, format!("{:>1$} ", scene.event_time(event.at), columns.when)).and(tone, sign).space(1);
    let room = room.saturating_sub(start.columns() + 1);
    // The alignment is given up before the text is shortened.
    let is_aligned = columns.subject + width(&event.words) <= room;
    let subject = if is_aligned { columns.subject } else { width(&event.subject).min(columns.subject) };
    let room = room.saturating_sub(subject);
    let text = scene.shortener().fit(&event.words, room);
    let source = first_fitting(event.from_history.then_some(" (history)"), room.saturating_sub(width(&text)));
    start
        .cell(subject, Tone::Plain, &event.subject)
        .space(1)
        .and(text_tone, text)
        .and(Tone::Dim, source.unwrap_or_default())
}
