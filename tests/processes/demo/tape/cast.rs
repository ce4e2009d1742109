//! Recordings as asciicast (version 2).

use core::fmt::Write as _;
use std::time::Instant;

use serde_json::json;

/// A hidden part of the recording: it takes no time.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Cut {
    pub(crate) from: Instant,
    pub(crate) to: Instant,
}

/// The time of something in the recording, in seconds.
fn recording_time(at: Instant, start: Instant, cuts: &[Cut]) -> f64 {
    let span = |from: Instant, to: Instant| to.saturating_duration_since(from).as_secs_f64();
    let cut: f64 = cuts.iter().map(|cut| span(cut.from.max(start), cut.to.min(at))).sum();
    span(start, at) - cut
}

/// A recording of these bytes, which arrived at these times.
pub(crate) fn recording(
    size: (u16, u16),
    start: Instant,
    cuts: &[Cut],
    arrivals: &[(Instant, usize)],
    bytes: &[u8],
) -> String {
    let mut cast = format!("{}\n", header(size));
    let (mut consumed, mut output) = (0, String::new());
    for (place, (at, length)) in arrivals.iter().enumerate() {
        let time = recording_time(*at, start, cuts);
        let rest = bytes.get(consumed..*length).unwrap_or_default();
        // An incomplete character waits for its other bytes.
        let whole = match core::str::from_utf8(rest) {
            Err(error) if error.error_len().is_none() => error.valid_up_to(),
            _ => rest.len(),
        };
        output += &String::from_utf8_lossy(&rest[..whole]);
        consumed += whole;
        let next = arrivals.get(place + 1).map(|(at, _)| recording_time(*at, start, cuts));
        if output.is_empty() || next.is_some_and(|next| next - time < 1e-6) {
            continue;
        }
        let _ = writeln!(cast, "{}", json!([(time * 1e6).round() / 1e6, "o", output]));
        output.clear();
    }
    cast
}

/// A recording of a single screen.
pub(crate) fn screenshot(size: (u16, u16), screen: &str) -> String {
    format!("{}\n{}\n", header(size), json!([0.0, "o", screen]))
}

fn header((columns, rows): (u16, u16)) -> serde_json::Value {
    json!({ "version": 2, "width": columns, "height": rows, "env": { "TERM": "xterm-256color", "SHELL": "bash" } })
}

#[cfg(test)]
#[expect(clippy::disallowed_methods, reason = "a test of times")]
mod tests {
    use core::time::Duration;

    use super::*;

    fn seconds(count: u64) -> Duration {
        Duration::from_secs(count)
    }

    #[test]
    fn hidden_parts_take_no_time_and_characters_stay_complete() {
        let before = Instant::now();
        let start = before + seconds(1);
        let bytes = "a●bc".as_bytes();
        let at = |after: u64| start + seconds(after);
        let arrivals = [(before, 1), (at(1), 2), (at(3), 4), (at(4), 5), (at(8), 6)];
        let cuts = [Cut { from: at(3), to: at(7) }];
        let cast = recording((80, 24), start, &cuts, &arrivals, bytes);
        let lines: Vec<&str> = cast.lines().collect();
        assert!(lines[0].contains("\"version\":2") && lines[0].contains("\"width\":80"), "{cast}");
        assert_eq!(lines[1..], ["[0.0,\"o\",\"a\"]", "[3.0,\"o\",\"●b\"]", "[4.0,\"o\",\"c\"]"]);
    }
}
