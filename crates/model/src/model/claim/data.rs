//! What the copies show for a claim.

use super::ClaimCondition::{Copies, Services};
use super::{Claim, ClaimEvidence, ClaimKind, ClaimStanding};
use crate::model::copies::changes::{DataEffectKind, InstanceMoves};
use crate::model::copies::{CopyLoss, CopySet, amount};
use crate::model::{Cluster, ClusterState, Failovers, NodeName, ResourceId};

impl ClaimEvidence {
    pub fn of_unchecked_copies(name: &ResourceId, why: impl Into<String>) -> Self {
        Copies.not_checked(format!("copies of {name} not checked")).because(why)
    }
}

impl CopyLoss {
    pub fn evidence(self) -> ClaimEvidence {
        match self {
            Self::Nothing => Copies.shown("its copy has each commit"),
            Self::LastCommits => Copies.is(ClaimStanding::Accepted, "loses the last commits"),
            Self::NotChecked => Copies.not_checked("its copy is not checked"),
            Self::Bytes(bytes) => Copies.refuted(format!("loses {}", amount(bytes))),
            Self::MissedWrites => Copies.refuted("loses the writes that it has missed"),
        }
    }
}

impl ClusterState {
    /// What it shows if no copy is found at fault. `None`: Pacemaker runs DRBD, and no node has reported a copy.
    #[doc(hidden)]
    pub fn reported_copies(&self) -> Option<ClaimEvidence> {
        let mut parts = self.status.iter().flat_map(|status| status.primitives());
        let is_unread = self.replicas.is_empty() && parts.any(|part| part.is_drbd() && !part.on.is_empty());
        (!is_unread).then(|| Copies.shown("none is disconnected or behind"))
    }
}

impl Cluster {
    /// What the clients of a database notice of a change, beside the plan of the scheduler.
    #[doc(hidden)]
    pub fn data_evidence(&self, set: &CopySet, moves: &InstanceMoves) -> Vec<ClaimEvidence> {
        let mut evidence = Vec::new();
        for effect in self.data_effects(set, moves) {
            evidence.push(match effect.kind {
                DataEffectKind::NotChecked if set.odd_shape.is_some() => {
                    Copies.is(ClaimStanding::Withheld, effect.text)
                }
                DataEffectKind::NotChecked => ClaimEvidence::of_unchecked_copies(&set.name, effect.text),
                DataEffectKind::Repair => continue,
                _ => Copies.is(ClaimStanding::Accepted, effect.text),
            });
        }
        if evidence.is_empty() {
            evidence.push(Copies.shown(format!("this is safe for {}, by its profile", set.name)));
        }
        evidence
    }

    /// The same for all databases.
    pub(crate) fn evidence_of_databases(&self, moves: &dyn Fn(&CopySet) -> InstanceMoves) -> Vec<ClaimEvidence> {
        if self.databases.sets.is_empty() {
            return vec![Copies.shown("no database replicates itself")];
        }
        self.databases.sets.iter().flat_map(|set| self.data_evidence(set, &moves(set))).collect()
    }

    /// Whether no client notices the loss of a node, by the last check of the failovers.
    #[doc(hidden)]
    pub fn undisturbed_without(&self, node: &NodeName) -> Claim {
        let takeovers = if let Failovers::Checked(all) = &self.readiness().failovers { all.get(node) } else { None };
        let services = match takeovers.map(|all| all.keys().next()) {
            Some(None) => Services.shown("the scheduler stops none"),
            Some(Some(id)) => Services.is(ClaimStanding::Doubted, format!("{id} is interrupted")),
            None => Services.not_checked("not checked"),
        };
        self.undisturbed(services, &|set| set.loss_of(core::slice::from_ref(node)))
    }

    /// The claim after an event in which the stopwatch has seen no downtime. It cannot see commits that wait.
    #[doc(hidden)]
    pub fn undisturbed_so_far(&self) -> Claim {
        let copies = match self.databases.sets.first() {
            Some(set) => Copies.not_checked(format!("no downtime reported; commits of {} not measured", set.name)),
            None => Copies.shown("no database replicates itself"),
        };
        Claim::of(ClaimKind::NoInterruption, vec![Services.shown("the cluster has reported no stop"), copies])
    }

    /// Whether no client notices a change. `services`: what the scheduler shows.
    #[doc(hidden)]
    pub fn undisturbed(&self, services: ClaimEvidence, moves: &dyn Fn(&CopySet) -> InstanceMoves) -> Claim {
        Claim::of(ClaimKind::NoInterruption, [vec![services], self.evidence_of_databases(moves)].concat())
    }
}
