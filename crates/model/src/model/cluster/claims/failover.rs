//! What the answers about the next failover leave open. The verdict, the gates and monitoring name the same limits.

use crate::model::cluster::equipment::MissingReport;
use crate::model::cluster::fencing::fenceability::Fenceability;
use crate::model::cluster::readiness::{Configuration, Failovers, Takeover};
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::fencing::evidence::{DeviceState, NodeDevice};
use crate::model::values::claim::ClaimCondition::{Equipment, Failover, Fencing, Services};
use crate::model::values::claim::{ClaimEvidence, ClaimStanding};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::units::{joined, list};

impl Cluster {
    /// Why the next failover stays unknown, also while the cluster is idle; `None`: each answer is known, or still to come.
    pub fn unchecked_failover(&self) -> Option<String> {
        let readiness = self.readiness();
        // Any member can be the one that fences, or the one that takes over after a failed start.
        let unread = readiness.inspection.unread.iter().next();
        match (&readiness.failovers, unread) {
            (Failovers::Checked(_), Some((node, why))) => Some(format!("{node} was not read ({why})")),
            (failovers, _) => failovers.missing().map(str::to_owned),
        }
    }

    pub fn is_failover_checked(&self) -> bool {
        matches!(self.readiness().failovers, Failovers::Checked(_)) && self.unchecked_failover().is_none()
    }

    /// Whether the answers are still to come, or lack the report of a member that has connected since the nodes were read.
    pub fn awaits_failover(&self) -> bool {
        let readiness = self.readiness();
        let mut unread = readiness.inspection.unread.iter();
        match readiness.failovers {
            Failovers::Pending => true,
            Failovers::Checked(_) => {
                unread.any(|(node, why)| *why == MissingReport::NotAsked && self.connected_view(node).is_some())
            }
            Failovers::NotWanted | Failovers::Unchecked(_) => false,
        }
    }

    /// The limit of an answer that relies on the fencing of these nodes; `None`: it relies on no device that is not verified.
    pub fn fencing_limit(&self, nodes: &[NodeName]) -> Option<ClaimEvidence> {
        let mut devices = Vec::new();
        for node in nodes {
            if self.are_devices_judged(node) && self.fenceability(node, &[]) != Fenceability::Disabled {
                devices.extend(self.unverified_devices(node).unwrap_or_default());
            }
        }
        // A refuted one is a finding.
        devices.retain(|device| !device.state.is_refuted());
        let mut ids: Vec<&ResourceId> = devices.iter().map(|device| &device.target.id).collect();
        ids.sort();
        ids.dedup();
        // A line that is cut loses its end, so the names come last.
        let text = match ids.as_slice() {
            [] => return None,
            [one] => format!("fence device not verified ({one})"),
            many => format!("fence devices not verified ({})", list(many)),
        };
        Some(Fencing.not_checked(text).because(joined(devices.iter().map(NodeDevice::description), "; ")))
    }

    /// The same for all nodes that are online.
    pub fn fencing_limit_of_all(&self) -> Option<ClaimEvidence> {
        let online = self.state().nodes.iter().filter(|row| row.state.is_up());
        self.fencing_limit(&online.map(|row| row.name.clone()).collect::<Vec<_>>())
    }

    /// What a word about the whole cluster must name, although each answer is known. The copies have their own condition.
    pub fn failover_limits(&self) -> Vec<ClaimEvidence> {
        let failovers = &self.readiness().failovers;
        if !matches!(failovers, Failovers::Checked(_)) || self.is_recorded() {
            return Vec::new();
        }
        let mut limits = Vec::from_iter(self.fencing_limit_of_all());
        for (.., takeover) in failovers.answers() {
            let Takeover::On(next) = takeover else { continue };
            for limit in next.claim.limits().filter(|limit| limit.standing == ClaimStanding::NotChecked) {
                if [Services, Equipment].contains(&limit.condition) && !limits.contains(limit) {
                    limits.push(limit.clone());
                }
            }
        }
        limits.into_iter().map(|limit| ClaimEvidence { condition: Failover, ..limit }.minor()).collect()
    }

    /// The devices that a change of the configuration leaves without their verification, or puts in the place of a verified one.
    pub fn ended_verifications(&self, before: &Configuration, after: &Configuration) -> Vec<NodeDevice> {
        let devices_of = |configuration: &Configuration, node: &NodeName| -> Vec<NodeDevice> {
            let targets = configuration.fence_targets.get(node).into_iter().flatten();
            targets.map(|target| target.clone().judged(&self.readiness().inspection.identities)).collect()
        };
        let mut ended = Vec::new();
        for node in after.fence_targets.keys() {
            let (old, new) = (devices_of(before, node), devices_of(after, node));
            let has_lost_one = old.iter().any(|known| {
                known.state == DeviceState::Verified && new.iter().all(|own| own.target.id != known.target.id)
            });
            for device in new {
                let earlier = old.iter().find(|known| known.target.id == device.target.id);
                let was_verified = earlier.map_or(has_lost_one, |known| known.state == DeviceState::Verified);
                if was_verified && device.state != DeviceState::Verified {
                    ended.push(device);
                }
            }
        }
        ended
    }
}
