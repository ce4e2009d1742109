//! The reports of provisioning for a released [`Spec`].

use crate::provision::{Apply, Facts, FailoverTest, Job, MachineId, Plan, Spec, TestPart, Value};
use crate::report::provision::{disk_effect, disk_text, put};
use crate::report::{applying, failover_test as test_report, provision};
use crate::text::{Line, Tone};
use crate::wire::Stamp;

/// The checks, refusals first, then the steps of each phase by machine, with their commands and files.
pub fn provision_text(spec: &Spec, facts: &Facts, plan: &Plan) -> String {
    provision::provision_text(&spec.working(), facts, plan)
}

/// The plan as text without commands and files, but with what is written to disks.
pub fn provision_summary(spec: &Spec, facts: &Facts, plan: &Plan) -> String {
    provision::provision_summary(&spec.working(), facts, plan)
}

/// The plan as lines. Without `details`, commands and files are left out, but not what is written to disks.
pub fn provision_lines(spec: &Spec, facts: &Facts, plan: &Plan, details: bool) -> Vec<Line> {
    provision::provision_lines(&spec.working(), facts, plan, details)
}

/// What a new cluster will be, in short: first the disks whose content is lost.
pub fn answer_lines(spec: &Spec, plan: &Plan) -> Vec<Line> {
    let mut lines = Vec::new();
    for (index, node) in spec.nodes.iter().enumerate() {
        let written = plan.steps.iter().find_map(|step| match &step.job {
            // The replicated device has no size of its own.
            Job::Erase(expected, _) if step.place == MachineId::Node(index) && expected.size > 0 => Some(expected),
            _ => None,
        });
        if let Some(expected) = written {
            let text = format!("Will be formatted: {} on {} ({})", expected.path, node.name, disk_text(expected));
            put(&mut lines, disk_effect(expected).0, &text);
        }
    }
    for node in &spec.nodes {
        let device = if let Some(Value::Plain(ip)) =
            spec.fencing.as_ref().and_then(|agent| agent.nodes.get(&node.name)?.get("ip"))
        {
            format!(", fence device {ip}")
        } else {
            String::new()
        };
        put(&mut lines, Tone::Plain, &format!("{}: {}{device}", node.name, node.address));
    }
    let address = spec
        .volumes
        .first()
        .and_then(|volume| volume.service.address)
        .map_or_else(|| "none".to_owned(), |net| net.to_string());
    put(&mut lines, Tone::Plain, &format!("Service address: {address}"));
    lines
}

/// The plan as JSON.
pub fn provision_json(spec: &Spec, facts: &Facts, plan: &Plan) -> String {
    provision::provision_json(&spec.working(), facts, plan)
}

/// One line per machine: its current step, the elapsed and the usual time, and the last line of its output. Lines are cut at
/// `width` columns.
pub fn progress_lines(spec: &Spec, apply: &Apply, now: Stamp, width: usize) -> Vec<String> {
    applying::progress_lines(&spec.working(), apply, now, width)
}

/// What a failover test with these parts does to the service.
pub fn outages_text(spec: &Spec, parts: &[TestPart]) -> String {
    test_report::outages_text(&spec.working(), parts)
}

/// The passed tests with their downtimes, what was not as expected or not tested, and what to improve.
pub fn failover_test_text(spec: &Spec, failover_test: &FailoverTest, now: Stamp, is_markdown: bool) -> String {
    test_report::failover_test_text(&spec.working(), failover_test, now, is_markdown)
}

/// The result of a failover test as JSON.
pub fn failover_test_json(spec: &Spec, failover_test: &FailoverTest, now: Stamp) -> String {
    test_report::failover_test_json(&spec.working(), failover_test, now)
}
