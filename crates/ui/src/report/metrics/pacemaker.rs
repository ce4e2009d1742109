//! Nodes, resources and constraints.

use jiff::civil::DateTime;
use jiff::tz::TimeZone;

use super::{Exposition, families};
use crate::model::{Cluster, Count, Item, Location, Member, NodeKind, NodeName, PacemakerStatus, Primitive, Score};

/// What Pacemaker counts as infinite.
const INFINITY: u32 = 1_000_000;

/// The group and the clone or bundle around a resource; empty: none.
#[derive(Clone, Copy, Default)]
struct Parents<'a> {
    group: &'a str,
    clone: &'a str,
}

pub(super) fn add(metrics: &mut Exposition<'_>, cluster: &Cluster, status: &PacemakerStatus) {
    metrics.add_known(&families::STONITH, [], status.options.fencing_enabled);
    metrics.add_known(&families::MAINTENANCE, [], status.options.maintenance_mode);
    metrics.add_known(&families::LAST_CHANGE, [], last_change(status));
    for member in &status.members {
        add_member(metrics, member, status.dc.name());
    }
    for (node, name, value) in &status.attributes {
        metrics.add(&families::ATTRIBUTES, [node, name, value], 1);
    }
    for item in &status.resources {
        add_item(metrics, item, Parents::default());
    }
    add_fail_counts(metrics, status);
    for location in cluster.locations().into_iter().flat_map(|all| &all.value) {
        add_location(metrics, location);
    }
}

fn last_change(status: &PacemakerStatus) -> Option<f64> {
    let time = DateTime::strptime("%a %b %e %T %Y", status.last_change.as_ref()?.time.as_deref()?).ok()?;
    Some(TimeZone::UTC.to_timestamp(time).ok()?.as_second() as f64)
}

fn add_member(metrics: &mut Exposition<'_>, member: &Member, dc: Option<&NodeName>) {
    let kind = match &member.kind {
        NodeKind::Member => "member",
        NodeKind::Remote | NodeKind::Guest(_) => "remote",
        NodeKind::Other(kind) => kind.as_str(),
    };
    for (status, value) in [
        ("online", member.online),
        ("standby", member.standby),
        ("standby_onfail", member.standby_on_fail),
        ("maintenance", member.maintenance),
        ("pending", member.pending),
        ("unclean", member.unclean),
        ("shutdown", member.shutdown),
        ("expected_up", member.expected_up),
        ("dc", Some(dc == Some(&member.name))),
    ] {
        metrics.add_known(&families::NODES, [&member.name, &kind, &status], value);
    }
}

fn add_item(metrics: &mut Exposition<'_>, item: &Item, parents: Parents<'_>) {
    let parents = match item {
        Item::Primitive(_) => parents,
        Item::Group(group) => Parents { group: group.id.as_str(), ..parents },
        Item::Clone(_) | Item::Bundle(_) => Parents { clone: item.id().as_str(), ..parents },
    };
    match item {
        Item::Clone(clone) => clone.instances.iter().for_each(|instance| add_item(metrics, instance, parents)),
        _ => item.primitives().for_each(|primitive| add_primitive(metrics, primitive, parents)),
    }
}

fn add_primitive(metrics: &mut Exposition<'_>, primitive: &Primitive, Parents { group, clone }: Parents<'_>) {
    let Primitive { id, agent, on, .. } = primitive;
    let role = primitive.role.word().to_lowercase();
    let managed = primitive.managed.map_or_default(|managed| managed.to_string());
    for node in on.iter().map(NodeName::as_str).chain(on.is_empty().then_some("")) {
        for (status, value) in [
            ("active", Some(!on.is_empty())),
            ("orphaned", primitive.orphaned),
            ("blocked", primitive.blocked),
            ("failed", primitive.failed),
            ("failure_ignored", primitive.failure_ignored),
        ] {
            metrics.add_known(
                &families::RESOURCES,
                [&node, id, &role, &managed, &status, agent, &group, &clone],
                value,
            );
        }
    }
}

fn add_fail_counts(metrics: &mut Exposition<'_>, status: &PacemakerStatus) {
    let with_history = status.operations.iter().map(|operation| (&operation.resource, &operation.node));
    for (resource, node) in with_history.chain(status.monitored.iter().map(|(resource, node)| (resource, node))) {
        metrics.add(&families::FAIL_COUNT, [node, resource], 0);
    }
    let finite = |count: Count| if let Count::Of(number) = count { Some(number) } else { None };
    for failures in &status.fail_counts {
        let (node, resource) = (&failures.node, &failures.resource);
        metrics.add(&families::FAIL_COUNT, [node, resource], finite(failures.count).map_or(f64::INFINITY, f64::from));
        let threshold = failures.threshold.map(|count| finite(count).unwrap_or(INFINITY));
        metrics.add_known(&families::THRESHOLD, [node, resource], threshold);
    }
}

fn add_location(metrics: &mut Exposition<'_>, location: &Location) {
    let score = match location.score {
        Some(Score::Of(score)) => f64::from(score),
        Some(Score::Infinity) => f64::INFINITY,
        Some(Score::MinusInfinity) => f64::NEG_INFINITY,
        None => f64::NAN,
    };
    let (node, resource) =
        (location.node.as_deref().unwrap_or_default(), location.resource.as_deref().unwrap_or_default());
    let role = location.role.as_deref().unwrap_or_default().to_lowercase();
    metrics.add(&families::LOCATIONS, [&location.id, &node, &resource, &role], score);
}
