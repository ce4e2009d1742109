//! What the engine asks `hatui drill`: whether the cluster is whole, what to repair, how a fault has ended, and which is next.

use core::time::Duration;
use std::collections::BTreeSet;

use super::client::ServiceClient;
use super::engine::{DrillCourse, DrillOutcome, DrillScript, EndedFault, POWER_ON_DELAY, RunningFault};
use super::guards::stays_off;
use super::plan::{FaultCause, FaultPlan, has_clients, plan_fault};
use super::script::{Drill, DrillOrder, OmittedFault, WatchedFault, broken_link, failures};
use super::survey::DrillSurvey;
use super::{DrillFault, FaultResult, serving_node};
use crate::action::Situation;
use crate::action::Stopwatch;
use crate::action::intent::Intent;
use crate::action::operands::{ActionTarget, FenceAction, StackTask};
use crate::model::{Item, NodeState};
use crate::sequence::rolling::whole;
use crate::wire::Stamp;

/// How long a cluster may need to become whole before the preview refuses it.
const SETTLING: Duration = Duration::from_secs(8);

/// How long the preview waits for a busy cluster, and a fault for the cluster to notice it.
const PATIENCE: Duration = Duration::from_mins(3);

/// How long the client may be without an answer while the cluster is whole.
const CLIENT_PATIENCE: Duration = Duration::from_mins(1);

/// The time before a repair is tried again, and for which a cluster is watched after a surprise.
const AFTERMATH: Duration = Duration::from_secs(45);

const NO_ANSWER: &str = "the client gets no answer";

pub(super) struct DrillInProgress<'a> {
    pub(super) drill: &'a mut Drill,
    pub(super) client: &'a mut ServiceClient,
}

impl DrillInProgress<'_> {
    fn gap(&mut self, situation: Situation<'_>) -> Option<String> {
        let (drill, service) = (&mut *self.drill, &self.client.service);
        if drill.tolerated.is_none() {
            let is_foreign = |key: &String| key.split_once(' ').is_some_and(|(_, id)| id != service.as_str());
            drill.tolerated =
                whole::flaws(situation).map(|all| all.into_iter().map(|flaw| flaw.key).filter(is_foreign).collect());
        }
        let is_resting =
            |gap: &String| drill.resting.iter().any(|node| *gap == format!("{node} is {}", NodeState::Standby.word()));
        let of_nodes = whole::missing_on(situation, &drill.course.nodes).into_iter().find(|gap| !is_resting(gap));
        let of_services =
            || whole::gaps(situation, &[], drill.tolerated.as_ref().unwrap_or(&BTreeSet::new())).into_iter().next();
        let killed = drill.course.current.as_ref().and_then(|current| current.fault.plan.killed.as_ref());
        let of_kill = || {
            failures(situation)
                .find(|own| killed.is_some_and(|id| own.is_of(id)))
                .map(|own| format!("{} has failed", own.resource))
        };
        let of_place =
            || serving_node(situation, service).is_none().then(|| format!("{service} does not run on one node"));
        drill
            .new_failure(situation)
            .or(of_nodes)
            .or_else(|| broken_link(situation))
            .or_else(of_kill)
            .or_else(of_services)
            .or_else(of_place)
    }

    /// What would end the running fault now.
    fn possible_repairs(&self, situation: Situation<'_>) -> Option<Vec<FaultCause>> {
        let (current, (_, survey)) = (self.drill.course.current.as_ref()?, self.drill.survey.as_ref()?);
        let plan = &current.fault.plan;
        let mut repairs = Vec::new();
        for node in plan.victims.iter().filter(|_| situation.is_cluster_idle()) {
            if !matches!(situation.state(node), Some(NodeState::Offline | NodeState::OfflineStandby)) {
                continue;
            }
            if let Some(cut) = plan.cut.as_ref().filter(|_| *node != plan.target) {
                repairs.push(FaultCause::Command { node: plan.target.clone(), argv: cut.lift.clone() });
            }
            let is_late = situation.now.since(current.began) >= POWER_ON_DELAY;
            let is_left_off = stays_off(situation) && !matches!(plan.cause, FaultCause::Action(_));
            if !situation.is_back_without_stack(node, current.began) {
                repairs.extend(
                    (is_late || is_left_off).then(|| FaultCause::Action(Intent::Fence(node.clone(), FenceAction::On))),
                );
            } else if survey.machines.get(node).is_some_and(|machine| !machine.starts_at_boot) {
                repairs.push(FaultCause::Action(Intent::Stack(StackTask::Start(vec![node.clone()]))));
            }
        }
        let has_recovered = situation.is_cluster_idle() && serving_node(situation, &self.client.service).is_some();
        if let Some(killed) = plan.killed.clone().filter(|_| current.fault.is_noticed && has_recovered) {
            repairs
                .push(FaultCause::Action(Intent::Cleanup(vec![ActionTarget::ResourceOn(killed, plan.target.clone())])));
        }
        Some(repairs)
    }

    fn make_preview(&mut self, survey: &DrillSurvey, situation: Situation<'_>) {
        let drill = &mut *self.drill;
        let mut plans = Vec::new();
        for fault in core::mem::take(&mut drill.remaining) {
            match plan_fault(fault, survey, situation) {
                Ok(plan) => plans.push(plan),
                Err(reason) => drill.omitted.push(OmittedFault { fault, reason }),
            }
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
        (drill.remaining, drill.preview) = (plans.iter().map(|plan| plan.fault).collect(), Some(plans));
    }

    /// The preview is the limit. The first fault is exactly the confirmed one; for the others, the nodes have changed their roles.
    fn plan(&self, fault: DrillFault, survey: &DrillSurvey, situation: Situation<'_>) -> Result<FaultPlan, String> {
        let (plan, previewed) = (plan_fault(fault, survey, situation)?, || self.drill.preview.iter().flatten());
        let is_named =
            |other| self.drill.endangered.contains(other) || previewed().any(|own| own.others.contains(other));
        if let Some(other) = plan.others.iter().find(|other| !is_named(other)) {
            return Err(format!("it would also interrupt {other}, which the preview has not named"));
        }
        let is_announced = |own: &FaultPlan| {
            let is_same = own.cause == plan.cause && own.victims == plan.victims;
            is_same || !self.drill.results.is_empty() && own.fault == fault && own.victims.len() >= plan.victims.len()
        };
        if !previewed().any(is_announced) {
            return Err("the cluster has changed since the preview".to_owned());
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

    fn missing(&mut self, situation: Situation<'_>) -> Option<String> {
        let gap = self.gap(situation);
        if let Some(RunningFault { fault, .. }) = &mut self.drill.course.current {
            fault.whole_since = gap.is_none().then(|| fault.whole_since.unwrap_or(situation.now));
        }
        gap
    }

    fn is_final(&self, missing: &str, situation: Situation<'_>) -> bool {
        let course = &self.drill.course;
        let waited = situation.now.since(course.since);
        match &course.current {
            None if self.drill.new_failure(situation).is_some() => true,
            None if self.drill.results.is_empty() => {
                waited >= if missing == whole::UNCHECKED { PATIENCE } else { SETTLING }
            }
            None => false,
            Some(RunningFault { fault: WatchedFault { surprise: Some((_, at)), plan, .. }, .. }) => {
                let are_back = plan.victims.iter().all(|node| situation.state(node).is_some_and(NodeState::is_up));
                situation.now.since(*at) >= AFTERMATH && are_back && situation.is_cluster_idle()
            }
            Some(RunningFault { fault, .. }) => {
                let limit = if missing.starts_with(NO_ANSWER) { CLIENT_PATIENCE } else { PATIENCE };
                fault.whole_since.is_some_and(|since| situation.now.since(since) >= limit)
            }
        }
    }

    fn repair(&mut self, situation: Situation<'_>) -> Option<DrillOrder> {
        let possible = self.possible_repairs(situation)?;
        let tried = &mut self.drill.course.current.as_mut()?.fault.repairs;
        tried.retain(|(_, at)| situation.now.since(*at) < AFTERMATH);
        let repair = possible.into_iter().find(|repair| tried.iter().all(|(own, _)| own != repair))?;
        tried.push((repair.clone(), situation.now));
        Some(DrillOrder::Repair(repair))
    }

    fn ready_clients(&mut self, situation: Situation<'_>) -> Result<Option<DrillOrder>, String> {
        if let Some(missing) = self.client.writing.as_ref().and_then(|writing| writing.missing.clone()) {
            return Err(missing);
        }
        let (requests, now) = (&self.client.requests, situation.now);
        let had_answer = self.drill.course.current.as_ref().is_some_and(|current| current.fault.had_answer);
        match requests.last_result(now) {
            None if self.client.is_started => Err("the first answer to the client".to_owned()),
            Some(Err(why)) if had_answer => Err(format!("{NO_ANSWER}: {why}")),
            _ if had_answer && requests.running_pause(now).is_some() => Err(NO_ANSWER.to_owned()),
            _ => Ok(None),
        }
    }

    fn awaited(&self, _: Stamp) -> Option<String> {
        // A node can be back before its loss was shown. Its boot id tells.
        let fault = &self.drill.course.current.as_ref()?.fault;
        (!fault.is_noticed && fault.plan.victims.is_empty()).then(|| "the cluster has not noticed the fault".to_owned())
    }

    fn conclude(&mut self, ended: EndedFault<WatchedFault>, situation: Situation<'_>, stopwatch: &Stopwatch) {
        let WatchedFault { plan, places, surprise: earlier, .. } = &ended.running.fault;
        let place = places.get(1).or(places.first());
        let mut surprise = if let Some((earlier, _)) = earlier {
            Some(earlier.clone())
        } else if ended.has_extra_restarts() || ended.restarted.iter().any(|node| !plan.victims.contains(node)) {
            Some("a node restarted that should not".to_owned())
        } else {
            place
                .filter(|place| !plan.places.contains(*place))
                .map(|place| format!("{} ran on {place}, against the forecast", self.client.service))
        };
        let must_keep_running = !plan.interrupts;
        let result = FaultResult::of(ended.running, &ended.restarted, self.client, situation, stopwatch);
        if must_keep_running && result.down.is_some() {
            surprise.get_or_insert_with(|| format!("{} was interrupted, against the forecast", self.client.service));
        }
        if let Some(surprise) = &surprise {
            self.drill.course.fail(format!("{}: {surprise}", result.plan.description));
        }
        let writing = self.client.writing.as_ref().filter(|_| result.has_lost_writes.is_none());
        let (has_lost_writes, write_pause) =
            (result.has_lost_writes.or(writing.map(|_| false)), writing.map(|own| own.records.pause));
        self.drill.results.push(FaultResult { surprise, has_lost_writes, write_pause, ..result });
    }

    fn begin_next(&mut self, situation: Situation<'_>) -> Option<DrillOrder> {
        let (_, survey) = self.drill.survey.clone()?;
        let active = serving_node(situation, &self.client.service).filter(|node| **node == survey.active)?;
        if !self.drill.is_confirmed {
            self.make_preview(&survey, situation);
            return None;
        }
        while let Some(fault) = self.drill.remaining.pop_front() {
            let plan = match self.plan(fault, &survey, situation) {
                Ok(plan) => plan,
                Err(reason) => {
                    self.drill.omitted.push(OmittedFault { fault, reason });
                    continue;
                }
            };
            let watched = WatchedFault {
                plan: plan.clone(),
                places: vec![active.clone()],
                had_answer: self.client.requests.last_result(situation.now) == Some(Ok(())),
                is_noticed: false,
                whole_since: None,
                repairs: Vec::new(),
                repair_error: None,
                surprise: None,
            };
            self.client.writing.iter_mut().for_each(|writing| writing.records.pause = Duration::ZERO);
            self.drill.course.begin(watched, plan.description.clone(), plan.loss(), situation.now);
            return Some(DrillOrder::Cause(Box::new(plan)));
        }
        if self.drill.results.is_empty() {
            self.drill.course.fail("no fault is possible".to_owned());
        }
        self.drill.course.outcome.get_or_insert(DrillOutcome::Proved);
        None
    }
}
