//! `constraints`: location, colocation, order and ticket constraints.

use crate::crm_mon::Time;
use crate::xml::{Element, Text};

/// All constraints, in the order of the CIB.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Constraints<'a> {
    /// `rsc_location`.
    pub locations: Vec<Location<'a>>,
    /// `rsc_colocation`.
    pub colocations: Vec<Colocation<'a>>,
    /// `rsc_order`.
    pub orders: Vec<Order<'a>>,
    /// `rsc_ticket`.
    pub tickets: Vec<TicketConstraint<'a>>,
}

/// `rsc_location`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Location<'a> {
    /// Its id: `crm_resource --move` creates `cli-prefer-…`, `--ban` creates `cli-ban-…`.
    pub id: Option<Text<'a>>,
    /// Its resource; `None`: a pattern or sets.
    pub rsc: Option<Text<'a>>,
    /// Its node, if it has exactly one: its own, or that of its only rule.
    pub node: Option<Text<'a>>,
    /// Its own score, or that of its only rule. It can be the name of a node attribute.
    pub score: Option<Text<'a>>,
    /// The role it is limited to, in upper or lower case. Started and Unpromoted are no limit: an instance must be both before it
    /// is promoted.
    pub role: Option<Text<'a>>,
    /// When it expires: the end in its first rule, if all its rules have an end.
    pub ends: Option<Time<'a>>,
}

/// `rsc_colocation`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Colocation<'a> {
    /// Its id.
    pub id: Option<Text<'a>>,
    /// The dependent resource.
    pub rsc: Option<Text<'a>>,
    /// Its role.
    pub rsc_role: Option<Text<'a>>,
    /// The resource that is placed first.
    pub with_rsc: Option<Text<'a>>,
    /// Its role.
    pub with_rsc_role: Option<Text<'a>>,
    /// The score; `None`: INFINITY.
    pub score: Option<Text<'a>>,
    /// The node attribute that must be equal, instead of the node.
    pub node_attribute: Option<Text<'a>>,
    /// The resources in its sets.
    pub sets: Vec<Text<'a>>,
}

/// `rsc_order`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Order<'a> {
    /// Its id.
    pub id: Option<Text<'a>>,
    /// The resource that goes first.
    pub first: Option<Text<'a>>,
    /// Its action; `None`: start.
    pub first_action: Option<Text<'a>>,
    /// The resource that goes second.
    pub then: Option<Text<'a>>,
    /// Its action; `None`: the same as for the first.
    pub then_action: Option<Text<'a>>,
    /// `Mandatory`, `Optional` or `Serialize`.
    pub kind: Option<Text<'a>>,
    /// The score, used in older CIBs instead of the kind.
    pub score: Option<Text<'a>>,
    /// The resources in its sets.
    pub sets: Vec<Text<'a>>,
}

/// `rsc_ticket`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TicketConstraint<'a> {
    /// Its id.
    pub id: Option<Text<'a>>,
    /// The resource.
    pub rsc: Option<Text<'a>>,
    /// The resources in its sets.
    pub sets: Vec<Text<'a>>,
}

pub(super) fn constraints<'a>(e: Element<'_, 'a>) -> Constraints<'a> {
    let ticket = |e: Element<'_, 'a>| TicketConstraint { id: e.text("id"), rsc: e.text("rsc"), sets: sets(e) };
    Constraints {
        locations: e.each("rsc_location").map(location).collect(),
        colocations: e.each("rsc_colocation").map(colocation).collect(),
        orders: e.each("rsc_order").map(order).collect(),
        tickets: e.each("rsc_ticket").map(ticket).collect(),
    }
}

fn location<'a>(e: Element<'_, 'a>) -> Location<'a> {
    // An older notation has the rules in `lifetime`.
    let lifetimes = e.each("lifetime").flat_map(|lifetime| lifetime.each("rule"));
    let rules: Vec<_> = e.each("rule").chain(lifetimes).collect();
    let only = if let [rule] = rules.as_slice() { Some(*rule) } else { None };
    let ends: Option<Vec<_>> = rules.iter().copied().map(end_of).collect();
    // The scheduler reads the role of the constraint only if it has a node and a score, otherwise that of each rule.
    let role_source = if e.text("node").and(e.text("score")).is_some() { Some(e) } else { only };
    let is_limit = |role: &Text<'a>| !["started", "unpromoted", "slave"].contains(&role.to_ascii_lowercase().as_str());
    Location {
        id: e.text("id"),
        rsc: e.text("rsc"),
        node: e.text("node").or_else(|| node_of(only?)),
        score: e.text("score").or_else(|| only?.text("score")),
        role: role_source.and_then(|e| e.text("role")).filter(is_limit),
        ends: ends.and_then(|ends| ends.into_iter().next()),
    }
}

/// The conditions of a rule that must all be true; none if one of several is enough.
fn conditions<'d, 'a>(rule: Element<'d, 'a>) -> impl Iterator<Item = Element<'d, 'a>> {
    let either = rule.text("boolean-op").is_some_and(|op| op.eq_ignore_ascii_case("or"));
    let all = !either || rule.children().count() == 1;
    rule.children().filter(move |_| all)
}

/// When a rule expires: the end of its date range.
fn end_of<'a>(rule: Element<'_, 'a>) -> Option<Time<'a>> {
    conditions(rule).find_map(|e| match (e.name(), e.text("operation").as_deref()) {
        ("date_expression", None | Some("lt" | "in_range")) => e.time("end"),
        ("rule", _) => end_of(e),
        _ => None,
    })
}

/// The node of a rule, if it has a condition on `#uname`.
fn node_of<'a>(rule: Element<'_, 'a>) -> Option<Text<'a>> {
    let is = |e: Element<'_, 'a>, name: &str, value: &str| e.text(name).as_deref() == Some(value);
    conditions(rule).find(|e| is(*e, "attribute", "#uname") && is(*e, "operation", "eq"))?.text("value")
}

fn colocation<'a>(e: Element<'_, 'a>) -> Colocation<'a> {
    Colocation {
        id: e.text("id"),
        rsc: e.text("rsc"),
        rsc_role: e.text("rsc-role"),
        with_rsc: e.text("with-rsc"),
        with_rsc_role: e.text("with-rsc-role"),
        score: e.text("score"),
        node_attribute: e.text("node-attribute"),
        sets: sets(e),
    }
}

fn order<'a>(e: Element<'_, 'a>) -> Order<'a> {
    Order {
        id: e.text("id"),
        first: e.text("first"),
        first_action: e.text("first-action"),
        then: e.text("then"),
        then_action: e.text("then-action"),
        kind: e.text("kind"),
        score: e.text("score"),
        sets: sets(e),
    }
}

fn sets<'a>(e: Element<'_, 'a>) -> Vec<Text<'a>> {
    let resources = e.each("resource_set").flat_map(|set| set.each("resource_ref"));
    resources.filter_map(|resource| resource.text("id")).collect()
}
