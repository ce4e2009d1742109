//! Fail counts, and operations that take too long.

use super::context::{RuleContext, on};
use super::failures::with_quotes;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{FindingKey, RuleOutcome, Severity, raise, warning};
use crate::model::tools::cib::rule_dates::printed_time;
use crate::model::tools::pacemaker::quotations::{LogKey, RunEnd};
use crate::model::tools::pacemaker::resource::Primitive;
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::Count;

/// Fail counts that reach the migration threshold, are one below it, or were not cleaned up.
pub(super) fn fail_counts(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(status) = context.status() else { return Vec::new() };
    let mut results = Vec::new();
    for entry in status.fail_counts.iter().filter(|entry| entry.count > Count::Of(0)) {
        let (id, node) = (&entry.resource, &entry.node);
        let failure = context.failures_of(id).iter().any(|failure| failure.resource == *id && failure.node == *node);
        // With a threshold of 0 the resource never has to leave.
        let threshold = entry.threshold.filter(|threshold| *threshold > Count::Of(0));
        // A reached threshold is a separate rule: its finding begins with the last failure, not with the first.
        let is_reached = threshold.is_some_and(|threshold| entry.count >= threshold);
        let rule = if is_reached { Rule::FailCountReached } else { Rule::FailCount };
        let (severity, title) = match (entry.count, threshold) {
            (count, Some(threshold)) if is_reached => {
                (Severity::Warning, format!("{id} cannot run on {node}: fail count {count}, threshold {threshold}"))
            }
            (Count::Of(count), Some(Count::Of(threshold))) if count + 1 == threshold => {
                let title = format!("{id} leaves {node} after one more failure (fail count {count} of {threshold})");
                (Severity::Warning, title)
            }
            (count, _) if !failure => {
                (Severity::Info, format!("{id}: earlier failures on {node} (fail count {count})"))
            }
            _ => continue,
        };
        let threshold = entry.threshold.map_or_else(|| "unknown".to_owned(), |threshold| threshold.to_string());
        // After a cleanup, the cluster can try that node again.
        let cleanup = if is_reached {
            Fix::cleanup_on(id, node).after_repair(crate::model::values::fixes::Remedy::Why(id.clone()))
        } else {
            Fix::cleanup_on(id, node)
        };
        let finding = Finding::new(rule, Topic::from(id).on(node), severity, title).help(cleanup);
        let last = entry.last_failure.as_deref().and_then(printed_time).filter(|second| *second > 0);
        let finding = finding.since(last.map_or(context.now, |second| context.cluster.by_clock_of(node, second)));
        let evidence = format!("fail-count {}, migration-threshold {threshold}", entry.count);
        results.push(raise(context.with_status_evidence(finding, evidence)));
    }
    results
}

/// Operations that take too long. The limit is the rule's delay, because their configured timeouts are unknown here.
pub(super) fn slow(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let limit_s = Rule::OperationSlow.delay_s();
    let mut results = Vec::new();
    for (&id, instances) in &context.instances {
        let is_in_progress = |instance: &&&Primitive| {
            let recurring = instance.pending.as_ref().is_some_and(|pending| *pending == "Monitoring");
            instance.role.is_moving() || (instance.pending.is_some() && !recurring)
        };
        let Some(instance) = instances.iter().find(is_in_progress) else { continue };
        let operation = instance.pending.as_ref().map_or_else(|| instance.role.to_string(), ToString::to_string);
        let title = format!("{id} {operation}{} for more than {limit_s} s", on(&instance.on));
        let finding = warning(Rule::OperationSlow, id, title).help(fix![
            argv!["crm_resource", "--list-all-operations", "-r", id],
            format!("; log{}: journalctl -u pacemaker", on(&instance.on))
        ]);
        let began = start_of_operation(context, instance).unwrap_or(context.now);
        let mut finding = finding.since(began);
        for node in &instance.on {
            let lines = context.cluster.quotation(&LogKey::of_resource(id, node), |run| run.end == RunEnd::Open);
            finding = with_quotes(context, finding, node, began, lines);
        }
        results.push(raise(context.with_status_evidence(finding, operation)));
    }
    results
}

/// When the running operation of an instance began, or else when it was first seen.
pub(super) fn running_since(context: &RuleContext<'_>, instance: &Primitive) -> Option<crate::wire::Stamp> {
    let first_seen = || context.cluster.found_since(&FindingKey::of(Rule::OperationSlow, &Topic::from(&instance.id)));
    start_of_operation(context, instance).or_else(first_seen)
}

/// When the running operation of an instance began. Without the clock of its node, that is unknown.
fn start_of_operation(context: &RuleContext<'_>, instance: &Primitive) -> Option<crate::wire::Stamp> {
    let mut running = context.cluster.source()?.running_operations().iter();
    let operation = running.find(|one| one.resource == instance.id && instance.on.contains(&one.node))?;
    let mut views = context.cluster.views().values();
    let knows_clock = views.any(|view| view.name() == Some(&operation.node) && view.clock_ahead_ms.is_some());
    knows_clock.then(|| context.cluster.by_clock_of(&operation.node, operation.began_epoch))
}
