//! The answers of `hatui what-if`, as JSON (`docs/reference/json/what-if.md`) and text.

use core::cmp::Reverse;
use core::slice;
use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::JsonError;
use super::plan::changes_to_json;
use crate::forecast::whatif::timing::FailoverTime;
use crate::forecast::whatif::{
    Answer, AnswerClaims, Matrix, MatrixRow, Question, ResourceOutcome, ServiceOutcome, interrupted,
};
use crate::model::claim::Verdict;
use crate::model::units::millis;
use crate::pages::matrix::{self, MatrixPlace};
use crate::session::{QueryKind, Session};
use crate::text::{CommandLayout, Line};

/// The version of the format; it rises when a key is removed or changes its meaning.
pub(crate) const WHAT_IF_VERSION: u32 = 1;

/// Up to this number, the answers are printed in full.
const FEW: usize = 3;

fn question_json(question: &Question) -> Value {
    let (kind, nodes, link, resource) = match question {
        Question::NodesDown(nodes) => ("node-down", nodes.as_slice(), None, None),
        Question::LinkDown(number) => ("link-down", &[][..], Some(number), None),
        Question::ResourceFails(id, node) => ("resource-fail", slice::from_ref(node), None, Some(id)),
        Question::Reboot(node) => ("reboot", slice::from_ref(node), None, None),
    };
    json!({ "kind": kind, "nodes": nodes, "link": link, "resource": resource })
}

fn service(service: &ServiceOutcome) -> Value {
    let nowhere = BTreeSet::new();
    let (outcome, then) = match &service.fate {
        ResourceOutcome::Unchanged => ("unchanged", Some(&service.now)),
        ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes) => ("recovered", Some(nodes)),
        ResourceOutcome::Fewer(nodes, _) => ("fewer", Some(nodes)),
        ResourceOutcome::Down => ("down", Some(&nowhere)),
        ResourceOutcome::Unknown => ("unknown", None),
    };
    json!({
        "id": service.id,
        "fence_device": service.fence_device,
        "now": service.now,
        "fate": outcome,
        "then": then,
    })
}

fn answer_json(session: &Session, matrix: &Matrix, row: &MatrixRow) -> Value {
    let claims = matrix.claims(&row.question);
    let claim = claims.whole(session.situation());
    let answer = row.answer.as_ref();
    let all = || answer.into_iter();
    let fences = all().flat_map(|answer| &answer.fences);
    let interrupted = all().flat_map(|answer| interrupted(answer, session.situation()));
    let reasons = all().flat_map(|answer| &answer.reasons);
    json!({
        "question": question_json(&row.question),
        "words": row.question.title(),
        "outlook": answer.map_or(Verdict::Unknown, |answer| answer.outlook).outlook(),
        "headline": answer.map(|answer| answer.headline(&claim)),
        "claim": claim,
        "quorum_kept": answer.and_then(|answer| answer.quorum),
        "fences": fences
            .map(|(node, action, why)| json!({ "node": node, "how": action, "why": why }))
            .collect::<Value>(),
        "services": all().flat_map(|answer| &answer.services).map(service).collect::<Value>(),
        "stays_down": answer.map_or_default(Answer::stays_down),
        "interrupted": interrupted
            .map(|(id, parts)| json!({ "service": id, "last": session.last_downtime(&parts) }))
            .collect::<Value>(),
        "reasons": reasons
            .map(|reason| json!({ "weight": reason.level.outlook(), "words": reason.description, "helps": reason.helps }))
            .collect::<Value>(),
        "changes": changes_to_json(answer.map_or_default(|answer| answer.changes.as_slice())),
        "time": answer.and_then(|answer| time_json(answer, &claims, session)),
        "budget_ms": answer.and_then(|answer| answer.budget).map(millis),
        "cib": answer.and_then(|answer| answer.revision).map(|version| version.to_string()),
    })
}

fn time_json(answer: &Answer, claims: &AnswerClaims, session: &Session) -> Option<Value> {
    let time = FailoverTime::of(answer, claims, None, session.situation())?;
    let phases = time.phases.iter().map(|phase| {
        let length = phase.length.as_ref();
        json!({
            "phase": phase.kind.to_string(),
            "least_ms": length.map(|length| millis(*length.start())),
            "most_ms": length.map(|length| millis(*length.end())),
            "basis": phase.basis,
        })
    });
    Some(json!({
        "text": time.summary(),
        "phases": phases.collect::<Value>(),
        "longest": time.lever(),
        "writes_pause": claims.paused_services(answer),
    }))
}

/// The answers as JSON, or the error before the first question.
pub fn what_if_json(session: &Session, kind: Result<QueryKind, JsonError<'_>>) -> String {
    let query = kind.ok().and_then(|kind| session.queries().of(kind));
    let matrix = query.map(|query| &query.matrix);
    let outlook = matrix.map_or(Verdict::Unknown, Matrix::outlook);
    let json = json!({
        "hatui-what-if": WHAT_IF_VERSION,
        "title": session.title(),
        "simulated": session.is_simulated(),
        "outlook": outlook.outlook(),
        "exit_code": outlook.exit_code(),
        "complete": matrix.map(Matrix::progress).is_some_and(|(done, total)| done == total),
        "asked": query.and_then(|query| query.node.as_ref()),
        "cib": matrix.and_then(Matrix::revision).map(|version| version.to_string()),
        "configuration_changed": matrix.is_some_and(Matrix::has_moved),
        "busy": matrix.map_or_default(Matrix::busy),
        "answers": matrix.into_iter().flat_map(|all| all.rows().iter().map(|row| answer_json(session, all, row))).collect::<Value>(),
        "error": kind.err(),
    });
    format!("{json:#}\n")
}

/// The answers as text of at most `width` columns; empty if no such question was asked.
///
/// A few answers are printed in full, the worst first. Many are printed as a table, with the reasons of those that are not fine.
pub fn what_if_lines(session: &Session, kind: QueryKind, width: usize, layout: CommandLayout) -> Vec<Line> {
    let Some(query) = session.queries().of(kind) else { return Vec::new() };
    let rows = query.matrix.rows();
    let is_grid = kind == QueryKind::Matrix && rows.len() > FEW;
    let mut worst_first: Vec<_> = rows.iter().enumerate().collect();
    worst_first.sort_by_key(|(_, row)| Reverse(row.answer.as_ref().map_or(Verdict::Unknown, |answer| answer.outlook)));
    let context = crate::pages::context(session);
    let pages = match kind {
        QueryKind::Reboots => vec![matrix::reboots(session, &context, width, layout)],
        _ if rows.len() > FEW => vec![matrix::page(session, &context, MatrixPlace::default(), width)],
        _ => worst_first.iter().map(|&(row, _)| matrix::answer(session, row, width, layout)).collect(),
    };
    let mut lines: Vec<Line> = Vec::new();
    for (index, page) in pages.into_iter().enumerate() {
        lines.extend((index > 0).then(Line::default));
        lines.extend(page.lines);
    }
    let answers = rows.iter().filter_map(|row| row.answer.as_ref()).filter(|_| is_grid);
    for answer in answers.filter(|answer| answer.outlook > Verdict::Healthy) {
        lines.push(Line::default());
        lines.push(Line::plain(format!("{}: {}", answer.question.title(), answer.outlook.outlook())));
        let reasons = answer.reasons.iter().filter(|reason| reason.level > Verdict::Healthy);
        lines.extend(reasons.map(|reason| Line::plain(format!("  {}", reason.description))));
    }
    lines
}
