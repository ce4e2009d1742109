//! What a change does to the dependencies between resources: cycles of orders, and services that lose what they need.

use core::iter::successors;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::{ConfigEdit, ConstraintType, EditCommand};
use crate::model::tools::cib::{CibDocument, CibElement, parse_bool};
use crate::model::units::{joined, list};
use crate::model::{Fix, ResourceId, Text};
use crate::observe::{followers, required_orders};
use crate::situation::remark::{Remark, RemarkLevel};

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
                let group = group_label(resource.id());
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

    /// Removes the actions that wait for no cycle. Usually none remains.
    fn keep_blocked(&mut self) {
        let mut awaited: BTreeMap<_, usize> = BTreeMap::new();
        for then in self.0.values().flat_map(BTreeMap::keys) {
            *awaited.entry(*then).or_default() += 1;
        }
        let mut free: Vec<_> = self.0.keys().copied().filter(|action| !awaited.contains_key(action)).collect();
        while let Some(action) = free.pop() {
            for then in self.0.remove(&action).unwrap_or_default().into_keys() {
                if *awaited.entry(then).and_modify(|count| *count -= 1).or_default() == 0 {
                    free.push(then);
                }
            }
        }
    }

    /// The constraints and groups on the shortest way from one action to another.
    fn path(&self, from: OrderedAction<'c>, to: OrderedAction<'c>) -> Option<BTreeSet<&Text>> {
        let mut reached_from = BTreeMap::new();
        let mut queue = VecDeque::from([from]);
        while let Some(action) = queue.pop_front() {
            if action == to {
                let way: Vec<_> = successors(Some(to), |step| reached_from.get(step).copied()).collect();
                return Some(way.windows(2).filter_map(|pair| self.0.get(&pair[1])?.get(&pair[0])?.as_ref()).collect());
            }
            for next in self.0.get(&action).into_iter().flat_map(BTreeMap::keys) {
                if *next != from && !reached_from.contains_key(next) {
                    reached_from.insert(*next, action);
                    queue.push_back(*next);
                }
            }
        }
        None
    }

    /// The constraints and groups of each cycle that `old` lacks.
    fn new_cycles(&self, old: &Self) -> Vec<BTreeSet<&Text>> {
        let mut cycles: Vec<BTreeSet<&Text>> = Vec::new();
        for (first, waiting) in &self.0 {
            for (then, source) in waiting {
                if old.0.get(first).is_none_or(|known| !known.contains_key(then))
                    && source.as_ref().is_none_or(|source| cycles.iter().all(|cycle| !cycle.contains(source)))
                    && let Some(mut sources) = self.path(*then, *first)
                {
                    sources.extend(source.as_ref());
                    cycles.push(sources);
                }
            }
        }
        cycles
    }
}

fn cycle_message(sources: &BTreeSet<&Text>) -> String {
    format!("a cycle of mandatory orders would block the next start or stop: {}", joined(sources, ", "))
}

/// The message for each cycle of a document.
pub(super) fn cycles(document: &CibDocument) -> Vec<String> {
    let mut graph = OrderGraph::of(document);
    graph.keep_blocked();
    graph.new_cycles(&OrderGraph::default()).iter().map(cycle_message).collect()
}

fn group_label(id: &str) -> Text {
    Text::from(format!("group {id}"))
}

fn resources_by_id(document: &CibDocument) -> BTreeMap<&str, CibElement<'_>> {
    document.configuration().resources().map(|resource| (resource.id(), resource)).collect()
}

fn actions_of<'c>(resource: CibElement<'c>, action: &'static str) -> Vec<OrderedAction<'c>> {
    let innermost = resource.resources().filter(|inner| !inner.children().any(CibElement::is_resource));
    innermost.map(|inner| OrderedAction { resource: inner.id(), action }).collect()
}

/// The commands that can close a cycle of orders. The scheduler's preview cannot show one while its resources run.
#[derive(Default)]
pub(super) struct OrderingCommands<'a> {
    commands: Vec<&'a EditCommand>,
    /// For each order and group, the index of the last command that has changed what it orders.
    last: BTreeMap<Text, usize>,
}

impl<'a> OrderingCommands<'a> {
    /// `document` has what the change has needed, and its result.
    pub(super) fn add(&mut self, edit: &ConfigEdit, command: &'a EditCommand, document: &CibDocument) {
        let orders = document.root().in_section("constraints", "rsc_order").map(|order| Text::new(order.id()));
        let sources: Vec<_> = match edit {
            ConfigEdit::Constrain(new) if new.kind == ConstraintType::Order => orders.last().into_iter().collect(),
            ConfigEdit::Group { group, .. } => orders.chain([group_label(group)]).collect(),
            _ => return,
        };
        self.last.extend(sources.into_iter().map(|source| (source, self.commands.len())));
        self.commands.push(command);
    }

    /// The message for each new cycle, with the command that has closed it.
    pub(super) fn new_cycles(&self, old: &CibDocument, new: &CibDocument) -> Vec<(String, &'a EditCommand)> {
        let Some(last_command) = self.commands.len().checked_sub(1) else { return Vec::new() };
        let mut graph = OrderGraph::of(new);
        graph.keep_blocked();
        let cycles = graph.new_cycles(&OrderGraph::of(old)).into_iter().map(|sources| {
            let closing = sources.iter().filter_map(|source| self.last.get(*source)).max().unwrap_or(&last_command);
            (cycle_message(&sources), self.commands[*closing])
        });
        cycles.collect()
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
            let message = format!("{} needed {}, and would start without it", list(&names), needed.id());
            warnings.push(
                Remark::new(RemarkLevel::Warn, message).help(Fix::advice("first stop or delete what cannot run alone")),
            );
        }
    }
    warnings
}
