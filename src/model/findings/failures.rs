//! Adds failed operations to a finding: each once, with its own time, the agent's reason and its quotation.

use super::context::RuleContext;
use crate::model::pacemaker::quotations::LoggedLine;
use crate::model::{Failure, Fix, NodeName, Problem, ResourceId, Severity};
use crate::wire::Stamp;

/// The title of the finding names the first of the failures. `state` is the state of the resource in the status.
pub(super) fn with_failures(
    context: &RuleContext<'_>,
    mut finding: Problem,
    state: &str,
    failures: &[&Failure],
) -> Problem {
    let (Some((first, others)), Some((source, _))) = (failures.split_first(), context.source()) else {
        return context.with_status_evidence(finding, state);
    };
    let began = time_of(context, first);
    // A title has no room for both an unusual status and the reason.
    let reason = first.reason.as_ref().filter(|reason| !finding.title.contains(reason.as_str()));
    let reason = reason.map_or_else(String::new, |reason| format!(": {reason}"));
    let text = format!("{} {state}{reason}", finding.subject);
    finding = finding.since(began).evidence(source, began, text);

    for other in others {
        let text = if other.description() == first.description() {
            format!("the same failure on {}", other.node)
        } else {
            format!("another failure on {} ({})", other.node, other.description())
        };
        finding = finding.evidence(source, time_of(context, other), text);
    }

    if let Some(outlook) = context.cluster.outlook(first, context.now) {
        finding = finding.further_meaning(&outlook.text).steps(outlook.fix);
    }
    if let Some(umbrella) = context.cluster.umbrella_of(first) {
        finding = finding.further_meaning(&umbrella.description());
    }
    for failure in failures {
        finding = with_quotes(
            context,
            finding,
            &failure.node,
            time_of(context, failure),
            context.cluster.quotation_of(failure),
        );
    }
    finding
}

/// Adds what a node has logged.
pub(super) fn with_quotes(
    context: &RuleContext<'_>,
    mut finding: Problem,
    node: &NodeName,
    at: Stamp,
    lines: Vec<LoggedLine>,
) -> Problem {
    if let Some(key) = context.state.node(node).and_then(|row| row.key.as_ref()) {
        finding.add_quotes(key, at, lines);
    }
    finding
}

/// Adds the failed probe that keeps a stopped resource off a node.
pub(super) fn with_failed_probe(
    context: &RuleContext<'_>,
    mut finding: Problem,
    is_own: impl Fn(&ResourceId) -> bool,
) -> Problem {
    let mut probes = context.status().into_iter().flat_map(|status| &status.failed_probes);
    // A node that is not meant for a resource need not have its programs.
    let probe = probes.find(|probe| {
        is_own(&probe.resource)
            && context.cluster.locations_allow(&probe.resource, &probe.node, context.now) != Some(false)
    });
    let Some(probe) = probe else { return finding };
    finding.title =
        format!("{}; {}", finding.title, context.cluster.with_exit_reason(probe).summary_with_reason()).into();
    let id = ResourceId::new(probe.resource.without_instance());
    if finding.severity == Severity::Critical {
        // The service can have run on another node long after this probe, or have failed probes on all nodes.
        return finding.help(Fix::refresh(&id).after_repair());
    }
    finding.since(time_of(context, probe)).help(Fix::refresh_on(&id, &probe.node).after_repair())
}

fn time_of(context: &RuleContext<'_>, failure: &Failure) -> Stamp {
    context.cluster.time_of_failure(failure).map_or(context.now, |at| at.min(context.now))
}
