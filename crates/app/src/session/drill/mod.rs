//! A drill in a session: performs the orders of `sequence::drill::script`. On the stage, each key of the menu is a drill of one fault.

mod survey;

use core::time::Duration;

use self::survey::{SurveyRun, switch_answer};
use super::CheckScope;
use super::context::SessionNews;
use super::effect::NodeJob;
use super::runs::CommandResult;
use crate::action::intent::Intent;
use crate::action::journal::{FaultRemain, JournalEntry};
use crate::action::open_outage::last_words;
use crate::model::tools::fencing::evidence::{DeviceTarget, SwitchOrder};
use crate::model::tools::run_mark::{RunKind, RunMark};
use crate::model::{NodeName, Text};
use crate::observe::stored::SwitchAnswer;
use crate::sequence::drill::engine::DrillOutcome;
use crate::sequence::drill::evidence::EvidenceKeeper;
use crate::sequence::drill::plan::{FaultCause, FaultPlan, objection};
use crate::sequence::drill::records::record_file;
use crate::sequence::drill::script::{Drill, DrillOrder, DrillTerms};
use crate::sequence::drill::survey::PowerSwitch;
use crate::sequence::drill::{DrillFault, FaultResult, devices};
use crate::sequence::follower::{ActionFollower, OrderEnd};
use crate::sequence::mark::WRITE_LIMIT;
use crate::sequence::surprise::Surprise;
use crate::session::Session;
use crate::syntax::to_command;
use crate::wire::{Argv, Exit, RunId, Stamp};

/// The timeout of a command, beyond the time that a fence agent may take.
const COMMAND_TIMEOUT: Duration = Duration::from_mins(2);

/// The exit codes with which `node.sh` refuses, and has changed nothing.
const REFUSALS: [u8; 2] = [73, 77];

#[derive(Debug, Default)]
pub(crate) struct DrillSession {
    /// `None`: the stage waits for a key.
    pub(crate) drill: Option<Drill>,
    pub(crate) is_on_stage: bool,
    /// Those of earlier keys.
    pub(crate) earlier: Vec<FaultResult>,
    own_identity: Vec<Text>,
    /// Those of the first drill. A later one on the stage has what the one before has measured.
    terms: DrillTerms,
    mark_write: Option<RunId>,
    evidence_write: Option<RunId>,
    /// What a drill had still to store when its preview was closed.
    left_evidence: Option<EvidenceKeeper>,
    task: Option<DrillTask>,
    /// That of the running fault.
    entry: Option<JournalEntry>,
}

/// The order that is being performed.
#[derive(Debug)]
enum DrillTask {
    Survey(Box<SurveyRun>),
    Action(Box<ActionFollower>),
    Command(RunId),
    Switch { run: RunId, target: Box<DeviceTarget>, order: SwitchOrder },
}

impl Session {
    /// Allows drills. `own_identity`: the boot id and the machine id of the host on which hatui runs.
    pub fn allow_drills(&mut self, own_identity: Vec<Text>) {
        self.context.check_scope = CheckScope::Failover;
        self.drill = (!self.is_read_only()).then(|| Box::new(DrillSession { own_identity, ..DrillSession::default() }));
    }

    pub fn set_drill_terms(&mut self, terms: DrillTerms) {
        if let Some(session) = &mut self.drill {
            session.terms = terms;
        }
    }

    /// Begins the preview of these faults. The client must run.
    pub fn preview_drill(&mut self, faults: &[DrillFault]) {
        let now = self.context.now;
        let mark = RunMark::new(RunKind::Drill, &self.context.plan_id(now.micros()), &self.operator(), now);
        let Some(session) = &mut self.drill else { return };
        session.keep_evidence();
        if let Some(earlier) = &session.drill {
            session.terms = earlier.terms.clone();
        }
        let mut drill = Drill::new(faults, session.terms.clone(), mark, self.context.situation());
        drill.evidence.is_dry_run = self.client.is_dry_run;
        let earlier = session.drill.replace(drill);
        session.earlier.extend(earlier.into_iter().flat_map(|drill| drill.results));
        session.task = None;
    }

    /// Removes the mark of a drill, as that drill would at its end. Its hatui, if it still runs, begins no further fault.
    pub fn abandon_drill(&mut self, mark: &RunMark) {
        self.allow_drills(Vec::new());
        self.preview_drill(&[]);
        if let Some(drill) = self.drill_mut() {
            drill.mark.take_over(mark);
            (drill.is_confirmed, drill.course.outcome) = (true, Some(DrillOutcome::Cancelled));
        }
    }

    /// The name that confirms a drill. A cluster without one has that of its first node.
    pub fn drill_name(&self) -> String {
        let first_node = || Some(self.live().state().nodes.first()?.name.to_string());
        self.title().map(ToString::to_string).or_else(first_node).unwrap_or_default()
    }

    pub fn drill(&self) -> Option<&Drill> {
        self.drill.as_ref()?.drill.as_ref()
    }

    /// Whether the monitor was started for a drill.
    pub fn is_drill_on_stage(&self) -> bool {
        self.drill.as_ref().is_some_and(|session| session.is_on_stage)
    }

    /// The drill of the key that was pressed, until it is confirmed.
    pub fn unconfirmed_drill(&self) -> Option<&Drill> {
        self.drill().filter(|drill| !drill.is_confirmed && self.is_drill_on_stage())
    }

    /// Before the monitor ends, the records of a drill are removed. Returns whether it must wait for that.
    pub(crate) fn ends_after_records(&mut self) -> bool {
        if !self.is_drill_on_stage() || self.drill().is_some_and(Drill::is_running) || !self.client.may_write {
            return false;
        }
        self.stop_writing();
        self.ends_with_sequence |= self.is_drilling();
        self.is_drilling()
    }

    /// Forgets the drill that is not confirmed, but not its terms.
    pub(crate) fn drop_drill(&mut self) {
        if let Some(session) = &mut self.drill {
            session.keep_evidence();
            session.terms = session.drill.take().map_or_default(|drill| drill.terms);
            session.task = None;
        }
    }

    fn drill_mut(&mut self) -> Option<&mut Drill> {
        self.drill.as_mut()?.drill.as_mut()
    }

    /// Whether a confirmed drill has not ended, or still removes its records.
    pub fn is_drilling(&self) -> bool {
        let writing = self.client().and_then(|client| client.writing.as_ref());
        self.drill().is_some_and(Drill::is_running) || writing.is_some_and(|writing| writing.removal.is_some())
    }

    pub fn confirm_drill(&mut self) {
        if let Some(drill) = self.drill.as_mut().and_then(|session| session.drill.as_mut()) {
            drill.confirm(self.context.situation());
            self.client.may_write |= drill.is_confirmed;
        }
    }

    /// Begins no more faults. The running one is completed.
    pub(crate) fn cancel_drill(&mut self) {
        self.drill_mut().into_iter().for_each(|drill| drill.course.is_cancelled = true);
    }

    /// What drills have left behind, each with its fix. `hatui`: how it is called for this cluster.
    pub fn drill_leftovers(&self, hatui: &str) -> Vec<String> {
        let remains = self.journal_entries().into_iter().flat_map(|entry| entry.remains(self.situation()));
        let of_cluster = remains.map(|remain| {
            let Some(way_back) = &remain.way_back else { return remain.description };
            if let Intent::Fence(node, _) = way_back
                && self.drill().is_some_and(|drill| drill.evidence.has_refuted(node))
            {
                return FaultRemain::by_hand(node).description;
            }
            let command = to_command(way_back, self.situation());
            format!("{}; fix: {hatui} {}", remain.description, command.as_deref().unwrap_or("undo --list"))
        });
        let running = self.drill().and_then(|drill| drill.course.current.as_ref());
        let hit = running.zip(self.client()).map(|(own, client)| (&client.service, own.fault.plan.victims.as_slice()));
        let present = if running.is_some() { last_words(self.situation(), hit) } else { Vec::new() };
        let running = running.map(|own| {
            let cut = if own.fault.plan.has_cut() { "; the cut expires by itself" } else { "" };
            let began = crate::text::clock::time(own.began, self.utc_offset_s());
            format!("{}, begun at {began}, has no result{cut}; see: {hatui} status", own.description)
        });
        let writing = self.client().and_then(|client| client.writing.as_ref());
        let file = writing.filter(|own| own.records.has_writer() && !own.is_removed).map(|own| record_file(&own.mount));
        let file = file.map(|file| format!("{file}; fix: remove it on the node with the service"));
        let mark = self.drill().filter(|drill| drill.mark.is_held());
        let mark = mark.map(|_| format!("the lock of this drill in the cluster; fix: {hatui} drill --abandon"));
        let mut unstored: Vec<String> = Vec::new();
        for write in self.drill().into_iter().flat_map(|drill| &drill.evidence.unstored) {
            unstored.push(if self.client.is_dry_run {
                format!("a dry run does not store that {}; fix: run it without --dry-run", write.description)
            } else {
                format!("hatui could not store that {}; fix: on a node, run {}", write.description, write.argv)
            });
        }
        unstored.dedup();
        running.into_iter().chain(present).chain(mark).chain(unstored).chain(of_cluster).chain(file).collect()
    }

    pub(super) fn on_drill_run_ended(&mut self, run: RunId, ended: &CommandResult) {
        let writing = self.client.running.as_mut().and_then(|client| client.writing.as_mut());
        if let Some(writing) = writing.filter(|writing| writing.removal == Some(run)) {
            (writing.removal, writing.is_removed) = (None, ended.exit.success());
        }
        let Some(session) = &mut self.drill else { return };
        if let Some(drill) = session.mark_write.take_if(|own| *own == run).and(session.drill.as_mut()) {
            return drill.mark.ended(&ended.exit, ended.error_message(), self.context.now);
        }
        let now = self.context.now;
        if let Some(evidence) = session.evidence_write.take_if(|own| *own == run).and_then(|_| session.evidence()) {
            return evidence.ended(ended.exit.success(), now);
        }
        let Some(drill) = &mut session.drill else { return };
        let has_switch_failed = match &mut session.task {
            Some(DrillTask::Survey(survey)) => return survey.on_run_ended(run, ended, drill, &mut self.context),
            Some(DrillTask::Switch { run: own, target, order }) if *own == run => {
                let answer = switch_answer(*order, ended);
                if *order == SwitchOrder::Check {
                    drill.power_reported(target, answer, now);
                    session.task = None;
                    return;
                }
                drill.switched(target, *order, answer, now);
                // The drill itself reports an `on` that has failed.
                answer == SwitchAnswer::Unknown || (answer == SwitchAnswer::Failed && *order == SwitchOrder::Off)
            }
            Some(DrillTask::Command(own)) if *own == run => false,
            _ => return,
        };
        let end = match &ended.exit {
            Exit::NotStarted(_) => OrderEnd::Refused(Surprise::new(ended.error_message())),
            Exit::Code(code) if REFUSALS.contains(code) => {
                OrderEnd::Refused(Surprise::new(Text::from_bytes(ended.stderr.trim_ascii()).as_str()))
            }
            _ if has_switch_failed => OrderEnd::Failed(Surprise::new("the fence device has failed")),
            // The fault can take its own connection down. What the cluster does decides.
            Exit::Code(0) | Exit::Lost => OrderEnd::Done(None),
            _ => OrderEnd::Failed(Surprise::new(ended.error_message())),
        };
        session.end_order(end, self.context.now);
    }

    pub(super) fn poll_drill(&mut self) {
        let Some(mut session) = self.drill.take() else { return };
        self.follow_task(&mut session);
        if session.drill.as_ref().is_some_and(|drill| drill.course.outcome.is_none()) {
            for question in devices::questions(self.context.situation()) {
                self.context.want_agent(question);
            }
        }
        let (situation, stopwatch) = (self.context.situation(), self.actions.stopwatch());
        let order = match (&mut session.drill, &mut self.client.running) {
            (Some(drill), Some(client)) => drill.next_order(client, situation, stopwatch),
            (Some(drill), None) => drill.release_mark(situation),
            (None, _) => None,
        };
        let course = session.drill.as_ref().map(|drill| &drill.course);
        let outcome = course.and_then(|course| course.outcome.clone());
        // After a surprise, the entry stays until nothing is left of its fault.
        let has_failed = matches!(outcome, Some(DrillOutcome::Failed(_) | DrillOutcome::Unknown(_)));
        let is_over =
            matches!(order, Some(DrillOrder::Cause(_))) || course.is_none_or(|course| course.current.is_none());
        if let Some(entry) = session.entry.take_if(|_| is_over).filter(|_| !has_failed) {
            self.actions.forget_entries(|own| *own == entry, &mut self.context);
        }

        match order {
            Some(DrillOrder::Survey) => self.begin_survey(&mut session),
            Some(DrillOrder::Cause(plan)) => self.cause_fault(&mut session, *plan),
            Some(DrillOrder::Repair(cause)) => self.begin_task(&mut session, cause, "drill"),
            Some(DrillOrder::AskPower(switch)) => self.ask_power(&mut session, *switch),
            Some(DrillOrder::Mark(order)) => {
                session.mark_write = Some(self.context.run_change(order.node, order.argv, WRITE_LIMIT, (0, "drill")));
            }
            None => {}
        }
        if let Some(order) = session.evidence().and_then(|evidence| evidence.next_order(self.context.situation())) {
            session.evidence_write = Some(self.context.run_change(order.node, order.argv, WRITE_LIMIT, (0, "drill")));
        }
        let is_on_stage = session.is_on_stage;
        self.drill = Some(session);
        if !is_on_stage && outcome.is_some() && self.drill().is_some_and(|drill| drill.is_confirmed) {
            self.stop_writing();
        }
    }

    fn begin_survey(&mut self, session: &mut DrillSession) {
        let (Some(drill), Some(service)) = (&mut session.drill, self.client().map(|own| own.service.clone())) else {
            return;
        };
        let turn = drill.next_turn(&service, self.context.situation());
        match self.start_survey(&service, &drill.course.nodes, turn, &session.own_identity) {
            Ok(run) => session.task = Some(DrillTask::Survey(Box::new(run))),
            Err(missing) => drill.surveyed(Err(missing), self.context.now),
        }
    }

    fn ask_power(&mut self, session: &mut DrillSession, switch: PowerSwitch) {
        if let Some(key) = self.situation().key_of(&switch.user) {
            let run = self.context.run_check(key, NodeJob::Ask(switch.check), COMMAND_TIMEOUT);
            session.task = Some(DrillTask::Switch { run, target: Box::new(switch.target), order: SwitchOrder::Check });
        } else if let Some(drill) = &mut session.drill {
            drill.power_reported(&switch.target, SwitchAnswer::Unknown, self.context.now);
        }
    }

    fn cause_fault(&mut self, session: &mut DrillSession, plan: FaultPlan) {
        let (context, title) = (&mut self.context, format!("drill: {}", plan.description));
        if !plan.victims.is_empty() || plan.killed.is_some() {
            let entry = JournalEntry {
                nodes_off: plan.victims.iter().map(ToString::to_string).collect(),
                killed: plan.killed.as_ref().map(ToString::to_string),
                ..JournalEntry::blank((&context.name(), context.member_names()), &title, context.now.micros())
            };
            self.actions.remember(entry.clone(), context);
            session.entry = Some(entry);
        }
        self.context.announce(SessionNews::FaultCaused(plan.caption));
        self.begin_task(session, plan.cause, &title);
    }

    fn begin_task(&mut self, session: &mut DrillSession, cause: FaultCause, title: &str) {
        match cause {
            FaultCause::Action(intent) => {
                session.task =
                    Some(DrillTask::Action(Box::new(ActionFollower::new(intent, Duration::ZERO, self.context.now))));
                self.follow_task(session);
            }
            FaultCause::Command { node, argv } => {
                session.task = self.begin_command(session, &node, argv, Duration::ZERO, title).map(DrillTask::Command);
            }
            FaultCause::Switch { switch, on } => {
                let PowerSwitch { target, user, off, on: start, limit, .. } = *switch;
                let (order, argv) = if on { (SwitchOrder::On, start) } else { (SwitchOrder::Off, off) };
                let run = self.begin_command(session, &user, argv, limit, title);
                session.task = run.map(|run| DrillTask::Switch { run, target: Box::new(target), order });
            }
        }
    }

    /// `switch_limit`: the time that a fence agent may take. `None`: the order is refused.
    fn begin_command(
        &mut self,
        session: &mut DrillSession,
        node: &NodeName,
        argv: Argv,
        switch_limit: Duration,
        title: &str,
    ) -> Option<RunId> {
        let Some(key) = self.situation().key_of(node) else {
            session.end_order(OrderEnd::Refused(Surprise::new(format!("{node} is not connected"))), self.context.now);
            return None;
        };
        Some(self.context.run_change(key, argv, COMMAND_TIMEOUT + switch_limit, (0, title)))
    }

    fn follow_task(&mut self, session: &mut DrillSession) {
        match &mut session.task {
            Some(DrillTask::Survey(run)) => {
                if let (Some(survey), Some(drill)) = (self.survey_result(run), &mut session.drill) {
                    drill.surveyed(survey, self.context.now);
                    session.task = None;
                }
            }
            Some(DrillTask::Action(follower)) => {
                if let Some(end) = self.follow(follower, &|plan, _| objection(plan)) {
                    session.end_order(end, self.context.now);
                }
            }
            Some(DrillTask::Command(_) | DrillTask::Switch { .. }) | None => {}
        }
    }
}

impl DrillSession {
    /// The keeper whose turn it is.
    fn evidence(&mut self) -> Option<&mut EvidenceKeeper> {
        let left = self.left_evidence.as_mut().filter(|evidence| evidence.is_pending());
        left.or(self.drill.as_mut().map(|drill| &mut drill.evidence))
    }

    fn keep_evidence(&mut self) {
        if let Some(drill) = self.drill.as_mut().filter(|drill| drill.evidence.is_pending()) {
            self.left_evidence = Some(core::mem::take(&mut drill.evidence));
        }
    }

    fn end_order(&mut self, end: OrderEnd, at: Stamp) {
        self.task = None;
        if let Some(drill) = &mut self.drill {
            drill.order_ended(end, at);
        }
    }
}
