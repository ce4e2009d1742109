//! What was changed in a failing resource, device or constraint since it last worked.

use core::time::Duration;

use super::finding::Finding;
use super::rules::Rule;
use crate::model::cluster::open_incident::{PastChange, PastIncidents};
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceIndex;
use crate::model::tools::pacemaker::resource::Item;
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// No record has the good results of a monitor. So a resource has worked until about this long before one fails.
const BEFORE_FAILED_MONITOR: Duration = Duration::from_mins(10);

/// The changes of the things themselves before those of their constraints, each newest first.
pub(super) fn changes_behind<'a>(
    cluster: &'a Cluster,
    index: &ResourceIndex<'_>,
    problems: &[&Finding],
    has_fencing: bool,
    now: Stamp,
) -> Vec<&'a PastChange> {
    let Some(past) = cluster.past() else { return Vec::new() };
    let mut failing: Vec<FailingThing<'_>> = Vec::new();
    for (position, problem) in problems.iter().enumerate() {
        let is_cause = position == 0;
        // A service that only waits for the cause has not failed.
        let is_failing = is_cause
            || problem.rule.is_failure()
            || problem.rule.opens_incident(problem.severity) && !problem.rule.is_stop();
        if let Some(id) = problem.subject.resource().filter(|_| is_failing || problem.rule == Rule::FirstFailure)
            && let Some(root) = index.root(id)
        {
            let parts = root.primitives().filter(|part| root.id() == id || part.id == *id);
            let parts: Vec<&str> = parts.map(|part| part.id.without_instance()).collect();
            let since = parts.iter().map(|part| last_worked(cluster, past, root, part, now)).min().unwrap_or_default();
            failing.extend(parts.into_iter().chain([root.id().as_str()]).map(|id| FailingThing { id, since }));
        }
        let set_by_operator =
            problem.subject.node().filter(|_| problem.rule.is_node_unavailable() && !problem.rule.is_stack_down());
        let named = problem.subject.constraint().map(Text::as_str).or(set_by_operator.map(NodeName::as_str));
        failing.extend(named.filter(|_| is_cause).map(FailingThing::at_any_time));
        if problem.rule == Rule::KeptOff {
            let causes = cluster.readiness().placement_causes.iter();
            let own = causes.filter(|cause| problem.subject.resource() == Some(&cause.resource));
            let constraints = own.flat_map(|cause| &cause.reasons).filter_map(|reason| reason.constraint.as_deref());
            failing.extend(constraints.map(FailingThing::at_any_time));
        }
    }
    let devices = cluster.state().status.iter().flat_map(|status| status.primitives());
    for device in devices.filter(|part| has_fencing && part.is_fence_device()) {
        let id = device.id.without_instance();
        failing.push(FailingThing { id, since: past.fenced_with.get(id).copied().unwrap_or_default() });
    }

    let (mut own, mut of_constraints) = (Vec::new(), Vec::new());
    for change in past.changes.iter().rev() {
        let mut later = failing.iter().filter(|thing| change.at > thing.since);
        if later.clone().any(|thing| change.things.changed.contains(thing.id)) {
            own.push(change);
        } else if later.any(|thing| change.things.constrained.contains(thing.id)) {
            of_constraints.push(change);
        }
    }
    own.extend(of_constraints);
    own
}

struct FailingThing<'a> {
    id: &'a str,
    since: Stamp,
}

impl<'a> FailingThing<'a> {
    fn at_any_time(id: &'a str) -> Self {
        Self { id, since: Stamp::default() }
    }
}

fn last_worked(cluster: &Cluster, past: &PastIncidents, root: &Item, id: &str, now: Stamp) -> Stamp {
    let started = past.started.get(id).copied().unwrap_or_default();
    let first = cluster.open_incident(now).and_then(|incident| incident.failures.first());
    let monitor =
        first.filter(|own| own.failure.task.as_deref() == Some("monitor") && root.has_part(&own.failure.resource));
    monitor.map_or(started, |monitor| started.max(monitor.began.before(BEFORE_FAILED_MONITOR)))
}
