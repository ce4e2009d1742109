//! `corosync-cfgtool -s` of Corosync 2.x to 3.1.x, and `corosync-cfgtool -n` (≥ 3.1.1).
//!
//! The layouts of `-s`: 2.x describes the fault of a ring; 3.0.0–3.0.3 print `link enabled:1 link connected:1` for each
//! place in the node list; 3.0.4 and later print one word for each node id.
//! In 2.x and 3.0.4–3.1.0 the exit code 1 means a faulty link; the output is still complete.

use nom::branch::alt;
use nom::bytes::complete::{tag, take_until};
use nom::character::complete::{char, space0, space1};
use nom::combinator::opt;
use nom::sequence::{delimited, preceded};
use nom::{IResult, Parser};

use crate::ParseError;
use crate::text::number;

/// The links (rings) of this node, from `-s`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Status {
    /// The id of this node.
    pub local_node: u32,
    /// Its links, in the order of the output.
    pub links: Vec<Link>,
}

/// A link (a ring under 2.x).
///
/// A state is `connected`, `disconnected`, `not enabled` (by knet, but perhaps connected), or other words of the tool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Link {
    /// Its number, from 0.
    pub id: u32,
    /// The address of this node on the link.
    pub addr: Option<String>,
    /// The state of the whole ring (2.x, and `udp`/`udpu` since 3.0.4).
    pub whole: Option<String>,
    /// The state for each node; `localhost`: this node itself.
    pub nodes: Vec<(NodeRef, String)>,
}

/// The node that a line is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NodeRef {
    /// By node id.
    Id(u32),
    /// By its place in the list of configured node ids, from 0 (3.0.0–3.0.3).
    Place(u32),
}

/// A node in the output of `-n`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Neighbour {
    /// Its node id.
    pub node: u32,
    /// Whether it is `reachable`.
    pub reachable: bool,
    /// The links to it.
    pub links: Vec<NeighbourLink>,
}

/// A link in the output of `-n`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NeighbourLink {
    /// Its number, from 0.
    pub id: u32,
    /// The address of this node.
    pub from: String,
    /// The address of the other node; not printed for udp and udpu.
    pub to: Option<String>,
    /// The MTU, in bytes.
    pub mtu: Option<u32>,
}

/// Parses `corosync-cfgtool -s`. Fails without `Local node ID`.
pub fn status(input: &[u8]) -> Result<Status, ParseError> {
    let text = String::from_utf8_lossy(input);
    let local_node = local_node(input, &text)?;
    let mut links = Vec::<Link>::new();
    for line in text.lines() {
        if let Ok((_, id)) = link_header(line) {
            links.push(Link { id, addr: None, whole: None, nodes: Vec::new() });
        } else if let Some(link) = links.last_mut() {
            link.parse_line(line);
        }
    }
    Ok(Status { local_node, links })
}

/// Parses `corosync-cfgtool -n`: the reachable nodes, in the order of the output. Missing nodes are unreachable. Fails
/// without `Local node ID`.
pub fn neighbours(input: &[u8]) -> Result<Vec<Neighbour>, ParseError> {
    let text = String::from_utf8_lossy(input);
    local_node(input, &text)?;
    let mut nodes = Vec::<Neighbour>::new();
    for line in text.lines() {
        if let Ok((_, node)) = neighbour(line) {
            nodes.push(node);
        } else if let (Ok((_, link)), Some(node)) = (neighbour_link(line), nodes.last_mut()) {
            node.links.push(link);
        }
    }
    Ok(nodes)
}

/// `Local node ID 1, transport knet`
fn local_node(input: &[u8], text: &str) -> Result<u32, ParseError> {
    let id = |line: &str| line.strip_prefix("Local node ID ")?.split(',').next()?.trim().parse().ok();
    text.lines()
        .find_map(id)
        .ok_or_else(|| ParseError::at("corosync-cfgtool", input, 0, "`Local node ID` and a number"))
}

/// `LINK ID 0 udp`, `RING ID 0`
fn link_header(line: &str) -> IResult<&str, u32> {
    preceded(alt((tag("LINK ID "), tag("RING ID "))), number).parse(line)
}

impl Link {
    /// Parses a line below the header of the link.
    fn parse_line(&mut self, line: &str) {
        let value = |key: &str| line.trim_start().strip_prefix(key)?.trim_start().strip_prefix('=').map(str::trim);
        if let Some(addr) = value("addr").or_else(|| value("id")) {
            self.addr = Some(addr.to_owned());
        } else if let Some(status) = value("status") {
            self.whole = Some(state(status));
        } else if let Ok((_, node)) = node_link(line) {
            self.nodes.push(node);
        }
    }
}

/// The state in any layout.
fn state(text: &str) -> String {
    let state = match text.trim() {
        "OK" | "link enabled:1\tlink connected:1" => "connected",
        "link enabled:1\tlink connected:0" => "disconnected",
        text if text.contains("active with no faults") => "connected",
        text if text.ends_with("(not enabled)") || text.starts_with("link enabled:0") => "not enabled",
        text => text,
    };
    state.to_owned()
}

/// `nodeid: 2: connected`, `node 1: link enabled:1 link connected:0`
fn node_link(line: &str) -> IResult<&str, (NodeRef, String)> {
    let id = delimited((space1, tag("nodeid"), opt(char(':')), space1), number, char(':')).map(NodeRef::Id);
    let place = delimited((space1, tag("node"), space1), number, char(':')).map(NodeRef::Place);
    let (rest, node) = alt((id, place)).parse(line)?;
    Ok(("", (node, state(rest))))
}

/// `nodeid: 2 reachable   onwire (min/max/cur): 0, 1, 1`
fn neighbour(line: &str) -> IResult<&str, Neighbour> {
    let (rest, node) = preceded((tag("nodeid:"), space0), number).parse(line)?;
    let reachable = rest.split_whitespace().any(|word| word == "reachable");
    Ok(("", Neighbour { node, reachable, links: Vec::new() }))
}

/// `   LINK: 0 udp (192.168.1.101->192.168.1.102) enabled connected mtu: 1397`
fn neighbour_link(line: &str) -> IResult<&str, NeighbourLink> {
    let id = preceded((space1, tag("LINK:"), space1), number);
    let ends = delimited((take_until("("), char('(')), take_until(")"), char(')'));
    let (rest, (id, ends)) = (id, ends).parse(line)?;
    let (from, to) = ends.split_once("->").map_or((ends, None), |(from, to)| (from, Some(to.to_owned())));
    let mtu = rest.split_once("mtu: ").and_then(|(_, mtu)| mtu.trim().parse().ok()).filter(|mtu: &u32| *mtu != 0);
    Ok(("", NeighbourLink { id, from: from.to_owned(), to, mtu }))
}
