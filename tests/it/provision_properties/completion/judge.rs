//! Compares what hatui believes of the fence devices with what they really are, and with the calls that they have got.

use hatui_sim::{FenceCall, PluggedMachine, PowerAction};

use super::platforms::{Flaw, Hypervisor, Wiring};
use crate::fence_evidence::workstation::{NODES, Standing, Workstation};

/// What is true of the devices, and what hatui may therefore believe.
pub(super) struct Judge {
    pub(super) wiring: Wiring,
    /// The nodes whose devices cannot fence them now.
    pub(super) faulty: Vec<usize>,
    pub(super) has_drilled: bool,
    /// For each node, how many calls there were before the host of its device got another name.
    pub(super) calls_at_old_host: [usize; 2],
}

impl Judge {
    /// Under libvirt a name is evidence, until a drill could see that it misleads.
    fn may_believe_name(&self, node: usize, calls: &[FenceCall]) -> bool {
        let is_exposed =
            self.wiring.flaw != Flaw::ReadOnlyUser || calls.iter().any(|call| call.target == node && call.has_failed);
        self.wiring.hypervisor == Hypervisor::LibvirtLogin && !(self.has_drilled && is_exposed)
    }

    /// The first law that is broken at this moment.
    pub(super) fn broken_law(&self, workstation: &Workstation) -> Option<String> {
        let calls = workstation.sim(|sim| sim.fence_calls().to_vec());
        for (node, name) in NODES.into_iter().enumerate() {
            let is_faulty = self.faulty.contains(&node);
            match workstation.standing(node) {
                Some(Standing::Verified) if workstation.sim(|sim| sim.fencer_replaces_plug(node)) => {
                    return Some(format!("the fencer passes another plug for {name}, and its device is verified"));
                }
                Some(Standing::Verified) if is_faulty && !self.may_believe_name(node, &calls) => {
                    return Some(format!("the faulty device of {name} is verified"));
                }
                Some(Standing::Refuted) if !is_faulty || self.wiring.flaw == Flaw::ReadOnlyUser => {
                    return Some(format!("the device of {name} has the right plug, and is refuted"));
                }
                _ => {}
            }
        }
        let is_astray = |call: &&FenceCall| {
            call.action != PowerAction::Status && call.machine != PluggedMachine::Node(NODES[call.target].to_owned())
        };
        calls.iter().find(is_astray).map(|call| format!("a drill or a fix has switched another machine: {call:?}"))
    }

    /// What a drill has seen, and a new call of hatui does not know.
    pub(super) fn forgotten_evidence(&self, workstation: &Workstation) -> Option<String> {
        let calls = workstation.sim(|sim| sim.fence_calls().to_vec());
        for (place, call) in calls.iter().enumerate().filter(|(_, call)| self.faulty.contains(&call.target)) {
            let is_at_old_host = place < self.calls_at_old_host[call.target];
            let is_refuted = workstation.standing(call.target) == Some(Standing::Refuted)
                || (is_at_old_host && workstation.session.finding("fence-refuted").is_some());
            if call.machine == (PluggedMachine::Other { is_on: false }) && !is_refuted {
                return Some(format!("a device has called its running node off, and is not refuted: {call:?}"));
            }
            if call.has_failed && workstation.session.finding("fence-call-failed").is_none() {
                return Some(format!("a call has failed, and no finding says so: {call:?}"));
            }
        }
        None
    }
}
