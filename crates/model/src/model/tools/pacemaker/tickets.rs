//! The state of the tickets with which several sites share a service.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::text::Text;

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
