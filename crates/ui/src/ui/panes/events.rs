//! The events, newest first.

use super::widest;
use crate::text::{Line, Tone, first_fitting};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::{width, wrap};

/// The width of the subjects: that of the names of the nodes. A longer subject shifts only its own text.
pub(super) struct EventColumns {
    subject: usize,
}

impl EventColumns {
    pub(super) fn of(scene: &Scene<'_>, room: usize) -> Self {
        Self { subject: widest(scene.state.nodes.iter().map(|row| row.name.as_str()), room / 3) }
    }
}

/// The number of lines in which an event is whole, in `room` columns.
pub(super) fn whole_height(at: usize, room: usize, scene: &Scene<'_>) -> usize {
    lines(at, &EventColumns::of(scene, room), room, usize::MAX, scene).len()
}

/// The lines of an event, at most `max_lines` of them.
pub(super) fn lines(at: usize, columns: &EventColumns, room: usize, max_lines: usize, scene: &Scene<'_>) -> Vec<Line> {
    let Some(event) = scene.cluster.log().get(at) else { return Vec::new() };
    let (tone, sign) = symbols::severity(event.severity);
    let text_tone = if tone == Tone::Dim { Tone::Plain } else { tone };
    let start = Line::of(Tone::Dim, format!("{} ", scene.event_time(event.at))).and(tone, sign).space(1);
    let own = width(&event.subject).min(room / 3);
    let room = room.saturating_sub(start.columns() + 1);
    // The alignment is given up before the text is shortened.
    let is_aligned = columns.subject + width(&event.description) <= room;
    let subject = if is_aligned { columns.subject.max(own) } else { own };
    let room = room.saturating_sub(subject);
    let start = start.cell(subject, Tone::Plain, &event.subject).space(1);
    let mut texts = if max_lines > 1 {
        wrap(&event.description, room, max_lines)
    } else {
        vec![scene.shortener().fit(&event.description, room)]
    };
    let further = texts.split_off(1);
    let text = texts.concat();
    let is_told = event.from_history && further.is_empty();
    let source = first_fitting(is_told.then_some(" (history)"), room.saturating_sub(width(&text)));
    let indent = start.columns();
    let first = start.and(text_tone, text).and(Tone::Dim, source.unwrap_or_default());
    [first]
        .into_iter()
        .chain(further.into_iter().map(|text| Line::default().space(indent).and(text_tone, text)))
        .collect()
}
