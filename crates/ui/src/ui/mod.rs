//! The drawing of the app on a terminal. Drawing changes nothing and reads no clock.
//!
//! Whatever takes a click records its region as it is drawn (`hits.rs`), so the mouse needs no layout of its own.

mod action_rows;
mod coloured_text;
mod details_preview;
mod facts;
mod finish;
mod footer;
mod header;
pub mod hits;
mod layout;
mod outlook;
mod overlays;
mod pane_height;
mod panes;
mod scene;
mod stage;
mod symbols;
mod tabs;
mod theme;
mod widgets;
mod wizard;

use ratatui::Frame;
use ratatui::buffer::Buffer;
use ratatui::layout::Position;

pub use coloured_text::coloured_text;
pub use layout::{PaneArea, layout};
pub use symbols::Symbols;
pub use theme::Theme;
pub use wizard::draw_wizard;
pub use wizard::draw_wizard_with_hits;

use crate::app::App;
use scene::Scene;

/// The options for drawing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Appearance {
    /// The colours.
    pub theme: Theme,
    /// The signs.
    pub symbols: Symbols,
    /// How far local time is ahead of UTC, in seconds.
    pub clock: i32,
}

/// Draws the app into a frame.
pub fn draw(frame: &mut Frame<'_>, app: &App, appearance: &Appearance) {
    draw_with_hits(frame, app, *appearance);
}

/// Draws the app into a frame, and returns what takes a click there.
pub fn draw_with_hits(frame: &mut Frame<'_>, app: &App, appearance: Appearance) -> hits::HitMap {
    let scene = Scene::new(app, appearance);
    let cursor = paint(frame.buffer_mut(), &scene);
    finish::finish(frame, cursor, appearance);
    scene.into_hits()
}

/// Draws the screen; returns the place of the text cursor, if there is one.
fn paint(buffer: &mut Buffer, scene: &Scene<'_>) -> Option<Position> {
    let area = buffer.area;
    let regions = layout((area.width, area.height), scene.app);
    if regions.too_small {
        overlays::too_small::draw(buffer, area, scene);
        return None;
    }
    header::draw(buffer, regions.header, scene);
    if !overlays::hides_overview(scene) {
        for pane in &regions.panes {
            panes::draw(buffer, pane, scene);
        }
        if let Some(details) = regions.aside {
            details_preview::draw(buffer, details, scene);
        }
        outlook::draw(buffer, &regions, scene);
    }
    footer::draw(buffer, &regions, scene);
    overlays::draw(buffer, &regions, scene)
}
