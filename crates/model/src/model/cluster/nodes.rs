//! What the cluster has from each node beside its status: its connection, its disk and its machine.

use crate::model::cluster::reducer::Cluster;
use crate::model::reports::connection::Feed;
use crate::model::reports::machine::{FillLevel, NodeMachine};
use crate::model::reports::view::View;
use crate::model::tools::outage::stored::StoredReport;
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::wire::Stamp;

impl Cluster {
    /// The nodes that hatui is connected to.
    pub fn connected(&self) -> impl Iterator<Item = (&NodeName, &View)> {
        let views = self.views().values().filter(|view| view.is_connected());
        views.filter_map(|view| Some((view.name()?, view)))
    }

    pub fn connected_view(&self, node: &NodeName) -> Option<&View> {
        self.connected().find(|(name, _)| *name == node).map(|(_, view)| view)
    }

    /// The valid report of a node.
    pub fn stored(&self, node: &NodeName) -> Option<&StoredReport> {
        let basis = self.connected_view(node)?.stored_basis();
        self.stored_reports().get(node).filter(|report| report.basis == basis)
    }

    /// Whether no node can be read, so that all else that is unknown follows from that.
    pub fn is_unread(&self) -> bool {
        let state = self.state();
        let has_data = state.status.is_some() || state.quorum.is_some() || !state.replicas.is_empty();
        !has_data && !self.views().is_empty() && self.views().values().all(|view| view.unread_cause().is_some())
    }

    /// The nodes with current data.
    pub fn machines(&self, now: Stamp) -> impl Iterator<Item = NodeMachine<'_>> {
        let fresh = self.views().iter().filter(move |(_, view)| view.is_fresh(Feed::Corosync, now));
        fresh.filter_map(|(key, view)| Some(NodeMachine { key, name: view.name()?, report: &view.machine }))
    }

    pub fn machine(&self, name: &NodeName, now: Stamp) -> Option<NodeMachine<'_>> {
        self.machines(now).find(|machine| machine.name == name)
    }

    /// Why Corosync refuses its configuration, unless the file is sound and a name in it does not resolve.
    pub fn corosync_objection<'a>(&self, machine: NodeMachine<'a>) -> Option<&'a Text> {
        let is_of_name = self.tables().nodes.get(machine.name).is_some_and(|tables| tables.unresolved_name().is_some());
        if is_of_name { None } else { machine.report.corosync_objection.as_ref() }
    }

    /// Whether a file system has the data of a service.
    pub fn is_volume(&self, level: &FillLevel) -> bool {
        level.device.starts_with("/dev/drbd") || self.readiness().inspection.mount_points.contains(&level.mount_point)
    }

    /// The file systems of a node that the cluster depends on.
    pub fn fill_levels<'a>(&'a self, machine: NodeMachine<'a>) -> impl Iterator<Item = &'a FillLevel> {
        let all = machine.report.file_systems.iter().flatten().flatten();
        all.filter(|level| !level.stack_folders.is_empty() || self.is_volume(level))
    }

    /// The fullest mounted volume of a DRBD resource.
    pub fn fill_level_of(&self, name: &crate::model::values::ids::DrbdName, now: Stamp) -> Option<&FillLevel> {
        let mounted = self.machines(now).flat_map(|machine| {
            let resource = self.views().get(machine.key).and_then(|view| view.drbd.as_ref()?.value.resources.get(name));
            let minors =
                resource.into_iter().flat_map(|resource| resource.volumes.values()).filter_map(|one| one.minor);
            let devices: Vec<_> = minors.map(|minor| format!("/dev/drbd{minor}")).collect();
            self.fill_levels(machine).filter(move |level| devices.iter().any(|device| level.device == device.as_str()))
        });
        mounted.max_by_key(|level| level.percent())
    }
}
