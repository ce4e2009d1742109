//! Progress bars and meters.

use crate::model::Progress;
use crate::text::{Line, Tone};
use crate::ui::symbols::{EMPTY, FULL, INFO, USED};

/// A high share of something in use is a warning.
pub(in crate::ui) fn usage_tone(percent: u64) -> Tone {
    if percent >= 90 { Tone::Warn } else { Tone::Dim }
}

/// How much of something is in use, in `columns` columns. A small share is visible.
pub(in crate::ui) fn meter(percent: u64, columns: usize) -> Line {
    let used = usize::try_from(percent.min(100)).map_or(columns, |percent| (percent * columns).div_ceil(100));
    Line::of(usage_tone(percent), USED.repeat(used)).and(Tone::Dim, INFO.repeat(columns - used))
}

/// A bar of `columns` columns. It is full only at 100 %.
pub(in crate::ui) fn bar(done: Progress, columns: usize) -> (String, String) {
    let full = done.done_of(columns);
    (FULL.repeat(full), EMPTY.repeat(columns - full))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_meter_shows_a_small_share_and_never_overflows() {
        assert_eq!([0, 1, 50, 400].map(|percent| meter(percent, 4).text()), ["····", "■···", "■■··", "■■■■"]);
    }

    #[test]
    fn a_bar_is_full_only_at_100_percent() {
        assert_eq!(bar(Progress::from_hundredths(9_999), 10), ("▓▓▓▓▓▓▓▓▓".to_owned(), "░".to_owned()));
        assert_eq!(bar(Progress::from_hundredths(10_000), 4), ("▓▓▓▓".to_owned(), String::new()));
        assert_eq!(bar(Progress::from_hundredths(60_000), 4).0, "▓▓▓▓");
    }
}
