//! The errors that the cluster reports. A logged error stands beside the problem that it concerns, and is a problem of its own while it
//! repeats without one. The objections of the cluster's checkers are always problems.

use core::time::Duration;
use std::collections::BTreeMap;

use super::context::RuleContext;
use super::finding::Finding;
use super::rule::LoggedBy;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, Severity, raise, unknown, warning};
use crate::model::reports::errors::NodeError;
use crate::model::tools::pacemaker::quotations::{LineWeight, LoggedLine, heaviest};
use crate::model::values::fixes::{Fix, Remedy, argv, fix};
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;

const MOST_QUOTES: usize = 3;

/// Errors that are further apart belong to different troubles.
const PAUSE_IN_SERIES: Duration = Duration::from_mins(1);

pub(super) fn objections(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut problems = Vec::from_iter(of_crm_verify(context));
    for machine in context.cluster.machines(context.now).filter(|_| context.manages_drbd()) {
        let Some(objection) = &machine.report.drbd_objection else { continue };
        let title = format!("{}: drbdadm refuses its configuration: {objection}", machine.name);
        problems.push(
            warning(Rule::ConfigRefused, machine.name, title)
                .meaning("The next start, promotion or stop of a DRBD resource can fail there")
                .help(fix![
                    "correct the file; check it with: ",
                    Fix::at_prompt(machine.name, argv!["drbdadm", "dump"])
                ]),
        );
    }
    let failure = context.cluster.readiness().verify_failure.as_ref();
    let unchecked = failure.map(|why| unknown(Rule::ConfigRefused, Topic::Cluster, &format!("crm_verify: {why}")));
    problems.into_iter().map(raise).chain(unchecked).collect()
}

fn of_crm_verify(context: &RuleContext<'_>) -> Option<Finding> {
    let (first, others) = context.cluster.readiness().verify_errors.split_first()?;
    let finding = warning(Rule::ConfigRefused, Topic::Cluster, format!("crm_verify reports an error: {first}"))
        .meaning("Pacemaker ignores the part of the configuration that it cannot use")
        .help(fix!["correct the configuration; check it with: ", argv!["crm_verify", "-L", "-V"]]);
    Some(
        others
            .iter()
            .take(MOST_QUOTES)
            .fold(finding, |finding, other| context.with_status_evidence(finding, other.as_str())),
    )
}

/// Adds the errors to the problems, and a problem for each program whose errors go on without one.
pub(super) fn quote(context: &RuleContext<'_>, results: &mut Vec<RuleOutcome>) {
    let mut unexplained: BTreeMap<&Text, Finding> = BTreeMap::new();
    let mut concerning: BTreeMap<usize, Vec<NodeError<'_>>> = BTreeMap::new();
    quote_corosync(context, results);
    quote_last_lines(context, results);
    for error in context.cluster.logged_errors(context.now) {
        if context.cluster.is_told_by_operation(&error) {
            continue;
        }
        let is_concerned = |result: &RuleOutcome| matches!(result, RuleOutcome::Found(problem, _) if problem.severity > Severity::Info && concerns(context, problem, &error));
        if let Some(position) = results.iter().position(is_concerned) {
            concerning.entry(position).or_default().push(error);
        } else if context.cluster.goes_on(&error, context.now) {
            let problem = unexplained.entry(&error.logged.program).or_insert_with(|| going_on(&error));
            if problem.quotes.len() < MOST_QUOTES {
                add_quote(problem, &error);
            }
        }
    }
    for (position, errors) in concerning {
        if let RuleOutcome::Found(problem, _) = &mut results[position] {
            quote_first_errors(context, problem, errors);
        }
    }
    results.extend(unexplained.into_values().map(raise));
    for machine in context.cluster.machines(context.now) {
        let Some(Err(why)) = &machine.report.errors else { continue };
        results.push(unknown(Rule::LoggedError, machine.name, why));
    }
}

/// Quotes the last series of errors from its beginning. The warnings in it count only if there is room.
fn quote_first_errors(context: &RuleContext<'_>, problem: &mut Finding, mut errors: Vec<NodeError<'_>>) {
    // What an operation or a checker has written is better evidence than an error of the same hour.
    if problem.quotes.iter().any(|quote| quote.weight > LineWeight::Routine) {
        return;
    }
    // A resource that runs elsewhere has started since, and its failure still stands.
    let is_failure = problem.rule.is_failure();
    errors.retain(|error| !is_known(problem, error) && (is_failure || !context.cluster.is_repaired(error)));
    errors.sort_by_key(|error| error.last);
    let mut began = errors.last().map_or_default(|error| error.last);
    let mut series = Vec::new();
    while let Some(error) = errors.pop_if(|error| began.since(error.last) <= PAUSE_IN_SERIES) {
        let first = context.cluster.start_of_series(&error, PAUSE_IN_SERIES);
        began = began.min(first);
        series.insert(0, NodeError { first, ..error });
    }
    series.sort_by_key(|error| error.first);
    let is_unexplained = |error: &NodeError<'_>| {
        error.logged.program.as_str() == "corosync"
            && context.cluster.return_obstacles(error.node, context.now).is_empty()
    };
    if let Some(error) = series.iter().find(|error| problem.rule.is_stack_down() && is_unexplained(error)) {
        repair_before_start(problem, error.node);
    }
    for error in heaviest(series, MOST_QUOTES, |error| error.logged.line().weight) {
        add_quote(problem, &error);
    }
}

/// The start that the fix asks for would fail in the same way.
fn repair_before_start(problem: &mut Finding, node: &NodeName) {
    if let Some(start) = problem.steps.first_mut() {
        *start = start.clone().after_repair_of_node(node);
    }
}

fn about_stopped_stack<'a>(
    results: &'a mut [RuleOutcome],
    node: &'a NodeName,
) -> impl Iterator<Item = &'a mut Finding> {
    results.iter_mut().filter_map(move |result| {
        let RuleOutcome::Found(problem, _) = result else { return None };
        let is_there = problem.subject == Topic::Cluster || problem.subject.involves(node);
        (problem.rule.is_stack_down() && is_there).then_some(&mut **problem)
    })
}

/// The last lines of a Pacemaker that has ended without a clean shutdown. After a fencing, they are only what it did last.
fn quote_last_lines(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    let cluster = context.cluster;
    let lacks_repair = |node| cluster.has_given_up(node) && cluster.return_obstacles(node, context.now).is_empty();
    let all_lack_repair = cluster.machines(context.now).all(|machine| lacks_repair(machine.name));
    for machine in cluster.machines(context.now).filter(|machine| cluster.standing_fencing(machine.name).is_none()) {
        let lines = cluster.end_of_daemons(machine.name).map_or_default(|run| run.unusual_lines([].iter()));
        for problem in about_stopped_stack(results, machine.name) {
            // The other nodes need not wait for the repair of one.
            let would_fail =
                if problem.subject == Topic::Cluster { all_lack_repair } else { lacks_repair(machine.name) };
            let is_start = problem.steps.first().is_some_and(|step| step.begins_with(&Remedy::StartCluster));
            if would_fail && is_start && problem.quotes.is_empty() {
                repair_before_start(problem, machine.name);
            }
            for line in &lines {
                let at = line.epoch.map_or(context.now, |epoch| cluster.by_clock_of(machine.name, epoch));
                problem.add_quotes(machine.key, at, [line.clone()]);
            }
        }
    }
}

/// A start is no fix while Corosync refuses its configuration.
fn quote_corosync(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    for machine in context.cluster.machines(context.now) {
        let Some(objection) = context.cluster.corosync_objection(machine) else { continue };
        for problem in about_stopped_stack(results, machine.name) {
            if problem.quotes.is_empty() {
                let first = fix![
                    "correct corosync.conf until this has no objection: ",
                    Fix::at_prompt(machine.name, argv!["corosync", "-t"])
                ];
                problem.steps.iter_mut().take(1).for_each(|start| *start = fix!["then: ", start.clone()]);
                problem.steps.insert(0, first);
            }
            // Each node has a file of its own, so the same objection counts again.
            let line = LoggedLine::new("corosync -t", objection, LineWeight::Error);
            problem.add_quotes(machine.key, context.now, [LoggedLine { shape: machine.name.to_string(), ..line }]);
        }
    }
}

fn add_quote(problem: &mut Finding, error: &NodeError<'_>) {
    problem.add_quotes(error.key, error.first, [error.logged.line()]);
}

/// An agent logs its exit reason too.
fn is_known(problem: &Finding, error: &NodeError<'_>) -> bool {
    let text = error.logged.text.trim_end_matches(['.', '…']);
    problem.title.contains(text) || problem.all_evidence().any(|one| one.description.contains(text))
}

fn going_on(error: &NodeError<'_>) -> Finding {
    let title = format!("{} on {} keeps logging an error: {}", error.logged.program, error.node, error.logged.text);
    warning(Rule::LoggedError, Topic::Component(error.logged.program.clone()), title)
        .since(error.first)
        .meaning("No other finding explains it")
        .help(fix!["read the lines around it: ", Remedy::Logs(error.node.as_str().into())])
}

fn concerns(context: &RuleContext<'_>, problem: &Finding, error: &NodeError<'_>) -> bool {
    let (logged, program) = (error.logged, error.logged.program.as_str());
    let is_there = problem.subject == Topic::Cluster || problem.subject.involves(error.node);
    let names_subject = match &problem.subject {
        Topic::Constraint(id) => logged.mentions(id),
        Topic::Resource(id) | Topic::ResourceOn { resource: id, .. } => logged.mentions(id),
        subject => subject
            .drbd()
            .is_some_and(|name| program.contains("drbd") || logged.text.contains("drbd") && logged.mentions(name)),
    };
    if names_subject {
        return true;
    }
    match problem.rule.row().log {
        Some(LoggedBy::Stack) => is_there && logged.is_error && program != "kernel",
        Some(LoggedBy::Mute) => {
            let failure = context.cluster.views().get(error.key).and_then(super::feeds::status_failure);
            failure.is_some() && logged.is_error && program != "kernel"
        }
        Some(LoggedBy::Corosync) => program == "corosync",
        Some(LoggedBy::Qdevice) => program == "corosync-qdevice",
        Some(LoggedBy::Sbd) => program == "sbd",
        Some(LoggedBy::Fencer) => matches!(program, "pacemaker-fenced" | "stonith-ng") || program.starts_with("fence_"),
        Some(LoggedBy::Disk) => {
            is_there
                && ["No space left", "disk writes", "Could not write"].iter().any(|words| logged.text.contains(words))
        }
        Some(LoggedBy::Verify) => context.cluster.readiness().verify_errors.contains(&logged.text),
        None => false,
    }
}
