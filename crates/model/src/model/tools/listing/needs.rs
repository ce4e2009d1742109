//! What a resource needs, and what needs it, as trees.

use core::iter::successors;
use std::collections::{BTreeMap, BTreeSet};

use super::ConfigEntry;
use crate::model::values::text::Text;

/// A resource cannot run, or be promoted, without another one or without a ticket.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ResourceNeed {
    pub dependent: Text,
    pub needed: Text,
    /// `same node`, `promoted first`.
    pub reason: String,
    /// The id of the constraint or group that says so.
    pub source: Text,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NeedDirection {
    Needs,
    NeededBy,
}

/// A row of a tree.
#[derive(Debug, Clone)]
pub struct NeedRow<'n> {
    pub id: &'n Text,
    pub depth: usize,
    /// What ties it to its parent in the tree.
    pub needs: Vec<&'n ResourceNeed>,
    /// Whether it is the last row below that parent.
    pub is_last: bool,
    /// Whether an earlier row has the same resource, with what follows from it.
    pub is_repeated: bool,
}

/// The needs in one direction.
pub struct NeedGraph<'n> {
    direction: NeedDirection,
    parents: BTreeMap<&'n Text, &'n Text>,
    /// The needs by the outermost resource around the one at which they begin.
    by_service: BTreeMap<&'n Text, Vec<&'n ResourceNeed>>,
}

impl NeedDirection {
    fn start(self, need: &ResourceNeed) -> &Text {
        if self == Self::Needs { &need.dependent } else { &need.needed }
    }

    fn end(self, need: &ResourceNeed) -> &Text {
        if self == Self::Needs { &need.needed } else { &need.dependent }
    }
}

impl<'n> NeedGraph<'n> {
    pub fn new(entries: &'n [ConfigEntry], needs: &'n [ResourceNeed], direction: NeedDirection) -> Self {
        let parents = entries.iter().filter_map(|entry| Some((&entry.key.id, &entry.parent.as_ref()?.id))).collect();
        let mut graph = Self { direction, parents, by_service: BTreeMap::new() };
        for need in needs {
            let service = graph.service_of(direction.start(need));
            graph.by_service.entry(service).or_default().push(need);
        }
        graph
    }

    /// The tree of a resource, without its root. Each row precedes the rows below it.
    pub fn tree(&self, root: &'n Text) -> Vec<NeedRow<'n>> {
        let mut rows = Vec::new();
        let mut seen = BTreeSet::from([root]);
        let mut used = BTreeSet::new();
        let mut waiting = self.branches(root, 0, &mut used);
        while let Some(mut row) = waiting.pop() {
            row.is_repeated = !seen.insert(row.id);
            if !row.is_repeated {
                waiting.extend(self.branches(row.id, row.depth + 1, &mut used));
            }
            rows.push(row);
        }
        rows
    }

    /// The rows directly below a resource, the last one first. The needs of its members, and of the resources around it, count
    /// as its own. A pair of resources is `used` once, or else each member would repeat the needs of its group.
    fn branches(&self, id: &'n Text, depth: usize, used: &mut BTreeSet<[&'n Text; 2]>) -> Vec<NeedRow<'n>> {
        let mut by_end: BTreeMap<&Text, Vec<&ResourceNeed>> = BTreeMap::new();
        for need in self.by_service.get(self.service_of(id)).into_iter().flatten().copied() {
            let end = self.direction.end(need);
            let is_outward = self.overlap(id, self.direction.start(need)) && !self.overlap(id, end);
            if is_outward && !used.contains(&[&need.dependent, &need.needed]) {
                by_end.entry(end).or_default().push(need);
            }
        }
        used.extend(by_end.values().flatten().copied().map(|need| [&need.dependent, &need.needed]));
        let ends = by_end.into_iter().rev().enumerate();
        ends.map(|(index, (id, needs))| NeedRow { id, depth, needs, is_last: index == 0, is_repeated: false }).collect()
    }

    /// A primitive is in at most a group and a clone. The limit ends the circle that ids which occur twice can form.
    fn outwards(&self, id: &'n Text) -> impl Iterator<Item = &'n Text> {
        successors(Some(id), |inner| self.parents.get(*inner).copied()).take(3)
    }

    fn service_of(&self, id: &'n Text) -> &'n Text {
        self.outwards(id).last().unwrap_or(id)
    }

    /// Whether two resources are the same, or one is in the other.
    fn overlap(&self, one: &'n Text, other: &'n Text) -> bool {
        self.outwards(one).any(|outer| outer == other) || self.outwards(other).any(|outer| outer == one)
    }
}
