//! What a node has on its disks: read on request, to stop and start a cluster whose daemons cannot be asked.
//!
//! A report is valid only as long as the daemons, the configuration and the copies of its node are as they were before it.

use std::collections::{BTreeMap, BTreeSet};

use super::generations::compare;
use super::{
    CibVersion, Cluster, ConnectionErrorKind, Contact, DiskState, DrbdName, DrbdRole, Feed, Generations, NodeName,
    Relation, ResourceId, Text, View,
};
use crate::wire::Stamp;

/// The cluster option that shows that hatui has set `stop-all-resources`.
pub(crate) const STOP_MARK: &str = "hatui-stopped";

/// Pacemaker's option that stops all resources.
pub(crate) const STOP_OPTION: &str = "stop-all-resources";

/// The id of that option where provisioning set it, up to release 0.2.0.
pub(crate) const PROVISIONING_STOP_ID: &str = "hatui-provision-apply";

/// What a CIB says about a stop of all services.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct StopMarks {
    pub(crate) stops_all: bool,
    pub(crate) is_marked: bool,
    pub(crate) has_provisioning_stop: bool,
}

impl StopMarks {
    /// Whether the services are stopped, and not by hatui.
    pub(crate) fn is_by_operator(self) -> bool {
        self.stops_all && !self.is_marked && !self.has_provisioning_stop
    }
}

/// Ends the id of the rule that hatui puts into the handler's constraint, which lasts until the next resync.
pub(crate) const FORCED_MARK: &str = "-forced";

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct StoredState {
    /// `None`: Pacemaker has never run here.
    pub(crate) cib: Option<StoredCib>,
    pub(crate) has_qdevice: bool,
    pub(crate) is_two_node: bool,
    pub(crate) copies: BTreeMap<DrbdName, StoredCopy>,
    /// The resources whose metadata cannot be read, with the reason.
    pub(crate) unread: BTreeMap<DrbdName, Text>,
    /// `None`: not asked.
    pub(crate) peers: Option<PeerSigns>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StoredCib {
    pub(crate) version: CibVersion,
    /// Without Remote nodes.
    pub(crate) members: BTreeSet<NodeName>,
    pub(crate) stops_all: bool,
    pub(crate) has_stop_mark: bool,
    pub(crate) has_fencing: bool,
    pub(crate) drbd: BTreeMap<DrbdName, ManagedDrbd>,
}

/// A DRBD resource under Pacemaker.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ManagedDrbd {
    pub(crate) clone: ResourceId,
    pub(crate) handler_constraint: Option<HandlerConstraint>,
}

/// The constraint by which DRBD's fence handler allows a promotion only on some nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct HandlerConstraint {
    pub(crate) role: Text,
    pub(crate) allowed: Vec<NodeName>,
    pub(crate) is_forced: bool,
}

/// The metadata of a DRBD resource on one node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct StoredCopy {
    /// For each volume; with DRBD 9 one for each peer.
    pub(crate) volumes: BTreeMap<u32, Vec<StoredVolume>>,
    pub(crate) needs_quorum: bool,
    /// The last moment at which it is known to have been connected.
    pub(crate) replicated_until: Option<Stamp>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StoredVolume {
    pub(crate) generations: Generations,
    /// Inconsistent, Outdated or Consistent.
    pub(crate) disk: DiskState,
    pub(crate) was_primary: bool,
    pub(crate) is_peer_outdated: bool,
}

/// What a node finds of the others.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct PeerSigns {
    /// The addresses that answer a ping.
    pub(crate) answering: Vec<Text>,
    pub(crate) power: Vec<PowerReport>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PowerReport {
    pub(crate) node: NodeName,
    pub(crate) device: ResourceId,
    /// `None`: the device does not answer.
    pub(crate) is_on: Option<bool>,
}

/// A report, or why there is none.
#[derive(Debug, Clone)]
pub(crate) struct StoredReport {
    pub(crate) basis: StoredBasis,
    pub(crate) at: Stamp,
    pub(crate) state: Result<StoredState, Text>,
}

/// The state of a node for which a report is valid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StoredBasis {
    connected_since: Stamp,
    runs_pacemaker: Option<bool>,
    epochs: Option<[u64; 2]>,
    roles: Vec<Option<DrbdRole>>,
    /// Its own disks, and those of its peers.
    disks: Vec<Option<DiskState>>,
}

impl PeerSigns {
    /// What has shown to `reporter` that another node is alive.
    pub(crate) fn of_life(&self, node: &NodeName, reporter: &NodeName) -> Option<String> {
        let powered = self.power.iter().find(|report| report.is_on == Some(true) && report.node == *node);
        let pings = self.answering.first().map(|address| format!("{address} answers a ping from {reporter}"));
        powered.map(|report| format!("{} reports that {node} is on", report.device)).or(pings)
    }
}

impl StoredCopy {
    pub(crate) fn all(&self) -> impl Iterator<Item = &StoredVolume> {
        self.volumes.values().flatten()
    }

    pub(crate) fn has_disk(&self, state: &DiskState) -> bool {
        self.all().any(|volume| volume.disk == *state)
    }

    /// How it relates to the copy of another node. A copy that is being filled is behind a complete one.
    pub(crate) fn relation(&self, other: &Self) -> Relation {
        match [self, other].map(|copy| copy.has_disk(&DiskState::Inconsistent)) {
            [true, false] => return Relation::Behind,
            [false, true] => return Relation::AheadOf,
            _ => {}
        }
        let of_volume = |(number, own): (&u32, &Vec<StoredVolume>)| {
            let theirs = other.volumes.get(number).into_iter().flatten();
            let all = theirs.flat_map(|theirs| own.iter().map(|own| compare(&own.generations, &theirs.generations)));
            // The sets for other peers lack the generation at which these two parted.
            let rank = |relation: &Relation| match relation {
                Relation::Equal | Relation::AheadOf | Relation::Behind => 0,
                Relation::Diverged { .. } => 1,
                Relation::Unrelated | Relation::Unknown => 2,
            };
            all.min_by_key(rank).unwrap_or(Relation::Unknown)
        };
        let unequal = self.volumes.iter().map(of_volume).filter(|relation| *relation != Relation::Equal);
        unequal.reduce(|one, next| if one == next { one } else { Relation::Unknown }).unwrap_or(Relation::Equal)
    }
}

impl View {
    /// Whether Pacemaker runs on this node; `None`: unknown.
    pub(crate) fn runs_pacemaker(&self) -> Option<bool> {
        match self.no_status() {
            Some(ConnectionErrorKind::NotRunning) => Some(false),
            Some(ConnectionErrorKind::Starting) => Some(true),
            _ if self.status().is_some() || (self.headers_only && self.cib.is_some()) => Some(true),
            _ => self.is_not_running(Feed::Pacemaker).then_some(false),
        }
    }

    /// The same for Corosync.
    pub(crate) fn runs_corosync(&self) -> Option<bool> {
        if self.quorum.is_some() { Some(true) } else { self.is_not_running(Feed::Corosync).then_some(false) }
    }

    fn is_not_running(&self, feed: Feed) -> bool {
        self.failing
            .iter()
            .any(|((own, _), failure)| *own == feed && failure.value.kind == ConnectionErrorKind::NotRunning)
    }

    pub(crate) fn stored_basis(&self) -> StoredBasis {
        let resources = || self.drbd.iter().flat_map(|status| status.value.resources.values());
        let own = resources().flat_map(|resource| resource.volumes.values()).map(|volume| volume.disk.clone());
        let peers = resources().flat_map(|resource| resource.peers.values()).flat_map(|peer| peer.volumes.values());
        StoredBasis {
            connected_since: self.contact.since,
            runs_pacemaker: self.runs_pacemaker(),
            epochs: self.cib.as_ref().map(|cib| [cib.value.version.admin_epoch, cib.value.version.epoch]),
            roles: resources().map(|resource| resource.role.clone()).collect(),
            disks: own.chain(peers.map(|volume| volume.disk.clone())).collect(),
        }
    }
}

impl Cluster {
    /// The nodes that hatui is connected to.
    pub(crate) fn connected(&self) -> impl Iterator<Item = (&NodeName, &View)> {
        let views = self.views().values().filter(|view| view.contact.value == Contact::Connected);
        views.filter_map(|view| Some((view.name()?, view)))
    }

    pub(crate) fn connected_view(&self, node: &NodeName) -> Option<&View> {
        self.connected().find(|(name, _)| *name == node).map(|(_, view)| view)
    }

    /// The valid report of a node.
    pub(crate) fn stored(&self, node: &NodeName) -> Option<&StoredReport> {
        let basis = self.connected_view(node)?.stored_basis();
        self.stored.get(node).filter(|report| report.basis == basis)
    }
}
