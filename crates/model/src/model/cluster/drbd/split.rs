//! The sides of a split brain, and what each choice loses.

use crate::model::cluster::reducer::Cluster;
use crate::model::state::replicas::{Equality, ReplicaSet, ReplicaVolume};
use crate::model::state::{CopyPair, DrbdConnection};
use crate::model::tools::drbd::generations::{Relation, compare};
use crate::model::tools::drbd::replication::{DiskState, DrbdRole, Replication};
use crate::model::tools::drbd::split::{Choice, CopyReport, Loss, SplitSide};
use crate::model::values::ids::{DrbdName, NodeName};

/// What is lost if the copy `discard` is replaced by the copy `keep`.
pub(crate) fn loss(keep: &SplitSide, discard: &SplitSide) -> Loss {
    let relation = keep.generations.zip(discard.generations).map(|(keep, discard)| compare(&keep, &discard));
    match (relation, discard.changed_kib) {
        (Some(Relation::Unrelated), _) => Loss::Unrelated,
        (Some(Relation::AheadOf), _) | (_, Some(0)) => Loss::Nothing,
        (_, Some(changed)) => Loss::Changes(changed),
        (_, None) => Loss::Unknown,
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
    pub(crate) fn side(
        &self,
        replica: &ReplicaSet,
        volume: &ReplicaVolume,
        node: &NodeName,
        peer: &NodeName,
    ) -> SplitSide {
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
