//! The verification of a fence device: its node shuts itself down, and the device must then report it as off.
//!
//! The device gets no `off`, and gets `on` only after it has followed.

use core::time::Duration;

use super::DrillFault;
use super::plan::{FaultCause, FaultPlan};
use super::survey::PowerSwitch;
use crate::model::{NodeName, NodeState, argv, own};
use crate::observe::setup::plugs::unverified_devices;
use crate::situation::Situation;
use crate::wire::Stamp;

/// How long a machine may need to turn off after it has left. systemd waits 90 s for each unit that hangs.
const SHUTDOWN_TIME: Duration = Duration::from_mins(5);

/// The time between two questions to the device.
const INTERVAL: Duration = Duration::from_secs(3);

/// The nodes that take a turn, with the active one last: those with an unverified device, or else all.
pub(super) fn turns(nodes: &[NodeName], active: Option<&NodeName>, situation: Situation<'_>) -> Vec<NodeName> {
    let is_open = |node: &&NodeName| unverified_devices(situation.cluster, node).is_some_and(|all| !all.is_empty());
    let mut turns: Vec<NodeName> = nodes.iter().filter(is_open).cloned().collect();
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

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum DeviceStanding {
    #[default]
    Open,
    Followed,
    Refuted,
}

#[derive(Debug)]
pub(super) struct Verification {
    node: NodeName,
    switch: PowerSwitch,
    standing: DeviceStanding,
    /// Since when the node is out of the cluster, and does not answer hatui.
    gone_since: Option<Stamp>,
    next_question: Stamp,
    is_powered_on: bool,
}

impl Verification {
    pub(super) fn of(plan: &FaultPlan, now: Stamp) -> Option<Self> {
        Some(Self {
            node: plan.target.clone(),
            switch: plan.switch.clone().filter(|_| plan.fault == DrillFault::Shutdown)?,
            standing: DeviceStanding::Open,
            gone_since: None,
            next_question: now,
            is_powered_on: false,
        })
    }

    /// The switch to ask now. While the node runs, an `off` would be that of another machine.
    pub(super) fn question(&mut self, situation: Situation<'_>) -> Option<PowerSwitch> {
        let is_gone = situation.is_fresh()
            && situation.state(&self.node).is_some_and(NodeState::is_gone)
            && situation.cluster.connected_view(&self.node).is_none();
        self.gone_since = is_gone.then(|| self.gone_since.unwrap_or(situation.now));
        let is_due = is_gone && self.standing == DeviceStanding::Open && situation.now >= self.next_question;
        is_due.then(|| self.switch.clone())
    }

    /// `is_on`: `None` if the device has failed, which refutes nothing.
    pub(super) fn answered(&mut self, is_on: Option<bool>, at: Stamp) {
        self.next_question = at + INTERVAL;
        let is_late = self.gone_since.is_some_and(|since| at.since(since) >= SHUTDOWN_TIME);
        match is_on {
            Some(false) => self.standing = DeviceStanding::Followed,
            Some(true) if is_late => self.standing = DeviceStanding::Refuted,
            Some(true) | None => {}
        }
    }

    pub(super) fn powered_on(&mut self) {
        self.is_powered_on = true;
    }

    pub(super) fn is_refuted(&self) -> bool {
        self.standing == DeviceStanding::Refuted
    }

    /// What hatui must do next. The device is recorded once its `on` has brought the node back.
    pub(super) fn repair(&self, situation: Situation<'_>) -> Option<FaultCause> {
        let argv = match self.standing {
            DeviceStanding::Open => return None,
            DeviceStanding::Followed if !self.is_powered_on => {
                return Some(FaultCause::Switch { switch: Box::new(self.switch.clone()), on: true });
            }
            DeviceStanding::Followed => {
                let devices = unverified_devices(situation.cluster, &self.node).filter(|_| self.is_back(situation))?;
                devices.iter().find(|device| device.id == self.switch.device)?.verification()
            }
            DeviceStanding::Refuted => {
                argv!["crm_resource", "-r", self.switch.device, "--meta", "-p", "target-role", "-v", "Stopped"]
            }
        };
        Some(FaultCause::Command { node: self.switch.user.clone(), argv })
    }

    fn is_back(&self, situation: Situation<'_>) -> bool {
        situation.state(&self.node).is_some_and(NodeState::is_up)
    }

    /// Why it has not ended well yet; `None`: it has.
    pub(super) fn missing(&self, situation: Situation<'_>) -> Option<String> {
        let (device, node) = (&self.switch.device, &self.node);
        let is_recorded =
            unverified_devices(situation.cluster, node).is_some_and(|all| all.iter().all(|own| own.id != *device));
        match self.standing {
            DeviceStanding::Open => Some(format!("{device} has not reported {node} as off")),
            DeviceStanding::Followed if !self.is_back(situation) => Some(format!("{node} has not started yet")),
            DeviceStanding::Followed => (!is_recorded).then(|| format!("{device} is not recorded as verified yet")),
            DeviceStanding::Refuted => Some(format!(
                "{device} still reports \"on\", so it does not switch {node}, and hatui disables it; \
                 fix: start {node} by hand, correct the device, then: {}",
                situation.cluster.render(&own!["resource", "start", device].into())
            )),
        }
    }
}
