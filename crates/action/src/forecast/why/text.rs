//! Reasons as text.

use core::time::Duration;

use super::cause::{Cause, ChainLink, Reason};
use super::requirements::FATAL_CODE;
use crate::model::{Failure, LeftoverKind, NodeName, Role, Score, Text, exit_code_label};
use crate::situation::operands::list;

impl Reason {
    /// The reason as text: `web must run with db (Promoted), which is on ha-node-1`.
    pub fn description(&self) -> String {
        self.sentence(None)
    }

    /// The reason where no heading names its node: `web is banned on ha-node-2`.
    pub(crate) fn description_on(&self, node: &NodeName) -> String {
        let text = self.sentence(Some(node));
        if self.cause.is_local() && !self.cause.names_its_place() { format!("on {node}, {text}") } else { text }
    }

    fn sentence(&self, place: Option<&NodeName>) -> String {
        let id = &self.resource;
        self.cause.sentence(id.as_str(), &format!("{id} starts"), place)
    }

    /// The failed operation that its description names.
    pub fn failure(&self) -> Option<&Failure> {
        match &self.innermost().cause {
            Cause::HardFailure(failure) | Cause::Failed(failure) | Cause::OnFail { failure, .. } => Some(failure),
            _ => None,
        }
    }

    /// The kind of reason in JSON.
    pub fn kind(&self) -> &'static str {
        self.cause.kind()
    }

    /// The constraint that causes the reason.
    pub fn constraint(&self) -> Option<&Text> {
        self.cause.constraint()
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
}

impl ChainLink {
    /// The reason as text, with its node if it holds only there.
    pub fn description(&self) -> String {
        self.reason.description_on(&self.node)
    }
}

impl Cause {
    /// `id` names the resource with its role, and `starts` its start in that role.
    #[expect(clippy::too_many_lines, reason = "one arm for each cause")]
    fn sentence(&self, id: &str, starts: &str, place: Option<&NodeName>) -> String {
        let on_place = |otherwise: &str| place.map_or_else(|| otherwise.to_owned(), |node| format!("on {node}"));
        let (here, there) = (on_place("here"), on_place("there"));
        let subject = place.map_or("node", NodeName::as_str);
        match self {
            Self::StopAll => "stop-all-resources is set".to_owned(),
            Self::Stopped => format!("{id} is disabled: target-role is Stopped"),
            Self::Unmanaged => format!("{id} is unmanaged: the cluster neither starts nor stops it"),
            Self::Blocked => format!("{id} is blocked until a cleanup"),
            Self::With { with, role, on, .. } => {
                let role = role.as_ref().filter(|role| **role != Role::Started);
                let with = role.map_or_else(|| with.to_string(), |role| format!("{with} ({role})"));
                if on.is_empty() {
                    format!("{id} must run with {with}, which runs nowhere")
                } else {
                    format!("{id} must run with {with}, which is on {}", list(on))
                }
            }
            Self::Apart { with, .. } => format!("{id} is kept apart from {with}, which is {there}"),
            Self::Follower { because, .. } => {
                format!("{} must run with {id}, and {}", because.resource, because.description())
            }
            Self::After { first, promoted, .. } => {
                let state = if *promoted { "is not promoted" } else { "does not run" };
                format!("{starts} after {first}, which {state}")
            }
            Self::Ban { score, promoted, .. } => {
                let role = if *promoted { " (Promoted)" } else { "" };
                match score {
                    Score::MinusInfinity => format!("{id}{role} is banned {there}"),
                    score => format!("{id}{role} avoids the node: score {score}"),
                }
            }
            Self::Prefers { node, score, .. } => format!("{id} prefers {node}: score {score}"),
            Self::Sticks { node, stickiness } => {
                format!("{id} stays on {node}: resource-stickiness {stickiness}")
            }
            Self::Failures { count, threshold } => {
                let limit = threshold.map_or_else(String::new, |limit| format!(", migration-threshold {limit}"));
                format!("{id} failed {there} (fail count {count}{limit})")
            }
            Self::Node(state) if place.is_some() => format!("{subject} is {}", state.phrase()),
            Self::Node(state) => format!("node {}", state.word()),
            Self::ShuttingDown => format!("{subject} shutting down"),
            Self::NoQuorum => "no quorum".to_owned(),
            Self::Instances { limit } => format!("{id} has no more instances: clone-max {limit}"),
            Self::CannotChange { kind, reason } => {
                let why = reason.as_ref().map_or_else(String::new, |why| format!(": {why}"));
                format!("{} of {id} is blocked{why}", kind.word())
            }
            Self::NotToPromote => format!("{id}: target-role is Unpromoted"),
            Self::NoPromotionScore => {
                format!("{id} has no promotion score {here}, because its agent has set none")
            }
            Self::NotRunningYet => format!("{id} does not run {there} now, so it is not ready for a promotion"),
            Self::Veto { score, trouble } => {
                let trouble = trouble.as_ref().map_or_default(|text| format!(": {text}"));
                format!("the agent of {id} vetoes a promotion {here}, with the score {score}{trouble}")
            }
            Self::PromotedOn { node, score, here: own } => {
                let show = |score: Option<Score>| score.map_or_else(|| "none".to_owned(), |score| score.to_string());
                format!("{id} is promoted on {node}: promotion score {} there, {} {here}", show(*score), show(*own))
            }
            Self::Named { .. } => format!("a constraint with a resource set or ticket names {id}"),
            Self::Better { node, is_tie: true, .. } => {
                format!("{node} has the same score, and the scheduler chose it")
            }
            Self::Better { node, score, .. } => {
                let score = score.map_or_else(String::new, |score| format!(": score {score}"));
                format!("{node} is preferred{score}")
            }
            Self::NoFenceDevice => "no fence device: with fencing enabled, nothing starts".to_owned(),
            Self::HardFailure(failure) if failure.code == Some(FATAL_CODE) => {
                format!("{id} cannot run on any node: {}", failure.summary_with_reason())
            }
            Self::HardFailure(failure) => format!("{} of {id} {}", task(failure), result(failure)),
            Self::Failed(failure) => format!("{} of {id} on {} {}", task(failure), failure.node, result(failure)),
            Self::OnFail { failure, policy } => {
                format!("{id} failed, and on-fail is {policy}: {}", failure.summary_with_reason())
            }
            Self::ActiveTwice { nodes, .. } => {
                format!("{id} is active on {}, and multiple-active is block", list(nodes))
            }
            Self::Maintenance => format!("{id} is in maintenance: the cluster neither starts nor stops it"),
            Self::MaintenanceMode => "the cluster is in maintenance mode: it starts and stops nothing".to_owned(),
            Self::Default { name, value } => format!("{id} has {name} {value} from rsc_defaults"),
            Self::Override { name, value } | Self::Contested { name, value, .. } => {
                format!("{id} has {name} {value}")
            }
            Self::Rule { condition, .. } => format!("{id} is banned {there} by a rule: {condition}"),
            Self::Exclusive { .. } => format!("{id} runs only on other nodes: resource-discovery is exclusive"),
            Self::SameAttribute { with, name, .. } => {
                format!("{id} must run on a node with the same {name} as {with}")
            }
            Self::TooFewInstances { first, running, needed, .. } => {
                format!("{starts} after {first}, which runs on {running}: clone-min {needed}")
            }
            Self::ZeroLimit(name) => format!("{id} has {name} 0"),
            Self::Promotion(cause) => cause.sentence(&format!("{id} (Promoted)"), &format!("{id} is promoted"), place),
            Self::NodeHealthYellow => "node health yellow: only green nodes run resources".to_owned(),
            Self::NotOnRemote => format!("{id} cannot run on a Remote node"),
            Self::NoConnection(resource) => format!("{subject} OFFLINE, because its resource {resource} does not run"),
            Self::Attribute { name, value, .. } => {
                format!("{id} is banned {there} by a rule: {name} is {}", value.as_deref().unwrap_or("not set"))
            }
            Self::NodeHealth => "node health red".to_owned(),
            Self::NotEnabled => format!("no constraint allows {id} {there}: symmetric-cluster is false"),
            Self::Ticket { ticket, .. } => format!("{id} needs the ticket {ticket}: not granted"),
            Self::TicketInStandby { ticket, .. } => format!("{id} needs the ticket {ticket}: in standby"),
            Self::LosesConnection(resource) => format!("node leaves: its resource {resource} would stop"),
            Self::NotConnectedYet => format!("{subject} OFFLINE, not connected yet"),
            Self::ReconnectWait { failure, interval } => {
                format!("{id} failed, and waits for reconnect_interval={interval}: {}", failure.summary_with_reason())
            }
            Self::InnerFailures { inner, count } => {
                format!("{inner} failed {there}, which counts for {id} (fail count {count})")
            }
            Self::NotOnGuest => format!("{id} provides a guest node, and cannot run on one"),
            Self::BundleNode => "node of a bundle: runs only the service of that bundle".to_owned(),
            Self::InsideBundle(bundle) => format!("{id} runs only in the containers of {bundle}"),
            Self::Container { container, on: None } => {
                format!("{id} needs its container {container}, which runs nowhere")
            }
            Self::Container { container, on: Some(on) } => {
                format!("{id} follows its container {container}, which is on {on}")
            }
            Self::ReplicasPerHost(limit) => format!("{id} has another replica {there}: replicas-per-host {limit}"),
            Self::Interleaved { first, .. } => {
                format!("{starts} after {first} on the same node, which has no instance")
            }
            Self::HeldByMaintenance(node) => format!("{id} is active on {node}, which is in maintenance"),
            Self::BadCopy { name, disk, absent } => {
                format!("the copy of {name} {there} is {}, and has no resync without {}", disk.word(), list(absent))
            }
            Self::Orphaned => format!("{id} is no longer configured"),
            Self::Misconfigured { title, .. } => title.to_string(),
            Self::Circle => format!("{id} depends on itself: its constraints form a circle"),
            Self::Unrunnable { task, resource, node } => {
                let task = noun(task);
                format!("{id} waits for the {task} of {resource} on {node}, which cannot run")
            }
            Self::AwaitsFencing(node) => format!("waits for the fencing of {node}"),
            Self::AwaitsUnfencing(unfencing) => {
                let failure = unfencing.failure().map_or_else(String::new, |failure| format!(", which {failure}"));
                format!("waits for the {}{failure}", unfencing.subject())
            }
            Self::AwaitsResult { resource, role, node } => format!("waits for {resource}, which is {role} on {node}"),
            Self::AwaitsOperation { task, resource, node } => {
                format!("waits for the {} of {resource} on {node}", noun(task))
            }
            Self::Capacity { name, needed, free, .. } => format!("{id} needs {needed} of {name}, {free} left {there}"),
            Self::Locked(node) => format!("{id} waits for {node}, which was shut down: shutdown-lock"),
            Self::Unexplained(Some(score)) => format!("the scheduler gives no reason: score {score}"),
            Self::Unexplained(None) => "the scheduler gives no reason".to_owned(),
        }
    }

    /// Whether its sentence has a place for the node on which it holds.
    fn names_its_place(&self) -> bool {
        match self {
            Self::Promotion(cause) => cause.names_its_place(),
            Self::Apart { .. }
            | Self::Ban { score: Score::MinusInfinity, .. }
            | Self::Failures { .. }
            | Self::Node(_)
            | Self::ShuttingDown
            | Self::NoPromotionScore
            | Self::NotRunningYet
            | Self::Veto { .. }
            | Self::PromotedOn { .. }
            | Self::Rule { .. }
            | Self::NoConnection(_)
            | Self::Attribute { .. }
            | Self::NotEnabled
            | Self::NotConnectedYet
            | Self::InnerFailures { .. }
            | Self::ReplicasPerHost(_)
            | Self::BadCopy { .. }
            | Self::Capacity { .. } => true,
            _ => false,
        }
    }

    fn is_local(&self) -> bool {
        let kinds =
            ["ban", "location", "node", "node-health", "opt-in", "utilization", "promotion-score", "unexplained"];
        kinds.contains(&self.kind())
            || matches!(
                self,
                Self::Apart { .. }
                    | Self::Follower { .. }
                    | Self::Failures { .. }
                    | Self::InnerFailures { .. }
                    | Self::ReplicasPerHost(_)
            )
            || matches!(self, Self::HardFailure(failure) if failure.code != Some(FATAL_CODE))
    }

    fn kind(&self) -> &'static str {
        match self {
            Self::Promotion(cause) => cause.kind(),
            Self::StopAll => "stop-all-resources",
            Self::Stopped | Self::Orphaned => "disabled",
            Self::Unmanaged | Self::Maintenance | Self::MaintenanceMode | Self::HeldByMaintenance(_) => "unmanaged",
            Self::Default { name, value } | Self::Override { name, value } | Self::Contested { name, value, .. } => {
                match name.as_str() {
                    "target-role" if value.eq_ignore_ascii_case("Stopped") => "disabled",
                    "target-role" => "target-role",
                    _ => "unmanaged",
                }
            }
            Self::Blocked | Self::ActiveTwice { .. } => "blocked",
            Self::With { .. }
            | Self::Apart { .. }
            | Self::Follower { .. }
            | Self::SameAttribute { .. }
            | Self::Container { .. } => "colocation",
            Self::After { .. } | Self::TooFewInstances { .. } | Self::Interleaved { .. } => "order",
            Self::Ban { score: Score::MinusInfinity, .. } | Self::Attribute { .. } | Self::Rule { .. } => "ban",
            Self::Ban { .. } | Self::Prefers { .. } | Self::Exclusive { .. } => "location",
            Self::Sticks { .. } => "stickiness",
            Self::Failures { .. }
            | Self::HardFailure(_)
            | Self::Failed(_)
            | Self::OnFail { .. }
            | Self::ReconnectWait { .. }
            | Self::Misconfigured { .. }
            | Self::InnerFailures { .. } => "failures",
            Self::Node(_)
            | Self::ShuttingDown
            | Self::NotOnRemote
            | Self::NoConnection(_)
            | Self::LosesConnection(_)
            | Self::NotConnectedYet
            | Self::NotOnGuest
            | Self::BundleNode => "node",
            Self::InsideBundle(_) | Self::ReplicasPerHost(_) => "bundle",
            Self::AwaitsResult { .. } | Self::AwaitsOperation { .. } => "operation",
            Self::NoQuorum => "quorum",
            Self::Instances { .. } | Self::ZeroLimit(_) => "clone-max",
            Self::CannotChange { .. } | Self::Unrunnable { .. } => "blocked-action",
            Self::NotToPromote => "target-role",
            Self::NoPromotionScore
            | Self::NotRunningYet
            | Self::Veto { .. }
            | Self::PromotedOn { .. }
            | Self::BadCopy { .. } => "promotion-score",
            Self::Named { .. } | Self::Circle => "constraint",
            Self::Better { .. } => "score",
            Self::NoFenceDevice | Self::AwaitsFencing(_) | Self::AwaitsUnfencing(_) => "fencing",
            Self::NodeHealth | Self::NodeHealthYellow => "node-health",
            Self::NotEnabled => "opt-in",
            Self::Ticket { .. } | Self::TicketInStandby { .. } => "ticket",
            Self::Capacity { .. } => "utilization",
            Self::Locked(_) => "shutdown-lock",
            Self::Unexplained(_) => "unexplained",
        }
    }

    fn constraint(&self) -> Option<&Text> {
        match self {
            Self::Promotion(cause) => cause.constraint(),
            Self::With { constraint, .. }
            | Self::Apart { constraint, .. }
            | Self::Follower { constraint, .. }
            | Self::SameAttribute { constraint, .. }
            | Self::After { constraint, .. }
            | Self::TooFewInstances { constraint, .. }
            | Self::Ban { constraint, .. }
            | Self::Rule { constraint, .. }
            | Self::Prefers { constraint, .. }
            | Self::Attribute { constraint, .. }
            | Self::Ticket { constraint, .. }
            | Self::TicketInStandby { constraint, .. }
            | Self::Interleaved { constraint, .. }
            | Self::Exclusive { constraint }
            | Self::Named { constraint } => Some(constraint),
            _ => None,
        }
    }
}

/// The only monitor that a start waits for is a probe.
fn noun(task: &str) -> &str {
    match task {
        "monitor" => "probe",
        "promote" => "promotion",
        "demote" => "demotion",
        other => other,
    }
}

fn task(failure: &Failure) -> &str {
    failure.task.as_deref().unwrap_or("an operation")
}

/// How an operation ended, with the agent's own words: `returned rc 5 (not installed): no psql`.
fn result(failure: &Failure) -> String {
    let is_timeout = failure.status.as_ref().is_some_and(|status| status.eq_ignore_ascii_case("timed out"));
    let code = failure.code.map_or_else(|| "failed".to_owned(), |code| format!("returned {}", exit_code_label(code)));
    let end = if is_timeout { "timed out" } else { &code };
    let words = failure.reason.as_ref().filter(|words| !words.is_empty());
    words.map_or_else(|| end.to_owned(), |words| format!("{end}: {words}"))
}
