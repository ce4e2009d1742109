//! What the inspection of the nodes has found: faults of the set-up, and spares that differ.

use std::collections::BTreeSet;

use super::context::RuleContext;
use super::finding::Finding;
use super::rules::Rule;
use super::setup::missing_unit;
use super::topic::Topic;
use super::{RuleOutcome, info, raise, survival, unknown};
use crate::model::cluster::equipment::{Lack, SpareComparison};
use crate::model::tools::outage::survival::BOOT_OPTION;
use crate::model::values::fixes::{Fix, Remedy, fix};
use crate::model::values::units::joined;

pub(super) fn setup(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let inspection = &context.cluster.readiness().inspection;
    // `cluster survive` edits the files of DRBD on the survivors, and its own finding says so.
    let problems = inspection.problems.iter();
    let problems = problems.filter(|one| one.rule != Rule::DrbdFileDiffers || survival::survival(context).is_none());
    // The fix of this finding would undo a protection.
    let is_boot_disabled = survival::survival(context).is_some_and(|record| !record.disabled_units.is_empty());
    let problems = problems.filter(|one| one.rule != Rule::PacemakerNotAtBoot || !is_boot_disabled);
    let unchecked = inspection.unchecked.iter().map(|(rule, why)| unknown(*rule, Topic::Cluster, why));
    problems.cloned().map(|problem| raise(with_safe_boot_fix(problem, context))).chain(unchecked).collect()
}

/// After a start without some nodes, only `cluster start` can tell when it is safe to enable the units again.
fn with_safe_boot_fix(mut problem: Finding, context: &RuleContext<'_>) -> Finding {
    if problem.rule != Rule::PacemakerNotAtBoot || context.option(BOOT_OPTION).is_none() {
        return problem;
    }
    problem.steps.clear();
    problem.help(fix!["a start without some nodes has disabled it; when all are back: ", Remedy::StartCluster])
}

/// The next node of each service. What else it lacks is part of the answer about the next failover.
pub(super) fn spares(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let comparisons = context.cluster.readiness().inspection.spares.iter();
    let mut results = Vec::new();
    let mut omissions = BTreeSet::new();
    for comparison in comparisons.filter(|comparison| comparison.is_next(context.cluster)) {
        let units = comparison.lacks.iter().filter_map(Lack::unit);
        results.extend(units.map(|unit| raise(missing_unit(&comparison.spare, unit))));
        results.extend(differences(comparison).map(raise));
        omissions.extend(&comparison.omissions);
    }
    results.extend(omissions.into_iter().map(|why| unknown(Rule::SpareDiffers, Topic::Cluster, why)));
    results
}

fn differences(comparison: &SpareComparison) -> Option<Finding> {
    let SpareComparison { service, active, spare, differences, .. } = comparison;
    let title = format!("{spare} differs for {service}: {}", differences.first()?.description);
    let others = joined(differences.iter().skip(1).map(|difference| &difference.description), "; ");
    let also = if others.is_empty() { "" } else { ". Also: " };
    Some(
        info(Rule::SpareDiffers, Topic::from(service).on(spare), title)
            .meaning(format!("After a failover, {service} may not work as it does on {active}{also}{others}"))
            .help(Fix::advice(format!("unless that is intended, make {spare} equal to {active}"))),
    )
}
