//! The first screen of a provisioning plan: what is destroyed, what is interrupted, what is made, and how long it takes.

use std::collections::BTreeSet;

use super::completion::diff_lines;
use super::provision::{check_lines, disk_text, headline, text};
use crate::model::Text;
use crate::model::units::count;
use crate::provision::complete::Outline;
use crate::provision::failover_test::failover_test_estimate;
use crate::provision::platforms::ListedMachine;
use crate::provision::spec::{Node, Spec, Value, Volume};
use crate::provision::{Facts, Job, Level, Medium, Phase, Plan, Step, StepEffect, is_new_machine};
use crate::text::{Line, Tone};

/// The width of the labels.
const LABEL: usize = 13;

/// A plan with at most this many steps lists them.
const FEW_STEPS: usize = 8;

/// The first screen of a plan. `tests_failover`: whether the failover test follows.
pub fn overview_text(spec: &Spec, facts: &Facts, plan: &Plan, tests_failover: bool) -> String {
    text(&overview_lines(spec, facts, plan, tests_failover))
}

/// The consequences of a plan, the worst first, and then its checks. `tests_failover`: whether the failover test follows.
pub fn overview_lines(spec: &Spec, facts: &Facts, plan: &Plan, tests_failover: bool) -> Vec<Line> {
    overview_with_machines(spec, facts, plan, tests_failover, &[])
}

/// The same, with the machines that the fence agent has listed.
pub(crate) fn overview_with_machines(
    spec: &Spec,
    facts: &Facts,
    plan: &Plan,
    tests_failover: bool,
    listed: &[ListedMachine],
) -> Vec<Line> {
    let mut lines = vec![headline(spec, plan, tests_failover.then(|| failover_test_estimate(spec, facts)))];
    let mut checks = plan.checks.clone();
    if !plan.is_refused() && !plan.steps.is_empty() {
        lines.push(Line::default());
        let with_effect = |effect| plan.steps.iter().filter(move |step| step.effect() == Some(effect));
        let described = |effect| with_effect(effect).map(with_disk).collect::<Vec<_>>();
        let downtimes = checks
            .extract_if(.., |check| check.level == Level::Downtime || plan.unknown_downtime.as_ref() == Some(check));
        let downtimes =
            downtimes.map(|check| check.node.map_or(check.what.clone(), |node| format!("{node}: {}", check.what)));
        let test = tests_failover.then(|| "the new service, by its failover test: nodes are powered off".to_owned());
        let mut formatted: Vec<String> =
            with_effect(StepEffect::Formats).filter_map(|step| formatted_disk(spec, step)).collect();
        formatted.dedup();
        row(&mut lines, "destroys", Tone::Bad, &or_nothing(described(StepEffect::Destroys)));
        row(&mut lines, "cannot undo", Tone::Warn, &described(StepEffect::Irreversible));
        row(&mut lines, "interrupts", Tone::Warn, &or_nothing(downtimes.chain(test).collect()));
        row(&mut lines, "formats", Tone::Warn, &formatted);
        if plan.steps.iter().any(Step::asks_fence_device) {
            row(&mut lines, "fences", Tone::Plain, &plugs(spec, listed));
        }
        let changes = spec.completion().map_or_default(|_| Outline::of(spec, facts).changes);
        if !changes.is_empty() {
            let texts: Vec<String> = changes.into_iter().map(|change| change.what).collect();
            row(&mut lines, "changes", Tone::Plain, &texts);
        } else if plan.steps.len() <= FEW_STEPS || plan.purpose.is_some() {
            row(
                &mut lines,
                "steps",
                Tone::Plain,
                &plan.steps.iter().map(|step| step.description.clone()).collect::<Vec<_>>(),
            );
        } else {
            row(&mut lines, "makes", Tone::Plain, &made(&spec.anchored_by(facts), facts, plan));
            row(&mut lines, "changes", Tone::Plain, &changed(spec, plan));
        }
    }
    if !checks.is_empty() {
        lines.push(Line::default());
    }
    lines.extend(check_lines(&checks));
    if !plan.is_refused() {
        lines.extend(diff_lines(spec, plan));
    }
    lines
}

/// Each node with its plug, and the name of the machine that has this plug.
fn plugs(spec: &Spec, listed: &[ListedMachine]) -> Vec<String> {
    let describe = |node: &Node| {
        let Value::Plain(plug) = *spec.fencing.as_ref()?.parameters_of(&node.name).get("plug")? else { return None };
        let machine = ListedMachine::name_of(listed, plug)
            .map_or_else(|| "name unknown".to_owned(), |name| format!("the machine {name}"));
        Some(format!("{} by plug {plug} ({machine})", node.name))
    };
    spec.nodes.iter().filter_map(describe).collect()
}

/// How to reach each ready service.
pub fn connection_lines(spec: &Spec) -> Vec<String> {
    spec.volumes.iter().filter_map(Volume::connection).collect()
}

const NOTHING: &str = "nothing";

fn or_nothing(items: Vec<String>) -> Vec<String> {
    if items.is_empty() { vec![NOTHING.to_owned()] } else { items }
}

/// Adds a line for each item. The first has the label.
fn row(lines: &mut Vec<Line>, label: &str, tone: Tone, items: &[String]) {
    for (index, item) in items.iter().enumerate() {
        let label = if index == 0 { format!("{label}:") } else { String::new() };
        let tone = if item == NOTHING { Tone::Good } else { tone };
        lines.push(Line::of(Tone::Label, format!("{label:LABEL$}")).and(tone, Text::new(item).to_string()));
    }
}

/// The description of a step, with the disk that it writes to.
fn with_disk(step: &Step) -> String {
    match &step.job {
        Job::Erase(disk, _) => format!("{}; the disk: {}", step.description, disk_text(disk)),
        _ => step.description.clone(),
    }
}

/// `None` for the replicated device, which has no size of its own.
fn formatted_disk(spec: &Spec, step: &Step) -> Option<String> {
    let Job::Erase(disk, _) = &step.job else { return None };
    (disk.size > 0).then(|| {
        format!("{}: {} ({})", step.place.name(spec), disk.path.trim_start_matches("/dev/disk/by-id/"), disk_text(disk))
    })
}

/// The machines, the cluster and the services that do not exist yet.
fn made(spec: &Spec, facts: &Facts, plan: &Plan) -> Vec<String> {
    let mut items = Vec::new();
    let is_built = plan.steps.iter().any(|step| step.phase == Phase::Service);
    let new = spec.nodes.iter().filter(|node| is_built && is_new_machine(spec, facts, node));
    let system = Medium::of(spec, facts).title().map_or_default(|title| format!(", with {title}"));
    items.extend(new.map(|node| format!("the machine {} at {}{system}", node.name, node.address)));
    let module = spec.module.as_ref().filter(|_| plan.steps.iter().any(Step::builds_drbd));
    items.extend(module.map(|module| format!("the module DRBD {}, built from source", module.version)));
    let new_volumes = spec.volumes.iter().filter(|volume| is_built && !facts.manages(&volume.name));
    for volume in new_volumes {
        let copies: Vec<_> = volume.nodes.iter().map(|index| spec.nodes[*index].name.as_str()).collect();
        let (name, filesystem) = (&volume.name, volume.filesystem.word());
        items.push(format!("the volume {name}: {filesystem} at {}, on {}", volume.mount, copies.join(", ")));
        let address = volume.service.address.map(|net| net.to_string());
        let parts: Vec<_> =
            address.into_iter().chain(volume.service.summary()).chain(volume.service.units.iter().cloned()).collect();
        items.extend((!parts.is_empty()).then(|| format!("its service: {}", parts.join(", "))));
    }
    items
}

/// How much changes on which machines.
fn changed(spec: &Spec, plan: &Plan) -> Vec<String> {
    let (mut packages, mut files, mut machines) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for step in &plan.steps {
        machines.insert(step.place);
        match &step.job {
            Job::Install(names) => packages.extend(names),
            Job::Write { path, .. } | Job::Fetch { path, .. } | Job::Carry { path, .. } => files.extend([path]),
            Job::Remove(paths) => files.extend(paths),
            _ => {}
        }
    }
    let counts = [(packages.len(), "package"), (files.len(), "file")].into_iter().filter(|(number, _)| *number > 0);
    let counts: Vec<_> =
        counts.map(|(number, noun)| count(number, noun)).chain(["the configuration".to_owned()]).collect();
    let names: Vec<_> = machines.into_iter().map(|place| place.name(spec)).collect();
    vec![format!("{} of {}", counts.join(", "), names.join(", "))]
}
