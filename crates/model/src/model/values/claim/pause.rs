//! The pause of writes after the loss of a DRBD peer.
//!
//! With `fencing resource-and-stonith`, a Primary that loses a peer suspends its I/O until that peer is fenced. No service stops, so the
//! scheduler's plan does not show it. A peer that leaves in order outdates its copy, and causes no pause.

use core::fmt;

use serde::Serialize;

use super::ClaimCondition::Copies;
use super::{Claim, ClaimEvidence, ClaimStanding};
use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::units::list;

/// Writes that wait until lost nodes are fenced.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WritePause {
    pub volumes: Vec<DrbdName>,
    /// The lost peers of their Primaries.
    pub until_fenced: Vec<NodeName>,
    /// `false`: a Primary has not reported its fencing policy.
    #[serde(rename = "certain")]
    pub is_certain: bool,
}

impl WritePause {
    pub fn evidence(self) -> ClaimEvidence {
        let standing = if self.is_certain { ClaimStanding::Accepted } else { ClaimStanding::NotChecked };
        let evidence = Copies.is(standing, self.to_string());
        ClaimEvidence { pause: Some(Box::new(self)), ..evidence }
    }
}

impl fmt::Display for WritePause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (volumes, nodes) = (list(&self.volumes), list(&self.until_fenced));
        let verb = if self.until_fenced.len() == 1 { "is" } else { "are" };
        if self.is_certain {
            write!(f, "writes to {volumes} pause until {nodes} {verb} fenced")
        } else {
            write!(f, "writes to {volumes} may pause until {nodes} {verb} fenced: DRBD's fencing policy is unknown")
        }
    }
}

impl Claim {
    /// The pause of writes that speaks against this claim.
    pub fn write_pause(&self) -> Option<&WritePause> {
        self.evidence.iter().find_map(|evidence| evidence.pause.as_deref())
    }

    /// The claim about the loss of nodes, if they shut down in order instead.
    #[must_use]
    pub fn without_write_pause(mut self) -> Self {
        self.evidence.retain(|evidence| evidence.pause.is_none());
        Self::of(self.kind, self.evidence)
    }
}
