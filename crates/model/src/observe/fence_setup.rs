//! The fencing part of the CIB.

use std::collections::{BTreeMap, BTreeSet};

use regex_lite::Regex;

use super::location_index::location_index;
use super::read_cib;
use crate::model::tools::cib::{CibElement, NodeAttributes, parse_bool};
use crate::model::tools::fencing::call::RegisteredDevice;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::tools::pacemaker::locations::LocationIndex;
use crate::model::{FenceDevice, FenceLevel, FenceSetup, NodeName, ResourceId, Text, is_nonzero};

/// Reads the output of `cibadmin -Q`. No parameter that can be secret is kept.
pub fn read_fence_setup(output: &[u8]) -> Result<FenceSetup, Text> {
    let document = read_cib(output).map_err(|error| Text::from(error.to_string()))?;
    Ok(fence_setup(document.configuration()))
}

pub fn fence_setup(cib: CibElement<'_>) -> FenceSetup {
    let is_ranked =
        cib.all("nvpair").iter().any(|pair| pair.get("name") == "priority" && is_nonzero(pair.get("value")));
    let devices = cib.all("primitive").into_iter().filter(|primitive| primitive.is_fence_device());
    let locations = location_index(cib);
    let users = users(cib);
    FenceSetup {
        is_enabled: cib.option("stonith-enabled").and_then(parse_bool) != Some(false),
        has_watchdog: cib.option("stonith-watchdog-timeout").is_some_and(is_nonzero),
        has_priority: is_ranked && cib.option("priority-fencing-delay").is_some_and(is_nonzero),
        devices: devices.map(|primitive| device(primitive, &locations, &users)).collect(),
        levels: levels(cib),
    }
}

/// The levels, each with its node. Those by pattern or attribute count for a node that has none by name.
fn levels(cib: CibElement<'_>) -> Vec<FenceLevel> {
    let entries = cib.all("fencing-level");
    let mut unnamed = targets(cib);
    unnamed.retain(|name| entries.iter().all(|entry| entry.get("target") != *name));
    let mut levels = Vec::new();
    for entry in entries {
        let nodes = unnamed.iter().copied();
        let selected =
            match (entry.get("target"), entry.get("target-attribute"), Regex::new(entry.get("target-pattern"))) {
                ("", "", Ok(pattern)) => nodes.filter(|name| pattern.is_match(name)).map(Some).collect(),
                ("", "", Err(_)) => vec![None],
                ("", attribute, _) => {
                    let wanted = Ok(entry.attribute("target-value"));
                    nodes
                        .filter(|name| NodeAttributes::of(cib, &NodeName::new(name), None).get(attribute) == wanted)
                        .map(Some)
                        .collect()
                }
                (target, ..) => vec![Some(target)],
            };
        levels.extend(selected.into_iter().map(|target| FenceLevel {
            target: target.map(NodeName::new),
            index: entry.get("index").parse().unwrap_or_default(),
            devices: entry.get("devices").split(',').map(ResourceId::new).collect(),
        }));
    }
    levels.sort_by_key(|level| level.index);
    levels
}

/// The nodes that a level can select. A Remote node has an entry of its own only once it has an attribute.
pub(super) fn targets(cib: CibElement<'_>) -> BTreeSet<&str> {
    let connections = cib.resources().filter(|resource| resource.original_agent() == Some(KnownAgent::Remote));
    cib.in_section("nodes", "node").map(|node| node.get("uname")).chain(connections.map(CibElement::id)).collect()
}

/// The nodes that can run a fencer. A constraint can name one that has not joined yet.
fn users(cib: CibElement<'_>) -> BTreeMap<NodeName, NodeAttributes> {
    let members = cib.in_section("nodes", "node").filter(|node| node.get("type") != "remote");
    let named = cib.in_section("constraints", "rsc_location").filter_map(|location| location.attribute("node"));
    let names: BTreeSet<_> = members.map(|node| node.get("uname")).chain(named).map(NodeName::new).collect();
    names.into_iter().map(|name| (name.clone(), NodeAttributes::of(cib, &name, None))).collect()
}

fn device(
    primitive: CibElement<'_>,
    locations: &LocationIndex,
    users: &BTreeMap<NodeName, NodeAttributes>,
) -> FenceDevice {
    let banned = users.iter().filter(|(_, attributes)| locations.allows(primitive, attributes, None) == Ok(false));
    let names: Vec<NodeName> =
        RegisteredDevice::of(primitive).named_nodes().iter().map(|name| NodeName::new(name)).collect();
    let is_static = primitive.parameter("pcmk_host_check").is_none_or(|check| check == "static-list");
    let fixed = ["pcmk_delay_base", "delay"]
        .into_iter()
        .filter_map(|name| primitive.parameter(name))
        .find(|delay| is_nonzero(delay));
    FenceDevice {
        id: ResourceId::new(primitive.id()),
        agent: Text::new(primitive.agent()),
        targets: Some(names).filter(|names| is_static && !names.is_empty()),
        banned: banned.map(|(name, _)| name.clone()).collect(),
        is_disabled: primitive.meta("target-role").is_some_and(|role| role.eq_ignore_ascii_case("stopped")),
        fixed_delay: fixed.map(|delay| Text::new(delay.trim_end_matches('s'))),
        has_random_delay: primitive.parameter("pcmk_delay_max").is_some_and(is_nonzero),
    }
}
