//! The periods in which no node reported: the workstation slept, the connections were lost, or all nodes were down.

use core::time::Duration;

use crate::model::reports::connection::Freshness;
use crate::model::reports::view::View;
use crate::model::tools::outage::downtime::TimeRange;
use crate::wire::Stamp;

/// What the nodes have sent during a sleep arrives within this time. Those states are old, whatever their arrival says.
const BACKLOG_TIME: Duration = Duration::from_secs(1);

/// After a longer sleep, the watchers have ended. This is the longest wait for the first status of the new ones.
const RESTART_TIME: Duration = Duration::from_secs(8);

#[derive(Debug, Clone, Default)]
pub(in crate::model) struct DataGaps {
    last_report: Option<Stamp>,
    /// From the last report before it to the first one after it.
    pub(in crate::model) last: Option<TimeRange>,
}

impl DataGaps {
    /// Returns the gap that this report ends.
    pub(in crate::model) fn note_report(&mut self, at: Stamp) -> Option<TimeRange> {
        let before = self.last_report.filter(|before| at.since(*before) > Freshness::SILENT);
        self.last_report = self.last_report.max(Some(at));
        self.last = Some(TimeRange::between(before?, at));
        self.last
    }

    pub(in crate::model) fn is_catching_up(&self, source: Option<&View>, now: Stamp) -> bool {
        let wait = if source.is_some_and(|view| view.awaits_status) { RESTART_TIME } else { BACKLOG_TIME };
        self.last.is_some_and(|gap| now.since(gap.latest) < wait)
    }
}
