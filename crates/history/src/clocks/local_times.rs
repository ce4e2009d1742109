//! Gives a year and a zone to the lines that have none.

use core::cmp::Reverse;
use std::collections::BTreeMap;

use hatui_parsers::history::meaning::Meaning;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;

use super::stretches::{distance, logged_step};
use super::summer_time::RepeatedHour;
use super::{CutLine, DatedLog, SECOND, difference};
use crate::calendar::{Anchors, DAY, add_anchor, exact, local_time};
use crate::logs::{DatedLine, RecordedLog};
use crate::model::NodeName;
use crate::occurrence::RecordName;
use crate::period::stamp;
use crate::records::{NodeRecords, Records};
use crate::wire::Stamp;

/// How many days a line can be newer than the next one, as in rotated files that were joined in the wrong order.
const MOST_DISORDER: u32 = 90;

pub(super) fn has_local_times(node: &NodeRecords) -> bool {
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
pub(super) fn anchors(records: &Records, name: &NodeName, node: &NodeRecords) -> Anchors {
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
pub(super) struct NodeCalendar<'a> {
    pub(super) zone: &'a TimeZone,
    pub(super) anchors: &'a Anchors,
    /// The times of all inputs, sorted.
    pub(super) inputs: &'a [Stamp],
    /// No line without a year is later.
    pub(super) bound: Stamp,
    /// The end of daylight saving time, if any log shows it.
    pub(super) repeated_hour: Option<RepeatedHour>,
}

impl NodeCalendar<'_> {
    /// In the written order. The year of each line follows from that of the next.
    pub(super) fn dated<'l>(&self, log: &'l RecordedLog, source: RecordName) -> DatedLog<'l> {
        let change = RepeatedHour::of(log, self.bound, self.zone);
        let mut dated = DatedLog {
            source,
            lines: Vec::with_capacity(log.len()),
            cut_lines: Vec::new(),
            ambiguous: Vec::new(),
            recorded: log,
        };
        let mut later: Option<Stamp> = None;
        let mut after_step = None;
        for (position, line) in (0..log.len()).rev().zip(log.entries().rev()) {
            let at = exact(line.at).or_else(|| {
                let local =
                    local_time(line.at, later.map_or(self.bound, |at| self.bound.min(at + DAY * MOST_DISORDER)))?;
                let readings = readings(local, self.zone, self.anchors);
                match change.filter(|hour| hour.contains(local)) {
                    Some(hour) if position < hour.position => readings.into_iter().min(),
                    Some(_) => readings.into_iter().max(),
                    None if readings.first() == readings.last() => readings.first().copied(),
                    None => {
                        let at = self.likeliest(&readings, later)?;
                        dated.ambiguous.extend((line.message.is_some() && self.is_guess(local, at)).then_some(at));
                        Some(at)
                    }
                }
            });
            let Some(at) = at else { continue };
            // Between a boot and a step the date can be any, so it tells nothing about the lines before the boot.
            after_step = logged_step(line.message).map(|_| at).or(after_step);
            later = after_step.take_if(|_| matches!(line.message, Some(Meaning::Booted))).or(Some(at));
            let cut = log.lines.get(position).filter(|kept| kept.is_cut);
            dated.cut_lines.extend(cut.map(|kept| CutLine { at, program: &kept.program }));
            dated.lines.push(DatedLine { at, message: line.message, kept: line.kept });
        }
        dated.lines.reverse();
        dated
    }

    /// Whatever a log tells makes the scheduler run.
    fn likeliest(&self, readings: &[Stamp], later: Option<Stamp>) -> Option<Stamp> {
        readings.iter().copied().min_by_key(|at| {
            (distance(self.inputs, *at), later.is_some_and(|later| difference(*at, later) > 60 * SECOND), Reverse(*at))
        })
    }

    fn is_guess(&self, local: DateTime, at: Stamp) -> bool {
        let is_repeated = self.repeated_hour.is_some_and(|hour| hour.contains(local))
            || self.zone.to_ambiguous_timestamp(local).is_ambiguous();
        is_repeated && distance(self.inputs, at).is_none_or(|micros| micros > 300 * SECOND)
    }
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
