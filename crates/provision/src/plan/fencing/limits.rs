//! Names what the platforms of the planned fence devices cannot do.

use crate::model::tools::cib::CibElement;
use crate::model::tools::fencing::platforms::{Platform, PlatformLimit};
use crate::model::{NodeName, Version};
use crate::observe::fence_setup;
use crate::observe::setup::plugs::DeviceReader;
use crate::plan::{Level, Planner};

/// Adds one note for each limit, whichever nodes it concerns. `cib`: the configuration after the plan.
pub(in crate::plan) fn name_limits(planner: &mut Planner<'_>, cib: CibElement<'_>) {
    let (spec, fencing) = (planner.spec, fence_setup(cib));
    let reader = DeviceReader::new(cib, &fencing);
    let mut named: Vec<PlatformLimit> = Vec::new();
    for node in spec.nodes.iter().map(|node| NodeName::new(&node.name)) {
        for target in reader.targets(&node) {
            for limit in &target.limits {
                // Each device needs its own timeouts.
                let is_of_device = matches!(limit, PlatformLimit::WaitsForStart(_));
                if is_of_device || !named.contains(limit) {
                    let what = limit.description(if is_of_device { &node } else { "a node" });
                    planner.check(Level::Note, None, what, limit.way_out(&target.id, &node).to_string());
                    named.push(limit.clone());
                }
            }
        }
    }
    for platform in fencing.devices.iter().filter_map(|device| Platform::of_agent(&device.agent)) {
        name_old_agent(planner, platform);
    }
}

fn name_old_agent(planner: &mut Planner<'_>, platform: &Platform) {
    let packages = planner.machines.iter().flat_map(|machine| &machine.packages);
    let versions =
        packages.filter(|(name, _)| name.starts_with("fence-agents")).filter_map(|(_, own)| Version::parse(own));
    let Some(oldest @ Version(major, minor, _)) = versions.min() else { return };
    for old in platform.old_agents.iter().filter(|old| oldest < old.before) {
        let what = format!("{} {major}.{minor} {}", platform.agent, old.lack);
        if planner.plan().checks.iter().all(|check| check.what != what) {
            planner.check(Level::Note, None, what, old.way_out);
        }
    }
}
