//! The first failure of the open incident. A fencing, a cleanup or a stop of all nodes has often erased it from the status.

use std::collections::BTreeMap;

use super::context::{RuleContext, count};
use super::failures::with_quotes;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, info, raise, unknown};
use crate::model::cluster::open_incident::PastIncident;
use crate::model::values::fixes::{Remedy, fix, shell};
use crate::model::values::units::joined;

pub(super) fn check(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let unread = context.cluster.past().and_then(|past| past.unread.as_ref());
    let mut results = Vec::from_iter(unread.map(|why| unknown(Rule::FirstFailure, Topic::Cluster, why)));
    results.extend(context.cluster.open_incident(context.now).and_then(|open| of_incident(context, open)).map(raise));
    results
}

fn of_incident(context: &RuleContext<'_>, incident: &PastIncident) -> Option<Finding> {
    let mut problem = if let failures @ [first, ..] = incident.first_failures() {
        let title = format!("first failure: {}", joined(failures.iter().map(|past| &past.description), "; then "));
        let subject = Topic::from(&first.failure.resource).on(&first.failure.node);
        info(Rule::FirstFailure, subject, title)
            .since(first.ended)
            .help(fix!["more: ", Remedy::Why(first.failure.resource.clone())])
    } else {
        info(Rule::FirstFailure, Topic::Cluster, format!("how it began: {}", incident.cause.as_ref()?))
            .since(incident.began)
    };
    let mut fencings: BTreeMap<_, usize> = BTreeMap::new();
    for node in incident.fenced.iter().filter(|_| !incident.failures.is_empty()) {
        *fencings.entry(node).or_default() += 1;
    }
    for (node, number) in fencings {
        let number = number.max(context.cluster.fencings_since(node, incident.began));
        let times = if number > 1 { format!(" {}", count(number, "time")) } else { String::new() };
        problem.extend_title(&format!("{node} was fenced{times}"));
    }
    for past in incident.first_failures() {
        problem =
            with_quotes(context, problem, &past.failure.node, past.ended, context.cluster.quotation_of(&past.failure));
    }
    for quote in &incident.quotes {
        if !problem.title.contains(quote.line.text.as_str()) {
            problem = with_quotes(context, problem, &quote.node, quote.at, vec![quote.line.clone()]);
        }
    }
    Some(problem.help(fix!["its timeline: ", shell!["history"]]))
}
