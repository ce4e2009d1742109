//! Unfencing: a device gives a node access, for example to a shared disk, before resources start there.

use super::context::list;
use super::finding::Finding;
use super::rules::Rule;
use super::{critical, warning};
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::pacemaker::status::{FenceEvent, UNFENCE};
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;

/// An unfencing that has not succeeded yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unfencing {
    node: NodeName,
    /// Empty if the configuration is not read.
    devices: Vec<ResourceId>,
    /// The result of the last attempt, if that failed.
    failure: Option<Text>,
}

impl Unfencing {
    pub fn of(cluster: &Cluster, node: &NodeName) -> Self {
        let resources = cluster.whole_cib().into_iter().flat_map(|cib| cib.configuration().resources());
        let devices = resources.filter(|one| one.is_fence_device() && one.meta("provides") == Some("unfencing"));
        let failed = cluster.state().status.as_ref().and_then(|status| status.failed_fencing(node));
        Self {
            node: node.clone(),
            devices: devices.map(|device| ResourceId::new(device.id())).collect(),
            failure: failed.filter(|event| event.action == UNFENCE).map(FenceEvent::outcome).map(Text::from),
        }
    }

    /// `unfencing of ha-node-1 by fence-disk`.
    pub fn subject(&self) -> String {
        let by = if self.devices.is_empty() { String::new() } else { format!(" by {}", list(&self.devices)) };
        format!("unfencing of {}{by}", self.node)
    }

    pub fn failure(&self) -> Option<&Text> {
        self.failure.as_ref()
    }

    pub fn fix(&self) -> Fix {
        let condition = if self.failure.is_some() { "" } else { "if it does not end, " };
        fix![
            format!("{condition}repair the action \"on\" of the device; its errors: "),
            argv!["stonith_admin", "--history", self.node, "--verbose"]
        ]
    }

    pub(super) fn problem(&self) -> Finding {
        let finding = match &self.failure {
            Some(failure) => critical(Rule::Unfencing, &self.node, format!("{} {failure}", self.subject())),
            None => warning(Rule::Unfencing, &self.node, format!("{} pending", self.subject())),
        };
        finding.meaning("No resource that requires unfencing starts on the node before it succeeds").help(self.fix())
    }
}
