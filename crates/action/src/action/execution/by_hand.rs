//! The commands for a node that end an action without hatui.

use super::Execution;
use crate::action::full_stop::{self, Daemon};
use crate::action::intent::Intent;
use crate::action::journal::TemporaryChange;
use crate::action::plan::{ActionStep, StepNode};
use crate::model::tools::outage::stored::StopMarks;
use crate::model::units::joined;
use crate::situation::Situation;
use crate::situation::ban::BanExpiry;
use crate::situation::operands::StackTask;

impl Execution {
    /// While no node answers, what the cluster does not do by itself; `None`: nothing, or a node answers.
    pub fn by_hand(&self, situation: Situation<'_>) -> Option<String> {
        if !self.has_begun() || self.verdict().is_some() || !situation.is_cut_off() {
            return None;
        }
        let start = Daemon::Pacemaker.start();
        let commands = match &self.plan().intent {
            Intent::Resolve { .. } => self.remaining_commands()?,
            Intent::Stack(StackTask::Stop(node)) => format!("to bring {node} back, run there: {start}"),
            Intent::Stack(StackTask::StopAll(_)) => {
                let marks = StopMarks { is_marked: true, ..StopMarks::default() };
                let release = joined(full_stop::releasing(marks).into_iter().map(full_stop::StopStep::argv), "; ");
                format!("to bring the services back, run on each node: {start}; then on one: {release}")
            }
            _ => {
                let left = self.run.not_undone().filter_map(|step| self.plan().steps.get(step)?.leaves.as_ref());
                let bans_stay =
                    !self.verifier.stops.is_empty() && BanExpiry::of(situation.cluster) != BanExpiry::OnTime;
                let stops: Vec<_> =
                    left.filter(|left| bans_stay || matches!(left, TemporaryChange::TargetRole { .. })).collect();
                let undo = joined(stops.iter().map(|stop| stop.undo()), "; ");
                (!stops.is_empty()).then(|| format!("to start the stopped resources again, run on a node: {undo}"))?
            }
        };
        Some(format!("no node answers; {commands}"))
    }

    /// The commands that were not run, to end a split brain by hand.
    pub(super) fn remaining_commands(&self) -> Option<String> {
        let plan = self.plan();
        if !matches!(plan.intent, Intent::Resolve { .. }) || !self.has_begun() {
            return None;
        }
        let next = self.run.done().last().map_or(0, |last| last + 1);
        let command = |step: &ActionStep| {
            let node = if let StepNode::Node(node) = &step.at { node } else { &plan.asked.1 };
            format!("{node}# {}", step.argv)
        };
        let commands: Vec<String> = plan.steps.iter().skip(next).map(command).collect();
        (!commands.is_empty()).then(|| format!("left to run by hand, in this order: {}", commands.join("; ")))
    }
}
