//! The whole CIB → what decides about fencing and placement. No parameter that can be secret is kept.

use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::cib::{Entry, configuration};

use super::dependencies::{self, is_promoted};
use super::fence_setup::fence_setup;
use crate::model::{
    Configuration, DrbdName, ExclusiveLocation, LocationRule, Meta, MetaAttributes, NodeName, PlacementRules,
    ResourceId, Restriction, Text, TicketRule, Utilization,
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
        meta: meta_attributes(cib),
        on_fail: primitives.iter().map(|primitive| (id(primitive), on_fail(primitive))).collect(),
        default_on_fail: cib.all("op_defaults").first().and_then(|defaults| defaults.value("on-fail")).map(Text::new),
        exclusive: cib.all("rsc_location").into_iter().filter_map(exclusive).collect(),
        of_sets: dependencies::of_sets(cib),
        of_promotions: dependencies::of_promotions(cib),
        by_attribute: dependencies::by_attribute(cib),
    }
}

fn meta_attributes(cib: &Entry<'_>) -> MetaAttributes {
    let is_resource = |entry: &&Entry<'_>| matches!(entry.name, "primitive" | "group" | "clone" | "master" | "bundle");
    let defaults = cib.all("rsc_defaults").first().map(|defaults| meta(defaults)).unwrap_or_default();
    let mut all = MetaAttributes { defaults, ..MetaAttributes::default() };
    for resource in cib.tree().into_iter().filter(is_resource) {
        let id = ResourceId::new(resource.get("id"));
        let children = resource.children.iter().filter(is_resource);
        all.parents.extend(children.map(|child| (ResourceId::new(child.get("id")), id.clone())));
        all.own.insert(id, meta(resource));
    }
    all
}

/// The meta attributes that hatui explains. A set with a rule may not apply, and is left out.
fn meta(owner: &Entry<'_>) -> Meta {
    let sets = owner.children.iter().filter(|set| set.name == "meta_attributes" && set.all("rule").is_empty());
    let is_known = |name: &str| name == "multiple-active" || Restriction::ALL.iter().any(|own| own.attribute() == name);
    let pairs = sets.flat_map(|set| &set.children).filter(|pair| is_known(pair.get("name")));
    // The first value counts.
    pairs.rev().map(|pair| (Text::new(pair.get("name")), Text::new(pair.get("value")))).collect()
}

fn on_fail(primitive: &Entry<'_>) -> BTreeMap<Text, Text> {
    let of_operation = |operation: &Entry<'_>| {
        let policy = Some(operation.get("on-fail")).filter(|policy| !policy.is_empty());
        Some((Text::new(operation.get("name")), Text::new(policy.or(operation.value("on-fail"))?)))
    };
    primitive.all("op").into_iter().filter_map(of_operation).collect()
}

fn exclusive(location: &Entry<'_>) -> Option<ExclusiveLocation> {
    (location.get("resource-discovery") == "exclusive").then(|| ExclusiveLocation {
        constraint: Text::new(location.get("id")),
        resource: ResourceId::new(location.get("rsc")),
        node: location.attributes.get("node").map(|node| NodeName::new(node)),
    })
}

/// The expressions of a rule, or the rules of a constraint, as crmsh writes them.
fn condition(entry: &Entry<'_>) -> String {
    let words = |names: &[&str]| {
        names.iter().map(|name| entry.get(name)).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
    };
    let of_children = |separator: &str| {
        let of_child = |child: &Entry<'_>| match (entry.name, child.name) {
            ("rule", "rule") => format!("({})", condition(child)),
            _ => condition(child),
        };
        entry.children.iter().map(of_child).filter(|text| !text.is_empty()).collect::<Vec<_>>().join(separator)
    };
    match entry.name {
        "expression" if entry.get("operation").ends_with("defined") => words(&["operation", "attribute"]),
        "expression" => words(&["attribute", "operation", "value"]),
        "date_expression" => {
            format!("date {} {}", words(&["operation", "start", "end"]), of_children(" ")).trim_end().to_owned()
        }
        "date_spec" | "duration" => {
            let fields = entry.attributes.iter().filter(|(name, _)| **name != "id");
            fields.map(|(name, value)| format!("{name}={}", &**value)).collect::<Vec<_>>().join(" ")
        }
        "rule" if entry.get("boolean-op") != "or" => of_children(" and "),
        "rule" | "rsc_location" => of_children(" or "),
        _ => String::new(),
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
            let condition = Some(Text::from(condition(part))).filter(|text| !text.is_empty());
            locations.insert(
                Text::new(part.get("id")),
                LocationRule { constraint: Text::new(location.get("id")), variable, condition },
            );
        }
    }
    locations
}

pub(super) fn ticket(constraint: &Entry<'_>) -> TicketRule {
    let in_sets = constraint.all("resource_ref").into_iter().map(|resource| resource.get("id"));
    TicketRule {
        constraint: Text::new(constraint.get("id")),
        ticket: Text::new(constraint.get("ticket")),
        promoted: constraint
            .tree()
            .iter()
            .any(|part| is_promoted(part.get("rsc-role")) || is_promoted(part.get("role"))),
        resources: in_sets.chain([constraint.get("rsc")]).filter(|id| !id.is_empty()).map(ResourceId::new).collect(),
    }
}

fn utilization(owner: &Entry<'_>) -> Utilization {
    let pairs = owner.children.iter().filter(|set| set.name == "utilization").flat_map(|set| &set.children);
    pairs.filter_map(|pair| Some((Text::new(pair.get("name")), pair.get("value").parse().ok()?))).collect()
}
