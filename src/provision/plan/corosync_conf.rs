//! `corosync.conf`.

use core::fmt::Write as _;
use std::collections::{BTreeMap, BTreeSet};

use crate::provision::{Machine, Spec};

/// The path of the file.
pub(in crate::provision) const PATH: &str = "/etc/corosync/corosync.conf";

/// The values in the file.
#[derive(Debug, Default)]
pub(in crate::provision) struct Conf {
    /// Those outside the node list, of all sections.
    pub(in crate::provision) options: BTreeMap<String, String>,
    /// Those of each node.
    pub(in crate::provision) nodes: Vec<BTreeMap<String, String>>,
}

impl Conf {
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
        machine.files.get(PATH)?.text.as_deref().map(Self::read)
    }

    fn option(&self, key: &str) -> &str {
        self.options.get(key).map_or("", String::as_str)
    }

    /// Whether a running Corosync can change from this file to another one.
    pub(super) fn can_become(&self, other: &Self) -> bool {
        let [own, other] = [self, other].map(|conf| {
            let is_fixed = |key: &str| matches!(key, "name" | "nodeid") || key.ends_with("_addr");
            let nodes = conf.nodes.iter().map(|node| node.iter().filter(|(key, _)| is_fixed(key)).collect());
            let nodes: BTreeSet<Vec<_>> = nodes.collect();
            (conf.option("cluster_name"), conf.option("transport") == "udpu", conf.option("two_node") == "1", nodes)
        });
        own == other
    }

    /// Whether it is the cluster that Debian's package brings: one node on the loopback address.
    pub(super) fn is_default(&self) -> bool {
        let is_loopback =
            |node: &BTreeMap<String, String>| node.get("ring0_addr").is_some_and(|address| address == "127.0.0.1");
        self.option("cluster_name") == "debian" && self.nodes.len() == 1 && self.nodes.iter().all(is_loopback)
    }

    fn number(&self, name: &str) -> Option<&str> {
        let node = self.nodes.iter().find(|node| node.get("name").is_some_and(|own| own == name))?;
        node.get("nodeid").map(String::as_str)
    }
}

/// The file for a cluster. Nodes keep the numbers that they have, also if their order in the cluster file changes.
pub(super) fn text(spec: &Spec, machines: &[Machine; 2]) -> String {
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
    let [first, second] = &spec.nodes;
    let rings: Vec<Conf> = machines.iter().filter_map(Conf::on).collect();
    let numbers = rings.iter().find_map(|ring| Some([ring.number(&first.name)?, ring.number(&second.name)?]));
    for (node, number) in spec.nodes.iter().zip(numbers.unwrap_or(["1", "2"])) {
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
    text.push_str(
        "}\n\nquorum {\n\tprovider: corosync_votequorum\n\ttwo_node: 1\n}\n\n\
         logging {\n\tto_syslog: yes\n\tto_logfile: yes\n\tlogfile: /var/log/corosync/corosync.log\n}\n",
    );
    text
}
