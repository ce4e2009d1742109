//! The column `clone`: what an agent needs of its clone.
//!
//! Advice in an agent's description is no need. No agent here reads `interleave`. A need that depends on the nodes or on the value of
//! a parameter, such as DRBD's limits or the type of a cloned file system, stands with that agent in `chain/agents`.
//!
//! `portblock`, `SysInfo` and `rabbitmq-cluster` test for a clone or a notification too, but work without. `rkt` has no row, because
//! its runtime is discontinued.

use crate::model::tools::chain::agents::{BAD_ARGUMENTS, GENERIC_ERROR, NOT_CONFIGURED, NOT_INSTALLED};
use CloneDemand::{Anonymous, NoClone, NotPromotable, Notify, OnePerNode, OnePromoted, Promotable, TwoInstances};
use NeedApplies::{Always, If, IfPromotable, Set, Unless, Unset, With, Without};
use RefusedOperations::{All, Start, StartAndMonitor};

#[derive(Clone, Copy)]
pub(crate) struct CloneNeed {
    pub(crate) demand: CloneDemand,
    pub(crate) applies: NeedApplies,
    pub(crate) unmet: UnmetNeed,
}

#[derive(Clone, Copy)]
pub(crate) enum CloneDemand {
    /// A clone with `notify=true`.
    Notify,
    Promotable,
    NotPromotable,
    /// No other `promoted-max` than 1.
    OnePromoted,
    /// No other `clone-node-max` than 1.
    OnePerNode,
    /// In a clone, `clone-max` is 2.
    TwoInstances,
    /// No `globally-unique=true`.
    Anonymous,
    NoClone,
}

#[derive(Clone, Copy)]
pub(crate) enum NeedApplies {
    Always,
    IfPromotable,
    /// If this parameter is true.
    If(&'static str),
    /// Unless this parameter is true.
    Unless(&'static str),
    /// If this parameter has any value.
    Set(&'static str),
    Unset(&'static str),
    /// If this parameter has one of these values.
    With(&'static str, &'static [&'static str]),
    Without(&'static str, &'static [&'static str]),
}

/// What the agent does if a need is not met.
#[derive(Clone, Copy)]
pub(crate) enum UnmetNeed {
    Refuses {
        fails: RefusedOperations,
        exit_code: u8,
    },
    /// It refuses unless something holds that the configuration does not show.
    MayRefuse {
        fails: RefusedOperations,
        unless: &'static str,
    },
    /// It runs, with this harm.
    Runs(&'static str),
    /// The agent's own check is turned off, and the configuration does not show whether the device may be shared.
    MayCorrupt {
        unless: &'static str,
    },
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RefusedOperations {
    Start,
    StartAndMonitor,
    All,
}

const fn refuses(demand: CloneDemand, applies: NeedApplies, fails: RefusedOperations, exit_code: u8) -> CloneNeed {
    CloneNeed { demand, applies, unmet: UnmetNeed::Refuses { fails, exit_code } }
}

const fn notified(applies: NeedApplies, harm: &'static str) -> CloneNeed {
    CloneNeed { demand: Notify, applies, unmet: UnmetNeed::Runs(harm) }
}

/// A promotion and a demotion fail too.
pub(super) const DRBD_CLONE: &[CloneNeed] =
    &[refuses(Notify, Unless("ignore_missing_notifications"), Start, NOT_CONFIGURED)];

pub(super) const LVM_CLONE: &[CloneNeed] = &[refuses(NoClone, If("exclusive"), Start, NOT_CONFIGURED)];
pub(super) const RAID_CLONE: &[CloneNeed] = &[refuses(NoClone, Unless("force_clones"), All, NOT_CONFIGURED)];

pub(super) const MDRAID_CLONE: &[CloneNeed] = &[
    CloneNeed {
        demand: NoClone,
        applies: Unless("force_clones"),
        unmet: UnmetNeed::MayRefuse { fails: Start, unless: "the array is clustered, linear or RAID 0" },
    },
    CloneNeed {
        demand: NoClone,
        applies: If("force_clones"),
        unmet: UnmetNeed::MayCorrupt { unless: "the array is clustered, linear or RAID 0" },
    },
];

pub(super) const CRYPT_CLONE: &[CloneNeed] = &[CloneNeed {
    demand: NoClone,
    applies: Always,
    unmet: UnmetNeed::MayRefuse { fails: All, unless: "resource-agents is older than 4.17" },
}];

pub(super) const SFEX_CLONE: &[CloneNeed] = &[refuses(NoClone, Always, All, NOT_CONFIGURED)];

/// With the types 7 and 8, each registered node holds the reservation.
const ONE_HOLDER: NeedApplies = Without("reservation_type", &["7", "8"]);
pub(super) const PERSIST_CLONE: &[CloneNeed] =
    &[refuses(Promotable, ONE_HOLDER, Start, NOT_CONFIGURED), refuses(OnePromoted, ONE_HOLDER, Start, NOT_CONFIGURED)];

pub(super) const DLM_CLONE: &[CloneNeed] = &[refuses(Anonymous, Always, StartAndMonitor, NOT_CONFIGURED)];
pub(super) const ROUTE_CLONE: &[CloneNeed] = &[refuses(OnePerNode, Always, Start, NOT_CONFIGURED)];
pub(super) const POD_CLONE: &[CloneNeed] = &[refuses(OnePerNode, Set("name"), All, NOT_CONFIGURED)];
pub(super) const NFS_CLONE: &[CloneNeed] = &[refuses(NoClone, Set("nfs_shared_infodir"), All, NOT_CONFIGURED)];

pub(super) const SAP_CLONE: &[CloneNeed] = &[
    refuses(TwoInstances, Always, All, NOT_CONFIGURED),
    refuses(OnePerNode, Always, All, NOT_CONFIGURED),
    refuses(OnePromoted, Always, All, NOT_CONFIGURED),
    refuses(NoClone, Unset("ERS_InstanceName"), All, BAD_ARGUMENTS),
];

pub(super) const CONNTRACK_CLONE: &[CloneNeed] = &[notified(IfPromotable, "a node that returns gets no connections")];

/// Only a notification tells the replicas of a new primary.
const FOLLOWS_BY_NOTICE: CloneNeed = notified(IfPromotable, "its replicas do not follow a new primary");
pub(super) const REPLICA_CLONE: &[CloneNeed] = &[FOLLOWS_BY_NOTICE];
pub(super) const MARIADB_CLONE: &[CloneNeed] = &[refuses(Promotable, Always, Start, GENERIC_ERROR), FOLLOWS_BY_NOTICE];
pub(super) const GALERA_CLONE: &[CloneNeed] = &[refuses(Promotable, Always, Start, NOT_CONFIGURED)];
pub(super) const DB2_CLONE: &[CloneNeed] = &[notified(IfPromotable, "an old primary cannot rejoin as a replica")];
pub(super) const MSSQL_CLONE: &[CloneNeed] = &[refuses(Notify, Always, StartAndMonitor, NOT_CONFIGURED)];

pub(super) const PGSQL_CLONE: &[CloneNeed] = &[
    refuses(Promotable, With("rep_mode", &["sync", "async"]), Start, NOT_CONFIGURED),
    refuses(NotPromotable, With("rep_mode", &["slave"]), Start, NOT_CONFIGURED),
    notified(With("rep_mode", &["sync"]), "a replica that is ahead of a new primary goes unnoticed"),
];

/// `pgsql_validate_all` runs before each operation.
pub(super) const PAF_CLONE: &[CloneNeed] = &[
    refuses(Notify, Always, All, NOT_INSTALLED),
    refuses(Promotable, Always, All, NOT_INSTALLED),
    refuses(OnePromoted, Always, All, NOT_INSTALLED),
];
