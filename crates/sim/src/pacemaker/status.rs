//! The state of nodes and resources in the CIB of a partition: the half that the cluster writes.

use std::collections::BTreeMap;

use crate::wire::Stamp;

/// A node, by its index in the scenario.
pub(crate) type Ix = usize;

/// The fail count after a start that failed.
pub(crate) const INFINITY: u32 = 1_000_000;

/// The state of a resource on one node, in ascending order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(crate) enum SimRole {
    /// Unknown: no decision of the scheduler, or no history.
    Unknown,
    #[default]
    Stopped,
    Started,
    Unpromoted,
    Promoted,
}

impl SimRole {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Unknown => "Unknown",
            Self::Stopped => "Stopped",
            Self::Started => "Started",
            Self::Unpromoted => "Unpromoted",
            Self::Promoted => "Promoted",
        }
    }

    pub(crate) fn read(text: &str) -> Option<Self> {
        match text.to_ascii_lowercase().as_str() {
            "stopped" => Some(Self::Stopped),
            "started" => Some(Self::Started),
            "unpromoted" | "slave" => Some(Self::Unpromoted),
            "promoted" | "master" => Some(Self::Promoted),
            _ => None,
        }
    }

    /// The exit code of a monitor in this state.
    pub(crate) const fn rc(self) -> u8 {
        match self {
            Self::Unknown | Self::Stopped => 7,
            Self::Promoted => 8,
            Self::Started | Self::Unpromoted => 0,
        }
    }
}

/// An operation of an agent that changes something.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum AgentTask {
    Start,
    Stop,
    Promote,
    Demote,
    #[default]
    Monitor,
}

impl AgentTask {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Stop => "stop",
            Self::Promote => "promote",
            Self::Demote => "demote",
            Self::Monitor => "monitor",
        }
    }

    /// The role `crm_mon` shows while the operation runs.
    pub(crate) const fn pending_role(self) -> Option<&'static str> {
        match self {
            Self::Start => Some("Starting"),
            Self::Stop => Some("Stopping"),
            Self::Promote => Some("Promoting"),
            Self::Demote => Some("Demoting"),
            Self::Monitor => None,
        }
    }
}

/// A finished operation.
#[derive(Debug, Clone, Default)]
pub(crate) struct FinishedOperation {
    pub(crate) call: u32,
    pub(crate) task: AgentTask,
    pub(crate) rc: u8,
    /// Milliseconds between recurrences; 0 for an operation that does not recur.
    pub(crate) interval_ms: u32,
    pub(crate) at: Stamp,
    pub(crate) exec_ms: u32,
    pub(crate) queue_ms: u32,
    pub(crate) reason: String,
}

impl FinishedOperation {
    /// A monitor that finds the resource in this role.
    pub(crate) const fn monitor(call: u32, role: SimRole, interval_ms: u32, at: Stamp, exec_ms: u32) -> Self {
        Self {
            call,
            task: AgentTask::Monitor,
            rc: role.rc(),
            interval_ms,
            at,
            exec_ms,
            queue_ms: 0,
            reason: String::new(),
        }
    }
}

/// A resource on a node.
#[derive(Debug, Clone, Default)]
pub(crate) struct Instance {
    pub(crate) role: SimRole,
    pub(crate) failed: bool,
    /// The running operation.
    pub(crate) pending: Option<AgentTask>,
    /// When that operation began.
    pub(crate) pending_since: Stamp,
    pub(crate) last: Option<FinishedOperation>,
    pub(crate) monitor: Option<FinishedOperation>,
    /// The last failed operation, until it is cleaned up.
    pub(crate) failure: Option<FinishedOperation>,
    pub(crate) fail_count: u32,
    pub(crate) last_failure: Option<Stamp>,
    /// The digest of the parameters that it was started with; `None`: it was found running.
    pub(crate) digest: Option<String>,
}

impl Instance {
    /// Whether it may be active there.
    pub(crate) fn is_active(&self) -> bool {
        self.role != SimRole::Stopped || self.pending == Some(AgentTask::Start)
    }

    pub(crate) fn forget_failures(&mut self) {
        self.failed = false;
        self.failure = None;
        self.fail_count = 0;
        self.last_failure = None;
    }
}

/// The progress of a node in joining the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Join {
    /// Offline.
    #[default]
    Down,
    /// In Corosync's membership, but not yet in Pacemaker's.
    Pending,
    Member,
}

/// The state of a node in the partition's CIB.
#[derive(Debug, Clone, Default)]
pub(crate) struct NodeStatus {
    pub(crate) join: Join,
    pub(crate) expected_up: bool,
    /// It is UNCLEAN: lost, and may still run resources until it is fenced.
    pub(crate) unclean: bool,
    pub(crate) shutdown: bool,
    pub(crate) attributes: BTreeMap<String, String>,
    pub(crate) instances: BTreeMap<String, Instance>,
}

impl NodeStatus {
    pub(crate) fn role(&self, rsc: &str) -> SimRole {
        self.instances.get(rsc).map_or(SimRole::Stopped, |instance| instance.role)
    }

    pub(crate) fn busy(&self) -> bool {
        self.instances.values().any(|instance| instance.pending.is_some())
    }

    pub(crate) fn active(&self) -> usize {
        self.instances.values().filter(|instance| instance.is_active()).count()
    }
}

/// The status of all nodes, by their index in the scenario.
#[derive(Debug, Clone, Default)]
pub(crate) struct CibStatus {
    pub(crate) nodes: BTreeMap<Ix, NodeStatus>,
}

impl CibStatus {
    pub(crate) fn role(&self, rsc: &str, node: Ix) -> SimRole {
        self.nodes.get(&node).map_or(SimRole::Stopped, |status| status.role(rsc))
    }

    pub(crate) fn node(&mut self, node: Ix) -> &mut NodeStatus {
        self.nodes.entry(node).or_default()
    }

    pub(crate) fn is_member(&self, node: Ix) -> bool {
        self.nodes.get(&node).is_some_and(|status| status.join == Join::Member)
    }
}

/// The state of an attempt to fence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FenceState {
    Pending,
    Success,
    Failed,
}

impl FenceState {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Success => "success",
            Self::Failed => "failed",
        }
    }
}

/// One attempt to fence, as in the fencing history.
#[derive(Debug, Clone)]
pub(crate) struct FenceAttempt {
    pub(crate) id: u64,
    pub(crate) target: Ix,
    pub(crate) origin: Ix,
    pub(crate) delegate: Option<Ix>,
    pub(crate) action: &'static str,
    pub(crate) client: String,
    pub(crate) state: FenceState,
    /// When it ended; the start while it is pending.
    pub(crate) at: Stamp,
}
