//! What provisioning asks of `corosync.conf`.

use std::collections::BTreeMap;

pub(crate) use crate::observe::setup::CorosyncConf;
use crate::{Machine, os};

/// The path of the file.
pub(crate) const COROSYNC_CONF: &str = "/etc/corosync/corosync.conf";

impl Machine {
    /// Its `corosync.conf`.
    pub(crate) fn corosync_conf(&self) -> Option<CorosyncConf> {
        self.text(COROSYNC_CONF).map(CorosyncConf::read)
    }
}

/// Whether it is the cluster that the package brings: one node on the loopback address.
pub(crate) fn is_default_cluster(conf: &CorosyncConf) -> bool {
    let is_loopback =
        |node: &BTreeMap<String, String>| node.get("ring0_addr").is_some_and(|address| address == "127.0.0.1");
    os::is_stock_cluster(conf.option("cluster_name")) && conf.nodes.len() == 1 && conf.nodes.iter().all(is_loopback)
}
