//! The watchdog timeout: the option with which one wrong value ends Pacemaker on all nodes.
//!
//! The controller exits if the timeout is set while SBD does not run, or is shorter than SBD's own (`pcmk__valid_sbd_timeout`).
//! It does so again at each start, so no undo can run.

use super::request::Unprepared;
use crate::action::remark::{Remark, RemarkLevel};
use crate::model::cib::CibDocument;
use crate::model::{Text, is_nonzero};

const TIMEOUT: &str = "stonith-watchdog-timeout";

/// Refuses a new timeout without SBD. With SBD it gives a warning, because the CIB does not have SBD's timeout.
pub(super) fn check(old: &CibDocument, new: &CibDocument) -> Result<Option<Remark>, Unprepared> {
    let before = old.root().option(TIMEOUT);
    let Some(timeout) = new.root().option(TIMEOUT).filter(|value| is_nonzero(value) && Some(*value) != before) else {
        return Ok(None);
    };

    if old.root().option("have-watchdog") != Some("true") {
        return Err(Unprepared::because(
            format!("SBD does not run: with {TIMEOUT}, Pacemaker would exit on all nodes"),
            "enable sbd on each node and restart the cluster, then set the timeout",
        ));
    }

    let timeout = Text::new(timeout);
    let message = format!("Pacemaker exits on a node without SBD, or whose SBD_WATCHDOG_TIMEOUT is above {timeout}");
    Ok(Some(Remark::new(RemarkLevel::Warn, message).help("check both on each node; use twice SBD's timeout")))
}
