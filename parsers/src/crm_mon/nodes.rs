//! `nodes`, `node_attributes` and `bans`.

use crate::xml::{Element, Fault, Text};

/// `node` of `nodes`. The flags are independent: a node can be in standby, in maintenance and UNCLEAN at once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Node<'a> {
    /// Its name.
    pub name: Option<Text<'a>>,
    /// Its id: the Corosync node id; for remote and guest nodes the name.
    pub id: Option<Text<'a>>,
    /// Whether it is online.
    pub online: Option<bool>,
    /// Whether it is in standby.
    pub standby: Option<bool>,
    /// Whether it is in standby after a failure (`on-fail=standby`).
    pub standby_onfail: Option<bool>,
    /// Whether it is in maintenance (1.1.10 and later).
    pub maintenance: Option<bool>,
    /// Whether it is joining the cluster.
    pub pending: Option<bool>,
    /// Whether it is UNCLEAN: it must be fenced.
    pub unclean: Option<bool>,
    /// Its health (2.1.3 and later): `green`, `yellow` or `red`.
    pub health: Option<Text<'a>>,
    /// Its feature set (2.1.5 and later, only for online members); `<3.15.1` if it is older.
    pub feature_set: Option<Text<'a>>,
    /// Whether it is shutting down.
    pub shutdown: Option<bool>,
    /// Whether the cluster expects it to be up: not after it was stopped or fenced.
    pub expected_up: Option<bool>,
    /// The number of resource instances that run on it.
    pub resources_running: Option<u32>,
    /// Its type: `member` (with Corosync), `remote` (a remote or guest node) or `ping` (Heartbeat).
    pub kind: Option<Text<'a>>,
    /// Its resource, for guest and bundle nodes (`container_id` in 1.1.13).
    pub id_as_resource: Option<Text<'a>>,
}

/// `attribute` of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeAttribute<'a> {
    /// The node's name.
    pub node: Option<Text<'a>>,
    /// Its name.
    pub name: Option<Text<'a>>,
    /// Its value.
    pub value: Option<Text<'a>>,
}

/// A node that does not reach all hosts of its `ping` resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PoorConnectivity<'a> {
    pub node: Text<'a>,
    /// Whether it reaches none.
    pub is_lost: bool,
}

/// `ban`: a location constraint with a negative score.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ban<'a> {
    /// The id of the constraint, or of its rule.
    pub id: Option<Text<'a>>,
    /// The resource.
    pub resource: Option<Text<'a>>,
    /// The node.
    pub node: Option<Text<'a>>,
    /// Its negative score.
    pub weight: Option<i64>,
    /// Whether it bans only the promoted role: `promoted-only` (2.1.0), otherwise `master_only`.
    pub promoted_only: Option<bool>,
}

pub(crate) fn node<'a>(e: Element<'_, 'a>) -> Result<Node<'a>, Fault> {
    Ok(Node {
        name: e.text("name"),
        id: e.text("id"),
        online: e.boolean("online")?,
        standby: e.boolean("standby")?,
        standby_onfail: e.boolean("standby_onfail")?,
        maintenance: e.boolean("maintenance")?,
        pending: e.boolean("pending")?,
        unclean: e.boolean("unclean")?,
        health: e.text("health"),
        feature_set: e.text("feature_set"),
        shutdown: e.boolean("shutdown")?,
        expected_up: e.boolean("expected_up")?,
        resources_running: e.number("resources_running")?,
        kind: e.text("type"),
        id_as_resource: e.text("id_as_resource").or_else(|| e.text("container_id")),
    })
}

pub(super) fn attributes<'a>(e: Element<'_, 'a>) -> Vec<NodeAttribute<'a>> {
    let attribute = |node: Element<'_, 'a>, e: Element<'_, 'a>| NodeAttribute {
        node: node.text("name"),
        name: e.text("name"),
        value: e.text("value"),
    };
    e.each("node").flat_map(|node| node.each("attribute").map(move |e| attribute(node, e))).collect()
}

/// Only the attribute of a `ping` resource has an `expected` value.
pub(super) fn poor_connectivity<'a>(e: Element<'_, 'a>) -> Option<Vec<PoorConnectivity<'a>>> {
    let poor = |node: Element<'_, 'a>, e: Element<'_, 'a>| {
        let number = |name: &'static str| e.text(name)?.parse::<i64>().ok();
        let (value, expected) = (number("value")?, number("expected")?);
        (value <= 0 || value < expected).then_some(PoorConnectivity { node: node.text("name")?, is_lost: value <= 0 })
    };
    let all: Vec<_> =
        e.each("node").flat_map(|node| node.each("attribute").filter_map(move |e| poor(node, e))).collect();
    (!all.is_empty()).then_some(all)
}

pub(super) fn ban<'a>(e: Element<'_, 'a>) -> Result<Ban<'a>, Fault> {
    Ok(Ban {
        id: e.text("id"),
        resource: e.text("resource"),
        node: e.text("node"),
        weight: e.score("weight")?,
        promoted_only: e.boolean("promoted-only")?.or(e.boolean("master_only")?),
    })
}
