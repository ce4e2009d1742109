//! Puts the lines of all logs on one clock. Most have neither year nor zone, and the clocks of the nodes can differ.

use core::cmp::Reverse;
use std::collections::BTreeMap;

use hatui_parsers::history::meaning::Meaning;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;

use super::calendar::{Anchors, DAY, add_anchor, approximate, exact, local_time};
use super::logs::{DatedLine, RecordedLog};
use super::occurrence::RecordName;
use super::period::{Period, moment, stamp, timestamp};
use super::records::{NodeRecords, Records};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

const SECOND: i64 = 1_000_000;

/// Each zone is a multiple of this away from UTC.
const QUARTER_HOUR: i64 = 900 * SECOND;

/// How many days a line can be newer than the next one, as in rotated files that were joined in the wrong order.
const MOST_DISORDER: u32 = 90;

/// The most lines of files that are turned into stories. Each can need 5 KB in a report.
const MOST_EVALUATED: usize = 60_000;

/// The most lines of one second among which a copy is searched.
const MOST_COMPARED: usize = 500;

pub(super) struct DatedLog<'a> {
    pub(super) source: RecordName,
    pub(super) lines: Vec<DatedLine<'a, Stamp>>,
}

/// The logs, each by the clock of its node.
#[derive(Default)]
pub(super) struct DatedLogs<'a> {
    pub(super) logs: Vec<DatedLog<'a>>,
    /// How far a clock is ahead of that of the first node, in microseconds, where it matters.
    pub(super) ahead: BTreeMap<NodeName, i64>,
    pub(super) gaps: Vec<Text>,
}

pub(super) fn difference(one: Stamp, other: Stamp) -> i64 {
    one.micros().cast_signed() - other.micros().cast_signed()
}

pub(super) fn corrected(at: Stamp, ahead: i64) -> Stamp {
    Stamp::from_micros(at.micros().saturating_add_signed(-ahead))
}

fn whole_quarters(micros: i64) -> i64 {
    (micros + QUARTER_HOUR / 2).div_euclid(QUARTER_HOUR) * QUARTER_HOUR
}

fn has_local_times(node: &NodeRecords) -> bool {
    node.logs.values().flat_map(|log| &log.lines).any(|line| exact(line.time).is_none())
}

/// What other records have too: the name of an input, or the id of a membership.
fn landmark(message: Option<Meaning<'_>>) -> Option<&str> {
    match message? {
        Meaning::Saved { file, .. } => Some(file.trim_end_matches(".bz2")),
        Meaning::Membership { id, .. } => Some(id),
        _ => None,
    }
}

/// The offsets of a node, from the best evidence that it has: the exact time of a landmark, a time in a message, or the offsets
/// of its other logs.
fn anchors(records: &Records, name: &NodeName, node: &NodeRecords) -> Anchors {
    let lines: Vec<_> = node.logs.values().flat_map(|log| log.entries_with(&["/pe-", "new membership"])).collect();
    let mut known: BTreeMap<_, _> =
        lines.iter().rev().filter_map(|line| landmark(line.message).zip(exact(line.at))).collect();
    let own = records.cibs.iter().filter(|cib| cib.is_input && cib.source.node == *name);
    known.extend(own.filter_map(|cib| Some((cib.source.file.as_str().trim_end_matches(".bz2"), cib.at?))));
    let mut anchors = Anchors::new();
    for line in lines.iter().filter(|line| exact(line.at).is_none()) {
        if let Some(mark) = landmark(line.message)
            && known.get(mark).and_then(|at| add_anchor(&mut anchors, line.at, *at)).is_some()
        {
            // An idle scheduler names the same file again, by default every 15 minutes.
            known.remove(mark);
        }
    }
    if anchors.is_empty() {
        anchors.clone_from(&node.offsets);
    }
    if anchors.is_empty() {
        for line in node.logs.values().flat_map(|log| &log.lines) {
            exact(line.time).and_then(|at| add_anchor(&mut anchors, line.time, at));
        }
    }
    anchors
}

/// Reads the times of one node.
struct NodeCalendar<'a> {
    zone: &'a TimeZone,
    anchors: &'a Anchors,
    /// The times of all inputs, sorted.
    inputs: &'a [Stamp],
    /// No line without a year is later.
    bound: Stamp,
}

impl NodeCalendar<'_> {
    /// Whatever a log tells makes the scheduler run.
    fn distance_to_input(&self, at: Stamp) -> Option<i64> {
        let around =
            self.inputs.iter().skip(self.inputs.partition_point(|input| *input < at).saturating_sub(1)).take(2);
        around.map(|input| difference(*input, at).abs()).min()
    }

    /// Oldest first. The year of each line follows from that of the next.
    fn dated<'l>(&self, log: &'l RecordedLog) -> Vec<DatedLine<'l, Stamp>> {
        let mut later: Option<Stamp> = None;
        let backwards = log.entries().rev().filter_map(|line| {
            let at = exact(line.at).or_else(|| {
                let local =
                    local_time(line.at, later.map_or(self.bound, |at| self.bound.min(at + DAY * MOST_DISORDER)))?;
                let readings = readings(local, self.zone, self.anchors).into_iter();
                readings.min_by_key(|at| {
                    (self.distance_to_input(*at), later.is_some_and(|later| *at > later), Reverse(*at))
                })
            })?;
            later = Some(at);
            Some(DatedLine { at, message: line.message })
        });
        let mut lines: Vec<_> = backwards.collect();
        lines.reverse();
        sorted_without_copies(&lines)
    }
}

/// Joined files can have the same lines twice. Each of them begins where the time jumps back.
fn sorted_without_copies<'a>(lines: &[DatedLine<'a, Stamp>]) -> Vec<DatedLine<'a, Stamp>> {
    let files = lines.chunk_by(|one, next| one.at.secs() <= next.at.secs() + 1).enumerate();
    let mut numbered: Vec<_> = files.flat_map(|(file, lines)| lines.iter().map(move |line| (file, line))).collect();
    numbered.sort_by_key(|(_, line)| line.at.secs());
    let mut sorted = Vec::with_capacity(lines.len());
    for second in numbered.chunk_by(|(_, one), (_, next)| one.at.secs() == next.at.secs()) {
        for (file, line) in second {
            let mut earlier = second.iter().take(MOST_COMPARED).take_while(|(other, _)| other < file);
            if !earlier.any(|(_, other)| other.message == line.message) {
                sorted.push(**line);
            }
        }
    }
    sorted
}

/// The ids of memberships repeat in other clusters, so one match does not prove a large difference, unless it is that of a zone.
fn likely_offset(sorted: &[i64]) -> Option<i64> {
    let median = *sorted.get(sorted.len() / 2)?;
    let is_confirmed = sorted.iter().filter(|sample| (*sample - median).abs() <= 2 * SECOND).count() > 1;
    let is_zone = (median - whole_quarters(median)).abs() <= 120 * SECOND;
    (is_confirmed || is_zone || median.abs() < QUARTER_HOUR).then_some(median)
}

/// What a local time can mean: two times near a change of summer time.
fn readings(local: DateTime, zone: &TimeZone, anchors: &Anchors) -> Vec<Stamp> {
    let times = if anchors.is_empty() {
        let ambiguous = zone.to_ambiguous_timestamp(local);
        vec![ambiguous.earlier(), ambiguous.later()]
    } else {
        let around = anchors.range(..=local).next_back().into_iter().chain(anchors.range(local..).next());
        around.map(|(_, offset)| offset.to_timestamp(local)).collect()
    };
    times.into_iter().flatten().filter_map(stamp).collect()
}

impl<'a> DatedLogs<'a> {
    pub(super) fn of(records: &'a Records, own_zone: &TimeZone) -> Self {
        let mut inputs: Vec<Stamp> = records.cibs.iter().filter(|cib| cib.is_input).filter_map(|cib| cib.at).collect();
        inputs.sort_unstable();
        let without_zone = records.nodes.iter().filter(|(_, node)| node.zone.is_none());
        let own_anchors: BTreeMap<_, _> =
            without_zone.map(|(name, node)| (name, anchors(records, name, node))).collect();
        let mut all_anchors: Anchors = own_anchors.values().flat_map(Clone::clone).collect();
        if all_anchors.is_empty() {
            all_anchors.clone_from(&records.dates.offsets);
        }
        let no_anchors = Anchors::new();
        let mut dated = Self::default();
        let mut guessed = Vec::new();
        for (name, node) in &records.nodes {
            let anchors =
                own_anchors.get(name).map_or(&no_anchors, |own| if own.is_empty() { &all_anchors } else { own });
            if has_local_times(node) && own_anchors.get(name).is_some_and(Anchors::is_empty) {
                guessed.push(name);
            }
            let bound = node.now.or_else(|| records.dates.bound()).unwrap_or(Stamp::from_secs(0)) + DAY * 2;
            let calendar =
                NodeCalendar { zone: node.zone.as_ref().unwrap_or(own_zone), anchors, inputs: &inputs, bound };
            for (key, log) in &node.logs {
                let source = RecordName { node: name.clone(), file: Text::new(&key.file) };
                dated.logs.push(DatedLog { source, lines: calendar.dated(log) });
            }
        }
        dated.name_guessed_year(records);
        if !guessed.is_empty() && all_anchors.is_empty() {
            dated
                .gaps
                .push(Text::new("the logs have no time zone: that of this host is assumed; set TZ for another one"));
        }
        dated.compare_clocks(records, &guessed);
        dated
    }

    /// Without the oldest lines, if files have too many in the period.
    pub(super) fn within_limit(records: &'a Records, period: Period, zone: &TimeZone) -> Self {
        let mut dated = Self::of(records, zone);
        let lines = dated.logs.iter().flat_map(|log| &log.lines);
        let reported =
            lines.filter(|line| !matches!(line.message, None | Some(Meaning::Warning(_) | Meaning::Requested { .. })));
        let mut times: Vec<_> = reported
            .map(|line| line.at)
            .filter(|at| (period.first_record()..=period.last_record()).contains(at))
            .collect();
        times.sort_unstable();
        let is_of_files = records.nodes.values().all(|node| node.now.is_none());
        if let Some(last) = times.into_iter().nth_back(MOST_EVALUATED).filter(|_| is_of_files) {
            for log in &mut dated.logs {
                log.lines.retain(|line| line.at > last);
                log.lines.shrink_to_fit();
            }
            let last = moment(last, zone);
            dated
                .gaps
                .push(format!("too many log lines: the older ones are left out; --until \"{last}\" shows them").into());
        }
        dated
    }

    fn name_guessed_year(&mut self, records: &Records) {
        let of_files = records.nodes.values().filter(|node| node.now.is_none()).flat_map(|node| node.logs.values());
        if records.dates.is_year_guessed()
            && of_files.flat_map(|log| &log.lines).any(|line| approximate(line.time).is_none())
            && let Some(last) = self.logs.iter().filter_map(|log| Some(log.lines.last()?.at)).max()
        {
            let year = timestamp(last).strftime("%Y");
            self.gaps
                .push(format!("the logs have no year: {year} is assumed; a date in --since sets another one").into());
        }
    }

    /// All members log a new membership at the same moment.
    fn memberships(&self, node: &NodeName) -> BTreeMap<&'a str, Stamp> {
        let lines = self.logs.iter().filter(|log| log.source.node == *node).flat_map(|log| &log.lines);
        lines
            .filter_map(
                |line| if let Meaning::Membership { id, .. } = line.message? { Some((id, line.at)) } else { None },
            )
            .collect()
    }

    /// `guessed`: the nodes whose zone is taken from others.
    fn compare_clocks(&mut self, records: &Records, guessed: &[&NodeName]) {
        let with_logs = || records.nodes.iter().filter(|(_, node)| !node.logs.is_empty());
        let Some((first, first_records)) = with_logs().min_by_key(|(name, _)| guessed.contains(name)) else { return };
        let reference = self.memberships(first);
        for (name, node) in with_logs().filter(|(name, _)| *name != first) {
            let own = self.memberships(name);
            let mut samples: Vec<_> =
                own.iter().filter_map(|(id, at)| Some(difference(*at, *reference.get(id)?))).collect();
            samples.sort_unstable();
            // Reading a clock over ssh takes its time.
            let now = node.ahead.zip(first_records.ahead).map(|(own, first)| own - first);
            let now = now.map(|ahead| if ahead.abs() > 2 * SECOND { ahead } else { 0 });
            let Some(mut ahead) = likely_offset(&samples).or(now) else {
                self.gaps.push(Text::from(format!(
                    "the clocks of {name} and {first} cannot be compared: they are taken as equal"
                )));
                continue;
            };
            if samples.iter().any(|sample| (sample - ahead).abs() > 2 * SECOND) {
                let gap = format!(
                    "the clocks of {name} and {first} have moved against each other: order and downtimes can be wrong"
                );
                self.gaps.push(Text::from(gap));
            }
            if guessed.contains(&name) {
                let zone = whole_quarters(ahead);
                for line in self.logs.iter_mut().filter(|log| log.source.node == *name).flat_map(|log| &mut log.lines) {
                    line.at = corrected(line.at, zone);
                }
                ahead -= zone;
            }
            if ahead.abs() > SECOND / 4 {
                let (seconds, way) = (ahead.abs() as f64 / 1e6, if ahead > 0 { "ahead of" } else { "behind" });
                self.gaps.push(Text::from(format!(
                    "the clock of {name} is {seconds:.1} s {way} that of {first}: its times are corrected"
                )));
                self.ahead.insert(name.clone(), ahead);
            }
        }
    }
}
