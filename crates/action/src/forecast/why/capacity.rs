//! Utilization: whether a node has room for a resource.

use std::collections::{BTreeMap, BTreeSet};

use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::{Item, NodeName, PlacementRules, ResourceId, Score, Utilization};

impl WhyContext<'_> {
    /// The first attribute of which the others leave too little: for the resource, or else together with its followers.
    pub(super) fn lacking_capacity(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let rules = self.rules().filter(|rules| !rules.needs.is_empty())?;
        let is_excluded = self.score(id, node) == Some(Score::MinusInfinity);
        let alone = self.shortage(rules, &[root], node);
        let cause = alone.or_else(|| is_excluded.then(|| self.shortage(rules, &self.with_followers(root), node))?)?;
        Some(reason(root.id(), cause))
    }

    fn with_followers<'i>(&'i self, root: &'i Item) -> Vec<&'i Item> {
        let mut all = BTreeMap::new();
        let mut open = vec![root];
        while let Some(next) = open.pop() {
            if all.insert(next.id(), next).is_none() {
                let mandatory = self.index.ties(next).followers.iter().filter(|rule| rule.score == Score::Infinity);
                open.extend(mandatory.filter_map(|rule| self.index.root(&rule.resource)));
            }
        }
        all.into_values().collect()
    }

    fn shortage(&self, rules: &PlacementRules, roots: &[&Item], node: &NodeName) -> Option<Cause> {
        let parts = roots.iter().flat_map(|root| root.primitives());
        let ids: BTreeSet<_> = parts.map(|part| ResourceId::new(part.id.without_instance())).collect();
        let mut needs = Utilization::new();
        let mut own_use = Utilization::new();
        for (id, amounts) in ids.iter().filter_map(|id| rules.needs.get_key_value(id)) {
            add(&mut needs, amounts);
            if self.is_placed(id, node) {
                add(&mut own_use, amounts);
            }
        }
        let all_use = self.used.get_or_init(|| self.use_by_node(rules)).get(node);
        needs.into_iter().find_map(|(name, needed)| {
            let used = amount(all_use, &name).saturating_sub(amount(Some(&own_use), &name));
            let free = amount(rules.capacities.get(node), &name).saturating_sub(used);
            (needed > free).then_some(Cause::Capacity { name, needed, free, used })
        })
    }

    fn use_by_node(&self, rules: &PlacementRules) -> BTreeMap<NodeName, Utilization> {
        let mut used: BTreeMap<NodeName, Utilization> = BTreeMap::new();
        for (id, amounts) in &rules.needs {
            for (node, _) in self.placements(id) {
                add(used.entry(node.clone()).or_default(), amounts);
            }
        }
        used
    }
}

fn amount(amounts: Option<&Utilization>, name: &str) -> u64 {
    amounts.and_then(|amounts| amounts.get(name)).copied().unwrap_or(0)
}

fn add(sums: &mut Utilization, amounts: &Utilization) {
    for (name, amount) in amounts {
        let sum = sums.entry(name.clone()).or_default();
        *sum = sum.saturating_add(*amount);
    }
}
