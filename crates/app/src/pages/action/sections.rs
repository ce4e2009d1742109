//! What a preview and a result have in common: remarks, the table of places, and the undo.

use std::collections::BTreeSet;

use crate::action::plan::{ActionPlan, Undo};
use crate::action::review::places::{PlaceChange, PlacedPart};
use crate::model::NodeName;
use crate::model::units::joined;
use crate::text::{CommandLayout, Line, PageBuilder, Tone};

/// More rows would push the undo off a small screen.
const MAX_PLACES: usize = 8;

pub(super) fn remark(page: &mut PageBuilder, tone: Tone, sign: &str, text: &str, fix: Option<&str>) {
    page.hanging(Line::of(tone, format!("  {sign} ")), Line::plain(text));
    if let Some(fix) = fix.filter(|fix| !fix.is_empty()) {
        page.hanging(Line::plain("    "), Line::fix(fix));
    }
}

pub(super) fn put_places(page: &mut PageBuilder, heading: &str, changes: &[PlaceChange]) {
    if changes.is_empty() {
        return;
    }
    page.heading(heading);
    page.table(2, changes.iter().take(MAX_PLACES).map(place_row).collect());
    if changes.len() > MAX_PLACES {
        page.note(&format!("and {} more", changes.len() - MAX_PLACES));
    }
}

fn place_row(change: &PlaceChange) -> Vec<(Tone, String)> {
    let PlaceChange { part, resource, before, after } = change;
    // Instances that only start or only stop have their nodes in the name.
    let is_on_own_nodes = *part == PlacedPart::Instances && (before.is_empty() || after.is_empty());
    let name = match part {
        PlacedPart::Whole => resource.to_string(),
        PlacedPart::PromotedRole => format!("{resource} (Promoted)"),
        PlacedPart::Instances if is_on_own_nodes => format!("{resource} on {}", joined(before.union(after), ", ")),
        PlacedPart::Instances => format!("{resource} (instance)"),
    };
    let tone = if after.is_empty() { Tone::Warn } else { Tone::Accent };
    let restart = if before == after { ", restarted" } else { "" };
    let [from, to] = [before, after]
        .map(|nodes| if is_on_own_nodes && !nodes.is_empty() { "running".to_owned() } else { place(nodes, *part) });
    vec![(Tone::Plain, name), (Tone::Plain, from), (Tone::Dim, "→".to_owned()), (tone, to + restart)]
}

fn place(nodes: &BTreeSet<NodeName>, part: PlacedPart) -> String {
    match part {
        _ if !nodes.is_empty() => joined(nodes, ", "),
        PlacedPart::PromotedRole => "nowhere".to_owned(),
        PlacedPart::Whole | PlacedPart::Instances => "stopped".to_owned(),
    }
}

/// How to undo the action; `has_key`: the key for that works now.
pub(super) fn put_undo(page: &mut PageBuilder, undo: &Undo, has_key: bool) {
    let (heading, text) = match undo {
        Undo::By(intent) => ("Undo:", intent.title()),
        Undo::Words(text) => ("Undo:", text.clone()),
        Undo::No(why) => ("No undo:", why.clone()),
    };
    page.heading(heading);
    page.item(2, Line::plain(text).and(Tone::Dim, if has_key { " (later with Z)" } else { "" }));
}

/// The undo of an edit on the screen, where the plan's command for a shell would mislead.
pub(super) fn undo_on(page: &PageBuilder, plan: &ActionPlan) -> Option<Undo> {
    let edit = plan.intent.prepared_edit().filter(|_| page.layout() == CommandLayout::Folded)?;
    (!edit.record.is_undo()).then(|| Undo::Words("revert this edit".to_owned()))
}
