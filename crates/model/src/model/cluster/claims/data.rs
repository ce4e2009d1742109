//! What the copies show for a claim.

use crate::model::cluster::copies::changes::{DataEffectKind, InstanceMoves};
use crate::model::cluster::readiness::Failovers;
use crate::model::cluster::reducer::Cluster;
use crate::model::state::ClusterState;
use crate::model::state::replicas::ReplicaSet;
use crate::model::tools::copies::{CopyLoss, CopySet, amount};
use crate::model::values::claim::ClaimCondition::{Copies, Services};
use crate::model::values::claim::{Claim, ClaimEvidence, ClaimKind, ClaimStanding, WritePause};
use crate::model::values::ids::{NodeName, ResourceId};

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
    pub fn reported_copies(&self) -> Option<ClaimEvidence> {
        let mut parts = self.status.iter().flat_map(|status| status.primitives());
        let is_unread = self.replicas.is_empty() && parts.any(|part| part.is_drbd() && !part.on.is_empty());
        (!is_unread).then(|| Copies.shown("none is disconnected or behind"))
    }
}

impl Cluster {
    /// What the clients of a database notice of a change, beside the plan of the scheduler.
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
            evidence.push(Copies.shown(format!("the agent of {} handles this safely", set.name)));
        }
        evidence
    }

    /// The same for all databases.
    pub(crate) fn evidence_of_databases(&self, moves: &dyn Fn(&CopySet) -> InstanceMoves) -> Vec<ClaimEvidence> {
        if self.databases().sets.is_empty() {
            return vec![Copies.shown("no database replicates itself")];
        }
        self.databases().sets.iter().flat_map(|set| self.data_evidence(set, &moves(set))).collect()
    }

    /// Whether no client notices the loss of a node, by the last check of the failovers.
    pub fn undisturbed_without(&self, node: &NodeName) -> Claim {
        let takeovers = if let Failovers::Checked(all) = &self.readiness().failovers { all.get(node) } else { None };
        let services = match takeovers.map(|all| all.keys().next()) {
            Some(None) => Services.shown("the scheduler stops none"),
            Some(Some(id)) => Services.is(ClaimStanding::Doubted, format!("{id} is interrupted")),
            None => Services.not_checked("not checked"),
        };
        let lost = core::slice::from_ref(node);
        self.undisturbed(services, lost, &|set| set.loss_of(lost))
    }

    /// The claim after an event in which the stopwatch has seen no downtime. It cannot see commits or writes that wait.
    pub fn undisturbed_so_far(&self) -> Claim {
        let state = self.state();
        let unclean = state.nodes.iter().filter(|row| row.state.is_unclean());
        let lost: Vec<NodeName> = unclean.map(|row| row.name.clone()).collect();
        let may_suspend = |replica: &ReplicaSet| {
            replica.primaries().any(|primary| replica.suspends_for_fencing(primary) != Some(false))
        };
        let copies = if let Some(pause) = self.write_pause(&lost) {
            pause.evidence()
        } else if let Some(set) = self.databases().sets.first() {
            Copies.not_checked(format!("no downtime reported; commits of {} not measured", set.name))
        } else if state.replicas.iter().any(may_suspend) {
            Copies.not_checked("no downtime reported; pause of writes not measured")
        } else {
            Copies.shown("no database replicates itself")
        };
        Claim::of(ClaimKind::NoInterruption, vec![Services.shown("the cluster has reported no stop"), copies])
    }

    /// Whether no client notices a change. `services`: what the scheduler shows. `lost`: the nodes that fail or are fenced.
    pub fn undisturbed(
        &self,
        services: ClaimEvidence,
        lost: &[NodeName],
        moves: &dyn Fn(&CopySet) -> InstanceMoves,
    ) -> Claim {
        let mut evidence = vec![services];
        evidence.extend(self.evidence_of_databases(moves));
        evidence.extend(self.write_pause(lost).map(WritePause::evidence));
        Claim::of(ClaimKind::NoInterruption, evidence)
    }
}
