//! The incident behind the present trouble. The history finds each first failure; this file only selects the one that is still open.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::findings::Rule;
use crate::model::cluster::reducer::Cluster;
use crate::model::reports::view::View;
use crate::model::tools::cib::CibDocument;
use crate::model::tools::pacemaker::quotations::LoggedLine;
use crate::model::tools::pacemaker::resource::Primitive;
use crate::model::tools::pacemaker::status::Failure;
use crate::model::values::ids::{Count, NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// By how much the status and a log can differ in the time of one failure, beyond the time that its operation took.
const SAME_MOMENT: Duration = Duration::from_secs(3);

/// For so long after the start of Pacemaker, a line belongs to that start.
pub const START_UP: Duration = Duration::from_mins(1);

/// From a fencing to the next failure of its node, with a boot in between.
pub const LONGEST_ROUND: Duration = Duration::from_mins(10);

/// For so long, a running operation counts as progress.
const YOUNG_OPERATION: Duration = Duration::from_secs(15);

/// What the nodes' records tell of the last day.
#[derive(Debug, Clone, Default)]
pub struct PastIncidents {
    /// Oldest first.
    pub all: Vec<PastIncident>,
    /// Why some records, or all, were not read.
    pub unread: Option<Text>,
    /// It names what the services need while no node runs Pacemaker.
    pub last_cib: Option<Arc<CibDocument>>,
    /// The operators' changes of the configuration, oldest first.
    pub changes: Vec<PastChange>,
    /// The last start or promotion of each primitive that no failure followed soon.
    pub started: BTreeMap<Text, Stamp>,
    /// The last fencing that each device has carried out.
    pub fenced_with: BTreeMap<Text, Stamp>,
    /// The last start of Pacemaker on each node.
    pub starts: Vec<PastStart>,
    /// The faults of nodes, daemons and links since the copies were last seen to be in sync, oldest first.
    pub faults_since_sync: Vec<PastFault>,
}

#[derive(Debug, Clone)]
pub struct PastStart {
    pub node: NodeName,
    pub at: Stamp,
    /// The warnings and errors of the stack at that time.
    pub lines: Vec<PastLine>,
}

#[derive(Debug, Clone)]
pub struct PastFault {
    pub at: Stamp,
    pub description: Text,
}

#[derive(Debug, Clone)]
pub struct PastChange {
    pub at: Stamp,
    /// What was changed, and by whom.
    pub description: Text,
    pub things: ChangedThings,
}

/// The ids that a change concerns.
#[derive(Debug, Clone, Default)]
pub struct ChangedThings {
    /// The resources, constraints and nodes in which something differs.
    pub changed: BTreeSet<Text>,
    /// The resources that those constraints name.
    pub constrained: BTreeSet<Text>,
}

#[derive(Debug, Clone)]
pub struct PastIncident {
    pub began: Stamp,
    /// `None`: it tells no more than the status, as when a node has left.
    pub cause: Option<Text>,
    /// Whether it began with a fault, and not with something that an operator wanted.
    pub is_fault: bool,
    /// The first of each kind, in order.
    pub failures: Vec<PastFailure>,
    pub quotes: Vec<PastLine>,
    /// A node is listed for each of its fencings.
    pub fenced: Vec<NodeName>,
    /// Those of them that have joined since their last fencing.
    pub returned: Vec<NodeName>,
    /// The node that it began with, if that is not back when the records end.
    pub missing_node: Option<NodeName>,
    /// The services that are still down then.
    pub down: BTreeSet<ResourceId>,
}

#[derive(Debug, Clone)]
pub struct PastFailure {
    /// As the status would have it, so that its logs are read in the same way.
    pub failure: Failure,
    pub description: Text,
    /// When the first of this kind began and ended, and when the last one ended.
    pub began: Stamp,
    pub ended: Stamp,
    pub last: Stamp,
    /// Whether the resource has been started or promoted on that node since.
    pub is_repaired: bool,
}

#[derive(Debug, Clone)]
pub struct PastLine {
    pub at: Stamp,
    pub node: NodeName,
    pub line: LoggedLine,
}

/// Why an incident is open, the best reason first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum OpenReason {
    FaultKeepsServiceDown,
    FailureOfDownService,
    ChangeKeepsServiceDown,
    Failure,
    NodeOut,
}

impl PastFailure {
    pub(crate) fn is_at(&self, at: Stamp) -> bool {
        (self.began.before(SAME_MOMENT)..=self.last + SAME_MOMENT).contains(&at)
    }
}

impl PastIncidents {
    /// A reading lacks the records of a node that is being fenced again. What an earlier one has told of an incident stays.
    pub(in crate::model) fn completed_by(mut self, earlier: Option<&Self>) -> Self {
        let Some(earlier) = earlier else { return self };
        if self.all.is_empty() && self.unread.is_some() {
            return Self { unread: self.unread, ..earlier.clone() };
        }
        for incident in self.all.iter_mut().filter(|incident| incident.quotes.is_empty()) {
            let Some(first) = incident.failures.first() else { continue };
            let is_same = |past: &PastFailure| past.failure.key() == first.failure.key() && past.is_at(first.ended);
            let known = earlier.all.iter().find(|known| known.failures.first().is_some_and(is_same));
            incident.quotes = known.map_or_default(|known| known.quotes.clone());
        }
        self
    }
}

impl PastIncident {
    /// The failures that are not repaired, on the nodes that were fenced.
    pub fn fencing_failures(&self) -> impl Iterator<Item = &PastFailure> {
        self.failures.iter().filter(|past| !past.is_repaired && self.fenced.contains(&past.failure.node))
    }

    /// The first failure, and the next one if the first was only a monitor that missed its resource.
    pub fn first_failures(&self) -> &[PastFailure] {
        let is_symptom = self.failures.first().is_some_and(|first| first.failure.task.as_deref() == Some("monitor"));
        &self.failures[..self.failures.len().min(1 + usize::from(is_symptom))]
    }
}

impl Cluster {
    /// When the newest trouble began; `None`: there is none.
    pub fn newest_trouble(&self) -> Option<Stamp> {
        // Only the records tell a new cluster from one that has lost its configuration.
        let is_empty = self.state().status.as_ref().is_some_and(|status| status.resources.is_empty());
        let troubles = self.counted_findings().filter(|problem| {
            problem.rule.opens_incident(problem.severity)
                || (is_empty && matches!(problem.rule, Rule::NoFenceDevice | Rule::TwoWithoutFencing))
        });
        troubles.filter(|_| !self.is_recorded()).map(|finding| finding.since).max()
    }

    /// Whether a node was just fenced for a failure that can repeat. The cluster looks sound between the rounds of such a loop.
    pub(in crate::model) fn may_be_in_fencing_loop(&self, now: Stamp) -> bool {
        let Some((past, status)) = self.past().zip(self.state().status.as_deref()) else { return false };
        past.all.iter().flat_map(PastIncident::fencing_failures).any(|PastFailure { failure, .. }| {
            let fenced = self.fencing_to_explain(&failure.node, now).and_then(|event| self.time_of_fencing(event));
            let runs_there = |part: &Primitive| failure.is_of(&part.id) && part.on.contains(&failure.node);
            fenced.is_some_and(|at| now.since(at) < LONGEST_ROUND) && !status.primitives().any(runs_there)
        })
    }

    /// Whether one status shows a move or a first recovery under way: operations run, none is old, and nothing has happened twice.
    pub fn is_making_progress(&self, now: Stamp) -> bool {
        let Some((view, status)) = self.source().zip(self.state().status.as_ref()) else { return false };
        let starts =
            view.running_operations().iter().map(|running| self.by_clock_of(&running.node, running.began_epoch));
        let mut fenced = BTreeSet::new();
        !self.is_recorded()
            && status.primitives().any(|part| part.role.is_moving())
            && starts.min().is_some_and(|began| now.since(began) < YOUNG_OPERATION)
            && status.fail_counts.iter().all(|entry| entry.count <= Count::Of(1))
            && status.fencing.iter().flatten().all(|event| fenced.insert(&event.target))
    }

    /// Whether an operation of a resource has run for longer than counts as progress.
    pub(in crate::model) fn has_old_operation(&self, id: &ResourceId, now: Stamp) -> bool {
        let mut running = self.source().into_iter().flat_map(View::running_operations);
        running.any(|own| {
            own.resource == *id && now.since(self.by_clock_of(&own.node, own.began_epoch)) >= YOUNG_OPERATION
        })
    }

    /// The configuration in force, or else the last one in the records.
    pub fn last_known_cib(&self) -> Option<&Arc<CibDocument>> {
        let recorded = self.past().filter(|_| self.has_finding(Rule::ClusterDown));
        self.whole_cib().or_else(|| recorded?.last_cib.as_ref())
    }

    /// Of those with the best reason, the newest.
    pub fn open_incident(&self, now: Stamp) -> Option<&PastIncident> {
        let mut best: Option<(OpenReason, &PastIncident)> = None;
        let mut down_since: Option<Stamp> = None;
        for incident in &self.past()?.all {
            if incident.down.iter().any(|service| self.is_down(service, now)) {
                down_since.get_or_insert(incident.began);
            }
            if let Some(reason) = self.open_reason(incident, down_since, now)
                && best.is_none_or(|(known, _)| reason <= known)
            {
                best = Some((reason, incident));
            }
        }
        best.map(|(_, incident)| incident)
    }

    /// `down_since`: when this or an earlier incident took down a service that is still down.
    fn open_reason(&self, incident: &PastIncident, down_since: Option<Stamp>, now: Stamp) -> Option<OpenReason> {
        let keeps_down = incident.down.iter().any(|service| self.is_down(service, now));
        let mut unrepaired = incident.failures.iter().filter(|past| !past.is_repaired);
        // A stop of all nodes erases the failures, and their causes stay.
        let may_keep_down = down_since.is_some() || self.has_finding(Rule::ClusterDown);
        let status_failures = || self.state().status.iter().flat_map(|status| &status.failures);
        let stands = |past: &PastFailure| {
            let mut same = status_failures().filter(|own| own.key() == past.failure.key());
            same.any(|own| self.time_of_failure(own).is_some_and(|at| past.is_at(at)))
        };
        let has_news = incident.cause.is_some() || !incident.failures.is_empty();
        Some(if keeps_down && incident.is_fault && has_news {
            OpenReason::FaultKeepsServiceDown
        } else if may_keep_down && unrepaired.any(|past| self.is_down(&past.failure.resource, now)) {
            OpenReason::FailureOfDownService
        } else if keeps_down {
            OpenReason::ChangeKeepsServiceDown
        } else if incident.failures.iter().any(stands)
            || self.failures_that_keep_out(incident).next().is_some()
            || incident.fenced.iter().any(|node| self.is_loop_of(incident, node, now))
        {
            OpenReason::Failure
        } else {
            incident.missing_node.as_ref().filter(|node| self.is_out(node))?;
            OpenReason::NodeOut
        })
    }

    /// Whether the service with this id, or with this part, is down.
    pub fn is_down(&self, id: &ResourceId, now: Stamp) -> bool {
        let mut services = self.state().status.iter().flat_map(|status| &status.resources);
        self.has_finding(Rule::ClusterDown)
            || services.any(|service| service.has_part(id) && service.is_down(&self.absent_nodes(now)))
    }

    /// The failures of an incident for which their nodes were fenced, and are still out.
    pub(in crate::model) fn failures_that_keep_out<'a>(
        &self,
        incident: &'a PastIncident,
    ) -> impl Iterator<Item = &'a Failure> {
        incident.fencing_failures().filter(|past| self.is_out_for(incident, past)).map(|past| &past.failure)
    }

    /// Whether a node is in a series of fencings for a failure of this incident.
    pub(in crate::model) fn is_loop_of(&self, incident: &PastIncident, node: &NodeName, now: Stamp) -> bool {
        let Some(series) = self.fencing_series(node, now) else { return false };
        incident.failures.iter().any(|past| {
            past.failure.node == *node
                && past.failure.is_of(&series.resource)
                && series.first.since(past.last) < LONGEST_ROUND
        })
    }

    /// After the return of a node, only a failure that repeats counts, or a fencing soon after.
    fn is_out_for(&self, incident: &PastIncident, past: &PastFailure) -> bool {
        let node = &past.failure.node;
        let mut failures = self.state().status.iter().flat_map(|status| &status.failures);
        let fenced = self.standing_fencing(node).and_then(|event| self.time_of_fencing(event));
        self.is_out(node)
            && (!incident.returned.contains(node)
                || failures.any(|own| own.key() == past.failure.key())
                || fenced.is_some_and(|at| at.since(past.last) < LONGEST_ROUND))
    }

    fn is_out(&self, node: &NodeName) -> bool {
        self.has_finding(Rule::ClusterDown) || self.state().node(node).is_some_and(|row| !row.state.is_up())
    }
}
