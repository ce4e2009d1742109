//! Overlays: pages that hide the overview, and dialogs over it.

mod boxes;
mod config;
mod dialog;
mod filter;
pub(super) mod history;
mod menu;
mod page;
mod palette;
pub(super) mod too_small;

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use super::action_rows;
use super::layout::Regions;
use super::scene::Scene;
use crate::app::command::{Command, KeyLabel, KeyPage};
use crate::app::event::Hit;
use crate::app::screen::Overlay;
use crate::text::{Line, Tone};
use crate::ui::widgets::line::{put_line, put_lines};

/// The index of the last text page: it covers everything below it.
fn top_page(scene: &Scene<'_>) -> Option<usize> {
    let is_stage = |overlay: &Overlay| matches!(overlay, Overlay::Action { .. }) && scene.app.is_action_on_stage();
    scene.app.screen().overlays.iter().rposition(|overlay| overlay.is_page() || is_stage(overlay))
}

/// Whether the page on top is the stage.
pub(super) fn shows_stage(scene: &Scene<'_>) -> bool {
    let top = top_page(scene).and_then(|index| scene.app.screen().overlays.get(index));
    matches!(top, Some(Overlay::Stage | Overlay::Action { .. }))
}

/// Whether the stage is shown without the operator's header and words.
pub(super) fn is_for_audience(scene: &Scene<'_>) -> bool {
    shows_stage(scene) && !scene.app.has_stage_details()
}

/// Whether the overview is hidden.
pub(super) fn hides_overview(scene: &Scene<'_>) -> bool {
    top_page(scene).is_some()
}

/// Draws the overlays and their keys; returns the place of the text cursor, if there is one.
pub(super) fn draw(buffer: &mut Buffer, regions: &Regions, scene: &Scene<'_>) -> Option<Position> {
    let mut cursor = None;
    let mut keys = None;
    let page = top_page(scene);
    // The rows of an action lie above the overview or the page, and below each box.
    if page.is_none() {
        action_rows::draw(buffer, regions, scene);
    }
    for (index, overlay) in scene.app.screen().overlays.iter().enumerate().skip(page.unwrap_or(0)) {
        if matches!(overlay, Overlay::Action { .. }) && !scene.app.is_action_on_stage() {
            dialog::recede(buffer, regions.body, scene);
            (keys, cursor) = (Some(page::draw_dialog(buffer, regions.body, overlay, scene)), None);
            continue;
        }
        let place = area(overlay, regions, scene);
        keys = keys_of(overlay, scene);
        match overlay {
            // The panes take clicks while their filter is typed, but a key of a page would be a letter.
            Overlay::FilterInput { .. } if !hides_overview(scene) => {}
            Overlay::Palette { .. } => scene.hits().add(regions.body, Hit::Nothing),
            _ => scene.hits().add(regions.body, Hit::Overlay),
        }
        cursor = match overlay {
            Overlay::FilterInput { line } => filter::draw(buffer, place, line, scene),
            Overlay::Palette { line, chosen, .. } => palette::draw(buffer, place, line, *chosen, scene),
            Overlay::Config => {
                let Some(view) = scene.app.config_view() else { continue };
                let cursor = config::draw(buffer, place, &view, scene);
                keys = Some(view.keys);
                cursor
            }
            Overlay::Menu(open) => {
                dialog::recede(buffer, regions.body, scene);
                menu::draw(buffer, place, open, scene);
                None
            }
            Overlay::Stage | Overlay::Action { .. } => {
                let gained = if is_for_audience(scene) { regions.header.height.saturating_sub(1) } else { 0 };
                let place = Rect { y: place.y - gained, height: place.height + gained, ..place };
                scene.hits().add(place, Hit::Overlay);
                keys = Some(super::stage::draw(buffer, place, scene));
                None
            }
            Overlay::History { .. } | Overlay::Incident { .. } => {
                keys = history::draw(buffer, place, scene).or_else(|| Some(page::draw(buffer, place, overlay, scene)));
                None
            }
            other => {
                if let Some((title, lines)) = boxes::small_content(other, boxes::inside(place), scene) {
                    dialog::recede(buffer, regions.body, scene);
                    let inner = boxes::draw(buffer, place, (&title, &Line::default()), scene);
                    put_lines(buffer, inner, &lines, scene);
                    boxes::add_hits(other, inner, &lines, scene);
                } else {
                    keys = Some(page::draw(buffer, place, other, scene));
                }
                None
            }
        };
        if page == Some(index) {
            action_rows::draw(buffer, regions, scene);
        }
    }
    if let Some(mut keys) = keys.filter(|_| scene.app.screen().notice.is_none()) {
        if scene.app.can_navigate() {
            keys.insert(0, Command::Menu.label("menu"));
        }
        let line = fitting_keys(keys, usize::from(regions.footer.width));
        put_line(buffer, regions.footer, &line, scene);
        scene.hits().add_keys(regions.footer, [&line]);
    }
    cursor
}

/// The keys that all pages have make room first, then the last keys of this page. The way back always stays.
fn fitting_keys(mut keys: KeyLabels, room: usize) -> Line {
    loop {
        let mut line = Line::default();
        for (at, KeyLabel { keys, label }) in keys.iter().enumerate() {
            line = line.space(if at == 0 { 1 } else { 2 }).and(Tone::Key, keys).then(format!(" {label}"));
        }
        let common = keys.iter().position(|key| ["scroll", "copy"].contains(&key.label));
        match common.or(keys.len().checked_sub(2)) {
            Some(at) if line.columns() > room => keys.remove(at),
            _ => return line,
        };
    }
}

/// The place of an overlay. The header stays visible: it shows DEMO, PAUSED and READ-ONLY.
fn area(overlay: &Overlay, regions: &Regions, scene: &Scene<'_>) -> Rect {
    match overlay {
        Overlay::FilterInput { .. } => regions.footer,
        Overlay::Palette { .. } => palette::area(regions, scene),
        Overlay::Menu(_) => menu::area(regions.body),
        other => boxes::small_area(other, regions.body, scene).unwrap_or(regions.body),
    }
}

/// Keys, with their labels.
pub(super) type KeyLabels = Vec<KeyLabel>;

/// The keys of an overlay; `None`: it uses the footer itself, or returns its keys when drawn.
fn keys_of(overlay: &Overlay, scene: &Scene<'_>) -> Option<KeyLabels> {
    use Command::{Back, Complete, Down, Open, Up};

    match overlay {
        Overlay::Palette { .. } => {
            let complete = KeyPage::Palette.label(&[Complete], "complete");
            Some(vec![Open.label("run"), complete, KeyPage::Palette.label(&[Up, Down], "choose"), Back.label("back")])
        }
        Overlay::Choose { .. } => Some(vec![
            ("1-9 Enter", "preview").into(),
            KeyPage::Choice.label(&[Up, Down], "choose"),
            Back.label("back"),
        ]),
        Overlay::Menu(menu) if menu.search_text().is_some() => {
            Some(vec![KeyPage::Palette.label(&[Up, Down], "choose"), Open.label("open"), Back.label("whole menu")])
        }
        Overlay::Menu(_) => Some(vec![
            KeyPage::Any.label(&[Up, Down], "choose"),
            Open.label("open"),
            Command::Filter.label("search"),
            Command::NextPane.label("next section"),
            Back.label("back"),
        ]),
        Overlay::Faults if scene.app.session.unconfirmed_drill().is_some() => Some(Vec::new()),
        Overlay::Faults if scene.app.session.is_drill_on_stage() => {
            Some(vec![("letter", "forecast").into(), Back.label("back")])
        }
        Overlay::Faults => Some(vec![("letter", "run").into(), Back.label("back")]),
        Overlay::Failure { .. } => Some(vec![KeyPage::Failure.label(&[Back], "close")]),
        _ => None,
    }
}
