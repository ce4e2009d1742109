//! Compares the clocks of the nodes. All members log a new membership at the same moment.

use core::time::Duration;
use std::collections::BTreeMap;

use hatui_parsers::history::meaning::Meaning;
use jiff::tz::TimeZone;

use super::node_clock::{NodeClock, OpenJump, SYNC_DELAY};
use super::stretches::{self, ClockReading, locate};
use super::{DatedLog, DatedLogs, SECOND, TOLERANCE, corrected, difference};
use crate::doubts::{DoubtReason, RecordDoubt};
use crate::model::NodeName;
use crate::period::moment;
use crate::records::{NodeRecords, Records};

/// Each zone is a multiple of this away from UTC.
const QUARTER_HOUR: i64 = 900 * SECOND;

/// The most jumps of one clock that are corrected, and that are named.
const MOST_JUMPS: usize = 100;
const MOST_NAMED: usize = 5;

struct ComparedNode<'a> {
    name: &'a NodeName,
    records: &'a NodeRecords,
    clock: NodeClock,
    memberships: BTreeMap<&'a str, ClockReading>,
}

/// One moment on two clocks.
#[derive(Clone, Copy)]
struct SharedMoment {
    own: ClockReading,
    other: ClockReading,
    ahead: i64,
}

/// The moments in a row at which two clocks were equally far apart.
struct SteadyOffset {
    first: SharedMoment,
    last: SharedMoment,
    ahead: i64,
}

fn whole_quarters(micros: i64) -> i64 {
    (micros + QUARTER_HOUR / 2).div_euclid(QUARTER_HOUR) * QUARTER_HOUR
}

fn seconds(micros: i64) -> String {
    format!("{:.1} s", micros.unsigned_abs() as f64 / 1e6)
}

impl SharedMoment {
    fn agrees_with(&self, other: &Self) -> bool {
        (self.ahead - other.ahead).abs() <= TOLERANCE
    }
}

impl SteadyOffset {
    fn of(moments: &[SharedMoment]) -> Option<Self> {
        let mut sorted: Vec<_> = moments.iter().map(|moment| moment.ahead).collect();
        sorted.sort_unstable();
        Some(Self { first: *moments.first()?, last: *moments.last()?, ahead: sorted[sorted.len() / 2] })
    }

    /// The ids of memberships repeat in other clusters, so one match does not prove a large difference, unless it is that of a zone.
    fn is_likely(&self) -> bool {
        let is_zone = (self.ahead - whole_quarters(self.ahead)).abs() <= 120 * SECOND;
        self.first.own != self.last.own || is_zone || self.ahead.abs() < QUARTER_HOUR
    }

    fn jump_to(&self, next: &Self) -> OpenJump {
        OpenJump { from: self.last.own, to: next.first.own, micros: next.ahead - self.ahead }
    }
}

/// The id of the membership in a line. Corosync 1 logs only a number, which each side of a split counts up alike, so
/// that one counts only if a peer joins with it.
fn membership_id<'a>(log: &DatedLog<'a>, position: usize) -> Option<&'a str> {
    let Meaning::Membership { id, .. } = log.lines[position].message? else { return None };
    let later = log.lines[position + 1..].iter().filter_map(|line| line.message);
    let mut news = later.take_while(|message| !matches!(message, Meaning::Membership { .. }));
    let is_unique = id.contains(['.', ':'])
        || news.any(|message| matches!(message, Meaning::Member(peer) if peer != log.source.node.as_str()));
    is_unique.then_some(id)
}

impl<'a> ComparedNode<'a> {
    fn of(name: &'a NodeName, records: &'a NodeRecords, logs: &[DatedLog<'a>]) -> Self {
        let own = logs.iter().filter(|log| log.source.node == *name);
        let clock = NodeClock::new(stretches::find(own.clone().collect()));
        let mut memberships = BTreeMap::new();
        for log in own {
            let mut previous = None;
            for (position, line) in log.lines.iter().enumerate() {
                if let Some(id) = membership_id(log, position) {
                    memberships.insert(id, *previous.insert(locate(&clock.stretches, line.at, previous)));
                }
            }
        }
        Self { name, records, clock, memberships }
    }

    fn shared_moments(&self, peer: &Self) -> Vec<SharedMoment> {
        let shared = self.memberships.iter().filter_map(|(id, own)| {
            let other = *peer.memberships.get(id)?;
            let ahead = difference(self.clock.true_time(*own), peer.clock.true_time(other));
            Some(SharedMoment { own: *own, other, ahead })
        });
        let mut moments: Vec<_> = shared.collect();
        moments.sort_by_key(|moment| moment.own);
        moments
    }

    fn now(&self) -> Option<ClockReading> {
        Some(ClockReading { stretch: self.clock.stretches.len() - 1, at: self.records.now? })
    }

    /// The moment at which both nodes were read. Reading a clock over ssh takes its time.
    fn present_moment(&self, peer: &Self) -> Option<SharedMoment> {
        let own = self.now()?;
        let other = peer.now()?;
        let ahead = Some(self.records.ahead? - peer.records.ahead?).filter(|ahead| ahead.abs() > TOLERANCE);
        let correction = difference(other.at, peer.clock.true_time(other));
        Some(SharedMoment { own, other, ahead: ahead.unwrap_or(0) + correction })
    }

    /// Oldest first.
    fn offsets(&self, peer: &Self) -> Vec<SteadyOffset> {
        let mut moments = self.shared_moments(peer);
        let delayed: Vec<_> = moments.windows(3).filter(|row| is_delayed(row)).map(|row| row[1].own).collect();
        moments.retain(|moment| delayed.binary_search(&moment.own).is_err());
        let mut offsets: Vec<_> =
            moments.chunk_by(SharedMoment::agrees_with).filter_map(SteadyOffset::of).take(MOST_JUMPS).collect();
        if !offsets.iter().any(SteadyOffset::is_likely) || !offsets.is_sorted_by_key(|offset| offset.first.other) {
            offsets.retain(SteadyOffset::is_likely);
        }
        match (self.present_moment(peer), offsets.last_mut()) {
            (Some(now), Some(last)) if (now.ahead - last.ahead).abs() <= 5 * TOLERANCE => last.last = now,
            (now, _) => offsets.extend(SteadyOffset::of(now.as_slice())),
        }
        offsets
    }

    /// For each stretch, whether the clocks agreed at its last shared moment.
    fn agreement(&self, peer: Option<&Self>) -> BTreeMap<usize, bool> {
        let moments = peer.into_iter().flat_map(|peer| self.shared_moments(peer));
        moments.map(|moment| (moment.own.stretch, moment.ahead.abs() <= TOLERANCE)).collect()
    }

    /// Corrects the jumps that this node has made. Its clock counts as right while it is nearest to the peer's.
    fn correct_own_jumps(&mut self, peer: &Self) {
        let offsets = self.offsets(peer);
        let Some(best) = offsets.iter().min_by_key(|offset| offset.ahead.abs() / TOLERANCE) else { return };
        for pair in offsets.windows(2) {
            let jump = pair[0].jump_to(&pair[1]);
            let of_peer = OpenJump { from: pair[0].last.other, to: pair[1].first.other, micros: -jump.micros };
            let is_set_right = (self.clock.lead(jump.to) + jump.micros).abs() <= TOLERANCE;
            let has_only_place = !self.clock.places_of(&jump).is_empty() && peer.clock.places_of(&of_peer).is_empty();
            if is_set_right || has_only_place || self.clock.evident_place(&jump).is_some() {
                if jump.to <= best.first.own {
                    self.clock.add_lead(ClockReading::start_of(0), -jump.micros);
                }
                self.clock.add_jump(jump);
            }
        }
        self.note_open_end(&offsets);
    }

    /// `None`: the clocks cannot be compared.
    fn follow(&mut self, reference: &Self) -> Option<()> {
        let offsets = self.offsets(reference);
        self.clock.add_lead(ClockReading::start_of(0), offsets.first()?.ahead);
        offsets.windows(2).for_each(|pair| self.clock.add_jump(pair[0].jump_to(&pair[1])));
        self.note_open_end(&offsets);
        Some(())
    }

    /// A clock that has gone wrong is usually set right soon, and not each time service logs that.
    fn note_open_end(&mut self, offsets: &[SteadyOffset]) {
        let [_, .., SteadyOffset { last, .. }] = offsets else { return };
        let stretch = self.clock.stretches.len() - 1;
        let from = ClockReading { at: last.own.at + SYNC_DELAY, ..last.own };
        let to = ClockReading { stretch, at: self.clock.stretches[stretch].span().to };
        let micros = difference(self.clock.true_time(to), to.at);
        if from < to && micros.abs() > TOLERANCE {
            self.clock.open_jumps.push(OpenJump { from, to, micros });
        }
    }

    fn corrections(&self, reference: &NodeName, zone: &TimeZone) -> Vec<String> {
        let name = self.name;
        let leads = &self.clock.leads;
        let ends = leads.keys().skip(1).map(Some).chain([None]);
        let wrong = leads.iter().zip(ends).filter(|((_, lead), _)| **lead != 0);
        let texts = wrong.map(|((from, lead), to)| {
            let size = seconds(*lead);
            if leads.len() == 1 {
                let way = if *lead > 0 { "ahead of" } else { "behind" };
                return format!("the clock of {name} is {size} {way} that of {reference}: its times are corrected");
            }
            let way = if *lead > 0 { "ahead" } else { "behind" };
            let from = moment(self.clock.true_time(*from), zone);
            let end =
                to.map_or_else(|| "on".to_owned(), |to| format!("to {}", moment(self.clock.true_time(*to), zone)));
            format!("the clock of {name} was {size} {way} from {from} {end}: its times are corrected")
        });
        texts.collect()
    }
}

/// Whether the second of three moments differs only because a stalled node has logged it late.
fn is_delayed(row: &[SharedMoment]) -> bool {
    let is_even = row[0].own.stretch == row[1].own.stretch && row[0].other.stretch == row[1].other.stretch;
    is_even && row[0].agrees_with(&row[2]) && !row[0].agrees_with(&row[1])
}

impl<'a> DatedLogs<'a> {
    /// `guessed`: the nodes whose zone is taken from others.
    pub(super) fn correct_clocks(&mut self, records: &'a Records, guessed: &[&NodeName], zone: &TimeZone) {
        let with_logs = records.nodes.iter().filter(|(_, node)| !node.logs.is_empty());
        let mut nodes: Vec<_> = with_logs.map(|(name, node)| ComparedNode::of(name, node, &self.logs)).collect();
        nodes.sort_by_key(|node| guessed.contains(&node.name));
        let [reference, others @ ..] = &mut nodes[..] else { return };
        for node in others.iter_mut().filter(|node| guessed.contains(&node.name)) {
            self.correct_zone(node, reference);
        }
        let best_peer = (0..others.len()).max_by_key(|peer| others[*peer].shared_moments(reference).len());
        let agreement = reference.agreement(best_peer.map(|peer| &others[peer]));
        for node in &mut *others {
            let was_right = node.agreement(Some(reference));
            node.clock.undo_steps(&was_right);
        }
        reference.clock.undo_steps(&agreement);
        if let Some(peer) = best_peer {
            reference.correct_own_jumps(&others[peer]);
        }
        let first = reference.name;
        for node in others {
            if node.follow(reference).is_none() {
                let gap =
                    format!("the clocks of {} and {first} cannot be compared: they are taken as equal", node.name);
                self.gaps.push(gap.into());
            }
        }
        for node in nodes {
            self.apply_clock(node, first, zone);
        }
    }

    /// A wrong zone moves the lines of a node, but not the times in its inputs.
    fn correct_zone(&mut self, node: &mut ComparedNode<'a>, reference: &ComparedNode<'a>) {
        let least = node.offsets(reference).iter().map(|offset| offset.ahead).min_by_key(|ahead| ahead.abs());
        let Some(zone) = least.map(whole_quarters).filter(|zone| *zone != 0) else { return };
        for log in self.logs.iter_mut().filter(|log| log.source.node == *node.name) {
            let times = log.lines.iter_mut().map(|line| &mut line.at);
            times.chain(log.cut_lines.iter_mut().map(|line| &mut line.at)).for_each(|at| *at = corrected(*at, zone));
        }
        *node = ComparedNode::of(node.name, node.records, &self.logs);
    }

    fn apply_clock(&mut self, mut node: ComparedNode<'a>, reference: &NodeName, zone: &TimeZone) {
        let name = node.name;
        node.clock.simplify();
        node.clock.note_setbacks();
        for log in self.logs.iter_mut().filter(|log| log.source.node == *name) {
            node.clock.correct(log);
            for line in &mut log.cut_lines {
                line.at = corrected(line.at, node.clock.lead_at(line.at));
            }
        }
        let mut texts = node.corrections(reference, zone);
        for jump in &node.clock.open_jumps {
            let span = node.clock.span_of(jump);
            let reason = DoubtReason::Clock(Duration::from_micros(jump.micros.unsigned_abs()));
            self.doubts.push(RecordDoubt { node: name.clone(), span, reason });
            texts.push(format!(
                "the clock of {name} may have jumped by {} between {} and {}: order and downtimes are uncertain there",
                seconds(jump.micros),
                moment(span.from, zone),
                moment(span.to, zone)
            ));
        }
        let more = texts.len().saturating_sub(MOST_NAMED);
        texts.extend((more > 0).then(|| format!("more jumps of the clock of {name}: {more}")));
        self.gaps.extend(texts.into_iter().skip(more).map(Into::into));
        self.clocks.insert(name.clone(), node.clock);
    }
}
