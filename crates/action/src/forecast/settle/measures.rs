//! The attributes of `ping` and `ethmonitor`, which rules read. Each exists on a node while its agent runs there.

use core::time::Duration;
use std::collections::BTreeSet;

use super::Forecast;
use super::attributes::AgentContext;
use super::rounds::{delete_attribute, set_attribute};
use super::transition::{PlacedPrimitive, Transition};
use crate::model::tools::outage::stored::AgentAttribute;
use crate::model::{NodeName, Placement};
use crate::observe::stored::agent_attribute;
use crate::situation::change::PreviewStep;

/// The instances whose attribute the rounds so far have set or deleted.
#[derive(Debug, Clone, Default)]
pub(super) struct Measures(BTreeSet<PlacedPrimitive>);

impl Measures {
    /// What these agents do after a transition. `end`: the placement after the last command.
    pub(super) fn after(
        &mut self,
        transition: &Transition,
        end: &Placement,
        context: AgentContext<'_>,
        forecast: &mut Forecast,
    ) -> Vec<PreviewStep> {
        let mut steps = Vec::new();
        for instance in &transition.started {
            let Some(attribute) = attribute_in_rules(instance, context) else { continue };
            let AgentAttribute { primitive, name, value, delay_ms } = &attribute;
            let present =
                present_value(name, &instance.node, context).filter(|_| !forecast.fenced.contains(&instance.node));
            let is_edit = context.inputs.new_chains.is_some();

            forecast.attribute_delay = forecast.attribute_delay.max(Duration::from_millis(*delay_ms));
            if is_edit && present.is_some() {
                forecast
                    .unchecked
                    .insert(format!("rules read {name}: services stop or move if {primitive} then reaches less"));
            }
            // A restart keeps the value, unless new parameters are to repair it.
            if present.is_none_or(|own| is_edit && own == "0") && self.0.insert(instance.clone()) {
                steps.extend(set_attribute(context.situation, &instance.node, name, &value.to_string()));
            }
        }

        let ended = transition
            .stopped
            .iter()
            .filter(|own| own.role_in(end).is_none() && own.role_in(&transition.after).is_none());
        for instance in ended {
            let is_in_use = transition.after.values().flatten().any(|(node, _)| *node == instance.node);
            if let Some(attribute) = attribute_in_rules(instance, context).filter(|_| is_in_use)
                && self.0.insert(instance.clone())
            {
                steps.extend(delete_attribute(context.situation, &instance.node, &attribute.name));
            }
        }
        steps
    }
}

fn attribute_in_rules(instance: &PlacedPrimitive, context: AgentContext<'_>) -> Option<AgentAttribute> {
    let primitive = context.configured(&instance.resource).filter(|own| !own.top_resource().is_promotable())?;
    let attribute = agent_attribute(primitive)?;
    let mut rules = context.inputs.cib.as_ref()?.root().section("constraints")?.tree();
    rules
        .any(|own| own.get("attribute") == attribute.name || own.get("score-attribute") == attribute.name)
        .then_some(attribute)
}

fn present_value<'a>(name: &str, node: &NodeName, context: AgentContext<'a>) -> Option<&'a str> {
    let mut attributes = context.situation.status()?.attributes.iter();
    attributes.find(|(owner, own, _)| owner == node && own.as_str() == name).map(|(.., value)| value.as_str())
}
