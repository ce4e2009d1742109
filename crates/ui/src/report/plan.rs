//! An action with its preview and result, as JSON (`docs/reference/json/plan.md`) and text.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::JsonError;
use crate::action::Danger;
use crate::action::plan::{ActionPlan, ActionStep, StepNode, Undo};
use crate::action::review::SummaryLevel;
use crate::forecast::preview::{Preview, phrase};
use crate::forecast::settle::{Forecast, ForeseenFailure};
use crate::model::claim::Claim;
use crate::model::phrases::DATA_LOSS;
use crate::model::tools::listing::ConfigDifference;
use crate::model::units::millis;
use crate::model::{Change, Finding, Simulation};
use crate::session::Session;
use crate::session::actions::{CurrentAction, Stage};
use crate::situation::remark::{Remark, RemarkLevel};
use crate::text::{Line, Tone};

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 2;

pub(super) fn changes_to_json(changes: &[Change]) -> Value {
    let to_json = |change: &Change| {
        json!({
            "action": change.kind.word(),
            "resource": change.resource,
            "from": change.from,
            "to": change.to,
            "blocked": change.blocked,
            "words": phrase(change),
        })
    };
    changes.iter().map(to_json).collect()
}

fn preview_json(session: &Session, plan: Option<&ActionPlan>, preview: &Preview) -> Value {
    let changes_json = |simulation: &Simulation| changes_to_json(simulation.changes.as_deref().unwrap_or_default());
    let nodes = preview.simulation.iter().flat_map(|simulation| &simulation.nodes);
    let last = plan.and_then(|plan| session.last_duration(&plan.intent));
    let mut stays_down: BTreeSet<_> = preview.stays_down(session.situation()).into_iter().collect();
    stays_down.extend(plan.into_iter().flat_map(|plan| plan.stopped_by_drbd(session.situation())));
    let claim = plan.map(|plan| preview.undisturbed(plan, session.situation()));
    let findings = plan.into_iter().flat_map(|plan| plan.findings_of_target(session.situation()));
    json!({
        "cib": preview.revision.map(|version| version.to_string()),
        "missing": preview.missing,
        "nodes": nodes.map(|(node, task, _)| (node, task)).collect::<Vec<_>>(),
        "changes": changes_to_json(preview.changes()),
        "then": preview.cleared.as_ref().map(changes_json),
        "then_unknown": preview.then_unknown,
        "stays_down": stays_down,
        "order": preview.order(),
        "claim": claim,
        "write_pause": claim.as_ref().and_then(Claim::write_pause),
        "findings": findings.map(finding_json).collect::<Value>(),
        "dry_run": preview.dry_run,
        "budget_ms": preview.budget(session.situation()).map(millis),
        "last": last.map(|past| json!({ "took_ms": past.took_ms, "down": past.down, "service": past.service })),
    })
}

fn finding_json(finding: &Finding) -> Value {
    json!({
        "rule": finding.rule.id(),
        "subject": finding.subject.to_string(),
        "severity": finding.severity.word(),
        "title": finding.title,
    })
}

fn forecast_json(forecast: &Forecast) -> Value {
    let failures = forecast.failures.iter().map(|ForeseenFailure { resource, task, node, reason, .. }| {
        json!({ "resource": resource, "operation": task.word(), "node": node, "reason": reason })
    });
    let old_copies = forecast.old_copies.iter().map(|old| json!({ "resource": old.name, "node": old.node }));
    let placements = forecast.placements.iter().flat_map(|(id, places)| {
        places.iter().map(move |(node, role)| json!({ "resource": id, "node": node, "role": role.word() }))
    });

    let after_reboot = forecast.after_reboot.as_ref().and_then(|answer| answer.as_ref().ok()).map(|itinerary| {
        let interrupted: Vec<_> = itinerary.at_returns().map(|one| &one.service).collect();
        json!({ "interrupted": interrupted, "failure": itinerary.failure.as_ref().map(|failure| &failure.cause) })
    });
    json!({
        "settled": forecast.doubt().is_none(),
        "later": changes_to_json(&forecast.later),
        "deferred": changes_to_json(forecast.deferred_changes()),
        "interrupted": forecast.interrupted,
        "down": forecast.down,
        "fenced": forecast.fenced,
        "failures": failures.collect::<Value>(),
        "endangered": forecast.endangered.keys().collect::<Vec<_>>(),
        "old_copies": old_copies.collect::<Value>(),
        "placements": placements.collect::<Value>(),
        "after_reboot": after_reboot,
    })
}

fn verdict_json(current: &CurrentAction) -> Option<Value> {
    let Stage::Over { verdict, course, .. } = &current.stage else { return None };
    let outage = course.as_ref();
    let now = outage.map_or_default(|outage| outage.ended.unwrap_or(outage.began + verdict.took));
    let down = outage.into_iter().flat_map(|outage| &outage.down).map(|(id, downtime)| {
        let down = downtime.span(now.max(downtime.from.latest));
        json!({ "service": id, "least_ms": millis(down.least()), "most_ms": millis(down.most()) })
    });
    let marks = outage.into_iter().flat_map(|outage| outage.marks.iter().map(move |mark| (mark, outage.began)));
    Some(json!({
        "outcome": verdict.outcome.word(),
        "took_ms": millis(verdict.took),
        "notes": verdict.notes,
        "down": down.collect::<Value>(),
        "unknown_ms": millis(current.unseen),
        "outage": current.outage,
        "phases": marks
            .map(|(mark, began)| (mark.phase.word(), &mark.of, millis(mark.at.since(began))))
            .collect::<Vec<_>>(),
    }))
}

/// The current action as JSON, or the error before its plan.
pub fn plan_json(session: &Session, error: Option<JsonError<'_>>) -> String {
    let current = session.actions().current().filter(|_| error.is_none());
    let stage = current.map(|current| &current.stage);
    let plan = stage.and_then(Stage::plan);
    let refusal = if let Some(Stage::Refused { refusal, .. }) = stage { Some(refusal) } else { None };
    let remarks = || plan.into_iter().flat_map(|plan| &plan.remarks);
    let is_unconfirmed = matches!(stage, Some(Stage::Ready { .. }));
    let by_preview = remarks()
        .filter(|remark| remark.level == RemarkLevel::Refuse || (is_unconfirmed && remark.consequence().is_some()));
    let refused = refusal.into_iter().flat_map(|refusal| &refusal.reasons).chain(by_preview);
    let refused: Vec<Value> = refused.map(|reason| json!({ "words": reason.text, "helps": reason.fix })).collect();
    let state = match stage {
        None => "unknown",
        Some(Stage::Refused { .. }) => "refused",
        Some(_) if !refused.is_empty() => "refused",
        Some(Stage::Previewing { .. }) => "previewing",
        Some(Stage::Ready { .. }) => "ready",
        Some(Stage::Running { .. }) => "running",
        Some(Stage::Over { .. }) => "over",
    };
    let confirmation = plan.map(|plan| &plan.confirmation);
    let preview = match stage {
        Some(Stage::Ready { preview, .. } | Stage::Running { preview, .. }) => {
            Some(preview_json(session, plan, preview))
        }
        _ => None,
    };
    let json = json!({
        "hatui_plan": VERSION,
        "simulated": session.is_simulated(),
        "cluster": session.title(),
        "title": plan.map(|plan| &plan.title).or(refusal.map(|refusal| &refusal.title)).map_or("", String::as_str),
        "state": state,
        "headline": stage.and_then(|stage| headline(session, stage)),
        "refused": refused,
        "danger": confirmation.map(|confirmation| confirmation.danger.word()),
        "confirm": confirmation.filter(|required| required.danger > Danger::Confirm).map(|required| &required.name),
        "consequences": plan.filter(|plan| !plan.refused()).map_or_default(ActionPlan::consequences),
        "remarks": remarks().map(remark).collect::<Value>(),
        "commands": plan
            .into_iter()
            .flat_map(|plan| plan.steps.iter().map(move |step| command(plan, step)))
            .collect::<Value>(),
        "differences": session.edit_differences().iter().map(difference).collect::<Value>(),
        "preview": preview,
        "forecast": plan.and_then(|plan| plan.forecast.as_deref()).map(forecast_json),
        "undo": plan.and_then(|plan| match &plan.undo {
            Undo::By(intent) => Some(intent.title()),
            Undo::Words(description) => Some(description.clone()),
            Undo::No(_) => None,
        }),
        "verdict": current.and_then(verdict_json),
        "error": error,
    });
    format!("{json:#}\n")
}

/// The worst line of a refusal, a preview or a verdict.
fn headline(session: &Session, stage: &Stage) -> Option<String> {
    match stage {
        Stage::Refused { refusal, .. } => Some(refusal.reasons.first()?.text.clone()),
        Stage::Ready { plan, preview } => Some(session.preview_summary(plan, preview).headline()?.text().to_owned()),
        Stage::Over { verdict, .. } => Some(verdict.headline()),
        Stage::Previewing { .. } | Stage::Running { .. } => None,
    }
}

fn difference(line: &ConfigDifference) -> Value {
    json!({ "kind": line.kind.word(), "id": line.entry, "depth": line.depth, "text": line.text })
}

fn remark(remark: &Remark) -> Value {
    json!({ "level": remark.level.word(), "words": remark.text, "helps": remark.fix })
}

fn command(plan: &ActionPlan, step: &ActionStep) -> Value {
    let node = if let StepNode::Node(node) = &step.at { node } else { &plan.asked.1 };
    json!({ "words": step.description, "node": node, "argv": step.argv.as_slice() })
}

/// The current action as lines of at most `width` columns. Commands and fixes are not wrapped.
pub fn plan_lines(session: &Session, width: usize) -> Vec<Line> {
    let page = crate::pages::action::page(session, width, crate::text::CommandLayout::Whole, false);
    // A refusal and a verdict begin with the action; a preview has it only in the frame of the page.
    let is_preview = session.actions().current().is_some_and(|current| matches!(current.stage, Stage::Ready { .. }));
    let title = is_preview.then(|| Line::of(Tone::Title, format!("Preview: {}", page.title)));
    // The fixed lines are the keys for the confirmation, which do not work here.
    let lines = page.lines.into_iter().skip(page.fixed).skip_while(|line| line.0.is_empty());
    title.into_iter().chain(lines).collect()
}

/// The dangers, interruptions and warnings of the current preview, the worst first.
pub fn warning_lines(session: &Session) -> Vec<Line> {
    let Some(Stage::Ready { plan, preview }) = session.actions().current().map(|current| &current.stage) else {
        return Vec::new();
    };
    let mut lines = Vec::new();
    for line in session.preview_summary(plan, preview).into_lines() {
        let level = match line.level {
            SummaryLevel::Refusal
            | SummaryLevel::LostData
            | SummaryLevel::Consequence
            | SummaryLevel::Outage
            | SummaryLevel::Danger => RemarkLevel::Raise,
            SummaryLevel::Interruption | SummaryLevel::Warning => RemarkLevel::Warn,
            SummaryLevel::NoInterruption | SummaryLevel::Note => continue,
        };
        let tone = if level == RemarkLevel::Raise { Tone::Bad } else { Tone::Warn };
        let mut label = Line::of(tone, level.word()).then(": ");
        if line.level == SummaryLevel::LostData {
            label = label.and(Tone::Differs, DATA_LOSS).then(" ");
        }
        lines.push(label.then(line.description));
        lines.extend(line.helps.map(|fix| Line::plain(format!("  fix: {fix}"))));
    }
    lines
}
