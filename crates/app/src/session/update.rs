//! The steps by which a session follows an event.

use super::Session;
use super::effect::Effect;
use super::queries::ModelChange;
use super::runs::CommandResult;
use crate::sequence::rolling::run::StopWish;
use crate::wire::RunId;

impl Session {
    pub const NOT_SUSPENDED: &str = "not suspended: a drill or rolling maintenance is still running";

    pub fn take_effects(&mut self) -> Vec<Effect> {
        self.queries.start_wanted(&mut self.context);
        core::mem::take(&mut self.context.effects)
    }

    /// Handles the end of a command that hatui ran.
    pub(crate) fn on_run_ended(&mut self, run: RunId, ended: &CommandResult) {
        if self.context.finish_run(run, ended) {
            self.actions.on_run_ended(run, ended, &mut self.context);
            self.on_patching_run_ended(run, ended);
            self.on_drill_run_ended(run, ended);
            self.feeds.stale |= self.queries.on_run_ended(run, ended, &mut self.context) == ModelChange::Changed;
        }
    }

    /// Rebuilds the cluster state and lets every part react to it.
    pub(crate) fn refresh(&mut self) {
        self.context.cluster.refresh(self.context.now);
        self.context.observe_load(self.actions.is_running(), self.is_patching() || self.is_drilling());
        self.context.wanted.is_failover_awaited = self.is_gate
            || self.patching().is_some_and(|own| own.is_running() || own.is_previewing())
            || self.drill().is_some_and(|drill| drill.course.outcome.is_none());
        // The answers follow from the state, and findings from the answers.
        if self.queries.poll(&mut self.context) == ModelChange::Changed {
            self.context.cluster.refresh(self.context.now);
        }
        self.feeds.throttle(&mut self.context);
        self.feeds.wake_contradicted(&mut self.context);
        self.actions.poll(&mut self.context);
        self.poll_stored();
    }

    /// Lets a rolling run, the client and a drill go on.
    pub(crate) fn poll_sequences(&mut self) {
        // Their guards need the interruptions of a gap, which the stopwatch has yet to see.
        let is_current = !self.context.cluster.is_catching_up(self.context.now);
        if is_current {
            self.poll_patching();
        }
        self.poll_client();
        self.write_ledger();
        if is_current {
            self.poll_drill();
        }
        if self.ends_with_sequence && !self.is_patching() && !self.is_drilling() && !self.ends_after_records() {
            self.ends_with_sequence = false;
            self.actions.hang_up(&mut self.context);
        }
    }

    /// The terminal is gone: what has begun is finished, and then hatui ends.
    pub(crate) fn hang_up(&mut self) {
        self.ends_with_sequence = true;
        self.finish_run();
    }

    /// The present fault or node is the last one.
    pub fn finish_run(&mut self) {
        self.stop_patching_after_node();
        self.cancel_drill();
    }

    /// Stops a run as soon as that is safe. `false`: there is none, or it was asked to before.
    pub fn stop_run(&mut self) -> bool {
        let is_first = self.drill().is_some_and(|drill| drill.is_running() && !drill.course.is_cancelled)
            || self.patching().is_some_and(|own| own.is_running() && own.wish < StopWish::AfterAction);
        if is_first {
            self.cancel_patching();
            self.cancel_drill();
        }
        is_first
    }
}
