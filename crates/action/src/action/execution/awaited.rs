//! The parts of a forecast that the final placement does not show: restarts, failures, fencings and first monitors.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::super::expect::{Expect, ExpectResult};
use super::super::plan::ActionPlan;
use crate::action::verdict::NoteLevel;
use crate::forecast::preview::Preview;
use crate::forecast::settle::PlacedPrimitive;
use crate::model::{ChangeKind, CompletedOperation, NodeName, Placement, ResourceId, Simulation, Skeleton, Task, Text};
use crate::situation::Situation;
use crate::situation::headline::Detail;
use crate::situation::operands::list;
use crate::wire::Stamp;

/// The longest wait for first monitors. They follow their start at once, unless they have a `start-delay`.
const MONITOR_LIMIT: Duration = Duration::from_secs(30);

/// The time in which a new monitor of a running instance fails, or shows as pending. Its success leaves no sign in the status.
const MONITOR_DELAY: Duration = Duration::from_secs(2);

/// What must happen before the final placement counts, because that placement can look the same before.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct AwaitedEvents {
    restarts: BTreeSet<PlacedPrimitive>,
    earlier_operations: Vec<CompletedOperation>,
    failures: BTreeSet<ResourceId>,
    /// Each node with its last fencing before.
    fencings: BTreeMap<NodeName, Option<Text>>,
}

impl AwaitedEvents {
    pub(super) fn new(plan: &ActionPlan, preview: &Preview, situation: Situation<'_>) -> Self {
        let mut events = Self::default();
        if plan.intent.is_of_stack() {
            return events;
        }

        let changes = preview.changes().iter().chain(preview.later_changes());
        for restart in changes.filter(|change| change.kind == ChangeKind::Restart && !change.blocked) {
            let node = restart.from.as_ref().or(restart.to.as_ref());
            events.restarts.extend(node.map(|node| PlacedPrimitive::new(&restart.resource, node)));
        }
        events.earlier_operations = situation.status().map_or_default(|status| status.operations.clone());

        for failure in plan.forecast.iter().flat_map(|forecast| &forecast.failures) {
            if plan.forecast.as_ref().is_some_and(|forecast| forecast.fenced.contains(&failure.node)) {
                events.fencings.insert(failure.node.clone(), situation.last_switched(&failure.node));
            } else {
                events.failures.insert(failure.resource.clone());
            }
        }
        events
    }

    /// Drops what has happened. A quick restart shows only in the history of operations.
    pub(super) fn track(&mut self, situation: Situation<'_>) {
        let Some(status) = situation.status() else { return };
        self.restarts.retain(|PlacedPrimitive { resource, node }| {
            let mut operations = status.operations.iter().filter(|one| one.resource == *resource && one.node == *node);
            status.primitives().any(|part| part.id == *resource && part.on.contains(node))
                && operations.all(|one| one.task == Task::Demote || self.earlier_operations.contains(one))
        });
        self.failures
            .retain(|id| !status.failures.iter().chain(&status.failed_probes).any(|failure| failure.is_of(id)));
        self.fencings
            .retain(|node, before| Expect::Fenced(node.clone(), before.clone()).holds(situation) != ExpectResult::Yes);
    }

    /// Whether nothing but restarts is open. An aborted transition can leave them out.
    pub(super) fn awaits_only_restarts(&self) -> bool {
        self.failures.is_empty() && self.fencings.is_empty() && !self.restarts.is_empty()
    }

    /// What has not happened yet.
    pub(super) fn open(&self) -> impl Iterator<Item = String> {
        let restarts = self
            .restarts
            .iter()
            .map(|PlacedPrimitive { resource, node }| format!("{resource} has not restarted on {node}"));
        let failures = self.failures.iter().map(|id| format!("{id} has not failed"));
        restarts.chain(failures).chain(self.fencings.keys().map(|node| format!("{node} was not fenced")))
    }
}

/// The recurring monitors that begin during an action.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct FirstMonitors {
    instances: BTreeSet<PlacedPrimitive>,
    /// The time for what leaves no sign in the status.
    least_wait: Duration,
    since: Option<Stamp>,
}

pub(super) enum MonitorState {
    Awaited,
    Passed,
    /// With the note for the verdict.
    Late(Detail<NoteLevel>),
}

impl FirstMonitors {
    /// The result of a monitor that sets an attribute shows only after this delay.
    pub(super) fn delayed_by(delay: Duration) -> Self {
        let least_wait = if delay.is_zero() { delay } else { (delay + MONITOR_DELAY).min(MONITOR_LIMIT) };
        Self { least_wait, ..Self::default() }
    }

    /// Adds the monitors of a simulation, for the instances that run in the `end`.
    pub(super) fn add(&mut self, simulation: &Simulation, skeleton: &Skeleton, end: &Placement) {
        let changes =
            simulation.changes.iter().flatten().filter(|change| !change.blocked && change.kind != ChangeKind::Reload);
        let changed: BTreeSet<_> = changes
            .filter_map(|change| {
                Some(PlacedPrimitive::new(&change.resource, change.to.as_ref().or(change.from.as_ref())?))
            })
            .collect();

        let mut monitored: BTreeSet<_> = PlacedPrimitive::monitored_in(simulation).collect();
        if !monitored.is_subset(&changed) {
            self.least_wait = self.least_wait.max(MONITOR_DELAY);
        }
        // A plan that was not carried out has no operations.
        if simulation.steps.is_none() {
            monitored.extend(
                changed
                    .into_iter()
                    .filter(|own| skeleton.resources.get(&own.resource).is_some_and(|it| !it.monitors.is_empty())),
            );
        }

        self.instances.extend(monitored);
        self.instances.retain(|instance| instance.role_in(end).is_some());
        self.since = None;
    }

    /// Adds the same monitors on nodes on which their resources can start instead.
    pub(super) fn also_on<'a>(&mut self, nodes: impl Iterator<Item = &'a NodeName>) {
        let others: Vec<_> = nodes
            .flat_map(|node| self.instances.iter().map(move |own| PlacedPrimitive::new(&own.resource, node)))
            .collect();
        self.instances.extend(others);
    }

    /// The first call begins the wait.
    pub(super) fn state(&mut self, situation: Situation<'_>) -> MonitorState {
        let waited = situation.now.since(*self.since.get_or_insert(situation.now));
        let Some(status) = situation.status() else { return MonitorState::Passed };
        let open = self.instances.iter().filter(|PlacedPrimitive { resource, node }| {
            let part = status.primitives().find(|part| part.id == *resource && part.on.contains(node));
            part.is_some_and(|part| {
                part.pending.is_some() || !status.monitored.contains(&(resource.clone(), node.clone()))
            })
        });

        let hangs =
            open.clone().any(|own| status.primitives().any(|part| part.id == own.resource && part.pending.is_some()));
        let open: Vec<_> = open.map(|PlacedPrimitive { resource, node }| format!("{resource} on {node}")).collect();
        if open.is_empty() && waited >= self.least_wait {
            MonitorState::Passed
        } else if waited < MONITOR_LIMIT {
            MonitorState::Awaited
        } else if hangs {
            MonitorState::Late(Detail::new(
                NoteLevel::Warning,
                format!("no result yet of the first monitor of {}", list(&open)),
            ))
        } else {
            MonitorState::Late(Detail::new(
                NoteLevel::Information,
                format!("still to come: the first monitor of {}", list(&open)),
            ))
        }
    }
}
