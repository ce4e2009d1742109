//! Events that hatui has not seen: the fence history, the failures, and the last operations on each resource.

use core::time::Duration;

use super::events::LogEvent;
use crate::model::cluster::findings::Severity;
use crate::model::tools::pacemaker::status::{FenceStatus, PacemakerStatus};
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

/// How many events are read from the history at most.
const MAX_EVENTS: usize = 200;

/// By how much the last status before a gap can be older than that gap.
const STATUS_DELAY: Duration = Duration::from_mins(1);

/// The events in a status, oldest first. `to_local_time` converts a time by the clock of a node to hatui's clock.
pub(in crate::model) fn read(
    status: &PacemakerStatus,
    source: &NodeKey,
    to_local_time: impl Fn(&NodeName, u64) -> Stamp,
) -> Vec<LogEvent> {
    let event = |at: Stamp, subject: &str, description: String, severity: Severity| LogEvent {
        at,
        source: source.clone(),
        subject: Text::new(subject),
        description: Text::from(description),
        severity,
        from_history: true,
    };
    let mut events: Vec<LogEvent> = Vec::new();
    // A pending fencing becomes an event of its own.
    for fencing in status.fencing.iter().flatten().filter(|fencing| fencing.status != FenceStatus::Pending) {
        let Some(completed) = fencing.completed_epoch else { continue };
        let by = fencing.delegate.as_ref().or(fencing.origin.as_ref()).unwrap_or(&fencing.target);
        let severity = if fencing.status == FenceStatus::Failed { Severity::Critical } else { Severity::Warning };
        let description = format!("fencing: {}", fencing.description());
        events.push(event(to_local_time(by, completed), fencing.target.as_str(), description, severity));
    }
    for failure in &status.failures {
        let Some(second) = failure.epoch() else { continue };
        let description = format!("failed on {}: {}", failure.node, failure.description());
        events.push(event(to_local_time(&failure.node, second), &failure.resource, description, Severity::Warning));
    }
    for operation in &status.operations {
        let description = format!("{} {}", operation.task.result_label(), operation.node);
        let ended = to_local_time(&operation.node, operation.began_epoch) + operation.took;
        events.push(event(ended, operation.resource.as_str(), description, Severity::Info));
    }
    events.sort_by_key(|event| event.at);
    events.split_off(events.len().saturating_sub(MAX_EVENTS))
}

/// The events of a gap: those that the last status before it lacks.
pub(in crate::model) fn read_new(
    status: &PacemakerStatus,
    before: &PacemakerStatus,
    gap_start: Stamp,
    source: &NodeKey,
    to_local_time: impl Fn(&NodeName, u64) -> Stamp,
) -> Vec<LogEvent> {
    let known = read(before, source, &to_local_time);
    let mut events = read(status, source, &to_local_time);
    events.retain(|event| event.at + STATUS_DELAY >= gap_start && !known.contains(event));
    events
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::model::cluster::reducer::Cluster;
    use crate::model::reports::observation::{Observation, Observed};
    use crate::model::tools::pacemaker::status::{CompletedOperation, FenceEvent, Task};
    use crate::model::values::ids::ResourceId;

    #[test]
    fn event_log_starts_with_cluster_history() {
        let (key, start) = (NodeKey::new("ha-node-2"), 1_800_000_000);
        let fencing = |status: FenceStatus, second: u64| FenceEvent {
            target: NodeName::new("ha-node-1"),
            action: Text::new("reboot"),
            status,
            delegate: Some(NodeName::new("ha-node-2")),
            client: None,
            origin: None,
            completed: None,
            completed_epoch: Some(second),
            reason: None,
        };
        let started = CompletedOperation {
            resource: ResourceId::new("web-ip"),
            node: NodeName::new("ha-node-2"),
            task: Task::Start,
            began_epoch: start - 50,
            took: Duration::from_secs(2),
        };
        let status = PacemakerStatus {
            fencing: Some(vec![fencing(FenceStatus::Pending, start - 1), fencing(FenceStatus::Success, start - 60)]),
            operations: vec![started],
            ..PacemakerStatus::default()
        };
        let now = Stamp::from_secs(start);
        let mut cluster = Cluster::new([key.clone()], now);
        cluster.refresh(now);
        assert!(cluster.log().is_empty());
        let observation = Observation { node: key, at: now, seen: Observed::Pacemaker(Arc::new(status)) };
        for _ in 0..2 {
            cluster.observe(&observation);
            cluster.refresh(now);
        }
        let read = cluster.log().newest_first().filter(|event| event.from_history);
        let read: Vec<String> = read
            .map(|event| format!("-{} {} {}", now.since(event.at).as_secs(), event.subject, event.description))
            .collect();
        assert_eq!(read, ["-48 web-ip Started on ha-node-2", "-60 ha-node-1 fencing: reboot done by ha-node-2"]);
    }
}
