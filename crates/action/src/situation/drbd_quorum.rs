//! Whether a DRBD 9 volume keeps its quorum when copies go away. The scheduler does not consider it.
//!
//! The count follows `calc_quorum` of DRBD. A Primary vetoes the orderly departure of a copy that it needs: the stop of that
//! copy times out, and its healthy node is fenced. If the Primary itself leaves, no other copy can be promoted.

use std::collections::BTreeMap;

use super::Situation;
use super::operands::list;
use super::remark::{Remark, RemarkLevel};
use crate::model::tools::outage::stored::threshold;
use crate::model::{
    CopyPair, DiskState, Fix, Item, NodeName, Primitive, ReplicaSet, ReplicaVolume, ResourceId, Role, VolumeCopy, fix,
    own, quoted,
};

/// How copies go away.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Departure {
    /// DRBD is taken down in order. A Primary is demoted first.
    Stop,
    /// DRBD is disconnected from all peers, and keeps its role.
    Disconnect,
    /// The copy stays connected, and becomes Inconsistent.
    Invalidate,
    /// The node fails, or is fenced.
    Loss,
}

/// The copies of a DRBD resource that go away.
#[derive(Debug, Clone, Copy)]
pub(crate) struct LeavingCopies<'a> {
    pub(crate) situation: Situation<'a>,
    pub(crate) replica: &'a ReplicaSet,
    pub(crate) nodes: &'a [NodeName],
    pub(crate) departure: Departure,
}

/// How one node counts a copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum CopyVote {
    UpToDate,
    /// Connected, but not UpToDate.
    Present,
    /// Absent, and known to be unusable.
    Outdated,
    /// Absent, and possibly in use. Recent versions of DRBD rule that out in some cases, on which hatui does not rely.
    Unknown,
    Tiebreaker,
    AbsentTiebreaker,
}

impl LeavingCopies<'_> {
    /// What a volume would lack for its quorum; `None`: nothing, or no UpToDate copy is left that could use a quorum.
    pub(crate) fn shortage_of(&self, volume: &ReplicaVolume) -> Option<String> {
        let is_in_use = self.replica.primaries().any(|primary| !self.reports_no_quorum(primary, volume));
        if self.departure != Departure::Loss && !is_in_use {
            return None;
        }
        let keeps_role = matches!(self.departure, Departure::Disconnect | Departure::Invalidate);
        if let Some(primary) = self.replica.primaries().find(|primary| keeps_role || !self.nodes.contains(primary)) {
            return self.shortage_on(primary, volume);
        }
        // One copy that can be promoted is enough.
        let successors = self.replica.without(volume, self.nodes).current;
        let shortages: Option<Vec<String>> = successors.iter().map(|node| self.shortage_on(node, volume)).collect();
        shortages?.into_iter().next()
    }

    /// The first shortage of any volume.
    pub(crate) fn shortage(&self) -> Option<String> {
        self.replica.volumes.iter().find_map(|volume| self.shortage_of(volume))
    }

    fn reports_no_quorum(&self, node: &NodeName, volume: &ReplicaVolume) -> bool {
        let views = self.situation.cluster.views().values().filter(|view| view.name() == Some(node));
        let mut resources = views.filter_map(|view| view.drbd.as_ref()?.value.resources.get(&self.replica.name));
        resources.any(|resource| resource.volumes.get(&volume.number).is_some_and(|own| own.quorum == Some(false)))
    }

    fn shortage_on(&self, node: &NodeName, volume: &ReplicaVolume) -> Option<String> {
        let policies = self.replica.policies.get(node).or_else(|| self.replica.policies.values().next())?;
        let non_voters = self.replica.non_voters.get(node);
        let mut copies: Vec<&VolumeCopy> = volume.copies.iter().collect();
        copies.retain(|copy| non_voters.is_none_or(|peers| !peers.contains(&copy.node)));
        let votes: Vec<CopyVote> = copies.iter().map(|copy| self.vote_afterwards(node, volume, copy)).collect();
        if copies.iter().map(|copy| self.vote_now(node, volume, copy)).eq(votes.iter().copied()) {
            return None;
        }
        let up_to_date = count(&votes, CopyVote::UpToDate);
        let connected = up_to_date + count(&votes, CopyVote::Present);
        let with_disk = copies.iter().filter(|copy| !copy.client).count();
        // Absent copies do not vote if all of them are known to be unusable.
        let voters = if votes.contains(&CopyVote::Unknown) { with_disk } else { connected };
        let quorum = threshold(policies.quorum.as_deref(), voters)?;
        let redundancy = threshold(policies.minimum_redundancy.as_deref(), voters).unwrap_or(0);
        let is_tie = voters % 2 == 0 && connected + 1 == quorum;
        if is_tie && count(&votes, CopyVote::Tiebreaker) > count(&votes, CopyVote::AbsentTiebreaker) {
            return None;
        }
        let name = &self.replica.name;
        if up_to_date < redundancy {
            Some(format!("{name} needs {redundancy} UpToDate copies (quorum-minimum-redundancy), {up_to_date} left"))
        } else if connected < quorum {
            Some(format!("{name} needs {quorum} connected copies (DRBD's quorum), {connected} left"))
        } else {
            None
        }
    }

    fn vote_now(&self, node: &NodeName, volume: &ReplicaVolume, copy: &VolumeCopy) -> CopyVote {
        let is_connected = copy.node == *node || self.replica.are_connected(node, &copy.node);
        let is_known_as_old = volume.pairs.iter().flat_map(CopyPair::reports).any(|(by, peer, report)| {
            by == node
                && *peer == copy.node
                && matches!(report.disk, Some(DiskState::Outdated | DiskState::Inconsistent))
        });
        match (copy.client, is_connected) {
            (true, true) => CopyVote::Tiebreaker,
            (true, false) => CopyVote::AbsentTiebreaker,
            (false, true) if copy.is_good() => CopyVote::UpToDate,
            (false, true) => CopyVote::Present,
            (false, false) if is_known_as_old => CopyVote::Outdated,
            (false, false) => CopyVote::Unknown,
        }
    }

    fn vote_afterwards(&self, node: &NodeName, volume: &ReplicaVolume, copy: &VolumeCopy) -> CopyVote {
        let now = self.vote_now(node, volume, copy);
        let loses_all_peers = self.departure == Departure::Disconnect && self.nodes.contains(node);
        let leaves = if loses_all_peers { copy.node != *node } else { self.nodes.contains(&copy.node) };
        match now {
            CopyVote::Tiebreaker if leaves => CopyVote::AbsentTiebreaker,
            CopyVote::UpToDate | CopyVote::Present if leaves => match self.departure {
                Departure::Invalidate => CopyVote::Present,
                // A copy that leaves a Primary in order becomes Outdated.
                Departure::Stop | Departure::Disconnect if self.replica.is_primary(node) => CopyVote::Outdated,
                Departure::Stop | Departure::Disconnect | Departure::Loss => CopyVote::Unknown,
            },
            _ => now,
        }
    }

    /// The remark on a volume in use that would lose its quorum. Only a fencing stays possible: a hanging node must be fenced.
    pub(crate) fn remark(&self) -> Option<Remark> {
        self.replica.primaries().next()?;
        let Some(shortage) = self.shortage() else { return self.unknown_options() };
        let level = if self.departure == Departure::Loss { RemarkLevel::Raise } else { RemarkLevel::Refuse };
        Some(Remark::new(level, format!("{} would stop: {shortage}", self.service_names())).help(self.fix()))
    }

    /// The remark on the last of three or more copies, if no node has reported the options of the resource.
    fn unknown_options(&self) -> Option<Remark> {
        let replica = self.replica;
        let leaves_one = replica.volumes.iter().any(|volume| {
            volume.wanted() > 2 && volume.up_to_date() > 1 && replica.without(volume, self.nodes).current.len() == 1
        });
        (leaves_one && replica.policies.is_empty()).then(|| {
            let message = format!("{} may stop: 1 copy left, quorum of {} unknown", self.service_names(), replica.name);
            Remark::new(RemarkLevel::Raise, message).help(self.fix())
        })
    }

    /// The ways to do without the copies. A stop of the services alone is none, because DRBD would stay Primary.
    pub(crate) fn fix(&self) -> Fix {
        let replica = self.replica;
        let mut missing = replica.holders();
        missing.retain(|node| {
            let is_usable = replica.copies_on(node).all(|copy| copy.client || copy.is_good());
            !self.nodes.contains(node) && (!is_usable || replica.may_be_old(node))
        });
        let missing: Vec<&NodeName> = missing.into_iter().collect();
        let keep = if missing.is_empty() {
            "keep more copies connected".to_owned()
        } else {
            format!("bring the copy on {} back and wait for its resync", list(&missing))
        };
        let Some(primary) = replica.primaries().next() else { return Fix::advice(keep) };
        let promoted = agents(self.situation, replica).find(|agent| agent.role == Role::Promoted);
        match promoted.and_then(|agent| self.situation.find(&agent.id)) {
            Some(clone) => fix![keep, ", or stop the service first: ", own!["resource", "demote", clone.root.id()]],
            None => Fix::advice(format!(
                "{keep}, or unmount it, then on {primary}: drbdadm secondary {}",
                quoted(&replica.name)
            )),
        }
    }

    /// The services on the resource; if none is known, its clone or its own name.
    fn service_names(&self) -> String {
        let mut users = users(self.situation, self.replica);
        if users.iter().any(|root| !root.primitives().all(Primitive::is_drbd)) {
            users.retain(|root| !root.primitives().all(Primitive::is_drbd));
        }
        let ids: Vec<&ResourceId> = users.into_iter().map(Item::id).collect();
        if ids.is_empty() { self.replica.name.to_string() } else { list(&ids) }
    }
}

fn count(votes: &[CopyVote], kind: CopyVote) -> usize {
    votes.iter().filter(|vote| **vote == kind).count()
}

/// The instances of the primitive that manages a DRBD resource. One whose resource is unknown counts too.
pub(crate) fn agents<'a>(situation: Situation<'a>, replica: &ReplicaSet) -> impl Iterator<Item = &'a Primitive> {
    let all = situation.primitives().filter(|primitive| primitive.is_drbd());
    all.filter(move |agent| situation.replica_of(agent).is_none_or(|own| own.name == replica.name))
}

/// The running top-level resources that need a DRBD resource, including its clone.
fn users<'a>(situation: Situation<'a>, replica: &ReplicaSet) -> Vec<&'a Item> {
    let clones = agents(situation, replica).filter_map(|agent| situation.find(&agent.id));
    let mut users: BTreeMap<ResourceId, _> = clones.map(|clone| (clone.root.id().clone(), &replica.name)).collect();
    situation.add_dependents(&mut users);
    let roots = situation.status().into_iter().flat_map(|status| &status.resources);
    roots.filter(|root| users.contains_key(root.id()) && root.primitives().any(|part| !part.on.is_empty())).collect()
}

/// The primitives that stop with the loss of these nodes, because their DRBD volume loses its quorum.
pub(crate) fn stopped_by_loss(situation: Situation<'_>, nodes: &[NodeName]) -> Vec<ResourceId> {
    let in_use = situation.cluster.state().replicas.iter().filter(|replica| replica.primaries().next().is_some());
    let short = in_use
        .filter(|replica| LeavingCopies { situation, replica, nodes, departure: Departure::Loss }.shortage().is_some());
    let parts = short.flat_map(|replica| users(situation, replica)).flat_map(Item::primitives);
    let mut ids: Vec<ResourceId> = parts.map(|part| part.id.clone()).collect();
    ids.sort();
    ids.dedup();
    ids
}
