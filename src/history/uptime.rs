//! Follows where each service runs. It is down while one of its resources runs nowhere, or is promoted nowhere.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::ServiceDowntime;
use super::occurrence::{AgentCall, CallResult, CallTask};
use crate::action::TimeRange;
use crate::model::cib::CibElement;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// Added to both ends of a time, for clocks that count as equal.
const CLOCK_MARGIN: Duration = Duration::from_millis(125);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct PastService {
    id: Text,
    pub(super) kind: ServiceKind,
    parts: Vec<Text>,
}

/// Where a service runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ServiceKind {
    /// On one node: a primitive or a group.
    Single,
    /// On several nodes.
    Clone,
    /// On several nodes, with the role Promoted.
    Promotable,
    /// In containers.
    Bundle,
}

impl PastService {
    /// The top-level resources, without fence devices.
    pub(super) fn all_in(cib: CibElement<'_>) -> Vec<Self> {
        cib.section("resources").into_iter().flat_map(CibElement::children).filter_map(Self::of).collect()
    }

    fn of(top: CibElement<'_>) -> Option<Self> {
        let id = Text::new(top.attribute("id")?);
        let kind = match top.name() {
            "bundle" => return Some(Self { id, kind: ServiceKind::Bundle, parts: Vec::new() }),
            _ if top.is_promotable() => ServiceKind::Promotable,
            "clone" => ServiceKind::Clone,
            _ => ServiceKind::Single,
        };
        let primitives = top.all("primitive").into_iter().filter(|part| !part.is_fence_device());
        let parts: Vec<_> = primitives.map(|part| Text::new(part.id())).collect();
        (!parts.is_empty()).then_some(Self { id, kind, parts })
    }
}

/// Whether a resource is known to have stopped. One on a lost node can serve its clients until the fencing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stopped {
    Surely,
    Possibly,
}

#[derive(Default)]
pub(super) struct Uptime<'a> {
    pub(super) services: &'a [PastService],
    /// Where a resource serves, and since when. One without an entry is unknown.
    serving: BTreeMap<Text, BTreeMap<NodeName, Stamp>>,
    /// Resources whose monitor has failed, and that were not stopped since.
    failed: BTreeSet<(Text, NodeName)>,
    /// The downtimes without an end, by their positions.
    open: BTreeMap<Text, (usize, Stopped)>,
    pub(super) downtimes: Vec<ServiceDowntime>,
}

impl<'a> Uptime<'a> {
    pub(super) fn service_of(&self, resource: &Text) -> Option<&'a PastService> {
        self.services.iter().find(|service| service.parts.contains(resource))
    }

    /// The position of the downtime in which the service of a resource is.
    pub(super) fn downtime_of(&self, resource: &Text) -> Option<usize> {
        self.open.get(&self.service_of(resource)?.id).map(|(position, _)| *position)
    }

    pub(super) fn open_downtimes(&self) -> impl Iterator<Item = usize> {
        self.open.values().map(|(position, _)| *position)
    }

    pub(super) fn serves_on(&self, node: &NodeName) -> bool {
        self.serving.values().any(|nodes| nodes.contains_key(node))
    }

    pub(super) fn serving_since(&self, call: &AgentCall) -> Option<Stamp> {
        self.serving.get(&call.resource)?.get(&call.node).copied()
    }

    /// Whether this is the good result of a monitor for the role Stopped.
    pub(super) fn is_rightly_stopped(&self, call: &AgentCall) -> bool {
        let is_single = self.service_of(&call.resource).is_some_and(|service| service.kind == ServiceKind::Single);
        let runs_elsewhere = self.serving.get(&call.resource).is_some_and(|nodes| !nodes.contains_key(&call.node));
        (call.task, &call.result) == (CallTask::Monitor, &CallResult::NotRunning) && is_single && runs_elsewhere
    }

    /// `decided`: when the scheduler asked for it, at the earliest.
    pub(super) fn apply(&mut self, call: &AgentCall, time: TimeRange, decided: Stamp) {
        let Some(service) = self.service_of(&call.resource) else { return };
        let is_promotable = service.kind == ServiceKind::Promotable;
        let (begins, serves) =
            if is_promotable { (CallTask::Promote, CallResult::Promoted) } else { (CallTask::Start, CallResult::Ok) };
        let instance = (call.resource.clone(), call.node.clone());
        let since = self.serving_since(call);
        match call.task {
            CallTask::Probe if call.result == serves => self.add(service, call, time),
            CallTask::Probe => {
                if let Some(since) = since.filter(|_| call.result == CallResult::NotRunning) {
                    self.remove(service, call, TimeRange::between(since, time.latest), Stopped::Surely);
                }
            }
            CallTask::Monitor if !call.is_failure() => {
                let is_unknown = !self.serving.contains_key(&call.resource);
                if call.result == serves && (self.failed.remove(&instance) || is_unknown) {
                    self.add(service, call, time);
                }
            }
            _ if call.is_failure() => {
                self.failed.insert(instance);
                let stopped = if call.result == CallResult::NotRunning { Stopped::Surely } else { Stopped::Possibly };
                self.remove(service, call, time, stopped);
            }
            CallTask::Stop | CallTask::Demote => {
                self.failed.remove(&instance);
                self.remove(service, call, time, Stopped::Surely);
            }
            CallTask::Migrate => self.add(service, call, time),
            task if task == begins => {
                // The CIB has only the last operation: without a log, the stop before it is missing.
                let nodes = self.serving.get(&call.resource).into_iter().flat_map(BTreeMap::keys);
                let replaced: Vec<_> =
                    nodes.filter(|node| service.kind == ServiceKind::Single || **node == call.node).cloned().collect();
                for node in replaced {
                    self.remove(
                        service,
                        &AgentCall { node, ..call.clone() },
                        TimeRange::between(decided, time.latest),
                        Stopped::Surely,
                    );
                }
                self.add(service, call, time);
            }
            _ => {}
        }
    }

    pub(super) fn lose_node(&mut self, node: &NodeName, time: TimeRange, stopped: Stopped) {
        for nodes in self.serving.values_mut() {
            nodes.remove(node);
        }
        self.failed.retain(|(_, failed)| failed != node);
        for service in self.services {
            self.note_down(service, node, time, stopped);
        }
    }

    /// A power loss takes the last records along: a service that seems down may have run again.
    pub(super) fn doubt_downtimes(&mut self) {
        for (_, stopped) in self.open.values_mut() {
            *stopped = Stopped::Possibly;
        }
    }

    fn is_down(&self, service: &PastService) -> bool {
        service.parts.iter().any(|part| self.serving.get(part).is_some_and(BTreeMap::is_empty))
    }

    fn remove(&mut self, service: &PastService, call: &AgentCall, time: TimeRange, stopped: Stopped) {
        // Other instances of a clone may run without a record.
        if service.kind == ServiceKind::Single
            || call.task == CallTask::Demote
            || self.serving.contains_key(&call.resource)
        {
            self.serving.entry(call.resource.clone()).or_default().remove(&call.node);
            self.note_down(service, &call.node, time, stopped);
        }
    }

    fn note_down(&mut self, service: &PastService, node: &NodeName, time: TimeRange, stopped: Stopped) {
        let time = widened(time);
        if let Some((position, known)) = self.open.get_mut(&service.id) {
            let downtime = &mut self.downtimes[*position];
            if *known == Stopped::Possibly && downtime.from_node == *node {
                (downtime.began.latest, *known) = (time.latest, stopped);
            }
        } else if self.is_down(service) {
            self.open.insert(service.id.clone(), (self.downtimes.len(), stopped));
            self.downtimes.push(ServiceDowntime {
                service: service.id.clone(),
                kind: service.kind,
                from_node: node.clone(),
                began: time,
                back: None,
            });
        }
    }

    fn add(&mut self, service: &PastService, call: &AgentCall, time: TimeRange) {
        self.serving.entry(call.resource.clone()).or_default().insert(call.node.clone(), time.earliest);
        if !self.is_down(service)
            && let Some((position, stopped)) = self.open.remove(&service.id)
        {
            let downtime = &mut self.downtimes[position];
            // What is found running may have run all the time.
            if stopped == Stopped::Possibly || matches!(call.task, CallTask::Probe | CallTask::Monitor) {
                downtime.began.latest = time.latest;
            }
            downtime.back = Some((widened(time), call.node.clone()));
        }
    }
}

/// The end of an operation that only a CIB tells can be in the next second.
fn widened(time: TimeRange) -> TimeRange {
    let is_rough = time.latest == super::occurrence::end_of_second(time.latest);
    TimeRange::between(
        time.earliest.before(CLOCK_MARGIN),
        time.latest + CLOCK_MARGIN + Duration::from_secs(is_rough.into()),
    )
}
