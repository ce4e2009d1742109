//! Tickets: their state in the status, and the resources that need them.

use std::sync::Arc;

use super::dependencies::is_promoted;
use super::read_cib_piece;
use crate::model::tools::cib::CibElement;
use crate::model::{ResourceId, Text, TicketRule, TicketState, TicketStates};

/// The tickets in the output of `crm_mon`; `None`: they are unreadable. Only their own element is parsed.
pub(super) fn states(status: &[u8]) -> Option<TicketStates> {
    const END: &str = "</tickets>";
    let status = str::from_utf8(status).ok()?;
    if !status.contains(END) {
        return Some(TicketStates::default());
    }
    let element = status.get(status.rfind("<tickets>")?..status.rfind(END)? + END.len())?;
    let document = read_cib_piece(element.as_bytes(), &["tickets"]).ok()?;
    Some(Arc::new(document.root().each("ticket").map(|ticket| (Text::new(ticket.id()), state(ticket))).collect()))
}

fn state(ticket: CibElement<'_>) -> TicketState {
    match ticket.get("status") {
        "granted" if ticket.get("standby") == "true" => TicketState::Standby,
        "granted" => TicketState::Granted,
        _ => TicketState::Revoked,
    }
}

/// One rule for each constraint, or for each of its resource sets, because these have roles of their own.
pub(super) fn rules(cib: CibElement<'_>) -> Vec<TicketRule> {
    let mut rules = Vec::new();
    for constraint in cib.all("rsc_ticket") {
        rules.extend(constraint.attribute("rsc").map(|id| rule(constraint, &[id], constraint.get("rsc-role"))));
        for set in constraint.each("resource_set").filter_map(CibElement::referenced) {
            let ids: Vec<_> = set.children().map(CibElement::id).collect();
            rules.push(rule(constraint, &ids, set.get("role")));
        }
    }
    rules
}

fn rule(constraint: CibElement<'_>, ids: &[&str], role: &str) -> TicketRule {
    TicketRule {
        constraint: Text::new(constraint.id()),
        ticket: Text::new(constraint.get("ticket")),
        // This policy stops the unpromoted instances too.
        promoted: is_promoted(role) && constraint.get("loss-policy") != "stop",
        freezes: constraint.get("loss-policy") == "freeze",
        resources: ids.iter().flat_map(|id| constraint.resources_named(id)).map(ResourceId::new).collect(),
    }
}
