//! The state of the tickets with which several sites share a service.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::model::{Cluster, Fix, ResourceId, Text, argv, fix};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TicketState {
    Granted,
    /// Granted, but suspended, so that its resources stop.
    Standby,
    Revoked,
}

/// The tickets in the status of one node, by their names.
pub(crate) type TicketStates = Arc<BTreeMap<Text, TicketState>>;

impl TicketState {
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Granted => "granted",
            Self::Standby => "in standby",
            Self::Revoked => "not granted",
        }
    }
}

/// Why `loss-policy=freeze` blocks a resource.
pub struct TicketFreeze<'a> {
    pub(crate) ticket: &'a Text,
    pub(crate) cause: String,
    pub(crate) fix: Fix,
}

impl Cluster {
    pub fn lacks_ticket(&self, name: &str) -> bool {
        self.ticket(name).is_some_and(|state| state != TicketState::Granted)
    }

    /// `None`: there is no status. It need not list a ticket that was never granted.
    pub fn ticket(&self, name: &str) -> Option<TicketState> {
        Some(self.source()?.tickets.as_ref()?.get(name).copied().unwrap_or(TicketState::Revoked))
    }

    /// The missing ticket that explains why a primitive is blocked; `None`: there is none, or a stop has failed too.
    pub fn freeze_of(&self, id: &ResourceId) -> Option<TicketFreeze<'_>> {
        let mut failures = self.state().status.as_ref()?.failures.iter();
        if failures.any(|failure| failure.is_of(id) && failure.task.as_deref() == Some("stop")) {
            return None;
        }
        let ids: Vec<_> = self.configured_resource(id)?.outwards().map(|outer| ResourceId::new(outer.id())).collect();
        let rules = self.readiness().rules()?.tickets.iter();
        rules.filter(|rule| rule.freezes && rule.resources.iter().any(|named| ids.contains(named))).find_map(|rule| {
            let state = self.ticket(&rule.ticket)?;
            let cause = format!("ticket {} {}", rule.ticket, state.label());
            Some(TicketFreeze { ticket: &rule.ticket, cause, fix: Fix::for_ticket(&rule.ticket, state)? })
        })
    }
}

impl Fix {
    /// `None`: the ticket is granted.
    pub(crate) fn for_ticket(name: &str, state: TicketState) -> Option<Self> {
        match state {
            TicketState::Granted => None,
            TicketState::Standby => Some(Self::activate_ticket(name)),
            TicketState::Revoked => Some(Self::grant_ticket(name)),
        }
    }

    pub fn activate_ticket(name: &str) -> Self {
        argv!["crm_ticket", "--ticket", name, "--activate"].into()
    }

    pub fn grant_ticket(name: &str) -> Self {
        fix![
            argv!["booth", "grant", name],
            "; without booth, only if no other site has it: ",
            Self::activate_ticket(name),
            " && ",
            argv!["crm_ticket", "--ticket", name, "--grant", "--force"]
        ]
    }
}
