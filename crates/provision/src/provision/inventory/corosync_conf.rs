//! What provisioning asks of `corosync.conf`.

use std::collections::BTreeMap;

pub(in crate::provision) use crate::observe::setup::CorosyncConf;
use crate::provision::{Machine, os};

/// The path of the file.
pub(in crate::provision) const COROSYNC_CONF: &str = "/etc/corosync/corosync.conf";

impl Machine {
    /// Its `corosync.conf`.
    pub(in crate::provision) fn corosync_conf(&self) -> Option<CorosyncConf> {
        self.text(COROSYNC_CONF).map(CorosyncConf::read)
    }
}

/// Whether it is the cluster that the package brings: one node on the loopback address.
pub(in crate::provision) fn is_default_cluster(conf: &CorosyncConf) -> bool {
    let is_loopback =
        |node: &BTreeMap<String, String>| node.get("ring0_addr").is_some_and(|address| address == "127.0.0.1");
    os::is_stock_cluster(conf.option("cluster_name")) && conf.nodes.len() == 1 && conf.nodes.iter().all(is_loopback)
}
