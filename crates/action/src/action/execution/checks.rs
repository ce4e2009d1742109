//! The checks that the runner needs for the steps of a plan, from the state of the cluster.

use super::super::basis::BasisChange;
use super::super::draft::QUICK;
use super::super::expect::{Expect, ExpectResult};
use super::super::intent::Intent;
use super::super::journal::TemporaryChange;
use super::super::plan::{ActionStep, Guard, StepNode};
use super::super::stack_state::StackState;
use super::cancel::DeferredCancel;
use super::edit::RunningEdit;
use super::exited::exited_daemon;
use super::overwritten::stopped_by_another;
use super::release::Release;
use super::verifier::{Verifier, VersionClaim, unreached};
use crate::edit::prepare::PatchResult;
use crate::model::phrases::FIX;
use crate::model::{Text, fix, own};
use crate::observe::read_revision;
use crate::situation::Situation;
use crate::situation::ban::BanExpiry;
use crate::situation::command::native;
use crate::situation::operands::list;
use crate::steps::{Checks, Gate, JobResult, WaitState};
use crate::wire::{Argv, Exit, NodeKey, Stamp};

/// The exit codes of `cibadmin --create` if the id exists already (1.1: errno; 2.0 and later: its own codes).
const ID_EXISTS_CODES: [u8; 3] = [17, 76, 108];

/// The exit codes of `cibadmin` if its `--xpath` matches nothing (1.1: errno; 2.0 and later: its own code).
const NO_MATCH_CODES: [u8; 2] = [6, 105];

/// The checks of the steps: the verifier of the plan, and the cluster at a moment.
pub(super) struct StepChecks<'a> {
    pub(super) verifier: &'a mut Verifier,
    pub(super) situation: Situation<'a>,
}

impl StepChecks<'_> {
    fn step(&self, at: usize) -> Option<&ActionStep> {
        self.verifier.plan.steps.get(at)
    }

    /// Queries the version of the configuration, to compare it with that of the preview.
    fn query_revision(&mut self) -> Gate<Argv> {
        if self.verifier.choose_node(self.situation) {
            Gate::Ask { node: self.verifier.command_node.clone(), job: native::revision(), deadline: QUICK }
        } else {
            Gate::Unknown("no connected node has a current Pacemaker status".to_owned())
        }
    }

    /// Claims the previewed version, if this step is the first to change the configuration.
    fn claim(&mut self, step: usize) -> Gate<Argv> {
        match self.verifier.claim {
            VersionClaim::Due(version)
                if !self.verifier.has_changed_before(step) && self.step(step).is_some_and(|step| step.bumps > 0) =>
            {
                self.verifier.claim = VersionClaim::Sent;
                Gate::Ask { node: self.verifier.command_node.clone(), job: native::claim(version), deadline: QUICK }
            }
            _ => Gate::Open,
        }
    }

    fn claim_ended(&mut self, exit: &Exit) -> Gate<Argv> {
        self.verifier.claim = VersionClaim::Over;
        match exit {
            Exit::Code(code) if NO_MATCH_CODES.contains(code) => self.refuse_changed(vec![BasisChange {
                what: Text::new("someone else acts at the same time"),
                before: Text::new("CIB as previewed"),
                after: Text::new("changed"),
            }]),
            // Sudo rules of earlier releases refuse a claim. The query has just passed, and must do.
            Exit::Code(_) => Gate::Open,
            _ => Gate::Unknown(format!("CIB version unknown: {exit}")),
        }
    }

    fn refuse_changed(&mut self, changes: Vec<BasisChange>) -> Gate<Argv> {
        let message = format!("unexpected change during the action: {}", list(&changes));
        self.verifier.changes = Some(changes);
        Gate::Shut(message)
    }

    /// The changed facts, among those that a step relies on.
    fn changed_facts(&self, at: usize) -> Vec<BasisChange> {
        match self.step(at).map(|step| &step.guard) {
            Some(Guard::Unchanged(keys)) => self.verifier.plan.basis.changed_facts(keys, self.situation),
            Some(Guard::Holds(_) | Guard::Always) | None => Vec::new(),
        }
    }

    fn wait_state(&mut self, step: usize, since: Stamp) -> WaitState {
        let (verifier, situation) = (&mut *self.verifier, self.situation);
        let Some(ActionStep { wait: Some(wait), effect, .. }) = verifier.plan.steps.get(step) else {
            return WaitState::Over(None);
        };
        if situation.now.since(since) < wait.at_least {
            return WaitState::Not;
        }
        if verifier.foreseen_silence(situation).is_some() {
            return WaitState::Over(None);
        }
        let overwritten = verifier.overwritten.check(&verifier.plan, wait.until.iter().chain(effect), since, situation);
        let missing = verifier.overwritten.missing(&wait.until, situation);
        // A later step removes the temporary constraint: the services must have moved by then.
        // The stop of a follower can be blocked, and a restart must not keep its own resource down for that.
        let is_stop_over = matches!(verifier.plan.intent, Intent::Restart(_)) && situation.is_cluster_idle();
        let may_go_on = step + 1 == verifier.plan.steps.len() || verifier.plan.intent.starts_stack() || is_stop_over;
        if missing.is_empty() && (may_go_on || verifier.predicted_first.iter().all(|(_, reached)| *reached)) {
            return verifier.reached(since, situation);
        }
        let releases = verifier.plan.steps.get(step).is_some_and(|step| step.releases);
        if !releases && verifier.has_stop_ended(situation.now) {
            let message = "the stop has ended by itself before hatui saw it complete".to_owned();
            // Nothing may be deleted that runs again.
            return if verifier.edit.is_some() { WaitState::Failed(message) } else { WaitState::Over(Some(message)) };
        }
        if let [Expect::Runs(id)] = &wait.until[..]
            && releases
            && !verifier.stops.is_empty()
            && Expect::ToldToStop(id.clone(), true).holds(situation) == ExpectResult::Yes
        {
            return WaitState::Failed(stopped_by_another(id));
        }
        if let Some(exited) = exited_daemon(verifier.plan.steps.iter().take(step + 1), since, situation) {
            let message = exited.to_string();
            self.verifier.exited = Some(exited);
            return WaitState::Failed(message);
        }
        if let Some(stuck) = verifier.stuck(since, &wait.until, situation).or(overwritten) {
            return WaitState::Failed(stuck);
        }
        let (at_most, is_reached) = (verifier.timeout(step), missing.is_empty());
        let timed_out = situation.now.since(verifier.last_sync.map_or(since, |synced| synced.max(since))) >= at_most;
        if is_reached && (timed_out || verifier.is_idle(since, situation.now)) {
            WaitState::Over(Some(format!(
                "not as previewed: {}",
                list(&unreached(&verifier.predicted_first, situation))
            )))
        } else if timed_out {
            WaitState::Failed(format!(
                "timeout: waited {} s {}; {}",
                at_most.as_secs(),
                wait.description,
                list(&missing)
            ))
        } else {
            WaitState::Not
        }
    }

    /// Whether a step may start that relies on states, and not on the version of the configuration.
    fn states_hold(&self, states: &[Expect], effect: &[Expect]) -> Gate<Argv> {
        for state in states {
            match state.holds(self.situation) {
                ExpectResult::Yes => {}
                ExpectResult::No(actual) => return Gate::Shut(format!("unexpected state: {actual}")),
                ExpectResult::Unknown(why) => return Gate::Unknown(why),
            }
        }
        let done = !effect.is_empty() && effect.iter().all(|state| state.holds(self.situation) == ExpectResult::Yes);
        if done { Gate::Skip(None) } else { Gate::Open }
    }
}

/// The fix for an undo step that has failed.
fn undo_by_hand(step: &ActionStep) -> String {
    match step.effect.as_slice() {
        [Expect::ToldToStop(id, false)] => {
            fix![own!["resource", "start", id], format!(", or on a node: {}", step.argv)].to_string()
        }
        _ => step.argv.to_string(),
    }
}

impl Checks<Argv> for StepChecks<'_> {
    fn now(&self) -> Stamp {
        self.situation.now
    }

    fn node(&mut self, step: usize, tries: u32) -> Option<NodeKey> {
        if let StepNode::Node(name) = &self.step(step)?.at {
            return self.situation.key_of(name).filter(|_| tries == 0);
        }
        let found = self.verifier.choose_node(self.situation);
        (found || tries == 0).then(|| self.verifier.command_node.clone())
    }

    fn may_begin(&mut self, step: usize) -> Gate<Argv> {
        let releases = self.step(step).is_some_and(|step| step.releases);
        // The stop of a deleted resource is gone with it.
        if releases && self.verifier.edit.as_ref().is_some_and(RunningEdit::is_applied) {
            return Gate::Skip(None);
        }
        if let Some(release) = self.verifier.plan.steps.get(step).filter(|step| step.releases)
            && self.verifier.overwritten.keep_foreign_stop(&release.effect, self.situation)
        {
            return Gate::Skip(None);
        }
        if releases && self.verifier.is_lease_foreign(self.situation) {
            let message = "the constraint with this id is not from this action: not removed";
            return Gate::Skip(Some(message.to_owned()));
        }
        if let Some(harm) = self.verifier.release_harm().filter(|_| releases) {
            return Gate::Shut(harm.to_owned());
        }
        if let Some(ActionStep { guard: Guard::Holds(states), effect, .. }) = self.step(step) {
            // Commands for the stack can be repeated. A step that is skipped would also skip its wait.
            let is_repeated =
                self.verifier.plan.intent.is_of_stack() && *effect != [Expect::Stack(StackState::EnoughVotes)];
            return self.states_hold(states, if is_repeated { &[] } else { effect });
        }
        let changes = self.changed_facts(step);
        // A node that hangs must be fenced without delay, whoever changes the configuration meanwhile.
        let is_fencing = matches!(self.verifier.plan.intent, Intent::Fence(..));
        if !changes.is_empty() {
            self.refuse_changed(changes)
        } else if self.verifier.plan.basis.revision.is_some() && !releases && !is_fencing {
            self.query_revision()
        } else {
            Gate::Open
        }
    }

    fn answered(&mut self, step: usize, end: &JobResult<'_>) -> Gate<Argv> {
        if self.verifier.claim == VersionClaim::Sent {
            return self.claim_ended(end.exit);
        }
        let Some(found) = read_revision(end.stdout).filter(|_| end.exit.success()) else {
            return Gate::Unknown(format!("CIB version unknown: {}", end.summary()));
        };
        // An expiry changes no version.
        if self.step(step).is_some_and(ActionStep::is_patch) && self.verifier.has_stop_ended(self.situation.now) {
            return Gate::Shut("the stop has ended by itself, so nothing is deleted".to_owned());
        }
        // The facts may have changed during the query.
        let mut changes = self.changed_facts(step);
        let own = self.verifier.plan.steps.iter().take(step).skip(self.verifier.revision_step);
        changes.extend(self.verifier.plan.basis.foreign_change(found, own.map(|step| step.bumps).sum()));
        if !changes.is_empty() {
            return self.refuse_changed(changes);
        }
        // This version includes the changes of all steps so far.
        self.verifier.plan.basis.revision = Some(found.epochs());
        self.verifier.revision_step = step;
        self.claim(step)
    }

    fn holds(&mut self, step: usize) -> Option<bool> {
        if let Some(edit) = self.verifier.edit.as_mut().filter(|edit| edit.step == step) {
            return edit.check_configuration(self.situation);
        }
        let effects = self.step(step).into_iter().flat_map(|step| &step.effect);
        let held: Vec<ExpectResult> = effects.map(|effect| effect.holds(self.situation)).collect();
        if held.iter().all(|held| *held == ExpectResult::Yes) {
            return Some(true);
        }
        let is_current = self.situation.is_fresh()
            || self.situation.cluster.is_without_pacemaker()
            || self.verifier.plan.intent.is_of_stack();
        let is_known = is_current && !held.iter().any(|held| matches!(held, ExpectResult::Unknown(_)));
        is_known.then_some(false)
    }

    fn waited(&mut self, step: usize, since: Stamp) -> WaitState {
        if let Some(release) = &self.verifier.release {
            return release.wait_state(self.situation.now);
        }

        let is_leased = self.step(step).is_some_and(|step| step.leaves.is_some()) && self.verifier.lease().is_some();
        let now = self.situation.now;
        let is_before_patch = self.verifier.edit.as_ref().is_some_and(|edit| edit.step == step + 1);
        match self.wait_state(step, since) {
            WaitState::Over(_) if is_before_patch && self.verifier.cancel != DeferredCancel::No => {
                self.verifier.cancel = DeferredCancel::Due;
                WaitState::Not
            }
            WaitState::Over(_)
                if self.verifier.awaits_renewal(step, now) && now.since(since) < self.verifier.timeout(step) =>
            {
                WaitState::Not
            }
            WaitState::Failed(failure) if is_leased && self.verifier.plan.forecast.is_some() => {
                self.verifier.release = Some(Release::after(failure, self.situation.now));
                WaitState::Not
            }
            state => state,
        }
    }

    fn refused(&mut self, step: usize, code: u8) -> Option<&'static str> {
        if self.step(step).is_some_and(ActionStep::is_patch) {
            return PatchResult::refusal(code);
        }
        let leaves =
            self.step(step).is_some_and(|step| matches!(step.leaves, Some(TemporaryChange::Constraint { .. })));
        (leaves && ID_EXISTS_CODES.contains(&code)).then_some("another constraint with this id exists")
    }

    fn stays(&mut self, step: usize, why: &str) -> (String, bool) {
        let left = || self.verifier.plan.steps.iter().filter_map(|step| step.leaves.as_ref());
        let leftovers = list(&left().map(TemporaryChange::description).collect::<Vec<_>>());
        let expires = BanExpiry::of(self.situation.cluster) == BanExpiry::OnTime;
        let by_hand = match self.verifier.lease().filter(|_| self.verifier.release_harm().is_some()) {
            Some(lease) => {
                fix!["it expires in 1 h; to end it sooner, after the repair: ", own!["constraint", "remove", lease.id]]
                    .to_string()
            }
            None if !self.verifier.stops.is_empty() && expires => {
                format!(
                    "it expires by itself; to remove it: {}",
                    self.step(step).map_or_else(String::new, undo_by_hand)
                )
            }
            None => self.step(step).map_or_else(String::new, undo_by_hand),
        };
        // A move is successful even if its constraint stays until it expires. A restart is not if the resource stays stopped.
        let fails = left().any(|left| matches!(left, TemporaryChange::TargetRole { .. }))
            || (!self.verifier.stops.is_empty() && !expires);
        (format!("not undone: {leftovers}: {why}; {FIX} {by_hand}"), fails)
    }
}
