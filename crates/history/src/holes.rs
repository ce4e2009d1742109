//! Lines that are missing in the middle of a log. A quiet cluster logs nothing either, so a hole needs evidence.

use core::time::Duration;
use std::collections::BTreeMap;

use super::coverage::times_off;
use super::downtime::TimeSpan;
use super::occurrence::{CallResult, NodeNews, OccurrenceKind, RecordName, SchedulingNews, end_of_second};
use super::runs::InputNumber;
use super::time_set::TimeSet;
use super::timeline::Timeline;
use crate::model::NodeName;
use crate::wire::Stamp;

/// Pacemaker 3 counts its transitions from this number, and older versions from 0.
const FIRST_TRANSITION: u32 = 1;

/// The most holes that are followed. An archive could skip a number in each line.
const MOST_HOLES: usize = 1000;

pub(super) struct LogHole {
    pub(super) node: NodeName,
    /// From the line before the hole to the line after it.
    pub(super) span: TimeSpan,
    pub(super) evidence: String,
    /// The nodes whose logs are silent in most of that time. They can have the same hole.
    pub(super) silent: BTreeMap<NodeName, TimeSpan>,
}

#[derive(Default)]
pub(super) struct LogHoles {
    /// Oldest first.
    pub(super) all: Vec<LogHole>,
    by_node: BTreeMap<NodeName, TimeSet>,
}

/// A node has logged something within a time, and its log lacks that.
struct MissingLine<'a> {
    node: &'a NodeName,
    within: TimeSpan,
    evidence: String,
}

/// The last numbers in the log of one scheduler.
#[derive(Default)]
struct SchedulerCount {
    /// The time of its last run or start.
    at: Stamp,
    has_restarted: bool,
    transition: Option<u32>,
    /// By series.
    inputs: BTreeMap<String, u32>,
}

impl SchedulerCount {
    /// Goes on to the next run. Returns the evidence if runs before it are missing.
    fn advance(&mut self, transition: Option<u32>, input: &RecordName) -> Option<String> {
        let skipped_input = InputNumber::of(input).and_then(|InputNumber { series, number }| {
            let last = self.inputs.insert(series.to_owned(), number)?;
            (number.saturating_sub(last) > 1).then(|| format!("{series}-{number} follows {series}-{last}"))
        });
        let has_restarted = core::mem::take(&mut self.has_restarted);
        match (core::mem::replace(&mut self.transition, transition), transition) {
            (Some(last), Some(next)) if next.checked_sub(last) == Some(1) => None,
            (_, Some(next)) if has_restarted => {
                (next > FIRST_TRANSITION).then(|| format!("its first transition after a start has the number {next}"))
            }
            (Some(last), Some(next)) if next > last => Some(format!("transition {next} follows transition {last}")),
            _ => skipped_input,
        }
    }
}

impl LogHoles {
    pub(super) fn of(timeline: &Timeline) -> Self {
        let mut all: Vec<LogHole> = Vec::new();
        let mut off = BTreeMap::new();
        for line in skipped_runs(timeline).into_iter().chain(only_in_inputs(timeline)).take(MOST_HOLES) {
            let Some(span) = longest_silence(timeline, line.node, line.within) else { continue };
            // Each node that loses power loses its last lines, and the history allows for that.
            let is_end = off.entry(line.node).or_insert_with(|| times_off(timeline, line.node)).overlaps(span);
            if !is_end && !all.iter().any(|known| known.node == *line.node && known.span == span) {
                let silent = silent_nodes(timeline, line.node, span);
                all.push(LogHole { node: line.node.clone(), span, evidence: line.evidence, silent });
            }
        }
        all.sort_by_key(|hole| hole.span.from);
        let mut spans: BTreeMap<NodeName, Vec<TimeSpan>> = BTreeMap::new();
        for (node, span) in all.iter().flat_map(|hole| hole.silent.iter().chain([(&hole.node, &hole.span)])) {
            spans.entry(node.clone()).or_default().push(*span);
        }
        Self { all, by_node: spans.into_iter().map(|(node, spans)| (node, TimeSet::of(spans))).collect() }
    }

    /// The times in which the log of a node has a hole, or can have that of another node.
    pub(super) fn of_node(&self, node: &NodeName) -> impl Iterator<Item = TimeSpan> {
        self.by_node.get(node).into_iter().flat_map(TimeSet::spans)
    }

    pub(super) fn overlap(&self, node: &NodeName, span: TimeSpan) -> bool {
        self.by_node.get(node).is_some_and(|holes| holes.overlaps(span))
    }
}

fn skipped_runs(timeline: &Timeline) -> Vec<MissingLine<'_>> {
    let mut counts: BTreeMap<&NodeName, SchedulerCount> = BTreeMap::new();
    let mut missing = Vec::new();
    for occurrence in &timeline.occurrences {
        let at = occurrence.earliest.unwrap_or(occurrence.at);
        match &occurrence.what {
            OccurrenceKind::Node(node, NodeNews::Started) if !occurrence.is_from_input() => {
                let count = counts.entry(node).or_default();
                count.at = at;
                count.has_restarted = true;
                count.inputs.clear();
            }
            OccurrenceKind::Scheduling(SchedulingNews::Saved { transition, file }) => {
                let node = &occurrence.source.node;
                let count = counts.entry(node).or_default();
                let within = TimeSpan { from: core::mem::replace(&mut count.at, at), to: at };
                let evidence = count.advance(*transition, &RecordName { node: node.clone(), file: file.clone() });
                missing.extend(evidence.map(|evidence| MissingLine { node, within, evidence }));
            }
            _ => {}
        }
    }
    missing
}

/// The runs and operations of a node that inputs show, at a time at which its log has no line at all.
fn only_in_inputs(timeline: &Timeline) -> impl Iterator<Item = MissingLine<'_>> {
    // A log without any run can have been filtered, or have an unknown wording.
    let has_logged_runs = timeline.runs.all.iter().any(|run| run.log.is_some());
    let runs =
        timeline.runs.all.iter().filter(move |run| has_logged_runs && run.log.is_none()).map(|run| MissingLine {
            node: &run.input.node,
            within: TimeSpan { from: run.at, to: end_of_second(run.at) },
            evidence: format!("it saved {} in that time", run.input.file),
        });
    let calls = timeline.occurrences.iter().filter_map(|occurrence| {
        let call = occurrence.agent_call().filter(|call| !call.only_checks() && call.result == CallResult::Ok)?;
        Some(MissingLine {
            node: &call.node,
            within: TimeSpan { from: occurrence.earliest.filter(|_| occurrence.is_from_input())?, to: occurrence.at },
            evidence: format!("{} shows a {} of {} in that time", occurrence.source, call.task.word(), call.resource),
        })
    });
    runs.chain(calls).filter(|line| {
        timeline.has_log(line.node, line.within.from)
            && longest_silence(timeline, line.node, line.within)
                .is_some_and(|silence| silence.from < line.within.from && line.within.to < silence.to)
    })
}

/// The pause between two lines of a node that has the greatest part in a time.
fn longest_silence(timeline: &Timeline, node: &NodeName, time: TimeSpan) -> Option<TimeSpan> {
    let lines = timeline.logged.get(node)?;
    let first = lines.partition_point(|at| *at <= time.from).saturating_sub(1);
    let pauses = lines[first..].windows(2).map(|pair| TimeSpan { from: pair[0], to: pair[1] });
    let near = pauses.take_while(|pause| pause.from < time.to);
    near.max_by_key(|pause| pause.within(time).map_or(Duration::ZERO, TimeSpan::length))
}

fn silent_nodes(timeline: &Timeline, own: &NodeName, hole: TimeSpan) -> BTreeMap<NodeName, TimeSpan> {
    let silences = timeline.logged.keys().filter(|node| *node != own).filter_map(|node| {
        let silence = longest_silence(timeline, node, hole)?.within(hole)?;
        (silence.length() > hole.length() / 2).then(|| (node.clone(), silence))
    });
    silences.collect()
}
