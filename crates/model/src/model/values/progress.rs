//! How far a resync or a verify is.

use core::fmt;

/// In hundredths of a percent. It is never rounded up: 100 % means complete.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub struct Progress(u16);

impl Progress {
    const COMPLETE: u16 = 10_000;

    pub fn from_hundredths(hundredths: u16) -> Self {
        Self(hundredths.min(Self::COMPLETE))
    }

    /// DRBD may briefly print a value below 0 or above 100.
    pub fn from_percent(percent: f64) -> Self {
        Self::from_hundredths((percent * 100.0).round() as u16)
    }

    /// The progress at which so much of a total is left; `None`: the total is 0.
    pub(crate) fn with_left(left: u64, total: u64) -> Option<Self> {
        let part = left.min(total).saturating_mul(Self::COMPLETE.into()).checked_div(total)?;
        Some(Self(Self::COMPLETE.saturating_sub(part as u16)))
    }

    pub fn percent(self) -> f64 {
        f64::from(self.0) / 100.0
    }

    pub fn whole_percent(self) -> u16 {
        self.0 / 100
    }

    /// By how many whole percent it is behind another one.
    pub(crate) fn percent_behind(self, other: Self) -> u16 {
        other.0.saturating_sub(self.0) / 100
    }

    /// The part of a total that is done.
    pub fn done_of(self, total: usize) -> usize {
        usize::from(self.0) * total / usize::from(Self::COMPLETE)
    }

    /// The part of a total that is left.
    pub(crate) fn left_of(self, total: u64) -> u64 {
        total.saturating_mul((Self::COMPLETE - self.0).into()) / u64::from(Self::COMPLETE)
    }

    /// The total of which so much is left; `None`: it is complete.
    pub(crate) fn total_with(self, left: u64) -> Option<u64> {
        left.saturating_mul(Self::COMPLETE.into()).checked_div((Self::COMPLETE - self.0).into())
    }
}

/// `62.5 %`.
impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{} %", self.0 / 100, self.0 % 100 / 10)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_is_never_rounded_up_and_stays_within_its_range() {
        let texts = [-3.0, 62.59, 99.99, 100.4].map(|percent| Progress::from_percent(percent).to_string());
        assert_eq!(texts, ["0.0 %", "62.5 %", "99.9 %", "100.0 %"]);
        assert_eq!(Progress::with_left(1, 4), Some(Progress::from_percent(75.0)));
        assert_eq!((Progress::from_percent(75.0).left_of(4), Progress::from_percent(75.0).total_with(1)), (1, Some(4)));
    }
}
