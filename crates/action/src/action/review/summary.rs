//! The lines at the top of a preview: its remarks and its effect on the services, in one order.

use std::collections::BTreeSet;

use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::forecast::preview::Preview;
use crate::forecast::returns::NOT_TO_THE_END;
use crate::forecast::settle::interrupted_services;
use crate::model::claim::{Claim, ClaimCondition, ClaimEvidence, ClaimWord, WritePause};
use crate::model::tools::outage::downtime::Downtime;
use crate::model::{Change, ChangeKind, Item, NodeState, Primitive, ResourceId, ServiceShape};
use crate::situation::Situation;
use crate::situation::headline::{Detail, Headline, WorstFirst};
use crate::situation::operands::list;
use crate::situation::remark::{Remark, RemarkLevel};

/// More services share one clause. The table below the summary has each.
const MOST_SINGLE_SERVICES: usize = 4;

/// The kind of a line of the summary, from harmless to bad.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SummaryLevel {
    Note,
    NoInterruption,
    Warning,
    Interruption,
    Danger,
    /// Services stay down, and that was not asked for.
    Outage,
    /// A danger that must be confirmed by its name.
    Consequence,
    LostData,
    Refusal,
}

fn summary_line(remark: &Remark, situation: Situation<'_>) -> Detail<SummaryLevel> {
    let level = match remark.level {
        RemarkLevel::Refuse => SummaryLevel::Refusal,
        _ if remark.loses_data() => SummaryLevel::LostData,
        RemarkLevel::Raise if remark.kind.is_outage() => SummaryLevel::Outage,
        _ if remark.kind.is_outage() => SummaryLevel::Interruption,
        RemarkLevel::Note => SummaryLevel::Note,
        RemarkLevel::Warn => SummaryLevel::Warning,
        RemarkLevel::Raise if remark.consequence().is_some() => SummaryLevel::Consequence,
        RemarkLevel::Raise => SummaryLevel::Danger,
    };
    Detail {
        level,
        description: remark.text.clone(),
        helps: remark.fix.as_ref().map(|fix| situation.cluster.render(fix)),
    }
}

fn pause_line(pause: &WritePause) -> Detail<SummaryLevel> {
    Detail::new(if pause.is_certain { SummaryLevel::Interruption } else { SummaryLevel::Note }, pause.to_string())
}

/// The services that stop when a copy has caught up.
fn deferred_interruption(plan: &ActionPlan, situation: Situation<'_>) -> Option<Detail<SummaryLevel>> {
    let forecast = plan.forecast.as_ref()?;
    let effect = forecast.deferred_effect(situation)?;
    let interrupts = forecast.deferred_changes().iter().any(|change| change.kind.interrupts() && !change.blocked);
    Some(Detail::new(if interrupts { SummaryLevel::Interruption } else { SummaryLevel::Note }, effect))
}

/// What happens when a fenced node is back. The action ends before that, so these are no remarks on its plan.
fn after_reboot(plan: &ActionPlan, situation: Situation<'_>) -> Vec<Detail<SummaryLevel>> {
    let itinerary = match plan.forecast.as_ref().and_then(|forecast| forecast.after_reboot.as_ref()) {
        None => return Vec::new(),
        Some(Err(why)) => {
            return vec![Detail::new(SummaryLevel::Note, format!("what its return interrupts is not checked: {why}"))];
        }
        Some(Ok(itinerary)) => itinerary,
    };
    let mut lines: Vec<_> =
        itinerary.at_returns().map(|one| Detail::new(SummaryLevel::Interruption, one.at_return())).collect();
    lines.extend(itinerary.doubt.iter().map(|why| Detail::new(SummaryLevel::Note, format!("{NOT_TO_THE_END}: {why}"))));
    if let Some(failure) = &itinerary.failure {
        let helps = Some(situation.cluster.render(&failure.fix));
        lines.push(Detail { helps, ..Detail::new(SummaryLevel::Interruption, failure.cause.clone()) });
    }
    lines
}

/// Each fact and each fix once. Of several outages the first is enough: it is that of all services, with its cause.
fn without_repeats(lines: WorstFirst<SummaryLevel>) -> WorstFirst<SummaryLevel> {
    let mut kept: Vec<Detail<SummaryLevel>> = Vec::new();
    for mut line in lines.into_lines() {
        line.helps.take_if(|fix| fix.is_empty() || kept.iter().any(|earlier| earlier.helps.as_ref() == Some(&*fix)));
        let is_repeated = kept.iter().any(|earlier| {
            earlier.description == line.description || [earlier.level, line.level] == [SummaryLevel::Outage; 2]
        });
        if !is_repeated {
            kept.push(line);
        }
    }
    WorstFirst::new(kept)
}

impl Preview {
    /// The summary of a previewed plan. `last_downtime` gives the downtime of primitives at their last move.
    pub fn summary(
        &self,
        plan: &ActionPlan,
        situation: Situation<'_>,
        last_downtime: impl Fn(&[ResourceId]) -> Option<Downtime>,
    ) -> WorstFirst<SummaryLevel> {
        let mut lines: Vec<_> = plan.remarks.iter().map(|remark| summary_line(remark, situation)).collect();
        lines.extend(deferred_interruption(plan, situation));
        let claim = self.undisturbed(plan, situation);
        match Headline::of(&lines).map(Headline::level) {
            // Warnings do not matter while the action is refused.
            Some(SummaryLevel::Refusal) => lines.retain(|line| line.level == SummaryLevel::Refusal),
            _ if self.missing.is_some() || self.simulation.is_none() => {}
            _ if plan.intent.is_edit() => lines.extend(self.edit_effect(plan, &claim)),
            // The scheduler may not know the danger, so neither a short downtime nor an undisturbed service is promised.
            Some(level) if level >= SummaryLevel::Danger => {
                lines.extend(self.interruption(plan, situation, |_| None));
            }
            _ => {
                lines.extend(self.interruption(plan, situation, last_downtime));
                lines.extend(self.no_interruption(plan, &claim, situation));
            }
        }
        if !plan.refused() {
            lines.extend(claim.write_pause().map(pause_line));
            lines.extend(after_reboot(plan, situation));
        }
        without_repeats(WorstFirst::new(lines))
    }

    /// The services that stop and start again.
    fn interruption(
        &self,
        plan: &ActionPlan,
        situation: Situation<'_>,
        last_downtime: impl Fn(&[ResourceId]) -> Option<Downtime>,
    ) -> Option<Detail<SummaryLevel>> {
        let down =
            [self.stays_down(situation), self.stays_demoted(situation), plan.stopped_by_drbd(situation)].concat();
        let moves = matches!(plan.intent, Intent::Move { .. } | Intent::Standby(..));
        let mut services = self.interrupted_services(plan, situation);
        services.retain(|root| !root.primitives().any(|part| down.contains(&part.id)));
        let fate = |root: &Item| {
            let parts: Vec<_> = root.service_parts().into_iter().map(|part| part.id).collect();
            match last_downtime(&parts).filter(|_| moves) {
                Some(downtime) => format!("would be down {}", downtime.about()),
                None if root.shape() == ServiceShape::Clone => "would be interrupted on all nodes".to_owned(),
                None => "would be interrupted".to_owned(),
            }
        };
        let texts: Vec<String> = if services.len() > MOST_SINGLE_SERVICES {
            let names: Vec<_> = services.iter().map(|root| root.id()).collect();
            vec![format!("{} would be interrupted", crate::model::units::list(&names))]
        } else {
            services.iter().map(|root| format!("{} {}", root.id(), fate(root))).collect()
        };
        let fix = services.iter().find_map(|root| self.interleave_advice(root, situation));
        (!texts.is_empty()).then(|| Detail { helps: fix, ..Detail::new(SummaryLevel::Interruption, list(&texts)) })
    }

    fn interrupted_services<'a>(&self, plan: &ActionPlan, situation: Situation<'a>) -> Vec<&'a Item> {
        let Some(forecast) = &plan.forecast else {
            return interrupted_services(self.changes(), &BTreeSet::new(), situation);
        };
        let mut services = interrupted_services(self.changes(), &forecast.fenced, situation);
        // A later plan can stop a service on the node to which it has migrated.
        for change in forecast.later.iter().filter(|change| change.kind.interrupts()) {
            let root = situation.find(&change.resource).map(|found| found.root);
            let is_new = |root: &&Item| services.iter().all(|known| known.id() != root.id());
            let hit = root
                .filter(|root| forecast.interrupted.contains(root.id()) && !root.primitives().all(Primitive::is_drbd));
            services.extend(hit.filter(is_new));
        }
        services
    }

    /// For a clone that restarts because another clone changes, whose instances it does not pair with its own.
    fn interleave_advice(&self, root: &Item, situation: Situation<'_>) -> Option<String> {
        let is_own = |change: &&Change| root.primitives().any(|part| part.id == change.resource);
        let restart = self.changes().iter().filter(is_own).find(|change| change.kind == ChangeKind::Restart)?;
        // `required base-clone running`.
        let first = restart.reason.as_ref()?.strip_prefix("required ")?.split(' ').next()?;
        let first = situation.find(&ResourceId::new(first))?.root;
        let id = root.id();
        let is_paired = self.skeleton.own_meta(id, "interleave").is_some_and(|value| *value == "true");
        (matches!((root, first), (Item::Clone(_), Item::Clone(_))) && first.id() != id && !is_paired)
            .then(|| format!("if each instance needs {} only on its own node, set interleave=true on {id}", first.id()))
    }

    /// Whether no client notices an action.
    pub fn undisturbed(&self, plan: &ActionPlan, situation: Situation<'_>) -> Claim {
        let services = self.service_evidence(plan, situation);
        let victims = if matches!(plan.intent, Intent::Fence(..)) { plan.intent.leaving() } else { &[] };
        let lost = match &plan.forecast {
            Some(forecast) => forecast.lost_with(victims),
            None => victims.to_vec(),
        };
        situation.cluster.undisturbed(services, &lost, &|set| super::databases::moves(plan, set, situation))
    }

    fn service_evidence(&self, plan: &ActionPlan, situation: Situation<'_>) -> ClaimEvidence {
        let services = ClaimCondition::Services;
        let is_harm = |remark: &&Remark| {
            remark.kind.is_outage() || remark.consequence().is_some() || remark.level == RemarkLevel::Refuse
        };
        if let Some(harm) = plan.remarks.iter().find(is_harm) {
            return services.refuted(harm.text.clone());
        }
        let (Some(forecast), Some(_), None) = (&plan.forecast, &self.simulation, &self.missing) else {
            return services.not_checked("no simulation");
        };
        let mut stopped =
            self.interrupted_services(plan, situation).into_iter().map(Item::id).chain(&forecast.interrupted);
        let mut later = deferred_interruption(plan, situation).into_iter().chain(after_reboot(plan, situation));
        let deferred = later.find(|line| line.level == SummaryLevel::Interruption);
        if let Some(service) = stopped.next() {
            services.refuted(format!("{service} would be interrupted"))
        } else if let Some(line) = deferred {
            services.refuted(line.description)
        } else if matches!(plan.intent, Intent::Refresh(_)) {
            services.not_checked("no forecast knows what the probes would find")
        } else if let Some(why) = forecast.doubt() {
            services.not_checked("further changes unknown").because(why)
        } else if let Some(doubt) = situation.scheduler_doubt(plan.intent.leaving()) {
            services.not_checked(doubt)
        } else {
            services.shown("the forecast stops none")
        }
    }

    /// The line for an action that interrupts no service.
    fn no_interruption(
        &self,
        plan: &ActionPlan,
        claim: &Claim,
        situation: Situation<'_>,
    ) -> Option<Detail<SummaryLevel>> {
        if plan.intent.emptied().is_empty() {
            return self.edit_effect(plan, claim).filter(|line| line.level == SummaryLevel::NoInterruption);
        }
        let empties = plan.intent.emptied().iter().any(|node| situation.state(node).is_some_and(NodeState::is_up));
        (empties && claim.holds())
            .then(|| Detail::new(SummaryLevel::NoInterruption, claim.statement(ClaimWord::NoInterruption)))
    }
}
