//! Whether the cluster is healthy, and where its service runs.

use crate::action::Situation;
use crate::model::{HANDLER_PREFIX, Member, NodeName, NodeState, Primitive, ReplicaSet, ResourceId, Severity};
use crate::observe::read_cib;
use crate::provision::spec::{Spec, Volume};
use crate::provision::{Facts, Probe};
use crate::sequence::drill::engine::is_known;

fn replica<'a>(volume: &str, situation: Situation<'a>) -> Option<&'a ReplicaSet> {
    situation.cluster.state().replicas.iter().find(|replica| replica.name.as_str() == volume)
}

/// What is missing for a healthy cluster; `None`: nothing.
pub(super) fn missing(spec: &Spec, situation: Situation<'_>) -> Option<String> {
    let Some(status) = situation.cluster.state().status.as_ref().filter(|_| is_known(situation)) else {
        return Some("no current cluster status".to_owned());
    };
    for node in &spec.nodes {
        let member = status.members.iter().find(|member| member.name.as_str() == node.name);
        let state = member.map_or(NodeState::Unknown, Member::state);
        if state != NodeState::Online {
            return Some(format!("{} is {}", node.name, state.word()));
        }
    }
    // To fence one node, the other one must have reported.
    for node in &spec.nodes {
        if situation.command_node(&[&NodeName::new(&node.name)]).is_none() {
            return Some(format!("no current cluster status except from {}", node.name));
        }
    }
    let mut volumes = spec.volumes.iter().map(|volume| &volume.name);
    if let Some(volume) = volumes.find(|name| !replica(name, situation).is_some_and(ReplicaSet::is_in_sync)) {
        return Some(format!("{volume}: not all copies connected and UpToDate"));
    }
    let Some(constraints) = situation.location_ids() else { return Some("constraints unknown".to_owned()) };
    if let Some(id) = constraints.iter().find(|id| id.starts_with(HANDLER_PREFIX)) {
        return Some(format!("constraint {id} is not removed yet"));
    }
    if let Some(failure) = failure(situation) {
        return Some(failure);
    }
    let worst = situation.cluster.findings().iter().find(|finding| finding.severity == Severity::Critical);
    if let Some(finding) = worst {
        return Some(finding.words.to_string());
    }
    situation.cluster.is_settling().then(|| "the cluster status is changing".to_owned())
}

/// A failed operation. It stays until someone cleans it up.
pub(super) fn failure(situation: Situation<'_>) -> Option<String> {
    let failure = situation.cluster.state().status.as_ref()?.failures.first()?;
    let (task, id) = (failure.task.as_deref().unwrap_or("operation"), &failure.resource);
    Some(format!("{task} of {id} failed on {}; fix: hatui logs {id}, then: crm_resource --cleanup", failure.node))
}

/// The node with the service: the only one where the volume is Primary.
pub(super) fn active_node(spec: &Spec, volume: &str, situation: Situation<'_>) -> Option<usize> {
    let primaries: Vec<&NodeName> = replica(volume, situation)?.primaries().collect();
    let &[primary] = primaries.as_slice() else { return None };
    spec.nodes.iter().position(|node| node.name == primary.as_str())
}

/// The resource or group on a node that mounts the volume.
pub(super) fn service(
    spec: &Spec,
    facts: &Facts,
    volume: &Volume,
    situation: Situation<'_>,
    node_index: usize,
) -> Option<ResourceId> {
    let status = situation.cluster.state().status.as_ref()?;
    let services = status.services_only_on(&NodeName::new(&spec.nodes[node_index].name));
    let cib =
        facts.nodes.iter().filter_map(Probe::read).find_map(|machine| read_cib(machine.cib.as_ref()?.as_bytes()).ok());
    let is_mount = |part: &Primitive| {
        let folder = cib.as_ref().and_then(|cib| cib.configuration().find(part.id.as_str())?.parameter("directory"));
        part.agent == "ocf:heartbeat:Filesystem"
            && folder.is_none_or(|folder| folder.trim_end_matches('/') == volume.mount)
    };
    let mounts = services.into_iter().find(|item| item.primitives().any(is_mount));
    mounts.map(|item| item.id().clone())
}
