//! The configuration as a session has read it. `session/queries/cib.rs` fills it, once for each epoch.

use std::sync::Arc;

use super::CibDocument;
use crate::model::{CibVersion, Cluster, FailCount, Text};

#[derive(Debug, Clone, Default)]
pub enum CibReading {
    #[default]
    Unread,
    Failed(Text),
    /// With its header and its secrets, and without the status.
    Whole(Arc<CibDocument>),
    /// The user may read only some sections. Their secrets are withheld.
    Partial {
        document: Arc<CibDocument>,
        denied: Vec<&'static str>,
        why: Text,
    },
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
            Self::Failed(why) | Self::Partial { why, .. } => Some(Err(why)),
            Self::Whole(document) => Some(Ok(document)),
        }
    }
}

impl Cluster {
    /// The configuration to show. It stays while that of the next epoch is read.
    pub fn cib(&self) -> &CibReading {
        static UNREAD: CibReading = CibReading::Unread;
        if self.cib_store().awaited_agents.is_empty() { &self.cib_store().reading } else { &UNREAD }
    }

    /// The configuration to change: the whole one of the present epoch. `None`: it has not arrived.
    pub fn current_cib(&self) -> Option<Result<&Arc<CibDocument>, &Text>> {
        self.cib().whole().filter(|_| self.cib_store().is_current)
    }

    /// The fail counts that were read with the configuration. They change within an epoch, so they count only for that very version.
    pub fn fail_counts_at(&self, version: CibVersion) -> Option<&[FailCount]> {
        (self.whole_cib()?.version()? == version).then_some(&self.cib_store().fail_counts)
    }

    /// The configuration to judge: the last whole one.
    pub fn whole_cib(&self) -> Option<&Arc<CibDocument>> {
        self.cib_store().reading.whole()?.ok()
    }
}
