//! The script of `hatui drill`: a preview, a confirmation, and then its faults until the first surprise.

use core::time::Duration;
use std::collections::{BTreeSet, VecDeque};

use super::client::ServiceClient;
use super::decisions::DrillInProgress;
use super::engine::{self, DrillCourse, DrillOutcome};
use super::plan::{FaultCause, FaultPlan};
use super::survey::DrillSurvey;
use super::{DrillFault, FaultResult, serving_node};
use crate::action::Situation;
use crate::action::Stopwatch;
use crate::model::{CibVersion, Failure, LinkState, NodeName, NodeState, ResourceId};
use crate::sequence::rolling::in_turn;
use crate::wire::Stamp;

/// For this time, the survey of the preview also serves the first fault.
const SURVEY_LIFE: Duration = Duration::from_secs(20);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum DrillOrder {
    /// Survey the nodes, and call [`Drill::surveyed`].
    Survey,
    /// Put the victims into the journal, cause the fault, and call [`Drill::order_ended`].
    Cause(Box<FaultPlan>),
    /// End what a fault has left, and call [`Drill::order_ended`].
    Repair(FaultCause),
}

/// How an order has ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum OrderEnd {
    /// With what was not as expected.
    Done(Option<String>),
    /// Nothing was changed.
    Refused(String),
    Failed(String),
}

/// A fault that is left out.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct OmittedFault {
    pub(crate) fault: DrillFault,
    pub(crate) reason: String,
}

/// The running fault, and what was seen of it.
#[derive(Debug)]
pub(crate) struct WatchedFault {
    pub(crate) plan: FaultPlan,
    /// Where the service has run since just before the fault, in order.
    pub(super) places: Vec<NodeName>,
    /// Whether the client had an answer before the fault.
    pub(super) had_answer: bool,
    pub(super) is_noticed: bool,
    /// Since when the cluster is whole again.
    pub(super) whole_since: Option<Stamp>,
    /// With the time of each attempt.
    pub(super) repairs: Vec<(FaultCause, Stamp)>,
    /// Why the last one has not worked.
    pub(super) repair_error: Option<String>,
    /// The first one, and when it was seen. The fault is still watched and repaired, but it is the last.
    pub(super) surprise: Option<(String, Stamp)>,
}

impl WatchedFault {
    fn note_surprise(&mut self, surprise: String, at: Stamp) {
        self.surprise.get_or_insert((surprise, at));
    }
}

#[derive(Debug)]
pub(crate) struct Drill {
    pub(crate) course: DrillCourse<WatchedFault>,
    pub(super) remaining: VecDeque<DrillFault>,
    /// `None`: it is not made yet.
    pub(crate) preview: Option<Vec<FaultPlan>>,
    /// The other services that the preview names for faults on other nodes.
    pub(crate) endangered: Vec<ResourceId>,
    pub(crate) is_confirmed: bool,
    pub(super) survey: Option<(Stamp, DrillSurvey)>,
    /// What was wrong before the drill, and does not concern its service; `None`: not checked yet.
    pub(super) tolerated: Option<BTreeSet<String>>,
    /// The nodes that were in standby before the drill.
    pub(super) resting: Vec<NodeName>,
    earlier_failures: Vec<Failure>,
    pub(crate) results: Vec<FaultResult>,
    pub(crate) omitted: Vec<OmittedFault>,
}

impl Drill {
    pub(crate) fn new(faults: &[DrillFault], situation: Situation<'_>) -> Self {
        let mut nodes = in_turn(situation, &[]);
        nodes.sort();
        Self {
            resting: nodes.iter().filter(|node| situation.state(node) == Some(NodeState::Standby)).cloned().collect(),
            course: DrillCourse::new(nodes, situation.now),
            remaining: faults.iter().copied().collect(),
            preview: None,
            endangered: Vec::new(),
            is_confirmed: false,
            survey: None,
            tolerated: None,
            earlier_failures: situation.status().map(|status| status.failures.clone()).unwrap_or_default(),
            results: Vec::new(),
            omitted: Vec::new(),
        }
    }

    /// Whether the preview waits for its confirmation.
    pub(crate) fn is_ready(&self) -> bool {
        self.preview.is_some() && !self.is_confirmed && self.course.outcome.is_none()
    }

    pub(crate) fn is_running(&self) -> bool {
        self.is_confirmed && self.course.outcome.is_none()
    }

    pub(crate) fn confirm(&mut self, situation: Situation<'_>) {
        if !self.is_ready() {
            return;
        }
        (self.is_confirmed, self.course.since) = (true, situation.now);
        if let Some((at, survey)) = self.survey.take().filter(|(at, _)| situation.now.since(*at) < SURVEY_LIFE) {
            let epochs = |version: CibVersion| (version.admin_epoch, version.epoch);
            let present = situation.cluster.whole_cib().and_then(|cib| cib.version()).map(epochs);
            if survey.answers.iter().all(|answer| answer.revision.map(epochs) == present) {
                self.surveyed(Ok(survey), at);
            }
        }
    }

    pub(crate) fn surveyed(&mut self, survey: Result<DrillSurvey, String>, at: Stamp) {
        let boot_ids = |survey: &DrillSurvey| survey.machines.values().map(|own| own.boot_id.clone()).collect();
        self.course.checked(survey.as_ref().map(boot_ids).map_err(String::clone));
        // The repairs of a fault need the last one.
        self.survey = survey.ok().map(|survey| (at, survey)).or(self.survey.take());
    }

    pub(crate) fn order_ended(&mut self, end: OrderEnd, at: Stamp) {
        let is_cause = self.course.order_ended(at).is_some();
        let Some(current) = &mut self.course.current else { return };
        match end {
            OrderEnd::Done(Some(why)) | OrderEnd::Failed(why) if is_cause => current.fault.note_surprise(why, at),
            OrderEnd::Refused(reason) if is_cause => {
                self.omitted.push(OmittedFault { fault: current.fault.plan.fault, reason });
                self.course.current = None;
            }
            OrderEnd::Refused(why) | OrderEnd::Failed(why) => current.fault.repair_error = Some(why),
            OrderEnd::Done(_) => current.fault.repair_error = None,
        }
    }

    /// Returns the next order, if any. Call it after each event, and about once a second.
    pub(crate) fn next_order(
        &mut self,
        client: &mut ServiceClient,
        situation: Situation<'_>,
        stopwatch: &Stopwatch,
    ) -> Option<DrillOrder> {
        if self.is_ready() && !self.course.is_cancelled {
            return None;
        }
        self.watch(client, situation);
        let order = engine::next_order(&mut DrillInProgress { drill: self, client }, situation, stopwatch);

        let Some(outcome) = &mut self.course.outcome else { return order };
        if let (DrillOutcome::Failed(why) | DrillOutcome::Unknown(why), Some(running)) =
            (outcome, self.course.current.take())
        {
            let start = format!("{}: ", running.description);
            let first = running.fault.surprise.as_ref().map(|(first, _)| first.as_str());
            let repair = running.fault.repair_error.as_ref().map(|error| format!("; a repair has failed: {error}"));
            let surprise = format!("{}{}", first.unwrap_or(why.trim_start_matches(&start)), repair.unwrap_or_default());
            *why = format!("{start}{surprise}");
            let result = FaultResult::of(running, &[], client, situation, stopwatch);
            self.results.push(FaultResult { surprise: Some(surprise), ..result });
        }
        let reason = if self.is_confirmed { "the drill stopped before it" } else { "the drill did not begin" };
        self.omitted.extend(self.remaining.drain(..).map(|fault| OmittedFault { fault, reason: reason.to_owned() }));
        None
    }

    /// Follows the running fault, also while an order runs.
    fn watch(&mut self, client: &ServiceClient, situation: Situation<'_>) {
        let failure = self.course.current.as_ref().and_then(|_| self.new_failure(situation));
        let Some(current) = &mut self.course.current else { return };
        let fault = &mut current.fault;
        if let Some(node) = serving_node(situation, &client.service).filter(|node| fault.places.last() != Some(node)) {
            fault.places.push(node.clone());
        }
        fault.is_noticed |= match (&fault.plan.killed, fault.plan.fault) {
            (Some(killed), _) => failures(situation).any(|failure| failure.is_of(killed)),
            (None, DrillFault::Link) => broken_link(situation).is_some(),
            (None, DrillFault::Move) => fault.places.len() > 1,
            (None, _) => fault.plan.victims.iter().any(|node| situation.state(node) != Some(NodeState::Online)),
        };
        let loss =
            client.writing.as_ref().and_then(|writing| writing.loss.clone()).filter(|(at, _)| *at >= current.began);
        if let Some(why) = loss.map(|(_, why)| why).or(failure) {
            fault.note_surprise(why, situation.now);
        }
    }

    /// A failure that the running fault does not explain. The fencing of a node deletes its failures.
    pub(super) fn new_failure(&self, situation: Situation<'_>) -> Option<String> {
        let plan = self.course.current.as_ref().map(|current| &current.fault.plan);
        let is_explained = |failure: &Failure| {
            let is_killed = |plan: &FaultPlan| plan.killed.as_ref().is_some_and(|id| failure.is_of(id));
            let is_monitor = failure.task.as_deref().is_none_or(|task| task == "monitor");
            self.earlier_failures.iter().any(|known| known == failure || known.key() == failure.key())
                || plan.is_some_and(|plan| plan.victims.contains(&failure.node) || is_killed(plan) && is_monitor)
        };
        let new = failures(situation).find(|failure| !is_explained(failure))?;
        Some(format!("{} has failed on {} ({})", new.resource, new.node, new.description()))
    }
}

pub(super) fn failures(situation: Situation<'_>) -> impl Iterator<Item = &Failure> {
    situation.status().into_iter().flat_map(|status| &status.failures)
}

pub(super) fn broken_link(situation: Situation<'_>) -> Option<String> {
    let mut links = situation.cluster.state().links.iter();
    let link = links.find(|link| link.state().is_some_and(|state| *state != LinkState::Connected))?;
    Some(format!("link {} between {} and {} is down", link.number, link.a, link.b))
}
