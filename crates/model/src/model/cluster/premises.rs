//! A refuted premise withdraws its fix, and an unknown one is said with "if". The open decision takes the place of a withdrawn fix.

use std::collections::BTreeSet;

use crate::model::cluster::reducer::Cluster;
use crate::model::state::VolumeCopy;
use crate::model::state::replicas::{ReplicaSet, ReplicaVolume};
use crate::model::tools::drbd::replication::DiskState;
use crate::model::tools::pacemaker::member::{Member, NodeKind};
use crate::model::tools::pacemaker::status::{Failure, FenceStatus};
use crate::model::values::fixes::{Fix, Premise, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::units::joined;

enum PremiseState {
    Holds,
    Unknown,
    /// With the decision that is then open, and how to make it.
    Refuted(Fix),
}

impl Cluster {
    /// The fix as far as the present state supports it, or else the decision that is open.
    pub(in crate::model) fn with_checked_premises(&self, fix: &Fix) -> Fix {
        let mut checked = fix.clone();
        for premise in fix.premises() {
            match self.state_of(premise) {
                PremiseState::Holds => checked.grant(premise),
                PremiseState::Unknown => {}
                PremiseState::Refuted(decision) => return decision,
            }
        }
        checked
    }

    /// The same for the steps of a finding. Several of them can give way to one decision.
    pub(in crate::model) fn check_premises(&self, steps: &mut Vec<Fix>) {
        for step in steps.iter_mut().filter(|step| step.premises().next().is_some()) {
            *step = self.with_checked_premises(step);
        }
        steps.dedup();
    }

    fn state_of(&self, premise: &Premise) -> PremiseState {
        match premise {
            Premise::CopyIsAway(name) => {
                let replica = self.state().replicas.iter().find(|replica| replica.name == *name);
                replica.map_or(PremiseState::Unknown, |replica| copy_is_away(self, replica))
            }
            Premise::NodeIsStopped | Premise::NodesAreDead
                if self.state().is_partitioned() && self.runs_on_all_members() =>
            {
                let check = "all nodes run Pacemaker, so find out why they do not reach each other: ";
                PremiseState::Refuted(fix![check, argv!["corosync-cfgtool", "-s"]])
            }
            Premise::NodeIsOff(node) if self.outlives_fencing(node) => {
                let first = format!("{node} is running; if you turn it off by hand, confirm that afterwards: ");
                PremiseState::Refuted(fix![first, Fix::confirm_off(node)])
            }
            Premise::NodeIsStopped | Premise::NodesAreDead | Premise::NodeIsOff(_) => PremiseState::Unknown,
            Premise::FencingFails(node) => self.fencing_fails(node),
            Premise::PeerGetsFenced => self.peer_gets_fenced(),
            Premise::NoStopHasFailed => self.no_stop_has_failed(),
            Premise::ReloadIsSafe => match self.reload_obstacle() {
                Some(repair) => PremiseState::Refuted(repair),
                None if self.is_reload_checked() => PremiseState::Holds,
                None => PremiseState::Unknown,
            },
            Premise::PlugIsWrong { device, node } => self.plug_is_wrong(device, node),
        }
    }

    fn peer_gets_fenced(&self) -> PremiseState {
        let Some(status) = self.state().status.as_deref() else { return PremiseState::Unknown };
        if status.options.fencing_enabled == Some(false) {
            // `resume-io` would also end the suspensions that protect the data, and another copy can be newer.
            let open = "fencing is disabled, so waiting does not help: restore the connection to the peer";
            return PremiseState::Refuted(Fix::advice(open));
        }
        let mut unclean = status.members.iter().filter(|member| member.state().is_unclean());
        match unclean.find(|member| status.failed_fencing(&member.name).is_some()) {
            Some(Member { name: node, .. }) => PremiseState::Refuted(Fix::advice(format!(
                "the fencing of {node} has failed: I/O resumes only once it succeeds, or is confirmed"
            ))),
            None => PremiseState::Unknown,
        }
    }

    fn no_stop_has_failed(&self) -> PremiseState {
        let Some(status) = self.state().status.as_deref() else { return PremiseState::Unknown };
        let blocked: BTreeSet<&ResourceId> =
            status.primitives().filter(|part| part.blocked == Some(true)).map(|part| &part.id).collect();
        let mut stops = status.failures.iter().filter(|failure| failure.task.as_deref() == Some("stop"));
        match stops.find(|failure| blocked.contains(&failure.resource)) {
            Some(Failure { resource, node, .. }) => PremiseState::Refuted(Fix::advice(format!(
                "first repair and clean up {resource}, or {node} is fenced for its failed stop"
            ))),
            None => PremiseState::Holds,
        }
    }

    fn is_answering(&self, node: &NodeName) -> bool {
        self.state().node(node).is_some_and(|row| row.sight.is_fresh())
    }

    /// The data of a node that has just lost its power is still fresh, so the cluster must show it too.
    fn outlives_fencing(&self, node: &NodeName) -> bool {
        let Some(status) = self.state().status.as_deref() else { return false };
        let is_seen = self.is_split() || status.member(node).is_some_and(|member| member.online == Some(true));
        is_seen && self.is_answering(node) && status.failed_fencing(node).is_some()
    }

    fn runs_on_all_members(&self) -> bool {
        let Some(status) = self.state().status.as_deref() else { return false };
        let mut members = status.members.iter().filter(|member| member.kind == NodeKind::Member);
        let runs = |node: &NodeName| self.connected_view(node).is_some_and(|view| view.runs_pacemaker() == Some(true));
        // Corosync can expect a node that Pacemaker has never seen.
        let expected = self.state().quorum.as_ref().and_then(|quorum| quorum.expected_votes);
        expected.is_some_and(|votes| u64::from(votes) <= members.clone().count() as u64)
            && members.all(|member| self.is_answering(&member.name) && runs(&member.name))
    }

    fn fencing_fails(&self, node: &NodeName) -> PremiseState {
        let Some(status) = self.state().status.as_deref() else { return PremiseState::Unknown };
        if status.failed_fencing(node).is_some() {
            return PremiseState::Holds;
        }
        let events = || status.fencing.iter().flatten().filter(|event| event.target == *node);
        // A confirmation by hand has no node as its delegate.
        let last = events().find(|event| event.has_fenced()).and_then(|event| event.delegate.as_ref());
        let has_worked = last.is_some_and(|delegate| status.member(delegate).is_some());
        if has_worked && events().any(|event| event.status == FenceStatus::Pending) {
            let wait = format!("wait for the fencing, because the last one of {node} has worked; progress: ");
            return PremiseState::Refuted(fix![wait, argv!["stonith_admin", "--history", node, "--verbose"]]);
        }
        PremiseState::Unknown
    }

    fn plug_is_wrong(&self, device: &ResourceId, node: &NodeName) -> PremiseState {
        let identities = &self.readiness().inspection.identities;
        match self.device_state(device, node) {
            Some(own) if own.target.selects_reported_machine(identities) => {
                let open =
                    format!("{device} selects the right machine, so find out why its platform does not switch it");
                PremiseState::Refuted(Fix::joined([Fix::advice(open), own.target.verification_after_repair()]))
            }
            _ => PremiseState::Unknown,
        }
    }
}

fn copy_is_away(cluster: &Cluster, replica: &ReplicaSet) -> PremiseState {
    let copies: Vec<&VolumeCopy> =
        replica.volumes.iter().flat_map(|volume| &volume.copies).filter(|copy| !copy.client).collect();
    let is_gone = |node: &NodeName| cluster.state().node(node).is_some_and(|row| row.state.is_gone());
    if copies.iter().any(|copy| is_gone(&copy.node) && !replica.replicates(&copy.node)) {
        return PremiseState::Holds;
    }
    let nodes: BTreeSet<&NodeName> = copies.iter().map(|copy| &copy.node).collect();
    let is_settled = |copy: &&VolumeCopy| worth(copy).is_some() && replica.replicates(&copy.node);
    if nodes.len() < 2 || !copies.iter().all(is_settled) {
        return PremiseState::Unknown;
    }
    if copies.iter().any(|copy| worth(copy) == Some(CopyWorth::Detached)) {
        let check = "all nodes are connected, so first find out whether the detached disk has the newest data";
        return PremiseState::Refuted(Fix::advice(check));
    }

    // A forced promotion takes all volumes from one node.
    let best: Vec<&NodeName> =
        nodes.into_iter().filter(|node| replica.volumes.iter().all(|volume| has_best_copy(volume, node))).collect();
    let name = &replica.name;
    PremiseState::Refuted(if best.is_empty() {
        Fix::advice("all copies are connected, and none is complete: decide between a backup and the damaged data")
    } else {
        fix![
            format!("all copies are connected, so choose the one to keep. Only on {}: ", joined(&best, " or ")),
            argv!["drbdadm", "primary", "--force", name],
            "; ",
            argv!["drbdadm", "secondary", name]
        ]
    })
}

/// From the least usable to the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum CopyWorth {
    /// Its disk can have the newest data.
    Detached,
    Incomplete,
    Outdated,
    Consistent,
    UpToDate,
}

/// `None`: its state is unknown, or passing.
fn worth(copy: &VolumeCopy) -> Option<CopyWorth> {
    match copy.disk.as_ref()? {
        DiskState::Diskless | DiskState::Failed => Some(CopyWorth::Detached),
        DiskState::Inconsistent => Some(CopyWorth::Incomplete),
        DiskState::Outdated => Some(CopyWorth::Outdated),
        DiskState::Consistent => Some(CopyWorth::Consistent),
        DiskState::UpToDate => Some(CopyWorth::UpToDate),
        _ => None,
    }
}

/// Whether a node has a complete copy, and no other node a better one.
fn has_best_copy(volume: &ReplicaVolume, node: &NodeName) -> bool {
    let own = volume.copies.iter().find(|copy| copy.node == *node).and_then(worth);
    own > Some(CopyWorth::Incomplete) && volume.copies.iter().all(|copy| worth(copy) <= own)
}
