//! Reasons as text, and the commands that remove them.

use core::time::Duration;

use super::requirements::FATAL_CODE;
use super::{Cause, Reason};
use crate::action::intent::list;
use crate::model::findings::ADD_FENCE_DEVICE;
use crate::model::{LeftoverKind, NodeName, NodeState, Role, Score, Text, exit_code_label};

impl Reason {
    /// The reason as text: `web must run with db (Promoted), which is on ha-node-1`.
    pub fn description(&self) -> String {
        let id = &self.resource;
        match &self.cause {
            Cause::StopAll => "stop-all-resources is set".to_owned(),
            Cause::Stopped => format!("{id} is disabled: target-role is Stopped"),
            Cause::Unmanaged => format!("{id} is unmanaged: the cluster neither starts nor stops it"),
            Cause::Blocked => format!("{id} is blocked: a stop failed"),
            Cause::With { with, role, on, .. } => {
                let role = role.as_ref().filter(|role| **role != Role::Started);
                let with = role.map_or_else(|| with.to_string(), |role| format!("{with} ({role})"));
                if on.is_empty() {
                    format!("{id} must run with {with}, which runs nowhere")
                } else {
                    format!("{id} must run with {with}, which is on {}", list(on))
                }
            }
            Cause::Apart { with, .. } => format!("{id} must not run with {with}, which is there"),
            Cause::Follower { because, .. } => {
                format!("{} must run with {id}, and {}", because.resource, because.description())
            }
            Cause::After { first, promoted, .. } => {
                let state = if *promoted { "is not promoted" } else { "does not run" };
                format!("{id} starts after {first}, which {state}")
            }
            Cause::Ban { score, promoted, .. } => {
                let role = if *promoted { " (Promoted)" } else { "" };
                match score {
                    Score::MinusInfinity => format!("{id}{role} is banned there"),
                    score => format!("{id}{role} avoids the node: score {score}"),
                }
            }
            Cause::Prefers { node, score, .. } => format!("{id} prefers {node}: score {score}"),
            Cause::Sticks { node, stickiness } => {
                format!("{id} stays on {node}: resource-stickiness {stickiness}")
            }
            Cause::Failures { count, threshold } => {
                let limit = threshold.map_or_else(String::new, |limit| format!(", migration-threshold {limit}"));
                format!("{id} failed there: fail count {count}{limit}")
            }
            Cause::Node(state) => format!("node {}", state.word()),
            Cause::ShuttingDown => "node shutting down".to_owned(),
            Cause::NoQuorum => "no quorum".to_owned(),
            Cause::Instances { limit } => format!("{id} has no more instances: clone-max {limit}"),
            Cause::CannotChange { kind, reason } => {
                let why = reason.as_ref().map_or_else(String::new, |why| format!(": {why}"));
                format!("{} of {id} is blocked{why}", kind.word())
            }
            Cause::NotToPromote => format!("{id}: target-role is Unpromoted"),
            Cause::NoPromotionScore => format!("no promotion score: the agent of {id} does not offer this instance"),
            Cause::PromotedOn { node, score, here } => {
                let show = |score: Option<Score>| score.map_or_else(|| "none".to_owned(), |score| score.to_string());
                format!("{id} is promoted on {node}: promotion score {} there, {} here", show(*score), show(*here))
            }
            Cause::Named { .. } => format!("a constraint with a resource set or ticket names {id}"),
            Cause::Better { node, score } => {
                let score = score.map_or_else(String::new, |score| format!(": score {score}"));
                format!("{node} is preferred{score}")
            }
            Cause::NoFenceDevice => "no fence device: with fencing enabled, nothing starts".to_owned(),
            Cause::HardFailure(failure) if failure.code == Some(FATAL_CODE) => {
                format!("{id} cannot run on any node: {}", failure.summary())
            }
            Cause::HardFailure(failure) => {
                let code = failure.code.map(exit_code_label).unwrap_or_default();
                format!("{} of {id} returned {code}", failure.task.as_deref().unwrap_or("an operation"))
            }
            Cause::Attribute { name, value, .. } => {
                format!("{id} is banned there by a rule: {name} is {}", value.as_deref().unwrap_or("not set"))
            }
            Cause::NodeHealth => "node health red".to_owned(),
            Cause::NotEnabled => format!("no constraint allows {id} there: symmetric-cluster is false"),
            Cause::Ticket { ticket, .. } => format!("{id} needs the ticket {ticket}: not granted, or in standby"),
            Cause::Capacity { name, needed, free } => format!("{id} needs {needed} of {name}, {free} left there"),
            Cause::Locked(node) => format!("{id} waits for {node}, which was shut down: shutdown-lock"),
            Cause::Unexplained(Some(score)) => format!("the scheduler gives no reason: score {score}"),
            Cause::Unexplained(None) => "the scheduler gives no reason".to_owned(),
        }
    }

    /// The kind of reason in JSON.
    pub fn kind(&self) -> &'static str {
        match &self.cause {
            Cause::StopAll => "stop-all-resources",
            Cause::Stopped => "disabled",
            Cause::Unmanaged => "unmanaged",
            Cause::Blocked => "blocked",
            Cause::With { .. } | Cause::Apart { .. } | Cause::Follower { .. } => "colocation",
            Cause::After { .. } => "order",
            Cause::Ban { score: Score::MinusInfinity, .. } | Cause::Attribute { .. } => "ban",
            Cause::Ban { .. } | Cause::Prefers { .. } => "location",
            Cause::Sticks { .. } => "stickiness",
            Cause::Failures { .. } | Cause::HardFailure(_) => "failures",
            Cause::Node(_) | Cause::ShuttingDown => "node",
            Cause::NoQuorum => "quorum",
            Cause::Instances { .. } => "clone-max",
            Cause::CannotChange { .. } => "blocked-action",
            Cause::NotToPromote => "target-role",
            Cause::NoPromotionScore | Cause::PromotedOn { .. } => "promotion-score",
            Cause::Named { .. } => "constraint",
            Cause::Better { .. } => "score",
            Cause::NoFenceDevice => "fencing",
            Cause::NodeHealth => "node-health",
            Cause::NotEnabled => "opt-in",
            Cause::Ticket { .. } => "ticket",
            Cause::Capacity { .. } => "utilization",
            Cause::Locked(_) => "shutdown-lock",
            Cause::Unexplained(_) => "unexplained",
        }
    }

    /// The constraint that causes the reason.
    pub fn constraint(&self) -> Option<&Text> {
        match &self.cause {
            Cause::With { constraint, .. }
            | Cause::Apart { constraint, .. }
            | Cause::Follower { constraint, .. }
            | Cause::After { constraint, .. }
            | Cause::Ban { constraint, .. }
            | Cause::Prefers { constraint, .. }
            | Cause::Attribute { constraint, .. }
            | Cause::Ticket { constraint, .. }
            | Cause::Named { constraint } => Some(constraint),
            _ => None,
        }
    }

    /// The origin of a left-over constraint; `None`: set by an administrator, or there is none.
    pub fn origin(&self) -> Option<LeftoverKind> {
        match &self.cause {
            Cause::Ban { origin, .. } | Cause::Prefers { origin, .. } => *origin,
            _ => None,
        }
    }

    /// The minimum age of its constraint; `None`: unknown.
    pub fn age(&self) -> Option<Duration> {
        if let Cause::Ban { age, .. } = &self.cause { *age } else { None }
    }

    /// The command or the steps that remove the reason on a node; `None`: none is safe without more knowledge.
    pub fn fix(&self, node: &NodeName) -> Option<String> {
        let id = &self.resource;
        Some(match &self.cause {
            Cause::StopAll => "crm_attribute -n stop-all-resources -D".to_owned(),
            Cause::Stopped | Cause::NotToPromote => format!("crm_resource -r {id} --meta -d target-role"),
            // The failed stop can be on another node.
            Cause::Blocked => format!("crm_resource --cleanup -r {id}"),
            Cause::Failures { .. } => format!("crm_resource --cleanup -r {id} -N {node}"),
            // Only a refresh repeats a probe.
            Cause::HardFailure(failure) => {
                format!("repair the cause, then: crm_resource --refresh -r {id} -N {}", failure.node)
            }
            Cause::NoFenceDevice => ADD_FENCE_DEVICE.to_owned(),
            Cause::Locked(node) => format!("crm_resource --refresh -r {id} -N {node}"),
            Cause::Follower { because, .. } => return because.fix(node),
            Cause::Ban { constraint, origin: Some(LeftoverKind::Ban | LeftoverKind::Lease), .. }
            | Cause::Prefers { constraint, origin: Some(LeftoverKind::Prefer | LeftoverKind::Lease), .. } => {
                format!("cibadmin --delete --xpath \"//rsc_location[@id='{constraint}']\"")
            }
            Cause::Node(NodeState::Standby) => format!("crm_standby -N {node} -D"),
            Cause::Node(NodeState::Maintenance) => format!("crm_attribute -N {node} -n maintenance -D"),
            _ => return None,
        })
    }
}
