//! Measures the downtime of services, by phase, for actions and for failures.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::evidence;
use super::service_snapshot::{DownService, OutagePhase, ServiceSnapshot, observe};
use super::situation::Situation;
use crate::model::outage::downtime::{Downtime, TimeRange};
use crate::model::{Freshness, NodeName, ResourceId, Text, View};
use crate::wire::Stamp;

/// An observed event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PhaseMark {
    /// The event.
    pub phase: OutagePhase,
    /// The node or resource.
    pub of: Text,
    /// Its time, by the clock of the machine that runs hatui.
    pub at: Stamp,
}

/// The downtime of a service, once or several times in the same outage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServiceOutage {
    /// The last stop.
    pub from: TimeRange,
    /// The next start; `None`: still down.
    pub back: Option<TimeRange>,
    /// The total of earlier downtimes.
    pub before: Downtime,
    /// The lost nodes on which it ran. A lost node that still reports may run it until it is fenced.
    lost: BTreeSet<NodeName>,
}

impl ServiceOutage {
    fn since(from: TimeRange, lost: BTreeSet<NodeName>) -> Self {
        Self { from, back: None, before: Downtime::default(), lost }
    }

    /// The total downtime at `now`, without the time between.
    pub fn span(&self, now: Stamp) -> Downtime {
        self.before + Downtime::of(self.from, self.back.unwrap_or(TimeRange::at(now)))
    }

    /// Notes another stop. If it follows at once, the service had not really started.
    fn stop_again(&mut self, from: TimeRange, lost: BTreeSet<NodeName>) {
        let Some(back) = self.back else { return };
        if from.latest.since(back.latest) <= FLAP_TIME {
            self.back = None;
        } else {
            let from = TimeRange { earliest: from.earliest.max(back.latest), ..from };
            *self = Self { before: self.span(back.latest), ..Self::since(from, lost) };
        }
    }
}

/// One outage, from the command or the first event to the last recovery.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OutageTimeline {
    /// The title of the action, or the first event.
    pub title: Text,
    /// Whether a hatui action caused it.
    pub by_action: bool,
    /// The start.
    pub began: Stamp,
    /// The events in order; of a long outage only the first.
    pub marks: Vec<PhaseMark>,
    /// The number of further events.
    pub more: usize,
    /// The time of the last event.
    pub last: Stamp,
    /// The interrupted services.
    pub down: BTreeMap<ResourceId, ServiceOutage>,
    /// The end, when all services were healthy again; `None`: not over.
    pub ended: Option<Stamp>,
}

impl OutageTimeline {
    fn new(title: Text, by_action: bool, began: Stamp) -> Self {
        let (marks, down) = (Vec::new(), BTreeMap::new());
        Self { title, by_action, began, marks, more: 0, last: began, down, ended: None }
    }

    /// The longest downtime of a service.
    pub fn longest(&self, now: Stamp) -> Option<(&ResourceId, Downtime)> {
        self.down.iter().map(|(id, service)| (id, service.span(now))).max_by_key(|(_, downtime)| downtime.most())
    }

    /// Why the start of a downtime is not one point in time; `None`: it is.
    pub fn unsure_start(&self, id: &ResourceId) -> Option<String> {
        let from = self.down.get(id)?.from;
        let seconds = from.latest.since(from.earliest).as_secs();
        let failed = self.marks.iter().any(|mark| mark.phase == OutagePhase::Failed && mark.of == id.as_str());
        let why = if failed { format!(": monitored every {seconds} s") } else { String::new() };
        (seconds > 0).then(|| format!("exact start unknown{why}"))
    }

    /// Whether any service is still down.
    pub fn is_down(&self) -> bool {
        self.down.values().any(|service| service.back.is_none())
    }

    fn mark(&mut self, phase: OutagePhase, subject: &str, at: Stamp) {
        self.last = at;
        // The first successful monitor is always noted.
        if self.marks.len() < MAX_MARKS || phase == OutagePhase::Healthy {
            self.marks.push(PhaseMark { phase, of: Text::new(subject), at });
        } else {
            self.more += 1;
        }
    }

    /// Removes the mark of a stop that has failed. The status shows a stop from its beginning.
    fn retract_stop(&mut self, id: &ResourceId) {
        let last = self.marks.iter().rposition(|mark| mark.of == id.as_str() && mark.phase != OutagePhase::Failed);
        if let Some(position) = last.filter(|position| self.marks[*position].phase == OutagePhase::Stopped) {
            self.marks.remove(position);
        }
    }

    fn has(&self, phase: OutagePhase) -> bool {
        self.marks.iter().any(|mark| mark.phase == phase)
    }

    /// The time of the last recovery.
    fn last_recovery(&self) -> Option<Stamp> {
        self.down.values().filter_map(|service| Some(service.back?.latest)).max()
    }

    /// Drops services that were stopped on purpose or removed: they are not down.
    fn drop_unwanted(&mut self, snapshot: &ServiceSnapshot) {
        self.down.retain(|id, service| service.back.is_some() || snapshot.wanted.contains(id));
    }

    /// Drops a service that only seemed down, and returns whether it did. While a new DC collects the status again, running
    /// resources show as stopped.
    fn drop_uninterrupted(&mut self, id: &ResourceId, snapshot: &ServiceSnapshot, situation: Situation<'_>) -> bool {
        let Some((service, nodes)) = self.down.get(id).zip(snapshot.serving.get(id)) else { return false };
        let is_unexplained = service.lost.is_empty() && !self.has(OutagePhase::Failed);
        let is_first = service.back.is_none() && service.before == Downtime::default();
        // Just after a real stop, a late report of another node also has the old start.
        let is_settled = situation.now.since(service.from.earliest) > Freshness::LATE;
        if !(is_unexplained
            && is_first
            && is_settled
            && evidence::has_run_since(situation, id, nodes, service.from.earliest))
        {
            return false;
        }
        self.down.remove(id);
        self.marks.retain(|mark| mark.of != id.as_str());
        true
    }

    /// Notes recoveries after the end of the outage; returns whether there was one.
    fn close(&mut self, snapshot: &ServiceSnapshot, at: Stamp) -> bool {
        let runs = |id: &ResourceId| snapshot.serving.get(id).is_some_and(|on| !on.is_empty());
        let mut closed = false;
        for (_, service) in self.down.iter_mut().filter(|(id, service)| service.back.is_none() && runs(id)) {
            service.back = Some(TimeRange::at(at));
            closed = true;
        }
        if closed && !self.by_action {
            self.ended = Some(at);
        }
        closed
    }

    /// Corrects the possible runtime on a lost node: while it reports, it may run the service, but not after it is fenced.
    fn track_lost_nodes(&mut self, situation: Situation<'_>) {
        for service in self.down.values_mut().filter(|service| service.back.is_none()) {
            let report = service.lost.iter().filter_map(|node| evidence::last_report(situation, node)).max();
            // A report after a longer gap comes from a rebooted node.
            let is_continuous = |report: &Stamp| report.since(service.from.latest) < Freshness::LATE;
            service.from.latest =
                report.filter(is_continuous).map_or(service.from.latest, |at| at.max(service.from.latest));
            let since = service.from.earliest;
            let fenced = |node: &NodeName| {
                let is_fencing = |mark: &&PhaseMark| {
                    mark.phase == OutagePhase::Fenced && mark.of == node.as_str() && mark.at >= since
                };
                self.marks.iter().find(is_fencing).map(|mark| mark.at)
            };
            let all: Option<Vec<Stamp>> = service.lost.iter().map(fenced).collect();
            if let Some(last) = all.and_then(|all| all.into_iter().max()) {
                service.from.latest = service.from.latest.min(last);
            }
        }
    }

    /// Notes the first successful monitor after the recovery; returns whether it was just noted.
    fn note_health(&mut self, snapshot: &ServiceSnapshot, at: Stamp) -> bool {
        let monitored = |resource: &ResourceId| {
            let mut on = snapshot.serving.get(resource).into_iter().flatten();
            on.any(|node| snapshot.monitored.contains(&(resource.clone(), node.clone())))
        };
        let back = !self.down.is_empty() && !self.is_down();
        let first = back && !self.has(OutagePhase::Healthy) && self.down.keys().all(monitored);
        if first {
            let subject = self.down.keys().next_back().map_or("all", ResourceId::as_str).to_owned();
            self.mark(OutagePhase::Healthy, &subject, at);
        }
        first
    }

    /// The first event of a phase, counted from the start.
    pub fn phase(&self, phase: OutagePhase) -> Option<Duration> {
        self.marks.iter().find(|mark| mark.phase == phase).map(|mark| mark.at.since(self.began))
    }
}

/// The number of outages to keep.
const MAX_OUTAGES: usize = 50;

/// The number of events to keep per outage.
const MAX_MARKS: usize = 200;

/// The time without events after which an outage ends although a service is still down. It is longer than any wait of an
/// action. Later events belong to another outage.
const MAX_QUIET_TIME: Duration = Duration::from_mins(31);

/// The maximum runtime between two stops that count as one: nodes report one after the other, and a report may be older
/// than the previous one of another node.
const FLAP_TIME: Duration = Duration::from_secs(1);

/// How long an outage stays open for the first successful monitor after the last recovery.
const MONITOR_TIMEOUT: Duration = Duration::from_mins(2);

/// The maximum delay of the status from a node that has just taken over from a lost one.
const TAKEOVER_DELAY: Duration = Duration::from_millis(900);

/// The maximum delay between the first report after a gap and a changed status.
const CATCH_UP_DELAY: Duration = Duration::from_secs(10);

/// The maximum delay between a fencing and the first status that has it: the election of a DC can lie between.
const FENCING_REPORT_DELAY: Duration = Duration::from_mins(1);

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
    /// A gap without reports: the last report before it, and the first after it. Kept until the next status.
    gap: Option<(Stamp, Stamp)>,
    running: Option<OutageTimeline>,
    /// Whether an action has begun, and has no verdict yet.
    is_acting: bool,
    finished: Vec<OutageTimeline>,
    /// Outages that ended or changed, for the next call of [`Self::take_news`].
    updates: Vec<OutageTimeline>,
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
        let services = all.flat_map(|outage| outage.down.values().map(|service| (outage.began, service)));
        let spans = services.filter_map(|(began, service)| {
            let back = service.back.unwrap_or(TimeRange::at(now));
            let span = if began >= since { service.span(now) } else { Downtime::of(service.from, back) };
            (back.latest > since).then_some(span)
        });
        spans.max_by_key(|down| down.most())
    }

    /// Starts the outage of an action. All events from now on belong to it.
    pub fn begin(&mut self, title: &str, at: Stamp) {
        self.is_acting = true;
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
        let Some(mut outage) = self.running.take_if(|outage| outage.by_action) else { return };
        outage.marks.retain(|mark| mark.phase != OutagePhase::Command);
        if let (Some(first), false) = (outage.marks.first(), outage.down.is_empty()) {
            outage.began = first.at;
            outage.title = Text::from(format!("{} {}", first.of, first.phase.word()));
            outage.by_action = false;
            self.running = Some(outage);
        }
    }

    /// The outages that ended since the last call. One is repeated if its first successful monitor came later.
    pub fn take_news(&mut self) -> Vec<OutageTimeline> {
        core::mem::take(&mut self.updates)
    }

    fn end(&mut self, mut outage: OutageTimeline, at: Stamp) {
        outage.ended.get_or_insert(at);
        self.updates.push(outage.clone());
        if self.finished.len() >= MAX_OUTAGES {
            self.finished.remove(0);
        }
        self.finished.push(outage);
    }

    /// Observes the cluster.
    pub fn observe(&mut self, situation: Situation<'_>) {
        self.note_gap(situation);
        // A stale status shows no events.
        if !situation.is_live() {
            return;
        }
        let Some(mut snapshot) = observe(situation) else { return };
        self.confirmed = situation.cluster.source().and_then(View::last_update).unwrap_or(self.reported);
        if let Some(before) = &self.before {
            snapshot.drop_doubtful_promotions(before, situation);
            snapshot.keep_fencings(before);
        }
        // The status is as old as the start of its query. The duration of the query must not count as downtime.
        let (now, at) = (situation.now, situation.status_at().max(self.observed_at));
        self.observed_at = at;
        let Some(before) = self.before.replace(snapshot.clone()) else { return };
        // The first status after a gap shows what happened during the gap.
        let gap_start = self.gap.take_if(|(gap_start, _)| at > *gap_start).map(|(gap_start, _)| gap_start);
        self.note(&before, &snapshot, at, gap_start, situation);
        for outage in self.finished.iter_mut().filter(|outage| outage.is_down()) {
            if outage.close(&snapshot, at) {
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

    /// Notes a gap without a status from any node.
    fn note_gap(&mut self, situation: Situation<'_>) {
        let reports = situation.cluster.views().values().filter_map(View::last_update);
        let Some(report) = reports.max() else { return };
        if self.before.is_some() && report.since(self.reported) > Freshness::SILENT {
            self.gap = Some((self.reported, report));
        }
        self.reported = report.max(self.reported);
        // Nodes that answer without Pacemaker, as after a power loss, do not end the gap.
        let lacks_pacemaker = situation.cluster.connected().any(|(_, view)| view.no_status().is_some());
        if self.before.is_some() && !situation.is_fresh() && lacks_pacemaker {
            self.gap = Some((self.confirmed, report));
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
            just && stopped.iter().any(|stopped| outage.down.contains_key(stopped.id))
        };
        if self.running.is_none()
            && let Some(mut outage) = self.finished.pop_if(is_flap)
        {
            outage.ended = None;
            outage.marks.retain(|mark| mark.phase != OutagePhase::Healthy);
            self.running = Some(outage);
        }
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
        let marks = snapshot.marks_since(before, earliest);
        let stopped: Vec<DownService<'_>> = before
            .serving
            .iter()
            .filter(|(_, on)| !on.is_empty())
            .filter_map(|(id, on)| snapshot.downtime_since((id, on), before, (gap_start, at), situation))
            .collect();
        let is_lost = marks.iter().any(|(phase, _)| matches!(phase, OutagePhase::Lost));
        let begins = !stopped.is_empty() || is_lost;
        // The earlier loss of a node without services must not give this one its title and its start.
        self.running.take_if(|outage| is_lost && !outage.by_action && outage.down.is_empty());
        self.reopen(&stopped, at);
        if self.running.is_none() && begins {
            let first = marks.first().map(|(phase, subject)| format!("{subject} {}", phase.word()));
            let title =
                first.or_else(|| stopped.first().map(|stopped| format!("{} down", stopped.id))).unwrap_or_default();
            // The service was down before the status showed it.
            let began = stopped.iter().map(|stopped| stopped.from.latest).min().map_or(at, |from| from.min(at));
            self.running = Some(OutageTimeline::new(Text::from(title), false, began));
        }
        let Some(outage) = &mut self.running else { return };
        let back: Vec<ResourceId> = snapshot.started_since(before).cloned().collect();
        for (phase, subject) in marks {
            outage.mark(phase, &subject, at);
        }
        for id in snapshot.failed_stops_since(before) {
            outage.retract_stop(id);
        }
        for DownService { id, from, back, lost } in stopped {
            let service = outage.down.entry(id.clone()).or_insert_with(|| ServiceOutage::since(from, lost.clone()));
            service.stop_again(from, lost);
            service.back = service.back.or(back);
        }
        let is_busy = outage.has(OutagePhase::Lost);
        let mut has_dropped = false;
        // A move between two observations: the downtime is below the resolution.
        for id in back {
            has_dropped |= outage.drop_uninterrupted(&id, snapshot, situation);
            if let Some(service) = outage.down.get_mut(&id) {
                let (by, late) = if is_busy {
                    (evidence::started_by(situation, &id, at), TAKEOVER_DELAY)
                } else {
                    (at, Duration::ZERO)
                };
                service.back.get_or_insert(TimeRange::between(gap_start.unwrap_or_else(|| by.before(late)), by));
            }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn uncertain_start_has_reason() {
        let (id, at) = (ResourceId::new("web-app"), Stamp::from_secs(20));
        let mut outage = OutageTimeline::new(Text::new("web-app failed"), false, at);
        let from = TimeRange::between(Stamp::from_secs(10), at);
        outage.down.insert(id.clone(), ServiceOutage::since(from, BTreeSet::new()));
        assert_eq!(outage.unsure_start(&id).as_deref(), Some("exact start unknown"));
        outage.mark(OutagePhase::Failed, "web-app", at);
        assert_eq!(outage.unsure_start(&id).as_deref(), Some("exact start unknown: monitored every 10 s"));
        outage.down.insert(id.clone(), ServiceOutage::since(TimeRange::at(at), BTreeSet::new()));
        assert_eq!(outage.unsure_start(&id), None);
    }
}
