//! The columns of the table in `rules.rs`, and the questions that they answer.

use core::fmt;

use super::context::RuleContext;
use super::rules::{RULES, Rule, SETUP};
use super::{RuleOutcome, Severity};
use crate::model::values::claim::ClaimCondition;

/// One row of the table.
pub(super) struct RuleRow {
    pub(super) rule: Rule,
    pub(super) id: &'static str,
    pub(super) needs: Option<Needs>,
    pub(super) delay: Delay,
    pub(super) kind: Option<RuleKind>,
    pub(super) node: Option<NodeIs>,
    pub(super) harms: Option<Harms>,
    pub(super) run: Option<RunCause>,
    pub(super) log: Option<LoggedBy>,
    pub(super) counts: Option<Counts>,
    /// The condition of the verdict that each finding speaks against, besides `findings`.
    pub(super) refutes: Option<ClaimCondition>,
    pub(super) incident: Option<OpensIncident>,
    pub(super) causes: Option<CanCause>,
    pub(super) check: RuleCheck,
}

/// The data without which a rule is unknown. A rule on hatui's own connections needs none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Needs {
    Status,
    Quorum,
    Links,
    Drbd,
    Options,
    Machines,
}

/// How long a fault must last until it is shown, because many states are normal for a moment.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Delay {
    Seconds(u64),
    /// The check decides for each finding, with `raise_after`.
    ByCase,
}

/// What a finding reports.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RuleKind {
    /// A service, or a part of it, does not run.
    Stop,
    /// An operation has failed.
    Failure,
    /// The tables of a node contradict the cluster status.
    Tables,
    /// The cluster stack does not run, on one node or on all.
    NoStack,
    /// hatui does not get some data. The cluster itself can be sound.
    NoData,
    /// A risk that the set-up has had all along, and not an event.
    Standing,
}

/// The state of a finding's node, if standby, maintenance or fencing would change it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeIs {
    Lost,
    /// The node runs no resources, although it is not lost.
    Out,
    Other,
}

/// When a fault that has not stopped a service yet will do harm.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Harms {
    /// When a node fails: a service stops, or data is lost.
    Failover,
    /// When its node boots.
    Boot,
    /// When its node boots, which then cannot take its place again.
    Return,
}

/// When a finding only says that a drill or a rolling run has taken a node away.
#[derive(Clone, Copy)]
pub(super) enum RunCause {
    /// If it is about a node of the run.
    Node,
    /// If it follows from the count of nodes, and the run has all nodes that are away.
    Count,
    /// In one of these two ways. Its fix does not bring the node back, and stays.
    Passing,
}

/// The logged errors that concern a finding, besides those that name its subject.
#[derive(Clone, Copy)]
pub(super) enum LoggedBy {
    /// Each error of the cluster stack on its node.
    Stack,
    /// Each error of a cluster stack that runs, and gives no status.
    Mute,
    Corosync,
    Qdevice,
    Sbd,
    /// Those of Pacemaker's fencer and of the fence agents.
    Fencer,
    /// Failed writes on its node.
    Disk,
    /// Those that `crm_verify` reports too.
    Verify,
}

/// An exception to the usual: a finding counts for the verdict, unless the operator ignores it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Counts {
    /// It cannot be ignored, because a cluster of which nothing is known would look healthy.
    Always,
    /// Not in a recording, where hatui watches no node.
    Live,
}

/// When a finding is a trouble whose beginning the nodes' records can tell.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OpensIncident {
    Always,
    /// If it is critical.
    Critical,
}

/// The trouble that a fault can cause. The first four foretell it, and lead its explanation. The others are only entries.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CanCause {
    /// An action of its resource fails or hangs.
    Action,
    /// The promotion of its DRBD resource fails or hangs.
    Promotion,
    /// Any action of DRBD on its node fails or hangs.
    Volume,
    /// The nodes form several memberships.
    Split,
    /// Any operation on its node fails.
    Host,
    /// A node leaves, or does not join.
    NoJoin,
    /// A fencing fails.
    Fencing,
}

/// What finds the faults of a rule.
#[derive(Clone, Copy)]
pub(super) enum RuleCheck {
    /// This function. The functions run in the order of their rows. A subject without a result has no problem.
    Own(fn(&RuleContext<'_>) -> Vec<RuleOutcome>),
    /// The function of that rule.
    With(Rule),
    /// `errors::quote`, which needs the results of all other rules.
    AfterAll,
    /// Only the plan of an adopted cluster, and not the monitor.
    InPlanOnly,
}

impl RuleRow {
    /// The rule in whose row the check stands; `None` if the monitor has no check.
    pub(super) fn checked_with(&self) -> Option<Rule> {
        match self.check {
            RuleCheck::Own(_) | RuleCheck::AfterAll => Some(self.rule),
            RuleCheck::With(rule) => Some(rule),
            RuleCheck::InPlanOnly => None,
        }
    }
}

impl Rule {
    pub(super) fn row(self) -> &'static RuleRow {
        &RULES[self as usize]
    }

    /// The rules that the monitor checks, causes first.
    pub(super) fn monitored() -> impl Iterator<Item = Self> {
        RULES.iter().filter(|row| row.checked_with().is_some()).map(|row| row.rule)
    }

    /// The id, which stays the same in later releases.
    pub fn id(self) -> &'static str {
        self.row().id
    }

    /// The fixed delay in seconds; 0 if the check decides.
    pub(super) fn delay_s(self) -> u64 {
        match self.row().delay {
            Delay::Seconds(seconds) => seconds,
            Delay::ByCase => 0,
        }
    }

    /// Whether the monitor takes it from `setup`.
    pub(crate) fn is_of_setup(self) -> bool {
        matches!(SETUP, RuleCheck::With(rule) if self.row().checked_with() == Some(rule))
    }

    /// Whether it is a risk that the set-up has had all along, and not an event.
    pub(crate) fn is_standing(self) -> bool {
        self.row().kind == Some(RuleKind::Standing)
    }

    /// Whether it is about data that hatui does not get, and not about the cluster.
    pub(crate) fn is_missing_data(self) -> bool {
        self.row().kind == Some(RuleKind::NoData)
    }

    /// Whether it reports that a service, or a part of it, does not run.
    pub fn is_stop(self) -> bool {
        self.row().kind == Some(RuleKind::Stop)
    }

    /// Whether it reports a failed operation.
    pub fn is_failure(self) -> bool {
        self.row().kind == Some(RuleKind::Failure)
    }

    /// Whether the fix of the finding that it follows from ends it too.
    pub fn ends_with_cause(self) -> bool {
        self.is_stop()
            || matches!(
                self,
                Self::FailCount
                    | Self::FailCountReached
                    | Self::NoFailover
                    | Self::NoFenceDevice
                    | Self::TwoWithoutFencing
                    | Self::DrbdUnmanaged
            )
    }

    /// Whether the tables of a node contradict the cluster status.
    pub fn is_of_tables(self) -> bool {
        self.row().kind == Some(RuleKind::Tables)
    }

    /// Whether the cluster stack does not run, on one node or on all.
    pub(super) fn is_stack_down(self) -> bool {
        self.row().kind == Some(RuleKind::NoStack)
    }

    pub(crate) fn refuted_condition(self) -> Option<ClaimCondition> {
        self.row().refutes
    }

    pub(crate) fn opens_incident(self, severity: Severity) -> bool {
        self.row().incident.is_some_and(|when| when == OpensIncident::Always || severity == Severity::Critical)
    }

    pub fn is_node_lost(self) -> bool {
        self.row().node == Some(NodeIs::Lost)
    }

    /// Whether its node runs no resources, although it is not lost.
    pub(crate) fn is_node_unavailable(self) -> bool {
        self.row().node == Some(NodeIs::Out)
    }

    /// Whether it is about the state of its node, which standby, maintenance or fencing would change.
    pub fn is_node_state(self) -> bool {
        self.row().node.is_some()
    }

    /// Whether its node cannot take its place again after a reboot.
    pub fn bars_return(self) -> bool {
        self.row().harms == Some(Harms::Return)
    }

    /// Whether its fault takes effect when its node boots.
    pub(crate) fn shows_at_boot(self) -> bool {
        matches!(self.row().harms, Some(Harms::Boot | Harms::Return))
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.id())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn each_id_stands_once() {
        assert_eq!(RULES.iter().map(|row| row.id).collect::<BTreeSet<_>>().len(), RULES.len());
    }

    #[test]
    fn a_rule_without_a_function_names_a_rule_that_has_one() {
        for row in RULES {
            if let RuleCheck::With(other) = row.check {
                assert!(matches!(other.row().check, RuleCheck::Own(_)), "{}: {other} has no function", row.id);
                assert_eq!(
                    row.needs,
                    other.row().needs,
                    "{}: one function needs the same data for all its rules",
                    row.id
                );
            }
        }
    }
}
