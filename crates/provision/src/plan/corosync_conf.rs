//! Writes `corosync.conf`.

use core::fmt::Write as _;
use core::net::IpAddr;

use super::Planner;
use crate::inventory::CorosyncConf;

/// Keeps a node with old data that boots alone from serving, in a pair with a qdevice. `wait_for_all` is not enough: after a start,
/// Corosync expects only the two votes of the nodes, and the qdevice would give the second one.
pub(super) const WAITING: [(&str, &str); 2] = [("wait_for_all", "1"), ("expected_votes", "3")];

/// The known numbers, and for each unknown one the lowest from `first` on that is neither known nor `taken`.
pub(super) fn assign_numbers(known: &[Option<u32>], first: u32, taken: &[u32]) -> Vec<u32> {
    let mut free = (first..u32::MAX).filter(|number| !known.contains(&Some(*number)) && !taken.contains(number));
    known.iter().map(|number| number.or_else(|| free.next()).unwrap_or_default()).collect()
}

/// The file for a cluster. Nodes keep their numbers and their order, whatever that of the cluster file is.
pub(super) fn text(planner: &Planner<'_>) -> String {
    let (spec, inventory, os) = (planner.spec, planner.inventory, planner.cluster_os());
    let has_it = inventory.corosync_files().any(|file| file.option("wait_for_all") == "1");
    // A reload would reset the votes of a survivor.
    let may_add_it = planner.adds_precautions() && inventory.survival().is_none();
    let waits_for_all = spec.nodes.len() == 2 && (has_it || may_add_it);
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
    let files: Vec<&CorosyncConf> = inventory.corosync_files().collect();
    let number = |name: &str| files.iter().find_map(|file| file.of_node(name, "nodeid")?.parse().ok());
    let known: Vec<_> = spec.nodes.iter().map(|node| number(&node.name)).collect();
    let taken: Vec<_> = files.iter().flat_map(|file| file.names()).filter_map(number).collect();
    let mut nodes: Vec<_> = spec.nodes.iter().zip(assign_numbers(&known, 1, &taken)).collect();
    let position = |name: &str| files.first()?.names().position(|own| own == name);
    nodes.sort_by_key(|(node, _)| position(&node.name).unwrap_or(usize::MAX));
    for (node, number) in nodes {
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
        for (key, value) in WAITING.iter().filter(|_| waits_for_all) {
            let _ = writeln!(text, "\t{key}: {value}");
        }
        text.push_str(&device(host));
    } else {
        // A reload does not reset a value that is left out.
        let _ = writeln!(text, "\ttwo_node: {}", u8::from(spec.is_pair()));
    }
    let file = os.corosync_log().map(|path| format!("\tto_logfile: yes\n\tlogfile: {path}\n"));
    format!("{text}}}\n\nlogging {{\n\tto_syslog: yes\n{}}}\n", file.unwrap_or_default())
}

/// The section of a qdevice, within `quorum`.
pub(super) fn device(host: IpAddr) -> String {
    let net = format!("\t\tnet {{\n\t\t\thost: {host}\n\t\t\talgorithm: ffsplit\n\t\t\ttls: required\n\t\t}}\n");
    format!("\tdevice {{\n\t\tmodel: net\n\t\tvotes: 1\n{net}\t}}\n")
}
