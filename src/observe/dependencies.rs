//! The constraints that are no plain pair of resources, as such pairs: resource sets, promotions, node attributes.

use hatui_parsers::cib::Entry;
use hatui_parsers::skeleton::parse_bool;

use crate::model::{AttributeColocation, Colocation, Dependencies, ResourceId, Role, Score, StartOrder, Text};

pub(super) fn is_promoted(role: &str) -> bool {
    Role::from(role) == Role::Promoted
}

/// Whether an order constraint with this `kind` and `score` must hold.
pub(super) fn is_mandatory(kind: Option<&str>, score: Option<&str>) -> bool {
    let is_positive = |score: &str| Score::parse(score).is_some_and(|score| score > Score::Of(0));
    kind.map_or_else(|| score.is_none_or(is_positive), |kind| kind == "Mandatory")
}

fn attribute<'e>(entry: &'e Entry<'_>, name: &str) -> Option<&'e str> {
    entry.attributes.get(name).map(|value| &**value)
}

fn mandatory_orders<'e, 'a>(cib: &'e Entry<'a>) -> impl Iterator<Item = &'e Entry<'a>> {
    cib.all("rsc_order").into_iter().filter(|order| is_mandatory(attribute(order, "kind"), attribute(order, "score")))
}

/// The score of a colocation, or of one of its sets.
fn score(entry: &Entry<'_>) -> Option<Score> {
    Score::parse(attribute(entry, "score")?)
}

struct ResourceSet<'e, 'a> {
    entry: &'e Entry<'a>,
    members: Vec<ResourceId>,
    is_sequential: bool,
}

impl<'e, 'a> ResourceSet<'e, 'a> {
    fn all_in(constraint: &'e Entry<'a>) -> Vec<Self> {
        let read = |entry: &'e Entry<'a>| Self {
            entry,
            members: entry.children.iter().map(|member| ResourceId::new(member.get("id"))).collect(),
            is_sequential: parse_bool(entry.get("sequential")) != Some(false),
        };
        constraint.all("resource_set").into_iter().map(read).collect()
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
        attribute(self.entry, "role").map(Role::from)
    }

    fn action(&self) -> &str {
        attribute(self.entry, "action").unwrap_or("start")
    }
}

/// What the resource sets say about starts.
pub(super) fn of_sets(cib: &Entry<'_>) -> Dependencies {
    Dependencies::new(
        cib.all("rsc_colocation").into_iter().flat_map(|rule| set_colocations(rule, false)).collect(),
        mandatory_orders(cib).flat_map(|rule| set_orders(rule, "start")).collect(),
    )
}

/// What must hold for a promotion.
pub(super) fn of_promotions(cib: &Entry<'_>) -> Dependencies {
    let (mut colocations, mut orders) = (Vec::new(), Vec::new());
    for rule in cib.all("rsc_colocation") {
        colocations.extend(set_colocations(rule, true));
        colocations.extend(pair(rule).filter(|_| is_promoted(rule.get("rsc-role")) && node_attribute(rule).is_none()));
    }
    for rule in mandatory_orders(cib) {
        orders.extend(set_orders(rule, "promote"));
        let task = attribute(rule, "first-action").unwrap_or("start");
        if attribute(rule, "then-action").unwrap_or(task) == "promote" && matches!(task, "start" | "promote") {
            let [first, then] = ["first", "then"].map(|name| ResourceId::new(rule.get(name)));
            orders.push(vec![StartOrder { id: Text::new(rule.get("id")), first, promoted: task == "promote", then }]);
        }
    }
    Dependencies::new(colocations, orders)
}

pub(super) fn by_attribute(cib: &Entry<'_>) -> Vec<AttributeColocation> {
    let read = |entry: &Entry<'_>| {
        let rule = pair(entry).filter(|rule| rule.score == Score::Infinity && !is_promoted(entry.get("rsc-role")))?;
        Some(AttributeColocation { rule, attribute: Text::new(node_attribute(entry)?) })
    };
    cib.all("rsc_colocation").into_iter().filter_map(read).collect()
}

fn node_attribute<'e>(colocation: &'e Entry<'_>) -> Option<&'e str> {
    attribute(colocation, "node-attribute").filter(|name| *name != "#uname")
}

fn pair(colocation: &Entry<'_>) -> Option<Colocation> {
    Some(Colocation {
        id: Text::new(colocation.get("id")),
        resource: ResourceId::new(attribute(colocation, "rsc")?),
        with: ResourceId::new(attribute(colocation, "with-rsc")?),
        with_role: attribute(colocation, "with-rsc-role").map(Role::from),
        score: score(colocation)?,
    })
}

/// In a set, each member runs with the one before it. Each set runs with the one after it.
fn set_colocations(constraint: &Entry<'_>, for_promotion: bool) -> Vec<Colocation> {
    let (sets, mut pairs) = (ResourceSet::all_in(constraint), Vec::new());
    let mut add = |resource: &ResourceId, with: &ResourceId, of: &ResourceSet<'_, '_>, score: Option<Score>| {
        let (id, resource, with) = (Text::new(constraint.get("id")), resource.clone(), with.clone());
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
fn set_orders(constraint: &Entry<'_>, action: &str) -> Vec<Vec<StartOrder>> {
    let (sets, mut orders) = (ResourceSet::all_in(constraint), Vec::new());
    let order = |first: &ResourceId, of: &ResourceSet<'_, '_>, then: &ResourceId| StartOrder {
        id: Text::new(constraint.get("id")),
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
