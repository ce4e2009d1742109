//! The progress and the result of `hatui provision apply`.

use core::time::Duration;
use std::fmt::Write as _;

use crate::model::Text;
use crate::model::units::format_seconds;
use crate::provision::Apply;
use crate::provision::spec::Spec;
use crate::text::cut;
use crate::wire::Stamp;

/// One line per machine: its current step, the elapsed and the usual time, and the last line of its output. Lines are cut at
/// `width` columns.
pub fn progress_lines(spec: &Spec, apply: &Apply, now: Stamp, width: usize) -> Vec<String> {
    let machine_ids = spec.machine_ids();
    let column = machine_ids.iter().map(|place| place.name(spec).len()).max().unwrap_or_default();
    let running = apply.running();
    let mut lines = Vec::new();
    for place in machine_ids {
        let mut line = format!("{:column$}  ", place.name(spec));
        if let Some(current) = running.iter().find(|current| current.step.place == place) {
            let (took, usual) = (now.since(current.since).as_secs(), apply.expected(current.step).as_secs().max(1));
            let _ = write!(
                line,
                "{}: {} (usually {})",
                current.step.work.as_str(),
                format_seconds(took),
                format_seconds(usual)
            );
            if !current.line.is_empty() {
                let _ = write!(line, "  {}", Text::from_bytes(current.line));
            }
        } else {
            line.push('-');
        }
        lines.push(line);
    }
    if let Some((why, since)) = apply.held() {
        lines.push(format!("waiting for {}: {}", format_seconds(now.since(since).as_secs()), Text::new(why)));
    }
    lines.into_iter().map(|line| cut(&line, width).into_owned()).collect()
}

/// A bar for the whole run, with the time that is left; `None`: no step has run yet, or the run has ended.
pub fn progress_bar(apply: &Apply, now: Stamp) -> Option<String> {
    const COLUMNS: u32 = 30;
    let times = apply.times(now);
    if times.is_empty() || apply.outcome().is_some() {
        return None;
    }
    let elapsed: Duration = times.iter().map(|(_, took)| *took).sum();
    let left = apply.remaining(now).max(Duration::from_secs(1));
    let full = (elapsed * COLUMNS).div_duration_f64(elapsed + left) as usize;
    let bar = "▓".repeat(full) + &"░".repeat(COLUMNS as usize - full);
    Some(format!("{bar}  about {} left", format_seconds(left.as_secs())))
}

/// The duration of a run, in total and per phase: `6 min (machines 2 min, system 70 s)`.
pub fn applied_text(apply: &Apply, now: Stamp) -> String {
    let times = apply.times(now);
    let all: Duration = times.iter().map(|(_, took)| *took).sum();
    let phases: Vec<String> =
        times.iter().map(|(phase, took)| format!("{} {}", phase.word(), format_seconds(took.as_secs()))).collect();
    format!("{} ({})", format_seconds(all.as_secs()), phases.join(", "))
}
