//! The large figure of the stage, and its forecast.

use super::Recovery;
use crate::app::App;
use crate::sequence::drill::measured::TimeSpan;
use crate::session::ledger::OutageFigure;
use crate::wire::Stamp;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StageFigure {
    pub outage: OutageFigure,
    /// That of the drill's fault.
    pub forecast: Option<TimeSpan>,
    /// Whether all writes were found afterwards; `None`: not checked.
    pub has_all_writes: Option<bool>,
}

impl App {
    /// `None`: nothing was interrupted. The client sees an outage before the cluster does.
    pub fn stage_figure(&self, recovery: Option<&Recovery<'_>>) -> Option<StageFigure> {
        let (client, now) = (self.session.client(), self.shown_at());
        let since = recovery.map_or(now, |recovery| recovery.began);
        let running = self.ledger().running_figure().filter(|figure| figure.is_of_client).cloned();
        let outage = running.or_else(|| recovery?.figure.clone())?;
        let forecast = self.session.drill().and_then(|drill| {
            let running = drill.course.current.as_ref().map(|current| &current.fault.plan);
            let ended = drill.results.last().filter(|result| since <= result.ended).map(|result| &result.plan);
            running.or(ended)?.downtime.clone()
        });
        let writing = client.and_then(|client| client.writing.as_ref()).filter(|_| !outage.is_running);
        let is_new = |at: &Stamp| (since..=now).contains(at);
        let has_all_writes = writing.and_then(|writing| {
            let has_lost = writing.loss.as_ref().is_some_and(|(at, _)| is_new(at));
            (has_lost || writing.verified.as_ref().is_some_and(is_new)).then_some(!has_lost)
        });
        Some(StageFigure { outage, forecast, has_all_writes })
    }
}
