//! What rolling maintenance asks of its caller.

use crate::action::intent::Intent;
use crate::model::NodeName;

/// A request to the caller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RollingRequest {
    /// Nothing.
    Nothing,
    /// Ask whether this node is safe to reboot, and pass the answer to `Rolling::answered`.
    Check(NodeName),
    /// Plan this action.
    Do(Intent),
    /// The request is refused; the reason.
    Refuse(String),
}
