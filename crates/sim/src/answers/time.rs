//! Times as the tools print them with `TZ=UTC`.

use crate::wire::{Stamp, civil};

/// As C's `ctime`: `Mon Nov 23 07:19:44 2026`.
pub(super) fn ctime(stamp: Stamp) -> String {
    const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    const DAYS: [&str; 7] = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
    let (days, second) = (stamp.secs() / 86_400, stamp.secs() % 86_400);
    let (year, month, day) = civil(days);
    let (weekday, month) = (DAYS[days as usize % 7], MONTHS[month as usize - 1]);
    format!("{weekday} {month} {day:>2} {:02}:{:02}:{:02} {year}", second / 3600, second / 60 % 60, second % 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ctime_matches_date_output() {
        assert_eq!(ctime(Stamp::from_secs(1_795_418_384)), "Mon Nov 23 07:19:44 2026");
        assert_eq!(ctime(Stamp::from_secs(1_709_164_799)), "Wed Feb 28 23:59:59 2024");
        assert_eq!(ctime(Stamp::from_secs(0)), "Thu Jan  1 00:00:00 1970");
    }
}
