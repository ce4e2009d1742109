//! The services of the past: from a configuration, or else from the operations in the logs.

use std::collections::{BTreeMap, BTreeSet};

use super::super::changes::InputChange;
use super::super::occurrence::{AgentCall, CallResult, CallTask, NodeNews, Occurrence, OccurrenceKind, SchedulingNews};
use super::super::story::IncidentKind::ActiveTwice;
use super::super::timeline::Timeline;
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::AgentJob;
use crate::model::{NodeName, Role, ServiceShape, Text};

const CONTAINER_ENGINES: [&str; 3] = ["docker", "podman", "rkt"];

/// The most services that are taken from logs. An archive could name a million.
const MOST_LOGGED: usize = 2000;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PastService {
    pub(crate) id: Text,
    pub(crate) kind: ServiceShape,
    /// The resources that must all run. A bundle without a primitive has its own id, which stands for its containers.
    pub(crate) parts: Vec<Text>,
    pub(crate) is_bundle: bool,
    /// The connection to a Remote node, and a measurement, are followed like a service, but have no downtime.
    pub(crate) lacks_clients: bool,
    /// The DRBD resources that it manages.
    pub(super) volumes: Vec<Text>,
    /// The resources that it is colocated with.
    pub(super) follows: Vec<Text>,
}

impl PastService {
    /// The top-level resources, without fence devices.
    pub(crate) fn all_in(cib: CibElement<'_>) -> Vec<Self> {
        let tops = cib.section("resources").into_iter().flat_map(CibElement::children);
        let mut services: Vec<_> = tops.filter_map(Self::of).collect();
        if services.iter().all(|service| service.volumes.is_empty()) {
            return services;
        }
        let colocations = cib.in_section("constraints", "rsc_colocation");
        for colocation in colocations.filter(|colocation| !colocation.get("score").starts_with('-')) {
            let members: Vec<_> = colocation.all("resource_ref").into_iter().map(CibElement::id).collect();
            for service in &mut services {
                if service.has(colocation.get("rsc")) || members.iter().any(|member| service.has(member)) {
                    service
                        .follows
                        .extend(members.iter().copied().chain(colocation.attribute("with-rsc")).map(Text::new));
                }
            }
        }
        services
    }

    fn named(id: Text, kind: ServiceShape) -> Self {
        Self {
            parts: vec![id.clone()],
            id,
            kind,
            is_bundle: false,
            lacks_clients: false,
            volumes: Vec::new(),
            follows: Vec::new(),
        }
    }

    fn of(top: CibElement<'_>) -> Option<Self> {
        let kind = match top.name() {
            "bundle" => bundle_kind(top),
            _ if top.is_promotable() => ServiceShape::Promotable,
            "clone" => ServiceShape::Clone,
            _ => ServiceShape::Single,
        };
        let service = Self { is_bundle: top.name() == "bundle", ..Self::named(Text::new(top.attribute("id")?), kind) };
        let mut primitives = top.all("primitive");
        primitives.retain(|part| !part.is_fence_device());
        if primitives.is_empty() {
            return service.is_bundle.then_some(service);
        }
        let managers = primitives.iter().filter(|part| part.job() == Some(AgentJob::Drbd));
        let volumes = managers.filter_map(|part| part.parameter("drbd_resource")).map(Text::new).collect();
        let lacks_clients = primitives
            .iter()
            .all(|part| part.job().is_some_and(|job| job == AgentJob::Connection || job.only_observes()));
        Some(Self {
            parts: primitives.iter().map(|part| Text::new(part.id())).collect(),
            volumes,
            lacks_clients,
            ..service
        })
    }

    /// Whether a name means this service, one of its resources, or one of its containers.
    pub(crate) fn has(&self, resource: &str) -> bool {
        self.id == resource || self.parts.iter().any(|part| *part == resource) || self.replica_in(resource).is_some()
    }

    /// Whether the result of a probe or a monitor shows that a resource serves.
    pub(super) fn is_served_by(&self, call: &AgentCall) -> bool {
        match call.result {
            CallResult::Ok => self.kind.serves_as(&Role::Started),
            CallResult::Promoted => self.kind.serves_as(&Role::Promoted),
            _ => false,
        }
    }

    /// The guest node `web-0` for the container `web-podman-0` of a bundle.
    pub(super) fn replica_in(&self, container: &str) -> Option<NodeName> {
        let suffix = self.is_bundle.then_some(container)?.strip_prefix(self.id.as_str())?;
        let (engine, number) = suffix.strip_prefix('-')?.split_once('-')?;
        CONTAINER_ENGINES.contains(&engine).then(|| NodeName::new(&format!("{}-{number}", self.id)))
    }

    /// Without a CIB, each resource is a service of its own, because logs do not name groups.
    pub(crate) fn all_logged(Timeline { occurrences, fence_devices, .. }: &Timeline) -> Vec<Self> {
        let mut resources: BTreeMap<&Text, LoggedResource<'_>> = BTreeMap::new();
        for occurrence in occurrences {
            match &occurrence.what {
                _ if resources.len() >= MOST_LOGGED => break,
                OccurrenceKind::Operation(call) => resources.entry(&call.resource).or_default().apply(call),
                OccurrenceKind::Scheduling(SchedulingNews::Trigger(InputChange {
                    kind: ActiveTwice,
                    subject: Some(resource),
                    ..
                })) => {
                    resources.entry(resource).or_default().is_single = true;
                }
                OccurrenceKind::Scheduling(SchedulingNews::Planned(action)) if action.is_instance => {
                    let resource = resources.entry(&action.resource).or_default();
                    resource.has_run_twice = true;
                    resource.has_roles |= action.is_promoted;
                }
                OccurrenceKind::Scheduling(SchedulingNews::Planned(action))
                    if action.from.is_some() && action.to.is_some() && action.from != action.to =>
                {
                    resources.entry(&action.resource).or_default().is_single = true;
                }
                OccurrenceKind::Node(node, NodeNews::Lost | NodeNews::Started | NodeNews::Fenced { .. }) => {
                    for resource in resources.values_mut() {
                        resource.running.remove(node);
                    }
                }
                _ => {}
            }
        }
        resources.retain(|id, _| !fence_devices.contains(*id));
        let calls = occurrences.iter().filter_map(Occurrence::agent_call);
        let nodes: BTreeSet<_> = calls.map(|call| call.node.as_str()).collect();
        let services = resources.into_iter().map(|(id, resource)| Self::named(id.clone(), resource.kind()));
        services.map(|service| Self { lacks_clients: nodes.contains(service.id.as_str()), ..service }).collect()
    }
}

fn bundle_kind(bundle: CibElement<'_>) -> ServiceShape {
    let container = CONTAINER_ENGINES.into_iter().find_map(|engine| bundle.child(engine));
    let number = |name: &str| container?.attribute(name)?.parse::<u32>().ok();
    if number("promoted-max").or(number("masters")) > Some(0) && bundle.child("primitive").is_some() {
        ServiceShape::Promotable
    } else if number("replicas") > Some(1) {
        ServiceShape::Clone
    } else {
        ServiceShape::Single
    }
}

/// What the operations of a resource show about its kind.
#[derive(Default)]
struct LoggedResource<'a> {
    running: BTreeSet<&'a NodeName>,
    /// The nodes on which it has stopped since its last start.
    stopped: BTreeSet<&'a NodeName>,
    has_run_twice: bool,
    has_roles: bool,
    /// The scheduler has moved it, or has objected to a second instance.
    is_single: bool,
}

impl<'a> LoggedResource<'a> {
    fn apply(&mut self, call: &'a AgentCall) {
        self.has_roles |=
            matches!(call.task, CallTask::Promote | CallTask::Demote) || call.result == CallResult::Promoted;
        self.is_single |= call.task == CallTask::Migrate;
        if call.task == CallTask::Start {
            self.stopped.clear();
        }
        match (call.task, &call.result) {
            (CallTask::Start | CallTask::Monitor, CallResult::Ok) => drop(self.running.insert(&call.node)),
            (CallTask::Stop, CallResult::Ok) => {
                self.running.remove(&call.node);
                self.stopped.insert(&call.node);
            }
            _ => {}
        }
        self.has_run_twice |= self.running.len() > 1 || self.stopped.len() > 1;
    }

    fn kind(&self) -> ServiceShape {
        if self.has_roles {
            ServiceShape::Promotable
        } else if self.has_run_twice && !self.is_single {
            ServiceShape::Clone
        } else {
            ServiceShape::Single
        }
    }
}
