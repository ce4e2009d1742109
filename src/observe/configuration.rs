//! The whole CIB → what decides about fencing and placement. No parameter that can be secret is kept.

use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::cib::{Entry, configuration};

use super::fence_setup::fence_setup;
use crate::model::{
    Configuration, DrbdName, LocationRule, NodeName, PlacementRules, ResourceId, Text, TicketRule, Utilization,
};

/// Reads the output of `cibadmin -Q`.
pub(crate) fn read_configuration(output: &[u8]) -> Result<Configuration, Text> {
    let cib = configuration(output).map_err(|error| Text::from(error.to_string()))?;
    Ok(Configuration { fencing: fence_setup(&cib), rules: placement_rules(&cib) })
}

fn placement_rules(cib: &Entry<'_>) -> PlacementRules {
    let primitives = cib.all("primitive");
    let id = |entry: &Entry<'_>| ResourceId::new(entry.get("id"));
    let counts_capacity = cib.option("placement-strategy").is_some_and(|strategy| strategy != "default");
    let needs = primitives.iter().filter(|_| counts_capacity).map(|primitive| (id(primitive), utilization(primitive)));
    let drbd = |primitive: &&Entry<'_>| Some((id(primitive), DrbdName::new(primitive.value("drbd_resource")?)));
    PlacementRules {
        locations: locations(cib),
        tickets: cib.all("rsc_ticket").into_iter().map(ticket).collect(),
        needs: needs.collect(),
        capacities: cib
            .all("node")
            .into_iter()
            .map(|node| (NodeName::new(node.get("uname")), utilization(node)))
            .collect(),
        drbd_resources: primitives.iter().filter_map(drbd).collect(),
    }
}

fn locations(cib: &Entry<'_>) -> BTreeMap<Text, LocationRule> {
    let permanent: BTreeSet<&str> = cib.all("node").into_iter().flat_map(Entry::pairs).map(|(name, _)| name).collect();
    // Names with `#` are built in: `#uname`, `#kind`.
    let is_variable = |attribute: &&str| !attribute.starts_with('#') && !permanent.contains(attribute);
    let mut locations = BTreeMap::new();
    for location in cib.all("rsc_location") {
        for part in location.children.iter().filter(|child| child.name == "rule").chain([location]) {
            let mut attributes = part.all("expression").into_iter().map(|expression| expression.get("attribute"));
            let variable = attributes.find(is_variable).map(Text::new);
            locations.insert(
                Text::new(part.get("id")),
                LocationRule { constraint: Text::new(location.get("id")), variable },
            );
        }
    }
    locations
}

fn ticket(constraint: &Entry<'_>) -> TicketRule {
    let in_sets = constraint.all("resource_ref").into_iter().map(|resource| resource.get("id"));
    TicketRule {
        constraint: Text::new(constraint.get("id")),
        ticket: Text::new(constraint.get("ticket")),
        resources: in_sets.chain([constraint.get("rsc")]).filter(|id| !id.is_empty()).map(ResourceId::new).collect(),
    }
}

fn utilization(owner: &Entry<'_>) -> Utilization {
    let pairs = owner.children.iter().filter(|set| set.name == "utilization").flat_map(|set| &set.children);
    pairs.filter_map(|pair| Some((Text::new(pair.get("name")), pair.get("value").parse().ok()?))).collect()
}
