//! What the instances of a database tell about their replication.
//!
//! The primary is asked first. A standby keeps up if it reaches that position within moments, so no amount of bytes is a limit:
//! a busy database is never behind for being busy, and a quiet one is behind with its first missing commit.

use std::collections::BTreeMap;

use super::{CommitWait, CopyState, DataCopy};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum InstanceAnswer {
    Running(RunningInstance),
    Stopped {
        /// Whether it has ended as a primary, without a shutdown.
        has_crashed: bool,
    },
    /// A later question may get an answer.
    Failed(Text),
    /// The login was refused, and is not tried again.
    Refused(Text),
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct RunningInstance {
    pub(crate) is_primary: bool,
    /// The bytes of its log.
    pub(crate) position: u64,
    /// Whether a standby receives a log.
    pub(crate) is_linked: bool,
    /// Whether commits wait for a standby, and none is there.
    pub(crate) is_stalled: bool,
    /// The name of that log, where the database has one.
    pub(crate) history: Option<Text>,
    /// The standbys of a primary, by their names in lower case; `None`: the database does not name them, and never waits.
    pub(crate) standbys: Option<BTreeMap<String, CommitWait>>,
}

/// The last answers of the instances of one database.
#[derive(Debug, Clone, Default)]
pub(crate) struct DatabaseAnswers {
    pub(crate) at: Stamp,
    pub(crate) by_node: BTreeMap<NodeName, InstanceAnswer>,
}

impl InstanceAnswer {
    pub(crate) fn as_primary(&self) -> Option<&RunningInstance> {
        if let Self::Running(instance) = self { Some(instance).filter(|own| own.is_primary) } else { None }
    }

    fn failure(&self) -> Option<&Text> {
        if let Self::Failed(why) | Self::Refused(why) = self { Some(why) } else { None }
    }
}

impl DatabaseAnswers {
    /// Completes what the CIB tells about a copy that does not run.
    pub(super) fn complete_stopped(&self, published: DataCopy) -> DataCopy {
        match self.by_node.get(&published.node) {
            Some(InstanceAnswer::Stopped { has_crashed: true }) => {
                published.because(CopyState::OldPrimary, "it has crashed as the primary")
            }
            Some(InstanceAnswer::Stopped { .. }) => DataCopy { state: CopyState::Stopped, cause: None, ..published },
            _ => published,
        }
    }

    /// The same for a standby.
    pub(super) fn complete_standby(&self, published: DataCopy, primary: &NodeName) -> DataCopy {
        let Some(own) = self.by_node.get(&published.node) else { return published };
        let asked = standby(published.clone(), own, self.by_node.get(primary));
        // An agent corrects its score only at its next monitor. Its veto stays all the same.
        if asked.state == CopyState::NotChecked && published.state != CopyState::NotChecked { published } else { asked }
    }
}

fn standby(mut copy: DataCopy, own: &InstanceAnswer, of_primary: Option<&InstanceAnswer>) -> DataCopy {
    let primary = of_primary.and_then(InstanceAnswer::as_primary);
    let instance = if let InstanceAnswer::Running(instance) = own { Some(instance) } else { None };
    let name = copy.node.to_lowercase();
    copy.commit_wait =
        primary.and_then(|own| own.standbys.as_ref().map_or(Some(CommitWait::No), |all| all.get(&name).copied()));
    let both = primary.zip(instance);
    let has_same_log = both.map(|(primary, instance)| primary.history == instance.history);
    let related = both.filter(|_| has_same_log == Some(true));
    copy.lag = related.map(|(primary, instance)| primary.position.saturating_sub(instance.position));

    if instance.is_some_and(|own| own.is_primary) {
        copy.because(CopyState::Apart, "it runs as a primary")
    } else if instance.is_some_and(|own| !own.is_linked) || (primary.is_some() && copy.commit_wait.is_none()) {
        DataCopy { commit_wait: None, ..copy.because(CopyState::Apart, "not connected") }
    } else if has_same_log == Some(false) {
        copy.because(CopyState::Apart, "it follows another server")
    } else if let Some(lag) = copy.lag {
        DataCopy { state: if lag == 0 { CopyState::Follows } else { CopyState::Behind }, cause: None, ..copy }
    } else {
        let why = own.failure().or_else(|| of_primary?.failure());
        copy.because(CopyState::NotChecked, why.map_or("the promoted instance is no primary", Text::as_str))
    }
}
