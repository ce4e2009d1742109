//! Where a dialog stands, and how the screen behind it recedes.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use crate::app::event::Hit;
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::theme::ScreenPart;

/// The width grows in steps, so that the box stands still while a name is typed or a time counts up.
const WIDTH_STEP: usize = 8;

/// The columns of the frame and its margins.
const AROUND_TEXT: usize = 4;

/// The place of a box around text of this size. It stands low, so that the nodes and the resources stay in view.
pub(super) fn place(room: Rect, columns: usize, lines: usize) -> Rect {
    let width = u16::try_from(columns.next_multiple_of(WIDTH_STEP) + AROUND_TEXT).unwrap_or(u16::MAX).min(room.width);
    let height = u16::try_from(lines + 2).unwrap_or(u16::MAX).min(room.height);
    let below = (room.height - height) / 5;
    Rect { x: room.x + (room.width - width) / 2, y: room.bottom() - below - height, width, height }
}

/// The place of a box along the lower edge, where it hides neither nodes nor resources.
pub(super) fn dock(room: Rect, lines: usize) -> Rect {
    let height = u16::try_from(lines + 2).unwrap_or(u16::MAX).min(room.height);
    Rect { y: room.bottom() - height, height, ..room }
}

/// Whether an action runs, so that one watches the cluster behind its dialog.
pub(super) fn is_watched(scene: &Scene<'_>) -> bool {
    scene.app.session.actions().current().is_some_and(|current| current.stage.is_running())
}

/// Takes the focus from all that is drawn, and dims it. It takes no click any more. While an action runs, the cluster keeps its colours.
pub(super) fn recede(buffer: &mut Buffer, body: Rect, scene: &Scene<'_>) {
    let is_watched = is_watched(scene);
    scene.hits().add(body, Hit::Nothing);
    let backdrop = scene.part(ScreenPart::Backdrop);
    for position in body.positions() {
        let cell = &mut buffer[position];
        let unfocused = symbols::without_focus(cell.symbol());
        if let Some(sign) = unfocused {
            cell.set_symbol(sign);
        }
        if unfocused.is_some() || !is_watched {
            cell.set_style(backdrop);
        }
    }
}
