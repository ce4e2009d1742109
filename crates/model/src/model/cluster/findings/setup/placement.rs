//! Whether a file system may run on each node that has a DRBD copy.

use super::super::config::left_over_constraint;
use super::super::{info, warning};
use super::{CopyReadiness, CopySetup};
use crate::model::cluster::findings::finding::Finding;
use crate::model::cluster::findings::rules::Rule;
use crate::model::cluster::findings::topic::Topic;
use crate::model::tools::pacemaker::config::{LeftoverKind, Location, Score};
use crate::model::values::fixes::{Fix, Remedy};
use crate::model::values::ids::{NodeName, ResourceId};

/// The constraints of the clone that manages a DRBD resource.
pub struct VolumePlacement {
    /// Those of the clone, and of the service that mounts it.
    pub(crate) locations: Vec<Location>,
}

pub(super) fn check(placement: &VolumePlacement, copies: &[CopySetup]) -> Vec<Finding> {
    placement.locations.iter().filter_map(|location| ban(location, copies)).collect()
}

/// A service that its locations allow on this node only, or on none.
pub(crate) fn confined(service: &ResourceId, node: Option<&NodeName>) -> Finding {
    let place = node.map_or_else(|| "on no node".to_owned(), |node| format!("only on {node}"));
    warning(Rule::NoFailover, service, format!("no failover for {service}: allowed {place}"))
        .help(Fix::advice("to prefer a node and keep the failover, use a finite score"))
}

/// The problem with a constraint that keeps a copy from taking over.
fn ban(location: &Location, copies: &[CopySetup]) -> Option<Finding> {
    let mut with_disk = copies.iter().filter(|copy| copy.disk.is_some());
    let left_by = location.left_by_move();
    if left_by == Some(LeftoverKind::DrbdHandler) {
        let is_in_sync = !copies.is_empty() && with_disk.all(|copy| copy.readiness == CopyReadiness::Current);
        return Some(left_over_constraint(location, LeftoverKind::DrbdHandler, is_in_sync));
    }
    let node = location.node.as_ref()?;
    if location.score != Some(Score::MinusInfinity) || !with_disk.any(|copy| copy.node == *node) {
        return None;
    }
    if let Some(kind) = left_by {
        return Some(left_over_constraint(location, kind, false));
    }
    let resource = location.resource.as_ref()?;
    let title = format!("{resource} cannot fail over to this node: banned by {}", location.id);
    Some(
        info(Rule::CopyBanned, Topic::from(resource).on(node), title).help(
            Fix::either(Remedy::RemoveConstraint(location.id.clone()), Fix::deletion("rsc_location", &location.id))
                .without_keys(),
        ),
    )
}
