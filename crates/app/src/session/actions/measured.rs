//! Hands the figures of the stopwatch to a history.

use core::time::Duration;

use super::DurationRecord;
use crate::action::OutageTimeline;
use crate::history::{History, MeasuredDowntime, TimeSpan};
use crate::model::Text;
use crate::session::Session;
use crate::wire::Stamp;

impl DurationRecord {
    /// `None`: no downtime was measured to its end.
    #[doc(hidden)]
    pub fn measurement(&self) -> Option<MeasuredDowntime> {
        let from = Stamp::from_micros(self.at);
        Some(MeasuredDowntime {
            resource: Text::new(self.service.as_deref()?),
            outage: TimeSpan { from, to: from + Duration::from_millis(self.took_ms) },
            downtime: self.down.filter(|_| !self.still_down && !self.is_unwatched())?,
            phases: Vec::new(),
        })
    }
}

impl Session {
    /// Drops the estimates for outages in a gap, where the history has a downtime of that period.
    pub(crate) fn forget_estimates(&mut self, history: &History) {
        // A run counts its interruptions by the stopwatch.
        if self.is_patching() || self.is_drilling() {
            return;
        }
        let (cluster, actions) = (self.context.name(), &mut self.actions);
        actions.times.retain(|record| {
            let began = Stamp::from_micros(record.at);
            let from = began.before(record.down.unwrap_or_default().most());
            let period = TimeSpan { from, to: began + Duration::from_millis(record.took_ms) };
            let is_estimate = record.is_unwatched() && record.cluster == cluster && !record.still_down;
            let resource = record.service.as_deref().filter(|_| is_estimate);
            let is_replaced = resource.is_some_and(|resource| history.has_downtime_in(&Text::new(resource), period));
            if is_replaced {
                actions.stopwatch.forget(began);
            }
            !is_replaced
        });
    }

    fn measurements_of(&self, outage: &OutageTimeline) -> impl Iterator<Item = MeasuredDowntime> {
        let figure = self.figure_of(outage, self.now()).filter(|figure| !figure.is_running);
        outage.down.iter().filter_map(move |(resource, service)| {
            let to = service.back?.latest;
            let own = figure.as_ref().filter(|figure| figure.service == self.service_name(resource));
            Some(MeasuredDowntime {
                resource: Text::new(resource.as_str()),
                outage: TimeSpan { from: outage.began, to },
                downtime: own.map_or(service.span(to), |figure| figure.length),
                phases: own.map(|figure| figure.phases.clone()).unwrap_or_default(),
            })
        })
    }

    fn measurement_in(&self, record: &DurationRecord) -> Option<MeasuredDowntime> {
        let stored = record.measurement()?;
        Some(match self.own_figure_of(record) {
            Some(figure) => MeasuredDowntime { downtime: figure.length, phases: figure.phases, ..stored },
            None => stored,
        })
    }

    /// The downtime of each resource in this session, and the longest one of each stored outage.
    pub(crate) fn measurements(&self) -> Vec<MeasuredDowntime> {
        let stopwatch = self.actions().stopwatch();
        let of_session =
            stopwatch.over().iter().chain(stopwatch.running()).flat_map(|outage| self.measurements_of(outage));
        of_session.chain(self.measured_times().filter_map(|record| self.measurement_in(record))).collect()
    }
}
