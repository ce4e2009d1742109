//! The large figure of the stage, and its forecast.

use core::time::Duration;
use std::collections::BTreeMap;

use super::{Recovery, RecoveryState};
use crate::action::{Downtime, OutagePhase};
use crate::app::screen::Overlay;
use crate::app::{App, DurationRecord};
use crate::model::Item;
use crate::model::units::millis;
use crate::sequence::drill::downtime::{OutageCause, computed_downtime};
use crate::sequence::drill::{service_item, serving_node};
use crate::wire::Stamp;

type DowntimeForecast = BTreeMap<OutageCause, Duration>;

/// A forecast counts only if it was made before its outage.
#[derive(Debug, Default)]
pub(in crate::app) struct StageForecasts {
    latest: DowntimeForecast,
    /// The start of the last outage, and the forecast from before it.
    of_outage: Option<(Stamp, DowntimeForecast)>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StageFigure {
    /// The pause of the client; without one, the downtime that the cluster reports.
    pub(crate) length: Downtime,
    pub(crate) is_of_client: bool,
    pub(crate) is_running: bool,
    pub(crate) forecast: Option<Duration>,
    /// Whether all writes were found afterwards; `None`: not checked.
    pub(crate) has_all_writes: Option<bool>,
}

fn cause_of(record: &DurationRecord) -> Option<OutageCause> {
    let has = |phase: OutagePhase| record.phases.iter().any(|(word, _)| word == phase.word());
    match (has(OutagePhase::Command), has(OutagePhase::Fenced)) {
        (true, true) => Some(OutageCause::Fencing),
        (true, false) => record.title.starts_with("move ").then_some(OutageCause::Move),
        _ if has(OutagePhase::Failed) => Some(OutageCause::Failure),
        _ => has(OutagePhase::Lost).then_some(OutageCause::Loss),
    }
}

impl App {
    /// How long a service would be down: as long as the last time, or else what its timeouts and operations add up to.
    pub(in crate::app) fn expected_downtimes(&self, service: &Item) -> DowntimeForecast {
        let expected = |cause: OutageCause| {
            let measured =
                self.last_outage_of(service, |record| record.is_measure() && cause_of(record) == Some(cause));
            Some((
                cause,
                measured.map(Downtime::middle).or_else(|| computed_downtime(self.situation(), service, cause))?,
            ))
        };
        OutageCause::ALL.into_iter().filter_map(expected).collect()
    }

    pub(in crate::app) fn poll_forecasts(&mut self, is_tick: bool) {
        let Some(client) = self.client().filter(|_| self.context.screen.overlays.contains(&Overlay::Stage)) else {
            return;
        };
        let (situation, outage) = (self.situation(), self.actions().stopwatch().running());
        if let Some(began) = outage.filter(|outage| outage.is_down()).map(|outage| outage.began) {
            if self.forecasts.of_outage.as_ref().is_none_or(|(known, _)| *known != began) {
                self.forecasts.of_outage = Some((began, self.forecasts.latest.clone()));
            }
        } else if is_tick
            && serving_node(situation, &client.service).is_some()
            && let Some(service) = service_item(situation, &client.service)
        {
            self.forecasts.latest = self.expected_downtimes(service);
        }
    }

    /// `None`: nothing was interrupted. The client sees an outage before the cluster does.
    pub(crate) fn stage_figure(&self, recovery: Option<&Recovery<'_>>) -> Option<StageFigure> {
        let (client, now) = (self.client(), self.shown_at());
        let since = recovery.map_or(now, |recovery| recovery.began);
        let pause = client.and_then(|client| {
            client.requests.running_pause(now).or_else(|| client.requests.longest_pause(since, now))
        });
        let (length, is_running) = match (pause, recovery.map(|recovery| recovery.state)) {
            (Some(pause), _) => (Downtime::from_millis(millis(pause.length(now))), pause.until.is_none()),
            (None, Some(RecoveryState::Down(downtime))) => (downtime, true),
            (None, Some(RecoveryState::Recovered(downtime))) => (downtime, false),
            (None, Some(RecoveryState::Uninterrupted) | None) => return None,
        };

        let forecast = recovery.zip(self.forecasts.of_outage.as_ref()).and_then(|(recovery, (began, forecast))| {
            let is_of_service = client.is_some_and(|client| recovery.services.contains(&&client.service));
            let cause = cause_of(&DurationRecord::of("", "", recovery.outage))?;
            forecast.get(&cause).copied().filter(|_| *began == recovery.began && is_of_service)
        });
        let writing = client.and_then(|client| client.writing.as_ref()).filter(|_| !is_running);
        let is_new = |at: &Stamp| (since..=now).contains(at);
        let has_all_writes = writing.and_then(|writing| {
            let has_lost = writing.loss.as_ref().is_some_and(|(at, _)| is_new(at));
            (has_lost || writing.verified.as_ref().is_some_and(is_new)).then_some(!has_lost)
        });
        Some(StageFigure { length, is_of_client: pause.is_some(), is_running, forecast, has_all_writes })
    }
}
