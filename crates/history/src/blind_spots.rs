//! The times in which a service can have started or stopped without a record, and what they leave of each figure.
//!
//! A node logs only its own operations. The records of the DC show those of all nodes.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::coverage::times_off;
use super::downtime::{DowntimeOnset, Interruption, MissingRecord, NEVER, ServiceDowntime, TimeSpan};
use super::occurrence::{NodeNews, Occurrence, OccurrenceKind, PlannedVerb, SchedulingNews, end_of_second};
use super::story::IncidentKind;
use super::time_set::TimeSet;
use super::timeline::{REACTION, Timeline};
use super::uptime::silence_before;
use super::{Incident, Records, presence};
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{NodeName, ServiceShape};
use crate::wire::Stamp;

/// The longest time from a stop to the start elsewhere.
const LONGEST_MOVE: Duration = Duration::from_mins(5);

/// The time in which a service can move to another node and back.
const SHORTEST_DETOUR: Duration = Duration::from_secs(5);

/// The usual time from a failure to the stop or the fencing that it leads to, at the most.
const PROMPT_REACTION: Duration = Duration::from_secs(10);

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
}

impl<'a> BlindSpots<'a> {
    pub(super) fn of(records: &Records, timeline: &'a Timeline) -> Self {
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
        Self { timeline, unlogged, without_logs, between_inputs, blind, lacks_nodes }
    }

    /// The nodes that have no log, or whose logs lack a notable part of these times.
    pub(super) fn nodes_without_log(&self, covered: &TimeSet) -> Vec<NodeName> {
        let notable = LONGEST_MOVE.min(covered.length() / 2);
        let others = covered.complement();
        let nodes = self.unlogged.iter().filter(|(node, times)| {
            // The log of a quiet node can be complete without any line of Pacemaker.
            let lines = self.timeline.logged.get(**node).and_then(|lines| lines.first().zip(lines.last()));
            let logged = TimeSet::of(lines.map(|(&from, &to)| TimeSpan { from, to }));
            let logged = logged.without(self.timeline.holes.of_node(node));
            lines.is_none() || times.without(others.spans().chain(logged.spans())).length() > notable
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

    /// Only the node itself logs that its writes go on.
    fn doubt_freeze(&self, freeze: &mut ServiceDowntime) {
        let core = core_of(freeze);
        let last_line = self.timeline.logged.get(&freeze.from_node).and_then(|lines| lines.last().copied());
        if self.timeline.holes.overlap(&freeze.from_node, core) {
            freeze.mark_unknown(MissingRecord::ANY_END);
        } else if freeze.interruption == Interruption::Frozen && last_line < Some(core.to.before(REACTION)) {
            freeze.mark_unknown(MissingRecord::End(TimeRange::between(last_line.unwrap_or_default(), NEVER)));
        }
    }

    /// A service is known to be down only until the first moment at which it can have started without a record.
    fn doubt_course(&self, downtime: &mut ServiceDowntime, cause: IncidentKind) {
        let fencing = self.awaited_fencing(downtime);
        if let Some(((back, _), fencing)) = downtime.back.as_mut().zip(fencing) {
            back.earliest = back.earliest.max(fencing);
        }
        let core = core_of(downtime);
        let could_start = TimeSpan { from: fencing.unwrap_or(core.from), ..core };
        let first_blind = self.blind.within(could_start).next().map(|span| span.from);
        let Some((back, _)) = &mut downtime.back else {
            let shown_until = first_blind.unwrap_or(core.from).min(self.planned_start(downtime).unwrap_or(NEVER));
            return downtime.mark_unknown(MissingRecord::End(TimeRange::between(shown_until, NEVER)));
        };
        back.earliest = first_blind.unwrap_or(back.earliest);
        let end = *back;
        // Before a monitor has failed, the cluster starts the service nowhere else.
        let is_noticed_late = downtime.onset == DowntimeOnset::FailedMonitor;
        let from = if is_noticed_late { core.from } else { core.from.min(downtime.likely.from) };
        if cause != IncidentKind::AllNodesLost && self.hides_run(downtime, TimeSpan { from, ..core }) {
            downtime.mark_unknown(MissingRecord::End(end));
        }
    }

    /// The fencing of the lost node, before which no other node starts its services.
    fn awaited_fencing(&self, downtime: &ServiceDowntime) -> Option<Stamp> {
        let (node, from) = (&downtime.from_node, downtime.began.latest);
        let (back, _) = downtime.back.as_ref().filter(|_| downtime.onset == DowntimeOnset::NodeLoss)?;
        let mut known = self.timeline.between(from, back.latest).iter();
        let fencing =
            known.find(|known| matches!(known.news_of(node), Some(NodeNews::Fenced { is_done: true, .. })))?;
        let to = Stamp::from_secs(fencing.at.secs()).max(from);
        let is_logged = self.unlogged.get(node).is_none_or(|times| !times.overlaps(TimeSpan { from, to }));
        (is_logged && !fencing.is_from_input()).then_some(to)
    }

    /// Whether a run without a record is as likely in this time as a downtime.
    fn hides_run(&self, downtime: &ServiceDowntime, time: TimeSpan) -> bool {
        if !self.blind.overlaps(time) {
            return false;
        }
        let calls = self.timeline.between(time.from, time.to).iter();
        let actions = calls.filter(|known| known.agent_call().is_some_and(|call| !call.only_checks()));
        let busy = actions.map(|action| TimeSpan { from: action.earliest.unwrap_or(action.at), to: action.at });
        let idle = TimeSet::of(self.blind.within(time)).without(busy);
        // After a failure, a restart on the same node is the usual recovery.
        let can_be_detour = downtime.onset != DowntimeOnset::FailedMonitor
            && downtime.back.as_ref().is_some_and(|(_, node)| *node == downtime.from_node);
        idle.spans().any(|span| {
            // The first input has only the last operations of the time before it.
            let is_before_inputs =
                Some(&span.to) <= self.timeline.transitions.first() && self.without_logs.overlaps(span);
            span.length() >= if can_be_detour || is_before_inputs { SHORTEST_DETOUR } else { LONGEST_MOVE }
                || self.without_logs.within(span).any(|part| part.length() >= REACTION)
        })
    }

    /// The time of the last decision about a service that stays down, if a start without a record can have followed.
    fn planned_start(&self, downtime: &ServiceDowntime) -> Option<Stamp> {
        let Timeline { services, occurrences, members, .. } = self.timeline;
        let (_, services) = services.iter().rfind(|(since, _)| *since <= downtime.began.latest)?;
        let service = services.iter().find(|service| service.id == downtime.service)?;
        let since = downtime.likely.from.before(LONGEST_MOVE);
        occurrences.iter().rev().take_while(|known| known.at >= since).find_map(|known| match &known.what {
            OccurrenceKind::Operation(call)
                if call.is_failure() && !call.only_checks() && service.has(&call.resource) =>
            {
                Some(None)
            }
            OccurrenceKind::Scheduling(SchedulingNews::Planned(action)) if service.has(&action.resource) => {
                let is_of_role = action.is_promoted || action.verb == PlannedVerb::Promote;
                let starts = action.to.is_some() && !action.is_blocked && action.verb != PlannedVerb::Demote;
                // A partition with quorum plans the start.
                let is_left_to_others = action.reason.as_deref() == Some("no quorum")
                    && members.iter().any(|node| !self.timeline.has_log(node, known.at));
                (is_of_role || service.kind != ServiceShape::Promotable)
                    .then_some(known.earliest.filter(|_| starts || is_left_to_others))
            }
            _ => None,
        })?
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
            DowntimeOnset::Operation => is_blind && self.unlogged.get(node).is_some_and(|times| times.overlaps(before)),
        };
        if is_doubtful {
            downtime.began.earliest = from.before(REACTION).max(downtime.ran_since).min(began.earliest);
        }
    }
}

/// The time that lies within a downtime by all its bounds.
fn core_of(downtime: &ServiceDowntime) -> TimeSpan {
    TimeSpan { from: downtime.began.latest, to: downtime.back.as_ref().map_or(NEVER, |(back, _)| back.earliest) }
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
    let runs = &timeline.runs;
    let mut spans = Vec::new();
    for (position, run) in runs.all.iter().enumerate() {
        let is_logged = run.log.is_some() && timeline.initiators.contains(&run.input.node);
        if is_logged
            && !runs.follows_unknown_runs(position + 1)
            && let Some(logged) = running.get(&run.input.node)
        {
            let to = runs.all.get(position + 1).map_or(NEVER, |next| next.at);
            spans.extend(logged.within(TimeSpan { from: run.at, to }).next().filter(|span| span.from == run.at));
        }
    }
    spans
}
