//! The configuration file and the metadata of a DRBD resource on one node.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::tools::drbd::generations::{Generations, Relation, compare};
use crate::model::tools::drbd::replication::{DiskState, DrbdPolicies, DrbdRole};
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::wire::{Stamp, Stepwise};

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DrbdFile {
    /// The nodes with a copy; empty if the file names no hosts, as with `floating`.
    pub holders: BTreeSet<NodeName>,
    pub diskless: BTreeSet<NodeName>,
    pub policies: DrbdPolicies,
    /// The path, if hatui can change the quorum options in it without touching another resource.
    pub editable_path: Option<Text>,
    /// Whether `cluster survive` has turned these options off.
    pub is_quorum_suspended: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StoredCopy {
    /// For each volume; with DRBD 9 one for each peer.
    pub(crate) volumes: BTreeMap<u32, Vec<StoredVolume>>,
    pub is_mounted: bool,
    /// The last moment at which it is known to have been connected.
    pub replicated_until: Option<Stamp>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredVolume {
    /// The peer that the set is for; `None`: it is not named.
    pub(crate) peer: Option<NodeName>,
    pub(crate) generations: Generations,
    /// Inconsistent, Outdated or Consistent.
    pub(crate) disk: DiskState,
    /// `None`: the metadata does not tell.
    pub last_role: Option<DrbdRole>,
    pub(crate) is_peer_outdated: bool,
}

impl DrbdFile {
    /// Whether a copy that cannot reach a peer stays Consistent, unless it has marked that peer as Outdated.
    pub fn has_fencing(&self) -> bool {
        self.policies.fencing.as_deref().is_some_and(|policy| policy != "dont-care")
    }

    /// The copies that DRBD's quorum needs after a start; `None`: it is off. A diskless node only helps to keep quorum.
    pub fn quorum(&self, copies: usize) -> Option<usize> {
        threshold(self.policies.quorum.as_deref(), copies)
    }

    /// The UpToDate copies that each write reaches.
    pub fn redundancy(&self, copies: usize) -> usize {
        let option = self.quorum(copies).and(self.policies.minimum_redundancy.as_deref());
        threshold(option, copies).unwrap_or(1)
    }
}

/// The number of copies that the value of a quorum option asks for; `None`: it is off.
pub fn threshold(option: Option<&str>, voters: usize) -> Option<usize> {
    match option? {
        "all" => Some(voters),
        "majority" => Some(voters / 2 + 1),
        number => number.parse().ok().filter(|number| *number > 0),
    }
}

impl StoredCopy {
    pub fn all(&self) -> impl Iterator<Item = &StoredVolume> {
        Stepwise(self.volumes.values().flatten())
    }

    pub fn has_disk(&self, state: &DiskState) -> bool {
        self.all().any(|volume| volume.disk == *state)
    }

    /// Whether each set of the metadata for a peer passes a test.
    fn for_peer(&self, peer: &NodeName, test: impl Fn(&StoredVolume) -> bool) -> bool {
        let mut sets = self.all().filter(|set| set.peer.as_ref().is_none_or(|own| own == peer)).peekable();
        sets.peek().is_some() && sets.all(test)
    }

    pub fn has_outdated(&self, peer: &NodeName) -> bool {
        self.for_peer(peer, |set| set.is_peer_outdated)
    }

    /// Whether it has a generation that it has not passed on to a peer.
    pub fn has_written_without(&self, peer: &NodeName) -> bool {
        self.for_peer(peer, |set| set.generations.bitmap != 0)
    }

    /// Whether DRBD promotes it without `--force`, as far as its own state decides.
    pub fn is_sound(&self) -> bool {
        self.all().all(|set| set.disk == DiskState::Consistent)
    }

    /// Whether it has all data of another copy.
    pub fn covers(&self, other: &Self) -> bool {
        matches!(self.relation(other), Relation::Equal | Relation::AheadOf)
    }

    /// How it relates to the copy of another node. A copy that is being filled is behind a complete one.
    pub fn relation(&self, other: &Self) -> Relation {
        match [self, other].map(|copy| copy.has_disk(&DiskState::Inconsistent)) {
            [true, false] => return Relation::Behind,
            [false, true] => return Relation::AheadOf,
            _ => {}
        }
        let of_volume = |(number, own): (&u32, &Vec<StoredVolume>)| {
            let theirs = other.volumes.get(number).into_iter().flatten();
            let all = theirs.flat_map(|theirs| own.iter().map(|own| compare(&own.generations, &theirs.generations)));
            // The sets for other peers lack the generation at which these two parted.
            let rank = |relation: &Relation| match relation {
                Relation::Equal | Relation::AheadOf | Relation::Behind => 0,
                Relation::Diverged { .. } => 1,
                Relation::Unrelated | Relation::Unknown => 2,
            };
            all.min_by_key(rank).unwrap_or(Relation::Unknown)
        };
        let unequal = self.volumes.iter().map(of_volume).filter(|relation| *relation != Relation::Equal);
        unequal.reduce(|one, next| if one == next { one } else { Relation::Unknown }).unwrap_or(Relation::Equal)
    }
}
