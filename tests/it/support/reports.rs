//! What the commands print about the session of a screen, without colours.

use hatui_app::app::App;
use hatui_app::session::QueryKind;
use hatui_app::text::CommandLayout;
use hatui_ui::report::{plain, plan_lines, what_if_lines, why_lines};

pub(crate) fn plan_text(app: &App, width: usize, ascii: bool) -> String {
    plain(plan_lines(&app.session, width), ascii)
}

pub(crate) fn what_if_text(app: &App, kind: QueryKind, width: usize, ascii: bool) -> String {
    plain(what_if_lines(&app.session, kind, width, CommandLayout::Folded), ascii)
}

pub(crate) fn why_text(app: &App, width: usize, ascii: bool) -> String {
    plain(why_lines(&app.session, width, CommandLayout::Folded), ascii)
}
