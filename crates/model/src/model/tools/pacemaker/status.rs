//! The Pacemaker status from one node (`crm_mon`), in the words of Pacemaker 2.1.

use core::time::Duration;
use std::collections::BTreeSet;

use serde::Serialize;

use super::member::{Member, NodeKind};
use super::resource::{Item, Primitive};
use super::tickets::TicketStates;
use crate::model::tools::tool_value::ToolValue;
use crate::model::values::ids::{Count, NodeName, ResourceId};
use crate::model::values::state_macros::{named_states, states};
use crate::model::values::text::Text;
use crate::model::values::version::Version;
use crate::wire::Stepwise;

/// The status of the cluster, as one node reports it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PacemakerStatus {
    /// The designated controller.
    pub dc: Dc,
    /// The Pacemaker version of the DC, with its build (`2.1.5-a3f44794f94`).
    pub version: Option<Text>,
    /// Whether the nodes run different versions; reported since 2.1.5.
    pub mixed_version: Option<bool>,
    /// The last change of the configuration.
    pub last_change: Option<LastChange>,
    /// The cluster options that the status contains.
    pub options: ClusterOptions,
    /// The nodes, in the order of the status.
    pub members: Vec<Member>,
    /// The resources as a tree, in the order of the configuration.
    pub resources: Vec<Item>,
    /// Failed operations that were not cleaned up.
    pub failures: Vec<Failure>,
    /// Probes that found the agent missing or its parameters invalid. Pacemaker does not count them as failures.
    pub failed_probes: Vec<Failure>,
    /// Fail counts and thresholds by node and resource.
    pub fail_counts: Vec<FailCount>,
    /// The fence history, newest first; `None`: unknown.
    pub fencing: Option<Vec<FenceEvent>>,
    /// Location constraints with a negative score.
    pub bans: Vec<Ban>,
    /// Node attributes: node, name, value.
    pub attributes: Vec<(NodeName, Text, Text)>,
    /// Resources whose last recurring monitor on a node succeeded (exit code 0 or 8).
    pub monitored: BTreeSet<(ResourceId, NodeName)>,
    /// The last operations of each resource on each node.
    pub operations: Vec<CompletedOperation>,
    /// The operations that have no result yet.
    pub running_operations: Vec<RunningOperation>,
    /// The resources whose target role has the mark of a temporary stop.
    pub temporary_stops: Vec<ResourceId>,
    /// How many resources it counts, but does not list.
    pub unlisted_resources: usize,
    /// `None`: they are unreadable.
    pub tickets: Option<TicketStates>,
    /// The states that are passing or a trouble.
    pub values: Vec<ToolValue>,
}

/// The history has no start times. An attempt that tries several devices, each until its timeout, ends within this time.
const LONGEST_FENCING_S: u64 = 600;

impl PacemakerStatus {
    /// Why the other nodes would refuse a node with this feature set. The oldest of them is their DC, and it accepts no older
    /// minor version. `None`: they accept it, or a feature set is unknown.
    pub fn join_obstacle(&self, node: &NodeName, feature_set: &str) -> Option<String> {
        let level = |set: &str| Version::parse(set).map(|Version(major, minor, _)| (major, minor));
        let others = self.members.iter().filter(|other| other.name != *node && other.state().is_up());
        let sets = others.filter(|other| other.kind == NodeKind::Member).map(|other| other.feature_set.as_ref());
        let oldest = sets.min_by_key(|set| set.and_then(|set| level(set))).flatten()?;
        // `<3.15.1` stands for a node that reports none.
        let is_older = level(feature_set.trim_start_matches('<'))? < level(oldest)?;
        is_older.then(|| format!("its feature set {feature_set} is older than {oldest} on the other nodes"))
    }

    /// The resource of each failed operation and of each fail count.
    pub fn failed_resources(&self) -> impl Iterator<Item = &ResourceId> {
        let counted = self.fail_counts.iter().map(|count| &count.resource);
        self.failures.iter().map(|failure| &failure.resource).chain(counted)
    }

    /// Every primitive, in the order of the configuration; for a clone one for each instance.
    pub fn primitives(&self) -> impl Iterator<Item = &Primitive> {
        Stepwise(self.resources.iter().flat_map(Item::primitives))
    }

    /// The services that run on this node and on no other. Of a clone only the promoted instance counts.
    pub fn services_only_on(&self, node: &NodeName) -> Vec<&Item> {
        self.resources.iter().filter(|item| item.only_node() == Some(node)).collect()
    }

    /// The blocked part that runs on several nodes, in the top-level resource that has this one.
    pub fn part_active_twice(&self, id: &ResourceId) -> Option<&Primitive> {
        let root = self.resources.iter().find(|item| item.primitives().any(|part| part.id == *id))?;
        root.primitives().find(|part| part.on.len() > 1 && part.blocked == Some(true))
    }

    /// The last failed fencing of a node, if none succeeded after it: by time where known, else by order.
    pub fn failed_fencing(&self, node: &NodeName) -> Option<&FenceEvent> {
        let events = || self.fencing.iter().flatten().filter(|event| event.target == *node);
        let failed = events().find(|event| event.status == FenceStatus::Failed)?;
        let mut newer = true;
        let succeeded = events().any(|event| {
            newer &= !core::ptr::eq(event, failed);
            let later = match (event.completed_epoch, failed.completed_epoch) {
                (Some(done), Some(failed)) if done != failed => done > failed,
                _ => newer,
            };
            // An unfencing does not show that the node can be cut off.
            later && (event.has_fenced() || event.status == FenceStatus::Success && event.action == failed.action)
        });
        (!succeeded && !self.is_overtaken(failed)).then_some(failed)
    }

    /// Whether an attempt no longer matters, because another fencing of its node has succeeded while it ran. A manual
    /// confirmation cancels no attempt, so its failure is recorded after the success.
    pub(in crate::model) fn is_overtaken(&self, attempt: &FenceEvent) -> bool {
        let mut targets = self.members.iter().filter(|member| member.name == attempt.target).map(Member::state);
        if attempt.status == FenceStatus::Success || !targets.any(|state| state.is_gone() && !state.is_unclean()) {
            return false;
        }

        let of_target = self.fencing.iter().flatten().filter(|event| event.target == attempt.target);
        let mut successes = of_target.filter(|event| event.has_fenced());
        successes.any(|success| match (success.completed_epoch, attempt.completed_epoch) {
            (Some(done), Some(ended)) => ended.saturating_sub(done) <= LONGEST_FENCING_S,
            _ => attempt.status == FenceStatus::Pending,
        })
    }
}

/// The designated controller (DC).
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum Dc {
    /// Missing in the status.
    #[default]
    Unknown,
    /// No DC: an election is running, or no node can be elected.
    None,
    /// A node is DC.
    Node {
        /// Its name.
        name: NodeName,
        /// Whether its partition has quorum.
        with_quorum: Option<bool>,
    },
}

impl Dc {
    /// The name of the DC.
    pub fn name(&self) -> Option<&NodeName> {
        match self {
            Self::Node { name, .. } => Some(name),
            Self::Unknown | Self::None => None,
        }
    }
}

/// The last change of the configuration, from the CIB; any part may be missing.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
pub struct LastChange {
    /// The time, as text of the node that wrote it.
    pub time: Option<Text>,
    /// The user.
    pub user: Option<Text>,
    /// The program.
    pub client: Option<Text>,
    /// The node.
    pub origin: Option<Text>,
}

/// Cluster options; `None`: unknown.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ClusterOptions {
    /// Whether fencing is enabled (`stonith-enabled`).
    pub fencing_enabled: Option<bool>,
    /// Whether resources can run on any node by default (`symmetric-cluster`).
    pub symmetric: Option<bool>,
    /// The policy of a partition without quorum (`stop`, `freeze`, `ignore`, `demote`, `fence`).
    pub no_quorum_policy: Option<Text>,
    /// Whether the whole cluster is in maintenance mode.
    pub maintenance_mode: Option<bool>,
    /// Whether the cluster stops all resources (`stop-all-resources`).
    pub stop_all_resources: Option<bool>,
}

/// A failed operation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// The resource, from the key of the operation.
    pub resource: ResourceId,
    /// The operation (`monitor`, `start`).
    pub task: Option<Text>,
    /// Its interval in milliseconds; 0: not recurring.
    pub interval_ms: Option<u64>,
    /// The node.
    pub node: NodeName,
    /// The exit code of the agent.
    pub code: Option<u32>,
    /// The exit code in words, which differ between versions.
    pub code_words: Option<Text>,
    /// The status of the operation (`complete`, `Timed Out`).
    pub status: Option<Text>,
    /// The exit reason of the agent.
    pub reason: Option<Text>,
    /// When the result changed to this one, by the clock of the node, as text.
    pub last_change: Option<Text>,
    /// How long it ran, in milliseconds.
    pub exec_ms: Option<u64>,
}

/// An operation that has no result yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunningOperation {
    pub(crate) resource: ResourceId,
    pub(crate) node: NodeName,
    /// In seconds since 1970, by the clock of that node.
    pub(crate) began_epoch: u64,
}

/// The exit code of an agent, with its meaning by the OCF standard: `rc 5 (not installed)`.
pub fn exit_code_label(code: u32) -> String {
    let meaning = match code {
        0 => "ok",
        1 => "error",
        2 => "invalid parameter",
        3 => "unimplemented feature",
        4 => "insufficient privileges",
        5 => "not installed",
        6 => "not configured",
        7 => "not running",
        8 => "promoted",
        9 => "promoted, failed",
        190 => "degraded",
        191 => "promoted, degraded",
        _ => return format!("rc {code}"),
    };
    format!("rc {code} ({meaning})")
}

impl Failure {
    /// The status of the execution, unless it only says that the agent has ended: `complete`, from Pacemaker 3.0 on `Done`.
    pub fn unusual_status(&self) -> Option<&str> {
        self.status.as_deref().filter(|status| !matches!(*status, "complete" | "done" | "Done"))
    }

    /// Whether the agent has found its resource active, but degraded. Pacemaker lists that as a failure, and recovers nothing.
    pub(crate) fn is_degraded(&self) -> bool {
        matches!(self.code, Some(190 | 191))
    }

    /// Whether it belongs to a resource, or to a numbered instance of it (`db:0`).
    pub fn is_of(&self, id: &ResourceId) -> bool {
        self.resource == *id || self.resource.split_once(':').is_some_and(|(base, _)| base == id.as_str())
    }

    /// When it happened, in seconds since 1970, by the clock of the node.
    pub fn epoch(&self) -> Option<u64> {
        crate::model::tools::cib::printed_time(self.last_change.as_ref()?).filter(|seconds| *seconds > 0)
    }

    /// The operation, its node and its exit code: `start on ha-node-2, rc 1 (error)`.
    pub fn summary(&self) -> String {
        let task = self.task.as_deref().unwrap_or("operation");
        let code = self.code.map_or_else(String::new, |code| format!(", {}", exit_code_label(code)));
        format!("{task} on {}{code}", self.node)
    }

    /// The summary, and the agent's reason if it gave one.
    pub fn summary_with_reason(&self) -> String {
        let reason = self.reason.as_ref().filter(|reason| !reason.is_empty());
        reason.map_or_else(|| self.summary(), |reason| format!("{}: {reason}", self.summary()))
    }

    /// The operation and its result: `monitor rc 7, not running`.
    pub fn description(&self) -> String {
        let task = self.task.as_deref().unwrap_or("operation");
        let code = self.code.map_or_else(String::new, |code| format!(" rc {code}"));
        let status = self.unusual_status();
        let reason = self.reason.as_deref().filter(|reason| !reason.is_empty());
        let why = status.or(reason).or(self.code_words.as_deref());
        why.map_or_else(|| format!("{task}{code}"), |why| format!("{task}{code}, {why}"))
    }
}

/// A successful operation from the operation history.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CompletedOperation {
    /// The resource.
    pub resource: ResourceId,
    /// The node.
    pub node: NodeName,
    /// The operation.
    pub task: Task,
    /// When it began, in seconds since 1970, by the clock of the node.
    pub began_epoch: u64,
    /// How long it ran.
    pub took: Duration,
}

states! {
    /// An operation that starts, stops or moves a resource.
    Task {
        /// Start.
        Start = "start",
        /// Stop.
        Stop = "stop",
        /// Promote.
        Promote = "promote",
        /// Demote.
        Demote = "demote",
        /// Live migration, on the old node.
        MigrateTo = "migrate_to",
        /// Live migration, on the new node.
        MigrateFrom = "migrate_from",
    }
}

impl Task {
    /// The result, followed by the name of the node: the words of the event log.
    pub(in crate::model) fn result_label(self) -> &'static str {
        match self {
            Self::Start => "Started on",
            Self::Stop => "Stopped on",
            Self::Promote => "Promoted on",
            Self::Demote => "Unpromoted on",
            Self::MigrateTo => "migrated from",
            Self::MigrateFrom => "migrated to",
        }
    }
}

/// The fail count of a resource on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FailCount {
    /// The resource.
    pub resource: ResourceId,
    /// The node.
    pub node: NodeName,
    /// The fail count.
    pub count: Count,
    /// The fail count at which it must leave the node (`migration-threshold`).
    pub threshold: Option<Count>,
    /// The time of the last failure, by the clock of the node, as text.
    pub last_failure: Option<Text>,
}

impl FailCount {
    /// Whether the resource cannot run on the node until a cleanup. A threshold of 0 is never reached.
    pub fn is_reached(&self) -> bool {
        match self.threshold {
            Some(threshold) => threshold != Count::Of(0) && self.count >= threshold,
            None => self.count == Count::Infinity,
        }
    }
}

/// A fencing: successful, failed or pending.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FenceEvent {
    /// The node to be fenced.
    pub target: NodeName,
    /// The action (`reboot`, `off`, `on`).
    pub action: Text,
    /// Its status.
    pub status: FenceStatus,
    /// The node that executed it; `None`: none yet.
    pub delegate: Option<NodeName>,
    /// The program that requested it.
    pub client: Option<Text>,
    /// The node that requested it.
    pub origin: Option<NodeName>,
    /// When it ended, by the clock of the delegate, as text.
    pub completed: Option<Text>,
    /// When it ended, in seconds since 1970.
    pub completed_epoch: Option<u64>,
    /// Why it failed; reported since Pacemaker 2.1.3.
    pub reason: Option<Text>,
}

impl FenceEvent {
    /// Whether it has cut its node off. Unfencing, the action `on`, is in the same history.
    pub fn has_fenced(&self) -> bool {
        self.status == FenceStatus::Success && self.action != UNFENCE
    }

    /// Action and status: `reboot done by ha-node-2`.
    pub fn description(&self) -> Text {
        Text::from(format!("{} {}", self.action, self.outcome()))
    }

    /// The status with its cause: `failed: No route to host`.
    pub(in crate::model) fn outcome(&self) -> String {
        // The event log looks for this word.
        let word = self.status.word();
        match &self.status {
            FenceStatus::Pending | FenceStatus::Other(_) => word.to_owned(),
            FenceStatus::Success => {
                self.delegate.as_ref().map_or_else(|| "done".to_owned(), |by| format!("done by {by}"))
            }
            FenceStatus::Failed => self.reason.as_ref().map_or_else(|| word.to_owned(), |why| format!("{word}: {why}")),
        }
    }
}

named_states! {
    /// The status of a fencing.
    FenceStatus {
        /// Not finished.
        Pending = "pending",
        /// The node was fenced.
        Success = "success",
        /// The node was not fenced.
        Failed = "failed",
    }
}

/// A location constraint with a negative score.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ban {
    /// Its id.
    pub id: Text,
    /// The banned resource.
    pub resource: ResourceId,
    /// The node it is banned from.
    pub node: NodeName,
    /// The score: negative; −1000000 is -INFINITY.
    pub weight: i64,
    /// Whether only the promoted role is banned.
    pub promoted_only: bool,
}

/// The action of an unfencing, in the fence history and in a transition.
pub const UNFENCE: &str = "on";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zero_migration_threshold_is_never_reached() {
        let reached = |count: Count, threshold: Option<Count>| {
            let (resource, node) = (ResourceId::new("web"), NodeName::new("ha-node-1"));
            FailCount { resource, node, count, threshold, last_failure: None }.is_reached()
        };
        assert!(reached(Count::Of(3), Some(Count::Of(3))) && !reached(Count::Of(2), Some(Count::Of(3))));
        assert!(!reached(Count::Of(3), Some(Count::Of(0))) && !reached(Count::Infinity, Some(Count::Of(0))));
        assert!(reached(Count::Infinity, None) && !reached(Count::Of(3), None));
    }
}
