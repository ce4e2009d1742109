//! What changes by time alone: a failure expires, or a rule reaches its date.
//!
//! The scheduler then runs on the same input as before, and does not save it again.

use std::collections::BTreeSet;

use super::super::changes::InputChange;
use super::super::occurrence::Occurrence;
use super::super::runs::SchedulerRuns;
use super::super::story::IncidentKind;
use super::{ReadInput, enclosing, status};
use crate::model::tools::cib::{CibElement, holds_in_utc};
use crate::observe::read_milliseconds;
use crate::wire::Stamp;

/// Gives each repeated run on an input the deadlines that passed before it. Returns those that are left for the next input.
///
/// Without a log, an operation among `calls` that begins after a deadline is the only sign of such a run.
pub(super) fn follow(
    input: &ReadInput,
    next: Option<Stamp>,
    calls: &[Occurrence],
    runs: &mut SchedulerRuns,
) -> Vec<InputChange> {
    let Some(saved) = input.at else { return Vec::new() };
    let logged = runs.repeats_of(saved, &input.source);
    let actions = calls.iter().filter(|occurrence| occurrence.agent_call().is_some_and(|call| !call.only_checks()));
    let starts = actions.filter_map(|action| action.earliest).filter(|at| *at > saved);
    let times: BTreeSet<_> = logged.clone().unwrap_or_else(|| starts.collect());
    let mut since = saved;
    for at in times {
        let differences: Vec<_> = passed(input, since, at).into_iter().map(|change| input.change(at, change)).collect();
        if logged.is_some() || !differences.is_empty() {
            runs.add_repeat(at, &input.source, differences);
        }
        since = at;
    }
    next.map_or_default(|at| passed(input, since, at))
}

/// The second that the clock of the input's node showed at a time after the input.
fn own_second(input: &ReadInput, at: Stamp) -> u64 {
    input.number("execution-date").saturating_add(at.since(input.at.unwrap_or(at)).as_secs())
}

fn passed(input: &ReadInput, from: Stamp, to: Stamp) -> Vec<InputChange> {
    let from = own_second(input, from);
    let to = own_second(input, to);
    let dates = input.document.configuration().all("date_expression");
    let mut found: Vec<_> = dates.into_iter().filter_map(|date| date_reached(date, from, to)).collect();
    for node in input.nodes() {
        let expired = status::attributes(node).filter(|pair| has_expired(*pair, to) && !has_expired(*pair, from));
        let resources = expired.filter_map(|pair| status::failed_resource(pair.get("name")));
        found.extend(resources.map(|resource| status::failure_expired(resource, node.get("uname"))));
    }
    found
}

fn date_reached(expression: CibElement<'_>, from: u64, to: u64) -> Option<InputChange> {
    let holds = holds_in_utc(expression, Stamp::from_secs(to))?;
    if holds == holds_in_utc(expression, Stamp::from_secs(from))? {
        return None;
    }
    let owner = enclosing(expression, "rsc_location").or(expression.parent())?;
    let kind = if owner.name() == "rule" { "rule" } else { "constraint" };
    let text = format!("{kind} {} {} by its date", owner.id(), if holds { "began to apply" } else { "expired" });
    Some(InputChange::new(IncidentKind::DateReached, Some(owner.id()), text))
}

/// Whether an attribute is a fail count whose `failure-timeout` has passed in this second.
pub(super) fn has_expired(pair: CibElement<'_>, second: u64) -> bool {
    expiry(pair).is_some_and(|expiry| second > expiry)
}

fn expiry(fail_count: CibElement<'_>) -> Option<u64> {
    let id = status::failed_resource(fail_count.get("name"))?;
    let resource = fail_count.section("resources")?.tree().find(|resource| resource.id() == id)?;
    let timeout = read_milliseconds(resource.meta("failure-timeout")?).filter(|timeout| *timeout > 0)?;
    let name = fail_count.get("name").replacen("fail-count-", "last-failure-", 1);
    let last = fail_count.parent()?.children().find(|pair| pair.get("name") == name)?;
    last.get("value").parse::<u64>().ok()?.checked_add(timeout / 1000)
}
