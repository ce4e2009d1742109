//! The changes that follow a resync. An action waits for them if they are near, and else names them.

use core::time::Duration;
use std::collections::BTreeSet;

use super::super::expect::{Expect, ExpectResult};
use crate::forecast::settle::Forecast;
use crate::model::{ReplicaSet, Resync};
use crate::situation::Situation;
use crate::wire::Stamp;

/// A resync that takes longer than this is not waited for.
const SHORT_RESYNC: Duration = Duration::from_secs(10);

/// The longest wait for them to begin. DRBD's agent raises the promotion score at its next monitor, usually within a minute.
pub(super) const BEGIN_LIMIT: Duration = Duration::from_secs(75);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct DeferredChanges {
    /// The placements after them.
    pub(super) end: Vec<Expect>,
    is_certain: bool,
    description: String,
    since: Option<Stamp>,
}

pub(super) enum DeferredState {
    Near,
    /// With the note for the verdict.
    Far(String),
}

impl DeferredChanges {
    pub(super) fn of(forecast: &Forecast, situation: Situation<'_>) -> Option<Self> {
        let changed: BTreeSet<_> = forecast.deferred_changes().iter().map(|change| &change.resource).collect();
        let placements = forecast.placements.iter().filter(|(id, _)| changed.contains(id));
        Some(Self {
            end: placements.map(|(id, places)| Expect::Placed(id.clone(), places.clone())).collect(),
            is_certain: forecast.deferred.as_ref()?.is_certain,
            description: forecast.deferred_effect(situation)?,
            since: None,
        })
    }

    /// Whether a resource has arrived, or moves while they are awaited.
    pub(super) fn have_begun(&self, situation: Situation<'_>) -> bool {
        let has_arrived = self.end.iter().all(|state| state.holds(situation) == ExpectResult::Yes);
        let mut moving = situation.primitives().filter(|part| part.role.is_moving());
        has_arrived
            || (self.since.is_some()
                && moving
                    .any(|part| self.end.iter().any(|state| matches!(state, Expect::Placed(id, _) if *id == part.id))))
    }

    pub(super) fn is_awaited(&self) -> bool {
        self.since.is_some()
    }

    /// The first call begins the wait.
    pub(super) fn state(&mut self, situation: Situation<'_>) -> DeferredState {
        let waited = situation.now.since(*self.since.get_or_insert(situation.now));
        let mut resyncs = situation.cluster.state().replicas.iter().flat_map(ReplicaSet::resyncs);
        let limit = if self.is_certain { BEGIN_LIMIT } else { SHORT_RESYNC };

        if waited >= limit || resyncs.any(|resync| is_long(resync, waited)) {
            return DeferredState::Far(format!("still to come: {}", self.description));
        }
        DeferredState::Near
    }
}

fn is_long(resync: &Resync, waited: Duration) -> bool {
    resync.is_paused() || waited >= SHORT_RESYNC || resync.eta_s.is_some_and(|left| left > SHORT_RESYNC.as_secs())
}
