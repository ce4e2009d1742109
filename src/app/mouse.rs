//! The mouse: a click focuses and selects, the wheel scrolls.

use super::event::{Hit, Mouse};
use super::{App, KeyTarget};

impl App {
    /// Handles a mouse event.
    pub(super) fn mouse(&mut self, mouse: Mouse) {
        match mouse {
            _ if self.screen().is_too_small() => {}
            // The keys of the footer move when the selection changes.
            Mouse::Click(Hit::Footer(command)) => {
                if !self.context.is_too_soon(KeyTarget::Row) {
                    self.run(command);
                }
            }
            Mouse::Click(Hit::Pane(pane, row)) if self.is_history_on_top() => self.click_history(pane, row),
            Mouse::Wheel(Hit::Pane(pane, _), delta) if self.is_history_on_top() => {
                self.turn_wheel_on_history(pane, isize::from(delta));
            }
            Mouse::Click(Hit::Pane(pane, row)) => {
                self.context.screen.focus = pane;
                if let Some(at) = row {
                    self.select(pane, self.rows(pane).get(at));
                }
            }
            Mouse::Wheel(Hit::Pane(pane, _), delta) => self.move_selection(pane, isize::from(delta)),
            Mouse::Wheel(Hit::Overlay, delta) if self.is_config_on_top() => {
                self.scroll_config(isize::from(delta));
            }
            Mouse::Wheel(Hit::Overlay, delta) => {
                self.scroll_overlay(isize::from(delta));
            }
            Mouse::Click(Hit::Overlay | Hit::Nothing) | Mouse::Wheel(Hit::Footer(_) | Hit::Nothing, _) => {}
        }
    }
}
