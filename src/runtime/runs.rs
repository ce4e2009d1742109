//! Single commands on a connected node, in parallel with the watchers.

use core::time::Duration;
use std::sync::Arc;

use tokio::sync::oneshot;
use tokio::time::Instant;

use super::clock::instant;
use crate::transport::{Connection, Finished, Lane, spawn_task};
use crate::wire::{Argv, Exit};

/// How long a command may wait for its node task. A later start could be after the verdict of its action.
const MAX_QUEUE_TIME: Duration = Duration::from_secs(20);

/// A command to run on a node.
#[derive(Debug)]
pub struct RunRequest {
    /// The command.
    pub argv: Argv,
    /// Its lane.
    pub lane: Lane,
    /// The timeout.
    pub limit: Duration,
    /// When it was requested.
    pub asked: Instant,
    /// The channel for the result, which is always sent. Dropping the receiver cancels the command.
    pub answer: oneshot::Sender<Finished>,
}

impl RunRequest {
    /// Starts the command and returns immediately.
    pub(super) fn start(mut self, connection: Arc<Connection>) {
        if instant() - self.asked >= MAX_QUEUE_TIME {
            return self.refuse("the node responds too slowly");
        }
        spawn_task(async move {
            let finished = tokio::select! {
                finished = connection.run_attended(&self.argv, self.lane, self.limit) => finished,
                () = self.answer.closed() => return,
            };
            self.finish(finished);
        });
    }

    /// Sends the result. The timeout of a query names its limit.
    pub(super) fn finish(self, mut finished: Finished) {
        if finished.exit == Exit::TimedOut && self.lane != Lane::Action && finished.stderr.is_empty() {
            finished.stderr = format!("no answer within {} s", self.limit.as_secs()).into_bytes();
        }
        let _ = self.answer.send(finished);
    }

    /// Ends the command as not started, with the reason.
    pub fn refuse(self, why: &str) {
        let exit = Exit::NotStarted(why.to_owned().into());
        let _ = self.answer.send(Finished { exit, stdout: Vec::new(), stderr: Vec::new() });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::Transport;

    #[tokio::test(start_paused = true)]
    async fn overdue_command_is_not_started() {
        let connection = Arc::new(Transport::Local.connect(MAX_QUEUE_TIME).await.unwrap());
        let (answer, result) = oneshot::channel();
        let ask =
            RunRequest { argv: Argv::new("true"), lane: Lane::Action, limit: MAX_QUEUE_TIME, asked: instant(), answer };
        tokio::time::advance(MAX_QUEUE_TIME).await;
        ask.start(connection);
        assert!(matches!(result.await.unwrap().exit, Exit::NotStarted(_)));
    }
}
