//! Why the scheduler asked for an operation.
//!
//! The scheduler is a function of its input and the time. So the cause of an operation is among the differences between
//! the first run that planned it and the run before. Where inputs are missing, the log of the DC can name the trigger.

use core::time::Duration;

use super::changes::ChangeOrigin;
use super::occurrence::{
    AbortTrigger, AgentCall, CallTask, LoggedAction, NodeNews, Occurrence, OccurrenceKind, PlannedVerb, SchedulingNews,
    end_of_second,
};
use super::runs::{InputNumber, SchedulerRun, is_same_input};
use super::story::IncidentKind;
use super::timeline::{AT_ONCE, REACTION, SAME_TIME, Timeline};
use crate::model::Text;
use crate::wire::Stamp;

/// The most runs that are followed back from one.
const MOST_RUNS: usize = 20;

/// How far the corrected clocks of two nodes can differ.
const CLOCK_ERROR: Duration = Duration::from_millis(250);

/// How well the records link an operation to its trigger, the weakest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CausalLink {
    TimeAlone,
    /// The operation is part of the reaction to the trigger, but would not prove that by itself.
    Consistent,
    Shown,
}

/// The answer to a [`CallQuestion`].
pub(super) struct CallCause {
    /// `None`: the records have none.
    pub(super) trigger: Option<Occurrence>,
    pub(super) link: CausalLink,
    pub(super) evidence: Text,
    /// When the scheduler first asked for the operation, at the earliest.
    pub(super) decided: Stamp,
}

pub(super) struct CallQuestion<'a> {
    pub(super) timeline: &'a Timeline,
    pub(super) occurrence: &'a Occurrence,
    pub(super) call: &'a AgentCall,
    /// The end of the last action on the same resource and node. An older plan was for that action.
    pub(super) last_action: Option<Stamp>,
}

/// A possible cause, with the run that first saw it.
struct Suspect<'a> {
    trigger: &'a Occurrence,
    run: usize,
    link: CausalLink,
}

/// What the scheduler reacts to, in the form in which inputs tell it.
pub(super) fn trigger_of(occurrence: &Occurrence) -> Option<Occurrence> {
    use NodeNews::{Apart, DaemonFailed, Joined, Lost, QuorumLost, Shutdown, WillBeFenced};
    match &occurrence.what {
        OccurrenceKind::Operation(call) => call.is_failure().then(|| occurrence.clone()),
        OccurrenceKind::Changed(_)
        | OccurrenceKind::Node(
            _,
            Lost | Apart | Joined | Shutdown | QuorumLost | WillBeFenced { .. } | DaemonFailed { .. },
        ) => Some(occurrence.clone()),
        OccurrenceKind::Scheduling(SchedulingNews::Trigger(change)) => {
            Some(Occurrence { what: OccurrenceKind::Changed(change.clone()), ..occurrence.clone() })
        }
        _ => None,
    }
}

impl Occurrence {
    /// The kind of incident that a trigger stands for. All ways in which nodes leave count as one.
    pub(super) fn trigger_kind(&self) -> IncidentKind {
        match &self.what {
            OccurrenceKind::Changed(change) => change.kind,
            OccurrenceKind::Node(_, NodeNews::Joined) => IncidentKind::NodeJoined,
            OccurrenceKind::Node(..) => IncidentKind::NodeLost,
            _ => IncidentKind::OperationFailed,
        }
    }

    pub(super) fn trigger_subject(&self) -> Option<&str> {
        match &self.what {
            OccurrenceKind::Changed(change) => change.subject.as_deref(),
            OccurrenceKind::Node(node, _) => Some(node.as_str()),
            _ => self.agent_call().map(|call| call.resource.as_str()),
        }
    }

    pub(super) fn is_by_cluster(&self) -> bool {
        matches!(&self.what, OccurrenceKind::Changed(change) if change.origin == ChangeOrigin::Cluster)
    }

    pub(super) fn is_from_input(&self) -> bool {
        InputNumber::of(&self.source).is_some_and(|input| input.series.starts_with("pe-"))
    }
}

impl<'a> CallQuestion<'a> {
    pub(super) fn answer(&self) -> CallCause {
        if let Some(first) = self.first_run_with_plan() {
            return self.cause_of_run(first, CausalLink::Shown);
        }
        match self.last_run() {
            Some(last) => self.cause_of_run(last, self.link_without_plan(last)),
            None => self.by_time("the records lack the scheduler's run"),
        }
    }

    /// The collective resource for which the scheduler restarts this instance of a clone: `required base-clone running`.
    pub(super) fn restarted_with(&self) -> Option<&'a str> {
        let plan = self.plan_in(&self.runs()[self.first_run_with_plan()?])?;
        let reason = plan.reason.as_ref().filter(|_| plan.is_instance && plan.verb == PlannedVerb::Restart)?;
        reason.strip_prefix("required ")?.strip_suffix(" running")
    }

    fn runs(&self) -> &'a [SchedulerRun] {
        &self.timeline.runs.all
    }

    fn began(&self) -> Stamp {
        self.occurrence.earliest.unwrap_or(self.occurrence.at)
    }

    fn plan_in<'r>(&self, run: &'r SchedulerRun) -> Option<&'r LoggedAction> {
        let is_ending = matches!(self.call.task, CallTask::Stop | CallTask::Demote);
        let log = run.log.as_ref().filter(|_| Some(run.at) > self.last_action)?;
        log.plan.iter().find(|action| {
            let node = if is_ending { &action.from } else { &action.to };
            action.resource == self.call.resource && node.as_ref() == Some(&self.call.node) && !action.is_blocked
        })
    }

    /// A plan is repeated by each run until it is carried out.
    fn first_run_with_plan(&self) -> Option<usize> {
        let in_force = self.timeline.runs.until(self.began().before(CLOCK_ERROR)).len().saturating_sub(1);
        let end = self.timeline.runs.until(self.occurrence.at + CLOCK_ERROR).len();
        let found = (in_force..end).take(MOST_RUNS).find(|run| self.plan_in(&self.runs()[*run]).is_some())?;
        (0..=found).rev().take(MOST_RUNS).take_while(|run| self.plan_in(&self.runs()[*run]).is_some()).last()
    }

    /// The last run before the operation, if the cluster was busy from then on.
    fn last_run(&self) -> Option<usize> {
        let began = if self.occurrence.is_from_input() { end_of_second(self.began()) } else { self.began() };
        let runs = self.timeline.runs.until(began);
        // The input that has the result was saved after the operation, also within the same second.
        let own = runs.iter().rev().take(MOST_RUNS).position(|run| run.input == self.occurrence.source);
        let own = own.filter(|back| began.since(runs[runs.len() - 1 - back].at) <= SAME_TIME);
        let last = runs.len().checked_sub(own.map_or(1, |back| back + 2))?;
        let mut busy_until = runs[last].at;
        for other in self.timeline.between(busy_until, began).iter().filter(|other| other.agent_call().is_some()) {
            if other.earliest.unwrap_or(other.at).since(busy_until) <= REACTION {
                busy_until = other.at;
            }
        }
        (began.since(busy_until) <= REACTION).then_some(last)
    }

    fn link_without_plan(&self, last: usize) -> CausalLink {
        let has_next = last + 1 < self.runs().len();
        if has_next && self.timeline.runs.skipped_before(last + 1) > 0 {
            CausalLink::TimeAlone
        } else if self.began().since(self.runs()[last].at) <= SAME_TIME {
            CausalLink::Shown
        } else if has_next && self.runs()[last + 1].input.node == self.runs()[last].input.node {
            CausalLink::Consistent
        } else {
            CausalLink::TimeAlone
        }
    }

    /// Whether a run came while the cluster still worked on the one before it.
    fn continues(&self, position: usize) -> bool {
        let Some(before) = position.checked_sub(1).map(|before| self.runs()[before].at) else { return false };
        let at = self.runs()[position].at;
        let mut just_before = self.timeline.between(before.max(at.before(AT_ONCE)), at).iter();
        at.since(before) <= Duration::from_secs(1)
            || just_before.any(|other| other.agent_call().is_some_and(|call| !call.is_failure()))
    }

    fn suspects_in(&self, position: usize) -> Vec<Suspect<'a>> {
        let run = &self.runs()[position];
        let is_direct = self.timeline.runs.direct_comparison(position).is_some();
        let link = if is_direct { CausalLink::Shown } else { CausalLink::TimeAlone };
        let differences = run.comparison.iter().flat_map(|comparison| &comparison.differences);
        let mut suspects: Vec<_> = differences.map(|trigger| Suspect { trigger, run: position, link }).collect();
        // A new DC can come long after the last one, and the agents set their scores again.
        if run.comparison.as_ref().is_some_and(|comparison| comparison.with.node != run.input.node) {
            suspects.retain(|suspect| !suspect.trigger.is_by_cluster());
            for suspect in
                suspects.iter_mut().filter(|suspect| matches!(suspect.trigger.what, OccurrenceKind::Changed(_)))
            {
                suspect.link = CausalLink::TimeAlone;
            }
        }
        let is_explained = is_direct && suspects.iter().any(|suspect| !suspect.trigger.is_by_cluster());
        for trigger in run.log.iter().flat_map(|log| &log.triggers) {
            // Two inputs show each change that counts, except for what the scheduler itself finds.
            let is_possible = match trigger.trigger_kind() {
                IncidentKind::FailureExpired | IncidentKind::ActiveTwice => true,
                IncidentKind::AttributeChanged | IncidentKind::ConfigurationChanged => !is_direct,
                _ => !is_explained,
            };
            if is_possible {
                suspects.push(Suspect { trigger, run: position, link: logged_link(trigger, run) });
            }
        }
        suspects
    }

    /// `link`: how sure it is that this run asked for the operation.
    fn cause_of_run(&self, deciding: usize, mut link: CausalLink) -> CallCause {
        let has_plan = self.plan_in(&self.runs()[deciding]).is_some();
        let mut suspects = Vec::new();
        for position in (0..=deciding).rev().take(MOST_RUNS) {
            suspects.extend(self.suspects_in(position));
            let is_found = suspects.iter().any(|suspect| !suspect.trigger.is_by_cluster());
            if !is_found && self.timeline.runs.direct_comparison(position).is_none() {
                link = CausalLink::TimeAlone;
            }
            // Without a plan, an earlier run of the same reaction can have decided it.
            if (is_found && has_plan) || !self.continues(position) {
                break;
            }
        }
        if suspects.iter().any(|suspect| !suspect.trigger.is_by_cluster()) {
            suspects.retain(|suspect| !suspect.trigger.is_by_cluster());
        } else if !has_plan {
            // Only the plan shows that the cluster's own change came before the decision.
            link = link.min(CausalLink::Consistent);
        }
        let decided = suspects.iter().map(|suspect| suspect.run).fold(deciding, usize::min);
        let decided = Stamp::from_secs(self.runs()[decided].at.secs());
        // A fault of the resource or of its node needs no other cause.
        if suspects.iter().any(|suspect| self.is_own_fault(suspect.trigger)) {
            suspects.retain(|suspect| self.is_own_fault(suspect.trigger));
        }
        suspects.sort_by_cached_key(|suspect| (core::cmp::Reverse(suspect.link), !self.is_named_by(suspect.trigger)));
        let Some(best) = suspects.first() else { return self.without_suspect(deciding) };
        // An input of another series can be missing without a trace, so only a prompt reaction is evidence.
        if !has_plan && self.runs()[deciding].at.since(self.runs()[best.run].at) > SAME_TIME {
            link = link.min(CausalLink::Consistent);
        }
        let rival = suspects.iter().find(|other| is_rival(best, other));
        let link = if rival.is_some() { CausalLink::TimeAlone } else { link.min(best.link) };
        let evidence = match rival {
            Some(rival) => format!("at the same time: {}", rival.trigger.sentence().text),
            None => self.evidence(best, link),
        };
        let link = if self.is_own_fault(best.trigger) { link.max(CausalLink::Consistent) } else { link };
        CallCause { trigger: Some(best.trigger.clone()), link, evidence: Text::from(evidence), decided }
    }

    fn is_named_by(&self, trigger: &Occurrence) -> bool {
        trigger
            .trigger_subject()
            .is_some_and(|name| name == self.call.resource.as_str() || name == self.call.node.as_str())
    }

    fn is_own_fault(&self, trigger: &Occurrence) -> bool {
        trigger.trigger_kind().is_fault() && self.is_named_by(trigger)
    }

    fn evidence(&self, suspect: &Suspect<'_>, link: CausalLink) -> String {
        let run = &self.runs()[suspect.run];
        if link != CausalLink::Shown {
            return "from the time alone: the records do not link it to the scheduler's decision".to_owned();
        }
        match run.comparison.as_ref().filter(|_| is_same_input(&suspect.trigger.source, &run.input)) {
            Some(same) if is_same_input(&same.with, &run.input) => format!("nothing else changed since {}", run.input),
            Some(other) => format!("it was the only possible cause between {} and {}", other.with.file, run.input),
            None => match run.log.as_ref().and_then(|log| log.transition) {
                Some(number) => format!("{} logged it for transition {number}", run.input.node),
                None => format!("{} logged it for this transition", run.input.node),
            },
        }
    }

    fn without_suspect(&self, deciding: usize) -> CallCause {
        let run = &self.runs()[deciding];
        let lack = match self.timeline.runs.direct_comparison(deciding) {
            Some(_) => format!("{} shows no cause", run.input),
            None if run.has_input => format!("the scheduler input before {} is missing", run.input),
            None => format!("{} is missing", run.input),
        };
        let Some(plan) = self.plan_in(run) else { return self.by_time(&lack) };
        let reason = plan.reason.as_ref().map(|reason| format!("; the scheduler logged \"due to {reason}\""));
        let evidence = Text::from(lack + &reason.unwrap_or_default());
        CallCause { trigger: None, link: CausalLink::TimeAlone, evidence, decided: Stamp::from_secs(run.at.secs()) }
    }

    /// The last trigger shortly before the operation. `lack` says why nothing better is known.
    fn by_time(&self, lack: &str) -> CallCause {
        let before = self.timeline.between(self.began().before(REACTION), self.began());
        // In a log with whole seconds, only the order of the lines tells which failure came first.
        let own = before.iter().position(|known| core::ptr::eq(known, self.occurrence));
        let before = &before[..own.filter(|_| self.call.is_failure()).unwrap_or(before.len())];
        let trigger = before.iter().rev().filter_map(trigger_of).find(|trigger| !trigger.is_by_cluster());
        let is_own = trigger.as_ref().is_some_and(|trigger| self.is_own_fault(trigger));
        CallCause {
            link: if is_own { CausalLink::Consistent } else { CausalLink::TimeAlone },
            evidence: Text::from(if trigger.is_some() {
                format!("from the time alone: {lack}")
            } else {
                lack.to_owned()
            }),
            decided: trigger.as_ref().map_or(self.began(), |trigger| Stamp::from_secs(trigger.at.secs())),
            trigger,
        }
    }
}

/// A change of the configuration is logged only at level info. So a trigger counts only if the DC names it, or reacts at once.
fn logged_link(trigger: &Occurrence, run: &SchedulerRun) -> CausalLink {
    let reasons = run.log.as_ref().map_or(&[][..], |log| &log.reasons);
    let is_shown = match trigger.trigger_kind() {
        _ if trigger.is_by_cluster() => false,
        IncidentKind::AttributeChanged => reasons.contains(&AbortTrigger::Attribute),
        IncidentKind::NodeJoined => reasons.contains(&AbortTrigger::Membership),
        IncidentKind::ConfigurationChanged | IncidentKind::TicketChanged | IncidentKind::FailureExpired => true,
        _ => run.at.since(trigger.at) <= SAME_TIME,
    };
    if is_shown { CausalLink::Shown } else { CausalLink::TimeAlone }
}

/// Whether `other` is a second cause, and not the same one again or its usual effect.
fn is_rival(best: &Suspect<'_>, other: &Suspect<'_>) -> bool {
    use IncidentKind::{AttributeChanged, ConfigurationChanged, FailureCleared, FailureExpired, NodeJoined};
    let is_same_subject = best.trigger.trigger_subject() == other.trigger.trigger_subject();
    match (best.trigger.trigger_kind(), other.trigger.trigger_kind()) {
        (ConfigurationChanged, ConfigurationChanged) => best.run != other.run,
        (AttributeChanged, AttributeChanged) => is_same_subject && best.trigger.what != other.trigger.what,
        (NodeJoined, AttributeChanged) | (FailureExpired, FailureCleared) => !is_same_subject,
        (one, another) => one != another,
    }
}
