//! Details of a finding: meaning, fix, sources.

use super::{Context, Line, Sheet, Tone};
use crate::app::clock::span;
use crate::app::say::severity_tone;
use crate::model::{FindingKey, View};

/// Writes the details of a finding.
pub(super) fn write(context: &Context<'_>, key: &FindingKey, sheet: &mut Sheet) {
    let Some(finding) = context.cluster.findings().iter().find(|finding| finding.key == *key) else {
        sheet.put(Line::of(Tone::Good, format!("{} {}: no longer a problem", key.rule, key.subject)));
        return;
    };
    let tone = severity_tone(finding.severity);
    sheet.put(Line::of(tone, format!("{}: ", finding.severity.word())).then(finding.words.to_string()));
    sheet.note(&context.since(finding.since));
    if let Some(meaning) = &finding.meaning {
        sheet.heading("Meaning:");
        sheet.item(2, Line::plain(meaning.to_string()));
    }
    if !finding.help.is_empty() {
        sheet.heading("Fix:");
    }
    for line in &finding.help {
        sheet.item(2, Line::of(Tone::Accent, line.as_str()));
    }
    sheet.heading("Source:");
    if finding.evidence.is_empty() {
        sheet.note("hatui, from the data of all nodes");
    }
    for evidence in &finding.evidence {
        let last_update = context.cluster.views().get(&evidence.node).and_then(View::last_update);
        let age = last_update.map_or_else(String::new, |last_update| {
            format!(", last update {} ago", span(context.now.since(last_update)))
        });
        let line = Line::of(Tone::Accent, context.called(&evidence.node)).then(format!(" reports {}", evidence.words));
        sheet.item(2, line.and(Tone::Dim, age));
    }
    sheet.heading("Identification:");
    sheet.field("rule", Line::plain(key.rule));
    sheet.field("subject", Line::plain(key.subject.to_string()));
}
