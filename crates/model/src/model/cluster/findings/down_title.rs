//! A title that begins with services that do not run. It is kept in parts, so that the header can add their downtime.

use core::fmt;

use crate::model::values::ids::ResourceId;
use crate::model::values::units::list;

/// `web DOWN: waits for store`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DownTitle {
    pub services: Vec<ResourceId>,
    pub state: DownState,
    pub cause: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DownState {
    Stopped,
    Failed,
    /// Their node is lost.
    Unknown,
}

impl DownState {
    pub fn word(self) -> &'static str {
        match self {
            Self::Stopped => "DOWN",
            Self::Failed => "down",
            Self::Unknown => "unknown",
        }
    }
}

impl DownTitle {
    pub(crate) fn new(service: &ResourceId, state: DownState, cause: impl Into<String>) -> Self {
        Self { services: vec![service.clone()], state, cause: cause.into() }
    }
}

impl fmt::Display for DownTitle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}: {}", list(&self.services), self.state.word(), self.cause)
    }
}
