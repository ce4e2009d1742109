//! Puts the lines of all logs on one clock. Most have neither year nor zone, and the clocks of the nodes can differ.

mod comparison;
mod handovers;
mod local_times;
mod node_clock;
mod stretches;
mod summer_time;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use jiff::tz::TimeZone;

use self::local_times::{NodeCalendar, anchors, has_local_times};
use self::node_clock::NodeClock;
use self::summer_time::RepeatedHour;
use super::TimeSpan;
use super::calendar::{Anchors, DAY, approximate};
use super::doubts::{DoubtReason, RecordDoubt};
use super::logs::{DatedLine, RecordedLog};
use super::occurrence::RecordName;
use super::period::{Period, moment, timestamp};
use super::records::{NodeRecords, Records};
use crate::model::units::count;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

const SECOND: i64 = 1_000_000;

/// How far two lines of the same moment can be apart.
const TOLERANCE: i64 = 2 * SECOND;

/// The most lines of files that are turned into stories. Each can need 5 KB in a report.
const MOST_EVALUATED: usize = 60_000;

pub(super) type NodeClocks = BTreeMap<NodeName, NodeClock>;

pub(super) struct DatedLog<'a> {
    pub(super) source: RecordName,
    pub(super) lines: Vec<DatedLine<'a, Stamp>>,
    recorded: &'a RecordedLog,
    cut_lines: Vec<CutLine<'a>>,
    /// The lines of a repeated hour that can be from either pass.
    ambiguous: Vec<Stamp>,
}

struct CutLine<'a> {
    at: Stamp,
    program: &'a str,
}

/// The logs on one clock, each with its oldest line first.
#[derive(Default)]
pub(super) struct DatedLogs<'a> {
    pub(super) logs: Vec<DatedLog<'a>>,
    pub(super) clocks: NodeClocks,
    pub(super) doubts: Vec<RecordDoubt>,
    pub(super) gaps: Vec<Text>,
}

pub(super) fn difference(one: Stamp, other: Stamp) -> i64 {
    one.micros().cast_signed() - other.micros().cast_signed()
}

pub(super) fn corrected(at: Stamp, ahead: i64) -> Stamp {
    Stamp::from_micros(at.micros().saturating_add_signed(-ahead))
}

/// How far the one clock of the records is ahead of this host's. A small difference can be the delay of the connection.
pub(super) fn lead_of_nodes(records: &Records, clocks: &NodeClocks) -> i64 {
    let leads = records.nodes.iter().filter_map(|(node, own)| {
        let now = own.now?;
        Some(own.ahead? - clocks.get(node).map_or(0, |clock| clock.lead_at(now)))
    });
    leads.max().filter(|lead| lead.abs() > TOLERANCE).unwrap_or(0)
}

/// No line of a node without a year is later.
fn bound(records: &Records, node: &NodeRecords) -> Stamp {
    node.now.or_else(|| records.dates.bound()).unwrap_or(Stamp::from_secs(0)) + DAY * 2
}

impl DatedLog<'_> {
    /// Between its first and its last line.
    fn span(&self) -> TimeSpan {
        let first = self.lines.first().map_or(Stamp::from_secs(0), |line| line.at);
        let last = self.lines.last().map_or(first, |line| line.at);
        TimeSpan { from: first.min(last), to: first.max(last) }
    }
}

impl<'a> DatedLogs<'a> {
    pub(super) fn of(records: &'a Records, own_zone: &TimeZone) -> Self {
        let mut inputs: Vec<Stamp> = records.cibs.iter().filter(|cib| cib.is_input).filter_map(|cib| cib.at).collect();
        inputs.sort();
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
        let repeated_hour = records
            .nodes
            .values()
            .find_map(|node| node.logs.values().find_map(|log| RepeatedHour::of(log, bound(records, node), own_zone)));
        for (name, node) in &records.nodes {
            let mut anchors = own_anchors
                .get(name)
                .map_or(&no_anchors, |own| if own.is_empty() { &all_anchors } else { own })
                .clone();
            if let Some(hour) = repeated_hour.filter(|_| node.zone.is_none()) {
                hour.add_to(&mut anchors, own_zone);
            }
            if has_local_times(node) && own_anchors.get(name).is_some_and(Anchors::is_empty) {
                guessed.push(name);
            }
            let zone = node.zone.as_ref().unwrap_or(own_zone);
            let calendar =
                NodeCalendar { zone, anchors: &anchors, inputs: &inputs, bound: bound(records, node), repeated_hour };
            for (key, log) in &node.logs {
                let source = RecordName { node: name.clone(), file: Text::new(&key.file) };
                dated.logs.push(calendar.dated(log, source));
            }
        }
        dated.name_guessed_year(records);
        dated.name_ambiguous_hours();
        if !guessed.is_empty() && all_anchors.is_empty() {
            dated
                .gaps
                .push(Text::new("the logs have no time zone: that of this host is assumed; set TZ for another one"));
        }
        dated.correct_clocks(records, &guessed, own_zone);
        for log in &mut dated.logs {
            log.lines.sort_by_key(|line| line.at.secs());
        }
        dated.name_cut_lines();
        dated
    }

    /// Without the oldest lines, if files have too many in the period. Routine lines do not count.
    pub(super) fn within_limit(records: &'a Records, period: Period, zone: &TimeZone) -> Self {
        let mut dated = Self::of(records, zone);
        let lines = dated.logs.iter().flat_map(|log| &log.lines);
        let reported = lines.filter(|line| line.message.is_some_and(|message| !message.is_background()));
        let mut times: Vec<_> = reported
            .map(|line| line.at)
            .filter(|at| (period.first_record()..=period.last_record()).contains(at))
            .collect();
        times.sort();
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

    fn name_ambiguous_hours(&mut self) {
        for log in &self.logs {
            let Some((from, to)) = log.ambiguous.iter().min().zip(log.ambiguous.iter().max()) else { continue };
            let RecordName { node, file } = &log.source;
            let reason = DoubtReason::Clock(Duration::from_hours(1));
            self.doubts.push(RecordDoubt { node: node.clone(), span: TimeSpan { from: *from, to: *to }, reason });
            self.gaps.push(
                format!("{file} of {node} has lines from the change of daylight saving time: they can be wrong by 1 h")
                    .into(),
            );
        }
    }

    /// A line that is cut off does no harm if a whole log has the lines of its program at that time.
    fn name_cut_lines(&mut self) {
        for log in self.logs.iter().filter(|log| !log.cut_lines.is_empty()) {
            let RecordName { node, file } = &log.source;
            let mut cut: Vec<_> = log.cut_lines.iter().collect();
            for whole in self.logs.iter().filter(|other| other.source.node == *node && other.cut_lines.is_empty()) {
                let programs: BTreeSet<_> = whole.recorded.lines.iter().map(|line| &*line.program).collect();
                let seconds = whole.span().from.secs()..=whole.span().to.secs();
                cut.retain(|line| !programs.contains(line.program) || !seconds.contains(&line.at.secs()));
            }
            cut.sort_by_key(|line| line.at);
            for row in cut.chunk_by(|one, next| next.at.since(one.at).as_secs() < 60) {
                let span = TimeSpan { from: row[0].at, to: row[row.len() - 1].at };
                self.doubts.push(RecordDoubt { node: node.clone(), span, reason: DoubtReason::CutLines });
            }
            if !cut.is_empty() {
                let lines = count(cut.len(), "line");
                self.gaps.push(
                    format!(
                        "{file} of {node} has {lines} cut off: incidents can be missing; use `journalctl --no-pager`"
                    )
                    .into(),
                );
            }
        }
    }
}
