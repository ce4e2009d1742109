//! What the confirmed preview allows a turn, and the proof before each step that takes something away.

use core::time::Duration;

use super::order::PatchLimits;
use super::preview::SETTLING;
use super::record::{CommandState, NodeCall, NodeStage};
use super::run::{PatchInput, PatchPhase, Patching, StopWish};
use super::state::{RunCourse, StepState};
use super::steps::{PatchStep, is_up, stopped_by};
use crate::action::intent::Intent;
use crate::action::open_outage::OpenOutage;
use crate::action::plan::ActionPlan;
use crate::forecast::whatif::Answer;
use crate::model::claim::Verdict;
use crate::model::units::joined;
use crate::model::{Fix, NodeName, ResourceId, Rule, fix, own, shell};
use crate::sequence::departure;
use crate::sequence::follower::{OrderEnd, harm_of, is_checked};
use crate::sequence::guard::{ExcessKey, RunBudget};
use crate::sequence::surprise::Surprise;
use crate::situation::gaps::{ClusterGap, ClusterGaps, GapKind, GapTolerance, NotWhole};
use crate::situation::remark::{Remark, RemarkKind, RemarkLevel};
use crate::situation::{Situation, Switch};

/// How long a step waits for its proof.
const PROOF_LIMIT: Duration = Duration::from_mins(3);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StepPermit {
    Go,
    Wait,
    Skip,
}

/// The refusal for services that no other node can run.
pub(super) fn lost_services(services: &[&ResourceId], node: &NodeName) -> Option<Surprise> {
    let options =
        joined(services.iter().map(|service| format!("--allow {}", ClusterGap::of_service(service).name())), " ");
    let stop = own!["resource", "stop", services.first()?];
    let fix = fix![format!("accept that with {options}; or let it run elsewhere, or stop it first: "), stop];
    Some(Surprise::new(format!("{} would stay down without {node}", joined(services, ", "))).help(fix))
}

/// It is still true when the way back has ended the outage.
fn went_down(outage: &OpenOutage, node: &NodeName) -> Surprise {
    let cause = format!("{} stayed down during the turn of {node}", joined(&outage.services, ", "));
    Surprise::new(cause).help(shell!["status"])
}

impl Patching {
    pub(super) fn budget(&self, node: &NodeName, situation: Situation<'_>) -> RunBudget {
        let accepted_down = self.accepted_down(Some(node), situation);
        let mut budget = RunBudget { accepted_down, away: Some(node.clone()), ..RunBudget::default() };
        for one in self.run.interruptions.iter().filter(|one| one.node == *node) {
            *budget.interruptions.entry(one.service.clone()).or_default() +=
                1 + usize::from(one.may_repeat(&self.run.interruptions));
        }
        budget
    }

    /// The services that are announced to be down for the whole turn of a node.
    pub(super) fn stays_down(&self, node: &NodeName) -> Vec<&ResourceId> {
        let lost = self.run.interruptions.iter().filter(|one| one.node == *node && one.to.is_empty());
        lost.map(|one| &one.service).collect()
    }

    pub(super) fn may_stay_down(&self, service: &ResourceId) -> bool {
        self.tolerates(&ClusterGap::of_service(service))
            || self.run.order.nodes.iter().any(|node| self.stays_down(node).contains(&service))
    }

    /// What reduces the redundancy without a node. `Err`: anything worse.
    pub(super) fn departure_gaps(
        &self,
        node: &NodeName,
        answer: &Answer,
        situation: Situation<'_>,
    ) -> Result<Vec<ClusterGap>, Surprise> {
        let rest = answer.without_confined_services();
        if let Some(reason) = rest.reasons.iter().find(|reason| reason.level > Verdict::Degraded) {
            let fix = match &reason.helps {
                Some(advice) => Fix::advice(advice),
                None => shell!["what-if", "reboot", node].into(),
            };
            return Err(Surprise::new(&reason.description).help(fix));
        }
        let runs = |id: &ResourceId| {
            situation.find(id).is_some_and(|found| found.root.primitives().any(|part| !part.on.is_empty()))
        };
        let mut lost = answer.services_down();
        lost.retain(|service| runs(service) && !self.may_stay_down(service));
        lost_services(&lost, node).map_or_else(|| Ok(departure::gaps(node, &rest, situation)), Err)
    }

    /// What a plan does beyond the first preview.
    pub fn objection(&self, plan: &ActionPlan, situation: Situation<'_>) -> Option<Surprise> {
        // A service that is down cannot be interrupted, so it never stands against the way back.
        let is_return = matches!(self.phase, PatchPhase::Working(_, step) if step.brings_back());
        let may_interrupt = matches!(self.phase, PatchPhase::Working(_, PatchStep::LiftBans | PatchStep::MoveBack))
            || self.guard.outage(situation).is_some()
            || self.is_recovering(plan, situation);
        if is_return && may_interrupt && (plan.intent.is_of_stack() || is_checked(plan, situation)) {
            return harm_of(plan);
        }
        let outage = OpenOutage::of(situation).filter(|_| is_return);
        let is_at_stake = |id: &ResourceId| match outage.as_ref().zip(situation.find(id)) {
            Some((outage, found)) => found.root.has_clients() && !outage.services.contains(found.root.id()),
            None => true,
        };
        let is_objection = |remark: &&Remark| match &remark.kind {
            // The standby will have emptied the node.
            RemarkKind::ShutdownLock if self.is_previewing() => false,
            RemarkKind::StaysDown(services) => services.iter().any(|id| is_at_stake(id) && !self.may_stay_down(id)),
            _ => true,
        };
        if let Some(remark) = plan.remarks.iter().filter(is_objection).find(|own| own.level >= RemarkLevel::Raise) {
            return Some(Surprise::of_remark(remark).of(&plan.title));
        }
        // The services will be elsewhere by then.
        if self.is_previewing() {
            return None;
        }
        let announced = self.run.interruptions.iter();
        let announced = announced.filter(|one| match &plan.intent {
            Intent::Vacate { node, .. } => one.node == *node && one.standby == Switch::On,
            intent => *intent == Intent::Standby(vec![one.node.clone()], one.standby),
        });
        let announced: Vec<_> = announced.map(|one| &one.service).collect();
        let interrupted = match &plan.forecast {
            Some(forecast) if forecast.unsettled.is_none() => forecast.interrupted.iter().collect(),
            None if plan.intent.is_of_stack() => Vec::new(),
            forecast => {
                let why = forecast.as_ref().and_then(|forecast| forecast.unsettled.as_deref());
                let why = why.unwrap_or("no simulation");
                return Some(Surprise::unknown(format!("{}: no complete preview ({why})", plan.title)));
            }
        };
        let service = interrupted.into_iter().find(|service| is_at_stake(service) && !announced.contains(service))?;
        let surprise = Surprise::new(format!("{} would interrupt {service}, which was not announced", plan.title));
        Some(surprise.help(Fix::advice("if that is wanted, do this step yourself")))
    }

    /// Whether a preview can have interruptions that are Pacemaker's answer to a failure. The status may lack that failure yet.
    fn is_recovering(&self, plan: &ActionPlan, situation: Situation<'_>) -> bool {
        plan.forecast.as_ref().is_some_and(|forecast| forecast.has_recovery)
            || ClusterGaps::of(situation).gaps.iter().any(|gap| gap.kind == GapKind::Failure && !self.tolerates(gap))
    }

    /// An upgrade leaves the remaining nodes too old to return, and is their cure. Each is checked after its command.
    pub(super) fn tolerates(&self, gap: &ClusterGap) -> bool {
        let PatchLimits { allowed, .. } = &self.run.order.limits;
        let is_upgraded =
            || GapTolerance::of([format!("{}:{}", GapKind::Return.word(), Rule::CannotRejoin)]).covers(gap);
        self.run.tolerated.covers(gap) || allowed.covers(gap) || (!self.run.order.command.is_empty() && is_upgraded())
    }

    /// What becomes of an action that is not confirmed yet.
    pub fn action_permit(&self) -> StepPermit {
        let takes_away = matches!(self.phase, PatchPhase::Working(_, step) if !step.brings_back());
        let is_cancelled =
            self.wish == StopWish::AfterAction && !matches!(self.phase, PatchPhase::Working(_, PatchStep::LiftBans));
        let has_stopped = matches!(self.phase, PatchPhase::Stopping(_) | PatchPhase::Stopped(_));
        if has_stopped || is_cancelled || (takes_away && !self.guard.surprises.is_empty()) {
            StepPermit::Skip
        } else if takes_away && self.guard.has_doubt() {
            StepPermit::Wait
        } else {
            StepPermit::Go
        }
    }

    /// Lets the guard see the present state, and decides whether a step is taken.
    pub(super) fn permit(
        &mut self,
        node: &NodeName,
        step: PatchStep,
        input: &PatchInput<'_>,
    ) -> Result<StepPermit, Surprise> {
        if self.is_rescue() {
            return Ok(StepPermit::Go);
        }
        let situation = input.situation;
        let mut guard = core::mem::take(&mut self.guard);
        let known = guard.surprises.len();
        guard.watch(ClusterGaps::of(situation).gaps, &|gap| self.tolerates(gap), situation, input.stopwatch);
        self.guard = guard;
        let takes_away = self.takes_away(node, step, situation);
        if takes_away
            && self.guard.surprises.is_empty()
            && let Err(surprise) = self.prove(node, situation)
        {
            self.guard.note(ExcessKey::Step, surprise, situation.now);
        }
        let has_gone_wrong = matches!(self.state, StepState::Acted(OrderEnd::Failed(_) | OrderEnd::Done(Some(_))));
        if step < PatchStep::Start
            && has_gone_wrong
            && self.guard.surprises.is_empty()
            && let Some(outage) = self.guard.outage(situation)
        {
            self.guard.note(ExcessKey::Step, went_down(&outage, node), situation.now);
        }
        for seen in &self.guard.surprises[known..] {
            self.log.add(node, format!("UNEXPECTED: {}", seen.surprise.cause), false);
        }

        let lacks_proof = takes_away && matches!(self.state, StepState::Due { .. } | StepState::Proving { .. });
        let Some(surprise) = self.guard.surprise() else {
            return Ok(if lacks_proof { StepPermit::Wait } else { StepPermit::Go });
        };
        if step == PatchStep::Whole && self.course != RunCourse::Forward && self.awaits_recovery(node, situation) {
            return Ok(StepPermit::Wait);
        }
        let is_untouched = step < PatchStep::Take && self.stage_of(node) == NodeStage::Waiting;
        if step == PatchStep::Whole || is_untouched || self.guard.is_stranded(situation) {
            return Err(surprise);
        }
        if self.course == RunCourse::Forward {
            self.course = RunCourse::Retreat(step);
            self.log.add(node, "taking nothing more away, and bringing the node back", false);
        }
        let is_skipped = match step {
            PatchStep::Gate | PatchStep::Check | PatchStep::Soak => true,
            PatchStep::Vacate | PatchStep::Standby | PatchStep::Stop | PatchStep::StopAgain => !self.state.is_asking(),
            PatchStep::Reboot if self.command_on(node) == CommandState::NotStarted => true,
            // What stands against the next boot must not keep the node out now.
            PatchStep::Reboot if !self.state.has_asked() && self.guard.outage(situation).is_some() => true,
            _ => lacks_proof,
        };
        Ok(if is_skipped { StepPermit::Skip } else { StepPermit::Go })
    }

    fn takes_away(&self, node: &NodeName, step: PatchStep, situation: Situation<'_>) -> bool {
        match step {
            _ if self.stage_of(node) >= NodeStage::Worked => false,
            PatchStep::Vacate => !self.services_to_move(node, situation).is_empty(),
            PatchStep::Standby => super::standby(situation, node) != Some(true),
            PatchStep::Stop | PatchStep::Command => self.command_on(node) == CommandState::NotStarted,
            PatchStep::StopAgain => self.would_reboot_stack(node, situation),
            PatchStep::Reboot => self.is_reboot_due(node),
            _ => false,
        }
    }

    /// Corosync keeps the vote of a quorum device that is gone for a while, so its daemons are asked.
    fn prove(&mut self, node: &NodeName, situation: Situation<'_>) -> Result<(), Surprise> {
        let needs_vote = |other: &&NodeName| {
            let is_there = *other != node && is_up(other, situation) && situation.key_of(other).is_some();
            is_there && situation.cluster.has_qdevice() && !self.tolerates(&ClusterGap::of_vote(other))
        };
        let mut unread = match &self.state {
            StepState::Due { .. } => self.records.keys().filter(needs_vote).cloned().collect(),
            StepState::Proving { unread } => unread.clone(),
            StepState::Cleared(_) | StepState::Asked { .. } | StepState::Acted(_) => return Ok(()),
        };
        let has_settled = situation.is_cluster_idle() && situation.now.since(self.since) >= SETTLING;
        if let Some(outage) = self.guard.outage(situation).filter(|_| has_settled) {
            return Err(went_down(&outage, node));
        }
        while let Some(other) = unread.last()
            && self.call(other, &NodeCall::Votes, PROOF_LIMIT, situation)?
        {
            if self.records.get(other).is_some_and(|record| record.lacks_qnetd) {
                let missing = NotWhole::Gaps(vec![ClusterGap::of_vote(other)]);
                self.guard.note(ExcessKey::Vote, stopped_by(&missing, missing.to_string()), situation.now);
                return Ok(());
            }
            unread.pop();
        }
        self.state = match self.guard.clearance(situation) {
            _ if !unread.is_empty() => StepState::Proving { unread },
            Some(clearance) => StepState::Cleared(clearance),
            None if situation.now.since(self.since) >= PROOF_LIMIT => {
                return Err(Surprise::unknown("no current and steady cluster status").help(shell!["status"]));
            }
            None => StepState::NEW,
        };
        Ok(())
    }
}
