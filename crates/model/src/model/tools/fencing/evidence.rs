//! Whether a fence device switches the machine of its node: verified, refuted, or not verified.
//!
//! Runs store what they have seen as attributes of that node. Each value names the machine by the device's address and by the plug
//! of the fencer's call. A verification counts for exactly that machine, and a refutation as long as host and plug stay.

use std::collections::BTreeMap;

use super::call::{CallFlaw, FixedPlug, HOST_ARGUMENT};
use super::identity::MachineIdentity;
use super::platforms::PlatformLimit;
use crate::model::values::fixes::{Fix, Premise, Remedy, argv, fix, shell};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::state_macros::states;
use crate::wire::{Argv, without_domain};

pub type Identities = BTreeMap<NodeName, MachineIdentity>;

/// The names of the attributes, before the id of the device. The value of the first is the machine, and that of the others
/// `WORD:MACHINE`.
pub(crate) const VERIFIED: &str = "hatui-verified-";
/// It stays after a verification, which outranks it, because the names at its address are no evidence any more.
pub(crate) const REFUTED: &str = "hatui-refuted-";
pub(crate) const FAILED: &str = "hatui-failed-";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeviceState {
    Verified,
    Refuted(Refutation),
    NotVerified,
}

states! {
    /// What a device was seen to get wrong.
    Refutation {
        /// It reported its running node as off.
        CallsRunningOff = "off-while-running",
        /// It reported its node as on, long after a shutdown.
        CallsStoppedOn = "on-after-shutdown",
        /// It reported success, and the node has not rebooted.
        NotReset = "not-reset",
        /// A word that this release does not know.
        Other = "other",
    }
}

/// What a run wants from a fence device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SwitchOrder {
    Check,
    Off,
    On,
}

states! {
    /// What has not worked, and refutes nothing. A later variant outranks an earlier one.
    FailedCall {
        Status = "status",
        /// The node has started again before the device reported its shutdown, or was refuted for it.
        Shutdown = "shutdown",
        Off = "off",
        On = "on",
    }
}

impl FailedCall {
    pub fn of(order: SwitchOrder) -> Self {
        match order {
            SwitchOrder::Check => Self::Status,
            SwitchOrder::Off => Self::Off,
            SwitchOrder::On => Self::On,
        }
    }

    /// A clause after the name of the device.
    fn clause(self, node: &NodeName) -> String {
        match self {
            Self::Status => format!("has failed to report the power of {node}"),
            Self::Shutdown => format!("reported {node} as on until that node was started again"),
            Self::Off | Self::On => format!("has failed to power {node} {self}"),
        }
    }

    pub fn repair(self) -> &'static str {
        match self {
            Self::Status => "check that the platform answers, and the device's address, plug, login and certificate",
            Self::Shutdown => "check which machine its plug and address select",
            Self::Off => "check that its user has the right to switch the machine",
            Self::On => "check that its user has the right to switch the machine, and that the machine can start",
        }
    }
}

/// What a run has seen a device do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sighting {
    /// It has followed a shutdown, and has started the node again.
    Verified,
    Refuted(Refutation),
    Failed(FailedCall),
    Worked(SwitchOrder),
}

/// What the configuration has about one device and one of its nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "facts that are independent of each other")]
pub struct DeviceTarget {
    pub id: ResourceId,
    pub node: NodeName,
    /// Those of the fencer's call.
    pub(crate) plugs: Vec<String>,
    pub(crate) uses_plug: bool,
    pub flaw: Option<CallFlaw>,
    /// Whether its address begins with a host.
    pub(crate) has_host: bool,
    pub(crate) address: Vec<String>,
    pub(crate) plug_name: PlugName,
    pub is_disabled: bool,
    /// Whether Pacemaker can use it before any other device has failed.
    pub(crate) is_tried_first: bool,
    /// Whether a shutdown can verify it. That asks only the first device of a node.
    pub can_follow: bool,
    /// Whether it was refuted for this node at any time, also with another plug.
    pub was_refuted: bool,
    /// Whether a device for this node at its host was refuted, and then deleted.
    pub(crate) follows_refuted: bool,
    pub(crate) stored: StoredEvidence,
    pub limits: Vec<PlatformLimit>,
}

/// What it shows if a plug is the name of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PlugName {
    /// The agent ignores its plug.
    Nothing,
    /// The owner means that node, but another machine can have the name.
    Intention,
    Machine,
}

/// The attributes of a device.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct StoredEvidence {
    /// The machine for which it was verified, which can be an earlier one.
    pub(crate) verified: Option<String>,
    /// It counts for its present host and plug.
    pub(crate) refutation: Option<Refutation>,
    /// Only a call that works ends it, and no edit.
    pub(crate) failed_call: Option<FailedCall>,
}

/// A device of a node, with its state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeDevice {
    pub target: DeviceTarget,
    pub state: DeviceState,
}

pub(crate) fn is_name_of(plug: &str, node: &NodeName) -> bool {
    plug.eq_ignore_ascii_case(node) || plug.eq_ignore_ascii_case(without_domain(node))
}

impl DeviceState {
    pub fn is_refuted(self) -> bool {
        matches!(self, Self::Refuted(_))
    }

    pub fn word(self) -> &'static str {
        match self {
            Self::Verified => "verified",
            Self::Refuted(_) => "refuted",
            Self::NotVerified => "not verified",
        }
    }
}

impl DeviceTarget {
    pub(crate) fn machine(&self) -> String {
        [self.address.as_slice(), self.plugs.as_slice()].concat().join("/")
    }

    /// Whether a stored machine has its host and its plug. Further parts of the address, such as `pve_node`, can differ.
    pub(crate) fn has_host_and_plug_of(&self, machine: &str) -> bool {
        let mut stored: Vec<&str> = machine.split('/').collect();
        if self.has_host && !self.address.first().is_some_and(|host| host.eq_ignore_ascii_case(stored[0])) {
            return false;
        }
        if self.uses_plug {
            // Without a plug, the call selects no other machine.
            return self.plugs.is_empty() || format!("/{machine}/").contains(&format!("/{}/", self.plugs.join("/")));
        }
        // A board ignores its plug. Its port or its path takes that place, but one that is added or removed can be the default.
        stored.pop();
        let address = self.address.join("/");
        let present: Vec<&str> = address.split('/').collect();
        stored.iter().all(|part| present.contains(part)) || present.iter().all(|part| stored.contains(part))
    }

    /// Whether it was refuted with another plug or host, and nothing has verified it since.
    pub(crate) fn is_doubted(&self) -> bool {
        (self.was_refuted || self.follows_refuted) && self.stored.verified.is_none()
    }

    /// The `pcmk_host_argument` that alone ends its flaw.
    pub fn missing_host_argument(&self) -> Option<&'static str> {
        match self.flaw.as_ref()? {
            CallFlaw::Ambiguous { own, is_meant_for_node: true } => Some(own.name),
            _ => None,
        }
    }

    /// Its flaw, as a clause after its name.
    pub(crate) fn flaw_clause(&self) -> Option<String> {
        let node = &self.node;
        Some(match self.flaw.as_ref()? {
            CallFlaw::Ambiguous { own, .. } => {
                format!("gets two plugs, {} and {node}, so it may fail or switch another machine", own.value)
            }
            CallFlaw::Shared { own } => {
                format!("has {}={} for all its nodes, so it may switch another machine", own.name, own.value)
            }
            CallFlaw::AnyNode { check, .. } => {
                format!("switches one machine, but pcmk_host_check={check} uses it for any node")
            }
            CallFlaw::TwoPlugs { plug, port } => {
                format!("has plug={plug} and port={port}, so it may fail or switch another machine")
            }
            CallFlaw::AgainstMap { own: FixedPlug { name, value }, mapped } => {
                format!("has {name}={value}, which contradicts {node}:{mapped} in pcmk_host_map")
            }
        })
    }

    /// Each of these keeps the machine that the device means, and so its verification and its refutation.
    pub fn fix_of_flaw(&self) -> Option<Fix> {
        let update = |setting: String| Fix::from(Remedy::Edit(argv!["stonith", "update", self.id, setting]));
        Some(match self.flaw.as_ref()? {
            CallFlaw::Ambiguous { own, is_meant_for_node: true } => update(format!("{HOST_ARGUMENT}={}", own.name)),
            CallFlaw::Ambiguous { own, .. } | CallFlaw::Shared { own } => {
                Fix::advice(format!("give {} the plug of each node in pcmk_host_map, and remove {}", self.id, own.name))
            }
            CallFlaw::AnyNode { meant_for: Some(_), .. } => update("pcmk_host_check=static-list".to_owned()),
            CallFlaw::AnyNode { meant_for: None, .. } => Fix::advice(format!(
                "set pcmk_host_list of {} to the one node that it switches, and pcmk_host_check to static-list",
                self.id
            )),
            CallFlaw::TwoPlugs { .. } => Fix::advice(format!(
                "remove the wrong one from {}, and set {HOST_ARGUMENT} to the name of the other",
                self.id
            )),
            CallFlaw::AgainstMap { own, .. } => fix!["if the map is right: ", update(format!("{}=", own.name))],
        })
    }

    /// Whether both are one device for one node, with one plug and address.
    pub fn is_same_switch(&self, other: &Self) -> bool {
        (&self.id, &self.node, &self.address, &self.plugs) == (&other.id, &other.node, &other.address, &other.plugs)
    }

    /// Its plugs and addresses that belong to a node. A name counts if it shows at least `least`.
    pub(crate) fn values_of(&self, node: &NodeName, identities: &Identities, least: PlugName) -> Vec<&String> {
        let is_reported = |value: &str| identities.get(node).is_some_and(|identity| identity.has(value));
        let plugs =
            self.plugs.iter().filter(|plug| is_reported(plug) || (is_name_of(plug, node) && self.plug_name >= least));
        plugs.chain(self.address.iter().filter(|value| is_reported(value))).collect()
    }

    /// Whether its address is the board of its node, or each of its plugs is that node. Clones can have one UUID.
    fn names_its_node(&self, identities: &Identities) -> bool {
        let mut own = self.values_of(&self.node, identities, PlugName::Machine);
        own.retain(|value| identities.iter().all(|(other, identity)| *other == self.node || !identity.has(value)));
        self.address.iter().any(|address| own.contains(&address))
            || (!self.plugs.is_empty() && self.plugs.iter().all(|plug| own.contains(&plug)))
    }

    /// Whether only its node reports its plug or its address as its own. Unlike a name, that counts after a refutation too.
    pub(crate) fn selects_reported_machine(&self, identities: &Identities) -> bool {
        self.flaw.is_none() && Self { plug_name: PlugName::Nothing, ..self.clone() }.names_its_node(identities)
    }

    /// Whether a run or the operator has stored that it switches its present machine.
    pub fn is_recorded(&self) -> bool {
        self.stored.verified.as_ref().is_some_and(|machine| *machine == self.machine())
    }

    pub fn failed_call(&self) -> Option<FailedCall> {
        self.stored.failed_call
    }

    /// A refutation deletes the verification, so a verification beside it is the later one.
    pub fn refutation(&self) -> Option<Refutation> {
        self.stored.refutation.filter(|_| !self.is_recorded())
    }

    /// The device with its state by the configuration. It knows nothing of the fencings.
    pub fn judged(self, identities: &Identities) -> NodeDevice {
        let state = match (self.refutation(), self.stored.failed_call) {
            (Some(refutation), _) => DeviceState::Refuted(refutation),
            _ if self.flaw.is_some() => DeviceState::NotVerified,
            (None, Some(FailedCall::Off)) if !self.is_recorded() => DeviceState::NotVerified,
            (None, Some(FailedCall::Shutdown | FailedCall::On)) => DeviceState::NotVerified,
            _ if self.is_recorded() => DeviceState::Verified,
            _ if self.was_refuted || self.follows_refuted => DeviceState::NotVerified,
            _ if self.names_its_node(identities) => DeviceState::Verified,
            _ => DeviceState::NotVerified,
        };
        NodeDevice { target: self, state }
    }

    fn attribute(&self, kind: &str) -> String {
        format!("{kind}{}", self.id)
    }

    fn value(&self, word: &str) -> String {
        format!("{word}:{}", self.machine())
    }

    /// Takes note of a sighting. Returns the commands that store it, in their order; none if it is known already.
    pub fn note(&mut self, sighting: Sighting) -> Vec<Argv> {
        let command = |kind: &str| argv!["crm_attribute", "-N", self.node, "-n", self.attribute(kind)];
        let (mut stored, mut commands) = (self.stored.clone(), Vec::new());
        match sighting {
            Sighting::Verified if !self.is_recorded() => {
                commands.push(command(VERIFIED).args(["-v", &self.machine()]));
                stored.verified = Some(self.machine());
            }
            Sighting::Refuted(refutation) if self.refutation().is_none() => {
                commands.extend(stored.verified.take().map(|_| command(VERIFIED).args(["-D"])));
                commands.push(command(REFUTED).args(["-v", &self.value(refutation.word())]));
                stored.refutation = Some(refutation);
            }
            // A user who may only look gets each status, so a status neither replaces nor ends a failed switching.
            Sighting::Failed(call) if stored.failed_call.is_none_or(|known| known < call) => {
                commands.push(command(FAILED).args(["-v", &self.value(call.word())]));
                stored.failed_call = Some(call);
            }
            Sighting::Worked(order) => {
                let is_ended = |call: &mut FailedCall| {
                    order == SwitchOrder::On || *call == FailedCall::Status || *call == FailedCall::of(order)
                };
                commands.extend(stored.failed_call.take_if(is_ended).map(|_| command(FAILED).args(["-D"])));
            }
            Sighting::Verified | Sighting::Refuted(_) | Sighting::Failed(_) => {}
        }
        self.stored = stored;
        commands
    }

    /// The command that ends a verification, because the node has another machine now. `None`: it has none, or that has ended a
    /// refutation, which would count again.
    pub fn end_of_verification(&self) -> Option<Argv> {
        let command = argv!["crm_attribute", "-N", self.node, "-n", self.attribute(VERIFIED), "-D"];
        (self.stored.verified.is_some() && self.stored.refutation.is_none()).then_some(command)
    }

    pub fn describe(&self, sighting: Sighting) -> String {
        let Self { id, node, .. } = self;
        match sighting {
            Sighting::Verified => format!("{id} is verified"),
            Sighting::Refuted(Refutation::CallsRunningOff) => {
                format!("{id} is refuted: it does not report {node} as on, although {node} is running")
            }
            Sighting::Refuted(Refutation::CallsStoppedOn) => {
                format!("{id} is refuted: it does not switch {node}, because it still reported \"on\" after a shutdown")
            }
            Sighting::Refuted(Refutation::NotReset) => {
                format!(
                    "{id} is refuted: it reported success, but {node} did not reboot, so another machine may be off"
                )
            }
            Sighting::Refuted(Refutation::Other) => format!("{id} is refuted: it does not switch {node}"),
            Sighting::Failed(call) => format!("{id} {}", call.clause(node)),
            Sighting::Worked(_) => format!("{id} works again"),
        }
    }

    /// The operator's word that it switches its node.
    pub fn verification_by_hand(&self) -> Fix {
        let change = argv!["node", "attribute", self.node, format!("{}={}", self.attribute(VERIFIED), self.machine())];
        if self.stored.failed_call.is_some() {
            return Remedy::Edit(change.args([format!("{}=", self.attribute(FAILED))])).into();
        }
        let command = argv!["crm_attribute", "-N", self.node, "-n", self.attribute(VERIFIED), "-v", self.machine()];
        Fix::edit(change, command)
    }

    pub fn way_to_verify(&self) -> Fix {
        if let Some(fix) = self.fix_of_flaw() {
            return fix;
        }
        if !self.can_follow {
            return fix!["check by hand which machine it switches, then: ", self.verification_by_hand()];
        }
        fix![shell!["drill", "--only", "shutdown"], "; or if you have tested it: ", self.verification_by_hand()]
    }

    /// The fix of a refuted device, one step per line. The operator's word is no part of it, because that names the refuted plug.
    pub(crate) fn steps_after_refutation(&self) -> [Fix; 2] {
        [self.correction(), self.verification_after_repair().implying(self.wrong_plug())]
    }

    pub(crate) fn verification_after_repair(&self) -> Fix {
        if self.can_follow {
            fix!["then verify it: ", shell!["drill", "--only", "shutdown"]]
        } else {
            Fix::advice("then test it by hand; the fencing board has the command that stores the result")
        }
    }

    fn wrong_plug(&self) -> Premise {
        Premise::PlugIsWrong { device: self.id.clone(), node: self.node.clone() }
    }

    pub(crate) fn correction(&self) -> Fix {
        Fix::advice(format!("correct the plug or address of {}, which is now {}", self.id, self.machine()))
            .assuming(self.wrong_plug())
    }

    pub fn fix_after_refutation(&self) -> Fix {
        Fix::joined(self.steps_after_refutation())
    }

    /// The operator's way to store a refutation that no run has seen.
    pub(crate) fn refutation_by_hand(&self, refutation: Refutation) -> Fix {
        let verification = self.stored.verified.as_ref().map(|_| format!("{}=", self.attribute(VERIFIED)));
        let setting = format!("{}={}", self.attribute(REFUTED), self.value(refutation.word()));
        Remedy::Edit(argv!["node", "attribute", self.node, setting].args(verification)).into()
    }
}

impl NodeDevice {
    pub fn description(&self) -> String {
        let DeviceTarget { id, node, stored, .. } = &self.target;
        if let Some(flaw) = self.target.flaw_clause().filter(|_| !self.state.is_refuted()) {
            return format!("{id} is not verified: it {flaw}");
        }
        match (self.state, stored.failed_call) {
            (DeviceState::Verified, Some(call)) => self.target.describe(Sighting::Failed(call)),
            (DeviceState::Verified, None) => self.target.describe(Sighting::Verified),
            (DeviceState::Refuted(refutation), _) => self.target.describe(Sighting::Refuted(refutation)),
            (DeviceState::NotVerified, Some(FailedCall::Status)) => {
                format!("{id} is not verified, and {}", FailedCall::Status.clause(node))
            }
            (DeviceState::NotVerified, Some(call)) => {
                format!("{id} is not verified: it {}", call.clause(node))
            }
            (DeviceState::NotVerified, None) => {
                format!("{id} is not verified: it may switch a machine other than {node}")
            }
        }
    }

    /// Whether it is verified, and its last calls have worked.
    pub fn is_sound(&self) -> bool {
        self.state == DeviceState::Verified && self.target.failed_call().is_none()
    }

    /// The way to a sound device.
    pub fn fix(&self) -> Fix {
        match (self.state, self.target.failed_call()) {
            (DeviceState::Refuted(_), _) => self.target.fix_after_refutation(),
            (DeviceState::Verified, Some(call)) => Fix::advice(call.repair()),
            _ => self.target.way_to_verify(),
        }
    }
}
