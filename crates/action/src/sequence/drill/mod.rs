//! Drills: faults on a real cluster, one at a time, each from a whole cluster. No I/O.
//!
//! - **One engine** (`engine.rs`) waits, checks the machines and counts their restarts. A script tells it what a whole cluster
//!   is and which fault is next: that of `hatui drill` (`script.rs`, `decisions.rs`), or that of `hatui provision test`.
//! - **Each fault is planned when it is due** (`plan.rs`), from a new survey of the nodes and new what-if answers; `guards.rs`
//!   adds what the scheduler does not know. The preview shows the same plans for the present state, and is their limit.
//! - **A fault ends by itself.** Links are cut by `IPsec` policies, because the kernel removes these after a time (`cut.rs`).
//!   A node that can be left off is in the journal before the fault, and `repairs.rs` brings it back.
//! - **No fault ends in a fencing through an unverified device.** A shutdown from inside verifies one (`verification.rs`).
//! - **What a device was seen to do is stored at once** (`evidence.rs`), also by a survey before the confirmation. Only a dry run
//!   stores nothing.
//! - **Only measured times are forecast** (`measured.rs`), and a fence device is known by its metadata (`devices.rs`).
//! - **The client stands outside** (`client.rs`), and knows nothing of Pacemaker. `records.rs` looks for lost writes.

pub mod client;
pub mod cut;
mod decisions;
pub mod devices;
pub mod engine;
pub mod evidence;
pub mod guards;
pub mod measured;
pub mod plan;
mod proof;
pub mod records;
mod repairs;
pub mod requests;
mod result;
pub mod script;
pub mod survey;
mod verification;

use result::ClientEvidence;
pub use result::{ClientFigure, FaultResult};

use crate::model::{Item, NodeName, ResourceId, states};
use crate::situation::Situation;

states! {
    /// A fault of a drill, in the order of a whole one.
    DrillFault {
        /// The service is moved to the next node.
        Move = "move",
        /// The next node is fenced.
        FencePassive = "fence-passive",
        /// The node with the service is fenced.
        FenceActive = "fence-active",
        /// Its power is cut, without a word to Pacemaker.
        Power = "power",
        /// Its Corosync is killed.
        Corosync = "corosync",
        /// The processes of the service's systemd unit are killed.
        Application = "application",
        /// One of its Corosync links is cut.
        Link = "link",
        /// All its links are cut.
        Split = "split",
        /// A passive node shuts itself down, which verifies its fence device.
        Shutdown = "shutdown",
    }
}

impl DrillFault {
    /// Those of a whole drill. A shutdown needs its own confirmation, because its node may have to be started by hand.
    pub fn usual() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|fault| *fault != Self::Shutdown)
    }

    /// What it does, whichever node is active.
    pub fn label(self) -> &'static str {
        match self {
            Self::Move => "move the service",
            Self::FencePassive => "fence the passive node",
            Self::FenceActive => "fence the active node",
            Self::Power => "cut the power of the active node",
            Self::Corosync => "kill Corosync on the active node",
            Self::Application => "kill the application",
            Self::Link => "cut one link",
            Self::Split => "split the cluster",
            Self::Shutdown => "verify the fence devices",
        }
    }
}

/// A top-level resource.
pub fn service_item<'a>(situation: Situation<'a>, service: &ResourceId) -> Option<&'a Item> {
    situation.status()?.resources.iter().find(|item| item.id() == service)
}

/// The one node on which all parts of a service run; `None`: it is down or moving, or that is unknown.
pub fn serving_node<'a>(situation: Situation<'a>, service: &ResourceId) -> Option<&'a NodeName> {
    let item = service_item(situation, service).filter(|_| situation.is_fresh())?;
    let is_moving = item.primitives().any(|part| part.role.is_moving());
    item.only_node().filter(|_| !is_moving && !item.is_down(&situation.cluster.absent_nodes(situation.now)))
}
