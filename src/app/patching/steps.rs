//! The steps for one node.

use core::time::Duration;

use super::{PatchPhase, Patching, StopWish, Surprise};
use crate::action::forecast::whatif::{Outlook, Question};
use crate::action::intent::Intent;
use crate::action::operands::StackTask;
use crate::action::plan::ActionPlan;
use crate::action::remark::Remark;
use crate::action::{Outcome, RemarkLevel, Switch};
use crate::app::actions::Stage;
use crate::app::screen::Overlay;
use crate::app::{App, QueryKind};
use crate::model::units::{joined, span};
use crate::model::{NodeName, states};
use crate::sequence::rolling::order::{Continuation, RebootPolicy};
use crate::sequence::rolling::record::{CommandState, NodeCall, NodeStage, OUTPUT_FILE};
use crate::sequence::rolling::whole::{self, standby};
use crate::wire::Stamp;

/// How long a node may be silent, and how long a reboot may take.
const PATIENCE: Duration = Duration::from_mins(20);

/// How long the cluster may stay incomplete while no resync gets on.
const WHOLE_LIMIT: Duration = Duration::from_mins(10);

/// How long an action may be refused, as while a DC is elected.
const REFUSAL_LIMIT: Duration = Duration::from_mins(2);

states! {
    /// A step of the work on a node.
    PatchStep {
        /// The cluster is whole before the node is touched.
        Gate = "cluster whole",
        /// The what-if of its reboot.
        Check = "safe to reboot",
        /// Its record says that it is taken.
        Take = "take the node",
        /// Its standby.
        Standby = "standby",
        /// The stop of Pacemaker and Corosync.
        Stop = "stop the stack",
        /// The user's command.
        Command = "command",
        /// The stop of a stack that a package has started.
        StopAgain = "stop the stack again",
        /// The check of the next kernel, and the reboot.
        Reboot = "reboot",
        /// The start of Corosync and Pacemaker.
        Start = "start the stack",
        /// The end of its standby.
        Online = "online",
        /// The resync, and a sound next failover.
        Whole = "whole again",
    }
}

impl PatchStep {
    fn is_action(self) -> bool {
        matches!(self, Self::Standby | Self::Stop | Self::StopAgain | Self::Start | Self::Online)
    }
}

/// Whether a step is over.
type StepResult = Result<bool, Surprise>;

pub(super) fn failed_command(node: &NodeName, state: CommandState) -> Surprise {
    let surprise = match state {
        CommandState::Exited(code) => Surprise::new(format!("the command has failed on {node}: exit code {code}")),
        _ => Surprise::unknown(format!("the result of the command on {node} is unknown: it has left no exit code")),
    };
    surprise.help(Some(format!("find the cause on {node}; the output is in {OUTPUT_FILE}")))
}

impl Patching {
    fn next_node(&mut self, now: Stamp) {
        let waiting = self.run.order.nodes.iter().find(|node| self.stage_of(node) != NodeStage::Done);
        let next = self.open_node().or(waiting).cloned();
        self.enter(next.map_or(PatchPhase::Finishing, |node| PatchPhase::Working(node, PatchStep::Gate)), now);
    }

    fn is_reboot_due(&self, node: &NodeName) -> bool {
        let policy = self.run.order.reboot_policy();
        let record = self.records.get(node).filter(|record| !record.has_rebooted);
        record.is_some_and(|record| {
            policy == RebootPolicy::Always || (policy == RebootPolicy::IfNeeded && record.needs_reboot)
        })
    }

    /// Logs what a step waits for, unless only its figures have changed.
    fn wait_for(&mut self, node: &NodeName, awaited: String) {
        let start = |text: &str| text.split(|c: char| c.is_ascii_digit()).next().unwrap_or_default().to_owned();
        let without_names = |text: &str| start(&text.replace(node.as_str(), ""));
        if without_names(&awaited) != without_names(&self.awaited) {
            self.log.add(node, awaited.as_str(), false);
        }
        self.awaited = awaited;
    }

    /// Refuses a plan that does more than the first preview has announced.
    fn check_plan(&self, node: &NodeName, plan: &ActionPlan) -> Result<(), Surprise> {
        if let Some(remark) = plan.remarks.iter().find(|remark| remark.level >= RemarkLevel::Raise) {
            return Err(Surprise::new(format!("{}: {}", plan.title, remark.text)).help(remark.fix.clone()));
        }
        let announced =
            self.run.interruptions.iter().filter(|one| plan.intent == Intent::Standby(vec![node.clone()], one.standby));
        let announced: Vec<_> = announced.map(|one| &one.service).collect();
        let interrupted = match &plan.forecast {
            Some(forecast) if forecast.unsettled.is_none() => forecast.interrupted.iter().collect(),
            None if plan.intent.is_of_stack() => Vec::new(),
            forecast => {
                let why =
                    forecast.as_ref().and_then(|forecast| forecast.unsettled.as_deref()).unwrap_or("no simulation");
                return Err(Surprise::unknown(format!("{}: no complete preview ({why})", plan.title)));
            }
        };
        match interrupted.into_iter().find(|service| !announced.contains(service)) {
            Some(service) => {
                Err(Surprise::new(format!("{} would interrupt {service}, which was not announced", plan.title))
                    .help(Some("if that is wanted, do this step yourself".to_owned())))
            }
            None => Ok(()),
        }
    }

    /// Lets the step ask again after an incomplete preview: a node that has just booted can be too busy for the scheduler.
    fn tries_preview_again(&mut self, node: &NodeName) -> bool {
        if self.failed_previews == MOST_FAILED_PREVIEWS {
            return false;
        }
        self.failed_previews += 1;
        self.has_asked = false;
        self.log.add(node, "the preview is incomplete: trying again", false);
        true
    }
}

const MOST_FAILED_PREVIEWS: u8 = 2;

impl App {
    /// Gives each node the order, and then acts on the operator's decision about a failed command.
    pub(super) fn begin_run(&mut self, patching: &mut Patching) -> Result<(), Surprise> {
        // In one order for all operators, so that the second one fails at the first node.
        let mut nodes = patching.run.order.nodes.clone();
        nodes.sort();
        let mut stored = patching.run.clone();
        stored.order.continuation = Continuation::New;
        stored.order.reboot = Some(stored.order.reboot_policy());
        for node in &nodes {
            let Some(record) = patching.records.get(node) else { continue };
            let call = match patching.run.order.continuation {
                _ if record.order.is_none() && record.stage == NodeStage::Done => continue,
                _ if record.order.is_none() => NodeCall::Begin(stored),
                // The answer also replaces a record that is older than the confirmation.
                _ if record.driver != patching.driver => NodeCall::Resume(stored),
                Continuation::Retry if record.has_failed() => NodeCall::Reset,
                Continuation::SkipCommand if record.has_failed() => NodeCall::Skip,
                _ => continue,
            };
            if patching.wish == StopWish::AfterAction {
                return Err(Surprise::new("on your request"));
            }
            // An answer that has the wanted effect does not lead here again.
            let is_answered = patching.call(node, &call, PATIENCE, &mut self.context)?;
            return if is_answered {
                Err(Surprise::unknown(format!("{node} does not keep its record")))
            } else {
                Ok(())
            };
        }
        patching.next_node(self.context.now);
        Ok(())
    }

    /// Deletes the records.
    pub(super) fn finish_run(&mut self, patching: &mut Patching) -> Result<(), Surprise> {
        for node in patching.run.order.nodes.clone() {
            let has_record = patching.records.get(&node).is_some_and(|record| record.order.is_some());
            if has_record && !patching.call(&node, &NodeCall::Finish, PATIENCE, &mut self.context)? {
                return Ok(());
            }
            patching.records.entry(node).and_modify(|record| record.order = None);
        }
        patching.enter(PatchPhase::Done, self.context.now);
        Ok(())
    }

    pub(super) fn take_step(
        &mut self,
        patching: &mut Patching,
        node: &NodeName,
        step: PatchStep,
    ) -> Result<(), Surprise> {
        let (stage, command) = (patching.stage_of(node), patching.command_on(node));
        match patching.wish {
            StopWish::AfterAction if !(step.is_action() && patching.has_asked) => {
                return Err(Surprise::new("on your request"));
            }
            StopWish::AfterNode if stage == NodeStage::Waiting && step < PatchStep::Take => {
                return Err(Surprise::new("the terminal was lost"));
            }
            _ => {}
        }

        let has_left = stage != NodeStage::Waiting && standby(self.situation(), node) == Some(true);
        let leaves = |on| Intent::Standby(vec![node.clone()], on);
        let is_over = match step {
            _ if step < PatchStep::Start && stage >= NodeStage::Worked => true,
            PatchStep::Gate | PatchStep::Check if has_left => true,
            PatchStep::Gate => self.await_whole(patching, node)?,
            PatchStep::Check => self.check_reboot(patching, node)?,
            PatchStep::Take => self.mark_stage(patching, node, NodeStage::Taken)?,
            PatchStep::Standby => self.act(patching, node, &leaves(Switch::On))?,
            // A package may have started the stack again, and its scripts may still be at work.
            PatchStep::Stop if command != CommandState::NotStarted => true,
            // Its plan refuses if the others need the vote of this node by now.
            PatchStep::StopAgain if !patching.has_asked && !self.would_reboot_stack(patching, node) => true,
            PatchStep::Stop | PatchStep::StopAgain => {
                self.act(patching, node, &Intent::Stack(StackTask::Stop(node.clone())))?
            }
            PatchStep::Command => self.run_command(patching, node)?,
            PatchStep::Reboot => self.reboot(patching, node)? && self.mark_stage(patching, node, NodeStage::Worked)?,
            // Its stack has started at boot.
            PatchStep::Start if !patching.has_asked && self.is_up(node) => true,
            PatchStep::Start => self.act(patching, node, &Intent::Stack(StackTask::Start(vec![node.clone()])))?,
            PatchStep::Online => self.act(patching, node, &leaves(Switch::Off))?,
            PatchStep::Whole => {
                self.await_whole(patching, node)? && self.mark_stage(patching, node, NodeStage::Done)?
            }
        };
        match PatchStep::ALL.into_iter().find(|next| *next > step) {
            _ if !is_over => {}
            Some(next) => patching.enter(PatchPhase::Working(node.clone(), next), self.context.now),
            None => {
                patching.log.add(node, "done", false);
                patching.next_node(self.context.now);
            }
        }
        Ok(())
    }

    fn mark_stage(&mut self, patching: &mut Patching, node: &NodeName, stage: NodeStage) -> StepResult {
        Ok(patching.stage_of(node) >= stage
            || patching.call(node, &NodeCall::Mark(stage), PATIENCE, &mut self.context)?)
    }

    fn await_whole(&self, patching: &mut Patching, node: &NodeName) -> StepResult {
        let (situation, status) = (self.situation(), Some("hatui status".to_owned()));
        if let Some(news) = patching.past.news(situation) {
            return Err(Surprise::new(news).help(status));
        }
        let gaps = whole::gaps(situation, &patching.run.order.nodes, &patching.run.tolerated);
        if gaps.is_empty() {
            return Ok(true);
        }
        if whole::is_resyncing(situation) {
            patching.since = situation.now;
        }
        let gaps = joined(gaps, "; ");
        if situation.now.since(patching.since) >= WHOLE_LIMIT {
            return Err(
                Surprise::new(format!("the cluster is not whole after {}: {gaps}", span(WHOLE_LIMIT, 0))).help(status)
            );
        }
        patching.wait_for(node, format!("waiting: {gaps}"));
        Ok(false)
    }

    fn check_reboot(&mut self, patching: &mut Patching, node: &NodeName) -> StepResult {
        if !core::mem::replace(&mut patching.has_asked, true) {
            self.queries.series.start(QueryKind::Check, vec![Question::Reboot(node.clone())], &mut self.context);
        }
        let row = self.queries.of(QueryKind::Check).and_then(|query| query.matrix.rows().first());
        let Some(answer) = row.and_then(|row| row.answer.as_ref()) else {
            return if self.queries.is_over(QueryKind::Check) {
                Err(Surprise::unknown("no simulation"))
            } else {
                Ok(false)
            };
        };
        let is_announced = |level, words| {
            level == Outlook::Fine || (level == Outlook::Degraded && patching.run.tolerated.contains(words))
        };
        if let Some(reason) = answer.reasons.iter().find(|reason| !is_announced(reason.level, &reason.words)) {
            if reason.level == Outlook::Unknown && patching.tries_preview_again(node) {
                return Ok(false);
            }
            return Err(Surprise::new(format!("not safe to reboot: {}", reason.words)).help(reason.helps.clone()));
        }
        patching.log.add(node, "safe to reboot", false);
        Ok(true)
    }

    /// Runs an action to its verdict. Its page stays closed.
    fn act(&mut self, patching: &mut Patching, node: &NodeName, intent: &Intent) -> StepResult {
        if !patching.has_asked {
            // Without a terminal, nobody can close a preview.
            if patching.wish == StopWish::AfterNode {
                self.actions.discard(&mut self.context);
            }
            if self.actions.is_active() {
                patching.wait_for(node, "waiting for the end of another action".to_owned());
                return Ok(false);
            }
            // While a node joins, the status lacks what has not been probed yet.
            if !self.situation().is_cluster_idle() && self.context.now.since(patching.since) < WHOLE_LIMIT {
                patching.wait_for(node, "waiting until the cluster is idle".to_owned());
                return Ok(false);
            }
            self.begin_action(intent);
            self.context.screen.close(|overlay| matches!(overlay, Overlay::Action { .. }));
            (patching.has_asked, patching.since) = (true, self.context.now);
        }
        let result = self.follow_action(patching, node, intent);
        // One that has failed stays, with its timeline.
        if result != Ok(false) && self.actions.has_intent(intent) && self.actions.is_active() {
            self.actions.discard(&mut self.context);
        }
        result
    }

    fn follow_action(&mut self, patching: &mut Patching, node: &NodeName, intent: &Intent) -> StepResult {
        let current = self.actions.current_action().filter(|_| self.actions.has_intent(intent));
        let may_wait = self.context.now.since(patching.since) < REFUSAL_LIMIT;
        match current.map(|current| &current.stage) {
            Some(Stage::Running { execution, .. }) => {
                patching.wait_for(node, execution.progress(self.context.now).words);
                Ok(false)
            }
            Some(Stage::Over { verdict, .. }) if verdict.outcome == Outcome::Done => Ok(true),
            Some(Stage::Over { plan, verdict, .. }) => {
                let surprise = Surprise::new(format!("{}: {}", plan.title, verdict.headline()));
                Err(Surprise { is_unknown: verdict.outcome == Outcome::Unknown, ..surprise })
            }
            _ if patching.wish == StopWish::AfterAction => Err(Surprise::new("on your request")),
            None => Err(Surprise::new(format!("{} was cancelled", intent.title()))),
            Some(Stage::Previewing { .. }) => Ok(false),
            Some(Stage::Refused { refusal, .. }) if refusal.is_needless() => Ok(true),
            Some(Stage::Refused { .. }) if may_wait || self.is_reading_for_action() => Ok(false),
            Some(Stage::Refused { refusal, .. }) => {
                let (text, fix) = refusal
                    .reasons
                    .first()
                    .map(|reason| (reason.text.as_str(), reason.fix.clone()))
                    .unwrap_or_default();
                Err(Surprise::new(format!("{} is refused: {text}", refusal.title)).help(fix))
            }
            Some(Stage::Ready { plan, .. }) => {
                match patching.check_plan(node, plan) {
                    Err(surprise) if surprise.is_unknown && patching.tries_preview_again(node) => {
                        self.actions.discard(&mut self.context);
                        return Ok(false);
                    }
                    result => result?,
                }
                if self.context.now.since(patching.since) >= WHOLE_LIMIT {
                    return Err(Surprise::new(format!("{}: the cluster keeps changing", plan.title)));
                }
                let name = plan.confirmation.name.clone();
                let effects = self.confirm_action(&name, false);
                self.context.effects.extend(effects);
                Ok(false)
            }
        }
    }

    fn is_up(&self, node: &NodeName) -> bool {
        self.live().state().node(node).is_some_and(|row| row.state.is_up())
    }

    fn would_reboot_stack(&self, patching: &Patching, node: &NodeName) -> bool {
        let mut voters = self.live().state().quorum.iter().flat_map(|quorum| &quorum.members);
        patching.is_reboot_due(node) && (self.is_up(node) || voters.any(|voter| voter.name == *node))
    }

    /// Nothing is done to a node that someone has brought back meanwhile.
    fn require_standby(&self, node: &NodeName) -> Result<(), Surprise> {
        let is_back = self.situation().is_fresh() && standby(self.situation(), node) == Some(false);
        if is_back { Err(Surprise::new(format!("{node} is not in standby any more"))) } else { Ok(()) }
    }

    fn run_command(&mut self, patching: &mut Patching, node: &NodeName) -> StepResult {
        let Some(record) = patching.records.get(node) else { return Ok(false) };
        let call = match record.command {
            CommandState::NotStarted => {
                self.require_standby(node)?;
                NodeCall::Start(patching.run.order.command.clone())
            }
            state if state == CommandState::Running || record.output_end < record.output_size => NodeCall::Read,
            CommandState::Exited(0) => return Ok(true),
            state => return Err(failed_command(node, state)),
        };
        if let Some(line) = patching.run.order.command_line() {
            patching.wait_for(node, format!("run {line}"));
        }
        patching.call(node, &call, PATIENCE, &mut self.context).map(|_| false)
    }

    /// Checks the next kernel, and reboots the node if that is due.
    fn reboot(&mut self, patching: &mut Patching, node: &NodeName) -> StepResult {
        let Some(record) = patching.records.get(node).filter(|record| !record.has_rebooted) else { return Ok(true) };
        if let Some(fault) = &record.kernel_fault {
            let fix = format!("on {node}: install the module for that kernel; hatui status names the package");
            return Err(Surprise::new(format!("{node} would boot without its DRBD: {fault}")).help(Some(fix)));
        }
        if !patching.is_reboot_due(node) {
            if record.needs_reboot && !core::mem::replace(&mut patching.has_asked, true) {
                let note = Remark::new(RemarkLevel::Note, format!("{node} needs a reboot"));
                patching.remarks.push(note.help("cluster rolling --reboot always"));
            }
            return Ok(true);
        }
        if self.is_own_host(patching, node) {
            let fix = format!("on {node}: systemctl reboot");
            return Err(Surprise::new(format!("{node} needs a reboot, but hatui runs there")).help(Some(fix)));
        }
        if self.context.now.since(patching.since) >= PATIENCE {
            let surprise = Surprise::unknown(format!("{node} has no new boot id after {}", span(PATIENCE, 0)));
            return Err(surprise.help(Some("look at its console".to_owned())));
        }

        let call = if patching.has_asked { NodeCall::Read } else { NodeCall::Restart(record.boot.clone()) };
        if !patching.has_asked {
            self.require_standby(node)?;
        }
        patching.wait_for(node, "reboot, and wait for a new boot id".to_owned());
        patching.has_asked |= patching.call(node, &call, PATIENCE, &mut self.context)?;
        Ok(false)
    }
}
