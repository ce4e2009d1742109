//! Which actions the planner accepts in the present state, so that no frame plans one again.

use std::sync::{Mutex, PoisonError};

use crate::action::intent::Intent;
use crate::session::Session;

/// What the mere passing of time can change for a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
struct TimeBasis {
    /// Each finding that comes or goes is an event.
    events: usize,
    is_fresh: bool,
    is_delayed: bool,
}

/// An action is planned when it is first asked for, because the footer has room for few.
#[derive(Debug, Default)]
pub(in crate::app) struct PlannedActions {
    basis: TimeBasis,
    answers: Mutex<Vec<(Intent, bool)>>,
}

impl PlannedActions {
    pub(in crate::app) fn forget(&mut self) {
        self.answers = Mutex::default();
    }

    /// Forgets the answers if time has changed what they rest on.
    pub(in crate::app) fn follow_time(&mut self, session: &Session) {
        let situation = session.situation();
        let events = session.live().log().numbers().end;
        let basis = TimeBasis { events, is_fresh: situation.is_fresh(), is_delayed: situation.is_delayed() };
        if core::mem::replace(&mut self.basis, basis) != basis {
            self.forget();
        }
    }

    pub(super) fn is_possible(&self, intent: &Intent, plan: impl FnOnce() -> bool) -> bool {
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, is_possible)) = answers.iter().find(|(known, _)| known == intent) {
            return *is_possible;
        }
        let is_possible = plan();
        answers.push((intent.clone(), is_possible));
        is_possible
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{NodeName, ResourceId};
    use crate::session::ClusterKind;
    use crate::wire::Stamp;

    #[test]
    fn action_is_planned_once_for_each_state() {
        let intent = Intent::Move { resource: ResourceId::new("web"), to: NodeName::new("b"), keep: false };
        let session = Session::new(ClusterKind::Real, None, &[], Stamp::from_secs(1));
        let mut planned = PlannedActions::default();
        planned.follow_time(&session);
        assert!(planned.is_possible(&intent, || true));
        planned.follow_time(&session);
        assert!(planned.is_possible(&intent, || false));
        planned.forget();
        assert!(!planned.is_possible(&intent, || false));
    }
}
