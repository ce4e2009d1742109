//! Runs the background jobs of the monitor. They end with its session.

use tokio::sync::mpsc;
use tokio::task::JoinSet;

use super::fleet::Fleet;
use crate::app::{BackgroundJob, BackgroundResult};

pub(super) struct Background {
    fleet: Option<Fleet>,
    fleet_reading: JoinSet<()>,
    sender: mpsc::UnboundedSender<BackgroundResult>,
    pub(super) results: mpsc::UnboundedReceiver<BackgroundResult>,
}

impl Background {
    pub(super) fn new(fleet: Option<Fleet>) -> Self {
        let (sender, results) = mpsc::unbounded_channel();
        Self { fleet, fleet_reading: JoinSet::new(), sender, results }
    }

    /// Starts a job, and cancels an earlier one of its kind.
    pub(super) fn start(&mut self, job: BackgroundJob) {
        let sender = self.sender.clone();
        let send = move |result| drop(sender.send(result));
        match job {
            BackgroundJob::ReadClusters => {
                let Some(fleet) = self.fleet.clone() else { return };
                self.fleet_reading = JoinSet::new();
                self.fleet_reading.spawn(async move { fleet.read(|one| send(BackgroundResult::Cluster(one))).await });
            }
        }
    }
}
