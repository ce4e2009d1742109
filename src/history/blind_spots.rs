//! The times in which a service can have started or stopped without a record, and what they leave of each figure.
//!
//! A node logs only its own operations. The records of the DC show those of all nodes.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::coverage::times_off;
use super::downtime::{DowntimeOnset, Interruption, MissingRecord, NEVER, ServiceDowntime, TimeSpan};
use super::occurrence::{
    NodeNews, Occurrence, OccurrenceKind, PlannedAction, PlannedVerb, SchedulingNews, end_of_second,
};
use super::story::IncidentKind;
use super::time_set::TimeSet;
use super::timeline::{MOST_COMPARED, REACTION, SAME_TIME, Timeline};
use super::uptime::{PastService, ServiceKind, silence_before};
use super::{Incident, Records, presence};
use crate::model::NodeName;
use crate::wire::Stamp;

/// The longest time from a stop to the start elsewhere.
const LONGEST_MOVE: Duration = Duration::from_mins(5);

/// The time in which a service can move to another node and back.
const SHORTEST_DETOUR: Duration = Duration::from_secs(5);

/// The usual time from a failure to the stop or the fencing that it leads to, at the most.
const PROMPT_REACTION: Duration = Duration::from_secs(10);

/// A downtime that is recorded for this long is worth a figure, also if the rest of it is unknown.
const SHORTEST_PART: Duration = Duration::from_mins(1);

pub(super) struct BlindSpots<'a> {
    timeline: &'a Timeline,
    /// When Pacemaker may have run on each node without a log in the records.
    unlogged: BTreeMap<&'a NodeName, TimeSet>,
    /// When no running node has a log.
    without_logs: TimeSet,
    /// The times between inputs that follow each other directly.
    pub(super) between_inputs: TimeSet,
    /// When a node is unlogged, and the records of the DC are missing too.
    blind: TimeSet,
    /// Whether the cluster seems to have nodes that no record names.
    pub(super) lacks_nodes: bool,
    records_end: Stamp,
}

impl<'a> BlindSpots<'a> {
    pub(super) fn of(records: &Records, timeline: &'a Timeline, records_end: Stamp) -> Self {
        let running: BTreeMap<_, _> = timeline
            .pacemaker_logs
            .keys()
            .map(|node| (node, logged_time(timeline, node).without(times_off(timeline, node).spans())))
            .collect();
        let without_logs = TimeSet::of(running.values().flat_map(TimeSet::spans)).complement();
        let unlogged = unlogged_times(records, timeline, &without_logs);
        // Bare logs need not name the other nodes at all. If none of them has a run, the DC was such a node.
        let is_lone_log = timeline.logged.len() == 1 && timeline.members.len() <= 1;
        let lacks_nodes = records.members.is_empty() && (is_lone_log || timeline.runs.all.is_empty());
        let unnamed = lacks_nodes.then_some(TimeSpan { from: Stamp::from_secs(0), to: NEVER });
        let between_inputs = between_inputs(timeline);
        let blind = TimeSet::of(unlogged.values().flat_map(TimeSet::spans).chain(unnamed))
            .without(between_inputs.spans().chain(logged_by_dc(timeline, &running)));
        Self { timeline, unlogged, without_logs, between_inputs, blind, lacks_nodes, records_end }
    }

    /// The nodes whose logs lack a notable part of these times.
    pub(super) fn nodes_without_log(&self, covered: &TimeSet) -> Vec<NodeName> {
        let notable = LONGEST_MOVE.min(covered.length() / 2);
        let others = covered.complement();
        let nodes = self.unlogged.iter().filter(|(node, times)| {
            // The log of a quiet node can be complete without any line of Pacemaker.
            let lines = self.timeline.logged.get(**node).and_then(|lines| lines.first().zip(lines.last()));
            let logged = TimeSet::of(lines.map(|(&from, &to)| TimeSpan { from, to }));
            let logged = logged.without(self.timeline.holes.of_node(node));
            times.without(others.spans().chain(logged.spans())).length() > notable
        });
        nodes.map(|(node, _)| NodeName::clone(node)).collect()
    }

    /// Widens the bounds of each downtime that a missing record could change, or takes its figure away.
    pub(super) fn doubt(&self, incidents: &mut [Incident]) {
        for incident in incidents {
            for downtime in incident.downtimes.iter_mut().filter(|downtime| downtime.missing.is_none()) {
                if downtime.is_frozen() {
                    self.doubt_freeze(downtime);
                } else {
                    self.doubt_course(downtime, incident.cause.kind);
                    self.doubt_beginning(downtime, incident.cause.kind);
                }
            }
        }
    }

    /// The time that lies within a downtime by all its bounds.
    fn core_of(&self, downtime: &ServiceDowntime) -> TimeSpan {
        let to = downtime.back.as_ref().map_or(self.records_end, |(back, _)| back.earliest);
        TimeSpan { from: downtime.began.latest, to }
    }

    /// Only the node itself logs that its writes go on.
    fn doubt_freeze(&self, freeze: &mut ServiceDowntime) {
        let core = self.core_of(freeze);
        let last_line = self.timeline.logged.get(&freeze.from_node).and_then(|lines| lines.last());
        if self.timeline.holes.overlap(&freeze.from_node, core)
            || freeze.interruption == Interruption::Frozen && last_line < Some(&core.to.before(REACTION))
        {
            freeze.mark_unknown(MissingRecord::End);
        }
    }

    /// A service that seems down can have run meanwhile.
    fn doubt_course(&self, downtime: &mut ServiceDowntime, cause: IncidentKind) {
        let core = self.core_of(downtime);
        // Before a monitor has failed, the cluster starts the service nowhere else.
        let is_noticed_late = downtime.onset == DowntimeOnset::FailedMonitor;
        let likely =
            if is_noticed_late { core } else { TimeSpan { from: core.from.min(downtime.likely.from), ..core } };
        let unseen = self.unseen_run(downtime, likely).filter(|_| cause != IncidentKind::AllNodesLost);
        let first_blind = self.blind.within(core).next().map(|span| span.from);
        if (unseen.is_some() || downtime.back.is_none())
            && self.lacks_planned_start(downtime, unseen.unwrap_or(core.to))
        {
            downtime.mark_unknown(MissingRecord::End);
        } else if unseen.is_some() && self.may_have_run_on(downtime) {
            downtime.mark_unknown(MissingRecord::Fencing);
        } else if let Some(unseen) = unseen {
            let missing = match &downtime.back {
                _ if unseen.since(core.from) >= SHORTEST_PART => MissingRecord::After(unseen),
                Some((back, _)) => MissingRecord::Before(back.latest),
                None => MissingRecord::Course,
            };
            downtime.mark_unknown(missing);
        } else if let Some(((back, _), first_blind)) = downtime.back.as_mut().zip(first_blind) {
            back.earliest = first_blind;
        }
    }

    /// The first moment from which a run without a record is as likely as a downtime.
    fn unseen_run(&self, downtime: &ServiceDowntime, time: TimeSpan) -> Option<Stamp> {
        self.blind.within(time).next()?;
        let calls = self.timeline.between(time.from, time.to).iter();
        let actions = calls.filter(|known| known.agent_call().is_some_and(|call| !call.only_checks()));
        let busy = actions.map(|action| TimeSpan { from: action.earliest.unwrap_or(action.at), to: action.at });
        let idle = TimeSet::of(self.blind.within(time)).without(busy);
        let unseen = idle.spans().find(|span| match &downtime.back {
            None => span.length() >= SAME_TIME,
            // After a failure, a restart on the same node is the usual recovery.
            Some((_, node)) if *node == downtime.from_node && downtime.onset != DowntimeOnset::FailedMonitor => {
                span.length() >= SHORTEST_DETOUR
            }
            // The first input has only the last operations of the time before it.
            Some(_) if Some(&span.to) <= self.timeline.transitions.first() && self.without_logs.overlaps(*span) => {
                span.length() >= SHORTEST_DETOUR
            }
            Some(_) => {
                span.length() >= LONGEST_MOVE || self.without_logs.within(*span).any(|part| part.length() >= REACTION)
            }
        });
        unseen.map(|span| span.from)
    }

    /// A node that is lost and not fenced can have been cut off, and run its services on.
    fn may_have_run_on(&self, downtime: &ServiceDowntime) -> bool {
        let node = &downtime.from_node;
        let mut later = self.timeline.between(downtime.began.earliest, NEVER).iter();
        downtime.onset == DowntimeOnset::NodeLoss
            && downtime.back.is_none()
            && !self.timeline.has_log(node, downtime.began.latest)
            && !later.any(|next| matches!(next.news_of(node), Some(NodeNews::Fenced { is_done: true, .. })))
    }

    /// The last decision about a service that is down, with the position of its run.
    fn last_plan(&self, downtime: &ServiceDowntime, until: Stamp) -> Option<(usize, &PlannedAction)> {
        let service = self.service_of(downtime)?;
        let runs = self.timeline.runs.until(until).iter().enumerate();
        let in_force = self.timeline.runs.until(downtime.likely.from).len().saturating_sub(1);
        runs.skip(in_force).rev().take(MOST_COMPARED).find_map(|(position, run)| {
            let plan = run.log.as_ref()?.plan.iter().filter(|action| service.has(&action.resource));
            let plan = plan.filter(|action| {
                service.kind != ServiceKind::Promotable || action.is_promoted || action.verb == PlannedVerb::Promote
            });
            Some((position, plan.max_by_key(|action| action.verb == PlannedVerb::Promote)?))
        })
    }

    /// Whether the scheduler has asked for a start before `until`, and no record shows that it did not happen.
    fn lacks_planned_start(&self, downtime: &ServiceDowntime, until: Stamp) -> bool {
        let Some((position, action)) = self.last_plan(downtime, until) else { return false };
        let Some((run, later_runs)) = self.timeline.runs.all[position..].split_first() else { return false };
        let at = run.at;
        if action.reason.as_deref() == Some("no quorum") {
            // The DC of a partition with quorum would have planned the start.
            return later_runs.last().is_some_and(|last| last.input.node != run.input.node && !last.has_input);
        }
        let serves = !action.is_blocked && action.verb != PlannedVerb::Demote;
        let Some(target) = action.to.as_ref().filter(|_| serves) else { return false };
        let is_target_unlogged = self.is_unlogged(target, TimeSpan { from: at, to: until.min(at + LONGEST_MOVE) });
        let is_replaced = later_runs.first().is_some_and(|next| next.input.node == run.input.node);
        let mut awaits_fencing = false;
        let end = until.min(at.max(downtime.began.latest) + LONGEST_MOVE);
        for later in self.timeline.between(at.before(SAME_TIME), end) {
            match &later.what {
                OccurrenceKind::Node(_, NodeNews::WillBeFenced { .. }) => awaits_fencing = true,
                OccurrenceKind::Node(_, NodeNews::Fenced { is_done: true, .. }) => awaits_fencing = false,
                _ if later.at <= at => {}
                OccurrenceKind::Operation(call) if call.is_failure() && call.node == *target => return false,
                OccurrenceKind::Node(node, NodeNews::Lost) if node == target => return false,
                _ if is_replaced && !is_target_unlogged && ends_transition(later) => return false,
                _ => {}
            }
        }
        // A plan from long before the downtime was for an earlier start, and a fresh one is still being carried out.
        !awaits_fencing
            && (action.from.is_some() || at >= downtime.began.earliest)
            && downtime.began.earliest.since(at) <= LONGEST_MOVE
            && (is_target_unlogged || until.since(at) > SAME_TIME)
    }

    fn service_of(&self, downtime: &ServiceDowntime) -> Option<&PastService> {
        let (_, services) = self.timeline.services.iter().rfind(|(since, _)| *since <= downtime.began.latest)?;
        services.iter().find(|service| service.id == downtime.service)
    }

    /// Whether neither its log nor the inputs show all operations of a node in a time.
    fn is_unlogged(&self, node: &NodeName, time: TimeSpan) -> bool {
        let mut parts = self.unlogged.get(node).into_iter().flat_map(|times| times.within(time));
        parts.any(|part| self.between_inputs.within(part).next() != Some(part))
    }

    /// A service can have failed or begun to stop before the first record of its downtime.
    fn doubt_beginning(&self, downtime: &mut ServiceDowntime, cause: IncidentKind) {
        let timeline = self.timeline;
        let began = downtime.began;
        let node = &downtime.from_node;
        let noticed = if downtime.onset == DowntimeOnset::NodeLoss { downtime.likely.from } else { began.earliest };
        // An input shows all that has happened before it.
        let input = timeline.transitions.range(..=began.earliest + Duration::from_secs(1)).next_back();
        let from = noticed.before(PROMPT_REACTION).max(input.copied().unwrap_or_default());
        let before = TimeSpan { from, to: downtime.likely.from };
        let is_blind = self.blind.overlaps(before);
        let is_doubtful = match downtime.onset {
            DowntimeOnset::FailedMonitor => false,
            DowntimeOnset::StartElsewhere => {
                if self.between_inputs.within(before).next() != Some(before) {
                    downtime.mark_unknown(MissingRecord::Beginning);
                }
                false
            }
            DowntimeOnset::NodeLoss => {
                let span = began.latest.since(began.earliest).min(LONGEST_MOVE);
                let is_first_fault = matches!(cause, IncidentKind::NodeLost | IncidentKind::ClusterSplit)
                    && silence_before(timeline, began.latest, span).is_some();
                is_blind && !is_first_fault && cause != IncidentKind::AllNodesLost
            }
            DowntimeOnset::Operation => {
                // The log of the DC stands in only for a node that has no results of its own.
                let is_delegated = timeline.transitions.is_empty() && !timeline.pacemaker_logs.contains_key(node);
                self.is_unlogged(node, before) && (is_blind || !is_delegated)
            }
        };
        if is_doubtful {
            downtime.began.earliest = from.before(REACTION).max(downtime.ran_since).min(began.earliest);
        }
    }
}

fn ends_transition(occurrence: &Occurrence) -> bool {
    match &occurrence.what {
        OccurrenceKind::Operation(call) => call.is_failure(),
        OccurrenceKind::Scheduling(SchedulingNews::Aborted { .. }) | OccurrenceKind::Node(_, NodeNews::Lost) => true,
        _ => false,
    }
}

fn logged_time(timeline: &Timeline, node: &NodeName) -> TimeSet {
    TimeSet::of(timeline.pacemaker_logs.get(node).copied()).without(timeline.holes.of_node(node))
}

fn unlogged_times<'a>(
    records: &Records,
    timeline: &'a Timeline,
    without_logs: &TimeSet,
) -> BTreeMap<&'a NodeName, TimeSet> {
    let absences = presence::absences(records, timeline, NEVER);
    // A Remote or guest node has the name of its connection, and the host of that logs its operations.
    let calls = timeline.occurrences.iter().filter_map(Occurrence::agent_call);
    let resources: BTreeSet<_> = calls.map(|call| call.resource.as_str()).collect();
    let times = timeline.members.iter().filter(|node| !resources.contains(node.as_str())).map(|node| {
        let away = absences.get(node).into_iter().flatten();
        let away = TimeSet::of(away.map(|away| TimeSpan { from: away.time.start, to: away.time.end }));
        // A node can return unnoticed while no other one logs.
        let away = away.without(without_logs.spans());
        (node, logged_time(timeline, node).complement().without(away.spans()))
    });
    times.collect()
}

fn between_inputs(timeline: &Timeline) -> TimeSet {
    let off: BTreeMap<_, _> = timeline.logged.keys().map(|node| (node, times_off(timeline, node))).collect();
    let runs = &timeline.runs;
    TimeSet::of(runs.all.windows(2).enumerate().filter_map(|(position, pair)| {
        let node = &pair[0].input.node;
        let span = TimeSpan { from: pair[0].at.before(Duration::from_secs(1)), to: end_of_second(pair[1].at) };
        // Another node was the DC while this one was off.
        let is_same_dc = pair[1].input.node == *node && !off.get(node).is_some_and(|off| off.overlaps(span));
        (is_same_dc && runs.direct_comparison(position + 1).is_some()).then_some(span)
    }))
}

/// From each logged run to the next run, as far as the log of its node goes.
fn logged_by_dc(timeline: &Timeline, running: &BTreeMap<&NodeName, TimeSet>) -> Vec<TimeSpan> {
    let runs = &timeline.runs.all;
    // Only the plans show what other nodes do.
    if runs.iter().filter_map(|run| run.log.as_ref()).all(|log| log.plan.is_empty()) {
        return Vec::new();
    }
    let ends = runs.iter().skip(1).map(|run| run.at).chain([NEVER]);
    let spans = runs.iter().zip(ends).filter(|(run, _)| run.log.is_some()).filter_map(|(run, to)| {
        running.get(&run.input.node)?.within(TimeSpan { from: run.at, to }).next().filter(|span| span.from == run.at)
    });
    spans.collect()
}
