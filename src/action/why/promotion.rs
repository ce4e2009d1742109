//! The reasons why the instance of a promotable clone on a node is not promoted.

use super::cause::{Cause, Reason, reason};
use super::reasons::WhyContext;
use crate::action::dependencies::contained_ids;
use crate::model::{Item, NodeName, ResourceId, Restriction, Role, Score};

impl WhyContext<'_> {
    /// Why the instance on a node is not promoted; empty: it is.
    pub(super) fn unpromoted(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Vec<Reason> {
        if self.placements(id).any(|(on, role)| on == node && *role == Role::Promoted) {
            return Vec::new();
        }
        let is_demoted = matches!(root, Item::Clone(set) if set.target == Some(Role::Unpromoted));
        let by_status = is_demoted.then(|| reason(root.id(), Cause::NotToPromote));
        let mut found: Vec<Reason> = self.restricted(id, Restriction::Unpromoted).or(by_status).into_iter().collect();
        found.extend(self.zero_limit(root, &["promoted-max", "promoted-node-max", "master-max", "master-node-max"]));
        let contained = contained_ids(root);
        for ban in self.situation.status().into_iter().flat_map(|status| &status.bans) {
            if ban.node == *node && ban.promoted_only && contained.contains(&ban.resource) {
                found.push(reason(&ban.resource, self.ban(ban)));
            }
        }
        found.extend(self.has_no_quorum().then(|| reason(id, Cause::NoQuorum)));
        let promoted = self.placements(id).find(|(_, role)| *role == Role::Promoted);
        let mut needs = self.promotion_dependencies(root, node);
        if found.is_empty() && needs.is_empty() && promoted.is_none() && self.is_offered(id, node) {
            needs.extend(self.missing_ticket(root, true));
        }
        found.extend(needs.into_iter().map(|need| reason(&need.resource, Cause::Promotion(Box::new(need.cause)))));
        let here = self.score(id, node, true);
        if self.has_scores() && here.is_none_or(|score| score < Score::Of(0)) && found.is_empty() {
            found.push(reason(id, Cause::NoPromotionScore));
        }
        if let Some((other, _)) = promoted {
            let score = self.score(id, other, true);
            found.push(reason(id, Cause::PromotedOn { node: other.clone(), score, here }));
        }
        if found.is_empty() && self.has_scores() {
            found.push(reason(id, Cause::Unexplained(here)));
        }
        found.sort_by_key(|reason| reason.cause.rank());
        found
    }

    /// Whether the agent gives the instance on a node a score that allows its promotion.
    fn is_offered(&self, id: &ResourceId, node: &NodeName) -> bool {
        let mut attributes = self.situation.status().into_iter().flat_map(|status| &status.attributes);
        attributes.any(|(own, name, value)| {
            own == node
                && name.strip_prefix("master-") == Some(id.as_str())
                && Score::parse(value) >= Some(Score::Of(0))
        })
    }

    /// The colocations and orders of the promoted role that do not hold.
    fn promotion_dependencies(&self, root: &Item, node: &NodeName) -> Vec<Reason> {
        let Some(rules) = self.situation.cluster.readiness().rules() else { return Vec::new() };
        let contained = contained_ids(root);
        let colocations = rules.of_promotions.colocations.iter().filter(|rule| contained.contains(&rule.resource));
        let orders = rules.of_promotions.orders.iter().filter_map(|any| self.unmet_order(any, &contained));
        colocations.filter_map(|rule| self.leader(rule, node)).chain(orders).collect()
    }

    /// The resource whose promoted role is the only reason, if it could be promoted on this node.
    pub(super) fn followed(&self, reasons: &[Reason], node: &NodeName) -> Option<ResourceId> {
        let leader = |reason: &Reason| match &reason.cause {
            Cause::With { with, role: Some(Role::Promoted), .. } if self.can_promote(with, node) => Some(with.clone()),
            _ => None,
        };
        let leaders: Option<Vec<ResourceId>> = reasons.iter().map(leader).collect();
        leaders?.into_iter().next()
    }

    /// Whether only the instance promoted elsewhere prevents a promotion on this node.
    fn can_promote(&self, id: &ResourceId, node: &NodeName) -> bool {
        let Some(found) = self.situation.find(id) else { return false };
        found.is_promotable()
            && found.parts().iter().all(|part| {
                let against = self.unpromoted(found.root, &part.id, node);
                let replica = self.situation.replica_of(part);
                self.is_placed(&part.id, node)
                    && against.iter().all(|reason| matches!(reason.cause, Cause::PromotedOn { .. }))
                    && replica.is_none_or(|replica| replica.promotion_risk(node).is_none())
            })
    }
}
