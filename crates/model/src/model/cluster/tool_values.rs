//! The states of the tools that are passing or a trouble, as far as they count now.

use crate::model::cluster::reducer::Cluster;
use crate::model::reports::connection::Feed;
use crate::model::tools::tool_value::{CONNECTIVITY, ToolValue, ValueSubject};
use crate::model::values::ids::{DrbdName, NodeName};
use crate::wire::Stamp;

impl Cluster {
    /// The current values, each with the node that reports it. Those of Pacemaker come from the source of the status.
    pub fn tool_values(&self, now: Stamp) -> Vec<(&NodeName, &ToolValue)> {
        let of_drbd =
            self.views().values().filter_map(|view| Some((view, Feed::Drbd, &view.drbd.as_ref()?.value.values)));
        let of_pacemaker = self.source().and_then(|view| Some((view, Feed::Pacemaker, &view.status()?.values)));
        let mut all = Vec::new();
        for (view, feed, values) in of_drbd.chain(of_pacemaker) {
            if let Some(node) = view.name()
                && view.is_fresh(feed, now)
            {
                all.extend(values.iter().filter(|value| !self.is_miscounted(value)).map(|value| (node, value)));
            }
        }
        all
    }

    /// Whether the configuration shows that a node with poor connectivity reaches all its hosts. `crm_mon` counts each space in
    /// `host_list` as the start of a host, and so can expect more than the agent ever sets.
    fn is_miscounted(&self, value: &ToolValue) -> bool {
        let (ValueSubject::Node(node), CONNECTIVITY) = (&value.subject, value.field) else { return false };
        let (Some(cib), Some(status)) = (self.whole_cib(), &self.state().status) else { return false };
        let mut is_measured = false;
        for primitive in cib.root().all("primitive") {
            let Some((name, full)) = primitive.full_ping_attribute() else { continue };
            for (.., measured) in status.attributes.iter().filter(|(on, key, _)| on == node && key.as_str() == name) {
                if !measured.parse().is_ok_and(|measured: usize| measured > 0 && measured >= full) {
                    return false;
                }
                is_measured = true;
            }
        }
        is_measured
    }

    /// What the line of a DRBD copy must show beside its role and its disk.
    pub fn copy_notes(&self, name: &DrbdName, volume: u32, node: &NodeName, now: Stamp) -> Vec<String> {
        let mut notes = Vec::new();
        if self.volumes_without_quorum(name, node, now).contains(&volume) {
            notes.push("quorum:no".to_owned());
        }
        for (reporter, value) in self.tool_values(now) {
            if let ValueSubject::Drbd { name: own, volume: number, .. } = &value.subject
                && (reporter, own) == (node, name)
                && number.is_none_or(|number| number == volume)
            {
                notes.push(value.to_string());
            }
        }
        notes
    }

    /// The volumes for which a node itself reports that it has no DRBD quorum.
    pub fn volumes_without_quorum(&self, name: &DrbdName, node: &NodeName, now: Stamp) -> Vec<u32> {
        let view = self.views().values().find(|view| view.name() == Some(node) && view.is_fresh(Feed::Drbd, now));
        let Some(resource) = view.and_then(|view| view.drbd.as_ref()?.value.resources.get(name)) else {
            return Vec::new();
        };
        resource.volumes.iter().filter(|(_, volume)| volume.quorum == Some(false)).map(|(number, _)| *number).collect()
    }
}
