//! The fencing part of the CIB.

use hatui_parsers::cib::{Entry, configuration};
use hatui_parsers::skeleton::parse_bool;

use crate::model::{FenceDevice, FenceLevel, FenceSetup, NodeName, ResourceId, Text, is_nonzero};

/// Reads the output of `cibadmin -Q`. No parameter that can be secret is kept.
pub fn read_fence_setup(output: &[u8]) -> Result<FenceSetup, Text> {
    let cib = configuration(output).map_err(|error| Text::from(error.to_string()))?;
    // Pacemaker 3.0.2 has new names.
    let option = |name: &str| cib.option(&format!("fencing-{name}")).or_else(|| cib.option(&format!("stonith-{name}")));
    let level = |level: &Entry<'_>| FenceLevel {
        target: level.attributes.get("target").map(|name| NodeName::new(name)),
        index: level.get("index").parse().unwrap_or_default(),
        devices: level.get("devices").split(',').map(ResourceId::new).collect(),
    };
    let mut levels: Vec<_> = cib.all("fencing-level").into_iter().map(level).collect();
    levels.sort_by_key(|level| level.index);
    let is_ranked =
        cib.all("nvpair").iter().any(|pair| pair.get("name") == "priority" && is_nonzero(pair.get("value")));
    let devices = cib.all("primitive").into_iter().filter(|primitive| primitive.get("class") == "stonith");
    Ok(FenceSetup {
        is_enabled: option("enabled").and_then(parse_bool) != Some(false),
        has_watchdog: option("watchdog-timeout").is_some_and(is_nonzero),
        has_priority: is_ranked && cib.option("priority-fencing-delay").is_some_and(is_nonzero),
        devices: devices.map(|primitive| device(&cib, primitive)).collect(),
        levels,
    })
}

fn device(cib: &Entry<'_>, primitive: &Entry<'_>) -> FenceDevice {
    let around = cib.around(primitive.get("id"));
    let listed = primitive.value("pcmk_host_list").into_iter().flat_map(|list| list.split([' ', ',', ';']));
    let mapped = primitive.value("pcmk_host_map").into_iter().flat_map(|map| map.split([' ', ';']));
    let names = listed.chain(mapped.filter_map(|pair| pair.split([':', '=']).next())).filter(|name| !name.is_empty());
    let is_static = primitive.value("pcmk_host_check").is_none_or(|check| check == "static-list");
    let is_ban = |location: &&Entry<'_>| {
        location.get("score").starts_with('-')
            && around.iter().any(|outer| outer.attributes.get("id").is_some_and(|id| **id == *location.get("rsc")))
    };
    let fixed = ["pcmk_delay_base", "delay"]
        .into_iter()
        .filter_map(|name| primitive.value(name))
        .find(|delay| is_nonzero(delay));
    FenceDevice {
        id: ResourceId::new(primitive.get("id")),
        agent: Text::new(primitive.get("type")),
        targets: Some(names.map(NodeName::new).collect::<Vec<_>>()).filter(|names| is_static && !names.is_empty()),
        banned: cib.all("rsc_location").into_iter().filter(is_ban).map(|ban| NodeName::new(ban.get("node"))).collect(),
        is_disabled: around
            .iter()
            .any(|outer| outer.value("target-role").is_some_and(|role| role.eq_ignore_ascii_case("stopped"))),
        fixed_delay: fixed.map(|delay| Text::new(delay.trim_end_matches('s'))),
        has_random_delay: primitive.value("pcmk_delay_max").is_some_and(is_nonzero),
    }
}
