//! All records as one sequence, in which each occurrence stands once.

use core::ops::Range;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history::{Message, input};
use jiff::tz::TimeZone;

use super::clocks::{DatedLogs, corrected};
use super::inputs::InputReader;
use super::occurrence::{NodeNews, Occurrence, OccurrenceKind};
use super::uptime::PastService;
use super::{Period, Records, logs};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// How far two records of one operation can be apart.
const SAME_TIME: Duration = Duration::from_secs(2);

/// How much later than a log an input can show a change of the membership: a DC is elected, and a transition ends.
const SCHEDULER_DELAY: Duration = Duration::from_mins(2);

/// How long after a split a fencing still decides it.
const SPLIT_DECIDED: Duration = Duration::from_mins(10);

/// The most occurrences that are compared with one. An archive could have a million in one second.
const MOST_COMPARED: usize = 5000;

#[derive(Default)]
pub(super) struct Timeline {
    /// Oldest first.
    pub(super) occurrences: Vec<Occurrence>,
    pub(super) services: Vec<(Stamp, Vec<PastService>)>,
    /// When the scheduler ran.
    pub(super) transitions: BTreeSet<Stamp>,
    pub(super) cluster: Option<Text>,
    /// The first line in the logs of each node.
    pub(super) logs_begin: BTreeMap<NodeName, Stamp>,
    /// The inputs that the logs of each node name.
    pub(super) named_inputs: BTreeMap<NodeName, BTreeMap<Text, Stamp>>,
    pub(super) gaps: Vec<Text>,
}

impl Timeline {
    /// Also corrects the times of the inputs.
    pub(super) fn of(records: &mut Records, period: Period, zone: &TimeZone) -> Self {
        let mut timeline = Self::default();
        let ahead = timeline.read_logs(DatedLogs::of(records, zone), period);
        let ahead_of = |node: &NodeName| ahead.get(node).copied().unwrap_or(0);
        for cib in &mut records.cibs {
            cib.at = cib.at.map(|at| corrected(at, ahead_of(&cib.source.node)));
        }
        records.cibs.sort_by_key(|cib| (!cib.is_input, cib.at));
        let mut reader = InputReader::default();
        for cib in &records.cibs {
            let text = records.documents.text(&cib.document);
            if let Ok(input) = input(text.as_bytes()) {
                reader.read(cib, &input, &text);
            }
            timeline.transitions.extend(cib.at.filter(|_| cib.is_input));
        }
        let fencings = records.fencings.iter().filter(|fencing| fencing.at >= period.first_record()).cloned();
        let mut recorded: Vec<_> = reader.occurrences.into_iter().chain(fencings).collect();
        for occurrence in &mut recorded {
            let ahead = match &occurrence.what {
                OccurrenceKind::Operation(call) => ahead_of(&call.node),
                OccurrenceKind::Node(_, NodeNews::Fenced { .. }) => ahead_of(&occurrence.source.node),
                _ => 0,
            };
            occurrence.at = corrected(occurrence.at, ahead);
            occurrence.earliest = occurrence.earliest.map(|at| corrected(at, ahead));
        }
        timeline.merge(recorded, SCHEDULER_DELAY);
        timeline.decide_splits();
        if reader.misses_change {
            timeline.gaps.push(Text::new("the last change of the configuration is in no scheduler input"));
        }
        Self { services: reader.services, cluster: reader.cluster, ..timeline }
    }

    fn read_logs(&mut self, mut dated: DatedLogs<'_>, period: Period) -> BTreeMap<NodeName, i64> {
        // Of two logs with the same line, that with the exact time counts.
        dated.logs.sort_by_key(|log| log.lines.iter().all(|line| line.at.micros() % 1_000_000 == 0));
        for mut log in dated.logs {
            let node = &log.source.node;
            let ahead = dated.ahead.get(node).copied().unwrap_or(0);
            for line in &log.lines {
                let begin = self.logs_begin.entry(node.clone()).or_insert(line.at);
                *begin = corrected(line.at, ahead).min(*begin);
                if let Some(Message::Saved(file)) = line.message {
                    self.named_inputs.entry(node.clone()).or_default().entry(Text::new(file)).or_insert(line.at);
                }
            }
            log.lines.retain(|line| (period.first_record()..=period.last_record()).contains(&line.at));
            let mut occurrences = logs::occurrences(&log.lines, &log.source);
            for occurrence in &mut occurrences {
                occurrence.at = corrected(occurrence.at, ahead);
                occurrence.earliest = occurrence.earliest.map(|at| corrected(at, ahead));
            }
            self.merge(occurrences, SAME_TIME);
        }
        self.gaps = dated.gaps;
        dated.ahead
    }

    fn between(&self, from: Stamp, to: Stamp) -> Range<usize> {
        let first = self.occurrences.partition_point(|known| known.at < from);
        first..self.occurrences.partition_point(|known| known.at <= to).clamp(first, first + MOST_COMPARED)
    }

    /// Adds what is not there yet. `delay`: how late this record can tell news of a node.
    fn merge(&mut self, mut added: Vec<Occurrence>, delay: Duration) {
        added.retain(|new| {
            let is_call = matches!(new.what, OccurrenceKind::Operation(_));
            let from = if is_call { new.earliest.unwrap_or(new.at).before(SAME_TIME) } else { new.at.before(delay) };
            let around = self.between(from, new.at + SAME_TIME);
            // Who has lost whom decides a split.
            let needs_reporter = delay == SAME_TIME && !is_call;
            let twins = self.occurrences[around].iter_mut();
            let twins = twins.filter(|known| {
                known.what.is_like(&new.what) && (!needs_reporter || known.source.node == new.source.node)
            });
            let Some(twin) = twins.min_by_key(|known| known.at.micros().abs_diff(new.at.micros())) else { return true };
            twin.earliest = twin.earliest.or(new.earliest.filter(|earliest| *earliest <= twin.at));
            false
        });
        self.occurrences.append(&mut added);
        self.occurrences.sort_by_key(|occurrence| occurrence.at);
    }

    /// When two nodes lose each other, both are alive and keep their logs. Only one that is fenced is lost.
    fn decide_splits(&mut self) {
        let is_apart = |occurrence: &Occurrence| {
            let OccurrenceKind::Node(other, NodeNews::Lost) = &occurrence.what else { return false };
            let (own, at) = (&occurrence.source.node, occurrence.at);
            let near = &self.occurrences[self.between(at.before(SAME_TIME * 3), at + SAME_TIME * 3)];
            let is_told = |node: &NodeName, news: NodeNews, by: &NodeName| {
                let what = OccurrenceKind::Node(node.clone(), news);
                near.iter().any(|known| known.what == what && known.source.node == *by)
            };
            let fenced =
                self.occurrences[self.between(at, at + SPLIT_DECIDED)].iter().find_map(|known| match &known.what {
                    OccurrenceKind::Node(node, NodeNews::Fenced { is_done: true, .. })
                        if node == own || node == other =>
                    {
                        Some(Some(node))
                    }
                    OccurrenceKind::Node(node, NodeNews::Joined) if node == own || node == other => Some(None),
                    _ => None,
                });
            is_told(own, NodeNews::Lost, other) && fenced.flatten() != Some(other)
        };
        let apart: Vec<bool> = self.occurrences.iter().map(is_apart).collect();
        for (occurrence, _) in self.occurrences.iter_mut().zip(apart).filter(|(_, is_apart)| *is_apart) {
            if let OccurrenceKind::Node(_, news) = &mut occurrence.what {
                *news = NodeNews::Apart;
            }
        }
    }
}
