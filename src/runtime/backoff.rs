//! The pauses between connection attempts.

use core::time::Duration;

/// The pause after `failures` failed attempts: 1 s, 2 s, 4 s, 8 s, then 15 s. `jitter` from 0 to 1 varies it by ±25 %, so
/// that not all nodes are retried at the same time.
pub(crate) fn pause(failures: u32, jitter: f64) -> Duration {
    let seconds = 2_u64.saturating_pow(failures.saturating_sub(1).min(8)).min(15);
    Duration::from_secs(seconds).mul_f64(0.75 + 0.5 * jitter.clamp(0.0, 1.0))
}

/// The pause after a refused login: more attempts would only fill the node's logs.
pub(crate) const REFUSED_PAUSE: Duration = Duration::from_mins(5);

/// The pause after a rejected host key, which costs no try of the account. The user may correct it on another terminal.
pub(super) const HOST_KEY_PAUSE: Duration = Duration::from_secs(15);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pause_doubles_up_to_limit() {
        let middle: Vec<_> = (1..8).map(|failures| pause(failures, 0.5).as_secs()).collect();
        assert_eq!(middle, [1, 2, 4, 8, 15, 15, 15]);
        assert_eq!(pause(u32::MAX, 1.0), Duration::from_millis(18_750));
        assert_eq!(pause(1, 0.0), Duration::from_millis(750));
    }
}
