//! Slow work that the monitor hands to the runtime, and its results. Unlike effects and events, these are not public.

use std::sync::Arc;

use super::{App, ClusterSummary, HistoryState, ReportFormat};
use crate::action::editing::{EditNeed, LocalAnswer, LocalQuestion};
use crate::history::{History, Period};

#[derive(Debug, Clone)]
pub(crate) enum BackgroundJob {
    /// Read each cluster of `clusters.toml`.
    ReadClusters,
    ReadHistory(Period),
    CancelHistory,
    ReadForEdit(LocalQuestion),
    /// Save one incident, or all.
    SaveReport {
        history: Arc<History>,
        incident: Option<usize>,
        format: ReportFormat,
    },
}

#[derive(Debug)]
pub(crate) enum BackgroundResult {
    Cluster(ClusterSummary),
    History(HistoryState),
    Notice(String),
    ReadForEdit(LocalQuestion, LocalAnswer),
}

impl App {
    pub(crate) fn take_jobs(&mut self) -> Vec<BackgroundJob> {
        let question = self.take_edit_question();
        self.jobs.extend(question.map(BackgroundJob::ReadForEdit));
        core::mem::take(&mut self.jobs)
    }

    pub(crate) fn add_result(&mut self, result: BackgroundResult) {
        self.changed = true;
        match result {
            BackgroundResult::Cluster(summary) => self.add_summary(summary),
            BackgroundResult::History(state) => self.set_history(state),
            BackgroundResult::ReadForEdit(question, answer) => self.answer_edit(&EditNeed::Local(question), answer),
            BackgroundResult::Notice(text) => self.context.notify(text),
        }
    }
}
