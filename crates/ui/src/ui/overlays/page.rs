//! Text pages: help, details, raw output, per-node view, logs.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::{KeyLabels, boxes, dialog};
use crate::app::command::{Command, KeyLabel, KeyPage};
use crate::app::event::{Hit, LineHit};
use crate::app::pages::page;
use crate::app::screen::Overlay;
use crate::text::{Line, Page, Tone};
use crate::ui::scene::Scene;
use crate::ui::widgets::line::{put_lines, width};

const MIN_DIALOG_WIDTH: usize = 56;

fn content(overlay: &Overlay, scene: &Scene<'_>) -> Page {
    page(scene.app, overlay, scene.app.screen().text_width(overlay)).unwrap_or_default()
}

/// The place of a page that is only as large as its text.
fn area_of(page: &Page, body: Rect, scene: &Scene<'_>) -> Rect {
    let widest = page.lines.iter().map(Line::columns).fold(MIN_DIALOG_WIDTH.max(width(&page.title) + 1), usize::max);
    if dialog::is_watched(scene) {
        dialog::dock(body, page.lines.len())
    } else {
        dialog::place(body, widest, page.lines.len())
    }
}

/// Draws a page; returns its keys.
pub(super) fn draw(buffer: &mut Buffer, area: Rect, overlay: &Overlay, scene: &Scene<'_>) -> KeyLabels {
    let page = page(scene.app, overlay, usize::from(boxes::inside(area).width)).unwrap_or_default();
    draw_page(buffer, area, overlay, &page, scene)
}

/// Draws a page as a dialog in `body`; returns its keys.
pub(super) fn draw_dialog(buffer: &mut Buffer, body: Rect, overlay: &Overlay, scene: &Scene<'_>) -> KeyLabels {
    let page = content(overlay, scene);
    draw_page(buffer, area_of(&page, body, scene), overlay, &page, scene)
}

/// The pieces of these lines that are buttons, by their number.
fn buttons(lines: &[&Line]) -> Vec<LineHit> {
    let mut buttons = Vec::new();
    for (line, pieces) in lines.iter().enumerate() {
        let mut start = 0;
        for (_, text) in &pieces.0 {
            let end = start + width(text);
            if text.contains("[ ") && text.trim_end().ends_with(" ]") {
                buttons.push(LineHit { line, columns: start..end, hit: Hit::Entry(buttons.len()) });
            }
            start = end;
        }
    }
    buttons
}

fn draw_page(buffer: &mut Buffer, area: Rect, overlay: &Overlay, page: &Page, scene: &Scene<'_>) -> KeyLabels {
    let inside = boxes::inside(area);
    let is_dialog = matches!(overlay, Overlay::Action { .. });
    let height = usize::from(inside.height);
    let fixed = page.fixed.min(page.lines.len()).min(height);
    let (head, rest) = page.lines.split_at(fixed);
    let room = height - fixed;
    // The last lines fill the page.
    let scrolled = overlay.clone().scroll_mut().map_or(0, |scroll| *scroll);
    let from = scrolled.min(rest.len().saturating_sub(room));
    let to = (from + room).min(rest.len());
    let place = if rest.len() > room {
        Line::of(Tone::Dim, format!(" lines {}-{} of {} ", from + 1, to, rest.len()))
    } else {
        Line::default()
    };
    let title = scene.shortener().fit(&page.title, usize::from(inside.width).saturating_sub(place.columns() + 1));
    let title = Line::of(Tone::Key, format!(" {title} "));
    boxes::draw(buffer, area, (&title, &place), scene);
    let mut shown: Vec<&Line> = head.iter().chain(rest.iter().take(to).skip(from)).collect();
    if is_dialog {
        // The confirmation stands below what it confirms.
        shown.rotate_left(fixed);
    }
    let lead = 1 + shown.iter().skip(1).take_while(|line| line.text().starts_with("   ")).count();
    put_lines(buffer, inside, shown.iter().copied(), scene);
    match overlay {
        // One line for each case.
        Overlay::Matrix { .. } => {
            let cases: Vec<_> = (from..to).map(|case| LineHit::whole(fixed + case - from, Hit::Entry(case))).collect();
            scene.hits().add_in_lines(inside, &cases);
        }
        // Their pointer is no key.
        Overlay::Changes { .. } | Overlay::Clusters { .. } => {}
        _ => {
            if matches!(overlay, Overlay::Copies { .. } | Overlay::Rolling { .. }) {
                scene.hits().add_in_lines(inside, &buttons(&shown));
            }
            scene.hits().add_keys(inside, shown.iter().copied());
        }
    }
    if is_dialog && from == 0 {
        // The first remark says what clients notice. Its further lines are indented.
        for row in inside.rows().take(lead) {
            buffer.set_style(row, scene.tone(Tone::Title));
        }
    }
    let scrolls = (rest.len() > room).then(|| KeyPage::Any.label(&[Command::Up, Command::Down], "scroll"));
    // While a name is typed, another key copies.
    let copies = page.keys.iter().any(|(_, word)| *word == "copy");
    let copy = (!copies).then(|| Command::Copy.label("copy"));
    let own = page.keys.iter().copied().map(KeyLabel::from);
    // A key that stands beside its button is said once.
    let is_said = |key: &KeyLabel| {
        head.iter().flat_map(|line| &line.0).any(|(tone, text)| *tone == Tone::Key && text.trim() == key.keys)
    };
    let is_about_a_row = matches!(overlay, Overlay::Details { .. });
    let main = if is_about_a_row { scene.app.main_keys() } else { Vec::new() };
    main.into_iter()
        .chain(scrolls)
        .chain(own)
        .chain(copy)
        .chain([Command::Back.label("back")])
        .filter(|key| !is_said(key))
        .collect()
}
