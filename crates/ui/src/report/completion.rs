//! The plan of `hatui provision complete`: its changes, the diff of each file, and how to undo them.

use serde_json::{Value, json};

use super::provision::{checks_json, plan_json, put};
use crate::provision::complete::{Outline, PlannedChange};
use crate::provision::completion::Part;
use crate::provision::spec::Spec;
use crate::provision::{ApplyOutcome, Facts, Plan};
use crate::text::{Line, Tone};

/// Each diff once, with the nodes that get it.
pub(super) fn diff_lines(spec: &Spec, plan: &Plan) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    for (index, step) in plan.steps.iter().enumerate() {
        let Some(edit) = step.file_edit() else { continue };
        if plan.steps[..index].iter().any(|earlier| earlier.file_edit() == step.file_edit()) {
            continue;
        }
        let alike = plan.steps.iter().filter(|other| other.file_edit() == step.file_edit());
        let nodes: Vec<&str> = alike.map(|other| other.place.name(spec)).collect();
        lines.push(Line::default());
        put(&mut lines, Tone::Title, &format!("{} on {}", edit.path, nodes.join(", ")));
        for line in edit.diff.lines() {
            let tone = match line.chars().next() {
                Some('+') => Tone::Good,
                Some('-') => Tone::Bad,
                _ => Tone::Dim,
            };
            put(&mut lines, tone, line);
        }
    }
    lines
}

/// The last change comes first, because it may rely on the earlier ones.
pub fn undo_lines(changes: &[PlannedChange], is_unfinished: bool) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    if changes.is_empty() && is_unfinished {
        put(&mut lines, Tone::Title, "The run has begun no change, so the cluster is unchanged.");
    } else if !changes.is_empty() {
        put(
            &mut lines,
            Tone::Title,
            if is_unfinished {
                "The run has begun these changes. To undo them, go from the top:"
            } else {
                "To undo the changes, go from the top:"
            },
        );
    }
    for change in changes.iter().rev() {
        put(&mut lines, Tone::Plain, &change.what);
        put(&mut lines, Tone::Dim, &format!("  undo: {}", change.undo));
    }
    if is_unfinished && changes.iter().any(|change| matches!(change.part, Part::Corosync | Part::ThirdVote)) {
        put(
            &mut lines,
            Tone::Title,
            "If the run ended during the restart, the cluster is down until you run the same command again.",
        );
    }
    lines
}

/// The JSON of a plan, with its changes. `outcome`: `None` if it has not run.
pub fn completion_json(spec: &Spec, facts: &Facts, plan: &Plan, outcome: Option<&ApplyOutcome>) -> String {
    let mut json = plan_json(spec, facts, plan);
    let changes = Outline::of(spec, facts).changes.into_iter();
    json["changes"] =
        changes.map(|change| json!({ "part": change.part.word(), "what": change.what, "undo": change.undo })).collect();
    json["result"] = match outcome {
        None => Value::Null,
        Some(ApplyOutcome::Done) => json!({ "state": "done", "cause": null, "checks": [] }),
        Some(ApplyOutcome::Cancelled) => json!({ "state": "cancelled", "cause": null, "checks": [] }),
        Some(ApplyOutcome::Failed(why)) => json!({ "state": "failed", "cause": why, "checks": [] }),
        Some(ApplyOutcome::Unknown(why)) => json!({ "state": "unknown", "cause": why, "checks": [] }),
        Some(ApplyOutcome::Refused(checks)) => {
            json!({ "state": "refused", "cause": null, "checks": checks_json(checks) })
        }
    };
    format!("{json:#}\n")
}
