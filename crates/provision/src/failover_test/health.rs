//! Whether the cluster is healthy, and where its service runs.

use crate::model::cluster::findings::Severity;
use crate::model::{NodeName, Primitive, ReplicaSet, ResourceId};
use crate::observe::read_cib;
use crate::sequence::drill::engine::DrillWait;
use crate::sequence::surprise::Surprise;
use crate::situation::Situation;
use crate::situation::gaps::{ClusterGap, ClusterGaps, GapKind, SlowAnswer, WholeCluster};
use crate::spec::{Spec, Volume};
use crate::{Facts, Probe};

fn replica<'a>(volume: &str, situation: Situation<'a>) -> Option<&'a ReplicaSet> {
    situation.cluster.state().replicas.iter().find(|replica| replica.name.as_str() == volume)
}

/// The cluster is whole, has all that the file describes, and has no critical finding. The test itself shows whether it fails over.
pub(super) fn whole(spec: &Spec, situation: Situation<'_>) -> Result<WholeCluster, DrillWait> {
    let is_foreign = |node: &NodeName| spec.nodes.iter().all(|own| own.name != node.as_str());
    let is_tolerated =
        |gap: &ClusterGap| matches!(gap.kind, GapKind::Failover | GapKind::Answer) || gap.nodes.iter().any(is_foreign);
    let mut gaps = ClusterGaps::of(situation);
    gaps.slow.take_if(|slow| *slow == SlowAnswer::Failover);
    let whole = gaps.judge(is_tolerated).map_err(|missing| match missing.gaps().first() {
        Some(gap) if gap.kind == GapKind::Failure => {
            failure(situation).map_or(DrillWait::Cluster(missing), |text| DrillWait::Refusal(Surprise::new(text)))
        }
        Some(gap) if gap.kind == GapKind::Copy => {
            missing_copies(spec, situation).map_or(DrillWait::Cluster(missing), DrillWait::from)
        }
        _ => DrillWait::Cluster(missing),
    })?;
    missing_of_file(spec, situation).map_or(Ok(whole), |missing| Err(missing.into()))
}

fn missing_of_file(spec: &Spec, situation: Situation<'_>) -> Option<String> {
    for node in spec.nodes.iter().map(|node| NodeName::new(&node.name)) {
        if situation.state(&node).is_none() {
            return Some(format!("{node} is unknown"));
        }
        // To fence one node, the other one must have reported.
        if situation.command_node(&[&node]).is_none() {
            return Some(format!("no current cluster status except from {node}"));
        }
    }
    if let Some(missing) = missing_copies(spec, situation) {
        return Some(missing);
    }
    if situation.location_ids().is_none() {
        return Some("constraints unknown".to_owned());
    }
    let worst = situation.cluster.findings().iter().find(|finding| finding.severity == Severity::Critical);
    if let Some(finding) = worst {
        return Some(finding.description().to_string());
    }
    situation.cluster.is_settling().then(|| "the cluster status is changing".to_owned())
}

fn missing_copies(spec: &Spec, situation: Situation<'_>) -> Option<String> {
    let mut volumes = spec.volumes.iter().map(|volume| &volume.name);
    let volume = volumes.find(|name| !replica(name, situation).is_some_and(ReplicaSet::is_in_sync))?;
    Some(format!("{volume}: not all copies connected and UpToDate"))
}

/// A failed operation. It stays until someone cleans it up.
fn failure(situation: Situation<'_>) -> Option<String> {
    let failure = situation.status()?.failures.first()?;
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
        part.is_mount() && folder.is_none_or(|folder| folder.trim_end_matches('/') == volume.mount)
    };
    let mounts = services.into_iter().find(|item| item.primitives().any(is_mount));
    mounts.map(|item| item.id().clone())
}
