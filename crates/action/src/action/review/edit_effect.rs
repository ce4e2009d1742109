//! What a change of the configuration does to the resources, in one line: `restarts db and 2 more`.

use std::collections::{BTreeMap, BTreeSet};

use super::SummaryLevel;
use crate::action::plan::ActionPlan;
use crate::forecast::preview::Preview;
use crate::model::claim::{Claim, ClaimWord};
use crate::model::{ChangeKind, ResourceId};
use crate::situation::headline::Detail;

/// From the worst to the most harmless.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ResourceEffect {
    Stop,
    Restart,
    Move,
    Demotion,
    Other,
    Migration,
    Reload,
    Start,
    Promotion,
}

impl ResourceEffect {
    fn of(kind: &ChangeKind) -> Self {
        match kind {
            ChangeKind::Stop => Self::Stop,
            ChangeKind::Restart | ChangeKind::Recover => Self::Restart,
            ChangeKind::Move => Self::Move,
            ChangeKind::Demote | ChangeKind::RePromote => Self::Demotion,
            ChangeKind::Other(_) => Self::Other,
            ChangeKind::Migrate => Self::Migration,
            ChangeKind::Reload => Self::Reload,
            ChangeKind::Start => Self::Start,
            ChangeKind::Promote => Self::Promotion,
        }
    }

    fn verb(self) -> &'static str {
        match self {
            Self::Stop => "stops",
            Self::Restart => "restarts",
            Self::Move => "moves",
            Self::Demotion => "demotes",
            Self::Other => "changes",
            Self::Migration => "migrates",
            Self::Reload => "reloads",
            Self::Start => "starts",
            Self::Promotion => "promotes",
        }
    }

    /// What depends on a deleted resource stops with it, and starts again after the deletion.
    fn followed_by(self, next: Self) -> Self {
        if self == Self::Stop && matches!(next, Self::Start | Self::Promotion) { Self::Restart } else { self.min(next) }
    }
}

impl Preview {
    pub(super) fn edit_effect(&self, plan: &ActionPlan, undisturbed: &Claim) -> Option<Detail<SummaryLevel>> {
        let mut worst: BTreeMap<&ResourceId, ResourceEffect> = BTreeMap::new();
        for change in self.changes().iter().filter(|change| !change.blocked) {
            let effect = ResourceEffect::of(&change.kind);
            worst.entry(&change.resource).and_modify(|known| *known = effect.min(*known)).or_insert(effect);
        }
        for change in self.later_changes().iter().filter(|change| !change.blocked) {
            let effect = ResourceEffect::of(&change.kind);
            worst.entry(&change.resource).and_modify(|known| *known = known.followed_by(effect)).or_insert(effect);
        }
        let mut by_effect: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (resource, effect) in worst {
            by_effect.entry(effect).or_default().push(resource);
        }
        let interrupts = by_effect.keys().any(|effect| *effect <= ResourceEffect::Other);
        let mut clauses: Vec<_> = by_effect.into_iter().map(|(effect, ids)| clause(effect, ids, plan)).collect();
        if interrupts {
            return Some(Detail::new(SummaryLevel::Interruption, clauses.join("; ")));
        }
        clauses.push(undisturbed.label(ClaimWord::InterruptsNothing)?);
        Some(Detail::new(SummaryLevel::NoInterruption, clauses.join("; ")))
    }
}

fn clause(effect: ResourceEffect, mut ids: Vec<&ResourceId>, plan: &ActionPlan) -> String {
    let changed: BTreeSet<_> = plan.about.iter().collect();
    ids.sort_by_key(|id| !changed.contains(id));
    let verb = effect.verb();
    match ids.as_slice() {
        [] => String::new(),
        [only] => format!("{verb} {only}"),
        [first, second] => format!("{verb} {first} and {second}"),
        [first, rest @ ..] => format!("{verb} {first} and {} more", rest.len()),
    }
}
