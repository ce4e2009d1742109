//! The plan of `hatui provision`, as text and JSON (`docs/reference/json/provision.md`).

use core::time::Duration;

use serde_json::{Value, json};
use similar::TextDiff;

use super::JsonError;
use crate::model::Text;
use crate::model::units::{count, format_seconds, millis, size};
use crate::provision::failover_test::failover_test_estimate;
use crate::provision::spec::Spec;
use crate::provision::{
    Check, ExpectedDisk, Facts, FileRights, Input, Job, Level, MachineId, Phase, Plan, PlanState, Step, StepEffect,
    install_hint, signature, without_plain_secrets,
};
use crate::text::{Line, Tone};

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

/// The longest part of a file or of an input that is shown, in lines.
const MAX_LINES: usize = 40;

/// The checks, refusals first, then the steps of each phase by machine, with their commands and files.
pub fn provision_text(spec: &Spec, facts: &Facts, plan: &Plan) -> String {
    text(&provision_lines(spec, facts, plan, true))
}

/// The plan as text without commands and files, but with what is written to disks.
pub fn provision_summary(spec: &Spec, facts: &Facts, plan: &Plan) -> String {
    text(&provision_lines(spec, facts, plan, false))
}

/// The plan as lines. Without `details`, commands and files are left out, but not what is written to disks.
pub(crate) fn provision_lines(spec: &Spec, facts: &Facts, plan: &Plan, details: bool) -> Vec<Line> {
    let mut lines = vec![headline(spec, plan, plan.is_new.then(|| failover_test_estimate(spec, facts)))];
    if !plan.checks.is_empty() {
        lines.push(Line::default());
    }
    lines.extend(check_lines(&plan.checks));
    if !plan.is_refused() {
        lines.extend(step_lines(spec, facts, plan, details));
    }
    lines
}

/// The steps of each phase by machine.
pub fn step_lines(spec: &Spec, facts: &Facts, plan: &Plan, details: bool) -> Vec<Line> {
    let mut lines = Vec::new();
    for phase in Phase::ALL {
        let of_phase = || plan.steps.iter().filter(move |step| step.phase == phase);
        if of_phase().next().is_some() {
            lines.push(Line::default());
            put(&mut lines, Tone::Title, &format!("phase {}", phase.word()));
        }
        for place in spec.machine_ids() {
            let mut steps = of_phase().filter(|step| step.place == place).peekable();
            if steps.peek().is_some() {
                put(&mut lines, Tone::Accent, &format!("  {}", place.name(spec)));
            }
            for step in steps {
                let tone = if let Job::Erase(expected, _) = &step.job { disk_effect(expected).0 } else { Tone::Plain };
                put(&mut lines, tone, &format!("    {}", step.work.as_str()));
                if details {
                    for text in job_lines(spec, facts, step) {
                        put(&mut lines, Tone::Dim, &format!("      {text}"));
                    }
                }
                if let Job::Erase(expected, _) = &step.job {
                    put(&mut lines, tone, &format!("      {}", disk_effect(expected).1));
                }
            }
        }
    }
    lines
}

/// The first line of a plan. `test`: how long the failover test takes, if it follows.
pub(super) fn headline(spec: &Spec, plan: &Plan, test: Option<Duration>) -> Line {
    let steps = count(plan.steps.len(), "step");
    let count_at = |level| plan.checks.iter().filter(|check| check.level == level).count();
    let mut headline = match plan.state() {
        PlanState::Unknown => "unknown: a machine cannot be read".to_owned(),
        PlanState::Refused => "refused".to_owned(),
        PlanState::Done if spec.completion().is_some() && count_at(Level::Warning) > 0 => {
            format!("nothing to do for hatui; {} left", count(count_at(Level::Warning), "warning"))
        }
        PlanState::Done if spec.is_adopted && spec.completion().is_none() && plan.purpose.is_none() => {
            "as in its file".to_owned()
        }
        PlanState::Done => "nothing to do".to_owned(),
        PlanState::Drifted => format!("{} from its file", count(count_at(Level::Drift), "difference")),
        PlanState::Due => {
            let time = format_seconds((plan.estimate() + test.unwrap_or_default()).as_secs());
            format!("{steps}, about {time}{}", if test.is_some() { " with the failover test" } else { "" })
        }
    };
    if count_at(Level::Critical) > 0 {
        headline =
            format!("{headline}; {} for the next failover", count(count_at(Level::Critical), "critical finding"));
    } else if count_at(Level::Downtime) > 0 && !plan.is_refused() {
        headline += ", with downtime";
    }
    let purpose = plan.purpose.as_ref().map_or_default(|purpose| format!("{}: ", Text::new(purpose)));
    Line::of(Tone::Title, format!("{}: {purpose}{headline}", spec.name))
}

/// The checks as text, each with its fix.
pub fn checks_text(checks: &[Check]) -> String {
    text(&check_lines(checks))
}

pub(super) fn text(lines: &[Line]) -> String {
    lines.iter().map(|line| line.text() + "\n").collect()
}

/// A text without what could control the terminal.
pub(super) fn clean(text: &str) -> String {
    let mut lines = Vec::new();
    put(&mut lines, Tone::Plain, text);
    self::text(&lines)
}

/// Adds the lines of a text without what could control the terminal: files and facts come from the machines.
pub(super) fn put(lines: &mut Vec<Line>, tone: Tone, text: &str) {
    lines.extend(text.lines().map(|line| Line::of(tone, Text::new(&line.replace('\t', "    ")).trim_end())));
}

/// The checks as lines, each with its fix.
pub(crate) fn check_lines(checks: &[Check]) -> Vec<Line> {
    let mut lines = Vec::new();
    for (index, check) in checks.iter().enumerate() {
        if checks[..index].iter().any(|earlier| share_a_line(earlier, check)) {
            continue;
        }
        let others = checks[index + 1..].iter().filter(|later| share_a_line(check, later));
        let mut nodes: Vec<_> = [check].into_iter().chain(others).filter_map(|one| one.node.as_deref()).collect();
        nodes.dedup();
        let node = if nodes.is_empty() { String::new() } else { format!("{}: ", nodes.join(", ")) };
        let tone = match check.level {
            Level::Unread | Level::Refused | Level::Critical => Tone::Bad,
            Level::Warning | Level::Downtime | Level::Drift => Tone::Warn,
            Level::Note => Tone::Plain,
        };
        put(&mut lines, tone, &format!("{}: {node}{}", level(check.level), check.what));
        if !check.fix.is_empty() {
            // A note reports no problem, so it has no `fix:` label.
            let label = if check.level == Level::Note { "" } else { "fix: " };
            put(&mut lines, Tone::Dim, &format!("  {label}{}", check.fix));
        }
    }
    lines
}

/// Whether two warnings or notes differ only in their nodes.
fn share_a_line(one: &Check, other: &Check) -> bool {
    one.level >= Level::Warning
        && one.node.is_some() == other.node.is_some()
        && (one.level, &one.what, &one.fix) == (other.level, &other.what, &other.fix)
}

pub(super) fn level(level: Level) -> &'static str {
    match level {
        Level::Unread => "unreadable",
        Level::Refused => "refused",
        Level::Downtime => "downtime",
        Level::Critical => "critical",
        Level::Drift => "drift",
        Level::Warning => "warning",
        Level::Note => "note",
    }
}

/// The command of a step, or its file as a diff.
fn job_lines(spec: &Spec, facts: &Facts, step: &Step) -> Vec<String> {
    let mut lines = match &step.job {
        Job::Run(argv, _) | Job::Erase(_, argv) => vec![format!("$ {argv}")],
        Job::Install(packages) => vec![format!("$ {}", install_hint(packages))],
        Job::Write { path, mode, .. } => vec![format!("{path}, mode {mode:04o}")],
        Job::Remove(paths) => vec![format!("$ rm {}", paths.join(" "))],
        Job::Fetch { from, argv, path, mode } => {
            vec![format!("{path}, mode {mode:04o}: output of `{argv}` on {}", from.name(spec))]
        }
        Job::Carry { from, path, rights: FileRights { mode, owner }, .. } => {
            vec![format!("{path}, {owner}, mode {mode:04o}: as on {}", from.name(spec))]
        }
        Job::Await(limit, argv) => {
            vec![format!("until `{argv}` succeeds, at most {}", format_seconds(limit.as_secs()))]
        }
        Job::Connect => Vec::new(),
    };
    match (&step.job, step.job.input()) {
        (_, Input::Empty) => {}
        _ if let Some(edit) = step.file_edit() => lines.extend(edit.diff.lines().map(str::to_owned)),
        (Job::Write { path, .. }, Input::Text(new)) => {
            lines.extend(shortened(diff(old_text(facts, step.place, path), new).lines().map(str::to_owned)));
        }
        (_, Input::Text(input)) => lines.extend(shortened(indented(&without_plain_secrets(input)))),
        (_, Input::Hidden(_) | Input::Secret(_)) => lines.push("(secret content)".to_owned()),
    }
    lines
}

/// The first lines, and how many are left out.
fn shortened(lines: impl Iterator<Item = String>) -> Vec<String> {
    let mut lines: Vec<_> = lines.collect();
    let more = lines.len().saturating_sub(MAX_LINES);
    // One line more is no longer than the remark.
    if more > 1 {
        lines.truncate(MAX_LINES);
        lines.push(format!("({more} more lines: see --json)"));
    }
    lines
}

/// The lines of an input. XML gets the indentation of its elements.
fn indented(input: &str) -> impl Iterator<Item = String> {
    let mut depth = 0_usize;
    input.lines().map(str::trim).map(move |line| {
        let is_end = line.starts_with("</");
        depth = depth.saturating_sub(usize::from(is_end));
        let shown = format!("< {:width$}{line}", "", width = depth * 2);
        let opens = line.starts_with('<') && !is_end && !line.ends_with("/>") && !line.contains("</");
        depth += usize::from(opens);
        shown
    })
}

/// Size, serial number and content of a disk.
pub(super) fn disk_text(expected: &ExpectedDisk) -> String {
    let mut disk = Vec::new();
    if expected.size > 0 {
        disk.push(size(expected.size / 1024));
    }
    if !expected.serial.is_empty() {
        disk.push(format!("serial {}", expected.serial));
    }
    disk.push(if expected.signatures.is_empty() {
        "blank".to_owned()
    } else {
        signature::kinds(&expected.signatures).join(", ")
    });
    disk.join(", ")
}

/// What a step does to a disk, and how serious that is.
pub(super) fn disk_effect(expected: &ExpectedDisk) -> (Tone, String) {
    let (tone, effect) = match (expected.signatures.is_empty(), expected.is_kept) {
        (true, _) => (Tone::Warn, "writes to"),
        (false, true) => (Tone::Warn, "keeps the files, and writes to the end of"),
        (false, false) => (Tone::Bad, "destroys all data on"),
    };
    (tone, format!("{effect} {} ({})", expected.path, disk_text(expected)))
}

fn old_text<'a>(facts: &'a Facts, place: MachineId, path: &str) -> &'a str {
    facts.machine(place).and_then(|machine| machine.text(path)).unwrap_or_default()
}

fn diff(old: &str, new: &str) -> String {
    without_plain_secrets(&TextDiff::from_lines(old, new).unified_diff().context_radius(2).to_string())
}

/// The checks as JSON.
pub(super) fn checks_json(checks: &[Check]) -> Value {
    let check = |check: &Check| json!({ "level": level(check.level), "node": check.node, "words": check.what, "helps": check.fix });
    checks.iter().map(check).collect()
}

/// The plan as JSON.
pub fn provision_json(spec: &Spec, facts: &Facts, plan: &Plan) -> String {
    format!("{:#}\n", plan_json(spec, facts, plan))
}

pub(super) fn plan_json(spec: &Spec, facts: &Facts, plan: &Plan) -> Value {
    let step = |step: &Step| {
        json!({
            "phase": step.phase.word(),
            "node": step.place.node(spec).map(|node| &node.name),
            "machine": step.place.name(spec),
            "words": step.description,
            "after": step.after,
            "lasts_ms": millis(step.lasts),
            "effect": step.effect().map(|effect| match effect {
                StepEffect::Formats => "formats",
                StepEffect::Irreversible => "irreversible",
                StepEffect::Destroys => "destroys",
            }),
            "job": job(spec, facts, step),
        })
    };
    json!({
        "hatui_provision": VERSION,
        "cluster": spec.name,
        "state": plan.state().word(),
        "lasts_ms": millis(plan.estimate()),
        "failover_test": plan.is_new && !plan.is_refused(),
        "failover_test_ms": (plan.is_new && !plan.is_refused()).then(|| millis(failover_test_estimate(spec, facts))),
        "checks": checks_json(&plan.checks),
        "steps": plan.steps.iter().map(step).collect::<Value>(),
        "error": null,
    })
}

/// An error before the plan, in the JSON format of the plan.
pub fn provision_error_json(failed: JsonError<'_>) -> String {
    let json = json!({
        "hatui_provision": VERSION,
        "cluster": null,
        "state": "unknown",
        "lasts_ms": null,
        "failover_test": false,
        "failover_test_ms": null,
        "checks": [],
        "steps": [],
        "error": failed,
    });
    format!("{json:#}\n")
}

fn job(spec: &Spec, facts: &Facts, step: &Step) -> Value {
    let input = if let Input::Text(text) = step.job.input() { Some(text.as_str()) } else { None };
    match &step.job {
        Job::Run(argv, _) => {
            json!({ "kind": "run", "argv": argv.as_slice(), "input": input.map(without_plain_secrets) })
        }
        Job::Erase(disk, argv) => json!({
            "kind": "erase",
            "argv": argv.as_slice(),
            "disk": disk.path,
            "bytes": disk.size,
            "serial": disk.serial,
            "signatures": signature::kinds(&disk.signatures),
            "content": disk.signatures,
            "keeps_data": disk.is_kept,
        }),
        Job::Install(packages) => json!({ "kind": "install", "packages": packages }),
        Job::Write { path, mode, .. } => json!({
            "kind": "write",
            "path": path,
            "mode": format!("{mode:04o}"),
            "content": input.map(without_plain_secrets),
            "diff": input.map(|new| diff(old_text(facts, step.place, path), new)),
        }),
        Job::Remove(paths) => json!({ "kind": "remove", "paths": paths }),
        Job::Fetch { from, argv, path, mode } => json!({
            "kind": "fetch",
            "from": from.name(spec),
            "argv": argv.as_slice(),
            "path": path,
            "mode": format!("{mode:04o}"),
        }),
        Job::Carry { from, path, rights: FileRights { mode, .. }, .. } => {
            json!({ "kind": "fetch", "from": from.name(spec), "argv": ["cat", path], "path": path, "mode": format!("{mode:04o}") })
        }
        Job::Await(limit, argv) => json!({ "kind": "await", "argv": argv.as_slice(), "limit_ms": millis(*limit) }),
        Job::Connect => json!({ "kind": "connect" }),
    }
}
