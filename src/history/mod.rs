//! What happened to a cluster, from what its nodes have recorded.
//!
//! Nodes ([`collect`]) and archives fill [`Records`]. [`timeline`] turns inputs, logs and the fence history into one
//! sequence of occurrences on one clock. [`incidents`] groups them by their causes, and [`uptime`] follows each service.

mod changes;
mod clocks;
pub(crate) mod collect;
mod documents;
mod gaps;
mod incidents;
mod inputs;
mod logs;
mod occurrence;
mod older_tools;
mod period;
mod recorded_time;
mod records;
mod story;
#[cfg(test)]
mod tests;
mod timeline;
mod uptime;

use jiff::tz::TimeZone;

pub(crate) use older_tools::FeatureSet;
pub(crate) use period::{Period, parse_time};
pub(crate) use recorded_time::TimeShift;
pub(crate) use records::{Records, SavedCib};
pub(crate) use story::{Incident, Redundancy, Sentence, ServiceDowntime};

use crate::model::Text;
use crate::wire::Stamp;

/// The incidents of a period, and the states that the cluster went through.
#[derive(Debug)]
pub(crate) struct History {
    pub(crate) cluster: Option<Text>,
    pub(crate) is_simulated: bool,
    pub(crate) since: Stamp,
    pub(crate) until: Stamp,
    /// Oldest first.
    pub(crate) incidents: Vec<Incident>,
    /// What the records lack.
    pub(crate) gaps: Vec<Text>,
    /// The part of that which could not be read.
    pub(crate) unread: Vec<Text>,
    /// Oldest first.
    pub(crate) states: Vec<SavedCib>,
    documents: documents::Documents,
    zone: TimeZone,
}

impl History {
    /// Times are shown in `zone`.
    pub(crate) fn of(mut records: Records, period: Period, zone: TimeZone) -> Self {
        records.put_in_order(period);
        let timeline = timeline::Timeline::of(&mut records, period, &zone);
        let times = || timeline.occurrences.iter().map(|occurrence| occurrence.at);
        let inputs = || records.cibs.iter().filter(|cib| cib.is_input).filter_map(|cib| cib.at);
        let first = inputs().min().or_else(|| times().min()).unwrap_or(Stamp::from_secs(0));
        let since = period.since.unwrap_or(first);
        let until = period.until.or_else(|| times().chain(inputs()).max()).unwrap_or(since);
        let mut incidents = incidents::find(&timeline);
        incidents.retain(|incident| incident.ended() >= since && incident.began <= until);
        let mut history = Self {
            cluster: timeline.cluster.clone(),
            is_simulated: false,
            since,
            until,
            incidents,
            gaps: Vec::new(),
            unread: gaps::unread(&records),
            states: Vec::new(),
            documents: core::mem::take(&mut records.documents),
            zone,
        };
        history.gaps = gaps::find(&records, &timeline, &history);
        history.states = records.cibs;
        history
    }

    /// The text of a state, for tools with this feature set.
    pub(crate) fn document(&self, state: &SavedCib, tools: Option<&FeatureSet>) -> String {
        older_tools::adapt(&self.documents.text(&state.document), tools)
    }

    /// The position of the first state that can show what happened at a time.
    pub(crate) fn state_at(&self, at: Stamp) -> Option<usize> {
        let next = self.states.iter().position(|state| state.at.is_some_and(|saved| saved.secs() >= at.secs()));
        next.or(self.states.len().checked_sub(1))
    }

    pub(crate) fn period(&self) -> String {
        format!("{} to {}", self.moment(self.since), self.time(self.until, self.since))
    }

    /// What an incident comes to, with a label for each line.
    pub(crate) fn results(&self, incident: &Incident) -> Vec<(&'static str, String)> {
        let mut lines = vec![("Cause", incident.cause.text.to_string())];
        lines.extend(incident.downtimes.iter().map(|down| ("Downtime", down.description())));
        if incident.downtimes.is_empty() {
            lines.push(("Downtime", "none in the records".to_owned()));
        }
        match incident.redundancy {
            Redundancy::Kept => {}
            Redundancy::NodesBack(at) => lines.push((
                "Redundancy",
                format!("nodes back at {}; no resync in the records", self.time(at, incident.began)),
            )),
            Redundancy::Back(at) => lines.push(("Redundancy", format!("back at {}", self.time(at, incident.began)))),
            Redundancy::Unknown => lines.push(("Redundancy", "its return is not in the records".to_owned())),
        }
        lines
    }

    /// `2026-10-25 02:30:00 CEST`.
    pub(crate) fn moment(&self, at: Stamp) -> String {
        self.format(at, "%Y-%m-%d %H:%M:%S %Z")
    }

    /// The time of day; with date and zone where one of them is not that of `reference`.
    pub(crate) fn time(&self, at: Stamp, reference: Stamp) -> String {
        let is_alike = self.format(at, "%F %z") == self.format(reference, "%F %z");
        if is_alike { self.format(at, "%H:%M:%S") } else { self.moment(at) }
    }

    pub(crate) fn utc_offset_s(&self, at: Stamp) -> i32 {
        self.zone.to_offset(period::timestamp(at)).seconds()
    }

    /// A time as `strftime` prints it.
    pub(crate) fn format(&self, at: Stamp, format: &str) -> String {
        period::timestamp(at).to_zoned(self.zone.clone()).strftime(format).to_string()
    }
}
