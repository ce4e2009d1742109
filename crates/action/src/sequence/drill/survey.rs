//! What the faults need to know beyond the model. It is read from the nodes before each fault.

use core::net::SocketAddr;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::measured::Measurements;
use crate::forecast::returns::ReturnAnswer;
use crate::forecast::whatif::Matrix;
use crate::model::claim::Verdict;
use crate::model::cluster::own_host::{OwnHost, OwnHostLoss, Removal};
use crate::model::tools::fencing::evidence::DeviceTarget;
use crate::model::{Cluster, DrbdName, NodeName, ResourceId};
use crate::wire::Argv;

/// A call of `node.sh`.
pub fn node_call(verb: &str, arguments: impl IntoIterator<Item = String>) -> Argv {
    let shell = Argv::new("env").args(["bash", "--norc", "-s", "hatui-drill", verb]);
    shell.args(arguments).with_payload(include_str!("node.sh"))
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DrillSurvey {
    pub service: ResourceId,
    pub active: NodeName,
    /// The node that would take over.
    pub passive: NodeName,
    /// The passive node that a shutdown is for; `None`: the drill has none.
    pub resting: Option<NodeName>,
    pub machines: BTreeMap<NodeName, MachineSurvey>,
    pub answers: Matrix,
    /// The switch of the resting node, or else of the active one, if it has reported that node as on. `Err`: why there is none.
    pub switch: Result<PowerSwitch, String>,
    /// The nodes whose only device has failed to report their power, each with that failure.
    pub without_switch: BTreeMap<NodeName, String>,
    /// The other services that the move interrupts, or what speaks against the move.
    pub moved_too: Result<Vec<ResourceId>, String>,
    pub own_host: OwnHost,
    /// What the return of the active and of the passive node would interrupt, or why that is unknown.
    pub returns: BTreeMap<NodeName, ReturnAnswer>,
    pub measured: Measurements,
    /// Whether an earlier fault of the drill will show how long the fence devices take.
    pub will_time_devices: bool,
}

/// A fence device that can switch its node off and on again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PowerSwitch {
    pub target: DeviceTarget,
    /// The node that calls it.
    pub user: NodeName,
    pub check: Argv,
    pub off: Argv,
    pub on: Argv,
    /// How long one switching may take.
    pub limit: Duration,
}

/// The answer to `report`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "facts that are independent of each other")]
pub struct MachineSurvey {
    pub boot_id: String,
    machine_id: String,
    starts_at_boot: bool,
    /// Whether it has the record of a rolling run. Release 0.5.0 sets no mark for one.
    pub(super) is_in_rolling_run: bool,
    pub(super) can_cut: bool,
    pub(super) corosync_sockets: BTreeSet<SocketAddr>,
    pub(super) replications: Vec<ReplicationPath>,
    /// Whether a DRBD resource acknowledges writes before its peer has them.
    pub(super) is_asynchronous: bool,
    /// The units that have a main process.
    pub(super) running_units: BTreeSet<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ReplicationPath {
    pub(super) resource: DrbdName,
    pub(super) own: SocketAddr,
    pub(super) peer: SocketAddr,
}

impl MachineSurvey {
    /// `None`: it has no boot id, so it is no report.
    pub fn read(output: &[u8]) -> Option<Self> {
        let text = String::from_utf8_lossy(output);
        let values = |key: &'static str| text.lines().filter_map(move |line| line.strip_prefix(key)).map(str::trim);
        let units = values("unit ").filter_map(|line| line.split_once(' '));
        Some(Self {
            boot_id: values("boot ").find(|id| !id.is_empty())?.to_owned(),
            machine_id: values("machine ").next().unwrap_or_default().to_owned(),
            starts_at_boot: values("starts-at-boot").next().is_some(),
            is_in_rolling_run: values("in-rolling-run").next().is_some(),
            can_cut: values("can-cut").next().is_some(),
            corosync_sockets: values("corosync ").filter_map(|socket| socket.parse().ok()).collect(),
            replications: replication_paths(values("drbd ")),
            is_asynchronous: values("drbd ").any(|line| line.split_whitespace().eq(["protocol", "A;"])),
            running_units: units.filter(|(pid, _)| *pid != "0").map(|(_, unit)| unit.to_owned()).collect(),
        })
    }
}

/// The paths in the output of `drbdsetup show`. DRBD 9 has an address in the line of its host, and 8.4 below it.
fn replication_paths<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<ReplicationPath> {
    let mut paths = Vec::new();
    let (mut resource, mut is_own, mut own, mut peer) = (DrbdName::new(""), false, None, None);
    for line in lines {
        let fields: Vec<&str> = line.split([' ', '\t', ';', '"']).filter(|word| !word.is_empty()).collect();
        match fields[..] {
            ["resource", name, ..] => (resource, own, peer) = (DrbdName::new(name), None, None),
            [host @ ("_this_host" | "_remote_host"), ..] => is_own = host == "_this_host",
            _ => {}
        }
        if let Some(address) = fields.last().and_then(|word| word.parse().ok()) {
            *(if is_own { &mut own } else { &mut peer }) = Some(address);
        }
        if let Some(path) = own.zip(peer).map(|(own, peer)| ReplicationPath { resource: resource.clone(), own, peer }) {
            paths.push(path);
            (own, peer) = (None, None);
        }
    }
    paths
}

impl DrillSurvey {
    /// The nodes that a fault can take down.
    pub fn nodes_at_risk(&self) -> Vec<NodeName> {
        let third = self.resting.iter().filter(|node| **node != self.passive);
        [&self.active, &self.passive].into_iter().chain(third).cloned().collect()
    }

    /// Whether the cluster stack of a node is enabled. One that has not reported counts as enabled.
    pub(super) fn starts_at_boot(&self, node: &NodeName) -> bool {
        self.machines.get(node).is_none_or(|machine| machine.starts_at_boot)
    }

    /// Whether a simulation has failed, as on a node that is busy.
    pub(super) fn is_incomplete(&self) -> bool {
        self.answers.answers().any(|answer| answer.outlook == Verdict::Unknown)
            || self.returns.values().any(Result::is_err)
    }

    pub(super) fn own_host_loss(
        &self,
        removal: Removal<'_>,
        node: &NodeName,
        cluster: &Cluster,
    ) -> Option<OwnHostLoss> {
        let ids = self.machines.get(node).map(|own| [own.boot_id.as_str(), own.machine_id.as_str()]);
        self.own_host.loss(&[(removal, node)], &ids.unwrap_or_default(), cluster)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn paths(shown: &str) -> Vec<String> {
        let paths = replication_paths(shown.lines().map(str::trim));
        paths.iter().map(|path| format!("{} {} {}", path.resource, path.own, path.peer)).collect()
    }

    #[test]
    fn paths_of_both_versions_of_drbd_are_read() {
        let old = "resource r0 {\n_remote_host {\naddress ipv4 192.0.2.2:7790;\n}\n_this_host {\naddress\tipv4 192.0.2.1:7788;";
        assert_eq!(paths(old), ["r0 192.0.2.1:7788 192.0.2.2:7790"]);
        let new = "resource \"r1\" {\n_this_host {\nnode-id 0;\n}\npath {\n_this_host ipv6 [fd00::1]:7789;\n_remote_host ipv6 [fd00::2]:7789;
            }\npath {\n_this_host ipv6 [fd00::1]:7789;\n_remote_host ipv6 [fd00::3]:7789;";
        assert_eq!(paths(new), ["r1 [fd00::1]:7789 [fd00::2]:7789", "r1 [fd00::1]:7789 [fd00::3]:7789"]);
    }

    #[test]
    fn unit_without_a_process_does_not_run() {
        let survey = MachineSurvey::read(b"boot 1\nunit 0 nfs-server\nunit 731 nginx\nunit  other\n").unwrap();
        assert_eq!(survey.running_units, BTreeSet::from(["nginx".to_owned()]));
        assert_eq!(MachineSurvey::read(b"Welcome!\n"), None);
    }
}
