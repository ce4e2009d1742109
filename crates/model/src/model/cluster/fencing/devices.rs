//! The state of the devices that fence a node.

use crate::model::cluster::readiness::ConfiguredTimes;
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::chain::agents::sbd::is_disk_agent;
use crate::model::tools::fencing::evidence::{DeviceState, NodeDevice, Refutation};
use crate::model::tools::fencing::sbd::SbdObstacle;
use crate::model::values::fixes::{Fix, Remedy, own};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;

impl Cluster {
    /// The devices that can cut the power of a node, on any level; `None`: the configuration is unread.
    pub fn device_states(&self, node: &NodeName) -> Option<Vec<NodeDevice>> {
        let readiness = self.readiness();
        let targets = readiness.configuration.as_deref()?.fence_targets.get(node).into_iter().flatten();
        // The fence history does not name the device. Pacemaker tries a later level only after a failure.
        let has_survived = self.survived_fencing(node).is_some();
        let mut devices = Vec::new();
        for target in targets {
            let mut device = target.clone().judged(&readiness.inspection.identities);
            if has_survived && target.is_tried_first && !device.state.is_refuted() {
                device.state = DeviceState::Refuted(Refutation::NotReset);
            }
            for survival in self.survived_fencings().iter().filter(|survival| survival.concerns(target)) {
                if target.has_host_and_plug_of(&survival.device.machine()) {
                    device.state = DeviceState::Refuted(Refutation::NotReset);
                } else if device.state == DeviceState::Verified {
                    device.state = DeviceState::NotVerified;
                }
            }
            devices.push(device);
        }
        Some(devices)
    }

    pub fn device_state(&self, id: &ResourceId, node: &NodeName) -> Option<NodeDevice> {
        self.device_states(node)?.into_iter().find(|device| device.target.id == *id)
    }

    /// Those that Pacemaker may use for a node, and that are refuted or not verified.
    pub(crate) fn unverified_devices(&self, node: &NodeName) -> Option<Vec<NodeDevice>> {
        let mut devices = self.device_states(node)?;
        devices.retain(|device| device.state != DeviceState::Verified && !device.target.is_disabled);
        Some(devices)
    }

    /// Those of all nodes.
    pub fn refuted_devices(&self) -> Vec<NodeDevice> {
        let nodes = self.readiness().configuration.iter().flat_map(|configuration| configuration.fence_targets.keys());
        let devices = nodes.filter_map(|node| self.device_states(node)).flatten();
        devices.filter(|device| device.state.is_refuted()).collect()
    }

    /// Whether all is read that can verify the devices of a node.
    pub fn are_devices_judged(&self, node: &NodeName) -> bool {
        let has_reported = self.readiness().inspection.identities.contains_key(node);
        self.unverified_devices(node).is_some_and(|devices| devices.is_empty() || has_reported)
    }

    /// `Err`: why hatui's own tests must not get this node fenced.
    pub fn require_verified(&self, node: &NodeName) -> Result<(), String> {
        match self.unverified_devices(node).ok_or("the fence devices are unknown")?.first() {
            Some(device) => {
                Err(format!("{} is {}; fix: {}", device.target.id, device.state.word(), self.render(&device.fix())))
            }
            None => Ok(()),
        }
    }

    /// The fix, or the repair of a refuted device that it would start or use.
    pub fn safe_for_fencing(&self, fix: Fix) -> Fix {
        let may_start_or_use = |remedy: &Remedy| {
            matches!(
                remedy,
                Remedy::Start(_) | Remedy::Cleanup(_) | Remedy::CleanupOn { .. } | Remedy::Fence(_) | Remedy::Action(_)
            )
        };
        if !fix.names(may_start_or_use) {
            return fix;
        }
        for NodeDevice { target, .. } in self.refuted_devices() {
            let starts_or_uses = |remedy: &Remedy| match remedy {
                Remedy::Start(id) | Remedy::Cleanup(id) | Remedy::CleanupOn { resource: id, .. } => *id == target.id,
                Remedy::Fence(node) => *node == target.node,
                other => *other == own!["resource", "start", target.id],
            };
            if fix.names(starts_or_uses) {
                return target.fix_after_refutation();
            }
        }
        fix
    }

    /// `None`: the device does not use SBD's disks, or nothing is known against it.
    pub(super) fn sbd_obstacle(&self, device: &ResourceId, user: &NodeName) -> Option<SbdObstacle> {
        let report = &self.views().values().find(|view| view.name() == Some(user))?.machine.sbd;
        let mut parts = self.state().status.as_ref().filter(|_| !report.disks.is_empty())?.primitives();
        parts.find(|part| part.id == *device && is_disk_agent(&part.agent))?;
        if report.lacks_majority() {
            let paths = report.lost_disks().map(|(path, _)| path.clone()).collect();
            return Some(SbdObstacle::LostDisks { user: user.clone(), paths });
        }
        let msgwait_s = report.headers().map(|(_, header)| header.msgwait_s).max()?;
        let timeout_s = self.readiness().timeouts()?.fencings.get(device)?.as_secs();
        let parameter = ConfiguredTimes::fencing_parameter(self.option("stonith-action").map(Text::as_str));
        (timeout_s <= msgwait_s.into()).then(|| SbdObstacle::Timeout {
            device: device.clone(),
            parameter,
            timeout_s,
            msgwait_s,
        })
    }
}
