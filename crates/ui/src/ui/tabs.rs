//! The row of tabs with the facts at its right, and the row of the views of the current tab.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::facts;
use super::scene::Scene;
use super::theme::ScreenPart;
use super::widgets::line::{after, columns, put_line};
use crate::app::command::{Command, KeyPage};
use crate::app::event::Hit;
use crate::app::tabs::{TABS, TabLabel};
use crate::text::{Line, Tone};

/// Below this width, only the current tab has margins.
const MIN_WIDTH_WITH_MARGINS: u16 = 64;

struct PlacedTab {
    command: Command,
    line: Line,
    area: Rect,
    is_current: bool,
}

pub(super) fn draw(buffer: &mut Buffer, header: Rect, scene: &Scene<'_>) {
    let tabs = placed(header, scene);
    let first_row = row(header, 1);
    let end = tabs.iter().filter(|tab| tab.area.y == first_row.y).map(|tab| tab.area.right()).max().unwrap_or(0);
    let keys = KeyPage::Any.label(&[Command::PreviousTab, Command::NextTab], "tabs");
    let hint = Line::of(Tone::Key, keys.keys).and(Tone::Dim, format!(" {}", keys.label));
    let hint = if scene.app.can_navigate() { hint } else { Line::default() };
    let facts = facts::placed(scene, hint, first_row, first_row.right().saturating_sub(end + 2));
    for fact in &facts {
        put_line(buffer, fact.area, &fact.line, scene);
        scene.hits().add_keys(fact.area, [&fact.line]);
    }

    let left = facts.iter().map(|fact| fact.area.x).min().unwrap_or(first_row.right());
    let place = after(first_row, left.saturating_sub(first_row.x));
    for tab in tabs.into_iter().filter(|tab| !tab.area.intersects(place)) {
        put_line(buffer, tab.area, &tab.line, scene);
        if scene.app.can_navigate() {
            scene.hits().add(tab.area, Hit::Tab(tab.command));
        }
        if tab.is_current {
            buffer.set_style(tab.area, scene.part(ScreenPart::Selected));
        }
    }
}

fn row(header: Rect, index: u16) -> Rect {
    Rect { y: header.y + index, height: 1, ..header }
}

fn views(scene: &Scene<'_>) -> &'static [TabLabel] {
    TABS.iter().find(|tab| tab.has(scene.app.current_view())).map_or(&[], |tab| tab.views)
}

fn placed(header: Rect, scene: &Scene<'_>) -> Vec<PlacedTab> {
    let view = scene.app.current_view();
    let tab = TABS.iter().find(|tab| tab.has(view)).map_or(view, |tab| tab.label.command);

    let mut all = place_in_row(&TABS.map(|tab| tab.label), tab, row(header, 1), scene);
    all.extend(header.rows().skip(2).flat_map(|row| place_in_row(views(scene), view, row, scene)));
    all
}

/// The current one has brackets, so that it stands out without colours too.
fn place_in_row(labels: &[TabLabel], current: Command, row: Rect, scene: &Scene<'_>) -> Vec<PlacedTab> {
    let margin = if row.width >= MIN_WIDTH_WITH_MARGINS { " " } else { "" };
    let mut free = row;
    let mut tabs = Vec::new();

    for &TabLabel { command, title } in labels {
        let key = command.label(title).keys;
        let is_current = command == current;
        let line = if is_current {
            Line::of(Tone::Key, format!("[{key} {title}]"))
        } else if scene.app.can_navigate() && scene.app.obstacle(command).is_none() {
            Line::of(Tone::Key, format!(" {key}")).then(format!(" {title}{margin}"))
        } else {
            Line::of(Tone::Dim, format!(" {key} {title}{margin}"))
        };

        let area = Rect { width: columns(&line).min(free.width), ..free };
        free = after(free, area.width);
        tabs.push(PlacedTab { command, line, area, is_current });
    }
    tabs
}
