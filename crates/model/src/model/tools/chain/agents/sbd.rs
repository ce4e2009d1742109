//! SBD. Its fence agents only write a message to a disk, and watchdog fencing only waits. Both count as done after a timeout, so
//! both need the daemon on the target, which resets its own node.

use crate::model::tools::fencing::fence_setup::FenceSetup;
use crate::model::tools::known_agents::{FenceSwitch, FenceTraits};

/// Whether each node must run the daemon.
pub(crate) fn is_needed(fencing: &FenceSetup) -> bool {
    fencing.has_watchdog || fencing.devices.iter().any(|device| is_disk_agent(&device.agent))
}

/// Whether a fence agent, with or without its class, writes to SBD's disks.
pub(crate) fn is_disk_agent(agent: &str) -> bool {
    FenceTraits::of(agent).switches == FenceSwitch::SbdDisk
}
