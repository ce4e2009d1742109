//! Whether the cluster is whole: the gate between two nodes.

use std::collections::{BTreeMap, BTreeSet};

use crate::action::operands::list;
use crate::action::situation::{Situation, progress_suffix};
use crate::model::{ConnectionState, DiskState, Failovers, Failure, NodeName, NodeState, ReplicaSet, Takeover, Text};

pub(crate) const UNCHECKED: &str = "the next failover is not checked yet";

/// Whether a node is in standby; `None`: unknown.
pub(crate) fn standby(situation: Situation<'_>, node: &NodeName) -> Option<bool> {
    let members = situation.status().into_iter().flat_map(|status| &status.members);
    members.into_iter().find(|member| member.name == *node)?.standby
}

/// What is missing until a node is healthy again.
pub(crate) fn missing(situation: Situation<'_>, node: &NodeName) -> Vec<String> {
    let mut missing = Vec::new();
    if !situation.is_fresh() {
        missing.push("no current Pacemaker status".to_owned());
    }
    match situation.state(node) {
        Some(NodeState::Online) => {}
        Some(state) => missing.push(format!("{node} is {}", state.word())),
        None => missing.push(format!("state of {node} unknown")),
    }
    let cluster_state = situation.cluster.state();
    let id = cluster_state.node(node).and_then(|row| row.id);
    if let Some(quorum) = &cluster_state.quorum
        && !quorum.members.iter().any(|voter| voter.name == *node || Some(voter.id) == id)
    {
        missing.push(format!("{node} is not in the Corosync membership"));
    }
    for replica in &cluster_state.replicas {
        // A copy may show UpToDate before it is connected, although it is outdated.
        for end in replica.ends(node).filter(|end| !end.tie.is_connected()) {
            if situation.state(end.peer).is_some_and(NodeState::is_up) {
                let word = end.tie.state().map_or("unknown", ConnectionState::word);
                missing.push(format!("{}: connection to {} {word}", replica.name, end.peer));
            }
        }
        for volume in &replica.volumes {
            if let Some(copy) = volume.copy(node).filter(|copy| !copy.client && !copy.is_good()) {
                let progress =
                    volume.resyncs().find(|resync| resync.target == *node).map_or_else(String::new, progress_suffix);
                let word = copy.disk.as_ref().map_or("unknown", DiskState::word);
                missing.push(format!("{}: disk {word}{progress}", replica.name));
            }
        }
    }
    let moving: Vec<_> =
        situation.primitives().filter(|primitive| primitive.role.is_moving()).map(|primitive| &primitive.id).collect();
    if !moving.is_empty() {
        missing.push(format!("resources in transition: {}", list(&moving)));
    }
    missing
}

/// What is missing on any of these nodes, each thing once.
pub(crate) fn missing_on(situation: Situation<'_>, nodes: &[NodeName]) -> Vec<String> {
    let mut seen = BTreeSet::new();
    nodes.iter().flat_map(|node| missing(situation, node)).filter(|line| seen.insert(line.clone())).collect()
}

/// A fault of the services that can have been there before the maintenance.
pub(crate) struct Flaw {
    /// It stays the same when the service moves.
    pub(crate) key: String,
    pub(crate) description: String,
}

/// The services that are down, or would not fail over; `None`: that is being checked.
pub(crate) fn flaws(situation: Situation<'_>) -> Option<Vec<Flaw>> {
    let down = situation.services_down()?.into_iter();
    let mut flaws: Vec<_> =
        down.map(|id| Flaw { key: format!("down {id}"), description: format!("{id} is down") }).collect();
    let failovers = &situation.cluster.readiness().failovers;
    match failovers {
        Failovers::NotWanted | Failovers::Pending => return None,
        Failovers::Unchecked(why) => {
            flaws.push(Flaw { key: "unchecked".to_owned(), description: format!("next failover not checked: {why}") });
        }
        Failovers::Checked(_) => {}
    }
    for (node, id, takeover) in failovers.answers() {
        let description = match takeover {
            Takeover::On(_) | Takeover::Confined => continue,
            Takeover::Impossible(obstacle) => format!("no failover for {id}: {}", obstacle.after_loss_of(node)),
            Takeover::NotChecked(why) => format!("failover of {id} not checked: {why}"),
        };
        flaws.push(Flaw { key: format!("failover {id}"), description });
    }
    Some(flaws)
}

/// All that keeps the cluster from being whole, but for the flaws with these keys.
pub(crate) fn gaps(situation: Situation<'_>, nodes: &[NodeName], tolerated: &BTreeSet<String>) -> Vec<String> {
    if !situation.is_fresh() {
        return vec!["no current Pacemaker status".to_owned()];
    }
    let missing = missing_on(situation, nodes);
    if !missing.is_empty() {
        return missing;
    }
    match flaws(situation).filter(|_| situation.is_cluster_idle()) {
        Some(flaws) => {
            flaws.into_iter().filter(|flaw| !tolerated.contains(&flaw.key)).map(|flaw| flaw.description).collect()
        }
        None => vec![UNCHECKED.to_owned()],
    }
}

/// Whether a resync is getting on, so that waiting has an end.
pub(crate) fn is_resyncing(situation: Situation<'_>) -> bool {
    let mut resyncs = situation.cluster.state().replicas.iter().flat_map(ReplicaSet::resyncs);
    resyncs.any(|resync| resync.stalls_at().is_some_and(|at| situation.now < at))
}

/// The failures and fencings before a run.
#[derive(Debug, Default)]
pub(crate) struct PastTrouble {
    failures: Vec<Failure>,
    fencings: BTreeMap<NodeName, Option<Text>>,
}

impl PastTrouble {
    pub(crate) fn of(situation: Situation<'_>) -> Self {
        let failures = situation.status().map(|status| status.failures.clone()).unwrap_or_default();
        let fencings = situation.nodes().into_iter().map(|node| (node.clone(), situation.last_fenced(node)));
        Self { failures, fencings: fencings.collect() }
    }

    /// A failure or a fencing since then.
    pub(crate) fn news(&self, situation: Situation<'_>) -> Option<String> {
        let is_fenced = |(node, before): &(&NodeName, &Option<Text>)| situation.last_fenced(node) > **before;
        let fenced = self.fencings.iter().find(is_fenced).map(|(node, _)| format!("{node} was fenced"));
        let is_new = |failure: &&Failure| self.failures.iter().all(|known| known.key() != failure.key());
        let failure = situation.status()?.failures.iter().find(is_new);
        fenced.or(failure.map(|new| format!("{} has failed on {} ({})", new.resource, new.node, new.description())))
    }
}
