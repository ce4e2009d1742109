//! The downtimes of the records beside the entries of the monitor's ledger: which are the same, and which figure is better.

use core::time::Duration;

use super::History;
use super::downtime::{Interruption, LikelyTime, ServiceDowntime, TimeSpan};
use crate::model::tools::outage::downtime::{Downtime, DowntimeSource, PhaseLength, TimeRange};
use crate::model::{NodeName, Text};

/// How far the clocks of this host and of the nodes may differ after their correction. The least that gives a match counts.
const CLOCK_MARGINS: [Duration; 2] = [Duration::ZERO, Duration::from_secs(3)];

/// A measurement that is this much vaguer than the records was made while hatui had no data.
const BLIND: Duration = Duration::from_secs(30);

/// By how much a measurement can be too short because the status is not read all the time.
const POLLING_ERROR: Duration = Duration::from_secs(3);

/// An outage that the stopwatch has begun this long after a recorded stop is another one.
const LATEST_NOTICE: Duration = Duration::from_secs(15);

/// The downtime of one resource by the stopwatch.
#[derive(Debug)]
pub struct MeasuredDowntime {
    pub resource: Text,
    /// The outage in which it was measured, on the nodes' clock.
    pub outage: TimeSpan,
    pub downtime: Downtime,
    /// Whether it adds up all interruptions in its period, as an action does.
    pub is_sum: bool,
    /// As the monitor shows them; none if it does not.
    pub phases: Vec<PhaseLength>,
}

impl History {
    fn downtimes(&self) -> impl Iterator<Item = &ServiceDowntime> {
        self.incidents.iter().flat_map(|incident| &incident.downtimes)
    }

    /// The downtimes that belong to an entry of the list of outages, each with its position among all.
    fn downtimes_in(&self, entry: &MeasuredDowntime) -> Vec<(usize, &ServiceDowntime)> {
        for margin in CLOCK_MARGINS {
            let is_own = |down: &ServiceDowntime| {
                down.interruption == Interruption::Down
                    && down.began.latest <= entry.outage.to + margin
                    && entry.outage.from <= down.likely.to + margin
                    && self.courses.is_part(&entry.resource, &down.service)
            };
            let own: Vec<_> = self.downtimes().enumerate().filter(|(_, down)| is_own(down)).collect();
            if !own.is_empty() {
                return own;
            }
        }
        Vec::new()
    }

    /// The records' figure for an entry of the list of outages, if they tell it better. An action has the sum of its
    /// interruptions, and any other entry the longest one.
    pub fn better_downtime(&self, entry: &MeasuredDowntime) -> Option<Downtime> {
        let own = self.downtimes_in(entry);
        let mut lengths: Vec<Downtime> = own.iter().map(|(_, down)| down.of_records()).collect::<Option<_>>()?;
        // The period of an entry with a gap can reach into an earlier outage.
        let is_possible = |length: &Downtime| length.least() <= entry.downtime.most() + POLLING_ERROR;
        lengths.retain(|length| entry.downtime.source() == DowntimeSource::Watching || is_possible(length));
        let recorded = if entry.is_sum {
            lengths.into_iter().reduce(core::ops::Add::add)?
        } else {
            lengths.into_iter().max_by_key(|length| length.middle())?
        };
        let (known, is_complete) = (entry.downtime, self.unread.is_empty());
        let is_better = match known.source() {
            DowntimeSource::Watching if entry.is_sum => is_complete && !is_credible(known, recorded),
            DowntimeSource::Watching => is_complete && entry.measured_among(&own).is_none(),
            DowntimeSource::Gap if is_complete => entry.is_sum || recorded.most() + POLLING_ERROR >= known.least(),
            // Some records give a figure to a range, and never widen it.
            DowntimeSource::Gap if (known.least()..=known.most()).contains(&recorded.middle()) => {
                return Some(recorded.within(known.least(), known.most()));
            }
            DowntimeSource::Gap | DowntimeSource::Records => recorded.width() < known.width(),
        };
        is_better.then(|| recorded.within(known.least(), recorded.most()))
    }

    /// Whether all records were read, and they have a downtime in a period, and the length of each.
    pub fn tells_all_of(&self, period: TimeSpan) -> bool {
        let is_within =
            |down: &&ServiceDowntime| down.interruption == Interruption::Down && down.likely.overlaps(period);
        let mut within = self.downtimes().filter(is_within).peekable();
        self.unread.is_empty() && within.peek().is_some() && within.all(|down| down.length().is_some())
    }

    /// Keeps the downtimes of earlier readings where this one lacks records, and cannot tell them better.
    pub fn keep_downtimes<'a>(&mut self, earlier: impl Iterator<Item = &'a ServiceDowntime>) {
        if self.unread.is_empty() {
            return;
        }
        let is_same = |one: &ServiceDowntime, other: &ServiceDowntime| {
            one.service == other.service && one.interruption == other.interruption && one.likely.overlaps(other.likely)
        };
        let mut earlier: Vec<_> = earlier.filter(|old| old.length().is_some()).collect();
        earlier.dedup_by(|one, other| is_same(one, other) && one.likely == other.likely);
        for downtime in self.incidents.iter_mut().flat_map(|incident| &mut incident.downtimes) {
            let same: Vec<_> = earlier.iter().filter(|old| is_same(old, downtime)).collect();
            if let [old] = same[..]
                && downtime.length().zip(old.length()).is_none_or(|(new, known)| known.width() <= new.width())
            {
                downtime.clone_from(old);
            }
        }
        for old in earlier {
            if !self.downtimes().chain(&self.courses.carried).any(|known| is_same(old, known)) {
                self.courses.carried.push(old.clone());
            }
        }
        self.add_up();
    }

    /// Counts a downtime that hatui has measured, and that the records which were read lack.
    fn carry(&mut self, measurement: &MeasuredDowntime) {
        let Some(service) = self.courses.service_of(&measurement.resource) else { return };
        let likely =
            TimeSpan { from: measurement.outage.to.before(measurement.downtime.middle()), ..measurement.outage };
        if self.courses.carried.iter().any(|known| known.service == service.id && known.likely.overlaps(likely)) {
            return;
        }
        let began = LikelyTime::latest(TimeRange::at(likely.from));
        let mut downtime = ServiceDowntime::new(&service.id, service.kind, &NodeName::new(""), began);
        (downtime.likely, downtime.measured) = (likely, Some(measurement.downtime));
        self.courses.carried.push(downtime);
    }

    /// As in the header of the monitor, the longest downtime of its resources is that of a service.
    pub fn use_measurements(&mut self, measurements: &[MeasuredDowntime]) {
        for measurement in measurements {
            let own = self.downtimes_in(measurement);
            if own.is_empty() && !self.unread.is_empty() && measurement.downtime.as_shown().is_some() {
                self.carry(measurement);
                continue;
            }
            let is_watched = measurement.downtime.source() == DowntimeSource::Watching;
            let Some(position) = measurement.measured_among(&own).filter(|_| is_watched) else { continue };
            if let Some(downtime) = self.incidents.iter_mut().flat_map(|incident| &mut incident.downtimes).nth(position)
                && downtime.measured.is_none_or(|other| other.most() < measurement.downtime.most())
            {
                downtime.measured = Some(measurement.downtime);
                // The records can leave its end open for much longer.
                if downtime.likely.to > measurement.outage.to + POLLING_ERROR {
                    downtime.likely.to = measurement.outage.to.max(downtime.likely.from);
                }
                downtime.measured_phases.clone_from(&measurement.phases);
            }
        }
        self.add_up();
    }
}

/// A stopwatch that saw the outage late has measured less than the records prove.
fn is_credible(figure: Downtime, recorded: Downtime) -> bool {
    figure.width() <= recorded.width() + BLIND && figure.most() + POLLING_ERROR >= recorded.least()
}

impl MeasuredDowntime {
    /// The position of the downtime that it has measured. If it has several, its figure belongs to none of them.
    fn measured_among(&self, own: &[(usize, &ServiceDowntime)]) -> Option<usize> {
        let [(position, downtime)] = own else { return None };
        let (back, _) = downtime.back.as_ref()?;
        let is_in_time = self.outage.from <= downtime.began.latest + LATEST_NOTICE
            && back.earliest <= self.outage.to + POLLING_ERROR;
        (is_in_time && is_credible(self.downtime, downtime.length()?)).then_some(*position)
    }
}
