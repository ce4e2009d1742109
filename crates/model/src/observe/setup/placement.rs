//! The constraints that decide whether a service can follow its storage to another node.

use std::collections::BTreeMap;

use super::ConfiguredResource;
use crate::model::cluster::findings::setup::{VolumePlacement, confined};
use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::tools::known_agents::KnownAgent;
use crate::model::{Finding, Location, NodeName, Score};
use crate::observe::{location, locations};

/// The primitives with an agent.
pub fn with_agent(entry: CibElement<'_>, agent: KnownAgent) -> Vec<CibElement<'_>> {
    entry.all("primitive").into_iter().filter(|one| one.known_agent() == Some(agent)).collect()
}

/// The resource that mounts a DRBD resource.
pub fn mount_of<'c>(cib: CibElement<'c>, file: &ConfiguredResource) -> Option<CibElement<'c>> {
    let device = format!("/dev/drbd{}", file.hosts().find_map(|host| file.number(host, "device"))?);
    let mut mounts = with_agent(cib, KnownAgent::Filesystem).into_iter();
    mounts.find(|mount| mount.parameter("device") == Some(&device) || mounted_name(*mount) == Some(&file.name))
}

fn mounted_name(mount: CibElement<'_>) -> Option<&str> {
    mount.parameter("device")?.strip_prefix("/dev/drbd/by-res/")?.split('/').next()
}

/// The constraints of a kind that name each of these resources, or a part of it.
pub fn constraints_between<'c>(
    cib: CibElement<'c>,
    kind: &'static str,
    resources: &[CibElement<'_>],
) -> Vec<CibElement<'c>> {
    let names = |constraint: CibElement<'_>, resource: &CibElement<'_>| {
        constraint.constrained_ids().any(|id| resource.find(id).is_some())
    };
    let mut constraints = resources.first().map_or_default(|first| cib.constraints_naming(*first));
    constraints.retain(|one| one.name() == kind && resources.iter().all(|resource| names(*one, resource)));
    constraints
}

/// The constraints of the clone around a DRBD agent, and of the service that mounts its volume.
pub fn volume_placement<'c>(
    cib: CibElement<'c>,
    agent: CibElement<'c>,
    mount: Option<CibElement<'c>>,
) -> VolumePlacement {
    let clone = agent.top_resource();
    let service = mount.map(CibElement::top_resource);
    let resources = [clone].into_iter().chain(service);
    let constraints = resources.flat_map(|resource| constraints_between(cib, "rsc_location", &[resource]));
    let by_id: BTreeMap<_, _> = constraints.map(|one| (one.id(), one)).filter(|(id, _)| !id.is_empty()).collect();
    VolumePlacement { locations: by_id.into_values().map(location).collect() }
}

/// The services that their locations allow on one node at most. The monitor takes that as intended, so only a change reports it.
pub(super) fn confined_services(cib: CibElement<'_>) -> Vec<Finding> {
    let nodes: Vec<_> = cib.in_section("nodes", "node").map(|node| NodeName::new(node.get("uname"))).collect();
    let Some(resources) = cib.section("resources").filter(|_| nodes.len() > 1) else { return Vec::new() };
    let is_opt_in = cib.option("symmetric-cluster").and_then(parse_bool) == Some(false);
    let mut by_service: BTreeMap<&str, Vec<Location>> = BTreeMap::new();
    for location in locations(cib) {
        if let Some(resource) = location.resource.as_ref().and_then(|id| resources.find(id)) {
            by_service.entry(resource.top_resource().id()).or_default().push(location);
        }
    }
    let services = resources.children().filter(|service| !service.resources().any(CibElement::is_fence_device));
    let problems = services.filter_map(|service| {
        let own = by_service.get(service.id())?;
        let allowed: Vec<_> = nodes.iter().filter(|node| allows(own, node, is_opt_in)).collect();
        (allowed.len() < 2).then(|| confined(&service.id().into(), allowed.first().copied()))
    });
    problems.collect()
}

fn allows(locations: &[Location], node: &NodeName, is_opt_in: bool) -> bool {
    let mut of_node = locations.iter().filter(|location| location.node.as_ref() == Some(node)).peekable();
    // A rule may select any node.
    let is_enabled = !is_opt_in || of_node.peek().is_some() || locations.iter().any(|location| location.node.is_none());
    is_enabled && of_node.all(|location| location.score != Some(Score::MinusInfinity))
}
