//! The watchdog timeout: the option with which one wrong value ends Pacemaker on all nodes.
//!
//! The controller exits if the timeout is set while SBD does not run, or is shorter than SBD's own (`pcmk__valid_sbd_timeout`).
//! It does so again at each start, so no undo can run.

use crate::model::cib::CibDocument;
use crate::model::{Fix, Text, is_nonzero};
use crate::situation::remark::{Consequence, Remark, RemarkLevel};

const TIMEOUT: &str = "stonith-watchdog-timeout";

/// The remark on a new timeout. With SBD it is only a warning, because the CIB does not have SBD's timeout.
pub(super) fn check(old: &CibDocument, new: &CibDocument) -> Option<Remark> {
    let before = old.root().option(TIMEOUT);
    let timeout = new.root().option(TIMEOUT).filter(|value| is_nonzero(value) && Some(*value) != before)?;

    if old.root().option("have-watchdog") != Some("true") {
        let message = format!("SBD does not run: with {TIMEOUT}, Pacemaker would exit on all nodes");
        let fix = "enable sbd on each node and restart the cluster, then set the timeout";
        return Some(Remark::of_consequence(Consequence::ClusterExit, message).help(Fix::advice(fix)));
    }

    if timeout.starts_with('-') {
        let message = format!("with a negative {TIMEOUT}, each node waits twice its own SBD_WATCHDOG_TIMEOUT");
        return Some(
            Remark::new(RemarkLevel::Warn, message)
                .help(Fix::advice("check that SBD runs on each node, with one timeout")),
        );
    }

    let timeout = Text::new(timeout);
    let message = format!("Pacemaker exits on a node without SBD, or whose SBD_WATCHDOG_TIMEOUT is above {timeout}");
    Some(Remark::new(RemarkLevel::Warn, message).help(Fix::advice("check both on each node; use twice SBD's timeout")))
}
