//! The location constraints that draw a resource to a node, also through the resources that it runs with.
//!
//! The scores hide them: a follower has -INFINITY wherever its leader is not, and so has any resource on a node in standby.

use super::answer::{NodeAnswer, PlacementStatus};
use super::cause::{Cause, Reason};
use super::context::WhyContext;
use crate::model::{Item, Role, Score};

/// It limits the time, and the length of the answer.
const MOST_COMPANIONS: usize = 16;

impl<'a> WhyContext<'a> {
    /// Adds the constraints for the serving node where nothing else decides, and those that would bring the resource back.
    pub(super) fn add_attractions(&self, root: &'a Item, place: &mut NodeAnswer) {
        let mut serving =
            self.placements(&place.about).filter(|(_, role)| !root.is_promotable() || *role == Role::Promoted);
        let (Some((best, _)), None) = (serving.next(), serving.next()) else { return };
        if *best == place.node || !has_one_place(root) {
            return;
        }

        let is_open = matches!(place.standing, PlacementStatus::Follows(_)) || place.obstacles().all(only_follows);
        let is_out = place.obstacles().any(|reason| matches!(reason.cause, Cause::Node(_) | Cause::Failures { .. }));
        let mut found = Vec::new();
        for companion in self.companions(root) {
            if is_open {
                found.extend(self.attractions(companion, best, &place.node));
            } else if is_out {
                found.extend(self.attractions(companion, &place.node, best));
            }
        }

        let reasons = if place.unpromoted.is_empty() { &mut place.reasons } else { &mut place.unpromoted };
        for reason in found {
            if reasons.iter().all(|known| known.constraint() != reason.constraint()) {
                reasons.push(reason);
            }
        }
    }

    /// A resource, and all that must run on its node.
    fn companions(&self, root: &'a Item) -> Vec<&'a Item> {
        let mut all = vec![root];
        for position in 0..MOST_COMPANIONS {
            let Some(next) = all.get(position) else { break };
            let ties = self.index.ties(next);
            let rules = ties.for_start.colocations.iter().chain(&ties.for_promotion.colocations).chain(&ties.followers);
            let ids = rules.filter(|rule| rule.score == Score::Infinity).flat_map(|rule| [&rule.with, &rule.resource]);
            for other in ids.filter_map(|id| self.index.root(id)) {
                if all.len() < MOST_COMPANIONS
                    && has_one_place(other)
                    && all.iter().all(|known| known.id() != other.id())
                {
                    all.push(other);
                }
            }
        }
        all
    }
}

fn has_one_place(item: &Item) -> bool {
    item.is_promotable() || matches!(item, Item::Primitive(_) | Item::Group(_))
}

fn only_follows(reason: &Reason) -> bool {
    let end = reason.behind.last().map_or(reason, |link| &link.reason);
    matches!(end.cause, Cause::With { .. } | Cause::PromotedOn { .. })
}
