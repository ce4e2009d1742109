//! Boxes over the panes, and the content of the small ones: menu of actions, menu of faults, error.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::widgets::{Clear, Widget};

use crate::app::event::{Hit, LineHit};
use crate::app::screen::Overlay;
use crate::pages::drill::confirmation;
use crate::session::actions::Offer;
use crate::text::{Line, Tone};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::theme::ScreenPart;
use crate::ui::widgets::frame::frame;
use crate::ui::widgets::line::{width, wrap};

/// The largest width inside an error box.
const MAX_FAILURE_WIDTH: u16 = 72;

/// The area inside a box, with a margin of one column.
pub(super) fn inside(area: Rect) -> Rect {
    area.inner(Margin::new(2, 1))
}

/// Draws an empty box; returns the area inside.
pub(super) fn draw(buffer: &mut Buffer, area: Rect, titles: (&Line, &Line), scene: &Scene<'_>) -> Rect {
    Clear.render(area, buffer);
    scene.hits().add(area, Hit::Overlay);
    frame(buffer, (area, true), (symbols::FOCUS, scene.part(ScreenPart::Focus)), titles, scene);
    inside(area)
}

/// The place of a small box in `room`; `None`: the overlay is not a small box.
pub(super) fn small_area(overlay: &Overlay, room: Rect, scene: &Scene<'_>) -> Option<Rect> {
    let free = Rect { width: MAX_FAILURE_WIDTH.min(room.width.saturating_sub(4)), height: u16::MAX, ..room };
    let (_, lines) = small_content(overlay, free, scene)?;
    let least = match overlay {
        Overlay::Choose { .. } => 36,
        Overlay::Faults => 40,
        _ => usize::from(free.width),
    };
    Some(super::dialog::place(room, lines.iter().map(Line::columns).fold(least, usize::max), lines.len()))
}

/// The title and the lines of a small box with `room` inside; `None`: the overlay is not a small box.
pub(super) fn small_content(overlay: &Overlay, room: Rect, scene: &Scene<'_>) -> Option<(Line, Vec<Line>)> {
    let rows = usize::from(room.height);
    Some(match overlay {
        Overlay::Choose { title, offers, chosen } => {
            let lines = choices(offers, *chosen).into_iter().skip(first_choice(*chosen, rows));
            (Line::of(Tone::Key, format!(" {title} ")), lines.collect())
        }
        Overlay::Faults if scene.app.session.is_drill_on_stage() => {
            let question = scene
                .app
                .session
                .unconfirmed_drill()
                .map(|drill| confirmation(&scene.app.session, drill, usize::from(room.width)));
            (Line::of(Tone::Key, " Drill: break this cluster "), question.unwrap_or_else(|| faults(rows, scene)))
        }
        Overlay::Faults => (Line::of(Tone::Key, " Break or repair the simulated cluster "), faults(rows, scene)),
        Overlay::Failure { message } => {
            let mut lines: Vec<Line> =
                wrap(message, usize::from(room.width), 10).into_iter().map(Line::plain).collect();
            lines.push(Line::default());
            lines.push(Line::of(Tone::Dim, "hatui keeps running."));
            (Line::of(Tone::Bad, format!(" {} Error ", symbols::BAD)), lines)
        }
        _ => return None,
    })
}

/// Records what takes a click in the lines of a small box.
pub(super) fn add_hits(overlay: &Overlay, inner: Rect, lines: &[Line], scene: &Scene<'_>) {
    let Overlay::Choose { chosen, .. } = overlay else { return scene.hits().add_keys(inner, lines) };
    let first = first_choice(*chosen, inner.height.into());
    let hits: Vec<_> = (0..lines.len()).map(|line| LineHit::whole(line, Hit::Entry(first + line))).collect();
    scene.hits().add_in_lines(inner, &hits);
}

/// A long menu scrolls to the selected entry.
fn first_choice(chosen: usize, rows: usize) -> usize {
    (chosen + 1).saturating_sub(rows)
}

/// The menu of actions.
fn choices(offers: &[Offer], chosen: usize) -> Vec<Line> {
    let widest = offers.iter().map(|offer| width(&offer.label)).max().unwrap_or(0);
    let line = |(at, offer): (usize, &Offer)| {
        let (cursor, tone) = if at == chosen { (symbols::CURSOR, Tone::Title) } else { (" ", Tone::Plain) };
        let key = if at < 9 { (at + 1).to_string() } else { " ".to_owned() };
        let gap = " ".repeat(widest.saturating_sub(width(&offer.label)));
        let line = Line::of(Tone::Accent, cursor).and(Tone::Key, format!("{key} ")).and(tone, offer.label.as_str());
        line.and(Tone::Dim, format!("{gap}  {}", offer.doc))
    };
    offers.iter().enumerate().map(line).collect()
}

/// The menu of faults and repairs.
fn faults(rows: usize, scene: &Scene<'_>) -> Vec<Line> {
    let mut lines = Vec::new();
    let kinds = [(false, "break", Tone::Bad, symbols::BAD), (true, "repair", Tone::Good, symbols::GOOD)];
    for (repairs, heading, tone, sign) in kinds {
        let mut of_kind = scene.app.faults().iter().filter(|offer| offer.repairs == repairs).peekable();
        lines.extend(of_kind.peek().map(|_| Line::of(Tone::Title, heading)));
        lines.extend(of_kind.map(|offer| {
            let line = Line::of(Tone::Key, format!("  {}  ", offer.key)).and(tone, format!("{sign} "));
            line.and(Tone::Plain, offer.description.as_str())
        }));
    }
    if lines.is_empty() {
        lines.push(Line::of(Tone::Dim, "no faults available now"));
    }
    if lines.len() > rows {
        lines.truncate(rows.saturating_sub(1));
        lines.push(Line::of(Tone::Warn, "enlarge the terminal to see all entries"));
    }
    lines
}
