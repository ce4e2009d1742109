//! Hands the figures of the stopwatch to a history.

use core::time::Duration;

use super::DurationRecord;
use crate::action::OutageTimeline;
use crate::history::{MeasuredDowntime, TimeSpan};
use crate::model::Text;
use crate::session::Session;
use crate::wire::Stamp;

impl DurationRecord {
    /// `None`: no downtime was measured to its end.
    pub(crate) fn measurement(&self) -> Option<MeasuredDowntime> {
        let from = Stamp::from_micros(self.at);
        Some(MeasuredDowntime {
            resource: Text::new(self.service.as_deref()?),
            outage: TimeSpan { from, to: from + Duration::from_millis(self.took_ms) },
            downtime: self.down.filter(|_| !self.still_down)?,
        })
    }
}

fn measurements_of(outage: &OutageTimeline) -> impl Iterator<Item = MeasuredDowntime> {
    outage.down.iter().filter_map(|(resource, service)| {
        let to = service.back?.latest;
        Some(MeasuredDowntime {
            resource: Text::new(resource.as_str()),
            outage: TimeSpan { from: outage.began, to },
            downtime: service.span(to),
        })
    })
}

impl Session {
    /// The downtime of each resource in this session, and the longest one of each stored outage.
    pub(crate) fn measurements(&self) -> Vec<MeasuredDowntime> {
        let stopwatch = self.actions().stopwatch();
        let of_session = stopwatch.over().iter().chain(stopwatch.running()).flat_map(measurements_of);
        of_session.chain(self.measured_times().filter_map(DurationRecord::measurement)).collect()
    }
}
