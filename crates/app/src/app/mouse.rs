//! The mouse: a click focuses and selects, the wheel scrolls.

use super::App;
use super::event::{Hit, Mouse};
use super::screen::{KeyTarget, Overlay};
use crate::session::QueryKind;
use crate::text::Key;

impl App {
    /// Handles a mouse event.
    pub(super) fn mouse(&mut self, mouse: Mouse) {
        self.screen.notice = None;
        match mouse {
            _ if self.screen().is_too_small() => {}
            // The keys of the footer move when the selection changes.
            Mouse::Click(Hit::Footer(command)) => {
                if !self.screen.is_too_soon(KeyTarget::Row, &mut self.session.context) {
                    self.run(command);
                }
            }
            Mouse::Click(Hit::Key(key)) => self.press(key),
            Mouse::Click(Hit::Tab(view)) => self.switch_view(view),
            Mouse::Click(Hit::Entry(index)) => self.click_entry(index),
            Mouse::Click(Hit::Form(spot)) if self.is_config_on_top() => self.click_form(spot),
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
            Mouse::Wheel(Hit::Overlay | Hit::Key(_) | Hit::Entry(_) | Hit::Form(_), delta)
                if self.is_config_on_top() =>
            {
                self.scroll_config(isize::from(delta));
            }
            Mouse::Wheel(Hit::Overlay | Hit::Key(_) | Hit::Entry(_), delta) => {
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
            Mouse::Click(Hit::Overlay | Hit::Form(_) | Hit::Nothing) | Mouse::Wheel(..) => {}
        }
    }

    /// Selects an entry and presses Enter. On a page, where one reads beside the selection, the first click only selects.
    fn click_entry(&mut self, index: usize) {
        let cases = self.session.queries.of(QueryKind::Matrix).map_or(0, |query| query.matrix.rows().len());
        match self.screen.overlays.last_mut() {
            Some(Overlay::Menu(_)) => return self.run_menu_entry(index),
            Some(Overlay::Config) => return self.click_config_row(index),
            Some(Overlay::Choose { offers, chosen, .. }) if index < offers.len() => *chosen = index,
            Some(Overlay::Palette { offered, chosen, .. }) if index < offered.len() => *chosen = Some(index),
            Some(Overlay::Matrix { chosen, .. }) if index < cases => {
                if core::mem::replace(chosen, index) != index {
                    return;
                }
            }
            Some(Overlay::Copies { name, keep, .. }) => {
                let cluster = &self.session.context.cluster;
                let Some(replica) = cluster.state().replicas.iter().find(|replica| replica.name == *name) else {
                    return;
                };
                let Some(choice) = cluster.choices(replica).into_iter().nth(index) else { return };
                *keep = Some(choice.keep);
            }
            Some(Overlay::Rolling { .. }) => {}
            _ => return,
        }
        self.press(Key::Enter);
    }
}
