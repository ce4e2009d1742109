//! Slow work that the monitor hands to the runtime, and its results. Unlike effects and events, these are not public.

use super::{App, ClusterSummary};

#[derive(Debug, Clone)]
pub(crate) enum BackgroundJob {
    /// Read each cluster of the clusters file.
    ReadClusters,
}

#[derive(Debug)]
pub(crate) enum BackgroundResult {
    Cluster(ClusterSummary),
}

impl App {
    pub(crate) fn take_jobs(&mut self) -> Vec<BackgroundJob> {
        core::mem::take(&mut self.jobs)
    }

    pub(crate) fn add_result(&mut self, result: BackgroundResult) {
        self.changed = true;
        match result {
            BackgroundResult::Cluster(summary) => self.add_summary(summary),
        }
    }
}
