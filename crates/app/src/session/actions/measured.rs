//! The lists of outages and the nodes' records improve each other. Better evidence replaces poorer, and never the reverse.

use core::time::Duration;

use super::DurationRecord;
use crate::action::{Downtime, PhaseLength};
use crate::history::{History, MeasuredDowntime, TimeSpan};
use crate::model::tools::outage::downtime::DowntimeSource;
use crate::model::{ResourceId, Text};
use crate::session::Session;
use crate::session::effect::Effect;
use crate::wire::Stamp;

/// How far the clocks of this host and of the nodes may differ.
const CLOCK_MARGIN: Duration = Duration::from_secs(3);

/// An entry that only the history knows. It is not stored.
#[derive(Debug)]
pub(crate) struct RecordedTime {
    pub(crate) time: DurationRecord,
    /// That of its downtime, or else of the incident.
    pub(crate) span: TimeSpan,
    /// What it did to the services, as the history words it.
    pub(crate) effect: String,
    pub(crate) phases: Vec<PhaseLength>,
}

impl DurationRecord {
    /// `None`: it has no downtime with an end.
    pub fn measurement(&self) -> Option<MeasuredDowntime> {
        Some(MeasuredDowntime {
            resource: Text::new(self.service.as_deref()?),
            outage: self.period(),
            downtime: self.sourced_downtime().filter(|_| !self.still_down)?,
            is_sum: self.is_of_action(),
            phases: Vec::new(),
        })
    }
}

impl Session {
    /// Gives each side the figures that the other one has better.
    pub(crate) fn exchange_downtimes(&mut self, history: &mut History) {
        let cluster = self.context.name();
        // A run counts its interruptions by the stopwatch.
        let may_forget = !self.is_patching() && !self.is_drilling();
        let (actions, effects) = (&mut self.actions, &mut self.context.effects);
        actions.times.retain_mut(|record| {
            let Some(own) = record.measurement().filter(|_| record.cluster == cluster) else { return true };
            let better = history.better_downtime(&own);
            if better.is_some() {
                record.down = better;
                effects.push(Effect::KeepTime(record.clone()));
            }
            // A gap can hide several outages, or none of this service. The history has each with its cause.
            let is_unseen = own.downtime.source() != DowntimeSource::Watching;
            let is_told = better.is_some() || (is_unseen && history.tells_all_of(own.outage));
            let is_replaced = is_told && may_forget && !record.is_of_action();
            if is_replaced {
                actions.stopwatch.forget(Stamp::from_micros(record.at));
            }
            !is_replaced
        });
        let running = self.actions.stopwatch.running().into_iter().flat_map(crate::action::OutageTimeline::entries);
        let unstored: Vec<_> = running
            .map(|mut entry| {
                entry.ended.get_or_insert(entry.last);
                DurationRecord::of(&cluster, "", &entry)
            })
            .collect();
        let all = self.measured_times().chain(&unstored);
        history.use_measurements(&all.filter_map(|record| self.measurement_in(record)).collect::<Vec<_>>());
    }

    fn measurement_in(&self, record: &DurationRecord) -> Option<MeasuredDowntime> {
        let stored = record.measurement()?;
        Some(match self.own_figure_of(record) {
            Some(figure) if figure.is_of_client || !record.is_unwatched() => {
                MeasuredDowntime { downtime: figure.length, phases: figure.phases, ..stored }
            }
            _ => stored,
        })
    }

    /// Takes the entries of a reading of the history. A length gives way only to one from all records, because a later reading can
    /// lack some: a node that loses its power also loses the end of its log.
    pub(crate) fn take_recorded_times(&mut self, mut new: Vec<RecordedTime>, is_complete: bool) {
        let is_same = |old: &RecordedTime, new: &RecordedTime| {
            old.time.service == new.time.service && old.span.overlaps(new.span)
        };
        let is_replaced = |old: &RecordedTime| new.iter().any(|new| new.time.down.is_some() && is_same(old, new));
        let known = &mut self.actions.recorded_times;
        known.retain(|old| old.time.down.is_some() && !(is_complete && is_replaced(old)));
        new.retain(|new| !known.iter().any(|old| is_same(old, new)));
        known.extend(new);
    }

    /// Those for which hatui has no entry of its own.
    pub(crate) fn recorded_times(&self) -> impl Iterator<Item = &RecordedTime> {
        self.actions
            .recorded_times
            .iter()
            .filter(|recorded| !self.measured_times().any(|own| self.has_entry_for(recorded, own)))
    }

    fn has_entry_for(&self, recorded: &RecordedTime, own: &DurationRecord) -> bool {
        let TimeSpan { from, to } = own.period();
        let Some(service) = recorded.time.service.as_deref().filter(|_| recorded.time.down.is_some()) else {
            return recorded.span.overlaps(TimeSpan { from: from.before(CLOCK_MARGIN), to: to + CLOCK_MARGIN });
        };
        let is_of_service = |part: &str| {
            let found = self.situation().find(&ResourceId::new(part));
            part == service
                || found.is_some_and(|found| {
                    found.root.id().as_str() == service || found.root.has_part(&ResourceId::new(service))
                })
        };
        recorded.span.overlaps(TimeSpan { from, to }) && own.service.as_deref().is_some_and(is_of_service)
    }

    /// The entries of all lists, in any order.
    pub(crate) fn unsorted_times(&self) -> impl Iterator<Item = &DurationRecord> {
        self.measured_times().chain(self.recorded_times().map(|recorded| &recorded.time))
    }

    /// What the nodes' records say about a downtime of a part that hatui has not seen.
    pub(in crate::session) fn recorded_downtime(&self, part: &str, during: Stamp) -> Option<Downtime> {
        let own = self.measured_times().map(|time| (time, time.period()));
        let mut all = own.chain(self.recorded_times().map(|recorded| (&recorded.time, recorded.span)));
        let (time, _) = all.find(|(time, span)| {
            time.service.as_deref().is_some_and(|own| self.service_name(own) == self.service_name(part))
                && span.overlaps(TimeSpan { from: during, to: during + CLOCK_MARGIN })
        })?;
        time.down.filter(|down| down.source() == DowntimeSource::Records)
    }
}
