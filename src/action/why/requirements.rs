//! What a resource needs besides its constraints: a working agent, a healthy node, a ticket, capacity.

use std::collections::BTreeSet;

use super::cause::{Cause, Reason, reason};
use super::reasons::{WhyContext, contained_ids};
use crate::model::{Ban, Failure, Health, Item, NodeName, ResourceId, Score, Text};

/// The exit code `not configured`, with which a resource runs on no node.
pub(super) const FATAL_CODE: u32 = 6;

impl WhyContext<'_> {
    /// An operation whose exit code keeps a part of the resource off a node.
    pub(super) fn hard_failure(&self, root: &Item, node: &NodeName) -> Option<Reason> {
        let status = self.situation.status()?;
        let excludes = |failure: &&Failure| match failure.code {
            Some(2..FATAL_CODE) => failure.node == *node,
            code => code == Some(FATAL_CODE),
        };
        status.failures.iter().chain(&status.failed_probes).filter(excludes).find_map(|failure| {
            let part = root.primitives().find(|part| failure.is_of(&part.id))?;
            Some(reason(&part.id, Cause::HardFailure(Box::new(failure.clone()))))
        })
    }

    pub(super) fn bad_health(&self, root: &Item, node: &NodeName) -> Option<Reason> {
        let counts = self.situation.cluster.option("node-health-strategy").is_some_and(|strategy| strategy != "none");
        (counts && self.situation.member(node)?.health == Some(Health::Red))
            .then(|| reason(root.id(), Cause::NodeHealth))
    }

    /// The node attribute that decides about a ban, if an agent sets it.
    pub(super) fn attribute_ban(&self, ban: &Ban) -> Option<Cause> {
        let rule = self.situation.cluster.readiness().rules()?.locations.get(&ban.id)?;
        let name = rule.variable.clone().filter(|_| Score::new(ban.weight) == Score::MinusInfinity)?;
        let mut attributes = self.situation.status()?.attributes.iter();
        let value =
            attributes.find(|(node, own, _)| *node == ban.node && *own == name).map(|(.., value)| value.clone());
        Some(Cause::Attribute { constraint: rule.constraint.clone(), name, value })
    }

    /// In an opt-in cluster: that no constraint can allow the resource on a node.
    pub(super) fn opt_in(&self, root: &Item, node: &NodeName) -> Option<Reason> {
        if self.situation.status()?.options.symmetric != Some(false) {
            return None;
        }
        let contained = contained_ids(root);
        let may_allow = self.locations?.value.iter().any(|location| {
            location.resource.as_ref().is_none_or(|id| contained.contains(id))
                && location.node.as_ref().is_none_or(|own| own == node)
        });
        (!may_allow).then(|| reason(root.id(), Cause::NotEnabled))
    }

    /// The ticket of a resource that is placed nowhere without another reason.
    pub(super) fn missing_ticket(&self, root: &Item, id: &ResourceId) -> Option<Reason> {
        let (rules, contained) = (self.situation.cluster.readiness().rules()?, contained_ids(root));
        let rule = rules.tickets.iter().find(|rule| rule.resources.iter().any(|id| contained.contains(id)))?;
        let cause = Cause::Ticket { constraint: rule.constraint.clone(), ticket: rule.ticket.clone() };
        self.placements(id).next().is_none().then(|| reason(root.id(), cause))
    }

    /// The first utilization attribute of which the other resources on a node leave too little.
    pub(super) fn lacking_capacity(&self, root: &Item, node: &NodeName) -> Option<Reason> {
        let rules = self.situation.cluster.readiness().rules()?;
        let parts: BTreeSet<&ResourceId> = root.primitives().map(|part| &part.id).collect();
        let sum = |name: &Text, counts: &dyn Fn(&ResourceId) -> bool| {
            let amounts = rules.needs.iter().filter(|(id, _)| counts(id)).filter_map(|(_, needs)| needs.get(name));
            amounts.fold(0_u64, |sum, amount| sum.saturating_add(*amount))
        };
        let mut names = parts.iter().filter_map(|id| rules.needs.get(*id)).flat_map(|needs| needs.keys());
        names.find_map(|name| {
            let capacity = rules.capacities.get(node).and_then(|capacities| capacities.get(name)).copied().unwrap_or(0);
            let used = sum(name, &|id| !parts.contains(id) && self.is_placed(id, node));
            let (needed, free) = (sum(name, &|id| parts.contains(id)), capacity.saturating_sub(used));
            (needed > free).then(|| reason(root.id(), Cause::Capacity { name: name.clone(), needed, free }))
        })
    }
}
