//! The temporary constraint of a move that has failed. Its removal can interrupt the service a second time, so that is forecast first.

use core::time::Duration;

use super::verifier::Verifier;
use super::{Execution, ExecutionOrder};
use crate::forecast::preview::{Preview, phrase};
use crate::forecast::settle::Settled;
use crate::model::Change;
use crate::situation::Situation;
use crate::situation::change::PreviewStep;
use crate::steps::WaitState;
use crate::wire::Stamp;

/// The longest wait for that forecast.
const LIMIT: Duration = Duration::from_secs(30);

const UNKNOWN: &str = "the effect of its removal is unknown";

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Release {
    failure: String,
    since: Stamp,
    is_forecast: bool,
    /// What the removal would do.
    harm: Option<String>,
}

impl Release {
    pub(super) fn after(failure: String, since: Stamp) -> Self {
        Self { failure, since, is_forecast: false, harm: Some(UNKNOWN.to_owned()) }
    }

    /// The wait of the move ends only when the removal is decided.
    pub(super) fn wait_state(&self, now: Stamp) -> WaitState {
        if self.is_forecast || now.since(self.since) >= LIMIT {
            WaitState::Failed(self.failure.clone())
        } else {
            WaitState::Not
        }
    }
}

impl Verifier {
    /// Why the constraint must stay.
    pub(super) fn release_harm(&self) -> Option<&str> {
        self.release.as_ref()?.harm.as_deref()
    }
}

impl Execution {
    /// The steps for the forecast of the removal; `None`: none is needed.
    pub fn release_question(&self) -> Option<Vec<PreviewStep>> {
        let lease = self.verifier.release.as_ref().and(self.verifier.lease())?;
        Some(vec![PreviewStep::Plan(Vec::new()), PreviewStep::Try(lease.remove()), PreviewStep::Plan(Vec::new())])
    }

    /// Takes the answer to [`Self::release_question`].
    pub fn release_forecast(&mut self, settled: &Settled, situation: Situation<'_>) -> Vec<ExecutionOrder> {
        if let Some(release) = &mut self.verifier.release {
            release.is_forecast = true;
            release.harm = harm(settled, situation);
        }
        self.poll(situation)
    }
}

fn harm(settled: &Settled, situation: Situation<'_>) -> Option<String> {
    if let Some(old) = settled.forecast.old_copies.first() {
        return Some(format!("without it, {}", old.forecast()));
    }

    let preview = Preview::of(settled.output.clone());
    let Some(cleared) = &preview.cleared else { return Some(UNKNOWN.to_owned()) };
    if let Some(node) = cleared.fenced_nodes().next() {
        return Some(format!("without it, {node} would be fenced"));
    }

    // To move the rest of a service that is down anyway is its recovery.
    let before = preview.first_placements()?;
    let is_whole = |change: &&Change| {
        let parts = situation.find(&change.resource).map_or_default(|found| found.primitives());
        parts
            .iter()
            .all(|part| !part.is_drbd() && before.get(&part.id).is_some_and(|on| !on.is_empty() || !part.is_enabled()))
    };
    let interruption =
        preview.later_changes().iter().filter(|change| change.kind.interrupts() && !change.blocked).find(is_whole)?;
    Some(format!("without it, the cluster would {}", phrase(interruption)))
}
