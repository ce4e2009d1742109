//! The one ledger of outages, on the clock of this host. Evidence is weighed when it is written, and the views only select.
//!
//! | who writes | what | where |
//! |---|---|---|
//! | the stopwatch | the cluster's downtime, also while it runs | `watching.rs` |
//! | the client | its pause, beside that downtime | `watching.rs` |
//! | the history | what hatui has not seen, or has seen worse | `records.rs` |
//!
//! Better evidence replaces poorer, and never the reverse. No change of the DC or the source takes an entry away.

mod entry;
mod records;
mod watching;

pub(crate) use entry::EntrySource;
pub use entry::{OutageEntry, OutageFigure};

use super::{DurationRecord, Session};
use crate::action::intent::Intent;
use crate::action::{Downtime, OutageTimeline};
use crate::model::ResourceId;
use crate::model::tools::outage::downtime::DowntimeSource;
use crate::situation::Situation;
use crate::wire::Stamp;

/// The most entries of the stopwatch. Those of the history are limited by its period.
const MOST_WATCHED: usize = 200;

/// The failovers and actions of one cluster: of this and earlier sessions, and of the history once that is read.
#[derive(Debug, Clone, Default)]
pub struct OutageLedger {
    /// Newest first.
    entries: Vec<OutageEntry>,
    /// Stored lines that are not known to be of this cluster, whose name can come with its first status.
    unclaimed: Vec<DurationRecord>,
    /// The figure that is running, also before the cluster has noticed anything.
    running: Option<OutageFigure>,
}

impl OutageLedger {
    /// A ledger with these lines of `times.jsonl`.
    pub fn of_stored(times: Vec<DurationRecord>) -> Self {
        let mut ledger = Self::default();
        for record in times {
            ledger.insert(OutageEntry::of_stored(record));
        }
        ledger
    }

    /// Newest first. An outage that the stopwatch has not concluded yet is left out.
    pub fn entries(&self) -> impl Iterator<Item = &OutageEntry> {
        self.entries.iter().filter(|entry| entry.source != EntrySource::Unconcluded)
    }

    /// Those in which a service was down.
    pub fn outages(&self) -> impl Iterator<Item = &OutageEntry> {
        self.entries().filter(|entry| entry.record.down.is_some())
    }

    /// The outages of a top-level resource.
    pub(crate) fn outages_of<'a>(&'a self, service: &'a ResourceId) -> impl Iterator<Item = &'a OutageEntry> {
        self.outages().filter(move |entry| entry.service.as_ref() == Some(service))
    }

    /// Those that the stopwatch has measured.
    pub(crate) fn watched(&self) -> impl Iterator<Item = &OutageEntry> {
        self.entries.iter().filter(|entry| entry.source == EntrySource::Stopwatch)
    }

    /// The figure that is running, also before the cluster has noticed anything.
    pub fn running_figure(&self) -> Option<&OutageFigure> {
        self.running.as_ref()
    }

    /// The figure of the last outage; `None`: there was none, or one is running.
    pub fn last_figure(&self) -> Option<&OutageFigure> {
        let last = self.entries.iter().find(|entry| entry.record.down.is_some() || entry.figure().is_some())?;
        let timeline = last.timeline.filter(|_| !last.is_of_history());
        let figure = timeline.map_or(last.figure(), |began| self.figure_at(began));
        figure.filter(|figure| !figure.is_running && self.running.is_none())
    }

    /// `None`: nothing was interrupted, or only a service whose client was answered throughout.
    pub fn figure_of(&self, outage: &OutageTimeline) -> Option<&OutageFigure> {
        self.figure_at(outage.began)
    }

    /// Of the newest entry of each service in a timeline: one that is still down, else the client's, else the longest.
    fn figure_at(&self, began: Stamp) -> Option<&OutageFigure> {
        let mut newest: Vec<&OutageEntry> = Vec::new();
        for entry in self.entries.iter().filter(|entry| entry.timeline == Some(began)) {
            if !newest.iter().any(|newer| newer.service == entry.service) {
                newest.push(entry);
            }
        }
        let figures = newest.into_iter().filter_map(OutageEntry::figure);
        figures.max_by_key(|figure| (figure.is_running, figure.is_of_client, figure.length.most()))
    }

    /// Takes the lines of `times.jsonl`, which are those of all clusters.
    pub(super) fn load(&mut self, times: Vec<DurationRecord>) {
        self.unclaimed = times;
    }

    /// Enters the stored lines of this cluster, and finds their services once there is a status.
    fn claim_stored(&mut self, cluster: &str, situation: Situation<'_>) {
        let own: Vec<_> = self.unclaimed.extract_if(.., |record| record.cluster == cluster).collect();
        for record in own {
            if !self.watched().any(|known| known.record.is_same(&record)) {
                self.insert(OutageEntry::of_stored(record));
            }
        }
        for entry in &mut self.entries {
            entry.find_service(situation);
        }
    }

    fn insert(&mut self, entry: OutageEntry) {
        let place = self.entries.partition_point(|newer| newer.record.at > entry.record.at);
        self.entries.insert(place, entry);
    }

    fn drop_oldest(&mut self) {
        let mut watched = 0;
        self.entries.retain(|entry| {
            let is_watched = entry.source == EntrySource::Stopwatch;
            watched += usize::from(is_watched);
            !is_watched || watched <= MOST_WATCHED
        });
    }
}

impl Session {
    /// The outages of the live cluster.
    pub fn ledger(&self) -> &OutageLedger {
        &self.actions.ledger
    }

    /// The last successful action of the same kind. Edits differ too much to have one.
    pub fn last_duration(&self, intent: &Intent) -> Option<&DurationRecord> {
        let kind = super::actions::audit::kind(intent);
        // After a gap, the duration is that of the gap.
        let is_seen = |time: &DurationRecord| {
            time.sourced_downtime().is_none_or(|down| down.source() == DowntimeSource::Watching)
        };
        let mut times = self.ledger().watched().map(|entry| &entry.record);
        times.find(|time| time.kind == kind && time.is_measure() && is_seen(time)).filter(|_| !intent.is_edit())
    }

    /// The last downtime of one of these parts of services during a move; `None`: unknown.
    pub fn last_downtime(&self, parts: &[ResourceId]) -> Option<Downtime> {
        let is_wanted = |time: &DurationRecord| {
            let is_of_part = parts.iter().any(|id| time.service.as_deref() == Some(id.as_str()));
            is_of_part && time.is_move() && time.is_measure() && time.has_figure()
        };
        self.ledger().watched().find(|entry| is_wanted(&entry.record))?.own_length()
    }
}
