//! The constraints between resources, as pairs of resources: also those with resource sets, tags, templates, promotions and node attributes.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::{
    AttributeColocation, Colocation, Dependencies, Relations, ResourceId, Role, Score, StartOrder, Text,
};

pub(super) fn is_promoted(role: &str) -> bool {
    Role::from(role) == Role::Promoted
}

/// Whether an order constraint must hold.
pub(super) fn is_mandatory(order: CibElement<'_>) -> bool {
    match order.attribute("kind") {
        Some(kind) => kind == "Mandatory",
        None => order.attribute("score").is_none() || score(order) > Some(Score::Of(0)),
    }
}

fn mandatory_orders(cib: CibElement<'_>) -> impl Iterator<Item = CibElement<'_>> {
    cib.in_section("constraints", "rsc_order").filter(|order| is_mandatory(*order))
}

fn all_colocations(cib: CibElement<'_>) -> impl Iterator<Item = CibElement<'_>> {
    cib.in_section("constraints", "rsc_colocation")
}

/// The resources that a constraint names, also in its sets.
pub(super) fn named_resources(constraint: CibElement<'_>) -> Vec<ResourceId> {
    let direct = ["rsc", "with-rsc", "first", "then"].into_iter().filter_map(|name| constraint.attribute(name));
    let in_sets = ResourceSet::all_in(constraint).into_iter().flat_map(|set| set.members);
    direct.flat_map(|id| expanded(constraint, id)).chain(in_sets).collect()
}

fn expanded(cib: CibElement<'_>, id: &str) -> Vec<ResourceId> {
    cib.resources_named(id).into_iter().map(ResourceId::new).collect()
}

/// Whether a constraint of two sides has a tag or a template on one of them.
fn names_several(constraint: CibElement<'_>) -> bool {
    let mut sides = ["rsc", "with-rsc", "first", "then"].into_iter().filter_map(|name| constraint.attribute(name));
    sides.any(|id| constraint.resources_named(id) != [id])
}

/// The score of a colocation, or of one of its sets.
fn score(entry: CibElement<'_>) -> Option<Score> {
    Score::parse(entry.attribute("score")?)
}

struct ResourceSet<'e> {
    entry: CibElement<'e>,
    members: Vec<ResourceId>,
    is_sequential: bool,
}

impl<'e> ResourceSet<'e> {
    fn all_in(constraint: CibElement<'e>) -> Vec<Self> {
        let read = |entry: CibElement<'e>| Self {
            entry,
            members: entry.children().flat_map(|member| expanded(entry, member.id())).collect(),
            is_sequential: parse_bool(entry.get("sequential")) != Some(false),
        };
        constraint.each("resource_set").filter_map(CibElement::referenced).map(read).collect()
    }

    /// Each member with the one before it, if they are sequential.
    fn neighbours(&self) -> impl Iterator<Item = (&ResourceId, &ResourceId)> {
        self.members.iter().skip(1).zip(&self.members).filter(|_| self.is_sequential)
    }

    /// The members that stand for the start of the set.
    fn head(&self) -> &[ResourceId] {
        self.members.get(..1).filter(|_| self.is_sequential).unwrap_or(&self.members)
    }

    /// The members that stand for its end.
    fn tail(&self) -> &[ResourceId] {
        self.members.last().filter(|_| self.is_sequential).map_or(&self.members, core::slice::from_ref)
    }

    fn role(&self) -> Option<Role> {
        self.entry.attribute("role").map(Role::from)
    }

    fn action(&self) -> &'e str {
        self.entry.attribute("action").unwrap_or("start")
    }
}

/// The plain pairs, and the resources of all other constraints.
pub(super) fn relations(cib: CibElement<'_>) -> Relations {
    let orders = mandatory_orders(cib).filter_map(|order| order_pair(order, "start")).collect();
    let mut relations = Relations { orders, ..Relations::default() };
    let mut others = Vec::new();
    for rule in all_colocations(cib) {
        match pair(rule).filter(|_| is_plain(rule)) {
            Some(colocation) => relations.colocations.push(colocation),
            None => others.push(rule),
        }
    }
    others.extend(cib.in_section("constraints", "rsc_order").filter(|order| order.attribute("first").is_none()));
    others.extend(cib.in_section("constraints", "rsc_ticket"));
    relations.others = others.into_iter().map(|rule| (Text::new(rule.id()), named_resources(rule))).collect();
    relations
}

/// With another role than Started, a colocation affects only the promotion of its resource, not where the instances run.
fn is_plain(colocation: CibElement<'_>) -> bool {
    node_attribute(colocation).is_none() && matches!(colocation.attribute("rsc-role"), None | Some("Started"))
}

/// For each resource, those that a mandatory constraint ties to it.
pub(crate) type Followers = BTreeMap<ResourceId, BTreeSet<ResourceId>>;

pub fn followers(cib: CibElement<'_>) -> Followers {
    let mut colocations: Vec<_> = all_colocations(cib).filter_map(pair).collect();
    let mut orders: Vec<_> = mandatory_orders(cib).filter_map(|order| order_pair(order, "start")).collect();
    for more in [of_sets(cib), of_promotions(cib)] {
        colocations.extend(more.colocations);
        orders.extend(more.orders.into_iter().flatten());
    }
    let mut followers = Followers::new();
    for rule in colocations.into_iter().filter(|rule| rule.score == Score::Infinity) {
        followers.entry(rule.with).or_default().insert(rule.resource);
    }
    for order in orders {
        followers.entry(order.first).or_default().insert(order.then);
    }
    followers
}

/// The orders that each `start` or `promote` must wait for. Those of which one among several is enough are left out.
pub fn required_orders(cib: CibElement<'_>, action: &str) -> Vec<StartOrder> {
    let all =
        mandatory_orders(cib).flat_map(|rule| order_pairs(rule, action).into_iter().chain(set_orders(rule, action)));
    all.filter(|choices| choices.len() == 1).flatten().collect()
}

/// Two actions that an order puts one after the other.
pub(super) struct OrderedPair<'c> {
    pub(super) first: ResourceId,
    pub(super) first_action: &'c str,
    pub(super) then: ResourceId,
    pub(super) then_action: &'c str,
}

/// All pairs of one order, with any actions. A set of which one member is enough orders none of them.
pub(super) fn ordered_pairs(order: CibElement<'_>) -> Vec<OrderedPair<'_>> {
    let mut all = Vec::new();
    if let Some((first, then)) = order.attribute("first").zip(order.attribute("then")) {
        let action = order.attribute("first-action").unwrap_or("start");
        let actions = [action, order.attribute("then-action").unwrap_or(action)];
        all.extend(each_with_each(&expanded(order, first), &expanded(order, then), actions));
    }

    let sets = ResourceSet::all_in(order);
    for set in sets.iter().filter(|set| set.is_sequential) {
        all.extend(set.members.windows(2).flat_map(|pair| each_with_each(&pair[..1], &pair[1..], [set.action(); 2])));
    }
    for (before, set) in sets.iter().zip(sets.iter().skip(1)) {
        if before.members.len() == 1 || parse_bool(before.entry.get("require-all")) != Some(false) {
            all.extend(each_with_each(before.tail(), set.head(), [before.action(), set.action()]));
        }
    }
    all
}

fn each_with_each<'c>(earlier: &[ResourceId], later: &[ResourceId], actions: [&'c str; 2]) -> Vec<OrderedPair<'c>> {
    let [first_action, then_action] = actions;
    let pairs = earlier.iter().flat_map(|first| {
        later.iter().map(move |then| OrderedPair {
            first: first.clone(),
            first_action,
            then: then.clone(),
            then_action,
        })
    });
    pairs.collect()
}

/// The pairs of one colocation that are about the same node: those that place a promotion, or all others.
pub(super) fn colocated_pairs(rule: CibElement<'_>, for_promotion: bool) -> Vec<Colocation> {
    let mut all = set_colocations(rule, for_promotion);
    if is_promoted(rule.get("rsc-role")) == for_promotion && node_attribute(rule).is_none() {
        all.extend(pairs(rule));
    }
    all
}

/// What the resource sets, tags and templates say about starts.
pub(super) fn of_sets(cib: CibElement<'_>) -> Dependencies {
    let colocations = all_colocations(cib).filter(|rule| is_plain(*rule) && names_several(*rule)).flat_map(pairs);
    let orders = mandatory_orders(cib).filter(|rule| names_several(*rule)).flat_map(|rule| order_pairs(rule, "start"));
    Dependencies::new(
        all_colocations(cib).flat_map(|rule| set_colocations(rule, false)).chain(colocations).collect(),
        mandatory_orders(cib).flat_map(|rule| set_orders(rule, "start")).chain(orders).collect(),
    )
}

/// What must hold for a promotion.
pub(super) fn of_promotions(cib: CibElement<'_>) -> Dependencies {
    let (mut colocations, mut orders) = (Vec::new(), Vec::new());
    for rule in all_colocations(cib) {
        colocations.extend(colocated_pairs(rule, true));
    }
    for rule in mandatory_orders(cib) {
        orders.extend(set_orders(rule, "promote"));
        orders.extend(order_pairs(rule, "promote"));
    }
    Dependencies::new(colocations, orders)
}

pub(super) fn by_attribute(cib: CibElement<'_>) -> Vec<AttributeColocation> {
    let mut all = Vec::new();
    for entry in all_colocations(cib).filter(|entry| !is_promoted(entry.get("rsc-role"))) {
        let Some(attribute) = node_attribute(entry) else { continue };
        let mandatory = pairs(entry).into_iter().filter(|rule| rule.score == Score::Infinity);
        all.extend(mandatory.map(|rule| AttributeColocation { rule, attribute: Text::new(attribute) }));
    }
    all
}

fn node_attribute(colocation: CibElement<'_>) -> Option<&str> {
    colocation.attribute("node-attribute").filter(|name| *name != "#uname")
}

fn pair(colocation: CibElement<'_>) -> Option<Colocation> {
    Some(Colocation {
        id: Text::new(colocation.id()),
        resource: ResourceId::new(colocation.attribute("rsc")?),
        with: ResourceId::new(colocation.attribute("with-rsc")?),
        with_role: colocation.attribute("with-rsc-role").map(Role::from),
        score: colocation.attribute("score").map_or(Some(Score::Infinity), Score::parse)?,
    })
}

/// The colocation for each resource of a tag or template.
fn pairs(colocation: CibElement<'_>) -> Vec<Colocation> {
    let Some(written) = pair(colocation) else { return Vec::new() };
    let mut all = Vec::new();
    for with in expanded(colocation, &written.with) {
        let resources = expanded(colocation, &written.resource).into_iter();
        all.extend(resources.map(|resource| Colocation { resource, with: with.clone(), ..written.clone() }));
    }
    all
}

/// The order for each resource of a tag or template. Each is a list of its own, because all must hold.
fn order_pairs(order: CibElement<'_>, action: &str) -> Vec<Vec<StartOrder>> {
    let Some(written) = order_pair(order, action) else { return Vec::new() };
    let mut all = Vec::new();
    for first in expanded(order, &written.first) {
        let followers = expanded(order, &written.then).into_iter();
        all.extend(followers.map(|then| vec![StartOrder { first: first.clone(), then, ..written.clone() }]));
    }
    all
}

/// An order of two resources in which `action` of the second one waits for a start or a promotion.
fn order_pair(order: CibElement<'_>, action: &str) -> Option<StartOrder> {
    let task = order.attribute("first-action").unwrap_or("start");
    if order.attribute("then-action").unwrap_or(task) != action || !matches!(task, "start" | "promote") {
        return None;
    }
    Some(StartOrder {
        id: Text::new(order.id()),
        first: ResourceId::new(order.attribute("first")?),
        promoted: task == "promote",
        then: ResourceId::new(order.attribute("then")?),
    })
}

/// In a set, each member runs with the one before it. Each set runs with the one after it.
fn set_colocations(constraint: CibElement<'_>, for_promotion: bool) -> Vec<Colocation> {
    let (sets, mut pairs) = (ResourceSet::all_in(constraint), Vec::new());
    let mut add = |resource: &ResourceId, with: &ResourceId, of: &ResourceSet<'_>, score: Option<Score>| {
        let (id, resource, with) = (Text::new(constraint.id()), resource.clone(), with.clone());
        pairs.extend(score.map(|score| Colocation { id, resource, with, with_role: of.role(), score }));
    };
    for (at, set) in sets.iter().enumerate() {
        if (set.role() == Some(Role::Promoted)) != for_promotion {
            continue;
        }
        let own = score(set.entry).or(score(constraint));
        if own < Some(Score::Of(0)) && set.is_sequential {
            for (before, member) in set.members.iter().enumerate() {
                set.members.iter().take(before).for_each(|earlier| add(member, earlier, set, own));
            }
        } else if set.entry.get("ordering") == "listed" {
            set.neighbours().for_each(|(member, earlier)| add(earlier, member, set, own));
        } else {
            set.neighbours().for_each(|(member, earlier)| add(member, earlier, set, own));
        }
        let Some(next) = sets.get(at + 1) else { continue };
        for member in set.head() {
            next.tail().iter().for_each(|with| add(member, with, next, score(constraint)));
        }
    }
    pairs
}

/// The orders that `action` waits for: in a set each member follows the one before it, and each set the one before it.
fn set_orders(constraint: CibElement<'_>, action: &str) -> Vec<Vec<StartOrder>> {
    let (sets, mut orders) = (ResourceSet::all_in(constraint), Vec::new());
    let order = |first: &ResourceId, of: &ResourceSet<'_>, then: &ResourceId| StartOrder {
        id: Text::new(constraint.id()),
        first: first.clone(),
        promoted: of.action() == "promote",
        then: then.clone(),
    };
    for (at, set) in sets.iter().enumerate().filter(|(_, set)| set.action() == action) {
        orders.extend(set.neighbours().map(|(member, earlier)| vec![order(earlier, set, member)]));
        let before = at.checked_sub(1).and_then(|at| sets.get(at));
        let Some(before) = before.filter(|before| matches!(before.action(), "start" | "promote")) else { continue };
        for then in set.head() {
            if parse_bool(before.entry.get("require-all")) == Some(false) {
                orders.push(before.members.iter().map(|first| order(first, before, then)).collect());
            } else {
                orders.extend(before.tail().iter().map(|first| vec![order(first, before, then)]));
            }
        }
    }
    orders
}
