//! Puts the lines of all logs on one clock. Most have neither year nor zone, and the clocks of the nodes can differ.

use core::time::Duration;
use std::collections::BTreeMap;

use hatui_parsers::history::Message;
use hatui_parsers::log::When;
use jiff::SignedDuration;
use jiff::civil::{Date, DateTime};
use jiff::tz::{Offset, TimeZone};

use super::logs::{DatedLine, RecordedLog};
use super::occurrence::RecordName;
use super::period::{stamp, timestamp};
use super::records::{NodeRecords, Records};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

const SECOND: i64 = 1_000_000;

/// Each zone is a multiple of this away from UTC.
const QUARTER_HOUR: i64 = 900 * SECOND;

const DAY: Duration = Duration::from_hours(24);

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

/// Local times whose offset from UTC is known: the scheduler logs the name of an input, which has the exact time.
type Anchors = BTreeMap<DateTime, Offset>;

pub(super) fn difference(one: Stamp, other: Stamp) -> i64 {
    one.micros().cast_signed() - other.micros().cast_signed()
}

pub(super) fn corrected(at: Stamp, ahead: i64) -> Stamp {
    Stamp::from_micros(at.micros().saturating_add_signed(-ahead))
}

fn whole_quarters(micros: i64) -> i64 {
    (micros + QUARTER_HOUR / 2).div_euclid(QUARTER_HOUR) * QUARTER_HOUR
}

/// A time without a year, in the last year in which it is not after `bound`.
fn local_time(when: When, bound: Stamp) -> Option<DateTime> {
    let When::Wall { month, day, micros } = when else { return None };
    let bound = Offset::UTC.to_datetime(timestamp(bound));
    let in_year = |year| {
        let midnight = DateTime::from(Date::new(year, month.cast_signed(), day.cast_signed()).ok()?);
        midnight.checked_add(SignedDuration::from_micros(micros.cast_signed())).ok()
    };
    (bound.year() - 4..=bound.year()).rev().filter_map(in_year).find(|local| *local <= bound)
}

fn anchors(records: &Records, name: &NodeName, node: &NodeRecords) -> Anchors {
    let own = records.cibs.iter().filter(|cib| cib.is_input && cib.source.node == *name);
    let mut saved: BTreeMap<&str, Stamp> = own.filter_map(|cib| Some((cib.source.file.as_str(), cib.at?))).collect();
    let anchor = |line: DatedLine<'_, When>| {
        let Message::Saved(file) = line.message? else { return None };
        let at = *saved.get(file)?;
        let local = local_time(line.at, at + DAY)?;
        let ahead = difference(stamp(Offset::UTC.to_timestamp(local).ok()?)?, at);
        let offset = whole_quarters(ahead);
        ((ahead - offset).abs() < 10 * SECOND && offset.abs() <= 56 * QUARTER_HOUR).then_some(())?;
        // An idle scheduler names the same file again, by default every 15 minutes.
        saved.remove(file);
        Some((local, Offset::from_seconds((offset / SECOND) as i32).ok()?))
    };
    node.logs.values().flat_map(RecordedLog::entries).filter_map(anchor).collect()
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
        let inputs: Vec<Stamp> = records.cibs.iter().filter(|cib| cib.is_input).filter_map(|cib| cib.at).collect();
        // Whatever a log tells makes the scheduler run.
        let to_next_input = |at: &Stamp| {
            let around = inputs.iter().skip(inputs.partition_point(|input| input < at).saturating_sub(1)).take(2);
            around.map(|input| difference(*input, *at).abs()).min()
        };
        let without_zone = records.nodes.iter().filter(|(_, node)| node.zone.is_none());
        let own_anchors: BTreeMap<_, _> =
            without_zone.map(|(name, node)| (name, anchors(records, name, node))).collect();
        let all_anchors: Anchors = own_anchors.values().flat_map(Clone::clone).collect();
        let (no_anchors, mut dated, mut guessed) = (Anchors::new(), Self::default(), Vec::new());
        for (name, node) in &records.nodes {
            let anchors =
                own_anchors.get(name).map_or(&no_anchors, |own| if own.is_empty() { &all_anchors } else { own });
            let has_local_times =
                node.logs.values().flat_map(RecordedLog::entries).any(|line| matches!(line.at, When::Wall { .. }));
            if has_local_times && own_anchors.get(name).is_some_and(Anchors::is_empty) {
                guessed.push(name);
            }
            let newest = node.now.or_else(|| Some(records.cibs.iter().filter_map(|cib| cib.at).max()? + DAY * 90));
            for (file, log) in &node.logs {
                let mut later = newest;
                let backwards = log.entries().rev().filter_map(|line| {
                    let at = if let When::Epoch(micros) = line.at {
                        Stamp::from_micros(micros)
                    } else {
                        let local = local_time(line.at, later? + DAY * 2)?;
                        readings(local, node.zone.as_ref().unwrap_or(own_zone), anchors)
                            .into_iter()
                            .min_by_key(to_next_input)?
                    };
                    later = Some(at);
                    Some(DatedLine { at, message: line.message })
                });
                let mut lines: Vec<_> = backwards.collect();
                lines.reverse();
                dated.logs.push(DatedLog { source: RecordName { node: name.clone(), file: Text::new(file) }, lines });
            }
        }
        if !guessed.is_empty() && all_anchors.is_empty() {
            dated
                .gaps
                .push(Text::new("the logs have no time zone: that of this host is assumed; set TZ for another one"));
        }
        dated.compare_clocks(records, &guessed);
        dated
    }

    /// All members log a new membership at the same moment.
    fn memberships(&self, node: &NodeName) -> BTreeMap<&'a str, Stamp> {
        let lines = self.logs.iter().filter(|log| log.source.node == *node).flat_map(|log| &log.lines);
        lines
            .filter_map(|line| if let Message::Membership(id) = line.message? { Some((id, line.at)) } else { None })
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
            let Some(mut ahead) = samples.get(samples.len() / 2).copied().or(now) else {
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
