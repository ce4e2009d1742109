//! Measures the downtime of services, by phase, for actions and for failures.
//!
//! - **An outage begins when a node falls silent**, not when Pacemaker records its loss.
//! - **It ends when a node has reported a start.** A status that shows a service by its old start has yet to notice the stop.
//! - **That of an action lasts until its verdict**, because another service can stop after the first is back.
//! - **A loss is a suspicion until the cluster acts on it.** If the node turns out to be a member with its services,
//!   the losing side of a split has reported the loss. All that was noted since then is withdrawn, and never stored.
//! - **A node that was silent while it was lost has not served**, and the first status after its return is that of before.
//! - **Outages that overlap are one timeline.** `entries.rs` divides it for the lists of the services.

mod entries;
mod phases;
mod returns;
mod timeline;

use core::time::Duration;
use std::collections::BTreeSet;

pub use phases::{PhaseHints, PhaseLength, phase_lengths, stored_end, stored_phase_lengths};
use returns::NodeReturns;
pub(crate) use timeline::PhaseMark;
pub use timeline::ServiceInterruption;
use timeline::{FLAP_TIME, ReturnReport};
pub use timeline::{OutageTimeline, ServiceOutage};

use super::evidence;
use super::service_snapshot::{DownService, OutagePhase, ServiceSnapshot, observe};
use crate::model::tools::outage::downtime::{Downtime, TimeRange};
use crate::model::{Freshness, NodeName, NodeState, ResourceId, Text, View};
use crate::situation::Situation;
use crate::wire::Stamp;

/// The number of outages to keep.
const MAX_OUTAGES: usize = 50;

/// The time without events after which an outage ends although a service is still down. It is longer than any wait of an
/// action. Later events belong to another outage.
const MAX_QUIET_TIME: Duration = Duration::from_mins(31);

/// How long an outage stays open for the first successful monitor after the last recovery.
const MONITOR_TIMEOUT: Duration = Duration::from_mins(2);

/// The maximum delay between the first report after a gap and a changed status.
const CATCH_UP_DELAY: Duration = Duration::from_secs(10);

/// The maximum delay between a fencing and the first status that has it: the election of a DC can lie between.
const FENCING_REPORT_DELAY: Duration = Duration::from_mins(1);

/// What was known before a loss that is still a suspicion.
#[derive(Debug, Clone)]
struct BeforeSuspicion {
    snapshot: ServiceSnapshot,
    outage: Option<OutageTimeline>,
    /// When the loss was first shown.
    until: Stamp,
}

/// The stopwatch.
#[derive(Debug, Clone, Default)]
pub struct Stopwatch {
    before: Option<ServiceSnapshot>,
    /// The time of the previous observation.
    observed_at: Stamp,
    /// The last report from any node.
    reported: Stamp,
    /// The last report with a live status.
    confirmed: Stamp,
    /// The last time at which a query has confirmed that status.
    answered: Stamp,
    /// A gap without reports: the last report before it, and the first after it. Kept until the next status.
    gap: Option<(Stamp, Stamp)>,
    /// The last periods without a current status.
    unseen: Vec<TimeRange>,
    returns: NodeReturns,
    running: Option<OutageTimeline>,
    before_suspicion: Option<BeforeSuspicion>,
    /// Whether an action has begun, and has no verdict yet.
    is_acting: bool,
    finished: Vec<OutageTimeline>,
    /// Outages that ended or changed, for the next call of [`Self::take_news`].
    updates: Vec<OutageTimeline>,
    /// The entries of services that are back while another one is still down.
    ended_entries: Vec<(Stamp, OutageTimeline)>,
}

/// So long before a moment can the status be that shows a service as up at that moment.
const STATUS_AGE: Duration = Duration::from_secs(1);

/// The downtime of a service in the outage that `began` then; `None`: it was back before `since`.
fn span_since(began: Stamp, service: &ServiceOutage, since: Stamp, now: Stamp) -> Option<Downtime> {
    let back = service.back.unwrap_or(TimeRange::at(now));
    let span = if began >= since { service.span(now) } else { Downtime::of(service.from, back) };
    (back.latest > since).then_some(span)
}

impl Stopwatch {
    /// The current outage.
    pub fn running(&self) -> Option<&OutageTimeline> {
        self.running.as_ref()
    }

    /// The finished outages, oldest first.
    pub fn over(&self) -> &[OutageTimeline] {
        &self.finished
    }

    /// The current outage, else the last one.
    pub fn latest(&self) -> Option<&OutageTimeline> {
        self.running.as_ref().or_else(|| self.finished.last())
    }

    /// The outage of the action that started at this time.
    pub fn of_action(&self, began: Stamp) -> Option<&OutageTimeline> {
        let mut all = self.running.iter().chain(self.finished.iter().rev());
        all.find(|outage| outage.by_action && outage.began >= began)
    }

    /// The longest downtime of a service since a time at which all ran; `None`: none was down.
    pub fn down_since(&self, since: Stamp, now: Stamp) -> Option<Downtime> {
        // An outage can be older: that of a lost node without services stays open for a while.
        let all = self.finished.iter().chain(&self.running);
        let services = all.flat_map(|outage| outage.down.iter().map(|(id, service)| (outage.began, id, service)));
        let spans = services.filter_map(|(began, _, service)| span_since(began, service, since, now));
        spans.max_by_key(|down| down.most())
    }

    /// The interruptions of one service, which was up at `since`. Those of its parts that overlap are one.
    pub(crate) fn interruptions_of(
        &self,
        is_part: impl Fn(&ResourceId) -> bool,
        since: Stamp,
        now: Stamp,
    ) -> Vec<ServiceInterruption> {
        let services = self.finished.iter().chain(&self.running).flat_map(|outage| &outage.down);
        let parts = services.filter(|(id, _)| is_part(id)).flat_map(|(_, part)| part.interruptions(now));
        let mut all: Vec<ServiceInterruption> = parts.filter(|own| own.back.latest > since).collect();
        all.sort_by_key(|own| own.from.latest);
        all.dedup_by(|next, own| {
            let overlaps = next.from.latest <= own.back.latest + FLAP_TIME;
            if overlaps && next.back.latest > own.back.latest {
                own.back = next.back;
            }
            own.is_open |= overlaps && next.is_open;
            overlaps
        });
        let was_up = since.before(STATUS_AGE);
        for own in &mut all {
            own.from = TimeRange::between(own.from.earliest.max(was_up), own.from.latest.max(was_up));
        }
        all
    }

    /// For how long no node had a current status since a moment. A service may have been down then.
    pub fn unseen_time(&self, since: Stamp) -> Duration {
        let later = self.unseen.iter().filter(|period| period.latest > since);
        later.map(|period| period.latest.since(period.earliest.max(since))).sum()
    }

    /// Whether the last loss of a node can still turn out to be none.
    pub(crate) fn is_suspecting(&self) -> bool {
        self.before_suspicion.is_some()
    }

    /// Starts the outage of an action. All events from now on belong to it.
    pub fn begin(&mut self, title: &str, at: Stamp) {
        self.is_acting = true;
        self.before_suspicion = None;
        if let Some(mut outage) = self.running.take() {
            if let Some(snapshot) = &self.before {
                outage.drop_unwanted(snapshot);
            }
            if outage.by_action || !outage.down.is_empty() {
                self.end(outage, at);
            }
        }
        let mut outage = OutageTimeline::new(Text::new(title), true, at);
        outage.mark(OutagePhase::Command, title, at);
        self.running = Some(outage);
    }

    /// Ends the outage of an action, unless a service is still down. The first successful monitor may still be added.
    pub fn settle(&mut self, at: Stamp) {
        self.is_acting = false;
        if let (Some(outage), Some(snapshot)) = (&mut self.running, &self.before) {
            outage.drop_unwanted(snapshot);
        }
        if self.running.as_ref().is_some_and(|outage| !outage.is_down())
            && let Some(outage) = self.running.take()
        {
            self.end(outage, at);
        }
    }

    /// Drops the outage of an action that was not started. Services that went down meanwhile get their own.
    pub fn abandon(&mut self) {
        self.is_acting = false;
        self.before_suspicion = None;
        let Some(mut outage) = self.running.take_if(|outage| outage.by_action) else { return };
        outage.marks.retain(|mark| mark.phase != OutagePhase::Command);
        if let (Some(first), false) = (outage.marks.first(), outage.down.is_empty()) {
            outage.began = first.at;
            outage.title = Text::from(format!("{} {}", first.of, first.phase.word()));
            outage.by_action = false;
            self.running = Some(outage);
        }
    }

    /// Drops a finished outage that the nodes' records tell better.
    pub fn forget(&mut self, began: Stamp) {
        self.finished.retain(|outage| outage.began != began);
    }

    /// The outages that ended since the last call. One is repeated if its first successful monitor came later.
    pub fn take_news(&mut self) -> Vec<OutageTimeline> {
        self.ended_entries.clear();
        core::mem::take(&mut self.updates)
    }

    /// The entries for the lists of the services that have ended or changed since the last call, each after the beginning of its
    /// timeline.
    pub fn take_entries(&mut self) -> Vec<(Stamp, OutageTimeline)> {
        let mut entries = core::mem::take(&mut self.ended_entries);
        for outage in self.take_news() {
            entries.extend(outage.entries().into_iter().map(|entry| (outage.began, entry)));
        }
        entries
    }

    fn end(&mut self, mut outage: OutageTimeline, at: Stamp) {
        outage.ended.get_or_insert(at);
        self.before_suspicion = None;
        self.updates.push(outage.clone());
        if self.finished.len() >= MAX_OUTAGES {
            self.finished.remove(0);
        }
        self.finished.push(outage);
    }

    /// Observes the cluster.
    pub fn observe(&mut self, situation: Situation<'_>) {
        self.note_gap(situation);
        self.returns.observe(situation);
        // A stale status shows no events.
        if !situation.is_live() || situation.cluster.is_catching_up(situation.now) {
            return;
        }
        if self.before.as_ref().is_some_and(|before| self.returns.has_old_status(&before.lost, situation)) {
            // The gap ends only with a status that counts.
            self.gap = self.gap.map(|(start, _)| (start, self.reported));
            return;
        }
        let Some(mut snapshot) = observe(situation, self.before.as_ref()) else { return };
        let withdrawn_since = self.withdraw_refuted_loss(&snapshot);
        self.confirmed = situation.cluster.source().and_then(View::last_update).unwrap_or(self.reported);
        self.answered = situation.cluster.source().and_then(View::status_confirmed_at).unwrap_or(self.confirmed);
        if let Some(before) = &self.before {
            snapshot.drop_doubtful_promotions(before, situation);
            snapshot.keep_known_events(before);
        }
        if let Some(outage) = &self.running {
            outage.ignore_old_starts(&mut snapshot, situation);
        }
        // The status is as old as the start of its query. The duration of the query must not count as downtime.
        self.observed_at = situation.status_at().max(self.observed_at);
        let Some(before) = self.before.replace(snapshot.clone()) else { return };
        // A loss that Pacemaker has not recorded is newer than the status.
        if snapshot.lost.difference(&before.lost).any(|node| !situation.state(node).is_some_and(NodeState::is_gone)) {
            self.observed_at = situation.now;
        }
        let (now, at) = (situation.now, self.observed_at);
        // The first status after a gap shows what happened during the gap.
        let gap_start = self.gap.take_if(|(gap_start, _)| at > *gap_start).map(|(gap_start, _)| gap_start);
        self.note(&before, &snapshot, at, withdrawn_since.into_iter().chain(gap_start).min(), situation);
        for outage in self.finished.iter_mut().filter(|outage| outage.is_down()) {
            if outage.close(&snapshot, at, situation) {
                outage.track_recovery(&snapshot, situation);
                self.updates.push(outage.clone());
            }
        }
        if let Some(last) = self.finished.last_mut().filter(|_| self.running.is_none())
            && last.ended.is_some_and(|ended| now.since(ended) < MONITOR_TIMEOUT)
            && last.note_health(&snapshot, at)
        {
            self.updates.push(last.clone());
        }
        let Some(outage) = &mut self.running else { return };
        outage.track_lost_nodes(situation);
        if let Some(gap) = situation.cluster.last_gap() {
            outage.track_gap(gap);
        }
        outage.track_recovery(&snapshot, situation);
        if outage.is_down() && !outage.by_action && before != snapshot && self.before_suspicion.is_none() {
            let ended = outage.entries().into_iter().filter(|entry| entry.ended.is_some());
            self.ended_entries.extend(ended.map(|entry| (outage.began, entry)));
        }
        let quiet = now.since(outage.last) >= MONITOR_TIMEOUT;
        let given_up = outage.is_down() && now.since(outage.last) >= MAX_QUIET_TIME;
        if quiet && !outage.by_action {
            outage.drop_unwanted(&snapshot);
        }
        let healthy = outage.has(OutagePhase::Healthy);
        let back = outage.last_recovery();
        let waited = back.is_some_and(|back| now.since(back) >= MONITOR_TIMEOUT);
        let over = !outage.is_down() && !outage.down.is_empty() && (healthy || waited);
        let nothing = quiet && !outage.by_action && outage.down.is_empty();
        // A node was lost without any service: no outage.
        if nothing {
            self.running = None;
        } else if given_up && let Some(outage) = self.running.take() {
            self.end(outage, now);
        } else if over && let Some(outage) = self.running.take() {
            self.end(outage, if healthy { at } else { back.unwrap_or(at) });
        }
    }

    /// Goes back to the state before the loss of a node that has kept running. Returns the time from which nothing is known now.
    fn withdraw_refuted_loss(&mut self, snapshot: &ServiceSnapshot) -> Option<Stamp> {
        let suspects = &self.before.as_ref()?.suspects;
        let is_refuted = |earlier: &mut BeforeSuspicion| {
            let mut own = suspects.difference(&earlier.snapshot.lost);
            own.any(|node| {
                // A silent node has run if it has had a living one fenced.
                let silence = self.returns.silence_at(node, earlier.until);
                let has_run = silence.is_none_or(|silence| {
                    snapshot.fencings_in(silence).any(|(target, at)| self.returns.was_alive_until(target, at))
                });
                has_run && snapshot.has_kept_running(node, &earlier.snapshot)
            })
        };
        let earlier = self.before_suspicion.take_if(is_refuted)?;
        (self.before, self.running) = (Some(earlier.snapshot), earlier.outage);
        Some(earlier.until)
    }

    /// Keeps the present state at the first suspicion, until a fencing decides it, or a service is stopped or started.
    fn track_suspicion(&mut self, before: &ServiceSnapshot, snapshot: &ServiceSnapshot, has_reacted: bool, at: Stamp) {
        let known = self.before_suspicion.as_ref().map_or(before, |earlier| &earlier.snapshot);
        if has_reacted || snapshot.suspects.is_subset(&known.lost) {
            self.before_suspicion = None;
        } else if self.before_suspicion.is_none() {
            let outage = self.running.clone();
            self.before_suspicion = Some(BeforeSuspicion { snapshot: before.clone(), outage, until: at });
        }
    }

    /// Notes a gap without a status from any node.
    fn note_gap(&mut self, situation: Situation<'_>) {
        if self.before.is_some() && (!situation.is_fresh() || situation.cluster.is_catching_up(situation.now)) {
            self.unseen.pop_if(|period| period.earliest == self.confirmed);
            self.unseen.drain(..self.unseen.len().saturating_sub(MAX_OUTAGES));
            self.unseen.push(TimeRange::between(self.confirmed, situation.now));
        }
        let reports = situation.cluster.views().values().filter_map(View::last_update);
        let Some(report) = reports.max() else { return };
        if let Some(gap) =
            situation.cluster.last_gap().filter(|gap| self.before.is_some() && gap.latest > self.reported)
        {
            self.gap = Some((gap.earliest, gap.latest));
        }
        self.reported = report.max(self.reported);
        // Nodes that answer without Pacemaker, as after a power loss, do not end the gap.
        let lacks_pacemaker = situation.cluster.connected().any(|(_, view)| view.no_status().is_some());
        if self.before.is_some() && !situation.is_fresh() && lacks_pacemaker {
            self.gap = Some((self.confirmed, report));
        }
        // A tool that hangs has reported no change since its last answer.
        let hangs = situation.cluster.connected().any(|(_, view)| view.has_hung_status());
        if self.before.is_some() && !situation.is_fresh() && hangs {
            self.gap = Some((self.answered, report));
        }
        // While the cluster collects its status again, there is none. The gap begins before the status that is held back, which
        // may be accepted in the end.
        let collected = situation.cluster.source().and_then(View::collected_since);
        if let (None, Some(since)) = (self.gap, collected) {
            self.gap = Some((since.before(Duration::from_micros(1)), report));
        }
        self.gap = self.gap.filter(|(_, again)| report.since(*again) <= CATCH_UP_DELAY);
    }

    /// Reopens an outage that ended too early.
    fn reopen(&mut self, stopped: &[DownService<'_>], at: Stamp) {
        let is_flap = |outage: &mut OutageTimeline| {
            let just = outage.ended.is_some_and(|ended| at.since(ended) <= FLAP_TIME);
            just && stopped.iter().any(|stopped| stopped.lost.is_empty() && outage.down.contains_key(stopped.id))
        };
        let is_of_action = self.is_acting && !stopped.is_empty();
        if self.running.is_none()
            && let Some(mut outage) =
                self.finished.pop_if(|outage| (is_of_action && outage.by_action) || is_flap(outage))
        {
            outage.ended = None;
            outage.marks.retain(|mark| mark.phase != OutagePhase::Healthy);
            self.running = Some(outage);
        }
    }

    /// When nodes were lost. One that has rejoined without a report to hatui still has the last report of its earlier loss.
    fn loss_time(&self, nodes: &BTreeSet<NodeName>, at: Stamp, situation: Situation<'_>) -> Stamp {
        let by_report = evidence::loss_time(situation, nodes, at).latest;
        let is_earlier_loss =
            |outage: &OutageTimeline| outage.last > by_report && nodes.iter().all(|node| outage.has_lost(node));
        if self.finished.iter().any(is_earlier_loss) { at } else { by_report }
    }

    /// Notes the events between two observations. `gap_start`: the start of a gap without data; `None`: no gap.
    fn note(
        &mut self,
        before: &ServiceSnapshot,
        snapshot: &ServiceSnapshot,
        at: Stamp,
        gap_start: Option<Stamp>,
        situation: Situation<'_>,
    ) {
        let earliest = match &self.running {
            Some(outage) if outage.by_action => outage.began,
            _ => gap_start.unwrap_or(at).before(FENCING_REPORT_DELAY),
        };
        let moves = snapshot.moves_since(before, situation);
        self.track_suspicion(before, snapshot, !moves.is_empty(), gap_start.unwrap_or(at));
        let marks = snapshot.marks_since(before, earliest, &moves);
        let mut stopped: Vec<DownService<'_>> = before
            .serving
            .iter()
            .filter(|(_, on)| !on.is_empty())
            .filter_map(|(id, on)| snapshot.downtime_since((id, on), before, (gap_start, at), situation))
            .collect();
        let is_lost = marks.iter().any(|(phase, _)| matches!(phase, OutagePhase::Lost));
        let begins = !stopped.is_empty() || is_lost;
        let lost_at = if is_lost { self.loss_time(&(&snapshot.lost - &before.lost), at, situation) } else { at };
        // The earlier loss of a node without services must not give its title and its start to what it has not caused.
        let has_failure = marks.iter().any(|(phase, _)| *phase == OutagePhase::Failed);
        let is_loss_settled = before.suspects.is_empty() && situation.has_quorum() == Some(true);
        let is_on_live_nodes = !stopped.is_empty() && stopped.iter().all(|service| service.lost.is_empty());
        let has_own_cause = is_lost || (is_on_live_nodes && (has_failure || is_loss_settled));
        self.running.take_if(|outage| has_own_cause && !outage.by_action && outage.down.is_empty());
        self.reopen(&stopped, at);
        if self.running.is_none() && begins {
            let loss = marks.iter().find(|(phase, _)| *phase == OutagePhase::Lost && lost_at < at);
            let first = loss.or(marks.first()).map(|(phase, subject)| format!("{subject} {}", phase.word()));
            let title =
                first.or_else(|| stopped.first().map(|stopped| format!("{} down", stopped.id))).unwrap_or_default();
            // The service was down before the status showed it.
            let began = stopped.iter().map(|stopped| stopped.from.latest).fold(lost_at, Stamp::min);
            self.running = Some(OutageTimeline::new(Text::from(title), false, began));
        }
        let Some(outage) = &mut self.running else { return };
        for id in before.stopping.difference(&snapshot.stopping) {
            let is_cut_short = |node: &NodeName| snapshot.has_lost_uncleanly(node, before);
            if outage.down.get(id).is_some_and(|part| part.ran_on.iter().any(is_cut_short)) {
                outage.take_stop_mark(id);
            } else {
                outage.finish_stop(id, at);
            }
        }
        // With a stop among them, the events keep the order in which they are listed.
        let is_takeover =
            (is_lost || outage.has(OutagePhase::Lost)) && marks.iter().all(|(phase, _)| *phase != OutagePhase::Stopped);
        let mut previous = outage.marks.last().map_or(outage.began, |mark| mark.at);
        for (phase, subject) in marks {
            if outage.has_only_thawed(phase, &subject, snapshot, situation)
                || (phase == OutagePhase::Stopped && outage.retract_early_start(&subject, snapshot, at))
            {
                continue;
            }
            let time = match phase {
                OutagePhase::Lost => lost_at.max(outage.began),
                _ if is_takeover => snapshot.time_of(phase, &subject, at, situation).max(previous).min(at),
                _ => at,
            };
            outage.mark(phase, &subject, time);
            previous = previous.max(time);
        }
        for id in snapshot.failed_stops_since(before) {
            outage.retract_stop(id, at, situation);
        }
        let has_gap = gap_start.is_some_and(|start| at.since(start) > Freshness::SILENT);
        if let Some(earlier) = self.finished.last()
            && outage.by_action
            && !earlier.by_action
            && outage.began.since(earlier.last) < MONITOR_TIMEOUT
        {
            outage.drop_covered_stops(&mut stopped, earlier, snapshot);
        }
        outage.note_stops(stopped, [before, snapshot], at, has_gap, situation);
        let mut has_dropped = false;
        for id in moves.started {
            let Some((service, nodes)) = outage.down.get(id).zip(snapshot.serving.get(id)) else { continue };
            let from = service.from.latest;
            // An old start on a node that was frozen does not show that it has served.
            let was_frozen = |node: &NodeName| outage.has_lost(node) && self.returns.silence_at(node, from).is_some();
            if !nodes.iter().all(was_frozen) && outage.drop_uninterrupted(id, snapshot, situation) {
                has_dropped = true;
                continue;
            }
            let thawed = self.returns.first_after(nodes, from);
            outage.note_return(id, nodes, ReturnReport { at, gap_start, has_gap, thawed }, situation);
        }
        // An action can also start services that were down before it.
        if !(self.is_acting && snapshot.wanted.iter().any(|id| snapshot.is_down(id))) {
            outage.note_health(snapshot, at);
        }
        let needless = self.running.take_if(|outage| has_dropped && outage.down.is_empty());
        if let Some(outage) = needless.filter(|outage| outage.by_action) {
            self.end(outage, at);
        }
    }
}
