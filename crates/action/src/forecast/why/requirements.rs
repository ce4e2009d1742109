//! What a resource needs besides its constraints: a working agent, a healthy node, a ticket.

use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use super::guests::replica_of;
use crate::model::{Count, Health, Item, NodeName, Prerequisites, ResourceId, Score, TicketState};

/// The exit code `not configured`, with which a resource runs on no node.
pub(super) const FATAL_CODE: u32 = 6;

impl WhyContext<'_> {
    /// The exit codes and fail counts that keep a primitive, or one that runs with it, off a node.
    pub(super) fn failures(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Vec<Reason> {
        let ties = self.index.ties(root);
        let failures = ties.failures.iter().chain(&ties.failed_probes);
        let hard = failures.filter(|one| runs_with(root, id, &one.resource)).find(|failure| match failure.code {
            Some(2..FATAL_CODE) => failure.node == *node,
            code => code == Some(FATAL_CODE),
        });
        let mut found = Vec::new();
        if let Some(&hard) = hard {
            let failed = ResourceId::new(hard.resource.without_instance());
            found.push(reason(&failed, Cause::HardFailure(Box::new(self.situation.cluster.with_exit_reason(hard)))));
            // The cleanup of one node would not help.
            if hard.code == Some(FATAL_CODE) {
                return found;
            }
        }
        let reached = ties.fail_counts.iter().filter(|count| count.is_reached() && count.node == *node);
        for count in reached.filter(|count| runs_with(root, id, &count.resource)) {
            found.push(reason(&count.resource, Cause::Failures { count: count.count, threshold: count.threshold }));
            let last = ties.failures.iter().find(|failure| failure.is_of(&count.resource) && failure.node == *node);
            if let Some(&last) = last.filter(|_| hard.is_none()) {
                found.push(reason(&count.resource, Cause::Failed(Box::new(last.clone()))));
            }
        }
        if found.is_empty() {
            found.extend(self.inner_failures(root, id, node));
        }
        found
    }

    /// The fail counts of the resources in a container are added to its own.
    fn inner_failures(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let ties = self.index.ties(root);
        let mut inner =
            ties.inner_fail_counts.iter().filter(|one| one.node == *node && runs_with(root, id, &one.resource));
        let own = ties.fail_counts.iter().filter(|one| one.node == *node && one.resource == *id);
        let each = inner
            .clone()
            .chain(own)
            .map(|one| if let Count::Of(count) = one.count { i64::from(count) } else { i64::MAX });
        let sum = Score::new(each.fold(0, i64::saturating_add));
        let first = inner.next()?;
        let threshold = [id, root.id()].into_iter().find_map(|id| Score::parse(self.meta(id, "migration-threshold")?));
        let is_reached = threshold != Some(Score::Of(0)) && sum >= threshold.unwrap_or(Score::Infinity);
        is_reached.then(|| reason(id, Cause::InnerFailures { inner: first.resource.clone(), count: first.count }))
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

    pub(super) fn missing_tickets(&self, root: &Item, needs: &Prerequisites<'_>) -> Vec<Reason> {
        let missing = needs.tickets.iter().filter_map(|rule| {
            let constraint = rule.constraint.clone();
            let ticket = rule.ticket.clone();
            match self.situation.cluster.ticket(&ticket)? {
                TicketState::Granted => None,
                TicketState::Standby => Some(Cause::TicketInStandby { constraint, ticket }),
                TicketState::Revoked => Some(Cause::Ticket { constraint, ticket }),
            }
        });
        missing.map(|cause| reason(root.id(), cause)).collect()
    }
}

/// The replicas of a bundle are placed one by one, and so is the service in them.
fn runs_with(root: &Item, id: &ResourceId, other: &ResourceId) -> bool {
    let Some(replica) = replica_of(root, id) else { return true };
    let is_service = replica.service().is_some_and(|service| service.id == *other);
    other.without_instance() == id.without_instance()
        || (!is_service && replica.members.iter().any(|part| part.id == *other))
}
