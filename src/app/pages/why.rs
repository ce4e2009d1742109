//! The why page: why a resource runs where it does, and not on the other nodes.

use super::{CommandLayout, Line, Page, PageBuilder, PageContext, Tone, padded};
use crate::action::why::{Cause, NodeAnswer, PlacementStatus, Reason, WhyAnswer};
use crate::app::clock::span;
use crate::app::{App, labels};
use crate::model::Cluster;
use crate::model::findings::manual_fencing_steps;

/// The why page.
pub(super) fn page(app: &App, context: &PageContext<'_>, width: usize, layout: CommandLayout) -> Page {
    let Some(explanation) = app.explanation() else { return Page::placeholder("why", "no resource selected", width) };
    let mut page = PageBuilder::with_layout(width, layout);
    if let Some(node) = explanation.node.as_ref().filter(|_| !app.live().is_recorded()) {
        let state = if explanation.is_over() { "" } else { "; refreshing" };
        page.put(Line::of(Tone::Dim, format!("source: {node}, at {}{state}", context.time(explanation.since))));
    }
    match &explanation.why {
        Some(why) => answer(context.cluster, why, &mut page),
        None if explanation.is_over() => {
            page.put(Line::of(Tone::Warn, format!("no such resource: {}", explanation.resource)));
        }
        None => {}
    }
    if !explanation.settings.is_empty() {
        page.heading("crm_resource --why");
        for setting in &explanation.settings {
            page.item(2, Line::plain(setting.to_string()));
        }
    }
    let title = format!("why {}", explanation.resource);
    Page { title, lines: page.into_lines(), fixed: 0, keys: &[("r", "refresh")] }
}

fn answer(cluster: &Cluster, why: &WhyAnswer, page: &mut PageBuilder) {
    if let Some(node) = &why.fencing {
        page.put(Line::of(Tone::Bad, format!("waits for fencing of {node}")));
        for step in manual_fencing_steps(node).map(|step| cluster.render(&step)) {
            page.item(2, Line::of(Tone::Dim, "fix: ").and(Tone::Accent, step));
        }
    }
    if let Some(missing) = &why.missing {
        page.put(Line::of(Tone::Warn, format!("no scores from the scheduler: {missing}")));
    }
    let widest = why.nodes.iter().map(|place| super::builder::columns(place.node.as_str())).max().unwrap_or(0);
    for place in &why.nodes {
        page.blank();
        let (tone, text) = standing(place, why);
        // The score of a follower is -INFINITY until the other resource is promoted there.
        let score = place.score.filter(|_| !matches!(place.standing, PlacementStatus::Follows(_)));
        let score = score.map_or_else(String::new, |score| format!("  score {score}"));
        let start = Line::of(Tone::Accent, padded(place.node.as_str(), widest + 2));
        page.hanging(start, Line::of(tone, text).and(Tone::Dim, score));
        for reason in &place.reasons {
            put_reason(cluster, reason, place, page);
        }
        if !place.unpromoted.is_empty() {
            page.item(2, Line::of(Tone::Warn, "not promoted:"));
        }
        for reason in &place.unpromoted {
            put_reason(cluster, reason, place, page);
        }
    }
}

fn standing(place: &NodeAnswer, why: &WhyAnswer) -> (Tone, String) {
    match &place.standing {
        PlacementStatus::Runs(role) if why.fencing.as_ref() == Some(&place.node) => {
            (Tone::Bad, format!("{role}, node must be fenced first"))
        }
        PlacementStatus::Runs(role) if place.reasons.is_empty() => (labels::role_tone(role), role.to_string()),
        PlacementStatus::Runs(role) if place.reasons.iter().any(|reason| reason.cause.is_block()) => {
            (Tone::Bad, format!("{role}, blocked"))
        }
        PlacementStatus::Runs(role) => (Tone::Warn, format!("{role}, but would not stay here")),
        PlacementStatus::Starts if why.fencing.is_some() => (Tone::Warn, "would start here after fencing".to_owned()),
        PlacementStatus::Starts => (Tone::Good, "would start here".to_owned()),
        PlacementStatus::Could => (Tone::Plain, "could run here".to_owned()),
        PlacementStatus::Follows(with) => (Tone::Good, format!("can take over: follows {with} (Promoted)")),
        PlacementStatus::Away => (Tone::Warn, "cannot run here".to_owned()),
        PlacementStatus::Unknown => (Tone::Dim, "unknown".to_owned()),
    }
}

/// A reason, its constraint, and its fix.
fn put_reason(cluster: &Cluster, reason: &Reason, place: &NodeAnswer, page: &mut PageBuilder) {
    page.item(2, Line::plain(reason.description()));
    if let Some(constraint) = reason.constraint() {
        let origin = reason.origin().map_or_else(String::new, |left| format!(", {}", labels::left_over(left)));
        let age = reason.age().map_or_else(String::new, |age| format!(", at least {} old", span(age)));
        page.item(4, Line::of(Tone::Dim, format!("constraint {constraint}{origin}{age}")));
    }
    // The other resource is no problem if the node can take over, or if there is an earlier reason.
    let is_harmless = matches!(reason.cause, Cause::With { .. })
        && (matches!(place.standing, PlacementStatus::Follows(_)) || place.reasons.first() != Some(reason));
    if let Some(fix) = reason.fix_in_hatui(&place.node).filter(|_| !is_harmless).map(|fix| cluster.render(&fix)) {
        page.item(4, Line::of(Tone::Dim, "fix: ").and(Tone::Accent, fix));
    }
}
