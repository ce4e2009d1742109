//! What each fence device switches for a node: its plug and its address, and what runs have stored about them.

use super::limits::platform_limits;
use super::members;
use crate::model::cluster::findings::setup::WrongPlug;
use crate::model::tools::cib::{CibElement, SetKind};
use crate::model::tools::fencing::call::{CallFlaw, RegisteredDevice};
use crate::model::tools::fencing::evidence::{
    DeviceTarget, FAILED, FailedCall, Identities, PlugName, REFUTED, Refutation, StoredEvidence, VERIFIED, is_name_of,
};
use crate::model::tools::fencing::platforms::{MachineNames, Platform};
use crate::model::tools::known_agents::{FencePlug, FenceSwitch, FenceTraits};
use crate::model::{FenceDevice, FenceSetup, NodeName, Text};
use crate::observe::stored::knows_power;

/// The parameters that select a machine beside its plug. The first that a device has is its platform or its board.
const ADDRESS_PARAMETERS: [&str; 7] = ["ip", "ipaddr", "ipport", "systems_uri", "pve_node", "nodename", "target"];

const HOST_PARAMETERS: [&str; 2] = ["ip", "ipaddr"];

/// Whether a device reports a machine as off that has shut itself down.
pub fn shows_shutdown(device: CibElement<'_>) -> bool {
    knows_power(device.agent()) && FenceTraits::of(device.agent()).switches != FenceSwitch::Outlet
}

/// The values of the parameters that have one of these parts in their names, also those that count as secrets.
pub fn parameters_named<'c>(device: CibElement<'c>, parts: &[&str]) -> Vec<&'c str> {
    let all = RegisteredDevice::with_secrets(device).parameters.into_iter();
    all.filter(|(name, _)| parts.iter().any(|part| name.contains(part))).map(|(_, value)| value).collect()
}

pub(super) fn address_of(device: CibElement<'_>) -> Vec<String> {
    ADDRESS_PARAMETERS.iter().filter_map(|name| device.parameter(name)).map(str::to_owned).collect()
}

/// What the name of a plug says about the machine that the device switches.
fn plug_name(device: CibElement<'_>, registered: &RegisteredDevice<'_>) -> PlugName {
    /// With no other parameter, a device names no platform, and has only the machines around the node to choose from.
    const LOCAL_PARAMETERS: [&str; 6] = ["plug", "port", "delay", "passwd", "password", "key_file"];

    let mut parameters = device.usual_settings(SetKind::Instance);
    parameters.retain(|parameter| !parameter.name.starts_with("pcmk_"));
    if parameters.is_empty() {
        return PlugName::Machine;
    }

    let plug = FenceTraits::of(device.agent()).plug;
    let has_plug = ["plug", "port", "pcmk_host_map"].iter().any(|name| device.parameter(name).is_some());
    let selects_by_address = match plug {
        FencePlug::Ignored => true,
        FencePlug::Given => !has_plug && registered.named_nodes().len() == 1,
        FencePlug::Name | FencePlug::Node => false,
    };
    if selects_by_address {
        return PlugName::Nothing;
    }

    let is_unique = match Platform::of_agent(device.agent()) {
        Some(platform) => platform.names == MachineNames::Unique,
        None => {
            plug == FencePlug::Node || parameters.iter().all(|parameter| LOCAL_PARAMETERS.contains(&parameter.name))
        }
    };
    if is_unique { PlugName::Machine } else { PlugName::Intention }
}

/// An attribute of a node that a run has stored.
struct StoredValue<'c> {
    node: &'c str,
    device: &'c str,
    /// Empty for a verification.
    word: &'c str,
    machine: &'c str,
}

/// Reads the devices of the nodes of one configuration.
pub struct DeviceReader<'c> {
    cib: CibElement<'c>,
    fencing: &'c FenceSetup,
    verified: Vec<StoredValue<'c>>,
    refuted: Vec<StoredValue<'c>>,
    failed: Vec<StoredValue<'c>>,
}

impl<'c> DeviceReader<'c> {
    pub fn new(cib: CibElement<'c>, fencing: &'c FenceSetup) -> Self {
        Self::with_evidence_of(cib, cib, fencing)
    }

    /// For devices that are only planned. `present`: the configuration with the attributes of the nodes.
    pub fn with_evidence_of(present: CibElement<'c>, cib: CibElement<'c>, fencing: &'c FenceSetup) -> Self {
        let mut reader = Self { cib, fencing, verified: Vec::new(), refuted: Vec::new(), failed: Vec::new() };
        for entry in present.in_section("nodes", "node") {
            for setting in entry.usual_settings(SetKind::Instance) {
                let (node, text) = (entry.get("uname"), setting.text().unwrap_or_default());
                let (word, machine) = text.split_once(':').unwrap_or(("", text));
                if let Some(device) = setting.name.strip_prefix(VERIFIED) {
                    reader.verified.push(StoredValue { node, device, word: "", machine: text });
                } else if let Some(device) = setting.name.strip_prefix(REFUTED) {
                    reader.refuted.push(StoredValue { node, device, word, machine });
                } else if let Some(device) = setting.name.strip_prefix(FAILED) {
                    reader.failed.push(StoredValue { node, device, word, machine });
                }
            }
        }
        reader
    }

    /// The devices that can cut the power of a node, on any level.
    pub fn targets(&self, node: &NodeName) -> Vec<DeviceTarget> {
        let mut methods = self.fencing.fence_methods(node);
        methods.retain(|(_, devices)| devices.iter().any(|device| device.switches()));
        let mut enabled = methods.iter().filter(|(_, devices)| devices.iter().all(|device| !device.is_disabled));
        let first_level = enabled.next().map(|(level, _)| *level);
        // A drill verifies a device that it has disabled, and then starts it.
        let is_asked = |device: &&FenceDevice| !device.is_disabled || self.was_refuted(device, node);
        let asked = methods.iter().map(|(_, devices)| devices).find(|devices| devices.iter().all(is_asked));
        let mut all: Vec<DeviceTarget> = Vec::new();
        for (level, devices) in &methods {
            for device in devices.iter().filter(|device| device.switches()) {
                let Some(element) = self.cib.find(&device.id).filter(|element| !element.cuts_off_only()) else {
                    continue;
                };
                if all.iter().all(|known| known.id != device.id) {
                    let can_follow = asked.is_some_and(|asked| asked[..] == [*device]) && shows_shutdown(element);
                    let is_tried_first = !device.is_disabled && Some(*level) == first_level;
                    all.push(DeviceTarget { is_tried_first, can_follow, ..self.target(device, element, node) });
                }
            }
        }
        all
    }

    /// Levels can keep a device to one node, whatever its `pcmk_host_check` is.
    fn flaw(&self, device: &FenceDevice, registered: &RegisteredDevice<'_>, node: &NodeName) -> Option<CallFlaw> {
        let others = || members(self.cib).filter(|other| other != node);
        let is_used_for =
            |target: NodeName| self.fencing.fence_methods(&target).iter().any(|(_, devices)| devices.contains(&device));
        let is_only_for_self = others().all(|other| device.banned.contains(&other));
        match registered.flaw_of_host_check(node, is_only_for_self) {
            Some(flaw) if others().any(is_used_for) => Some(flaw),
            _ => registered.flaw(node),
        }
    }

    fn was_refuted(&self, device: &FenceDevice, node: &NodeName) -> bool {
        self.refuted.iter().any(|own| own.node.eq_ignore_ascii_case(node) && own.device == device.id.as_str())
    }

    fn target(&self, device: &FenceDevice, element: CibElement<'_>, node: &NodeName) -> DeviceTarget {
        let registered = RegisteredDevice::of(element);
        let plugs = registered.plug_of(node).unwrap_or_default();
        let mut target = DeviceTarget {
            id: device.id.clone(),
            node: node.clone(),
            plugs: plugs.split(',').filter(|plug| !plug.is_empty()).map(str::to_owned).collect(),
            uses_plug: registered.uses_plug(),
            flaw: self.flaw(device, &registered, node),
            has_host: HOST_PARAMETERS.iter().any(|name| element.parameter(name).is_some()),
            address: address_of(element),
            plug_name: plug_name(element, &registered),
            is_disabled: device.is_disabled,
            is_tried_first: false,
            can_follow: false,
            was_refuted: self.was_refuted(device, node),
            follows_refuted: false,
            stored: StoredEvidence::default(),
            limits: Vec::new(),
        };
        // A host argument would make sure that the other node is fenced.
        if let Some(CallFlaw::Ambiguous { own, is_meant_for_node }) = &mut target.flaw {
            *is_meant_for_node &= !members(self.cib).any(|other| is_name_of(&own.value, &other) && other != *node);
        }
        let is_switch = knows_power(element.agent());
        target.stored = self.stored_evidence(&target, is_switch);
        // Where one plug was wrong, the machines can have each other's names.
        let is_at_address = |own: &StoredValue<'_>| {
            target.address.first().is_none_or(|host| own.machine.split('/').next() == Some(host))
        };
        let doubted = self.failed.iter().filter(|own| own.word == FailedCall::Shutdown.word());
        if is_switch && self.refuted.iter().chain(doubted).any(is_at_address) {
            target.plug_name = target.plug_name.min(PlugName::Intention);
        }
        let is_replaced = |own: &StoredValue<'_>| {
            own.node.eq_ignore_ascii_case(node)
                && self.fencing.devices.iter().all(|other| other.id.as_str() != own.device)
        };
        target.follows_refuted = is_switch && self.refuted.iter().any(|own| is_replaced(own) && is_at_address(own));
        target.limits = platform_limits(self.cib, self.fencing, element, &target);
        target
    }

    fn stored_evidence(&self, target: &DeviceTarget, is_switch: bool) -> StoredEvidence {
        let is_of_node = |own: &&StoredValue<'_>| own.node.eq_ignore_ascii_case(&target.node);
        let is_own = |own: &&StoredValue<'_>| is_of_node(own) && own.device == target.id.as_str();
        let verified = self.verified.iter().find(is_own).map(|own| own.machine);
        // A verification outranks a refutation, and an edit of neither host nor plug does not bring that refutation back.
        let is_outranked = verified.is_some_and(|machine| target.has_host_and_plug_of(machine));
        let counts = |own: &&StoredValue<'_>| {
            own.machine == target.machine() || (!is_outranked && target.has_host_and_plug_of(own.machine))
        };
        // A device that is created again under another name still switches the same machine.
        let refuted = self.refuted.iter().filter(|own| is_own(own) || (is_switch && is_of_node(own))).find(counts);
        let failed = self.failed.iter().find(is_own);
        StoredEvidence {
            verified: verified.map(str::to_owned),
            refutation: refuted.map(|own| Refutation::named(own.word).unwrap_or(Refutation::Other)),
            failed_call: failed.map(|own| FailedCall::named(own.word).unwrap_or(FailedCall::On)),
        }
    }

    /// A device of a node whose plug or address belongs to another member.
    pub(super) fn wrong_plug(&self, node: &NodeName, identities: &Identities) -> Option<WrongPlug> {
        let is_own = |value: &str| is_name_of(value, node) || identities.get(node).is_some_and(|own| own.has(value));
        for target in self.targets(node) {
            for other in members(self.cib).filter(|other| other != node) {
                let values = target.values_of(&other, identities, PlugName::Intention);
                if let Some(value) = values.into_iter().find(|value| !is_own(value)) {
                    return Some(WrongPlug { device: target.id.clone(), value: Text::new(value), other });
                }
            }
        }
        None
    }
}
