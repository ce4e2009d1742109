//! The bans that stop resources for a moment. They get their end when they are sent, and are renewed while the stop lasts.

use core::time::Duration;

use super::{Execution, ExecutionOrder, ExecutionStage, Verifier};
use crate::action::draft::QUICK;
use crate::action::journal::TemporaryChange;
use crate::action::plan::{ActionPlan, ActionStep};
use crate::situation::Situation;
use crate::situation::ban::{STOP_LIFETIME, TimedBan};
use crate::situation::command::native;
use crate::steps::{RunTag, StepStage};
use crate::wire::{Argv, Exit, Stamp};

/// A ban is renewed when less than this is left.
const RENEWAL_MARGIN: Duration = Duration::from_secs(8);

/// The pause after a renewal that has failed.
const RENEWAL_PAUSE: Duration = Duration::from_secs(1);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct TimedStop {
    ban: TimedBan,
    step: usize,
    /// Its command as the runner has it.
    planned: Argv,
    /// By hatui's clock; `None`: it is not sent yet.
    ends: Option<Stamp>,
    /// The last renewal: its command while that runs, and when it was sent.
    renewal: Option<RunTag>,
    renewed_at: Stamp,
}

impl TimedStop {
    pub(super) fn all_of(plan: &ActionPlan) -> Vec<Self> {
        let of_ban = |ban: TimedBan| {
            let change = TemporaryChange::Constraint { id: ban.id() };
            let step = plan.steps.iter().position(|step: &ActionStep| step.leaves.as_ref() == Some(&change))?;
            Some(Self {
                ban,
                step,
                planned: plan.steps.get(step)?.argv.clone(),
                ends: None,
                renewal: None,
                renewed_at: Stamp::default(),
            })
        };
        plan.about.iter().map(TimedBan::everywhere).filter_map(of_ban).collect()
    }

    fn has_ended(&self, now: Stamp) -> bool {
        self.ends.is_some_and(|ends| ends <= now)
    }
}

impl Verifier {
    pub(super) fn has_stop_ended(&self, now: Stamp) -> bool {
        self.stops.iter().any(|stop| stop.has_ended(now))
    }

    /// Whether a step belongs to the stop of a restart or a deletion.
    pub(super) fn is_of_stop(&self, step: usize) -> bool {
        let release = || self.plan.steps.iter().position(|own| own.releases);
        self.edit.as_ref().map(|edit| edit.step).or_else(release).is_some_and(|end| step < end)
    }

    /// A renewal raises the epoch, to which the next step of a deletion is bound. That step also needs some time before the expiry.
    pub(super) fn awaits_renewal(&self, step: usize, now: Stamp) -> bool {
        let is_open = |stop: &TimedStop| stop.renewal.is_some() || stop.has_ended(now + RENEWAL_MARGIN);
        self.edit.is_some() && self.is_of_stop(step) && !self.has_stop_ended(now) && self.stops.iter().any(is_open)
    }
}

impl Execution {
    /// The command of a step, as it is sent now.
    pub(super) fn dated(&mut self, argv: Argv, situation: Situation<'_>) -> Argv {
        if let Some(edit) = &self.verifier.edit
            && let Some(rebound) = edit.rebound(&argv)
        {
            return rebound;
        }
        let Some(stop) = self.verifier.stops.iter_mut().find(|stop| stop.planned == argv) else { return argv };
        stop.ends = Some(situation.now + STOP_LIFETIME);
        let dated = stop.ban.add(situation.now_on_dc() + STOP_LIFETIME);
        if let Some(step) = self.verifier.plan.steps.get_mut(stop.step) {
            step.argv = dated.clone();
        }
        dated
    }

    /// Keeps the resources banned while they still stop. A ban that has ended stays so.
    pub(super) fn renew_stops(&mut self, situation: Situation<'_>) -> Vec<ExecutionOrder> {
        let (now, step) = (situation.now, self.step());
        let is_stopping = self.stage == ExecutionStage::Steps
            && self.verifier.is_of_stop(step)
            && matches!(self.run.stages().nth(step), Some(StepStage::Waiting { .. }));
        let is_due = |stop: &TimedStop| {
            stop.has_ended(now + RENEWAL_MARGIN) && stop.renewal.is_none() && now >= stop.renewed_at + RENEWAL_PAUSE
        };
        let is_any_due = !self.verifier.has_stop_ended(now) && self.verifier.stops.iter().any(is_due);
        if !is_stopping || !is_any_due || !self.verifier.choose_node(situation) {
            return Vec::new();
        }
        let mut orders = Vec::new();
        for stop in self.verifier.stops.iter_mut().filter(|stop| is_due(stop)) {
            let (tag, node) = (self.run.tag(), self.verifier.command_node.clone());
            (stop.renewal, stop.renewed_at) = (Some(tag), now);
            let old_end = situation.now_on(&node) + stop.ends.unwrap_or(now).since(now);
            let argv = native::before(old_end, &stop.ban.renew(situation.now_on_dc() + STOP_LIFETIME));
            orders.push(ExecutionOrder::Run { tag, node, argv, deadline: QUICK, changes: true });
        }
        orders
    }

    /// Returns whether the command was a renewal. After one whose result is lost, a deletion finds another epoch, and is not made.
    pub(super) fn renewal_ended(&mut self, tag: RunTag, exit: &Exit) -> bool {
        let Some(stop) = self.verifier.stops.iter_mut().find(|stop| stop.renewal == Some(tag)) else { return false };
        stop.renewal = None;
        if !exit.success() {
            return true;
        }
        stop.ends = Some(stop.renewed_at + STOP_LIFETIME);
        if let Some(edit) = &mut self.verifier.edit {
            edit.count_renewal();
            if let Some((_, epoch)) = &mut self.verifier.plan.basis.revision {
                *epoch = epoch.saturating_add(1);
            }
        }
        true
    }
}
