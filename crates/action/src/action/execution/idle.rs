//! The last wait before a verdict of success: until the DC is idle, and the model shows what it has done.
//!
//! The expected state can hold before the cluster has begun, as after a refresh, or between two transitions. The status does not
//! show that more is to come, so the DC is asked.

use core::time::Duration;

use super::super::intent::Intent;
use crate::model::{CompletedOperation, PacemakerStatus, Placement, placements_of};
use crate::observe::{read_is_idle, read_status};
use crate::situation::Situation;
use crate::situation::command::native;
use crate::steps::{NEWS, RunTag};
use crate::wire::{Argv, Stamp};

/// The longest wait. Work that has nothing to do with the action can keep the DC busy.
pub(super) const IDLE_LIMIT: Duration = Duration::from_mins(1);

/// The timeout of a query.
pub(super) const QUERY_LIMIT: Duration = Duration::from_secs(10);

/// The pause before a busy DC is asked again.
const PAUSE: Duration = Duration::from_millis(300);

/// That pause while the status shows an operation anyway. The DC logs each query.
const LONG_PAUSE: Duration = Duration::from_secs(5);

/// How long the status must show no operation, if the DC's state is unknown. Sudo rules of earlier releases do not allow that query.
const QUIET_TIME: Duration = Duration::from_secs(3);

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct IdleWait {
    /// When it first began.
    since: Option<Stamp>,
    stage: IdleStage,
    /// The running query.
    pub(super) tag: Option<RunTag>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
enum IdleStage {
    #[default]
    Due,
    AskingDc(Stamp),
    Busy(Stamp),
    /// The DC's state is unknown, and the status has shown no operation since this time.
    Quiet(Stamp),
    DcIdle,
    AskingStatus(Stamp),
    /// The watchers can be seconds behind the status that was queried at this time.
    CatchingUp(Stamp, StatusDigest),
    Over,
}

/// What a verdict reads from a status.
#[derive(Debug, Clone, PartialEq, Eq)]
struct StatusDigest {
    placements: Placement,
    operations: Vec<CompletedOperation>,
    failures: usize,
}

impl StatusDigest {
    fn of(status: &PacemakerStatus) -> Self {
        Self {
            placements: placements_of(&status.resources),
            operations: status.operations.clone(),
            failures: status.failures.len(),
        }
    }
}

pub(super) enum IdleState {
    Awaited,
    /// Run this query, and pass its output to [`IdleWait::answered`].
    Ask(Argv),
    Idle,
    StillBusy,
}

/// Whether an action ends with an idle cluster. The forecast of a fencing ends before the node returns, a stop of the stack has
/// its own waits, and DRBD's commands need no Pacemaker. The DC is busy until the probes of a node that has joined are over.
pub(super) fn ends_idle(intent: &Intent) -> bool {
    intent.brings_nodes()
        || !matches!(intent, Intent::Fence(..) | Intent::Stack(_) | Intent::Drbd { .. } | Intent::Resolve { .. })
}

impl IdleWait {
    /// Since when a cluster that was not idle at once is awaited.
    pub(super) fn busy_since(&self, now: Stamp) -> Option<Stamp> {
        self.since.filter(|since| self.stage != IdleStage::Due && now.since(*since) >= Duration::from_secs(1))
    }

    /// Drops what is known, because the cluster is changing again. The time limit keeps running.
    pub(super) fn restart(&mut self) {
        (self.stage, self.tag) = (IdleStage::Due, None);
    }

    /// The first call begins the wait.
    pub(super) fn state(&mut self, situation: Situation<'_>) -> IdleState {
        let now = situation.now;
        let waited = now.since(*self.since.get_or_insert(now));
        let pause = if shows_operation(situation) { LONG_PAUSE } else { PAUSE };
        let next = match &self.stage {
            IdleStage::Over => return IdleState::Idle,
            IdleStage::Busy(_) | IdleStage::Quiet(_) if waited >= IDLE_LIMIT => return IdleState::StillBusy,
            IdleStage::Due => {
                if let Some(dc) = situation.status().and_then(|status| status.dc.name()) {
                    self.stage = IdleStage::AskingDc(now);
                    return IdleState::Ask(native::controller_state(dc));
                }
                IdleStage::Busy(now)
            }
            IdleStage::DcIdle => {
                self.stage = IdleStage::AskingStatus(now);
                return IdleState::Ask(native::status());
            }
            IdleStage::Busy(since) if now.since(*since) >= pause => IdleStage::Due,
            IdleStage::AskingDc(since) if now.since(*since) >= QUERY_LIMIT => IdleStage::Quiet(now),
            IdleStage::Quiet(_) if shows_operation(situation) => {
                self.stage = IdleStage::Quiet(now);
                return IdleState::Awaited;
            }
            IdleStage::Quiet(since) if now.since(*since) >= QUIET_TIME => IdleStage::DcIdle,
            IdleStage::AskingStatus(since) if now.since(*since) >= QUERY_LIMIT => IdleStage::Over,
            IdleStage::CatchingUp(asked, digest) if has_caught_up(*asked, digest, situation) => IdleStage::Over,
            _ => return IdleState::Awaited,
        };
        (self.stage, self.tag) = (next, None);
        self.state(situation)
    }

    /// Takes the output of the running query.
    pub(super) fn answered(&mut self, stdout: &[u8], now: Stamp) {
        self.tag = None;
        self.stage = match self.stage {
            IdleStage::AskingDc(_) => match read_is_idle(stdout) {
                Some(true) => IdleStage::DcIdle,
                Some(false) => IdleStage::Busy(now),
                None => IdleStage::Quiet(now),
            },
            IdleStage::AskingStatus(asked) => match read_status(stdout) {
                Some(status) => IdleStage::CatchingUp(asked, StatusDigest::of(&status)),
                None => IdleStage::Over,
            },
            _ => return,
        };
    }
}

fn shows_operation(situation: Situation<'_>) -> bool {
    situation.cluster.has_running_operations() || situation.primitives().any(|part| part.role.is_moving())
}

fn has_caught_up(asked: Stamp, digest: &StatusDigest, situation: Situation<'_>) -> bool {
    situation.status().is_some_and(|status| StatusDigest::of(status) == *digest)
        || situation.status_at() > asked
        || situation.now.since(asked) >= NEWS
}
