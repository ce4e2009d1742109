//! Runs the slow effects of the monitor. They end with its session.

use core::time::Duration;
use std::path::PathBuf;
use std::sync::Arc;

use jiff::tz::TimeZone;
use tokio::sync::{Mutex, mpsc};
use tokio::task::JoinSet;

use super::fleet::Fleet;
use super::history::{KnownRecords, files, read_history, save};
use super::node_task::MonitoredNode;
use super::state::StateDir;
use super::{Clock, NodePool, edit_input};
use crate::app::event::Event;
use crate::app::{App, HistoryState};
use crate::history::{History, Period};
use crate::report::history::report;
use crate::session::ClusterEvent;
use crate::session::effect::{Effect, ReportFormat, ReportRequest};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Debug)]
pub(crate) struct Background {
    fleet: Option<Fleet>,
    fleet_reading: JoinSet<()>,
    history_reading: JoinSet<()>,
    known_records: Arc<Mutex<KnownRecords>>,
    sender: mpsc::UnboundedSender<Event>,
    pub(super) results: mpsc::UnboundedReceiver<Event>,
}

impl Background {
    pub(crate) fn new(fleet: Option<Fleet>) -> Self {
        let (sender, results) = mpsc::unbounded_channel();
        let known_records = Arc::default();
        Self { fleet, fleet_reading: JoinSet::new(), history_reading: JoinSet::new(), known_records, sender, results }
    }

    pub(super) fn cluster_names(&self) -> &[String] {
        self.fleet.as_ref().map_or(&[], Fleet::names)
    }

    /// Starts a slow effect, and cancels an earlier reading of its kind. Returns any other effect.
    pub(super) fn start(&mut self, effect: Effect, pool: &NodePool, state: &StateDir, clock: Clock) -> Option<Effect> {
        let sender = self.sender.clone();
        let send = move |result| drop(sender.send(result));
        match effect {
            Effect::ReadClusters => {
                let fleet = self.fleet.clone()?;
                self.fleet_reading = JoinSet::new();
                self.fleet_reading.spawn(async move { fleet.read(|one| send(Event::ClusterRead(one))).await });
            }
            Effect::ReadHistory(period) => {
                let (nodes, known) = (pool.nodes(), Arc::clone(&self.known_records));
                self.history_reading = JoinSet::new();
                self.history_reading.spawn(async move {
                    let progress = |count| send(Event::History(HistoryState::Reading(count)));
                    let mut known = known.lock().await;
                    send(Event::History(history_state(&nodes, period, clock, Some(&mut known), progress).await));
                });
            }
            Effect::CancelHistory => self.history_reading = JoinSet::new(),
            Effect::ReadForEdit(question) => {
                let state = state.clone();
                tokio::task::spawn_blocking(move || {
                    let answer = edit_input::answer(&question, &state);
                    send(ClusterEvent::ReadForEdit(question, answer).into());
                });
            }
            Effect::SaveReport(ReportRequest { history, incident, format }) => {
                tokio::task::spawn_blocking(move || {
                    send(ClusterEvent::Notice(save_report(&history, incident, format)).into());
                });
            }
            other => return Some(other),
        }
        None
    }
}

async fn history_state(
    nodes: &[MonitoredNode],
    period: Period,
    clock: Clock,
    known: Option<&mut KnownRecords>,
    progress: impl FnMut(usize),
) -> HistoryState {
    match read_history(nodes, period, clock, CONNECT_TIMEOUT, known, progress).await {
        Ok(history) => HistoryState::Read(Arc::new(history)),
        Err(error) => HistoryState::Failed(error.in_one_line()),
    }
}

fn save_report(history: &History, incident: Option<usize>, format: ReportFormat) -> String {
    let (incidents, stem) = match incident.and_then(|at| history.incidents.get(at)) {
        Some(one) => (core::slice::from_ref(one), history.format(one.began, "incident-%F-%H%M%S")),
        None => (history.incidents.as_slice(), history.format(history.until, "history-%F-%H%M%S")),
    };
    let extension = match format {
        ReportFormat::Text => "txt",
        ReportFormat::Markdown => "md",
        ReportFormat::Json => "json",
    };
    save(&stem, extension, &report(history, incidents, format, false).into())
}

/// Gives an app that waits for its history the records in a file or folder, in UTC: for tests of the page.
pub fn answer_history_from(app: &mut App, path: PathBuf) {
    let state = match files::read(&[path], app.session.now(), &mut |_| {}) {
        Ok(records) => HistoryState::Read(Arc::new(History::of(records, Period::default(), TimeZone::UTC))),
        Err(error) => HistoryState::Failed(error.in_one_line()),
    };
    app.handle(Event::History(state), app.session.now());
}

/// Gives an app that waits for its history the last day of the nodes: for tests that have no terminal.
pub async fn answer_history_from_nodes(app: &mut App, pool: &NodePool, clock: Clock) {
    let state = read_last_day(pool.nodes(), clock).await;
    app.handle(Event::History(state), clock.now());
}

/// The history of the last day: for tests that go on while it is read.
pub async fn read_last_day(nodes: Vec<MonitoredNode>, clock: Clock) -> HistoryState {
    history_state(&nodes, Period::days_before(clock.now(), 1), clock, None, |_| ()).await
}
