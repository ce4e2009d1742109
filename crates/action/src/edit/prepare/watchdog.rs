//! The watchdog timeout: the option with which one wrong value ends Pacemaker on all nodes.
//!
//! The controller exits if the timeout is set while SBD does not run, or is shorter than SBD's own (`pcmk__valid_sbd_timeout`).
//! It does so again at each start, so no undo can run.

use crate::model::tools::cib::CibDocument;
use crate::model::{Fix, NodeName, Text, is_nonzero};
use crate::observe::read_milliseconds;
use crate::situation::Situation;
use crate::situation::remark::{Consequence, Remark};

const TIMEOUT: &str = "stonith-watchdog-timeout";

/// A new value of the option. It is judged with each plan, because the nodes can report their settings after the CIB.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct WatchdogChange {
    timeout: Text,
    /// The value with which Pacemaker runs now, in milliseconds.
    present_ms: Option<u64>,
    has_sbd: bool,
    members: Vec<NodeName>,
}

impl WatchdogChange {
    pub(super) fn between(old: &CibDocument, new: &CibDocument) -> Option<Self> {
        let before = old.root().option(TIMEOUT);
        let timeout = new.root().option(TIMEOUT).filter(|value| is_nonzero(value) && Some(*value) != before)?;
        let members = old.root().in_section("nodes", "node").filter(|node| node.get("type") != "remote");
        Some(Self {
            timeout: Text::new(timeout),
            present_ms: before.and_then(positive_ms),
            has_sbd: old.root().option("have-watchdog") == Some("true"),
            members: members.map(|node| NodeName::new(node.get("uname"))).collect(),
        })
    }

    /// `None`: each node is known to accept the value.
    pub(crate) fn remark(&self, Situation { cluster, now }: Situation<'_>) -> Option<Remark> {
        let exit = |message, fix: String| {
            Some(Remark::of_consequence(Consequence::ClusterExit, message).help(Fix::advice(fix)))
        };
        let enable = || "enable sbd on each node and restart the cluster, then set the timeout".to_owned();
        if !self.has_sbd {
            return exit(format!("SBD does not run: with {TIMEOUT}, Pacemaker would exit on all nodes"), enable());
        }
        if let Some(node) = cluster.readiness().inspection.hosts.without_sbd.first() {
            return exit(format!("SBD does not run on {node}: with {TIMEOUT}, Pacemaker would exit there"), enable());
        }

        // With a negative value, each node waits twice its own timeout.
        let (timeout, wanted_ms) = (&self.timeout, positive_ms(&self.timeout));
        let mut unread = None;
        for node in &self.members {
            match cluster.machine(node, now).and_then(|machine| machine.report.sbd.watchdog_s).map(u64::from) {
                Some(own_s) if wanted_ms.is_some_and(|ms| ms < own_s * 1000) => {
                    let message = format!(
                        "Pacemaker would exit on {node}: its SBD_WATCHDOG_TIMEOUT of {own_s} s is above {timeout}"
                    );
                    return exit(message, format!("use twice SBD's timeout: {TIMEOUT}={}s", 2 * own_s));
                }
                Some(_) => {}
                None => unread = unread.or(Some(node)),
            }
        }
        let is_no_shorter = self.present_ms.is_some_and(|present| wanted_ms.is_none_or(|wanted| wanted >= present));
        let node = unread.filter(|_| !is_no_shorter)?;
        let message = format!("Pacemaker may exit on {node}: its SBD settings were not read");
        exit(message, format!("check that SBD runs there, with an SBD_WATCHDOG_TIMEOUT of at most half of {TIMEOUT}"))
    }
}

fn positive_ms(value: &str) -> Option<u64> {
    read_milliseconds(value).filter(|ms| *ms > 0 && !value.starts_with('-'))
}
