//! What is in maintenance in a configuration. No monitor runs there, so a failure is found only afterwards.

use super::occurrence::AgentCall;
use crate::model::tools::cib::{CibElement, is_true};
use crate::model::{NodeName, Text};

pub(super) struct MaintenanceScope {
    pub(super) is_whole_cluster: bool,
    nodes: Vec<NodeName>,
    resources: Vec<Text>,
}

impl MaintenanceScope {
    pub(super) fn of(configuration: CibElement<'_>) -> Self {
        let nodes = configuration.in_section("nodes", "node").filter(|node| is_true(node.parameter("maintenance")));
        let resources = configuration.resources().filter(|resource| is_true(resource.meta("maintenance")));
        Self {
            is_whole_cluster: is_true(configuration.option("maintenance-mode")),
            nodes: nodes.map(|node| NodeName::new(node.get("uname"))).collect(),
            resources: resources.map(|resource| Text::new(resource.id())).collect(),
        }
    }

    pub(super) fn pauses(&self, monitor: &AgentCall) -> bool {
        self.is_whole_cluster || self.nodes.contains(&monitor.node) || self.resources.contains(&monitor.resource)
    }
}
