//! The choice after a split brain: what each copy of the data has that the other one lacks.
//!
//! DRBD marks the blocks that it writes without the peer, and begins a new generation of the data with them. So a copy
//! without marks, or with a generation that the other copy had before, has nothing that the other one lacks.
//!
//! These facts are read on request, by `observe/copies.sh` on each node, and become part of the model. A choice is
//! proposed only if it is the only one that loses nothing.

use std::collections::{BTreeMap, BTreeSet};

use super::generations::{Generations, Relation, compare};
use crate::model::claim::{Claim, ClaimCondition, ClaimKind, ClaimWord};
use crate::model::units::size;
use crate::model::{
    Cluster, CopyPair, DiskState, DrbdConnection, DrbdName, DrbdResource, DrbdRole, Equality, NodeName, ReplicaSet,
    ReplicaVolume, Replication, Text,
};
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

/// What is lost if the copy `discard` is replaced by the copy `keep`.
fn loss(keep: &SplitSide, discard: &SplitSide) -> Loss {
    let relation = keep.generations.zip(discard.generations).map(|(keep, discard)| compare(&keep, &discard));
    match (relation, discard.changed_kib) {
        (Some(Relation::Unrelated), _) => Loss::Unrelated,
        (Some(Relation::AheadOf), _) | (_, Some(0)) => Loss::Nothing,
        (_, Some(changed)) => Loss::Changes(changed),
        (_, None) => Loss::Unknown,
    }
}

/// The choice to propose: the only one that loses nothing. `None`: there is none, or several.
pub fn proposal(choices: &[Choice]) -> Option<&Choice> {
    let mut safe = choices.iter().filter(|choice| choice.loss == Loss::Nothing);
    safe.next().filter(|_| safe.next().is_none())
}

impl Loss {
    /// What is lost on two volumes.
    fn and(self, other: Self) -> Self {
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
    fn peer(&self, node: &NodeName) -> Option<u32> {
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

impl ReplicaSet {
    /// The nodes with a disk for this resource.
    pub fn holders(&self) -> BTreeSet<&NodeName> {
        let copies = self.volumes.iter().flat_map(|volume| &volume.copies);
        copies.filter(|copy| !copy.client).map(|copy| &copy.node).collect()
    }

    /// The nodes with a copy that is not connected with that of `node`, directly or through others.
    pub fn apart_from<'a>(&'a self, node: &'a NodeName) -> Vec<&'a NodeName> {
        let mut side = BTreeSet::from([node]);
        loop {
            let ends = side.iter().flat_map(|one| self.ends(one)).filter(|end| end.tie.is_connected());
            let more: Vec<&NodeName> = ends.map(|end| end.peer).filter(|peer| !side.contains(peer)).collect();
            if more.is_empty() {
                break;
            }
            side.extend(more);
        }
        self.holders().into_iter().filter(|holder| !side.contains(holder)).collect()
    }
}

impl Cluster {
    /// A policy with which DRBD discards changes by itself, such as `after-sb-1pri discard-secondary`. The volume need not be up.
    pub fn discarding_policy(&self, name: &DrbdName) -> Option<String> {
        let mut configured = self.views().values().filter_map(|view| view.drbd_policies.as_ref()?.value.get(name));
        let (primaries, policy) = configured.find_map(|own| own.discarding().next())?;
        Some(format!("after-sb-{primaries}pri {policy}"))
    }

    /// What a node last reported about its copies of a DRBD resource; `None`: it was not queried, or the copies
    /// became equal or different since.
    pub fn copy_report(&self, node: &NodeName, name: &DrbdName) -> Option<&CopyReport> {
        let view = self.views().values().find(|view| view.name() == Some(node))?;
        let replica = self.state().replicas.iter().find(|replica| replica.name == *name);
        let equality = replica.map(ReplicaSet::equality);
        let is_old = |report: &CopyReport| match equality {
            Some(Equality::Until(equal)) => report.at < equal,
            Some(Equality::Equal) if replica.is_some_and(ReplicaSet::is_in_sync) => {
                let mut volumes = report.status.peers.values().flat_map(|peer| peer.volumes.values());
                volumes.any(|volume| volume.out_of_sync_kib > Some(0) || volume.replication == Some(Replication::Off))
            }
            _ => false,
        };
        view.copies.get(name).map(|report| &**report).filter(|report| !is_old(report))
    }

    /// The copy of a volume on a node, compared with that of a peer: as it was read, with what was written since.
    fn side(&self, replica: &ReplicaSet, volume: &ReplicaVolume, node: &NodeName, peer: &NodeName) -> SplitSide {
        let Some(report) = self.copy_report(node, &replica.name) else { return SplitSide::default() };
        let read = report.side(peer, volume.number);
        let mut reports = volume.pairs.iter().flat_map(CopyPair::reports);
        let now =
            reports.find(|(by, other, _)| *by == node && *other == peer).and_then(|(.., now)| now.out_of_sync_kib);
        // The first write of the node without the peer began a new generation.
        let was_writing = report.status.role == Some(DrbdRole::Primary) && read.changed_kib > Some(0);
        let generations = read.generations.filter(|_| was_writing || now <= read.changed_kib);
        SplitSide { generations, changed_kib: read.changed_kib.map(|read| read.max(now.unwrap_or(0))) }
    }

    /// The data changed on a node without a peer, in KiB; `None`: unknown for a volume.
    pub fn changed_kib(&self, replica: &ReplicaSet, node: &NodeName, peer: &NodeName) -> Option<u64> {
        let mut sides = replica.volumes.iter().map(|volume| self.side(replica, volume, node, peer));
        sides.try_fold(0_u64, |sum, side| Some(sum.saturating_add(side.changed_kib?)))
    }

    /// How the copies on two nodes relate, by volume, as far as their generation identifiers were read.
    pub fn relations(&self, replica: &ReplicaSet, a: &NodeName, b: &NodeName) -> Vec<(u32, Relation)> {
        let relation = |volume: &ReplicaVolume| {
            let [first, second] = [(a, b), (b, a)].map(|(node, peer)| self.side(replica, volume, node, peer));
            Some((volume.number, compare(&first.generations?, &second.generations?)))
        };
        replica.volumes.iter().filter_map(relation).collect()
    }

    /// Whether the generation identifiers show that DRBD can connect two ends by itself.
    pub fn can_reconnect(&self, replica: &ReplicaSet, connection: &DrbdConnection) -> bool {
        let relations = self.relations(replica, &connection.a, &connection.b);
        let can_resync = |(_, relation): &(u32, Relation)| match relation {
            Relation::Equal => true,
            Relation::AheadOf => !replica.is_primary(&connection.b),
            Relation::Behind => !replica.is_primary(&connection.a),
            _ => false,
        };
        !connection.split_reported && relations.len() == replica.volumes.len() && relations.iter().all(can_resync)
    }

    /// The ways to resolve a split brain, by the node that is kept. With more than two copies, only those that discard one.
    pub fn choices(&self, replica: &ReplicaSet) -> Vec<Choice> {
        let mut holders: Vec<&NodeName> = replica.holders().into_iter().collect();
        // Of several connected nodes, the Primary stands for all.
        holders.sort_by_key(|node| !replica.is_primary(node));
        let mut choices: Vec<Choice> = Vec::new();
        for keep in holders {
            if let [discard] = replica.apart_from(keep).as_slice()
                && choices.iter().all(|choice| choice.discard != **discard)
            {
                let loss = self.total_loss(replica, keep, discard);
                choices.push(Choice { keep: keep.clone(), discard: (*discard).clone(), loss });
            }
        }
        choices.sort_by(|a, b| a.keep.cmp(&b.keep));
        choices
    }

    fn total_loss(&self, replica: &ReplicaSet, keep: &NodeName, discard: &NodeName) -> Loss {
        let volume_loss = |volume: &ReplicaVolume| {
            let disk = |node: &NodeName| volume.copy(node).and_then(|copy| copy.disk.as_ref());
            // With fencing, a Primary that crashed returns as Consistent.
            if !matches!(disk(keep), Some(DiskState::UpToDate | DiskState::Consistent)) {
                return Loss::NoCopy(volume.number);
            }
            match disk(discard) {
                // A resync has overwritten a part of it already.
                Some(DiskState::Inconsistent) => Loss::Nothing,
                // A copy can be marked as Outdated after it was written to.
                Some(DiskState::Outdated | DiskState::Consistent | DiskState::UpToDate) => {
                    loss(&self.side(replica, volume, keep, discard), &self.side(replica, volume, discard, keep))
                }
                // A copy that cannot be read may be the newest.
                _ => Loss::Unknown,
            }
        };
        replica.volumes.iter().map(volume_loss).fold(Loss::Nothing, Loss::and)
    }
}
