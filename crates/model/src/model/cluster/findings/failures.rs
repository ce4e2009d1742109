//! Adds failed operations to a finding: each once, with its own time, the agent's reason and its quotation.

use super::Severity;
use super::context::RuleContext;
use super::finding::Finding;
use crate::model::tools::pacemaker::quotations::{LineWeight, LoggedLine};
use crate::model::tools::pacemaker::status::Failure;
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::wire::Stamp;

/// The title of the finding names the first of the failures. `state` is the state of the resource in the status.
pub(super) fn with_failures(
    context: &RuleContext<'_>,
    mut finding: Finding,
    state: &str,
    failures: &[&Failure],
) -> Finding {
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

    if let Some(outlook) = context.cluster.outlook(context.index(), first, context.now) {
        finding = finding.further_meaning(&outlook.text).steps(outlook.fix);
    }
    if let Some(umbrella) = context.cluster.umbrella_of(first) {
        finding = finding.further_meaning(&umbrella.description());
    }
    let mut in_order = failures.to_vec();
    in_order.sort_by_key(|failure| time_of(context, failure));
    for failure in in_order {
        finding = with_quotes(
            context,
            finding,
            &failure.node,
            time_of(context, failure),
            context.cluster.quotation_of(failure),
        );
    }
    if first.unusual_status().is_some_and(|status| status.eq_ignore_ascii_case("timed out"))
        && let Some(task) = &first.task
        && *task != "monitor"
        && finding.quotes.iter().all(|quote| quote.weight < LineWeight::Error)
    {
        return finding.help(Fix::advice(format!("if the {task} only needs more time, first raise its timeout")));
    }
    with_search(context, finding, first)
}

/// Where neither the agent nor a log gives a cause: what was read, and where to look next.
fn with_search(context: &RuleContext<'_>, mut finding: Finding, failure: &Failure) -> Finding {
    let has_cause = failure.reason.is_some() || finding.quotes.iter().any(|quote| quote.weight > LineWeight::Output);
    let log = context.cluster.failure_details().logs.get(&context.cluster.log_key(failure));
    let Some(log) = log.filter(|log| !has_cause && !log.is_denied && log.failure.is_none()) else { return finding };
    let own = log.of_program.as_ref().map_or_else(String::new, |own| format!(" or in {}", own.path));
    let Some(period) = failure.period() else { return finding };
    let journal = argv!["journalctl", format!("--since=@{}", period.start()), format!("--until=@{}", period.end())];
    let lead =
        if finding.quotes.is_empty() { format!("no cause in the agent's output{own};") } else { "for more,".into() };
    let search = fix![format!("{lead} look at "), Fix::at_prompt(&failure.node, journal)];
    finding.steps.insert(finding.steps.len().min(1), search);
    finding
}

/// Adds what a node has logged.
pub(super) fn with_quotes(
    context: &RuleContext<'_>,
    mut finding: Finding,
    node: &NodeName,
    at: Stamp,
    lines: Vec<LoggedLine>,
) -> Finding {
    let key = context.cluster.key_for_quotes(node);
    for line in lines {
        finding.add_quotes(&key, line.epoch.map_or(at, |epoch| context.cluster.by_clock_of(node, epoch)), [line]);
    }
    finding
}

/// Adds the failed probe that keeps a stopped resource off a node.
pub(super) fn with_failed_probe(
    context: &RuleContext<'_>,
    mut finding: Finding,
    is_own: impl Fn(&ResourceId) -> bool,
) -> Finding {
    let mut probes = context.status().into_iter().flat_map(|status| &status.failed_probes);
    // A node that is not meant for a resource need not have its programs.
    let probe = probes.find(|probe| {
        is_own(&probe.resource)
            && context.cluster.locations_allow(&probe.resource, &probe.node, context.now) != Some(false)
    });
    let Some(probe) = probe else { return finding };
    finding.extend_title(&context.cluster.with_exit_reason(probe).summary_with_reason());
    let id = ResourceId::new(probe.resource.without_instance());
    if finding.severity == Severity::Critical {
        // The service can have run on another node long after this probe, or have failed probes on all nodes.
        return finding.help(Fix::refresh(&id).after_repair(crate::model::values::fixes::Remedy::Why(id.clone())));
    }
    finding
        .since(time_of(context, probe))
        .help(Fix::refresh_on(&id, &probe.node).after_repair(crate::model::values::fixes::Remedy::Why(id.clone())))
}

fn time_of(context: &RuleContext<'_>, failure: &Failure) -> Stamp {
    context.cluster.time_of_failure(failure).map_or(context.now, |at| at.min(context.now))
}
