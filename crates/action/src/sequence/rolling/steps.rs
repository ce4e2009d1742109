//! The steps for one node.

use core::time::Duration;

use super::budget::StepPermit;
use super::order::{Continuation, RebootPolicy};
use super::record::{CommandState, NodeCall, NodeStage, OUTPUT_FILE};
use super::run::{NodeTurn, PatchInput, PatchPhase, Patching, RollingOrder, StopWish};
use super::state::{RunCourse, StepState};
use super::{soak, standby};
use crate::action::intent::Intent;
use crate::forecast::returns::AnnouncedInterruption;
use crate::forecast::whatif::Question;
use crate::model::claim::ClaimWord;
use crate::model::claim::Verdict;
use crate::model::cluster::own_host::is_jump_host;
use crate::model::tools::run_mark::RunTurn;
use crate::model::units::{joined, span};
use crate::model::{Fix, NodeName, NodeState, fix, own, shell, states};
use crate::sequence::downtimes;
use crate::sequence::downtimes::{FAILBACK_TIME, RunDowntime};
use crate::sequence::guard::{Clearance, ExcessKey, RunGuard, lacks_quorum};
use crate::sequence::surprise::Surprise;
use crate::situation::gaps::{self, ClusterGap, ClusterGaps, GapKind, NotWhole, WholeCluster};
use crate::situation::operands::StackTask;
use crate::situation::remark::{Remark, RemarkLevel};
use crate::situation::{Situation, Switch};
use crate::wire::Stamp;

/// How long a node may be silent, and how long a reboot may take.
const PATIENCE: Duration = Duration::from_mins(20);

/// How long the cluster may stay incomplete while no resync makes progress.
const WHOLE_LIMIT: Duration = Duration::from_mins(10);

/// How long a return waits for the tables of its node.
const TABLES_LIMIT: Duration = Duration::from_secs(30);

states! {
    /// A step of the work on a node.
    PatchStep {
        /// The cluster is whole before the node is touched.
        Gate = "cluster whole",
        /// The what-if of its reboot.
        Check = "safe to reboot",
        /// Its record says that it is taken.
        Take = "take the node",
        /// Its services move, while it stays online.
        Vacate = "move the services",
        /// What runs on the nodes that are done must keep working.
        Soak = "soak time",
        /// Its standby.
        Standby = "standby",
        /// The end of the bans that have moved its services.
        LiftBans = "remove the bans",
        /// The stop of Pacemaker and Corosync.
        Stop = "stop the stack",
        /// The user's command.
        Command = "command",
        /// The node's own checkers accept its configuration.
        Verify = "check its files",
        /// The stop of a stack that a package has started.
        StopAgain = "stop the stack again",
        /// The check of the next kernel, and the reboot.
        Reboot = "reboot",
        /// The start of Corosync and Pacemaker.
        Start = "start the stack",
        /// The end of its standby.
        Online = "online",
        /// A service that has failed after the command returns to this node, which has not had it.
        MoveBack = "move back",
        /// The resync, and a sound next failover.
        Whole = "whole again",
    }
}

impl PatchStep {
    fn is_action(self) -> bool {
        matches!(self, Self::Vacate | Self::Standby | Self::Stop | Self::StopAgain)
            || (self.brings_back() && self != Self::Whole)
    }

    pub(super) fn brings_back(self) -> bool {
        self == Self::LiftBans || self >= Self::Start
    }
}

/// Whether a step is over.
pub(super) type StepResult = Result<bool, Surprise>;

pub(super) fn failed_command(node: &NodeName, state: CommandState) -> Surprise {
    let surprise = match state {
        CommandState::Exited(code) => Surprise::new(format!("the command has failed on {node}: exit code {code}")),
        _ => Surprise::unknown(format!("the result of the command on {node} is unknown: it has left no exit code")),
    };
    surprise.help(Fix::advice(format!("find the cause on {node}; the output is in {OUTPUT_FILE}")))
}

pub(super) fn stopped_by(missing: &NotWhole, cause: String) -> Surprise {
    let names: Vec<String> = gaps::lines(missing.gaps()).into_iter().flat_map(|line| line.names).collect();
    Surprise::new(cause).help(if names.is_empty() { Fix::from(shell!["status"]) } else { gaps::allowing(&names) })
}

impl Patching {
    fn next_node(&mut self, situation: Situation<'_>) {
        let waiting = self.run.order.nodes.iter().find(|node| self.stage_of(node) != NodeStage::Done);
        let next = self.open_node().or(waiting).cloned();
        let Some(node) = next else { return self.enter(PatchPhase::Finishing, situation.now) };
        self.guard = RunGuard::new(self.budget(&node, situation), situation);
        if let Some(obstacle) = self.obstacle.take() {
            self.guard.note(ExcessKey::Step, obstacle, situation.now);
        }
        self.enter(PatchPhase::Working(node, PatchStep::Gate), situation.now);
    }

    pub fn is_reboot_due(&self, node: &NodeName) -> bool {
        let policy = self.run.order.reboot_policy();
        let record = self.records.get(node).filter(|record| !record.has_rebooted);
        record.is_some_and(|record| {
            policy == RebootPolicy::Always || (policy == RebootPolicy::IfNeeded && record.needs_reboot)
        })
    }

    /// Logs what a step waits for, once.
    pub(super) fn wait_for(&mut self, node: &NodeName, awaited: String) {
        if awaited != self.awaited {
            self.log.add(node, awaited.as_str(), false);
        }
        self.awaited = awaited;
        self.awaited_gap = None;
    }

    /// While the first gap stays the same, nothing more is logged: its figures change all the time.
    fn wait_for_gaps(&mut self, node: &NodeName, missing: &NotWhole) {
        let awaited = format!("waiting: {missing}");
        let first = missing.gaps().first().map(ClusterGap::identity);
        if first.is_some() && first == self.awaited_gap {
            self.awaited = awaited;
        } else {
            self.wait_for(node, awaited);
            self.awaited_gap = first;
        }
    }

    pub fn action_progress(&mut self, progress: &str) {
        if let PatchPhase::Working(node, _) = self.phase.clone()
            && !progress.is_empty()
        {
            self.wait_for(&node, progress.to_owned());
        }
    }

    /// Sets the mark, gives each node the order, and then acts on the operator's decision about a failed command.
    pub(super) fn begin_run(&mut self, situation: Situation<'_>) -> Result<(), Surprise> {
        if !self.claim(self.open_node().cloned().as_slice(), situation)? || !self.read_missing_records(situation)? {
            return Ok(());
        }
        // Release 0.5.0 sets no mark.
        let mut orders = self.records.values().filter_map(|record| record.order.as_ref());
        if self.run.order.continuation == Continuation::New && orders.any(|order| order.id != self.run.id) {
            return Err(Surprise::new("another rolling maintenance has begun"));
        }
        // In one order for all operators, so that the second one fails at the first node.
        let mut nodes = self.run.order.nodes.clone();
        nodes.sort();
        let mut stored = self.run.clone();
        stored.order.continuation = Continuation::New;
        stored.order.reboot = Some(stored.order.reboot_policy());
        for node in &nodes {
            let Some(record) = self.records.get(node) else { continue };
            let call = match self.run.order.continuation {
                _ if record.order.is_none() && record.stage == NodeStage::Done => continue,
                _ if record.order.is_none() => NodeCall::Begin(stored),
                // The answer also replaces a record that is older than the confirmation.
                _ if record.driver != self.driver => NodeCall::Resume(stored),
                _ if self.is_rescue() => continue,
                Continuation::Retry if record.has_failed() => NodeCall::Reset,
                Continuation::SkipCommand if record.has_failed() => NodeCall::Skip,
                _ => continue,
            };
            if self.wish == StopWish::AfterAction {
                return Err(Surprise::new("on your request"));
            }
            // An answer that has the wanted effect does not lead here again.
            let is_answered = self.call(node, &call, PATIENCE, situation)?;
            return if is_answered {
                Err(Surprise::unknown(format!("{node} does not keep its record")))
            } else {
                Ok(())
            };
        }
        self.next_node(situation);
        Ok(())
    }

    /// Gets the mark to name a node. A partition without quorum gets no new configuration.
    fn claim(&mut self, nodes: &[NodeName], situation: Situation<'_>) -> StepResult {
        if self.is_rescue() {
            return Ok(true);
        }
        let progress = self.mark.claim(nodes, RunTurn::new(situation.now), situation)?;
        Ok(self.is_marked(progress))
    }

    /// Deletes the records, and then the mark.
    pub(super) fn finish_run(&mut self, situation: Situation<'_>) -> Result<(), Surprise> {
        // A resume can have no node left, and its result needs the same evidence.
        let last = self.run.order.nodes.last().filter(|_| !self.is_abandoning() && self.turns.is_empty()).cloned();
        if let Some(node) = last.filter(|_| !self.state.has_asked()) {
            if self.await_whole(&node, situation)?.is_none() {
                return Ok(());
            }
            self.state.ask();
        }
        for node in self.run.order.nodes.clone() {
            let has_record = self.records.get(&node).is_some_and(|record| record.order.is_some());
            if has_record && !self.call(&node, &NodeCall::Finish, PATIENCE, situation)? {
                return Ok(());
            }
            self.records.entry(node).and_modify(|record| record.order = None);
        }
        let progress = self.mark.release(situation)?;
        if self.is_marked(progress) {
            self.enter(PatchPhase::Done, situation.now);
        }
        Ok(())
    }

    pub(super) fn take_step(
        &mut self,
        node: &NodeName,
        step: PatchStep,
        input: &PatchInput<'_>,
    ) -> Result<(), Surprise> {
        let (situation, now) = (input.situation, input.situation.now);
        let (stage, command) = (self.stage_of(node), self.command_on(node));
        let has_bans = !soak::bans(node, situation).is_empty();
        match self.wish {
            StopWish::AfterAction if step == PatchStep::LiftBans => {}
            StopWish::AfterAction if has_bans && step < PatchStep::LiftBans && !self.state.is_asking() => {
                self.course = RunCourse::Retreat(step);
                self.enter(PatchPhase::Working(node.clone(), PatchStep::LiftBans), now);
                return Ok(());
            }
            StopWish::AfterAction if !(step.is_action() && self.state.has_asked()) => {
                return Err(Surprise::new("on your request"));
            }
            StopWish::AfterNode if stage == NodeStage::Waiting && step < PatchStep::Take => {
                return Err(Surprise::new("the terminal was lost"));
            }
            _ => {}
        }
        if step >= PatchStep::Take && !self.turns.contains_key(node) {
            let turn = NodeTurn {
                began: now,
                ended: None,
                downtimes: Vec::new(),
                unseen: Duration::ZERO,
                began_in_outage: self.guard.outage(situation).is_some(),
                fencing: Vec::new(),
                has_started_again: false,
            };
            self.turns.insert(node.clone(), turn);
        }

        let permit = self.permit(node, step, input)?;
        if permit == StepPermit::Skip && !self.state.has_asked() {
            self.taken.pop();
        }
        let has_left = stage != NodeStage::Waiting && standby(situation, node) == Some(true);
        let is_over = match step {
            _ if permit != StepPermit::Go => permit == StepPermit::Skip,
            PatchStep::Command if self.is_rescue() && command == CommandState::Running => {
                self.run_command(node, situation)?
            }
            _ if step < PatchStep::Start && (stage >= NodeStage::Worked || self.is_rescue()) => true,
            PatchStep::Gate | PatchStep::Check
                if has_left || (soak::is_banned(node, situation) && stage != NodeStage::Waiting) =>
            {
                true
            }
            PatchStep::Gate => self.await_whole(node, situation)?.is_some(),
            PatchStep::Check => self.check_reboot(node, input)?,
            PatchStep::Take => {
                self.claim(core::slice::from_ref(node), situation)?
                    && self.mark_stage(node, NodeStage::Taken, situation)?
            }
            PatchStep::Vacate => self.vacate(node, situation),
            PatchStep::Soak => self.soak(node, input),
            PatchStep::LiftBans => self.lift_bans(node, situation),
            PatchStep::MoveBack => self.move_back(node, situation),
            PatchStep::Standby if has_left && !self.state.has_asked() => true,
            PatchStep::Standby => match self.take_away(Intent::Standby(vec![node.clone()], Switch::On), now) {
                // The way back lifts the bans.
                failure @ Err(_) if has_bans => self.noting(failure, situation),
                result => result?,
            },
            // A package may have started the stack again, and its scripts may still be at work.
            PatchStep::Stop if command != CommandState::NotStarted => true,
            // Its plan refuses if the others need the vote of this node by now.
            PatchStep::StopAgain if !self.state.has_asked() && !self.would_reboot_stack(node, situation) => true,
            PatchStep::Stop | PatchStep::StopAgain => {
                self.take_away(Intent::Stack(StackTask::Stop(node.clone())), now)?
            }
            PatchStep::Command => self.run_command(node, situation)?,
            PatchStep::Verify => self.verify(node).map(|()| true)?,
            PatchStep::Reboot => self.reboot(node, input)? && self.mark_stage(node, NodeStage::Worked, situation)?,
            PatchStep::Start if self.is_rescue() => self.start_stack(self.nodes_away(), now)?,
            // It has started at boot.
            PatchStep::Start if !self.state.has_asked() && has_whole_stack(node, situation) => true,
            PatchStep::Start if self.awaits_tables(input) => false,
            PatchStep::Start => self.start_stack(vec![node.clone()], now)?,
            PatchStep::Online if !self.state.has_asked() && self.only_votes(node, situation) => true,
            // Without the node, the preview would lack what returns to it.
            PatchStep::Online if !self.state.has_asked() && !is_up(node, situation) => self.await_join(node, now)?,
            PatchStep::Online => self.stays_in_standby(node) || self.end_standby(node, now)?,
            PatchStep::Whole => return self.end_turn(node, situation),
        };
        if let Some(next) = PatchStep::ALL.into_iter().find(|next| is_over && *next > step) {
            self.enter(PatchPhase::Working(node.clone(), next), now);
        }
        Ok(())
    }

    /// Since when the tables of the nodes must have been read: the command or the boot may have started a server.
    pub fn wants_tables_since(&self) -> Option<Stamp> {
        let is_returning = matches!(self.phase, PatchPhase::Working(_, PatchStep::Start)) && !self.state.has_asked();
        is_returning.then_some(self.since)
    }

    fn awaits_tables(&self, input: &PatchInput<'_>) -> bool {
        let situation = input.situation;
        let is_urgent = self.guard.outage(situation).is_some() || lacks_quorum(situation);
        input.tables_read_at < self.wants_tables_since() && situation.now.since(self.since) < TABLES_LIMIT && !is_urgent
    }

    fn await_join(&mut self, node: &NodeName, now: Stamp) -> StepResult {
        if now.since(self.since) >= WHOLE_LIMIT {
            return Err(
                Surprise::new(format!("{node} has not joined after {}", span(WHOLE_LIMIT, 0))).help(shell!["status"])
            );
        }
        self.wait_for(node, format!("wait until {node} has joined"));
        Ok(false)
    }

    fn end_turn(&mut self, node: &NodeName, situation: Situation<'_>) -> Result<(), Surprise> {
        let now = situation.now;
        if self.is_rescue() {
            let nodes = joined(self.nodes_away(), ", ");
            return Err(Surprise::new(format!("the cluster had no quorum, so this has only brought {nodes} back")));
        }
        if self.stage_of(node) < NodeStage::Done {
            let lacks_part = is_up(node, situation) && situation.is_fresh() && !has_whole_stack(node, situation);
            if let Some(turn) = self.turns.get_mut(node).filter(|turn| lacks_part && !turn.has_started_again) {
                turn.has_started_again = true;
                self.enter(PatchPhase::Working(node.clone(), PatchStep::Start), now);
                return Ok(());
            }
            if self.await_whole(node, situation)?.is_none()
                || self.awaits_failback(node, situation)
                || !self.mark_stage(node, NodeStage::Done, situation)?
            {
                return Ok(());
            }
        }
        self.log.add(node, "done", false);
        self.turns.entry(node.clone()).and_modify(|turn| turn.ended = Some(now));
        for RunDowntime { service, down, .. } in self.turns.get(node).into_iter().flat_map(|turn| &turn.downtimes) {
            let limit = self.run.order.limits.pause.filter(|_| !self.stays_down(node).contains(&service));
            if let Some(excess) = downtimes::excess(service, down.most(), limit) {
                return Err(Surprise::new(excess));
            }
        }
        self.next_node(situation);
        Ok(())
    }

    /// Whether a service has still to return to a node as announced. Its pause belongs to that node's turn.
    fn awaits_failback(&mut self, node: &NodeName, situation: Situation<'_>) -> bool {
        let is_due = |one: &&AnnouncedInterruption| {
            let place = situation.find(&one.service).and_then(|found| found.root.only_node());
            one.node == *node && one.standby == Switch::Off && place.is_some_and(|place| !one.to.contains(place))
        };
        let due =
            self.run.interruptions.iter().find(is_due).filter(|_| situation.now.since(self.since) < FAILBACK_TIME);
        let Some(service) = due.map(|one| one.service.clone()) else { return false };
        self.wait_for(node, format!("waiting: the return of {service}"));
        true
    }

    fn mark_stage(&mut self, node: &NodeName, stage: NodeStage, situation: Situation<'_>) -> StepResult {
        Ok(self.stage_of(node) >= stage || self.call(node, &NodeCall::Mark(stage), PATIENCE, situation)?)
    }

    /// `None`: it is waited for. Waiting does not end a failure.
    fn await_whole(&mut self, node: &NodeName, situation: Situation<'_>) -> Result<Option<WholeCluster>, Surprise> {
        let found = ClusterGaps::of(situation);
        let remaining: Vec<ClusterGap> = found.gaps.iter().filter(|gap| !gap.is_minor).cloned().collect();
        let missing = match found.judge(|gap| self.tolerates(gap)) {
            Ok(whole) => {
                self.remaining_gaps = remaining;
                self.whole = Some(whole.clone());
                return Ok(Some(whole));
            }
            Err(missing) => missing,
        };
        let failures: Vec<ClusterGap> =
            missing.gaps().iter().filter(|gap| gap.kind == GapKind::Failure).cloned().collect();
        if !failures.is_empty() {
            let failures = NotWhole::Gaps(failures);
            return Err(stopped_by(&failures, failures.to_string()));
        }
        if gaps::is_resyncing(situation) {
            self.since = situation.now;
        }
        if situation.now.since(self.since) >= WHOLE_LIMIT {
            return Err(stopped_by(
                &missing,
                format!("the cluster is not fully redundant after {}: {missing}", span(WHOLE_LIMIT, 0)),
            ));
        }
        self.wait_for_gaps(node, &missing);
        Ok(None)
    }

    fn check_reboot(&mut self, node: &NodeName, input: &PatchInput<'_>) -> StepResult {
        let question = Question::Reboot(node.clone());
        if self.state.ask() {
            self.orders.push(RollingOrder::Check(vec![question]));
            return Ok(false);
        }
        let Some(checks) = input.checks else { return Ok(false) };
        let answer = checks.answers().find(|answer| answer.question == question);
        if answer.is_none_or(|answer| answer.outlook == Verdict::Unknown) && self.state.tries_again() {
            self.log.add(node, "the preview is incomplete: trying again", false);
            return Ok(false);
        }
        let answer = answer.ok_or_else(|| Surprise::unknown("no simulation"))?;
        let mut open =
            self.departure_gaps(node, answer, input.situation).map_err(|why| why.of("not safe to reboot"))?;
        open.retain(|gap| !self.tolerates(gap));
        if !open.is_empty() {
            let missing = NotWhole::Gaps(open);
            return Err(stopped_by(&missing, format!("not safe to reboot: {missing}")));
        }
        self.log.add(node, checks.claims(&question).whole(input.situation).statement(ClaimWord::SafeToReboot), false);
        Ok(true)
    }

    /// An upgrade can bring a program that refuses the old configuration.
    fn verify(&self, node: &NodeName) -> Result<(), Surprise> {
        let gap = ClusterGap::new(GapKind::Return, &["files", node], "");
        match self.records.get(node).map(|record| joined(&record.refusals, "; ")) {
            Some(refusals) if !refusals.is_empty() && !self.tolerates(&gap) => Err(Surprise::new(refusals)
                .help(Fix::advice(format!("correct it on {node}, or accept it with --allow {}", gap.name())))),
            _ => Ok(()),
        }
    }

    pub(super) fn would_reboot_stack(&self, node: &NodeName, situation: Situation<'_>) -> bool {
        let mut voters = situation.cluster.state().quorum.iter().flat_map(|quorum| &quorum.members);
        self.is_reboot_due(node) && (is_up(node, situation) || voters.any(|voter| voter.name == *node))
    }

    /// A call can wait long for its node. After a doubt, that node first tells whether the call has arrived.
    fn clearance_for_call(&mut self, node: &NodeName, situation: Situation<'_>) -> Result<Option<Clearance>, Surprise> {
        require_standby(node, situation)?;
        let clearance = self.guard.clearance(situation);
        if clearance.is_none() && self.call(node, &NodeCall::Read, PATIENCE, situation)? {
            self.state = StepState::NEW;
        }
        Ok(clearance)
    }

    fn run_command(&mut self, node: &NodeName, situation: Situation<'_>) -> StepResult {
        let Some(record) = self.records.get(node) else { return Ok(false) };
        let is_late = |limit: &Duration| situation.now.since(self.since) >= *limit;
        let call = match (record.command, self.run.order.limits.command_time.filter(is_late)) {
            (CommandState::NotStarted, _) => {
                let Some(clearance) = self.clearance_for_call(node, situation)? else { return Ok(false) };
                NodeCall::Start(self.run.order.command.clone(), clearance)
            }
            (CommandState::Running, None) => NodeCall::Read,
            (CommandState::Running, Some(limit)) => {
                let surprise =
                    Surprise::unknown(format!("the command is still running on {node} after {}", span(limit, 0)));
                return Err(surprise.help(Fix::advice(format!("hatui never kills it; its output is in {OUTPUT_FILE}"))));
            }
            (CommandState::Exited(0) | CommandState::Skipped, _) => return Ok(true),
            (state, _) => return Err(failed_command(node, state)),
        };
        if let Some(line) = self.run.order.command_line() {
            self.wait_for(node, format!("run {line}"));
        }
        self.call(node, &call, PATIENCE, situation).map(|_| false)
    }

    /// Checks that the node can return with what is installed now, and reboots it if that is due.
    fn reboot(&mut self, node: &NodeName, input: &PatchInput<'_>) -> StepResult {
        let situation = input.situation;
        let Some(record) = self.records.get(node) else { return Ok(true) };
        let installed = record.feature_set.as_ref().filter(|_| !self.state.has_asked() && !is_up(node, situation));
        if let Some(why) = installed.and_then(|set| situation.status()?.join_obstacle(node, set)) {
            return Err(Surprise::new(format!("{node} cannot rejoin: {why}"))
                .help(Fix::advice(format!("upgrade Pacemaker on {node}"))));
        }
        if record.has_rebooted {
            return Ok(true);
        }
        if let Some(fault) = &record.kernel_fault {
            let fix = fix![
                format!("on {node}: install the module for that kernel; "),
                shell!["status"],
                " names the package"
            ];
            return Err(Surprise::new(format!("{node} would boot without its DRBD: {fault}")).help(fix));
        }
        if !self.is_reboot_due(node) {
            if record.needs_reboot && self.state.ask() {
                let note = Remark::new(RemarkLevel::Note, format!("{node} needs a reboot"));
                self.remarks.push(note.help(own!["cluster", "rolling", "--reboot", "always"]));
            }
            return Ok(true);
        }
        if self.is_own_host(node, input) {
            let fix = format!("on {node}: systemctl reboot");
            return Err(Surprise::new(format!("{node} needs a reboot, but hatui runs there")).help(Fix::advice(fix)));
        }
        // The run could not watch the nodes that have the services, nor bring this one back.
        if is_jump_host(node, situation.cluster) {
            let fix = format!("connect through another jump host, or on {node}: systemctl reboot");
            let surprise = Surprise::new(format!("{node} needs a reboot, but hatui connects through it"));
            return Err(surprise.help(Fix::advice(fix)));
        }
        if situation.now.since(self.since) >= PATIENCE {
            let surprise = Surprise::unknown(format!("{node} has no new boot id after {}", span(PATIENCE, 0)));
            return Err(surprise.help(Fix::advice("look at its console")));
        }

        let call = if self.state.has_asked() {
            NodeCall::Read
        } else {
            let boot = record.boot.clone();
            let Some(clearance) = self.clearance_for_call(node, situation)? else { return Ok(false) };
            NodeCall::Restart(boot, clearance)
        };
        self.wait_for(node, "reboot, and wait for a new boot id".to_owned());
        if self.call(node, &call, PATIENCE, situation)? {
            self.state.ask();
        }
        Ok(false)
    }
}

pub(super) fn is_up(node: &NodeName, situation: Situation<'_>) -> bool {
    situation.state(node).is_some_and(NodeState::is_up)
}

/// Whether Pacemaker, Corosync and any qdevice run on a node.
fn has_whole_stack(node: &NodeName, situation: Situation<'_>) -> bool {
    let mut gaps = ClusterGaps::of(situation).gaps.into_iter();
    is_up(node, situation) && !gaps.any(|gap| gap.kind == GapKind::Stack && gap.nodes.contains(node))
}

/// Nothing is done to a node that someone has brought back meanwhile.
fn require_standby(node: &NodeName, situation: Situation<'_>) -> Result<(), Surprise> {
    let is_back = situation.is_fresh() && standby(situation, node) == Some(false);
    if is_back { Err(Surprise::new(format!("{node} is not in standby any more"))) } else { Ok(()) }
}
