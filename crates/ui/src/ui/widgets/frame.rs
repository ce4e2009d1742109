//! Frames around panes and boxes.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::symbols::border;
use ratatui::widgets::{Block, Borders, Widget};

use super::line::{columns, put_line};
use crate::text::Line;
use crate::ui::theme::Theme;

/// Draws a box around `area`, or only a line in its first row, with a title at the left and a note at the right.
pub(in crate::ui) fn frame(
    buffer: &mut Buffer,
    (area, boxed): (Rect, bool),
    (set, style): (border::Set<'_>, Style),
    (left, right): (&Line, &Line),
    theme: impl Into<Theme>,
) {
    let borders = if boxed { Borders::ALL } else { Borders::TOP };
    Block::new().borders(borders).border_set(set).border_style(style).render(area, buffer);
    put_on_frame(buffer, area, left, right, theme.into());
}

/// Writes two texts over the frame in the first row of `area`.
pub(in crate::ui) fn put_on_frame(buffer: &mut Buffer, area: Rect, left: &Line, right: &Line, theme: Theme) {
    let row = Rect { x: area.x + 1, width: area.width.saturating_sub(2), height: area.height.min(1), ..area };
    let left_width = columns(left).min(row.width);
    // The title must not inherit the dim style of the frame.
    buffer.set_style(Rect { width: left_width, ..row }, Style::reset());
    put_line(buffer, Rect { width: left_width, ..row }, left, theme);
    let right_width = columns(right).min(row.width.saturating_sub(left_width + 1));
    put_line(buffer, Rect { x: row.x + row.width - right_width, width: right_width, ..row }, right, theme);
}
