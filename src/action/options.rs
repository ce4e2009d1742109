//! Cluster options that actions use.

use core::time::Duration;

use super::situation::Situation;

impl Situation<'_> {
    /// The timeout for fencing: the cluster's own, at least a minute.
    pub(super) fn fencing_limit(&self) -> Duration {
        Self::fencing_limit_of(self.cluster.option("stonith-timeout").map(|value| &**value))
    }

    /// The timeout for fencing, by the value of `stonith-timeout`.
    pub(super) fn fencing_limit_of(option: Option<&str>) -> Duration {
        option.and_then(parse_duration).unwrap_or(MIN_FENCING_TIMEOUT).clamp(MIN_FENCING_TIMEOUT, MAX_FENCING_TIMEOUT)
    }
}

/// Pacemaker's default for `stonith-timeout`.
const MIN_FENCING_TIMEOUT: Duration = Duration::from_mins(1);

const MAX_FENCING_TIMEOUT: Duration = Duration::from_mins(20);

/// A time in an option of Pacemaker: a number with a unit, seconds by default.
fn parse_duration(value: &str) -> Option<Duration> {
    let value = value.trim();
    let (number, unit) = value.split_at(value.find(|c: char| !c.is_ascii_digit()).unwrap_or(value.len()));
    let number: u64 = number.parse().ok()?;
    let seconds = match unit.trim() {
        "" | "s" | "sec" => 1,
        "m" | "min" => 60,
        "h" | "hr" => 3600,
        "ms" | "msec" => return Some(Duration::from_millis(number)),
        _ => return None,
    };
    number.checked_mul(seconds).map(Duration::from_secs)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn option_durations_parse_with_units() {
        let cases = [("90", 90), ("90s", 90), ("2min", 120), ("3 m", 180), ("1h", 3600), ("120000ms", 120)];
        for (value, seconds) in cases {
            assert_eq!(parse_duration(value), Some(Duration::from_secs(seconds)), "{value}");
        }
        for value in ["", "P1D", "fast", "99999999999999999999"] {
            assert_eq!(parse_duration(value), None, "{value}");
        }
    }
}
