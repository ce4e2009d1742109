//! The tools of a node that fail, and the data that this invalidates.

use std::collections::BTreeSet;

use super::{Stamped, ToolFailure, View};
use crate::model::reports::connection::{ConnectionError, ConnectionErrorKind, Feed};
use crate::model::values::bounds::TOOLS;
use crate::model::values::text::Text;
use crate::wire::Stamp;

impl View {
    pub(super) fn take_failure(&mut self, feed: Feed, tool: &Text, kind: &Text, error: &ConnectionError, at: Stamp) {
        let key = (feed, tool.clone());
        if self.failing.len() >= TOOLS && !self.failing.contains_key(&key) {
            let message = format!("more than {TOOLS} failing tools: the rest ignored");
            self.unreadable.insert(feed, Stamped { value: Text::from(message), since: at });
            return;
        }
        let new = || ToolFailure { value: error.clone(), since: at, missing_frames: BTreeSet::new() };
        let failing = self.failing.entry(key).or_insert_with(new);
        if failing.value != *error {
            (failing.value, failing.since) = (error.clone(), at);
        }
        if failing.missing_frames.len() < TOOLS {
            failing.missing_frames.insert(kind.clone());
        }
        self.forget(kind);
        self.propagate_denied();
    }

    /// Marks other Pacemaker tools as denied too. Without permission for `crm_mon` there is none for `cibadmin`, which then
    /// reports no connection (102), as if Pacemaker was stopped.
    fn propagate_denied(&mut self) {
        let refused = |failing: &ToolFailure| failing.value.kind == ConnectionErrorKind::Denied;
        let denied = self.failing.iter().find(|((feed, _), failure)| *feed == Feed::Pacemaker && refused(failure));
        let Some(hint) = denied.map(|(_, failure)| failure.value.hint.clone()) else { return };
        for ((feed, _), failure) in &mut self.failing {
            if *feed == Feed::Pacemaker && failure.value.kind == ConnectionErrorKind::NotRunning {
                failure.value.kind = ConnectionErrorKind::Denied;
                failure.value.hint.clone_from(&hint);
            }
        }
    }

    /// Marks tools as working again: `is_recovered` selects them by tool and kind of frame.
    pub(super) fn clear_failures(&mut self, feed: Feed, is_recovered: impl Fn(&str, &str) -> bool) {
        self.failing.retain(|(tool_feed, tool), failing| {
            failing.missing_frames.retain(|kind| *tool_feed != feed || !is_recovered(tool, kind));
            !failing.missing_frames.is_empty()
        });
    }

    /// Drops the data of a failing tool, so that it does not look current.
    fn forget(&mut self, kind: &str) {
        match kind {
            "quorum" => self.quorum = None,
            "links" => self.links = None,
            "reach" => self.reach = None,
            "latency" => self.latency = None,
            "poll" | "status" | "now" => self.drbd = None,
            _ => {}
        }
    }
}
