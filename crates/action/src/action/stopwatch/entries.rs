//! Divides an outage of the cluster into the entries for the lists of its services.

use core::time::Duration;
use std::collections::BTreeMap;

use super::timeline::{FLAP_TIME, OutageTimeline, PhaseMark, ServiceInterruption, ServiceOutage};
use crate::action::service_snapshot::OutagePhase;
use crate::model::tools::outage::downtime::Downtime;
use crate::model::{ResourceId, Text};
use crate::wire::Stamp;

/// A service that goes down this long after the first event has a cause of its own.
const SAME_CAUSE: Duration = Duration::from_secs(5);

/// So that one outage of a large cluster does not push all others out of the lists.
const MOST_ENTRIES: usize = 50;

/// The parts of one service during one of its interruptions. In an action, all of them count as one.
#[derive(Debug)]
struct InterruptedService<'a> {
    id: &'a ResourceId,
    parts: BTreeMap<ResourceId, ServiceOutage>,
    from: Stamp,
    /// `None`: it lasts.
    until: Option<Stamp>,
    /// That of the part which went down first. It makes the start of the entry unique.
    rank: usize,
    /// Whether the service was down before in this outage.
    is_repeated: bool,
}

impl InterruptedService<'_> {
    fn add(&mut self, id: &ResourceId, part: &ServiceOutage, own: ServiceInterruption) {
        let back = (!own.is_open).then_some(own.back);
        self.until = self.until.zip(back).map(|(until, back)| until.max(back.latest));
        let mut first = part.clone();
        (first.from, first.back, first.before, first.earlier) = (own.from, back, Downtime::default(), Vec::new());
        let known = self.parts.entry(id.clone()).or_insert(first);
        if known.from != own.from {
            known.before = known.span(own.from.latest);
            (known.from, known.back) = (own.from, back);
        }
    }
}

impl OutageTimeline {
    /// One outage for each interruption of a service with clients; itself if there is at most one. Each keeps its beginning and its
    /// title while this one goes on.
    pub fn entries(&self) -> Vec<Self> {
        let all = self.interrupted_services();
        let foreign = all.iter().filter(|service| self.by_action && self.own_event(service).is_some()).count();
        if all.len() < 2 && foreign == 0 {
            return vec![self.clone()];
        }
        let mut entries = Vec::new();
        if foreign == all.len() {
            let mut action = self.clone();
            action.down.retain(|_, part| part.service.is_none());
            entries.push(action);
        }
        let first = (0..all.len()).min_by_key(|index| (all[*index].rank, all[*index].from));
        let newest = all.into_iter().enumerate().rev().take(MOST_ENTRIES).rev();
        entries.extend(newest.map(|(index, service)| self.entry_of(service, Some(index) == first)));
        entries
    }

    /// The event that has taken a service down, whatever else happened then: its crash, or outside an action the loss of its node.
    fn own_event(&self, service: &InterruptedService<'_>) -> Option<&PhaseMark> {
        let near = service.from.before(SAME_CAUSE)..=service.from + SAME_CAUSE;
        let mut marks = self.marks.iter().filter(|mark| near.contains(&mark.at));
        let is_own_node =
            |mark: &PhaseMark| service.parts.values().any(|part| part.lost.iter().any(|node| mark.of == node.as_str()));
        let loss = marks.clone().find(|mark| mark.phase == OutagePhase::Lost && is_own_node(mark));
        let first = marks.find(|mark| service.parts.contains_key(&ResourceId::new(&mark.of)));
        // A stop or a start that fails was asked for by something else.
        let is_found_by_monitor = |mark: &&PhaseMark| {
            let part = self.down.get(&ResourceId::new(&mark.of));
            mark.phase == OutagePhase::Failed && part.is_some_and(|part| part.crashes.contains(&mark.at))
        };
        match loss {
            Some(_) if self.by_action => None,
            Some(loss) => Some(loss),
            None => first.filter(is_found_by_monitor),
        }
    }

    fn interrupted_services(&self) -> Vec<InterruptedService<'_>> {
        let mut stops = Vec::new();
        for (id, part) in &self.down {
            let Some(service) = &part.service else { continue };
            stops.extend(part.interruptions(self.last).map(|own| (service, id, part, own)));
        }
        stops.sort_by_key(|(.., part, own)| (own.from.latest, part.rank));

        let mut all: Vec<InterruptedService<'_>> = Vec::new();
        for (service, id, part, own) in stops {
            let from = own.from.latest;
            // A stop in a gap can have been at its beginning.
            let earliest = if part.has_gap && part.earlier.is_empty() { own.from.earliest } else { from };
            let goes_on = |last: &&mut InterruptedService<'_>| {
                self.by_action || last.until.is_none_or(|until| earliest <= until + FLAP_TIME)
            };
            if let Some(last) = all.iter_mut().rfind(|known| known.id == service).filter(goes_on) {
                last.rank = last.rank.min(part.rank);
                last.add(id, part, own);
            } else {
                let (parts, is_repeated) = (BTreeMap::new(), all.iter().any(|known| known.id == service));
                let mut new =
                    InterruptedService { id: service, parts, from, until: Some(from), rank: part.rank, is_repeated };
                new.add(id, part, own);
                all.push(new);
            }
        }
        all
    }

    fn entry_of(&self, service: InterruptedService<'_>, is_first: bool) -> Self {
        let own_event = self.own_event(&service);
        let by_action = self.by_action && own_event.is_none();
        let is_first = is_first && by_action == self.by_action;
        let is_other_kind = own_event.zip(self.marks.first()).is_some_and(|(own, first)| own.phase != first.phase);
        let has_own_cause =
            !is_first && !by_action && (service.is_repeated || is_other_kind || service.from > self.began + SAME_CAUSE);
        let start = if has_own_cause { service.from } else { self.began };
        let began = if is_first { start } else { start + Duration::from_micros(service.rank as u64 + 1) };
        let ended = if by_action { self.ended } else { service.until.or(self.ended) };

        let is_of_other = |subject: &Text| {
            let part = self.down.get(&ResourceId::new(subject));
            part.and_then(|part| part.service.as_ref()).is_some_and(|other| other != service.id)
        };
        let is_title_of_other = !self.by_action
            && self.marks.first().is_some_and(|first| is_of_other(&first.of))
            && !self.has(OutagePhase::Lost);
        let mut marks = self.marks.clone();
        marks.retain(|mark| mark.phase == OutagePhase::Healthy || !is_of_other(&mark.of));
        marks.retain(|mark| mark.at >= start.before(FLAP_TIME) && ended.is_none_or(|ended| mark.at <= ended));
        if own_event.is_some_and(|own| own.phase == OutagePhase::Failed) && has_own_cause {
            marks.retain(|mark| !matches!(mark.phase, OutagePhase::Command | OutagePhase::Lost));
        }
        let title = match own_event.or(marks.first()) {
            _ if !has_own_cause && !is_title_of_other => self.title.clone(),
            Some(mark) if own_event.is_some() || mark.at <= start + FLAP_TIME => {
                Text::from(format!("{} {}", mark.of, mark.phase.word()))
            }
            _ => Text::from(format!("{} down", service.id)),
        };
        Self { title, began, marks, ended, down: service.parts, by_action, more: 0, last: self.last }
    }
}
