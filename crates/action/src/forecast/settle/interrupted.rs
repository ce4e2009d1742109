//! The services that a plan of the scheduler interrupts.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{Change, Item, NodeName, PacemakerStatus, Placement, Primitive, ResourceId, ServicePart};
use crate::situation::Situation;

/// The services that these changes interrupt, each with its primitives. A service on a clone of DRBD stands for that
/// clone too.
pub(crate) fn interrupted(changes: &[Change], situation: Situation<'_>) -> Vec<(ResourceId, Vec<ResourceId>)> {
    let with_parts = |root: &Item| (root.id().clone(), root.primitives().map(|part| part.id.clone()).collect());
    interrupted_services(changes, &BTreeSet::new(), situation).into_iter().map(with_parts).collect()
}

/// The same, if some nodes are fenced too. No change shows the end of an unmanaged resource there.
pub(crate) fn interrupted_services<'a>(
    changes: &[Change],
    fenced: &BTreeSet<NodeName>,
    situation: Situation<'a>,
) -> Vec<&'a Item> {
    let gone = situation.status().map_or_default(PacemakerStatus::gone_nodes);
    // A guest node ends with its host.
    let mut fenced = fenced.clone();
    let has_fenced_host = |node: &&NodeName| {
        situation.status().and_then(|status| status.host_of(node)).is_some_and(|host| fenced.contains(host))
    };
    let guests: Vec<_> = situation.nodes().into_iter().filter(has_fenced_host).cloned().collect();
    fenced.extend(guests);

    let stops = Stops::of(changes);
    let is_interrupted =
        |root: &&Item| root.service_parts().iter().any(|part| loses_all_instances(part, &stops, &fenced, &gone));
    let roots = situation.status().into_iter().flat_map(|status| &status.resources).filter(is_interrupted);
    let (mut disks, mut services): (Vec<_>, Vec<_>) = roots.partition(|root| root.primitives().all(Primitive::is_drbd));
    keep_unused(&mut disks, &services, situation);
    services.append(&mut disks);
    services
}

/// Keeps the disks that carry none of these services. Without the constraints, each service may be on each disk.
fn keep_unused(disks: &mut Vec<&Item>, services: &[&Item], situation: Situation<'_>) {
    if disks.is_empty() || services.is_empty() {
        return;
    }
    let needs = situation.needs();
    let ids: BTreeSet<&ResourceId> = services.iter().map(|service| service.id()).collect();
    disks.retain(|disk| {
        let mut dependents = BTreeMap::from([(disk.id().clone(), disk.id())]);
        needs.add_dependents(&mut dependents);
        situation.relations().is_some() && !dependents.keys().any(|id| ids.contains(id))
    });
}

/// The nodes on which a plan interrupts each resource, once for each instance.
struct Stops<'a>(BTreeMap<&'a str, Vec<&'a NodeName>>);

impl<'a> Stops<'a> {
    fn of(changes: &'a [Change]) -> Self {
        let mut nodes: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for change in changes.iter().filter(|change| change.kind.interrupts() && !change.blocked) {
            nodes.entry(change.resource.as_str()).or_default().extend(change.from.as_ref().or(change.to.as_ref()));
        }
        Self(nodes)
    }

    fn of_part(&self, part: &ServicePart<'_>) -> Vec<&'a NodeName> {
        let ids: BTreeSet<&str> = part.instances.iter().map(|one| one.id.without_instance()).collect();
        ids.into_iter().filter_map(|id| self.0.get(id)).flatten().copied().collect()
    }
}

/// Whether a part serves now, and each instance that does is stopped. The scheduler stops instances before it starts others.
fn loses_all_instances(
    part: &ServicePart<'_>,
    stops: &Stops<'_>,
    fenced: &BTreeSet<NodeName>,
    gone: &BTreeSet<NodeName>,
) -> bool {
    let mut stops = stops.of_part(part);
    let mut serves = false;
    for instance in &part.instances {
        let nodes: Vec<_> = part.shape.nodes_of(instance, gone).collect();
        serves |= !nodes.is_empty();
        // A node can have several instances, each with a change of its own.
        if let Some(position) = stops.iter().position(|node| nodes.contains(node)) {
            stops.swap_remove(position);
        } else if !nodes.iter().all(|node| fenced.contains(*node)) {
            return false;
        }
    }
    serves
}

/// The top-level resources that these changes interrupt in a later placement.
pub(in crate::forecast) fn interrupted_in<'a>(
    placement: &Placement,
    changes: &[Change],
    situation: Situation<'a>,
) -> Vec<&'a Item> {
    let roots = situation.status().into_iter().flat_map(|status| &status.resources);
    let stops = Stops::of(changes);
    roots.filter(|root| is_interrupted(root, placement, &stops)).collect()
}

fn is_interrupted(root: &Item, placement: &Placement, stops: &Stops<'_>) -> bool {
    root.service_parts().iter().any(|part| {
        let stopped = stops.of_part(part);
        let nodes = serving(part, placement);
        !nodes.is_empty() && nodes.iter().all(|node| stopped.contains(&node))
    })
}

pub(in crate::forecast) fn serving(part: &ServicePart<'_>, placement: &Placement) -> BTreeSet<NodeName> {
    let places = part.instances.iter().filter_map(|one| placement.get(&ResourceId::new(one.id.without_instance())));
    places.flatten().filter(|(_, role)| part.shape.serves_as(role)).map(|(node, _)| node.clone()).collect()
}
