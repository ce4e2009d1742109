//! The stages of an action: intent → preview → confirmation → commands → verdict.

use core::time::Duration;
use std::sync::Arc;

use super::previewing::PreviewQueries;
use super::{Actions, CurrentAction, Stage};
use crate::action::intent::Intent;
use crate::action::journal::JournalEntry;
use crate::action::plan::ActionPlan;
use crate::action::review::places::PlaceComparison;
use crate::action::{Danger, Execution, ExecutionOrder, Outcome, catalog};
use crate::forecast::preview::Preview;
use crate::forecast::settle::ForecastInputs;
use crate::model::{Placement, Text, WatchCondition};
use crate::session::context::{SessionContext, SessionNews};
use crate::session::effect::NodeJob;
use crate::session::forecast::ForecastRun;
use crate::session::runs::CommandResult;
use crate::situation::Situation;
use crate::situation::remark::RemarkLevel;
use crate::text::LineEdit;
use crate::wire::RunId;

impl Actions {
    /// Plans an action and starts its preview.
    pub(crate) fn start(&mut self, intent: &Intent, context: &mut SessionContext) {
        if self.may_start(context) {
            self.edits.drop_current();
            self.replan(intent, None, LineEdit::default(), context);
        }
    }

    /// Whether a new action may replace the current one.
    pub(super) fn may_start(&self, context: &mut SessionContext) -> bool {
        if context.refuse_read_only() {
            return false;
        }
        if self.is_running() {
            context.announce(SessionNews::ActionInTheWay);
            context.notify("one action at a time: this one is still running");
            return false;
        }
        context.announce(SessionNews::ActionBegun);
        true
    }

    /// Plans and previews an action. `reason`: why the preview is refreshed; `typed`: the confirmation typed so far.
    pub(crate) fn replan(
        &mut self,
        intent: &Intent,
        reason: Option<Text>,
        typed: LineEdit,
        context: &mut SessionContext,
    ) {
        *self.queries = PreviewQueries::default();
        let stage = match catalog::plan(&self.edits.refreshed(intent), context.situation()) {
            Err(refusal) => Stage::Refused { intent: Box::new(intent.clone()), refusal },
            Ok(plan) => {
                *self.queries = PreviewQueries::start(&plan, context);
                if self.queries.is_complete(context) {
                    ready_stage(plan, Preview::default(), context.situation())
                } else {
                    Stage::Previewing { plan: Box::new(plan), since: context.now }
                }
            }
        };
        self.runs.clear();
        self.release = None;
        context.announce(SessionNews::ActionPlanned { is_refresh: reason.is_some() });
        self.plan_number += 1;
        let is_unfolded = reason.is_some() && self.current.as_ref().is_some_and(|current| current.is_unfolded);
        self.current = Some(CurrentAction {
            stage,
            typed,
            stated: false,
            chosen: false,
            refreshed: reason,
            is_unfolded,
            places_before: Placement::new(),
            place_changes: Vec::new(),
            unseen: Duration::ZERO,
            outage: None,
            own_notes: Vec::new(),
            must_not_repeat: false,
        });
    }

    /// Handles the end of a command of the action.
    pub(crate) fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) {
        if self.on_edit_check_ended(run, ended, context) {
            return self.poll(context);
        }
        let Some(current) = &self.current else { return };
        if let Some(plan) = current.stage.plan() {
            self.queries.on_run_ended(plan, run, ended, context);
        }
        match (self.runs.remove(&run), &current.stage) {
            (_, Stage::Previewing { .. }) => self.finish_preview(context),
            (Some(tag), Stage::Running { .. }) => self.advance(context, |execution, situation| {
                execution.ran(tag, &ended.exit, &ended.stdout, &ended.stderr, situation)
            }),
            (None, Stage::Running { .. }) => {
                if let Some(settled) = self.release.as_mut().and_then(|own| own.on_run_ended(run, ended, context)) {
                    self.advance(context, |execution, situation| execution.release_forecast(&settled, situation));
                }
            }
            _ => {}
        }
    }

    /// Shows the preview, if all its answers are there.
    fn finish_preview(&mut self, context: &mut SessionContext) {
        let Some(CurrentAction { stage: Stage::Previewing { plan, .. }, refreshed, .. }) = &self.current else {
            return;
        };
        if !self.queries.is_complete(context) {
            return;
        }
        let preview = core::mem::take(&mut self.queries.preview);
        if self.edits.is_outdated_by(&preview) {
            return self.replan(&plan.intent.clone(), refreshed.clone(), LineEdit::default(), context);
        }
        let is_edit = plan.intent.is_edit();
        let plan = ActionPlan { forecast: self.queries.forecast.take().map(Arc::new), ..(**plan).clone() };
        let stage = ready_stage(plan, preview, context.situation());
        self.set_stage(stage, context);
        // Its checks on the nodes may have ended meanwhile.
        if is_edit {
            self.poll(context);
        }
    }

    fn set_stage(&mut self, stage: Stage, context: &mut SessionContext) {
        let Some(current) = &mut self.current else { return };
        let unprompted = match (&current.stage, &stage) {
            (Stage::Ready { .. }, Stage::Refused { .. }) | (Stage::Running { .. }, Stage::Over { .. }) => true,
            (Stage::Previewing { .. }, _) => current.refreshed.is_some(),
            _ => false,
        };
        if unprompted {
            context.announce(SessionNews::ActionChanged);
        }
        if matches!(stage, Stage::Running { .. } | Stage::Over { .. }) {
            current.is_unfolded = false;
            context.announce(SessionNews::ActionAdvanced);
        }
        current.stage = stage;
        current.record_places(context.situation());
    }

    /// Advances the execution and performs its orders.
    pub(crate) fn advance(
        &mut self,
        context: &mut SessionContext,
        step: impl FnOnce(&mut Execution, Situation<'_>) -> Vec<ExecutionOrder>,
    ) {
        if let Some(CurrentAction { stage: Stage::Running { execution, .. }, .. }) = &mut self.current {
            let orders = step(execution, context.situation());
            self.perform(orders, context);
        }
    }

    fn perform(&mut self, orders: Vec<ExecutionOrder>, context: &mut SessionContext) {
        let Some(CurrentAction { stage: Stage::Running { execution, .. }, .. }) = &self.current else { return };
        let title = execution.plan().title.clone();
        if self.release.is_none()
            && let Some(steps) = execution.release_question()
            && let Some((node, _)) = context.situation().command_node(&[])
        {
            self.release = Some(Box::new(ForecastRun::start(node, steps, ForecastInputs::default(), context)));
        }

        for order in orders {
            match order {
                ExecutionOrder::Run { tag, node, argv, deadline, changes } => {
                    let run = if changes {
                        context.run_change(node, argv, deadline, (self.plan_number, &title))
                    } else {
                        context.run_check(node, NodeJob::Ask(argv), deadline)
                    };
                    self.runs.insert(run, tag);
                }
                ExecutionOrder::Remember(leftover) => {
                    let entry = JournalEntry::new(
                        (&context.name(), context.member_names()),
                        &title,
                        context.now.micros(),
                        &leftover,
                    );
                    self.remember(entry, context);
                }
                ExecutionOrder::Forget(leftover) => {
                    context.runs.pending_entry = None;
                    self.forget(&[leftover], context);
                }
            }
        }
        self.finish_if_ended(context);
    }

    /// Turns an ended execution into a verdict, or into a new preview if the state had changed before the first command.
    fn finish_if_ended(&mut self, context: &mut SessionContext) {
        let Some(CurrentAction { stage: Stage::Running { execution, .. }, .. }) = &self.current else { return };
        // The cluster shows the new values before the verdict.
        if let Some(record) = execution.edit_record() {
            context.cluster.observe_condition(WatchCondition::HiddenPairs(record.hidden()));
        }
        let Some(mut verdict) = execution.verdict().cloned() else { return };
        self.edits.finish(execution);
        let (own_notes, must_not_repeat) =
            (execution.own_notes().to_vec(), execution.must_not_repeat(context.situation()));
        let (plan, has_begun, started_at) = (execution.plan().clone(), execution.has_begun(), execution.began());
        if has_begun && !matches!(verdict.outcome, Outcome::Moved(_)) {
            self.stopwatch.settle(context.now);
        } else {
            self.stopwatch.abandon();
        }
        let quitting = self.quit_state.is_ending();
        if let Outcome::Moved(moved) = &verdict.outcome {
            if !quitting {
                let changes = moved.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ");
                let reason =
                    Text::from(format!("nothing was run; the cluster changed, so this preview is new ({changes})"));
                self.replan(&plan.intent, Some(reason), LineEdit::default(), context);
            }
        } else {
            if has_begun {
                self.record(&plan, started_at, &verdict.outcome, context);
            }
            self.forget_undone(&plan, &verdict.outcome, context);
            let outage = self.stopwatch.of_action(started_at).cloned();
            // A cluster that is stopped has no status by design.
            let has_no_status = plan.intent.stops_cluster() || plan.intent.starts_stack();
            if let Some(current) = &mut self.current {
                current.unseen = if has_no_status { Duration::ZERO } else { self.stopwatch.unseen_time(started_at) };
                current.outage = verdict.describe_present(&own_notes, &plan.intent, context.situation());
                (current.own_notes, current.must_not_repeat) = (own_notes, must_not_repeat);
            }
            self.finished_at = context.now;
            self.set_stage(Stage::Over { plan: Box::new(plan), verdict, course: outage }, context);
            self.store_outcome(context);
        }
        if quitting {
            context.quit();
        }
    }

    /// Starts the confirmed action.
    pub(crate) fn confirm(&mut self, context: &mut SessionContext) {
        let Some(CurrentAction { stage: Stage::Ready { plan, preview }, typed, stated, .. }) = &self.current else {
            return;
        };
        if plan.refused() || !plan.confirmation.is_given(typed.text(), *stated) {
            return;
        }
        self.stopwatch.begin(&plan.title, context.now);
        self.shows_commands = true;
        let (execution, orders) = Execution::begin((**plan).clone(), preview, context.situation());
        if execution.awaits_copies() {
            context.want_copies();
        }
        let stage = Stage::Running { execution: Box::new(execution), preview: preview.clone() };
        self.set_stage(stage, context);
        context.announce(SessionNews::ActionConfirmed);
        self.perform(orders, context);
    }

    /// Reacts to an update of the cluster state: advances the execution, or refreshes an outdated preview.
    pub(in crate::session) fn poll(&mut self, context: &mut SessionContext) {
        self.stopwatch.observe(context.situation());
        self.store_times(context);
        self.offer_left_over(context);
        if self.can_quit(context) {
            return context.quit();
        }
        self.poll_edit(context);
        let is_shown = self.current.as_ref().is_some_and(|current| matches!(current.stage, Stage::Ready { .. }));
        let have_mounts_changed = is_shown && self.queries.have_mounts_changed(context);
        let situation = context.situation();
        let Some(current) = &mut self.current else { return };
        let (intent, why) = match &mut current.stage {
            // The stopwatch has yet to see what happened in the gap.
            Stage::Running { .. } if situation.cluster.is_catching_up(situation.now) => return,
            Stage::Running { .. } => return self.advance(context, Execution::poll),
            Stage::Previewing { .. } => return self.finish_preview(context),
            // What its result says about the present stays true.
            Stage::Over { plan, verdict, .. } => {
                if situation.is_fresh() {
                    current.outage = verdict.describe_present(&current.own_notes, &plan.intent, situation);
                }
                return;
            }
            Stage::Refused { intent, refusal } => {
                if let Err(fresh) = catalog::plan(&self.edits.refreshed(intent), situation) {
                    *refusal = fresh;
                    return;
                }
                if intent.is_of_stack() || matches!(**intent, Intent::Resolve { .. }) {
                    let intent = (**intent).clone();
                    self.replan(&intent, Some(Text::new("")), LineEdit::default(), context);
                    // This is its first preview: it has only waited for the nodes.
                    self.current.iter_mut().for_each(|current| current.refreshed = None);
                    return;
                }
                ((**intent).clone(), "possible now".to_owned())
            }
            Stage::Ready { plan: shown, preview } => {
                let mut changes = changed_facts(shown, preview, context);
                if changes.is_empty() && have_mounts_changed {
                    changes.push("mounts changed".to_owned());
                }
                let why = match catalog::plan(&self.edits.refreshed(&shown.intent), situation) {
                    _ if !changes.is_empty() => {
                        format!("the cluster changed, so this preview is new ({})", changes.join("; "))
                    }
                    Ok(fresh) => {
                        // Remarks such as the progress of a resync change without a new preview.
                        let fresh =
                            ActionPlan { forecast: shown.forecast.clone(), ..fresh }.previewed(preview, situation);
                        let is_same = fresh.steps == shown.steps && fresh.confirmation == shown.confirmation;
                        if risk(&fresh) == risk(shown) && (is_same || !shown.intent.is_of_stack()) {
                            shown.remarks = fresh.remarks;
                            return;
                        }
                        "preview refreshed: warnings changed".to_owned()
                    }
                    // A short delay of the data does not close the preview; the state is checked again on confirmation.
                    Err(_) if waits_for_node(shown, situation) && !shown.intent.is_of_stack() => return,
                    Err(refusal) => {
                        let intent = Box::new(shown.intent.clone());
                        return self.set_stage(Stage::Refused { intent, refusal }, context);
                    }
                };
                (shown.intent.clone(), why)
            }
        };
        let typed = current.typed.clone();
        self.replan(&intent, Some(why.into()), typed, context);
    }
}

impl CurrentAction {
    /// While the resources are still moving, only the timeline shows them.
    fn record_places(&mut self, situation: Situation<'_>) {
        match &self.stage {
            Stage::Running { .. } => self.places_before = situation.placements(),
            Stage::Over { plan, verdict, course }
                if (matches!(verdict.outcome, Outcome::Done | Outcome::DoneWithWarnings)
                    || (situation.is_cluster_idle() && self.outage.is_none()))
                    && situation.is_fresh() =>
            {
                let down = course.iter().flat_map(|outage| &outage.down);
                let interrupted = down.filter(|(_, own)| own.back.is_some()).map(|(id, _)| id).collect();
                // The status keeps unmanaged resources on a node that is gone.
                let mut after = situation.placements();
                for places in after.values_mut() {
                    places.retain(|(node, _)| !situation.state(node).is_some_and(crate::model::NodeState::is_gone));
                }
                let places = PlaceComparison { before: &self.places_before, after: &after, interrupted, changes: &[] };
                self.place_changes = places.changes(plan, situation);
            }
            _ => {}
        }
    }
}

fn waits_for_node(plan: &ActionPlan, situation: Situation<'_>) -> bool {
    let excluded: Vec<_> = plan.not_asked.iter().filter(|_| situation.is_delayed()).collect();
    situation.command_node(&excluded).is_none()
}

fn ready_stage(plan: ActionPlan, preview: Preview, situation: Situation<'_>) -> Stage {
    let plan = plan.previewed(&preview, situation);
    Stage::Ready { plan: Box::new(plan), preview: Box::new(preview) }
}

/// The facts that the plan relies on and that have changed since its preview.
fn changed_facts(plan: &ActionPlan, preview: &Preview, context: &SessionContext) -> Vec<String> {
    let keys: Vec<_> = plan.basis.facts.keys().cloned().collect();
    let mut changes: Vec<String> =
        plan.basis.changed_facts(&keys, context.situation()).iter().map(ToString::to_string).collect();
    if context.is_reconfigured(preview.revision) {
        changes.push("configuration changed".to_owned());
    }
    changes
}

/// The danger and the warnings of a plan. Notes are left out: they change without a new preview.
fn risk(plan: &ActionPlan) -> (Danger, Vec<RemarkLevel>) {
    let levels = plan.remarks.iter().map(|remark| remark.level);
    (
        plan.confirmation.danger,
        levels.filter(|level| matches!(level, RemarkLevel::Raise | RemarkLevel::Refuse)).collect(),
    )
}
