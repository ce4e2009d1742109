//! What a change does to the dependencies between resources: cycles of orders, and services that lose what they need.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::editor::Editor;
use crate::action::remark::{Remark, RemarkLevel};
use crate::model::cib::{CibDocument, CibElement, parse_bool};
use crate::model::units::{joined, list};
use crate::model::{ResourceId, Text};
use crate::observe::{followers, required_orders};

/// The start or the promotion of a resource that has no members.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct OrderedAction<'c> {
    resource: &'c str,
    action: &'static str,
}

/// For each action those that wait for it, with the constraint or group that orders them; `None`: a promotion after its own start.
#[derive(Default)]
struct OrderGraph<'c>(BTreeMap<OrderedAction<'c>, BTreeMap<OrderedAction<'c>, Option<Text>>>);

impl<'c> OrderGraph<'c> {
    fn of(document: &'c CibDocument) -> Self {
        let resources = resources_by_id(document);
        let mut graph = Self::default();
        for action in ["start", "promote"] {
            for order in required_orders(document.root(), action) {
                let Some(first) = resources.get(order.first.as_str()) else { continue };
                let Some(then) = resources.get(order.then.as_str()) else { continue };
                let awaited = if order.promoted { "promote" } else { "start" };
                graph.add(&actions_of(*first, awaited), &actions_of(*then, action), Some(&order.id));
            }
        }
        for resource in resources.into_values() {
            if resource.name() == "primitive" {
                graph.add(&actions_of(resource, "start"), &actions_of(resource, "promote"), None);
            } else if resource.name() == "group" && resource.meta("ordered").and_then(parse_bool) != Some(false) {
                let group = Text::from(format!("group {}", resource.id()));
                for pair in actions_of(resource, "start").windows(2) {
                    graph.add(&pair[..1], &pair[1..], Some(&group));
                }
            }
        }
        graph
    }

    fn add(&mut self, awaited: &[OrderedAction<'c>], waiting: &[OrderedAction<'c>], source: Option<&Text>) {
        for first in awaited {
            self.0.entry(*first).or_default().extend(waiting.iter().map(|then| (*then, source.cloned())));
        }
    }

    /// The constraints and groups on the shortest way from one action to another.
    fn path(&self, from: OrderedAction<'c>, to: OrderedAction<'c>) -> Option<BTreeSet<&Text>> {
        let mut seen = BTreeSet::from([from]);
        let mut queue = VecDeque::from([(from, BTreeSet::<&Text>::new())]);
        while let Some((action, sources)) = queue.pop_front() {
            if action == to {
                return Some(sources);
            }
            for (next, source) in self.0.get(&action).into_iter().flatten() {
                if seen.insert(*next) {
                    queue.push_back((*next, sources.iter().copied().chain(source).collect()));
                }
            }
        }
        None
    }

    /// The constraints and groups of a cycle that `old` lacks.
    fn new_cycle(&self, old: &Self) -> Option<String> {
        for (first, waiting) in &self.0 {
            for (then, source) in waiting {
                if old.0.get(first).is_none_or(|known| !known.contains_key(then))
                    && let Some(mut sources) = self.path(*then, *first)
                {
                    sources.extend(source.as_ref());
                    return Some(joined(sources, ", "));
                }
            }
        }
        None
    }
}

fn resources_by_id(document: &CibDocument) -> BTreeMap<&str, CibElement<'_>> {
    document.configuration().resources().map(|resource| (resource.id(), resource)).collect()
}

fn actions_of<'c>(resource: CibElement<'c>, action: &'static str) -> Vec<OrderedAction<'c>> {
    let innermost = resource.resources().filter(|inner| !inner.children().any(CibElement::is_resource));
    innermost.map(|inner| OrderedAction { resource: inner.id(), action }).collect()
}

impl Editor<'_> {
    /// The scheduler's preview cannot show a cycle while its resources run.
    pub(super) fn check_order_cycles(&mut self, old: &CibDocument) {
        let new = self.document();
        let cycle = OrderGraph::of(&new).new_cycle(&OrderGraph::of(old));
        if let Some(cycle) = cycle {
            let message = format!("a cycle of mandatory orders would block the next start or stop: {cycle}");
            self.object(message, "delete one of these orders first");
        }
    }
}

/// A warning for each deleted resource to which mandatory constraints tied a remaining one.
pub(super) fn lost_needs(deleted: &[ResourceId], old: &CibDocument, new: &CibDocument) -> Vec<Remark> {
    let mut warnings = Vec::new();
    if deleted.is_empty() {
        return warnings;
    }
    let before = resources_by_id(old);
    let remaining = resources_by_id(new);
    let tied = followers(old.root());
    for needed in deleted.iter().filter_map(|id| before.get(id.as_str()).copied()).flat_map(CibElement::resources) {
        let Some(services) = tied.get(&ResourceId::new(needed.id())) else { continue };
        let names: Vec<_> =
            services.iter().map(ToString::to_string).filter(|id| remaining.contains_key(id.as_str())).collect();
        if !names.is_empty() {
            let message = format!("{} needed {}, and will start without it", list(&names), needed.id());
            warnings.push(Remark::new(RemarkLevel::Warn, message).help("first stop or delete what cannot run alone"));
        }
    }
    warnings
}
