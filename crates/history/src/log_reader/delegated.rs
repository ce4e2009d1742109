//! The operations that the log of the DC implies. The timeline drops each one whose result another record has.
//!
//! The DC logs when it initiates an operation and when one fails, but no success. An operation without a failure has
//! succeeded when the next one of its resource begins, or when the transition ends.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history::meaning::{Meaning, PlanLine, PlannedVerb, WarningKind, resource_in_fence_reason};

use super::super::logs::RECENT_FAILURE;
use super::super::occurrence::{AgentCall, CallResult, Occurrence, OccurrenceKind};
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
                self.read_mentioned_failure(&DelegatedCall { task, resource, node, began: None }, result);
            }
            Meaning::TimedOut { task, resource } => {
                self.add_remark("pacemaker-execd", WarningKind::Echo, &format!("the {task} of {resource} timed out"));
                let call = DelegatedCall { task, resource, node: self.own_node(), began: None };
                self.read_mentioned_failure(&call, "Timed Out");
            }
            Meaning::Result { task: "start", resource, .. } | Meaning::LocalResult { task: "start", resource, .. } => {
                self.delegated.failed.remove(&primitive(resource));
            }
            Meaning::FailureRecorded { task, resource, node, result, is_recent } => {
                self.add_failure_echo("pacemaker-schedulerd", meaning);
                if is_recent && !self.has_just_started(resource) && !self.is_left_running(resource) {
                    self.read_mentioned_failure(&DelegatedCall { task, resource, node, began: None }, result);
                }
            }
            Meaning::WillBeFenced { target, reason } => {
                if let Some(resource) = resource_in_fence_reason(reason) {
                    self.read_recovery(resource, target);
                }
            }
            Meaning::Planned(PlanLine { verb: PlannedVerb::Recover, resource, from: Some(node), .. }) => {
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

    /// Whether the log has the rest of this run of the scheduler, without a plan to stop the resource.
    fn is_left_running(&self, instance: &str) -> bool {
        let outcome = self.after(ONE_RUN).find(|line| match line {
            Meaning::Planned(plan) => plan.resource == instance && plan.from.is_some(),
            _ => matches!(line, Meaning::Saved { .. }),
        });
        matches!(outcome, Some(Meaning::Saved { .. }))
    }

    fn has_just_started(&self, instance: &str) -> bool {
        self.before(RECENT_FAILURE).any(|line| match line {
            Meaning::Initiated { task: "start", resource, .. } | Meaning::Result { task: "start", resource, .. } => {
                primitive(resource) == primitive(instance)
            }
            _ => false,
        })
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
        if next.task != "monitor" {
            self.delegated.pending.entry(primitive(next.resource)).or_default().push(next);
        }
    }

    /// The scheduler also lists old failures. Only that of a resource which it recovers is new.
    fn read_recovery(&mut self, recovered: &'a str, on: &'a str) {
        let failure = self.before(ONE_RUN).find(|line| {
            matches!(line, Meaning::FailureRecorded { resource, node, .. } if *resource == recovered && *node == on)
        });
        if let Some(Meaning::FailureRecorded { task, resource, node, result, .. }) = failure {
            self.read_mentioned_failure(&DelegatedCall { task, resource, node, began: None }, result);
        }
    }

    /// Several lines mention each failure. The first one stands in for its result.
    fn read_mentioned_failure(&mut self, call: &DelegatedCall<'_>, result: &str) {
        if call.task != "probe" && self.delegated.failed.insert(primitive(call.resource)) {
            self.take_pending(call.resource, |pending| pending.task == call.task && pending.node == call.node);
            self.add_delegated(call, CallResult::failed(result));
        }
    }

    fn take_pending(
        &mut self,
        resource: &str,
        is_wanted: impl Fn(&DelegatedCall<'a>) -> bool,
    ) -> Vec<DelegatedCall<'a>> {
        let calls = self.delegated.pending.get_mut(&primitive(resource));
        calls.map_or_default(|calls| calls.extract_if(.., |call| is_wanted(call)).collect())
    }

    fn add_delegated(&mut self, call: &DelegatedCall<'_>, result: CallResult) {
        if let Some(ended) = AgentCall::new(call.task, call.resource, call.node, result) {
            let occurrence = Occurrence::new(call.began, self.latest(), OccurrenceKind::Operation(ended), self.source);
            self.content.occurrences.push(Occurrence { is_implied: true, ..occurrence });
        }
    }

    fn add_failure_echo(&mut self, program: &str, failure: Meaning<'_>) {
        if let Meaning::ActionFailed { task, resource, node, result }
        | Meaning::FailureRecorded { task, resource, node, result, .. } = failure
        {
            let text = format!("the {task} of {} had failed on {node}: {result}", primitive(resource));
            self.add_remark(program, WarningKind::Echo, &text);
        }
    }
}
