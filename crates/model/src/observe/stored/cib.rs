//! The CIB of one node → what a stop and a start need. No parameter that can be secret is kept.

use std::collections::BTreeSet;

use crate::model::tools::cib::{CibDocument, CibElement, is_true};
use crate::model::tools::copies::stored_databases;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::tools::outage::stored::{
    AgentAttribute, FORCED_MARK, HandlerConstraint, ManagedDrbd, PROVISIONING_STOP_ID, STOP_MARK, STOP_OPTION,
    StopMarks, StoredCib, StoredMember, handler_constraint_id,
};
use crate::model::tools::outage::survival::{BOOT_OPTION, SURVIVAL_OPTION, parse_disabled_units};
use crate::model::tools::run_mark::RUN_MARK;
use crate::model::{DrbdName, LeftoverKind, NodeName, ResourceId, Text};
use crate::observe::dependencies::{Followers, followers};
use crate::observe::fence_setup::fence_setup;
use crate::observe::survival;
use crate::observe::tickets;
use crate::wire::Stamp;

/// The cluster options that change without an operator's edit.
const OWN_OPTIONS: [&str; 7] =
    ["dc-version", "have-watchdog", "last-lrm-refresh", BOOT_OPTION, STOP_MARK, STOP_OPTION, SURVIVAL_OPTION];

/// Stands for the promotion score of an agent other than DRBD's.
const SOME_PROMOTION_SCORE: usize = 100;

pub(super) fn read(document: &CibDocument, written: Option<Stamp>) -> Option<StoredCib> {
    let cib = document.root();
    let root = cib.child("configuration")?;
    let version = document.version()?;
    let followers = followers(root);
    let primitives = root.all("primitive");
    let drbd = primitives.iter().filter_map(|primitive| managed_drbd(root, *primitive, &followers)).collect();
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
        disabled_units: root.option(BOOT_OPTION).map_or_default(parse_disabled_units),
        is_in_maintenance: is_true(root.option("maintenance-mode")),
        ignores_quorum: root.option("no-quorum-policy") == Some("ignore"),
        fencing: fence_setup(root),
        drbd,
        databases: stored_databases(root),
        fencing_timeout: root.option("stonith-timeout").map(Text::new),
        agent_attributes: primitives.iter().filter_map(|primitive| agent_attribute(*primitive)).collect(),
        tickets: tickets::rules(root),
        granted_tickets: granted.map(|ticket| Text::new(ticket.id())).collect(),
    })
}

fn member(node: CibElement<'_>) -> StoredMember {
    StoredMember {
        id: Text::new(node.id()),
        is_in_standby: is_true(node.parameter("standby")),
        is_in_maintenance: is_true(node.parameter("maintenance")),
    }
}

pub fn stop_marks(root: CibElement<'_>) -> StopMarks {
    StopMarks {
        stops_all: is_true(root.option(STOP_OPTION)),
        is_marked: root.option(STOP_MARK).is_some(),
        has_provisioning_stop: root.find(PROVISIONING_STOP_ID).is_some(),
    }
}

fn add_hashes(entry: CibElement<'_>, hashes: &mut BTreeSet<u64>) {
    if OWN_OPTIONS.contains(&entry.get("name"))
        || entry.id() == RUN_MARK
        || LeftoverKind::of(entry.id()) == Some(LeftoverKind::DrbdHandler)
    {
        return;
    }
    hashes.insert(entry.fingerprint());
    for child in entry.children() {
        add_hashes(child, hashes);
    }
}

pub fn agent_attribute(primitive: CibElement<'_>) -> Option<AgentAttribute> {
    let id = primitive.id();
    let mut attribute = AgentAttribute { primitive: ResourceId::new(id), name: String::new(), value: 1, delay_ms: 0 };
    match primitive.known_agent() {
        Some(KnownAgent::Ping | KnownAgent::Pingd) => {
            let (name, value) = primitive.full_ping_attribute()?;
            (attribute.name, attribute.value) = (name.to_owned(), value);
            attribute.delay_ms =
                hatui_parsers::cib::milliseconds(primitive.parameter("dampen").unwrap_or("5s")).unwrap_or_default();
        }
        Some(KnownAgent::Ethmonitor) => {
            let default = format!("ethmonitor-{}", primitive.parameter("interface")?);
            attribute.name = primitive.parameter("name").map_or(default, ToOwned::to_owned);
        }
        _ if primitive.parameter("drbd_resource").is_some() || !primitive.top_resource().is_promotable() => {
            return None;
        }
        _ => {
            attribute.name = format!("master-{id}");
            attribute.value = SOME_PROMOTION_SCORE;
        }
    }
    Some(attribute)
}

fn managed_drbd(
    root: CibElement<'_>,
    primitive: CibElement<'_>,
    followers: &Followers,
) -> Option<(DrbdName, ManagedDrbd)> {
    let name = DrbdName::new(primitive.parameter("drbd_resource")?);
    let outer = primitive.top_resource();
    let clone = ResourceId::new(outer.id());
    let handler_constraint = root.find(&handler_constraint_id(&name, &clone)).map(|constraint| HandlerConstraint {
        role: Text::new(constraint.all("rule").first().map_or("Master", |rule| rule.get("role"))),
        is_forced: constraint.all("rule").iter().any(|rule| rule.id().ends_with(FORCED_MARK)),
        allowed: constraint.all("expression").iter().flat_map(|test| allowed_nodes(root, *test)).collect(),
    });
    let primitive = ResourceId::new(primitive.id());
    let dependents = dependents(root, outer, followers);
    Some((name, ManagedDrbd { primitive, clone, dependents, handler_constraint }))
}

/// With `--fencing-attribute`, the handler names a value of a node attribute, such as a site, instead of a node.
fn allowed_nodes(root: CibElement<'_>, test: CibElement<'_>) -> Vec<NodeName> {
    if test.get("attribute") == "#uname" {
        return vec![NodeName::new(test.get("value"))];
    }
    let nodes =
        root.all("node").into_iter().filter(|node| node.parameter(test.get("attribute")) == Some(test.get("value")));
    nodes.map(|node| NodeName::new(node.get("uname"))).collect()
}

/// The top-level resources that need a DRBD clone, directly or through others. Another DRBD clone ends the chain.
fn dependents<'c>(root: CibElement<'c>, clone: CibElement<'c>, followers: &Followers) -> BTreeSet<ResourceId> {
    let mut found = BTreeSet::new();
    let mut open = vec![clone];
    while let Some(needed) = open.pop() {
        let ids = needed.resources().filter_map(|part| followers.get(&ResourceId::new(part.id()))).flatten();
        for follower in ids.filter_map(|id| root.section("resources")?.find(id.as_str())).map(CibElement::top_resource)
        {
            let is_drbd = follower.resources().any(|part| part.parameter("drbd_resource").is_some());
            if !is_drbd && found.insert(ResourceId::new(follower.id())) {
                open.push(follower);
            }
        }
    }
    found
}
