//! The pages of a session that both the screen and the shell show, as lines with tones. They change nothing and read no clock.

pub(crate) mod action;
mod action_edit;
pub(crate) mod changes;
pub(crate) mod config_listing;
pub(crate) mod config_rows;
pub(crate) mod drill;
pub(crate) mod failures;
pub(crate) mod history;
pub(crate) mod matrix;
pub(crate) mod patching;
pub(crate) mod phases;
pub(crate) mod trouble;
pub(crate) mod why;

use crate::session::Session;
use crate::text::PageContext;

/// The present state of a session, without a filter.
pub(crate) fn context(session: &Session) -> PageContext<'_> {
    PageContext { cluster: session.live(), now: session.now(), utc_offset_s: session.utc_offset_s(), filter: "" }
}
