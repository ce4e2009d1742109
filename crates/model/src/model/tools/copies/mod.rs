//! The copies of a service's data, whoever makes them: DRBD, or a database that replicates itself.
//!
//! | file | answers |
//! |---|---|
//! | `profiles` | what does an agent publish, how is its instance asked, and what does it need after a crash? |
//! | `stored` | what does the CIB on a disk tell, while no Pacemaker runs? |
//! | `answers` | what do the instances themselves tell? |
//!
//! The answer of an instance counts more than the CIB. A copy follows only if one of them shows that.

pub mod answers;
pub mod profiles;
mod stored;

use core::fmt;

use crate::model::tools::pacemaker::config::Score;
use crate::model::values::claim::{Claim, ClaimKind, ClaimWord};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;
use crate::model::values::units::{count, size};
use crate::wire::Stamp;
use profiles::{CopyProfile, Election};

pub(crate) use stored::stored_databases;

states! {
    /// What a copy is used for.
    CopyRole {
        /// It takes the writes.
        Primary = "primary",
        /// It runs, and takes no writes.
        Replica = "replica",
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
        /// It gets them, and does not apply them yet. A promotion must do that first.
        Unapplied = "not replayed",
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
pub struct CopySet {
    /// The DRBD resource, or the primitive of the database.
    pub name: ResourceId,
    /// The clone or bundle around a database.
    pub service: ResourceId,
    pub profile: &'static CopyProfile,
    pub copies: Vec<DataCopy>,
    /// When its instances were asked.
    pub asked_at: Option<Stamp>,
    /// Whether the answer of an instance is still to come.
    pub is_pending: bool,
    /// Why no commit would return, by the answers of its primaries.
    pub stall: Option<String>,
    /// The replicas that a commit needs; where a majority decides, all members. `None`: unknown.
    pub(crate) needed: Option<usize>,
    /// The node of its one primary, or of the last one while none runs.
    pub last_primary: Option<NodeName>,
    /// How it differs from the databases that its profile describes.
    pub odd_shape: Option<&'static str>,
    pub is_disabled: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DataCopy {
    pub node: NodeName,
    pub role: CopyRole,
    pub state: CopyState,
    /// Why it has that state, or why that is unknown.
    pub cause: Option<Text>,
    /// The bytes that it lacks, or has not applied.
    pub lag: Option<u64>,
    pub commit_wait: Option<CommitWait>,
    /// The negative promotion score that its agent gives it.
    pub veto: Option<Score>,
    /// Whether its agent scores it only once the primary is gone.
    pub awaits_election: bool,
    pub(crate) has_failed: bool,
    /// Whether its data outlasts its stop, if its instance has told that.
    pub(crate) saves: Option<bool>,
    /// The replicas that a commit needs once it is the primary, if its instance has told that.
    pub(crate) needed: Option<usize>,
}

/// What is lost if a copy takes over from a primary that is gone. The least comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CopyLoss {
    Nothing,
    LastCommits,
    NotChecked,
    Bytes(u64),
    /// All writes since it last followed, of unknown size.
    MissedWrites,
}

impl CopyState {
    /// Whether a copy is known not to follow.
    pub fn is_bad(self) -> bool {
        matches!(self, Self::Behind | Self::Apart | Self::OldPrimary)
    }
}

impl DataCopy {
    pub(crate) fn new(node: &NodeName, role: CopyRole, state: CopyState) -> Self {
        Self {
            node: node.clone(),
            role,
            state,
            cause: None,
            lag: None,
            commit_wait: None,
            veto: None,
            awaits_election: false,
            has_failed: false,
            saves: None,
            needed: None,
        }
    }

    pub(crate) fn because(self, state: CopyState, cause: impl Into<Text>) -> Self {
        Self { state, cause: Some(cause.into()), ..self }
    }

    pub fn loss(&self) -> CopyLoss {
        match self.state {
            CopyState::Current => CopyLoss::Nothing,
            CopyState::Follows | CopyState::Unapplied | CopyState::Behind
                if self.commit_wait == Some(CommitWait::Yes) =>
            {
                CopyLoss::Nothing
            }
            CopyState::Follows | CopyState::Unapplied => CopyLoss::LastCommits,
            CopyState::Stopped | CopyState::NotChecked => CopyLoss::NotChecked,
            CopyState::Behind | CopyState::Apart | CopyState::OldPrimary => {
                self.lag.filter(|bytes| *bytes > 0).map_or(CopyLoss::MissedWrites, CopyLoss::Bytes)
            }
        }
    }

    pub fn lag_text(&self) -> Option<String> {
        self.lag.map(amount)
    }

    /// `not connected, 31.0 MiB behind`.
    pub fn trouble(&self) -> String {
        let lag = self.lag.filter(|bytes| *bytes > 0).map(|bytes| format!("{} behind", amount(bytes)));
        let parts: Vec<String> = self.cause.iter().map(Text::to_string).chain(lag).collect();
        if parts.is_empty() { self.state.word().to_owned() } else { parts.join(", ") }
    }
}

pub(crate) fn amount(bytes: u64) -> String {
    if bytes < 1024 { format!("{bytes} B") } else { size(bytes / 1024) }
}

pub(crate) fn shortage(needed: usize, present: usize) -> String {
    format!("they need {}, and have {present}", count(needed, "replica"))
}

impl CopyLoss {
    /// Whether it is more than any asynchronous replication loses.
    pub fn is_harm(self) -> bool {
        matches!(self, Self::Bytes(_) | Self::MissedWrites)
    }

    /// The value in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::Nothing => "nothing",
            Self::LastCommits => "last-commits",
            Self::NotChecked => "not-checked",
            Self::Bytes(_) | Self::MissedWrites => "writes",
        }
    }
}

impl fmt::Display for CopyLoss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&Claim::of(ClaimKind::NoLoss, vec![self.evidence()]).statement(ClaimWord::LosesNothing))
    }
}

impl CopySet {
    pub(crate) fn new(
        name: ResourceId,
        service: ResourceId,
        profile: &'static CopyProfile,
        copies: Vec<DataCopy>,
    ) -> Self {
        Self {
            name,
            service,
            profile,
            copies,
            asked_at: None,
            is_pending: false,
            stall: None,
            needed: None,
            last_primary: None,
            odd_shape: None,
            is_disabled: false,
        }
    }

    pub fn running(&self) -> impl Iterator<Item = &DataCopy> {
        self.copies.iter().filter(|copy| copy.role != CopyRole::Stopped)
    }

    /// Why no change of it is known to be safe.
    pub fn limit(&self) -> Option<&'static str> {
        self.odd_shape.or(self.profile.safe.is_empty().then_some("hatui is not tested with its agent"))
    }

    /// The nodes whose instances must run before the first promotion.
    pub fn awaited(&self) -> impl Iterator<Item = &NodeName> {
        let nodes = self.copies.iter().map(|copy| &copy.node);
        nodes.filter(|node| self.profile.election == Election::All || self.last_primary.as_ref() == Some(node))
    }

    pub fn copy(&self, node: &NodeName) -> Option<&DataCopy> {
        self.copies.iter().find(|copy| copy.node == *node)
    }

    /// The copy that takes the writes; of several, the first.
    pub fn primary(&self) -> Option<&DataCopy> {
        self.copies.iter().find(|copy| copy.role == CopyRole::Primary && !copy.has_failed)
    }

    /// The copies that do not follow. Without a primary, only an old one counts: there is nothing to follow.
    pub fn bad_copies(&self) -> impl Iterator<Item = &DataCopy> {
        let bad = self.copies.iter().filter(|copy| copy.state.is_bad());
        bad.filter(|copy| self.primary().is_some() || copy.state == CopyState::OldPrimary)
    }

    /// A running copy of which it is unknown whether it follows.
    pub fn unchecked(&self) -> Option<&DataCopy> {
        self.running().find(|copy| copy.state == CopyState::NotChecked && self.primary().is_some())
    }

    /// The copy that serves if the primary is lost, and the scheduler chooses the one on this node.
    pub fn successor(&self, chosen: &NodeName, lost: &[NodeName]) -> Option<&DataCopy> {
        let is_elected = self.profile.election == Election::Newest;
        let replicas = self.copies.iter().filter(|copy| copy.role == CopyRole::Replica && !lost.contains(&copy.node));
        let newest = replicas.filter(|_| is_elected).min_by_key(|copy| (copy.loss(), copy.node != *chosen));
        newest.or_else(|| self.copy(chosen))
    }
}
