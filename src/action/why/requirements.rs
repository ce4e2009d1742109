//! What a resource needs besides its constraints: a working agent, a healthy node, a ticket, capacity.

use std::collections::BTreeSet;

use super::cause::{Cause, Reason, reason};
use super::reasons::WhyContext;
use crate::action::dependencies::contained_ids;
use crate::model::{Ban, Failure, Health, Item, LeftoverKind, LocationRule, NodeName, ResourceId, Score, Text};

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
        let cluster = self.situation.cluster;
        let strategy = cluster.option("node-health-strategy").filter(|strategy| *strategy != "none")?;
        let yellow = cluster.option("node-health-yellow").and_then(|score| Score::parse(score));
        let shuns_yellow =
            strategy == "only-green" || (strategy == "progressive" && yellow.is_some_and(|score| score < Score::Of(0)));
        match self.situation.member(node)?.health? {
            Health::Red => Some(reason(root.id(), Cause::NodeHealth)),
            Health::Yellow if shuns_yellow => Some(reason(root.id(), Cause::NodeHealthYellow)),
            Health::Yellow | Health::Green => None,
        }
    }

    /// What decides about a ban by an administrator's rule: the value of an attribute that an agent sets, or the expressions.
    pub(super) fn ban_by_rule(&self, ban: &Ban, rule: &LocationRule) -> Option<Cause> {
        if Score::new(ban.weight) != Score::MinusInfinity || LeftoverKind::of(&rule.constraint).is_some() {
            return None;
        }
        let constraint = rule.constraint.clone();
        let Some(name) = rule.variable.clone() else {
            return Some(Cause::Rule { constraint, condition: rule.condition.clone()? });
        };
        let mut attributes = self.situation.status()?.attributes.iter();
        let value =
            attributes.find(|(node, own, _)| *node == ban.node && *own == name).map(|(.., value)| value.clone());
        Some(Cause::Attribute { constraint, name, value })
    }

    /// A constraint that allows the resource only on other nodes.
    pub(super) fn exclusive_elsewhere(&self, root: &Item, node: &NodeName) -> Option<Reason> {
        let (rules, contained) = (self.situation.cluster.readiness().rules()?, contained_ids(root));
        let own: Vec<_> = rules.exclusive.iter().filter(|location| contained.contains(&location.resource)).collect();
        let first =
            own.first().filter(|_| own.iter().all(|location| location.node.as_ref().is_some_and(|own| own != node)))?;
        Some(reason(&first.resource, Cause::Exclusive { constraint: first.constraint.clone() }))
    }

    pub(super) fn not_on_remote(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let needs_member =
            root.primitives().any(|part| part.id == *id && (part.is_fence_device() || part.is_remote_connection()));
        (needs_member && !self.situation.is_member(node)).then(|| reason(id, Cause::NotOnRemote))
    }

    /// The colocation by a node attribute, of a resource that has no other reason.
    pub(super) fn other_attribute_value(&self, root: &Item) -> Option<Reason> {
        let (rules, contained) = (self.situation.cluster.readiness().rules()?, contained_ids(root));
        let found = rules.by_attribute.iter().find(|found| contained.contains(&found.rule.resource))?;
        let (constraint, with, name) = (found.rule.id.clone(), found.rule.with.clone(), found.attribute.clone());
        Some(reason(&found.rule.resource, Cause::SameAttribute { constraint, with, name }))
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

    /// The ticket of a resource that is placed nowhere, or promoted nowhere, without another reason.
    pub(super) fn missing_ticket(&self, root: &Item, promoted: bool) -> Option<Reason> {
        let (rules, contained) = (self.situation.cluster.readiness().rules()?, contained_ids(root));
        let mut tickets = rules.tickets.iter().filter(|rule| rule.promoted == promoted);
        let rule = tickets.find(|rule| rule.resources.iter().any(|id| contained.contains(id)))?;
        Some(reason(root.id(), Cause::Ticket { constraint: rule.constraint.clone(), ticket: rule.ticket.clone() }))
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
            (needed > free).then(|| reason(root.id(), Cause::Capacity { name: name.clone(), needed, free, used }))
        })
    }
}
