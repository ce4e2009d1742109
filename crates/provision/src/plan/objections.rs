//! Values of a description that cannot work: refused for what is yet to be made, a warning for what exists.

use super::{Level, Planner, Section, machines};
use crate::inventory::Inventory;
use crate::spec::{Node, Objected, Spec, SpecError};
use crate::{Facts, pool};

/// Adds a check for each objection. Returns whether none is refused.
pub(super) fn check(planner: &mut Planner<'_>) -> bool {
    let mut is_accepted = true;
    for objection in &planner.spec.origin.objections {
        let exists = exists(planner.spec, planner.facts, planner.inventory, &objection.about);
        is_accepted &= exists;
        let level = if exists { Level::Warning } else { Level::Refused };
        let section = match objection.about {
            Objected::Machines => Section::Machines,
            Objected::Node(_) if planner.spec.machines.is_none() => Section::Machines,
            Objected::Node(_) => Section::Network,
            Objected::Volume(_) => Section::Storage,
            Objected::Address(_) | Objected::Unit(_) => Section::Service,
            Objected::Fencing => Section::Fencing,
        };
        let key = objection.error.key.rsplit('.').next().unwrap_or_default();
        planner.section(section, |planner| planner.check(level, None, format!("{key} {}", objection.error.why), ""));
    }
    is_accepted
}

/// The objections to what does not exist yet.
pub fn refused_values(spec: &Spec, facts: &Facts) -> Vec<SpecError> {
    let inventory = Inventory::of(facts);
    let refused = spec.origin.objections.iter().filter(|objection| !exists(spec, facts, &inventory, &objection.about));
    refused.map(|objection| objection.error.clone()).collect()
}

fn exists(spec: &Spec, facts: &Facts, inventory: &Inventory<'_>, about: &Objected) -> bool {
    let is_made = |node| machines::is_made(spec, facts, node);
    // The configuration of machines that are all off is checked when they run.
    let are_off = inventory.nodes().next().is_none() && machines::are_off(spec, facts);
    match about {
        Objected::Machines => spec.nodes.iter().all(is_made),
        Objected::Node(name) => {
            let has_record =
                inventory.nodes().any(|node| node.record.as_ref().is_some_and(|record| record.node == *name));
            has_record || spec.node(name).is_some_and(is_made)
        }
        Objected::Volume(name) => {
            let has_disk = |node: &Node| {
                facts.host(node.host).is_some_and(|host| host.volumes.contains_key(&pool::data(&node.name, name)))
            };
            inventory.cib().manages(name) || (are_off && spec.nodes.iter().any(has_disk))
        }
        Objected::Address(address) => are_off || inventory.cib().resource_of_address(*address).is_some(),
        Objected::Unit(unit) => are_off || inventory.cib().resource_of_unit(unit).is_some(),
        Objected::Fencing => are_off || inventory.cib().all("primitive").iter().any(|one| one.is_fence_device()),
    }
}
