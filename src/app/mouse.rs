//! The mouse: a click focuses and selects, the wheel scrolls.

use super::event::{Hit, Mouse};
use super::screen::Overlay;
use super::{App, KeyTarget};
use crate::text::Key;

impl App {
    /// Handles a mouse event.
    pub(super) fn mouse(&mut self, mouse: Mouse) {
        self.screen.notice = None;
        match mouse {
            _ if self.screen_state().is_too_small() => {}
            // The keys of the footer move when the selection changes.
            Mouse::Click(Hit::Footer(command)) => {
                if !self.screen.is_too_soon(KeyTarget::Row, &mut self.session.context) {
                    self.run(command);
                }
            }
            Mouse::Click(Hit::Key(key)) => self.press(key),
            Mouse::Click(Hit::Tab(view)) => self.switch_view(view),
            Mouse::Click(Hit::MenuEntry(index)) => self.run_menu_entry(index),
            Mouse::Wheel(_, delta) if let Some(Overlay::Menu(menu)) = self.screen.overlays.last_mut() => {
                menu.move_by(delta.into());
            }
            Mouse::Click(Hit::History(panel, row)) => self.click_history(panel, row),
            Mouse::Wheel(Hit::History(panel, _), delta) => self.turn_wheel_on_history(panel, isize::from(delta)),
            Mouse::Click(Hit::Pane(pane, row)) => {
                self.screen.focus = pane;
                if let Some(at) = row {
                    self.select(pane, self.rows(pane).get(at));
                }
            }
            Mouse::Wheel(Hit::Pane(pane, _), delta) => self.move_selection(pane, isize::from(delta)),
            Mouse::Wheel(Hit::Overlay, delta) if self.is_config_on_top() => {
                self.scroll_config(isize::from(delta));
            }
            Mouse::Wheel(Hit::Overlay, delta) => {
                self.scroll_overlay(isize::from(delta), self.scroll_range().last);
            }
            // A click beside a list closes it. A preview stays, because it has its own button for that.
            Mouse::Click(Hit::Nothing)
                if matches!(
                    self.screen.overlays.last(),
                    Some(Overlay::Menu(_) | Overlay::Choose { .. } | Overlay::Faults | Overlay::Palette { .. })
                ) =>
            {
                self.press(Key::Esc);
            }
            Mouse::Click(Hit::Overlay | Hit::Nothing) | Mouse::Wheel(..) => {}
        }
    }
}
