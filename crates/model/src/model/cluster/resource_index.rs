//! The resources of the status by their ids, each with the constraints and failures that name it.
//!
//! A question about one resource then costs no search through all of them.

use std::collections::BTreeMap;

use super::reducer::Cluster;
use crate::model::tools::pacemaker::config::{Colocation, Location, StartOrder};
use crate::model::tools::pacemaker::placement_rules::{AttributeColocation, PlacementRules, TicketRule};
use crate::model::tools::pacemaker::resource::{Item, Primitive};
use crate::model::tools::pacemaker::status::{Ban, FailCount, Failure, PacemakerStatus};
use crate::model::values::ids::{NodeName, ResourceId};

#[derive(Default)]
pub struct ResourceIndex<'a> {
    by_id: BTreeMap<&'a str, IndexedResource<'a>>,
    by_root: BTreeMap<&'a ResourceId, ResourceTies<'a>>,
    no_ties: ResourceTies<'a>,
}

/// A resource at any level of the tree.
pub struct IndexedResource<'a> {
    pub root: &'a Item,
    /// Its primitives; of a cloned one, each instance.
    pub parts: Vec<&'a Primitive>,
}

/// What names a top-level resource, or anything in it.
#[derive(Default)]
pub struct ResourceTies<'a> {
    pub for_start: Prerequisites<'a>,
    pub for_promotion: Prerequisites<'a>,
    /// The colocations of other resources with this one.
    pub followers: Vec<&'a Colocation>,
    pub by_attribute: Vec<&'a AttributeColocation>,
    pub bans: Vec<&'a Ban>,
    pub locations: Vec<&'a Location>,
    pub fail_counts: Vec<&'a FailCount>,
    /// Those of the resources that have it as their container, such as the connection to its guest node.
    pub inner_fail_counts: Vec<&'a FailCount>,
    pub failures: Vec<&'a Failure>,
    pub failed_probes: Vec<&'a Failure>,
}

/// The constraints that make a start or a promotion depend on something else.
#[derive(Default)]
pub struct Prerequisites<'a> {
    pub colocations: Vec<&'a Colocation>,
    /// Of each list, one order is enough.
    pub orders: Vec<&'a [StartOrder]>,
    pub tickets: Vec<&'a TicketRule>,
}

impl<'a> ResourceIndex<'a> {
    pub fn of(cluster: &'a Cluster) -> Self {
        let mut index = Self::default();
        let Some(status) = cluster.state().status.as_deref() else { return index };
        index.add_status(status);
        index.add_fail_counts(cluster, &status.fail_counts);
        for location in cluster.locations().into_iter().flat_map(|all| &all.value) {
            let Some(id) = &location.resource else { continue };
            index.tie(id, |ties| ties.locations.push(location));
        }
        if let Some(relations) = cluster.resource_relations() {
            index.add_starts(&relations.colocations, relations.orders.chunks(1));
        }
        if let Some(rules) = cluster.readiness().rules() {
            index.add_rules(rules);
        }
        index
    }

    /// A numbered instance is found as `db:0`, and together with the others as `db`.
    pub fn get(&self, id: &ResourceId) -> Option<&IndexedResource<'a>> {
        self.by_id.get(id.as_str()).or_else(|| self.by_id.get(id.without_instance()))
    }

    pub fn root(&self, id: &ResourceId) -> Option<&'a Item> {
        self.get(id).map(|found| found.root)
    }

    pub fn parts(&self, id: &ResourceId) -> &[&'a Primitive] {
        self.get(id).map_or_default(|found| found.parts.as_slice())
    }

    pub fn is_in(&self, id: &ResourceId, root: &Item) -> bool {
        self.root(id).is_some_and(|own| own.id() == root.id())
    }

    pub fn ties(&self, root: &Item) -> &ResourceTies<'a> {
        self.by_root.get(root.id()).unwrap_or(&self.no_ties)
    }

    /// Adds those that it does not have yet.
    pub fn add_fail_counts(&mut self, cluster: &Cluster, counts: &'a [FailCount]) {
        let Some(status) = cluster.state().status.as_deref() else { return };
        for count in counts {
            self.tie(&count.resource, |ties| add_if_new(&mut ties.fail_counts, count));
            let of_guest = status.resource_of_guest(&NodeName::new(&count.resource)).cloned();
            let configured =
                cluster.configured_resource(&count.resource).and_then(|resource| resource.meta("container"));
            if let Some(container) = of_guest.or(configured.map(ResourceId::new)) {
                self.tie(&container, |ties| add_if_new(&mut ties.inner_fail_counts, count));
            }
        }
    }

    fn add_resource(&mut self, root: &'a Item, id: &'a ResourceId, parts: &[&'a Primitive]) {
        let numbered = Some(id.as_str()).filter(|id| id.contains(':'));
        for name in numbered.into_iter().chain([id.without_instance()]) {
            self.by_id.entry(name).or_insert(IndexedResource { root, parts: Vec::new() }).parts.extend(parts);
        }
    }

    fn add_status(&mut self, status: &'a PacemakerStatus) {
        for root in &status.resources {
            let instances = if let Item::Clone(set) = root { set.instances.as_slice() } else { &[] };
            for item in instances.iter().chain([root]).filter(|item| !matches!(item, Item::Primitive(_))) {
                self.add_resource(root, item.id(), &item.primitives().collect::<Vec<_>>());
            }
            for part in root.primitives() {
                self.add_resource(root, &part.id, &[part]);
            }
        }
        for ban in &status.bans {
            self.tie(&ban.resource, |ties| ties.bans.push(ban));
        }
        for failure in &status.failures {
            self.tie(&failure.resource, |ties| ties.failures.push(failure));
        }
        for probe in &status.failed_probes {
            self.tie(&probe.resource, |ties| ties.failed_probes.push(probe));
        }
    }

    fn add_starts(&mut self, colocations: &'a [Colocation], orders: impl Iterator<Item = &'a [StartOrder]>) {
        for rule in colocations {
            if self.root(&rule.with).is_some_and(|with| !self.is_in(&rule.resource, with)) {
                self.tie(&rule.resource, |ties| ties.for_start.colocations.push(rule));
                self.tie(&rule.with, |ties| ties.followers.push(rule));
            }
        }
        for any in orders {
            let Some(order) = any.first() else { continue };
            self.tie(&order.then, |ties| ties.for_start.orders.push(any));
        }
    }

    fn add_rules(&mut self, rules: &'a PlacementRules) {
        self.add_starts(&rules.of_sets.colocations, rules.of_sets.orders.iter().map(Vec::as_slice));
        for rule in &rules.of_promotions.colocations {
            self.tie(&rule.resource, |ties| ties.for_promotion.colocations.push(rule));
        }
        for any in &rules.of_promotions.orders {
            let Some(order) = any.first() else { continue };
            self.tie(&order.then, |ties| ties.for_promotion.orders.push(any));
        }
        for found in &rules.by_attribute {
            self.tie(&found.rule.resource, |ties| ties.by_attribute.push(found));
        }
        for rule in &rules.tickets {
            for id in &rule.resources {
                self.tie(id, |ties| {
                    let needs = if rule.promoted { &mut ties.for_promotion } else { &mut ties.for_start };
                    needs.tickets.push(rule);
                });
            }
        }
    }

    fn tie(&mut self, id: &ResourceId, add: impl FnOnce(&mut ResourceTies<'a>)) {
        if let Some(root) = self.root(id) {
            add(self.by_root.entry(root.id()).or_default());
        }
    }
}

fn add_if_new<'a>(known: &mut Vec<&'a FailCount>, count: &'a FailCount) {
    if known.iter().all(|one| one.node != count.node || one.resource != count.resource) {
        known.push(count);
    }
}
