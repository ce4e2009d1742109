//! What is at the mouse pointer, from the same layout as the drawing.

use ratatui::layout::{Position, Rect};

use super::{Appearance, Regions, Scene, footer, layout, overlays, tabs};
use crate::app::App;
use crate::app::event::Hit;
use crate::app::screen::Overlay;

/// What is at a column and row of the terminal, counted from 0.
pub fn hit(app: &App, appearance: &Appearance, column: u16, row: u16) -> Hit {
    let regions = layout(app.screen_state().size, app);
    if regions.too_small {
        return Hit::Nothing;
    }
    let at = Position { x: column, y: row };
    let scene = Scene::new(app, *appearance);
    if let Some(command) = footer::command_at(&regions, &scene, at) {
        return Hit::Footer(command);
    }
    if let Some(command) = tabs::command_at(regions.header, &scene, at).filter(|_| !overlays::is_for_audience(&scene)) {
        return Hit::Tab(command);
    }
    if let Some(hit) = app.history_hit(column.into(), row.into()) {
        return hit;
    }
    match app.screen_state().overlays.last() {
        Some(Overlay::Menu(menu)) => {
            let beside = if overlays::menu::area(regions.body).contains(at) { Hit::Overlay } else { Hit::Nothing };
            overlays::menu::entry_at(regions.body, menu, at).map_or(beside, Hit::MenuEntry)
        }
        Some(Overlay::Config | Overlay::FilterInput { .. }) if app.shows_config() => Hit::Overlay,
        None | Some(Overlay::FilterInput { .. }) => on_panes(app, &regions, &scene, at),
        Some(overlay) => {
            let area = overlays::area(overlay, &regions, &scene);
            if area.contains(at) { Hit::Overlay } else { Hit::Nothing }
        }
    }
}

fn on_panes(app: &App, regions: &Regions, scene: &Scene<'_>, at: Position) -> Hit {
    if let Some(pane) = footer::strip_at(regions, scene, at) {
        return Hit::Pane(pane, None);
    }
    let Some(pane) = regions.panes.iter().find(|pane| pane.area.contains(at)) else { return Hit::Nothing };
    let inside = pane.inner.contains(at);
    let row = pane.visible_rows(app).find(|(_, _, place): &(_, _, Rect)| inside && place.contains(at));
    Hit::Pane(pane.pane, row.map(|(at, ..)| at))
}
