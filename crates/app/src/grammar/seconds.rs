//! The value of an option that takes a time.

use core::ops::RangeInclusive;
use core::time::Duration;

use crate::input::value;

/// A parser for whole seconds, written as in the files of hatui: `30`, `30s`, `2min`.
pub fn within(range: RangeInclusive<u64>) -> impl Fn(&str) -> Result<u64, String> + Clone {
    move |text| {
        let time = value::duration(text.strip_prefix('+').unwrap_or(text), Duration::from_secs(1))?;
        if time.subsec_nanos() == 0 && range.contains(&time.as_secs()) {
            Ok(time.as_secs())
        } else {
            Err(format!("write whole seconds from {} to {}", range.start(), range.end()))
        }
    }
}

/// A parser for a long time. It needs a unit, because `8` would mean hours to the reader.
pub fn up_to_a_week(text: &str) -> Result<u64, String> {
    let has_unit = text.ends_with(|c: char| c.is_ascii_alphabetic());
    let seconds = within(1..=604_800)(text).ok().filter(|_| has_unit);
    seconds.ok_or_else(|| "write a time of at most 7 days, with its unit: `30min`, `8h`".to_owned())
}
