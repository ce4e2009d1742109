//! Folds what happens again and again, as in a restart loop.

use core::time::Duration;
use std::collections::BTreeMap;

use super::timeline::Timeline;
use super::{Incident, Redundancy, TimeSpan};
use crate::model::{NodeName, Text};
use crate::observe::messages::shape;

/// So many repeats are still told one by one.
const MOST_TOLD: usize = 4;

/// The longest pause within a series of incidents.
const ONE_SERIES: Duration = Duration::from_hours(2);

/// Makes one incident of each series with the same cause in a period. A resource can fail on each node in turn.
pub(super) fn join_series(incidents: Vec<Incident>, timeline: &Timeline, period: TimeSpan) -> Vec<Incident> {
    let mut by_cause = BTreeMap::<_, Vec<Vec<Incident>>>::new();
    for incident in incidents {
        let terms = incident.cause.statement.split([' ', ':']);
        let terms: Vec<_> = terms.filter(|term| !timeline.members.contains(&NodeName::new(term))).collect();
        let span = TimeSpan { from: incident.began, to: incident.ended() };
        let subject = incident.cause.subject.clone().filter(|_| period.overlaps(span));
        let all = by_cause.entry((subject.clone(), incident.is_planned(), shape("", &terms.join(" ")))).or_default();
        let is_recent = |last: &Incident| subject.is_some() && span.from.since(last.ended()) <= ONE_SERIES;
        match all.last_mut().filter(|series| series.last().is_some_and(is_recent)) {
            Some(series) => series.push(incident),
            None => all.push(vec![incident]),
        }
    }
    let (long, short): (Vec<_>, Vec<_>) = by_cause.into_values().flatten().partition(|all| all.len() > MOST_TOLD);
    let mut incidents: Vec<_> = short.into_iter().flatten().collect();
    incidents.extend(long.into_iter().filter_map(|series| series.into_iter().reduce(joined)));
    incidents.sort_by_key(|incident| incident.began);
    incidents
}

fn joined(mut first: Incident, mut next: Incident) -> Incident {
    first.cause.clauses.repeats += 1;
    first.story.append(&mut next.story);
    first.downtimes.append(&mut next.downtimes);
    first.returned.retain(|node| next.fenced.iter().all(|(own, _)| own != node));
    first.returned.append(&mut next.returned);
    first.fenced.append(&mut next.fenced);
    for failure in next.failures {
        super::open::keep_failure(&mut first.failures, failure);
    }
    first.has_open_plan |= next.has_open_plan;
    if next.redundancy != Redundancy::Kept {
        first.redundancy = next.redundancy;
    }
    first
}

/// Keeps the first and the last of the sentences that differ only in their numbers.
pub(super) fn fold_story(incident: &mut Incident) {
    let mut by_shape = BTreeMap::<_, Vec<_>>::new();
    for (position, sentence) in incident.story.drain(..).enumerate() {
        by_shape.entry(shape("", &sentence.text)).or_default().push((position, sentence));
    }
    for alike in by_shape.values_mut().filter(|alike| alike.len() > MOST_TOLD) {
        let count = alike.len();
        alike.drain(1..count - 1);
        for ((_, sentence), place) in alike.iter_mut().zip(["first", "last"]) {
            sentence.text = Text::from(format!("{} ({place} of {count} times)", sentence.text));
        }
    }
    incident.story = by_shape.into_values().flatten().collect::<BTreeMap<_, _>>().into_values().collect();
}

/// The description of each downtime, or of the worst one of a service that has many.
pub(super) fn downtime_texts(incident: &Incident) -> impl Iterator<Item = String> {
    let mut by_service = BTreeMap::<_, Vec<_>>::new();
    for downtime in &incident.downtimes {
        by_service.entry(&downtime.service).or_default().push(downtime);
    }
    for all in by_service.values_mut() {
        all.sort_by_key(|downtime| downtime.gravity());
    }
    incident.downtimes.iter().filter_map(move |downtime| match &by_service[&downtime.service][..] {
        all if all.len() <= MOST_TOLD => Some(downtime.description()),
        all => core::ptr::eq(*all.last()?, downtime)
            .then(|| format!("{} times; the worst: {}", all.len(), downtime.description())),
    })
}
