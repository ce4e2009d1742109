//! The verification of a fence device: its node shuts itself down, and the device must then report it as off.
//!
//! The device gets no `off`, and gets `on` only right after it has reported the node as off. It is verified if its first `on`
//! succeeds, and the node then boots.

use core::time::Duration;

use super::DrillFault;
use super::evidence::EvidenceKeeper;
use super::plan::{FaultCause, FaultPlan};
use super::survey::PowerSwitch;
use crate::model::tools::fencing::evidence::{DeviceState, FailedCall, NodeDevice, Refutation, Sighting};
use crate::model::{NodeName, NodeState, argv};
use crate::observe::stored::SwitchAnswer;
use crate::situation::Situation;
use crate::wire::Stamp;

/// How long a machine may need to turn off after it has left. systemd waits 90 s for each unit that hangs.
const SHUTDOWN_TIME: Duration = Duration::from_mins(5);

/// The time between two questions to the device.
const INTERVAL: Duration = Duration::from_secs(3);

/// The time before the next attempt after an `on` has failed.
pub(super) const RETRY_TIME: Duration = Duration::from_secs(45);

/// Whether a verification is due for a device. A drill may have disabled it.
pub(super) fn is_open(device: &NodeDevice) -> bool {
    let (target, is_verified) = (&device.target, device.state == DeviceState::Verified);
    if target.is_disabled { target.was_refuted && !is_verified } else { !is_verified || target.failed_call().is_some() }
}

/// The nodes that take a turn, with the active one last: those with an unverified device, or else all.
pub(super) fn turns(nodes: &[NodeName], active: Option<&NodeName>, situation: Situation<'_>) -> Vec<NodeName> {
    let has_open = |node: &&NodeName| situation.cluster.device_states(node).iter().flatten().any(is_open);
    let mut turns: Vec<NodeName> = nodes.iter().filter(has_open).cloned().collect();
    if turns.is_empty() {
        turns = nodes.to_vec();
    }
    if let Some(place) = turns.iter().position(|node| Some(node) == active) {
        turns[place..].rotate_left(1);
    }
    turns
}

/// The faults of these turns. The service moves away before the turn of its node.
pub(super) fn faults(turns: &[NodeName], active: &NodeName) -> Vec<DrillFault> {
    let mut faults = Vec::new();
    for node in turns {
        faults.extend((node == active).then_some(DrillFault::Move));
        faults.push(DrillFault::Shutdown);
    }
    faults
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DeviceStanding {
    /// It has not reported on the node since that left.
    Open,
    /// It has reported the node as on since then.
    StillOn,
    /// It has just done so.
    Followed,
    /// Its `on` has failed, or has found the machine running. It is asked again before the next one.
    NotStarted,
    PoweredOn,
    Refuted,
}

#[derive(Debug)]
pub(super) struct Verification {
    switch: PowerSwitch,
    standing: DeviceStanding,
    has_left: bool,
    /// Since when the node is out of the cluster, and does not answer hatui.
    gone_since: Option<Stamp>,
    next_question: Stamp,
}

impl Verification {
    pub(super) fn of(plan: &FaultPlan, now: Stamp) -> Option<Self> {
        Some(Self {
            switch: plan.switch.clone().filter(|_| plan.fault == DrillFault::Shutdown)?,
            standing: DeviceStanding::Open,
            has_left: false,
            gone_since: None,
            next_question: now,
        })
    }

    /// Follows the node, while no call of the device runs. `Err`: something else has started it.
    pub(super) fn watch(&mut self, evidence: &mut EvidenceKeeper, situation: Situation<'_>) -> Result<(), String> {
        let target = &self.switch.target;
        let is_out = situation.is_fresh() && situation.state(&target.node).is_some_and(NodeState::is_gone);
        let is_gone = is_out && situation.cluster.connected_view(&target.node).is_none();
        self.has_left |= is_out;
        self.gone_since = is_gone.then(|| self.gone_since.unwrap_or(situation.now));
        match self.standing {
            _ if !self.is_back(situation) => {}
            DeviceStanding::PoweredOn => evidence.record(target, Sighting::Verified),
            DeviceStanding::Refuted => {}
            standing => {
                if standing == DeviceStanding::StillOn {
                    evidence.record(target, Sighting::Failed(FailedCall::Shutdown));
                }
                return Err(format!(
                    "nothing shows that {} has started {}, so the device is not verified",
                    target.id, target.node
                ));
            }
        }
        Ok(())
    }

    /// The switch to ask now. While the node runs, an `off` would be that of another machine.
    pub(super) fn question(&self, now: Stamp) -> Option<PowerSwitch> {
        let is_asked =
            matches!(self.standing, DeviceStanding::Open | DeviceStanding::StillOn | DeviceStanding::NotStarted);
        (is_asked && self.gone_since.is_some() && now >= self.next_question).then(|| self.switch.clone())
    }

    /// Takes the answer to a question. A call that has failed refutes nothing.
    pub(super) fn answered(&mut self, answer: SwitchAnswer, evidence: &mut EvidenceKeeper, at: Stamp) {
        self.next_question = at + INTERVAL;
        let is_late = self.gone_since.is_some_and(|since| at.since(since) >= SHUTDOWN_TIME);
        match answer {
            SwitchAnswer::Off => self.standing = DeviceStanding::Followed,
            SwitchAnswer::On if self.standing == DeviceStanding::NotStarted => {}
            SwitchAnswer::On if is_late => {
                self.standing = DeviceStanding::Refuted;
                evidence.record(&self.switch.target, Sighting::Refuted(Refutation::CallsStoppedOn));
            }
            SwitchAnswer::On => self.standing = DeviceStanding::StillOn,
            SwitchAnswer::AlreadyOn | SwitchAnswer::Failed | SwitchAnswer::Unknown => {}
        }
    }

    /// Takes the result of `on`.
    pub(super) fn switched(&mut self, has_started: bool, at: Stamp) {
        self.standing = if has_started { DeviceStanding::PoweredOn } else { DeviceStanding::NotStarted };
        self.next_question = at + RETRY_TIME;
    }

    pub(super) fn is_refuted(&self) -> bool {
        self.standing == DeviceStanding::Refuted
    }

    /// What hatui must do next.
    pub(super) fn repair(&self, situation: Situation<'_>) -> Option<FaultCause> {
        let role = match self.standing {
            DeviceStanding::Followed if self.gone_since.is_some() => {
                return Some(FaultCause::Switch { switch: Box::new(self.switch.clone()), on: true });
            }
            DeviceStanding::PoweredOn if self.is_verified(situation) && self.is_to_start(situation) => "Started",
            DeviceStanding::Refuted => "Stopped",
            _ => return None,
        };
        let argv = argv!["crm_resource", "-r", self.switch.target.id, "--meta", "-p", "target-role", "-v", role];
        Some(FaultCause::Command { node: self.switch.user.clone(), argv })
    }

    fn is_back(&self, situation: Situation<'_>) -> bool {
        self.has_left && situation.is_fresh() && situation.state(&self.switch.target.node).is_some_and(NodeState::is_up)
    }

    fn device(&self, situation: Situation<'_>) -> Option<NodeDevice> {
        situation.cluster.device_state(&self.switch.target.id, &self.switch.target.node)
    }

    /// Whether this drill has verified the device, and the cluster has that.
    pub(super) fn is_verified(&self, situation: Situation<'_>) -> bool {
        let is_stored = |device: NodeDevice| device.state == DeviceState::Verified && device.target.is_recorded();
        self.standing == DeviceStanding::PoweredOn
            && self.is_back(situation)
            && self.device(situation).is_some_and(is_stored)
    }

    /// Whether a refutation has left the device disabled, and none stands against it now, also for another node.
    fn is_to_start(&self, situation: Situation<'_>) -> bool {
        self.switch.target.is_disabled
            && self.device(situation).is_some_and(|device| device.target.is_disabled)
            && situation.cluster.refuted_devices().iter().all(|other| other.target.id != self.switch.target.id)
    }

    /// Why it has not ended well yet; `None`: it has.
    pub(super) fn missing(&self, situation: Situation<'_>) -> Option<String> {
        let target = &self.switch.target;
        let (device, node) = (&target.id, &target.node);
        Some(match self.standing {
            DeviceStanding::Open => format!("{device} has not reported {node} as off; do not start it"),
            DeviceStanding::StillOn => format!("{device} reports {node} as on; hatui waits 5 min, so do not start it"),
            DeviceStanding::Followed | DeviceStanding::NotStarted => format!("{device} has not powered {node} on"),
            DeviceStanding::PoweredOn if !self.is_back(situation) => format!("{node} has not started yet"),
            DeviceStanding::PoweredOn if !self.is_verified(situation) => {
                format!("{device} is not recorded as verified yet")
            }
            DeviceStanding::PoweredOn => {
                return self.is_to_start(situation).then(|| format!("{device} is still disabled"));
            }
            DeviceStanding::Refuted => format!(
                "{device} still reports \"on\", so it does not switch {node}, and hatui disables it; \
                 fix: start {node} by hand; {}",
                situation.cluster.render(&target.fix_after_refutation())
            ),
        })
    }
}
