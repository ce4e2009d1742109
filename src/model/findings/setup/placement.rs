//! Whether a file system follows the promoted DRBD copy, and may run on each node that has a copy.

use super::super::config::left_over_constraint;
use super::super::{info, warning};
use super::{CopyReadiness, CopySetup};
use crate::model::chain::{DeviceHolder, VolumeChain};
use crate::model::{
    Fix, LeftoverKind, Location, NodeName, Problem, Remedy, ResourceId, Rule, Score, Text, Topic, argv,
};
use crate::wire::Argv;

/// The constraints of the clone that manages a DRBD resource.
pub(crate) struct VolumePlacement {
    pub(crate) clone: ResourceId,
    /// Those of the clone, and of the service that mounts it.
    pub(crate) locations: Vec<Location>,
    pub(crate) mount: Option<MountSetup>,
}

/// The service that mounts a DRBD resource, and its constraints with the clone.
pub(crate) struct MountSetup {
    pub(crate) service: ResourceId,
    pub(crate) colocations: Vec<MountConstraint>,
    pub(crate) orders: Vec<MountConstraint>,
}

pub(crate) struct MountConstraint {
    pub(crate) id: Text,
    /// Whether it refers to the promotion, and not only to the start of the clone.
    pub(crate) follows_promotion: bool,
    pub(crate) is_optional: bool,
    pub(crate) has_score: bool,
}

pub(super) fn check(placement: &VolumePlacement, copies: &[CopySetup]) -> Vec<Problem> {
    let mut problems: Vec<_> = placement.locations.iter().filter_map(|location| ban(location, copies)).collect();
    let Some(MountSetup { service, colocations, orders }) = &placement.mount else { return problems };
    let clone = &placement.clone;
    if !colocations.iter().any(|colocation| colocation.follows_promotion) {
        problems.push(no_colocation(service, clone));
    }
    if !orders.iter().any(|order| order.follows_promotion) {
        problems.push(no_order(service, clone));
    }
    for (element, all) in [("rsc_colocation", colocations), ("rsc_order", orders)] {
        let Some(first) = all.first().filter(|_| all.iter().all(|constraint| constraint.is_optional)) else { continue };
        let id = &first.id;
        // The schema allows only one of `kind` and `score` in an order.
        let mandatory = if first.has_score { r#"score="INFINITY""# } else { r#"kind="Mandatory""# };
        let fix = argv!["cibadmin", "--modify", "--xml-text", format!(r#"<{element} id="{id}" {mandatory}/>"#)];
        let title = format!("{id} is not mandatory: {service} can start without {clone}");
        problems.push(warning(Rule::ConstraintOptional, Topic::Constraint(id.clone()), title).help(fix));
    }
    problems
}

impl VolumeChain {
    /// The problem of a holder that is not colocated.
    pub(crate) fn no_colocation(&self, holder: &DeviceHolder) -> Problem {
        no_colocation(&holder.service, &self.clone)
    }

    /// The problem of a holder that is not ordered.
    pub(crate) fn no_order(&self, holder: &DeviceHolder) -> Problem {
        no_order(&holder.service, &self.clone)
    }
}

fn no_colocation(service: &ResourceId, clone: &ResourceId) -> Problem {
    let xml = format!(
        r#"<rsc_colocation id="{service}-with-{clone}" rsc="{service}" with-rsc="{clone}" with-rsc-role="Promoted" score="INFINITY"/>"#
    );
    let title = format!("{service} can start where {clone} is not promoted: no colocation");
    let edit = argv!["constraint", "colocation", "add", service, "with", "Promoted", clone, "INFINITY"];
    warning(Rule::NoColocation, service, title).help(Fix::edit(edit, creation(&xml)))
}

fn no_order(service: &ResourceId, clone: &ResourceId) -> Problem {
    let xml = format!(
        r#"<rsc_order id="{service}-after-{clone}" first="{clone}" first-action="promote" then="{service}" then-action="start"/>"#
    );
    let title = format!("{service} can start before {clone} is promoted: no order");
    let edit = argv!["constraint", "order", "promote", clone, "then", "start", service];
    warning(Rule::NoOrder, service, title).help(Fix::edit(edit, creation(&xml)))
}

/// A service that its locations allow on this node only, or on none.
pub(crate) fn confined(service: &ResourceId, node: Option<&NodeName>) -> Problem {
    let place = node.map_or_else(|| "on no node".to_owned(), |node| format!("only on {node}"));
    warning(Rule::NoFailover, service, format!("no failover for {service}: allowed {place}"))
        .help("to prefer a node and keep the failover, use a finite score")
}

fn creation(xml: &str) -> Argv {
    argv!["cibadmin", "--create", "-o", "constraints", "--xml-text", xml]
}

/// The problem with a constraint that keeps a copy from taking over.
fn ban(location: &Location, copies: &[CopySetup]) -> Option<Problem> {
    let mut with_disk = copies.iter().filter(|copy| copy.disk.is_some());
    let left_by = location.left_by_move();
    if left_by == Some(LeftoverKind::DrbdHandler) {
        let is_in_sync = with_disk.all(|copy| copy.readiness == CopyReadiness::Current);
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
