//! Tickets that resources need, and that this site does not have.

use std::collections::BTreeSet;

use super::context::RuleContext;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, info, raise};
use crate::model::values::fixes::Fix;
use crate::model::values::text::Text;

/// The ticket alone is no fault, since another site can have it. The services that are down have the severity.
pub(super) fn missing(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let rules = context.cluster.readiness().rules().into_iter().flat_map(|rules| &rules.tickets);
    let names: BTreeSet<&Text> = rules.map(|rule| &rule.ticket).collect();
    names.into_iter().filter_map(|name| of_ticket(context, name)).collect()
}

fn of_ticket(context: &RuleContext<'_>, name: &Text) -> Option<RuleOutcome> {
    let state = context.cluster.ticket(name)?;
    let fix = Fix::for_ticket(name, state)?;
    let title = format!("ticket {name} {}", state.label());
    let finding = info(Rule::TicketMissing, Topic::Ticket(name.clone()), &title)
        .meaning("Its services may run at another site")
        .help(fix);
    Some(raise(context.with_status_evidence(finding, title)))
}
