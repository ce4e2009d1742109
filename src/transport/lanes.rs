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
    commands: LaneSize,
    checks: LaneSize,
}

#[derive(Debug, Clone, Copy)]
struct LaneSize {
    permits: usize,
    /// What runs when all are in use.
    when_full: &'static str,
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
    pub(super) const OWN: Self = Self {
        commands: LaneSize { permits: 3, when_full: "three commands" },
        checks: LaneSize { permits: 2, when_full: "two checks" },
    };
    /// It leaves three sessions to the user.
    pub(super) const SHARED: Self = Self {
        commands: LaneSize { permits: 2, when_full: "two commands" },
        checks: LaneSize { permits: 1, when_full: "another check" },
    };

    pub(super) fn open(self) -> Lanes {
        let [streams, commands, checks, actions] =
            [3, self.commands.permits, self.checks.permits, 1].map(|size| Arc::new(Semaphore::new(size)));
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
            Lane::Stream => (&self.streams, "three watchers"),
            Lane::Command => (&self.commands, self.sizes.commands.when_full),
            Lane::Check => (&self.checks, self.sizes.checks.when_full),
            Lane::Action => (&self.actions, "another change"),
        };
        let permit = tokio::select! {
            biased;
            () = closed.wait() => return Err(Exit::NotStarted("connection lost".into())),
            permit = timeout(limit, Arc::clone(semaphore).acquire_owned()) => permit,
        };
        match permit {
            Ok(Ok(permit)) => Ok(LanePermit(permit)),
            // A lane is never closed.
            Ok(Err(_)) | Err(_) => Err(Exit::NotStarted(
                format!("{full} already running there, none ended within {} s", limit.as_secs_f32()).into(),
            )),
        }
    }
}
