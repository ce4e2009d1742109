//! A move without lasting effect: the resource would move back as soon as the temporary constraint is removed.

use std::collections::BTreeSet;

use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::forecast::preview::{Preview, phrase};
use crate::model::units::joined;
use crate::model::{Change, ChangeKind, Fix, Location, NodeName, Remedy, ResourceId, Score, fix, own};
use crate::situation::Situation;
use crate::situation::remark::{Remark, RemarkLevel};
use crate::wire::Argv;

impl Preview {
    /// Whether a move is refused only because its resource would return: with a lasting constraint it can run.
    pub fn needs_lasting_constraint(&self, plan: &ActionPlan, situation: Situation<'_>) -> bool {
        self.move_back_refusal(plan, situation).is_some_and(|refusal| plan.remarks.contains(&refusal))
    }

    /// The refusal of a move whose resource would be interrupted a second time; `None`: it stays, or this is unknown.
    pub(crate) fn move_back_refusal(&self, plan: &ActionPlan, situation: Situation<'_>) -> Option<Remark> {
        let Intent::Move { resource, to, keep: false } = &plan.intent else { return None };
        let interrupts = |change: &&Change| {
            let harmless = matches!(
                change.kind,
                ChangeKind::Start | ChangeKind::Promote | ChangeKind::Reload | ChangeKind::Other(_)
            );
            !harmless
                && !change.blocked
                && change.from.as_ref() == Some(to)
                && plan.is_about(&change.resource, situation)
        };
        let changes = self.cleared.as_ref()?.changes.iter().flatten();
        let back: Vec<String> = changes.clone().filter(interrupts).map(phrase).collect();
        (!back.is_empty()).then(|| {
            let causes = Preferences::of(changes.map(|change| &change.resource), to, Score::Of(1), situation);
            let message = match &causes {
                Some(causes) => format!("{resource} would not stay on {to}: {}", causes.description()),
                None => format!("after the temporary constraint is removed, the cluster would {}", back.join(", ")),
            };
            let fix = match causes.filter(Preferences::are_left_by_moves) {
                Some(leftovers) => leftovers.removal(),
                None => fix!["keep the constraint: ", own!["resource", "move-with-constraint", resource, to]],
            };
            Remark::new(RemarkLevel::Refuse, message).help(fix)
        })
    }
}

/// Constraints, each with the node that it prefers.
pub(super) struct Preferences<'a>(Vec<(&'a Location, &'a NodeName)>);

impl<'a> Preferences<'a> {
    /// Those with at least this score that prefer another available node than `target` for the services of these resources;
    /// `None`: none is known.
    pub(super) fn of<'r>(
        resources: impl IntoIterator<Item = &'r ResourceId>,
        target: &NodeName,
        least: Score,
        situation: Situation<'a>,
    ) -> Option<Self> {
        let roots: BTreeSet<_> = resources.into_iter().filter_map(|id| Some(situation.find(id)?.root.id())).collect();
        let available = situation.available_nodes();
        let found = situation.locations()?.iter().filter_map(|location| {
            let node = location.node.as_ref().filter(|node| *node != target && available.contains(node))?;
            let root = situation.find(location.resource.as_ref()?)?.root.id();
            (location.score? >= least && roots.contains(root) && !location.is_over(situation.now_on_nodes()))
                .then_some((location, node))
        });
        Some(Self(found.collect())).filter(|own| !own.0.is_empty())
    }

    pub(super) fn description(&self) -> String {
        joined(self.0.iter().map(|(location, node)| format!("constraint {} prefers {node}", location.id)), ", ")
    }

    fn are_left_by_moves(&self) -> bool {
        self.0.iter().all(|(location, _)| location.left_by_move().is_some())
    }

    pub(super) fn removal(&self) -> Fix {
        let command = Argv::new("constraint").arg("remove").args(self.0.iter().map(|(own, _)| own.id.to_string()));
        let condition =
            if self.are_left_by_moves() { "remove it first: " } else { "if the constraint is not needed: " };
        fix![condition, Remedy::Action(command)]
    }
}
