//! The box of the menu.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::boxes;
use crate::app::event::Hit;
use crate::app::menu::{Menu, MenuEntry};
use crate::text::{Line, Tone, padded};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::theme::ScreenPart;
use crate::ui::widgets::frame::put_on_frame;
use crate::ui::widgets::line::{put_line, width};

const MAX_WIDTH: u16 = 80;

/// The columns of a key, with the gap after it.
const KEY_WIDTH: usize = 7;

/// The columns of a usual label. Notes and reasons begin after them.
const LABEL_WIDTH: usize = 32;

/// A row of the box.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MenuRow<'m> {
    Heading(&'m str),
    Entry(usize),
}

/// At the right, so that the selection stays in view on a wide screen.
pub(super) fn area(body: Rect) -> Rect {
    let width = body.width.min(MAX_WIDTH);
    Rect { x: body.right() - width, width, ..body }
}

pub(super) fn draw(buffer: &mut Buffer, area: Rect, menu: &Menu, scene: &Scene<'_>) {
    let place = match menu.entries.len() {
        0 => Line::of(Tone::Warn, " no match "),
        all => Line::of(Tone::Dim, format!(" {} of {all} ", menu.chosen + 1)),
    };
    let title = menu.search_text().map_or_else(|| " menu ".to_owned(), |text| format!(" menu, search: {text}_ "));
    let inside = boxes::draw(buffer, area, (&Line::of(Tone::Key, title), &place), scene);
    let rows = rows_from_top(menu, inside);

    for (place, row) in inside.rows().zip(&rows) {
        let is_chosen = *row == MenuRow::Entry(menu.chosen);
        let line = match *row {
            MenuRow::Heading(heading) => Line::of(Tone::Title, heading),
            MenuRow::Entry(index) => entry_line(&menu.entries[index], is_chosen, inside.width.into(), scene),
        };
        put_line(buffer, place, &line, scene);
        if let MenuRow::Entry(index) = *row {
            scene.hits().add(place, Hit::Entry(index));
        }
        if is_chosen {
            buffer.set_style(place, scene.part(ScreenPart::Selected));
        }
    }

    let below = rows.iter().skip(inside.height.into());
    let below: Vec<&str> =
        below.filter_map(|row| if let MenuRow::Heading(text) = row { Some(*text) } else { None }).collect();
    // A reason can be cut in its row.
    let caption = match menu.entries.get(menu.chosen).and_then(|entry| entry.obstacle.as_ref()) {
        Some(obstacle) => Line::of(Tone::Warn, format!(" {obstacle} ")),
        None if below.is_empty() && menu.unlisted() == 0 => Line::default(),
        None if below.is_empty() => Line::of(Tone::Dim, format!(" a search finds {} more ", menu.unlisted())),
        None => Line::of(Tone::Dim, format!(" {} {} ", symbols::OPEN, below.join(", "))),
    };
    put_on_frame(buffer, Rect { y: inside.bottom(), ..area }, &caption, &Line::default(), scene.theme);
}

/// The rows from the first visible one on. The chosen entry stays in the upper half, so that what follows it is seen.
fn rows_from_top(menu: &Menu, inside: Rect) -> Vec<MenuRow<'_>> {
    let mut rows = Vec::new();
    for (index, entry) in menu.entries.iter().enumerate() {
        rows.extend(entry.heading.as_deref().map(MenuRow::Heading));
        rows.push(MenuRow::Entry(index));
    }

    let height = usize::from(inside.height);
    let chosen = rows.iter().position(|row| *row == MenuRow::Entry(menu.chosen)).unwrap_or(0);
    rows.split_off(chosen.saturating_sub(height / 2).min(rows.len().saturating_sub(height)))
}

fn entry_line(entry: &MenuEntry, is_chosen: bool, room: usize, scene: &Scene<'_>) -> Line {
    let key = entry.keys_label();
    let key = padded(&key, KEY_WIDTH.max(key.len() + 1));
    let cursor = Line::of(Tone::Key, if is_chosen { symbols::CURSOR } else { " " }).then(" ");
    let room = room.saturating_sub(cursor.columns() + key.len());

    let Some(obstacle) = &entry.obstacle else {
        let label = padded(&entry.label, width(&entry.label).max(LABEL_WIDTH));
        let note = if width(&label) + 2 + width(&entry.note) <= room { entry.note.as_str() } else { "" };
        return cursor.and(Tone::Key, key).then(label).and(Tone::Dim, format!("  {note}"));
    };

    let reason = format!("{} {obstacle}", symbols::INACTIVE);
    let label = scene.shortener().fit(&entry.label, room.saturating_sub(width(&reason) + 2).max(LABEL_WIDTH));
    let label = padded(&label, width(&label).max(LABEL_WIDTH) + 2);
    cursor.and(Tone::Dim, format!("{key}{label}{reason}"))
}
