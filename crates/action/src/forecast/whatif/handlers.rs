//! What the loss of a node does to a volume whose remaining node cannot run DRBD's fence-peer handler.

use super::{Question, ResourceOutcome, ServiceOutcome};
use crate::model::{FailoverObstacle, ObstacleKind};
use crate::situation::Situation;

/// A peer that leaves in order outdates its own copy, so only a loss runs the handler.
pub(super) fn missing_handler(
    question: &Question,
    service: &ServiceOutcome,
    situation: Situation<'_>,
) -> Option<FailoverObstacle> {
    let Question::NodesDown(lost) = question else { return None };
    let cluster = situation.cluster;
    let root = situation.find(&service.id)?.root;
    for replica in root.primitives().filter(|part| part.is_drbd()).filter_map(|part| situation.replica_of(part)) {
        let is_paused = || cluster.write_pause(lost).is_some_and(|pause| pause.volumes.contains(&replica.name));
        let primaries = match &service.fate {
            ResourceOutcome::Promoted(nodes) | ResourceOutcome::Recovered(nodes) => nodes,
            ResourceOutcome::Unchanged | ResourceOutcome::Fewer(..) if is_paused() => &service.now,
            _ => continue,
        };
        let mut left = primaries.iter().filter(|node| !lost.contains(node));
        if let Some(missing) = left.find_map(|node| cluster.missing_handler(node, &replica.name)) {
            return Some(FailoverObstacle {
                kind: ObstacleKind::Handler,
                description: missing.description().into(),
                fix: Some(missing.fix()),
                disabled: None,
                failing: None,
            });
        }
    }
    None
}
