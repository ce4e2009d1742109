//! The explanation of `hatui why`, as JSON (`docs/reference/json/why.md`) and text.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::JsonError;
use crate::forecast::why::answer::{NodeAnswer, PlacementStatus};
use crate::forecast::why::cause::{ChainLink, Reason};
use crate::model::cluster::findings::explanation::{ExplanationScope, IncidentExplanation};
use crate::model::{Cluster, Finding, NodeName, Rule};
use crate::pages::explanation::{put_all, put_summary, rendered};
use crate::pages::why::{errors_about, lack_of};
use crate::session::Session;
use crate::text::{CommandLayout, Line, PageBuilder, Tone};
use crate::wire::Stamp;

/// The version of the format; it rises when a key is removed or changes its meaning.
pub(crate) const WHY_VERSION: u32 = 1;

fn reasons(all: &[Reason], node: &NodeName) -> Value {
    let each = all.iter().map(|reason| {
        json!({
            "kind": reason.kind(),
            "resource": reason.resource,
            "words": reason.description(),
            "keeps_away": !reason.cause.is_preference(),
            "constraint": reason.constraint(),
            "left_by": reason.origin(),
            "age_s": reason.age().map(|age| age.as_secs()),
            "chain": reason.behind.iter().map(ChainLink::description).collect::<Value>(),
            "fix": reason.fix(node),
        })
    });
    each.collect()
}

fn link(ChainLink { node, reason }: &ChainLink) -> Value {
    json!({
        "node": node,
        "kind": reason.kind(),
        "resource": reason.resource,
        "words": reason.description(),
        "fix": reason.fix(node),
    })
}

fn wait(reason: &Reason, node: &NodeName) -> Value {
    json!({ "kind": reason.kind(), "words": reason.description(), "fix": reason.fix(node) })
}

fn split_brain(finding: &Finding) -> Value {
    json!({ "words": finding.description(), "fix": finding.fix().first() })
}

fn on_node(cluster: &Cluster, place: &NodeAnswer) -> Value {
    json!({
        "node": place.node,
        "standing": place.standing.word(),
        "role": if let PlacementStatus::Runs(role) = &place.standing { Some(role.word()) } else { None },
        "about": place.about,
        "score": place.score.map(|score| score.to_string()),
        "lacks": lack_of(cluster, place).map(|lack| json!({ "words": lack.description, "fix": lack.fix })),
        "reasons": reasons(&place.reasons, &place.node),
        "unpromoted": reasons(&place.unpromoted, &place.node),
        "waits": place.waits.iter().map(|reason| wait(reason, &place.node)).collect::<Value>(),
    })
}

/// The scores do not show a split brain, and would suggest to force the promotion.
fn split_brains(cluster: &Cluster) -> impl Iterator<Item = &Finding> {
    cluster.findings().iter().filter(|finding| finding.rule == Rule::DrbdSplitBrain)
}

fn incident(cluster: &Cluster, explanation: &IncidentExplanation) -> Value {
    let entries = explanation.entries.iter().map(|entry| {
        let quotes = entry.all_quotes().iter().map(|quote| &quote.line.description);
        json!({
            "kind": entry.kind.word(),
            "words": entry.title,
            "rule": entry.finding.map(|position| cluster.findings()[position].rule.id()),
            "quotes": quotes.collect::<Vec<_>>(),
            "steps": rendered(cluster, &explanation.steps_of(entry)),
        })
    });
    json!({ "entries": entries.collect::<Value>(), "steps": rendered(cluster, &explanation.steps()) })
}

/// The explanation for a resource, a node or the cluster as JSON, or the error before it.
pub fn why_json(session: &Session, scope: &ExplanationScope, error: Option<JsonError<'_>>) -> String {
    let (resource, node) = match scope {
        ExplanationScope::Resource(id) => (Some(id), None),
        ExplanationScope::Node(node) => (None, Some(node)),
        ExplanationScope::Cluster => (None, None),
    };
    let incidents = session.live().explanations(scope, session.now());
    let explanation = session.explanation().filter(|_| error.is_none());
    let why = explanation.and_then(|explanation| explanation.answer.as_ref());
    let json = json!({
        "hatui-why": WHY_VERSION,
        "title": session.title(),
        "simulated": session.is_simulated(),
        "resource": resource,
        "node": node,
        "incidents": incidents.iter().map(|own| incident(session.live(), own)).collect::<Value>(),
        "asked": explanation.and_then(|explanation| explanation.node.as_ref()),
        "cib": why.and_then(|why| why.revision).map(|version| version.to_string()),
        "no_scores": why.and_then(|why| why.missing.as_ref()),
        "fencing": why.and_then(|why| why.fencing.as_ref()),
        "split_brains": why.into_iter().flat_map(|_| split_brains(session.live())).map(split_brain).collect::<Value>(),
        "causes": why.into_iter().flat_map(|why| &why.causes).map(link).collect::<Value>(),
        "nodes": why.into_iter().flat_map(|why| &why.nodes).map(|place| on_node(session.live(), place)).collect::<Value>(),
        "errors": why.map(|why| errors_about(session.live(), why, session.now())).map(|all| super::json::machines::errors(&all)).unwrap_or(json!([])),
        "settings": explanation.map_or_default(|explanation| explanation.settings.as_slice()),
        "error": error,
    });
    format!("{json:#}\n")
}

/// The explanation as text of at most `width` columns; empty if there is none.
pub fn why_lines(session: &Session, width: usize, layout: CommandLayout) -> Vec<Line> {
    session
        .explanation()
        .map_or_default(|_| crate::pages::why::page(session, &crate::pages::context(session), width, layout))
        .lines
}

/// The whole page. If its beginning scrolls off a terminal of `rows`, the first cause and its fix are repeated at its end.
pub fn incident_lines(session: &Session, width: usize, rows: Option<usize>) -> Vec<Line> {
    let context = crate::pages::context(session);
    let mut lines = crate::pages::why::page(session, &context, width, CommandLayout::Whole).lines;
    // A command stays on one line, which the terminal wraps. The prompt takes the last row.
    let height: usize = lines.iter().map(|line| line.columns().div_ceil(width.max(1)).max(1)).sum();
    if rows.is_some_and(|rows| height >= rows)
        && let Some(first) = session.live().explanations(&session.explanation_scope(), session.now()).first()
    {
        let mut end = PageBuilder::with_layout(width, CommandLayout::Whole);
        put_summary(&context, first, &mut end);
        lines.push(Line::default());
        lines.extend(end.into_lines());
    }
    lines
}

/// The explanations of all open incidents below a heading; empty if there is none.
pub fn open_incident_lines(session: &Session, heading: Option<&str>, width: usize) -> Vec<Line> {
    let mut page = PageBuilder::with_layout(width, CommandLayout::Whole);
    if let Some(heading) = heading {
        page.heading(heading);
    }
    let is_empty = put_all(&crate::pages::context(session), &ExplanationScope::Cluster, &mut page).is_empty();
    if is_empty { Vec::new() } else { page.into_lines() }
}

/// The files that differ between each node in trouble and its peer.
pub fn file_diff_lines(cluster: &Cluster, now: Stamp) -> Vec<Line> {
    let mut lines = Vec::new();
    let troubles = &cluster.readiness().inspection.troubles;
    let troubled_nodes = cluster.troubled_nodes(now);
    let nodes: BTreeSet<_> = troubled_nodes.iter().map(|troubled| &troubled.node).collect();
    for node in nodes {
        if !troubles.iter().any(|one| one.troubled.node == *node && one.peer.is_some()) {
            lines.push(Line::of(Tone::Warn, format!("{node} not compared: no report from it, or from another node")));
        }
    }
    lines.extend(
        troubled_nodes.is_empty().then(|| Line::plain("nothing to compare: no operation has failed on a node")),
    );
    let mut shown = BTreeSet::new();
    for one in troubles {
        let (node, Some(peer)) = (&one.troubled.node, &one.peer) else { continue };
        for file in one.files.iter().filter(|file| shown.insert(&file.path)) {
            lines.extend([
                Line::of(Tone::Title, format!("--- {peer}:{}", file.path)),
                Line::of(Tone::Title, format!("+++ {node}:{}", file.path)),
            ]);
            let Some(sides) = &file.lines else {
                lines.push(Line::of(Tone::Dim, "not shown: it is no small text that every user may read"));
                continue;
            };
            let [old, new] =
                sides.each_ref().map(|side| side.iter().flat_map(|line| [line.as_str(), "\n"]).collect::<String>());
            let diff = similar::TextDiff::from_lines(&old, &new).unified_diff().context_radius(0).to_string();
            lines.extend(diff.is_empty().then(|| Line::of(Tone::Dim, "only secrets or white space differ")));
            lines.extend(diff.lines().map(|line| match line.as_bytes().first() {
                Some(b'-') => Line::of(Tone::Bad, line),
                Some(b'+') => Line::of(Tone::Good, line),
                _ => Line::plain(line),
            }));
        }
    }
    lines.extend(lines.is_empty().then(|| Line::plain("no file of a failed operation differs between the nodes")));
    lines
}
