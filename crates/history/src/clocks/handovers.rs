//! Orders a stop on one node before the start on another, where the clocks are too coarse to do so.

use core::time::Duration;

use crate::model::ServiceShape;
use crate::occurrence::{AgentCall, CallResult, CallTask, Occurrence};
use crate::timeline::Timeline;
use crate::uptime::PastService;

/// What is left between two corrected clocks if their logs have whole seconds.
const RESOLUTION: Duration = Duration::from_secs(1);

/// The most occurrences between the two operations.
const MOST_BETWEEN: usize = 200;

/// Pacemaker starts a resource only after its stop, unless it is a clone.
fn task_before(call: &AgentCall, services: &[PastService]) -> Option<CallTask> {
    let mut clones = services.iter().filter(|service| service.kind != ServiceShape::Single);
    match call.task {
        CallTask::Promote => Some(CallTask::Demote),
        CallTask::Start if !clones.any(|service| service.has(&call.resource)) => Some(CallTask::Stop),
        _ => None,
    }
}

/// The position of the stop that must have come before the first of these occurrences.
fn late_stop(occurrences: &[Occurrence], services: &[PastService]) -> Option<usize> {
    let first = occurrences.first()?;
    let start = first.agent_call().filter(|call| call.result == CallResult::Ok)?;
    let task = task_before(start, services)?;
    let near = occurrences.iter().take(MOST_BETWEEN).take_while(|later| later.at.since(first.at) <= RESOLUTION);
    let mut calls = near.enumerate().skip(1).filter_map(|(position, later)| Some((position, later.agent_call()?)));
    let (position, next) =
        calls.find(|(_, call)| call.resource == start.resource && [task, start.task].contains(&call.task))?;
    (next.task == task && next.node != start.node && next.result == CallResult::Ok).then_some(position)
}

impl Timeline {
    pub(crate) fn order_handovers(&mut self) {
        for position in (0..self.occurrences.len()).rev() {
            let rest = &mut self.occurrences[position..];
            let services = self.services.iter().rfind(|(since, _)| *since <= rest[0].at);
            let Some(stop) = late_stop(rest, services.map_or(&[], |(_, services)| services)) else { continue };
            let at = rest[stop].at;
            let node = rest[0].agent_call().map(|call| call.node.clone());
            // The later operations of that node stay behind its start.
            let between = &mut rest[..=stop];
            between.sort_by_key(|occurrence| occurrence.agent_call().map(|call| &call.node) == node.as_ref());
            for moved in between.iter_mut().filter(|moved| moved.agent_call().map(|call| &call.node) == node.as_ref()) {
                moved.at = at;
            }
        }
    }
}
