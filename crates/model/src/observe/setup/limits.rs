//! Which limits of its platform apply to a fence device, given the other ways to fence its node.

use core::time::Duration;

use super::plugs::address_of;
use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::tools::fencing::call::HOST_ARGUMENT;
use crate::model::tools::fencing::evidence::DeviceTarget;
use crate::model::tools::fencing::platforms::{
    DeadHost, FENCE_KEY, MachineNames, Platform, PlatformLimit, PlugKind, RefusedStart, SavedMemory, is_off_action,
    is_uuid,
};
use crate::model::tools::known_agents::{FenceSwitch, FenceTraits};
use crate::model::{FenceDevice, FenceSetup};
use crate::observe::read_milliseconds;

/// The option `stonith-timeout`.
pub fn fencing_timeout(cib: CibElement<'_>) -> Option<Duration> {
    cib.option("stonith-timeout").and_then(read_milliseconds).map(Duration::from_millis)
}

/// The timeouts of its platform that a device should get.
pub fn missing_timeouts(device: CibElement<'_>, cib: CibElement<'_>) -> Vec<(&'static str, &'static str)> {
    let Some(platform) = Platform::of_agent(device.agent()) else { return Vec::new() };
    platform.missing_timeouts(|name| device.parameter(name), fencing_timeout(cib))
}

pub(super) fn platform_limits(
    cib: CibElement<'_>,
    fencing: &FenceSetup,
    device: CibElement<'_>,
    target: &DeviceTarget,
) -> Vec<PlatformLimit> {
    let Some(platform) = Platform::of_agent(device.agent()).filter(|_| !target.is_disabled) else { return Vec::new() };
    let mut others = fencing.switching_methods(&target.node);
    others.retain(|devices| devices.iter().all(|other| other.id != target.id && !other.is_disabled));
    let has_watchdog = fencing.relies_on_watchdog(&target.node);
    let needs_no_host = |other: &&FenceDevice| match FenceTraits::of(&other.agent).switches {
        FenceSwitch::SbdDisk | FenceSwitch::Outlet => true,
        FenceSwitch::Board => platform.plug != PlugKind::Board,
        _ => false,
    };
    let has_fallback = has_watchdog || others.iter().any(|devices| devices.iter().all(needs_no_host));
    let starts_again =
        !is_off_action(device.parameter("pcmk_reboot_action")) && !is_off_action(cib.option("stonith-action"));

    let mut limits = Vec::new();
    // If all nodes share the host, none is left to fence.
    let has_one_host = platform.dead_host == DeadHost::SwitchIsDead && has_one_address(cib, fencing, device);
    if !has_fallback && !has_one_host {
        limits.push(PlatformLimit::DeadHost(platform.dead_host));
    }
    if platform.saved_machine == SavedMemory::Resumed && device.parameter("identity_file") != Some(FENCE_KEY) {
        limits.push(PlatformLimit::ResumesSavedMachine);
    }
    if platform.names == MachineNames::Shared && !target.plugs.iter().all(|plug| is_uuid(plug)) {
        limits.push(PlatformLimit::Namesake);
    }
    if starts_again && others.is_empty() && !has_watchdog {
        if device.parameter("disable_timeout").and_then(parse_bool) != Some(false) {
            let mut missing = missing_timeouts(device, cib);
            // Any new parameter can change which of two plugs the agent takes.
            if !missing.is_empty() {
                missing.extend(target.missing_host_argument().map(|name| (HOST_ARGUMENT, name)));
            }
            let missing = missing.into_iter().map(|(name, value)| format!("{name}={value}"));
            limits.push(PlatformLimit::WaitsForStart(missing.collect()));
        }
        limits.extend((platform.refused_start == RefusedStart::Failed).then_some(PlatformLimit::RefusedStart));
    }
    limits
}

/// Whether all devices with the agent of this one have its address.
fn has_one_address(cib: CibElement<'_>, fencing: &FenceSetup, device: CibElement<'_>) -> bool {
    let alike = fencing.devices.iter().filter(|other| other.agent.as_str() == device.agent());
    alike.filter_map(|other| cib.find(&other.id)).all(|other| address_of(other) == address_of(device))
}
