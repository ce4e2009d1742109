//! Limits the number of programs per connection: sshd allows ten channels by default. Watchers, queries, checks and changes
//! have separate limits, nine in total or seven on a shared connection, so that one kind never waits for another. A permit is in use until its program has
//! ended on the node, even if hatui no longer waits for it, because its channel stays open.
//!
//! A command that waits 8 s for a permit is refused.

use std::sync::Arc;

use core::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

use super::streams::ClosedSignal;
use crate::wire::Exit;

/// The purpose of a channel.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lane {
    /// A watcher, which runs all the time. Three per node.
    Stream,
    /// A short query: logs, what-if, parameters. Three at once.
    Command,
    /// A short command that an action waits for: its preview and its checks. Two at once.
    Check,
    /// A change of the cluster. One at a time.
    Action,
}

/// How many queries and checks run at once.
#[derive(Debug, Clone, Copy)]
pub(super) struct LaneSizes {
    commands: usize,
    checks: usize,
}

#[derive(Debug, Clone)]
pub(super) struct Lanes {
    sizes: LaneSizes,
    streams: Arc<Semaphore>,
    commands: Arc<Semaphore>,
    checks: Arc<Semaphore>,
    actions: Arc<Semaphore>,
}

impl LaneSizes {
    pub(super) const OWN: Self = Self { commands: 3, checks: 2 };
    /// It leaves three sessions to the user.
    pub(super) const SHARED: Self = Self { commands: 2, checks: 1 };

    pub(super) fn open(self) -> Lanes {
        let [streams, commands, checks, actions] =
            [3, self.commands, self.checks, 1].map(|size| Arc::new(Semaphore::new(size)));
        Lanes { sizes: self, streams, commands, checks, actions }
    }
}

/// A permit for a lane, released when dropped.
#[derive(Debug)]
pub(super) struct LanePermit(#[expect(dead_code, reason = "held for its drop")] OwnedSemaphorePermit);

impl Lanes {
    /// Waits for a free permit, for at most `limit`.
    pub(super) async fn enter(
        &self,
        lane: Lane,
        limit: Duration,
        mut closed: ClosedSignal,
    ) -> Result<LanePermit, Exit> {
        let (semaphore, full) = match lane {
            Lane::Stream => (&self.streams, "three watchers already running there"),
            Lane::Command if self.sizes.commands == 2 => (&self.commands, "two commands already running there"),
            Lane::Check if self.sizes.checks == 1 => (&self.checks, "another check already running there"),
            Lane::Command => (&self.commands, "three commands already running there"),
            Lane::Check => (&self.checks, "two checks already running there"),
            Lane::Action => (&self.actions, "another change already running there"),
        };
        let permit = tokio::select! {
            biased;
            () = closed.wait() => return Err(Exit::NotStarted("connection lost".to_owned())),
            permit = timeout(limit, Arc::clone(semaphore).acquire_owned()) => permit,
        };
        match permit {
            Ok(Ok(permit)) => Ok(LanePermit(permit)),
            // A lane is never closed.
            Ok(Err(_)) | Err(_) => {
                Err(Exit::NotStarted(format!("{full}, none ended within {} s", limit.as_secs_f32())))
            }
        }
    }
}
