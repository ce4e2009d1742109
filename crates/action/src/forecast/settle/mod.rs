//! The forecast: the cluster after it has settled, and the way there.
//!
//! The scheduler plans one transition, and assumes that each agent succeeds. A cluster then goes on:
//!
//! ```text
//! present state + the change ─► scheduler ─► what agents and DRBD do with that plan ─┐
//!                                   ▲                                                │ until nothing changes
//!                                   └──── new scores, known failures, fencings ◄─────┘
//! ```
//!
//! | file | answers |
//! |---|---|
//! | `forecaster` | which round comes next? A state machine without I/O; `session/forecast.rs` runs what it asks for |
//! | `rounds` | how is a reaction written into the copy of the CIB, and how do rounds become one simulation? |
//! | `transition` | what does one round start, promote and stop, and where? |
//! | `failures` | which of these operations must fail? |
//! | `roles` | which monitors find DRBD in another role than Pacemaker has recorded? |
//! | `programs` | which programs does an unmount kill, and which make it fail? |
//! | `attributes` | which promotion scores do the agents set? |
//! | `handover` | which scores change when the promoted role moves? |
//! | `measures` | which attributes do `ping` and `ethmonitor` set and delete? |
//! | `copies` | what state does a DRBD copy reach, and does an old copy serve? |
//!
//! - **Nothing stays on a node between two runs**, so each run repeats the rounds before. To keep their number low, a run also
//!   has the rounds that are known to follow.
//! - **The preview program repeats each round until its plan is empty**, so a second plan costs no further run.
//! - **The checks of the data need no scheduler.** Without its answer, they judge the changes that the caller assumes.
//! - **A what-if ends at its first failure**, because that is its answer: see `Forecast::of_first_round`.

mod attributes;
mod copies;
mod failures;
mod forecaster;
mod handover;
mod interrupted;
mod measures;
mod placement;
mod programs;
mod roles;
mod rounds;
mod transition;

use core::fmt;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::returns::ReturnAnswer;
use crate::model::cluster::copies::changes::InstanceMoves;
use crate::model::cluster::equipment::LocalData;
use crate::model::tools::chain::Chains;
use crate::model::tools::cib::CibDocument;
use crate::model::tools::copies::CopySet;
use crate::model::tools::drbd::openers::Openers;
use crate::model::tools::outage::stored::StoredState;
use crate::model::units::joined;
use crate::model::{
    Change, ChangeKind, DrbdName, Finding, Fix, NodeName, Placement, ResourceId, Rule, Simulation, Text,
};
use crate::observe::OpenEnd;
use crate::situation::Situation;

pub(crate) use attributes::score_after_resync;
pub(super) use attributes::{full_scores, scores_at_return};
pub use forecaster::{ForecastNeed, Forecaster, Settled};
pub(super) use handover::scores_without;
pub(crate) use handover::withheld_scores;
pub(crate) use interrupted::interrupted;
pub(crate) use interrupted::interrupted_services;
pub(super) use interrupted::{interrupted_in, serving};
pub(crate) use placement::apply_changes;
pub use rounds::NODE_UP;
pub(crate) use rounds::QUORUM;
pub(super) use rounds::{NODE_DOWN, NODE_FAIL, join};
pub(crate) use transition::PlacedPrimitive;

/// The item of the preview program that has each plan repeated until it is empty.
pub const SETTLE: &str = "settle";

/// The fix for a plan whose operations wait for each other.
pub(crate) const FIND_LOOP: &str = "look for order constraints that form a loop";

/// What a forecast needs beside the state of the cluster.
#[derive(Debug, Clone, Default)]
pub struct ForecastInputs {
    /// `None`: it cannot be read.
    pub cib: Option<Arc<CibDocument>>,
    /// The chains after a change of the configuration; `None`: they stay as they are.
    pub new_chains: Option<Chains>,
    pub openers: Openers,
    /// The disks of the nodes that could be read; `None`: not asked yet.
    pub disks: Option<BTreeMap<NodeName, StoredState>>,
    /// The DRBD resource whose copies the action connects.
    pub connected: Option<DrbdName>,
    /// The nodes that the action fences. They may hang, so nothing is read there.
    pub victims: Vec<NodeName>,
    /// What the action probably does, in case the scheduler gives no answer.
    pub assumed: Vec<Change>,
    /// Whether a start fails on a node that lacks a program or a file of the present configuration.
    pub checks_equipment: bool,
    /// Whether it answers a `ReturnQuestion`. Then each copy has its full promotion score, no mount is read, and the victims
    /// return with the second stage.
    pub is_of_returns: bool,
}

/// What happens beyond the plan of the scheduler.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Forecast {
    /// Why the cluster was not followed to its end.
    pub(crate) unsettled: Option<Text>,
    /// Why the scheduler's last plan was not empty.
    pub(crate) open_end: Option<OpenEnd>,
    /// The stage that fences the victims does not count.
    pub(crate) first_bad_stage: Option<BadStage>,
    /// What happens when the fenced node is back; `None`: the action reboots no online member.
    pub after_reboot: Option<ReturnAnswer>,
    /// The changes of the rounds after the first one, without the deferred ones.
    pub later: Vec<Change>,
    pub deferred: Option<Deferred>,
    pub failures: Vec<ForeseenFailure>,
    /// The primitives that may fail, each with the finding that says why.
    pub endangered: BTreeMap<ResourceId, Finding>,
    pub fenced: BTreeSet<NodeName>,
    /// Whether the nodes that are left have no quorum.
    pub(crate) ends_quorum: bool,
    /// The primitives whose node is decided by timing, each with its candidates: instances that get their promotion scores at
    /// the same time, and what has run on a fenced Remote node.
    pub(crate) rivals: BTreeMap<ResourceId, BTreeSet<NodeName>>,
    pub old_copies: Vec<OldCopy>,
    /// The instances of other agents than DRBD's that are promoted, each with whether that is certain.
    pub(crate) promoted: BTreeMap<PlacedPrimitive, bool>,
    /// The instances of databases that are demoted or stopped on the way, and those that are started.
    pub(crate) left: BTreeSet<PlacedPrimitive>,
    pub(crate) started: BTreeSet<PlacedPrimitive>,
    /// The instances of databases that fail until they are repaired.
    pub(crate) old_primaries: Vec<PlacedPrimitive>,
    pub(crate) waiting_copies: Vec<WaitingCopy>,
    /// The mounts by hand that an agent ends, each as a sentence.
    pub(crate) ended_mounts: BTreeSet<String>,
    /// The programs that an unmount kills, each as a sentence.
    pub(crate) killed_programs: BTreeSet<String>,
    /// The running primitives that lose what they hold to the stop of another one, each with a sentence.
    pub(crate) deprived: BTreeMap<PlacedPrimitive, String>,
    /// The checks that lack their data, each as a sentence.
    pub(crate) unchecked: BTreeSet<String>,
    /// What is taken for granted, because it cannot be read. Each is a sentence.
    pub(crate) assumptions: BTreeSet<String>,
    /// The time until the attributes of the started agents reach the scheduler.
    pub(crate) attribute_delay: Duration,
    /// The top-level resources that stop on the way.
    pub interrupted: BTreeSet<ResourceId>,
    /// Whether the scheduler recovers a resource that has failed, as it would without the action.
    pub(crate) has_recovery: bool,
    /// The primitives that run now or should run, and do not in the end.
    pub down: Vec<ResourceId>,
    /// The end, after the deferred changes.
    pub placements: Placement,
}

/// A requested stage that leads to a failure or a fencing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct BadStage {
    /// Counted from 0.
    pub(crate) number: usize,
    pub(crate) failure: Option<ForeseenFailure>,
    pub(crate) fenced: BTreeSet<NodeName>,
}

/// The changes that come only when a copy has caught up.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Deferred {
    /// `after the resync of store`.
    pub condition: String,
    /// Whether hatui knows the agents that decide about it.
    pub(crate) is_certain: bool,
    pub simulation: Simulation,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ForeseenFailure {
    pub resource: ResourceId,
    pub task: FailingTask,
    pub node: NodeName,
    pub reason: Text,
    pub(crate) fix: Fix,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailingTask {
    Start,
    Promote,
    Monitor,
    Stop,
}

impl FailingTask {
    pub fn word(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Promote => "promote",
            Self::Monitor => "monitor",
            Self::Stop => "stop",
        }
    }
}

/// A DRBD copy that is promoted without writes that another copy has, or may have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OldCopy {
    pub name: DrbdName,
    pub node: NodeName,
    pub(crate) newer: NodeName,
    pub(crate) is_certain: bool,
}

/// A DRBD copy that runs, and that DRBD does not promote without these nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct WaitingCopy {
    pub(crate) name: DrbdName,
    pub(crate) node: NodeName,
    pub(crate) awaited: Vec<NodeName>,
}

impl Forecast {
    pub(crate) const SPARE_PROGRAMS: &str = "end that work first, or wait for its end";

    /// Why more can happen than it says.
    pub fn doubt(&self) -> Option<&str> {
        self.unsettled.as_deref().or(self.open_end.map(OpenEnd::description))
    }

    /// The applications that end on another node than their data.
    pub(crate) fn left_data<'a>(&self, situation: Situation<'a>) -> Vec<&'a LocalData> {
        let local = situation.cluster.readiness().inspection.data.local.iter();
        let ends_elsewhere = |data: &&LocalData| {
            self.placements.get(&data.user.resource).into_iter().flatten().any(|(node, _)| *node != data.node)
        };
        local.filter(ends_elsewhere).collect()
    }

    /// The nodes that do not leave in order: those that it fences, and `victims`.
    pub(crate) fn lost_with(&self, victims: &[NodeName]) -> Vec<NodeName> {
        let others = self.fenced.iter().filter(|node| !victims.contains(node));
        victims.iter().chain(others).cloned().collect()
    }

    /// What happens to the instances of a database. `victim`: a node that is fenced beside the scheduler's plan.
    pub(crate) fn moves_of(&self, set: &CopySet, victim: Option<&NodeName>) -> InstanceMoves {
        let promoted = self.promoted.iter().filter(|(own, is_certain)| **is_certain && own.resource == set.name);
        let nodes = set.running().map(|copy| &copy.node);
        let lost: BTreeSet<NodeName> =
            nodes.filter(|node| self.fenced.contains(*node) || victim == Some(node)).cloned().collect();
        let placed = self.placements.iter().filter(|(id, _)| id.without_instance() == set.name.as_str());
        let running = placed.flat_map(|(_, places)| places).map(|(node, _)| node).filter(|node| !lost.contains(*node));
        InstanceMoves {
            left: transition::nodes_of(&self.left, &set.name).cloned().collect(),
            started: transition::nodes_of(&self.started, &set.name).cloned().collect(),
            promoted: promoted.map(|(own, _)| own.node.clone()).collect(),
            running: running.cloned().collect(),
            lost,
        }
    }

    /// Whether a primitive ends on a node where it does not run now.
    pub(crate) fn moves(&self, id: &ResourceId, situation: Situation<'_>) -> bool {
        let mut nodes = self.placements.get(id).into_iter().flatten();
        nodes.any(|(node, _)| !situation.primitives().any(|part| part.id == *id && part.on.contains(node)))
    }

    pub fn deferred_changes(&self) -> &[Change] {
        self.deferred.as_ref().and_then(|deferred| deferred.simulation.changes.as_deref()).unwrap_or_default()
    }

    /// The deferred changes in one line: `web interrupted after the resync of store: moves to ha-node-1`.
    pub(crate) fn deferred_effect(&self, situation: Situation<'_>) -> Option<String> {
        let condition = &self.deferred.as_ref()?.condition;
        let mut changes: Vec<_> = self.deferred_changes().iter().filter(|change| !change.blocked).collect();
        if changes.iter().any(|change| change.kind == ChangeKind::Move) {
            changes.retain(|change| change.kind == ChangeKind::Move);
        }

        let roots = changes
            .iter()
            .map(|change| situation.find(&change.resource).map_or(&change.resource, |found| found.root.id()));
        let services = joined(roots.collect::<BTreeSet<_>>(), ", ");
        let arrivals = changes.iter().filter(|change| !matches!(change.kind, ChangeKind::Stop | ChangeKind::Demote));
        let nodes = joined(
            arrivals.filter_map(|change| change.to.as_ref().or(change.from.as_ref())).collect::<BTreeSet<_>>(),
            ", ",
        );
        Some(if changes.iter().any(|change| change.kind.interrupts()) {
            format!("{services} interrupted {condition}: moves to {nodes}")
        } else {
            format!("{services} started on {nodes} {condition}")
        })
    }

    /// Whether an operation of this primitive must or may fail.
    pub(crate) fn fails(&self, resource: &ResourceId) -> bool {
        let mut all = self.failures.iter().map(|failure| &failure.resource).chain(self.endangered.keys());
        // The connection to a Remote node has the name of that node.
        self.fenced.iter().any(|node| node.as_str() == resource.as_str())
            || self.deprived.keys().chain(&self.old_primaries).any(|instance| instance.resource == *resource)
            || all.any(|id| id.as_str() == resource.without_instance())
    }

    /// What may become of an endangered primitive.
    pub(crate) fn risk(id: &ResourceId, problem: &Finding) -> String {
        if problem.rule == Rule::NoOrder {
            format!("{id} may fail to stop, which gets its node fenced: it does not wait for the unmount")
        } else {
            format!("{id} may fail: {}", problem.title)
        }
    }

    /// The failed stop for which a node is fenced.
    pub(crate) fn cause_of_fencing(&self, node: &NodeName) -> Option<&ForeseenFailure> {
        self.failures.iter().find(|failure| failure.task == FailingTask::Stop && failure.node == *node)
    }
}

impl ForeseenFailure {
    /// The fencing that follows a failed stop, with its cause.
    pub(crate) fn fencing(&self) -> String {
        format!("{} would be fenced, because {} cannot stop: {}", self.node, self.resource, self.reason)
    }
}

impl fmt::Display for ForeseenFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {} fails on {}: {}", self.task.word(), self.resource, self.node, self.reason)
    }
}

impl OldCopy {
    /// Its promotion as a forecast.
    pub(crate) fn forecast(&self) -> String {
        self.promotion("would be")
    }

    /// Its promotion as a fact.
    pub fn fact(&self) -> String {
        self.promotion("is")
    }

    fn promotion(&self, verb: &str) -> String {
        let lacks = if self.is_certain { "lacks" } else { "may lack" };
        format!("{} {verb} promoted on {}, whose copy {lacks} the last writes of {}", self.name, self.node, self.newer)
    }
}
