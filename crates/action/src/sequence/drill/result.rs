//! What a fault has really done.

use core::time::Duration;

use super::client::ServiceClient;
use super::engine::RunningFault;
use super::measured::{MeasuredFault, SwitchTime};
use super::plan::{FaultCause, FaultPlan};
use super::requests::ClientPause;
use super::script::WatchedFault;
use super::{DrillFault, service_item, serving_node};
use crate::action::{OutagePhase, PhaseHints, PhaseMark, ServiceInterruption, Stopwatch};
use crate::model::cluster::fencing::attempts::DeviceAttempt;
use crate::model::tools::outage::downtime::Downtime;
use crate::model::{Item, NodeName, ResourceId};
use crate::sequence::downtimes::{self, RunDowntime};
use crate::situation::Situation;
use crate::situation::delays::device_delay;
use crate::situation::operands::list;
use crate::wire::Stamp;

/// A client that notices nothing of a downtime this long is not using the service.
const NOTICEABLE: Duration = Duration::from_secs(3);

/// How far the first answer may be from the reported start of the service.
const WARM_UP: Duration = Duration::from_secs(15);

#[derive(Debug, Clone)]
pub struct FaultResult {
    pub plan: FaultPlan,
    pub began: Stamp,
    pub ended: Stamp,
    /// What has happened, as clauses.
    pub outcome: String,
    /// How that differs from the forecast.
    pub surprise: Option<String>,
    /// As the cluster has reported it; `None`: the service was not down.
    pub down: Option<Downtime>,
    pub interruptions: Vec<ServiceInterruption>,
    pub fencing: Vec<DeviceAttempt>,
    pub other_downtimes: Vec<RunDowntime>,
    /// The time without a status.
    pub unseen: Duration,
    /// The way to the first recovery of the service, counted from the start of the fault.
    pub phases: Vec<(OutagePhase, Duration)>,
    pub phase_hints: PhaseHints,
    pub client: ClientFigure,
    /// All pauses of the client, oldest first.
    pub pauses: Vec<ClientPause>,
    pub switched: Option<SwitchTime>,
    /// `None`: no records were written, or they were not verified.
    pub has_lost_writes: Option<bool>,
    /// The longest time between two records on one node.
    pub write_pause: Option<Duration>,
}

/// What the client has seen of a fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientFigure {
    /// There was no client, or it had no answer before the fault.
    Unknown,
    Uninterrupted,
    /// With its longest pause.
    Paused(ClientPause),
}

/// Whether the faults show that the client was using the service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClientEvidence {
    NoClient,
    /// It paused until the service was back, or it asks the service's own address.
    Shown,
    /// It had no answer before a fault.
    Unanswered,
    /// It noticed nothing of this downtime.
    Unaffected(Downtime),
    /// Nothing ties it to the service.
    Untied,
}

impl ClientEvidence {
    pub(crate) fn of(client: &ServiceClient, results: &[FaultResult]) -> Self {
        if client.target.is_none() {
            return Self::NoClient;
        }
        if results.iter().any(|result| result.client == ClientFigure::Unknown) {
            return Self::Unanswered;
        }
        let mut missed = results.iter().filter(|result| result.pauses.is_empty()).filter_map(|result| result.down);
        match missed.find(|down| down.least() >= NOTICEABLE) {
            Some(down) => Self::Unaffected(down),
            None if client.asks_service_address || results.iter().any(resumes_with_service) => Self::Shown,
            None => Self::Untied,
        }
    }
}

/// A client of the lost node itself pauses too, but until that node has booted.
fn resumes_with_service(result: &FaultResult) -> bool {
    let Some((_, recovery)) = result.phases.last() else { return false };
    let mut ends = result.pauses.iter().filter_map(|pause| Some(pause.until?.since(result.began)));
    ends.any(|end| end.abs_diff(*recovery) <= WARM_UP)
}

/// The marks of the nodes, of the service's parts, and of what is promoted for it, until its last part has started.
fn phases(marks: &[&PhaseMark], service: &Item, began: Stamp) -> Vec<(OutagePhase, Duration)> {
    let is_own = |mark: &PhaseMark| service.primitives().any(|part| mark.of == part.id.as_str());
    let times = |phase: OutagePhase, own: bool| {
        marks.iter().filter(move |mark| mark.phase == phase && (!own || is_own(mark))).map(|mark| mark.at)
    };
    let recovery = if service.is_promotable() { OutagePhase::Promoted } else { OutagePhase::Started };
    let first_start = |id: &ResourceId| marks.iter().find(|mark| mark.phase == recovery && mark.of == id.as_str());
    let back = service.primitives().filter_map(|part| Some(first_start(&part.id)?.at)).max();
    let until_back = |at: &Stamp| back.is_none_or(|back| *at <= back);
    let all = [
        (OutagePhase::Lost, times(OutagePhase::Lost, false).find(until_back)),
        (OutagePhase::Failed, times(OutagePhase::Failed, true).find(until_back)),
        (OutagePhase::Stopped, times(OutagePhase::Stopped, true).find(until_back)),
        (OutagePhase::Fenced, times(OutagePhase::Fenced, false).find(until_back)),
        (OutagePhase::Promoted, times(OutagePhase::Promoted, service.is_promotable()).filter(until_back).max()),
        (OutagePhase::Started, back.filter(|_| !service.is_promotable())),
    ];
    let mut phases: Vec<_> = all.into_iter().filter_map(|(phase, at)| Some((phase, at?.since(began)))).collect();
    phases.sort_by_key(|(_, after)| *after);
    phases
}

/// How long the fence device has taken at most: for the direct call, or from the request of a fencing to the first sign that the node is
/// off. Pacemaker itself can report a fencing only after Corosync's timeouts.
fn switch_time(fault: &WatchedFault, marks: &[&PhaseMark], situation: Situation<'_>) -> Option<SwitchTime> {
    let (plan, node) = (&fault.plan, fault.plan.target.clone());
    let took = match plan.cause {
        FaultCause::Switch { .. } => fault.cause_took?,
        FaultCause::Action(_) if !plan.victims.is_empty() => {
            let asked = marks.iter().find(|mark| mark.phase == OutagePhase::Command)?.at;
            let lost = marks.iter().find(|mark| mark.phase == OutagePhase::Lost && mark.of == node.as_str());
            let signs = lost.map(|mark| mark.at).into_iter().chain(fault.fenced_at);
            signs.filter(|at| *at > asked).min()?.since(asked).saturating_sub(device_delay(situation, &node)?)
        }
        _ => return None,
    };
    Some(SwitchTime { node, took })
}

impl FaultResult {
    /// The client's longest pause where it has paused, and else the cluster's downtime.
    pub(super) fn longest_pause(&self) -> Option<super::measured::TimeSpan> {
        match self.client {
            ClientFigure::Paused(pause) => Some(pause.length(self.ended)..=pause.length(self.ended)),
            ClientFigure::Unknown | ClientFigure::Uninterrupted => self.down.map(|down| down.least()..=down.most()),
        }
    }

    pub(crate) fn measurement(&self) -> Option<MeasuredFault> {
        let (fault, took, switched) = (self.plan.fault, self.ended.since(self.began), self.switched.clone());
        let down = self.longest_pause().filter(|_| self.down.is_some() || fault == DrillFault::Move);
        self.surprise.is_none().then_some(MeasuredFault { fault, down, took, switched })
    }

    /// The cluster's downtime, if the pauses of the client explain less than half of it.
    pub fn unexplained_downtime(&self) -> Option<Downtime> {
        let paused: Duration = self.pauses.iter().map(|pause| pause.length(self.ended)).sum();
        self.down.filter(|down| self.pauses.is_empty() || down.least() > paused + paused.max(NOTICEABLE))
    }

    /// The result of a fault so far. `restarted`: the nodes with a new boot id.
    pub(super) fn of(
        running: RunningFault<WatchedFault>,
        restarted: &[NodeName],
        client: &ServiceClient,
        situation: Situation<'_>,
        stopwatch: &Stopwatch,
    ) -> Self {
        let (RunningFault { fault, began, .. }, now, service) = (running, situation.now, &client.service);
        let item = service_item(situation, service);
        let own = item.and_then(|item| RunDowntime::of(item, began, now, stopwatch));
        let down = own.as_ref().map(|own| own.down);
        let mut other_downtimes = downtimes::since(began, situation, stopwatch);
        other_downtimes.retain(|other| other.service != *service);
        let outages = stopwatch.over().iter().chain(stopwatch.running());
        let stopped = outages.clone().flat_map(|outage| outage.down.values());
        let phase_hints = PhaseHints::of(stopped.filter(|part| part.back.is_none_or(|back| back.latest > began)));
        let marks: Vec<&PhaseMark> = outages.flat_map(|outage| &outage.marks).filter(|mark| mark.at >= began).collect();
        let phases = item.filter(|_| down.is_some()).map_or_default(|item| phases(&marks, item, began));
        let switched = switch_time(&fault, &marks, situation);

        let mut clauses: Vec<String> =
            (!restarted.is_empty()).then(|| format!("{} restarted", list(restarted))).into_iter().collect();
        clauses.extend(
            (fault.has_restored_power && !fault.has_failed_start)
                .then(|| format!("hatui powered {} on", fault.plan.target)),
        );
        let verified = fault.verification.as_ref().filter(|own| own.is_verified(situation));
        clauses
            .extend(verified.and(fault.plan.switch.as_ref()).map(|switch| format!("{} is verified", switch.target.id)));
        let arrived = if fault.plan.fault == DrillFault::Move { "moved to" } else { "recovered on" };
        clauses.push(match (fault.places.as_slice(), down) {
            _ if serving_node(situation, service).is_none() => format!("{service} does not run"),
            ([_, first, .., last], _) => format!("{service} {arrived} {first}, and then moved to {last}"),
            ([_, only], _) | ([only], Some(_)) => format!("{service} {arrived} {only}"),
            _ => format!("{service} kept running"),
        });
        let client_figure = match client.requests.longest_pause(began, now) {
            _ if !fault.had_answer => ClientFigure::Unknown,
            None => ClientFigure::Uninterrupted,
            Some(pause) => ClientFigure::Paused(pause),
        };
        let pauses = if fault.had_answer { client.requests.pauses_since(began, now) } else { Vec::new() };
        let outcome = clauses.join("; ");
        let plan = fault.plan;
        Self {
            plan,
            began,
            ended: now,
            outcome,
            surprise: None,
            down,
            interruptions: own.map_or_default(|own| own.interruptions),
            fencing: situation.cluster.fence_attempts(began).into_iter().cloned().collect(),
            other_downtimes,
            unseen: stopwatch.unseen_time(began),
            phases,
            phase_hints,
            client: client_figure,
            pauses,
            switched,
            has_lost_writes: client
                .writing
                .as_ref()
                .and_then(|own| own.loss.as_ref())
                .filter(|(at, _)| *at >= began)
                .map(|_| true),
            write_pause: None,
        }
    }
}
