//! `corosync-cmapctl`: the statistics of the knet links (`-m stats`, Corosync ≥ 3.0), and the addresses of the node list.

use std::collections::BTreeMap;

use nom::bytes::complete::{tag, take_until};
use nom::character::complete::char;
use nom::sequence::{delimited, preceded, terminated};
use nom::{IResult, Parser};

use crate::ParseError;
use crate::text::number;

/// The statistics of one link to one node. `None`: not printed.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LinkStats {
    /// The id of the node at the other end. The local node is listed too.
    pub node: u32,
    /// The number of the link, from 0.
    pub link: u32,
    /// The running average of the round-trip time, in µs. `None` without a sample.
    pub latency_ave: Option<u32>,
    /// The highest value of that average, not of the samples, in µs. `None` without a sample.
    pub latency_max: Option<u32>,
    /// The number of samples in the average (≤ 2048).
    pub latency_samples: Option<u32>,
    /// How often the link went down since the start of Corosync.
    pub down_count: Option<u32>,
}

/// An address of a node in Corosync's node list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NodeAddress<'a> {
    /// The node id.
    pub id: u32,
    /// The address or host name of one of its links.
    pub address: &'a str,
}

/// Parses the lines of `corosync-cmapctl nodelist.node.`. Other lines, and nodes without an id, are ignored.
pub fn node_addresses(text: &str) -> Vec<NodeAddress<'_>> {
    let entries = || {
        text.lines().filter_map(|line| {
            let (place, rest) = line.strip_prefix("nodelist.node.")?.split_once('.')?;
            Some((place, rest.split_once(' ')?.0, rest.split_once(") = ")?.1))
        })
    };
    let ids = entries().filter(|(_, key, _)| *key == "nodeid");
    let ids: BTreeMap<&str, u32> = ids.filter_map(|(place, _, id)| Some((place, id.parse().ok()?))).collect();
    let addresses = entries().filter(|(_, key, _)| key.ends_with("_addr"));
    addresses.filter_map(|(place, _, address)| Some(NodeAddress { id: *ids.get(place)?, address })).collect()
}

/// Parses the links, ordered by node and number. Fails if there are lines, but none with `key (type) = value`.
pub fn parse(input: &[u8]) -> Result<Vec<LinkStats>, ParseError> {
    let text = String::from_utf8_lossy(input);
    if !text.trim().is_empty() && !text.contains(") = ") {
        return Err(ParseError::at("corosync-cmapctl", input, 0, "`key (type) = value`"));
    }
    let mut links = BTreeMap::new();
    for line in text.lines() {
        let Ok((_, (node, link, key, value))) = entry(line) else { continue };
        let stats = links.entry((node, link)).or_insert_with(|| LinkStats { node, link, ..LinkStats::default() });
        match key {
            "latency_ave" => stats.latency_ave = Some(value),
            "latency_max" => stats.latency_max = Some(value),
            "latency_samples" => stats.latency_samples = Some(value),
            "down_count" => stats.down_count = Some(value),
            _ => {}
        }
    }
    for stats in links.values_mut().filter(|stats| stats.latency_samples == Some(0)) {
        (stats.latency_ave, stats.latency_max) = (None, None);
    }
    Ok(links.into_values().collect())
}

/// `stats.knet.node2.link0.latency_ave (u32) = 131`
fn entry(line: &str) -> IResult<&str, (u32, u32, &str, u32)> {
    let node = preceded(tag("stats.knet.node"), number);
    let link = delimited(tag(".link"), number, char('.'));
    let key = terminated(take_until(" ("), (take_until(") = "), tag(") = ")));
    (node, link, key, number).parse(line)
}
