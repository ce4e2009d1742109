//! The services that are down right now, with the one fix that brings the first of them back.

use core::fmt;
use std::collections::BTreeMap;

use super::intent::Intent;
use super::verdict::{ActionVerdict, Outcome};

use crate::model::phrases::FIX;
use crate::model::{Cluster, Fix, Item, NodeName, ResourceId, ResourceIndex, Rule};
use crate::situation::Situation;
use crate::situation::operands::list;

#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct OpenOutage {
    pub(crate) services: Vec<ResourceId>,
    pub fix: Fix,
}

impl OpenOutage {
    /// `None`: no service is known to be down. A database is down while its commits hang.
    pub(crate) fn of(situation: Situation<'_>) -> Option<Self> {
        Self::beside(&[], situation)
    }

    /// The same without the services that may be down.
    pub(crate) fn beside(accepted: &[ResourceId], situation: Situation<'_>) -> Option<Self> {
        let mut services = situation.services_down()?;
        for set in &situation.cluster.databases().sets {
            if set.stall.is_some() && !set.is_pending && !services.contains(&set.service) {
                services.push(set.service.clone());
            }
        }
        if services.is_empty() {
            return None;
        }
        let elsewhere = of_other_sites(situation);
        services.retain(|id| {
            let has_clients = situation.find(id).is_some_and(|found| found.root.has_clients());
            has_clients && !accepted.contains(id) && !elsewhere.contains(id)
        });
        let first = situation.find(services.first()?)?.root;
        Some(Self { fix: fix_of(first, situation), services })
    }

    /// `web is down (fix: hatui node online n1)`.
    pub fn with_fix(&self, cluster: &Cluster) -> String {
        format!("{self} (fix: {})", cluster.render(&self.fix))
    }

    /// Whether no service with clients is left that an action could interrupt.
    pub(crate) fn is_total(&self, situation: Situation<'_>) -> bool {
        let mut roots = situation.status().into_iter().flat_map(|status| &status.resources);
        roots.all(|root| !root.has_clients() || root.serving_nodes().is_empty() || self.services.contains(root.id()))
    }
}

impl fmt::Display for OpenOutage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} down", list(&self.services), if self.services.len() == 1 { "is" } else { "are" })
    }
}

impl ActionVerdict {
    /// Puts what is down now around the action's own notes, and returns the services. The outcome stays that of the action, which
    /// may have nothing to do with them.
    pub fn describe_present(
        &mut self,
        own_notes: &[String],
        intent: &Intent,
        situation: Situation<'_>,
    ) -> Option<OpenOutage> {
        let outage = OpenOutage::of(situation).filter(|_| !intent.stops_cluster());
        self.notes =
            Vec::from_iter(outage.as_ref().map(|own| format!("{own}; {FIX} {}", situation.cluster.render(&own.fix))));
        self.notes.extend_from_slice(own_notes);
        if !matches!(self.outcome, Outcome::Done | Outcome::DoneWithWarnings) && !intent.stops_cluster() {
            self.notes.extend(offline_nodes(situation));
        }
        outage
    }
}

/// `ha-node-2 is offline`, for each such node.
pub(crate) fn offline_nodes(situation: Situation<'_>) -> Vec<String> {
    let absent = situation.cluster.absent_nodes(situation.now);
    absent.iter().filter(|_| situation.is_fresh()).map(|node| format!("{node} is offline")).collect()
}

/// What is down, or may be, when hatui ends in the middle of its work. A fault has just hit the service and the nodes of `hit`.
pub fn last_words(situation: Situation<'_>, hit: Option<(&ResourceId, &[NodeName])>) -> Vec<String> {
    let (cluster, outage) = (situation.cluster, OpenOutage::of(situation));
    let mut doubted = situation.nodes();
    let absent = cluster.absent_nodes(situation.now);
    doubted.retain(|node| {
        let is_silent = cluster.last_report(node).is_some() && cluster.is_silent(node, situation.now);
        let is_hit = hit.is_some_and(|(_, nodes)| nodes.contains(node));
        (is_silent || is_hit) && !(absent.contains(*node) && situation.is_fresh())
    });
    let mut lines = Vec::from_iter(outage.as_ref().map(|outage| outage.with_fix(cluster)));
    for service in situation.status().into_iter().flat_map(|status| &status.resources).filter(|item| item.has_clients())
    {
        let is_doubted = hit.is_some_and(|(id, _)| id == service.id())
            || !situation.is_fresh()
            || service.only_node().is_some_and(|node| doubted.contains(&node));
        if is_doubted && outage.as_ref().is_none_or(|outage| !outage.services.contains(service.id())) {
            lines.push(format!("{} may be down", service.id()));
        }
    }
    lines.extend(offline_nodes(situation));
    lines.extend(doubted.iter().map(|node| format!("{node} may be down")));
    lines
}

/// What `status` offers, also before its finding is due.
fn fix_of(service: &Item, situation: Situation<'_>) -> Fix {
    if let Some(way) = situation.cluster.way_back(&ResourceIndex::of(situation.cluster), service, situation.now) {
        return way.fix;
    }
    let is_stalled = situation.cluster.databases().of(service.id()).is_some_and(|set| set.stall.is_some());
    let mut problems = situation.cluster.findings().iter();
    let finding = problems.find(|one| one.reports_outage_of(service) || (is_stalled && one.rule == Rule::CommitsHang));
    finding.and_then(|problem| problem.steps.first().cloned()).unwrap_or_else(|| Fix::ask_why(service.id()))
}

/// The services that need a ticket which this site does not have.
fn of_other_sites(situation: Situation<'_>) -> Vec<ResourceId> {
    let mut waiting = BTreeMap::new();
    for rule in situation.cluster.readiness().rules().into_iter().flat_map(|rules| &rules.tickets) {
        if situation.cluster.lacks_ticket(&rule.ticket) {
            let roots = rule.resources.iter().filter_map(|id| situation.find(id));
            waiting.extend(roots.map(|found| (found.root.id().clone(), &rule.ticket)));
        }
    }
    situation.add_dependents(&mut waiting);
    waiting.into_keys().collect()
}
