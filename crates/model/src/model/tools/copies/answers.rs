//! What the instances of a database tell about their replication.
//!
//! The primary is asked first. A replica keeps up if it reaches that position within moments, so no amount of bytes is a limit:
//! a busy database is never behind for being busy, and a quiet one is behind with its first missing commit.

use std::collections::BTreeMap;

use super::{CommitWait, CopyRole, CopySet, CopyState, DataCopy, shortage};
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::wire::Stamp;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum InstanceAnswer {
    Running(RunningInstance),
    Member(GroupMember),
    Stopped {
        /// What shows that it is an old primary.
        flaw: Option<&'static str>,
    },
    /// A later question may get an answer.
    Failed(Text),
    /// The login was refused, and is not tried again.
    Refused(Text),
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[expect(clippy::struct_excessive_bools, reason = "separate columns of its answer")]
pub struct RunningInstance {
    pub(crate) is_primary: bool,
    /// The bytes of its log.
    pub position: u64,
    /// Whether a replica receives a log.
    pub(crate) is_linked: bool,
    /// Whether it fetches all data again.
    pub(crate) is_resyncing: bool,
    /// The bytes that it has received, and not applied.
    pub(crate) unapplied: u64,
    /// Why it does not apply them at once.
    pub(crate) replay_hold: Option<ReplayHold>,
    /// Whether a commit waits until the replicas have applied it.
    pub(crate) awaits_replay: bool,
    /// The replicas that a commit needs once it is the primary; `None`: unknown.
    pub(crate) needed: Option<usize>,
    /// The replicas that count for that.
    pub(crate) present: usize,
    /// Whether its data outlasts its stop; `None`: it does not tell.
    pub(crate) saves: Option<bool>,
    /// The name of that log, where the database has one.
    pub(crate) history: Option<Text>,
    /// The replicas that it feeds, by their names in lower case; `None`: the database does not name them, and never waits.
    pub(crate) replicas: Option<BTreeMap<String, CommitWait>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReplayHold {
    Paused,
    Delayed,
}

/// An instance of a database in which all take writes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupMember {
    /// Whether its group has the majority.
    pub(crate) has_majority: bool,
    pub(crate) group_size: usize,
    /// Its state, unless it applies each write at once.
    pub(crate) delay: Option<Text>,
}

/// A sound replica under load has less than this to apply: one segment of PostgreSQL's log.
const USUAL_UNAPPLIED: u64 = 16 << 20;

/// The last answers of the instances of one database.
#[derive(Debug, Clone, Default)]
pub struct DatabaseAnswers {
    pub at: Stamp,
    pub by_node: BTreeMap<NodeName, InstanceAnswer>,
}

impl RunningInstance {
    /// Why no commit would return on this primary. It still lists a replica that receives nothing, until that times out.
    fn shortage(&self, copies: &[DataCopy]) -> Option<String> {
        let needed = self.needed?;
        let behind = |wait| {
            copies.iter().filter(|copy| copy.state == CopyState::Behind && copy.commit_wait == Some(wait)).count()
        };
        let present = match behind(CommitWait::Yes) {
            0 => self.present.saturating_sub(behind(CommitWait::Perhaps)),
            // No other replica takes the place of one that is still connected.
            awaited => self.present.min(needed).saturating_sub(awaited),
        };
        (present < needed).then(|| shortage(needed, present))
    }
}

impl InstanceAnswer {
    pub fn as_primary(&self) -> Option<&RunningInstance> {
        if let Self::Running(instance) = self { Some(instance).filter(|own| own.is_primary) } else { None }
    }

    fn failure(&self) -> Option<&Text> {
        if let Self::Failed(why) | Self::Refused(why) = self { Some(why) } else { None }
    }
}

impl DatabaseAnswers {
    /// Adds the settings that a running instance has reported.
    pub(crate) fn complete_settings(&self, copy: &mut DataCopy) {
        if let Some(InstanceAnswer::Running(own)) = self.by_node.get(&copy.node) {
            (copy.saves, copy.needed) = (own.saves, own.needed);
        }
    }

    /// Completes what the CIB tells about a copy that does not run.
    pub(crate) fn complete_stopped(&self, published: DataCopy) -> DataCopy {
        match self.by_node.get(&published.node) {
            Some(InstanceAnswer::Stopped { flaw: Some(flaw) }) => published.because(CopyState::OldPrimary, *flaw),
            Some(InstanceAnswer::Stopped { .. }) => DataCopy { state: CopyState::Stopped, cause: None, ..published },
            _ => published,
        }
    }

    /// The same for one of several that take writes.
    pub(crate) fn complete_member(&self, copy: DataCopy) -> DataCopy {
        match self.by_node.get(&copy.node) {
            Some(InstanceAnswer::Member(member)) => match &member.delay {
                _ if !member.has_majority => copy.because(CopyState::Apart, "it is cut off from the majority"),
                Some(state) => DataCopy { commit_wait: None, ..copy.because(CopyState::Behind, state.clone()) },
                None => DataCopy { state: CopyState::Current, cause: None, ..copy },
            },
            answer => DataCopy { cause: answer.and_then(InstanceAnswer::failure).cloned().or(copy.cause), ..copy },
        }
    }

    /// Infers whether a commit would return on any primary.
    pub(crate) fn complete_commits(&self, set: &mut CopySet) {
        let mut stalls = Vec::new();
        for copy in set.copies.iter().filter(|copy| copy.role == CopyRole::Primary) {
            stalls.push(match self.by_node.get(&copy.node) {
                Some(InstanceAnswer::Running(own)) if own.is_primary => {
                    set.needed = own.needed;
                    own.shortage(&set.copies)
                }
                Some(InstanceAnswer::Member(own)) => {
                    set.needed = set.needed.max(Some(own.group_size));
                    (!own.has_majority).then(|| "no group of its members has the majority".to_owned())
                }
                _ => None,
            });
        }
        // A replica that has just started is newer than these answers.
        if !set.is_pending && stalls.iter().all(Option::is_some) {
            set.stall = stalls.pop().flatten();
        }
    }

    /// The replica that feeds another one.
    fn upstream_of(&self, node: &NodeName) -> Option<&NodeName> {
        for (other, answer) in &self.by_node {
            if let InstanceAnswer::Running(RunningInstance { is_primary: false, replicas: Some(fed), .. }) = answer
                && other != node
                && fed.contains_key(&node.to_lowercase())
            {
                return Some(other);
            }
        }
        None
    }

    /// Completes what the CIB tells about a replica.
    pub(crate) fn complete_replica(&self, published: DataCopy, primary: &NodeName) -> DataCopy {
        let Some(own) = self.by_node.get(&published.node) else { return published };
        let asked = replica(published.clone(), own, self.by_node.get(primary), self.upstream_of(&published.node));
        // An agent corrects its score only at its next monitor. Its veto stays all the same.
        if asked.state == CopyState::NotChecked && published.state != CopyState::NotChecked { published } else { asked }
    }
}

fn replica(
    mut copy: DataCopy,
    own: &InstanceAnswer,
    of_primary: Option<&InstanceAnswer>,
    upstream: Option<&NodeName>,
) -> DataCopy {
    let primary = of_primary.and_then(InstanceAnswer::as_primary);
    let instance = if let InstanceAnswer::Running(instance) = own { Some(instance) } else { None };
    let name = copy.node.to_lowercase();
    copy.commit_wait =
        primary.and_then(|own| own.replicas.as_ref().map_or(Some(CommitWait::No), |all| all.get(&name).copied()));
    copy.commit_wait = copy.commit_wait.or(upstream.map(|_| CommitWait::No));
    let both = primary.zip(instance);
    let has_same_log = both.map(|(primary, instance)| primary.history == instance.history);
    let related = both.filter(|_| has_same_log == Some(true));
    copy.lag = related.map(|(primary, instance)| primary.position.saturating_sub(instance.position));

    if instance.is_some_and(|own| own.is_primary) {
        copy.because(CopyState::Apart, "it runs as a primary")
    } else if instance.is_some_and(|own| own.is_resyncing) {
        DataCopy { commit_wait: None, ..copy.because(CopyState::Behind, "in a full resync") }
    } else if instance.is_some_and(|own| !own.is_linked) || (primary.is_some() && copy.commit_wait.is_none()) {
        DataCopy { commit_wait: None, ..copy.because(CopyState::Apart, "not connected") }
    } else if has_same_log == Some(false) {
        copy.because(CopyState::Apart, "it follows another server")
    } else if let Some((primary, own)) = related
        && primary.awaits_replay
        && own.replay_hold == Some(ReplayHold::Paused)
        && copy.commit_wait != Some(CommitWait::No)
    {
        DataCopy {
            lag: Some(own.unapplied),
            ..copy.because(CopyState::Behind, "replay paused, and commits wait for it")
        }
    } else if copy.lag == Some(0)
        && let Some(own) = instance.filter(|own| own.replay_hold.is_some() || own.unapplied > USUAL_UNAPPLIED)
    {
        let cause = match own.replay_hold {
            Some(ReplayHold::Paused) => "replay paused",
            Some(ReplayHold::Delayed) => "replay delayed",
            None => "replay slow",
        };
        DataCopy { lag: Some(own.unapplied), ..copy.because(CopyState::Unapplied, cause) }
    } else if let Some(lag) = copy.lag {
        let cause = upstream.map(|node| format!("it streams from {node}").into());
        DataCopy { state: if lag == 0 { CopyState::Follows } else { CopyState::Behind }, cause, ..copy }
    } else {
        let why = own.failure().or_else(|| of_primary?.failure());
        copy.because(CopyState::NotChecked, why.map_or("the promoted instance is no primary", Text::as_str))
    }
}
