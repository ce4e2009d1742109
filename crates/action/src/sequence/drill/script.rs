//! The script of `hatui drill`: a preview, a confirmation, and then its faults until the first surprise.

use core::time::Duration;
use std::collections::VecDeque;

use super::client::ServiceClient;
use super::decisions::DrillInProgress;
use super::engine::{self, DrillCourse, DrillOutcome, DrillWait};
use super::evidence::{EvidenceKeeper, survival_text, survivors};
use super::measured::Measurements;
use super::plan::{FaultCause, FaultPlan};
use super::survey::{DrillSurvey, PowerSwitch};
use super::verification::{self, Verification};
use super::{DrillFault, FaultResult, serving_node};
use crate::action::Stopwatch;
use crate::model::tools::fencing::evidence::{DeviceTarget, FailedCall, Refutation, Sighting, SwitchOrder};
use crate::model::tools::run_mark::RunMark;
use crate::model::{CibVersion, NodeName, NodeState, ResourceId, fix, own, shell};
use crate::observe::stored::SwitchAnswer;
use crate::sequence::follower::{MOST_FAILED_PREVIEWS, OrderEnd};
use crate::sequence::guard::{ExcessKey, RunGuard, has_been_fenced};
use crate::sequence::mark::{MarkKeeper, MarkOrder, MarkProgress};
use crate::sequence::rolling::by_hand::in_turn;
use crate::sequence::surprise::Surprise;
use crate::situation::Situation;
use crate::situation::gaps::{ClusterGap, ClusterGaps, GapKind, GapTolerance, NotWhole, WholeCluster};
use crate::wire::Stamp;

/// For this time, the survey of the preview also serves the first fault.
const SURVEY_LIFE: Duration = Duration::from_secs(20);

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DrillOrder {
    /// Survey the nodes, and call [`Drill::surveyed`].
    Survey,
    /// Put the victims into the journal, cause the fault, and call [`Drill::order_ended`].
    Cause(Box<FaultPlan>),
    /// End what a fault has left, and call [`Drill::order_ended`].
    Repair(FaultCause),
    /// Ask a fence device for the power of its node, and call [`Drill::power_reported`].
    AskPower(Box<PowerSwitch>),
    Mark(MarkOrder),
}

/// What a drill is given besides its faults.
#[derive(Debug, Clone, Default)]
pub struct DrillTerms {
    /// A longer pause of any service is a surprise.
    pub max_pause: Option<Duration>,
    pub measured: Measurements,
}

/// A fault that is left out.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OmittedFault {
    pub fault: DrillFault,
    pub reason: String,
}

/// The running fault, and what was seen of it.
#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "facts that are independent of each other")]
pub struct WatchedFault {
    pub plan: FaultPlan,
    /// Where the service has run since just before the fault, in order.
    pub(super) places: Vec<NodeName>,
    /// Whether the client had an answer before the fault.
    pub(super) had_answer: bool,
    pub(super) is_noticed: bool,
    /// How long the order that caused it has taken.
    pub(super) cause_took: Option<Duration>,
    /// Whether its device has reported that.
    pub(super) has_cut_power: bool,
    /// When the fence history first showed the fencing of its target.
    pub(super) fenced_at: Option<Stamp>,
    pub has_restored_power: bool,
    /// Whether an `on` has failed. An agent reports a later one as a success also if someone else starts the machine meanwhile.
    pub(super) has_failed_start: bool,
    pub(super) verification: Option<Verification>,
    /// Since when the cluster is whole again.
    pub(super) whole_since: Option<Stamp>,
    /// With the time of each attempt.
    pub(super) repairs: Vec<(FaultCause, Stamp)>,
    /// Why the last one has not worked.
    pub(super) repair_error: Option<String>,
    /// After a surprise, the fault is still watched and repaired, but it is the last.
    pub guard: RunGuard,
}

impl WatchedFault {
    /// A victim may fail until it is fenced, which deletes its failures. Those after its return count.
    fn explains(&self, gap: &ClusterGap, situation: Situation<'_>) -> bool {
        let plan = &self.plan;
        if gap.kind != GapKind::Failure {
            return gap.kind == GapKind::Link && plan.has_cut();
        }
        let is_dying = !self.is_noticed || !situation.is_cluster_idle();
        let is_killed = plan.killed.iter().any(|id| is_failure_of(gap, id)) && gap.nodes.contains(&plan.target);
        let has_crashed = plan.crashed.iter().any(|id| is_failure_of(gap, id));
        is_killed || ((is_dying || has_crashed) && gap.nodes.iter().any(|node| plan.victims.contains(node)))
    }
}

#[derive(Debug)]
pub struct Drill {
    pub course: DrillCourse<WatchedFault>,
    pub(super) remaining: VecDeque<DrillFault>,
    /// The nodes that are still to be shut down, in order.
    pub(super) turns: Vec<NodeName>,
    /// `None`: it is not made yet.
    pub preview: Option<Vec<FaultPlan>>,
    /// The other services that the preview names for faults on other nodes.
    pub endangered: Vec<ResourceId>,
    pub is_confirmed: bool,
    pub(super) survey: Option<(Stamp, DrillSurvey)>,
    incomplete_surveys: u8,
    pub terms: DrillTerms,
    /// The gaps that the preview has listed.
    pub listed: Vec<ClusterGap>,
    pub(super) tolerated: GapTolerance,
    /// The evidence since the last fault that the cluster is whole.
    pub whole: Option<WholeCluster>,
    pub mark: MarkKeeper,
    pub evidence: EvidenceKeeper,
    /// The fault that begins once the mark names its nodes.
    pub(super) due: Option<FaultPlan>,
    /// Whether the removal of the mark is over, well or not.
    has_released: bool,
    pub results: Vec<FaultResult>,
    pub omitted: Vec<OmittedFault>,
}

impl Drill {
    pub fn new(faults: &[DrillFault], terms: DrillTerms, mark: RunMark, situation: Situation<'_>) -> Self {
        let mut nodes = in_turn(situation, &[]);
        nodes.sort();
        Self {
            course: DrillCourse::new(nodes, situation.now),
            remaining: faults.iter().copied().collect(),
            turns: Vec::new(),
            preview: None,
            endangered: Vec::new(),
            is_confirmed: false,
            survey: None,
            incomplete_surveys: 0,
            terms,
            listed: Vec::new(),
            tolerated: GapTolerance::default(),
            mark: MarkKeeper::new(mark),
            evidence: EvidenceKeeper::default(),
            whole: None,
            due: None,
            has_released: false,
            results: Vec::new(),
            omitted: Vec::new(),
        }
    }

    /// Why it has not begun.
    pub fn refusal(&self) -> Option<Surprise> {
        let (DrillOutcome::Failed(why) | DrillOutcome::Unknown(why)) = self.course.outcome.as_ref()? else {
            return None;
        };
        self.results.is_empty().then(|| match &self.course.ended_by {
            Some(DrillWait::Refusal(surprise)) => surprise.clone(),
            Some(DrillWait::Cluster(missing @ NotWhole::Gaps(_))) => Surprise::new(missing.to_string()).help(fix![
                "restore the redundancy first; `",
                shell!["status"],
                "` has the cause and its fix"
            ]),
            Some(missing) => Surprise::new(missing.to_string()),
            None => Surprise::new(why),
        })
    }

    /// Whether the preview waits for its confirmation.
    pub fn is_ready(&self) -> bool {
        self.preview.is_some() && !self.is_confirmed && self.course.outcome.is_none()
    }

    /// Whether it has a preview or a refusal to show, and has stored what its survey has found.
    pub fn is_previewed(&self) -> bool {
        (self.is_ready() || self.course.outcome.is_some()) && !self.evidence.is_pending()
    }

    pub fn is_running(&self) -> bool {
        self.is_confirmed && (self.course.outcome.is_none() || !self.has_released)
    }

    pub fn confirm(&mut self, situation: Situation<'_>) {
        if !self.is_ready() {
            return;
        }
        (self.is_confirmed, self.course.since, self.course.missing) = (true, situation.now, String::new());
        if let Some((at, survey)) = self.survey.take().filter(|(at, _)| situation.now.since(*at) < SURVEY_LIFE) {
            let present = situation.cluster.whole_cib().and_then(|cib| cib.version()).map(CibVersion::epochs);
            if survey.answers.answers().all(|answer| answer.revision.map(CibVersion::epochs) == present) {
                self.surveyed(Ok(survey), at);
            }
        }
    }

    /// The node that the next shutdown is for. The first survey chooses the turns.
    pub fn next_turn(&mut self, service: &ResourceId, situation: Situation<'_>) -> Option<NodeName> {
        if self.preview.is_none() && self.remaining == [DrillFault::Shutdown] {
            self.turns = verification::turns(&self.course.nodes, serving_node(situation, service), situation);
        }
        self.turns.first().cloned()
    }

    /// Whether it verifies devices, of which one was refuted.
    pub(super) fn is_to_end_refutation(&self, situation: Situation<'_>) -> bool {
        let mut devices = self.course.nodes.iter().filter_map(|node| situation.cluster.device_states(node)).flatten();
        self.remaining == [DrillFault::Shutdown]
            && devices
                .any(|device| device.state.is_refuted() || (device.target.was_refuted && device.target.is_disabled))
    }

    /// Records whether a call of a device has worked.
    pub fn note_call(&mut self, target: &DeviceTarget, order: SwitchOrder, answer: SwitchAnswer) {
        match answer {
            SwitchAnswer::On | SwitchAnswer::Off => self.evidence.record(target, Sighting::Worked(order)),
            SwitchAnswer::Failed => self.evidence.record(target, Sighting::Failed(FailedCall::of(order))),
            SwitchAnswer::AlreadyOn | SwitchAnswer::Unknown => {}
        }
    }

    /// Stores a refutation, which ends the drill.
    pub fn refute(&mut self, target: &DeviceTarget, refutation: Refutation) {
        let sighting = Sighting::Refuted(refutation);
        self.evidence.record(target, sighting);
        let surprise = Surprise::new(target.describe(sighting)).help(target.fix_after_refutation());
        if self.course.outcome.is_none() {
            self.course.fail(surprise.cause.clone());
            self.course.ended_by = Some(DrillWait::Refusal(surprise));
        }
    }

    pub fn power_reported(&mut self, target: &DeviceTarget, answer: SwitchAnswer, at: Stamp) {
        self.course.order_ended(at);
        self.note_call(target, SwitchOrder::Check, answer);
        if let Some(verification) = self.course.current.as_mut().and_then(|own| own.fault.verification.as_mut()) {
            verification.answered(answer, &mut self.evidence, at);
        }
    }

    /// Takes the result of a direct `off` or `on`, before the end of its order.
    pub fn switched(&mut self, target: &DeviceTarget, order: SwitchOrder, answer: SwitchAnswer, at: Stamp) {
        if self.course.current.as_ref().is_none_or(|current| !current.fault.has_failed_start) {
            self.note_call(target, order, answer);
        }
        let Some(fault) = self.course.current.as_mut().map(|current| &mut current.fault) else { return };
        if order == SwitchOrder::Off {
            fault.has_cut_power = answer == SwitchAnswer::Off;
            return;
        }
        fault.has_failed_start |= answer == SwitchAnswer::Failed;
        let has_started = answer == SwitchAnswer::On && !fault.has_failed_start;
        // After a power cut, the operator must not confirm the fencing, whoever has started the node.
        fault.has_restored_power |= has_started || (answer == SwitchAnswer::On && fault.verification.is_none());
        if answer == SwitchAnswer::Failed {
            let cause =
                format!("{}, so start its machine by hand", target.describe(Sighting::Failed(FailedCall::of(order))));
            fault.guard.note(ExcessKey::FailedDevice(target.id.as_str().into()), Surprise::new(cause), at);
        }
        if let Some(verification) = &mut fault.verification {
            verification.switched(has_started, at);
        }
    }

    /// Refutes a device that has cut the power of a node which still runs.
    fn check_power_cut(&mut self, at: Stamp) {
        let fault = self.course.current.as_ref().map(|current| &current.fault);
        let switch = fault.filter(|fault| fault.has_cut_power).and_then(|fault| fault.plan.switch.clone());
        if let Some(switch) = switch.filter(|_| self.course.survivor(at).is_some()) {
            self.refute(&switch.target, Refutation::NotReset);
        }
    }

    pub fn surveyed(&mut self, survey: Result<DrillSurvey, DrillWait>, at: Stamp) {
        let boot_ids = survey.as_ref().map_err(DrillWait::clone).and_then(|survey| self.accept(survey));
        self.course.checked(boot_ids);
        self.check_power_cut(at);
        // The repairs of a fault need the last one.
        self.survey = survey.ok().map(|survey| (at, survey)).or(self.survey.take());
    }

    /// The boot ids in a survey on which a plan can be built.
    fn accept(&mut self, survey: &DrillSurvey) -> Result<Vec<String>, DrillWait> {
        if let Some((node, _)) = survey.machines.iter().find(|(_, own)| own.is_in_rolling_run) {
            let refusal = Surprise::new(format!("a rolling run has not ended on {node}"));
            return Err(DrillWait::Refusal(
                refusal.help(fix![own!["cluster", "rolling", "--resume"], ", or --abandon"]),
            ));
        }
        if survey.is_incomplete() && self.incomplete_surveys < MOST_FAILED_PREVIEWS {
            self.incomplete_surveys += 1;
            return Err("the preview is incomplete: trying again".to_owned().into());
        }
        self.incomplete_surveys = 0;
        Ok(survey.machines.values().map(|own| own.boot_id.clone()).collect())
    }

    pub fn order_ended(&mut self, end: OrderEnd, at: Stamp) {
        let is_cause = self.course.order_ended(at).is_some();
        let Some(current) = &mut self.course.current else { return };
        let fault = &mut current.fault;
        if is_cause {
            fault.cause_took = Some(at.since(current.began));
        }
        match end {
            OrderEnd::Done(Some(cause)) | OrderEnd::Failed(Surprise { cause, .. }) if is_cause => {
                fault.guard.note(ExcessKey::Step, Surprise::new(cause), at);
            }
            OrderEnd::Cancelled(why) if is_cause && fault.plan.victims.is_empty() => {
                self.omitted.push(OmittedFault { fault: fault.plan.fault, reason: why.cause });
                (self.course.current, self.course.is_cancelled) = (None, true);
            }
            OrderEnd::Cancelled(why) if is_cause => fault.guard.note(ExcessKey::Step, why, at),
            OrderEnd::Refused(why) if is_cause => {
                self.omitted.push(OmittedFault { fault: fault.plan.fault, reason: why.to_string() });
                self.course.current = None;
            }
            OrderEnd::Refused(why) | OrderEnd::Failed(why) | OrderEnd::Cancelled(why) => {
                fault.repair_error = Some(why.to_string());
            }
            OrderEnd::Done(_) => fault.repair_error = None,
        }
    }

    /// Returns the next order, if any. Call it after each event, and about once a second.
    pub fn next_order(
        &mut self,
        client: &mut ServiceClient,
        situation: Situation<'_>,
        stopwatch: &Stopwatch,
    ) -> Option<DrillOrder> {
        if self.is_ready() && !self.course.is_cancelled {
            return None;
        }
        self.watch(client, situation, stopwatch);
        let mut progress = DrillInProgress { drill: self, client };
        if progress.drill.due.is_none() {
            let order = engine::next_order(&mut progress, situation, stopwatch);
            if order.is_some() {
                return order;
            }
        }
        if let Some(order) = progress.begin_due(situation) {
            return Some(order);
        }
        self.course.outcome.as_ref()?;
        self.close_results(client, situation, stopwatch);
        self.release_mark(situation)
    }

    /// Removes the mark, once the drill has its outcome.
    pub fn release_mark(&mut self, situation: Situation<'_>) -> Option<DrillOrder> {
        if self.course.outcome.is_none() || self.has_released || self.evidence.is_pending() {
            return None;
        }
        match self.mark.release(situation) {
            Ok(MarkProgress::Send(order)) => return Some(DrillOrder::Mark(order)),
            Ok(MarkProgress::Waiting) => {}
            Ok(MarkProgress::Done) | Err(_) => self.has_released = true,
        }
        None
    }

    /// Gives the fault that was running at the end its result, and the others their reason.
    fn close_results(&mut self, client: &ServiceClient, situation: Situation<'_>, stopwatch: &Stopwatch) {
        if let Some(DrillOutcome::Failed(why) | DrillOutcome::Unknown(why)) = &mut self.course.outcome
            && let Some(running) = self.course.current.take()
        {
            let first = running.fault.guard.surprise().map(|surprise| surprise.cause);
            let first = first.or_else(|| self.course.ended_by.as_ref().map(ToString::to_string)).unwrap_or_default();
            let repair = running.fault.repair_error.as_ref().map(|error| format!("; a repair has failed: {error}"));
            let surprise = format!("{first}{}", repair.unwrap_or_default());
            *why = format!("{}: {surprise}", running.description);
            let result = FaultResult::of(running, &[], client, situation, stopwatch);
            self.results.push(FaultResult { surprise: Some(surprise), ..result });
        }
        if self.is_confirmed {
            self.course.close(situation);
        }
        let reason = if self.is_confirmed { "the drill stopped before it" } else { "the drill did not begin" };
        self.omitted.extend(self.remaining.drain(..).map(|fault| OmittedFault { fault, reason: reason.to_owned() }));
    }

    /// Follows the running fault, also while an order runs.
    fn watch(&mut self, client: &ServiceClient, situation: Situation<'_>, stopwatch: &Stopwatch) {
        let Some(current) = &mut self.course.current else { return };
        self.evidence.record_fencings(current.began, situation);
        let gaps = ClusterGaps::of(situation).gaps;
        let (fault, began) = (&mut current.fault, current.began);
        if let Some(node) = serving_node(situation, &client.service).filter(|node| fault.places.last() != Some(node)) {
            fault.places.push(node.clone());
        }
        let mut open = gaps.iter().filter(|gap| !self.tolerated.covers(gap));
        fault.is_noticed |= match (&fault.plan.killed, fault.plan.fault) {
            (Some(killed), _) => open.any(|gap| is_failure_of(gap, killed)),
            (None, DrillFault::Link) => open.any(|gap| gap.kind == GapKind::Link),
            (None, DrillFault::Move) => fault.places.len() > 1,
            (None, _) => fault.plan.victims.iter().any(|node| situation.state(node) != Some(NodeState::Online)),
        };
        if has_been_fenced(&fault.plan.target, began, situation) {
            fault.fenced_at.get_or_insert(situation.now);
        }
        let loss = client.writing.as_ref().and_then(|writing| writing.loss.clone()).filter(|(at, _)| *at >= began);
        let mut guard = core::mem::take(&mut fault.guard);
        for node in survivors(began, situation) {
            guard.note(ExcessKey::Survival(node.clone()), Surprise::new(survival_text(node)), situation.now);
        }
        if let Some((_, why)) = loss {
            guard.note(ExcessKey::LostWrite, Surprise::new(why), situation.now);
        }
        guard.watch(gaps, &|gap| self.tolerated.covers(gap) || fault.explains(gap, situation), situation, stopwatch);
        fault.guard = guard;
    }

    /// The failures that the preview has not listed, and that the running fault does not explain.
    pub(super) fn new_failure(&self, gaps: &[ClusterGap], situation: Situation<'_>) -> Option<String> {
        let fault = self.course.current.as_ref().map(|current| &current.fault);
        let failures = gaps.iter().filter(|gap| gap.kind == GapKind::Failure && !self.tolerated.covers(gap));
        let new: Vec<ClusterGap> =
            failures.filter(|gap| !fault.is_some_and(|fault| fault.explains(gap, situation))).cloned().collect();
        (!new.is_empty()).then(|| NotWhole::Gaps(new).to_string())
    }
}

fn is_failure_of(gap: &ClusterGap, id: &ResourceId) -> bool {
    gap.kind == GapKind::Failure && gap.resource.as_ref().is_some_and(|own| own.as_str() == id.without_instance())
}
