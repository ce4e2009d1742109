//! Single changes of a running cluster, whoever has built it: the token of Corosync, a new disk, and a new machine for a node.
//!
//! They need no cluster file: files, values in force and metadata show how far a run has come.

mod disk;
mod node;
mod token;

pub use super::in_force::CorosyncReport;
pub use disk::DiskReplacement;
pub use node::{DeviceSighting, NodeRebuild};
pub use token::{Consensus, TokenChange, TokenRestore};

use super::{Level, Planner, checks, lock};
use crate::completion::describe_for_completion;
use crate::draft::Draft;
use crate::inventory::{Gap, UnknownFact};
use crate::model::tools::run_mark::RunKind;
use crate::{EndedStep, Facts, adoption_obstacle};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Repair {
    Token(TokenChange),
    RestoreToken(TokenRestore),
    Disk(DiskReplacement),
    Node(NodeRebuild),
    /// Stores what the failed test of a rebuild has shown.
    NoteDevice(DeviceSighting),
}

impl Repair {
    /// What has to follow a run that has not reached its end; `None`: nothing. `facts`: those of its confirmed plan.
    pub fn after_failure(&self, facts: &Facts, steps: &[EndedStep]) -> Option<Self> {
        match self {
            Self::Token(change) => TokenRestore::after(change, facts, steps).map(Self::RestoreToken),
            // A step on the other machine can end after the one that has failed.
            Self::Node(_) => steps.iter().rev().find_map(DeviceSighting::after).map(Self::NoteDevice),
            Self::RestoreToken(_) | Self::Disk(_) | Self::NoteDevice(_) => None,
        }
    }

    /// The kind of its lock.
    pub fn kind(&self) -> RunKind {
        match self {
            Self::Token(_) | Self::RestoreToken(_) => RunKind::Token,
            Self::Disk(_) => RunKind::Disk,
            Self::Node(_) | Self::NoteDevice(_) => RunKind::Rebuild,
        }
    }

    /// The node that it works on; `None`: all.
    pub fn node(&self) -> Option<&str> {
        match self {
            Self::Disk(DiskReplacement { node, .. }) | Self::Node(NodeRebuild { node, .. }) => Some(node),
            Self::Token(_) | Self::RestoreToken(_) | Self::NoteDevice(_) => None,
        }
    }
}

/// The name and the nodes of a running cluster. A repair reads all else from the facts.
pub fn describe_for_repair(facts: &Facts) -> Draft {
    Draft { completion: None, volumes: Vec::new(), ..describe_for_completion(facts) }
}

pub(super) fn steps(planner: &mut Planner<'_>, repair: &Repair) {
    match repair {
        Repair::Token(change) => token::change(planner, change),
        Repair::RestoreToken(restore) => token::restore(planner, restore),
        Repair::Node(rebuild) => node::rebuild(planner, rebuild),
        Repair::NoteDevice(sighting) => sighting.store(planner),
        Repair::Disk(replacement) => disk::replace(planner, replacement),
    }
}

/// Returns whether all nodes were read, and are one cluster in which nothing else is at work.
fn check_cluster(planner: &mut Planner<'_>, kind: RunKind) -> bool {
    if !checks::check_readable(planner) {
        return false;
    }
    if let Some((what, fix)) = adoption_obstacle(planner.facts) {
        planner.check(Level::Refused, None, what, fix);
    } else if planner.inventory.survival().is_some() {
        planner.check(
            Level::Refused,
            None,
            "`cluster survive` has not ended",
            "end that first; hatui status shows how",
        );
    } else {
        lock::check(planner, kind);
    }
    !planner.is_refused()
}

/// Returns whether all facts are known that the repair needs. It always needs those about the cluster, and its files.
fn check_gaps(planner: &mut Planner<'_>, is_needed: impl Fn(&UnknownFact) -> bool) -> bool {
    let (spec, inventory) = (planner.spec, planner.inventory);
    for index in spec.node_indexes() {
        for Gap { about, what, why } in inventory.node(index).iter().flat_map(|node| &node.gaps) {
            if *about == UnknownFact::Cluster || what.starts_with('/') || is_needed(about) {
                let name = Some(spec.nodes[index].name.as_str());
                planner.check(
                    Level::Unread,
                    name,
                    format!("{what} cannot be read: {why}"),
                    "repair it, then try again",
                );
            }
        }
    }
    planner.is_known()
}
