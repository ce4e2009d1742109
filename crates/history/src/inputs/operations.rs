//! The results of operations in the status. It has only the last ones of each resource on each node.

use core::time::Duration;
use std::collections::BTreeSet;

use super::super::changes::InputChange;
use super::super::occurrence::{
    AgentCall, CallResult, CallTask, Occurrence, OccurrenceKind, RecordName, end_of_second,
};
use super::super::story::IncidentKind;
use super::{ReadInput, enclosing};
use crate::model::NodeName;
use crate::model::tools::cib::{CibChange, CibElement};
use crate::wire::Stamp;

/// What two entries of one operation have in common. A failure has two, and a node that joins reports its entries again.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CallIdentity {
    second: u32,
    number: i64,
    node: NodeName,
}

pub(super) struct NewCalls {
    pub(super) calls: Vec<Occurrence>,
    /// How many transitions have ordered those of them that change a resource.
    pub(super) transitions: usize,
}

/// The operations that are in these changes and not in `seen`.
pub(super) fn new_calls(changes: &[CibChange<'_>], source: &RecordName, seen: &mut BTreeSet<CallIdentity>) -> NewCalls {
    let mut entries = Vec::new();
    for change in changes {
        match *change {
            CibChange::Added(element) => entries.extend(element.all("lrm_rsc_op")),
            CibChange::Modified { new, .. } if new.name() == "lrm_rsc_op" => entries.push(new),
            _ => {}
        }
    }
    entries.retain(|entry| identity(*entry).is_some_and(|identity| seen.insert(identity)));
    let actions = entries.iter().filter(|entry| entry.get("operation") != "monitor");
    let transitions = actions.filter_map(|entry| transition(*entry)).collect::<BTreeSet<_>>().len();
    let mut calls: Vec<_> = entries.into_iter().filter_map(|entry| occurrence(entry, source)).collect();
    calls.sort_by_key(|occurrence| occurrence.agent_call().map(|call| call.task));
    NewCalls { calls, transitions }
}

/// The number and the controller in `transition-key="ACTION:NUMBER:RESULT:CONTROLLER"`.
fn transition(entry: CibElement<'_>) -> Option<[&str; 2]> {
    let mut fields = entry.get("transition-key").split(':');
    Some([fields.nth(1)?, fields.nth(1)?])
}

/// `None`: the operation is pending or was cancelled.
fn identity(entry: CibElement<'_>) -> Option<CallIdentity> {
    entry.attribute("op-status").filter(|status| !matches!(*status, "-1" | "1"))?;
    Some(CallIdentity {
        second: entry.get("last-rc-change").parse().ok()?,
        number: entry.get("call-id").parse().ok()?,
        node: NodeName::new(enclosing(entry, "node_state")?.attribute("uname")?),
    })
}

fn milliseconds(entry: CibElement<'_>, name: &str) -> Duration {
    Duration::from_millis(entry.get(name).parse::<u32>().unwrap_or(0).into())
}

fn agent_call(entry: CibElement<'_>) -> Option<AgentCall> {
    let result = match (entry.get("op-status"), entry.attribute("rc-code")?) {
        ("0", "0" | "190") => CallResult::Ok,
        ("0", "8" | "191") => CallResult::Promoted,
        ("0", "7") => CallResult::NotRunning,
        ("2", _) => CallResult::TimedOut,
        (_, code) => match entry.get("exit-reason") {
            "" => CallResult::failed(&format!("exit code {code}")),
            reason => CallResult::failed(&format!("exit code {code} ({reason})")),
        },
    };
    let is_probe = entry.get("operation") == "monitor" && milliseconds(entry, "interval").is_zero();
    let task = if is_probe { "probe" } else { entry.get("operation") };
    AgentCall::new(task, entry.parent()?.id(), enclosing(entry, "node_state")?.get("uname"), result)
}

fn occurrence(entry: CibElement<'_>, source: &RecordName) -> Option<Occurrence> {
    let call = agent_call(entry)?;
    let second = Stamp::from_secs(identity(entry)?.second.into());
    let took = milliseconds(entry, "exec-time");
    let at = match call.task {
        CallTask::Probe => second,
        CallTask::Monitor => end_of_second(second),
        _ => end_of_second(second + took),
    };
    // The run before a failed monitor was good, and may have taken as long.
    let is_failed_monitor = call.task == CallTask::Monitor && call.is_failure();
    let earliest = if is_failed_monitor { second.before(milliseconds(entry, "interval") + took * 2) } else { second };
    Some(Occurrence::new(Some(earliest), at, OccurrenceKind::Operation(call), source))
}

/// A result that changes the scheduler's plan: a failure, or a probe that finds a second copy.
pub(super) fn surprise(occurrence: &Occurrence, input: &ReadInput) -> Option<Occurrence> {
    let call = occurrence.agent_call()?;
    if call.is_failure() {
        return Some(occurrence.clone());
    }
    if call.task != CallTask::Probe || call.result != CallResult::Ok {
        return None;
    }
    let resource =
        input.document.configuration().resources().find(|resource| resource.id() == call.resource.as_str())?;
    let active = input.nodes().filter(|node| is_active(*node, &call.resource));
    let nodes: Vec<_> = active.map(|node| node.get("uname")).collect();
    if nodes.len() < 2 || !matches!(resource.top_resource().name(), "primitive" | "group") {
        return None;
    }
    let text = format!("{} was active on {}", call.resource, nodes.join(" and "));
    Some(input.change(input.at?, InputChange::new(IncidentKind::ActiveTwice, Some(&call.resource), text)))
}

fn is_active(node: CibElement<'_>, resource: &str) -> bool {
    let histories = node.tree().filter(|inner| inner.name() == "lrm_resource" && inner.id() == resource);
    let last = histories.flat_map(CibElement::children).max_by_key(|entry| identity(*entry));
    last.and_then(agent_call).is_some_and(|call| call.task != CallTask::Stop && call.result == CallResult::Ok)
}

impl Occurrence {
    pub(crate) fn agent_call(&self) -> Option<&AgentCall> {
        if let OccurrenceKind::Operation(call) = &self.what { Some(call) } else { None }
    }
}

impl AgentCall {
    /// Whether it only asks for the state.
    pub(crate) fn only_checks(&self) -> bool {
        matches!(self.task, CallTask::Probe | CallTask::Monitor)
    }
}
