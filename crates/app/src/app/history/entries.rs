//! The entries for the ledger of the incidents that hatui did not measure itself.

use core::time::Duration;

use super::HistoryState;
use crate::action::{OutagePhase, PhaseLength};
use crate::app::App;
use crate::history::{History, Incident, ServiceDowntime, TimeSpan};
use crate::model::ResourceId;
use crate::model::units::{count, millis};
use crate::pages::history::{IncidentEffect, cause_summary, phases_of};
use crate::session::ledger::{EntrySource, OutageEntry};
use crate::session::{DurationRecord, Session};
use crate::wire::Stamp;

/// So that one incident of a large cluster does not hide all others.
const MOST_ENTRIES: usize = 50;

/// An entry for each downtime that hatui has not measured, and for each incident without any.
pub(super) fn of_history(history: &History, session: &Session) -> Vec<OutageEntry> {
    let cluster = session.context.name();
    let has_clients = |down: &&ServiceDowntime| {
        session.situation().find(&ResourceId::new(&down.service)).is_none_or(|found| found.root.has_clients())
    };
    let of_services = history.incidents.iter().flat_map(|incident| &incident.downtimes).filter(has_clients);
    let of_services: Vec<_> = of_services.filter(|down| !down.is_frozen()).map(ServiceDowntime::span).collect();
    let mut all = Vec::new();
    for incident in &history.incidents {
        let mut downtimes: Vec<_> = incident.downtimes.iter().filter(|down| !down.is_frozen()).collect();
        if downtimes.iter().any(has_clients) {
            downtimes.retain(has_clients);
        }
        // A service that an earlier incident has taken down stands for its disk too.
        downtimes.retain(|down| has_clients(down) || !of_services.iter().any(|span| span.overlaps(down.span())));
        if let [] | [_] = downtimes[..] {
            if !downtimes.iter().any(|down| down.is_measured()) {
                all.push(Draft::of(incident, downtimes.first().copied(), &cluster).into_entry(history));
            }
            continue;
        }
        for (number, down) in (0..).zip(downtimes).filter(|(_, down)| !down.is_measured()).take(MOST_ENTRIES) {
            let mut draft = Draft::of(incident, Some(down), &cluster);
            draft.record.at = (down.span().from + Duration::from_micros(number)).micros();
            draft.effect = down.short();
            if !incident.worst_downtime().is_some_and(|worst| core::ptr::eq(worst, down)) {
                draft.phases.clear();
                draft.record.phases.retain(|(word, _)| word == OutagePhase::Lost.word());
            }
            all.push(draft.into_entry(history));
        }
    }
    all
}

/// An entry on the clock of the nodes.
struct Draft {
    record: DurationRecord,
    span: TimeSpan,
    effect: String,
    phases: Vec<PhaseLength>,
    downtimes: Vec<ServiceDowntime>,
}

impl Draft {
    fn of(incident: &Incident, down: Option<&ServiceDowntime>, cluster: &str) -> Self {
        let length = down.and_then(ServiceDowntime::likeliest);
        let record = DurationRecord {
            cluster: cluster.to_owned(),
            at: incident.began.micros(),
            title: cause_summary(incident),
            kind: String::new(),
            took_ms: millis(length.unwrap_or_else(|| incident.ended().since(incident.began))),
            down: down.and_then(ServiceDowntime::of_records),
            service: down.map(|down| down.service.to_string()),
            still_down: false,
            planned: incident.is_planned(),
            outcome: None,
            phases: incident.phase_times(),
        };
        let whole = TimeSpan { from: incident.began, to: incident.ended() };
        let is_own = |frozen: &&ServiceDowntime| down.is_none_or(|down| down.service == frozen.service);
        let frozen = incident.downtimes.iter().filter(|other| other.is_frozen()).filter(is_own);
        Self {
            record,
            span: down.filter(|_| length.is_some()).map_or(whole, ServiceDowntime::span),
            effect: IncidentEffect::of(incident).forms.into_iter().next().unwrap_or_default(),
            phases: phases_of(incident),
            downtimes: down.into_iter().chain(frozen).cloned().collect(),
        }
    }

    fn into_entry(self, history: &History) -> OutageEntry {
        let Self { mut record, span, effect, phases, downtimes } = self;
        record.at = history.on_own_clock(Stamp::from_micros(record.at)).micros();
        let span = TimeSpan { from: history.on_own_clock(span.from), to: history.on_own_clock(span.to) };
        OutageEntry::of_history(record, span, EntrySource::History { effect, phases }, downtimes)
    }
}

impl App {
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
