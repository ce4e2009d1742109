//! The sentence of each occurrence, and of a cause.

use super::occurrence::{
    AgentCall, CallResult, CallTask, LoggedAction, NodeNews, Occurrence, OccurrenceKind, PlannedVerb, SchedulingNews,
    is_daemon,
};
use super::story::{FirstCause, Sentence};
use crate::model::units::list;
use crate::model::{NodeName, Text};

impl Occurrence {
    pub(super) fn sentence(&self) -> Sentence {
        let reporter = &self.source.node;
        self.saying(match &self.what {
            OccurrenceKind::Operation(call) if self.is_implied && !call.is_failure() => {
                format!("{}, at the latest", call_text(call))
            }
            OccurrenceKind::Operation(call) => call_text(call),
            OccurrenceKind::Node(node, news) => node_text(node, news, reporter),
            OccurrenceKind::Drbd(record) => record.text(reporter),
            OccurrenceKind::Scheduling(SchedulingNews::Planned(action)) => plan_text(action),
            OccurrenceKind::Scheduling(SchedulingNews::ThresholdReached { resource, node }) => {
                format!("{resource} reached its migration-threshold on {node}")
            }
            OccurrenceKind::Scheduling(_) => format!("the scheduler ran on {reporter}"),
            OccurrenceKind::TokenLost(_) => format!("Corosync on {reporter} noticed that a node does not answer"),
            OccurrenceKind::Changed(change) => change.text.to_string(),
        })
    }

    pub(super) fn saying(&self, text: String) -> Sentence {
        Sentence { at: self.at, text: Text::from(text), source: self.source.clone() }
    }
}

impl FirstCause {
    pub fn text(&self) -> String {
        let text = self.recorded_text();
        match self.run.as_ref().map(|run| (run.name(), &run.deviation)) {
            None => text,
            Some((run, None)) => format!("{run}: {text}"),
            Some((run, Some(deviation))) => format!("{text}; unplanned in a {run}: {deviation}"),
        }
    }

    fn recorded_text(&self) -> String {
        let clauses = &self.clauses;
        let mut text = match clauses.asked_to_stop.len() {
            0 => self.statement.to_string(),
            1..=3 => stop_text(&list(&clauses.asked_to_stop)),
            count => stop_text(&format!("{count} nodes")),
        };
        text.extend(clauses.is_in_maintenance.then_some(", in maintenance mode"));
        text.extend(
            clauses.ran_because.iter().map(|(task, change)| format!("; the {} ran because {change}", task.word())),
        );
        let fenced = clauses.fenced_for_stop.iter();
        text.extend(fenced.map(|(node, resource)| format!("; {node} was fenced, because {resource} failed to stop")));
        for (node, reason) in &clauses.unfenced {
            let reason = reason.as_ref().map_or_default(|reason| format!(": {reason}"));
            text.extend(["; the fencing of ", node.as_str(), " failed", &reason]);
        }
        let restarts = clauses.restarted_with.iter();
        text.extend(
            restarts.map(|(clone, first)| format!("; {clone} restarted with {first}, as without interleave=true")),
        );
        text.extend(clauses.has_lost_quorum.then_some("; the cluster lost quorum"));
        text.extend((clauses.repeats > 0).then(|| format!("; {} times", clauses.repeats + 1)));
        if clauses.ran_twice.is_empty() {
            return text;
        }
        format!("{text}; {} ran on several nodes at once", list(&Vec::from_iter(&clauses.ran_twice)))
    }
}

fn stop_text(nodes: &str) -> String {
    format!("Pacemaker on {nodes} was asked to stop")
}

fn call_text(AgentCall { resource, node, task, result }: &AgentCall) -> String {
    let name = if *task == CallTask::Migrate { "live migration" } else { task.word() };
    let failure = format!("the {name} of {resource} failed on {node}");
    let verb = match (task, result) {
        (CallTask::Probe, CallResult::NotRunning) => "was found stopped",
        (_, CallResult::NotRunning) => return format!("{failure}: not running"),
        (_, CallResult::TimedOut) => return format!("{failure}: timed out"),
        (_, CallResult::Failed(why)) => return format!("{failure}: {why}"),
        (CallTask::Probe | CallTask::Monitor, _) => "was found running",
        (CallTask::Migrate, _) => "arrived by live migration",
        (CallTask::Demote, _) => "was demoted",
        (CallTask::Stop, _) => "stopped",
        (CallTask::Start, _) => "started",
        (CallTask::Promote, _) => "was promoted",
    };
    format!("{resource} {verb} on {node}")
}

/// For an operation of the connection to a Remote or guest node.
pub(super) fn connection_text(call: &AgentCall) -> String {
    let resource = Text::from(format!("the connection to {}", call.resource));
    if call.task == CallTask::Migrate && !call.is_failure() {
        return format!("{resource} moved to {}", call.node);
    }
    call_text(&AgentCall { resource, ..call.clone() })
}

fn node_text(node: &NodeName, news: &NodeNews, reporter: &NodeName) -> String {
    match news {
        NodeNews::Lost => format!("{node} left the cluster"),
        NodeNews::Apart => format!("{reporter} was running, and lost contact with {node}"),
        NodeNews::Joined => format!("{node} joined the cluster"),
        NodeNews::Renamed { to } => format!("{node} joined the cluster as {to}"),
        NodeNews::QuorumLost => format!("{node} lost quorum"),
        NodeNews::Shutdown => stop_text(node.as_str()),
        NodeNews::Started => format!("Pacemaker started on {node}"),
        NodeNews::QuorumGained => format!("{node} has quorum"),
        NodeNews::LeftCleanly { was_asked: true } => format!("Corosync was asked to stop on {node}"),
        NodeNews::LeftCleanly { was_asked: false } => format!("{node} left Corosync without a sign of a failure"),
        NodeNews::Booted => format!("{node} booted"),
        NodeNews::RebootAsked { detail } => {
            let is_reboot = ["reboot", "restart"].iter().any(|term| detail.to_lowercase().contains(term));
            let action = if is_reboot { "reboot" } else { "shut down" };
            format!("{node} was asked to {action}: {detail}")
        }
        NodeNews::DaemonFailed { .. } if news.is_own_fencing() => {
            format!("Pacemaker ended on {node}, because that node was reported as fenced")
        }
        NodeNews::DaemonFailed { daemon, reason } => format!("{daemon} ended on {node}: {reason}"),
        NodeNews::ResetsItself { reason } if reason.contains(" requested a ") => {
            format!("{node} was fenced by a message on its SBD disk ({reason})")
        }
        NodeNews::ResetsItself { reason } => format!("{node} reset itself ({reason})"),
        NodeNews::WillBeFenced { reason } => format!("{reporter} decided to fence {node}: {reason}"),
        NodeNews::FenceAsked { program } => format!("{program} on {reporter} asked to fence {node}"),
        NodeNews::FenceAgent { device, is_done: true } => {
            format!("{reporter} used the fence device {device} on {node}")
        }
        NodeNews::FenceAgent { device, .. } => format!("the fence device {device} failed on {reporter}"),
        NodeNews::Fenced { is_done: false, program, .. } if !is_daemon(program) => {
            format!("the fencing of {node} for {program} failed")
        }
        NodeNews::Fenced { is_done: false, .. } => format!("the fencing of {node} failed"),
        NodeNews::Fenced { by, program, .. } => {
            let client = if is_daemon(program) { String::new() } else { format!(" for {program}") };
            match by.as_ref().map(NodeName::as_str) {
                // Pacemaker names the delegate of `stonith_admin --confirm` "a human".
                Some("a human") => format!("an operator confirmed that {node} is off"),
                Some(by) => format!("{by} fenced {node}{client}"),
                None => format!("{node} was fenced{client}"),
            }
        }
    }
}

fn plan_text(action: &LoggedAction) -> String {
    let verb = match action.verb {
        PlannedVerb::Start => "start",
        PlannedVerb::Stop => "stop",
        PlannedVerb::Move => "move",
        PlannedVerb::Migrate => "migrate",
        PlannedVerb::Recover => "recover",
        PlannedVerb::Restart => "restart",
        PlannedVerb::Reload => "reload",
        PlannedVerb::Promote => "promote",
        PlannedVerb::Demote => "demote",
    };
    let place = match (&action.from, &action.to) {
        (Some(from), Some(to)) if from != to => format!(" from {from} to {to}"),
        (Some(node), _) | (_, Some(node)) => format!(" on {node}"),
        (None, None) => String::new(),
    };
    let decision = if action.is_blocked { "could not" } else { "decided to" };
    let reason = action.reason.as_ref().map_or_default(|reason| format!(", due to {reason}"));
    format!("the scheduler {decision} {verb} {}{place}{reason}", action.resource)
}
