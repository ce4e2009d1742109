//! What an incident involves: its resources with all that they need, their constraints, and its nodes.

use std::collections::BTreeSet;

use super::finding::Finding;
use super::rule::{CanCause, LoggedBy};
use super::rules::Rule;
use super::{Severity, needs};
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceIndex;
use crate::model::tools::pacemaker::resource::{Item, Primitive};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;

#[derive(Debug, Default)]
pub(super) struct InvolvedThings {
    /// The top-level resources that its findings are about.
    pub(super) resources: BTreeSet<ResourceId>,
    /// These, and those that they need.
    pub(super) chain: BTreeSet<ResourceId>,
    constraints: BTreeSet<Text>,
    /// Those that its findings name, and those on which an operation of its resources has failed or hangs.
    pub(super) nodes: BTreeSet<NodeName>,
    /// Whether a node is missing in the membership.
    pub(super) has_membership: bool,
    pub(super) has_fencing: bool,
    has_drbd: bool,
}

/// A top-level resource and all that it needs, the nearest first.
pub(in crate::model) fn chain_of<'a>(index: &ResourceIndex<'a>, root: &'a Item) -> Vec<&'a Item> {
    let mut chain = vec![root];
    let mut seen = BTreeSet::from([root.id()]);
    let mut next = 0;
    while let Some(service) = chain.get(next).copied() {
        let needed = needs::needed(index, service).into_iter().flatten().filter_map(|own| index.root(own.id));
        chain.extend(needed.filter(|root| seen.insert(root.id())));
        next += 1;
    }
    chain
}

/// The top-level resource of a finding about a resource, or about the DRBD resource that one manages.
fn root_of<'a>(cluster: &Cluster, index: &ResourceIndex<'a>, problem: &Finding) -> Option<&'a Item> {
    let of_volume = || cluster.volume_agents().agent_of(problem.subject.drbd()?);
    index.root(problem.subject.resource().or_else(of_volume)?)
}

fn is_of_membership(rule: Rule) -> bool {
    rule.is_node_lost() || matches!(rule.row().log, Some(LoggedBy::Stack | LoggedBy::Corosync))
}

fn is_of_fencing(rule: Rule) -> bool {
    rule == Rule::NodeUnclean || matches!(rule.row().log, Some(LoggedBy::Fencer))
}

impl InvolvedThings {
    pub(super) fn of(cluster: &Cluster, index: &ResourceIndex<'_>, problems: &[&Finding]) -> Self {
        let mut things = Self::default();
        for problem in problems {
            things.has_membership |= is_of_membership(problem.rule);
            things.has_fencing |= is_of_fencing(problem.rule);
            things.nodes.extend(problem.subject.host().cloned());
            things.constraints.extend(problem.subject.constraint().cloned());
            if let Some(root) = root_of(cluster, index, problem) {
                things.add_resource(index, root);
            }
            let lost =
                problem.subject.node().filter(|_| problem.rule.is_node_lost() || problem.rule == Rule::NoFailover);
            if let Some((node, status)) = lost.zip(cluster.state().status.as_deref()) {
                things.resources.extend(status.services_only_on(node).into_iter().map(|root| root.id().clone()));
            }
        }
        things.has_fencing |= things.has_membership && cluster.counted_findings().any(|own| is_of_fencing(own.rule));
        things
    }

    pub(super) fn of_resource(index: &ResourceIndex<'_>, id: &ResourceId) -> Self {
        let mut things = Self::default();
        if let Some(root) = index.root(id) {
            things.add_resource(index, root);
        }
        things
    }

    fn add_resource<'a>(&mut self, index: &ResourceIndex<'a>, root: &'a Item) {
        self.resources.insert(root.id().clone());
        if self.chain.contains(root.id()) {
            return;
        }
        for service in chain_of(index, root).into_iter().filter(|service| self.chain.insert(service.id().clone())) {
            let ties = index.ties(service);
            for needs in [&ties.for_start, &ties.for_promotion] {
                self.constraints.extend(needs.colocations.iter().map(|rule| rule.id.clone()));
                self.constraints.extend(needs.orders.iter().copied().flatten().map(|order| order.id.clone()));
            }
            self.constraints.extend(ties.followers.iter().map(|rule| rule.id.clone()));
            self.constraints.extend(ties.bans.iter().map(|ban| ban.id.clone()));
            self.nodes.extend(ties.failures.iter().chain(&ties.failed_probes).map(|failure| failure.node.clone()));
            let moving = service.primitives().filter(|part| part.role.is_moving());
            self.nodes.extend(moving.flat_map(|part| &part.on).cloned());
            self.has_drbd |= service.primitives().any(Primitive::is_drbd);
        }
    }

    /// Whether a finding is about one of these resources or constraints.
    pub(super) fn is_subject(&self, cluster: &Cluster, index: &ResourceIndex<'_>, problem: &Finding) -> bool {
        root_of(cluster, index, problem).is_some_and(|root| self.chain.contains(root.id()))
            || problem.subject.constraint().is_some_and(|id| self.constraints.contains(id))
    }

    /// Whether a finding can have a part in the incident.
    pub(super) fn is_related(&self, cluster: &Cluster, index: &ResourceIndex<'_>, problem: &Finding) -> bool {
        let causes = problem.rule.row().causes;
        let is_there = problem.subject.host().is_some_and(|node| self.nodes.contains(node));
        let by_rule = match causes {
            Some(CanCause::Host) => is_there,
            Some(CanCause::Volume) => self.has_drbd && problem.subject.node().is_some(),
            Some(CanCause::Split | CanCause::NoJoin) => self.has_membership,
            Some(CanCause::Fencing) => self.has_fencing,
            Some(CanCause::Action | CanCause::Promotion) => false,
            None => {
                let is_alike = (self.has_membership && is_of_membership(problem.rule))
                    || (self.has_fencing && is_of_fencing(problem.rule));
                is_alike && problem.severity > Severity::Info
            }
        };
        let is_telling = causes.is_some() || problem.severity > Severity::Info;
        by_rule || (is_telling && self.is_subject(cluster, index, problem))
    }
}
