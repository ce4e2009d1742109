//! What the records lack. Without it, "no incident" would say too much.

use core::time::Duration;
use std::collections::BTreeMap;

use super::runs::{SchedulerRun, is_same_input};
use super::timeline::Timeline;
use super::{History, Records, TimeSpan, length_text};
use crate::model::units::list;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// The most damaged files, and the most holes, that are named.
const MOST_NAMED: usize = 20;

/// From this difference on, the clock of this host is named.
const WRONG_CLOCK: Duration = Duration::from_secs(30);

/// The last ones count: they tell why the reading has ended.
pub(super) fn unread(records: &Records) -> Vec<Text> {
    let more = records.gaps.len().saturating_sub(MOST_NAMED);
    let rest = (more > 0).then(|| Text::from(format!("more files that are not read: {more}")));
    records.gaps.iter().skip(more).cloned().chain(rest).collect()
}

pub(super) fn find(records: &Records, timeline: &Timeline, history: &History) -> Vec<Text> {
    let mut gaps: Vec<String> = history.unread.iter().map(Text::to_string).collect();
    for node in records.members.iter().filter(|node| !records.nodes.contains_key(*node)) {
        gaps.push(format!("no records of {node}: its logs are missing, and its scheduler inputs if it was the DC"));
    }
    if timeline.transitions.is_empty() {
        gaps.push("no scheduler inputs: changes of the configuration and downtimes can be missing".to_owned());
    } else {
        gaps.extend(missing_inputs(timeline, history));
    }
    for node in records.nodes.keys() {
        match timeline.logs_begin.get(node) {
            None => gaps.push(format!("no logs of {node}: causes can be missing, and times are less exact")),
            Some(begin) if begin.secs() > history.since.secs() => {
                gaps.push(format!("the logs of {node} begin at {}", history.moment(*begin)));
            }
            Some(_) => {}
        }
    }
    gaps.extend(holes(timeline, history));
    let apart = Duration::from_micros(timeline.ahead.unsigned_abs());
    if apart >= WRONG_CLOCK {
        let side = if timeline.ahead > 0 { "behind" } else { "ahead of" };
        gaps.push(format!("this machine's clock is {} {side} the nodes'; all times are theirs", length_text(apart)));
    }
    gaps.into_iter().map(Text::from).chain(timeline.gaps.iter().cloned()).collect()
}

fn holes(timeline: &Timeline, history: &History) -> Vec<String> {
    let period = TimeSpan { from: history.since, to: history.until };
    let mut holes = timeline.holes.all.iter().filter(|hole| hole.span.overlaps(period));
    let mut texts = Vec::new();
    for hole in holes.by_ref().take(MOST_NAMED) {
        let span = format!("{} to {}", history.moment(hole.span.from), history.time(hole.span.to, hole.span.from));
        let silent = list(&hole.silent.keys().map(NodeName::as_str).collect::<Vec<_>>());
        let others = if silent.is_empty() { silent } else { format!("; the logs of {silent} pause too") };
        texts.push(format!("the logs of {} have a hole, probably from {span}: {}{others}", hole.node, hole.evidence));
    }
    let more = holes.count();
    texts.extend((more > 0).then(|| format!("more holes in the logs: {more}")));
    texts
}

/// The inputs of one node that the records lack.
struct MissingInputs<'a> {
    count: u64,
    first: Stamp,
    last: &'a SchedulerRun,
}

/// The inputs that a log names, or that the numbers of the others leave out.
fn missing_inputs(timeline: &Timeline, history: &History) -> Vec<String> {
    let runs = &timeline.runs.all;
    let mut missing: BTreeMap<&NodeName, MissingInputs<'_>> = BTreeMap::new();
    for (position, run) in runs.iter().enumerate() {
        let before = &runs[position.saturating_sub(1)];
        let is_repeat = position > 0 && is_same_input(&before.input, &run.input);
        let skipped = timeline.runs.skipped_before(position);
        let count = u64::from(skipped) + u64::from(!run.has_input && !is_repeat);
        if count > 0
            && timeline.period.since <= Some(run.at)
            && timeline.period.until.is_none_or(|until| run.at < until)
        {
            let first = if skipped > 0 { before.at } else { run.at };
            let of_node = missing.entry(&run.input.node).or_insert(MissingInputs { count: 0, first, last: run });
            of_node.count += count;
            of_node.last = run;
        }
    }
    let texts = missing.into_iter().map(|(node, MissingInputs { count, first, last })| {
        let mut later = runs.iter().filter(|run| run.at > last.at && run.has_input);
        let is_overwritten = !last.has_input && later.any(|run| is_same_input(&run.input, &last.input));
        let reason = if is_overwritten { "; overwritten by later ones (pe-input-series-max)" } else { "" };
        let span = format!("{} to {}", history.moment(first), history.time(last.at, first));
        format!("missing scheduler inputs of {node}: {count}, from {span}{reason}")
    });
    texts.collect()
}
