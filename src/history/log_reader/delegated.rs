//! The operations on nodes that have no records, from the log of the DC.
//!
//! The DC logs when it initiates an operation and when one fails, but no success. An operation without a failure has
//! succeeded when the next one of its resource begins, or when the transition ends.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history::meaning::{Meaning, PlanLine, PlannedVerb, WarningKind};

use super::super::occurrence::{AgentCall, CallResult, OccurrenceKind};
use super::LogReader;
use super::scheduling::primitive;
use crate::model::Text;
use crate::wire::Stamp;

/// The lines of one run of the scheduler are at most this far apart.
const ONE_RUN: Duration = Duration::from_secs(5);

#[derive(Default)]
pub(super) struct DelegatedCalls<'a> {
    /// By resource.
    pending: BTreeMap<Text, Vec<DelegatedCall<'a>>>,
    /// The resources whose failure is reported, and which have not started since.
    failed: BTreeSet<Text>,
}

struct DelegatedCall<'a> {
    task: &'a str,
    resource: &'a str,
    node: &'a str,
    began: Option<Stamp>,
}

impl<'a> LogReader<'a> {
    pub(super) fn read_delegated(&mut self, meaning: Meaning<'a>) {
        match meaning {
            Meaning::Initiated { task, resource, node } => {
                self.read_initiation(DelegatedCall { task, resource, node, began: Some(self.at) });
            }
            Meaning::ActionFailed { task, resource, node, result } => {
                self.add_failure_echo("pacemaker-controld", meaning);
                for call in self.take_pending(resource, |call| call.task == task && call.node == node) {
                    self.delegated.failed.insert(primitive(resource));
                    self.add_delegated(&call, CallResult::failed(result));
                }
            }
            Meaning::FailureRecorded { .. } => self.add_failure_echo("pacemaker-schedulerd", meaning),
            Meaning::Planned(PlanLine { verb: PlannedVerb::Recover, resource, from: Some(node), .. })
                if self.lacks_records(node) =>
            {
                self.read_recovery(resource, node);
            }
            Meaning::TransitionEnded => {
                for call in core::mem::take(&mut self.delegated.pending).values().flatten() {
                    self.add_delegated(call, CallResult::Ok);
                }
            }
            // After these, a transition can end without the results of its operations.
            Meaning::Start
            | Meaning::Lost(_)
            | Meaning::Saved { .. }
            | Meaning::Aborted { reason: "Action lost" | "Node failure", .. } => self.delegated.pending.clear(),
            _ => {}
        }
    }

    fn lacks_records(&self, node: &str) -> bool {
        !self.others.has_inputs && node != self.own_node() && !self.others.nodes_with_results.contains(node)
    }

    fn read_initiation(&mut self, next: DelegatedCall<'a>) {
        // The instances of a clone run side by side, but a start elsewhere waits for the stop.
        let ended = self.take_pending(next.resource, |call| {
            call.node == next.node || matches!([call.task, next.task], ["stop", "start"] | ["demote", "promote"])
        });
        for call in &ended {
            self.add_delegated(call, CallResult::Ok);
        }
        if next.task == "start" {
            self.delegated.failed.remove(&primitive(next.resource));
        }
        if next.task != "monitor" && self.lacks_records(next.node) {
            self.delegated.pending.entry(primitive(next.resource)).or_default().push(next);
        }
    }

    /// The scheduler also lists old failures. Only that of a resource which it recovers is new.
    fn read_recovery(&mut self, recovered: &'a str, on: &'a str) {
        let failure = self.before(ONE_RUN).find(|line| {
            matches!(line, Meaning::FailureRecorded { resource, node, .. } if *resource == recovered && *node == on)
        });
        if let Some(Meaning::FailureRecorded { task, resource, node, result }) = failure
            && self.delegated.failed.insert(primitive(resource))
        {
            self.add_delegated(&DelegatedCall { task, resource, node, began: None }, CallResult::failed(result));
        }
    }

    fn take_pending(
        &mut self,
        resource: &str,
        is_wanted: impl Fn(&DelegatedCall<'a>) -> bool,
    ) -> Vec<DelegatedCall<'a>> {
        let calls = self.delegated.pending.get_mut(&primitive(resource));
        calls.map(|calls| calls.extract_if(.., |call| is_wanted(call)).collect()).unwrap_or_default()
    }

    fn add_delegated(&mut self, call: &DelegatedCall<'_>, result: CallResult) {
        if let Some(ended) = AgentCall::new(call.task, call.resource, call.node, result) {
            self.add_since(call.began, OccurrenceKind::Operation(ended));
        }
    }

    fn add_failure_echo(&mut self, program: &str, failure: Meaning<'_>) {
        if let Meaning::ActionFailed { task, resource, node, result }
        | Meaning::FailureRecorded { task, resource, node, result } = failure
        {
            let text = format!("the {task} of {} had failed on {node}: {result}", primitive(resource));
            self.add_remark(program, WarningKind::Echo, &text);
        }
    }
}
