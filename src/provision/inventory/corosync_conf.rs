//! What provisioning asks of `corosync.conf`.

use std::collections::BTreeMap;

pub(in crate::provision) use crate::observe::setup::CorosyncConf;
use crate::provision::{Machine, os};

/// The path of the file.
pub(in crate::provision) const COROSYNC_CONF: &str = "/etc/corosync/corosync.conf";

impl CorosyncConf {
    /// The file on a machine.
    pub(in crate::provision) fn on(machine: &Machine) -> Option<Self> {
        machine.text(COROSYNC_CONF).map(Self::read)
    }

    /// A difference from `other` that a running Corosync cannot reload; `None`: it can reload all.
    pub(in crate::provision) fn change_needing_restart(&self, other: &Self) -> Option<&'static str> {
        let differs = |key: &str| self.option(key) != other.option(key);
        // A link can be added and removed.
        let changes = |key: &str| {
            let values = |name| self.of_node(name, key).zip(other.of_node(name, key));
            self.names().filter_map(values).any(|(old, new)| old != new)
        };
        let parts = [
            ("the name of the cluster", differs("cluster_name")),
            ("the transport of Corosync", differs("transport")),
            ("the qdevice", differs("host")),
            ("the number of a node", changes("nodeid")),
            ("the address of a node", changes("ring0_addr") || changes("ring1_addr")),
        ];
        parts.into_iter().find(|(_, is_changed)| *is_changed).map(|(part, _)| part)
    }

    /// Whether it is the cluster that the package brings: one node on the loopback address.
    pub(in crate::provision) fn is_default(&self) -> bool {
        let is_loopback =
            |node: &BTreeMap<String, String>| node.get("ring0_addr").is_some_and(|address| address == "127.0.0.1");
        os::is_stock_cluster(self.option("cluster_name")) && self.nodes.len() == 1 && self.nodes.iter().all(is_loopback)
    }
}
