//! The data of the policy engine: nodes, resources with their scores, constraints, as read from a CIB.

use std::collections::{BTreeMap, BTreeSet};

pub(super) use super::super::pacemaker::status::SimRole;

/// `INFINITY`: always; negative: never.
pub(super) const INFINITY: i32 = 1_000_000;

/// A node by its index in [`WorkingSet::nodes`].
pub(super) type NodeIx = usize;
/// A resource by its index in [`WorkingSet::rscs`].
pub(super) type RscIx = usize;

/// Adds scores like Pacemaker: infinity wins, and minus infinity wins over infinity.
pub(super) fn add(a: i32, b: i32) -> i32 {
    if a <= -INFINITY || b <= -INFINITY {
        -INFINITY
    } else if a >= INFINITY || b >= INFINITY {
        INFINITY
    } else {
        (a + b).clamp(-INFINITY, INFINITY)
    }
}

/// Parses a score of a CIB.
pub(super) fn score(text: &str) -> i32 {
    match text.trim() {
        "INFINITY" | "+INFINITY" => INFINITY,
        "-INFINITY" => -INFINITY,
        "red" => -INFINITY,
        "yellow" | "green" => 0,
        other => other.parse::<i64>().unwrap_or(0).clamp(-i64::from(INFINITY), i64::from(INFINITY)) as i32,
    }
}

/// `no-quorum-policy`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum NoQuorum {
    #[default]
    Stop,
    Freeze,
    Ignore,
}

#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "options of the cluster are independent of each other")]
pub(super) struct PolicyOptions {
    pub(super) stonith: bool,
    pub(super) maintenance: bool,
    pub(super) stop_all: bool,
    pub(super) startup_fencing: bool,
    pub(super) fence_off: bool,
    pub(super) no_quorum: NoQuorum,
    pub(super) quorum: bool,
}

#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "what is true of a node is independent of each other")]
pub(super) struct PolicyNode {
    pub(super) id: String,
    pub(super) name: String,
    pub(super) has_state: bool,
    pub(super) online: bool,
    pub(super) pending: bool,
    pub(super) unclean: bool,
    pub(super) standby: bool,
    pub(super) maintenance: bool,
    pub(super) shutdown: bool,
    pub(super) expected_up: bool,
    pub(super) dc: bool,
    pub(super) feature_set: Option<String>,
    /// Why it must be fenced; `None`: it need not be.
    pub(super) fence: Option<String>,
    /// Permanent and transient attributes.
    pub(super) attributes: BTreeMap<String, String>,
    /// The number of primitives assigned to it.
    pub(super) load: usize,
}

impl PolicyNode {
    /// Whether resources may be started here.
    pub(super) const fn available(&self) -> bool {
        self.online && !self.shutdown && !self.unclean && !self.standby && !self.maintenance
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum RscKind {
    #[default]
    Primitive,
    Group,
    Clone,
}

/// A recurring monitor that is configured.
#[derive(Debug, Clone)]
pub(super) struct Monitor {
    pub(super) interval_ms: u64,
    pub(super) role: Option<SimRole>,
}

/// The meta attributes that are supported, with their defaults.
#[derive(Debug, Clone, Default)]
pub(super) struct Meta {
    pub(super) stickiness: i32,
    pub(super) threshold: i32,
    pub(super) priority: i32,
    pub(super) managed: bool,
    pub(super) maintenance: bool,
    pub(super) target_role: Option<SimRole>,
    pub(super) target_role_text: Option<String>,
    pub(super) promotable: bool,
    pub(super) clone_max: usize,
    pub(super) promoted_max: usize,
}

#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "what is true of a resource is independent of each other")]
pub(super) struct Rsc {
    /// The id, with the instance number for an instance of a clone.
    pub(super) id: String,
    /// The id as configured.
    pub(super) name: String,
    /// `ocf:heartbeat:IPaddr2`.
    pub(super) agent: String,
    /// The digest of its parameters.
    pub(super) digest: String,
    /// Whether it runs with other parameters, and so must restart.
    pub(super) is_outdated: bool,
    pub(super) kind: RscKind,
    pub(super) parent: Option<RscIx>,
    pub(super) children: Vec<RscIx>,
    pub(super) meta: Meta,
    pub(super) monitors: Vec<Monitor>,
    pub(super) managed: bool,
    pub(super) blocked: bool,
    pub(super) failed: bool,
    pub(super) priority: i32,
    pub(super) role: SimRole,
    pub(super) next: SimRole,
    pub(super) running: Vec<NodeIx>,
    /// The nodes with a probe or an operation of it.
    pub(super) known: BTreeSet<NodeIx>,
    pub(super) fail_counts: BTreeMap<NodeIx, i32>,
    /// Monitors in the history of each node.
    pub(super) recurring: BTreeSet<(NodeIx, u64)>,
    pub(super) scores: Vec<i32>,
    pub(super) counts: Vec<usize>,
    pub(super) assigned: Option<NodeIx>,
    /// The score of its node when it was placed.
    pub(super) assigned_score: i32,
    pub(super) is_assigned: bool,
    pub(super) is_assigning: bool,
    pub(super) merging: bool,
    pub(super) sort_index: i32,
    /// Whether a node has a history of it or its clone. Before, instances are shown with numbers.
    pub(super) has_history: bool,
    /// Whether a clone has a history for which no instance is left.
    pub(super) surplus: bool,
    /// Its colocations: this with others, others with this.
    pub(super) this_with: Vec<usize>,
    pub(super) with_this: Vec<usize>,
}

impl Rsc {
    pub(super) fn is_fence_device(&self) -> bool {
        self.agent.starts_with("stonith:")
    }
}

/// A location preference: scores for nodes, for one role only where it is given.
#[derive(Debug, Clone)]
pub(super) struct RscLocation {
    pub(super) rsc: RscIx,
    pub(super) role: Option<SimRole>,
    pub(super) scores: Vec<(NodeIx, i32)>,
}

#[derive(Debug, Clone)]
pub(super) struct RscColocation {
    pub(super) id: String,
    pub(super) rsc: RscIx,
    pub(super) with: RscIx,
    pub(super) with_role: Option<SimRole>,
    pub(super) score: i32,
}

#[derive(Debug, Clone)]
pub(super) struct RscOrder {
    pub(super) first: RscIx,
    pub(super) first_task: &'static str,
    pub(super) then: RscIx,
    pub(super) then_task: &'static str,
    pub(super) mandatory: bool,
    pub(super) symmetrical: bool,
}

/// The whole cluster at the start of a transition.
#[derive(Debug, Clone, Default)]
pub(super) struct WorkingSet {
    pub(super) options: PolicyOptions,
    /// By name, as Pacemaker sorts them.
    pub(super) nodes: Vec<PolicyNode>,
    pub(super) rscs: Vec<Rsc>,
    pub(super) tops: Vec<RscIx>,
    pub(super) locations: Vec<RscLocation>,
    pub(super) colocations: Vec<RscColocation>,
    pub(super) orders: Vec<RscOrder>,
}

impl WorkingSet {
    pub(super) fn node(&self, name: &str) -> Option<NodeIx> {
        self.nodes.iter().position(|node| node.name == name)
    }

    /// The top-level resource that this one belongs to.
    pub(super) fn top_of(&self, rsc: RscIx) -> RscIx {
        let mut at = rsc;
        while let Some(parent) = self.rscs[at].parent {
            at = parent;
        }
        at
    }

    /// The primitives at and below a resource, in order.
    pub(super) fn primitives(&self, rsc: RscIx) -> Vec<RscIx> {
        if self.rscs[rsc].kind == RscKind::Primitive {
            return vec![rsc];
        }
        self.rscs[rsc].children.iter().flat_map(|child| self.primitives(*child)).collect()
    }

    /// The clone that this is an instance of.
    pub(super) fn clone_of(&self, rsc: RscIx) -> Option<RscIx> {
        let top = self.top_of(rsc);
        (self.rscs[top].kind == RscKind::Clone && top != rsc).then_some(top)
    }

    pub(super) fn promotable(&self, rsc: RscIx) -> bool {
        self.rscs[rsc].kind == RscKind::Clone && self.rscs[rsc].meta.promotable
    }

    /// The resource with this id; in a clone, the first instance.
    pub(super) fn find(&self, id: &str) -> Option<RscIx> {
        self.rscs.iter().position(|rsc| rsc.id == id || rsc.name == id)
    }
}

/// Compares names as Pacemaker does: numbers within them by value, letters without case.
pub(super) fn compare_names(one: &str, two: &str) -> core::cmp::Ordering {
    let digits = |text: &[u8]| text.iter().take_while(|c| c.is_ascii_digit()).count();
    let number = |text: &[u8]| text.iter().fold(0_u128, |n, c| n.saturating_mul(10) + u128::from(c - b'0'));
    let (mut one, mut two) = (one.as_bytes(), two.as_bytes());
    while let (Some(first), Some(second)) = (one.first(), two.first()) {
        let (length, other) = (digits(one), digits(two));
        let order = if length > 0 && other > 0 {
            number(&one[..length]).cmp(&number(&two[..other]))
        } else {
            first.to_ascii_lowercase().cmp(&second.to_ascii_lowercase())
        };
        if order.is_ne() {
            return order;
        }
        let both = length > 0 && other > 0;
        one = &one[if both { length } else { 1 }..];
        two = &two[if both { other } else { 1 }..];
    }
    one.len().cmp(&two.len())
}
