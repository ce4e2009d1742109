//! The parameters that are secret although their names do not show it: by the metadata of their agent, or by their source.

use std::collections::BTreeSet;

use super::{CibDocument, CibElement, SetKind};
use crate::model::tools::pacemaker::agents::Agents;

/// The secrets of these providers, and of the fence agents, are known by their names. A test compares that with their metadata.
const KNOWN_PROVIDERS: [&str; 3] = ["heartbeat", "linbit", "pacemaker"];

impl CibDocument {
    /// The agents whose metadata is needed to know all secrets.
    pub fn unfamiliar_agents(&self) -> BTreeSet<String> {
        self.unfamiliar_resources().map(CibElement::agent_name).collect()
    }

    /// Makes a secret of each value that the metadata marks as one.
    pub fn hide_private_parameters(&mut self, agents: &Agents) {
        let mut pairs = Vec::new();
        for resource in self.unfamiliar_resources() {
            let Some(Ok(metadata)) = agents.metadata(&resource.agent_name()) else { continue };
            for setting in resource.settings(SetKind::Instance) {
                if metadata.parameter(setting.name).is_some_and(|parameter| parameter.is_secret) {
                    pairs.push(setting.pair.position);
                }
            }
        }
        for position in pairs {
            self.hide_value(position);
        }
    }

    /// Makes a secret of the values of the pairs with these ids.
    pub fn hide_pairs(&mut self, ids: &BTreeSet<String>) {
        let pairs = self.configuration().all("nvpair").into_iter().filter(|pair| ids.contains(pair.id()));
        for position in pairs.map(|pair| pair.position).collect::<Vec<_>>() {
            self.hide_value(position);
        }
    }

    fn unfamiliar_resources(&self) -> impl Iterator<Item = CibElement<'_>> {
        let with_agent =
            self.configuration().tree().filter(|element| matches!(element.name(), "primitive" | "template"));
        with_agent
            .filter(|resource| resource.class() == "ocf" && !KNOWN_PROVIDERS.contains(&resource.provider()))
            .filter(|resource| resource.settings(SetKind::Instance).next().is_some())
    }
}
