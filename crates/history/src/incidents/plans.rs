//! What the scheduler has decided to stop, where the records end before any result.

use core::time::Duration;

use super::super::causes::CallQuestion;
use super::super::occurrence::{AgentCall, CallResult, CallTask, LoggedAction, Occurrence, PlannedVerb};
use super::super::timeline::SAME_TIME;
use super::{IncidentId, Narrator, REACTION};
use crate::model::{NodeName, ServiceShape};
use crate::wire::Stamp;

/// A stop can wait this long for a fencing, or for other stops.
const LONGEST_TRANSITION: Duration = Duration::from_hours(1);

impl Narrator<'_> {
    pub(super) fn read_plan(&mut self, occurrence: &Occurrence, action: &LoggedAction) {
        let Some(node) = &action.from else { return };
        if !self.lacks_result(action, occurrence.at) || !self.interrupts_service(action) {
            return;
        }
        // Each run repeats a plan until it is carried out.
        if self.open_plans.insert(action.resource.clone(), action.clone()).as_ref() == Some(action) {
            return;
        }
        let id = self.incident_of_plan(occurrence, action, node);
        self.incidents[id].has_open_plan = true;
        self.add_to_story(id, occurrence);
    }

    fn interrupts_service(&self, action: &LoggedAction) -> bool {
        // Without a CIB, a resource that has no result is no known service.
        let is_single = match self.uptime.service_of(&action.resource) {
            Some(service) => service.kind == ServiceShape::Single,
            None => self.timeline.transitions.is_empty() && !self.timeline.fence_devices.contains(&action.resource),
        };
        let interrupts = match action.verb {
            PlannedVerb::Stop | PlannedVerb::Move | PlannedVerb::Recover | PlannedVerb::Restart => {
                is_single && !action.is_instance
            }
            PlannedVerb::Demote => true,
            PlannedVerb::Start | PlannedVerb::Promote | PlannedVerb::Migrate | PlannedVerb::Reload => false,
        };
        interrupts && !action.is_blocked
    }

    fn lacks_result(&self, action: &LoggedAction, at: Stamp) -> bool {
        if self.timeline.transitions.range(at + SAME_TIME..).next().is_some() {
            return false;
        }
        // If other resources have results, the scheduler has changed its plan.
        !self.timeline.between(at, at + LONGEST_TRANSITION).iter().any(|later| {
            let call = later.agent_call().filter(|call| !call.only_checks());
            call.is_some_and(|call| call.resource == action.resource || later.at.since(at) <= REACTION)
        })
    }

    fn incident_of_plan(&mut self, occurrence: &Occurrence, action: &LoggedAction, node: &NodeName) -> IncidentId {
        let at = occurrence.at;
        let absence = self.absence_of(node).or(self.absence_of(&occurrence.source.node));
        if let Some(id) = absence.map(|absence| absence.incident).or(self.failure_of(&action.resource, at, REACTION)) {
            return id;
        }
        let resource = action.resource.clone();
        let call = AgentCall { resource, node: node.clone(), task: CallTask::Stop, result: CallResult::Ok };
        // The scheduler logs its run after its plan.
        let stop = Occurrence { at: at + SAME_TIME, earliest: Some(at), ..occurrence.clone() };
        let cause =
            CallQuestion { timeline: self.timeline, occurrence: &stop, call: &call, last_action: None }.answer();
        let known = match &cause.trigger {
            Some(fault) if fault.trigger_kind().is_fault() => self.incident_of_fault(fault),
            Some(change) => Some(self.incident_of_change(change, &cause)),
            None => self.recent(at, REACTION),
        };
        known.unwrap_or_else(|| self.incident_without_cause(occurrence, &call, &cause))
    }
}
