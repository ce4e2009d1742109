//! The fencing part of the CIB.

use regex_lite::Regex;

use super::read_cib;
use crate::model::cib::{CibElement, parse_bool};
use crate::model::{FenceDevice, FenceLevel, FenceSetup, NodeName, ResourceId, Text, is_nonzero};

/// Reads the output of `cibadmin -Q`. No parameter that can be secret is kept.
pub fn read_fence_setup(output: &[u8]) -> Result<FenceSetup, Text> {
    let document = read_cib(output).map_err(|error| Text::from(error.to_string()))?;
    Ok(fence_setup(document.configuration()))
}

pub(crate) fn fence_setup(cib: CibElement<'_>) -> FenceSetup {
    let is_ranked =
        cib.all("nvpair").iter().any(|pair| pair.get("name") == "priority" && is_nonzero(pair.get("value")));
    let devices = cib.all("primitive").into_iter().filter(|primitive| primitive.is_fence_device());
    FenceSetup {
        is_enabled: cib.option("stonith-enabled").and_then(parse_bool) != Some(false),
        has_watchdog: cib.option("stonith-watchdog-timeout").is_some_and(is_nonzero),
        has_priority: is_ranked && cib.option("priority-fencing-delay").is_some_and(is_nonzero),
        devices: devices.map(|primitive| device(cib, primitive)).collect(),
        levels: levels(cib),
    }
}

/// The levels, each with its node. Those by pattern or attribute count for a node that has none by name.
fn levels(cib: CibElement<'_>) -> Vec<FenceLevel> {
    let (entries, mut levels) = (cib.all("fencing-level"), Vec::new());
    let is_named = |node: &CibElement<'_>| entries.iter().any(|entry| entry.get("target") == node.get("uname"));
    let unnamed: Vec<_> = cib.all("node").into_iter().filter(|node| !is_named(node)).collect();
    for entry in &entries {
        let level = |target: Option<&str>| FenceLevel {
            target: target.map(NodeName::new),
            index: entry.get("index").parse().unwrap_or_default(),
            devices: entry.get("devices").split(',').map(ResourceId::new).collect(),
        };
        let mut add_for = |matches: &dyn Fn(CibElement<'_>) -> bool| {
            levels.extend(unnamed.iter().filter(|node| matches(**node)).map(|node| level(Some(node.get("uname")))));
        };
        match (entry.get("target"), entry.get("target-attribute"), Regex::new(entry.get("target-pattern"))) {
            ("", "", Ok(pattern)) => add_for(&|node| pattern.is_match(node.get("uname"))),
            ("", "", Err(_)) => levels.push(level(None)),
            ("", attribute, _) => add_for(&|node| node.parameter(attribute) == Some(entry.get("target-value"))),
            (target, ..) => levels.push(level(Some(target))),
        }
    }
    levels.sort_by_key(|level| level.index);
    levels
}

fn device(cib: CibElement<'_>, primitive: CibElement<'_>) -> FenceDevice {
    let listed = primitive.parameter("pcmk_host_list").into_iter().flat_map(|list| list.split([' ', ',', ';']));
    let mapped = primitive.parameter("pcmk_host_map").into_iter().flat_map(|map| map.split([' ', ';']));
    let names = listed.chain(mapped.filter_map(|pair| pair.split([':', '=']).next())).filter(|name| !name.is_empty());
    let is_static = primitive.parameter("pcmk_host_check").is_none_or(|check| check == "static-list");
    let is_ban = |location: &CibElement<'_>| {
        location.get("score").starts_with('-') && primitive.outwards().any(|outer| outer.id() == location.get("rsc"))
    };
    let fixed = ["pcmk_delay_base", "delay"]
        .into_iter()
        .filter_map(|name| primitive.parameter(name))
        .find(|delay| is_nonzero(delay));
    FenceDevice {
        id: ResourceId::new(primitive.id()),
        agent: Text::new(primitive.agent()),
        targets: Some(names.map(NodeName::new).collect::<Vec<_>>()).filter(|names| is_static && !names.is_empty()),
        banned: cib
            .in_section("constraints", "rsc_location")
            .filter(is_ban)
            .map(|ban| NodeName::new(ban.get("node")))
            .collect(),
        is_disabled: primitive.meta("target-role").is_some_and(|role| role.eq_ignore_ascii_case("stopped")),
        fixed_delay: fixed.map(|delay| Text::new(delay.trim_end_matches('s'))),
        has_random_delay: primitive.parameter("pcmk_delay_max").is_some_and(is_nonzero),
    }
}
