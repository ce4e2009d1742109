//! All records as one sequence, in which each occurrence stands once.

use core::ops::Range;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history::meaning::Meaning;
use jiff::tz::TimeZone;

use super::clocks::{DatedLogs, NodeClocks, corrected, lead_of_nodes};
use super::doubts::RecordDoubt;
use super::holes::LogHoles;
use super::inputs::InputReader;
use super::maintenance::MaintenanceScope;
use super::occurrence::{CallTask, NodeNews, Occurrence, OccurrenceKind, end_of_second};
use super::planned::PastTurns;
use super::quotations::PastRuns;
use super::runs::SchedulerRuns;
use super::uptime::PastService;
use super::warnings::LoggedWarning;
use super::{Period, Records, TimeSpan, log_reader};
use crate::model::{NodeName, Text};
use crate::observe::read_cib_piece;
use crate::wire::Stamp;

/// How far two records of one operation can be apart.
pub(super) const SAME_TIME: Duration = Duration::from_secs(2);

/// What happens within this time has one cause.
pub(super) const AT_ONCE: Duration = Duration::from_secs(3);

/// The longest pause between a cause and its next effect.
pub(super) const REACTION: Duration = Duration::from_secs(30);

/// How much later than a log an input can show a change of the membership: a DC is elected, and a transition ends.
pub(super) const SCHEDULER_DELAY: Duration = Duration::from_mins(2);

/// How far two clocks can be apart if the records have nothing to compare them by.
const UNCORRECTED: Duration = Duration::from_mins(10);

/// What stands before the id of a node without a known name. No name has a space.
pub(super) const UNNAMED: &str = "node ";

/// The most occurrences that are compared with one. An archive could have a million in one second.
pub(super) const MOST_COMPARED: usize = 5000;

#[derive(Default)]
pub(super) struct Timeline {
    /// The period that was asked for.
    pub(super) period: Period,
    /// How far its clock is ahead of this host's, in microseconds; 0 for files.
    pub(super) ahead: i64,
    /// Oldest first.
    pub(super) occurrences: Vec<Occurrence>,
    pub(super) warnings: Vec<LoggedWarning>,
    /// The operators' changes of the configuration, oldest first.
    pub(super) changes: Vec<crate::model::cluster::open_incident::PastChange>,
    pub(super) agent_runs: PastRuns,
    pub(super) fence_failures: Vec<log_reader::FenceFailure>,
    pub(super) services: Vec<(Stamp, Vec<PastService>)>,
    pub(super) runs: SchedulerRuns,
    /// The times of the scheduler inputs.
    pub(super) transitions: BTreeSet<Stamp>,
    pub(super) cluster: Option<Text>,
    /// The nodes of the cluster, also those without records.
    pub(super) members: BTreeSet<NodeName>,
    /// The nodes that were stopped when an input first had them, with the time of that input.
    pub(super) stopped_at_first: BTreeMap<NodeName, Stamp>,
    /// The first line in the logs of each node.
    pub(super) logs_begin: BTreeMap<NodeName, Stamp>,
    /// The times of all lines of each node, oldest first.
    pub(super) logged: BTreeMap<NodeName, Vec<Stamp>>,
    pub(super) gaps: Vec<Text>,
    pub(super) doubts: Vec<RecordDoubt>,
    /// The time that the logs with lines of Pacemaker cover.
    pub(super) pacemaker_logs: BTreeMap<NodeName, TimeSpan>,
    pub(super) holes: LogHoles,
    /// The nodes whose logs show which operations they initiate as the DC.
    pub(super) initiators: BTreeSet<NodeName>,
    /// The resources that the fencer has logged as its devices.
    pub(super) fence_devices: BTreeSet<Text>,
    /// What was in maintenance from a time on.
    pub(super) maintenance: BTreeMap<Stamp, MaintenanceScope>,
    pub(super) turns: PastTurns,
}

impl Timeline {
    /// Also corrects the times of the inputs.
    pub(super) fn of(records: &mut Records, period: Period, zone: &TimeZone) -> Self {
        let mut timeline = Self { period, members: records.members.clone(), ..Self::default() };
        let dated = DatedLogs::within_limit(records, period, zone);
        let clocks = timeline.read_logs(dated, records.cibs.iter().any(|cib| cib.is_input));
        timeline.ahead = lead_of_nodes(records, &clocks);
        timeline.period = period.on_clock(timeline.ahead);
        for (node, begin) in &timeline.logs_begin {
            // On a node itself, all logs are read, and a quiet one is complete too.
            if let Some(now) = records.nodes.get(node).and_then(|own| own.now) {
                timeline.pacemaker_logs.entry(node.clone()).or_insert(TimeSpan { from: *begin, to: now }).to = now;
            }
        }
        timeline.date_tokens_by_stalls();
        timeline.drop_implied(|_| true);
        timeline.runs = SchedulerRuns::in_logs(&timeline.occurrences);
        for cib in &mut records.cibs {
            cib.at = cib.at.map(|at| corrected(at, clocks.get(&cib.source.node).map_or(0, |clock| clock.lead_at(at))));
        }
        records.cibs.sort_by_key(|cib| (!cib.is_input, cib.at));
        let mut recorded = timeline.read_inputs(records);
        recorded.extend(records.fencings.iter().filter(|fencing| fencing.at >= period.first_record()).cloned());
        let comparisons = timeline.runs.all.iter_mut().filter_map(|run| run.comparison.as_mut());
        for occurrence in recorded.iter_mut().chain(comparisons.flat_map(|comparison| &mut comparison.differences)) {
            correct_recorded(occurrence, &clocks);
        }
        timeline.merge(recorded, SCHEDULER_DELAY);
        timeline.drop_implied(Occurrence::is_from_input);
        timeline.order_handovers();
        timeline.holes = LogHoles::of(&timeline);
        timeline.drop_remote_stops();
        timeline.decide_splits();
        if timeline.members.is_empty() {
            timeline.members = timeline.logged_members();
        }
        timeline
    }

    /// A node that stands still misses the token only afterwards. Its peer can have failed at any time meanwhile.
    fn date_tokens_by_stalls(&mut self) {
        let stalls: Vec<_> = self.warnings.iter().filter_map(LoggedWarning::stall).collect();
        for occurrence in &mut self.occurrences {
            let OccurrenceKind::TokenLost(Some(timeout)) = occurrence.what else { continue };
            let wait = TimeSpan { from: occurrence.at.before(timeout * 2), to: occurrence.at };
            let own = stalls.iter().filter(|(node, stall)| **node == occurrence.source.node && stall.overlaps(wait));
            if let Some(began) = own.map(|(_, stall)| stall.from).min() {
                occurrence.earliest = Some(occurrence.earliest.unwrap_or(occurrence.at).min(began));
            }
        }
    }

    fn read_logs(&mut self, mut dated: DatedLogs<'_>, has_inputs: bool) -> NodeClocks {
        let mut lines = dated.logs.iter().flat_map(|log| &log.lines).filter_map(|line| line.message);
        let has_named_members = has_inputs || lines.any(log_reader::names_member);
        // Of two logs with the same line, that with the exact time counts.
        dated.logs.sort_by_cached_key(|log| log.lines.iter().all(|line| line.at.micros() % 1_000_000 == 0));
        for mut log in dated.logs {
            let node = &log.source.node;
            let times: BTreeSet<_> = log.lines.iter().map(|line| line.at).collect();
            log.lines.retain(|line| (self.period.first_record()..=self.period.last_record()).contains(&line.at));
            let mut content = log_reader::read(&log.lines, &log.source, has_named_members);
            if content.occurrences.iter().any(is_by_pacemaker) {
                self.add_pacemaker_log(node, &times);
            }
            if log.lines.iter().any(|line| matches!(line.message, Some(Meaning::Initiated { .. }))) {
                self.initiators.insert(node.clone());
            }
            self.agent_runs.add_log(&log.lines, &log.source);
            self.fence_failures.append(&mut content.fence_failures);
            self.fence_devices.append(&mut content.fence_devices);
            self.logged.entry(node.clone()).or_default().extend(times);
            self.warnings.append(&mut content.warnings);
            self.merge(content.occurrences, SAME_TIME);
        }
        for (node, times) in &mut self.logged {
            times.sort();
            self.logs_begin.extend(times.first().map(|first| (node.clone(), *first)));
        }
        self.gaps = dated.gaps;
        self.doubts = dated.doubts;
        dated.clocks
    }

    fn add_pacemaker_log(&mut self, node: &NodeName, times: &BTreeSet<Stamp>) {
        for at in times.first().into_iter().chain(times.last()) {
            let span = self.pacemaker_logs.entry(node.clone()).or_insert(TimeSpan { from: *at, to: *at });
            span.from = span.from.min(*at);
            span.to = span.to.max(if at.micros() % 1_000_000 == 0 { end_of_second(*at) } else { *at });
        }
    }

    /// Returns what the inputs tell.
    fn read_inputs(&mut self, records: &Records) -> Vec<Occurrence> {
        let mut reader = InputReader::default();
        for cib in &records.cibs {
            if let Ok(document) = read_cib_piece(records.documents.text(&cib.document).as_bytes(), &["cib"]) {
                reader.read(cib, document, &mut self.runs);
            }
            self.transitions.extend(cib.at.filter(|_| cib.is_input));
        }
        reader.finish(&mut self.runs);
        if let Some(change) = reader.unsaved_change {
            self.gaps
                .push(Text::from(format!("the last change of the configuration is in no scheduler input: {change}")));
        }
        self.services = reader.services;
        self.cluster = reader.cluster;
        self.maintenance = reader.maintenance;
        self.turns = reader.turns;
        self.changes = reader.changes;
        self.stopped_at_first = reader.stopped_at_first;
        // An input can show a start long after the log.
        reader.occurrences.retain(|occurrence| {
            !matches!(&occurrence.what, OccurrenceKind::Node(node, NodeNews::Started) if self.has_log(node, occurrence.at))
        });
        reader.occurrences
    }

    fn logged_members(&self) -> BTreeSet<NodeName> {
        let named = self.occurrences.iter().filter_map(|occurrence| match &occurrence.what {
            OccurrenceKind::Node(node, _) if !node.as_str().starts_with(UNNAMED) => Some(node),
            _ => None,
        });
        named.chain(self.pacemaker_logs.keys()).cloned().collect()
    }

    /// Whether the records have what Pacemaker on a node logged at a time, without a hole that could hide its cause.
    pub(super) fn has_log(&self, node: &NodeName, at: Stamp) -> bool {
        self.pacemaker_logs.get(node).is_some_and(|span| (span.from..=span.to).contains(&at))
            && !self.holes.overlap(node, TimeSpan { from: at.before(REACTION), to: at })
    }

    pub(super) fn is_in_maintenance(&self, at: Stamp) -> bool {
        self.maintenance.range(..=at).next_back().is_some_and(|(_, scope)| scope.is_whole_cluster)
    }

    /// The occurrences of a time, with both of its ends.
    pub(super) fn between(&self, from: Stamp, to: Stamp) -> &[Occurrence] {
        &self.occurrences[self.positions(from, to)]
    }

    fn positions(&self, from: Stamp, to: Stamp) -> Range<usize> {
        let first = self.occurrences.partition_point(|known| known.at < from);
        first..self.occurrences.partition_point(|known| known.at <= to).clamp(first, first + MOST_COMPARED)
    }

    /// The CIB has no duration for the start of a connection to a Remote node, so there it seems to end when it began.
    fn is_start_in_progress(&self, new: &Occurrence) -> bool {
        let mut later = self.between(new.at, new.at + REACTION * 2).iter().filter(|known| !known.is_implied);
        new.agent_call().is_some_and(|call| call.task == CallTask::Start)
            && new.is_from_input()
            && later.any(|known| known.earliest.is_some_and(|began| began <= new.at) && known.what.is_like(&new.what))
    }

    /// Adds what is not there yet. `delay`: how late this record can tell news of a node.
    fn merge(&mut self, mut added: Vec<Occurrence>, delay: Duration) {
        added.retain(|new| {
            let is_call = matches!(new.what, OccurrenceKind::Operation(_));
            let from = if is_call { new.earliest.unwrap_or(new.at).before(SAME_TIME) } else { new.at.before(delay) };
            let around = self.positions(from, new.at + SAME_TIME);
            // Who has lost whom decides a split.
            let needs_reporter = delay == SAME_TIME && !is_call;
            let twins = self.occurrences[around].iter_mut().filter(|known| known.is_implied == new.is_implied);
            let twins = twins.filter(|known| {
                known.what.is_like(&new.what) && (!needs_reporter || known.source.node == new.source.node)
            });
            let Some(twin) = twins.min_by_key(|known| known.at.micros().abs_diff(new.at.micros())) else {
                return !self.is_start_in_progress(new);
            };
            twin.earliest = twin.earliest.or(new.earliest.filter(|earliest| *earliest <= twin.at));
            false
        });
        self.occurrences.append(&mut added);
        self.occurrences.sort_by_key(|occurrence| occurrence.at);
    }

    /// Drops each implied operation whose result is among these occurrences. Logs end and pause at any line, so that is
    /// decided for each operation, and not for its node.
    fn drop_implied(&mut self, is_candidate: impl Fn(&Occurrence) -> bool) {
        let mut is_paired = vec![false; self.occurrences.len()];
        let mut beginnings: Vec<(usize, Stamp)> = Vec::new();
        // The nodes whose clocks agree with that of the DC.
        let mut in_step = BTreeSet::new();
        for margin in [SAME_TIME, UNCORRECTED] {
            let is_exact = margin == SAME_TIME;
            for (position, implied) in self.occurrences.iter().enumerate().filter(|(_, known)| known.is_implied) {
                let call = implied.agent_call().filter(|_| !is_paired[position]);
                let Some(call) = call.filter(|call| is_exact || !in_step.contains(&call.node)) else { continue };
                let from = implied.earliest.unwrap_or(implied.at.before(REACTION));
                let result = self.positions(from.before(margin), implied.at + margin).find(|other| {
                    let result = &self.occurrences[*other];
                    // Several lines mention one failure. A wrong clock shows only where two logs have the same time.
                    result.confirms(call)
                        && is_candidate(result)
                        && (!is_paired[*other] || call.is_failure())
                        && (is_exact
                            || self.has_log(&implied.source.node, result.at)
                            || self.has_log(&call.node, implied.at))
                });
                let Some(result) = result else { continue };
                is_paired[result] = true;
                is_paired[position] = true;
                let at = self.occurrences[result].at;
                if is_exact && at.since(from).min(implied.at.since(at)) <= SAME_TIME {
                    in_step.insert(&call.node);
                    beginnings.extend(implied.earliest.filter(|began| *began <= at).map(|began| (result, began)));
                }
            }
        }
        for (result, began) in beginnings {
            self.occurrences[result].earliest.get_or_insert(began);
        }
        let mut is_paired = is_paired.into_iter();
        self.occurrences.retain(|occurrence| is_paired.next() == Some(false) || !occurrence.is_implied);
    }
}

fn is_by_pacemaker(occurrence: &Occurrence) -> bool {
    matches!(
        occurrence.what,
        OccurrenceKind::Operation(_)
            | OccurrenceKind::Scheduling(_)
            | OccurrenceKind::Node(_, NodeNews::Started | NodeNews::Fenced { .. })
    )
}

/// An operation and a fencing have the time of their node. All else has the time of its input, which is corrected already.
fn correct_recorded(occurrence: &mut Occurrence, clocks: &NodeClocks) {
    let clock = match &occurrence.what {
        OccurrenceKind::Operation(call) => clocks.get(&call.node),
        OccurrenceKind::Node(_, NodeNews::Fenced { .. }) => clocks.get(&occurrence.source.node),
        _ => None,
    };
    let ahead = clock.map_or(0, |clock| clock.lead_at(occurrence.at));
    occurrence.at = corrected(occurrence.at, ahead);
    occurrence.earliest = occurrence.earliest.map(|at| corrected(at, ahead));
}
