//! The states that a tool reports, that are not sound, and for which the model has no field and no rule of their own.

use core::fmt;

use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;

/// The field for a `ping` attribute below the value that `crm_mon` expects.
pub(crate) const CONNECTIVITY: &str = "connectivity";

/// What the word of a state means for the health of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Soundness {
    Sound,
    /// Normal under load or during a change: it is shown, and leaves the verdict alone.
    Passing,
    /// It is shown, and is the finding `unsound-state`.
    Trouble,
    /// The model has it, and its rules judge it with its circumstances.
    Ruled,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ToolValue {
    pub subject: ValueSubject,
    pub field: &'static str,
    pub word: Text,
    pub soundness: Soundness,
    /// `None`: hatui does not know the word.
    pub meaning: Option<&'static str>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ValueSubject {
    /// `peer` is the host name of the other end, where DRBD prints one.
    Drbd {
        name: DrbdName,
        volume: Option<u32>,
        peer: Option<NodeName>,
    },
    Node(NodeName),
    Resource(ResourceId),
}

impl ToolValue {
    /// Whether DRBD accepts no new I/O on a device. `blocked:lower` is only a busy disk.
    pub(in crate::model) fn blocks_applications(&self) -> bool {
        self.field == "blocked" && self.word.split(',').any(|side| side == "upper")
    }
}

impl fmt::Display for ToolValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.field, self.word)?;
        match &self.subject {
            ValueSubject::Drbd { peer: Some(peer), .. } => write!(f, " to {peer}"),
            _ => Ok(()),
        }
    }
}
