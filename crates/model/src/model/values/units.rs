//! Amounts as text: sizes, rates, times, percentages. All texts use these functions.

use core::time::Duration;

/// A size, from KiB: `12 KiB`, `3.5 MiB`, `120 GiB`.
pub fn size(kib: u64) -> String {
    let (unit, name) = match kib {
        0..1024 => return format!("{kib} KiB"),
        1024..1_048_576 => (1024.0, "MiB"),
        1_048_576..1_073_741_824 => (1_048_576.0, "GiB"),
        _ => (1_073_741_824.0, "TiB"),
    };
    let value = kib as f64 / unit;
    if value < 100.0 { format!("{value:.1} {name}") } else { format!("{value:.0} {name}") }
}

/// A rate, from KiB/s.
pub fn rate(kib_s: u64) -> String {
    format!("{}/s", size(kib_s))
}

/// A latency, from microseconds: `0.21 ms`, `14 ms`.
pub fn latency(micros: u32) -> String {
    if micros < 10_000 {
        format!("{}.{:02} ms", micros / 1000, micros % 1000 / 10)
    } else {
        format!("{} ms", micros / 1000)
    }
}

/// A duration in its largest useful unit: `37 s`, `4 min`, `3 h`, `2 d`.
pub fn format_seconds(seconds: u64) -> String {
    match seconds {
        0..=119 => format!("{seconds} s"),
        120..=7199 => format!("{} min", seconds / 60),
        7200..=172_799 => format!("{} h", seconds / 3600),
        _ => format!("{} d", seconds / 86_400),
    }
}

/// A duration, with tenths of a second if it is shorter than `exact` seconds: `0.4 s`.
pub fn span(length: Duration, exact: u64) -> String {
    let seconds = length.as_secs();
    if seconds < exact { format!("{seconds}.{} s", length.subsec_millis() / 100) } else { format_seconds(seconds) }
}

/// The steps of a small chart, lowest first.
pub const STEPS: [&str; 8] = ["▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"];

/// A chart of the last `columns` values; its scale is from 0 to the highest value, at least to `least`.
pub fn sparkline<T: Copy + Into<u64>>(values: &[T], columns: usize, least: T) -> String {
    let earlier = values.len().saturating_sub(columns);
    let shown: Vec<u64> = values.iter().skip(earlier).map(|value| (*value).into()).collect();
    let highest = shown.iter().copied().max().unwrap_or(0).max(least.into()).max(1);
    let last = STEPS.len() - 1;
    let sign = |value: &u64| {
        let step = u128::from(*value) * last as u128 / u128::from(highest);
        STEPS.get(usize::try_from(step).unwrap_or(last)).copied().unwrap_or(" ")
    };
    shown.iter().map(sign).collect()
}

/// A duration in whole milliseconds, for JSON.
pub fn millis(span: Duration) -> u64 {
    u64::try_from(span.as_millis()).unwrap_or(u64::MAX)
}

/// `1 thing`, `2 things`.
pub fn count(number: usize, thing: &str) -> String {
    format!("{number} {thing}{}", if number == 1 { "" } else { "s" })
}

/// Joins values to one text.
pub fn joined<T: ToString>(things: impl IntoIterator<Item = T>, between: &str) -> String {
    things.into_iter().map(|thing| thing.to_string()).collect::<Vec<_>>().join(between)
}

/// At most three names, then the number of the others: `a, b and 4 more`.
pub fn list(names: &[impl AsRef<str>]) -> String {
    match names {
        [] => String::new(),
        [one] => one.as_ref().to_owned(),
        [one, two] => format!("{} and {}", one.as_ref(), two.as_ref()),
        [one, two, three] => format!("{}, {} and {}", one.as_ref(), two.as_ref(), three.as_ref()),
        [one, two, rest @ ..] => format!("{}, {} and {} more", one.as_ref(), two.as_ref(), rest.len()),
    }
}

pub fn capitalized(text: &str) -> String {
    let mut characters = text.chars();
    characters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(characters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_have_readable_units() {
        let sizes = [12, 3584, 43_008, 1_572_864, 4_194_304, 125_829_120, 5_000_000_000].map(size);
        assert_eq!(sizes, ["12 KiB", "3.5 MiB", "42.0 MiB", "1.5 GiB", "4.0 GiB", "120 GiB", "4.7 TiB"]);
        assert_eq!([latency(214), latency(9_999), latency(14_321)], ["0.21 ms", "9.99 ms", "14 ms"]);
        assert_eq!([count(1, "node"), count(0, "node")], ["1 node", "0 nodes"]);
    }

    #[test]
    fn durations_have_their_largest_useful_unit() {
        let spans = [400, 2999, 3000, 119_000, 120_000, 7_200_000, 200_000_000];
        let spans = spans.map(|ms| span(Duration::from_millis(ms), 3));
        assert_eq!(spans, ["0.4 s", "2.9 s", "3 s", "119 s", "2 min", "2 h", "2 d"]);
    }

    #[test]
    fn sparkline_scale_has_minimum() {
        assert_eq!(sparkline(&[200_u32, 210, 190], 8, 1000), "▂▂▂");
        assert_eq!(sparkline(&[200_u32, 4000], 8, 1000), "▁█");
        assert_eq!(sparkline(&[1_u64, 2, 3, 4], 2, 4), "▆█");
        assert_eq!(sparkline::<u32>(&[], 8, 1000), "");
    }
}
