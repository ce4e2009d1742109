//! `corosync.conf`.

use core::fmt::Write as _;
use std::collections::BTreeMap;

use crate::provision::{Machine, Spec};

/// The path of the file.
pub(in crate::provision) const PATH: &str = "/etc/corosync/corosync.conf";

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
    pub(super) fn read(text: &str) -> Self {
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
        machine.text(PATH).map(Self::read)
    }

    /// A value outside the node list; empty if it is missing.
    pub(in crate::provision) fn option(&self, key: &str) -> &str {
        self.options.get(key).map_or("", String::as_str)
    }

    /// A difference from `other` that a running Corosync cannot reload; `None`: it can reload all.
    pub(super) fn change_needing_restart(&self, other: &Self) -> Option<&'static str> {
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

    /// Whether it is the cluster that Debian's package brings: one node on the loopback address.
    pub(in crate::provision) fn is_default(&self) -> bool {
        let is_loopback =
            |node: &BTreeMap<String, String>| node.get("ring0_addr").is_some_and(|address| address == "127.0.0.1");
        self.option("cluster_name") == "debian" && self.nodes.len() == 1 && self.nodes.iter().all(is_loopback)
    }

    /// The names of the nodes.
    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.nodes.iter().filter_map(|node| node.get("name")).map(String::as_str)
    }

    /// A value of the node with this name.
    pub(in crate::provision) fn of_node(&self, name: &str, key: &str) -> Option<&str> {
        let node = self.nodes.iter().find(|node| node.get("name").is_some_and(|own| own == name))?;
        node.get(key).map(String::as_str)
    }
}

/// The known numbers, and for each unknown one the lowest from `first` on that is neither known nor `taken`.
pub(super) fn assign_numbers(known: &[Option<u32>], first: u32, taken: &[u32]) -> Vec<u32> {
    let mut free = (first..u32::MAX).filter(|number| !known.contains(&Some(*number)) && !taken.contains(number));
    known.iter().map(|number| number.or_else(|| free.next()).unwrap_or_default()).collect()
}

/// The file for a cluster. Nodes keep the numbers that they have, also if their order in the cluster file changes.
pub(super) fn text(spec: &Spec, machines: &[Machine]) -> String {
    let transport = if spec.corosync.udpu {
        "transport: udpu"
    } else {
        "transport: knet\n\tcrypto_cipher: aes256\n\tcrypto_hash: sha256"
    };
    let token = spec.corosync.token.as_millis();
    let mut text = format!(
        "# Written by hatui.\ntotem {{\n\tversion: 2\n\tcluster_name: {}\n\t{transport}\n\ttoken: {token}\n}}\n\nnodelist {{\n",
        spec.name
    );
    let files: Vec<CorosyncConf> =
        machines.iter().filter_map(CorosyncConf::on).filter(|file| !file.is_default()).collect();
    let number = |name: &str| files.iter().find_map(|file| file.of_node(name, "nodeid")?.parse().ok());
    let known: Vec<_> = spec.nodes.iter().map(|node| number(&node.name)).collect();
    let taken: Vec<_> = files.iter().flat_map(CorosyncConf::names).filter_map(number).collect();
    for (node, number) in spec.nodes.iter().zip(assign_numbers(&known, 1, &taken)) {
        let _ = write!(
            text,
            "\tnode {{\n\t\tname: {}\n\t\tnodeid: {number}\n\t\tring0_addr: {}\n",
            node.name, node.address
        );
        if let Some(link) = node.link {
            let _ = writeln!(text, "\t\tring1_addr: {link}");
        }
        text.push_str("\t}\n");
    }
    text.push_str("}\n\nquorum {\n\tprovider: corosync_votequorum\n");
    if let Some(host) = spec.corosync.qdevice {
        let net = format!("\t\tnet {{\n\t\t\thost: {host}\n\t\t\talgorithm: ffsplit\n\t\t\ttls: required\n\t\t}}\n");
        let _ = write!(text, "\tdevice {{\n\t\tmodel: net\n\t\tvotes: 1\n{net}\t}}\n");
    } else {
        // A reload does not reset a value that is left out.
        let _ = writeln!(text, "\ttwo_node: {}", u8::from(spec.is_pair()));
    }
    text + "}\n\nlogging {\n\tto_syslog: yes\n\tto_logfile: yes\n\tlogfile: /var/log/corosync/corosync.log\n}\n"
}
