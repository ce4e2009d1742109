//! The services that are down right now, with the one fix that brings the first of them back.

use core::fmt;

use crate::model::{Fix, Item, ResourceId};
use crate::situation::Situation;
use crate::situation::operands::list;
use crate::wire::SortedMap;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct OpenOutage {
    pub(crate) services: Vec<ResourceId>,
    pub(crate) fix: Fix,
}

impl OpenOutage {
    /// `None`: no service is known to be down.
    pub(crate) fn of(situation: Situation<'_>) -> Option<Self> {
        Self::beside(&[], situation)
    }

    /// The same without the services that may be down.
    pub(crate) fn beside(accepted: &[ResourceId], situation: Situation<'_>) -> Option<Self> {
        let mut services = situation.services_down().filter(|down| !down.is_empty())?;
        let elsewhere = of_other_sites(situation);
        services.retain(|id| {
            let has_clients = situation.find(id).is_some_and(|found| found.root.has_clients());
            has_clients && !accepted.contains(id) && !elsewhere.contains(id)
        });
        let first = situation.find(services.first()?)?.root;
        Some(Self { fix: fix_of(first, situation).without_keys(), services })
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

/// What `status` offers, also before its finding is due.
fn fix_of(service: &Item, situation: Situation<'_>) -> Fix {
    if let Some(way) = situation.cluster.way_back(service, situation.now) {
        return way.fix;
    }
    let finding = situation.cluster.problems().iter().find(|problem| problem.reports_outage_of(service));
    finding.and_then(|problem| problem.steps.first().cloned()).unwrap_or_else(|| Fix::ask_why(service.id()))
}

/// The services that need a ticket which this site does not have.
fn of_other_sites(situation: Situation<'_>) -> Vec<ResourceId> {
    let mut waiting = SortedMap::new();
    for rule in situation.cluster.readiness().rules().into_iter().flat_map(|rules| &rules.tickets) {
        if situation.cluster.lacks_ticket(&rule.ticket) {
            let roots = rule.resources.iter().filter_map(|id| situation.find(id));
            waiting.extend(roots.map(|found| (found.root.id().clone(), &rule.ticket)));
        }
    }
    situation.add_dependents(&mut waiting);
    waiting.into_keys().collect()
}
