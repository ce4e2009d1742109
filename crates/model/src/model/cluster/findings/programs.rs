//! Programs that the configuration names, and that a node lacks.

use std::collections::BTreeMap;

use super::context::RuleContext;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, raise, unknown, warning};
use crate::model::cluster::equipment::{MissingProgram, ProgramUse};
use crate::model::values::ids::NodeName;
use crate::model::values::units::joined;

/// One finding for each fence-peer handler, and one for all else that a node lacks.
pub(super) fn missing(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let programs = &context.cluster.readiness().inspection.programs;
    let mut results = Vec::new();
    let mut others: BTreeMap<&NodeName, Vec<&MissingProgram>> = BTreeMap::new();
    for missing in &programs.missing {
        match &missing.used_for {
            // That is a fault of the set-up, which a plan reports too.
            ProgramUse::FenceAgent(_) => {}
            ProgramUse::FencePeer(name) if context.cluster.missing_handler(&missing.node, name) == Some(missing) => {
                let finding = warning(
                    Rule::FenceHandlerMissing,
                    Topic::from(name).on(&missing.node),
                    missing.description(),
                )
                .meaning(
                    "After the loss of its peer, DRBD cannot promote this copy, and writes to it can stay suspended",
                );
                results.push(raise(finding.help(missing.fix())));
            }
            ProgramUse::FencePeer(_) => {}
            ProgramUse::FenceTool(_) | ProgramUse::FenceScript(_) | ProgramUse::Other(_) => {
                others.entry(&missing.node).or_default().push(missing);
            }
        }
    }
    for (node, all) in others {
        let Some((first, rest)) = all.split_first() else { continue };
        let also = if rest.is_empty() { "" } else { ". Also: " };
        let rest = joined(rest.iter().map(|missing| missing.description()), "; ");
        let finding = warning(Rule::ProgramMissing, node, first.description())
            .meaning(format!("That fails only when the program is needed{also}{rest}"))
            .steps(all.iter().take(3).map(|missing| missing.fix()));
        results.push(raise(finding));
    }
    results.extend(programs.unchecked.values().map(|why| unknown(Rule::ProgramMissing, Topic::Cluster, why)));
    results
}
