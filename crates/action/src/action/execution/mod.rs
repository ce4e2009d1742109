//! A running plan: [`crate::steps`] runs the commands, and the model shows their effects.

mod awaited;
mod by_hand;
mod cancel;
mod checks;
mod deferred;
mod edit;
mod exited;
mod idle;
mod last_words;
mod overwritten;
mod progress;
mod release;
mod services;
mod surprises;
mod timed_stop;
mod verifier;

use core::time::Duration;
use std::collections::BTreeSet;

use super::basis::BasisChange;
use super::catalog::{closing_notes, shortfalls};
use super::draft::QUICK;
use super::intent::Intent;
use super::journal::TemporaryChange;
use super::plan::{ActionPlan, ActionStep, StepNode};
use super::review::databases;
use super::verdict::{ActionVerdict, NoteLevel};
use crate::edit::prepare::{EditRecord, PatchResult};
use crate::forecast::preview::Preview;
use crate::model::phrases::FIX;
use crate::model::{Fix, NodeName, NodeState, Text, shell};
use crate::observe::read_why;
use crate::situation::Situation;
use crate::situation::command::native;
use crate::situation::headline::{Detail, WorstFirst};
use crate::situation::operands::{DrbdTask, list};
use crate::situation::remark::{Consequence, Remark, RemarkKind, RemarkLevel};
use crate::steps::{self, GRACE, JobResult, NEWS, Run, RunTag};
use crate::wire::{Argv, Exit, NodeKey, Stamp};

use cancel::DeferredCancel;
use checks::StepChecks;
use edit::RunningEdit;
use idle::{IDLE_LIMIT, IdleState, IdleWait, QUERY_LIMIT};
use verifier::{Verifier, unreached};

/// A request of an execution.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ExecutionOrder {
    /// Run a command, and pass its result to [`Execution::ran`].
    Run {
        /// Its tag.
        tag: RunTag,
        /// The node.
        node: NodeKey,
        /// The command, without environment and sudo.
        argv: Argv,
        /// Its timeout.
        deadline: Duration,
        /// Whether it changes something.
        changes: bool,
    },
    /// Record a temporary change in the journal, before the next command is run.
    Remember(TemporaryChange),
    /// Remove it from the journal: it was undone.
    Forget(TemporaryChange),
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum ExecutionStage {
    /// The steps are running.
    Steps,
    /// All steps are done; the result is checked.
    Settling {
        since: Stamp,
    },
    /// The action has failed or was cancelled. Its result waits until the cluster is idle.
    Calming {
        since: Stamp,
    },
    /// The action failed; the cause is queried.
    Diagnosing {
        tag: RunTag,
        since: Stamp,
    },
    Ended(ActionVerdict),
}

/// How long previewed services may take once the required result is reached.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(30);

/// A running plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Execution {
    verifier: Verifier,
    run: Run<Argv>,
    stage: ExecutionStage,
    began: Stamp,
    /// The node on which a command was running when its result was lost.
    lost_on: Option<NodeName>,
    /// What the forecast has, and the action has not waited for.
    still_to_come: Vec<Detail<NoteLevel>>,
    idle: IdleWait,
    /// Whether the first command waits for new answers of the databases.
    awaits_copies: bool,
    /// The notes of its verdict that stay true.
    own_notes: Vec<String>,
}

impl Execution {
    /// Starts a plan at `situation.now`.
    pub fn begin(mut plan: ActionPlan, preview: &Preview, situation: Situation<'_>) -> (Self, Vec<ExecutionOrder>) {
        // The record of an edit is stored before its patch is sent.
        let record = plan.intent.prepared_edit().map(|edit| edit.record.confirmed_at(situation.now));
        let edit = record.zip(plan.patch_step()).map(|(record, step)| RunningEdit::new(record, step));
        if let Some(edit) = &edit
            && let Some(step) = plan.steps.get_mut(edit.step)
        {
            step.argv = step.argv.clone().with_undo_record(serde_json::to_string(&edit.record).unwrap_or_default());
        }
        // Temporary changes are undone in the order in which they were made.
        let mut temporary = plan.steps.iter().enumerate().filter(|(_, step)| step.leaves.is_some()).map(|(at, _)| at);
        let steps = plan.steps.iter().enumerate().map(|(at, step)| steps::RunStep {
            description: step.description.clone(),
            job: step.argv.clone(),
            after: at.checked_sub(1).into_iter().collect(),
            deadline: step.deadline,
            // A command that does not change the CIB only triggers daemons, which continue without it.
            lingers: step.bumps == 0,
            undoes: if step.releases { temporary.next() } else { None },
        });
        let run = Run::new(steps.collect());
        let changes_roles = plan.forecast.as_ref().is_some_and(|own| !own.promoted.is_empty() || !own.left.is_empty());
        let awaits_copies = (changes_roles || plan.intent.starts_stack())
            && !matches!(plan.intent, Intent::Fence(..))
            && situation.cluster.databases().await_answers(situation.now);
        let verifier = Verifier::new(plan, preview, edit, situation);
        let mut execution = Self {
            verifier,
            run,
            stage: ExecutionStage::Steps,
            began: situation.now,
            lost_on: None,
            still_to_come: Vec::new(),
            idle: IdleWait::default(),
            awaits_copies,
            own_notes: Vec::new(),
        };
        let orders = execution.run_steps(situation);
        (execution, orders)
    }

    pub fn awaits_copies(&self) -> bool {
        self.awaits_copies
    }

    /// Continues the steps. None begins if the new answers of the databases show a harm that was not confirmed.
    fn run_steps(&mut self, situation: Situation<'_>) -> Vec<ExecutionOrder> {
        if self.awaits_copies {
            if situation.cluster.databases().await_answers(self.began) {
                return Vec::new();
            }
            self.awaits_copies = false;
            let plan = self.plan();
            let is_new = |remark: &Remark| {
                let is_harm = remark.level >= RemarkLevel::Raise || remark.kind == RemarkKind::UncheckedCopy;
                let is_same = |own: &Remark| {
                    own.kind == remark.kind && (own.kind != RemarkKind::Outage || own.text == remark.text)
                };
                is_harm && !plan.remarks.iter().any(is_same)
            };
            if let Some(harm) = databases::remarks(plan, situation).into_iter().find(is_new) {
                let change =
                    BasisChange { what: "copies".into(), before: "as previewed".into(), after: harm.text.into() };
                self.stage =
                    ExecutionStage::Ended(ActionVerdict::not_started(vec![change], situation.now.since(self.began)));
                return Vec::new();
            }
        }
        self.advance(situation, |run, checks| run.poll(checks))
    }

    /// The plan.
    pub fn plan(&self) -> &ActionPlan {
        &self.verifier.plan
    }

    /// The change of the configuration, with what is known about its patch; `None`: it is another action.
    pub fn edit_record(&self) -> Option<&EditRecord> {
        self.verifier.edit.as_ref().map(|edit| &edit.record)
    }

    /// Whether only the configuration can tell if a patch took effect.
    pub fn needs_configuration(&self) -> bool {
        self.verifier.edit.is_some() && self.run.stages().any(|stage| matches!(stage, steps::StepStage::Unsure { .. }))
    }

    fn note_patch_result(&mut self, ended: RunTag, exit: &Exit) {
        if let Some(edit) = &mut self.verifier.edit
            && let Some(steps::StepStage::Running { tag, .. } | steps::StepStage::Unsure { tag, .. }) =
                self.run.stages().nth(edit.step)
            && *tag == ended
        {
            edit.record.result = PatchResult::of(exit);
        }
    }

    /// The start time.
    pub fn began(&self) -> Stamp {
        self.began
    }

    /// Whether anything may have been changed by now.
    pub fn has_begun(&self) -> bool {
        self.run.has_begun()
    }

    /// The verdict; `None`: still running.
    pub fn verdict(&self) -> Option<&ActionVerdict> {
        if let ExecutionStage::Ended(verdict) = &self.stage { Some(verdict) } else { None }
    }

    /// The current step, counted from 0; the number of steps once all are done.
    fn step(&self) -> usize {
        self.run.stages().take_while(|stage| **stage == steps::StepStage::Over).count()
    }

    /// The node of the current step.
    fn node(&self, situation: Situation<'_>) -> Option<NodeName> {
        match &self.plan().steps.get(self.step())?.at {
            StepNode::Node(name) => Some(name.clone()),
            StepNode::Asked => situation.cluster.views().get(&self.verifier.command_node)?.name().cloned(),
        }
    }

    /// The steps that took effect.
    fn done(&self) -> impl Iterator<Item = &ActionStep> {
        self.run.done().filter_map(move |at| self.plan().steps.get(at))
    }

    /// Takes the result of a command.
    pub fn ran(
        &mut self,
        tag: RunTag,
        exit: &Exit,
        stdout: &[u8],
        stderr: &[u8],
        situation: Situation<'_>,
    ) -> Vec<ExecutionOrder> {
        if self.renewal_ended(tag, exit) {
            return Vec::new();
        }
        match &self.stage {
            ExecutionStage::Steps => {
                if *exit == Exit::Lost {
                    self.lost_on = self.node(situation);
                }
                self.note_patch_result(tag, exit);
                let message = error_output(stdout, stderr);
                let end = JobResult { exit, stdout, message: &message };
                self.advance(situation, |run, checks| run.ended(tag, &end, checks))
            }
            ExecutionStage::Settling { .. } | ExecutionStage::Calming { .. } if self.idle.tag == Some(tag) => {
                self.idle.answered(stdout, situation.now);
                self.poll(situation)
            }
            ExecutionStage::Diagnosing { tag: due, .. } if *due == tag => {
                if let Some(daemon) = &self.verifier.exited {
                    self.run.notes.extend(daemon.reasons(stdout));
                } else if exit.success() {
                    self.run.notes.extend(read_why(stdout).into_iter().map(|reason| reason.to_string()));
                }
                self.finish(situation);
                Vec::new()
            }
            // The result of an abandoned command has no effect.
            _ => Vec::new(),
        }
    }

    /// Continues after an update of the model, or after some time.
    pub fn poll(&mut self, situation: Situation<'_>) -> Vec<ExecutionOrder> {
        let mut orders = Vec::new();
        self.record_reached(situation);
        self.verifier.before.drop_resolved(situation);
        match &self.stage {
            ExecutionStage::Steps => orders = self.run_steps(situation),
            ExecutionStage::Settling { .. } => self.settle(situation, &mut orders),
            ExecutionStage::Calming { .. } => self.calm_down(situation, &mut orders),
            ExecutionStage::Diagnosing { since, .. } if situation.now.since(*since) >= QUICK + GRACE => {
                self.finish(situation);
            }
            ExecutionStage::Diagnosing { .. } | ExecutionStage::Ended(_) => {}
        }
        orders.extend(self.renew_stops(situation));
        orders
    }

    /// Continues the steps, and checks the result once all are done.
    fn advance(
        &mut self,
        situation: Situation<'_>,
        operation: impl FnOnce(&mut Run<Argv>, &mut StepChecks<'_>) -> Vec<steps::RunOrder<Argv>>,
    ) -> Vec<ExecutionOrder> {
        let journaled: BTreeSet<usize> = self.run.not_undone().collect();
        let mut of_runner = operation(&mut self.run, &mut StepChecks { verifier: &mut self.verifier, situation });
        if self.verifier.cancel == DeferredCancel::Due && !self.run.is_stopped() {
            let checks = &mut StepChecks { verifier: &mut self.verifier, situation };
            of_runner.extend(self.run.cancel("nothing is deleted".to_owned(), checks));
        }
        // A temporary change is in the journal before its command runs.
        let mut orders = self.journal_orders(&journaled);
        for order in of_runner {
            if let steps::RunOrder::Run { tag, node, job: argv, deadline, changes } = order {
                orders.push(ExecutionOrder::Run { tag, node, argv: self.dated(argv, situation), deadline, changes });
            }
        }
        if let Some(failure) = self.verifier.overwritten.kept_stop.take() {
            self.run.failed.get_or_insert(failure);
        }
        if !self.run.is_over() {
            return orders;
        }
        match self.verifier.changes.take() {
            Some(moved) if !self.has_begun() => {
                self.stage = ExecutionStage::Ended(ActionVerdict::not_started(moved, situation.now.since(self.began)));
            }
            _ if self.run.is_stopped() => self.conclude(situation, &mut orders),
            _ => {
                self.stage = ExecutionStage::Settling { since: situation.now };
                self.settle(situation, &mut orders);
            }
        }
        orders
    }

    /// The orders that bring the journal up to date, which has the temporary changes of these steps.
    fn journal_orders(&self, journaled: &BTreeSet<usize>) -> Vec<ExecutionOrder> {
        let present: BTreeSet<usize> = self.run.not_undone().collect();
        let change_of = |step: &usize| self.plan().steps.get(*step)?.leaves.clone();
        let undone = journaled.difference(&present).filter_map(change_of).map(ExecutionOrder::Forget);
        let begun = present.difference(journaled).filter_map(change_of).map(ExecutionOrder::Remember);
        undone.chain(begun).collect()
    }

    fn record_reached(&mut self, situation: Situation<'_>) {
        if self.has_begun() {
            let last = self.step() + 1 >= self.plan().steps.len();
            let is_waiting =
                matches!(self.run.stages().last(), Some(steps::StepStage::Waiting { .. } | steps::StepStage::Over));
            self.verifier.surprises.track(is_waiting, situation);
            self.verifier.record_reached(last, situation);
            self.verifier.overwritten.track_marks(&self.verifier.plan, situation);
            self.verifier.track_epoch(self.step(), situation);
        }
    }

    fn settle(&mut self, situation: Situation<'_>, orders: &mut Vec<ExecutionOrder>) {
        let ExecutionStage::Settling { since } = self.stage else { return };
        self.record_reached(situation);
        if let Some(note) = self.verifier.foreseen_silence(situation) {
            self.run.notes.push(note);
            return self.conclude(situation, orders);
        }
        let required = self.verifier.required().to_vec();
        let overwritten = self.verifier.overwritten.check(&self.verifier.plan, &required, since, situation);
        if let Some(failure) = self.verifier.surprises.first(self.plan(), situation).or(overwritten) {
            self.run.failed = Some(failure);
            return self.conclude(situation, orders);
        }
        if self.verifier.follow_deferred(situation) {
            self.stage = ExecutionStage::Settling { since: situation.now };
            return self.settle(situation, orders);
        }

        let missing = self.verifier.overwritten.missing(&required, situation);
        let mut not_reached = unreached(&self.verifier.predicted, situation);
        not_reached.extend(self.verifier.events.open());
        let timed_out = situation.now.since(since) >= self.verifier.timeout(self.step()).max(SETTLE_TIMEOUT);
        let is_idle = self.verifier.is_idle(since, situation.now);
        let down = self.verifier.services.failure(situation);
        let is_reached = missing.is_empty() && not_reached.is_empty() && down.is_none();
        let may_be_over = missing.is_empty() && down.is_none() && self.verifier.has_skipped_restarts(since, situation);
        if !is_reached && !may_be_over {
            self.idle.restart();
        }
        let is_idle =
            is_idle || may_be_over && idle::ends_idle(&self.plan().intent) && self.await_idle(situation, orders);
        if is_reached {
            // An undo and the next move use a constraint with the same id: wait until the status shows that this one is
            // removed.
            let removed = self.done().any(|step| step.releases);
            let is_lease_gone =
                !(removed && self.verifier.is_lease_visible(situation)) || situation.now.since(since) >= NEWS;
            if self.verifier.surprises.is_blind(situation) && self.plan().intent.victim().is_none() {
                if timed_out {
                    self.still_to_come = vec![Detail::new(NoteLevel::Unknown, "no current status of the cluster")];
                    self.conclude(situation, orders);
                }
            } else if is_lease_gone && let Some(notes) = self.verifier.outlook(situation) {
                self.still_to_come = notes;
                // What is known to come later can keep the DC busy.
                let may_stay_busy = !self.still_to_come.is_empty() && !self.plan().intent.brings_nodes();
                if may_stay_busy || self.await_idle(situation, orders) {
                    self.conclude(situation, orders);
                }
            }
        } else if self.verifier.awaits_deferred() {
            // Between two operations of the deferred changes, the status shows only that something is stopped.
            self.verifier.begin_deferred();
            self.stage = ExecutionStage::Settling { since: situation.now };
        } else if let Some(stuck) = self.verifier.stuck(since, &self.plan().expected, situation) {
            if missing.is_empty() {
                self.run.notes.push(stuck);
                self.run.failed = down;
            } else {
                self.run.failed.get_or_insert(stuck);
            }
            self.conclude(situation, orders);
        } else if (timed_out || is_idle) && missing.is_empty() {
            let is_restart_asked_for = matches!(self.plan().intent, Intent::Restart(_) | Intent::Edit(_));
            if may_be_over && !is_restart_asked_for {
                let note = format!("fewer interruptions than previewed: {}", list(&not_reached));
                self.still_to_come.push(Detail::new(NoteLevel::Information, note));
            } else if !not_reached.is_empty() {
                self.run.notes.push(format!("not as previewed: {}", list(&not_reached)));
            }
            self.run.failed = down;
            self.conclude(situation, orders);
        } else if timed_out {
            self.run.failed.get_or_insert_with(|| format!("required state not reached: {}", list(&missing)));
            self.conclude(situation, orders);
        }
    }

    /// Continues the wait for an idle cluster; `true`: it is over.
    fn await_idle(&mut self, situation: Situation<'_>, orders: &mut Vec<ExecutionOrder>) -> bool {
        // A fencing that has failed is repeated without an end, and its operator must be free to act.
        let intent = &self.plan().intent;
        let is_recovering = matches!(intent, Intent::Fence(..)) && self.run.cancelled.is_some();
        if !idle::ends_idle(intent) && !is_recovering {
            return true;
        }
        match self.idle.state(situation) {
            IdleState::Idle => true,
            IdleState::Awaited => false,
            IdleState::Ask(argv) => {
                self.verifier.choose_node(situation);
                let (tag, node) = (self.run.tag(), self.verifier.command_node.clone());
                self.idle.tag = Some(tag);
                orders.push(ExecutionOrder::Run { tag, node, argv, deadline: QUERY_LIMIT, changes: false });
                false
            }
            IdleState::StillBusy => {
                let fix = Fix::from(shell!["status"]);
                let note = format!("the cluster is still busy after {} s; {FIX} {fix}", IDLE_LIMIT.as_secs());
                self.still_to_come.push(Detail::new(NoteLevel::Warning, note));
                true
            }
        }
    }

    /// Ends the action. After a failure or a cancel the cluster is still at work, and the result describes where that ends.
    fn conclude(&mut self, situation: Situation<'_>, orders: &mut Vec<ExecutionOrder>) {
        if self.run.is_stopped() && self.has_begun() {
            (self.stage, self.idle) = (ExecutionStage::Calming { since: situation.now }, IdleWait::default());
            self.still_to_come.clear();
            self.calm_down(situation, orders);
        } else {
            self.diagnose(situation, orders);
        }
    }

    fn calm_down(&mut self, situation: Situation<'_>, orders: &mut Vec<ExecutionOrder>) {
        let has_dc = situation.is_fresh() && situation.status().is_some_and(|status| status.dc.name().is_some());
        // The other nodes elect a DC, and fence a lost node, before they recover anything.
        let is_recovering = !situation.is_cut_off()
            && situation.has_quorum() == Some(true)
            && (!has_dc || situation.cluster.counted_findings().any(|problem| problem.rule.is_node_lost()));
        let is_early =
            matches!(self.stage, ExecutionStage::Calming { since } if situation.now.since(since) < IDLE_LIMIT);
        if is_recovering && is_early && self.verifier.exited.is_none() && idle::ends_idle(&self.plan().intent) {
            return self.idle.restart();
        }
        // Without a DC nobody can be asked, and a daemon that has exited starts nothing.
        if !has_dc || self.verifier.exited.is_some() || self.await_idle(situation, orders) {
            self.diagnose(situation, orders);
        }
    }

    /// Ends the action. If it failed, the cause is queried first.
    fn diagnose(&mut self, situation: Situation<'_>, orders: &mut Vec<ExecutionOrder>) {
        let about = self.plan().about.first().cloned().filter(|_| self.run.failed.is_some() && self.has_begun());
        let query = match &self.verifier.exited {
            Some(daemon) => situation.key_of(&daemon.node).map(|node| (node, daemon.query())),
            None => about
                .filter(|_| self.verifier.choose_node(situation))
                .map(|about| (self.verifier.command_node.clone(), native::why(&about, None))),
        };
        if let Some((node, argv)) = query {
            let tag = self.run.tag();
            orders.push(ExecutionOrder::Run { tag, node, argv, deadline: QUICK, changes: false });
            self.stage = ExecutionStage::Diagnosing { tag, since: situation.now };
            return;
        }
        self.finish(situation);
    }

    /// The failure. If the node of a lost command has failed, that is the cause.
    fn cause(&self, failed: &str, situation: Situation<'_>) -> String {
        let failed_node = self.lost_on.as_ref().filter(|node| situation.state(node).is_some_and(NodeState::is_gone));
        match (failed_node, failed.strip_prefix(Exit::Lost.to_string().as_str())) {
            (Some(node), Some(rest)) => format!("{node} failed{rest}"),
            _ => failed.to_owned(),
        }
    }

    fn finish(&mut self, situation: Situation<'_>) {
        let mut notes =
            if self.run.is_stopped() { self.notes_of_stop(situation) } else { self.notes_of_success(situation) };
        // A fencing that the forecast lacks has ended the action already, so these only inform.
        let fencings = self.verifier.surprises.fencings(self.run.failed.as_deref(), situation);
        notes.extend(fencings.into_iter().map(|text| Detail::new(NoteLevel::Information, text)));
        let mut verdict = ActionVerdict::of(WorstFirst::new(notes), situation.now.since(self.began));
        self.own_notes.clone_from(&verdict.notes);
        verdict.describe_present(&self.own_notes, &self.plan().intent, situation);
        self.stage = ExecutionStage::Ended(verdict);
    }

    /// The notes of the verdict without those about the present state of the cluster.
    pub fn own_notes(&self) -> &[String] {
        &self.own_notes
    }

    /// Whether a node that the action brings back has failed itself, or someone has undone its change.
    pub fn must_not_repeat(&self, situation: Situation<'_>) -> bool {
        self.verifier.overwritten.is_undone
            || self.verifier.exited.is_some()
            || self.verifier.surprises.is_own_node_fenced(self.plan(), situation)
    }

    /// The notes on an action that has reached its required result.
    fn notes_of_success(&self, situation: Situation<'_>) -> Vec<Detail<NoteLevel>> {
        // Services that are down come before the other warnings.
        let mut warnings = Vec::from_iter(self.verifier.services.warning());
        warnings.extend(shortfalls(self.plan(), situation));
        warnings.extend(self.verifier.recovery_without_quorum(situation));
        warnings.extend(self.run.notes.iter().cloned());
        warnings.extend(self.verifier.overwritten.warnings());
        warnings.extend(self.verifier.surprises.foreseen_failure(self.plan()));
        warnings.extend(self.verifier.surprises.foreseen_restarts(situation));
        // These come after the last status that hatui waits for.
        let unverified =
            self.plan().remarks.iter().filter(|remark| {
                matches!(remark.consequence(), Some(Consequence::ClusterExit | Consequence::NodeLoss))
            });
        warnings.extend(unverified.map(|remark| remark.text.clone()));
        let mut information = closing_notes(self.plan(), situation);
        if self.verifier.cancel != DeferredCancel::No {
            information.push(format!("the {} had begun, so it was finished despite the cancel", self.finished_part()));
        }
        if warnings.is_empty() && matches!(self.plan().intent, Intent::Drbd { task: DrbdTask::Verify, .. }) {
            information.push("no differences".to_owned());
        }
        // The result of an undo can be unknown although the action has succeeded.
        let level = if self.run.unknown { NoteLevel::Unknown } else { NoteLevel::Warning };
        let warnings = warnings.into_iter().map(|text| Detail::new(level, text));
        let information = information.into_iter().map(|text| Detail::new(NoteLevel::Information, text));
        warnings.chain(self.still_to_come.iter().cloned()).chain(information).collect()
    }

    /// The notes on an action that has failed or was cancelled: the cause, and what is left.
    fn notes_of_stop(&self, situation: Situation<'_>) -> Vec<Detail<NoteLevel>> {
        let mut notes: Vec<String> = self.run.failed.iter().map(|failed| self.cause(failed, situation)).collect();
        notes.extend(self.run.notes.iter().cloned());
        if self.has_begun() {
            notes.extend(self.run.cancelled.clone());
        } else {
            notes.push("nothing was changed".to_owned());
        }
        let descriptions: Vec<&str> = self.done().map(|step| step.description.as_str()).collect();
        if self.done().any(|step| step.releases) {
            // A change that did not take effect was not undone either.
            if self.run.unknown || self.done().any(|step| step.leaves.is_some()) {
                notes.push("temporary changes were undone".to_owned());
            }
            notes.extend(self.lasting_changes());
        } else if !descriptions.is_empty() {
            notes.push(if self.done().any(ActionStep::is_patch) {
                "the configuration stays changed".to_owned()
            } else {
                format!("already done, and not undone: \"{}\"", descriptions.join("\", \""))
            });
            notes.extend(self.verifier.recovery_without_quorum(situation));
        }
        notes.extend(self.remaining_commands());
        notes.extend(self.still_to_come.iter().map(|note| note.description.clone()));
        let level = match self.run.failed {
            _ if self.run.unknown => NoteLevel::Unknown,
            Some(_) => NoteLevel::Failure,
            None => NoteLevel::Cancelled,
        };
        notes.into_iter().map(|text| Detail::new(level, text)).collect()
    }
}

/// The error output of a command.
fn error_output(stdout: &[u8], stderr: &[u8]) -> Text {
    let output = if stderr.iter().any(|byte| !byte.is_ascii_whitespace()) { stderr } else { stdout };
    let output = output.trim_ascii();
    let output = Text::foreign(&String::from_utf8_lossy(output));
    Text::from_bytes(output.as_bytes().get(..output.len().min(400)).unwrap_or_default())
}
