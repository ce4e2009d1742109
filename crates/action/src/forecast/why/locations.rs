//! What the location constraints and the stickiness say about a node.

use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::tools::cib::{NodeAttributes, RuleInputs};
use crate::model::tools::pacemaker::locations::LocationScore;
use crate::model::{Ban, Item, LeftoverKind, LocationRule, NodeName, ResourceId, Score, Text};

/// The score of a location constraint, with the resource that it names.
struct LocatedScore {
    resource: ResourceId,
    given: LocationScore,
}

impl WhyContext<'_> {
    pub(super) fn ban(&self, ban: &Ban) -> Cause {
        let rule = self.rule_of(ban);
        let rule = rule.as_ref();
        if let Some(cause) = rule.and_then(|rule| self.ban_by_rule(ban, rule)) {
            return cause;
        }
        let constraint = rule.map_or(&ban.id, |rule| &rule.constraint);
        let began = self.locations.and_then(|report| {
            let own = report.value.iter().find(|location| location.id == *constraint)?;
            // The creation time of a constraint is unknown, but the list has been unchanged since then.
            Some(own.lease_began().unwrap_or(report.since))
        });
        Cause::Ban {
            constraint: constraint.clone(),
            score: Score::new(ban.weight),
            promoted: ban.promoted_only,
            origin: LeftoverKind::of(constraint).or(LeftoverKind::of(&ban.id)),
            is_obsolete: began.is_some() && self.situation.is_obsolete_drbd_fence(constraint),
            age: began.filter(|_| !self.situation.cluster.is_recorded()).map(|began| self.situation.now.since(began)),
        }
    }

    /// The rule of a ban, as it applies to its resource. The status can name a rule instead of its constraint, and several
    /// constraints can share that rule by `id-ref`.
    fn rule_of(&self, ban: &Ban) -> Option<LocationRule> {
        let rules = self.rules()?;
        let mut rule = rules.locations.get(&ban.id)?.clone();
        let mut uses = rules.located.0.get(&ban.resource).into_iter().flatten();
        if uses.clone().all(|usage| usage.constraint != rule.constraint) {
            let scores = self.situation.cluster.location_scores(&ban.resource, &ban.node, self.situation.now);
            if let Some(sharing) = scores.into_iter().find(|one| one.rule.as_ref() == Some(&ban.id)) {
                rule.constraint = sharing.constraint;
            }
        }
        if let Some(usage) = uses.find(|usage| usage.constraint == rule.constraint) {
            rule.variable = rule.variable.map(|name| Text::from(RuleInputs::expand(&name, &usage.submatches)));
        }
        Some(rule)
    }

    /// What decides about a ban by an administrator's rule: the value of an attribute that an agent sets, or the expressions.
    fn ban_by_rule(&self, ban: &Ban, rule: &LocationRule) -> Option<Cause> {
        if Score::new(ban.weight) != Score::MinusInfinity || LeftoverKind::of(&rule.constraint).is_some() {
            return None;
        }
        let constraint = rule.constraint.clone();
        let Some(name) = rule.variable.clone() else {
            return Some(Cause::Rule { constraint, condition: rule.condition.clone()? });
        };
        let cib = self.situation.cluster.configured_resource(&ban.resource)?;
        let value = NodeAttributes::of(cib, &ban.node, Some(self.situation.status()?)).get(&name).ok()?.map(Text::new);
        Some(Cause::Attribute { constraint, name, value })
    }

    /// The scores that a node has for a resource and for those around it. The members of a group share theirs.
    fn located(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Vec<LocatedScore> {
        let cluster = self.situation.cluster;
        let Some((top, rules)) = cluster.configured_resource(root.id()).zip(self.rules()) else {
            return self.plainly_located(root, node);
        };
        let ids = top.resources().map(|resource| ResourceId::new(resource.id()));
        let mut named: Vec<_> = ids.filter(|id| rules.located.0.contains_key(id)).collect();
        named.sort_by_key(|other| other != id);
        let mut all = Vec::new();
        for resource in named {
            let scores = cluster.location_scores(&resource, node, self.situation.now);
            all.extend(scores.into_iter().map(|given| LocatedScore { resource: resource.clone(), given }));
        }
        all
    }

    /// The same without the whole configuration. A pattern or a rule may then select the node.
    fn plainly_located(&self, root: &Item, node: &NodeName) -> Vec<LocatedScore> {
        let all = self.locations.into_iter().flat_map(|report| &report.value);
        let own = all.filter(|location| {
            location.resource.as_ref().is_none_or(|id| self.index.is_in(id, root))
                && location.node.as_ref().is_none_or(|own| own == node)
                && !location.is_over(self.situation.now)
        });
        let scores = own.map(|location| {
            let score = location.score.filter(|_| location.resource.is_some() && location.node.is_some());
            let given = LocationScore {
                constraint: location.id.clone(),
                rule: None,
                score: Ok(score.or(Some(Score::Of(0)))),
                is_for_promotion: location.role.is_some(),
                is_exclusive: false,
            };
            LocatedScore { resource: location.resource.as_ref().unwrap_or(root.id()).clone(), given }
        });
        scores.collect()
    }

    /// That no constraint selects a node where one must: in an opt-in cluster, or with `resource-discovery=exclusive`.
    pub(super) fn not_selected(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let is_opt_in = self.situation.status()?.options.symmetric == Some(false) && self.locations.is_some();
        if !is_opt_in && self.rules().is_none() {
            return None;
        }
        let all = self.located(root, id, node);
        let exclusive: Vec<_> = all.iter().filter(|one| one.given.is_exclusive).collect();
        if let Some(first) = exclusive.first().filter(|_| exclusive.iter().all(|one| one.given.score == Ok(None))) {
            return Some(reason(&first.resource, Cause::Exclusive { constraint: first.given.constraint.clone() }));
        }
        let is_unnamed = all.iter().all(|one| one.given.score == Ok(None) || one.given.is_for_promotion);
        (is_opt_in && is_unnamed).then(|| reason(root.id(), Cause::NotEnabled))
    }

    /// The constraints that give a node more than any gives the other one.
    pub(super) fn attractions(&self, root: &Item, node: &NodeName, other: &NodeName) -> Vec<Reason> {
        let of_other =
            self.located(root, root.id(), other).into_iter().filter_map(|one| one.given.score.ok().flatten());
        let least = of_other.fold(Score::Of(0), Ord::max);
        let stronger =
            self.located(root, root.id(), node).into_iter().filter_map(|LocatedScore { resource, given }| {
                let score = given.score.ok().flatten().filter(|score| *score > least)?;
                let origin = LeftoverKind::of(&given.constraint);
                Some(reason(
                    &resource,
                    Cause::Prefers { constraint: given.constraint, node: node.clone(), score, origin },
                ))
            });
        stronger.collect()
    }

    /// Why another allowed node is preferred.
    pub(super) fn preferences(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Vec<Reason> {
        let Some((best, _)) = self.placements(id).max_by_key(|(on, _)| self.score(id, on)) else { return Vec::new() };
        let here = self.located(root, id, node);
        let mut found = Vec::new();
        for LocatedScore { resource, given } in self.located(root, id, best) {
            if let Ok(Some(score)) = given.score
                && score > Score::Of(0)
                && !given.is_for_promotion
                && here.iter().all(|one| one.given != given)
            {
                let origin = LeftoverKind::of(&given.constraint);
                let cause = Cause::Prefers { constraint: given.constraint, node: best.clone(), score, origin };
                found.push(reason(&resource, cause));
            }
        }
        let runs = self.index.parts(id).iter().any(|part| part.on.contains(best) && !part.on.contains(node));
        let stickiness = [id, root.id()].into_iter().find_map(|id| self.meta(id, "resource-stickiness"));
        if let Some(stickiness) = stickiness.filter(|value| runs && Score::parse(value) > Some(Score::Of(0))) {
            found.push(reason(id, Cause::Sticks { node: best.clone(), stickiness: Text::new(stickiness) }));
        }
        let score = self.score(id, best);
        if found.is_empty() || score != self.score(id, node) {
            let is_tie = score.is_some() && score == self.score(id, node);
            found.push(reason(id, Cause::Better { node: best.clone(), score, is_tie }));
        }
        found
    }
}
