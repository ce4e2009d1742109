//! The causes for which a resource does not run on a node.

use core::time::Duration;

use crate::model::cluster::drbd::stranded::StrandedVolume;
use crate::model::cluster::findings::Unfencing;
use crate::model::{
    ChangeKind, Count, DiskState, DrbdName, Failure, LeftoverKind, NodeName, NodeState, ResourceId, Role, Score, Text,
};
use crate::wire::Argv;

/// A reason why a resource does not run on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reason {
    /// The affected resource: the requested one, or one that must run on the same node.
    pub resource: ResourceId,
    pub cause: Cause,
    /// If the cause names another resource: the reason of that one, and so on to the first cause.
    pub behind: Vec<ChainLink>,
    /// The volume whose old copy could serve once this reason is removed.
    pub(crate) stranded: Option<Box<StrandedVolume>>,
}

/// A reason in a chain, with the node that it was found for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChainLink {
    pub node: NodeName,
    pub reason: Reason,
}

/// The cause of a reason, most important first.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Cause {
    /// `stop-all-resources` is set.
    StopAll,
    /// Its target role is Stopped.
    Stopped,
    /// It is unmanaged.
    Unmanaged,
    /// It is blocked after a failed stop, until a cleanup.
    Blocked,
    /// It must run with another resource, which is not on this node.
    With {
        /// The constraint.
        constraint: Text,
        /// The other resource.
        with: ResourceId,
        /// The required role of the other resource; `None`: any.
        role: Option<Role>,
        /// The nodes of the other resource in that role.
        on: Vec<NodeName>,
    },
    /// It must not run with another resource, which is on this node.
    Apart {
        /// The constraint.
        constraint: Text,
        /// The other resource.
        with: ResourceId,
    },
    /// Another resource must run with it, and cannot run on this node.
    Follower {
        /// The constraint.
        constraint: Text,
        /// The reason of the other resource.
        because: Box<Reason>,
    },
    /// It starts after another resource, which does not run.
    After {
        /// The constraint.
        constraint: Text,
        /// The other resource.
        first: ResourceId,
        /// Whether the other resource must be promoted.
        promoted: bool,
    },
    /// A location constraint with a negative score for this node.
    Ban {
        /// The constraint.
        constraint: Text,
        /// Its score, negative.
        score: Score,
        /// Whether it applies to the promoted role only.
        promoted: bool,
        /// Who left it behind; `None`: an administrator.
        origin: Option<LeftoverKind>,
        /// Its minimum age; `None`: unknown.
        age: Option<Duration>,
        /// Whether DRBD's handler has set it, and all copies are in sync again.
        is_obsolete: bool,
    },
    /// A location constraint with a positive score for another node.
    Prefers {
        /// The constraint.
        constraint: Text,
        /// The other node.
        node: NodeName,
        /// Its score, positive.
        score: Score,
        /// Who left it behind; `None`: an administrator.
        origin: Option<LeftoverKind>,
    },
    /// Its stickiness keeps it on its current node.
    Sticks {
        /// The current node.
        node: NodeName,
        /// Its `resource-stickiness`.
        stickiness: Text,
    },
    /// Its fail count there reached the threshold.
    Failures {
        /// The fail count.
        count: Count,
        /// The `migration-threshold`; `None`: unknown.
        threshold: Option<Count>,
    },
    /// A node in this state runs no resources.
    Node(NodeState),
    /// The node is shutting down.
    ShuttingDown,
    /// There is no quorum.
    NoQuorum,
    /// All instances of the clone are placed on other nodes.
    Instances {
        /// The maximum number (`clone-max`).
        limit: usize,
    },
    /// A blocked change.
    CannotChange {
        /// The change.
        kind: ChangeKind,
        /// Pacemaker's reason.
        reason: Option<Text>,
    },
    /// Its target role is Unpromoted.
    NotToPromote,
    /// The agent gives the instance no promotion score.
    NoPromotionScore,
    /// No instance runs there now, so that no agent could have given it a score.
    NotRunningYet,
    /// The agent gives the instance a negative promotion score.
    Veto {
        score: Score,
        /// What is known about its copy.
        trouble: Option<Text>,
    },
    /// Another instance is promoted.
    PromotedOn {
        /// The other node.
        node: NodeName,
        /// The promotion score there.
        score: Option<Score>,
        /// The promotion score here.
        here: Option<Score>,
    },
    /// A constraint that hatui does not evaluate contains it: a resource set or a ticket.
    Named {
        /// The constraint.
        constraint: Text,
    },
    /// Another node has a better or equal score.
    Better {
        /// The other node.
        node: NodeName,
        /// Its score.
        score: Option<Score>,
        is_tie: bool,
    },
    /// No known reason for the scheduler's score.
    Unexplained(Option<Score>),
    /// Fencing is enabled, and there is no fence device: nothing starts.
    NoFenceDevice,
    /// The result of an operation excludes its node until a cleanup; `not configured` excludes all nodes.
    HardFailure(Box<Failure>),
    /// A rule bans it because of a node attribute that an agent sets.
    Attribute {
        /// The constraint.
        constraint: Text,
        /// The name of the attribute.
        name: Text,
        /// Its value on this node; `None`: not set.
        value: Option<Text>,
    },
    /// The health of the node is red.
    NodeHealth,
    /// In an opt-in cluster, no constraint allows it on this node.
    NotEnabled,
    /// It needs a ticket that is not granted.
    Ticket {
        /// The constraint.
        constraint: Text,
        /// The ticket.
        ticket: Text,
    },
    /// The node has too little of a utilization attribute left.
    Capacity {
        /// The attribute.
        name: Text,
        /// What the resource needs.
        needed: u64,
        /// What the other resources leave.
        free: u64,
        /// What they use.
        used: u64,
    },
    /// It waits for this node, which was shut down (`shutdown-lock`).
    Locked(NodeName),
    /// It is in maintenance.
    Maintenance,
    /// The whole cluster is in maintenance.
    MaintenanceMode,
    /// `rsc_defaults` disables it, or leaves it unmanaged.
    Default {
        /// The meta attribute.
        name: Text,
        /// Its value.
        value: Text,
    },
    /// It is held back by a meta attribute of its own, and would be by `rsc_defaults` without that.
    Override {
        /// The meta attribute.
        name: Text,
        /// Its own value.
        value: Text,
    },
    /// An operation failed, and its `on-fail` forbids a recovery.
    OnFail {
        /// The operation.
        failure: Box<Failure>,
        /// `stop` or `block`.
        policy: Text,
    },
    /// The operation behind a fail count, or behind a blocked resource.
    Failed(Box<Failure>),
    /// It is active on these nodes, and `multiple-active` is `block`.
    ActiveTwice {
        nodes: Vec<NodeName>,
        is_mount: bool,
    },
    /// A rule on the configuration or on the date bans it.
    Rule {
        /// The constraint.
        constraint: Text,
        /// The expressions of the rule.
        condition: Text,
    },
    /// A constraint with `resource-discovery=exclusive` names another node, and none names this one.
    Exclusive {
        /// The constraint.
        constraint: Text,
    },
    /// It must run on a node with the same value of an attribute as another resource.
    SameAttribute {
        /// The constraint.
        constraint: Text,
        /// The other resource.
        with: ResourceId,
        /// The attribute.
        name: Text,
    },
    /// It starts after a clone that has fewer instances than its `clone-min`.
    TooFewInstances {
        /// The constraint.
        constraint: Text,
        /// The clone.
        first: ResourceId,
        /// Its running instances.
        running: usize,
        /// Its `clone-min`.
        needed: usize,
    },
    /// A limit of its clone is 0: `clone-node-max`, `promoted-max` or `promoted-node-max`.
    ZeroLimit(Text),
    /// Only its promotion has this cause.
    Promotion(Box<Self>),
    /// The health of the node is yellow, and only green nodes run resources.
    NodeHealthYellow,
    /// Fence devices and connections run on cluster members only.
    NotOnRemote,
    /// The node is a Remote or guest node whose resource does not run.
    NoConnection(ResourceId),
    /// The cluster would stop that resource.
    LosesConnection(ResourceId),
    /// That resource is placed, but the node has not joined.
    NotConnectedYet,
    /// The connection to a Remote node failed, and its `reconnect_interval` has not passed.
    ReconnectWait {
        failure: Box<Failure>,
        interval: Text,
    },
    /// A resource in this container has reached its threshold.
    InnerFailures {
        inner: ResourceId,
        count: Count,
    },
    /// It provides a guest node, and cannot run on one.
    NotOnGuest,
    /// The node belongs to a bundle, and runs only the service of that.
    BundleNode,
    /// It runs only on the nodes of this bundle.
    InsideBundle(ResourceId),
    /// It runs with its container, which is on another node or on none.
    Container {
        container: ResourceId,
        on: Option<NodeName>,
    },
    /// The node has this many replicas of the bundle, and may have no more.
    ReplicasPerHost(usize),
    /// It starts after the instance of another clone on the same node, and there is none.
    Interleaved {
        constraint: Text,
        first: ResourceId,
    },
    TicketInStandby {
        constraint: Text,
        ticket: Text,
    },
    /// Like `Override`, but several sets have the attribute, so that it needs a command of its own.
    Contested {
        name: Text,
        value: Text,
        lifting: Argv,
    },
    /// It is active on this node, which is in maintenance.
    HeldByMaintenance(NodeName),
    /// DRBD does not promote the copy there, and the nodes with the other copies are gone.
    BadCopy {
        name: DrbdName,
        disk: DiskState,
        absent: Vec<NodeName>,
    },
    /// It is no longer configured.
    Orphaned,
    /// Its constraints lead back to itself.
    Circle,
    /// A finding about the configuration explains its failure.
    Misconfigured {
        title: Text,
        fix: crate::model::Fix,
    },
    /// Its start comes after an operation that the cluster cannot run.
    Unrunnable {
        task: Text,
        resource: ResourceId,
        node: NodeName,
    },
    AwaitsFencing(NodeName),
    AwaitsUnfencing(Unfencing),
    /// Its start comes after an operation that has begun.
    AwaitsResult {
        resource: ResourceId,
        role: Role,
        node: NodeName,
    },
    /// Its start comes after an operation of the same transition.
    AwaitsOperation {
        task: Text,
        resource: ResourceId,
        node: NodeName,
    },
}

impl Cause {
    /// Whether it only prefers another node.
    pub fn is_preference(&self) -> bool {
        matches!(self, Self::Prefers { .. } | Self::Sticks { .. } | Self::Better { .. })
    }

    /// Whether the cluster leaves the resource alone after a failure.
    pub fn is_block(&self) -> bool {
        match self {
            Self::OnFail { policy, .. } => policy == "block",
            cause => matches!(cause, Self::Blocked | Self::ActiveTwice { .. }),
        }
    }

    /// Its sort order, most important first.
    pub(super) fn rank(&self) -> u8 {
        match self {
            Self::Promotion(cause) => cause.rank(),
            Self::StopAll | Self::NoFenceDevice | Self::MaintenanceMode | Self::NotOnRemote => 0,
            Self::Stopped | Self::NotToPromote | Self::Default { .. } | Self::Override { .. } | Self::ZeroLimit(_) => 1,
            Self::Unmanaged
            | Self::Maintenance
            | Self::Blocked
            | Self::ActiveTwice { .. }
            | Self::OnFail { .. }
            | Self::Locked(_)
            | Self::NodeHealth
            | Self::NodeHealthYellow => 2,
            // What keeps the resource itself away, before what only follows from other resources.
            Self::Ban { score: Score::MinusInfinity, .. }
            | Self::NotEnabled
            | Self::Rule { .. }
            | Self::Exclusive { .. } => 3,
            Self::HardFailure(_)
            | Self::Attribute { .. }
            | Self::Failures { .. }
            | Self::Failed(_)
            | Self::Ticket { .. } => 4,
            Self::With { .. } | Self::Apart { .. } | Self::Follower { .. } | Self::SameAttribute { .. } => 5,
            Self::After { .. } | Self::TooFewInstances { .. } => 6,
            Self::Ban { .. } | Self::Prefers { .. } => 7,
            Self::Sticks { .. } => 8,
            Self::Node(_) | Self::ShuttingDown | Self::NoConnection(_) => 9,
            Self::NoQuorum => 10,
            Self::NotOnGuest | Self::BundleNode | Self::InsideBundle(_) | Self::Orphaned => 0,
            Self::Contested { .. } => 1,
            Self::ReconnectWait { .. }
            | Self::HeldByMaintenance(_)
            | Self::BadCopy { .. }
            | Self::Misconfigured { .. } => 2,
            Self::TicketInStandby { .. } | Self::InnerFailures { .. } => 4,
            Self::Container { .. } => 5,
            Self::Interleaved { .. } | Self::Circle => 6,
            Self::LosesConnection(_) | Self::NotConnectedYet => 9,
            Self::ReplicasPerHost(_) => 11,
            Self::Unrunnable { .. } | Self::AwaitsFencing(_) | Self::AwaitsUnfencing(_) => 12,
            Self::AwaitsResult { .. } => 13,
            Self::AwaitsOperation { .. } => 14,
            Self::Instances { .. }
            | Self::Capacity { .. }
            | Self::NoPromotionScore
            | Self::NotRunningYet
            | Self::Veto { .. }
            | Self::PromotedOn { .. } => 11,
            Self::CannotChange { .. } | Self::Named { .. } | Self::Better { .. } | Self::Unexplained(_) => 12,
        }
    }
}

pub(crate) fn reason(resource: &ResourceId, cause: Cause) -> Reason {
    Reason { resource: resource.clone(), cause, behind: Vec::new(), stranded: None }
}
