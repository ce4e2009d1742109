//! The events, newest first.

use super::widest;
use crate::app::{Line, Subject, Tone};
use crate::model::LogEvent;
use crate::ui::layout::PaneArea;
use crate::ui::scene::Scene;
use crate::ui::symbols;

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
pub(super) fn line(at: usize, columns: &EventColumns, scene: &Scene<'_>) -> Line {
    let Some(event) = scene.cluster.log().get(at) else { return Line::default() };
    let (tone, sign) = symbols::severity(event.severity);
    let text_tone = if tone == Tone::Dim { Tone::Plain } else { tone };
    let source = if event.from_history { " (history)" } else { "" };
    Line::of(Tone::Dim, format!("{:>1$}", scene.event_time(event.at), columns.when))
        .space(1)
        .and(tone, sign)
        .space(1)
        .cell(columns.subject, Tone::Plain, &event.subject)
        .space(1)
        .and(text_tone, event.words.as_str())
        .and(Tone::Dim, source)
}
