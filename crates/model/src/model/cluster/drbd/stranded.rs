//! A DRBD resource that is promoted nowhere, while a node with a copy that may be newer is gone.
//!
//! Waiting does not help then, and without DRBD's fencing Pacemaker promotes an old copy as soon as it may. So each fix that
//! would allow that comes after the way that loses nothing.

use crate::model::cluster::reducer::Cluster;
use crate::model::state::replicas::ReplicaSet;
use crate::model::tools::drbd::replication::DiskState;
use crate::model::tools::pacemaker::config::LeftoverKind;
use crate::model::tools::pacemaker::member::NodeKind;
use crate::model::tools::pacemaker::resource::{Item, Role};
use crate::model::tools::pacemaker::status::{PacemakerStatus, Task};
use crate::model::values::fixes::{Fix, Remedy, fix};
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::units::list;
use crate::wire::Stamp;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StrandedVolume {
    pub name: DrbdName,
    pub clone: ResourceId,
    pub agent: ResourceId,
    /// The nodes that are gone, and whose copies may be newer.
    pub absent: Vec<NodeName>,
    pub(crate) left: Vec<LeftCopy>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LeftCopy {
    pub(crate) node: NodeName,
    /// The state of a disk that DRBD refuses to promote; `None`: DRBD is down there, or reports UpToDate.
    pub bad_disk: Option<DiskState>,
}

impl Cluster {
    pub fn stranded_volumes(&self, now: Stamp) -> Vec<StrandedVolume> {
        let status = self
            .state()
            .status
            .as_deref()
            .filter(|status| status.members.iter().any(|member| member.state().is_gone()));
        let Some(status) = status else { return Vec::new() };
        status.resources.iter().filter_map(|clone| self.stranded(status, clone, now)).collect()
    }

    fn stranded(&self, status: &PacemakerStatus, clone: &Item, now: Stamp) -> Option<StrandedVolume> {
        let agent = &clone.primitives().find(|part| part.is_drbd() && clone.is_promotable())?.id;
        let name = self.volume_agents().volume_of(agent).cloned().unwrap_or_else(|| DrbdName::new(agent));
        let replica = self.state().replicas.iter().find(|replica| replica.name == name);
        let mut volume = StrandedVolume {
            name,
            clone: clone.id().clone(),
            agent: agent.clone(),
            absent: Vec::new(),
            left: Vec::new(),
        };

        for member in status.members.iter().filter(|member| member.kind == NodeKind::Member) {
            let node = &member.name;
            let copies: Vec<_> = replica.into_iter().flat_map(|replica| replica.copies_on(node)).collect();
            if copies.iter().any(|copy| copy.client) {
                continue;
            }
            if !member.state().is_gone() {
                let bad_disk = copies.iter().filter(|copy| !copy.is_good()).find_map(|copy| copy.disk.clone());
                volume.left.push(LeftCopy { node: node.clone(), bad_disk });
            } else if !is_fenced_by_drbd(status, clone.id(), node)
                && self.locations_allow(agent, node, now) != Some(false)
            {
                volume.absent.push(node.clone());
            }
        }

        let promoted = clone.primitives().filter(|part| matches!(part.role, Role::Promoted | Role::Promoting));
        let is_served =
            promoted.flat_map(|part| &part.on).any(|node| status.member(node).is_some_and(|one| one.state().is_up()));
        let has_current = volume.left.iter().any(|copy| {
            clone.primitives().any(|part| part.on.contains(&copy.node))
                && !is_fenced_by_drbd(status, clone.id(), &copy.node)
                && self.seems_current(&volume, copy, replica)
        });
        (!is_served && !has_current && !volume.absent.is_empty()).then_some(volume)
    }

    /// Whether nothing shows that a running copy has missed writes. Without fencing, also an old one reports UpToDate.
    fn seems_current(&self, volume: &StrandedVolume, copy: &LeftCopy, replica: Option<&ReplicaSet>) -> bool {
        let node = &copy.node;
        let mut operations = self.state().status.iter().flat_map(|status| &status.operations);
        let start = operations.find(|one| one.task == Task::Start && one.resource == volume.agent && one.node == *node);
        let start = start.map(|start| self.by_clock_of(node, start.began_epoch));
        let mut losses = volume.absent.iter().filter_map(|absent| self.time_of_fencing(self.standing_fencing(absent)?));
        let is_alone = replica.is_some_and(|replica| replica.connection(node).is_some() && replica.is_alone(node));
        copy.bad_disk.is_none() && !is_alone && !losses.any(|lost| Some(lost) < start)
    }
}

/// Whether DRBD's handler has found the copy of a node to be the older one.
pub fn is_fenced_by_drbd(status: &PacemakerStatus, clone: &ResourceId, node: &NodeName) -> bool {
    let mut bans = status.bans.iter().filter(|ban| ban.resource == *clone && ban.node == *node);
    bans.any(|ban| LeftoverKind::of(&ban.id) == Some(LeftoverKind::DrbdHandler))
}

impl StrandedVolume {
    pub fn copy_on(&self, node: &NodeName) -> Option<&LeftCopy> {
        self.left.iter().find(|copy| copy.node == *node)
    }

    pub fn safe_way(&self) -> Fix {
        let advice = format!(
            "first bring back {}, which may have newer data of {}: power on, then ",
            list(&self.absent),
            self.name
        );
        fix![advice, Remedy::StartCluster].without_keys()
    }

    /// The way on without the absent nodes; `None`: no copy that is left is complete.
    pub fn survival(&self) -> Option<Fix> {
        let copy = self
            .left
            .iter()
            .find(|copy| matches!(copy.bad_disk, None | Some(DiskState::Outdated | DiskState::Consistent)))?;
        let advice = format!("to go on without {}, and lose the last writes: ", list(&self.absent));
        Some(fix![advice, Remedy::SurviveOn(copy.node.clone())].without_keys())
    }

    /// A fix that lets Pacemaker promote a copy that is left, as the step after the safe way.
    pub fn afterwards(step: Fix) -> Fix {
        fix!["an old copy would lose writes, so do this only afterwards; ", step]
    }
}
