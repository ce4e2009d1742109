//! The configuration as a session has read it. `session/queries/cib.rs` fills it, once for each epoch.

use std::sync::Arc;

use super::CibDocument;
use crate::model::tools::pacemaker::status::FailCount;
use crate::model::values::text::Text;

#[derive(Debug, Clone, Default)]
pub enum CibReading {
    #[default]
    Unread,
    Failed(CibFailure),
    /// With its header and its secrets, and without the status.
    Whole(Arc<CibDocument>),
    /// The user may read only some sections. Their secrets are withheld.
    Partial {
        document: Arc<CibDocument>,
        denied: Vec<&'static str>,
        why: CibFailure,
    },
}

/// Why the whole configuration is unknown.
#[derive(Debug, Clone)]
pub struct CibFailure {
    pub cause: Text,
    /// The cause, with the fix for a missing permission.
    pub description: Text,
}

impl CibFailure {
    pub fn new(cause: String, hint: &str) -> Self {
        Self { description: format!("{cause}{hint}").into(), cause: cause.into() }
    }
}

#[derive(Debug, Clone, Default)]
pub struct CibStore {
    pub reading: CibReading,
    /// Whether the reading belongs to the present epoch.
    pub is_current: bool,
    /// The agents whose metadata can still mark a parameter as secret. Nothing is shown until they have answered.
    pub awaited_agents: Vec<String>,
    /// Those in the status of a whole reading, of which `crm_mon` omits some.
    pub fail_counts: Vec<FailCount>,
}

impl CibReading {
    /// The whole configuration, or why it is unknown; `None`: it is unread.
    pub fn whole(&self) -> Option<Result<&Arc<CibDocument>, &Text>> {
        match self {
            Self::Unread => None,
            Self::Failed(why) | Self::Partial { why, .. } => Some(Err(&why.description)),
            Self::Whole(document) => Some(Ok(document)),
        }
    }
}
