//! The states of the parts during the run: from its phase, and from the latest reports of the machines.

use super::{ClusterPicture, PartState, PicturePart};
use crate::provision::{Apply, ApplyOutcome, Facts, Machine, MachineId, Phase, ProvisionSession};
use crate::wire::Stamp;

impl PartState {
    /// The state of a phase of the run, and of the parts that it makes.
    pub(in crate::wizard) fn of_phase(phase: Phase, apply: &Apply, now: Stamp) -> Self {
        let current = apply.times(now).last().map(|(current, _)| *current);
        match apply.outcome() {
            Some(ApplyOutcome::Done) => Self::Ready,
            _ if Some(phase) < current => Self::Ready,
            _ if Some(phase) > current => Self::Pending,
            None => Self::Changing,
            Some(ApplyOutcome::Cancelled) => Self::Pending,
            Some(_) => Self::Failed,
        }
    }
}

pub(super) fn fill_in(picture: &mut ClusterPicture, session: &ProvisionSession, facts: &Facts, now: Stamp) {
    let apply = session.apply();
    let cluster = PartState::of_phase(Phase::Cluster, apply, now);
    let storage = PartState::of_phase(Phase::Storage, apply, now);
    let primary =
        facts.nodes.iter().position(|node| node.read().is_some_and(|node| node.replica(&picture.volume).is_primary()));
    picture.links.fill(cluster);
    picture.replication.state = storage;
    for (index, node) in picture.nodes.iter_mut().enumerate() {
        let machine = facts.machine(MachineId::Node(index));
        node.machine = machine_part(machine, apply, now);
        node.fencing.state = cluster;
        node.is_primary = primary.map_or(node.is_primary, |primary| primary == index);
        node.service = node.is_primary.then(|| PartState::of_phase(Phase::Service, apply, now));
        if let Some(copy) = &mut node.copy {
            *copy = match machine.map(|machine| machine.replica(&picture.volume)) {
                Some(own) if own.is_current() => PartState::Ready.with(format!("{} {}", own.role, own.disk)),
                Some(own) if own.is_up() => PartState::Changing.with(own.disk),
                _ => storage.with(&copy.text),
            };
        }
    }
}

fn machine_part(machine: Option<&Machine>, apply: &Apply, now: Stamp) -> PicturePart {
    let Some(machine) = machine else {
        return match PartState::of_phase(Phase::Machines, apply, now) {
            PartState::Changing => PartState::Changing.with("starting"),
            PartState::Ready => PartState::Failed.with("no answer"),
            state => state.with("unfinished"),
        };
    };
    if machine.online.contains(&machine.name) {
        return PartState::Ready.with("online");
    }
    match PartState::of_phase(Phase::System, apply, now) {
        PartState::Changing => PartState::Changing.with("installing"),
        PartState::Ready => PartState::Ready.with("installed"),
        state => state.with("unfinished"),
    }
}
