//! What a fix assumes of the cluster. `cluster/findings/premises.rs` checks that.

use crate::model::values::ids::DrbdName;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Premise {
    /// A node with a copy of this resource is away, or not connected.
    CopyIsAway(DrbdName),
}

impl Premise {
    /// The words before a fix whose premise is unknown.
    pub(crate) fn condition(&self) -> String {
        match self {
            Self::CopyIsAway(name) => format!("if a copy of {name} is missing: "),
        }
    }
}
