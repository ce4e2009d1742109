//! Follows where each service runs. It is down while one of its resources runs nowhere, or is promoted nowhere.

mod loss_time;
mod resumption;
mod services;
mod signs;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

/// The latest likely end of a service after the start of its stop.
const EARLY_IN_STOP: Duration = Duration::from_secs(1);

pub(super) use loss_time::{TOKEN_MARGIN, longest_pause, silence_before};
pub(super) use services::PastService;

use super::downtime::{DowntimeOnset, Interruption, LikelyTime, MissingRecord, ServiceDowntime};
use super::occurrence::{
    AgentCall, CallResult, CallTask, NodeNews, Occurrence, OccurrenceKind, SchedulingNews, end_of_second,
};
use super::timeline::Timeline;
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{NodeName, ServiceShape, Text};
use crate::wire::Stamp;

/// Added to both ends of a time, for clocks that count as equal.
const CLOCK_MARGIN: Duration = Duration::from_millis(125);

/// The interval and the timeout of a monitor, where the records do not have them.
const USUAL_INTERVAL: Duration = Duration::from_secs(10);
const USUAL_TIMEOUT: Duration = Duration::from_secs(20);

/// Few monitors have a longer interval than this.
const LONG_INTERVAL: Duration = Duration::from_mins(2);

/// Whether a resource is known to have stopped. One on a lost node can serve its clients until the fencing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stopped {
    Surely,
    Possibly,
}

/// How a resource has stopped serving.
#[derive(Clone, Copy)]
struct Cessation {
    time: LikelyTime,
    onset: DowntimeOnset,
    stopped: Stopped,
    is_orderly: bool,
}

struct OpenDowntime {
    position: usize,
    stopped: Stopped,
    is_orderly: bool,
    results: BTreeMap<(Text, NodeName), signs::LastResult>,
}

pub(super) struct Uptime<'a> {
    timeline: &'a Timeline,
    pub(super) services: &'a [PastService],
    /// The first of these services that has a name as its own, or as that of a part.
    by_name: BTreeMap<&'a Text, &'a PastService>,
    /// The number of configurations that have come into force.
    configurations: usize,
    /// Where a resource serves, and since when. One without an entry is unknown.
    serving: BTreeMap<Text, BTreeMap<NodeName, Stamp>>,
    /// Where a resource that has not served yet was found stopped, or failed to start.
    unstarted: BTreeMap<Text, BTreeSet<NodeName>>,
    /// The services that have run with all their resources, and when they last began to.
    established: BTreeMap<Text, Stamp>,
    /// The nodes on which each clone has had an operation.
    clone_nodes: BTreeMap<Text, BTreeSet<NodeName>>,
    /// Resources whose monitor has failed, and that were not stopped since.
    failed: BTreeSet<(Text, NodeName)>,
    /// Where a plan has seen the resources that have no result yet.
    planned_on: BTreeMap<Text, NodeName>,
    /// The node of each replica of a bundle.
    hosts: BTreeMap<NodeName, NodeName>,
    lost: BTreeMap<NodeName, Cessation>,
    /// What served on each lost node that may only stand still.
    suspended: BTreeMap<NodeName, resumption::SuspendedNode>,
    /// The nodes of a split that no fencing has decided.
    apart: BTreeSet<NodeName>,
    /// Whether the records show when the present occurrence began.
    has_beginning: bool,
    open: BTreeMap<Text, OpenDowntime>,
    pub(super) downtimes: Vec<ServiceDowntime>,
}

impl<'a> Uptime<'a> {
    pub(super) fn of(timeline: &'a Timeline) -> Self {
        Self {
            timeline,
            services: &[],
            by_name: BTreeMap::new(),
            configurations: 0,
            serving: BTreeMap::new(),
            unstarted: BTreeMap::new(),
            established: BTreeMap::new(),
            clone_nodes: BTreeMap::new(),
            failed: BTreeSet::new(),
            planned_on: BTreeMap::new(),
            hosts: BTreeMap::new(),
            lost: BTreeMap::new(),
            suspended: BTreeMap::new(),
            apart: BTreeSet::new(),
            has_beginning: false,
            open: BTreeMap::new(),
            downtimes: Vec::new(),
        }
    }

    /// Goes on to the next occurrence.
    pub(super) fn advance(&mut self, occurrence: &Occurrence) {
        let configurations = &self.timeline.services;
        while let Some((since, services)) =
            configurations.get(self.configurations).filter(|(since, _)| *since <= occurrence.at)
        {
            self.configurations += 1;
            self.services = services;
            self.by_name.clear();
            for service in services {
                for name in service.parts.iter().chain([&service.id]) {
                    self.by_name.entry(name).or_insert(service);
                }
            }
            self.forget_deleted(*since);
        }
        self.has_beginning = occurrence.earliest.is_some();
        match &occurrence.what {
            OccurrenceKind::Node(node, NodeNews::Joined | NodeNews::Started) => {
                self.lost.remove(node);
                self.apart.remove(node);
            }
            OccurrenceKind::Node(node, NodeNews::Apart) => drop(self.apart.insert(node.clone())),
            OccurrenceKind::Scheduling(SchedulingNews::Planned(action)) => self.read_plan(action, occurrence.at),
            OccurrenceKind::Operation(call) => self.read_call(occurrence, call),
            _ => {}
        }
    }

    /// What is deleted is not down, and a later resource with its name has a first start again.
    fn forget_deleted(&mut self, at: Stamp) {
        let parts: BTreeSet<_> = self.services.iter().flat_map(|service| &service.parts).collect();
        let ids: BTreeSet<_> = self.services.iter().map(|service| &service.id).collect();
        let down: BTreeSet<_> =
            self.services.iter().filter(|service| self.is_down(service)).map(|service| &service.id).collect();
        self.serving.retain(|resource, _| parts.contains(resource));
        self.established.retain(|id, _| ids.contains(id));
        for (_, open) in self.open.extract_if(.., |id, _| !down.contains(id)) {
            let downtime = &mut self.downtimes[open.position];
            let node = downtime.from_node.clone();
            downtime.end(LikelyTime::middle(TimeRange::between(at, end_of_second(at))), &node);
            downtime.interruption = if open.is_orderly || downtime.interruption == Interruption::Retired {
                Interruption::Retired
            } else {
                Interruption::DownUntilDeleted
            };
        }
    }

    /// The node on which a resource still seems to run when it starts on another one.
    pub(super) fn replaced_node(&self, call: &AgentCall) -> Option<NodeName> {
        let service = self.service_of(&call.resource)?;
        let other = self.serving.get(&call.resource)?.keys().find(|node| **node != call.node);
        other.filter(|_| service.kind == ServiceShape::Single && call.task == CallTask::Start).cloned()
    }

    pub(super) fn service_of(&self, resource: &Text) -> Option<&'a PastService> {
        let of_container = || self.services.iter().find(|service| service.replica_in(resource).is_some());
        self.by_name.get(resource).copied().or_else(of_container)
    }

    /// The position of the downtime in which the service of a resource is.
    pub(super) fn downtime_of(&self, resource: &Text) -> Option<usize> {
        self.open.get(&self.service_of(resource)?.id).map(|open| open.position)
    }

    pub(super) fn open_downtimes(&self) -> impl Iterator<Item = usize> {
        self.open.values().map(|open| open.position)
    }

    pub(super) fn serves_on(&self, node: &NodeName) -> bool {
        self.serving.values().flat_map(BTreeMap::keys).any(|place| place == node || self.host_of(place) == node)
    }

    /// On the other side of a split, a resource runs until the log of its node shows a stop.
    fn runs_apart(&self, node: &NodeName, at: Stamp) -> bool {
        self.apart.contains(node) && self.timeline.has_log(node, at)
    }

    fn host_of<'n>(&'n self, place: &'n NodeName) -> &'n NodeName {
        self.hosts.get(place).unwrap_or(place)
    }

    pub(super) fn serving_since(&self, call: &AgentCall) -> Option<Stamp> {
        self.serving.get(&call.resource)?.get(&call.node).copied()
    }

    /// The services that can write to a DRBD resource on a node. The resource stands for those that are unknown.
    pub(super) fn writers_of(&self, volume: &Text, node: &NodeName) -> Vec<Text> {
        let Some(manager) = self.services.iter().find(|service| service.volumes.contains(volume)) else {
            return vec![Text::from(format!("DRBD {volume}"))];
        };
        let mut promoted = manager.parts.iter().filter_map(|part| self.serving.get(part));
        if promoted.any(|nodes| !nodes.is_empty() && !nodes.contains_key(node)) {
            return Vec::new();
        }
        let others = self.services.iter().filter(|service| service.id != manager.id);
        let writers = others.filter(|service| service.follows.iter().any(|followed| manager.has(followed)));
        let writers: Vec<_> = writers.map(|service| service.id.clone()).collect();
        if writers.is_empty() { vec![manager.id.clone()] } else { writers }
    }

    /// Whether this is the good result of a monitor for the role Stopped.
    pub(super) fn is_rightly_stopped(&self, call: &AgentCall) -> bool {
        (call.task, &call.result) == (CallTask::Monitor, &CallResult::NotRunning)
            && self.service_of(&call.resource).is_some_and(|service| service.kind == ServiceShape::Single)
            && self.serving.get(&call.resource).is_some_and(|nodes| !nodes.contains_key(&call.node))
    }

    /// `decided`: when the scheduler asked for it, at the earliest.
    pub(super) fn apply(&mut self, call: &AgentCall, time: TimeRange, decided: Stamp) {
        let Some(service) = self.service_of(&call.resource) else { return };
        let Some(replica) = service.replica_in(&call.resource) else {
            return self.apply_to(service, call, time, decided);
        };
        let is_running = call.result == CallResult::Ok && call.task != CallTask::Stop;
        if is_running || call.task != CallTask::Probe && !self.hosts.contains_key(&replica) {
            self.hosts.insert(replica.clone(), call.node.clone());
        }
        // The end of a container ends the resource in it. Its start is enough only if there is none.
        if let Some(part) = service.parts.first().filter(|part| !is_running || **part == service.id)
            && self.hosts.get(&replica) == Some(&call.node)
        {
            self.apply_to(service, &AgentCall { resource: part.clone(), node: replica, ..call.clone() }, time, decided);
        }
    }

    fn apply_to(&mut self, service: &PastService, call: &AgentCall, time: TimeRange, decided: Stamp) {
        if service.kind == ServiceShape::Clone {
            self.clone_nodes.entry(service.id.clone()).or_default().insert(call.node.clone());
        }
        let begins = if service.kind == ServiceShape::Promotable { CallTask::Promote } else { CallTask::Start };
        let serves = service.is_served_by(call);
        let instance = (call.resource.clone(), call.node.clone());
        let is_unknown = !self.serving.contains_key(&call.resource);
        let is_failed_start = call.is_failure() && matches!(call.task, CallTask::Start | CallTask::Promote);
        match call.task {
            CallTask::Probe if serves => self.add(service, call, time),
            task if is_unknown && (task == CallTask::Probe || is_failed_start) => {
                self.unstarted.entry(call.resource.clone()).or_default().insert(call.node.clone());
            }
            CallTask::Probe => {
                if let Some(since) = self.serving_since(call).filter(|_| call.result == CallResult::NotRunning) {
                    let time = self.unnoticed_stop(&call.node, TimeRange::between(since, time.latest));
                    let onset = DowntimeOnset::NodeLoss;
                    self.remove(service, call, Cessation { time, onset, stopped: Stopped::Surely, is_orderly: false });
                }
            }
            CallTask::Monitor if !call.is_failure() => {
                let is_news = serves && (self.failed.remove(&instance) || is_unknown);
                if is_news && !self.precedes_its_start(service, call, time.latest) {
                    self.add(service, call, time);
                }
            }
            _ if call.is_failure() => {
                self.failed.insert(instance);
                let stopped = if call.result == CallResult::NotRunning { Stopped::Surely } else { Stopped::Possibly };
                let time = self.failure_time(call, time);
                let onset = if call.only_checks() { DowntimeOnset::FailedMonitor } else { DowntimeOnset::Operation };
                self.remove(service, call, Cessation { time, onset, stopped, is_orderly: false });
            }
            CallTask::Stop | CallTask::Demote => {
                self.failed.remove(&instance);
                let mut stop = orderly(time, DowntimeOnset::Operation);
                // A service that is stopping does not serve, however long that takes.
                stop.time.likeliest = stop.time.likeliest.min(time.earliest + EARLY_IN_STOP);
                self.remove(service, call, stop);
            }
            CallTask::Migrate => self.add(service, call, time),
            task if task == begins => {
                // The CIB has only the last operation: without a log, the stop before it is missing.
                let nodes = self.serving.get(&call.resource).into_iter().flat_map(BTreeMap::keys);
                let replaced = nodes.filter(|node| {
                    **node == call.node || service.kind == ServiceShape::Single && !self.runs_apart(node, time.latest)
                });
                let replaced: Vec<_> = replaced.cloned().collect();
                for node in replaced {
                    self.remove(
                        service,
                        &AgentCall { node, ..call.clone() },
                        orderly(TimeRange::between(decided, time.latest), DowntimeOnset::StartElsewhere),
                    );
                }
                self.add(service, call, time);
            }
            _ => {}
        }
        self.note_result(service, call, time.latest);
    }

    /// A resource has failed after its last good monitor, and before the failed one began.
    fn failure_time(&self, call: &AgentCall, mut range: TimeRange) -> LikelyTime {
        if call.task != CallTask::Monitor {
            return LikelyTime::middle(range);
        }
        // Pacemaker records no duration for a monitor that has timed out.
        let timeout = expired_timeout(&call.result).unwrap_or_default();
        range.earliest = range.earliest.before(timeout);
        let began = range.latest.before(timeout);
        let usual = began.before(USUAL_INTERVAL);
        if !self.has_beginning && self.serving_since(call).is_none() {
            range.earliest = range.earliest.min(began.before(LONG_INTERVAL));
        }
        if let Some(paused) = self.maintenance_before(call, began) {
            let paused = paused.before(USUAL_INTERVAL).max(self.serving_since(call).unwrap_or_default());
            range.earliest = range.earliest.min(paused);
        }
        let last_good = if self.has_beginning { range.earliest } else { range.earliest.max(usual) };
        LikelyTime { range, ..LikelyTime::middle(TimeRange::between(last_good, began)) }
    }

    /// The beginning of a maintenance that has paused this monitor until just now.
    fn maintenance_before(&self, monitor: &AgentCall, at: Stamp) -> Option<Stamp> {
        let scopes = self.timeline.maintenance.range(..=at).rev();
        let earlier = scopes.skip_while(|(since, scope)| !scope.pauses(monitor) && at.since(**since) <= USUAL_INTERVAL);
        earlier.take_while(|(_, scope)| scope.pauses(monitor)).last().map(|(since, _)| *since)
    }

    /// When the connection to a Remote or guest node has failed, which is the first sign of its loss.
    fn connection_failure(&self, node: &NodeName) -> Option<LikelyTime> {
        let downtime = &self.downtimes[self.downtime_of(&Text::new(node.as_str()))?];
        (downtime.onset == DowntimeOnset::FailedMonitor)
            .then_some(LikelyTime { range: downtime.began, likeliest: downtime.likely.from })
    }

    /// A resource that a probe finds stopped has most likely ended with the last shutdown of its node.
    fn unnoticed_stop(&self, node: &NodeName, range: TimeRange) -> LikelyTime {
        let shutdown = self.timeline.between(range.earliest, range.latest).iter().rfind(|occurrence| {
            matches!(&occurrence.what, OccurrenceKind::Node(subject, NodeNews::Shutdown | NodeNews::Lost) if subject == node)
        });
        shutdown.map_or(LikelyTime::middle(range), |shutdown| LikelyTime { range, likeliest: shutdown.at })
    }

    pub(super) fn lose_node(&mut self, node: &NodeName, time: TimeRange, stopped: Stopped) {
        self.suspend(node, time, stopped);
        let failure = self.connection_failure(node);
        let mut earliest = failure.map_or(time.earliest, |failure| failure.range.earliest.min(time.earliest));
        for places in self.serving.values_mut() {
            for (_, since) in places.extract_if(.., |place, _| place == node || self.hosts.get(place) == Some(node)) {
                earliest = earliest.max(since);
            }
        }
        for (resource, _) in self.planned_on.extract_if(.., |_, place| place == node) {
            self.unstarted.remove(&resource);
            self.serving.entry(resource).or_default();
        }
        self.failed.retain(|(_, failed)| failed != node);
        let range = TimeRange::between(earliest, time.latest);
        let time = match failure {
            Some(failure) => LikelyTime { range, likeliest: failure.likeliest.max(range.earliest) },
            None => loss_time::loss_time(self.timeline, node, range),
        };
        let loss = Cessation { time, onset: DowntimeOnset::NodeLoss, stopped, is_orderly: false };
        self.lost.insert(node.clone(), loss);
        if loss_time::survival(self.timeline, node, range).is_some() {
            for open in self.open.values().filter(|open| open.stopped == Stopped::Possibly) {
                let downtime = &mut self.downtimes[open.position];
                if downtime.from_node == *node && downtime.likely.from >= range.earliest {
                    downtime.likely.from = loss.time.likeliest;
                }
            }
        }
        for service in self.services {
            self.note_down(service, node, loss);
        }
    }

    /// A power loss takes the last records along: a service that seems down may have run again.
    pub(super) fn doubt_downtimes(&mut self) {
        for open in self.open.values_mut() {
            open.stopped = Stopped::Possibly;
        }
    }

    /// After the last occurrence. Without a stop or a fencing, a service that failed or was lost can still run.
    pub(super) fn finish(&mut self) {
        for open in self.open.values().filter(|open| open.stopped == Stopped::Possibly) {
            self.downtimes[open.position].mark_unknown(MissingRecord::Stop);
        }
    }

    fn is_down(&self, service: &PastService) -> bool {
        service.parts.iter().any(|part| self.serving.get(part).is_some_and(BTreeMap::is_empty))
    }

    fn awaits_first_start(&self, service: &PastService) -> bool {
        !self.established.contains_key(&service.id)
            && service.parts.iter().any(|part| self.unstarted.contains_key(part))
    }

    /// Before the first input, an instance of a clone can run on each node that has recorded nothing about it.
    fn may_run_unseen(&self, service: &PastService, at: Stamp) -> bool {
        let Some(known) = self.clone_nodes.get(&service.id).filter(|_| !service.is_bundle) else { return false };
        self.timeline.transitions.first().is_none_or(|first| *first > at)
            && self.timeline.members.iter().any(|node| !known.contains(node) && !self.lost.contains_key(node))
    }

    fn remove(&mut self, service: &PastService, call: &AgentCall, cessation: Cessation) {
        // Pacemaker also stops what has failed to start.
        let is_unstarted = self.unstarted.get(&call.resource).is_some_and(|nodes| nodes.contains(&call.node));
        // Other instances of a clone may run without a record.
        let was_only_one = service.kind == ServiceShape::Single || call.task == CallTask::Demote;
        if self.serving.contains_key(&call.resource) || was_only_one && !is_unstarted {
            self.unstarted.remove(&call.resource);
            self.serving.entry(call.resource.clone()).or_default().remove(&call.node);
            self.note_down(service, &call.node, cessation);
        }
    }

    fn note_down(&mut self, service: &PastService, place: &NodeName, cessation: Cessation) {
        let Cessation { time, onset, stopped, is_orderly } = cessation;
        let time = widened(time);
        let node = self.host_of(place).clone();
        if let Some(open) = self.open.get_mut(&service.id) {
            let downtime = &mut self.downtimes[open.position];
            if open.stopped == Stopped::Possibly && downtime.from_node == node {
                // A node that is cut off, and then stops the service itself, has run it until then.
                if is_orderly && downtime.onset == DowntimeOnset::NodeLoss {
                    downtime.likely.from = downtime.likely.from.max(time.likeliest);
                }
                downtime.began.latest = time.range.latest.max(downtime.likely.from);
                open.stopped = stopped;
            }
        } else if self.is_down(service)
            && !self.awaits_first_start(service)
            && !self.may_run_unseen(service, time.range.latest)
        {
            let open = OpenDowntime { position: self.downtimes.len(), stopped, is_orderly, results: BTreeMap::new() };
            self.open.insert(service.id.clone(), open);
            let mut downtime = ServiceDowntime::new(&service.id, service.kind, &node, time);
            downtime.onset = onset;
            if service.lacks_clients {
                downtime.interruption = Interruption::Retired;
            }
            downtime.ran_since = self.established.get(&service.id).copied().unwrap_or_default();
            self.downtimes.push(downtime);
        }
    }

    fn add(&mut self, service: &PastService, call: &AgentCall, time: TimeRange) {
        self.serving.entry(call.resource.clone()).or_default().insert(call.node.clone(), time.earliest);
        self.unstarted.remove(&call.resource);
        if self.is_down(service) {
            return;
        }
        if service.parts.iter().all(|part| self.serving.contains_key(part)) {
            self.established.insert(service.id.clone(), time.earliest);
        }
        let Some(open) = self.open.remove(&service.id) else { return };
        let node = self.host_of(&call.node).clone();
        let has_survived = self.has_survived(&open, call, time.latest);
        let downtime = &mut self.downtimes[open.position];
        if has_survived {
            downtime.interruption = Interruption::Retired;
        }
        // What is found running may have run all the time.
        if open.stopped == Stopped::Possibly || matches!(call.task, CallTask::Probe | CallTask::Monitor) {
            downtime.began.latest = time.latest;
        }
        let rounding = if is_rough(time) { Duration::from_millis(500) } else { Duration::ZERO };
        downtime.end(widened(LikelyTime { range: time, likeliest: time.latest.before(rounding) }), &node);
    }
}

/// The time in `Timed Out after 1m30s`; `None`: the operation has not timed out.
fn expired_timeout(result: &CallResult) -> Option<Duration> {
    let CallResult::Failed(text) = result else { return (*result == CallResult::TimedOut).then_some(USUAL_TIMEOUT) };
    let text = text.to_lowercase();
    let stated = text.strip_prefix("timed out")?.strip_prefix(" after ");
    let stated = stated.and_then(|rest| rest.split(' ').next()?.parse::<jiff::SignedDuration>().ok());
    Some(stated.map_or(USUAL_TIMEOUT, jiff::SignedDuration::unsigned_abs))
}

fn orderly(time: TimeRange, onset: DowntimeOnset) -> Cessation {
    Cessation { time: LikelyTime::middle(time), onset, stopped: Stopped::Surely, is_orderly: true }
}

/// Whether the record has only whole seconds.
fn is_rough(time: TimeRange) -> bool {
    time.latest == end_of_second(time.latest)
}

/// The end of an operation that only a CIB tells can be in the next second.
fn widened(time: LikelyTime) -> LikelyTime {
    let latest = time.range.latest + CLOCK_MARGIN + Duration::from_secs(is_rough(time.range).into());
    LikelyTime { range: TimeRange::between(time.range.earliest.before(CLOCK_MARGIN), latest), ..time }
}
