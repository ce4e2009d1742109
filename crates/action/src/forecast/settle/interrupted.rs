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

    let is_interrupted =
        |root: &&Item| root.service_parts().iter().any(|part| loses_all_instances(part, changes, &fenced, &gone));
    let roots = situation.status().into_iter().flat_map(|status| &status.resources).filter(is_interrupted);
    let (mut disks, mut services): (Vec<_>, Vec<_>) = roots.partition(|root| root.primitives().all(Primitive::is_drbd));
    disks.retain(|disk| !carries_any(disk, &services, situation));
    services.append(&mut disks);
    services
}

/// Without the constraints, each service may be on it.
fn carries_any(disk: &Item, services: &[&Item], situation: Situation<'_>) -> bool {
    let mut dependents = BTreeMap::from([(disk.id().clone(), disk)]);
    situation.add_dependents(&mut dependents);
    services.iter().any(|service| dependents.contains_key(service.id()) || situation.relations().is_none())
}

/// Whether a part serves now, and each instance that does is stopped. The scheduler stops instances before it starts others.
fn loses_all_instances(
    part: &ServicePart<'_>,
    changes: &[Change],
    fenced: &BTreeSet<NodeName>,
    gone: &BTreeSet<NodeName>,
) -> bool {
    let is_own =
        |change: &&Change| part.instances.iter().any(|one| one.id.without_instance() == change.resource.as_str());
    let stops = changes.iter().filter(|change| change.kind.interrupts() && !change.blocked).filter(is_own);
    let mut stops: Vec<_> = stops.filter_map(|change| change.from.as_ref().or(change.to.as_ref())).collect();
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
    roots.filter(|root| is_interrupted(root, placement, changes)).collect()
}

fn is_interrupted(root: &Item, placement: &Placement, changes: &[Change]) -> bool {
    root.service_parts().iter().any(|part| {
        let is_own =
            |change: &&Change| part.instances.iter().any(|one| one.id.without_instance() == change.resource.as_str());
        let stops = changes.iter().filter(|change| change.kind.interrupts() && !change.blocked).filter(is_own);
        let stopped: BTreeSet<_> =
            stops.filter_map(|change| change.from.clone().or_else(|| change.to.clone())).collect();
        let nodes = serving(part, placement);
        !nodes.is_empty() && nodes.is_subset(&stopped)
    })
}

pub(in crate::forecast) fn serving(part: &ServicePart<'_>, placement: &Placement) -> BTreeSet<NodeName> {
    let places = part.instances.iter().filter_map(|one| placement.get(&ResourceId::new(one.id.without_instance())));
    places.flatten().filter(|(_, role)| part.shape.serves_as(role)).map(|(node, _)| node.clone()).collect()
}
