//! The votes that remain when nodes are lost, counted as Corosync does.

use super::AnswerReason;
use crate::model::claim::Verdict;
use crate::model::{FixReader, NodeName, QuorumPolicy};
use crate::situation::Situation;
use crate::situation::operands::list;

/// The votes without some nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Votes {
    /// The remaining votes; `None`: unknown.
    pub(crate) left: Option<u32>,
    /// The votes needed for quorum; `None`: unknown.
    pub(crate) needed: Option<u32>,
    /// Whether the remaining nodes keep quorum; `None`: unknown.
    pub(crate) kept: Option<bool>,
    /// Why it is unknown, or what decides besides the count; empty: only the count.
    pub(crate) why: String,
    pub(crate) policy: QuorumPolicy,
    /// The fix, if all nodes vote, and one lacks the vote of the quorum device.
    qdevice_fix: Option<String>,
    /// The fix for too few nodes.
    nodes_fix: String,
    is_split: bool,
    /// Whether no node remains.
    is_deserted: bool,
}

impl Votes {
    fn unknown(why: impl Into<String>) -> Self {
        Self {
            left: None,
            needed: None,
            kept: None,
            why: why.into(),
            policy: QuorumPolicy::Stop,
            qdevice_fix: None,
            nodes_fix: String::new(),
            is_split: false,
            is_deserted: false,
        }
    }

    /// The votes of the shown partition without these nodes.
    pub(crate) fn without(situation: Situation<'_>, lost: &[NodeName]) -> Self {
        let policy = match situation.cluster.quorum_policy() {
            // Without a disk, SBD resets a node that has lost quorum, whatever the policy.
            QuorumPolicy::Ignore | QuorumPolicy::Freeze if situation.cluster.has_watchdog_fencing() => {
                QuorumPolicy::Stop
            }
            policy => policy,
        };
        let cluster = situation.cluster;
        let qdevice_fix = cluster.lacks_only_qdevice().then(|| cluster.qdevice_fix().render(FixReader::Shell));
        let nodes_fix = cluster.bring_online_first("more nodes").render(FixReader::Shell);
        Self { policy, qdevice_fix, nodes_fix, is_split: cluster.is_split(), ..Self::count(situation, lost) }
    }

    /// Whether the remaining nodes would certainly recover nothing.
    pub(crate) fn stops_recovery(&self) -> bool {
        self.kept == Some(false) && self.policy != QuorumPolicy::Ignore
    }

    /// Whether the remaining nodes would certainly end the services that they run.
    pub(in crate::forecast) fn stops_services(&self) -> bool {
        self.stops_recovery() && self.policy != QuorumPolicy::Freeze
    }

    fn count(situation: Situation<'_>, lost: &[NodeName]) -> Self {
        if situation.has_quorum() == Some(false) {
            return Self { kept: Some(false), ..Self::unknown("no quorum even now") };
        }
        if situation.cluster.is_recorded() {
            return Self::of_record(situation, lost);
        }
        let state = situation.cluster.state();
        let Some(quorum) = state.quorum.as_ref().filter(|_| !state.partitions.is_empty()) else {
            return Self::unknown("Corosync votes unknown");
        };
        let (Some(total), Some(needed)) = (quorum.total_votes, quorum.quorum) else {
            return Self::unknown("number of votes unknown");
        };
        let mut lost_votes = 0_u32;
        for node in lost {
            let id = state.node(node).and_then(|row| row.id);
            let voter = quorum.members.iter().find(|voter| voter.name == *node || Some(voter.id) == id);
            match voter.map(|voter| voter.votes) {
                Some(Some(own)) => lost_votes = lost_votes.saturating_add(own),
                Some(None) => return Self::unknown(format!("votes of {node} unknown")),
                // A node outside the membership has no vote to lose.
                None => {}
            }
        }
        let present = quorum.members.iter().filter(|voter| {
            let row = state.nodes.iter().find(|row| row.id == Some(voter.id));
            !lost.contains(&voter.name) && row.is_none_or(|row| !lost.contains(&row.name))
        });
        let left = situation.cluster.least_total(present.clone()).unwrap_or(total).saturating_sub(lost_votes);
        if present.count() == 0 {
            return Self {
                left: Some(left),
                needed: Some(needed),
                kept: Some(false),
                is_deserted: true,
                ..Self::unknown("no node left")
            };
        }
        let mut votes =
            Self { left: Some(left), needed: Some(needed), kept: Some(left >= needed), ..Self::unknown("") };
        if quorum.has_flag("2Node") {
            "1 of 2 nodes is enough (two_node)".clone_into(&mut votes.why);
        } else if left >= needed
            && quorum.members.iter().filter_map(|voter| voter.votes).fold(0, u32::saturating_add)
                < needed.saturating_add(lost_votes)
            && situation.cluster.has_qdevice()
        {
            "only if the quorum device gives its votes to the remaining nodes".clone_into(&mut votes.why);
        } else if left < needed && quorum.has_flag("AutoTieBreaker") && left.saturating_mul(2) >= total {
            votes.kept = None;
            "half of the votes left: auto_tie_breaker decides".clone_into(&mut votes.why);
        }
        votes
    }

    /// A CIB has no votes. A majority of the nodes counts as quorum; for fewer, the options of Corosync decide.
    fn of_record(situation: Situation<'_>, lost: &[NodeName]) -> Self {
        let all = situation.nodes().into_iter().filter(|node| situation.is_member(node)).count();
        let active = super::members(situation);
        let left = active.iter().filter(|node| !lost.contains(node)).count();
        if left == active.len() {
            Self { kept: situation.has_quorum(), ..Self::unknown("no vote is lost") }
        } else if left > all / 2 {
            Self {
                kept: Some(true),
                ..Self::unknown(format!("{left} of {all} nodes left, with one vote assumed for each"))
            }
        } else {
            Self::unknown(format!("{left} of {all} nodes left; two_node and the quorum device are not recorded"))
        }
    }

    /// Whether the loss of this node would certainly lose quorum.
    fn loses_quorum_without(situation: Situation<'_>, node: &NodeName) -> bool {
        Self::without(situation, core::slice::from_ref(node)).kept == Some(false)
    }

    /// Whether the loss of any single node would certainly lose quorum.
    pub(crate) fn any_node_is_critical(situation: Situation<'_>) -> bool {
        let quorum = situation.cluster.state().quorum.as_ref();
        quorum
            .is_some_and(|quorum| quorum.members.iter().any(|voter| Self::loses_quorum_without(situation, &voter.name)))
    }

    /// The votes as a reason.
    pub(crate) fn reason(&self) -> AnswerReason {
        let besides = if self.why.is_empty() { String::new() } else { format!("; {}", self.why) };
        let count = match (self.left, self.needed) {
            (Some(1), Some(needed)) => format!(" (1 vote left, {needed} needed)"),
            (Some(left), Some(needed)) => format!(" ({left} votes left, {needed} needed)"),
            _ => String::new(),
        };
        match self.kept {
            Some(false) if self.is_deserted && self.policy != QuorumPolicy::Ignore => {
                let cause = if self.is_split {
                    "no other node is on this side of the split"
                } else {
                    "no other node is online"
                };
                AnswerReason::new(Verdict::Critical, cause).help(&self.nodes_fix)
            }
            Some(true) => AnswerReason::new(Verdict::Healthy, format!("quorum kept{count}{besides}")),
            Some(false) if self.policy == QuorumPolicy::Ignore => {
                AnswerReason::new(Verdict::Healthy, format!("quorum lost{count}, but no-quorum-policy is ignore"))
            }
            Some(false) if self.qdevice_fix.is_some() && self.why.is_empty() => AnswerReason::new(
                Verdict::Critical,
                format!("quorum would be lost{count}, because the quorum device gives no vote"),
            )
            .help(self.qdevice_fix.clone().unwrap_or_default()),
            Some(false) => AnswerReason::new(Verdict::Critical, format!("quorum would be lost{count}{besides}"))
                .help(&self.nodes_fix),
            None if self.policy == QuorumPolicy::Ignore => {
                AnswerReason::new(Verdict::Healthy, "quorum not needed: no-quorum-policy is ignore")
            }
            None => {
                let reason = AnswerReason::new(Verdict::Unknown, format!("quorum unknown{count}{besides}"));
                if self.left.is_none() {
                    reason.help("count the votes with corosync-quorumtool: the services below assume quorum")
                } else {
                    reason
                }
            }
        }
    }
}

/// The partitions: the members of each, and whether it keeps quorum.
pub(super) fn sides(situation: Situation<'_>, sides: &[Vec<NodeName>]) -> Vec<(String, Votes)> {
    let all: Vec<&NodeName> = sides.iter().flatten().collect();
    let others = |side: &Vec<NodeName>| -> Vec<NodeName> {
        all.iter().filter(|node| !side.contains(node)).map(|node| (*node).clone()).collect()
    };
    sides.iter().map(|side| (list(side), Votes::without(situation, &others(side)))).collect()
}
