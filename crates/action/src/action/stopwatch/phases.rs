//! The phases of an outage as lengths that add up to its figure.

use core::time::Duration;
use std::collections::BTreeSet;

use super::{OutageTimeline, ServiceOutage};
use crate::action::service_snapshot::OutagePhase;
pub use crate::model::tools::outage::downtime::PhaseLength;
use crate::model::units::millis;
use crate::wire::Stamp;

// The stored words beside those of the events. Records of release 0.6 and earlier lack them.
const NOTICED: &str = "noticed";
const BACK: &str = "back";
const SAME_NODE: &str = "same node";

/// What the events of an outage do not tell about its phases.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct PhaseHints {
    /// When the cluster began to act on a loss. The event of the loss has the earlier time at which the node fell silent.
    noticed: Option<Stamp>,
    /// Whether all that is back runs where it ran before, so that no node has taken over.
    pub is_in_place: bool,
}

impl PhaseHints {
    pub fn of<'a>(services: impl Iterator<Item = &'a ServiceOutage> + Clone) -> Self {
        Self {
            noticed: services.clone().filter_map(|service| service.noticed).min(),
            is_in_place: services.filter_map(|service| service.has_moved).max() == Some(false),
        }
    }
}

impl OutageTimeline {
    /// The first event of each kind, and all else that divides a downtime which ends at `end`. Each word has its time since
    /// the beginning, in milliseconds.
    pub fn stored_phases(&self, end: Option<Stamp>) -> Vec<(String, u64)> {
        let mut seen = BTreeSet::new();
        let first = self.marks.iter().filter(|mark| seen.insert(mark.phase));
        let mut phases: Vec<_> = first.map(|mark| (mark.phase.word(), mark.at)).collect();
        if let Some(end) = end {
            let hints = PhaseHints::of(self.down.values());
            let last_stop = self.marks.iter().rfind(|mark| mark.phase == OutagePhase::Stopped && mark.at < end);
            phases.extend(last_stop.map(|mark| (mark.phase.word(), mark.at)).filter(|stop| !phases.contains(stop)));
            phases.extend(hints.noticed.map(|at| (NOTICED, at.min(end))));
            phases.push((BACK, end));
            phases.extend(hints.is_in_place.then_some((SAME_NODE, end)));
            phases.sort_by_key(|(_, at)| *at);
        }
        phases.into_iter().map(|(word, at)| (word.to_owned(), millis(at.since(self.began)))).collect()
    }
}

fn in_tenths(length: Duration) -> Duration {
    Duration::from_millis(millis(length) / 100 * 100)
}

/// The phases before the start of the service, each with its end.
fn phase_ends(events: &[(OutagePhase, Stamp)], hints: PhaseHints, end: Stamp) -> Vec<(&'static str, Stamp)> {
    let times = |wanted: OutagePhase| events.iter().filter(move |(phase, _)| *phase == wanted).map(|(_, at)| *at);
    let [lost, failed, fenced, promoted] =
        [OutagePhase::Lost, OutagePhase::Failed, OutagePhase::Fenced, OutagePhase::Promoted]
            .map(|phase| times(phase).min());
    let noticed = lost.map(|lost| hints.noticed.unwrap_or(lost).min(promoted.unwrap_or(end)).max(lost));
    let mut ends = match (hints.noticed.and(noticed), fenced) {
        // No status has shown the fencing while it ran.
        (Some(noticed), Some(fenced)) if noticed >= fenced => vec![(PhaseLength::DETECTION_AND_FENCING, Some(fenced))],
        _ => vec![(PhaseLength::DETECTION, noticed.into_iter().chain(failed).min()), (PhaseLength::FENCING, fenced)],
    };
    // What was on a lost node is not stopped.
    ends.push((PhaseLength::STOPPING, times(OutagePhase::Stopped).filter(|at| *at < end && lost.is_none()).max()));
    if !hints.is_in_place {
        ends.push((PhaseLength::TAKING_OVER, promoted));
    } else if lost.or(fenced).is_some() {
        ends.push((PhaseLength::WAITING, promoted));
    }
    let mut ends: Vec<_> = ends.into_iter().filter_map(|(name, at)| Some((name, at?.min(end)))).collect();
    ends.sort_by_key(|(_, at)| *at);
    ends
}

/// Divides the time of `total` before `end` at these events. What follows the last one is the start of the service.
pub fn phase_lengths(
    events: &[(OutagePhase, Stamp)],
    hints: PhaseHints,
    end: Stamp,
    total: Duration,
) -> Vec<PhaseLength> {
    let mut ends = phase_ends(events, hints, end);
    ends.push((PhaseLength::STARTING, end));
    let (began, mut before) = (end.before(total), Duration::ZERO);
    let lengths = ends.into_iter().map(|(name, at)| {
        let offset = in_tenths(at.since(began));
        PhaseLength { name, length: offset.saturating_sub(core::mem::replace(&mut before, offset)) }
    });
    lengths.filter(|phase| !phase.length.is_zero()).collect()
}

/// How long after its beginning the service of a stored outage ran again.
pub fn stored_end(phases: &[(String, u64)]) -> Option<Duration> {
    phases.iter().find(|(word, _)| word == BACK).map(|(_, ms)| Duration::from_millis(*ms))
}

/// From the stored form. The screen uses it for a new outage too, so that it shows the same phases in a later session.
pub fn stored_phase_lengths(phases: &[(String, u64)], total: Duration) -> Vec<PhaseLength> {
    // Any time serves as the beginning that leaves room before it.
    let at = |ms: u64| Stamp::default() + total + Duration::from_millis(ms);
    let time_of = |wanted: &str| phases.iter().find(|(word, _)| word == wanted).map(|(_, ms)| at(*ms));
    let steps = phases.iter().filter(|(word, _)| word != OutagePhase::Healthy.word());
    let known = |word: &str| OutagePhase::ALL.iter().copied().find(|phase| phase.word() == word);
    let events: Vec<_> = steps.clone().filter_map(|(word, ms)| Some((known(word)?, at(*ms)))).collect();
    let hints = PhaseHints { noticed: time_of(NOTICED), is_in_place: time_of(SAME_NODE).is_some() };
    let end = time_of(BACK).or_else(|| steps.map(|(_, ms)| at(*ms)).max());
    end.map_or_default(|end| phase_lengths(&events, hints, end, total))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn divided(stored: &[(&str, u64)], total_ms: u64) -> Vec<(&'static str, u64)> {
        let stored: Vec<_> = stored.iter().map(|(word, ms)| ((*word).to_owned(), *ms)).collect();
        let phases = stored_phase_lengths(&stored, Duration::from_millis(total_ms));
        phases.iter().map(|phase| (phase.name, millis(phase.length))).collect()
    }

    #[test]
    fn phases_begin_with_detection_and_add_up_to_the_figure() {
        let stored = [("failed", 0), ("stopped", 1_260), ("started", 3_140), ("healthy", 4_000)];
        assert_eq!(divided(&stored, 12_600), [("detection", 9_400), ("stopping", 1_300), ("starting", 1_900)]);
    }

    #[test]
    fn detection_lasts_until_the_cluster_acts() {
        let with_notice = |ms| divided(&[("lost", 1_000), (NOTICED, ms), ("fenced", 34_000), (BACK, 40_000)], 40_000);
        assert_eq!(with_notice(30_000), [("detection", 30_000), ("fencing", 4_000), ("starting", 6_000)]);
        assert_eq!(with_notice(35_000), [("detection and fencing", 34_000), ("starting", 6_000)]);
    }
}
