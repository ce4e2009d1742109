//! What the engine asks `hatui drill`: whether the cluster is whole, what to repair, how a fault has ended, and which is next.

use core::time::Duration;

use super::client::ServiceClient;
use super::engine::{DrillCourse, DrillOutcome, DrillScript, DrillWait, EndedFault, RunningFault};
use super::evidence::survivors;
use super::plan::{FaultPlan, has_clients, plan_fault, plan_turn};
use super::script::{Drill, DrillOrder, OmittedFault, WatchedFault};
use super::survey::DrillSurvey;
use super::verification::{self, Verification};
use super::{DrillFault, FaultResult, repairs, serving_node};
use crate::action::Stopwatch;
use crate::model::{Item, NodeName, NodeState, shell};
use crate::sequence::downtimes::{self, FAILBACK_TIME};
use crate::sequence::guard::{ExcessKey, RunBudget, RunGuard};
use crate::sequence::logins;
use crate::sequence::mark::{self, MarkProgress};
use crate::sequence::surprise::Surprise;
use crate::situation::Situation;
use crate::situation::gaps::{ClusterGap, ClusterGaps, GapKind, NotWhole, WholeCluster};
use crate::wire::Stamp;

/// How long a cluster may need to become whole before the preview refuses it.
const SETTLING: Duration = Duration::from_secs(8);

/// How long the preview waits for a slow answer, and a fault for the cluster to notice it.
const PATIENCE: Duration = Duration::from_mins(3);

/// How long the client may be without an answer while the cluster is whole.
const CLIENT_PATIENCE: Duration = Duration::from_mins(1);

/// The time before a repair is tried again, and for which a cluster is watched after a surprise.
const AFTERMATH: Duration = verification::RETRY_TIME;

const NO_ANSWER: &str = "the client gets no answer";

const CHANGED: &str = "the cluster has changed since the preview";

pub(super) struct DrillInProgress<'a> {
    pub(super) drill: &'a mut Drill,
    pub(super) client: &'a mut ServiceClient,
}

impl DrillInProgress<'_> {
    /// Whether the preview lists a gap, and does not refuse for it.
    fn may_list(&self, gap: &ClusterGap, situation: Situation<'_>) -> bool {
        match gap.kind {
            GapKind::Node => gap.nodes.iter().all(|node| situation.state(node) == Some(NodeState::Standby)),
            GapKind::Vote | GapKind::Failure | GapKind::Instance | GapKind::Data => true,
            // A shutdown needs no fencing, and is the way to end a refutation.
            GapKind::Failover if gap.is_of_fencing() && self.drill.is_to_end_refutation(situation) => true,
            GapKind::Service | GapKind::Failover | GapKind::Answer => {
                gap.resource.as_ref().is_some_and(|id| *id != self.client.service)
            }
            GapKind::Stack | GapKind::Copy | GapKind::Link | GapKind::Return | GapKind::Departure => false,
        }
    }

    fn judge(&self, situation: Situation<'_>) -> Result<WholeCluster, DrillWait> {
        let (drill, service, gaps) = (&*self.drill, &self.client.service, ClusterGaps::of(situation));
        // A fault that has begun is completed, whoever has the mark by then.
        if let Some(other) = drill.mark.foreign(situation).filter(|_| drill.course.current.is_none()) {
            return Err(DrillWait::Refusal(mark::refusal(&other, situation)));
        }
        let verification = drill.course.current.as_ref().and_then(|current| current.fault.verification.as_ref());
        if let Some(missing) = verification.and_then(|verification| verification.missing(situation)) {
            return Err(missing.into());
        }
        let is_previewed = drill.preview.is_some();
        if let Some(failure) = drill.new_failure(&gaps.gaps, situation).filter(|_| is_previewed) {
            return Err(DrillWait::Refusal(Surprise::new(failure).help(shell!["status"])));
        }
        let is_tolerated =
            |gap: &ClusterGap| if is_previewed { drill.tolerated.covers(gap) } else { self.may_list(gap, situation) };
        let whole = gaps.judge(is_tolerated).map_err(DrillWait::Cluster)?;
        serving_node(situation, service)
            .map(|_| whole)
            .ok_or_else(|| format!("{service} does not run on one node").into())
    }

    /// Causes the fault that is due, once the mark names its nodes and nothing has changed meanwhile.
    pub(super) fn begin_due(&mut self, situation: Situation<'_>) -> Option<DrillOrder> {
        let due = self.drill.due.as_ref()?;
        let marked = match self.drill.mark.claim(&due.nodes(), due.turn(situation.now), situation) {
            Ok(MarkProgress::Waiting) => return None,
            Ok(MarkProgress::Send(order)) => return Some(DrillOrder::Mark(order)),
            Ok(MarkProgress::Done) => Ok(()),
            Err(surprise) => Err(surprise),
        };
        let (plan, course) = (self.drill.due.take()?, &mut self.drill.course);
        if let Err(surprise) = &marked {
            course.fail(surprise.cause.clone());
            course.ended_by = Some(DrillWait::Refusal(surprise.clone()));
        }
        let surveyed = self.drill.survey.as_ref().map(|(_, survey)| &survey.active);
        let active = serving_node(situation, &self.client.service).filter(|node| Some(*node) == surveyed);
        // The mark is a change of the configuration, so the check of the next failover is running again.
        let has_gap = ClusterGaps::of(situation).gaps.iter().any(|gap| !self.drill.tolerated.covers(gap));
        let guard = RunGuard::new(self.budget(&plan, situation), situation);
        let is_due = marked.is_ok() && !has_gap && !self.drill.course.is_cancelled;
        let Some((active, clearance)) = active.zip(guard.clearance(situation)).filter(|_| is_due) else {
            self.drill.remaining.push_front(plan.fault);
            return None;
        };
        let watched = WatchedFault {
            plan: plan.clone(),
            places: vec![active.clone()],
            had_answer: self.client.requests.last_result(situation.now) == Some(Ok(())),
            is_noticed: false,
            cause_took: None,
            has_cut_power: false,
            fenced_at: None,
            has_restored_power: false,
            has_failed_start: false,
            verification: Verification::of(&plan, situation.now),
            whole_since: None,
            repairs: Vec::new(),
            repair_error: None,
            guard,
        };
        self.client.writing.iter_mut().for_each(|writing| writing.records.pause = Duration::ZERO);
        self.drill.whole = None;
        self.drill.mark.close_turn();
        self.drill.turns.retain(|node| plan.fault != DrillFault::Shutdown || *node != plan.target);
        self.drill.course.begin(clearance, watched, plan.description.clone(), plan.loss(), situation.now);
        Some(DrillOrder::Cause(Box::new(plan)))
    }

    /// Another service may move away and back.
    fn budget(&self, plan: &FaultPlan, situation: Situation<'_>) -> RunBudget {
        let others = plan
            .others
            .iter()
            .chain(&self.drill.endangered)
            .map(|id| (id.clone(), 2 + usize::from(plan.may_return_twice)));
        let own =
            usize::from(plan.interrupts) + usize::from(plan.returns_to.is_some()) + usize::from(plan.may_return_twice);
        let interruptions = others.chain([(self.client.service.clone(), own)]).collect();
        let mut accepted_down = situation.services_down().unwrap_or_default();
        accepted_down.retain(|id| self.drill.tolerated.covers(&ClusterGap::of_service(id)));
        RunBudget { interruptions, accepted_down, away: None, victims: plan.victims.clone() }
    }

    /// How the result of a fault differs from its plan. `places`: where the service has run after the fault.
    fn difference(&self, result: &FaultResult, places: &[NodeName]) -> Option<String> {
        let (plan, service, limit) = (&result.plan, &self.client.service, self.drill.terms.max_pause);
        let is_foreseen = |(turn, place): &(usize, &NodeName)| {
            plan.returns_to.as_ref() == Some(place) || (*turn == 0 && plan.places.contains(*place))
        };
        if let Some((_, place)) = places.iter().enumerate().find(|visit| !is_foreseen(visit)) {
            return Some(format!("{service} ran on {place}, against the forecast"));
        }
        let own = result.longest_pause().map(|pause| (service, *pause.end()));
        let others = result.other_downtimes.iter().map(|other| (&other.service, other.down.most()));
        own.into_iter().chain(others).find_map(|(id, pause)| downtimes::excess(id, pause, limit))
    }

    fn make_preview(&mut self, mut survey: DrillSurvey, situation: Situation<'_>) {
        let drill = &mut *self.drill;
        let mut plans = Vec::new();
        let mut turns = drill.turns.iter();
        if !drill.turns.is_empty() {
            drill.remaining = verification::faults(&drill.turns, &survey.active).into();
        }
        for fault in core::mem::take(&mut drill.remaining) {
            let plan = match fault {
                DrillFault::Shutdown => plan_turn(turns.next(), &survey, situation),
                _ => plan_fault(fault, &survey, situation),
            };
            match plan {
                Ok(plan) => {
                    survey.will_time_devices |=
                        matches!(fault, DrillFault::FencePassive | DrillFault::FenceActive | DrillFault::Power);
                    plans.push(plan);
                }
                Err(reason) => drill.omitted.push(OmittedFault { fault, reason }),
            }
        }
        // A move is only for the turn after it.
        if !drill.turns.is_empty() && !drill.omitted.is_empty() {
            plans.truncate(plans.iter().position(|plan| plan.fault == DrillFault::Move).unwrap_or(plans.len()));
            drill.turns.retain(|node| plans.iter().any(|plan| plan.target == *node));
            plans.retain(|plan| plan.target != survey.active);
            drill.turns.retain(|node| *node != survey.active);
        }
        if plans.iter().skip(1).any(|plan| !plan.victims.is_empty()) {
            let single = situation
                .status()
                .into_iter()
                .flat_map(|status| &status.resources)
                .filter(|item| item.only_node().is_some());
            let others = single.map(Item::id).filter(|id| **id != survey.service && has_clients(situation, id));
            drill.endangered =
                others.filter(|id| !plans.iter().any(|plan| plan.others.contains(id))).cloned().collect();
        }
        if plans.is_empty() {
            drill.course.fail("no fault is possible".to_owned());
        }
        if let Err(refusal) = logins::of_faults(&plans, situation) {
            drill.course.fail(refusal.cause.clone());
            drill.course.ended_by = Some(DrillWait::Refusal(refusal));
        }
        drill.listed = ClusterGaps::of(situation).gaps;
        drill.tolerated.add(&drill.listed);
        (drill.remaining, drill.preview) = (plans.iter().map(|plan| plan.fault).collect(), Some(plans));
    }

    /// The preview is the limit. The first fault is exactly the confirmed one; for the others, the nodes have changed their roles.
    fn plan(&self, fault: DrillFault, survey: &DrillSurvey, situation: Situation<'_>) -> Result<FaultPlan, String> {
        let (plan, previewed) = (plan_fault(fault, survey, situation)?, || self.drill.preview.iter().flatten());
        if fault == DrillFault::Shutdown && self.drill.turns.first() != Some(&plan.target) {
            return Err(CHANGED.to_owned());
        }
        let is_named =
            |other| self.drill.endangered.contains(other) || previewed().any(|own| own.others.contains(other));
        if let Some(other) = plan.others.iter().find(|other| !is_named(other)) {
            return Err(format!("it would also interrupt {other}, which the preview has not named"));
        }
        let is_announced = |own: &FaultPlan| {
            let is_same = own.cause == plan.cause && own.victims == plan.victims;
            let is_alike =
                !self.drill.results.is_empty() && own.fault == fault && own.victims.len() >= plan.victims.len();
            (is_same || is_alike) && (plan.returns_to.is_none() || previewed().any(|own| own.returns_to.is_some()))
        };
        if !previewed().any(is_announced) {
            return Err(CHANGED.to_owned());
        }
        Ok(plan)
    }
}

impl DrillScript for DrillInProgress<'_> {
    type Fault = WatchedFault;
    type Order = DrillOrder;
    const NOUN: &'static str = "fault";
    const CHECK: DrillOrder = DrillOrder::Survey;

    fn course(&mut self) -> &mut DrillCourse<WatchedFault> {
        &mut self.drill.course
    }

    fn whole(&mut self, situation: Situation<'_>) -> Result<WholeCluster, DrillWait> {
        let whole = self.judge(situation);
        if let Some(RunningFault { fault, .. }) = &mut self.drill.course.current {
            fault.whole_since = whole.is_ok().then(|| fault.whole_since.unwrap_or(situation.now));
        }
        whole
    }

    fn is_final(&self, missing: &DrillWait, situation: Situation<'_>) -> bool {
        let course = &self.drill.course;
        let waited = situation.now.since(course.since);
        match &course.current {
            None => match missing {
                DrillWait::Refusal(_) => true,
                _ if !self.drill.results.is_empty() => false,
                DrillWait::Cluster(NotWhole::Gaps(_)) => waited >= SETTLING,
                _ => waited >= PATIENCE,
            },
            Some(RunningFault { fault, began, .. }) => {
                if fault.verification.as_ref().is_some_and(Verification::is_refuted)
                    || !survivors(*began, situation).is_empty()
                {
                    return true;
                }
                if let Some(first) = fault.guard.surprises.first() {
                    let is_back = |node: &NodeName| situation.state(node).is_some_and(NodeState::is_up);
                    let is_settled = fault.plan.victims.iter().all(is_back) && situation.is_cluster_idle();
                    return situation.now.since(first.at) >= AFTERMATH && is_settled;
                }
                let limit = if matches!(missing, DrillWait::Client(_)) { CLIENT_PATIENCE } else { PATIENCE };
                fault.whole_since.is_some_and(|since| situation.now.since(since) >= limit)
            }
        }
    }

    fn repair(&mut self, situation: Situation<'_>) -> Option<DrillOrder> {
        let fault = &mut self.drill.course.current.as_mut()?.fault;
        if let Some(verification) = &mut fault.verification {
            if let Err(why) = verification.watch(&mut self.drill.evidence, situation) {
                fault.guard.note(ExcessKey::Step, Surprise::new(why), situation.now);
            }
            if let Some(switch) = verification.question(situation.now) {
                return Some(DrillOrder::AskPower(Box::new(switch)));
            }
        }
        let possible =
            repairs::possible(self.drill.course.current.as_ref()?, &self.drill.survey.as_ref()?.1, situation);
        let tried = &mut self.drill.course.current.as_mut()?.fault.repairs;
        tried.retain(|(_, at)| situation.now.since(*at) < AFTERMATH);
        let repair = possible.into_iter().find(|repair| tried.iter().all(|(own, _)| own != repair))?;
        tried.push((repair.clone(), situation.now));
        Some(DrillOrder::Repair(repair))
    }

    fn ready_clients(&mut self, situation: Situation<'_>) -> Result<Option<DrillOrder>, DrillWait> {
        if let Some(missing) = self.client.writing.as_ref().and_then(|writing| writing.missing.clone()) {
            return Err(missing.into());
        }
        let (requests, now) = (&self.client.requests, situation.now);
        let had_answer = self.drill.course.current.as_ref().is_some_and(|current| current.fault.had_answer);
        match requests.last_result(now) {
            None if self.client.is_started => Err("the first answer to the client".to_owned().into()),
            Some(Err(why)) if had_answer => Err(DrillWait::Client(format!("{NO_ANSWER}: {why}"))),
            _ if had_answer && requests.running_pause(now).is_some() => Err(DrillWait::Client(NO_ANSWER.to_owned())),
            _ => Ok(None),
        }
    }

    fn awaited(&self, now: Stamp) -> Option<String> {
        let fault = &self.drill.course.current.as_ref()?.fault;
        // A node can be back before its loss was shown. Its boot id tells.
        if !fault.is_noticed && fault.plan.victims.is_empty() {
            return Some("the cluster has not noticed the fault".to_owned());
        }
        let home = fault.plan.returns_to.as_ref().filter(|home| fault.places.last() != Some(home))?;
        let is_due = fault.whole_since.is_some_and(|since| now.since(since) < FAILBACK_TIME);
        is_due.then(|| format!("the return of {} to {home}", self.client.service))
    }

    fn conclude(&mut self, mut ended: EndedFault<WatchedFault>, situation: Situation<'_>, stopwatch: &Stopwatch) {
        ended.running.fault.guard.close(situation, stopwatch);
        let WatchedFault { plan, places, guard, .. } = &ended.running.fault;
        let has_stray_restart =
            ended.has_extra_restarts() || ended.restarted.iter().any(|node| !plan.victims.contains(node));
        let earlier = guard.surprise().map(|surprise| surprise.cause);
        let surprise = earlier.or_else(|| has_stray_restart.then(|| "a node restarted that should not".to_owned()));
        let places = places[usize::from(places.len() > 1)..].to_vec();
        let result = FaultResult::of(ended.running, &ended.restarted, self.client, situation, stopwatch);
        let surprise = surprise.or_else(|| self.difference(&result, &places));
        if let Some(surprise) = &surprise {
            self.drill.course.fail(format!("{}: {surprise}", result.plan.description));
        }
        let writing = self.client.writing.as_ref().filter(|_| result.has_lost_writes.is_none());
        let (has_lost_writes, write_pause) =
            (result.has_lost_writes.or(writing.map(|_| false)), writing.map(|own| own.records.pause));
        let result = FaultResult { surprise, has_lost_writes, write_pause, ..result };
        self.drill.terms.measured.0.extend(result.measurement());
        self.drill.results.push(result);
    }

    fn begin_next(&mut self, whole: WholeCluster, situation: Situation<'_>) -> Option<DrillOrder> {
        self.drill.whole = Some(whole);
        let survey = DrillSurvey { measured: self.drill.terms.measured.clone(), ..self.drill.survey.clone()?.1 };
        serving_node(situation, &self.client.service).filter(|node| **node == survey.active)?;
        if !self.drill.is_confirmed {
            self.make_preview(survey, situation);
            return None;
        }
        while let Some(fault) = self.drill.remaining.pop_front() {
            match self.plan(fault, &survey, situation) {
                Ok(plan) => {
                    self.drill.mark.doubt();
                    self.drill.due = Some(plan);
                    return None;
                }
                Err(reason) if !self.drill.turns.is_empty() => {
                    self.drill.course.fail(format!("{} is not verified: {reason}", self.drill.turns[0]));
                    return None;
                }
                Err(reason) => self.drill.omitted.push(OmittedFault { fault, reason }),
            }
        }
        if self.drill.results.is_empty() {
            self.drill.course.fail("no fault is possible".to_owned());
        }
        self.drill.course.outcome.get_or_insert(DrillOutcome::Proved);
        None
    }
}
