//! The choice after a split brain: what each copy of the data has that the other one lacks.
//!
//! DRBD marks the blocks that it writes without the peer, and begins a new generation of the data with them. So a copy
//! without marks, or with a generation that the other copy had before, has nothing that the other one lacks.
//!
//! These facts are read on request, by `observe/copies.sh` on each node, and become part of the model. A choice is
//! proposed only if it is the only one that loses nothing.

use std::collections::BTreeMap;

use super::generations::Generations;
use super::replication::DrbdResource;
use crate::model::values::claim::{Claim, ClaimCondition, ClaimKind, ClaimWord};
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::model::values::units::size;
use crate::wire::Stamp;

/// The copies of a DRBD resource on one node, read on request.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct CopyReport {
    /// When they were read, by hatui's clock.
    pub at: Stamp,
    /// The status of the resource. The data out of sync is what this node changed without the peer.
    pub status: DrbdResource,
    /// The generation identifiers, by the DRBD node id of the peer (0 in DRBD 8.4) and volume.
    pub generations: BTreeMap<(u32, u32), Generations>,
    /// The use of each volume.
    pub uses: BTreeMap<u32, VolumeUse>,
    /// The policies `after-sb-0pri`, `after-sb-1pri` and `after-sb-2pri` in force. `None`: unknown; a policy that is `None`:
    /// DRBD's default, `disconnect`.
    pub after_split: Option<[Option<Text>; 3]>,
}

/// The use of a volume on one node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct VolumeUse {
    /// Where it is mounted.
    pub mounts: Vec<Text>,
    /// The devices on top of it, such as logical volumes.
    pub holders: Vec<Text>,
    /// The programs with open files on it. Not all are known without root permissions.
    pub programs: Vec<Text>,
    /// The data written within the last second, in KiB; `None`: unknown.
    pub writes_kib_s: Option<u64>,
    /// The logical volume below it; `None`: there is none, or it is unknown.
    pub lvm: Option<LogicalVolume>,
}

/// A file on a copy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewFile {
    /// Its last change, in seconds since 1970, by the clock of the node that wrote it.
    pub changed: u64,
    /// Its size in bytes.
    pub bytes: u64,
    /// Its path in the file system.
    pub path: Text,
}

/// A logical volume of LVM.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogicalVolume {
    /// Its volume group.
    pub group: Text,
    /// Its name.
    pub name: Text,
    /// Its size in KiB.
    pub size_kib: u64,
    /// The free space of the group in KiB.
    pub free_kib: u64,
    /// Whether it is thin: then a snapshot needs no space of its own.
    pub thin: bool,
}

/// A copy of one volume, as its own node reports it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct SplitSide {
    /// Its generation identifiers.
    pub generations: Option<Generations>,
    /// The data changed on it without the other copy, in KiB.
    pub changed_kib: Option<u64>,
}

/// What is lost if a copy is replaced by the other one, least first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Loss {
    /// Nothing: the other copy has all its data.
    Nothing,
    /// The data that was changed on it without the other copy, in KiB.
    Changes(u64),
    /// The changes on it are unknown.
    Unknown,
    /// The copies never had the same data.
    Unrelated,
    /// All of it: the copy of this volume to keep is neither UpToDate nor Consistent.
    NoCopy(u32),
}

/// One way to resolve a split brain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choice {
    /// The node whose data is kept.
    pub keep: NodeName,
    /// The node whose data is replaced.
    pub discard: NodeName,
    /// What is lost.
    pub loss: Loss,
}

/// The choice to propose: the only one that loses nothing. `None`: there is none, or several.
pub fn proposal(choices: &[Choice]) -> Option<&Choice> {
    let mut safe = choices.iter().filter(|choice| choice.loss == Loss::Nothing);
    safe.next().filter(|_| safe.next().is_none())
}

impl Loss {
    /// What is lost on two volumes.
    pub(crate) fn and(self, other: Self) -> Self {
        match (self, other) {
            (Self::Changes(a), Self::Changes(b)) => Self::Changes(a.saturating_add(b)),
            (a, b) => a.max(b),
        }
    }
}

impl Choice {
    /// What is lost, as a clause.
    pub fn loses(&self) -> String {
        let Self { keep, discard, loss } = self;
        let copies = ClaimCondition::Copies;
        let evidence = match loss {
            Loss::Nothing => copies.shown(format!("{keep} has all the data that {discard} has")),
            Loss::Changes(kib) => copies.refuted(format!("loses {} changed on {discard}", size(*kib))),
            Loss::Unknown => copies.not_checked(format!("may lose data: changes on {discard} unknown")),
            Loss::Unrelated => {
                copies.refuted(format!("loses all data of {discard}: the copies never had the same data"))
            }
            Loss::NoCopy(volume) => copies.refuted(format!("loses data: volume {volume} on {keep} is not UpToDate")),
        };
        let proof = format!(": {}", evidence.text);
        Claim::of(ClaimKind::NoLoss, vec![evidence]).statement_with(ClaimWord::LosesNothing, &proof)
    }
}

impl CopyReport {
    /// The DRBD node id of a peer. DRBD 8.4 reports no names, but has one peer only.
    pub(crate) fn peer(&self, node: &NodeName) -> Option<u32> {
        let peers = &self.status.peers;
        let named = peers.iter().find(|(_, peer)| peer.name.as_ref() == Some(node));
        named.or_else(|| peers.first_key_value().filter(|_| peers.len() == 1)).map(|(id, _)| *id)
    }

    /// The copy of a volume, compared with that of a peer.
    pub fn side(&self, peer: &NodeName, volume: u32) -> SplitSide {
        let Some(id) = self.peer(peer) else { return SplitSide::default() };
        let of_peer = self.status.peers.get(&id).and_then(|peer| peer.volumes.get(&volume));
        SplitSide {
            generations: self.generations.get(&(id, volume)).copied(),
            changed_kib: of_peer.and_then(|volume| volume.out_of_sync_kib),
        }
    }
}
