//! The one length of an outage: the client's pause where there is a client, and else the cluster's downtime.
//!
//! Header, stage, result, times and history only draw it. `times.jsonl` and the metrics keep the cluster's figure.

use core::time::Duration;
use std::collections::BTreeMap;

use super::client::is_service;
use super::{DurationRecord, Session};
use crate::action::{Downtime, OutageTimeline, PhaseLength, ServiceOutage, TimeRange, stored_phase_lengths};
use crate::model::ResourceId;
use crate::model::units::millis;
use crate::sequence::drill::client::ServiceClient;
use crate::sequence::drill::requests::ClientPause;
use crate::wire::Stamp;

/// After this time without an event, the client has nothing to add to an outage. Its requests are kept much longer.
const SETTLING_TIME: Duration = Duration::from_mins(5);

const MOST_SETTLED: usize = 500;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutageFigure {
    pub length: Downtime,
    pub service: String,
    pub is_of_client: bool,
    pub is_running: bool,
    /// They add up to the length; none while it runs.
    pub phases: Vec<PhaseLength>,
}

/// The figures for which there was a client, by the beginning of their outages. `None`: it was answered throughout.
pub(super) type SettledFigures = BTreeMap<Stamp, Option<OutageFigure>>;

/// While the display is paused, the stopwatch goes on: what happened after `now` does not count.
pub(crate) fn is_down(service: &ServiceOutage, now: Stamp) -> bool {
    service.back.is_none_or(|back| back.latest > now)
}

fn downtime(service: &ServiceOutage, now: Stamp) -> Downtime {
    service.before + service.last_span(service.back.filter(|_| !is_down(service, now)).unwrap_or(TimeRange::at(now)))
}

/// `end`: `None` while it runs.
fn phases(outage: &OutageTimeline, end: Option<Stamp>, length: Downtime) -> Vec<PhaseLength> {
    let total = end.and(length.as_shown());
    total.map_or_default(|total| stored_phase_lengths(&outage.stored_phases(end), total))
}

impl OutageFigure {
    /// Without phases.
    fn of_pauses(pauses: &[ClientPause], client: &ServiceClient, now: Stamp) -> Option<Self> {
        Some(Self {
            length: Downtime::from_millis(pauses.iter().map(|pause| millis(pause.length(now))).sum()),
            service: client.service.to_string(),
            is_of_client: true,
            is_running: pauses.last()?.until.is_none(),
            phases: Vec::new(),
        })
    }
}

impl Session {
    /// `None`: nothing was interrupted, or only a service whose client was answered throughout.
    pub(crate) fn figure_of(&self, outage: &OutageTimeline, now: Stamp) -> Option<OutageFigure> {
        let client = self.client_during(outage);
        if let Some(settled) = self.client.settled.get(&outage.began).filter(|_| client.is_none()) {
            return settled.clone();
        }
        let parts = outage.newest_parts(now);
        let stopped = parts.iter().filter(|(_, service)| service.from.latest <= now);
        let of_client = client.and_then(|client| {
            let seen = stopped.clone().filter(|(id, _)| self.is_seen_by(client, id));
            let end = seen.map(|(_, service)| service.back.map_or(now, |back| back.latest)).max();
            let mut pauses = client.requests.pauses_since(outage.began, now);
            pauses.retain(|pause| pause.from <= end.or(outage.ended).unwrap_or(now));
            let figure = OutageFigure::of_pauses(&pauses, client, now)?;
            Some(OutageFigure { phases: phases(outage, pauses.last()?.until, figure.length), ..figure })
        });
        let unasked = stopped.filter(|(id, _)| client.is_none_or(|client| !self.is_seen_by(client, id)));
        let worst = unasked.max_by_key(|(_, service)| (is_down(service, now), downtime(service, now).most()));
        let of_others = worst.map(|(id, worst)| {
            let (watched, is_running) = (downtime(worst, now), is_down(worst, now));
            let recorded = self.recorded_downtime(id.as_str(), worst.from.latest).filter(|_| !is_running);
            let length = recorded.unwrap_or(watched);
            let end = worst.back.map(|back| back.latest).filter(|_| !is_running);
            let service = self.service_name(id).to_owned();
            OutageFigure { length, service, is_of_client: false, is_running, phases: phases(outage, end, length) }
        });
        // The end of the client's pause must not hide a service that is still down.
        let is_hidden = of_others.as_ref().is_some_and(|others| others.is_running)
            && of_client.as_ref().is_some_and(|own| !own.is_running);
        of_client.filter(|_| !is_hidden).or(of_others)
    }

    /// The figure of a record, if it is that of the service which the record names. A client can be that of another one.
    pub(super) fn own_figure_of(&self, record: &DurationRecord) -> Option<OutageFigure> {
        let service = self.service_name(record.service.as_deref()?);
        self.figure_of_record(record).filter(|figure| figure.service == service)
    }

    /// The downtime of the service that a record names.
    pub(crate) fn downtime_in(&self, record: &DurationRecord) -> Option<Downtime> {
        record.service.as_ref()?;
        self.own_figure_of(record).map(|figure| figure.length).or(record.down)
    }

    /// The figure of a record, which can be of an earlier session.
    pub fn figure_of_record(&self, record: &DurationRecord) -> Option<OutageFigure> {
        let began = Stamp::from_micros(record.at);
        if let Some(settled) = self.client.settled.get(&began).filter(|_| !record.still_down) {
            return settled.clone();
        }
        let length = record.sourced_downtime()?;
        let total = length.as_shown().filter(|_| !record.still_down);
        Some(OutageFigure {
            length,
            service: record.service.as_deref().map_or("service", |part| self.service_name(part)).to_owned(),
            is_of_client: false,
            is_running: record.still_down,
            phases: total.map_or_default(|total| stored_phase_lengths(&record.phases, total)),
        })
    }

    /// The figure that is running, also before the cluster has noticed anything.
    pub fn running_figure(&self, now: Stamp) -> Option<OutageFigure> {
        let known = self.actions().stopwatch().latest().and_then(|outage| self.figure_of(outage, now));
        let known = known.filter(|figure| figure.is_running);
        let unnoticed = || {
            let client = self.client()?;
            OutageFigure::of_pauses(&[client.requests.running_pause(now)?], client, now)
        };
        known.clone().filter(|figure| figure.is_of_client).or_else(unnoticed).or(known)
    }

    /// Whether the client's requests show if this resource serves: it is a part of its service, or has no clients of its own.
    pub(crate) fn is_seen_by(&self, client: &ServiceClient, part: &ResourceId) -> bool {
        self.situation().find(part).is_some_and(|found| *found.root.id() == client.service || !is_service(found.root))
    }

    /// The client, if it had an answer before an outage, and that is not settled.
    fn client_during(&self, outage: &OutageTimeline) -> Option<&ServiceClient> {
        let is_recent = outage.is_down() || self.now().since(outage.last) < SETTLING_TIME;
        self.client().filter(|client| is_recent && client.requests.had_answer(outage.began))
    }

    /// Keeps the figure of the last outage, because the requests are forgotten, and the client can end.
    pub(super) fn settle_figure(&mut self) {
        let last = self.actions().stopwatch().latest().filter(|outage| self.client_during(outage).is_some());
        let Some(outage) = last else { return };
        let mut entries = outage.entries();
        if let Some(client) = self.client().filter(|_| entries.len() > 1) {
            entries.retain(|entry| entry.down.keys().any(|part| self.is_seen_by(client, part)));
        }
        for entry in entries {
            let figure = self.figure_of(&entry, self.now());
            let settled = &mut self.client.settled;
            if entry.is_down() || figure.as_ref().is_some_and(|figure| figure.is_running) {
                settled.remove(&entry.began);
            } else if settled.insert(entry.began, figure).is_none() && settled.len() > MOST_SETTLED {
                settled.pop_first();
            }
        }
    }
}
