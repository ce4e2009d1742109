//! Runs the background jobs of the monitor. They end with its session.

use core::time::Duration;
use std::path::PathBuf;
use std::sync::Arc;

use jiff::tz::TimeZone;
use tokio::sync::mpsc;
use tokio::task::JoinSet;

use super::fleet::Fleet;
use super::history::{files, read_history, save};
use super::state::StateDir;
use super::{Clock, NodePool, edit_input};
use crate::app::{App, BackgroundJob, BackgroundResult, HistoryState, ReportFormat};
use crate::history::{History, Period};
use crate::report::history::report;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

pub(super) struct Background {
    fleet: Option<Fleet>,
    fleet_reading: JoinSet<()>,
    history_reading: JoinSet<()>,
    sender: mpsc::UnboundedSender<BackgroundResult>,
    pub(super) results: mpsc::UnboundedReceiver<BackgroundResult>,
}

impl Background {
    pub(super) fn new(fleet: Option<Fleet>) -> Self {
        let (sender, results) = mpsc::unbounded_channel();
        Self { fleet, fleet_reading: JoinSet::new(), history_reading: JoinSet::new(), sender, results }
    }

    /// Starts a job, and cancels an earlier reading of its kind.
    pub(super) fn start(&mut self, job: BackgroundJob, pool: &NodePool, state: &StateDir, clock: Clock) {
        let sender = self.sender.clone();
        let send = move |result| drop(sender.send(result));
        match job {
            BackgroundJob::ReadClusters => {
                let Some(fleet) = self.fleet.clone() else { return };
                self.fleet_reading = JoinSet::new();
                self.fleet_reading.spawn(async move { fleet.read(|one| send(BackgroundResult::Cluster(one))).await });
            }
            BackgroundJob::ReadHistory(period) => {
                let nodes = pool.nodes();
                self.history_reading = JoinSet::new();
                self.history_reading.spawn(async move {
                    let progress = |count| send(BackgroundResult::History(HistoryState::Reading(count)));
                    let state = match read_history(&nodes, period, clock, CONNECT_TIMEOUT, progress).await {
                        Ok(history) => HistoryState::Read(Arc::new(history)),
                        Err(error) => HistoryState::Failed(error.in_one_line()),
                    };
                    send(BackgroundResult::History(state));
                });
            }
            BackgroundJob::CancelHistory => self.history_reading = JoinSet::new(),
            BackgroundJob::ReadForEdit(question) => {
                let state = state.clone();
                tokio::task::spawn_blocking(move || {
                    let answer = edit_input::answer(&question, &state);
                    send(BackgroundResult::ReadForEdit(question, answer));
                });
            }
            BackgroundJob::SaveReport { history, incident, format } => {
                tokio::task::spawn_blocking(move || {
                    send(BackgroundResult::Notice(save_report(&history, incident, format)));
                });
            }
        }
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
    save(&stem, extension, &report(history, incidents, format, false))
}

/// Gives an app that waits for its history the records in a file or folder, in UTC: for tests of the page.
#[doc(hidden)]
pub fn answer_history_from(app: &mut App, path: PathBuf) {
    let state = match files::read(&[path], app.now(), &mut |_| {}) {
        Ok(records) => HistoryState::Read(Arc::new(History::of(records, Period::default(), TimeZone::UTC))),
        Err(error) => HistoryState::Failed(error.in_one_line()),
    };
    app.add_result(BackgroundResult::History(state));
}
