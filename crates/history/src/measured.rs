//! Where hatui has measured a downtime itself, the history shows that figure.

use core::time::Duration;

use super::History;
use super::downtime::{Interruption, ServiceDowntime, TimeSpan};
use crate::model::Text;
use crate::model::tools::outage::downtime::{Downtime, DowntimeSource, PhaseLength};

/// How far the clocks of this host and of the nodes may differ. The least that gives a match counts.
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
    /// The outage in which it was measured.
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
                    && self.ledger.is_part(&entry.resource, &down.service)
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

    /// Whether all records were read, and they have the length of a downtime in a period.
    pub fn tells_all_of(&self, period: TimeSpan) -> bool {
        self.unread.is_empty()
            && self.downtimes().any(|down| {
                down.interruption == Interruption::Down && down.length().is_some() && down.likely.overlaps(period)
            })
    }

    /// Keeps the figures of an earlier reading where this one lacks records, and cannot tell them better.
    pub fn keep_figures_of(&mut self, earlier: &Self) {
        if self.unread.is_empty() {
            return;
        }
        for downtime in self.incidents.iter_mut().flat_map(|incident| &mut incident.downtimes) {
            let is_same = |old: &&ServiceDowntime| {
                old.service == downtime.service
                    && old.interruption == downtime.interruption
                    && old.likely.overlaps(downtime.likely)
            };
            let same: Vec<&ServiceDowntime> = earlier.downtimes().filter(is_same).collect();
            if let [old] = same[..]
                && let Some(known) = old.length().filter(|_| !old.is_measured())
                && downtime.length().is_none_or(|new| known.width() <= new.width())
            {
                downtime.clone_from(old);
            }
        }
        self.add_up();
    }

    /// As in the header of the monitor, the longest downtime of its resources is that of a service.
    pub fn use_measurements(&mut self, measurements: &[MeasuredDowntime]) {
        for measurement in measurements.iter().filter(|own| own.downtime.source() == DowntimeSource::Watching) {
            let Some(position) = measurement.measured_among(&self.downtimes_in(measurement)) else { continue };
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
