//! What the location constraints give a resource on a node, in all their forms: patterns, tags, templates, sets and rules.

use std::collections::BTreeMap;

use super::config::Score;
use super::resource::Role;
use crate::model::tools::cib::{CibElement, MissingInput, NodeAttributes, RuleInputs, parse_bool};
use crate::model::values::ids::ResourceId;
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// The location constraints of each resource.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LocationIndex(pub BTreeMap<ResourceId, Vec<LocationUse>>);

/// How a location constraint names a resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LocationUse {
    pub constraint: Text,
    /// That of its resource set, or else that of the constraint.
    pub(crate) role: Option<Role>,
    /// That of its resource set, or else that of the constraint.
    pub(crate) score: Option<Score>,
    pub submatches: Vec<Text>,
}

/// What a location constraint, or one of its rules, gives a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LocationScore {
    pub constraint: Text,
    pub rule: Option<Text>,
    /// `None`: it does not select the node.
    pub score: Result<Option<Score>, MissingInput>,
    pub is_for_promotion: bool,
    /// `resource-discovery=exclusive`: the resource runs only on nodes that such a constraint selects.
    pub is_exclusive: bool,
}

impl LocationIndex {
    /// Whether the locations of a resource, and of those around it, let it run on a node.
    pub(crate) fn allows(
        &self,
        resource: CibElement<'_>,
        node: &NodeAttributes,
        now: Option<Stamp>,
    ) -> Result<bool, MissingInput> {
        let mut scores: Vec<_> = resource.outwards().flat_map(|outer| self.scores(outer, node, now)).collect();
        scores.retain(|one| !one.is_for_promotion);
        let mut exclusive = scores.iter().filter(|one| one.is_exclusive).peekable();
        let is_outside = exclusive.peek().is_some() && exclusive.all(|one| one.score == Ok(None));
        if is_outside || scores.iter().any(|one| one.score == Ok(Some(Score::MinusInfinity))) {
            return Ok(false);
        }
        let given: Vec<Score> = scores.into_iter().filter_map(|one| one.score.transpose()).collect::<Result<_, _>>()?;
        if given.is_empty() {
            return Ok(resource.option("symmetric-cluster").and_then(parse_bool) != Some(false));
        }
        let finite = given.iter().map(|score| if let Score::Of(number) = score { i64::from(*number) } else { 0 });
        Ok(given.contains(&Score::Infinity) || finite.sum::<i64>() >= 0)
    }

    /// Whether a rule decides about a resource. Only that can ask for the attributes of a node.
    pub(crate) fn has_rules(&self, resource: CibElement<'_>) -> bool {
        let uses = resource.outwards().filter_map(|outer| self.0.get(&ResourceId::new(outer.id()))).flatten();
        let mut constraints = uses.filter_map(|usage| resource.section("constraints")?.find(&usage.constraint));
        constraints.any(|constraint| constraint.tree().any(|part| part.name() == "rule"))
    }

    pub(crate) fn scores(
        &self,
        resource: CibElement<'_>,
        node: &NodeAttributes,
        now: Option<Stamp>,
    ) -> Vec<LocationScore> {
        let inputs = RuleInputs::of(resource).on(node);
        let inputs = now.map_or(inputs, |now| inputs.at(now));
        let mut scores = Vec::new();
        for usage in self.0.get(&ResourceId::new(resource.id())).into_iter().flatten() {
            if let Some(constraint) = resource.section("constraints").and_then(|all| all.find(&usage.constraint)) {
                scores.extend(usage.scores(constraint, &inputs.with_submatches(&usage.submatches)));
            }
        }
        scores
    }
}

impl LocationUse {
    pub(crate) fn scores(&self, constraint: CibElement<'_>, inputs: &RuleInputs<'_>) -> Vec<LocationScore> {
        let lifetime = constraint.child("lifetime");
        if lifetime.is_some_and(|lifetime| lifetime.each("rule").all(|rule| rule.evaluate(inputs) == Ok(false))) {
            return Vec::new();
        }
        let named = constraint.get("node");
        let is_named =
            inputs.node_attribute("#uname").ok().flatten().is_some_and(|own| own.eq_ignore_ascii_case(named));
        let by_name = LocationScore {
            constraint: self.constraint.clone(),
            rule: None,
            score: Ok(self.score.filter(|_| is_named)),
            is_for_promotion: self.role == Some(Role::Promoted),
            is_exclusive: constraint.get("resource-discovery") == "exclusive",
        };
        if !named.is_empty() {
            return vec![by_name];
        }
        let by_rules = constraint.each("rule").map(|written| {
            let rule = written.referenced().unwrap_or(written);
            LocationScore {
                rule: Some(Text::new(rule.id())),
                score: written.evaluate(inputs).and_then(|holds| holds.then(|| score_of(rule, inputs)).transpose()),
                is_for_promotion: Role::from(rule.get("role")) == Role::Promoted,
                ..by_name.clone()
            }
        });
        by_rules.collect()
    }
}

/// A node that lacks the `score-attribute` is banned.
fn score_of(rule: CibElement<'_>, inputs: &RuleInputs<'_>) -> Result<Score, MissingInput> {
    let text = match rule.attribute("score-attribute") {
        Some(name) => inputs.node_attribute(name)?,
        None => Some(rule.get("score")),
    };
    Ok(text.map_or(Score::MinusInfinity, |text| Score::parse(text).unwrap_or(Score::Of(0))))
}
