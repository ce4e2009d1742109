//! Sets of times, for the question of what the records cover.

use core::time::Duration;

use super::downtime::{NEVER, TimeSpan};
use crate::wire::Stamp;

/// Spans that neither touch nor overlap, oldest first.
#[derive(Debug, Clone, Default)]
pub(super) struct TimeSet(Vec<TimeSpan>);

impl TimeSet {
    pub(super) fn of(spans: impl IntoIterator<Item = TimeSpan>) -> Self {
        let mut spans: Vec<_> = spans.into_iter().filter(|span| span.from < span.to).collect();
        spans.sort_by_key(|span| span.from);
        spans.dedup_by(|next, kept| {
            let is_joined = next.from <= kept.to;
            if is_joined {
                kept.to = kept.to.max(next.to);
            }
            is_joined
        });
        Self(spans)
    }

    pub(super) fn spans(&self) -> impl Iterator<Item = TimeSpan> {
        self.0.iter().copied()
    }

    pub(super) fn length(&self) -> Duration {
        self.spans().map(TimeSpan::length).sum()
    }

    pub(super) fn complement(&self) -> Self {
        let beginnings = core::iter::once(Stamp::from_secs(0)).chain(self.spans().map(|span| span.to));
        let ends = self.spans().map(|span| span.from).chain([NEVER]);
        Self::of(beginnings.zip(ends).map(|(from, to)| TimeSpan { from, to }))
    }

    pub(super) fn without(&self, others: impl IntoIterator<Item = TimeSpan>) -> Self {
        Self::of(self.complement().0.into_iter().chain(others)).complement()
    }

    /// The parts within a span.
    pub(super) fn within(&self, limits: TimeSpan) -> impl Iterator<Item = TimeSpan> {
        let first = self.0.partition_point(|span| span.to <= limits.from);
        self.0[first..].iter().map_while(move |span| span.within(limits))
    }

    pub(super) fn overlaps(&self, limits: TimeSpan) -> bool {
        self.within(limits).next().is_some()
    }
}
