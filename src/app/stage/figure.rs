//! The large figure of the stage, and its forecast.

use super::{Recovery, RecoveryState};
use crate::action::Downtime;
use crate::app::App;
use crate::model::units::millis;
use crate::sequence::drill::measured::TimeSpan;
use crate::wire::Stamp;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StageFigure {
    /// The pause of the client; without one, the downtime that the cluster reports.
    pub(crate) length: Downtime,
    pub(crate) is_of_client: bool,
    pub(crate) is_running: bool,
    /// That of the drill's fault.
    pub(crate) forecast: Option<TimeSpan>,
    /// Whether all writes were found afterwards; `None`: not checked.
    pub(crate) has_all_writes: Option<bool>,
}

impl App {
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

        let forecast = self.drill().and_then(|drill| {
            let running = drill.course.current.as_ref().map(|current| &current.fault.plan);
            let ended = drill.results.last().filter(|result| since <= result.ended).map(|result| &result.plan);
            running.or(ended)?.downtime.clone()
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
