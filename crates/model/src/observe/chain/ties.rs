//! What constraints and groups guarantee for a primitive, also through other resources.

use std::collections::{BTreeMap, VecDeque};

use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::{Colocation, Role, Score};
use crate::observe::dependencies::{OrderedPair, colocated_pairs, is_mandatory, ordered_pairs};

/// A resource that runs, or its promoted instance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TieEnd<'c> {
    pub(super) id: &'c str,
    pub(super) is_promoted: bool,
}

#[derive(Clone, Copy)]
struct Tie<'c> {
    needed: TieEnd<'c>,
    way: TieWay<'c>,
}

/// The constraints between two ends.
#[derive(Clone, Copy, Default)]
pub(super) struct TieWay<'c> {
    pub(super) first: Option<CibElement<'c>>,
    /// One that is not mandatory.
    pub(super) optional: Option<CibElement<'c>>,
}

/// For each primitive, those that it depends on directly.
#[derive(Default)]
pub(super) struct TieGraph<'c>(BTreeMap<TieEnd<'c>, Vec<Tie<'c>>>);

#[derive(Default)]
pub(super) struct TieGraphs<'c> {
    pub(super) starts_after: TieGraph<'c>,
    pub(super) stops_before: TieGraph<'c>,
    pub(super) runs_with: TieGraph<'c>,
    /// Unlike the others, it is not transitive.
    avoids: TieGraph<'c>,
}

/// One side of a constraint.
#[derive(Clone, Copy)]
struct TieSide<'c> {
    resource: CibElement<'c>,
    is_promoted: bool,
}

impl<'c> TieEnd<'c> {
    pub(super) fn started(id: &'c str) -> Self {
        Self { id, is_promoted: false }
    }

    pub(super) fn promoted(id: &'c str) -> Self {
        Self { id, is_promoted: true }
    }
}

impl<'c> TieSide<'c> {
    fn named(cib: CibElement<'c>, id: &str, is_promoted: bool) -> Option<Self> {
        Some(Self { resource: cib.section("resources")?.find(id)?, is_promoted })
    }

    fn ends(self) -> impl Iterator<Item = TieEnd<'c>> {
        let innermost = self.resource.resources().filter(|inner| matches!(inner.name(), "primitive" | "bundle"));
        innermost.map(move |inner| TieEnd { id: inner.id(), is_promoted: self.is_promoted })
    }
}

impl<'c> TieWay<'c> {
    fn by(constraint: CibElement<'c>, is_mandatory: bool) -> Self {
        Self { first: Some(constraint), optional: (!is_mandatory).then_some(constraint) }
    }

    pub(super) fn is_mandatory(self) -> bool {
        self.optional.is_none()
    }
}

impl<'c> TieGraph<'c> {
    fn add(&mut self, dependent: TieSide<'c>, needed: TieSide<'c>, way: TieWay<'c>) {
        let ties: Vec<_> = needed.ends().map(|needed| Tie { needed, way }).collect();
        for end in dependent.ends() {
            self.0.entry(end).or_default().extend(&ties);
        }
    }

    /// An end and all that it depends on, each by a mandatory way if there is one.
    pub(super) fn reach(&self, start: TieEnd<'c>) -> BTreeMap<TieEnd<'c>, TieWay<'c>> {
        let mut reached = BTreeMap::new();
        let mut waiting = VecDeque::from([Tie { needed: start, way: TieWay::default() }]);
        while let Some(Tie { needed: end, way }) = waiting.pop_front() {
            if reached.contains_key(&end) {
                continue;
            }
            reached.insert(end, way);

            // A promoted instance also runs.
            waiting.push_front(Tie { needed: TieEnd::started(end.id), way });
            for tie in self.0.get(&end).into_iter().flatten() {
                let way = TieWay { first: way.first.or(tie.way.first), optional: way.optional.or(tie.way.optional) };
                if way.is_mandatory() {
                    waiting.push_front(Tie { way, ..*tie });
                } else {
                    waiting.push_back(Tie { way, ..*tie });
                }
            }
        }
        reached
    }

    pub(super) fn way(&self, dependent: TieEnd<'c>, needed: TieEnd<'c>) -> Option<TieWay<'c>> {
        self.reach(dependent).remove(&needed)
    }
}

impl<'c> TieGraphs<'c> {
    pub(super) fn of(cib: CibElement<'c>) -> Self {
        let mut ties = Self::default();
        for group in cib.all("group") {
            ties.add_group(group);
        }
        for order in cib.in_section("constraints", "rsc_order") {
            for pair in ordered_pairs(order) {
                ties.add_order(order, &pair);
            }
        }
        for colocation in cib.in_section("constraints", "rsc_colocation") {
            for is_promoted in [false, true] {
                for pair in colocated_pairs(colocation, is_promoted) {
                    ties.add_colocation(colocation, &pair, is_promoted);
                }
            }
        }
        ties
    }

    fn add_group(&mut self, group: CibElement<'c>) {
        let [is_ordered, is_colocated] =
            ["ordered", "collocated"].map(|name| group.meta(name).and_then(parse_bool) != Some(false));
        let members: Vec<_> =
            group.each("primitive").map(|resource| TieSide { resource, is_promoted: false }).collect();
        for (earlier, later) in members.iter().zip(members.iter().skip(1)) {
            if is_ordered {
                self.starts_after.add(*later, *earlier, TieWay::default());
                self.stops_before.add(*later, *earlier, TieWay::default());
            }
            if is_colocated {
                self.runs_with.add(*later, *earlier, TieWay::default());
            }
        }
    }

    fn add_order(&mut self, order: CibElement<'c>, pair: &OrderedPair<'_>) {
        let actions = [pair.first_action, pair.then_action];
        let roles = actions.map(|action| matches!(action, "promote" | "demote"));
        let Some(first) = TieSide::named(order, &pair.first, roles[0]) else { return };
        let Some(then) = TieSide::named(order, &pair.then, roles[1]) else { return };
        let way = TieWay::by(order, is_mandatory(order));
        let is_symmetrical = parse_bool(order.get("symmetrical")) != Some(false);

        match actions {
            ["start" | "promote", "start" | "promote"] => {
                self.starts_after.add(then, first, way);
                if is_symmetrical {
                    self.stops_before.add(then, first, way);
                }
            }
            ["stop" | "demote", "stop" | "demote"] => {
                self.stops_before.add(first, then, way);
                if is_symmetrical {
                    self.starts_after.add(first, then, way);
                }
            }
            _ => {}
        }
    }

    fn add_colocation(&mut self, colocation: CibElement<'c>, pair: &Colocation, is_promoted: bool) {
        let Some(dependent) = TieSide::named(colocation, &pair.resource, is_promoted) else { return };
        let Some(needed) = TieSide::named(colocation, &pair.with, pair.with_role == Some(Role::Promoted)) else {
            return;
        };
        let way = TieWay::by(colocation, pair.score == Score::Infinity);

        match (pair.score, pair.with_role == Some(Role::Unpromoted)) {
            (Score::Infinity, true) => self.avoids.add(dependent, TieSide { is_promoted: true, ..needed }, way),
            (Score::MinusInfinity, false) => self.avoids.add(dependent, needed, way),
            (score, false) if score >= Score::Of(0) => self.runs_with.add(dependent, needed, way),
            _ => {}
        }
    }

    /// The constraint that keeps a primitive away from an end.
    pub(super) fn separation(&self, id: &'c str, from: TieEnd<'c>) -> Option<CibElement<'c>> {
        let ties = self.avoids.0.get(&TieEnd::started(id))?;
        ties.iter().find(|tie| tie.needed == from || tie.needed == TieEnd::started(from.id))?.way.first
    }

    /// Whether some order or colocation ties a primitive to the promotion of another one.
    pub(super) fn follows_promotion(&self, id: &'c str, promoted: &'c str) -> bool {
        let graphs = [&self.starts_after, &self.runs_with];
        graphs.iter().any(|graph| graph.way(TieEnd::started(id), TieEnd::promoted(promoted)).is_some())
    }
}
