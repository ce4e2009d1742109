//! Reads `corosync.conf`.

use std::collections::BTreeMap;

use crate::provision::{Machine, os};

/// The path of the file.
pub(in crate::provision) const COROSYNC_CONF: &str = "/etc/corosync/corosync.conf";

/// The values in the file.
#[derive(Debug, Default, PartialEq, Eq)]
pub(in crate::provision) struct CorosyncConf {
    /// The values outside the node list, of all sections.
    pub(in crate::provision) options: BTreeMap<String, String>,
    /// The values of each node.
    pub(in crate::provision) nodes: Vec<BTreeMap<String, String>>,
}

impl CorosyncConf {
    /// Reads the file.
    pub(in crate::provision) fn read(text: &str) -> Self {
        let mut found = Self::default();
        let mut is_node = false;
        for line in text.lines().map(str::trim).filter(|line| !line.starts_with('#')) {
            if let Some(section) = line.strip_suffix('{') {
                is_node = section.trim_end() == "node";
                found.nodes.extend(is_node.then(BTreeMap::new));
            } else if line == "}" {
                is_node = false;
            } else if let Some((key, value)) = line.split_once(':') {
                let values = found.nodes.last_mut().filter(|_| is_node).unwrap_or(&mut found.options);
                values.insert(key.trim_end().to_owned(), value.trim_start().to_owned());
            }
        }
        found
    }

    /// The file on a machine.
    pub(in crate::provision) fn on(machine: &Machine) -> Option<Self> {
        machine.text(COROSYNC_CONF).map(Self::read)
    }

    /// A value outside the node list; empty if it is missing.
    pub(in crate::provision) fn option(&self, key: &str) -> &str {
        self.options.get(key).map_or("", String::as_str)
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

    /// The names of the nodes.
    pub(in crate::provision) fn names(&self) -> impl Iterator<Item = &str> {
        self.nodes.iter().filter_map(|node| node.get("name")).map(String::as_str)
    }

    /// A value of the node with this name.
    pub(in crate::provision) fn of_node(&self, name: &str, key: &str) -> Option<&str> {
        let node = self.nodes.iter().find(|node| node.get("name").is_some_and(|own| own == name))?;
        node.get(key).map(String::as_str)
    }
}
