//! Runs the `validate-all` of each agent on the next node of its service, one at a time on each node.
//!
//! A check that fails there is repeated on the active node, because some agents reject what they run well.

use core::time::Duration;
use std::collections::BTreeSet;

use crate::edit::validation::{Validation, ValidationResult};
use crate::model::cluster::equipment::{Lack, SpareComparison};
use crate::model::tools::known_agents::AgentJob;
use crate::model::{Cluster, NextPlace, NodeName, Primitive, ResourceId, ResourceIndex, Takeover};
use crate::observe::setup::EquipmentReports;
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::wire::RunId;

const TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Debug, Default)]
pub(super) struct Validations {
    all: Vec<SpareValidation>,
}

#[derive(Debug)]
struct SpareValidation {
    service: ResourceId,
    active: NodeName,
    spare: NodeName,
    validation: Validation,
    /// Whether a failure proves that the start would fail. The agent may only miss root's rights, or a volume or an
    /// address that is still elsewhere.
    is_conclusive: bool,
    run: Option<RunId>,
    result: Option<ValidationResult>,
    result_on_active: Option<ValidationResult>,
}

impl Validations {
    pub(super) fn start(&mut self, reports: &EquipmentReports, context: &mut SessionContext) {
        let cluster = &context.cluster;
        let Some(resources) = cluster.whole_cib().and_then(|document| document.root().section("resources")) else {
            return;
        };
        self.all.clear();
        let index = ResourceIndex::of(cluster);
        for (active, service, takeover) in cluster.readiness().failovers.answers() {
            let Takeover::On(NextPlace { nodes, .. }) = takeover else { continue };
            let Some(spare) = nodes.first() else { continue };
            let is_by_root = matches!(reports.get(spare), Some(Ok(report)) if report.is_by_root);
            let is_conclusive = is_by_root && !has_volume(cluster, active);
            let primitives = resources.find(service).into_iter().flat_map(|service| service.all("primitive"));
            let validations = primitives.filter_map(|primitive| Validation::of_configured(primitive).ok());
            self.all.extend(validations.map(|validation| SpareValidation {
                service: service.clone(),
                active: active.clone(),
                spare: spare.clone(),
                is_conclusive: is_conclusive && !starts_after_address(&index, validation.resource()),
                validation,
                run: None,
                result: None,
                result_on_active: None,
            }));
        }
        self.start_next(context);
    }

    fn start_next(&mut self, context: &mut SessionContext) {
        let mut busy = BTreeSet::new();
        for one in &mut self.all {
            let Some(node) = one.next_node() else { continue };
            let Some(key) = context.situation().key_of(node) else {
                one.record(ValidationResult::NotChecked("no connection".into()));
                continue;
            };
            if busy.insert(key.clone()) && one.run.is_none() {
                one.run = Some(context.run_query(key, NodeJob::Ask(one.validation.command()), TIMEOUT));
            }
        }
    }

    pub(super) fn are_running(&self) -> bool {
        self.all.iter().any(|one| one.next_node().is_some())
    }

    /// Returns whether the command was one of these.
    pub(super) fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> bool {
        let Some(one) = self.all.iter_mut().find(|one| one.run == Some(run)) else { return false };
        one.record(one.validation.read(&ended.stdout, &ended.stderr));
        self.start_next(context);
        true
    }

    pub(super) fn add_to(&self, comparisons: &mut Vec<SpareComparison>) {
        for one in self.all.iter().filter(|one| one.result != Some(ValidationResult::Valid)) {
            let known = comparisons.iter().position(|known| known.service == one.service && known.spare == one.spare);
            let mut comparison = match known {
                Some(index) => comparisons.swap_remove(index),
                None => SpareComparison::new(&one.service, &one.active, &one.spare),
            };
            one.add_to(&mut comparison);
            comparisons.push(comparison);
        }
    }
}

impl SpareValidation {
    /// `None`: it is complete.
    fn next_node(&self) -> Option<&NodeName> {
        match (&self.result, &self.result_on_active) {
            (None, _) => Some(&self.spare),
            (Some(ValidationResult::Invalid(_)), None) => Some(&self.active),
            _ => None,
        }
    }

    fn record(&mut self, result: ValidationResult) {
        self.run = None;
        let slot = if self.result.is_none() { &mut self.result } else { &mut self.result_on_active };
        *slot = Some(result);
    }

    fn add_to(&self, comparison: &mut SpareComparison) {
        // The service runs in spite of that failure.
        if self.result.is_some() && self.result == self.result_on_active {
            return;
        }
        let resource = self.validation.resource();
        match &self.result {
            Some(ValidationResult::Invalid(reason))
                if self.is_conclusive && self.result_on_active == Some(ValidationResult::Valid) =>
            {
                comparison.lacks.insert(Lack::Invalid { resource: resource.clone(), reason: reason.clone() });
            }
            Some(ValidationResult::Invalid(reason)) => {
                comparison.differences.insert(format!("validate-all of {resource} fails: {reason}").into());
            }
            Some(ValidationResult::NotChecked(why)) => {
                comparison.omissions.insert(format!("{resource} not validated on {}: {why}", self.spare).into());
            }
            None => {
                comparison.omissions.insert(format!("{resource} not validated: no answer in time").into());
            }
            Some(ValidationResult::Valid) => {}
        }
    }
}

/// Whether a node has storage that would move with its services.
fn has_volume(cluster: &Cluster, node: &NodeName) -> bool {
    let mut parts = cluster.state().status.iter().flat_map(|status| status.primitives());
    parts.any(|part| {
        part.on.contains(node)
            && (part.job().is_some_and(AgentJob::is_storage) || part.agent.rsplit('.').next() == Some("mount"))
    })
}

/// Whether a resource may listen on an address that the cluster gives to its node before the start.
fn starts_after_address(index: &ResourceIndex<'_>, id: &ResourceId) -> bool {
    let Some(root) = index.root(id) else { return false };
    let needs = &index.ties(root).for_start;
    let ordered = needs.orders.iter().copied().flatten().map(|order| &order.first);
    let others = ordered.chain(needs.colocations.iter().map(|rule| &rule.with));
    let earlier = root.primitives().take_while(|part| part.id != *id);
    earlier.chain(others.flat_map(|other| index.parts(other).iter().copied())).any(Primitive::has_address)
}
