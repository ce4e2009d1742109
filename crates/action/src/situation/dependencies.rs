//! The constraints between resources that decide about a start: those of two resources, and the pairs in resource sets.

use std::collections::{BTreeMap, BTreeSet};

use super::Situation;
use crate::model::{Colocation, Dependencies, Item, ResourceId, Score, StartOrder, Text};
use crate::wire::Stepwise;

/// All ids in a top-level resource, to match constraints and failures.
pub(crate) fn contained_ids(root: &Item) -> BTreeSet<&ResourceId> {
    let mut ids = BTreeSet::from([root.id()]);
    if let Item::Clone(set) = root {
        ids.extend(set.instances.iter().map(Item::id));
    }
    root.each_primitive(&mut |primitive| {
        ids.insert(&primitive.id);
    });
    ids
}

/// A top-level resource, with those of which it needs one.
struct Need<'a> {
    dependent: &'a ResourceId,
    any: Vec<&'a ResourceId>,
}

/// What the top-level resources need of each other.
#[derive(Default)]
pub(crate) struct Needs<'a> {
    all: Vec<Need<'a>>,
    /// Positions in `all`.
    by_needed: BTreeMap<&'a ResourceId, Vec<usize>>,
}

impl Needs<'_> {
    /// As [`Situation::add_dependents`]. Of several obstacles, a resource gets that of its first constraint.
    pub(crate) fn add_dependents<T: Clone>(&self, blocked: &mut BTreeMap<ResourceId, T>) {
        let needs_of = |id: &ResourceId| self.by_needed.get(id).into_iter().flatten().copied();
        let mut open: BTreeSet<usize> = blocked.keys().flat_map(needs_of).collect();
        while let Some(position) = open.pop_first() {
            let Need { dependent, any } = &self.all[position];
            if !blocked.contains_key(*dependent) && any.iter().all(|id| blocked.contains_key(*id)) {
                blocked.insert((*dependent).clone(), blocked[any[0]].clone());
                open.extend(needs_of(dependent));
            }
        }
    }
}

impl<'a> Situation<'a> {
    fn of_sets(&self) -> Option<&'a Dependencies> {
        self.cluster.readiness().rules().map(|rules| &rules.of_sets)
    }

    pub(crate) fn colocations(&self) -> impl Iterator<Item = &'a Colocation> + use<'a> {
        let of_pairs = self.relations().into_iter().flat_map(|relations| &relations.colocations);
        Stepwise(of_pairs.chain(self.of_sets().into_iter().flat_map(|sets| &sets.colocations)))
    }

    /// Of each list, one order is enough.
    pub(crate) fn orders(&self) -> impl Iterator<Item = &'a [StartOrder]> + use<'a> {
        let of_pairs = self.relations().into_iter().flat_map(|relations| &relations.orders).map(core::slice::from_ref);
        of_pairs.chain(self.of_sets().into_iter().flat_map(|sets| &sets.orders).map(Vec::as_slice))
    }

    /// Gives an obstacle also to the top-level resources that must wait for the one that has it.
    pub(crate) fn add_dependents<T: Clone>(&self, blocked: &mut BTreeMap<ResourceId, T>) {
        if !blocked.is_empty() {
            self.needs().add_dependents(blocked);
        }
    }

    /// For several questions about dependents.
    pub(crate) fn needs(&self) -> Needs<'a> {
        // Each resource with those of which it needs one.
        let of_promotions = self.cluster.readiness().rules().map(|rules| &rules.of_promotions);
        let colocations = self.colocations().chain(of_promotions.iter().flat_map(|all| &all.colocations));
        let colocated = colocations.filter(|rule| rule.score == Score::Infinity);
        let mut needs: Vec<_> = colocated.map(|rule| (&rule.resource, vec![&rule.with])).collect();
        for any in self.orders().chain(of_promotions.iter().flat_map(|all| &all.orders).map(Vec::as_slice)) {
            needs.extend(any.first().map(|order| (&order.then, any.iter().map(|order| &order.first).collect())));
        }
        // Their direction is unknown.
        for (_, ids) in self.other_constraints() {
            needs.extend(ids.windows(2).flat_map(|pair| [(&pair[0], vec![&pair[1]]), (&pair[1], vec![&pair[0]])]));
        }
        let items = self.status().into_iter().flat_map(|status| &status.resources);
        let roots: BTreeMap<_, _> =
            items.flat_map(|item| contained_ids(item).into_iter().map(|id| (id, item.id()))).collect();
        let root = |id: &ResourceId| roots.get(id).copied();
        let mut found = Needs::default();
        for (dependent, any) in needs {
            let Some(dependent) = root(dependent) else { continue };
            let any: Vec<_> = any.into_iter().filter_map(root).collect();
            for needed in &any {
                found.by_needed.entry(needed).or_default().push(found.all.len());
            }
            found.all.push(Need { dependent, any });
        }
        found
    }

    /// The constraints that are neither colocations nor orders, with their resources.
    pub(crate) fn other_constraints(&self) -> Vec<&'a (Text, Vec<ResourceId>)> {
        let of_sets = self.of_sets().map(|sets| &sets.constraints);
        let others = self.relations().into_iter().flat_map(|relations| &relations.others);
        others.filter(|(id, _)| of_sets.is_none_or(|known| !known.contains(id))).collect()
    }
}
