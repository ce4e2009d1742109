//! Which copy of a database is the newest, by what the nodes have on their disks.
//!
//! Two sources must agree. The agent marks its primary in the CIB, and a promotion of PostgreSQL usually begins a higher timeline.
//! A primary that was lost keeps its mark under PAF, so the CIB alone can name several.
//!
//! Equal timelines prove nothing. `pgsql` with `restart_on_promote` keeps the timeline, and two copies that take over without each
//! other reach the same number. The highest epoch proves nothing either, because any edit on a lone node raises it. So among the
//! copies of one timeline, every trace of a primary must point to the same node.

use std::collections::{BTreeMap, BTreeSet};

use super::{StoredCib, StoredState};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::units::joined;

/// A database that replicates itself, as one CIB has it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredDatabase {
    /// Its clone or bundle.
    pub service: ResourceId,
    /// What its agent has marked, also if the copies cannot be compared.
    pub last_primaries: BTreeSet<NodeName>,
    /// `None`: hatui cannot compare its copies.
    pub marks: Option<CopyMarks>,
}

/// What an agent has left in the CIB, and where its instances have their files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CopyMarks {
    /// The arguments of `observe/database.sh` that print the control data.
    pub question: Vec<String>,
    /// The file that keeps the agent from starting a copy which has been the primary.
    pub lock_file: Option<String>,
    /// Whether the probe of a crashed copy fails. The agent recovers it only in a transition that starts it again.
    pub fails_after_crash: bool,
    /// What an old primary needs, after "must be".
    pub need: &'static str,
    /// The nodes on which the agent has seen a copy.
    pub holders: BTreeSet<NodeName>,
    pub last_primaries: BTreeSet<NodeName>,
    /// The nodes whose copies the agent does not promote.
    pub vetoed: BTreeSet<NodeName>,
    /// What the agent sets for a replica that it does not promote, until that follows a primary. `None`: its scores decide.
    pub veto: Option<VetoAttribute>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VetoAttribute {
    pub name: String,
    pub value: &'static str,
}

/// What `pg_controldata` prints of one copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ControlData {
    pub state: ControlState,
    /// Whether a server runs on it.
    pub is_running: bool,
    /// `None`: a base backup that was never started. That of a replica can lag behind the log that it has received.
    pub timeline: Option<u32>,
    /// Whether the lock file of its agent is there.
    pub is_locked: bool,
}

/// How a copy has last run. Both agents start each copy as a replica, so a former primary can have the state of one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ControlState {
    /// It runs as a primary, or has crashed as one.
    OpenPrimary,
    ShutDownPrimary,
    OpenReplica,
    ShutDownReplica,
    /// A base backup that was never started.
    Backup,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NewestCopy<'a> {
    /// No copy has been promoted, and none is ahead.
    Any,
    On {
        node: &'a NodeName,
        /// The nodes whose copies have crashed as the primary before that one was promoted.
        old_primaries: Vec<&'a NodeName>,
    },
    /// With the reason.
    Unknown(String),
}

/// The copies of one database on the members of a cluster.
pub struct StoredCopies<'a> {
    pub name: &'a ResourceId,
    /// The CIB that the cluster will have.
    pub cib: &'a StoredCib,
    /// The marks in that CIB.
    pub marks: &'a CopyMarks,
    /// The members that were read.
    pub disks: BTreeMap<&'a NodeName, &'a StoredState>,
}

impl<'a> StoredCopies<'a> {
    /// `can_serve`: whether this many nodes can keep quorum without the others.
    pub fn newest(&self, can_serve: impl Fn(usize) -> bool) -> NewestCopy<'a> {
        self.compare(can_serve).unwrap_or_else(NewestCopy::Unknown)
    }

    fn compare(&self, can_serve: impl Fn(usize) -> bool) -> Result<NewestCopy<'a>, String> {
        // Nodes that have quorum among themselves can promote a copy without a trace on the others.
        let is_silent = |node: &&NodeName| self.own_cib(node).is_none() && self.control(node).is_none();
        let silent: Vec<_> = self.cib.members.keys().filter(is_silent).collect();
        if !silent.is_empty() && can_serve(silent.len()) {
            return Err(self.unread(&silent));
        }
        let marked = &self.marks.last_primaries;
        for node in self.disks.keys().filter(|node| self.own_cib(node).is_some_and(|own| own.rank() > self.cib.rank()))
        {
            if self.own_marks(node).is_some_and(|own| own.last_primaries != *marked) {
                return Err(format!("{node} has a newer CIB, which names another primary"));
            }
        }
        if marked.is_empty() {
            return self.without_primary();
        }

        let highest = self.disks.keys().filter_map(|node| self.timeline(node)).max();
        let is_highest = |node: &&NodeName| highest.is_some() && self.timeline(node) == highest;
        let candidates: Vec<_> = marked.iter().filter(is_highest).collect();
        let is_outlived = |node: &NodeName| candidates.iter().any(|later| self.was_promoted_after(later, node));
        let unread: Vec<_> = marked.iter().filter(|node| self.control(node).is_none() && !is_outlived(node)).collect();
        if !unread.is_empty() {
            return Err(self.unread(&unread));
        }
        let open: Vec<_> = self.disks.keys().copied().filter(|node| self.is_open_primary(node)).collect();
        let rivals: BTreeSet<_> = open.iter().copied().filter(is_highest).chain(candidates.iter().copied()).collect();
        match candidates[..] {
            [] => {
                Err(format!("the CIB names {} as the last primary, but {}", joined(marked, " or "), self.timelines()))
            }
            [node] if rivals.len() == 1 => {
                for earlier in marked.iter().chain(open.iter().copied()).filter(|earlier| *earlier != node) {
                    self.require_ended_before(earlier, node)?;
                }
                self.require_only_primary_of_its_timeline(node)?;
                Ok(NewestCopy::On { node, old_primaries: open.into_iter().filter(|old| *old != node).collect() })
            }
            _ => Err(format!("{} have been the primary on the same timeline", joined(rivals, " and "))),
        }
    }

    fn without_primary(&self) -> Result<NewestCopy<'a>, String> {
        let unread: Vec<_> = self.marks.holders.iter().filter(|node| self.control(node).is_none()).collect();
        let timelines: BTreeSet<_> = self.disks.keys().filter_map(|node| self.timeline(node)).collect();
        if !unread.is_empty() {
            return Err(self.unread(&unread));
        }
        if timelines.len() > 1 || self.disks.keys().any(|node| self.is_open_primary(node)) {
            return Err(format!("the CIB names no last primary, and {}", self.timelines()));
        }
        for node in self.disks.keys() {
            if let Some(named) = self.own_marks(node).and_then(|own| own.last_primaries.first()) {
                return Err(format!("the newest CIB names no last primary, but that of {node} names {named}"));
            }
            if self.control(node).is_some_and(|control| control.is_locked) {
                return Err(format!("the CIB names no last primary, but {node} has the lock of one"));
            }
        }
        // Before the first start, the copy from which the others were made has this state, and both agents choose it.
        let former: Vec<_> = self.disks.keys().filter(|node| self.is_in(node, ControlState::ShutDownPrimary)).collect();
        if former.len() > 1 {
            return Err(format!("{} have been the primary on the same timeline", joined(former, " and ")));
        }
        Ok(NewestCopy::Any)
    }

    /// Fails if another copy that the timelines do not show to be older may have been a primary.
    fn require_only_primary_of_its_timeline(&self, node: &NodeName) -> Result<(), String> {
        for other in self.disks.keys().copied().filter(|other| *other != node) {
            let own_primaries = self.own_marks(other).map(|own| &own.last_primaries);
            let Some(control) = self.control(other) else {
                // A mark that the newest CIB has too was judged with that CIB.
                let has_copy =
                    self.marks.holders.contains(other) || own_primaries.is_some_and(|named| named.contains(other));
                if has_copy && !self.marks.last_primaries.contains(other) {
                    return Err(self.unread(&[other]));
                }
                continue;
            };
            if control.timeline != self.timeline(node) {
                continue;
            }

            let names_other =
                |owner: &&NodeName| self.own_marks(owner).is_some_and(|own| own.last_primaries.contains(other));
            let is_named_by = |owner| self.own_marks(owner).is_some_and(|own| own.last_primaries.contains(node));
            let trace = if control.state == ControlState::ShutDownPrimary {
                format!("{other} was shut down as a primary")
            } else if control.is_locked {
                format!("{other} has the lock of a primary")
            } else if let Some(owner) = self.disks.keys().copied().find(names_other) {
                format!("the CIB of {owner} names {other} as the primary")
            } else if let Some(owner) = [node, other].into_iter().find(|owner| !is_named_by(owner)) {
                format!("the CIB of {owner} does not name {node} as the primary")
            } else {
                continue;
            };
            return Err(format!("{node} and {other} are on the same timeline, and {trace}"));
        }
        Ok(())
    }

    /// A copy that has taken over without the other one counts its timelines by itself, so it can be the later one with a lower number.
    fn require_ended_before(&self, earlier: &NodeName, node: &NodeName) -> Result<(), String> {
        let rank = |own: &NodeName| self.own_cib(own).map(StoredCib::rank);
        if self.is_open_primary(earlier) && self.control(earlier).is_some_and(|control| control.is_running) {
            Err(format!("it still runs as a primary on {earlier}"))
        } else if rank(earlier) > rank(node) {
            Err(format!("{earlier} has a newer CIB than {node}, but {}", self.timelines()))
        } else {
            Ok(())
        }
    }

    /// Whether a node was the primary until the cluster was stopped, while its own CIB already had the mark of the other one.
    /// A crashed copy proves nothing, because its node can have received that CIB after the crash.
    fn was_promoted_after(&self, node: &NodeName, other: &NodeName) -> bool {
        let Some(cib) = self.own_cib(node).filter(|cib| cib.rank() == self.cib.rank()) else { return false };
        let knows_other = self.own_marks(node).is_some_and(|own| own.last_primaries.contains(other));
        knows_other && cib.stop.is_marked && !self.is_open_primary(node)
    }

    pub fn control(&self, node: &NodeName) -> Option<ControlData> {
        self.disks.get(node)?.control.get(self.name)?.as_ref().ok().copied()
    }

    pub fn has_crashed(&self, node: &NodeName) -> bool {
        let is_open = self.is_open_primary(node) || self.is_in(node, ControlState::OpenReplica);
        is_open && self.control(node).is_some_and(|control| !control.is_running)
    }

    fn timeline(&self, node: &NodeName) -> Option<u32> {
        self.control(node)?.timeline
    }

    fn is_open_primary(&self, node: &NodeName) -> bool {
        self.is_in(node, ControlState::OpenPrimary)
    }

    fn is_in(&self, node: &NodeName, state: ControlState) -> bool {
        self.control(node).is_some_and(|control| control.state == state)
    }

    fn own_cib(&self, node: &NodeName) -> Option<&'a StoredCib> {
        self.disks.get(node)?.cib.as_ref()
    }

    fn own_marks(&self, node: &NodeName) -> Option<&'a CopyMarks> {
        self.own_cib(node)?.databases.get(self.name)?.marks.as_ref()
    }

    /// `the timelines are 2 on n1, 3 on n2`.
    fn timelines(&self) -> String {
        let each = self.disks.keys().filter_map(|node| Some(format!("{} on {node}", self.timeline(node)?)));
        format!("the timelines are {}", joined(each, ", "))
    }

    fn unread(&self, nodes: &[&NodeName]) -> String {
        let why = nodes.iter().find_map(|node| self.disks.get(node)?.control.get(self.name)?.as_ref().err());
        let why = why.map_or_default(|why| format!(" ({why})"));
        format!("the copy on {} may be newer, and was not read{why}", joined(nodes, " or "))
    }
}
