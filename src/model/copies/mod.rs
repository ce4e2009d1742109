//! The copies of a service's data, whoever makes them: DRBD, or a database that replicates itself.
//!
//! | file | answers |
//! |---|---|
//! | `profiles` | what does an agent publish, how is its instance asked, and what does it need after a crash? |
//! | `published` | what does the CIB tell about a copy? |
//! | `answers` | what do the instances themselves tell? |
//! | `sets` | which services have copies, and what is known of each? |
//!
//! The answer of an instance counts more than the CIB. A copy follows only if one of them shows that.

pub(crate) mod answers;
pub(crate) mod profiles;
mod published;
mod sets;

use core::fmt;

use super::units::size;
use super::{NodeName, ResourceId, Score, Text, states};
use crate::wire::Stamp;
use profiles::{CopyProfile, Election};

pub(crate) use sets::Databases;

states! {
    /// What a copy is used for.
    CopyRole {
        /// It takes the writes.
        Primary = "primary",
        /// It runs, and takes no writes.
        Standby = "standby",
        /// It does not run.
        Stopped = "stopped",
    }
}

states! {
    /// How far a copy has the writes.
    CopyState {
        /// It takes them itself.
        Current = "current",
        /// It gets them as they are made.
        Follows = "follows",
        /// It is connected, and does not keep up.
        Behind = "behind",
        /// It gets none.
        Apart = "not following",
        /// It can have writes that the primary lacks, and needs work before it can follow.
        OldPrimary = "old primary",
        /// It does not run, and nothing is known against it.
        Stopped = "stopped",
        /// Unknown.
        NotChecked = "not checked",
    }
}

states! {
    /// Whether a commit waits for a copy.
    CommitWait {
        /// Always.
        Yes = "synchronous",
        /// For this one or another one.
        Perhaps = "potential",
        /// Never.
        No = "asynchronous",
    }
}

/// The copies of one DRBD resource or database.
#[derive(Debug, Clone)]
pub(crate) struct CopySet {
    /// The DRBD resource, or the primitive of the database.
    pub(crate) name: ResourceId,
    /// The clone or bundle around a database.
    pub(crate) service: ResourceId,
    pub(crate) profile: &'static CopyProfile,
    pub(crate) copies: Vec<DataCopy>,
    /// When its instances were asked.
    pub(crate) asked_at: Option<Stamp>,
    /// Whether the answer of an instance is still to come.
    pub(crate) is_pending: bool,
    /// Whether its primary has told that commits wait for a standby, and none is there.
    pub(crate) is_stalled: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct DataCopy {
    pub(crate) node: NodeName,
    pub(crate) role: CopyRole,
    pub(crate) state: CopyState,
    /// Why it has that state, or why that is unknown.
    pub(crate) cause: Option<Text>,
    /// The bytes that it lacks.
    pub(crate) lag: Option<u64>,
    pub(crate) commit_wait: Option<CommitWait>,
    /// The negative promotion score that its agent gives it.
    pub(crate) veto: Option<Score>,
}

/// What is lost if a copy takes over from a primary that is gone. The least comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CopyLoss {
    Nothing,
    /// Nothing, but no standby is left for which the commits of the new primary can wait.
    Stall,
    LastCommits,
    NotChecked,
    Bytes(u64),
    /// All writes since it last followed, of unknown size.
    MissedWrites,
}

impl CopyState {
    /// Whether a copy is known not to follow.
    pub(crate) fn is_bad(self) -> bool {
        matches!(self, Self::Behind | Self::Apart | Self::OldPrimary)
    }
}

impl DataCopy {
    fn new(node: &NodeName, role: CopyRole, state: CopyState) -> Self {
        Self { node: node.clone(), role, state, cause: None, lag: None, commit_wait: None, veto: None }
    }

    fn because(self, state: CopyState, cause: impl Into<Text>) -> Self {
        Self { state, cause: Some(cause.into()), ..self }
    }

    pub(crate) fn loss(&self) -> CopyLoss {
        match self.state {
            CopyState::Current => CopyLoss::Nothing,
            CopyState::Follows | CopyState::Behind if self.commit_wait == Some(CommitWait::Yes) => CopyLoss::Nothing,
            CopyState::Follows => CopyLoss::LastCommits,
            CopyState::Stopped | CopyState::NotChecked => CopyLoss::NotChecked,
            CopyState::Behind | CopyState::Apart | CopyState::OldPrimary => {
                self.lag.filter(|bytes| *bytes > 0).map_or(CopyLoss::MissedWrites, CopyLoss::Bytes)
            }
        }
    }

    pub(crate) fn lag_text(&self) -> Option<String> {
        self.lag.map(amount)
    }

    /// `not connected, 31.0 MiB behind`.
    pub(crate) fn trouble(&self) -> String {
        let lag = self.lag.filter(|bytes| *bytes > 0).map(|bytes| format!("{} behind", amount(bytes)));
        let parts: Vec<String> = self.cause.iter().map(Text::to_string).chain(lag).collect();
        if parts.is_empty() { self.state.word().to_owned() } else { parts.join(", ") }
    }
}

fn amount(bytes: u64) -> String {
    if bytes < 1024 { format!("{bytes} B") } else { size(bytes / 1024) }
}

impl CopyLoss {
    /// Whether it is more than any asynchronous replication loses.
    pub(crate) fn is_harm(self) -> bool {
        matches!(self, Self::Bytes(_) | Self::MissedWrites)
    }

    /// The value in JSON.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Nothing | Self::Stall => "nothing",
            Self::LastCommits => "last-commits",
            Self::NotChecked => "not-checked",
            Self::Bytes(_) | Self::MissedWrites => "writes",
        }
    }
}

impl fmt::Display for CopyLoss {
    /// The clause after "can take over".
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nothing => f.write_str("loses nothing"),
            Self::Stall => f.write_str("loses nothing, but commits hang until a standby is back"),
            Self::LastCommits => f.write_str("loses the last commits"),
            Self::NotChecked => f.write_str("its copy is not checked"),
            Self::Bytes(bytes) => write!(f, "loses {}", amount(*bytes)),
            Self::MissedWrites => f.write_str("loses the writes that it has missed"),
        }
    }
}

impl CopySet {
    pub(crate) fn copy(&self, node: &NodeName) -> Option<&DataCopy> {
        self.copies.iter().find(|copy| copy.node == *node)
    }

    /// The copy that takes the writes; of several, the first.
    pub(crate) fn primary(&self) -> Option<&DataCopy> {
        self.copies.iter().find(|copy| copy.state == CopyState::Current)
    }

    /// The copies that do not follow. Without a primary, only an old one counts: there is nothing to follow.
    pub(crate) fn bad_copies(&self) -> impl Iterator<Item = &DataCopy> {
        let bad = self.copies.iter().filter(|copy| copy.state.is_bad());
        bad.filter(|copy| self.primary().is_some() || copy.state == CopyState::OldPrimary)
    }

    /// A running copy of which it is unknown whether it follows.
    pub(crate) fn unchecked(&self) -> Option<&DataCopy> {
        let mut standbys = self.copies.iter().filter(|copy| copy.role == CopyRole::Standby);
        standbys.find(|copy| copy.state == CopyState::NotChecked && self.primary().is_some())
    }

    /// The copy that serves if the primary is lost, and the scheduler chooses the one on this node.
    pub(crate) fn successor(&self, chosen: &NodeName, lost: &[NodeName]) -> Option<&DataCopy> {
        let is_elected = matches!(self.profile.election, Election::Newest | Election::NewestWithoutScores);
        let standbys = self.copies.iter().filter(|copy| copy.role == CopyRole::Standby && !lost.contains(&copy.node));
        let newest = standbys.filter(|_| is_elected).min_by_key(|copy| (copy.loss(), copy.node != *chosen));
        newest.or_else(|| self.copy(chosen))
    }

    /// What is lost if a copy takes over while these nodes are gone.
    pub(crate) fn loss_without(&self, copy: &DataCopy, lost: &[NodeName]) -> CopyLoss {
        let stalls = self.stalls_with(|node| !lost.contains(node));
        copy.loss().max(if stalls { CopyLoss::Stall } else { CopyLoss::Nothing })
    }

    /// Whether commits would wait without end, if only the copies on some nodes kept running.
    pub(crate) fn stalls_with(&self, keeps_running: impl Fn(&NodeName) -> bool) -> bool {
        let is_awaited = |copy: &&DataCopy| copy.commit_wait.is_some_and(|wait| wait != CommitWait::No);
        let needed = self.copies.iter().filter(|copy| copy.commit_wait == Some(CommitWait::Yes)).count().max(1);
        let able = self.copies.iter().filter(|copy| is_awaited(copy) || copy.role == CopyRole::Primary);
        let left = able.filter(|copy| keeps_running(&copy.node)).count();
        self.profile.waits_without_end
            && self.copies.iter().any(|copy| is_awaited(&copy))
            && (1..=needed).contains(&left)
    }
}
