//! The findings, the most severe first.

use crate::app::{Line, Tone, units};
use crate::model::{Cluster, FindingKey, Severity};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::{width, wrap};

/// The columns for the age of a finding, at the right.
const AGE_WIDTH: usize = 8;

/// The columns for the text of a finding in a line of `room` columns.
fn text_width(room: usize) -> usize {
    room.saturating_sub(2 + AGE_WIDTH).max(10)
}

/// The number of lines of a finding in a pane of `columns` columns.
pub(super) fn height(cluster: &Cluster, key: &FindingKey, columns: usize) -> u16 {
    let finding = cluster.findings().iter().find(|finding| finding.key == *key);
    let room = text_width(columns.saturating_sub(1));
    match finding {
        Some(finding) if width(&finding.words) > room => 2,
        _ => 1,
    }
}

/// The lines of a finding, at most `max_lines` of them.
pub(super) fn lines(key: &FindingKey, room: usize, max_lines: usize, scene: &Scene<'_>) -> Vec<Line> {
    let Some(finding) = scene.cluster.findings().iter().find(|finding| finding.key == *key) else { return Vec::new() };
    let (tone, sign) = symbols::severity(finding.severity);
    let tone = if scene.cluster.is_ignored(finding) { Tone::Dim } else { tone };
    let text_tone = if finding.severity == Severity::Info { Tone::Plain } else { tone };
    let age = scene.now.since(finding.since).as_secs();
    let since = if scene.cluster.is_recorded() { String::new() } else { units::format_seconds(age) };
    let mut text = wrap(&finding.words, text_width(room), usize::MAX);
    if text.len() > max_lines {
        let rest = text.split_off(max_lines.saturating_sub(1)).join(" ");
        text.push(scene.shortener().fit(&rest, text_width(room)));
    }
    text.iter()
        .enumerate()
        .map(|(at, text)| {
            if at > 0 {
                return Line::of(Tone::Plain, "  ").and(text_tone, text.as_str());
            }
            Line::of(tone, format!("{sign} ")).cell(text_width(room), text_tone, text).right(
                AGE_WIDTH,
                Tone::Dim,
                &since,
            )
        })
        .collect()
}

/// The number of findings of each severity.
pub(super) fn counts(scene: &Scene<'_>) -> Line {
    let count_of =
        |severity: Severity| scene.cluster.counted_findings().filter(|finding| finding.severity == severity).count();
    let mut line = Line::default();
    for severity in [Severity::Critical, Severity::Warning, Severity::Info] {
        let number = count_of(severity);
        if number > 0 {
            let (tone, sign) = symbols::severity(severity);
            let text = if severity == Severity::Warning {
                units::count(number, severity.word())
            } else {
                format!("{number} {}", severity.word())
            };
            line = line.and(tone, format!("{sign} {text} "));
        }
    }
    line
}
