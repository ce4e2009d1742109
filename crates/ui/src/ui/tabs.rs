//! The row of tabs, and the row of the views of the current tab.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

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

/// Whether the current tab has views. They take the last row of the header.
pub(super) fn has_views(scene: &Scene<'_>) -> bool {
    !views(scene).is_empty()
}

pub(super) fn draw(buffer: &mut Buffer, header: Rect, scene: &Scene<'_>) {
    let keys = KeyPage::Any.label(&[Command::PreviousTab, Command::NextTab], "tabs");
    let hint = Line::of(Tone::Key, keys.keys).and(Tone::Dim, format!(" {} ", keys.label));
    if scene.app.can_navigate() && header.width >= MIN_WIDTH_WITH_MARGINS + columns(&hint) {
        let place = after(row(header, 1), header.width - columns(&hint));
        put_line(buffer, place, &hint, scene);
        scene.hits().add_keys(place, [&hint]);
    }

    for tab in placed(header, scene) {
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
    all.extend(place_in_row(views(scene), view, row(header, 2), scene));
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
