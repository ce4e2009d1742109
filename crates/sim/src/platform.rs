//! The platform behind the fence devices: which machine each plug switches, and who may switch it.

use std::collections::{BTreeMap, BTreeSet};

/// The machine that a plug switches.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PluggedMachine {
    Node(String),
    /// A machine outside the cluster, such as a node's predecessor or namesake.
    Other {
        is_on: bool,
    },
}

/// An action of a fence agent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PowerAction {
    Status,
    On,
    Off,
    Reboot,
}

impl PowerAction {
    /// The default action of an agent is a reboot.
    pub(super) fn named(name: &str) -> Self {
        match name {
            "on" => Self::On,
            "off" => Self::Off,
            "reboot" | "" => Self::Reboot,
            _ => Self::Status,
        }
    }
}

/// A hypervisor, as its fence agent finds it.
#[derive(Debug, Clone, Default)]
pub struct FencePlatform {
    /// A plug that is not listed switches the node that its device is meant for.
    pub plugs: BTreeMap<String, PluggedMachine>,
    /// The users who may list the machines and read their power, but not switch it.
    pub read_only_users: BTreeSet<String>,
}

impl FencePlatform {
    /// An agent first reads the power, and succeeds without a request if it is as wanted: "Already ON".
    pub(super) fn allows(&self, user: &str, action: PowerAction, is_on: bool) -> bool {
        let needs_request = match action {
            PowerAction::Status => false,
            PowerAction::On => !is_on,
            PowerAction::Off => is_on,
            PowerAction::Reboot => true,
        };
        !needs_request || !self.read_only_users.contains(user)
    }

    /// Switches the machine of a plug, if it is outside the cluster. A reboot also starts one that was off.
    pub(super) fn switch_other(&mut self, plug: &str, action: PowerAction) {
        if let Some(PluggedMachine::Other { is_on }) = self.plugs.get_mut(plug)
            && action != PowerAction::Status
        {
            *is_on = action != PowerAction::Off;
        }
    }
}
