//! What a fence device can do, and how long it may take: by the metadata of its agent, and by its parameters.

use core::time::Duration;
use std::collections::BTreeSet;

use super::survey::PowerSwitch;
use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::tools::fencing::evidence::SwitchOrder;
use crate::model::tools::fencing::platforms::is_off_action;
use crate::model::tools::known_agents::{FenceSwitch, FenceTraits};
use crate::model::tools::pacemaker::agents::{AgentMetadata, AgentQuestion};
use crate::model::{FenceDevice, NodeName};
use crate::observe::read_milliseconds;
use crate::observe::stored::{knows_power, switch_command};
use crate::situation::Situation;

/// What a direct call gets beyond the timeout of the agent, for its login and its start.
const CALL_MARGIN: Duration = Duration::from_secs(70);

#[derive(Clone, Copy)]
pub(super) struct DescribedDevice<'a> {
    pub(super) device: &'a FenceDevice,
    element: CibElement<'a>,
    metadata: &'a AgentMetadata,
}

fn agent_name(device: &FenceDevice) -> String {
    format!("stonith:{}", device.agent)
}

/// The metadata that the faults need.
pub fn questions(situation: Situation<'_>) -> BTreeSet<AgentQuestion> {
    let devices = situation.cluster.readiness().fence_setup().into_iter().flat_map(|setup| &setup.devices);
    devices.map(|device| AgentQuestion::Metadata(agent_name(device))).collect()
}

impl<'a> DescribedDevice<'a> {
    fn of(device: &'a FenceDevice, situation: Situation<'a>) -> Result<Self, String> {
        let element = situation.cluster.whole_cib().and_then(|cib| cib.configuration().find(&device.id));
        let metadata = situation.cluster.agents().metadata(&agent_name(device)).and_then(Result::ok);
        let (element, metadata) = element.zip(metadata).ok_or_else(|| format!("no metadata from {}", device.agent))?;
        Ok(Self { device, element, metadata })
    }

    fn value(self, name: &str) -> Option<&'a str> {
        self.element.parameter(name).or_else(|| self.metadata.parameter(name)?.default.as_deref())
    }

    fn time(self, name: &str) -> Option<Duration> {
        self.value(name).and_then(read_milliseconds).map(Duration::from_millis).filter(|time| !time.is_zero())
    }

    /// Whether it switches a port or a disk, and leaves the node running.
    pub(super) fn cuts_off_only(self) -> bool {
        self.element.cuts_off_only()
            || self.metadata.actions.iter().any(|action| action.name == "on" && action.is_automatic)
    }

    /// SBD reports success for `on`, and leaves the node off.
    pub(super) fn switches_power(self) -> bool {
        let has = |name: &str| self.metadata.actions.iter().any(|action| action.name == name);
        knows_power(&self.device.agent) && !self.cuts_off_only() && has("on") && has("off")
    }

    /// Whether it answers the request for a reboot with `off`.
    pub(super) fn leaves_off(self) -> bool {
        is_off_action(self.element.parameter("pcmk_reboot_action"))
    }

    /// The time that its agent allows for one switching; `None`: it has no limit.
    pub(super) fn switch_limit(self) -> Option<Duration> {
        Some(self.time("power_timeout")? + self.time("power_wait").unwrap_or_default())
    }

    /// The same within a fencing. Under Pacemaker, an agent ignores its timeouts unless `disable_timeout` is turned off.
    pub(super) fn fencing_limit(self) -> Option<Duration> {
        self.switch_limit().filter(|_| self.element.parameter("disable_timeout").and_then(parse_bool) == Some(false))
    }
}

/// The ways to fence a node that Pacemaker would try first, each with its devices. A dump is no fencing.
pub(super) fn first_methods<'a>(
    node: &NodeName,
    situation: Situation<'a>,
) -> Result<Vec<Vec<DescribedDevice<'a>>>, String> {
    let setup = situation.cluster.readiness().fence_setup().ok_or("the configuration of fencing is unknown")?;
    let mut methods = setup.fence_methods(node);
    methods.retain(|(_, devices)| {
        devices.iter().any(|device| FenceTraits::of(&device.agent).switches != FenceSwitch::Nothing)
    });
    let first_level = methods.first().map(|(level, _)| *level);
    let chosen = methods.into_iter().filter(|(level, _)| Some(*level) == first_level);
    chosen
        .map(|(_, devices)| devices.into_iter().map(|device| DescribedDevice::of(device, situation)).collect())
        .collect()
}

/// The switch with which hatui can cut and restore the power of a node. `Err`: why there is none.
pub fn power_switch(node: &NodeName, users: &[NodeName], situation: Situation<'_>) -> Result<PowerSwitch, String> {
    let methods = first_methods(node, situation)?;
    let devices = || methods.iter().flatten();
    if let Some(other) = devices().find(|own| !own.switches_power()) {
        return Err(format!("{} does not switch the power of {node}", other.device.id));
    }
    if let Some(cycling) =
        devices().find(|own| own.value("method").is_some_and(|method| method.eq_ignore_ascii_case("cycle")))
    {
        return Err(format!("{} has method=cycle, which cannot fence a node that is off", cycling.device.id));
    }
    for own in devices().filter_map(|own| situation.cluster.device_state(&own.device.id, node)) {
        if let Some(fix) = own.target.fix_of_flaw() {
            return Err(format!("{}; fix: {}", own.description(), situation.cluster.render(&fix)));
        }
    }
    // Of two devices in one level, each leaves the node on.
    let switch_of = |devices: &Vec<DescribedDevice<'_>>| {
        let [own] = devices[..] else { return None };
        // A direct call needs no Pacemaker, so it can verify a device that was disabled for its refutation.
        let target = situation.cluster.device_state(&own.device.id, node)?.target;
        let is_usable = !target.is_disabled || target.was_refuted;
        let user = users.iter().find(|user| *user != node && is_usable && !own.device.banned.contains(user))?.clone();
        let limit = own.switch_limit().unwrap_or_default() + CALL_MARGIN;
        let command = |order| switch_command(own.element, node, order, limit);
        let [check, off, on] = [SwitchOrder::Check, SwitchOrder::Off, SwitchOrder::On].map(command);
        Some(PowerSwitch { target, user, check: check?, off: off?, on: on?, limit })
    };
    methods
        .iter()
        .find_map(switch_of)
        .ok_or_else(|| format!("no single fence device cuts and restores the power of {node}"))
}
