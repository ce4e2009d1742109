//! One outage: its events, and the downtime of each service.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use crate::action::evidence;
use crate::action::service_snapshot::{DownService, OutagePhase, ServiceSnapshot};
use crate::model::tools::outage::downtime::{Downtime, TimeRange};
use crate::model::{Freshness, NodeName, ResourceId, Text};
use crate::situation::Situation;
use crate::wire::Stamp;

/// The number of events to keep per outage.
const MAX_MARKS: usize = 200;

/// The maximum runtime between two stops that count as one: nodes report one after the other, and a report may be older
/// than the previous one of another node.
pub(super) const FLAP_TIME: Duration = Duration::from_secs(1);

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
    /// Each of them.
    pub(super) earlier: Vec<ServiceInterruption>,
    /// The service that it is a part of; `None`: that has no clients.
    pub(super) service: Option<ResourceId>,
    /// How many parts had gone down in the outage before it.
    pub(super) rank: usize,
    /// Whether a stop or a start of it lies in a gap.
    pub(super) has_gap: bool,
    /// The last gap in its downtime. It can have run in that time.
    pub(super) gap: Option<TimeRange>,
    /// The lost nodes on which it ran. A lost node that still reports may run it until it is fenced.
    pub(super) lost: BTreeSet<NodeName>,
    /// Whether it has only vanished from the status, without a stop that a node has reported.
    pub(super) has_vanished: bool,
    /// When a status has shown that a monitor found it failed.
    pub(super) crashes: Vec<Stamp>,
    /// Where it ran before its first stop.
    pub ran_on: BTreeSet<NodeName>,
    /// Whether it first came back on another node; `None`: it has not come back.
    pub(super) has_moved: Option<bool>,
    /// When the cluster was first seen to act on the loss of its node.
    pub(super) noticed: Option<Stamp>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ServiceInterruption {
    pub from: TimeRange,
    /// While it lasts, the present.
    pub back: TimeRange,
    pub is_open: bool,
}

impl ServiceOutage {
    pub(super) fn interruptions(&self, now: Stamp) -> impl Iterator<Item = ServiceInterruption> {
        let last = ServiceInterruption {
            from: self.from,
            back: self.back.unwrap_or(TimeRange::at(now)),
            is_open: self.back.is_none(),
        };
        self.earlier.iter().copied().chain([last])
    }

    pub(super) fn since(from: TimeRange, lost: BTreeSet<NodeName>) -> Self {
        let (before, ran_on) = (Downtime::default(), BTreeSet::new());
        Self {
            from,
            back: None,
            before,
            earlier: Vec::new(),
            service: None,
            rank: 0,
            has_gap: false,
            gap: None,
            lost,
            has_vanished: false,
            crashes: Vec::new(),
            ran_on,
            has_moved: None,
            noticed: None,
        }
    }

    /// Notes when the cluster acts on the loss of its node, and where it runs again.
    fn track_recovery(&mut self, serving: Option<&BTreeSet<NodeName>>, situation: Situation<'_>) {
        let is_noticed = |node: &NodeName| self.back.is_some() || evidence::is_loss_noticed(situation, node);
        if self.noticed.is_none() && self.lost.iter().any(is_noticed) {
            self.noticed = Some(situation.status_at());
        }
        if let Some(nodes) = serving.filter(|nodes| self.back.is_some() && !nodes.is_empty()) {
            self.has_moved.get_or_insert(nodes.is_disjoint(&self.ran_on));
        }
    }

    /// The total downtime at `now`, without the time between.
    pub fn span(&self, now: Stamp) -> Downtime {
        self.before + self.last_span(self.back.unwrap_or(TimeRange::at(now)))
    }

    /// The downtime from its last stop until this time.
    fn last_span(&self, until: TimeRange) -> Downtime {
        let span = Downtime::of(self.from, until);
        // A stop within the gap has its time from the nodes, and is the last one there.
        let after_stop = self.gap.filter(|gap| self.from.latest <= gap.earliest);
        let unseen = after_stop.map(|gap| gap.latest.min(until.earliest).since(gap.earliest));
        if self.has_gap { span.with_gap(unseen.unwrap_or_default()) } else { span }
    }

    /// Notes another stop. If it follows at once, the service had not really started.
    pub(super) fn stop_again(&mut self, from: TimeRange, lost: BTreeSet<NodeName>) {
        let Some(back) = self.back else { return };
        if from.latest.since(back.latest) <= FLAP_TIME {
            self.back = None;
        } else {
            self.before = self.span(back.latest);
            self.earlier.extend((self.earlier.len() < MAX_MARKS).then_some(ServiceInterruption {
                from: self.from,
                back,
                is_open: false,
            }));
            self.from = TimeRange { earliest: from.earliest.max(back.latest), ..from };
            (self.back, self.lost) = (None, lost);
        }
    }
}

/// The first status that shows a service as running again.
#[derive(Debug, Clone, Copy)]
pub(super) struct ReturnReport {
    pub(super) at: Stamp,
    /// The start of a time without data before it; `None`: there was none.
    pub(super) gap_start: Option<Stamp>,
    /// Whether that time was long enough to count as a gap.
    pub(super) has_gap: bool,
    /// When its node has answered again after a silence; `None`: it has had none.
    pub(super) thawed: Option<Stamp>,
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
    pub(super) fn new(title: Text, by_action: bool, began: Stamp) -> Self {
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

    /// Whether a service can have been down during a period.
    pub fn overlaps(&self, period: TimeRange) -> bool {
        let began = self.down.values().map(|service| service.from.earliest).fold(self.began, Stamp::min);
        began <= period.latest && self.ended.is_none_or(|ended| ended >= period.earliest)
    }

    pub(super) fn mark(&mut self, phase: OutagePhase, subject: &str, at: Stamp) {
        self.last = self.last.max(at);
        // The first successful monitor is always noted.
        if self.marks.len() < MAX_MARKS || phase == OutagePhase::Healthy {
            let position = self.marks.partition_point(|mark| mark.at <= at);
            self.marks.insert(position, PhaseMark { phase, of: Text::new(subject), at });
        } else {
            self.more += 1;
        }
    }

    /// Drops the stops of a service that is still down in an earlier outage. That one has its whole downtime, because the parts
    /// which stop first are the last to be back.
    pub(super) fn drop_covered_stops(
        &self,
        stopped: &mut Vec<DownService<'_>>,
        earlier: &Self,
        snapshot: &ServiceSnapshot,
    ) {
        let is_covered = |id: &ResourceId| {
            let mut parts = earlier.down.iter();
            parts.any(|(other, part)| part.back.is_none() && snapshot.is_down(other) && snapshot.needs(other, id))
        };
        stopped.retain(|stop| !is_covered(stop.id));

        // The storage that moves with such a service has no downtime of its own.
        let is_storage = |id: &ResourceId| !snapshot.services.contains_key(id);
        let has_covered_stop =
            self.marks.iter().any(|mark| mark.phase == OutagePhase::Stopped && is_covered(&ResourceId::new(&mark.of)));
        if has_covered_stop && stopped.iter().all(|stop| is_storage(stop.id)) && self.down.keys().all(is_storage) {
            stopped.clear();
        }
    }

    /// Begins the downtimes of the parts that went down between two observations.
    pub(super) fn note_stops(
        &mut self,
        stopped: Vec<DownService<'_>>,
        [before, snapshot]: [&ServiceSnapshot; 2],
        at: Stamp,
        has_gap: bool,
        situation: Situation<'_>,
    ) {
        let new_stops: Vec<&ResourceId> = stopped.iter().map(|stopped| stopped.id).collect();
        for DownService { id, from, back, lost } in stopped {
            let rank = self.down.values().map(|part| part.rank + 1).max().unwrap_or_default();
            let new = || ServiceOutage {
                rank,
                service: snapshot.services.get(id).cloned(),
                ..ServiceOutage::since(from, lost.clone())
            };
            let service = self.down.entry(id.clone()).or_insert_with(new);
            service.has_gap |= has_gap;
            if snapshot.has_crashed_since(id, before) && service.crashes.len() < MAX_MARKS {
                service.crashes.push(at);
            }
            if service.ran_on.is_empty() {
                service.ran_on.extend(before.serving.get(id).into_iter().flatten().cloned());
            }
            service.stop_again(from, lost);
            service.back = service.back.or(back);
            service.has_vanished =
                before.serving.get(id).is_some_and(|nodes| evidence::is_erased(situation, id, nodes));
        }
        for id in new_stops {
            self.date_by_failure(id, snapshot);
        }
    }

    /// Removes the mark of a stop that has failed. The status shows a stop from its beginning, so the service may
    /// have run until now.
    pub(super) fn retract_stop(&mut self, id: &ResourceId, at: Stamp, situation: Situation<'_>) {
        if let Some(service) = self.down.get_mut(id).filter(|service| service.back.is_none()) {
            let earliest = if evidence::is_primary(situation, id) { at } else { service.from.earliest };
            service.from = TimeRange::between(earliest, at);
        }
        self.take_stop_mark(id);
    }

    /// A member that is stopped behind a failed one of its group has not served since that failure. It is also the last to be back.
    fn date_by_failure(&mut self, id: &ResourceId, snapshot: &ServiceSnapshot) {
        let has_failed = |part: &ResourceId| {
            self.marks.iter().any(|mark| mark.phase == OutagePhase::Failed && mark.of == part.as_str())
        };
        let causes = self
            .down
            .iter()
            .filter(|(other, part)| part.back.is_none() && snapshot.needs(id, other) && has_failed(other));
        let first = causes.map(|(_, part)| part.from).min_by_key(|from| from.earliest);
        if let Some((part, from)) = self.down.get_mut(id).zip(first)
            && part.earlier.is_empty()
            && from.earliest < part.from.earliest
        {
            part.from = from;
        }
    }

    /// Moves the mark of a stop from its beginning to the report of its end.
    pub(super) fn finish_stop(&mut self, id: &ResourceId, at: Stamp) {
        if let Some(mark) = self.take_stop_mark(id) {
            self.mark(mark.phase, &mark.of, at);
        }
    }

    /// Removes the mark of a start that the next status shows as still under way, and returns whether it did. That is no stop.
    pub(super) fn retract_early_start(&mut self, subject: &str, snapshot: &ServiceSnapshot, at: Stamp) -> bool {
        let id = ResourceId::new(subject);
        let Some(last) = self.marks.iter().rposition(|mark| mark.of == subject) else { return false };
        let is_early = matches!(self.marks[last].phase, OutagePhase::Started | OutagePhase::Promoted)
            && at.since(self.marks[last].at) <= FLAP_TIME
            && !snapshot.stopping.contains(&id);
        if is_early {
            self.marks.remove(last);
        }
        is_early
    }

    /// Removes the mark of a stop that has begun.
    pub(super) fn take_stop_mark(&mut self, id: &ResourceId) -> Option<PhaseMark> {
        let last = self.marks.iter().rposition(|mark| mark.of == id.as_str() && mark.phase != OutagePhase::Failed)?;
        (self.marks[last].phase == OutagePhase::Stopped).then(|| self.marks.remove(last))
    }

    pub(super) fn has(&self, phase: OutagePhase) -> bool {
        self.marks.iter().any(|mark| mark.phase == phase)
    }

    pub(super) fn has_lost(&self, node: &NodeName) -> bool {
        self.marks.iter().any(|mark| mark.phase == OutagePhase::Lost && mark.of == node.as_str())
    }

    /// The time of the last recovery.
    pub(super) fn last_recovery(&self) -> Option<Stamp> {
        self.down.values().filter_map(|service| Some(service.back?.latest)).max()
    }

    /// Drops services that were stopped on purpose or removed: they are not down.
    pub(super) fn drop_unwanted(&mut self, snapshot: &ServiceSnapshot) {
        self.down.retain(|id, service| service.back.is_some() || snapshot.wanted.contains(id));
    }

    /// Keeps a service down while a late status shows it by its old start. If that lasts, the service had not stopped.
    pub(super) fn ignore_old_starts(&self, snapshot: &mut ServiceSnapshot, situation: Situation<'_>) {
        let is_recent = |service: &ServiceOutage| situation.now.since(service.from.latest) <= Freshness::LATE;
        for (id, service) in self.down.iter().filter(|(_, service)| service.back.is_none() && is_recent(service)) {
            if let Some(nodes) = snapshot.serving.get_mut(id)
                && evidence::has_run_since(situation, id, nodes, service.from.earliest)
            {
                nodes.clear();
            }
        }
    }

    /// Drops a service that only seemed down, and returns whether it did. While a new DC collects the status again, or
    /// until the probes after a refresh, running resources show as stopped.
    pub(super) fn drop_uninterrupted(
        &mut self,
        id: &ResourceId,
        snapshot: &ServiceSnapshot,
        situation: Situation<'_>,
    ) -> bool {
        let Some((service, nodes)) = self.down.get(id).zip(snapshot.serving.get(id)) else { return false };
        let is_unexplained = service.lost.is_empty() && !self.has(OutagePhase::Failed);
        let is_first = service.back.is_none() && service.before == Downtime::default();
        let has_no_new_start = evidence::has_run_since(situation, id, nodes, service.from.earliest)
            || service.has_vanished && evidence::is_erased(situation, id, nodes);
        if !(is_unexplained && is_first && has_no_new_start) {
            return false;
        }
        self.down.remove(id);
        self.marks.retain(|mark| mark.of != id.as_str());
        true
    }

    /// Whether this start or promotion is one from before the service went down: a frozen node that is back has started nothing.
    pub(super) fn has_only_thawed(
        &self,
        phase: OutagePhase,
        subject: &str,
        snapshot: &ServiceSnapshot,
        situation: Situation<'_>,
    ) -> bool {
        let id = ResourceId::new(subject);
        matches!(phase, OutagePhase::Started | OutagePhase::Promoted)
            && self
                .down
                .get(&id)
                .zip(snapshot.serving.get(&id))
                .is_some_and(|(service, nodes)| evidence::has_run_since(situation, &id, nodes, service.from.earliest))
    }

    /// Ends the downtime of a service that runs on these nodes.
    pub(super) fn note_return(
        &mut self,
        id: &ResourceId,
        nodes: &BTreeSet<NodeName>,
        report: ReturnReport,
        situation: Situation<'_>,
    ) {
        let ReturnReport { at, gap_start, has_gap, thawed } = report;
        let is_busy = self.has(OutagePhase::Lost);
        let Some(service) = self.down.get_mut(id).filter(|service| service.back.is_none()) else { return };
        service.has_gap |= has_gap;
        let recorded = evidence::takeover_time(situation, id, nodes, at);
        // A tool or a login that has hung shows a start late.
        let is_late = recorded.latest < at;
        let mut start = if is_busy || has_gap || is_late { recorded } else { evidence::noticed_at(situation, at) };
        // A frozen node that is back has started nothing.
        if start.latest < service.from.earliest {
            start = TimeRange::at(thawed.map_or(at, |thawed| thawed.min(at)));
        }
        service.back = Some(TimeRange::between(gap_start.unwrap_or(start.earliest), start.latest));
    }

    /// Notes recoveries after the end of the outage; returns whether there was one.
    pub(super) fn close(&mut self, snapshot: &ServiceSnapshot, at: Stamp, situation: Situation<'_>) -> bool {
        if let Some(gap) = situation.cluster.last_gap() {
            self.track_gap(gap);
        }
        let mut closed = false;
        for (id, service) in self.down.iter_mut().filter(|(_, service)| service.back.is_none()) {
            let Some(nodes) = snapshot.serving.get(id).filter(|nodes| !nodes.is_empty()) else { continue };
            let recorded = evidence::takeover_time(situation, id, nodes, at);
            let is_late = (service.from.earliest..at).contains(&recorded.latest);
            service.back = Some(if is_late { recorded } else { TimeRange::at(at) });
            closed = true;
        }
        if closed && !self.by_action {
            self.ended = Some(at);
        }
        closed
    }

    pub(super) fn track_recovery(&mut self, snapshot: &ServiceSnapshot, situation: Situation<'_>) {
        for (id, service) in &mut self.down {
            service.track_recovery(snapshot.serving.get(id), situation);
        }
    }

    pub(super) fn track_gap(&mut self, gap: TimeRange) {
        for part in self.down.values_mut() {
            if part.from.earliest < gap.latest && part.back.is_none_or(|back| back.latest > gap.earliest) {
                (part.has_gap, part.gap) = (true, Some(gap));
            }
        }
    }

    /// Corrects the possible runtime on a lost node: while it reports, it may run the service, but not after it is fenced.
    pub(super) fn track_lost_nodes(&mut self, situation: Situation<'_>) {
        for service in self.down.values_mut().filter(|service| service.back.is_none()) {
            let report = evidence::last_report(situation, &service.lost);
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
    pub(super) fn note_health(&mut self, snapshot: &ServiceSnapshot, at: Stamp) -> bool {
        let monitored = |resource: &ResourceId| snapshot.monitored.contains(resource);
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
