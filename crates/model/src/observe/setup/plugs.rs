//! Whose machine a fence device switches: the evidence for its plug and its address, and against them.

use std::collections::BTreeMap;

use super::members;
use crate::model::cib::{CibElement, SetKind};
use crate::model::fencing::identity::MachineIdentity;
use crate::model::findings::setup::WrongPlug;
use crate::model::{Cluster, FenceSetup, Fix, NodeName, ResourceId, Text, argv, fix, shell};
use crate::observe::stored::{knows_power, node_plugs};
use crate::wire::{Argv, without_domain};

/// The parameters that select a machine beside its plug.
const ADDRESS_PARAMETERS: [&str; 7] = ["ip", "ipaddr", "ipport", "systems_uri", "pve_node", "nodename", "target"];

/// Parts of the names of agents that ignore their plug, because a management board serves one machine.
const BOARDS: [&str; 9] = ["ipmi", "ilo", "drac", "imm", "redfish", "amt", "rsa", "rsb", "alom"];

/// The same for agents that find a machine by the name of its node, if they have no plug.
const BY_NAME: [&str; 9] = ["virsh", "virt", "xvm", "vbox", "vmware", "rhevm", "sbd", "watchdog", "ssh"];

/// The same for power outlets, which stay on while their machine is off.
const OUTLETS: [&str; 11] =
    ["apc", "wti", "eaton", "cyberpower", "raritan", "netio", "pdu", "tripplite", "emerson", "eps", "powerman"];

type Identities = BTreeMap<NodeName, MachineIdentity>;

pub(super) fn is_board(agent: &str) -> bool {
    BOARDS.iter().any(|part| agent.contains(part))
}

/// Whether a device reports a machine as off that has shut itself down.
pub fn shows_shutdown(device: CibElement<'_>) -> bool {
    knows_power(device.agent()) && !OUTLETS.iter().any(|part| device.agent().contains(part))
}

/// A device that nothing shows to switch the machine of its node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnverifiedDevice {
    pub id: ResourceId,
    pub(crate) node: NodeName,
    /// Whether a shutdown can verify it. That asks only the device that Pacemaker would use first.
    pub can_follow: bool,
    /// The value of the node attribute that verifies it. It names the machine, so a changed device is unverified again.
    machine: String,
}

fn attribute_name(device: &str) -> String {
    format!("hatui-verified-{device}")
}

impl UnverifiedDevice {
    pub fn description(&self) -> String {
        format!("{} is not verified: it may switch a machine other than {}", self.id, self.node)
    }

    pub fn fix(&self) -> Fix {
        let setting = format!("{}={}", attribute_name(&self.id), self.machine);
        let by_hand = Fix::edit(argv!["node", "attribute", self.node, setting], self.verification());
        if !self.can_follow {
            return fix!["check by hand which machine it switches, then: ", by_hand];
        }
        fix![shell!["drill", "--only", "shutdown"], "; or if you have tested it: ", by_hand]
    }

    /// The command that records it as verified.
    pub fn verification(&self) -> Argv {
        argv!["crm_attribute", "-N", self.node, "-n", attribute_name(&self.id), "-v", self.machine]
    }
}

/// What a device has for one node.
struct DeviceTarget<'c> {
    device: CibElement<'c>,
    plugs: Vec<&'c str>,
    address: Vec<&'c str>,
    /// Whether the configuration lets the plug choose among machines.
    has_choice: bool,
}

impl<'c> DeviceTarget<'c> {
    fn of(device: CibElement<'c>, node: &'c NodeName) -> Self {
        let entries = node_plugs(device);
        let has_plug = ["plug", "port", "pcmk_host_map"].iter().any(|name| device.parameter(name).is_some());
        let has_choice = has_plug || entries.len() != 1;
        let own = entries.into_iter().find(|entry| entry.node.eq_ignore_ascii_case(node));
        let mut plugs = own.map(|entry| entry.plugs).unwrap_or_default();
        // Pacemaker prefers a fixed plug to the map.
        let fixed = device.parameter("plug").or(device.parameter("port"));
        let further = fixed.or(plugs.is_empty().then_some(node.as_str())).filter(|plug| !plugs.join(",").eq(plug));
        plugs.extend(further);
        let address = ADDRESS_PARAMETERS.iter().filter_map(|name| device.parameter(name)).collect();
        Self { device, plugs, address, has_choice }
    }

    /// Its plugs and addresses that belong to a node.
    fn values_of(&self, node: &NodeName, identities: &Identities) -> Vec<&'c str> {
        let is_reported = |value: &str| identities.get(node).is_some_and(|identity| identity.has(value));
        let plugs =
            self.plugs.iter().filter(|plug| is_reported(plug) || (is_name_of(plug, node) && self.follows_plug()));
        plugs.chain(self.address.iter().filter(|value| is_reported(value))).copied().collect()
    }

    /// Whether its address is the board of a node, or each of its plugs is that node. Clones can have one UUID.
    fn is_shown_to_switch(&self, node: &NodeName, identities: &Identities) -> bool {
        let mut own = self.values_of(node, identities);
        own.retain(|value| identities.iter().all(|(other, identity)| other == node || !identity.has(value)));
        self.address.iter().any(|address| own.contains(address)) || self.plugs.iter().all(|plug| own.contains(plug))
    }

    fn follows_plug(&self) -> bool {
        let agent = self.device.agent();
        let settings = self.device.usual_settings(SetKind::Instance);
        let has_no_selector = settings.iter().all(|setting| setting.name.starts_with("pcmk_"));
        has_no_selector || (!is_board(agent) && (self.has_choice || BY_NAME.iter().any(|part| agent.contains(part))))
    }

    fn machine(&self) -> String {
        [self.address.as_slice(), self.plugs.as_slice()].concat().join("/")
    }
}

fn is_name_of(plug: &str, node: &NodeName) -> bool {
    plug.eq_ignore_ascii_case(node) || plug.eq_ignore_ascii_case(without_domain(node))
}

/// The devices that can cut the power of a node, on any level.
fn targets<'c>(cib: CibElement<'c>, fencing: &FenceSetup, node: &'c NodeName) -> Vec<DeviceTarget<'c>> {
    let mut all: Vec<DeviceTarget<'c>> = Vec::new();
    for device in fencing.switching_methods(node).concat().into_iter().filter(|device| device.switches()) {
        let Some(element) = cib.find(&device.id).filter(|element| !element.cuts_off_only()) else { continue };
        if all.iter().all(|known| known.device.id() != element.id()) {
            all.push(DeviceTarget::of(element, node));
        }
    }
    all
}

/// A device of a node whose plug or address belongs to another member.
pub(super) fn wrong_plug(
    cib: CibElement<'_>,
    fencing: &FenceSetup,
    node: &NodeName,
    identities: &Identities,
) -> Option<WrongPlug> {
    for target in targets(cib, fencing, node) {
        let is_own = |value: &str| is_name_of(value, node) || identities.get(node).is_some_and(|own| own.has(value));
        for other in members(cib).filter(|other| other != node) {
            if let Some(value) = target.values_of(&other, identities).into_iter().find(|value| !is_own(value)) {
                return Some(WrongPlug { device: ResourceId::new(target.device.id()), value: Text::new(value), other });
            }
        }
    }
    None
}

/// The enabled devices of a node for which neither evidence nor its attribute speaks; `None`: the configuration is unread.
pub fn unverified_devices(cluster: &Cluster, node: &NodeName) -> Option<Vec<UnverifiedDevice>> {
    let cib = cluster.whole_cib()?.configuration();
    let (mut fencing, identities) = (crate::observe::fence_setup(cib), &cluster.readiness().inspection.identities);
    fencing.devices.retain(|device| !device.is_disabled);
    let entry = cib.in_section("nodes", "node").find(|entry| entry.get("uname").eq_ignore_ascii_case(node));
    let attributes = entry.map(|entry| entry.usual_settings(SetKind::Instance)).unwrap_or_default();
    let methods = fencing.switching_methods(node);
    let first = methods.first().filter(|devices| devices.len() == 1).map(|devices| &devices[0].id);
    let mut unverified = Vec::new();
    for target in targets(cib, &fencing, node) {
        let (name, machine) = (attribute_name(target.device.id()), target.machine());
        let is_recorded = attributes.iter().any(|setting| setting.name == name && setting.text() == Some(&machine));
        if !is_recorded && !target.is_shown_to_switch(node, identities) {
            unverified.push(UnverifiedDevice {
                id: ResourceId::new(target.device.id()),
                node: node.clone(),
                can_follow: first.is_some_and(|id| id.as_str() == target.device.id()) && shows_shutdown(target.device),
                machine,
            });
        }
    }
    Some(unverified)
}

/// Whether all is read that can verify the devices of a node.
pub fn is_judged(cluster: &Cluster, node: &NodeName) -> bool {
    let has_reported = cluster.readiness().inspection.identities.contains_key(node);
    unverified_devices(cluster, node).is_some_and(|devices| devices.is_empty() || has_reported)
}

/// `Err`: why hatui's own tests must not get this node fenced.
pub fn require_verified(cluster: &Cluster, node: &NodeName) -> Result<(), String> {
    match unverified_devices(cluster, node).ok_or("the fence devices are unknown")?.first() {
        Some(device) => Err(format!("{} is not verified; fix: {}", device.id, cluster.render(&device.fix()))),
        None => Ok(()),
    }
}
