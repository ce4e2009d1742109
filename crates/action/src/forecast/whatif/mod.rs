//! What-if questions. The cluster's own scheduler answers them on a copy of the CIB. It does not consider votes, links and DRBD
//! copies: hatui counts those itself.
//!
//! A failure without a reaction of the scheduler is unknown, not fine.

mod answer;
mod assessment;
mod claims;
pub(crate) mod data;
mod departure;
mod guests;
mod handlers;
mod links;
mod matrix;
mod outcome;
mod reasons;
mod reboot;
mod takeover;
pub mod timing;
mod votes;

use std::collections::BTreeSet;

pub use answer::{Answer, AnswerReason, ResourceOutcome, ServiceOutcome};
use assessment::Assessment;
pub use claims::AnswerClaims;
pub(crate) use departure::{loss_steps, shutdown_steps};
pub use matrix::{Matrix, MatrixRow};
pub use reboot::interrupted;
pub(crate) use votes::Votes;

use super::preview::PreviewStep;
use crate::model::claim::Verdict;
use crate::model::tools::drbd::openers::Openers;
use crate::model::{
    Item as Resource, NodeKind, NodeName, PreviewOutput, Primitive, ResourceId, Role, Skeleton, Takeovers,
};
use crate::situation::Situation;
use crate::situation::drbd_quorum::Departure;
use crate::situation::operands::list;
use crate::wire::NodeKey;

/// A what-if question.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Question {
    /// These nodes fail at the same time.
    NodesDown(Vec<NodeName>),
    /// A Corosync link is down between all nodes.
    LinkDown(u32),
    /// A monitor finds a primitive stopped on a node.
    ResourceFails(ResourceId, NodeName),
    /// A node is put in standby and rebooted.
    Reboot(NodeName),
}

/// The way to answer a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum AnswerMethod {
    /// By the preview program, with this input.
    Simulated(Vec<PreviewStep>),
    /// Without a simulation.
    Known(Box<Assessment>),
}

impl Question {
    /// The question as a clause: `ha-node-1 is lost`.
    pub fn title(&self) -> String {
        match self {
            Self::NodesDown(nodes) if nodes.len() > 1 => format!("{} are lost", list(nodes)),
            Self::NodesDown(nodes) => format!("{} is lost", list(nodes)),
            Self::LinkDown(number) => format!("link {number} is down"),
            Self::ResourceFails(resource, node) => format!("{resource} fails on {node}"),
            Self::Reboot(node) => format!("{node} is rebooted"),
        }
    }

    /// The nodes that would be lost.
    pub fn lost(&self) -> &[NodeName] {
        match self {
            Self::NodesDown(nodes) => nodes,
            Self::Reboot(node) => core::slice::from_ref(node),
            Self::LinkDown(_) | Self::ResourceFails(..) => &[],
        }
    }

    /// How the DRBD copies of the lost nodes go away.
    fn departure(&self) -> Departure {
        if matches!(self, Self::Reboot(_)) { Departure::Stop } else { Departure::Loss }
    }

    /// The way to answer the question; `skeleton` is the configuration of the resources.
    pub(super) fn method(&self, situation: Situation<'_>, skeleton: &Skeleton) -> AnswerMethod {
        match self {
            Self::NodesDown(nodes) => AnswerMethod::Simulated(with_scores(loss_steps(situation, nodes))),
            Self::LinkDown(number) => AnswerMethod::Known(Box::new(links::answer(*number, situation))),
            Self::ResourceFails(resource, node) => match monitor_interval(situation, skeleton, resource, node) {
                Ok(ms) => {
                    let spec = format!("{resource}_monitor_{ms}@{node}=7");
                    AnswerMethod::Simulated(vec![PreviewStep::Plan(vec!["--op-inject".to_owned(), spec])])
                }
                Err(reason) => {
                    AnswerMethod::Known(Box::new(Assessment::unnoticed(self.clone(), resource, reason, situation)))
                }
            },
            Self::Reboot(node) => AnswerMethod::Simulated(with_scores(shutdown_steps(situation, node))),
        }
    }
}

/// Asks `crm_simulate` for the scores too. They show why a service has no node.
fn with_scores(mut steps: Vec<PreviewStep>) -> Vec<PreviewStep> {
    if let Some(PreviewStep::Plan(arguments)) = steps.last_mut() {
        arguments.push("--show-scores".to_owned());
    }
    steps
}

/// The input of the preview program for the loss of a node.
pub fn loss_arguments(situation: Situation<'_>, node: &NodeName) -> Vec<String> {
    with_scores(loss_steps(situation, core::slice::from_ref(node))).iter().flat_map(PreviewStep::args).collect()
}

/// What becomes of each service if a node is lost, from the output for [`loss_arguments`].
pub fn takeovers(situation: Situation<'_>, node: &NodeName, previewed: &PreviewOutput) -> Takeovers {
    Assessment::of(Question::NodesDown(vec![node.clone()]), previewed, &previewed.skeleton, &Openers::new(), situation)
        .claims
        .takeovers
}

/// What [`takeovers`] depends on and the CIB does not contain. While it stays the same, so do they.
pub fn live_reasons(situation: Situation<'_>, node: &NodeName) -> Vec<AnswerReason> {
    let question = Question::NodesDown(vec![node.clone()]);
    let mut reasons =
        reasons::without_scheduler(&question, &Votes::without(situation, question.lost()), situation).reasons;
    reasons.extend(situation.scheduler_doubt(question.lost()).map(|doubt| AnswerReason::new(Verdict::Healthy, doubt)));
    let copies = situation.cluster.databases().sets.iter().flat_map(|set| &set.copies);
    reasons.extend(copies.map(|copy| AnswerReason::new(Verdict::Healthy, copy.state.word())));
    let of_drbd = situation.cluster.findings().iter().filter(|problem| problem.subject.drbd().is_some());
    reasons.extend(
        of_drbd.map(|problem| AnswerReason::new(Verdict::Degraded, format!("{} {}", problem.rule, problem.subject))),
    );
    reasons
}

/// The interval, in milliseconds, of the monitor that would detect the failure of a primitive on a node.
fn monitor_interval(
    situation: Situation<'_>,
    skeleton: &Skeleton,
    resource: &ResourceId,
    node: &NodeName,
) -> Result<u128, AnswerReason> {
    let here = situation.primitives().find(|primitive| primitive.id == *resource && primitive.on.contains(node));
    let Some(here) = here else {
        return Err(AnswerReason::new(Verdict::Unknown, format!("{resource} does not run on {node}")));
    };
    let Some(configured) = skeleton.resources.get(&ResourceId::new(resource.without_instance())) else {
        // Pacemaker makes the address, the container and the connection of a replica itself, with these monitors.
        if situation.find(resource).is_some_and(|found| matches!(found.root, Resource::Bundle(_))) {
            return Ok(if here.is_remote_connection() { guests::CONNECTION_MONITOR_MS } else { 60_000 });
        }
        let message = format!("monitor of {resource} unknown");
        return Err(AnswerReason::new(Verdict::Unknown, message));
    };
    // A monitor without a role applies to all roles that have no monitor of their own.
    let exact = |role: &Option<Role>| role.as_ref().is_some_and(|role| same_role(role, &here.role));
    let of_role = configured.monitors.iter().find(|monitor| exact(&monitor.role));
    let any = || configured.monitors.iter().find(|monitor| monitor.role.is_none());
    if let Some(monitor) = of_role.or_else(any) {
        return Ok(monitor.interval.as_millis());
    }
    if guests::runs_guest(situation, resource) {
        return Ok(guests::CONNECTION_MONITOR_MS);
    }
    let outlook = if here.is_fence_device() { Verdict::Degraded } else { Verdict::Critical };
    let message = format!("failure not detected: no monitor for {resource} in role {}", here.role);
    Err(AnswerReason::new(outlook, message).help("configure a recurring monitor for this role"))
}

/// Whether a configured role matches the one in the status. Some versions show an unpromoted instance as `Started`.
fn same_role(configured: &Role, reported: &Role) -> bool {
    let plain = |role: &Role| matches!(role, Role::Started | Role::Unpromoted);
    configured == reported || (plain(configured) && plain(reported))
}

/// The node to ask: its key and its name; `None`: no connected node has a current Pacemaker status.
pub fn command_node(situation: Situation<'_>) -> Option<(NodeKey, NodeName)> {
    situation.command_node(&[])
}

/// The active full members.
pub fn members(situation: Situation<'_>) -> Vec<NodeName> {
    let members = situation.status().into_iter().flat_map(|status| &status.members);
    let full = members.filter(|member| member.is_cluster_node());
    full.filter(|member| member.state().is_up()).map(|member| member.name.clone()).collect()
}

/// The nodes that can be lost: the active full members, then the active Remote nodes.
pub fn machines(situation: Situation<'_>) -> Vec<NodeName> {
    let all = situation.status().into_iter().flat_map(|status| &status.members);
    let remotes = all.filter(|member| member.kind == NodeKind::Remote && member.state().is_up());
    members(situation).into_iter().chain(remotes.map(|member| member.name.clone())).collect()
}

/// The loss of each node and, with three or more nodes, of each pair; and the failure of each resource.
pub fn everything(situation: Situation<'_>) -> Vec<Question> {
    let nodes = members(situation);
    let mut questions: Vec<Question> =
        machines(situation).into_iter().map(|node| Question::NodesDown(vec![node])).collect();
    if nodes.len() >= 3 {
        for (at, one) in nodes.iter().enumerate() {
            let others = nodes.iter().skip(at + 1);
            questions.extend(others.map(|other| Question::NodesDown(vec![one.clone(), other.clone()])));
        }
    }
    let roots = situation.status().into_iter().flat_map(|status| &status.resources);
    for root in roots {
        questions.extend(failures_of(root, &|primitive| is_payload(root, primitive), None));
    }
    questions
}

/// The other parts of a bundle are asked about only by their own ids.
fn is_payload(root: &Resource, primitive: &Primitive) -> bool {
    let Resource::Bundle(bundle) = root else { return true };
    bundle.payloads().any(|payload| payload.id == primitive.id)
}

/// The failure of each wanted primitive of a top-level resource, on each of its nodes or on one.
fn failures_of(root: &Resource, wanted: &dyn Fn(&Primitive) -> bool, on: Option<&NodeName>) -> Vec<Question> {
    let mut found = BTreeSet::new();
    let mut questions = Vec::new();
    root.each_primitive(&mut |primitive| {
        let watched = primitive.orphaned != Some(true) && wanted(primitive);
        for node in primitive.on.iter().filter(|node| watched && on.is_none_or(|on| on == *node)) {
            if found.insert((primitive.id.clone(), node.clone())) {
                questions.push(Question::ResourceFails(primitive.id.clone(), node.clone()));
            }
        }
    });
    questions
}

/// The questions for the failure of a resource: of a group or clone, one for each part.
///
/// # Errors
///
/// The resource does not exist, or does not run (on that node).
pub fn failures(situation: Situation<'_>, id: &ResourceId, on: Option<&NodeName>) -> Result<Vec<Question>, String> {
    let found = situation.find(id).ok_or_else(|| situation.no_such_resource(id))?;
    if let Some(node) = on.filter(|node| situation.state(node).is_none()) {
        return Err(situation.no_such_node(node));
    }
    let is_part = found.member.is_some() && found.root.id() != id;
    let questions = failures_of(
        found.root,
        &|primitive| if is_part { primitive.id == *id } else { is_payload(found.root, primitive) },
        on,
    );
    if questions.is_empty() {
        let place = on.map_or_else(|| "anywhere".to_owned(), |node| format!("on {node}"));
        return Err(format!("{id} does not run {place}"));
    }
    Ok(questions)
}

/// The question for the loss of nodes. For the cluster, the loss of a guest node is a failure of its resource.
///
/// # Errors
///
/// One of them is not active, or is a guest node beside other nodes.
pub fn nodes_down(situation: Situation<'_>, nodes: &[NodeName]) -> Result<Question, String> {
    if let ([guest], Some(status)) = (nodes, situation.status())
        && let Some((resource, host)) = status.resource_of_guest(guest).zip(status.host_of(guest))
    {
        return Ok(Question::ResourceFails(resource.clone(), host.clone()));
    }
    let known = machines(situation);
    let mut lost: Vec<NodeName> = Vec::new();
    for node in nodes {
        if !known.contains(node) {
            return Err(match situation.state(node) {
                None => situation.no_such_node(node),
                Some(state) if state.is_up() => {
                    format!("{node} is a guest node: ask about it alone, or about its host")
                }
                Some(state) => format!("{node} is not an active cluster member: {}", state.word()),
            });
        }
        if !lost.contains(node) {
            lost.push(node.clone());
        }
    }
    Ok(Question::NodesDown(lost))
}

/// The questions for the reboot of one node, or of each.
///
/// # Errors
///
/// The node does not exist, or is a remote node.
pub fn reboots(situation: Situation<'_>, node: Option<&NodeName>) -> Result<Vec<Question>, String> {
    let members = situation.status().into_iter().flat_map(|status| &status.members);
    let full = members.filter(|member| situation.is_member(&member.name));
    let wanted = full.filter(|member| node.is_none_or(|node| member.name == *node));
    let questions: Vec<Question> = wanted.map(|member| Question::Reboot(member.name.clone())).collect();
    match node {
        Some(node) if questions.is_empty() => {
            Err(crate::spelling::no_such("cluster member", node, situation.node_names()))
        }
        _ => Ok(questions),
    }
}

/// The question for the loss of a link.
///
/// # Errors
///
/// The link does not exist.
pub fn link_down(situation: Situation<'_>, number: u32) -> Result<Question, String> {
    let links = &situation.cluster.state().links;
    if !links.is_empty() && links.iter().all(|row| row.number != number) {
        return Err(format!("no such link: {number}"));
    }
    Ok(Question::LinkDown(number))
}

/// The answer from the output of the preview program, with additional checks for a reboot.
fn build_answer(
    question: &Question,
    previewed: &PreviewOutput,
    skeleton: &Skeleton,
    openers: &Openers,
    situation: Situation<'_>,
) -> Assessment {
    let answer = Assessment::of(question.clone(), previewed, skeleton, openers, situation);
    match question {
        Question::Reboot(node) => reboot::add_reasons(answer, node, situation),
        _ => answer,
    }
}
