//! The whole CIB → what decides about fencing and placement. No parameter that can be secret is kept.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::dependencies;
use super::fence_setup::{fence_setup, targets};
use super::location_index::location_index;
use super::setup::plugs::DeviceReader;
use crate::model::tools::cib::{CibDocument, CibElement, SetKind};
use crate::model::tools::listing::condition;
use crate::model::{
    Configuration, ConfiguredTimes, DrbdName, LocationRule, MetaAttributes, NodeName, PlacementRules, ResourceId, Text,
    Utilization,
};

pub fn configuration_of(document: &CibDocument) -> Configuration {
    let cib = document.configuration();
    let fencing = fence_setup(cib);
    let reader = DeviceReader::new(cib, &fencing);
    let mut fence_targets = BTreeMap::new();
    for node in targets(cib).into_iter().map(NodeName::new) {
        fence_targets.insert(node.clone(), reader.targets(&node));
    }
    Configuration { fencing, fence_targets, rules: placement_rules(cib), timeouts: timeouts(cib) }
}

fn timeouts(cib: CibElement<'_>) -> ConfiguredTimes {
    let time = |text: &str| super::read_milliseconds(text).filter(|ms| *ms > 0).map(Duration::from_millis);
    let of_cluster = cib.option("stonith-timeout").unwrap_or("60s");
    let parameter = ConfiguredTimes::fencing_parameter(cib.option("stonith-action"));
    let mut timeouts = ConfiguredTimes {
        watchdog: cib.option("stonith-watchdog-timeout").and_then(time),
        ..ConfiguredTimes::default()
    };
    for primitive in cib.all("primitive") {
        let with_id = |text: &str| Some((ResourceId::new(primitive.id()), time(text)?));
        timeouts.failures.extend(primitive.meta("failure-timeout").and_then(with_id));
        for operation in primitive.operations() {
            if operation.get("role") == "Stopped" {
                timeouts.stopped_monitors.extend(with_id(operation.get("interval")));
            }
        }
        if primitive.is_fence_device() {
            timeouts.fencings.extend(with_id(primitive.parameter(parameter).unwrap_or(of_cluster)));
        }
    }
    timeouts
}

fn placement_rules(cib: CibElement<'_>) -> PlacementRules {
    let primitives = cib.all("primitive");
    let id = |entry: &CibElement<'_>| ResourceId::new(entry.id());
    let counts_capacity = cib.option("placement-strategy").is_some_and(|strategy| strategy != "default");
    let needs = primitives.iter().filter(|_| counts_capacity).map(|primitive| (id(primitive), utilization(*primitive)));
    let drbd = |primitive: &CibElement<'_>| Some((id(primitive), DrbdName::new(primitive.parameter("drbd_resource")?)));
    PlacementRules {
        locations: locations(cib),
        located: location_index(cib),
        tickets: super::tickets::rules(cib),
        needs: needs.collect(),
        capacities: cib
            .all("node")
            .into_iter()
            .map(|node| (NodeName::new(node.get("uname")), utilization(node)))
            .collect(),
        drbd_resources: primitives.iter().filter_map(drbd).collect(),
        meta: MetaAttributes::of(cib),
        on_fail: primitives.iter().map(|primitive| (id(primitive), on_fail(*primitive))).collect(),
        default_on_fail: cib.operation_default("on-fail").map(Text::new),
        of_sets: dependencies::of_sets(cib),
        of_promotions: dependencies::of_promotions(cib),
        by_attribute: dependencies::by_attribute(cib),
    }
}

fn on_fail(primitive: CibElement<'_>) -> BTreeMap<Text, Text> {
    let policies = primitive.operations().into_iter().filter_map(|operation| {
        Some((
            Text::new(operation.get("name")),
            Text::new(operation.operation_property("on-fail").or_else(|| operation.operation_default("on-fail"))?),
        ))
    });
    policies.collect()
}

/// The condition of a rule, or those of all rules of a constraint; `None`: it has none.
fn conditions(part: CibElement<'_>) -> Option<Text> {
    let rules = if part.name() == "rule" { vec![part] } else { part.each("rule").collect() };
    let texts: Vec<String> = rules.into_iter().map(condition).collect();
    Some(Text::from(texts.join(" or "))).filter(|text| !text.is_empty())
}

fn locations(cib: CibElement<'_>) -> BTreeMap<Text, LocationRule> {
    let permanent: BTreeSet<&str> =
        cib.in_section("nodes", "node").flat_map(|node| node.resolve_all(SetKind::Instance).into_keys()).collect();
    // Names with `#` are built in: `#uname`, `#kind`.
    let is_variable = |attribute: &&str| !attribute.starts_with('#') && !permanent.contains(attribute);
    let mut locations: Vec<(Text, LocationRule)> = Vec::new();
    for location in cib.all("rsc_location") {
        for part in location.each("rule").chain([location]) {
            let mut attributes = part.all("expression").into_iter().map(|expression| expression.get("attribute"));
            let variable = part.attribute("score-attribute").or_else(|| attributes.find(is_variable)).map(Text::new);
            locations.push((
                Text::new(part.id()),
                LocationRule { constraint: Text::new(location.id()), variable, condition: conditions(part) },
            ));
        }
    }
    locations.into_iter().collect()
}

fn utilization(owner: CibElement<'_>) -> Utilization {
    let amounts = owner.usual_settings(SetKind::Utilization).into_iter();
    amounts.filter_map(|amount| Some((Text::new(amount.name), amount.text()?.parse().ok()?))).collect()
}
