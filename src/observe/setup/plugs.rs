//! Whose machine a fence device switches: the evidence for its plug and its address, and against them.

use super::members;
use crate::model::cib::{CibElement, SetKind};
use crate::model::fencing::identity::MachineIdentity;
use crate::model::findings::setup::WrongPlug;
use crate::model::{Cluster, FenceSetup, Fix, NodeName, ResourceId, Text, argv, fix, shell};
use crate::observe::stored::node_plugs;
use crate::wire::{Argv, SortedMap, without_domain};

/// The parameters that select a machine beside its plug.
const ADDRESS_PARAMETERS: [&str; 7] = ["ip", "ipaddr", "ipport", "systems_uri", "pve_node", "nodename", "target"];

/// Parts of the names of agents that ignore their plug, because a management board serves one machine.
const BOARDS: [&str; 9] = ["ipmi", "ilo", "drac", "imm", "redfish", "amt", "rsa", "rsb", "alom"];

/// The same for agents that find a machine by the name of its node, if they have no plug.
const HYPERVISORS: [&str; 6] = ["virsh", "virt", "xvm", "vbox", "vmware", "rhevm"];

/// The same for power outlets, which stay on while their machine is off.
const OUTLETS: [&str; 9] = ["apc", "wti", "eaton", "cyberpower", "raritan", "netio", "pdu", "tripplite", "emerson"];

type Identities = SortedMap<NodeName, MachineIdentity>;

pub(super) fn is_board(agent: &str) -> bool {
    BOARDS.iter().any(|part| agent.contains(part))
}

/// A device that nothing shows to switch the machine of its node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct UnverifiedDevice {
    pub(crate) id: ResourceId,
    pub(crate) node: NodeName,
    pub(crate) is_outlet: bool,
    /// The value of the node attribute that verifies it. It names the machine, so a changed device is unverified again.
    machine: String,
}

fn attribute_name(device: &str) -> String {
    format!("hatui-verified-{device}")
}

impl UnverifiedDevice {
    pub(crate) fn description(&self) -> String {
        format!("{} is not verified: it may switch a machine other than {}", self.id, self.node)
    }

    pub(crate) fn fix(&self) -> Fix {
        let setting = format!("{}={}", attribute_name(&self.id), self.machine);
        let by_hand = Fix::edit(argv!["node", "attribute", self.node, setting], self.verification());
        if self.is_outlet {
            return fix!["check its cable, then: ", by_hand];
        }
        fix![shell!["drill", "--only", "shutdown"], "; or if you have tested it: ", by_hand]
    }

    /// The command that records it as verified.
    pub(crate) fn verification(&self) -> Argv {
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
        let fixed = || device.parameter("plug").or(device.parameter("port")).unwrap_or(node);
        let address = ADDRESS_PARAMETERS.iter().filter_map(|name| device.parameter(name)).collect();
        Self { device, plugs: own.map_or_else(|| vec![fixed()], |entry| entry.plugs), address, has_choice }
    }

    /// The plug or the address that belongs to a node.
    fn value_of(&self, node: &NodeName, identities: &Identities) -> Option<&'c str> {
        let is_reported = |value: &str| identities.get(node).is_some_and(|identity| identity.has(value));
        let reported = self.plugs.iter().chain(&self.address).find(|value| is_reported(value));
        let named = self.plugs.iter().find(|plug| is_name_of(plug, node)).filter(|_| self.follows_plug());
        reported.or(named).copied()
    }

    fn follows_plug(&self) -> bool {
        let agent = self.device.agent();
        let is_hypervisor = HYPERVISORS.iter().any(|part| agent.contains(part));
        self.address.is_empty() || (!is_board(agent) && (self.has_choice || is_hypervisor))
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
        // Clones can have one UUID.
        let is_own = |value: &str| is_name_of(value, node) || identities.get(node).is_some_and(|own| own.has(value));
        for other in members(cib).filter(|other| other != node) {
            if let Some(value) = target.value_of(&other, identities).filter(|value| !is_own(value)) {
                return Some(WrongPlug { device: ResourceId::new(target.device.id()), value: Text::new(value), other });
            }
        }
    }
    None
}

/// The enabled devices of a node for which neither evidence nor its attribute speaks; `None`: the configuration is unread.
pub(crate) fn unverified_devices(cluster: &Cluster, node: &NodeName) -> Option<Vec<UnverifiedDevice>> {
    let cib = cluster.whole_cib()?.configuration();
    let (mut fencing, identities) = (crate::observe::fence_setup(cib), &cluster.readiness().inspection.identities);
    fencing.devices.retain(|device| !device.is_disabled);
    let entry = cib.in_section("nodes", "node").find(|entry| entry.get("uname").eq_ignore_ascii_case(node));
    let attributes = entry.map(|entry| entry.usual_settings(SetKind::Instance)).unwrap_or_default();
    let mut unverified = Vec::new();
    for target in targets(cib, &fencing, node) {
        let (name, machine) = (attribute_name(target.device.id()), target.machine());
        let is_recorded = attributes.iter().any(|setting| setting.name == name && setting.text() == Some(&machine));
        let has_twin = |value: &str| identities.iter().any(|(other, identity)| other != node && identity.has(value));
        if !is_recorded && target.value_of(node, identities).is_none_or(has_twin) {
            unverified.push(UnverifiedDevice {
                id: ResourceId::new(target.device.id()),
                node: node.clone(),
                is_outlet: OUTLETS.iter().any(|part| target.device.agent().contains(part)),
                machine,
            });
        }
    }
    Some(unverified)
}

/// `Err`: why hatui's own tests must not get this node fenced.
pub(crate) fn require_verified(cluster: &Cluster, node: &NodeName) -> Result<(), String> {
    match unverified_devices(cluster, node).ok_or("the fence devices are unknown")?.first() {
        Some(device) => Err(format!("{} is not verified; fix: {}", device.id, cluster.render(&device.fix()))),
        None => Ok(()),
    }
}
