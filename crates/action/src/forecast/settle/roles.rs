//! DRBD's real roles, where they differ from Pacemaker's record.
//!
//! No monitor runs during maintenance, so the record stays as it was. When the maintenance ends, the first monitor of a copy that
//! was promoted, demoted or taken down by hand fails, and the cluster recovers that copy.

use super::transition::{PlacedPrimitive, Transition};
use super::{FailingTask, ForeseenFailure};
use crate::model::tools::chain::VolumeChain;
use crate::model::{DrbdName, DrbdRole, Item, NodeName, Primitive, Role, Simulation, Skeleton, fix, own};
use crate::situation::Situation;

const GENERIC_ERROR: u8 = 1;
const NOT_RUNNING: u8 = 7;
const RUNNING_PROMOTED: u8 = 8;

pub(super) struct FailedMonitor {
    pub(super) failure: ForeseenFailure,
    pub(super) interval_ms: u128,
    pub(super) exit_code: u8,
}

/// One round, with what decides whether a monitor begins in it.
pub(super) struct ResumedMonitors<'a> {
    pub(super) simulation: &'a Simulation,
    pub(super) transition: &'a Transition,
    pub(super) skeleton: &'a Skeleton,
    pub(super) situation: Situation<'a>,
}

impl ResumedMonitors<'_> {
    pub(super) fn failing(&self, volume: &VolumeChain) -> Vec<FailedMonitor> {
        let instances = self.situation.primitives().filter(|part| part.id == volume.primitive);
        let unwatched = instances.filter(|part| part.managed == Some(false) && !part.has_failed());
        unwatched.filter_map(|part| self.of_instance(volume, part)).collect()
    }

    fn of_instance(&self, volume: &VolumeChain, part: &Primitive) -> Option<FailedMonitor> {
        let (name, node) = (volume.name.as_ref()?, part.on.first()?);
        let instance = PlacedPrimitive::new(&part.id, node);
        if instance.role_in(&self.transition.after) != Some(&part.role) || !self.is_managed_afterwards(&instance) {
            return None;
        }

        let (real, exit_code) = match (self.real_role(name, node), &part.role) {
            (RealRole::Down, _) => ("down", NOT_RUNNING),
            (RealRole::Up(DrbdRole::Primary), Role::Unpromoted) => ("Primary", RUNNING_PROMOTED),
            (RealRole::Up(DrbdRole::Secondary), Role::Promoted) => ("Secondary", GENERIC_ERROR),
            _ => return None,
        };
        // Without a monitor for its role, Pacemaker never finds out.
        let mut monitors = self.skeleton.resources.get(&part.id)?.monitors.iter();
        let interval =
            &monitors.find(|own| (own.role == Some(Role::Promoted)) == (part.role == Role::Promoted))?.interval;
        let failure = ForeseenFailure {
            resource: part.id.clone(),
            task: FailingTask::Monitor,
            node: node.clone(),
            reason: format!("DRBD {name} is {real} there, but Pacemaker has it as {}", part.role).into(),
            fix: fix!["first restore the roles of DRBD, or: ", own!["resource", "refresh", volume.clone]],
        };
        Some(FailedMonitor { failure, interval_ms: interval.as_millis(), exit_code })
    }

    fn is_managed_afterwards(&self, instance: &PlacedPrimitive) -> bool {
        let roots = self.simulation.after.iter().flat_map(|after| &after.resources);
        let mut parts = roots.flat_map(Item::primitives).filter(|part| part.id == instance.resource);
        parts.any(|part| part.on.contains(&instance.node) && part.managed != Some(false))
    }

    fn real_role(&self, name: &DrbdName, node: &NodeName) -> RealRole {
        let report = self.situation.cluster.connected_view(node).and_then(|view| view.drbd.as_ref());
        if report.is_some_and(|report| !report.value.resources.contains_key(name)) {
            return RealRole::Down;
        }
        let role = self.situation.replica(name).and_then(|replica| replica.roles.get(node));
        RealRole::Up(role.cloned().unwrap_or(DrbdRole::Unknown))
    }
}

enum RealRole {
    Down,
    Up(DrbdRole),
}
