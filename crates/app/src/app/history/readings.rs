//! When the monitor reads the nodes' records by itself.

use core::time::Duration;

use crate::app::App;
use crate::app::screen::Overlay;
use crate::model::Feed;
use crate::wire::{NodeKey, Stamp};

/// A reading costs the nodes some seconds of CPU time.
const REFRESH: Duration = Duration::from_hours(1);

/// A bad link can have a gap each minute.
const AFTER_GAP: Duration = Duration::from_mins(5);

/// The least time between two readings for a trouble.
const IN_TROUBLE: Duration = Duration::from_mins(1);

/// The shortest period that is read.
const REACH: Duration = Duration::from_hours(24);

impl App {
    /// Reads them for whatever shows a part of them, and again after a gap. Only the first look at the times disturbs a busy cluster.
    pub(in crate::app) fn poll_history(&mut self) {
        self.note_absent_nodes();
        if self.needs_open_incident() {
            return self.read_history();
        }
        let read_at = self.past.read_at;
        let stopwatch = self.session.actions().stopwatch();
        let is_after_gap = self.session.live().last_gap().map(|gap| gap.latest) > read_at;
        let is_outdated = match self.screen().overlays.last() {
            Some(Overlay::Times { .. }) if self.past.state.is_none() => return self.read_history(),
            Some(Overlay::Times { .. }) => is_after_gap,
            Some(_) => return,
            None if self.shows_outlook() => {
                let last_end = stopwatch.over().last().and_then(|outage| outage.ended);
                let pause = if is_after_gap { AFTER_GAP } else { REFRESH };
                read_at.is_none_or(|at| self.session.now().since(at) >= pause || last_end > Some(at))
                    || self.has_node_returned()
            }
            None => false,
        };
        if !is_outdated && self.newest_estimate() <= self.past.read_for && !self.awaits_missing_records() {
            return;
        }

        let is_busy = !self.session.situation().is_cluster_idle() || self.session.context.defers_checks();
        if stopwatch.running().is_none() && !is_busy {
            self.read_history();
        }
    }

    /// Whether a trouble has begun since the last reading, and the recovery has ended, stalled or failed.
    fn needs_open_incident(&self) -> bool {
        let (now, read_at) = (self.session.now(), self.past.read_at);
        let Some(began) = self.session.live().newest_trouble() else { return false };
        let is_known = self.session.live().past().is_some() && read_at >= Some(began);
        let is_shown = matches!(self.screen().overlays.last(), None | Some(Overlay::Why { .. }));
        let is_busy = self.session.context.defers_checks() || self.session.is_drilling() || self.session.is_patching();
        self.session.context.wanted.has_screen
            && !is_known
            && is_shown
            && !is_busy
            && read_at.is_none_or(|at| now.since(at) >= IN_TROUBLE)
    }

    /// Whether the last reading lacked records, and a node is back since.
    fn has_node_returned(&self) -> bool {
        self.past.last.as_ref().is_none_or(|history| !history.unread.is_empty())
            && self.past.absent_since_reading.iter().any(|key| self.is_reachable(key))
    }

    fn note_absent_nodes(&mut self) {
        let absent: Vec<_> =
            self.session.live().views().keys().filter(|key| !self.is_reachable(key)).cloned().collect();
        self.past.absent_since_reading.extend(absent);
    }

    fn is_reachable(&self, key: &NodeKey) -> bool {
        let view = self.session.live().views().get(key);
        view.is_some_and(|view| view.is_connected() && view.is_fresh(Feed::Pacemaker, self.session.now()))
    }

    /// The start of the last outage that hatui has not seen, and that the records have not told yet.
    pub(super) fn newest_estimate(&self) -> Option<Stamp> {
        let mut records = self.session.ledger().watched().map(|entry| &entry.record);
        let record = records.find(|record| record.is_unwatched() && !record.still_down)?;
        Some(Stamp::from_micros(record.at)).filter(|began| self.session.now().since(*began) < REACH)
    }

    /// Whether the last reading lacked the records for a recent outage, and is worth another try.
    fn awaits_missing_records(&self) -> bool {
        let lacks_records = self.past.history().is_none_or(|history| !history.unread.is_empty());
        lacks_records
            && self.past.read_at.is_some_and(|at| self.session.now().since(at) >= AFTER_GAP)
            && self.newest_estimate().is_some_and(|began| self.session.now().since(began) < REFRESH)
    }
}
