//! The phases of an outage as lengths that add up to its figure.

use core::time::Duration;

use crate::action::service_snapshot::OutagePhase;
pub(crate) use crate::model::outage::downtime::PhaseLength;
use crate::model::units::millis;
use crate::wire::Stamp;

fn in_tenths(length: Duration) -> Duration {
    Duration::from_millis(millis(length) / 100 * 100)
}

impl PhaseLength {
    /// Divides the time of `total` before `end` at these events. What follows the last one is the start of the service.
    pub(crate) fn all(events: &[(OutagePhase, Stamp)], end: Stamp, total: Duration) -> Vec<Self> {
        let first =
            |wanted: &[OutagePhase]| events.iter().filter(|(phase, _)| wanted.contains(phase)).map(|(_, at)| *at).min();
        let is_loss = first(&[OutagePhase::Lost]).is_some();
        // What was on a lost node is not stopped.
        let stops = events.iter().filter(|(phase, at)| *phase == OutagePhase::Stopped && *at < end && !is_loss);
        let ends = [
            ("noticing", first(&[OutagePhase::Lost, OutagePhase::Failed])),
            ("stopping", stops.map(|(_, at)| *at).max()),
            ("fencing", first(&[OutagePhase::Fenced])),
            ("taking over", first(&[OutagePhase::Promoted])),
        ];
        let mut ends: Vec<(&str, Stamp)> =
            ends.into_iter().filter_map(|(name, at)| Some((name, at?.min(end)))).collect();
        ends.sort_by_key(|(_, at)| *at);
        ends.push(("starting", end));
        let (began, mut before) = (end.before(total), Duration::ZERO);
        let lengths = ends.into_iter().map(|(name, at)| {
            let offset = in_tenths(at.since(began));
            Self { name, length: offset.saturating_sub(core::mem::replace(&mut before, offset)) }
        });
        lengths.filter(|phase| !phase.length.is_zero()).collect()
    }

    /// From the stored form, in which each word has its time since the beginning, in milliseconds.
    pub(crate) fn of_stored(phases: &[(String, u64)], total: Duration) -> Vec<Self> {
        // Any time serves as the beginning that leaves room before it.
        let at = |ms: u64| Stamp::default() + total + Duration::from_millis(ms);
        let steps = phases.iter().filter(|(word, _)| word != OutagePhase::Healthy.word());
        let known = |word: &str| OutagePhase::ALL.iter().copied().find(|phase| phase.word() == word);
        let events: Vec<_> = steps.clone().filter_map(|(word, ms)| Some((known(word)?, at(*ms)))).collect();
        steps.map(|(_, ms)| at(*ms)).max().map(|end| Self::all(&events, end, total)).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn phases_begin_with_noticing_and_add_up_to_the_figure() {
        let stored = [("failed", 0), ("stopped", 1_260), ("started", 3_140), ("healthy", 4_000)];
        let phases =
            PhaseLength::of_stored(&stored.map(|(word, ms)| (word.to_owned(), ms)), Duration::from_millis(12_600));
        let found: Vec<_> = phases.iter().map(|phase| (phase.name, millis(phase.length))).collect();
        assert_eq!(found, [("noticing", 9_400), ("stopping", 1_300), ("starting", 1_900)]);
    }
}
