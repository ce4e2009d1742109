//! The evidence for a node that does not join, and for a split: its addresses, and what its Corosync keeps logging.

use core::cmp::Reverse;
use core::net::IpAddr;
use std::collections::BTreeMap;

use crate::model::cluster::equipment::RepeatedLine;
use crate::model::cluster::findings::setup::{RingAddress, lacks_ring_addresses};
use crate::model::{Finding, NodeName, Text};
use crate::observe::EquipmentReport;

/// A start or a new membership logs some lines up to four times.
const LEAST_REPEATS: usize = 6;
const MOST_LINES: usize = 4;

/// The lines that only report a new membership or the state of a link, whatever the cause is.
const REPORTING: [&str; 6] = ["[QUORUM]", "[VOTEQ", "[CPG", "[KNET ] host:", "[KNET ] link:", "[KNET ] pmtud:"];

/// What was logged before a node joined belongs to a trouble that is over.
const JOINED: &str = "Members joined:";

pub(super) fn missing_ring_addresses(node: &NodeName, report: &EquipmentReport) -> Option<Finding> {
    let tables = &report.equipment.tables;
    if tables.addresses.keys().all(IpAddr::is_loopback) {
        return None;
    }
    let is_own = |entry: &&BTreeMap<String, String>| {
        entry.get("name").or(entry.get("ring0_addr")).is_some_and(|name| name == node.as_str())
    };
    let entry = report.corosync.as_ref()?.nodes.iter().find(is_own)?;
    let mut missing = Vec::new();
    for (key, value) in entry.iter().filter(|(key, _)| key.ends_with("_addr")) {
        let address = value.parse::<IpAddr>().ok().or_else(|| *tables.names.get(value.as_str())?);
        // A name that leads to the loopback has a finding of its own.
        if let Some(address) =
            address.filter(|address| !address.is_loopback() && !tables.addresses.contains_key(address))
        {
            missing.push(RingAddress { key: Text::new(key), address });
        }
    }
    lacks_ring_addresses(node, &missing)
}

/// Lines that differ only in their numbers count as one. A line that all nodes repeat stands once.
pub(super) fn repeated_lines(reports: &BTreeMap<&NodeName, &EquipmentReport>) -> Vec<RepeatedLine> {
    let mut most: BTreeMap<String, RepeatedLine> = BTreeMap::new();
    for (node, report) in reports {
        let mut own: BTreeMap<String, RepeatedLine> = BTreeMap::new();
        let lines = report.equipment.details.logged.rsplit(|text| text.contains(JOINED)).next().into_iter().flatten();
        for text in lines.filter(|text| !REPORTING.iter().any(|subsystem| text.starts_with(subsystem))) {
            let shape: String = text.chars().filter(|c| !c.is_ascii_digit()).collect();
            let line = own.entry(shape).or_insert(RepeatedLine { node: (*node).clone(), text: text.clone(), count: 0 });
            (line.text, line.count) = (text.clone(), line.count + 1);
        }
        for (shape, line) in own {
            if line.count >= LEAST_REPEATS && most.get(&shape).is_none_or(|known| known.count < line.count) {
                most.insert(shape, line);
            }
        }
    }
    let mut lines: Vec<RepeatedLine> = most.into_values().collect();
    lines.sort_by_key(|line| Reverse(line.count));
    lines.truncate(MOST_LINES);
    lines
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observe::read_equipment;

    fn report(rows: &str) -> EquipmentReport {
        read_equipment(format!("{rows}end\n").as_bytes()).unwrap()
    }

    #[test]
    fn address_of_corosync_conf_must_be_on_a_card() {
        let file = "nodelist {\nnode {\nname: a\nring0_addr: 10.0.0.1\nring1_addr: a-back\n}\n}";
        let file: String = file.lines().flat_map(|line| ["text\tcorosync\t", line, "\n"]).collect();
        let title = |rows: &str| {
            missing_ring_addresses(&NodeName::new("a"), &report(&format!("{file}{rows}"))).map(|problem| problem.title)
        };
        assert_eq!(title(""), None);
        assert_eq!(title("table\taddress\teth0\t10.0.0.1\n"), None);
        assert_eq!(
            title("table\taddress\teth0\t10.0.0.1\ntable\tname\ta-back\t10.0.1.1\n").as_deref(),
            Some("a lacks address 10.0.1.1, its ring1_addr in corosync.conf")
        );
    }

    #[test]
    fn line_of_any_level_counts_once_it_repeats() {
        let line =
            |port| format!("logged\tJan 05 03:20:01 [7] a corosync info    [KNET  ] rx: rejected on port {port}\n");
        let often: String = (0..7).map(line).collect();
        let seldom =
            "logged\t  [TOTEM ] A new membership\n".repeat(4) + &"logged\t  [QUORUM] Members[1]: 1\n".repeat(9);
        let over = "logged\t[KNET  ] Digest does not match\n".repeat(9)
            + "logged\t[TOTEM ] A new membership was formed. Members joined: 2\n";
        let (node, report) = (NodeName::new("a"), report(&format!("{over}{often}{seldom}")));
        let found: Vec<_> =
            repeated_lines(&BTreeMap::from([(&node, &report)])).iter().map(RepeatedLine::description).collect();
        assert_eq!(found, ["Corosync on a has logged 7 times: [KNET ] rx: rejected on port 6"]);
    }
}
