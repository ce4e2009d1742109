//! Rolling maintenance with a command: one preview and one confirmation, then each node in turn.
//!
//! Standby, stop, start and online are ordinary actions. Each is confirmed only if its own preview stays within the first one.
//! Each step reads from the node's record and from the cluster whether it is due, so a resumed run simply begins again.

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use super::calls::Calls;
use super::client::{ClientOffer, RunClient};
use super::order::{Continuation, PatchOrder};
use super::record::{CommandState, NodeStage, RollingRecord, StoredOrder};
use super::state::{RunCourse, StepState};
use super::steps::PatchStep;
use crate::action::Stopwatch;
use crate::action::intent::Intent;
use crate::action::open_outage::{OpenOutage, offline_nodes};
use crate::forecast::returns::{ReturnAnswer, ReturnQuestion};
use crate::forecast::whatif::{Matrix, Question};
use crate::model::claim::{Claim, ClaimWord};
use crate::model::cluster::fencing::attempts::DeviceAttempt;
use crate::model::tools::run_mark::{RunKind, RunMark};
use crate::model::{NodeName, NodeState, ResourceId, Text};
use crate::sequence::downtimes::{self, RunDowntime};
use crate::sequence::drill::client::ServiceClient;
use crate::sequence::follower::{ActionFollower, OrderEnd};
use crate::sequence::guard::RunGuard;
use crate::sequence::logins;
use crate::sequence::mark::{MarkKeeper, MarkOrder, MarkProgress};
use crate::sequence::surprise::Surprise;
use crate::situation::Situation;
use crate::situation::gaps::{ClusterGap, ClusterGaps, GapKind, WholeCluster};
use crate::situation::remark::Remark;
use crate::wire::{Argv, NodeKey, Stamp};

/// The number of lines that the log keeps.
const LOG_LENGTH: usize = 2000;

/// What the session must do.
#[derive(Debug)]
pub enum RollingOrder {
    /// Run this query, and pass its end to [`Patching::call_ended`].
    Read {
        node: NodeName,
        key: NodeKey,
        argv: Argv,
    },
    /// The same for a change.
    Change {
        node: NodeName,
        key: NodeKey,
        argv: Argv,
    },
    Mark(MarkOrder),
    /// Ask the scheduler, and set [`Patching::itinerary`].
    Itinerary {
        key: NodeKey,
        question: ReturnQuestion,
    },
    /// Ask these questions, for [`PatchInput::checks`].
    Check(Vec<Question>),
    /// Follow this action with [`Patching::objection`], and call [`Patching::action_ended`].
    Act(Box<ActionFollower>),
}

pub struct PatchInput<'a> {
    pub situation: Situation<'a>,
    pub stopwatch: &'a Stopwatch,
    /// The answers to the last questions; `None`: they are being asked.
    pub checks: Option<&'a Matrix>,
    /// When the last complete reading of the nodes' tables began.
    pub tables_read_at: Option<Stamp>,
    pub client: Option<&'a ServiceClient>,
}

#[derive(Debug)]
pub struct Patching {
    /// Its nodes are in the order of their turns.
    pub run: StoredOrder,
    /// The name under which this preview changes the records and the mark.
    pub(super) driver: String,
    pub phase: PatchPhase,
    /// When the phase or its step began.
    pub(super) since: Stamp,
    pub confirmed_at: Option<Stamp>,
    pub records: BTreeMap<NodeName, RollingRecord>,
    pub turns: BTreeMap<NodeName, NodeTurn>,
    pub(super) calls: Calls,
    pub mark: MarkKeeper,
    pub(super) orders: Vec<RollingOrder>,
    pub itinerary: Option<ReturnAnswer>,
    /// The refusals and warnings of the preview, and the notes of the run.
    pub remarks: Vec<Remark>,
    /// The gaps that this preview has listed.
    pub listed: Vec<ClusterGap>,
    /// Those that were left after the last node, and on which redundancy depends.
    pub remaining_gaps: Vec<ClusterGap>,
    /// The last evidence that the cluster was whole.
    pub(super) whole: Option<WholeCluster>,
    /// Whether clients notice the turn of each node, if no service moves.
    pub(super) undisturbed: BTreeMap<NodeName, Claim>,
    /// How long each node waits for its command.
    pub soaks: BTreeMap<NodeName, Duration>,
    pub client: RunClient,
    /// The service whose client has had no answer in that time.
    pub(super) unanswered: Option<ResourceId>,
    /// The services that it has tried to move back after a failure.
    pub(super) moved_back: Vec<ResourceId>,
    /// How often the removal of the bans was begun again.
    pub(super) repeated_lifts: u8,
    pub course: RunCourse,
    /// Why this resume only brings its node back, as its preview has said.
    pub(super) obstacle: Option<Surprise>,
    pub(super) state: StepState,
    /// That of the present turn.
    pub guard: RunGuard,
    /// What the present step waits for.
    pub awaited: String,
    /// The identity of the first gap, if it waits for gaps.
    pub(super) awaited_gap: Option<String>,
    pub wish: StopWish,
    /// The node and the step at which the run has stopped; `None`: it was between two nodes.
    pub stopped_at: Option<(NodeName, PatchStep)>,
    /// What was down when the run stopped.
    pub outage: Option<OpenOutage>,
    /// The nodes that were offline then, as sentences.
    pub offline: Vec<String>,
    /// The services that its last turn has interrupted, and where they ran then.
    pub places: BTreeMap<ResourceId, NodeName>,
    /// Whether the unfinished node was online then, and had no work half done.
    pub is_back: bool,
    /// Its bans that were left then.
    pub bans: Vec<Text>,
    /// While no node answers, the commands that bring the unfinished one back.
    pub by_hand: Option<String>,
    /// Whether the unfinished node was out of standby then.
    pub has_ended_standby: bool,
    /// Whether it was online then.
    pub was_online: bool,
    pub log: PatchLog,
    /// Each step that this hatui has begun, oldest first.
    pub taken: Vec<TakenStep>,
}

#[derive(Debug)]
pub struct TakenStep {
    pub node: NodeName,
    pub step: PatchStep,
    pub began: Stamp,
    pub ended: Option<Stamp>,
}

/// What this hatui has seen of the work on one node.
#[derive(Debug)]
pub struct NodeTurn {
    pub began: Stamp,
    pub ended: Option<Stamp>,
    pub downtimes: Vec<RunDowntime>,
    /// The time without a status.
    pub unseen: Duration,
    /// Whether a service was down already, perhaps since before hatui was started.
    pub began_in_outage: bool,
    pub fencing: Vec<DeviceAttempt>,
    /// Whether its stack was started a second time, for a part that had stopped meanwhile.
    pub(super) has_started_again: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PatchPhase {
    /// The nodes are asked for their records.
    Reading,
    Previewing,
    /// These actions are still to be planned, from the end of the list.
    Planning(Vec<Intent>),
    Refused,
    Ready,
    /// The cluster gets the mark, and the nodes get the order.
    Beginning,
    Working(NodeName, PatchStep),
    /// The records and the mark are deleted.
    Finishing,
    /// The mark is changed to say that the run has stopped.
    Stopping(Surprise),
    Done,
    Stopped(Surprise),
}

/// When the operator wants the run to end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum StopWish {
    No,
    /// The terminal is gone.
    AfterNode,
    AfterAction,
}

#[derive(Debug, Default)]
pub struct PatchLog {
    pub lines: VecDeque<PatchLine>,
    /// With those that were dropped.
    pub total: usize,
}

#[derive(Debug)]
pub struct PatchLine {
    pub node: NodeName,
    pub text: Text,
    /// Whether the user's command has printed it.
    pub is_output: bool,
}

impl PatchLog {
    pub(super) fn add(&mut self, node: &NodeName, text: impl Into<Text>, is_output: bool) {
        if self.lines.len() == LOG_LENGTH {
            self.lines.pop_front();
        }
        self.lines.push_back(PatchLine { node: node.clone(), text: text.into(), is_output });
        self.total += 1;
    }
}

impl Patching {
    pub fn final_claim(&self) -> Option<&Claim> {
        if self.phase == PatchPhase::Done { self.whole.as_ref().map(WholeCluster::claim) } else { None }
    }

    /// What is expected of a node's turn in which no service moves.
    pub fn without_interruption(&self, node: &NodeName) -> String {
        self.undisturbed
            .get(node)
            .map_or_else(|| "not previewed".to_owned(), |claim| claim.statement(ClaimWord::InterruptsNothing))
    }

    /// `id`: unique among all sessions. `operator`: `USER@HOST`.
    pub fn new(id: String, order: PatchOrder, client: ClientOffer, operator: &str, now: Stamp) -> Self {
        Self {
            driver: id.clone(),
            mark: MarkKeeper::new(RunMark::new(RunKind::Rolling, &id, operator, now)),
            run: StoredOrder { id, order, ..StoredOrder::default() },
            phase: PatchPhase::Reading,
            since: now,
            confirmed_at: None,
            records: BTreeMap::new(),
            turns: BTreeMap::new(),
            calls: Calls::default(),
            orders: Vec::new(),
            itinerary: None,
            remarks: Vec::new(),
            listed: Vec::new(),
            remaining_gaps: Vec::new(),
            whole: None,
            undisturbed: BTreeMap::new(),
            soaks: BTreeMap::new(),
            client: RunClient::new(client),
            unanswered: None,
            moved_back: Vec::new(),
            repeated_lifts: 0,
            course: RunCourse::Forward,
            obstacle: None,
            state: StepState::NEW,
            guard: RunGuard::default(),
            awaited: String::new(),
            awaited_gap: None,
            wish: StopWish::No,
            stopped_at: None,
            outage: None,
            offline: Vec::new(),
            places: BTreeMap::new(),
            is_back: false,
            bans: Vec::new(),
            by_hand: None,
            has_ended_standby: false,
            was_online: false,
            log: PatchLog::default(),
            taken: Vec::new(),
        }
    }

    pub fn is_running(&self) -> bool {
        use PatchPhase::{Beginning, Finishing, Stopping, Working};
        matches!(self.phase, Beginning | Working(..) | Finishing | Stopping(_))
    }

    pub fn is_previewing(&self) -> bool {
        matches!(self.phase, PatchPhase::Reading | PatchPhase::Previewing | PatchPhase::Planning(_))
    }

    pub fn is_over(&self) -> bool {
        matches!(self.phase, PatchPhase::Refused | PatchPhase::Done)
    }

    pub fn is_abandoning(&self) -> bool {
        self.run.order.continuation == Continuation::Abandon
    }

    pub fn stage_of(&self, node: &NodeName) -> NodeStage {
        self.records.get(node).map_or(NodeStage::Waiting, |record| record.stage)
    }

    pub fn command_on(&self, node: &NodeName) -> CommandState {
        self.records.get(node).map_or(CommandState::NotStarted, |record| record.command)
    }

    /// Whether the command has begun on a node, also before a retry.
    pub fn was_worked_on(&self, node: &NodeName) -> bool {
        let has_traces = |record: &RollingRecord| !record.versions_before.is_empty() || record.output_end > 0;
        self.command_on(node) != CommandState::NotStarted || self.records.get(node).is_some_and(has_traces)
    }

    /// The node that has left and is not whole again.
    pub fn open_node(&self) -> Option<&NodeName> {
        self.run.order.nodes.iter().find(|node| self.stage_of(node).is_open())
    }

    /// The option that continues the run which the nodes have; `None`: they have none.
    pub fn way_on(&self) -> Option<&'static str> {
        let has_run = self.records.values().any(|record| record.order.is_some());
        has_run.then(|| if self.records.values().any(RollingRecord::has_failed) { "--retry" } else { "--resume" })
    }

    /// 0: done or possible. 2: refused or stopped. 3: unknown.
    pub fn exit_code(&self) -> u8 {
        match &self.phase {
            PatchPhase::Done | PatchPhase::Ready => 0,
            PatchPhase::Refused | PatchPhase::Stopped(Surprise { is_unknown: false, .. }) => 2,
            _ => 3,
        }
    }

    pub fn confirm(&mut self, situation: Situation<'_>) {
        if self.phase != PatchPhase::Ready {
            return;
        }
        self.confirmed_at = Some(situation.now);
        self.remarks.clear();
        if self.is_abandoning() {
            return self.enter(PatchPhase::Finishing, situation.now);
        }
        // They are read again, once the mark is set.
        if self.run.order.continuation == Continuation::New {
            self.records.retain(|node, _| self.run.order.nodes.contains(node));
        }
        self.enter(PatchPhase::Beginning, situation.now);
    }

    /// Takes one step as far as it goes. Call it after each event, and again when the phase has changed.
    pub fn next_orders(&mut self, input: &PatchInput<'_>) -> Vec<RollingOrder> {
        let situation = input.situation;
        for turn in self.turns.values_mut().filter(|turn| turn.ended.is_none()) {
            let earlier =
                core::mem::replace(&mut turn.downtimes, downtimes::since(turn.began, situation, input.stopwatch));
            if !self.guard.surprises.is_empty() {
                downtimes::keep_dropped(earlier, &mut turn.downtimes, situation);
            }
            turn.unseen = input.stopwatch.unseen_time(turn.began);
            turn.fencing = situation.cluster.fence_attempts(turn.began).into_iter().cloned().collect();
        }
        if self.is_running() {
            self.client.follow(input.client, situation.now);
        }
        self.name_way_back(situation);
        let result = match self.phase.clone() {
            PatchPhase::Reading => self.read_records(situation),
            PatchPhase::Previewing => self.judge_order(input),
            PatchPhase::Planning(intents) => self.plan_actions(intents, input),
            PatchPhase::Beginning if !self.has_tried_client(input) => Ok(()),
            PatchPhase::Beginning => self.begin_run(situation),
            PatchPhase::Working(node, step) => self.take_step(&node, step, input),
            PatchPhase::Finishing => self.finish_run(situation),
            PatchPhase::Stopping(surprise) => {
                self.leave_mark(surprise, situation);
                Ok(())
            }
            // What its result says about the present stays true.
            PatchPhase::Stopped(_) if situation.is_fresh() => {
                self.note_present(situation);
                Ok(())
            }
            PatchPhase::Refused | PatchPhase::Ready | PatchPhase::Done | PatchPhase::Stopped(_) => Ok(()),
        };
        match result {
            Err(surprise) if self.is_previewing() => self.refuse(surprise, situation.now),
            Err(surprise) => self.stop(surprise, situation),
            Ok(()) => {}
        }
        core::mem::take(&mut self.orders)
    }

    pub(super) fn enter(&mut self, phase: PatchPhase, now: Stamp) {
        if let Some(last) = self.taken.last_mut() {
            last.ended.get_or_insert(now);
        }
        if let PatchPhase::Working(node, step) = &phase {
            self.taken.push(TakenStep { node: node.clone(), step: *step, began: now, ended: None });
        }
        (self.phase, self.since, self.state) = (phase, now, StepState::NEW);
        self.awaited.clear();
        self.awaited_gap = None;
    }

    pub fn action_ended(&mut self, end: OrderEnd) {
        self.state = StepState::Acted(end);
    }

    pub fn is_rescue(&self) -> bool {
        self.course == RunCourse::Rescue
    }

    /// Whether a node was in standby before the run.
    pub(super) fn stays_in_standby(&self, node: &NodeName) -> bool {
        self.run.tolerated.has_listed(&ClusterGap::of_standby(node))
    }

    /// Whether the mark is as wanted.
    pub(super) fn is_marked(&mut self, progress: MarkProgress) -> bool {
        let is_done = matches!(progress, MarkProgress::Done);
        if let MarkProgress::Send(order) = progress {
            self.orders.push(RollingOrder::Mark(order));
        }
        is_done
    }

    fn stop(&mut self, surprise: Surprise, situation: Situation<'_>) {
        let now = situation.now;
        if let PatchPhase::Working(node, step) = &self.phase {
            let step = if let RunCourse::Retreat(first) = self.course { first } else { *step };
            self.stopped_at = Some((node.clone(), step));
        }
        let surprise = match self.guard.surprise() {
            Some(first) if first != surprise => {
                Surprise { cause: format!("{}; {}", first.cause, surprise.cause), ..surprise }
            }
            _ => surprise,
        };
        let surprise = logins::with_lost_logins(surprise, situation);
        self.turns.values_mut().for_each(|turn| _ = turn.ended.get_or_insert(now));
        self.enter(PatchPhase::Stopping(surprise), now);
    }

    fn note_present(&mut self, situation: Situation<'_>) {
        self.outage = OpenOutage::of(situation);
        self.offline = offline_nodes(situation);
        let down = self.outage.as_ref().map_or_default(|outage| outage.services.as_slice());
        self.places.retain(|service, _| !down.contains(service));
    }

    /// A run that no node has recorded leaves no mark. A failure to write it adds nothing to the surprise.
    fn leave_mark(&mut self, surprise: Surprise, situation: Situation<'_>) {
        let open = Vec::from_iter(self.open_node().cloned());
        let progress = if self.has_records() { self.mark.stop(&open, situation) } else { self.mark.release(situation) };
        if self.guard.is_stranded(situation) || progress.map_or(true, |progress| self.is_marked(progress)) {
            self.note_present(situation);
            self.bans = open.iter().flat_map(|node| super::soak::bans(node, situation)).collect();
            for node in &open {
                let is_untouched_or_done = !self.was_worked_on(node) || self.stage_of(node) == NodeStage::Worked;
                let has_own_gap = ClusterGaps::of(situation)
                    .gaps
                    .iter()
                    .any(|gap| gap.kind != GapKind::Failover && !gap.is_minor && gap.nodes.contains(node));
                self.is_back = is_untouched_or_done && !has_own_gap && self.bans.is_empty() && situation.is_fresh();
                for RunDowntime { service, .. } in self.turns.get(node).into_iter().flat_map(|turn| &turn.downtimes) {
                    let is_down = self.outage.as_ref().is_some_and(|outage| outage.services.contains(service));
                    let place = situation
                        .find(service)
                        .and_then(|found| found.root.only_node())
                        .filter(|_| !is_down && situation.is_fresh());
                    self.places.extend(place.map(|place| (service.clone(), place.clone())));
                }
            }
            self.has_ended_standby = open.iter().any(|node| super::standby(situation, node) == Some(false));
            self.was_online =
                situation.is_fresh() && open.iter().any(|node| situation.state(node) == Some(NodeState::Online));
            self.enter(PatchPhase::Stopped(surprise), situation.now);
        }
    }

    /// Whether a node has the order of this run.
    pub fn has_records(&self) -> bool {
        self.records.values().any(|record| record.order.as_ref().is_some_and(|order| order.id == self.run.id))
    }
}
