//! Text pages over the overview: help, details, raw output, per-node view, logs.
//!
//! Pages are text with tones, without colours. They change nothing and read no clock.

use super::App;
use super::command::Command;
use super::navigate::delta;
use super::screen::Overlay;
use crate::pages::matrix::{self, MatrixPlace};
use crate::pages::{action, changes, why};
use crate::text::{CommandLayout, Page, PageContext};

mod clusters;
mod commands;
mod copies;
pub(crate) mod details;
mod drill;
mod events;
mod fencing;
mod help;
mod history;
mod logs;
pub(super) mod memo;
pub mod next_failovers;
mod per_node;
mod raw;
mod rolling;
pub mod service;
mod times;

pub use help::page_keys;

/// The page of an overlay, in lines of at most `width` columns; `None`: it is a menu, an input line or the stage.
pub fn page(app: &App, overlay: &Overlay, width: usize) -> Option<Page> {
    let layout = CommandLayout::Folded;
    let filter = &app.screen().page_filter;
    let context =
        PageContext { cluster: app.cluster(), now: app.shown_at(), utc_offset_s: app.session.utc_offset_s(), filter };
    match overlay {
        Overlay::Help { .. } => Some(help::page(app, &context, width)),
        Overlay::Details { subject, .. } => {
            let mut page = details::page(app, &context, subject, width);
            page.keys = details::keys(app, subject);
            if let super::Subject::Finding(key) = subject {
                page.lines.extend(action::clear_preview(&app.session, key, width));
            }
            Some(page)
        }
        Overlay::Raw { node, which, .. } => Some(raw::page(app, &context, node, *which, width)),
        Overlay::PerNode { only_different, .. } => Some(per_node::page(&context, *only_different, width)),
        Overlay::CommandLog { .. } => Some(commands::page(app, &context, width)),
        Overlay::Events { .. } => Some(app.page_memo.page(overlay, width, || events::page(&context, width))),
        Overlay::Action { .. } => Some(action::page(&app.session, width, layout, is_part_of_rolling(app))),
        Overlay::Changes { .. } => Some(changes::page(&app.session, width)),
        Overlay::Times { .. } => Some(times::page(app, &context, width)),
        Overlay::Matrix { chosen, .. } => {
            let (height, is_tab) = (app.screen().page_height(), app.current_view() == Command::Matrix);
            Some(matrix::page(&app.session, &context, MatrixPlace { chosen: Some(*chosen), height, is_tab }, width))
        }
        Overlay::Answer { row, .. } => Some(matrix::answer(&app.session, *row, width, layout)),
        Overlay::Reboots { .. } => Some(matrix::reboots(&app.session, &context, width, layout)),
        Overlay::Fencing { .. } => Some(fencing::page(app, &context, width)),
        Overlay::Why { .. } => {
            Some(app.page_memo.page(overlay, width, || why::page(&app.session, &context, width, layout)))
        }
        Overlay::Logs { .. } => Some(logs::page(app, &context, width)),
        Overlay::Copies { name, keep, .. } => Some(copies::page(app, &context, name, keep.as_ref(), width)),
        Overlay::History { .. } => Some(history::list_page(app, filter, width)),
        Overlay::Incident { .. } => history::incident_page(app, width),
        Overlay::Clusters { .. } => Some(clusters::page(app, &context, width)),
        Overlay::Rolling { .. } => Some(rolling::page(app, width)),
        Overlay::Drill { .. } => Some(drill::page(app, width)),
        Overlay::Config => app.config_page(width),
        Overlay::Choose { .. }
        | Overlay::Menu(_)
        | Overlay::Faults
        | Overlay::Stage
        | Overlay::Palette { .. }
        | Overlay::FilterInput { .. }
        | Overlay::Failure { .. } => None,
    }
}

/// The page of the action for copying: lines of at most `width` columns, but each command on one line.
pub fn action_to_copy(app: &App, width: usize) -> Page {
    action::page(&app.session, width, CommandLayout::Whole, is_part_of_rolling(app))
}

/// Whether a rolling maintenance waits behind this page.
pub(super) fn is_part_of_rolling(app: &App) -> bool {
    matches!(app.screen().overlays.as_slice(), [.., Overlay::Rolling { .. }, Overlay::Action { .. }])
        && app.rolling().is_some_and(|rolling| !rolling.is_over())
}

impl App {
    fn top_page(&self) -> Option<Page> {
        let top = self.screen().overlays.last()?;
        page(self, top, self.screen().text_width(top))
    }

    /// Scrolls the page on top, which has one line for each row, until a row is visible.
    pub(super) fn scroll_to_row(&mut self, row: usize) {
        self.scroll_within(row, self.scroll_range().height);
    }

    fn scroll_within(&mut self, row: usize, height: usize) {
        if let Some(scroll) = self.screen.overlays.last_mut().and_then(Overlay::scroll_mut) {
            *scroll = (*scroll).clamp((row + 1).saturating_sub(height), row);
        }
    }

    /// The row of that page that a command moves to; `None`: it moves nothing.
    pub(super) fn move_in_list(&mut self, command: Command, from: usize, rows: usize) -> Option<usize> {
        let height = self.scroll_range().height;
        let row = from.saturating_add_signed(delta(command, height)?).min(rows.saturating_sub(1));
        self.scroll_within(row, height);
        Some(row)
    }

    /// This builds the page on top, so a key asks once.
    pub(super) fn scroll_range(&self) -> ScrollRange {
        let room = self.screen().page_height();
        let (lines, fixed) = self.top_page().map_or((0, 0), |page| (page.lines.len(), page.fixed));
        ScrollRange { height: room.saturating_sub(fixed).max(1), last: lines.saturating_sub(room.max(fixed + 1)) }
    }
}

/// How a page scrolls.
#[derive(Clone, Copy)]
pub(super) struct ScrollRange {
    /// The number of lines for its rows.
    pub(super) height: usize,
    /// The largest scroll position: its last line is at the bottom.
    pub(super) last: usize,
}
