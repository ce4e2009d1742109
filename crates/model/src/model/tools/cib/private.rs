//! The parameters that are secret although their names do not show it: by the metadata of their agent, or by their source.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{CibDocument, CibElement, SetKind};
use crate::model::tools::pacemaker::agents::Agents;

/// The secrets of these providers, and of the fence agents, are known by their names. A test compares that with their metadata.
const KNOWN_PROVIDERS: [&str; 3] = ["heartbeat", "linbit", "pacemaker"];

/// The pairs that hatui has filled from `env:` or `prompt:`. The cluster returns their values as plain text.
///
/// They are hidden only in what is shown, because the checks need a value such as the address of a fence device.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HiddenPairs {
    /// By the option `cluster-name`.
    ids: BTreeMap<String, BTreeSet<String>>,
}

impl HiddenPairs {
    pub fn add(&mut self, cluster: &str, ids: &BTreeSet<String>) {
        if !ids.is_empty() {
            self.ids.entry(cluster.to_owned()).or_default().extend(ids.iter().cloned());
        }
    }

    pub fn extend(&mut self, other: &Self) {
        for (cluster, ids) in &other.ids {
            self.add(cluster, ids);
        }
    }

    /// Those of all clusters.
    pub fn all_ids(&self) -> BTreeSet<String> {
        self.ids.values().flatten().cloned().collect()
    }

    /// Those of the cluster that a document belongs to.
    pub fn ids_in(&self, document: &CibDocument) -> BTreeSet<String> {
        self.ids.get(document.root().option("cluster-name").unwrap_or_default()).cloned().unwrap_or_default()
    }

    /// The document as it may be shown.
    pub fn shown(&self, document: &Arc<CibDocument>) -> Arc<CibDocument> {
        let mut shown = Arc::clone(document);
        let ids = self.ids_in(document);
        if !ids.is_empty() {
            Arc::make_mut(&mut shown).hide_pairs(&ids);
        }
        shown
    }
}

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
