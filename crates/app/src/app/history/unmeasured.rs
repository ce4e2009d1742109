//! The incidents that hatui did not measure itself. They count among the times, so that those agree with the history.

use core::time::Duration;

use super::HistoryState;
use crate::action::{Downtime, PhaseLength};
use crate::app::App;
use crate::history::{History, Incident, ServiceDowntime};
use crate::model::units::{count, millis};
use crate::pages::history::{IncidentEffect, cause_summary, phases_of};
use crate::session::DurationRecord;
use crate::wire::Stamp;

/// How far the clocks of this host and of the nodes may differ.
const CLOCK_MARGIN: Duration = Duration::from_secs(3);

#[derive(Debug)]
pub(in crate::app) struct IncidentTime {
    pub(in crate::app) time: DurationRecord,
    /// What it did to the services, as the history words it.
    pub(in crate::app) effect: String,
    pub(in crate::app) phases: Vec<PhaseLength>,
    is_measured: bool,
}

impl IncidentTime {
    pub(super) fn all(history: &History, cluster: &str) -> Vec<Self> {
        history.incidents.iter().map(|incident| Self::of(incident, cluster)).collect()
    }

    fn of(incident: &Incident, cluster: &str) -> Self {
        let worst = incident.worst_downtime().filter(|down| !down.is_frozen());
        let length = worst.and_then(ServiceDowntime::likeliest);
        let time = DurationRecord {
            cluster: cluster.to_owned(),
            at: incident.began.micros(),
            title: cause_summary(incident),
            kind: String::new(),
            took_ms: millis(length.unwrap_or_else(|| incident.ended().since(incident.began))),
            down: length.map(|length| Downtime::from_millis(millis(length))),
            service: worst.map(|down| down.service.to_string()),
            still_down: false,
            outcome: None,
            phases: incident.phase_times(),
        };
        let effect = IncidentEffect::of(incident).forms.into_iter().next().unwrap_or_default();
        Self {
            time,
            effect,
            phases: phases_of(incident),
            is_measured: incident.downtimes.iter().any(ServiceDowntime::is_measured),
        }
    }

    fn began_during(&self, measured: &DurationRecord) -> bool {
        let began = Stamp::from_micros(measured.at);
        let ended = began + Duration::from_millis(measured.took_ms);
        (began.before(CLOCK_MARGIN)..=ended + CLOCK_MARGIN).contains(&Stamp::from_micros(self.time.at))
    }
}

impl App {
    /// The incidents of the last reading of the history for which the stopwatch has no time.
    pub(in crate::app) fn unmeasured_incidents(&self) -> impl Iterator<Item = &IncidentTime> {
        let unmeasured = self.past.times.iter().filter(|incident| !incident.is_measured);
        unmeasured.filter(|incident| !self.session.measured_times().any(|measured| incident.began_during(measured)))
    }

    /// Which incidents the times include.
    pub(in crate::app) fn incident_coverage(&self) -> String {
        match &self.past.state {
            None | Some(HistoryState::Reading(_)) => "reading the incidents from the nodes".to_owned(),
            Some(HistoryState::Failed(why)) => format!("incidents unknown: {why}"),
            Some(HistoryState::Read(history)) => {
                format!("{} in the history (H) from {}", count(history.incidents.len(), "incident"), history.period())
            }
        }
    }
}
