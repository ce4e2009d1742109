//! The state of the tickets with which several sites share a service.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{Cluster, Fix, Text, argv, fix};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TicketState {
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

impl Cluster {
    /// `None`: there is no status. It need not list a ticket that was never granted.
    pub(crate) fn ticket(&self, name: &str) -> Option<TicketState> {
        Some(self.source()?.tickets.as_ref()?.get(name).copied().unwrap_or(TicketState::Revoked))
    }
}

impl Fix {
    pub(crate) fn activate_ticket(name: &str) -> Self {
        argv!["crm_ticket", "--ticket", name, "--activate"].into()
    }

    pub(crate) fn grant_ticket(name: &str) -> Self {
        fix![
            argv!["booth", "grant", name],
            "; without booth, only if no other site has it: ",
            Self::activate_ticket(name),
            " && ",
            argv!["crm_ticket", "--ticket", name, "--grant", "--force"]
        ]
    }
}
