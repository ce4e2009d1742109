//! The CIB of one node → what a stop and a start need. No parameter that can be secret is kept.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use hatui_parsers::cib::{Entry, whole_cib};
use hatui_parsers::skeleton::parse_bool;

use crate::model::stored::{
    AgentAttribute, FORCED_MARK, HandlerConstraint, ManagedDrbd, PROVISIONING_STOP_ID, STOP_MARK, STOP_OPTION,
    StopMarks, StoredCib, StoredMember, handler_constraint_id,
};
use crate::model::survival::SURVIVAL_OPTION;
use crate::model::{DrbdName, LeftoverKind, NodeName, ResourceId, Score, Text, option_names};
use crate::observe::configuration::ticket;
use crate::observe::fence_setup::fence_setup;
use crate::observe::{read_revision, survival};
use crate::wire::Stamp;

/// The cluster options that change without an operator's edit.
const OWN_OPTIONS: [&str; 6] =
    ["dc-version", "have-watchdog", "last-lrm-refresh", STOP_MARK, STOP_OPTION, SURVIVAL_OPTION];

/// Stands for the promotion score of an agent other than DRBD's.
const SOME_PROMOTION_SCORE: usize = 100;

pub(super) fn read(document: &[u8], written: Option<Stamp>) -> Option<StoredCib> {
    let cib = whole_cib(document).ok()?;
    let root = cib.children.iter().find(|section| section.name == "configuration")?;
    let version = read_revision(document)?;
    let primitives = root.all("primitive");
    let drbd = primitives.iter().filter_map(|primitive| managed_drbd(root, primitive)).collect();
    let members =
        root.all("node").into_iter().filter(|node| node.get("type") != "remote" && !node.get("uname").is_empty());
    let granted = cib.all("ticket_state").into_iter().filter(|ticket| is_true(Some(ticket.get("granted"))));
    let mut elements = BTreeSet::new();
    add_hashes(root, &mut elements);
    Some(StoredCib {
        version,
        written,
        elements,
        has_resources: !primitives.is_empty(),
        members: members.map(|node| (NodeName::new(node.get("uname")), member(node))).collect(),
        stop: stop_marks(root),
        survival: survival::read(root, Some(version.admin_epoch)),
        is_in_maintenance: is_true(root.option("maintenance-mode")),
        ignores_quorum: root.option("no-quorum-policy") == Some("ignore"),
        fencing: fence_setup(root),
        drbd,
        fencing_timeout: option_names("stonith-timeout").find_map(|name| root.option(name)).map(Text::new),
        agent_attributes: primitives.iter().filter_map(|primitive| agent_attribute(root, primitive)).collect(),
        tickets: root.all("rsc_ticket").into_iter().map(ticket).collect(),
        granted_tickets: granted.map(|ticket| Text::new(ticket.get("id"))).collect(),
    })
}

fn is_true(value: Option<&str>) -> bool {
    value.and_then(parse_bool) == Some(true)
}

fn member(node: &Entry<'_>) -> StoredMember {
    StoredMember {
        id: Text::new(node.get("id")),
        is_in_standby: is_true(node.value("standby")),
        is_in_maintenance: is_true(node.value("maintenance")),
    }
}

pub(crate) fn stop_marks(root: &Entry<'_>) -> StopMarks {
    StopMarks {
        stops_all: is_true(root.option(STOP_OPTION)),
        is_marked: root.option(STOP_MARK).is_some(),
        has_provisioning_stop: root.find(PROVISIONING_STOP_ID).is_some(),
    }
}

fn add_hashes(entry: &Entry<'_>, hashes: &mut BTreeSet<u64>) {
    if OWN_OPTIONS.contains(&entry.get("name")) || LeftoverKind::of(entry.get("id")) == Some(LeftoverKind::DrbdHandler)
    {
        return;
    }
    let mut hasher = DefaultHasher::new();
    entry.name.hash(&mut hasher);
    entry.attributes.hash(&mut hasher);
    hashes.insert(hasher.finish());
    for child in &entry.children {
        add_hashes(child, hashes);
    }
}

/// The top-level resource that contains an id.
fn top_level<'e, 'a>(root: &'e Entry<'a>, id: &str) -> Option<&'e Entry<'a>> {
    root.around(id).get(1).copied().filter(|_| !id.is_empty())
}

fn agent_attribute(root: &Entry<'_>, primitive: &Entry<'_>) -> Option<AgentAttribute> {
    let id = primitive.get("id");
    let mut attribute = AgentAttribute { primitive: ResourceId::new(id), name: String::new(), value: 1 };
    match primitive.get("type") {
        "ping" | "pingd" => {
            let multiplier = primitive.value("multiplier").and_then(|number| number.parse().ok()).unwrap_or(1_usize);
            primitive.value("name").unwrap_or("pingd").clone_into(&mut attribute.name);
            attribute.value = multiplier.saturating_mul(primitive.value("host_list")?.split_whitespace().count());
        }
        "ethmonitor" => {
            let default = format!("ethmonitor-{}", primitive.value("interface")?);
            attribute.name = primitive.value("name").map_or(default, ToOwned::to_owned);
        }
        _ if primitive.value("drbd_resource").is_some() => return None,
        _ => {
            top_level(root, id).filter(|outer| outer.name == "master" || is_true(outer.value("promotable")))?;
            attribute.name = format!("master-{id}");
            attribute.value = SOME_PROMOTION_SCORE;
        }
    }
    Some(attribute)
}

fn managed_drbd(root: &Entry<'_>, primitive: &Entry<'_>) -> Option<(DrbdName, ManagedDrbd)> {
    let name = DrbdName::new(primitive.value("drbd_resource")?);
    let outer = top_level(root, primitive.get("id"))?;
    let clone = ResourceId::new(outer.get("id"));
    let handler_constraint = root.find(&handler_constraint_id(&name, &clone)).map(|constraint| HandlerConstraint {
        role: Text::new(constraint.all("rule").first().map_or("Master", |rule| rule.get("role"))),
        is_forced: constraint.all("rule").iter().any(|rule| rule.get("id").ends_with(FORCED_MARK)),
        allowed: constraint.all("expression").iter().flat_map(|test| allowed_nodes(root, test)).collect(),
    });
    let primitive = ResourceId::new(primitive.get("id"));
    Some((name, ManagedDrbd { primitive, clone, dependents: dependents(root, outer), handler_constraint }))
}

/// With `--fencing-attribute`, the handler names a value of a node attribute, such as a site, instead of a node.
fn allowed_nodes(root: &Entry<'_>, test: &Entry<'_>) -> Vec<NodeName> {
    if test.get("attribute") == "#uname" {
        return vec![NodeName::new(test.get("value"))];
    }
    let nodes =
        root.all("node").into_iter().filter(|node| node.value(test.get("attribute")) == Some(test.get("value")));
    nodes.map(|node| NodeName::new(node.get("uname"))).collect()
}

fn dependents(root: &Entry<'_>, clone: &Entry<'_>) -> BTreeSet<ResourceId> {
    let constraints = [root.all("rsc_colocation"), root.all("rsc_order")].concat();
    let mut found = BTreeSet::new();
    let mut open = vec![clone];
    while let Some(needed) = open.pop() {
        let ids = constraints.iter().flat_map(|constraint| followers(constraint, needed));
        for follower in ids.filter_map(|id| top_level(root, id)) {
            let is_drbd = follower.all("primitive").iter().any(|part| part.value("drbd_resource").is_some());
            if !is_drbd && found.insert(ResourceId::new(follower.get("id"))) {
                open.push(follower);
            }
        }
    }
    found
}

/// The resources that a mandatory constraint ties to `needed`. In sets, each member counts as tied to all others.
fn followers<'e>(constraint: &'e Entry<'_>, needed: &Entry<'_>) -> Vec<&'e str> {
    let is_optional = match constraint.name {
        "rsc_order" => matches!(constraint.get("kind"), "Optional" | "Serialize") || constraint.get("score") == "0",
        _ => Score::parse(constraint.get("score")).is_some_and(|score| score != Score::Infinity),
    };
    let in_sets: Vec<&str> = constraint.all("resource_ref").into_iter().map(|member| member.get("id")).collect();
    let mut leading = in_sets.iter().copied().chain([constraint.get("with-rsc"), constraint.get("first")]);
    if is_optional || !leading.any(|id| !id.is_empty() && needed.find(id).is_some()) {
        return Vec::new();
    }
    [in_sets, vec![constraint.get("rsc"), constraint.get("then")]].concat()
}
