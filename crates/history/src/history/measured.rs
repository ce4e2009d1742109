//! Where hatui has measured a downtime itself, the history shows that figure.

use core::time::Duration;

use super::History;
use super::downtime::{Interruption, ServiceDowntime, TimeSpan};
use crate::model::Text;
use crate::model::outage::downtime::{Downtime, PhaseLength};

/// How far the clocks of this host and of the nodes may differ. The least that gives a match counts.
const CLOCK_MARGINS: [Duration; 2] = [Duration::ZERO, Duration::from_secs(3)];

/// A measurement that is this much vaguer than the records was made while hatui had no data.
const BLIND: Duration = Duration::from_secs(30);

/// By how much a measurement can be too short because the status is not read all the time.
const POLLING_ERROR: Duration = Duration::from_secs(3);

/// The downtime of one resource by the stopwatch.
#[derive(Debug)]
pub struct MeasuredDowntime {
    pub resource: Text,
    /// The outage in which it was measured.
    pub outage: TimeSpan,
    pub downtime: Downtime,
    /// As the monitor shows them; none if it does not.
    pub phases: Vec<PhaseLength>,
}

fn width(downtime: Downtime) -> Duration {
    downtime.most().saturating_sub(downtime.least())
}

/// A stopwatch that saw the outage late has measured less than the records prove.
fn is_credible(figure: Downtime, recorded: Downtime) -> bool {
    width(figure) <= width(recorded) + BLIND && figure.most() + POLLING_ERROR >= recorded.least()
}

impl History {
    /// Whether it has the length of a downtime in a period. Unless all records were read, it must be that of this resource.
    pub fn has_downtime_in(&self, resource: &Text, period: TimeSpan) -> bool {
        let all = self.incidents.iter().flat_map(|incident| &incident.downtimes);
        let mut own = all.filter(|down| self.unread.is_empty() || self.ledger.is_part(resource, &down.service));
        own.any(|down| {
            down.interruption == Interruption::Down && down.length().is_some() && down.likely.overlaps(period)
        })
    }

    /// As in the header of the monitor, the longest downtime of its resources is that of a service.
    pub fn use_measurements(&mut self, measurements: &[MeasuredDowntime]) {
        for measurement in measurements {
            let figure = measurement.downtime;
            let margin = CLOCK_MARGINS.into_iter().find(|margin| !self.downtimes_in(measurement, *margin).is_empty());
            // The stopwatch adds up several stops within one outage, and that sum belongs to none of them.
            if let [downtime] = &mut self.downtimes_in(measurement, margin.unwrap_or_default())[..]
                && downtime.length().is_some_and(|recorded| is_credible(figure, recorded))
                && downtime.measured.is_none_or(|other| other.most() < figure.most())
            {
                downtime.measured = Some(figure);
                downtime.measured_phases.clone_from(&measurement.phases);
            }
        }
        self.add_up();
    }

    fn downtimes_in(&mut self, measurement: &MeasuredDowntime, margin: Duration) -> Vec<&mut ServiceDowntime> {
        let outage = TimeSpan { from: measurement.outage.from.before(margin), to: measurement.outage.to + margin };
        let all = self.incidents.iter_mut().flat_map(|incident| &mut incident.downtimes);
        let within = all.filter(|down| down.interruption == Interruption::Down && down.likely.overlaps(outage));
        within.filter(|down| self.ledger.is_part(&measurement.resource, &down.service)).collect()
    }
}
