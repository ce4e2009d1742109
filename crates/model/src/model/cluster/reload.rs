//! Whether a reload of Corosync is safe. A reload takes all that is on disk: the whole file, the key, and the names in the file.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::cluster::findings::network::NetworkFault;
use crate::model::cluster::reducer::Cluster;
use crate::model::values::fixes::{Fix, fix};
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;

/// What a reload would find on the nodes.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct ReloadInputs {
    /// The nodes whose file was read, whose key was read or is not used, and on which each name resolves.
    pub(crate) checked: BTreeSet<NodeName>,
    pub(crate) differences: Vec<FileDifference>,
    /// For each node, a name in its file that does not resolve there.
    pub(crate) unresolved: BTreeMap<NodeName, Text>,
}

/// Two nodes with different files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct FileDifference {
    pub(crate) nodes: [NodeName; 2],
    /// The file, with the keys that differ.
    pub(crate) part: Text,
}

impl Cluster {
    /// What to repair before a reload; `None`: nothing is known. A node without a running Corosync takes no part in it.
    pub(super) fn reload_obstacle(&self) -> Option<Fix> {
        let may_run =
            |node: &NodeName| self.connected_view(node).is_some_and(|view| view.runs_corosync() != Some(false));
        let inputs = &self.readiness().inspection.reload;
        for FileDifference { nodes, part } in &inputs.differences {
            if nodes.iter().all(may_run) {
                let [one, other] = nodes;
                return Some(Fix::advice(format!(
                    "do not reload Corosync: {part} differs between {one} and {other}. First copy the right file to all nodes"
                )));
            }
        }
        let (node, name) = inputs.unresolved.iter().find(|(node, _)| may_run(node))?;
        let fault = NetworkFault::of_name(node, name);
        Some(fix![format!("do not reload Corosync: {}. First ", fault.cause), fault.fix])
    }

    /// Whether each member of the ring was checked.
    pub(super) fn is_reload_checked(&self) -> bool {
        let Some(quorum) = self.state().quorum.as_ref().filter(|_| !self.state().is_partitioned()) else {
            return false;
        };
        let mut checked = BTreeSet::new();
        for node in &self.readiness().inspection.reload.checked {
            let own = self.connected_view(node).and_then(|view| view.quorum.as_ref());
            checked.extend(own.and_then(|own| own.value.local));
        }
        !quorum.members.is_empty() && quorum.members.iter().all(|member| checked.contains(&member.id))
    }
}
