//! The states of the parts during the failover test: from its monitor, as on the stage.

use std::collections::BTreeMap;

use super::{ClusterPicture, PartState, PicturePart};
use crate::app::{App, Presence};
use crate::model::{LinkState, NodeRow, NodeState, ReplicaSet};

#[derive(Debug, Clone)]
struct LiveNode {
    machine: PicturePart,
    service: Option<PartState>,
    copy: PicturePart,
    is_primary: bool,
}

/// A running cluster with one volume.
#[derive(Debug, Clone)]
pub(in crate::wizard) struct LiveCluster {
    nodes: BTreeMap<String, LiveNode>,
    /// The numbers of the links that are down between some nodes.
    broken_links: Vec<u32>,
    replication: PartState,
}

impl LiveCluster {
    pub(in crate::wizard) fn of(app: &App) -> Self {
        let state = app.cluster().state();
        let volume = state.replicas.first();
        let broken = state.links.iter().filter(|link| link.state().is_some_and(|state| *state != LinkState::Connected));
        let replication = match volume {
            None => PartState::Pending,
            Some(volume) if volume.is_in_sync() => PartState::Ready,
            Some(volume) if volume.resyncs().next().is_some() => PartState::Changing,
            Some(_) => PartState::Failed,
        };
        Self {
            nodes: state.nodes.iter().map(|node| (node.name.to_string(), LiveNode::of(node, volume, app))).collect(),
            broken_links: broken.map(|link| link.number).collect(),
            replication,
        }
    }

    pub(super) fn fill_in(&self, picture: &mut ClusterPicture) {
        picture.replication.state = self.replication;
        for (link, number) in picture.links.iter_mut().zip(0..) {
            if self.broken_links.contains(&number) {
                *link = PartState::Failed;
            }
        }
        for node in &mut picture.nodes {
            let Some(live) = self.nodes.get(&node.name) else { continue };
            node.machine = live.machine.clone();
            node.service = live.service;
            node.copy = node.copy.as_ref().map(|_| live.copy.clone());
            node.is_primary = live.is_primary;
        }
    }
}

impl LiveNode {
    fn of(node: &NodeRow, volume: Option<&ReplicaSet>, app: &App) -> Self {
        let is_lost = app.is_lost(&node.name);
        let machine = match node.state {
            state if state.is_unclean() => PartState::Failed.with("UNCLEAN"),
            _ if is_lost => PartState::Failed.with("no answer"),
            state if state == NodeState::Unknown || !app.cluster().state().has_fresh_status() => {
                PartState::Pending.with("unknown")
            }
            state if state.is_up() => PartState::Ready.with(state.word()),
            state => PartState::Failed.with(state.word()),
        };
        let service = app.services_on(&node.name).first().and_then(|service| match service.presence {
            Presence::Next => None,
            Presence::Running => Some(PartState::Ready),
            Presence::Failed | Presence::Unknown => Some(PartState::Failed),
            _ => Some(PartState::Changing),
        });
        let volume = volume.filter(|_| machine.state != PartState::Failed);
        Self {
            machine,
            service,
            copy: volume
                .and_then(|volume| copy_part(node, volume))
                .unwrap_or_else(|| PartState::Pending.with("unknown")),
            is_primary: volume.is_some_and(|volume| volume.is_primary(&node.name)),
        }
    }
}

fn copy_part(node: &NodeRow, volume: &ReplicaSet) -> Option<PicturePart> {
    let copy = volume.copies_on(&node.name).next()?;
    let disk = copy.disk.as_ref()?.word();
    let role = volume.roles.get(&node.name)?.word();
    Some(if copy.is_good() { PartState::Ready.with(format!("{role} {disk}")) } else { PartState::Changing.with(disk) })
}
