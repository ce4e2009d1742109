//! What a node has on its disks: read on request, to stop and start a cluster whose daemons cannot be asked.
//!
//! A report is valid only as long as the daemons, the configuration and the copies of its node are as they were before it.

mod cib;
mod copy;
mod database;
mod forecast;

pub use cib::{
    AgentAttribute, FORCED_MARK, HELD, ManagedDrbd, PROVISIONING_STOP_ID, STOP_MARK, STOP_OPTION, StopMarks, StoredCib,
    handler_constraint_id,
};
pub(crate) use cib::{HandlerConstraint, StoredMember};
pub(crate) use copy::StoredVolume;
pub use copy::{DrbdFile, StoredCopy, threshold};
pub(crate) use database::{ControlData, ControlState, CopyMarks, VetoAttribute};
pub use database::{NewestCopy, StoredCopies, StoredDatabase};
pub(crate) use forecast::Forecasts;
pub use forecast::{ForecastQuestion, StartedCluster};

use std::collections::BTreeMap;

use super::survival::StackUnits;
use crate::model::tools::drbd::replication::{DiskState, DrbdRole};
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StoredState {
    /// `None`: Pacemaker has never run here.
    pub cib: Option<StoredCib>,
    pub votes: StoredVotes,
    /// `corosync.conf`, without a key. It is only compared, and never shown.
    pub corosync_conf: String,
    /// The checksum of Corosync's `authkey`; `None`: there is none, or it is not read.
    pub authkey_sum: Option<Text>,
    /// The units of the stack that start at boot.
    pub enabled_units: StackUnits,
    pub files: BTreeMap<DrbdName, DrbdFile>,
    pub copies: BTreeMap<DrbdName, StoredCopy>,
    /// The resources whose metadata cannot be read, with the reason.
    pub unread: BTreeMap<DrbdName, Text>,
    /// The copies of the databases in its CIB, by their primitives, or why they cannot be read. Only a start asks for them.
    pub control: BTreeMap<ResourceId, Result<ControlData, Text>>,
    /// `None`: not asked.
    pub peers: Option<PeerSigns>,
}

/// What `corosync.conf` says about quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct StoredVotes {
    /// The votes of the qdevice; `None`: there is no qdevice.
    pub qdevice: Option<usize>,
    pub tie: TieRule,
    pub waits_for_all: bool,
    /// Whether a node has another number of votes than one.
    pub is_weighted: bool,
}

/// Whether exactly half of the votes give quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum TieRule {
    #[default]
    Never,
    /// `auto_tie_breaker`.
    OneHalf,
    /// `two_node`.
    BothHalves,
}

/// Whether some nodes that start together get quorum without help.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OwnQuorum {
    Yes,
    /// If the qdevice or the tie breaker decides for them.
    Possibly,
    No,
}

impl StoredVotes {
    pub fn expected(self, nodes: usize) -> usize {
        nodes + self.qdevice.unwrap_or(0)
    }

    /// The quorum of `count` nodes of a cluster with `nodes`.
    pub fn quorum_of(self, count: usize, nodes: usize) -> OwnQuorum {
        let needed = if self.tie == TieRule::BothHalves { 1 } else { self.expected(nodes) / 2 + 1 };
        let may_win = self.expected(count) >= needed || (self.tie == TieRule::OneHalf && 2 * count == nodes);
        if self.waits_for_all && count < nodes {
            OwnQuorum::No
        } else if count >= needed {
            OwnQuorum::Yes
        } else if may_win {
            OwnQuorum::Possibly
        } else {
            OwnQuorum::No
        }
    }
}

/// What a node finds of the others.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PeerSigns {
    /// The addresses that answer a ping.
    pub answering: Vec<Text>,
    /// The node's own addresses, which other survivors can ping.
    pub own_addresses: Vec<Text>,
    pub power: Vec<PowerReport>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PowerReport {
    pub node: NodeName,
    pub device: ResourceId,
    /// `None`: the device does not answer.
    pub is_on: Option<bool>,
}

/// A report, or why there is none.
#[derive(Debug, Clone)]
pub struct StoredReport {
    pub basis: StoredBasis,
    pub at: Stamp,
    pub state: Result<StoredState, Text>,
}

/// The state of a node for which a report is valid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredBasis {
    pub(crate) connected_since: Stamp,
    pub(crate) runs_pacemaker: Option<bool>,
    pub(crate) epochs: Option<[u64; 2]>,
    pub(crate) roles: Vec<Option<DrbdRole>>,
    /// Its own disks, and those of its peers.
    pub(crate) disks: Vec<Option<DiskState>>,
}

impl StoredState {
    /// Why the metadata of a resource cannot be read.
    pub fn unread(&self, name: &DrbdName) -> Option<&Text> {
        self.unread.get(name).or_else(|| self.unread.get(&DrbdName::new("all")))
    }
}
