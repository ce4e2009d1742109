//! The parts of the page of an action that only a change of the configuration has.

use crate::edit::prepare::EditNeed;
use crate::model::tools::listing::DifferenceKind;
use crate::session::Session;
use crate::text::{Line, PageBuilder, Tone};

/// What the plan waits for; returns the keys.
pub(super) fn put_need(page: &mut PageBuilder, session: &Session) -> &'static [(&'static str, &'static str)] {
    match session.edit_need() {
        Some(EditNeed::Prompt(label)) => {
            page.put(
                Line::plain(format!("{label}: ")).and(Tone::Accent, format!("{}▏", session.masked_secret().text())),
            );
            page.note("hatui does not store it");
            return &[("Enter", "continue")];
        }
        Some(need) => page.put(Line::of(Tone::Accent, format!("{} …", need.description()))),
        None => {}
    }
    &[]
}

pub(super) fn put_differences(page: &mut PageBuilder, session: &Session) {
    if !session.edit_differences().is_empty() {
        page.heading("Configuration:");
    }
    for difference in session.edit_differences() {
        let tone = match difference.kind {
            DifferenceKind::Added => Tone::Good,
            DifferenceKind::Removed => Tone::Bad,
            DifferenceKind::Changed => Tone::Accent,
        };
        let sign = format!("  {} {}", difference.kind.sign(), "  ".repeat(difference.depth));
        page.hanging(Line::of(tone, sign), Line::plain(difference.text.as_str()));
    }
}
