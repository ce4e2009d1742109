//! The findings, the most severe first, and under each what follows from it.

use crate::app::Row;
use crate::model::cluster::findings::Severity;
use crate::model::{Cluster, Finding, FindingKey, Text, units};
use crate::text::{Line, Tone};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::{width, wrap};

/// The columns for the age of a finding, at the right.
const AGE_WIDTH: usize = 8;

/// A finding as its row shows it: with the title and the severity of its group, if it leads one.
struct FindingRow<'a> {
    finding: &'a Finding,
    title: Text,
    severity: Severity,
    /// The sign of its branch, or its indentation.
    prefix: String,
}

impl<'a> FindingRow<'a> {
    fn of(cluster: &'a Cluster, key: &FindingKey, row: &Row) -> Option<Self> {
        let (position, finding) = cluster.findings().iter().enumerate().find(|(_, finding)| finding.key == *key)?;
        if cluster.is_planned(finding) {
            // The header has its title.
            let title = Text::new("the services stay down, also after a reboot");
            return Some(Self { finding, title, severity: Severity::Info, prefix: String::new() });
        }
        let group = row.open.and_then(|_| cluster.outline().group_of(position));
        Some(Self {
            finding,
            title: group.map_or_else(|| finding.description(), |group| group.title.clone()),
            severity: group.map_or(finding.severity, |group| group.severity),
            prefix: match row.open {
                Some(false) => format!("{} ", symbols::CLOSED),
                Some(true) | None => "  ".repeat(usize::from(row.depth)),
            },
        })
    }

    /// The columns for its text in a line of `room` columns.
    fn text_width(&self, room: usize) -> usize {
        room.saturating_sub(width(&self.prefix) + 2 + AGE_WIDTH).max(10)
    }
}

/// The number of lines in which a finding is whole, in `room` columns.
pub(super) fn whole_height(cluster: &Cluster, key: &FindingKey, row: &Row, room: usize) -> usize {
    let shown = FindingRow::of(cluster, key, row);
    shown.map_or(1, |shown| wrap(&shown.title, shown.text_width(room), usize::MAX).len())
}

/// The lines of a finding, at most `max_lines` of them.
pub(super) fn lines(key: &FindingKey, row: &Row, room: usize, max_lines: usize, scene: &Scene<'_>) -> Vec<Line> {
    let Some(shown) = FindingRow::of(scene.cluster, key, row) else { return Vec::new() };
    let finding = shown.finding;
    let room = shown.text_width(room);
    let (tone, sign) = symbols::severity(shown.severity);
    let tone = if finding.is_ignored { Tone::Dim } else { tone };
    let text_tone = if shown.severity == Severity::Info { Tone::Plain } else { tone };
    let start = if row.depth == 0 { format!("{sign} {}", shown.prefix) } else { format!("{}{sign} ", shown.prefix) };
    let age = scene.now.since(finding.since).as_secs();
    let since = if scene.cluster.is_recorded() { String::new() } else { units::format_seconds(age) };
    let mut text = wrap(&shown.title, room, usize::MAX);
    if text.len() > max_lines {
        let rest = text.split_off(max_lines.saturating_sub(1)).join(" ");
        text.push(scene.shortener().fit(&rest, room));
    }
    text.iter()
        .enumerate()
        .map(|(at, text)| {
            if at > 0 {
                return Line::of(Tone::Plain, " ".repeat(width(&start))).and(text_tone, text.as_str());
            }
            Line::of(tone, start.as_str()).cell(room, text_tone, text).right(AGE_WIDTH, Tone::Dim, &since)
        })
        .collect()
}

/// The number of findings of each severity.
pub(super) fn counts(scene: &Scene<'_>) -> Line {
    let count_of = |severity: Severity| {
        scene
            .cluster
            .counted_findings()
            .filter(|finding| finding.severity == severity && !scene.cluster.is_planned(finding))
            .count()
    };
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
