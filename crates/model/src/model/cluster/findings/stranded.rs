//! Corrects the fixes of all findings while the newest copy of a volume may be on a node that is gone.

use super::RuleOutcome;
use super::context::RuleContext;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use crate::model::cluster::drbd::stranded::StrandedVolume;
use crate::model::values::fixes::Fix;

pub(super) fn correct_fixes(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    let volumes = context.cluster.stranded_volumes(context.now);
    for result in results {
        let RuleOutcome::Found(problem, _) = result else { continue };
        if let Some(volume) = volumes.iter().find(|volume| waits_in_vain(context, problem, volume)) {
            problem.steps = core::iter::once(volume.safe_way()).chain(volume.survival()).collect();
        } else if let Some(volume) = volumes.iter().find(|volume| allows_promotion(context, problem, volume))
            && !problem.steps.is_empty()
        {
            let first = problem.steps.remove(0);
            problem.steps.splice(..0, [volume.safe_way(), StrandedVolume::afterwards(first)]);
        }
    }
}

/// Whether the usual fix is a resync, for which the source is missing.
fn waits_in_vain(context: &RuleContext<'_>, problem: &Finding, volume: &StrandedVolume) -> bool {
    match problem.rule {
        Rule::DrbdNoGoodCopy | Rule::DrbdOutdated | Rule::DrbdNotUpToDate | Rule::DrbdInconsistent => {
            problem.subject.drbd() == Some(&volume.name)
        }
        Rule::HandlerConstraint => {
            let locations = context.configured(|view| view.locations.as_ref());
            let mut locations = locations.into_iter().flat_map(|(_, report)| &report.value);
            locations.any(|one| {
                problem.subject.constraint() == Some(&one.id) && one.resource.as_ref() == Some(&volume.clone)
            })
        }
        _ => false,
    }
}

fn allows_promotion(context: &RuleContext<'_>, problem: &Finding, volume: &StrandedVolume) -> bool {
    let subject = &problem.subject;
    match problem.rule {
        Rule::MaintenanceMode | Rule::StopAllResources => true,
        Rule::ResourceStopped if *subject == Topic::Cluster => true,
        Rule::NodeStandby | Rule::NodeStandbyOnFail | Rule::NodeMaintenance | Rule::NodeHealth | Rule::NoPacemaker => {
            subject.node().is_some_and(|node| volume.copy_on(node).is_some())
        }
        // The first of them to return can have the older copy.
        Rule::NodeOffline => volume.absent.len() > 1 && subject.node().is_some_and(|node| volume.absent.contains(node)),
        Rule::ShutdownLock => subject.node().is_some_and(|node| volume.absent.contains(node)),
        Rule::LeftOver => {
            let mut bans = context.status().into_iter().flat_map(|status| &status.bans);
            bans.any(|ban| {
                subject.constraint().is_some_and(|id| ban.id.starts_with(id.as_str()))
                    && volume.copy_on(&ban.node).is_some()
            })
        }
        _ => {
            subject.resource().is_some_and(|id| *id == volume.clone || *id == volume.agent)
                && problem.steps.iter().any(Fix::may_change_cluster)
        }
    }
}
